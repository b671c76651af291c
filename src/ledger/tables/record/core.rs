//! The ledger's counters, the ledger time and the cluster's level.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use super::{Record, key, record};
use crate::tables::ArchiveError;
use crate::types::{LedgerTime, Level, NUMBERS_LEFT_OUT, NUMBERS_LEFT_OUT_MIN, Ordinal, Status, codec};

/// The ledger's counters, its time and its level. The only record of its table, stored with the empty key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CoreRecord {
    /// 0 until the first restore from a snapshot, then the number that the last restore has chosen.
    pub incarnation: u64,
    /// Ledger time: the greatest timestamp of an applied entry since the clock was last corrected.
    pub time: LedgerTime,
    /// The number of agents ever registered.
    pub agents: u32,
    /// The number of the last proposal.
    pub proposals: u64,
    /// The number of the last token.
    pub tokens: u64,
    /// The number of the last closing.
    pub closings: u64,
    /// The number of ballots ever accepted.
    pub votes: u64,
    /// The number of audit entries.
    pub audit_entries: u64,
    /// Hash of the last audit entry; zero before the first.
    pub audit_head: Digest,
    /// The number of events.
    pub events: u64,
    /// The number of proposals with each status, in the order of [`Status::ALL`].
    pub statuses: [u64; Status::ALL.len()],
    /// The number of closings with a certificate.
    pub certified: u64,
    /// The number of uncertified closings that change the committee.
    pub changes_waiting: u64,
    /// Closings that are final, but whose effects on voters' conduct are still to be computed.
    pub unsettled: Vec<Ordinal>,
    /// The cluster's level, which determines the rules and formats.
    #[serde(skip)]
    pub level: Level,
    /// When an administrator last corrected the clock; 0 if never.
    #[serde(skip)]
    pub corrected_at: LedgerTime,
    /// The number of spaces, not counting `default`.
    #[serde(skip)]
    pub spaces: u32,
    /// All proposals up to this number were submitted before the last recorded restore; 0 if there was none.
    #[serde(skip)]
    pub proposals_restored: u64,
    /// How often the cluster was restored since it reached level 3.
    #[serde(skip)]
    pub restores: u32,
    /// The number of times that a space was renamed or deleted.
    #[serde(skip)]
    pub spaces_renamed: u32,
    /// Whether the cluster was restored from a snapshot and has applied no entry since.
    #[serde(skip)]
    pub is_restored: bool,
    /// True if the cluster was restored from a snapshot, and no entry has recorded that yet.
    #[serde(skip)]
    pub awaits_incarnation: bool,
    #[serde(skip)]
    pub last_restore: Option<RestoreTimes>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreTimes {
    pub at: LedgerTime,
    /// The time of the last entry in the backup.
    pub returned_to: LedgerTime,
}

impl CoreRecord {
    pub(crate) const fn record_restore(&mut self, at: LedgerTime, returned_to: LedgerTime) {
        self.last_restore = Some(RestoreTimes { at, returned_to });
    }

    /// Returns the number of closings without a certificate. The committee certifies closings from `certified_from` on.
    pub fn uncertified(&self, certified_from: Ordinal) -> u64 {
        Ordinal(self.closings).next().0.saturating_sub(certified_from.0).saturating_sub(self.certified)
    }
}

/// The stored form. Serde skips fields that were added to the record after its first release, so `V1` never changes.
/// Newer versions store these fields next to the record.
#[derive(Serialize, Deserialize)]
enum StoredCore<C> {
    V1(C),
    V2(C, Level, LedgerTime, u32, u64),
    V3(C, Level, LedgerTime, u32, u64, NewerCoreFields),
    /// Like `V3`, while the tables await their incarnation.
    V4(C, Level, LedgerTime, u32, u64, NewerCoreFields),
    /// Like `V3`, after a restore at level 10 or later.
    V5(C, Level, LedgerTime, u32, u64, NewerCoreFields, RestoreTimes),
}

/// The fields that level 2 does not have.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
struct NewerCoreFields {
    restores: u32,
    spaces_renamed: u32,
    is_restored: bool,
}

impl CoreRecord {
    /// Leaves out all numbers that may have been given after the snapshot from which the cluster is restored. Returns
    /// the last one that is left out for proposals and tokens. `restores` is the number of restores, including this
    /// one; `greatest` is the greatest number that is known to have been given.
    pub fn skip_numbers(&mut self, restores: u64, greatest: u64) -> u64 {
        let greatest = greatest.max(self.proposals).max(self.tokens);
        let last = greatest
            .saturating_add(NUMBERS_LEFT_OUT_MIN)
            .checked_div(NUMBERS_LEFT_OUT)
            .unwrap_or(0)
            .saturating_add(1)
            .max(restores)
            .saturating_mul(NUMBERS_LEFT_OUT);
        (self.proposals, self.tokens) = (last, last);
        if self.level.skips_ballot_numbers() {
            let restores = u32::try_from(restores).unwrap_or(u32::MAX);
            self.restores = self.restores.saturating_add(1).max(restores);
            self.is_restored = true;
            self.proposals_restored = last;
        }
        self.awaits_incarnation = self.level.marks_restored_tables();
        self.last_restore = None;
        last
    }
}

impl Record for CoreRecord {
    record!(in Core, "core record", key::only());

    fn encode(&self) -> Vec<u8> {
        let later = NewerCoreFields {
            restores: self.restores,
            spaces_renamed: self.spaces_renamed,
            is_restored: self.is_restored,
        };
        let (corrected_at, spaces) = (self.corrected_at, self.spaces);
        let restored = self.proposals_restored;
        let stored = match self.level {
            level if !level.stores_its_number() => StoredCore::V1(self),
            level if self.awaits_incarnation => StoredCore::V4(self, level, corrected_at, spaces, restored, later),
            level if let Some(times) = self.last_restore => {
                StoredCore::V5(self, level, corrected_at, spaces, restored, later, times)
            }
            level if later == NewerCoreFields::default() => StoredCore::V2(self, level, corrected_at, spaces, restored),
            level => StoredCore::V3(self, level, corrected_at, spaces, restored, later),
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        let stored = codec::decode(bytes, Self::NAME)?;
        let awaits_incarnation = matches!(stored, StoredCore::V4(..));
        let last_restore = if let StoredCore::V5(.., times) = stored { Some(times) } else { None };
        Ok(match stored {
            StoredCore::V1(core) => core,
            StoredCore::V2(core, level, corrected_at, spaces, proposals_restored) => {
                Self { level, corrected_at, spaces, proposals_restored, ..core }
            }
            StoredCore::V3(core, level, corrected_at, spaces, proposals_restored, later)
            | StoredCore::V4(core, level, corrected_at, spaces, proposals_restored, later)
            | StoredCore::V5(core, level, corrected_at, spaces, proposals_restored, later, _) => Self {
                level,
                corrected_at,
                spaces,
                proposals_restored,
                restores: later.restores,
                spaces_renamed: later.spaces_renamed,
                is_restored: later.is_restored,
                awaits_incarnation,
                last_restore,
                ..core
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_restored_tables_have_the_fourth_form() {
        let [running, restored] = [false, true].map(|awaits_incarnation| {
            let core = CoreRecord { level: Level::Seven, restores: 1, awaits_incarnation, ..CoreRecord::default() };
            assert_eq!(CoreRecord::decode(&core.encode()).unwrap(), core);
            core.encode()
        });
        assert_eq!((running[0], restored[0]), (2, 3));
        assert_eq!(running[1..], restored[1..]);
    }

    #[test]
    fn a_restore_skips_numbers_that_may_have_been_assigned() {
        let mut core = CoreRecord { proposals: 7, tokens: 1_000_000, level: Level::Two, ..CoreRecord::default() };
        assert_eq!(core.skip_numbers(1, 0), 2_000_000);
        assert_eq!((core.proposals, core.tokens), (2_000_000, 2_000_000));
        assert_eq!((core.restores, core.proposals_restored), (0, 0));
        core.level = Level::Three;
        assert_eq!(core.skip_numbers(1, 0), 3_000_000);
        assert_eq!((core.restores, core.proposals_restored), (1, 3_000_000));
        // The same snapshot is restored a second time.
        let mut again = CoreRecord { proposals: 7, level: Level::Three, ..CoreRecord::default() };
        assert_eq!(again.clone().skip_numbers(2, 0), 2_000_000);
        assert_eq!(again.clone().skip_numbers(1, 1_000_004), 2_000_000);
        assert_eq!(again.skip_numbers(5, 0), 5_000_000);
        assert_eq!(again.restores, 5);
        // More proposals may follow a snapshot than are left before the next million.
        again.proposals = 7_999_999;
        assert_eq!(again.skip_numbers(1, 0), 9_000_000);
    }
}
