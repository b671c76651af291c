//! Works off the queue: fetches the bundles of closings, recounts them, and checks the closings against the tree.

use std::fs::File;
use std::io::{self, BufWriter, Read, Seek, SeekFrom, Write as _};
use std::path::Path;
use std::time::Instant;

use aegis_answers::bundle::BundleCheckpoint;
use aegis_answers::proposals::ProposalState;
use aegis_answers::results::{Decision, ProposalResults};
use aegis_answers::{Raw, Target};
use aegis_client::ClientError;
use aegis_client::read_ahead::BALLOTS_AHEAD_MAX;
use aegis_crypto::merkle::inclusion_proof;
use aegis_ledger::{Document, Statement};
use aegis_verify::{ProvenBundle, VerifyError};
use aegis_web::ProvenResult;
use serde_json::value::RawValue;
use tempfile::NamedTempFile;
use tokio_util::sync::CancellationToken;

use super::certificates::replaces;
use super::error::{FirstError, SyncError, SyncResult, with_causes};
use super::follower::{BATCH_ITEMS_MAX, Follower};
use super::intake::{self, IntakeError, IntakeLimits};
use super::neighbours::{BundleOffers, PieceReader};
use super::source::{SourceServer, is_not_found};
use crate::store::disk::{self, FileResult, MirrorFileError};
use crate::store::records::{ClosingContent, MissingBundle, NO_TITLE, StoredBundle, StoredCertificate, StoredClosing};

/// The most evidence in a bundle from a neighbour. A bundle with more comes from the source.
const NEIGHBOUR_EVIDENCE_BYTES_MAX: u64 = 16 << 20;

/// A closing whose bundle is wanted.
struct WantedBundle<'w> {
    listed: Decision,
    certificate: &'w StoredCertificate,
    checkpoint: Option<BundleCheckpoint>,
}

/// A bundle that gives the certified result, in a file that is removed unless it is persisted.
struct RecountedFile {
    file: NamedTempFile,
    title: String,
    stored: StoredBundle,
}

type Received = Result<RecountedFile, IntakeError>;

impl Follower {
    pub(super) fn work_off_queue(&mut self, servers: &[SourceServer]) -> SyncResult<()> {
        let queue = self.state.current.closings.queue.clone();
        let total = self.state.current.counts().waiting;
        let (mut offers, mut failed) = (self.bundle_offers(), FirstError::default());
        let mut ordinals = queue.ascending()?;
        while let Some(ordinals) = ordinals.next_batch(BATCH_ITEMS_MAX)? {
            let closings = ordinals.iter().map(|ordinal| self.state.current.closings.get(*ordinal));
            let closings = closings.collect::<FileResult<Vec<_>>>()?;
            let is_small = |it: &&StoredClosing| {
                matches!(it.content, ClosingContent::Waiting) && it.listed.votes.total <= BALLOTS_AHEAD_MAX
            };
            // Neighbours are asked first, to spare the source.
            let wanted = closings
                .iter()
                .flatten()
                .filter(|it| is_small(it) && offers.is_empty() && self.state.former.is_empty());
            servers[0].ahead.expect(wanted.filter_map(|closing| Some(servers[0].bundles(closing.statement()?).0)));
            // A large bundle takes long enough for syncs and a report of its own.
            let items = Vec::from_iter(ordinals.into_iter().zip(closings));
            for batch in items.split_inclusive(|(_, closing)| {
                !closing.as_ref().is_some_and(|it| it.listed.votes.total <= BALLOTS_AHEAD_MAX)
            }) {
                self.in_batch(batch, |follower, (ordinal, closing)| {
                    // If it is missing, the mirror crashed before it stored the closing. The list will show it again.
                    let worked = closing.clone().map_or(Ok(true), |it| follower.work_on(it, servers, &mut offers));
                    match &worked {
                        Err(SyncError::Source(ClientError::Unreachable { .. })) => return worked.map(drop),
                        // The closing may have become private, which only the whole list shows.
                        Err(SyncError::Source(error)) if is_not_found(error) => follower.reread_at = Instant::now(),
                        _ => {}
                    }
                    if failed.keep(worked)? == Some(true) {
                        queue.remove(*ordinal)?;
                    }
                    Ok(())
                })?;
                let done = total.saturating_sub(self.state.current.counts().waiting);
                self.report_progress("bundles", done, total);
            }
        }
        failed.finish()
    }

    /// Returns whether nothing is left to do for the closing.
    fn work_on(
        &mut self,
        closing: StoredClosing,
        servers: &[SourceServer],
        offers: &mut BundleOffers,
    ) -> SyncResult<bool> {
        let Some(certificate) = closing.certificate.clone() else {
            return Ok(true);
        };
        let (statement, tree) = (&certificate.statement, &self.state.current.tree);
        let entry = tree.entry(statement.audit_entry)?;
        let is_wanted = matches!(closing.content, ClosingContent::Waiting | ClosingContent::Missing(_));
        if entry.is_some_and(|entry| entry != statement.audit_hash) {
            self.report_replaced_entry(&certificate)?;
            if is_wanted {
                let reason = "the signed log has another entry in its place".to_owned();
                let content = ClosingContent::Missing(MissingBundle::Invalid { reason });
                self.state.current.closings.update(closing, content)?;
            }
            return Ok(true);
        }
        let wanted = WantedBundle {
            listed: closing.listed.clone(),
            certificate: &certificate,
            checkpoint: entry.map(|_| self.checkpoint_for(statement)).transpose()?,
        };
        if is_wanted {
            self.copy_bundle(closing, &wanted, servers, offers)?;
        } else if wanted.checkpoint.is_some() {
            self.add_checkpoint(closing, &wanted)?;
        }
        Ok(entry.is_some())
    }

    /// The mirror's checkpoint, and the proof that it covers a closing.
    fn checkpoint_for(&self, statement: &Statement) -> FileResult<BundleCheckpoint> {
        let (copy, entry) = (&self.state.current, statement.audit_entry);
        let history = copy.history.as_ref().expect("a tree with entries has a checkpoint");
        let proof = inclusion_proof(&copy.tree, entry, copy.tree.size());
        Ok(BundleCheckpoint { note: history.note().to_owned(), proof: proof.map_err(|error| copy.tree.error(error))? })
    }

    fn tail(&self, wanted: &WantedBundle<'_>) -> String {
        intake::tail(self.state.current.committees.changes(), wanted.checkpoint.as_ref())
    }

    /// Adds the checkpoint to a bundle that was stored before one covered it.
    fn add_checkpoint(&mut self, closing: StoredClosing, wanted: &WantedBundle<'_>) -> FileResult<()> {
        let ClosingContent::Recounted(stored) = &closing.content else {
            return Ok(());
        };
        if stored.has_checkpoint {
            return Ok(());
        }
        let path = self.state.current.closings.bundle_path(closing.listed.ordinal);
        let (mut file, tail) = (self.folder.incoming.create()?, self.tail(wanted));
        let copied = File::open(&path)
            .and_then(|old| io::copy(&mut old.take(stored.tail_at), file.as_file_mut()))
            .and_then(|_| file.write_all(tail.as_bytes()));
        copied.map_err(MirrorFileError::at(&path))?;
        self.folder.incoming.persist(file, &path)?;
        let mut stored = stored.clone();
        stored.has_checkpoint = true;
        let closings = &mut self.state.current.closings;
        closings.update(closing, ClosingContent::Recounted(stored))
    }

    fn copy_bundle(
        &mut self,
        mut closing: StoredClosing,
        wanted: &WantedBundle<'_>,
        servers: &[SourceServer],
        offers: &mut BundleOffers,
    ) -> SyncResult<()> {
        // Without a title, the source may have no text either. Then nobody else is asked for it.
        let found = if closing.listed.title == NO_TITLE { None } else { self.copy_from_others(wanted, offers)? };
        let found = match found {
            Some(found) => Ok(found),
            None => self.copy_from_source(wanted, servers)?,
        };
        for liar in offers.take_suspects().iter().filter(|_| found.is_ok()) {
            self.network.wait(self.gossip.ban(liar))?;
        }
        let is_forgotten = self.folder.forgotten().has(*closing.listed.proposal_id)?;
        let closings = &mut self.state.current.closings;
        Ok(match found {
            _ if is_forgotten => closings.remove_text(closing, ClosingContent::Forgotten),
            Err(ClosingContent::Erased) => closings.remove_text(closing, ClosingContent::Erased),
            Err(content) => closings.update(closing, content),
            Ok(RecountedFile { file, title, stored }) => {
                self.folder.incoming.persist(file, &closings.bundle_path(closing.listed.ordinal))?;
                closing.listed.title = title;
                closing.listed.votes = stored.result.state.votes;
                closings.update(closing, ClosingContent::Recounted(Box::new(stored)))
            }
        }?)
    }

    /// Takes the bundle from a former incarnation or from a neighbour, if one has it.
    fn copy_from_others(
        &mut self,
        wanted: &WantedBundle<'_>,
        offers: &mut BundleOffers,
    ) -> SyncResult<Option<RecountedFile>> {
        let statement = &wanted.certificate.statement;
        for former in &self.state.former {
            let path = former.closings.bundle_path(statement.ordinal.0);
            if let Some(mut file) = disk::open_if_there(&path)?
                && let Ok(found) = self.receive(&mut file, wanted, u64::MAX)?
            {
                return Ok(Some(found));
            }
        }
        offers.begin();
        while let Some((neighbour, mut download)) = self.next_offer(offers, statement)? {
            let is_lie = match self.receive(&mut download, wanted, NEIGHBOUR_EVIDENCE_BYTES_MAX)? {
                Ok(found) => {
                    self.state.downloads.from_neighbours += 1;
                    return Ok(Some(found));
                }
                Err(IntakeError::Write(_)) => return Ok(None),
                Err(IntakeError::Read(_) | IntakeError::TooLarge) => false,
                // The neighbour may hold the other side of a fork, which gossip needs to hear of.
                Err(IntakeError::OtherClosing(envelope)) => {
                    let other = self.state.current.committees.epochs().verify(envelope.as_bytes());
                    other.is_ok_and(|other| other.statement.ordinal != statement.ordinal)
                }
                Err(IntakeError::Malformed(_)) => true,
            };
            offers.drop_neighbour(neighbour, is_lie);
        }
        Ok(None)
    }

    /// Returns the bundle, or what the mirror has in its place. It is invalid or withheld only if no server has a valid one.
    fn copy_from_source(
        &mut self,
        wanted: &WantedBundle<'_>,
        servers: &[SourceServer],
    ) -> SyncResult<Result<RecountedFile, ClosingContent>> {
        let (mut missing, mut failed) = (None, FirstError::default());
        for server in servers {
            match failed.keep(self.copy_from_server(wanted, server))? {
                Some(Err(content @ ClosingContent::Missing(MissingBundle::Invalid { .. }))) => {
                    missing = Some(content);
                }
                Some(Err(content @ ClosingContent::Missing(MissingBundle::Withheld))) => {
                    missing.get_or_insert(content);
                }
                Some(found) => {
                    self.state.downloads.from_source += u64::from(found.is_ok());
                    return Ok(found);
                }
                None => {}
            }
        }
        failed.finish()?;
        Ok(Err(missing.expect("there is a server")))
    }

    fn copy_from_server(
        &self,
        wanted: &WantedBundle<'_>,
        server: &SourceServer,
    ) -> SyncResult<Result<RecountedFile, ClosingContent>> {
        let (first, second) = server.bundles(&wanted.certificate.statement);
        match (self.copy_from_target(wanted, server, &first)?, second) {
            (Err(ClosingContent::Missing(MissingBundle::Invalid { .. })), Some(second)) => {
                self.copy_from_target(wanted, server, &second)
            }
            (found, _) => Ok(found),
        }
    }

    fn copy_from_target(
        &self,
        wanted: &WantedBundle<'_>,
        server: &SourceServer,
        target: &Target<Raw>,
    ) -> SyncResult<Result<RecountedFile, ClosingContent>> {
        let missing = ClosingContent::Missing;
        let mut stream = match self.network.wait(server.ahead.download(target))? {
            Ok(stream) => stream,
            Err(error) => {
                return Ok(Err(match error.refusal() {
                    Some("erased") => ClosingContent::Erased,
                    Some("superseded") if self.has_successor(&wanted.listed)? => ClosingContent::Superseded,
                    Some("superseded") => missing(MissingBundle::Invalid {
                        reason: "no certificate says that it is superseded".to_owned(),
                    }),
                    Some("withheld") => missing(MissingBundle::Withheld),
                    _ => return Err(error.into()),
                }));
            }
        };
        let network = self.network.clone();
        let mut download = PieceReader::new(move || {
            let piece = network.wait(stream.next()).map_err(io::Error::other)?;
            piece.map_err(io::Error::other)
        });
        Ok(Err(match self.receive(&mut download, wanted, u64::MAX)? {
            Ok(found) => return Ok(Ok(found)),
            Err(IntakeError::Read(error)) => {
                return Err(SyncError::Source(ClientError::Answer {
                    endpoint: server.endpoint.clone(),
                    reason: with_causes(&error),
                }));
            }
            Err(IntakeError::Write(_)) => missing(MissingBundle::DiskFull),
            Err(IntakeError::TooLarge) => {
                missing(MissingBundle::TooLarge { bytes_max: self.settings.bundle_bytes_max })
            }
            Err(IntakeError::OtherClosing(other))
                if replaces(&self.verified(server, other.as_bytes())?.statement, &wanted.listed) =>
            {
                ClosingContent::Superseded
            }
            Err(error) => missing(MissingBundle::Invalid { reason: with_causes(&error) }),
        }))
    }

    /// Copies a bundle into a new file, and recounts that. [`IntakeError::Write`] means that the disk is full.
    fn receive(
        &self,
        source: &mut dyn Read,
        wanted: &WantedBundle<'_>,
        evidence_bytes_max: u64,
    ) -> SyncResult<Received> {
        let limits = IntakeLimits { bytes_max: self.settings.bundle_bytes_max, evidence_bytes_max };
        let file = self.folder.incoming.create()?;
        let written = write_file(source, file.as_file(), wanted.certificate, limits, &self.tail(wanted));
        let received = match written {
            Ok(tail_at) => self.recount(file, tail_at, wanted)?,
            Err(IntakeError::Write(error)) => Err(only_disk_full(error, file.path())?),
            Err(error) => Err(error),
        };
        self.network.check_running()?;
        Ok(received)
    }

    fn recount(&self, file: NamedTempFile, tail_at: u64, wanted: &WantedBundle<'_>) -> FileResult<Received> {
        let reader = StoppableFile {
            file: file.reopen().map_err(MirrorFileError::at(file.path()))?,
            stop: self.network.stop.clone(),
        };
        let proven = match self.verifier.verify(reader) {
            Err(VerifyError::Unreadable(error)) if !self.network.stop.is_cancelled() => {
                return Err(MirrorFileError::at(file.path())(error));
            }
            proven => proven.map_err(|error| IntakeError::Malformed(with_causes(&error))),
        };
        Ok(proven.and_then(|proven| describe(&proven)).map(|(title, result)| RecountedFile {
            file,
            title,
            stored: StoredBundle { result, tail_at, has_checkpoint: wanted.checkpoint.is_some() },
        }))
    }
}

/// Writes a whole bundle, and returns the position of its tail.
fn write_file(
    source: &mut dyn Read,
    mut file: &File,
    certificate: &StoredCertificate,
    limits: IntakeLimits,
    tail: &str,
) -> Result<u64, IntakeError> {
    let mut writer = BufWriter::new(file);
    intake::copy_bundle(source, &mut writer, certificate, limits)?;
    let tail_at = writer.flush().and_then(|()| file.stream_position());
    let written = tail_at.and_then(|at| file.write_all(tail.as_bytes()).map(|()| at));
    written.map_err(IntakeError::Write)
}

/// Any other error of the disk ends the mirror.
fn only_disk_full(error: io::Error, path: &Path) -> FileResult<IntakeError> {
    let kind = error.kind();
    let error = MirrorFileError::at(path)(error);
    if error.is_disk_full() { Ok(IntakeError::Write(kind.into())) } else { Err(error) }
}

/// Returns the title, and the answers that a node would give about the proposal at this closing.
fn describe(proven: &ProvenBundle) -> Result<(String, ProvenResult), IntakeError> {
    let malformed = |error: &dyn std::error::Error| IntakeError::Malformed(with_causes(error));
    let document = Document::parse(proven.document()).map_err(|error| malformed(&error))?;
    let view = proven.view(&document);
    let full = RawValue::from_string(proven.result().as_canonical().to_owned()).map_err(|error| malformed(&error))?;
    let results = view.record.frozen.as_ref().map(|frozen| {
        let full = (!frozen.options.is_empty()).then_some(full);
        ProposalResults::new(&view, frozen, &document, full, None)
    });
    let state = ProposalState::new(&view, view.is_carried(&document, None));
    let budget_voters = proven.budget_voters().cloned();
    let result = ProvenResult { document: proven.document().to_owned(), state, results, budget_voters };
    Ok((document.title, result))
}

/// A file that cannot be read once the mirror stops, so that it need not wait for a long recount.
struct StoppableFile {
    file: File,
    stop: CancellationToken,
}

impl Read for StoppableFile {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.stop.is_cancelled() { Err(io::Error::other(SyncError::Stopped)) } else { self.file.read(buffer) }
    }
}

impl Seek for StoppableFile {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.file.seek(position)
    }
}
