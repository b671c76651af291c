//! Writes a bundle from the tables, piece by piece.
//!
//! The content of a bundle is fixed once its certificate is recorded, except for texts that are erased later. So the
//! arrays do not need a common view of the tables, and a bundle of any length needs memory for one piece only.

use aegis_ledger::{
    Archive, ArchiveError, Epoch, EvidenceKind, Genesis, Ordinal, Outcome, ProposalNo, SafeguardEdition,
    position_in_round, query,
};
use serde::Serialize;

use super::parts::{author, decryption, meeting_log, ruling, signer};
use super::{
    Bundle, BundleBallot, BundleCheckpoint, BundleElector, BundleEvidence, BundleOmission, BundleTerms, VERSION,
};

/// A piece ends with the item that brings it to this size, in bytes. Pieces are small, since each client that reads
/// slowly keeps one in memory.
const PIECE_BYTES: usize = 128 << 10;
/// The number of electors that are read at a time.
const ELECTORS_READ: usize = 1_000;
/// The number of ballots that are read at a time.
const BALLOTS_READ: usize = 128;
/// The number of evidence records that are read at a time.
const EVIDENCE_READ: usize = 64;

/// The end of a bundle whose arrays are empty. The arrays are the last fields of a bundle.
const EMPTY_ARRAYS: &str = r#""committee_changes":[],"electorate":[],"ballots":[],"evidence":[]}"#;

/// The bundle that was requested.
pub struct BundleRequest {
    pub proposal: ProposalNo,
    /// The ordinal of the requested closing.
    pub ordinal: Ordinal,
    /// The certificate of this closing.
    pub certificate: String,
    pub justifications: bool,
    pub author_signature: bool,
}

/// A checkpoint that covers a closing and the epoch that has signed it, or the reason why there is none.
pub type FoundCheckpoint = Result<(BundleCheckpoint, u64), String>;

/// A bundle whose fields are written, except for the arrays.
pub struct BundleHead {
    pub head: String,
    pub arrays: BundleArrays,
}

/// Writes everything except the arrays. This part is small. `checkpoint` gets the number of the closing's audit entry.
pub fn begin(
    genesis: &Genesis,
    archive: &dyn Archive,
    request: BundleRequest,
    checkpoint: impl FnOnce(u64) -> Result<FoundCheckpoint, ArchiveError>,
) -> Result<BundleHead, ArchiveError> {
    let BundleRequest { proposal: no, ordinal, certificate, justifications, author_signature } = request;
    let lacks = |what: &str| ArchiveError { reason: format!("{no} is certified but has no {what}") };
    let closing = query::closing(archive, ordinal)?.ok_or_else(|| lacks("closing"))?;
    let record = query::proposal_in_round(archive, no, closing.round)?.ok_or_else(|| lacks("record"))?;
    let entry = query::audit(archive, closing.audit_entry, 1)?.items.pop();
    let entry = entry.ok_or_else(|| lacks("audit entry"))?;
    let epoch = match query::epoch_of(archive, genesis, ordinal)? {
        Some(Epoch::Decided(committee)) => committee.epoch,
        Some(Epoch::Undecided { .. }) | None => return Err(lacks("committee")),
    };
    let (checkpoint, checkpoint_missing, epochs) = match checkpoint(entry.seq)? {
        Ok((checkpoint, signed_in)) => (Some(checkpoint), None, epoch.max(signed_in)),
        Err(reason) => (None, Some(reason), epoch),
    };
    let mut omitted = Vec::new();
    for ballot in query::omissions(archive, ordinal)? {
        let (_, key) = signer(archive, &ballot.jws)?;
        omitted.push(BundleOmission { seat: ballot.seat.0, jws: ballot.jws, key });
    }
    let text = |bytes: Vec<u8>, what: &str| String::from_utf8(bytes).map_err(|_| lacks(what));
    let departures = query::counted_departures(archive, ordinal, &closing)?;
    let result = query::full_result(archive, ordinal, &closing, record.frozen.as_ref())?;
    let bundle = Bundle {
        version: VERSION,
        genesis: text(genesis.bytes().to_vec(), "genesis in UTF-8")?,
        certificate,
        document: text(query::document(archive, no)?.ok_or_else(|| lacks("document"))?, "document in UTF-8")?,
        audit_entry: entry.into(),
        checkpoint,
        checkpoint_missing,
        terms: record
            .frozen
            .clone()
            .zip(result.tally_version())
            .map(|(frozen, version)| BundleTerms::new(&record, frozen, version)),
        ruling: ruling(archive, ordinal)?,
        decryption: decryption(archive, ordinal)?,
        departures: departures.into_iter().map(Into::into).collect(),
        meeting: match record.meeting().filter(|_| closing.outcome != Outcome::Cancelled) {
            Some((id, terms)) => {
                let found = query::meeting(archive, id)?.ok_or_else(|| lacks("meeting"))?;
                Some(meeting_log(archive, &found.meeting, terms.entries)?)
            }
            None => None,
        },
        author: if author_signature { author(archive, &record)? } else { None },
        omitted,
        committee_changes: Vec::new(),
        electorate: Vec::new(),
        ballots: Vec::new(),
        evidence: Vec::new(),
    };
    let whole = serde_json::to_string(&bundle).expect("a bundle has only text keys");
    let head = whole.strip_suffix(EMPTY_ARRAYS);
    Ok(BundleHead {
        head: head.expect("the arrays are written last").to_owned(),
        arrays: BundleArrays {
            proposal: no,
            round: closing.round,
            earlier_ballots: record.earlier_ballots,
            ballots: closing.ballots,
            epochs,
            ignored_delegates: result.edition() == SafeguardEdition::Rights,
            justifications,
        },
    })
}

/// The data from which the arrays of a bundle are written.
#[derive(Clone, Copy)]
pub struct BundleArrays {
    proposal: ProposalNo,
    round: u32,
    /// The number up to which ballots belong to earlier rounds.
    earlier_ballots: u64,
    /// The number of ballots in this round.
    ballots: u64,
    /// The last epoch whose committee the bundle must prove.
    epochs: u64,
    /// Whether the result depends on ignored delegates. Older verifiers refuse that field.
    ignored_delegates: bool,
    justifications: bool,
}

/// The position in the arrays at which a piece begins.
pub struct ArrayPosition {
    array: Array,
    /// Whether the array's opening bracket has been written.
    is_open: bool,
}

/// One of the arrays, and the position of its next item.
enum Array {
    /// The next epoch whose certificate is written.
    Changes(u64),
    /// The index of the next elector.
    Electors(u32),
    /// The number of the last ballot that was written.
    Ballots(Option<u64>),
    /// The key of the last evidence record that was written.
    Evidence(Option<Vec<u8>>),
}

impl ArrayPosition {
    pub const FIRST: Self = Self::before(Array::Changes(1));

    const fn before(array: Array) -> Self {
        Self { array, is_open: false }
    }

    /// The beginning of the array after this one.
    const fn following(array: &Array) -> Option<Self> {
        Some(Self::before(match array {
            Array::Changes(_) => Array::Electors(0),
            Array::Electors(_) => Array::Ballots(None),
            Array::Ballots(_) => Array::Evidence(None),
            Array::Evidence(_) => return None,
        }))
    }
}

impl Array {
    const fn name(&self) -> &'static str {
        match self {
            Self::Changes(_) => "committee_changes",
            Self::Electors(_) => "electorate",
            Self::Ballots(_) => "ballots",
            Self::Evidence(_) => "evidence",
        }
    }
}

#[derive(Default)]
struct BundlePiece {
    text: Vec<u8>,
    /// Whether the next item needs a comma before it.
    needs_comma: bool,
}

impl BundlePiece {
    fn open(&mut self, name: &str) {
        self.text.extend_from_slice(format!("\"{name}\":[").as_bytes());
        self.needs_comma = false;
    }

    fn close(&mut self, end: &str) {
        self.text.extend_from_slice(end.as_bytes());
    }

    fn push(&mut self, item: &impl Serialize) {
        if self.needs_comma {
            self.text.push(b',');
        }
        self.needs_comma = true;
        serde_json::to_writer(&mut self.text, item).expect("items have only text keys");
    }

    const fn is_full(&self) -> bool {
        self.text.len() >= PIECE_BYTES
    }
}

impl BundleArrays {
    /// Writes a piece that begins at `position`, and returns the position of the next one.
    pub fn write(
        &self,
        genesis: &Genesis,
        archive: &dyn Archive,
        mut position: ArrayPosition,
    ) -> Result<(Vec<u8>, Option<ArrayPosition>), ArchiveError> {
        let mut piece = BundlePiece { needs_comma: position.is_open, ..BundlePiece::default() };
        loop {
            if !position.is_open {
                piece.open(position.array.name());
            }
            let following = ArrayPosition::following(&position.array);
            let rest = self.write_array(genesis, archive, position.array, &mut piece)?;
            let next = match rest {
                Some(array) => Some(ArrayPosition { array, is_open: true }),
                None => {
                    piece.close(if following.is_some() { "]," } else { "]}" });
                    following
                }
            };
            match next {
                Some(next) if !piece.is_full() => position = next,
                next => return Ok((piece.text, next)),
            }
        }
    }

    /// Writes some items of an array, at least one if any are left, and returns the position of the next one.
    fn write_array(
        &self,
        genesis: &Genesis,
        archive: &dyn Archive,
        array: Array,
        piece: &mut BundlePiece,
    ) -> Result<Option<Array>, ArchiveError> {
        Ok(match array {
            Array::Changes(epoch) => self.write_change(genesis, archive, epoch, piece)?.map(Array::Changes),
            Array::Electors(first) => self.write_electors(archive, first, piece)?.map(Array::Electors),
            Array::Ballots(after) => {
                self.write_ballots(archive, after, piece)?.map(|after| Array::Ballots(Some(after)))
            }
            Array::Evidence(after) => {
                self.write_evidence(archive, after, piece)?.map(|after| Array::Evidence(Some(after)))
            }
        })
    }

    /// Writes the certificate that decided an epoch's committee. A founded committee has none; verifiers get the founding
    /// separately.
    fn write_change(
        &self,
        genesis: &Genesis,
        archive: &dyn Archive,
        epoch: u64,
        piece: &mut BundlePiece,
    ) -> Result<Option<u64>, ArchiveError> {
        if epoch > self.epochs {
            return Ok(None);
        }
        let committee = query::committee(archive, genesis, epoch)?
            .ok_or_else(|| ArchiveError { reason: format!("epoch {epoch} of the committee is missing") })?;
        if let Some(certificate) = query::committee_certificate(archive, genesis, &committee)? {
            piece.push(&certificate);
        }
        Ok(Some(epoch.saturating_add(1)))
    }

    fn write_electors(
        &self,
        archive: &dyn Archive,
        mut next: u32,
        piece: &mut BundlePiece,
    ) -> Result<Option<u32>, ArchiveError> {
        let electors = query::electors(archive, self.proposal, next, ELECTORS_READ)?;
        let is_last = electors.len() < ELECTORS_READ;
        for mut elector in electors {
            if piece.is_full() {
                return Ok(Some(next));
            }
            elector.ignored_delegate.take_if(|_| !self.ignored_delegates);
            piece.push(&BundleElector::from(elector));
            next = next.saturating_add(1);
        }
        Ok((!is_last).then_some(next))
    }

    fn write_ballots(
        &self,
        archive: &dyn Archive,
        mut after: Option<u64>,
        piece: &mut BundlePiece,
    ) -> Result<Option<u64>, ArchiveError> {
        after = after.or(Some(self.earlier_ballots));
        let page = query::ballots(archive, self.proposal, after, BALLOTS_READ)?;
        for (vote, record) in page.items {
            if position_in_round(vote.number, self.earlier_ballots) > self.ballots {
                return Ok(None);
            }
            if piece.is_full() {
                return Ok(after);
            }
            let justification = if self.justifications { query::signed_reason(archive, vote, &record)? } else { None };
            let (_, key) = signer(archive, &record.jws)?;
            piece.push(&BundleBallot { jws: record.jws, key, justification });
            after = Some(vote.number);
        }
        Ok(page.next)
    }

    fn write_evidence(
        &self,
        archive: &dyn Archive,
        after: Option<Vec<u8>>,
        piece: &mut BundlePiece,
    ) -> Result<Option<Vec<u8>>, ArchiveError> {
        let page = query::evidence(archive, self.proposal, after.as_deref(), EVIDENCE_READ)?;
        for (agent, record) in page.items {
            // Evidence that is only for people to review is found after the certificate, and is not certified.
            if record.round != self.round || record.kind.is_for_review() {
                continue;
            }
            let key = match (&record.other, record.kind) {
                (Some(other), EvidenceKind::Equivocation) => Some(signer(archive, other)?.1),
                _ => None,
            };
            piece.push(&BundleEvidence {
                kind: record.kind,
                agent,
                round: record.round,
                ballot: position_in_round(record.ballot.number, self.earlier_ballots),
                excludes: record.excludes,
                figure: record.figure,
                other: record.other,
                key,
                time_ms: record.time.0,
            });
        }
        Ok(page.next)
    }
}
