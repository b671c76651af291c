//! Reads approvals.

use std::fmt::Display;
use std::time::Duration;

use aegis_answers::Target;
use aegis_answers::approvals::{self, ApprovalDetails, ApprovalSelection};
use aegis_answers::proposals::{Proposal, ProposalList, ProposalQuery};
use aegis_ledger::{AgentId, ProposalType};
use jiff::Timestamp;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

const REQUESTS_PAGE: usize = 200;
/// A dishonest node could send pages for ever.
const REQUESTS_PAGES_MAX: usize = 1_000;

fn requests_by(agent: &AgentId, limit: usize) -> Target<ProposalList> {
    let query = ProposalQuery { author: Some(agent.as_str()), ..ProposalQuery::of_type(ProposalType::Approval) };
    query.target(limit)
}

impl Client {
    /// Reads an approval.
    pub async fn approval(&self, id: impl Display) -> Result<Answer<ApprovalDetails>, ClientError> {
        self.read(&approvals::READ.of(id)).await
    }

    /// Reads an approval once it is no longer pending, a further agent has answered, or `wait` is over. `wait` counts
    /// in whole seconds, and should not exceed [`held_for`](Self::held_for).
    pub async fn approval_on_change(
        &self,
        id: impl Display,
        wait: Duration,
    ) -> Result<Answer<ApprovalDetails>, ClientError> {
        let wait = format!("{}s", wait.as_secs());
        self.read(&approvals::READ.of(id).with("wait", wait)).await
    }

    /// Returns the first `most` requests of an agent that were made after a time and fit, newest first.
    pub async fn requests_of(
        &self,
        agent: &AgentId,
        after: Timestamp,
        most: usize,
        fits: impl Fn(&Proposal) -> bool,
    ) -> Result<Vec<Proposal>, ClientError> {
        self.search_requests(&requests_by(agent, REQUESTS_PAGE), after, most, fits).await
    }

    /// Returns the newest such request whose metadata has this `name` or `fingerprint`.
    pub async fn named_request(
        &self,
        agent: &AgentId,
        name: &str,
        after: Timestamp,
        fits: impl Fn(&Proposal) -> bool,
    ) -> Result<Option<Proposal>, ClientError> {
        let within_s = (Timestamp::now().as_second() - after.as_second()).max(0);
        let list = requests_by(agent, 1).with("name", name).with("within_s", within_s);
        Ok(self.search_requests(&list, after, 1, fits).await?.pop())
    }

    async fn search_requests(
        &self,
        list: &Target<ProposalList>,
        after: Timestamp,
        most: usize,
        fits: impl Fn(&Proposal) -> bool,
    ) -> Result<Vec<Proposal>, ClientError> {
        let (mut found, mut cursor) = (Vec::new(), None::<String>);
        for _ in 0..REQUESTS_PAGES_MAX {
            let page = self.read(&list.clone().with_some("cursor", cursor.as_deref())).await?.value;
            let is_recent = |proposal: &Proposal| proposal.created_at.timestamp() > after;
            cursor = page.next_cursor.filter(|_| page.proposals.iter().all(is_recent));
            found.extend(page.proposals.into_iter().filter(|it| is_recent(it) && fits(it)));
            if cursor.is_none() || found.len() >= most {
                found.truncate(most);
                return Ok(found);
            }
        }
        Err(ClientError::invalid(format!("cannot search more than {REQUESTS_PAGES_MAX} pages of requests")))
    }

    /// Lists approvals, newest first. With `approver`, lists only those for which this agent was asked and which it has
    /// not refused.
    pub async fn approvals(
        &self,
        selection: ApprovalSelection,
        approver: Option<&AgentId>,
    ) -> Result<Vec<ApprovalDetails>, ClientError> {
        let list = selection.target().with_some("approver", approver);
        self.read_all(&list.largest_pages()).await
    }
}
