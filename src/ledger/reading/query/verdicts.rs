//! Verdicts, with their proofs.

use aegis_crypto::{Digest, merkle};

use super::{committee, committee_certificate};
use crate::memory::AwaitedVerdict;
use crate::tables::verdict::Verdict;
use crate::tables::{Archive, ArchiveError, Genesis, ProposalRecord, Record, SignerUse, Table, key, provable};
use crate::types::{LedgerTime, ProposalNo, ProposalType, Status};
use crate::verdicts::file::{ProofSignature, VerdictFile, VerdictProof};
use crate::verdicts::heads::SignedHead;
use crate::verdicts::tree::VerdictTree;

/// Whether a proposal has its verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finality {
    /// It never gets one: it has ended before the cluster gave verdicts, or before its vote opened.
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
    let document = archive.get(Table::Documents, &key::proposal(no))?;
    let document = document.filter(|text| Digest::of(text) == verdict.proposal_digest);
    Ok(Some(VerdictFile {
        version: VerdictFile::VERSION,
        verdict: verdict.to_canonical(),
        proof,
        document: document.map(|text| String::from_utf8_lossy(&text).into_owned()),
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
