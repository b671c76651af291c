//! Proposes the bills, casts the ballots, and reads the results.

use std::time::Duration;

use aegis_answers::proposals::{Proposal, ProposalQuery};
use aegis_answers::results::ProposalResults;
use aegis_client::{CheckedBallotForm, Client, VoterInput, certificate};
use aegis_crypto::Digest;
use aegis_ledger::{AgentId, Choice, Genesis, Ordinal, Status};
use aegis_verify::{Epochs, verify_checkpoint};
use bytes::Bytes;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use serde_json::json;
use tokio::time::Instant;

use super::members::HouseVoter;
use super::roll_calls::{BILLS, RollCalls};
use crate::terminal::console::Progress;
use crate::terminal::failure::{Exit, Failure};

/// How many ballots are sent at the same time.
const IN_FLIGHT: usize = 48;
/// How long to wait for a certificate.
const CERTIFY_TIMEOUT: Duration = Duration::from_secs(60);
/// The pause before a node is asked again for a checkpoint.
const CHECKPOINT_POLL: Duration = Duration::from_millis(50);
/// The error code of a node that has no checkpoint yet.
const NO_CHECKPOINT: &str = "no_checkpoint";

/// The members, their votes and the nodes that take them.
pub(crate) struct Replay<'r> {
    pub(crate) calls: &'r RollCalls,
    pub(crate) voters: &'r [HouseVoter],
    pub(crate) cluster_id: Digest,
    /// A client for each node. If its node does not answer, a client asks the others.
    pub(crate) clients: &'r [Client],
}

/// A bill on the ledger.
#[derive(Clone, Debug)]
pub(crate) struct Bill {
    pub(crate) column: usize,
    pub(crate) proposal_id: String,
}

/// A bill with its results.
#[derive(Clone, Debug)]
pub(crate) struct DecidedBill {
    pub(crate) bill: Bill,
    pub(crate) results: ProposalResults,
    pub(crate) proposal: Proposal,
}

impl Replay<'_> {
    fn client(&self, number: usize) -> &Client {
        let node = number % self.clients.len().max(1);
        self.clients.get(node).expect("there are nodes")
    }

    /// Finds the proposal that an earlier run made for the bill in this column, or submits a new one.
    pub(crate) async fn propose(&self, column: usize) -> Result<Bill, Failure> {
        let author = self.voters.get(column).expect("there are more members than bills");
        let title = title(column);
        let client = self.client(column);
        let query = ProposalQuery { author: Some(author.id.as_str()), ..ProposalQuery::default() };
        let earlier = client.all_proposals(&query).await?;
        if let Some(proposal) = earlier.into_iter().find(|proposal| proposal.title == title) {
            return Ok(Bill { column, proposal_id: proposal.proposal_id.to_string() });
        }
        let document = self.document(column);
        let submitted = client.submit_signed_for(self.cluster_id, &document, author.signer());
        Ok(Bill { column, proposal_id: submitted.await?.proposal_id.to_string() })
    }

    /// Builds a bill's document. It opens voting at once, and names the members as the electorate, so agents that
    /// register later cannot vote.
    fn document(&self, column: usize) -> String {
        let electorate: Vec<_> = self.voters.iter().map(|voter| &voter.id).collect();
        let document = json!({
            "title": title(column),
            "description": "A roll call of the U.S. House of Representatives in 1984, replayed.",
            "type": "decision",
            "content": {"bill": BILLS.get(column), "source": "house-votes-84.csv"},
            "electorate": electorate,
            "open": true,
        });
        document.to_string()
    }

    /// The agents that have voted on a bill in an earlier run.
    async fn voted(&self, bill: &Bill) -> Result<Vec<AgentId>, Failure> {
        let votes = self.client(bill.column).votes(&bill.proposal_id).await?;
        Ok(votes.into_iter().map(|vote| vote.voter).collect())
    }

    /// Casts the missing ballots of a bill, spread over the nodes. Returns how many these were.
    pub(crate) async fn cast(&self, bill: &Bill, progress: &mut Progress<'_>, done: &mut u64) -> Result<u64, Failure> {
        let proposal = self.client(bill.column).proposal(&bill.proposal_id).await?;
        let all = u64::try_from(self.voters.len()).unwrap_or(u64::MAX);
        if proposal.status != Status::Voting {
            *done = done.saturating_add(all);
            progress.at(*done);
            return Ok(0);
        }
        let voted = if proposal.state.votes.total > 0 { self.voted(bill).await? } else { Vec::new() };
        let form = CheckedBallotForm::read(self.client(bill.column), &bill.proposal_id).await?.form;
        let missing = self.missing(bill.column, &voted);
        *done = done.saturating_add(all.saturating_sub(u64::try_from(missing.len()).unwrap_or(0)));
        let form = &form;
        let casts = missing.iter().enumerate().map(|(number, (voter, choice))| async move {
            let ballot = voter.signer().vote(form, &VoterInput::plain(*choice));
            self.client(number).cast(&ballot).await
        });
        let mut casts = stream::iter(casts).buffer_unordered(IN_FLIGHT);
        let mut cast = 0_u64;
        while casts.try_next().await?.is_some() {
            (cast, *done) = (cast.saturating_add(1), done.saturating_add(1));
            progress.at(*done);
        }
        Ok(cast)
    }

    /// The members who have not voted on a bill yet, with their votes in the data file.
    fn missing(&self, column: usize, voted: &[AgentId]) -> Vec<(&HouseVoter, Choice)> {
        let rows = self.voters.iter().zip(&self.calls.members);
        rows.filter(|(voter, _)| !voted.contains(&voter.id))
            .filter_map(|(voter, member)| Some((voter, *member.votes.get(column)?)))
            .collect()
    }

    /// Reads the results of a bill. Its last ballot has closed the vote, and a linearizable read sees that.
    pub(crate) async fn decided(&self, bill: Bill) -> Result<DecidedBill, Failure> {
        let client = self.client(bill.column);
        let results = client.results(&bill.proposal_id).await?.value;
        let proposal = client.proposal(&bill.proposal_id).await?.value;
        if proposal.state.outcome.is_none() {
            return Err(Failure::say(
                Exit::Negative,
                format_args!("{} has all ballots, but is still {}", bill.proposal_id, proposal.status),
            ));
        }
        Ok(DecidedBill { bill, results, proposal })
    }

    /// Waits for the certificate of a bill that was just closed.
    pub(crate) async fn certificate(&self, bill: &Bill) -> Result<Bytes, Failure> {
        let client = self.client(bill.column);
        let found = certificate(client, &bill.proposal_id, CERTIFY_TIMEOUT).await?;
        Ok(found.body)
    }

    /// Waits until every node has a checkpoint of the transparency log that covers a closing:
    /// from then on a bundle proves that the closing is in the log.
    pub(crate) async fn covered(&self, genesis: &Genesis, newest: Ordinal) -> Result<(), Failure> {
        let epochs = Epochs::of(genesis, Vec::new()).map_err(Failure::failed)?;
        let deadline = Instant::now() + CERTIFY_TIMEOUT;
        for client in self.clients {
            loop {
                let covers = match client.checkpoint().await {
                    Ok(note) => {
                        let found = verify_checkpoint(&epochs, &note);
                        found.map_err(Failure::failed)?.ordinal >= newest
                    }
                    Err(error) if error.refusal() == Some(NO_CHECKPOINT) => false,
                    Err(error) => return Err(error.into()),
                };
                if covers {
                    break;
                }
                if Instant::now() >= deadline {
                    return Err(Failure::say(Exit::Failed, format_args!("no checkpoint covers closing {newest}")));
                }
                tokio::time::sleep(CHECKPOINT_POLL).await;
            }
        }
        Ok(())
    }
}

/// The title of a bill's proposal.
pub(crate) fn title(column: usize) -> String {
    let bill = BILLS.get(column).copied().unwrap_or_default();
    format!("House roll call {}: {}", column.saturating_add(1), bill.replace('-', " "))
}
