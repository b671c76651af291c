//! Follows the cluster into a new incarnation, and finds the closings that the restore has lost.

use std::fs;
use std::time::Instant;

use aegis_answers::{Text, Time};

use super::follower::Follower;
use crate::paths;
use crate::state::{LostClosing, LostClosings};
use crate::store::disk::{FileResult, MirrorFileError};
use crate::store::incarnation::IncarnationCopy;
use crate::store::records::{ClosingContent, StoredClosing};

/// The most lost closings that the status lists.
const LOST_LISTED_MAX: usize = 100;

/// What has become of a closing of a former incarnation.
enum ClosingFate {
    /// The current incarnation has it, and needs nothing from the former one.
    Kept,
    Lost,
    Unknown,
}

impl Follower {
    pub(super) fn follow_incarnation(&mut self, number: u64) -> FileResult<()> {
        if number == self.state.current.number {
            return Ok(());
        }
        self.growth = None;
        let mut copy = self.folder.incarnation(number, &self.first)?;
        copy.save(|position| position.is_filled = false)?;
        self.folder.follow(number)?;
        self.state.former.retain(|former| former.number != number);
        let left = std::mem::replace(&mut self.state.current, copy);
        self.state.lost = LostClosings::default();
        self.reread_at = Instant::now();
        if left.is_empty() {
            fs::remove_dir_all(left.root()).map_err(MirrorFileError::at(left.root()))?;
        } else {
            self.state.former.insert(0, left);
        }
        self.publish_histories();
        Ok(())
    }

    /// Removes the closings from the former incarnations that the current one has too, and counts the lost ones.
    pub(crate) fn find_lost(&mut self) -> FileResult<()> {
        let (current, mut lost) = (&self.state.current, LostClosings::default());
        for former in &mut self.state.former {
            for ordinal in former.closings.ascending()? {
                let Some(closing) = former.closings.get(ordinal?)? else {
                    continue;
                };
                match (fate(&closing, current)?, closing.statement()) {
                    (ClosingFate::Kept, _) | (_, None) => former.closings.remove(&closing)?,
                    (ClosingFate::Unknown, _) => {}
                    (ClosingFate::Lost, Some(statement)) => {
                        lost.count += 1;
                        let ordinal = statement.ordinal.0;
                        let file = paths::closing_file(former.number, ordinal, "certificate");
                        lost.closings.push(LostClosing {
                            proposal_id: Text(statement.proposal),
                            outcome: statement.outcome.into(),
                            closed_at: Time(statement.closed_at),
                            certificate: paths::from_root(&file),
                        });
                        lost.closings.truncate(LOST_LISTED_MAX);
                    }
                }
            }
        }
        self.state.lost = lost;
        self.publish();
        Ok(())
    }
}

fn fate(closing: &StoredClosing, current: &IncarnationCopy) -> FileResult<ClosingFate> {
    let (ordinal, position) = (closing.listed.ordinal, &current.position);
    if !position.is_filled || position.uncertified_from.is_some_and(|it| it <= ordinal) {
        return Ok(ClosingFate::Unknown);
    }
    match current.closings.get(ordinal)? {
        Some(now) if !now.is(&closing.listed) => return Ok(ClosingFate::Lost),
        // The bundle may still be needed.
        Some(now) if matches!(now.content, ClosingContent::Waiting) => {
            return Ok(ClosingFate::Unknown);
        }
        Some(_) => return Ok(ClosingFate::Kept),
        None => {}
    }
    // The closing is not listed. Only the tree tells whether it is lost or private.
    let Some(statement) = closing.statement() else {
        return Ok(ClosingFate::Unknown);
    };
    let was_public = !matches!(closing.content, ClosingContent::Withdrawn);
    Ok(match current.tree.entry(statement.audit_entry)? {
        Some(entry) if entry == statement.audit_hash => ClosingFate::Kept,
        None if current.history.is_none() && !was_public => ClosingFate::Unknown,
        _ => ClosingFate::Lost,
    })
}
