//! Collects the ballots of bodies while a bundle is counted.

use std::collections::BTreeMap;

use aegis_ledger::{AgentId, BodyReport, CheckedBallot};

/// The counted ballots that say that they are a body's, by voter.
#[derive(Default)]
pub(crate) struct BodyBallots(BTreeMap<AgentId, CheckedBallot>);

impl BodyBallots {
    /// Takes a ballot that counts, and replaces the voter's earlier one.
    pub(crate) fn take(&mut self, ballot: &CheckedBallot) {
        match BodyReport::statement_in(&ballot.jti) {
            Some(_) => self.0.insert(ballot.voter.clone(), ballot.clone()),
            None => self.0.remove(&ballot.voter),
        };
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &CheckedBallot> {
        self.0.values()
    }
}
