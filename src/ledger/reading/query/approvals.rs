//! Approvals, and who gave them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{agent, ballots, certificate, core, document, proposal, reason};
use crate::approvals::{Lapse, RuleGroups};
use crate::documents::{Approval, Document, Electorate, NamedRule, ProposalSettings};
use crate::tables::{AgentSummary, Archive, ArchiveError, DeletedBallots, ProposalRecord, Transaction};
use crate::types::{AgentId, Choice, LedgerTime, Level, Name, Principal, ProposalNo, ProposalType, Status, VoteId};

/// The number of ballots that are read at once.
const ITEMS_PER_READ: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ApprovalStatus {
    /// Approvers can still answer, or the committee has not certified the result yet.
    Pending,
    /// The approval was given, and can be used once.
    Approved,
    /// The approval was refused, not given in time, withdrawn or contested.
    Refused,
    /// The approval was used.
    Used,
}

impl ApprovalStatus {
    /// Converts a proposal's status.
    pub const fn of(status: Status) -> Self {
        match status {
            Status::Voting | Status::Approved => Self::Pending,
            Status::Implementation => Self::Approved,
            Status::Executed | Status::Monitoring | Status::Closed => Self::Used,
            Status::Draft
            | Status::Review
            | Status::Halted
            | Status::Escalated
            | Status::Rejected
            | Status::NoQuorum
            | Status::NoConsensus
            | Status::Expired
            | Status::Cancelled
            | Status::Appealed => Self::Refused,
        }
    }
}

aegis_words::words! {
    /// The reason why an approval was not given.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum ApprovalEnding {
        /// Too many approvers have refused: the others cannot reach the required number.
        Refused = "refused",
        /// Too few approvers have answered before the deadline.
        #[serde(rename = "expired")]
        TooLate = "expired",
        /// The requester or an administrator has withdrawn the approval.
        Withdrawn = "withdrawn",
        /// Enough approvers agreed, but the approval was withdrawn, an approver has left, or the committee found that an
        /// answer was left out of the count.
        Void = "void",
    }
}

/// A request for an approval, with the answers.
#[derive(Clone, Debug)]
pub struct ApprovalView {
    pub record: ProposalRecord,
    /// The action for which approval is requested.
    pub approval: Approval,
    /// The requester's description.
    pub description: String,
    /// The number of approvals that are needed.
    pub need: u64,
    /// The agents who approved.
    pub approved_by: Vec<AgentId>,
    /// The agents whose approval is no longer valid. Empty once the approval was used, since it does not matter then.
    pub lapsed: BTreeMap<AgentId, Lapse>,
    pub is_requester_removed: bool,
    /// The agents who refused or abstained.
    pub refused_by: Vec<AgentId>,
    /// The agents who have not answered.
    pub awaits: Vec<AgentId>,
    /// The reasons that the agents gave, without erased ones.
    pub reasons: BTreeMap<AgentId, String>,
    /// The latest time at which the approval can be used, if its author set one.
    pub use_until: Option<LedgerTime>,
    /// The rule that determines the approvers, if the request follows one.
    pub rule: Option<NamedRule>,
    /// The signer that the request is about.
    pub signer: Option<Name>,
    /// The committee's certificate, once it exists.
    pub certificate: Option<String>,
    /// If this is set, the lists of agents are empty.
    pub deleted_ballots: Option<DeletedBallots>,
}

impl ApprovalView {
    pub fn status(&self) -> ApprovalStatus {
        ApprovalStatus::of(self.record.status)
    }

    /// Returns true if the approval was given, and then cancelled before it was used.
    pub fn is_withdrawn(&self) -> bool {
        self.record.status == Status::Cancelled && self.record.implemented_from.is_some()
    }

    /// Returns `None` unless the status is `Refused`.
    pub fn ending(&self) -> Option<ApprovalEnding> {
        let record = &self.record;
        let are_enough = |agents: usize| u64::try_from(agents).is_ok_and(|agents| agents >= self.need);
        let could_succeed = match (&self.deleted_ballots, &record.closed, &record.frozen) {
            (Some(_), Some(closed), Some(frozen)) => closed.at >= frozen.deadline,
            _ => are_enough(self.approved_by.len().saturating_add(self.awaits.len())),
        };
        let is_cancelled = record.status == Status::Cancelled;
        let ending = if self.is_withdrawn() {
            ApprovalEnding::Withdrawn
        } else if are_enough(self.approved_by.len()) {
            ApprovalEnding::Void
        } else if is_cancelled && self.refused_by.is_empty() {
            ApprovalEnding::Withdrawn
        } else if could_succeed && !is_cancelled {
            ApprovalEnding::TooLate
        } else {
            // A rule can let one refusal cancel a request.
            ApprovalEnding::Refused
        };
        (self.status() == ApprovalStatus::Refused).then_some(ending)
    }
}

/// Returns a request for an approval. Returns `None` if the proposal has another type.
pub fn approval(archive: &dyn Archive, no: ProposalNo) -> Result<Option<ApprovalView>, ArchiveError> {
    let Some(view) = proposal(archive, no)? else {
        return Ok(None);
    };
    let (record, deleted_ballots) = (view.record, view.deleted_ballots);
    if record.kind != ProposalType::Approval {
        return Ok(None);
    }
    let unreadable = |reason: String| ArchiveError { reason: format!("the document of {no}: {reason}") };
    let text = document(archive, no)?.unwrap_or_default();
    let text = String::from_utf8(text).map_err(|error| unreadable(error.to_string()))?;
    let document = Document::parse(&text).map_err(|refusal| unreadable(refusal.to_string()))?;
    let approval = Approval::read(&document.content).map_err(|refusal| unreadable(refusal.to_string()))?;
    // Up to level 2 the metadata are free text, so only the requester's program observes this time.
    let settings = ProposalSettings::read(document.settings.as_deref(), Level::LATEST).unwrap_or_default();
    let mut last_ballots = BTreeMap::new();
    let mut sides: BTreeMap<AgentId, Option<Choice>> = match document.electorate {
        Some(Electorate::Agents(asked)) if deleted_ballots.is_none() => {
            asked.into_iter().map(|id| (id, None)).collect()
        }
        _ => BTreeMap::new(),
    };
    let mut after = deleted_ballots.is_none().then_some(record.earlier_ballots);
    while after.is_some() {
        let page = ballots(archive, no, after, ITEMS_PER_READ)?;
        for (vote, ballot) in page.items {
            // A voter's last ballot counts.
            sides.insert(ballot.voter.clone(), ballot.marks.side());
            last_ballots.insert(ballot.voter.clone(), (vote, ballot));
        }
        after = page.next;
    }
    let mut reasons = BTreeMap::new();
    let mut yes = Vec::new();
    for (voter, (vote, ballot)) in last_ballots {
        if let Some(text) = reason(archive, vote, &ballot)? {
            reasons.insert(voter.clone(), text);
        }
        if sides.get(&voter) == Some(&Some(Choice::For)) {
            yes.push((voter, vote));
        }
    }
    let who = |says: &dyn Fn(Option<Choice>) -> bool| {
        let found = sides.iter().filter(|(_, side)| says(**side));
        found.map(|(id, _)| id.clone()).collect::<Vec<_>>()
    };
    let lapsed = match record.executed_at {
        None => lapsed(archive, no, yes)?,
        Some(_) => BTreeMap::new(),
    };
    let frozen = record.frozen.as_ref();
    let certificate = match &record.closed {
        Some(closed) => certificate(archive, closed.ordinal)?,
        None => None,
    };
    // Only settings that nodes have checked are stored.
    let checked = Transaction::reading(archive).read::<ProposalSettings>(no)?;
    let is_requester_removed = match &record.author {
        Principal::Agent(id) => agent(archive, id)?.is_some_and(|agent| agent.standing.is_final()),
        Principal::System | Principal::Administrator | Principal::Voters | Principal::Registrar => false,
    };
    Ok(Some(ApprovalView {
        is_requester_removed,
        signer: checked.as_ref().and_then(|it| Some(it.signer.clone()?.name)),
        rule: checked.and_then(|settings| settings.rule),
        use_until: settings.use_until,
        certificate,
        deleted_ballots,
        need: frozen.map_or(0, |frozen| frozen.quorum_required),
        approved_by: who(&|side| side == Some(Choice::For)),
        lapsed,
        refused_by: who(&|side| side.is_some_and(|side| side != Choice::For)),
        awaits: who(&|side| side.is_none()),
        reasons,
        description: document.description,
        record,
        approval,
    }))
}

/// Returns the approvals that are no longer valid. Up to level 2, all stay valid.
fn lapsed(
    archive: &dyn Archive,
    no: ProposalNo,
    approvals: Vec<(AgentId, VoteId)>,
) -> Result<BTreeMap<AgentId, Lapse>, ArchiveError> {
    let mut lapsed = BTreeMap::new();
    let level = core(archive)?.level;
    if !level.ignores_lapsed_approvals() {
        return Ok(lapsed);
    }
    let view = Transaction::reading(archive);
    let groups = RuleGroups::of(&view, no, level)?;
    for (id, vote) in approvals {
        let Some(approver) = agent(archive, &id)? else {
            continue;
        };
        let approver = AgentSummary::from(&approver);
        let left = (!groups.admit(&approver)).then_some(Lapse::LeftGroup);
        if let Some(lapse) = view.lapse(&approver, vote)?.or(left) {
            lapsed.insert(id, lapse);
        }
    }
    Ok(lapsed)
}
