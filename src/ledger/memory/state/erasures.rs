//! Orders to erase texts, the rules that erase texts automatically, and the state of the table of texts.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use super::ballot_rules::BallotRules;
use crate::tables::{Archive, ArchiveError, Record, SpaceDeletion, Transaction, key, record};
use crate::types::{
    AgentId, Category, ErasureGround, ErasureNo, LedgerTime, LogIndex, Ordinal, Principal, ProposalNo, SpaceId,
};

/// The placeholder for an erased text.
pub const ERASED: &str = "(erased)";

/// An order to erase texts, or to delete ballots or a space.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasureRecord {
    pub subject: ErasureSubject,
    pub ground: ErasureGround,
    pub by: Principal,
    pub at: LedgerTime,
    /// The time from which on the texts are erased.
    pub due: LedgerTime,
    /// The time until which the order is suspended, and who suspended it.
    pub suspended: Option<(LedgerTime, Principal)>,
    pub state: ErasureState,
    /// The number of texts that were erased, or of ballots that were deleted.
    pub texts: u64,
    /// The last log entry that erased a text of this order.
    pub last_index: LogIndex,
}

/// Whose texts an order erases.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ErasureSubject {
    /// The reasons, appeals and reports of an agent on one proposal, or on all and with its overrides.
    Agent(AgentId, Option<ProposalNo>),
    /// All texts of a proposal, including its document.
    Proposal(ProposalNo),
    /// Known from level 7 on.
    Ballots(OldBallots),
    /// A space with all that it has. Known from level 7 on.
    Space(SpaceId),
}

/// The ballots of those decisions of a space whose last closing is in a range.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct OldBallots {
    /// The space, or `None` for `default`.
    pub space: Option<SpaceId>,
    pub first: Ordinal,
    pub last: Ordinal,
    /// The digest of the export that has the ballots.
    pub export: Digest,
}

impl ErasureSubject {
    /// Returns true if the order deletes more than texts.
    pub const fn is_deletion(&self) -> bool {
        match self {
            Self::Ballots(_) | Self::Space(_) => true,
            Self::Agent(..) | Self::Proposal(_) => false,
        }
    }

    /// The only proposal whose texts are erased.
    pub const fn proposal(&self) -> Option<ProposalNo> {
        match self {
            Self::Agent(_, Some(no)) | Self::Proposal(no) => Some(*no),
            Self::Agent(..) | Self::Ballots(_) | Self::Space(_) => None,
        }
    }

    /// The agent whose texts are erased.
    pub const fn agent(&self) -> Option<&AgentId> {
        match self {
            Self::Agent(id, _) => Some(id),
            Self::Proposal(_) | Self::Ballots(_) | Self::Space(_) => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ErasureState {
    /// The order waits until it is due.
    Waiting,
    /// Each log entry erases some of the texts.
    Running(ErasureProgress),
    Done(LedgerTime),
    Withdrawn(LedgerTime),
}

/// How far an order was carried out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasureProgress {
    pub stage: ErasureStage,
    /// The last key that was handled in this stage. A deletion has no stages, and stores its own position here.
    pub after: Vec<u8>,
    /// The number of proposals whose texts have to stay for now, because the decision is not final.
    pub undecided: u32,
    /// Whether the texts were already erased before the cluster was restored from a snapshot. Then they are erased even if
    /// the decision is still open in the snapshot.
    pub is_repeated: bool,
}

/// The tables from which texts are erased, in this order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ErasureStage {
    #[default]
    Reasons,
    Appeals,
    Reports,
    Document,
    /// Looks for an override by the agent. Without one, the next two stages are skipped, since they read all events.
    SearchOfOverrides,
    OverrideEvents,
    Overrides,
}

impl ErasureRecord {
    /// Returns true until the order was carried out or withdrawn.
    pub const fn is_open(&self) -> bool {
        matches!(self.state, ErasureState::Waiting | ErasureState::Running(_))
    }

    /// Returns true while ballots or a space are being deleted. Nothing can stop that.
    pub(crate) const fn is_deleting(&self) -> bool {
        self.subject.is_deletion() && matches!(self.state, ErasureState::Running(_))
    }

    pub(crate) fn progress(&self) -> ErasureProgress {
        match &self.state {
            ErasureState::Running(progress) => progress.clone(),
            ErasureState::Waiting | ErasureState::Done(_) | ErasureState::Withdrawn(_) => ErasureProgress::default(),
        }
    }

    /// The time at which the next texts can be erased.
    fn next_at(&self) -> LedgerTime {
        let suspended = self.suspended.as_ref().map(|(until, _)| *until);
        suspended.map_or(self.due, |until| until.max(self.due))
    }
}

record!(ErasureRecord in Erasures, "order to erase texts", key::erasure(no: ErasureNo));

/// A rule that erases the texts of a space's proposals some time after the decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetentionRecord {
    /// The space, or `None` for `default`.
    pub space: Option<SpaceId>,
    pub category: Category,
    /// How many days the texts are kept.
    pub days: u32,
    pub by: Principal,
    pub at: LedgerTime,
    /// The first closing that the rule was not applied to.
    pub next: Ordinal,
    /// The time at which the rule can apply to that closing.
    pub next_at: LedgerTime,
}

record!(RetentionRecord in Retention, "retention rule",
    key::retention(space: Option<&'a SpaceId>, category: Category));

/// How far the reasons of ballots from before level 4 were moved to the table of texts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MovedReasons {
    /// The reasons of ballots up to this key were copied.
    Copied(Vec<u8>),
    /// All reasons were copied, and the old rows up to this key were deleted.
    Deleted(Vec<u8>),
}

record!(MovedReasons in MovedReasons, "position in the table of reasons", key::only());

/// A node's report that its files contain no text that was erased up to a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CleanedNodeRecord {
    pub index: LogIndex,
    pub at: LedgerTime,
}

record!(CleanedNodeRecord in CleanedNodes, "report of a cleaned node", key::number(node: u64));

/// The open orders, the rules, and the progress of moving reasons.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Erasures {
    open: BTreeMap<ErasureNo, ErasureRecord>,
    /// The open orders, sorted by the time at which they are due.
    by_time: BTreeSet<(LedgerTime, ErasureNo)>,
    by_subject: BTreeMap<ErasureSubject, ErasureNo>,
    last: ErasureNo,
    /// The last log entry that erased texts.
    last_index: LogIndex,
    rules: BTreeMap<(Option<SpaceId>, Category), RetentionRecord>,
    pub(crate) ballot_rules: BallotRules,
    pub(crate) moved: Option<MovedReasons>,
}

impl Erasures {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut all = Self {
            moved: MovedReasons::read(archive, ())?,
            ballot_rules: BallotRules::read(archive)?,
            ..Self::default()
        };
        ErasureRecord::each(archive, &[], None, |row_key, record| {
            let no = row_key.first_chunk().map(|bytes| u64::from_be_bytes(*bytes));
            all.last = ErasureNo(no.unwrap_or_default());
            all.count(&record);
            all.index(all.last, record);
            Ok(())
        })?;
        all.rules.extend(RetentionRecord::all(archive)?.into_iter().map(|it| ((it.space.clone(), it.category), it)));
        Ok(all)
    }

    /// Updates the last log entry that erased texts. An order that is being carried out counts when it pauses or ends.
    fn count(&mut self, order: &ErasureRecord) {
        if !matches!(order.state, ErasureState::Running(_)) {
            self.last_index = self.last_index.max(order.last_index);
        }
    }

    /// Returns the last log entry that erased texts, or 0.
    pub(crate) const fn last_index(&self) -> LogIndex {
        self.last_index
    }

    /// Returns an open order for the same texts.
    pub(crate) fn open_for(&self, subject: &ErasureSubject) -> Option<ErasureNo> {
        self.by_subject.get(subject).copied()
    }

    pub(crate) fn open(&self) -> impl Iterator<Item = (ErasureNo, &ErasureRecord)> {
        self.open.iter().map(|(no, order)| (*no, order))
    }

    /// Returns the ballots of a space that open orders delete, sorted by their first closing.
    pub(crate) fn open_for_ballots(&self, space: &Option<SpaceId>) -> Vec<OldBallots> {
        let (first, last, export) = (Ordinal(0), Ordinal(0), Digest::ZERO);
        let lowest = ErasureSubject::Ballots(OldBallots { space: space.clone(), first, last, export });
        let subjects = self.by_subject.range(lowest..).map_while(|(subject, _)| match subject {
            ErasureSubject::Ballots(old) if old.space == *space => Some(old.clone()),
            ErasureSubject::Agent(..)
            | ErasureSubject::Proposal(_)
            | ErasureSubject::Ballots(_)
            | ErasureSubject::Space(_) => None,
        });
        subjects.collect()
    }

    /// Updates the open orders after one was read or changed.
    fn index(&mut self, no: ErasureNo, order: ErasureRecord) {
        if let Some(before) = self.open.remove(&no) {
            self.by_time.remove(&(before.next_at(), no));
            self.by_subject.remove(&before.subject);
        }
        if order.is_open() {
            self.by_time.insert((order.next_at(), no));
            self.by_subject.insert(order.subject.clone(), no);
            self.open.insert(no, order);
        }
    }

    /// Stores a new order, and returns its number.
    pub(crate) fn add(&mut self, tx: &mut Transaction<'_>, order: ErasureRecord) -> ErasureNo {
        self.last = ErasureNo(self.last.0.saturating_add(1));
        self.keep(tx, self.last, order);
        self.last
    }

    /// Stores a changed order.
    pub(crate) fn keep(&mut self, tx: &mut Transaction<'_>, no: ErasureNo, order: ErasureRecord) {
        tx.put(no, &order);
        if let ErasureSubject::Space(space) = &order.subject {
            if !matches!(order.state, ErasureState::Withdrawn(_)) {
                tx.put(Some(space), &SpaceDeletion(no));
            } else if self.open_for(&order.subject) == Some(no) {
                tx.remove::<SpaceDeletion>(Some(space));
            }
        }
        self.count(&order);
        self.last = self.last.max(no);
        self.index(no, order);
    }

    /// Returns the first order whose texts can be erased now.
    pub(crate) fn due(&self, now: LedgerTime) -> Option<(ErasureNo, ErasureRecord)> {
        let (at, no) = self.by_time.first()?;
        let order = self.open.get(no).filter(|_| *at <= now)?;
        Some((*no, order.clone()))
    }

    /// The time at which the next order is due.
    pub(crate) fn next_order_at(&self) -> Option<LedgerTime> {
        self.by_time.first().map(|(at, _)| *at)
    }

    /// The time at which the next order is due, or the next rule applies.
    pub(crate) fn next_at(&self) -> Option<LedgerTime> {
        let rules = self.rules.values().map(|rule| rule.next_at);
        rules.chain(self.ballot_rules.next_at()).chain(self.next_order_at()).min()
    }

    /// Returns a rule that applies now.
    pub(crate) fn rule_due(&self, now: LedgerTime) -> Option<&RetentionRecord> {
        self.rules.values().find(|rule| rule.next_at <= now)
    }

    pub(crate) fn keep_rule(&mut self, tx: &mut Transaction<'_>, rule: RetentionRecord) {
        tx.put((rule.space.as_ref(), rule.category), &rule);
        drop(self.rules.insert((rule.space.clone(), rule.category), rule));
    }

    /// Deletes a rule. Returns false if there is none.
    pub(crate) fn end_rule(&mut self, tx: &mut Transaction<'_>, space: Option<&SpaceId>, category: Category) -> bool {
        tx.remove::<RetentionRecord>((space, category));
        self.rules.remove(&(space.cloned(), category)).is_some()
    }

    /// Records how far the reasons were moved. `None` means that all of them were moved.
    pub(crate) fn set_moved(&mut self, tx: &mut Transaction<'_>, moved: Option<MovedReasons>) {
        match &moved {
            Some(moved) => tx.put((), moved),
            None => tx.remove::<MovedReasons>(()),
        }
        self.moved = moved;
    }
}
