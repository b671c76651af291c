//! Verdicts, with their proofs.

use aegis_crypto::{Digest, merkle};

use super::{committee, committee_certificate};
use crate::memory::AwaitedVerdict;
use crate::tables::verdict::{Verdict, VerdictRecord};
use crate::tables::{
    Archive, ArchiveError, CoreRecord, Genesis, ProposalRecord, Record, SignerUse, Table, key, provable,
};
use crate::types::{LedgerTime, ProposalNo, ProposalType, SpaceId, Status};
use crate::verdicts::file::{ProofSignature, VerdictFile, VerdictProof};
use crate::verdicts::heads::{SignedHead, UnsignedHead};
use crate::verdicts::page::VerdictPage;
use crate::verdicts::tree::{VerdictLog, VerdictSubtrees, VerdictTree};

/// A page ends once its documents have this many bytes.
const PAGE_BYTES: usize = 1 << 20;

/// Whether a proposal has its verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finality {
    /// It gets none at this level: the cluster gives no verdicts, or it has ended before they began or its vote opened.
    Never,
    /// The value is the earliest time of the verdict, unless that depends on what people do.
    Awaited(Option<LedgerTime>),
    /// The ledger has given the verdict at this time, and the seats have yet to sign it.
    Unsigned(LedgerTime),
    Final(LedgerTime),
}

impl Finality {
    /// The time of the verdict, or the earliest one.
    pub const fn time(self) -> Option<LedgerTime> {
        match self {
            Self::Never => None,
            Self::Awaited(earliest) => earliest,
            Self::Unsigned(at) | Self::Final(at) => Some(at),
        }
    }
}

pub fn finality(archive: &dyn Archive, record: &ProposalRecord) -> Result<Finality, ArchiveError> {
    if AwaitedVerdict::read(archive, record.no)?.is_some() {
        return Ok(Finality::Awaited(earliest_verdict(record)));
    }
    let Some(verdict) = Verdict::read(archive, record.no)? else {
        let may_open = record.frozen.is_none() && record.status.is_active();
        return Ok(if may_open { Finality::Awaited(None) } else { Finality::Never });
    };
    let is_signed = SignedHead::covering(archive, verdict.space.as_ref(), verdict.number)?.is_some();
    Ok(if is_signed || verdict.closing.is_none() {
        Finality::Final(verdict.final_at)
    } else {
        Finality::Unsigned(verdict.final_at)
    })
}

fn earliest_verdict(record: &ProposalRecord) -> Option<LedgerTime> {
    let is_approved = matches!(record.status, Status::Approved | Status::Implementation | Status::Executed);
    if !is_approved || record.kind == ProposalType::Approval || record.signer_use == Some(SignerUse::Sign) {
        return None;
    }
    if record.executed_at.is_some() { record.appeals_end() } else { Some(record.executable_from()) }
}

/// Returns `None` until the proposal is [final](Finality::Final).
pub fn verdict_file(
    archive: &dyn Archive,
    genesis: &Genesis,
    no: ProposalNo,
) -> Result<Option<VerdictFile>, ArchiveError> {
    proved_verdict(archive, genesis, no)?.map(|file| with_document(archive, no, file)).transpose()
}

/// Counts the verdicts of a space, without those that wait for signatures.
pub fn signed_verdicts(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<u64, ArchiveError> {
    match UnsignedHead::read(archive, space)? {
        Some(_) => SignedHead::newest_size(archive, space),
        None => Ok(VerdictLog::read(archive, space)?.map_or(0, |log| log.tree.size())),
    }
}

/// Lists the verdicts of a space after the number `after`, as far as they are signed.
pub fn verdict_page(
    archive: &dyn Archive,
    genesis: &Genesis,
    space: Option<&SpaceId>,
    after: u64,
    limit: usize,
) -> Result<VerdictPage, ArchiveError> {
    let log = VerdictLog::read(archive, space)?.unwrap_or_default();
    let signed = signed_verdicts(archive, space)?;
    let numbered = |number: u64| {
        let missing = || ArchiveError { reason: format!("verdict {number} is missing") };
        let no = VerdictSubtrees::read(archive, (space, number))?.ok_or_else(missing)?.proposal;
        Ok::<_, ArchiveError>((no, VerdictRecord::read(archive, no)?.ok_or_else(missing)?.0))
    };
    let (mut verdicts, mut bytes, mut last) = (Vec::new(), 0_usize, None);
    for number in (after.saturating_add(1)..=signed).take(limit) {
        let (no, verdict) = numbered(number)?;
        let file = with_document(archive, no, VerdictFile::bare(verdict))?;
        bytes = bytes.saturating_add(file.document.as_ref().map_or(0, String::len));
        verdicts.push(file);
        last = Some(no);
        if bytes >= PAGE_BYTES {
            break;
        }
    }
    if let Some((no, file)) = last.zip(verdicts.last_mut()) {
        let unsigned = || ArchiveError { reason: format!("the verdict of {no} has no signatures") };
        *file = verdict_file(archive, genesis, no)?.ok_or_else(unsigned)?;
    }
    let previous = (after > 0 && last.is_some()).then(|| numbered(after)).transpose()?.map(|(_, text)| text);
    let incarnation = CoreRecord::read(archive, ())?.unwrap_or_default().incarnation;
    Ok(VerdictPage { incarnation, history: log.history, previous, verdicts })
}

/// The stored document of an erased proposal is a replacement, with another digest.
fn with_document(archive: &dyn Archive, no: ProposalNo, file: VerdictFile) -> Result<VerdictFile, ArchiveError> {
    let document = archive.get(Table::Documents, &key::proposal(no))?;
    let is_original = |text: &Vec<u8>| file.verdict.contains(&format!(r#""proposal_digest":"{}""#, Digest::of(text)));
    let document = document.filter(is_original).map(|text| String::from_utf8_lossy(&text).into_owned());
    Ok(VerdictFile { document, ..file })
}

/// Like [`verdict_file`], without the document.
pub(super) fn proved_verdict(
    archive: &dyn Archive,
    genesis: &Genesis,
    no: ProposalNo,
) -> Result<Option<VerdictFile>, ArchiveError> {
    let Some(verdict) = Verdict::read(archive, no)? else {
        return Ok(None);
    };
    let proof = match verdict.closing {
        Some(_) => match proof(archive, &verdict)? {
            None => return Ok(None),
            proof => proof,
        },
        None => None,
    };
    let mut committee_changes = Vec::new();
    for epoch in 1..=proof.as_ref().map_or(0, |proof| proof.epoch) {
        if let Some(committee) = committee(archive, genesis, epoch)? {
            committee_changes.extend(committee_certificate(archive, genesis, &committee)?);
        }
    }
    Ok(Some(VerdictFile {
        version: VerdictFile::VERSION,
        verdict: verdict.to_canonical(),
        proof,
        document: None,
        committee_changes,
    }))
}

fn proof(archive: &dyn Archive, verdict: &Verdict) -> Result<Option<VerdictProof>, ArchiveError> {
    let (space, number) = (verdict.space.as_ref(), verdict.number);
    let Some((size, SignedHead { epoch, incarnation, signatures })) = SignedHead::covering(archive, space, number)?
    else {
        return Ok(None);
    };
    let tree = VerdictTree(archive, space);
    let root = merkle::root_of(&tree, size)?;
    let path = provable(merkle::inclusion_proof(&tree, number.saturating_sub(1), size))?;
    let signatures = signatures.into_iter().map(|(seat, signature)| ProofSignature { seat, sig: signature.to_bytes() });
    Ok(path.map(|path| VerdictProof { epoch, incarnation, size, root, path, signatures: signatures.collect() }))
}
