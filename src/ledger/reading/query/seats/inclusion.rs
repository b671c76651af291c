//! Checks whether the ledger contains a ballot that a voter has signed.

use aegis_crypto::Signatures;

use crate::authority::{LEEWAY_S, check_times};
use crate::decisions::{can_vote_with, is_signed_with_given_key};
use crate::documents::{CheckedBallot, SignedBallot};
use crate::encrypted::check_hidden;
use crate::reading::query::KnownKeys;
use crate::rules::SECRET_REPLACEMENTS_MAX;
use crate::tables::{
    Archive, ArchiveError, BallotRecord, ClosingRecord, Genesis, ProposalRecord, Record, ScanOrder, Table, Transaction,
    key,
};
use crate::types::{AgentId, LedgerTime, Ordinal, Status, VoteId};

/// The status of a ballot that a node or a voter holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Inclusion {
    /// The ballot is counted, or another ballot of its voter is.
    Counted,
    /// The ballot can still be cast.
    Castable,
    /// A closing wrongly omits the ballot, although it was signed in time: the deadline or the hold had passed, and no
    /// ballot of the voter is counted; or a later ballot replaces an earlier one, and only the earlier one is counted.
    Omitted(Ordinal),
    /// The ledger does not know the proposal or the round yet, or the ballot's time is in the future.
    Unknown,
    /// The ballot can never count.
    NeverCounts,
}

/// Returns the status of a ballot at the time `now`. `jws` is the exact signed statement.
pub fn inclusion(
    archive: &dyn Archive,
    genesis: &Genesis,
    jws: &str,
    now: LedgerTime,
    verifier: &mut BallotVerifier,
) -> Result<Inclusion, ArchiveError> {
    let Ok(signed) = SignedBallot::parse(jws) else {
        return Ok(Inclusion::NeverCounts);
    };
    let ballot = signed.ballot();
    if ballot.cluster_id != genesis.cluster_id() {
        return Ok(Inclusion::NeverCounts);
    }
    let proposal = ProposalRecord::read(archive, ballot.proposal)?;
    let Some(record) = proposal.filter(|record| record.round >= ballot.round) else {
        return Ok(Inclusion::Unknown);
    };
    let Some(frozen) = &record.frozen else {
        return Ok(Inclusion::Unknown);
    };
    let binds = ballot.round == record.round && ballot.digest == frozen.voting_digest;
    if !binds || !ballot.is_signed_by(frozen.ends()) {
        return Ok(Inclusion::NeverCounts);
    }
    let counted = newest_ballot(archive, &ballot.voter, &record)?;
    if let Some(counted) = &counted {
        let before = CheckedBallot::parse(&counted.jws);
        let is_later = before.is_ok_and(|before| ballot.rank().surely_outranks(&before.rank()));
        let may_replace = frozen.joint_key.is_none()
            || (replacements(archive, &ballot.voter, &record)? < SECRET_REPLACEMENTS_MAX
                && !is_signed_with_given_key(archive, &record, ballot)?);
        if !frozen.last_counts() || !is_later || !may_replace {
            return Ok(Inclusion::Counted);
        }
    }
    let closing = match (&record.closed, record.status) {
        (None, Status::Voting) => None,
        (Some(closed), _) => ClosingRecord::read(archive, closed.ordinal)?
            .filter(|closing| match counted {
                None if !frozen.is_standing() => closing.has_run_out(Some(frozen)),
                _ => closing.is_contestable(Some(frozen)),
            })
            .filter(|closing| ballot.is_signed_by(frozen.counts_ballots_until(closing.at)))
            .map(|closing| (closed.ordinal, closing)),
        (None, _) => return Ok(Inclusion::NeverCounts),
    };
    if !verifier.is_signed(archive, genesis, &signed)? {
        return Ok(Inclusion::NeverCounts);
    }
    // The electorate was fixed when voting opened, so the ballot of anybody else can never count. A node that waited
    // for it would wait forever, and blame the leader.
    let index = Transaction::reading(archive).elector_index(&record, &ballot.voter)?;
    if index.is_err() {
        return Ok(Inclusion::NeverCounts);
    }
    let judged_at = closing.as_ref().map_or(now, |(_, closing)| closing.at);
    if !can_vote_with(archive, &record, ballot, judged_at)? {
        return Ok(Inclusion::NeverCounts);
    }
    // Only secret votes have encrypted ballots, and their proofs must be valid.
    let cluster = genesis.cluster_id();
    let is_valid = match frozen.verify_encrypted(cluster, &signed, None, &verifier.signatures) {
        Ok(Some(ciphertexts)) => check_hidden(&ciphertexts, crate::reading::query::core(archive)?.level).is_ok(),
        verified => verified.is_ok(),
    };
    if !is_valid {
        return Ok(Inclusion::NeverCounts);
    }
    let Some((ordinal, closing)) = closing else {
        return Ok(match record.closed {
            None => castable(ballot, now),
            Some(_) => Inclusion::NeverCounts,
        });
    };
    let expired_s = ballot.exp.map(|exp| exp.saturating_add(LEEWAY_S));
    let closed_s = i64::try_from(closing.at.0 / 1_000).unwrap_or(i64::MAX);
    // From here on, nothing is examined that can change after the closing. So all nodes come to the same result, no
    // matter when they check the ballot.
    Ok(match expired_s {
        Some(expired_s) if expired_s < closed_s => Inclusion::NeverCounts,
        _ => Inclusion::Omitted(ordinal),
    })
}

/// Verifies ballots. It caches keys and shares a cache of verified signatures.
#[derive(Debug)]
pub struct BallotVerifier {
    keys: KnownKeys,
    signatures: Signatures,
}

impl BallotVerifier {
    /// Creates a verifier that uses this cache of signatures.
    pub fn new(signatures: Signatures) -> Self {
        Self { keys: KnownKeys::new(signatures.clone()), signatures }
    }

    /// Returns true if the ballot was signed with a present or former key of its voter.
    fn is_signed(
        &mut self,
        archive: &dyn Archive,
        genesis: &Genesis,
        signed: &SignedBallot,
    ) -> Result<bool, ArchiveError> {
        let ballot = signed.ballot();
        let (voter, kid) = (&ballot.voter, &ballot.kid);
        let key = self.keys.get(archive, genesis, voter, kid)?;
        Ok(key.is_some_and(|key| signed.verify(&key, &self.signatures).is_ok()))
    }
}

/// Checks the times of a ballot. A ballot whose time is in the future may become valid later.
fn castable(ballot: &CheckedBallot, now: LedgerTime) -> Inclusion {
    let is_ahead = check_times(ballot.iat, None, now).is_err();
    match check_times(ballot.iat, ballot.exp, now) {
        Ok(()) => Inclusion::Castable,
        Err(_) if is_ahead => Inclusion::Unknown,
        Err(_) => Inclusion::NeverCounts,
    }
}

/// Returns how often the voter has replaced its ballot in the present round.
fn replacements(archive: &dyn Archive, voter: &AgentId, record: &ProposalRecord) -> Result<usize, ArchiveError> {
    let (first, end) = present_round(voter, record);
    let mut ballots = 0_usize;
    let (table, order) = (Table::VotesByVoter, ScanOrder::Ascending);
    archive.scan(table, &first, end.as_deref(), order, &mut |_, _| {
        ballots = ballots.saturating_add(1);
        std::ops::ControlFlow::Continue(())
    })?;
    Ok(ballots.saturating_sub(1))
}

/// Returns the range of keys for the voter's ballots in the present round.
fn present_round(voter: &AgentId, record: &ProposalRecord) -> (Vec<u8>, Option<Vec<u8>>) {
    let first = VoteId { proposal: record.no, number: record.earlier_ballots.saturating_add(1) };
    let end = key::after_prefix(&key::voter_proposal(voter, record.no));
    (key::voter_vote(voter, first), end)
}

/// Returns the voter's newest ballot in the present round. Where votes may change, it is the one that counts.
fn newest_ballot(
    archive: &dyn Archive,
    voter: &AgentId,
    record: &ProposalRecord,
) -> Result<Option<BallotRecord>, ArchiveError> {
    let (first, end) = present_round(voter, record);
    let mut found = None;
    archive.scan(Table::VotesByVoter, &first, end.as_deref(), ScanOrder::Descending, &mut |row_key, _| {
        found = row_key.last_chunk::<8>().copied();
        std::ops::ControlFlow::Break(())
    })?;
    let newest = found.map(|number| VoteId { proposal: record.no, number: u64::from_be_bytes(number) });
    match newest {
        Some(vote) => BallotRecord::read(archive, vote),
        None => Ok(None),
    }
}
