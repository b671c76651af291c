//! Reads the list of decisions, and stores the certificate of each new closing.
//!
//! The list has the newest closing first, but a certificate can be verified only after those that name its committee. So
//! the mirror first walks back and keeps only the cursors, and then reads the pages again from the oldest. That needs
//! memory for one page.

use aegis_answers::results::{DECISIONS, Decision};
use aegis_verify::SignedHistory;

use super::certificates::{CertificateAnswer, check_listed};
use super::error::SyncResult;
use super::follower::{BATCH_ITEMS_MAX, Follower};
use super::source::SourceServer;
use crate::store::disk::FileResult;
use crate::store::records::{ClosingContent, MissingBundle, NO_TITLE, StoredCertificate, StoredClosing};
use crate::store::shelf::ShelfNumbers;

/// One reading of the list.
pub(super) struct ListReading {
    /// Whether a later round has appeared without the one before. The rounds of a hidden vote all appear at its end, under
    /// their old ordinals.
    pub(super) has_missed_rounds: bool,
    /// The stored closings that the reading has not come to. `None` unless it reads the whole list.
    stored: Option<ShelfNumbers>,
    /// The ordinal of the last closing that was read.
    last: u64,
    uncertified_from: Option<u64>,
    is_held_back: bool,
}

impl Follower {
    /// Reads the new part of the list. `rereads` reads all of it, and also notices which closings it no longer has.
    pub(super) fn read_list(&mut self, server: &SourceServer, rereads: bool) -> SyncResult<ListReading> {
        let copy = &self.state.current;
        let floor = if rereads { 0 } else { copy.position.listed_through };
        let mut reading = ListReading {
            has_missed_rounds: false,
            stored: rereads.then(|| copy.closings.ascending()).transpose()?,
            last: 0,
            uncertified_from: None,
            is_held_back: false,
        };
        let (newest, cursor) = self.read_page(server, DECISIONS.target(), None)?;
        let top = newest.first().map_or(0, |listed| listed.ordinal);
        let (stored, total) = (copy.closings.counts().total(), top.saturating_sub(floor));
        let cursors = self.walk_back(server, &newest, cursor, floor)?;
        for (place, cursor) in cursors.iter().enumerate().rev() {
            for listed in self.read_until(server, cursor, cursors.get(place + 1), floor)?.chunks(BATCH_ITEMS_MAX) {
                self.take_all(server, listed, &mut reading)?;
                // A sync that finds nothing new shows no progress.
                if self.state.current.closings.counts().total() > stored {
                    self.report_progress("certificates", reading.last - floor, total);
                }
            }
        }
        self.take_all(server, &Vec::from_iter(newest.into_iter().rev()), &mut reading)?;
        self.state.progress = None;
        self.withdraw_unlisted(server, u64::MAX, &mut reading)?;
        self.save_reading(&reading, rereads)?;
        Ok(reading)
    }

    /// Returns the cursors of the pages after the first, as far as they can have closings above `floor`.
    fn walk_back(
        &self,
        server: &SourceServer,
        newest: &[Decision],
        mut cursor: Option<String>,
        floor: u64,
    ) -> SyncResult<Vec<String>> {
        let (mut cursors, mut oldest) = (Vec::new(), oldest_of(server, newest, u64::MAX)?);
        while let Some(next) = cursor.filter(|_| oldest > floor) {
            let page;
            (page, cursor) = self.read_page(server, DECISIONS.target(), Some(&next))?;
            oldest = oldest_of(server, &page, oldest)?;
            cursors.push(next);
        }
        Ok(cursors)
    }

    /// Reads the closings above `floor` from one cursor to the next, oldest first. They are one page, unless closings
    /// have appeared in it since the cursors were read.
    fn read_until(
        &self,
        server: &SourceServer,
        from: &str,
        until: Option<&String>,
        floor: u64,
    ) -> SyncResult<Vec<Decision>> {
        let (mut all, mut cursor) = self.read_page(server, DECISIONS.target(), Some(from))?;
        let is_above = oldest_of(server, &all, u64::MAX)? > floor;
        if let Some(next) = cursor.take_if(|next| is_above && Some(&*next) != until) {
            all.extend(self.read_page(server, DECISIONS.target(), Some(&next))?.0);
        }
        all.retain(|listed| listed.ordinal > floor);
        all.reverse();
        Ok(all)
    }

    fn save_reading(&mut self, reading: &ListReading, is_whole: bool) -> FileResult<()> {
        let copy = &mut self.state.current;
        let signed = copy.history.as_ref().map(|it| it.checkpoint().ordinal.0);
        // Nobody signs the list. If it once had a false ordinal, that must not stay the position for ever.
        let before =
            if is_whole { copy.position.listed_through.min(signed.unwrap_or(0)) } else { copy.position.listed_through };
        let through = match reading.uncertified_from {
            Some(ordinal) => ordinal.saturating_sub(1),
            None => reading.last.max(before),
        };
        let is_same = through == copy.position.listed_through
            && reading.uncertified_from == copy.position.uncertified_from
            && reading.is_held_back == copy.position.is_held_back;
        if is_whole || !is_same {
            copy.save(|position| {
                position.listed_through = through;
                position.uncertified_from = reading.uncertified_from;
                position.is_held_back = reading.is_held_back;
                position.is_filled |= is_whole;
            })?;
        }
        self.publish();
        Ok(())
    }

    fn take_all(&mut self, server: &SourceServer, all: &[Decision], reading: &mut ListReading) -> SyncResult<()> {
        let closings = &self.state.current.closings;
        let new =
            all.iter().filter(|it| it.certified && it.ordinal >= self.first_certified() && !closings.has(it.ordinal));
        server.ahead.expect(new.filter_map(|listed| server.certificates(listed).next()));
        let taken = self.in_batch(all, |follower, listed| follower.take(server, listed.clone(), reading));
        server.ahead.expect([]);
        taken
    }

    fn take(&mut self, server: &SourceServer, listed: Decision, reading: &mut ListReading) -> SyncResult<()> {
        let ordinal = listed.ordinal;
        if ordinal <= reading.last {
            return Ok(());
        }
        self.withdraw_unlisted(server, ordinal, reading)?;
        reading.last = ordinal;
        let is_certified = listed.certified;
        let taken = match self.state.current.closings.get(ordinal)? {
            Some(stored) if stored.is(&listed) => self.revisit(server, stored, listed, reading),
            // Only a source's word has named that closing.
            Some(stored) if stored.certificate.is_none() => {
                self.state.current.closings.disown(&stored)?;
                self.add(server, listed, reading)
            }
            Some(_) => {
                if let CertificateAnswer::Found(other) = self.fetch_certificate(server, &listed)? {
                    self.report_replaced_entry(&other)?;
                }
                Err(server.other_history())
            }
            None if ordinal < self.first_certified() => Ok(()),
            None => self.add(server, listed, reading),
        };
        reading.is_held_back |= is_certified && reading.uncertified_from.is_some();
        taken
    }

    /// Compares a stored closing with the list. Earlier versions took a source's word that a closing was superseded, so
    /// a reading of the whole list asks for it again.
    fn revisit(
        &mut self,
        server: &SourceServer,
        stored: StoredClosing,
        listed: Decision,
        reading: &mut ListReading,
    ) -> SyncResult<()> {
        let is_whole = reading.stored.is_some();
        if let Some(statement) = stored.statement() {
            check_listed(server, &listed, statement)?;
        }
        if is_whole && matches!(stored.content, ClosingContent::Superseded) && !self.has_successor(&listed)? {
            let closings = &mut self.state.current.closings;
            if stored.certificate.is_some() {
                closings.queue.put(listed.ordinal, &())?;
                return Ok(closings.update(stored, ClosingContent::Waiting)?);
            }
            closings.disown(&stored)?;
            return self.add(server, listed, reading);
        }
        Ok(self.renew(stored, listed, is_whole)?)
    }

    /// Closings from before the cluster had a committee never get a certificate.
    fn first_certified(&self) -> u64 {
        let first = self.first.committee(0).or_else(|_| self.first.committee(1));
        first.map_or(1, |first| first.record().since.0)
    }

    fn add(&mut self, server: &SourceServer, mut listed: Decision, reading: &mut ListReading) -> SyncResult<()> {
        let answer =
            if listed.certified { self.fetch_certificate(server, &listed)? } else { CertificateAnswer::Absent };
        let certificate = match answer {
            CertificateAnswer::Found(certificate) => Some(*certificate),
            CertificateAnswer::Superseded => None,
            CertificateAnswer::Absent => {
                reading.uncertified_from.get_or_insert(listed.ordinal);
                return Ok(());
            }
        };
        if let Some(certificate) = &certificate {
            self.follow_committee(server, certificate)?;
        }
        let proposal = self.state.current.closings.proposal(*listed.proposal_id)?;
        reading.has_missed_rounds |= proposal.closings.len() + 1 < listed.round as usize;
        let content = if proposal.is_erased || self.was_erased(&listed, certificate.as_ref())? {
            ClosingContent::Erased
        } else if self.folder.forgotten().has(*listed.proposal_id)? {
            ClosingContent::Forgotten
        } else if certificate.is_none() {
            ClosingContent::Superseded
        } else {
            ClosingContent::Waiting
        };
        if content.is_removed() {
            NO_TITLE.clone_into(&mut listed.title);
        }
        Ok(self.state.current.closings.add(&StoredClosing { listed, certificate, content })?)
    }

    /// A restore can bring back a text that was erased after the backup. It stays erased here, also if its proposal closes
    /// again.
    fn was_erased(&self, listed: &Decision, certificate: Option<&StoredCertificate>) -> FileResult<bool> {
        let document = certificate.map(|it| it.statement.proposal_digest);
        let has_same_text = |closing: &StoredClosing| {
            closing.is(listed) || closing.statement().is_some_and(|it| Some(it.proposal_digest) == document)
        };
        for former in &self.state.former {
            for ordinal in former.closings.proposal(*listed.proposal_id)?.closings {
                let closing = former.closings.get(ordinal)?;
                if closing.is_some_and(|it| matches!(it.content, ClosingContent::Erased) && has_same_text(&it)) {
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }

    fn follow_committee(&mut self, server: &SourceServer, certificate: &StoredCertificate) -> SyncResult<()> {
        let copy = &mut self.state.current;
        let newest = copy.committees.epochs().newest().committee.epoch();
        let next = certificate.statement.next_committee.as_ref();
        if next.is_none_or(|next| next.epoch <= newest) {
            return Ok(());
        }
        let mut committees = copy.committees.clone();
        let advanced = committees.advance(&certificate.envelope);
        advanced.map_err(|error| server.sent_invalid("a change of the committee", &error))?;
        copy.save(|position| position.committee_changes = committees.changes().to_vec())?;
        copy.committees = committees;
        // Gossip must know that the committee of the checkpoint has retired.
        if let Some(history) = &mut copy.history {
            let renewed = SignedHistory::new(copy.committees.clone(), history.note().as_bytes());
            *history = renewed.expect("a later committee leaves a checkpoint valid");
        }
        self.publish_histories();
        Ok(())
    }

    /// Asks for the bundle of a stored closing again, if the mirror lacks it.
    fn renew(&mut self, stored: StoredClosing, listed: Decision, retries: bool) -> FileResult<()> {
        let limit = self.settings.bundle_bytes_max;
        let content = match &stored.content {
            ClosingContent::Withdrawn if stored.certificate.is_none() => ClosingContent::Superseded,
            ClosingContent::Withdrawn => ClosingContent::Waiting,
            ClosingContent::Missing(MissingBundle::TooLarge { bytes_max }) if *bytes_max >= limit => {
                return Ok(());
            }
            missing @ ClosingContent::Missing(_) if retries => missing.clone(),
            _ => return Ok(()),
        };
        let closings = &mut self.state.current.closings;
        closings.queue.put(listed.ordinal, &())?;
        closings.update(StoredClosing { listed, ..stored }, content)
    }

    /// Removes the texts of the stored closings below an ordinal that the list has skipped.
    fn withdraw_unlisted(&mut self, server: &SourceServer, below: u64, reading: &mut ListReading) -> SyncResult<()> {
        while let Some(stored) = &mut reading.stored
            && let Some(ordinal) = stored.next_if(|ordinal| ordinal < below)?
        {
            if ordinal <= reading.last {
                continue;
            }
            let Some(closing) = self.state.current.closings.get(ordinal)? else {
                continue;
            };
            let has_text = !closing.content.is_removed() && !matches!(closing.content, ClosingContent::Withdrawn);
            if has_text && self.is_withdrawn(server, &closing.listed)? {
                let closings = &mut self.state.current.closings;
                closings.remove_text(closing, ClosingContent::Withdrawn)?;
            }
        }
        Ok(())
    }

    /// Whether a server has come to a closing that it does not list. One that lags has not.
    fn is_withdrawn(&self, server: &SourceServer, listed: &Decision) -> SyncResult<bool> {
        Ok(match server.listed_through {
            Some(listed_through) => listed.ordinal <= listed_through,
            // Behind a load balancer, the list can come from another node than the status.
            None => {
                listed.index <= server.index
                    && matches!(self.fetch_certificate(server, listed)?, CertificateAnswer::Absent)
            }
        })
    }
}

/// The ordinal of the oldest closing in a page, which must be in order and below `above`.
fn oldest_of(server: &SourceServer, page: &[Decision], above: u64) -> SyncResult<u64> {
    page.iter().try_fold(above, |above, listed| {
        if listed.ordinal < above {
            Ok(listed.ordinal)
        } else {
            Err(server.sent("a list of decisions", "it is not in order"))
        }
    })
}
