//! Sends a bundle piece by piece.
//!
//! The content of a bundle is fixed once its certificate is recorded, except for texts that are erased later. So the
//! arrays do not need a common view of the tables: each piece is read from a fresh one. A bundle of any length needs
//! memory for one piece only, and a client that reads slowly does not keep an old state of the tables alive.

use std::io;
use std::sync::Arc;

use aegis_answers::bundle::{
    Bundle, BundleAuthor, BundleBallot, BundleCheckpoint, BundleElector, BundleEvidence, BundleKey, BundleMeeting,
    BundleMeetingEntry, BundleOmission, BundleRuling, BundleTerms, VERSION,
};
use aegis_answers::proposals::BundleDecryption;
use aegis_crypto::{Jws, Kid, Typ};
use aegis_http::Holder;
use aegis_ledger::meetings::Meeting;
use aegis_ledger::{
    AgentId, AgentKey, Archive, ArchiveError, CheckedBallot, CheckedOrder, Epoch, EvidenceKind, LogIndex, OrderAuthor,
    Ordinal, Outcome, Principal, ProposalNo, ProposalRecord, STATEMENT_BYTES_MAX, position_in_round, query,
};
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::{self, BoxStream};
use serde::Serialize;

use crate::backend::{Consistency, LedgerView};
use crate::checkpoint::PublishedCheckpoint;
use crate::documents::stored_document;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::service::Service;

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
pub(super) struct BundleRequest {
    pub(super) proposal: ProposalNo,
    /// The ordinal of the requested closing.
    pub(super) ordinal: Ordinal,
    /// The certificate of this closing.
    pub(super) certificate: String,
    pub(super) justifications: bool,
    pub(super) author_signature: bool,
}

/// A bundle whose fields are written, except for the arrays.
pub(super) struct BundleHead {
    head: String,
    arrays: Arrays,
}

/// Writes everything except the arrays. This part is small.
pub(super) fn begin(
    service: &Service,
    archive: &dyn Archive,
    request: BundleRequest,
) -> Result<BundleHead, ArchiveError> {
    let BundleRequest { proposal: no, ordinal, certificate, justifications, author_signature } = request;
    let lacks = |what: &str| ArchiveError { reason: format!("{no} is certified but has no {what}") };
    let genesis = service.backend.genesis();
    let closing = query::closing(archive, ordinal)?.ok_or_else(|| lacks("closing"))?;
    let view = query::proposal(archive, no)?.ok_or_else(|| lacks("record"))?;
    let record = match query::round(archive, no, closing.round)? {
        Some(round) => view.record.in_round(closing.round, &round),
        None => view.record,
    };
    let entry = query::audit(archive, closing.audit_entry, 1)?.items.pop();
    let entry = entry.ok_or_else(|| lacks("audit entry"))?;
    let epoch = match query::epoch_of(archive, genesis, ordinal)? {
        Some(Epoch::Decided(committee)) => committee.epoch,
        Some(Epoch::Undecided { .. }) | None => return Err(lacks("committee")),
    };
    let (checkpoint, checkpoint_missing, epochs) = match checkpoint(service, archive, entry.seq)? {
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
        document: text(stored_document(archive, no)?, "document in UTF-8")?,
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
        arrays: Arrays {
            proposal: no,
            round: closing.round,
            earlier_ballots: record.earlier_ballots,
            ballots: closing.ballots,
            epochs,
            justifications,
        },
    })
}

/// Returns the newest checkpoint with the proof that it covers an audit entry, and the epoch that signed it; or the
/// reason why there is none.
fn checkpoint(
    service: &Service,
    archive: &dyn Archive,
    entry: u64,
) -> Result<Result<(BundleCheckpoint, u64), String>, ArchiveError> {
    let Some(seat) = service.backend.seat() else {
        let reason = "this node has no seat in the committee, so it has no checkpoint; request the \
                   bundle from a node with a seat";
        return Ok(Err(reason.to_owned()));
    };
    let Some(published) = PublishedCheckpoint::newest(&seat) else {
        let reason = "the committee of this epoch has signed no checkpoint yet; request the bundle \
                   again later";
        return Ok(Err(reason.to_owned()));
    };
    let (size, epoch) = (published.size, published.epoch);
    if entry >= size {
        return Ok(Err(format!(
            "the newest checkpoint covers the first {size} audit entries, but the entry of this closing \
             has the number {entry} (from 0); request the bundle again after the next checkpoint"
        )));
    }
    let committee = query::committee(archive, service.backend.genesis(), epoch)?;
    let root = query::tree_root(archive, size)?.filter(|_| committee.is_some());
    let proof = query::inclusion_proof(archive, entry, size)?;
    let Some((root, proof)) = root.zip(proof) else {
        return Ok(Err(format!(
            "the newest checkpoint covers {size} audit entries, more than this node has applied; \
             request the bundle again in a moment"
        )));
    };
    if root != published.root {
        return Ok(Err(format!(
            "the newest checkpoint has the root {}, but this node's audit log with {size} entries \
             has {root}: the nodes' ledgers differ. Compare the newest audit entries of all nodes before you do anything else",
            published.root
        )));
    }
    let note = published.note;
    Ok(Ok((BundleCheckpoint { note, proof }, epoch)))
}

/// Streams the bundle. The next piece is read when the client has received the previous one. Each piece reflects at
/// least the log index `index`.
pub(super) fn stream(call: &Call, bundle: BundleHead, index: LogIndex) -> BoxStream<'static, io::Result<Bytes>> {
    pieces(Arc::clone(call.service()), call.identity.holder(), bundle, index)
}

/// Like [`stream`], for a bundle that is a part of a longer answer. The caller's right to read it was checked before.
pub(super) async fn later(
    service: Arc<Service>,
    caller: Holder,
    request: BundleRequest,
    index: LogIndex,
) -> io::Result<BoxStream<'static, io::Result<Bytes>>> {
    let (view, reader) = (view_from(&service, index).await.map_err(cut_short)?, Arc::clone(&service));
    let head = service.off_thread(caller.clone(), view, move |archive| Ok(begin(&reader, archive, request)?));
    let head = head.await.map_err(cut_short)?;
    Ok(pieces(service, caller, head, index))
}

fn cut_short(problem: Problem) -> io::Error {
    tracing::error!(detail = problem.detail(), "a bundle was cut short");
    io::Error::other(problem.detail().to_owned())
}

fn pieces(
    service: Arc<Service>,
    caller: Holder,
    bundle: BundleHead,
    index: LogIndex,
) -> BoxStream<'static, io::Result<Bytes>> {
    let BundleHead { head, arrays } = bundle;
    let pieces = stream::try_unfold(Some(ArrayPosition::FIRST), move |position| {
        let (service, caller) = (Arc::clone(&service), caller.clone());
        async move {
            let Some(position) = position else {
                return Ok(None);
            };
            read_piece(service, caller, arrays, position, index).await.map(Some).map_err(cut_short)
        }
    });
    stream::iter([Ok(Bytes::from(head))]).chain(pieces).boxed()
}

async fn view_from(service: &Service, index: LogIndex) -> Result<LedgerView, Problem> {
    let view = service.backend.view(Consistency::Stale).await?;
    if view.index < index {
        Err(Problem::internal("this node's state is older than at the beginning of the bundle"))
    } else {
        Ok(view)
    }
}

async fn read_piece(
    service: Arc<Service>,
    caller: Holder,
    arrays: Arrays,
    position: ArrayPosition,
    index: LogIndex,
) -> Result<(Bytes, Option<ArrayPosition>), Problem> {
    let view = view_from(&service, index).await?;
    let reader = Arc::clone(&service);
    let read = service.off_thread(caller, view, move |archive| Ok(arrays.write(&reader, archive, position)?));
    read.await
}

/// The data from which the arrays of a bundle are written.
#[derive(Clone, Copy)]
struct Arrays {
    proposal: ProposalNo,
    round: u32,
    /// The number up to which ballots belong to earlier rounds.
    earlier_ballots: u64,
    /// The number of ballots in this round.
    ballots: u64,
    /// The last epoch whose committee the bundle must prove.
    epochs: u64,
    justifications: bool,
}

/// The position in the arrays at which a piece begins.
struct ArrayPosition {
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
    const FIRST: Self = Self::before(Array::Changes(1));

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

impl Arrays {
    /// Writes a piece that begins at `position`, and returns the position of the next one.
    fn write(
        &self,
        service: &Service,
        archive: &dyn Archive,
        mut position: ArrayPosition,
    ) -> Result<(Bytes, Option<ArrayPosition>), ArchiveError> {
        let mut piece = BundlePiece { needs_comma: position.is_open, ..BundlePiece::default() };
        loop {
            if !position.is_open {
                piece.open(position.array.name());
            }
            let following = ArrayPosition::following(&position.array);
            let rest = self.write_array(service, archive, position.array, &mut piece)?;
            let next = match rest {
                Some(array) => Some(ArrayPosition { array, is_open: true }),
                None => {
                    piece.close(if following.is_some() { "]," } else { "]}" });
                    following
                }
            };
            match next {
                Some(next) if !piece.is_full() => position = next,
                next => return Ok((piece.text.into(), next)),
            }
        }
    }

    /// Writes some items of an array, at least one if any are left, and returns the position of the next one.
    fn write_array(
        &self,
        service: &Service,
        archive: &dyn Archive,
        array: Array,
        piece: &mut BundlePiece,
    ) -> Result<Option<Array>, ArchiveError> {
        Ok(match array {
            Array::Changes(epoch) => self.write_change(service, archive, epoch, piece)?.map(Array::Changes),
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
        service: &Service,
        archive: &dyn Archive,
        epoch: u64,
        piece: &mut BundlePiece,
    ) -> Result<Option<u64>, ArchiveError> {
        if epoch > self.epochs {
            return Ok(None);
        }
        let genesis = service.backend.genesis();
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
        for elector in electors {
            if piece.is_full() {
                return Ok(Some(next));
            }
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

/// The rules of a meeting and the first entries of its log, with the keys that have signed them.
pub(super) fn meeting_log(
    archive: &dyn Archive,
    meeting: &Meeting,
    entries: u32,
) -> Result<BundleMeeting, ArchiveError> {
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
        adopted_by: aegis_answers::Text(meeting.basis.adopted_by),
        log: log.collect::<Result<_, ArchiveError>>()?,
    })
}

/// The decryption that led to a closing, if there is one.
fn decryption(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<BundleDecryption>, ArchiveError> {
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
fn ruling(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<BundleRuling>, ArchiveError> {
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
pub(super) fn author(archive: &dyn Archive, record: &ProposalRecord) -> Result<Option<BundleAuthor>, ArchiveError> {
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
pub(super) fn signer(archive: &dyn Archive, jws: &str) -> Result<(AgentId, BundleKey), ArchiveError> {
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
