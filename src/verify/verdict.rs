//! Verifies a verdict file, as docs/formats/verdict.md describes it.

use aegis_crypto::json::{JsonError, Limits, from_slice_strict};
use aegis_crypto::merkle::{ProofError, leaf_hash, verify_inclusion};
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::{Founding, Genesis, Verdict, VerdictAnswer, VerdictError, VerdictFile, VerdictHead, VerdictProof};

use crate::epochs::{EpochCommittee, EpochError, Epochs};

/// The file is in memory already, so its length needs no limit.
const LIMITS: Limits = Limits { depth: 4, bytes: usize::MAX };

/// The reason why a file does not prove a verdict of the trusted cluster.
#[derive(Debug, thiserror::Error)]
pub enum VerdictFault {
    #[error("it is not a verdict file")]
    Json(#[source] JsonError),
    #[error("it has version {0}, but this program knows only version {known}", known = VerdictFile::VERSION)]
    Version(u32),
    #[error(transparent)]
    Verdict(#[from] VerdictError),
    #[error("the verdict belongs to cluster {found}, but the genesis document to {expected}")]
    OtherCluster { found: Digest, expected: Digest },
    #[error("no committee has signed the verdict")]
    Uncertified,
    #[error("it must have a proof if the verdict names a certified closing, and otherwise none")]
    Proof,
    #[error(transparent)]
    Committee(#[from] EpochError),
    #[error("it has {found} signatures, but a verdict has exactly a quorum of {quorum}, in the order of the seats")]
    Signers { found: usize, quorum: u8 },
    #[error("the signature of seat {0} is not valid")]
    Signature(SeatNo),
    #[error("the committee has not signed this verdict")]
    Path(#[source] ProofError),
    #[error("its document is not the one that the verdict names")]
    Document,
    #[error("the verdict before number {0} is left out or changed")]
    Previous(u64),
    #[error("the verdict belongs to the space {0}")]
    OtherSpace(String),
    #[error("no vote of the whole space has set this version of the parameter")]
    Parameter,
}

/// What the verifier of a verdict trusts.
#[derive(Clone, Copy, Debug)]
pub struct VerdictTrust<'t> {
    pub genesis: &'t Genesis,
    pub foundings: &'t [Founding],
    /// Whether a verdict without signatures is accepted if the genesis document names no committee. Anybody can forge one.
    pub accepts_uncertified: bool,
}

/// A genuine verdict. [`Self::says_yes_to`] checks what it says.
#[derive(Clone, Debug)]
pub struct ProvenVerdict {
    pub(crate) verdict: Verdict,
    pub(crate) document: Option<String>,
    signed_by: Option<String>,
}

impl ProvenVerdict {
    /// # Errors
    /// The file is damaged or forged, belongs to another cluster, or is signed by an unknown committee.
    pub fn verify(file: &[u8], trust: VerdictTrust<'_>) -> Result<Self, VerdictFault> {
        let file: VerdictFile = from_slice_strict(file, LIMITS).map_err(VerdictFault::Json)?;
        Self::of_file(file, trust)
    }

    /// # Errors
    /// As for [`Self::verify`].
    pub fn of_file(file: VerdictFile, trust: VerdictTrust<'_>) -> Result<Self, VerdictFault> {
        let verdict = read_verdict(&file, trust.genesis.cluster_id())?;
        let signed_by = match &file.proof {
            Some(proof) => {
                let mut epochs = Epochs::of(trust.genesis, trust.foundings.to_vec())?;
                for envelope in &file.committee_changes {
                    epochs.advance(envelope.as_bytes())?;
                }
                Some(check_proof(&file.verdict, &verdict, proof, epochs.committee(proof.epoch)?)?)
            }
            None => None,
        };
        Self { verdict, document: file.document, signed_by }.accepted(trust)
    }

    /// No committee vouches for a verdict without a certified closing, even if it has signed a later one that names it.
    pub(crate) fn accepted(self, trust: VerdictTrust<'_>) -> Result<Self, VerdictFault> {
        if self.verdict.closing.is_some() {
            return Ok(self);
        }
        let is_accepted = trust.accepts_uncertified && trust.genesis.committee().is_none();
        is_accepted.then_some(Self { signed_by: None, ..self }).ok_or(VerdictFault::Uncertified)
    }

    /// Verifies the verdict that this one names as the one before. Its file needs no proof.
    pub(crate) fn previous(&self, file: VerdictFile) -> Result<Self, VerdictFault> {
        if self.verdict.previous != Some(Digest::of(&file.verdict)) {
            return Err(VerdictFault::Previous(self.verdict.number));
        }
        let verdict = Verdict::parse(&file.verdict)?;
        check_document(&file, &verdict)?;
        Ok(Self { verdict, document: file.document, signed_by: self.signed_by.clone() })
    }

    /// The lasting id: the incarnation, the space and the number.
    #[must_use]
    pub fn id(&self) -> String {
        format!("{}/{}/{}", self.verdict.incarnation, self.verdict.space_name(), self.verdict.number)
    }

    /// Whether the whole group has said yes.
    #[must_use]
    pub fn is_yes_of_group(&self) -> bool {
        self.verdict.answer == VerdictAnswer::Yes && self.verdict.is_of_group()
    }

    #[must_use]
    pub const fn verdict(&self) -> &Verdict {
        &self.verdict
    }

    /// The exact text of the proposal's document. `None` if it is erased.
    #[must_use]
    pub fn document(&self) -> Option<&str> {
        self.document.as_deref()
    }

    /// Names the seats that have signed. `None` if the verdict is uncertified.
    #[must_use]
    pub fn signed_by(&self) -> Option<&str> {
        self.signed_by.as_deref()
    }
}

/// Makes all checks that need no committee.
fn read_verdict(file: &VerdictFile, cluster: Digest) -> Result<Verdict, VerdictFault> {
    if file.version != VerdictFile::VERSION {
        return Err(VerdictFault::Version(file.version));
    }
    let verdict = Verdict::parse(&file.verdict)?;
    if verdict.cluster != cluster {
        return Err(VerdictFault::OtherCluster { found: verdict.cluster, expected: cluster });
    }
    if verdict.closing.is_some() != file.proof.is_some() {
        return Err(VerdictFault::Proof);
    }
    check_document(file, &verdict)?;
    Ok(verdict)
}

fn check_document(file: &VerdictFile, verdict: &Verdict) -> Result<(), VerdictFault> {
    match &file.document {
        Some(text) if Digest::of(text) != verdict.proposal_digest => Err(VerdictFault::Document),
        _ => Ok(()),
    }
}

/// Returns the description of the signers.
fn check_proof(
    text: &str,
    verdict: &Verdict,
    proof: &VerdictProof,
    known: &EpochCommittee,
) -> Result<String, VerdictFault> {
    let &VerdictProof { epoch, incarnation, size, root, ref path, ref signatures } = proof;
    let (found, quorum) = (signatures.len(), known.committee.seats().quorum());
    if found != usize::from(quorum) || !signatures.is_sorted_by(|first, second| first.seat < second.seat) {
        return Err(VerdictFault::Signers { found, quorum });
    }
    let head = VerdictHead { cluster: verdict.cluster, epoch, incarnation, root, size, space: verdict.space.clone() };
    let signed = head.signed_bytes();
    for signature in signatures {
        if known.committee.key(signature.seat).is_none_or(|key| key.verify(&signed, &signature.sig).is_err()) {
            return Err(VerdictFault::Signature(signature.seat));
        }
    }
    let index = verdict.number.checked_sub(1).unwrap_or(size);
    verify_inclusion(&leaf_hash(text.as_bytes()), index, size, path, &root).map_err(VerdictFault::Path)?;
    let names = Vec::from_iter(signatures.iter().map(|signature| known.name(signature.seat).as_str()));
    Ok(format!("{found} of {} seats of epoch {epoch} ({}){}", known.seats.len(), names.join(", "), known.founded()))
}
