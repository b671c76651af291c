//! The statement that an export has the ballots of a space, which lets a rule of retention delete them.

use aegis_crypto::{Digest, merkle};

use crate::authority::{Caller, Operation, OperationSpec, input};
use crate::decisions::HiddenRounds;
use crate::memory::{Ledger, OldBallots};
use crate::refusals::{DeletionFault, Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, ArchiveError, BallotRetentionRecord, ClosingRecord, CommandResult, RecordedExport, Transaction,
    as_u64, last_number,
};
use crate::texts::owned_space;
use crate::types::{AuthorizedGroup, Level, Name, Ordinal, Role};

/// The most closings that the ledger compares with one statement.
const CLOSINGS_MAX: usize = 10_000;

input! {
    /// Record that an export has the ballots of a space
    ///
    /// A rule of retention may then delete the ballots of the decisions up to this closing. The ledger cannot read the
    /// export, so use `aegis space record-export`, which verifies it first.
    RecordExport {
        /// The space.
        space: Name,
        /// The digest of the export.
        digest: Digest,
        /// The ordinal of the newest closing in the export.
        last_closing: u32,
        /// The root over the export's ballots after `after_closing`. The ledger compares it with its own.
        ballots_root: Option<Digest>,
        /// The last closing of the export that is recorded now, or an earlier one. The default is 0.
        after_closing: Option<u32>,
    }
}

impl Operation for RecordExport {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Seven,
            "record_export",
            "POST /spaces/{id}/exports",
            AuthorizedGroup::Administrator,
            AfterRestore::Harmless,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = owned_space::<Self>(ledger, tx, caller, &self.space, DeletionFault::RecordExport.into())?;
        let invalid = |field, fault: DeletionFault| Err(Refusal::invalid(field, Reason::from(fault)).into());
        let last_closing = Ordinal(self.last_closing.into());
        let closing = tx.read::<ClosingRecord>(last_closing)?;
        let space_of_closing = closing.map(|it| tx.space_of(it.proposal)).transpose()?;
        if space_of_closing.as_ref() != Some(&space) {
            return invalid("last_closing", DeletionFault::NoSuchClosing(last_closing));
        }
        let retention = ledger.ballot_retention(space.clone());
        let after = Ordinal(self.after_closing.unwrap_or(0).into());
        if after.0 > retention.export.as_ref().map_or(0, |it| it.last_closing.0) {
            return invalid("after_closing", DeletionFault::NotExported(after));
        }
        if let Some(root) = self.ballots_root {
            if !ledger.has_index_by_space() {
                return invalid("ballots_root", DeletionFault::Indexing);
            }
            let added = OldBallots { space, first: after.next(), last: last_closing, export: self.digest };
            let closings = added.closings(tx.before, added.first, CLOSINGS_MAX.saturating_add(1))?;
            if closings.len() > CLOSINGS_MAX {
                return invalid("last_closing", DeletionFault::TooManyClosings(as_u64(CLOSINGS_MAX)));
            }
            if stored_root(tx, &closings)? != root {
                return invalid("ballots_root", DeletionFault::IncompleteExport);
            }
        }
        let export = RecordedExport { digest: self.digest, last_closing, by: caller.by.clone(), at: tx.time };
        let retention = BallotRetentionRecord { export: Some(export), next_at: Some(tx.time), ..retention };
        ledger.erasures.ballot_rules.keep(tx, retention);
        Ok(Receipt::Done)
    }
}

impl RecordExport {
    /// Computes `ballots_root` from the ordinal of each closing and the root over the ballots of its round. That root is
    /// `None` if the closing has counted no vote.
    pub fn root(closings: impl IntoIterator<Item = (Ordinal, Option<Digest>)>) -> Digest {
        let leaf = |(ordinal, root): (Ordinal, Option<Digest>)| {
            [&ordinal.0.to_be_bytes()[..], root.unwrap_or(Digest::ZERO).as_bytes()].concat()
        };
        merkle::root(closings.into_iter().map(leaf))
    }
}

/// Leaves out hidden closings, which no reader sees.
fn stored_root(tx: &Transaction<'_>, closings: &[Vec<u8>]) -> Result<Digest, ArchiveError> {
    let mut shown = Vec::new();
    for row_key in closings {
        if let Some(closing) = tx.read_row::<ClosingRecord>(row_key)?
            && HiddenRounds::of(tx.before, closing.proposal)?.is_none_or(|it| !it.contains(closing.round))
        {
            let root = (closing.tally.heads_cast() > 0).then_some(closing.ballots_root);
            shown.push((Ordinal(last_number(row_key, "closing")?), root));
        }
    }
    Ok(RecordExport::root(shown))
}
