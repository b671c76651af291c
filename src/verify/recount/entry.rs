//! Checks that the closing is in the audit log, and in the checkpoint that a quorum has signed.

use aegis_answers::bundle::{Bundle, BundleCheckpoint};
use aegis_crypto::merkle::{leaf_hash, verify_inclusion};
use aegis_crypto::{Fingerprint, Hasher};
use aegis_ledger::{AuditEntry, ClosingRecord, Record as _, Statement};

use crate::checkpoint::verify_checkpoint;
use crate::checks::{Checks, VerifyError};
use crate::epochs::Epochs;
use crate::fault::{CheckFault, same};
use crate::memory::VerifierMemory;
use crate::recount::count::RecountResult;

/// Checks that the bundle's audit entry records exactly this closing.
pub(crate) fn check(
    checks: &mut Checks<'_>,
    statement: &Statement,
    counted: &RecountResult,
    head: &Bundle,
) -> Result<(), VerifyError> {
    let entry = AuditEntry::from(head.audit_entry.clone());
    let (number, hash) = (entry.seq, entry.hash);
    let recorded = check_entry(statement, counted, &entry);
    checks.check("audit entry", recorded, |()| format!("entry {number} records this closing, hash {hash}"))
}

pub(crate) fn check_entry(
    statement: &Statement,
    counted: &RecountResult,
    entry: &AuditEntry,
) -> Result<(), CheckFault> {
    let outcome = counted.outcome.unwrap_or(statement.outcome);
    let record = ClosingRecord {
        proposal: statement.proposal,
        round: statement.round,
        outcome,
        at: statement.closed_at,
        index: statement.index,
        tally: counted.tally,
        result: statement.result,
        followed: counted.followed,
        ruling: statement.ruling,
        ballots_root: statement.ballots_root,
        ballots: statement.ballots_count,
        evidence: statement.evidence,
        supersedes: statement.supersedes,
        audit_entry: statement.audit_entry,
    };
    let bytes = record.encode();
    let payload = Hasher::tagged("aegis/closing/1").bytes(&bytes).finish();
    let texts = [
        ("entry's principal", entry.principal.as_str(), "system"),
        ("entry's kind", &entry.kind, "closing"),
        ("entry's outcome", &entry.outcome, outcome.as_str()),
    ];
    for (what, found, certified) in texts {
        same(what, found, certified)?;
    }
    same("entry's number", entry.seq, statement.audit_entry)?;
    same("entry's log index", entry.index.0, statement.index.0)?;
    same("entry's time", entry.time.0, statement.closed_at.0)?;
    same("entry's payload", entry.payload, payload)?;
    same("hash of the entry's content", entry.computed_hash(), entry.hash)?;
    same("entry's hash", entry.hash, statement.audit_hash)
}

/// Checks that the entry is part of the log that a quorum has signed.
pub(crate) fn check_log(
    checks: &mut Checks<'_>,
    epochs: &Epochs,
    statement: &Statement,
    published: &BundleCheckpoint,
    memory: &VerifierMemory,
) -> Result<(), VerifyError> {
    let input = Fingerprint::of_parts([epochs.fingerprint().as_bytes(), published.note.as_bytes()]);
    let signed = memory.checkpoints.or_checked(input, || {
        verify_checkpoint(epochs, published.note.as_bytes()).map(|it| (it.size, it.root, it.signed_by()))
    });
    let (size, root, _) = checks.check("checkpoint", signed, |(size, root, seats)| {
        format!("{size} entries under root {root}, signed by {seats}")
    })?;
    let leaf = leaf_hash(statement.audit_hash.as_bytes());
    let entry = statement.audit_entry;
    let included = verify_inclusion(&leaf, entry, size, &published.proof, &root);
    checks.check("inclusion", included, |()| format!("entry {entry} is one of them"))
}
