//! Relays between a body and its parent.
//!
//! The relay stores nothing. The body's ledger refuses a second proposal for the same round, and the parent takes the same
//! ballot twice. So a relay can be killed at any time, and several can run at once.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_answers::Text;
use aegis_answers::proposals::Proposal;
use aegis_answers::signers::{self, SignatureStatus};
use aegis_answers::votes::{OpenVote, Vote};
use aegis_client::{CheckedBallotForm, Client, ClientError, Signer, pause_for};
use aegis_crypto::{Digest, NumberText};
use aegis_explain::time::local;
use aegis_ledger::{AgentId, BodyVote, LedgerTime, Name, ProposalNo};
use aegis_probes::{ServiceHealth, Setback, WatchedTask};
use futures::stream::{self, Stream, StreamExt as _};
use jiff::Timestamp;
use serde::Deserialize;
use tokio::time::{Instant, sleep};

use super::requests::Body;
use crate::error::RelayError;

/// The pause between two looks at the parent's votes.
const POLL: Duration = Duration::from_millis(500);
/// The longest pause after a cluster has not answered.
const UNANSWERED_PAUSE_MAX: Duration = Duration::from_secs(5);
/// The longest pause after a refusal. Each refused proposal leaves an entry in the audit log.
const REFUSED_PAUSE_MAX: Duration = Duration::from_secs(600);
/// How much the clocks of two clusters may differ when the relay looks for its earlier proposal.
const CLOCKS_DIFFER_MS: u64 = 3_600_000;

/// A round in the parent: the proposal, the round's number and the digest of the document.
type RoundId = (ProposalNo, u32, Digest);

/// The relay of one body.
pub struct BodyRelay<'r> {
    ends: RelayEnds<'r>,
    /// The parent's open rounds.
    rounds: BTreeMap<RoundId, (RoundProgress, Attempts)>,
    /// The attempts to list them.
    listing: Attempts,
    /// This task is behind while the parent does not list its rounds.
    parent_task: WatchedTask,
    /// This task is behind while a step fails for one of the open rounds.
    rounds_task: WatchedTask,
}

struct RelayEnds<'r> {
    local: &'r Client,
    name: Name,
    relay: Signer<'r>,
    parent: Client,
    /// The body's id in the parent.
    voter: AgentId,
    /// Writes an error for the operator.
    explain: fn(RelayError) -> String,
}

#[derive(Default)]
enum RoundProgress {
    #[default]
    New,
    Skipped,
    Asked(LocalVote),
}

/// The body's own vote on a round of the parent.
struct LocalVote {
    id: ProposalNo,
    /// The last ballot that the parent has answered.
    cast: Option<String>,
    /// The round of the local vote and the time at which the ledger last refused a signature.
    refused: Option<(u32, Instant)>,
}

/// Delays the next attempt after a failure, and keeps a message from being repeated.
#[derive(Default)]
struct Attempts {
    failures: u32,
    next_at: Option<Instant>,
    last_message: Option<String>,
    setback: Option<Setback>,
}

impl Attempts {
    fn is_due(&self) -> bool {
        self.next_at.is_none_or(|at| at <= Instant::now())
    }

    /// Records an attempt. Returns its message if that is new.
    fn record(
        &mut self,
        task: &WatchedTask,
        about: &str,
        explain: fn(RelayError) -> String,
        result: Result<Option<String>, RelayError>,
    ) -> Option<String> {
        task.record(&mut self.setback, result.is_err());
        let message = match result {
            Ok(message) => {
                (self.failures, self.next_at) = (0, None);
                message?
            }
            Err(error) => {
                let longest = match &error {
                    RelayError::Client(error) if error.is_unanswered() => UNANSWERED_PAUSE_MAX,
                    _ => REFUSED_PAUSE_MAX,
                };
                self.failures = self.failures.saturating_add(1);
                self.next_at = Some(Instant::now() + pause_for(self.failures, POLL, longest, None));
                format!("{about}: {}; trying again", explain(error)).replace('\n', "; ")
            }
        };
        let last = self.last_message.replace(message.clone());
        Some(message).filter(|message| last.as_ref() != Some(message))
    }
}

/// The fields of a body's signed ballot.
#[derive(Deserialize)]
struct SignedBodyBallot {
    proposal_id: Text<ProposalNo>,
    vote: String,
    justification: String,
    signature: String,
}

impl<'r> BodyRelay<'r> {
    pub fn new(
        local: &'r Client,
        name: Name,
        relay: Signer<'r>,
        parent: Client,
        voter: AgentId,
        health: &ServiceHealth,
        explain: fn(RelayError) -> String,
    ) -> Self {
        Self {
            parent_task: health.task(&format!("parent:{name}")),
            rounds_task: health.task(&format!("votes:{name}")),
            ends: RelayEnds { local, name, relay, parent, voter, explain },
            rounds: BTreeMap::new(),
            listing: Attempts::default(),
        }
    }

    /// Relays for as long as the stream is read. Its items are messages for the operator.
    pub fn run(self) -> impl Stream<Item = String> {
        let steps = stream::unfold(self, async |mut this| {
            let news = this.step().await;
            if news.is_empty() {
                sleep(POLL).await;
            }
            Some((stream::iter(news), this))
        });
        steps.flatten()
    }

    async fn step(&mut self) -> Vec<String> {
        let ends = &self.ends;
        if !self.listing.is_due() {
            return Vec::new();
        }
        let open = match ends.parent.open_votes(&ends.voter).await {
            Ok(open) => open,
            Err(error) => {
                let about = format!("the parent of {}", ends.name);
                return Vec::from_iter(self.listing.record(&self.parent_task, &about, ends.explain, Err(error.into())));
            }
        };
        self.listing = Attempts::default();
        let (mut earlier, mut news) = (std::mem::take(&mut self.rounds), Vec::new());
        for open in open.iter().rev() {
            let parent = &open.proposal;
            let id = (*parent.proposal_id, parent.state.round, parent.digest);
            let (mut progress, mut attempts) = earlier.remove(&id).unwrap_or_default();
            if attempts.is_due() {
                let about = format!("{} of the parent of {}", parent.proposal_id, ends.name);
                let result = ends.advance(&about, open, &mut progress).await;
                news.extend(attempts.record(&self.rounds_task, &about, ends.explain, result));
            }
            self.rounds.insert(id, (progress, attempts));
        }
        for ((proposal, ..), (progress, _)) in earlier {
            if let RoundProgress::Asked(LocalVote { id: local, cast: None, .. }) = progress {
                let name = &ends.name;
                news.push(format!(
                    "{proposal} of the parent of {name}: voting has ended; {local} gave no ballot to this relay"
                ));
            }
        }
        news
    }
}

impl LocalVote {
    /// Starts the seats again, since they give up after an hour. If the result gives no ballot, returns the refusal. Each
    /// refusal leaves an entry in the audit log, so the relay asks again only after a long pause.
    async fn ask_to_sign(&mut self, body: &Body<'_>, round: u32) -> Result<Option<ClientError>, ClientError> {
        let is_recent = |(refused, at): (u32, Instant)| refused == round && at.elapsed() < REFUSED_PAUSE_MAX;
        if self.refused.is_some_and(is_recent) {
            return Ok(None);
        }
        match body.ask_to_sign(self.id).await {
            Err(failure) if failure.refusal() == Some("policy_violation") => {
                self.refused = Some((round, Instant::now()));
                Ok(Some(failure))
            }
            asked => asked.map(|()| None),
        }
    }
}

impl RelayEnds<'_> {
    async fn advance(
        &self,
        about: &str,
        open: &OpenVote,
        progress: &mut RoundProgress,
    ) -> Result<Option<String>, RelayError> {
        let vote = match progress {
            RoundProgress::Skipped => return Ok(None),
            RoundProgress::New => {
                let message;
                (*progress, message) = self.ask(&open.proposal).await?;
                return Ok(Some(format!("{about}: {message}")));
            }
            RoundProgress::Asked(vote) => vote,
        };
        let local = vote.id;
        let proposal = match self.local.proposal(local).await {
            Err(error) if error.refusal() == Some("unknown_proposal") => {
                *progress = RoundProgress::New;
                return Ok(Some(format!("{about}: a restore has lost {local}")));
            }
            proposal => proposal?.value,
        };
        let outcome = proposal.state.outcome.as_ref();
        let Some(outcome) = outcome.filter(|_| proposal.state.certified) else {
            return Ok(None);
        };
        let name = &self.name;
        let signature = self.local.read(&signers::SIGNATURE.of(local)).await?.value;
        if signature.status == SignatureStatus::NotStarted {
            let body = self.body().await?;
            if body.has_changed_since(&proposal) {
                *progress = RoundProgress::New;
                return Ok(None);
            }
            let parent_id = open.proposal.proposal_id;
            let refusal = vote.ask_to_sign(&body, proposal.state.round).await?;
            return Ok(refusal.map(|refusal| {
                let refusal = (self.explain)(refusal.into());
                format!("{local} is {outcome}: {name} casts no ballot on {parent_id} ({refusal})")
            }));
        }
        // A restore of the parent can lose a ballot that it has accepted.
        let is_due = |ballot: &String| open.vote.is_none() || vote.cast.as_ref() != Some(ballot);
        let Some(ballot) = signature.output.filter(is_due) else {
            return Ok(None);
        };
        let message = match self.cast(&ballot).await {
            Err(failure) if failure.refusal() == Some("bad_signature") => {
                // The ballot may have a former key, which the parent has ended since.
                self.body().await?.ask_to_sign(local).await?;
                return Err(RelayError::UnknownKey(failure));
            }
            message => message?,
        };
        vote.cast = Some(ballot);
        Ok(Some(format!("{local} is {outcome}: {name} {message}")))
    }

    async fn body(&self) -> Result<Body<'_>, RelayError> {
        Body::read(self.local, &self.name, self.relay).await
    }

    /// Opens the body's vote on a round of the parent, or finds the vote that is open already.
    async fn ask(&self, parent: &Proposal) -> Result<(RoundProgress, String), RelayError> {
        let read = CheckedBallotForm::read(&self.parent, parent.proposal_id).await?;
        let vote = BodyVote {
            voter: self.voter.clone(),
            cluster: read.form.aud,
            proposal: *read.form.proposal,
            round: read.form.round,
            document_sha256: read.text,
            terms: read.terms,
        };
        let now = LedgerTime(Timestamp::now().as_millisecond().try_into().unwrap_or(0));
        let copied = match vote.copy(&String::from_utf8_lossy(&read.document.body), now) {
            Ok(copied) => copied,
            Err(fault) => return Ok((RoundProgress::Skipped, format!("skipped: {fault}"))),
        };
        let body = self.body().await?;
        let (verb, proposal) = match body.ask_to_vote(&vote, copied).await {
            Ok(local) => ("opened", self.local.proposal(local).await?.value),
            Err(failure) if failure.refusal().is_some() => {
                let since = LedgerTime(parent.created_at.0.0.saturating_sub(CLOCKS_DIFFER_MS));
                let is_same = |it: &Proposal| BodyVote::named_in(it.content.get()).as_ref() == Some(&vote);
                ("found", body.find(since, is_same).await?.ok_or(failure)?)
            }
            Err(failure) => return Err(failure.into()),
        };
        let deadline = proposal.state.voting_deadline.filter(|_| proposal.takes_ballots());
        let until = deadline.map_or_else(String::new, |at| format!(", which ends {}", local(at.timestamp())));
        let local = *proposal.proposal_id;
        let message = format!("{verb} the local vote {local}{until}");
        let vote = LocalVote { id: local, cast: None, refused: None };
        Ok((RoundProgress::Asked(vote), message))
    }

    async fn cast(&self, ballot: &str) -> Result<String, ClientError> {
        let ballot: SignedBodyBallot =
            serde_json::from_str(ballot).map_err(ClientError::context("the body's ballot"))?;
        let (choice, proposal) = (&ballot.vote, ballot.proposal_id);
        let vote = Vote {
            proposal_id: proposal,
            vote: Some(choice.clone()),
            approvals: None,
            ranking: None,
            allocation: None,
            confidence: NumberText::from(1),
            justification: Some(&ballot.justification),
            signature: ballot.signature,
        };
        match self.parent.cast(&vote).await {
            Err(error) if error.refusal() == Some("already_voted") => {
                Ok(format!("would now vote {choice}, but cannot change its ballot on {proposal}"))
            }
            // A ballot that the seats have signed again has other bytes, but the same `jti`.
            Err(error) if error.refusal() != Some("replayed") => Err(error),
            _ => Ok(format!("votes {choice} on {proposal}")),
        }
    }
}
