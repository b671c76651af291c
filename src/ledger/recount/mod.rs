//! Recounts: computing a closing again from the signed ballots.
//!
//! A [`Recount`] begins with the terms that were fixed when voting opened, the electorate and the exact ballots in the
//! order of their acceptance. It verifies each signature and the claims, counts the ballots, and computes the roots,
//! the result and the outcome that the closing's [`Statement`](crate::Statement) should contain. Validators use it to
//! check closings, ballot by ballot as they arrive, and anyone can run it offline on a bundle. Therefore it shares only
//! the parsing of statements and the arithmetic of counting with the code that accepts ballots.
//!
//! A recount cannot check facts that were known only when a ballot arrived: whether the voter had been removed or was
//! below the awareness floor, whether the ballot had expired, and whether a ballot arrived but was omitted. Neither does
//! a signature prove a [`Departure`]: validators take those from their own tables.
//!
//! In a secret vote, the ballots show only whether the round had a quorum. [`Recounted::decrypt`] then computes the
//! result from the partial decryptions.

mod elector_ids;
mod fault;
mod meeting;
mod recounted;
mod secret;
mod terms;

use std::collections::BTreeMap;

use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::merkle::Frontier;
use aegis_crypto::secret::Ciphertexts;
use aegis_crypto::{Digest, PublicKey, Signatures};

use crate::authority::LEEWAY_S;
use crate::documents::{BallotRank, CheckedBallot, SignedBallot};
use crate::memory::Poll;
use crate::results::count_poll;
use crate::secret::SealedSum;
use crate::tables::{
    Departure, Elector, ElectorIndex, EvidenceRecord, FrozenTerms, INCLUSION_GRACE_MS, evidence_digest,
};
use crate::types::{AgentId, LedgerTime, Marks, ProposalNo};

use elector_ids::ElectorIds;
use meeting::MeetingEvidence;
use secret::EncryptedCount;

pub use fault::{BallotFault, DecryptionFault, RecountError};
pub use recounted::{Recounted, Timing};
pub use secret::Decryption;

/// The terms that were fixed when voting opened, and the proposal and round to which they apply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecountTerms {
    /// The cluster's id.
    pub cluster: Digest,
    pub proposal: ProposalNo,
    /// SHA-256 of the proposal's document.
    pub proposal_digest: Digest,
    pub round: u32,
    /// The round within its series, to which the policy's limits apply.
    pub round_of_series: u32,
    /// Whether this is the second vote after an appeal.
    pub is_second: bool,
    /// The number of the last ballot before this round.
    pub earlier_ballots: u64,
    pub frozen: FrozenTerms,
}

/// A recount in progress.
#[derive(Clone, Debug)]
pub struct Recount {
    terms: RecountTerms,
    electors: ElectorIds,
    /// The rank of each voter's counted ballot. Used where votes may change.
    ranks: BTreeMap<ElectorIndex, BallotRank>,
    poll: Poll,
    /// The sum of the ballots of a secret vote.
    encrypted: Option<EncryptedCount>,
    ballots: Frontier,
    departures: Vec<Departure>,
    meeting: Option<MeetingEvidence>,
    /// The stored number of the last counted ballot.
    pub(crate) stored_through: u64,
    signatures: Signatures,
}

impl Recount {
    /// Begins a recount. The electors must be sorted by id.
    /// Fails if the terms contradict each other or the electors.
    pub fn new(terms: RecountTerms, electors: impl IntoIterator<Item = Elector>) -> Result<Self, RecountError> {
        let (mut poll, mut elector_ids) = (Poll::new(terms.frozen.method), ElectorIds::default());
        let (mut root, mut power) = (Frontier::default(), 0_u128);
        for elector in electors {
            if !elector_ids.push(&elector.id) {
                let elector = elector.id;
                return Err(RecountError::Order { elector });
            }
            poll.admit(&elector, elector.delegate, &terms.frozen);
            root.push_leaf(&elector.leaf());
            power = power.saturating_add(elector.power.0.into());
        }
        terms::check(&terms, elector_ids.len(), power, root.root())?;
        Ok(Self {
            poll,
            stored_through: terms.earlier_ballots,
            encrypted: EncryptedCount::begin(&terms.frozen),
            terms,
            electors: elector_ids,
            ranks: BTreeMap::new(),
            ballots: Frontier::default(),
            departures: Vec::new(),
            meeting: None,
            signatures: Signatures::default(),
        })
    }

    /// Uses a cache of signatures that were already verified.
    #[must_use]
    pub fn with_signatures(mut self, signatures: Signatures) -> Self {
        self.signatures = signatures;
        self
    }

    pub const fn proposal(&self) -> ProposalNo {
        self.terms.proposal
    }

    pub(crate) const fn round(&self) -> u32 {
        self.terms.round
    }

    /// Sets the departures of the round, sorted by id. They take effect when the recount ends.
    pub fn set_departures(&mut self, departures: Vec<Departure>) {
        self.departures = departures;
    }

    /// The number of ballots counted so far.
    pub fn ballots(&self) -> u64 {
        self.ballots.size()
    }

    /// The sum of the ballots counted so far, if the vote is secret.
    pub fn sealed_sum(&self) -> Option<SealedSum> {
        Some(self.encrypted.as_ref()?.seal(self.ballots.root()))
    }

    /// The number of electors who have not voted themselves.
    pub fn not_voted(&self) -> u64 {
        self.poll.outstanding().heads
    }

    /// Parses the next ballot. Pass it to [`Self::add`] to count it.
    /// Returns [`RecountError::Ballot`] if it is not a well-formed ballot.
    pub fn read(&self, jws: &str) -> Result<SignedBallot, RecountError> {
        SignedBallot::parse(jws).map_err(|refusal| self.fault(BallotFault::Form(refusal)))
    }

    /// Counts the next ballot. `key` must be a key of the voter that the ballot names; the caller checks that with the
    /// registrar's attestation. Returns whether it is now the voter's ballot that counts.
    /// Returns [`RecountError::Ballot`] if the ballot is invalid. It is not counted then.
    pub fn add(&mut self, signed: &SignedBallot, key: &PublicKey) -> Result<bool, RecountError> {
        let checked = self.check_ballot(signed, key);
        let (index, marks, ciphertexts) = checked.map_err(|fault| self.fault(fault))?;
        let ballot = signed.ballot();
        self.ballots.push(signed.leaf());
        let (before, rank) = (self.ranks.get(&index), ballot.rank());
        let frozen = &self.terms.frozen;
        let counts = frozen.counts_after(before.map(|rank| rank.seq), rank.seq);
        if counts {
            self.ranks.insert(index, rank);
            if let Some((count, ciphertexts)) = self.encrypted.as_mut().zip(ciphertexts)
                && let BallotAnswer::Encrypted(encrypted) = &ballot.said
            {
                count.add(index, encrypted, &ciphertexts);
            }
            self.poll.cast(index, marks, ballot.confidence);
        }
        Ok(counts)
    }

    /// Checks whether a closing at `closed_at` wrongly omits this ballot: the voter signed it in time, and it would
    /// count if it were the next one.
    /// Returns the reason if the ballot would not count.
    pub fn omits(&self, signed: &SignedBallot, key: &PublicKey, closed_at: LedgerTime) -> Result<(), BallotFault> {
        let (index, ..) = self.check_ballot(signed, key)?;
        let (ballot, frozen) = (signed.ballot(), &self.terms.frozen);
        let deadline = frozen.counts_ballots_until(closed_at);
        if !ballot.is_signed_by(deadline) {
            let deadline_s = deadline.0.div_euclid(1_000);
            let iat = ballot.iat;
            return Err(BallotFault::TooLate { iat, deadline_s });
        }
        let closed_s = closed_at.0.div_euclid(1_000);
        let closed = i64::try_from(closed_s).unwrap_or(i64::MAX);
        if let Some(exp) = ballot.exp.filter(|exp| exp.saturating_add(LEEWAY_S) < closed) {
            return Err(BallotFault::Expired { exp, closed_s });
        }
        let voter = || ballot.voter.clone();
        match self.ranks.get(&index) {
            // Only the ledger knows which of a voter's keys is newer.
            Some(before) if !frozen.last_counts() || !ballot.rank().surely_outranks(before) => {
                Err(BallotFault::SecondBallot { voter: voter() })
            }
            None if !frozen.is_standing() && closed_at <= frozen.ends().plus_ms(INCLUSION_GRACE_MS) => {
                Err(BallotFault::NotAwaited { voter: voter() })
            }
            _ => Ok(()),
        }
    }

    /// Creates the error for the next ballot.
    pub(crate) fn fault(&self, fault: BallotFault) -> RecountError {
        RecountError::Ballot { number: self.ballots.size().saturating_add(1), fault: Box::new(fault) }
    }

    /// Checks a ballot. In a secret vote, also returns its ciphertexts.
    fn check_ballot(
        &self,
        signed: &SignedBallot,
        key: &PublicKey,
    ) -> Result<(ElectorIndex, Marks, Option<Ciphertexts>), BallotFault> {
        let ballot = signed.ballot();
        self.check_binding(ballot)?;
        let Some(index) = self.electors.index_of(&ballot.voter) else {
            return Err(BallotFault::NotAnElector { voter: ballot.voter.clone() });
        };
        let frozen = &self.terms.frozen;
        let rank = ballot.rank();
        let is_second = |before: &BallotRank| match frozen.policy.vote_change {
            false => true,
            true if frozen.ranks_ballots() => !rank.outranks(before),
            true => before.seq == rank.seq,
        };
        let encrypted = self.encrypted.as_ref();
        let may_replace = encrypted.is_none_or(|encrypted| encrypted.may_replace(index));
        if self.ranks.get(&index).is_some_and(is_second) || !may_replace {
            return Err(BallotFault::SecondBallot { voter: ballot.voter.clone() });
        }
        let marks = self.marks(index, ballot)?;
        if let Some(before) = self.poll.own_ballot(index)
            && !frozen.allows_change(before.side, marks.side())
        {
            return Err(BallotFault::SecondBallot { voter: ballot.voter.clone() });
        }
        signed.verify(key, &self.signatures).map_err(BallotFault::Signature)?;
        let ciphertexts =
            frozen.verify_encrypted(self.terms.cluster, signed, None, &self.signatures).map_err(BallotFault::Form)?;
        Ok((index, marks, ciphertexts))
    }

    fn marks(&self, index: ElectorIndex, ballot: &CheckedBallot) -> Result<Marks, BallotFault> {
        let credits = self.poll.voting_rights().credits(index);
        Marks::read(&ballot.said, &self.terms.frozen, credits).map_err(BallotFault::Form)
    }

    /// Returns true if two ballots of a voter contradict each other, so neither can be a change of mind.
    /// Fails if one of the ballots is not valid for this vote.
    pub fn contradict(&self, one: &CheckedBallot, other: &CheckedBallot) -> Result<bool, BallotFault> {
        self.check_binding(one)?;
        self.check_binding(other)?;
        let voter = one.voter.clone();
        let Some(index) = self.electors.index_of(&one.voter) else {
            return Err(BallotFault::NotAnElector { voter });
        };
        let frozen = &self.terms.frozen;
        let marks = (self.marks(index, one)?, self.marks(index, other)?);
        let contradict = frozen.contradict(&one.stance(&marks.0), &other.stance(&marks.1));
        Ok(one.voter == other.voter && contradict)
    }

    fn check_binding(&self, ballot: &CheckedBallot) -> Result<(), BallotFault> {
        let terms = &self.terms;
        check_bound("aud", &ballot.cluster_id, &terms.cluster)?;
        check_bound("proposal", &ballot.proposal, &terms.proposal)?;
        check_bound("digest", &ballot.digest, &terms.frozen.voting_digest)?;
        check_bound("round", &ballot.round, &terms.round)?;
        // A signer's clock can be ahead of ledger time by up to the leeway.
        let deadline_s = terms.frozen.deadline.0.div_euclid(1_000);
        let latest = deadline_s.saturating_add(LEEWAY_S.unsigned_abs());
        if u64::try_from(ballot.iat).unwrap_or(0) > latest {
            let iat = ballot.iat;
            return Err(BallotFault::TooLate { iat, deadline_s });
        }
        Ok(())
    }

    /// Ends the recount. `evidence` is the evidence that was recorded in the round.
    pub fn finish(mut self, evidence: &[(AgentId, EvidenceRecord)]) -> Recounted {
        for (agent, piece) in evidence {
            if let Some(index) = self.electors.index_of(agent) {
                self.poll.apply_evidence(index, piece);
            }
        }
        let (round, frozen) = (self.terms.round_of_series, &self.terms.frozen);
        self.poll.apply_departures(frozen, &self.departures, |id| self.electors.index_of(id));
        let counted = count_poll(&self.poll, frozen, round);
        Recounted {
            meeting_fault: self.check_meeting().err(),
            counted: counted.with_departures(&self.poll, &self.departures),
            is_settled: self.poll.can_close_early(&frozen.rules(round), frozen.joint_key.is_some()),
            sums: self.encrypted.map(|encrypted| encrypted.sums),
            sealed: None,
            ballots_root: self.ballots.root(),
            ballots_count: self.ballots.size(),
            evidence: evidence_digest(evidence, self.terms.earlier_ballots),
            outstanding: self.poll.outstanding(),
            terms: self.terms,
        }
    }
}

fn check_bound<T: PartialEq + ToString>(field: &'static str, signed: &T, expected: &T) -> Result<(), BallotFault> {
    if signed == expected {
        return Ok(());
    }
    Err(BallotFault::Mismatch { field, signed: signed.to_string(), expected: expected.to_string() })
}

/// Compares the stated values with the computed ones, and fails at the first difference.
fn compare<const N: usize>(
    pairs: [(&'static str, String, String); N],
    error: impl Fn(&'static str, String, String) -> RecountError,
) -> Result<(), RecountError> {
    for (field, stated, recomputed) in pairs {
        if stated != recomputed {
            return Err(error(field, stated, recomputed));
        }
    }
    Ok(())
}
