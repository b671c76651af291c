//! Finds the ballots of a bundle whose keys may not be their voters' usual ones.
//!
//! The registrar can attest a further key for every voter, so a thief of its key can sign valid ballots. A bundle shows
//! this in two ways: the attestation is newer than the round, or the ballot replaces one with another key.

use std::collections::BTreeMap;

use aegis_crypto::Kid;
use aegis_ledger::{AgentId, CheckedBallot, LedgerTime};

use crate::checks::{Checks, VerifyError};

/// The most voters that a remark names.
const NAMED_MAX: usize = 10;

#[derive(Default)]
pub(crate) struct NewKeys {
    /// The key of each voter's last ballot.
    last_keys: BTreeMap<AgentId, Kid>,
    attested_later: Remark,
    replacing: Remark,
}

/// Counts ballots, and keeps the first few voters for the remark.
#[derive(Default)]
struct Remark {
    ballots: u64,
    voters: Vec<AgentId>,
    has_more_voters: bool,
}

impl NewKeys {
    /// Takes the next ballot. `attested_at` is the time in its key's attestation, in Unix seconds.
    pub(crate) fn take(&mut self, ballot: &CheckedBallot, attested_at: Option<i64>, opened_at: LedgerTime) {
        let attested_at = attested_at.and_then(|at| u64::try_from(at).ok());
        if attested_at.is_some_and(|at| at.saturating_mul(1_000) > opened_at.0) {
            self.attested_later.add(&ballot.voter);
        }
        let before = self.last_keys.insert(ballot.voter.clone(), ballot.kid);
        if before.is_some_and(|before| before != ballot.kid) {
            self.replacing.add(&ballot.voter);
        }
    }

    pub(crate) fn report(&self, checks: &mut Checks<'_>) -> Result<(), VerifyError> {
        let attested = "with a key that was attested after voting had opened";
        self.attested_later.report(checks, attested)?;
        self.replacing.report(checks, "that replace a ballot with another key")
    }
}

impl Remark {
    fn add(&mut self, voter: &AgentId) {
        self.ballots = self.ballots.saturating_add(1);
        if self.voters.contains(voter) {
            return;
        }
        if self.voters.len() < NAMED_MAX { self.voters.push(voter.clone()) } else { self.has_more_voters = true }
    }

    fn report(&self, checks: &mut Checks<'_>, which: &str) -> Result<(), VerifyError> {
        if self.ballots == 0 {
            return Ok(());
        }
        let voters: Vec<_> = self.voters.iter().map(AgentId::as_str).collect();
        let more = if self.has_more_voters { " and others" } else { "" };
        checks.lacks(format_args!(
            "keys: ballots {which}: {}, of {}{more}; only the registrar vouches that the keys are theirs",
            self.ballots,
            voters.join(", ")
        ))
    }
}
