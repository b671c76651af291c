//! Follows the audit log: verifies checkpoints, grows the tree to their roots, and cosigns.

use aegis_answers::{PAGE_ITEMS_MAX, Target};
use aegis_crypto::merkle::root_of;
use aegis_crypto::note::{Note, NoteKey, cosigned_text};
use aegis_crypto::{Digest, SecretKey};
use aegis_verify::{CheckpointFault, EpochError, ForkProof, SignedHistory, verify_cosigned};
use jiff::Timestamp;

use super::error::{SyncError, SyncResult};
use super::follower::Follower;
use super::source::{SourceServer, is_not_found};
use crate::gossip::MirrorUrl;
use crate::store::disk::FileResult;
use crate::store::records::{CosignedHead, StoredCertificate};
use crate::store::tree::{LogTree, TreeGrowth};
use crate::tiles::{LogTile, TILE_WIDTH, origin_hash};

impl Follower {
    /// Follows the checkpoint of the first server that has one. A node has none without a seat, and after a restore or a
    /// change of the committee until the next closing.
    pub(super) fn follow_log(&mut self, servers: &[SourceServer]) -> SyncResult<()> {
        for server in servers {
            match self.network.wait(server.client.checkpoint())? {
                Ok(note) => return self.follow_checkpoint(server, &note),
                Err(error) if is_not_found(&error) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
    }

    fn follow_checkpoint(&mut self, server: &SourceServer, note: &[u8]) -> SyncResult<()> {
        let copy = &self.state.current;
        let shown = match SignedHistory::new(copy.committees.clone(), note) {
            Ok(shown) => shown,
            Err(CheckpointFault::Epoch(EpochError::Unknown { epoch, .. })) => {
                return Err(SyncError::UnknownEpoch { epoch });
            }
            Err(fault) => return Err(server.sent_invalid("a checkpoint", &fault)),
        };
        let signed = shown.checkpoint();
        if signed.incarnation != copy.number {
            return Err(server.sent("a checkpoint", "it is of another incarnation"));
        }
        if let Some(held) = copy.history.as_ref().filter(|held| held.reaches(&shown)) {
            let fork = held.fork_with(&copy.tree, &shown);
            return match fork.map_err(|error| copy.tree.error(error))? {
                Some(proof) => self.report_fork(proof).and(Err(server.other_history())),
                None if signed.size == copy.tree.size() => Ok(()),
                None => Err(SyncError::Behind { endpoint: server.endpoint.clone() }),
            };
        }
        let mut suspects = Vec::new();
        let Some(tree) = self.grow_tree(server, &shown, &mut suspects)? else {
            return Err(self.explain_other_root(server, &shown)?);
        };
        for liar in &suspects {
            self.network.wait(self.gossip.ban(liar))?;
        }
        let copy = &mut self.state.current;
        copy.save(|position| position.checkpoint = Some(shown.note().to_owned()))?;
        (copy.tree, copy.history) = (tree, Some(shown));
        self.publish_histories();
        Ok(())
    }

    /// Returns `None` if the source's entries do not give the signed root.
    fn grow_tree(
        &mut self,
        server: &SourceServer,
        shown: &SignedHistory,
        suspects: &mut Vec<MirrorUrl>,
    ) -> SyncResult<Option<LogTree>> {
        let (size, root) = (shown.checkpoint().size, shown.checkpoint().root);
        let resumed = self.growth.take().filter(|growth| growth.size() <= size);
        // Asking a neighbour for less than a tile saves the source nothing.
        if resumed.is_none()
            && size - self.state.current.tree.size() >= TILE_WIDTH.into()
            && let Some(tree) = self.grow_from_neighbours(shown, suspects)?
        {
            return Ok(Some(tree));
        }
        let mut growth = match resumed {
            Some(growth) => growth,
            None => self.state.current.tree.grow()?,
        };
        while growth.size() < size {
            match self.fetch_entries(server, growth.size(), size) {
                Ok(entries) => self.append(&mut growth, &entries, size)?,
                Err(error) => {
                    self.growth = Some(growth);
                    return Err(error);
                }
            }
        }
        Ok(growth.finish(&root)?)
    }

    /// Appends entries on the way to a tree of `size`.
    pub(super) fn append(&mut self, growth: &mut TreeGrowth, entries: &[Digest], size: u64) -> SyncResult<()> {
        growth.append(entries)?;
        let held = self.state.current.tree.size();
        if size - held > PAGE_ITEMS_MAX as u64 {
            self.report_progress("entries", growth.size() - held, size - held);
        }
        Ok(())
    }

    /// Fetches the hashes of some entries from `first` on, and below `size`.
    fn fetch_entries(&self, server: &SourceServer, first: u64, size: u64) -> SyncResult<Vec<Digest>> {
        let entries = if server.is_mirror() {
            let tile = LogTile::with_entries(first, size).next().expect("the first entry is below the size");
            let origin = origin_hash(&self.first.cluster(), server.incarnation);
            let target = Target::raw(format!("/tlog/{origin}/{tile}"));
            let bytes = self.network.wait(server.client.fetch(&target))??.body;
            let entries = tile.entries_from(first, &bytes);
            entries.ok_or_else(|| server.sent("a tile", "it has another length"))?
        } else {
            let limit = (size - first).min(PAGE_ITEMS_MAX as u64);
            let page = self.network.wait(server.client.audit_entries(first, limit))??;
            page.entries.iter().zip(0..limit).map(|(it, _)| it.hash).collect()
        };
        if entries.is_empty() { Err(SyncError::Behind { endpoint: server.endpoint.clone() }) } else { Ok(entries) }
    }

    /// Either the source's log does not begin with the mirror's, or the source has sent other entries than it has signed.
    fn explain_other_root(&self, server: &SourceServer, shown: &SignedHistory) -> SyncResult<SyncError> {
        if let Some(held) = &self.state.current.history {
            let (from, to) = (held.checkpoint().size, shown.checkpoint().size);
            let proof = self.network.wait(server.client.consistency_proof(from, Some(to)))?;
            // A source that gives no proof of its own log is reported below.
            if let Ok(Ok(Some(fork))) = proof.map(|proof| held.fork_with_larger(shown, &proof)) {
                self.report_fork(fork)?;
                return Ok(server.other_history());
            }
        }
        Ok(server.sent("a log", "its entries do not give the root of its checkpoint"))
    }

    fn report_fork(&self, proof: ForkProof) -> SyncResult<()> {
        self.network.wait(self.gossip.report_fork(proof))
    }

    /// Reports the fork if the tree has another entry in the place of a certified closing.
    pub(super) fn report_replaced_entry(&self, certificate: &StoredCertificate) -> SyncResult<()> {
        let copy = &self.state.current;
        let Some(held) = &copy.history else {
            return Ok(());
        };
        let fork = held.fork_with_certificate(&copy.tree, &certificate.envelope);
        let fork = fork.map_err(|error| copy.tree.error(error))?;
        fork.map_or(Ok(()), |proof| self.report_fork(proof))
    }

    /// Takes the checkpoint for other tools from the first server that has one, and adds the mirror's cosignature.
    pub(super) fn cosign(&mut self, servers: &[SourceServer]) -> SyncResult<()> {
        for server in servers {
            match self.network.wait(server.client.tlog_checkpoint())? {
                Ok(note) => return self.cosign_note(server, &note),
                Err(error) if is_not_found(&error) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
    }

    fn cosign_note(&mut self, server: &SourceServer, note: &[u8]) -> SyncResult<()> {
        let copy = &mut self.state.current;
        let epochs = copy.committees.epochs();
        let epoch = epochs.newest().committee.epoch();
        let signed = copy.history.as_ref().map(SignedHistory::checkpoint);
        let has_signed = signed.is_some_and(|signed| signed.epoch == epoch);
        let head = match verify_cosigned(epochs, copy.number, note) {
            Ok(head) => head,
            // Until a new committee has signed, a server can still have the checkpoint of the one before.
            Err(_) if epoch > 0 && (server.is_mirror() || !has_signed) => return Ok(()),
            Err(fault) => return Err(server.sent_invalid("a cosigned checkpoint", &fault)),
        };
        let held = copy.position.cosigned.as_ref();
        let is_newer = held.is_none_or(|it| (head.size, head.signed_at) > (it.size, it.signed_at));
        if !is_newer || head.size > copy.tree.size() {
            return Ok(());
        }
        if root_of(&copy.tree, head.size).map_err(|error| copy.tree.error(error))? != head.root {
            return Err(server.other_history());
        }
        let cosigned = CosignedHead {
            note: head.note.to_text(),
            own_line: cosignature(&self.cosigner, head.note.text(), Timestamp::now()),
            size: head.size,
            epoch,
            signed_at: head.signed_at,
        };
        Ok(copy.save(|position| position.cosigned = Some(cosigned))?)
    }

    /// Signs the stored checkpoint again if the mirror has another name now, since its address has changed.
    pub(crate) fn rename_cosignature(&mut self) -> FileResult<()> {
        let copy = &mut self.state.current;
        let is_own = |line: &str| line.split(' ').nth(1) == Some(self.cosigner.0.name());
        let head = copy.position.cosigned.clone();
        let Some(mut head) = head.filter(|head| !is_own(&head.own_line)) else {
            return Ok(());
        };
        let note = Note::parse(head.note.as_bytes()).map_err(|error| copy.tree.error(error))?;
        // The mirror has checked nothing since, so the cosignature must not look new.
        let time = head.signed_at.min(Timestamp::now());
        head.own_line = cosignature(&self.cosigner, note.text(), time);
        copy.save(|position| position.cosigned = Some(head))
    }
}

/// The line of a note that cosigns a checkpoint's text.
fn cosignature((name, key): &(NoteKey, SecretKey), text: &str, time: Timestamp) -> String {
    let time_s = time.as_second().unsigned_abs();
    let signature = key.sign(cosigned_text(text, time_s).as_bytes());
    format!("{}\n", name.line_at(time_s, &signature))
}
