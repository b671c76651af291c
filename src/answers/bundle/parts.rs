//! Reads the signed parts of a bundle from the tables, with the keys that have signed them.

use aegis_crypto::{Jws, Kid, Typ};
use aegis_ledger::meetings::Meeting;
use aegis_ledger::{
    AgentId, AgentKey, Archive, ArchiveError, CheckedBallot, CheckedOrder, OrderAuthor, Ordinal, Principal,
    ProposalRecord, STATEMENT_BYTES_MAX, query,
};

use super::{BundleAuthor, BundleKey, BundleMeeting, BundleMeetingEntry, BundleRuling};
use crate::proposals::BundleDecryption;

/// The rules of a meeting and the first entries of its log, with the keys that have signed them.
pub fn meeting_log(archive: &dyn Archive, meeting: &Meeting, entries: u32) -> Result<BundleMeeting, ArchiveError> {
    let log = query::meeting_log(archive, meeting, 0..entries)?.into_iter().map(|entry| {
        let key = entry.signer().map(|(agent, kid)| key_of(archive, agent, &kid)).transpose()?;
        Ok(BundleMeetingEntry {
            time_ms: entry.at.0,
            document: entry.event.document(),
            by: entry.by,
            statement: entry.statement,
            key,
        })
    });
    Ok(BundleMeeting {
        space: meeting.basis.space.clone(),
        rules: meeting.basis.rules.to_canonical(),
        adopted_by: crate::Text(meeting.basis.adopted_by),
        log: log.collect::<Result<_, ArchiveError>>()?,
    })
}

/// The decryption that led to a closing, if there is one.
pub(super) fn decryption(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<BundleDecryption>, ArchiveError> {
    let Some(decryption) = query::decryption(archive, ordinal)? else {
        return Ok(None);
    };
    let sealed = query::certificate(archive, decryption.sealed.ordinal)?;
    Ok(sealed.map(|sealed| BundleDecryption {
        key_certificate: decryption.joint_key.into(),
        sealed,
        shares: decryption.shares,
        partial_decryptions: decryption.partial_decryptions,
    }))
}

/// The arbiter's ruling that led to a closing, if there is one.
pub(super) fn ruling(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<BundleRuling>, ArchiveError> {
    let Some(ruling) = query::ruling(archive, ordinal)? else {
        return Ok(None);
    };
    let unreadable = |reason: String| ArchiveError { reason: format!("the ruling of closing {ordinal}: {reason}") };
    let statement = ruling.statement.ok_or_else(|| unreadable("nobody has signed it".to_owned()))?;
    let order = CheckedOrder::parse(&statement).map_err(|error| unreadable(error.to_string()))?;
    let OrderAuthor::Agent(arbiter) = &order.signer else {
        return Err(unreadable("no agent has signed it".to_owned()));
    };
    let key = key_of(archive, arbiter, order.statement.kid())?;
    Ok(Some(BundleRuling { document: ruling.document, statement, key }))
}

/// The signature of a proposal's author, if the ledger has one.
pub fn author(archive: &dyn Archive, record: &ProposalRecord) -> Result<Option<BundleAuthor>, ArchiveError> {
    let (Some(statement), Principal::Agent(id)) = (query::author_signature(archive, record.no)?, &record.author) else {
        return Ok(None);
    };
    let signed = Jws::parse(&statement, Typ::PROPOSAL, STATEMENT_BYTES_MAX)
        .map_err(|error| ArchiveError { reason: format!("the signature of {} cannot be read: {error}", record.no) })?;
    // The key of a guest is deleted with it, unless it has voted.
    let key = query::named_key(archive, id, signed.kid())?.map(bundle_key);
    Ok(key.map(|key| BundleAuthor { statement, key }))
}

/// The voter of a stored ballot, and the key that signed it.
pub fn signer(archive: &dyn Archive, jws: &str) -> Result<(AgentId, BundleKey), ArchiveError> {
    let ballot = CheckedBallot::parse(jws)
        .map_err(|refusal| ArchiveError { reason: format!("a stored ballot cannot be read: {refusal}") })?;
    let key = key_of(archive, &ballot.voter, &ballot.kid)?;
    Ok((ballot.voter, key))
}

/// The present or former key of an agent with this thumbprint.
fn key_of(archive: &dyn Archive, voter: &AgentId, kid: &Kid) -> Result<BundleKey, ArchiveError> {
    let key = query::named_key(archive, voter, kid)?
        .ok_or_else(|| ArchiveError { reason: format!("key {kid} of {voter} signed a ballot but is not on disk") })?;
    Ok(bundle_key(key))
}

fn bundle_key(key: AgentKey) -> BundleKey {
    BundleKey { public_key: key.key, attestation: key.attestation, proof: key.proof }
}
