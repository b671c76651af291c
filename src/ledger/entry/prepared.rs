//! Reads and verifies ballots before their entry is applied. Several threads can do this at once.
//!
//! A prepared ballot only saves work. The ledger gives the same answers and changes without it, and with a wrong one.

use std::sync::Arc;

use aegis_crypto::merkle::leaf_hash;
use aegis_crypto::{Digest, Hasher, PublicKey, Signatures};

use super::command::{Command, Entry};
use crate::documents::{Ballot, BallotHint, CheckedBallot, PreparedBallot, SignedBallot, prepared_at};
use crate::memory::{Ledger, StatementId};
use crate::types::Principal;

/// A ballot that this node has received from a voter, and verified.
#[derive(Clone, Debug)]
pub struct ReceivedBallot {
    pub signed: Arc<SignedBallot>,
    pub justification: Option<String>,
}

impl Entry {
    /// Returns the entry that casts these ballots, and the ballots as they are prepared for it.
    pub fn casting(received: Vec<ReceivedBallot>) -> (Self, Vec<Arc<SignedBallot>>) {
        let split = |ReceivedBallot { signed, justification }| {
            let jws = signed.jws().to_owned();
            (Ballot { jws, justification }, signed)
        };
        let (ballots, signed) = received.into_iter().map(split).unzip();
        let entry = Self { principal: Principal::Voters, request: None, command: Command::Cast(ballots) };
        (entry, signed)
    }
}

impl Ledger {
    /// Reads ballots. In a cluster with a committee, also verifies their signatures and proofs, as far as the ledger
    /// knows their keys and votes. Nothing is refused here: what fails is checked again when the ballot is cast.
    pub fn prepare_ballots(&self, ballots: &[(&Ballot, Option<&BallotHint>)]) -> Vec<PreparedBallot> {
        let parse = |(ballot, _): &(&Ballot, _)| SignedBallot::parse(&ballot.jws).ok().map(Arc::new);
        let prepared: Vec<PreparedBallot> = ballots.iter().map(parse).collect();
        if self.committee.is_none() {
            return prepared;
        }
        let keyed = prepared.iter().zip(ballots).filter_map(|(signed, (_, hint))| {
            let signed = signed.as_deref()?;
            Some((signed, self.key_of_new(signed.ballot())?, *hint))
        });
        let keyed: Vec<_> = keyed.collect();
        let hinted = keyed.iter().filter_map(|&(signed, key, hint)| Some((signed, key, hint?.signature)));
        SignedBallot::verify_together(&hinted.collect::<Vec<_>>());
        for (signed, key, hint) in keyed {
            if signed.verify(key, &Signatures::default()).is_ok()
                && let Some((_, voting)) = self.agenda.voting(signed.ballot().proposal)
            {
                let (cluster, hint) = (self.trust.cluster_id, hint.map(|hint| &hint.proof));
                drop(voting.frozen.verify_ahead(cluster, signed, hint, &self.signatures));
            }
        }
        prepared
    }

    /// Returns the voter's key, unless the ballot will be answered without a look at its signature. Otherwise anybody
    /// could keep the nodes busy with copies of old ballots.
    fn key_of_new(&self, ballot: &CheckedBallot) -> Option<&PublicKey> {
        let (_, voting) = self.agenda.voting(ballot.proposal)?;
        let voter = self.agents.get(&ballot.voter)?;
        let earlier = voting.ballot_with_id(voting.index_of(voter.no)?, StatementId::of(&ballot.jti));
        let is_new = earlier.is_none() && ballot.digest == voting.frozen.voting_digest;
        voter.key_named(&ballot.kid).filter(|_| is_new)
    }
}

/// Returns the digest of an entry's ballots for the audit log.
pub(super) fn leaves_digest(ballots: &[Ballot], prepared: &[PreparedBallot]) -> Digest {
    let leaves = ballots.iter().enumerate().map(|(place, ballot)| {
        let signed = prepared_at(prepared, place, ballot);
        signed.map_or_else(|| leaf_hash(ballot.jws.as_bytes()), SignedBallot::leaf)
    });
    let hasher = Hasher::tagged("aegis/ballots/1");
    leaves.fold(hasher, |hasher, leaf| hasher.digest(&leaf)).finish()
}
