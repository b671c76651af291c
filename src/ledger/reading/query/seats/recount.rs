//! Recounts stored ballots, and finds the keys with which they were signed.

use std::collections::BTreeMap;

use aegis_crypto::{Digest, Kid, PublicKey, Signatures};

use crate::authority::BoundKey;
use crate::documents::{SignedBallot, read_document};
use crate::meetings::{LogSignatures, Replay};
use crate::memory::ERASED;
use crate::people::GuestKeyRecord;
use crate::reading::query::{ROWS_SCANNED_MAX, agent, ballots, closing, electorate, newest_committee, round_evidence};
use crate::recount::{BallotFault, Decryption, Recount, RecountError, RecountTerms, Recounted};
use crate::secret::KeyCertificate;
use crate::tables::{
    AgentKey, Archive, ArchiveError, ClosingRecord, Genesis, PartialDecryptionsRecord, ProposalRecord, Record,
    RetiredKeyRecord, Transaction, epochs, statement,
};
use crate::types::{AgentId, Ordinal, Outcome, ProposalNo, VoteId};

/// Returns a present or former key of an agent, by its thumbprint. In a cluster with a committee, the registrar's
/// attestation of the key is verified, so a manipulated table cannot assign a key to another agent.
pub fn agent_key(
    archive: &dyn Archive,
    genesis: &Genesis,
    id: &AgentId,
    kid: &Kid,
    signatures: &Signatures,
) -> Result<Option<PublicKey>, ArchiveError> {
    let Some(AgentKey { key, attestation, proof }) = named_key(archive, id, kid)? else {
        return Ok(None);
    };
    let bound = BoundKey { key: &key, attestation: attestation.as_deref(), proof: proof.as_deref() };
    let has_committee = genesis.committee().is_some() || newest_committee(archive, genesis)?.is_some();
    let is_theirs = !has_committee || bound.verify_for_with(id, genesis, signatures).is_ok();
    Ok(is_theirs.then(|| key.into()))
}

/// Returns a present or former key of an agent, with the statements that prove to whom it belongs. They are not
/// verified.
pub fn named_key(archive: &dyn Archive, id: &AgentId, kid: &Kid) -> Result<Option<AgentKey>, ArchiveError> {
    let present = agent(archive, id)?.and_then(|agent| agent.bound_key(kid));
    if present.is_some() {
        return Ok(present);
    }
    let retired = retired_key(archive, kid)?.filter(|retired| retired.agent == *id);
    if let Some(retired) = retired {
        return Ok(Some(AgentKey { key: retired.key, attestation: retired.attestation, proof: retired.proof }));
    }
    let guest = GuestKeyRecord::read(archive, kid)?.filter(|guest| guest.agent == *id);
    Ok(guest.map(GuestKeyRecord::into_key))
}

/// Returns a former key of an agent.
pub fn retired_key(archive: &dyn Archive, kid: &Kid) -> Result<Option<RetiredKeyRecord>, ArchiveError> {
    RetiredKeyRecord::read(archive, kid)
}

/// Recounts a proposal from all of its stored ballots, and verifies each one. Returns `None` if voting never opened.
pub fn recount(
    archive: &dyn Archive,
    genesis: &Genesis,
    no: ProposalNo,
) -> Result<Option<Result<Recounted, RecountError>>, ArchiveError> {
    let mut recount = match begin_recount(archive, genesis, no)? {
        None => return Ok(None),
        Some(Err(error)) => return Ok(Some(Err(error))),
        Some(Ok(recount)) => recount,
    };
    let mut keys = KnownKeys::default();
    let counted = complete_recount(archive, genesis, &mut recount, &mut keys)?;
    let evidence = round_evidence(archive, no)?;
    match counted {
        Ok(()) => decrypted(archive, genesis, recount.finish(&evidence)).map(Some),
        Err(error) => Ok(Some(Err(error))),
    }
}

/// Completes the recount of a secret vote if its ballots were decrypted. Returns other recounts unchanged.
pub fn decrypted(
    archive: &dyn Archive,
    genesis: &Genesis,
    recounted: Recounted,
) -> Result<Result<Recounted, RecountError>, ArchiveError> {
    if recounted.terms.frozen.joint_key.is_none() {
        return Ok(Ok(recounted));
    }
    let record = ProposalRecord::read(archive, recounted.terms.proposal)?;
    let closed = record.and_then(|record| record.closed);
    let decryption = closed.map(|closed| decryption(archive, closed.ordinal));
    let Some(decryption) = decryption.transpose()?.flatten() else {
        return Ok(Ok(recounted));
    };
    let epoch = decryption.joint_key.id.epoch;
    let committee = epochs::committee(archive, genesis.trust(), epoch)?.and_then(|record| record.committee().ok());
    let committee = committee
        .ok_or_else(|| ArchiveError { reason: format!("a joint key belongs to epoch {epoch}, which is missing") })?;
    Ok(recounted.decrypt(&decryption, &committee, &Signatures::default()))
}

/// Returns the closing that has sealed the round of a later closing.
fn sealed_before(archive: &dyn Archive, last: &ClosingRecord) -> Result<Option<Ordinal>, ArchiveError> {
    let mut superseded = last.supersedes;
    while let Some(ordinal) = superseded {
        match closing(archive, ordinal)?.filter(|before| before.round == last.round) {
            Some(before) if before.outcome == Outcome::Sealed => return Ok(Some(ordinal)),
            before => superseded = before.and_then(|before| before.supersedes),
        }
    }
    Ok(None)
}

/// Returns what proves the result of a closing, together with its ballots. Returns `None` unless the vote is secret, and
/// its ballots were decrypted before the closing.
pub fn decryption(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<Decryption>, ArchiveError> {
    let Some(closing) = closing(archive, ordinal)? else {
        return Ok(None);
    };
    let Some(sealed) = sealed_before(archive, &closing)? else {
        return Ok(None);
    };
    let collected = PartialDecryptionsRecord::read(archive, sealed)?;
    let Some(collected) = collected.filter(PartialDecryptionsRecord::is_complete) else {
        return Ok(None);
    };
    let joint_key = key_certificate(archive, closing.proposal, closing.round)?;
    let proofs = joint_key.zip(statement::certified(archive, sealed)?);
    let (joint_key, sealed) = proofs.ok_or_else(|| ArchiveError {
        reason: format!("closing {ordinal} has decrypted ballots, but lacks a certificate"),
    })?;
    Ok(Some(Decryption {
        joint_key,
        sealed,
        shares: collected.shares,
        partial_decryptions: collected.partial_decryptions,
    }))
}

/// Returns the joint key of a secret round, which voters should verify before they encrypt a ballot.
pub fn key_certificate(
    archive: &dyn Archive,
    no: ProposalNo,
    round: u32,
) -> Result<Option<KeyCertificate>, ArchiveError> {
    KeyCertificate::read(archive, (no, round))
}

/// A cache of keys. Looking up a key reads its agent's record and verifies the attestation, which takes longer than
/// counting a ballot with a known signature. The owner of a key never changes.
#[derive(Debug, Default)]
pub struct KnownKeys {
    keys: BTreeMap<Kid, (AgentId, PublicKey)>,
    signatures: Signatures,
}

/// The maximum number of keys in the cache.
const KNOWN_KEYS_MAX: usize = 100_000;

impl KnownKeys {
    /// Creates an empty cache. `signatures` contains the attestations that were verified when the keys were registered.
    pub fn new(signatures: Signatures) -> Self {
        Self { keys: BTreeMap::new(), signatures }
    }

    pub(super) fn get(
        &mut self,
        archive: &dyn Archive,
        genesis: &Genesis,
        voter: &AgentId,
        kid: &Kid,
    ) -> Result<Option<PublicKey>, ArchiveError> {
        if let Some((_, key)) = self.keys.get(kid).filter(|(owner, _)| owner == voter) {
            return Ok(Some(*key));
        }
        let key = agent_key(archive, genesis, voter, kid, &self.signatures)?;
        if let Some(key) = key {
            if self.keys.len() >= KNOWN_KEYS_MAX {
                self.keys.clear();
            }
            self.keys.insert(*kid, (voter.clone(), key));
        }
        Ok(key)
    }
}

/// Begins a recount of a proposal, and checks its terms as an offline verifier does. Returns `None` if voting never opened.
pub fn begin_recount(
    archive: &dyn Archive,
    genesis: &Genesis,
    no: ProposalNo,
) -> Result<Option<Result<Recount, RecountError>>, ArchiveError> {
    let Some((record, frozen)) =
        ProposalRecord::read(archive, no)?.and_then(|record| record.frozen.clone().map(|frozen| (record, frozen)))
    else {
        return Ok(None);
    };
    let electorate = electorate(archive, no)?
        .ok_or_else(|| ArchiveError { reason: format!("{no} is open but has no electorate record") })?;
    let terms = RecountTerms {
        cluster: genesis.cluster_id(),
        proposal: no,
        proposal_digest: record.digest,
        round: record.round,
        round_of_series: record.round_of_series(),
        is_second: record.is_second,
        earlier_ballots: record.earlier_ballots,
        frozen,
    };
    let text = crate::reading::query::document(archive, no)?;
    let digest = Digest::of(text.unwrap_or_default());
    // A document whose texts are erased has another digest, but the same rules.
    if digest != record.digest && record.title != ERASED {
        return Ok(Some(Err(RecountError::Terms {
            field: "proposal_digest",
            stated: record.digest.to_string(),
            recomputed: digest.to_string(),
        })));
    }
    let document = read_document(archive, no)?;
    let recount = Recount::new(terms, electorate.electors);
    Ok(Some(recount.and_then(|recount| recount.check_opening(&document).map(|()| recount))))
}

/// Counts the stored ballots that are not counted yet, and verifies the log of the vote's meeting if it has one.
pub fn complete_recount(
    archive: &dyn Archive,
    genesis: &Genesis,
    recount: &mut Recount,
    keys: &mut KnownKeys,
) -> Result<Result<(), RecountError>, ArchiveError> {
    if let Err(error) = continue_recount(archive, genesis, recount, keys)? {
        return Ok(Err(error));
    }
    let record = ProposalRecord::read(archive, recount.proposal())?;
    let Some((id, terms)) = record.as_ref().and_then(ProposalRecord::meeting) else {
        return Ok(Ok(()));
    };
    recount.set_meeting_terms(terms);
    let Some(stored) = crate::reading::query::meeting(archive, id)? else {
        return Ok(Ok(()));
    };
    let (cluster, log) =
        (genesis.cluster_id(), crate::reading::query::meeting_log(archive, &stored.meeting, 0..terms.entries)?);
    // Without a committee, the log has no signatures. Its votes are cancelled when one is founded.
    if stored.meeting.is_signed {
        let mut signatures = LogSignatures::new(cluster, keys.signatures.clone());
        for entry in &log {
            let key = entry.signer().map(|(agent, kid)| keys.get(archive, genesis, agent, &kid));
            if let Err(fault) = signatures.check(entry, key.transpose()?.flatten().as_ref()) {
                return Ok(Err(fault.into()));
            }
        }
    } else if newest_committee(archive, genesis)?.is_some() {
        return Ok(Ok(()));
    }
    let document = read_document(archive, recount.proposal())?;
    let replay = Replay::of(cluster, stored.meeting.basis, &log);
    Ok(replay.map(|replay| recount.set_meeting(replay, document)).map_err(Into::into))
}

/// Counts the stored ballots that are not counted yet, up to the first invalid one, and reads the departures.
pub fn continue_recount(
    archive: &dyn Archive,
    genesis: &Genesis,
    recount: &mut Recount,
    keys: &mut KnownKeys,
) -> Result<Result<(), RecountError>, ArchiveError> {
    loop {
        // The order of the numbers is the order in which ballots are counted.
        let after = recount.stored_through;
        let page = ballots(archive, recount.proposal(), Some(after), ROWS_SCANNED_MAX)?;
        for (vote, ballot) in page.items {
            let added = match recount.read(&ballot.jws) {
                Ok(signed) => add_stored(archive, genesis, recount, keys, vote, &signed)?,
                Err(error) => Err(error),
            };
            if added.is_err() {
                return Ok(added);
            }
        }
        if page.next.is_none() {
            let view = Transaction::reading(archive);
            recount.set_departures(view.departures(recount.proposal(), recount.round())?);
            return Ok(Ok(()));
        }
    }
}

/// Counts a ballot that the ledger has just stored as `vote`, unless it is counted already. Reads the stored ballots
/// only if the recount lacks earlier ones.
pub fn recount_next(
    archive: &dyn Archive,
    genesis: &Genesis,
    recount: &mut Recount,
    keys: &mut KnownKeys,
    vote: VoteId,
    signed: &SignedBallot,
) -> Result<Result<(), RecountError>, ArchiveError> {
    match vote.number.saturating_sub(recount.stored_through) {
        0 => Ok(Ok(())),
        1 => add_stored(archive, genesis, recount, keys, vote, signed),
        _ => continue_recount(archive, genesis, recount, keys),
    }
}

/// Counts a stored ballot. Fails if the voter never had the key that the ballot names.
fn add_stored(
    archive: &dyn Archive,
    genesis: &Genesis,
    recount: &mut Recount,
    keys: &mut KnownKeys,
    vote: VoteId,
    signed: &SignedBallot,
) -> Result<Result<(), RecountError>, ArchiveError> {
    let ballot = signed.ballot();
    let added = match keys.get(archive, genesis, &ballot.voter, &ballot.kid)? {
        Some(key) => recount.add(signed, &key),
        None => Err(recount.fault(BallotFault::UnknownKey { voter: ballot.voter.clone(), kid: ballot.kid })),
    };
    Ok(added.map(|_| recount.stored_through = vote.number))
}
