//! Decides for each table what a restore does with the changes after its snapshot.

use std::collections::BTreeMap;
use std::ops::Bound;

use aegis_ledger::{Archive, ArchiveError, Record, ScanOrder, Table, Visitor};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Treatment {
    /// The rows give or limit rights. A restore compares them, and repeats or names each difference.
    Compared,
    /// A restore only says that rows have changed, in these words.
    Named(&'static str),
    /// The table is too large to copy, but a restore needs some facts from it.
    Summarized,
    /// The rows record what has happened, or follow from other tables. Losing them gives nobody a right.
    History,
}

pub(super) const fn treatment(table: Table) -> Treatment {
    match table {
        Table::Core
        | Table::Agents
        | Table::Tokens
        | Table::Delegations
        | Table::Invitations
        | Table::OrderSeqs
        | Table::Erasures
        | Table::Retention
        | Table::BallotRetention
        | Table::Spaces
        | Table::ApprovalRules
        | Table::RuledSpaces
        | Table::Demands
        | Table::RevokedRequests
        | Table::Tiers
        | Table::Deciders
        | Table::Policies
        | Table::Categories
        | Table::Parameters
        | Table::Modules
        | Table::Committees
        | Table::Signers => Treatment::Compared,
        Table::Foundings => {
            Treatment::Named("administrators have appointed a committee; do it again: aegis committee found --help")
        }
        Table::Appeals => {
            Treatment::Named("appeals were made or decided; their decisions are carried out unless they are repeated: aegis act appeal --help")
        }
        Table::Judgements => Treatment::Named("agents were judged: aegis act judge --help"),
        Table::Overrides => {
            Treatment::Named("emergency overrides were recorded: aegis act record-override --help")
        }
        Table::TierWindows => Treatment::Named(
            "amounts were added up for tiers; their authors can ask for them again without reaching a higher tier",
        ),
        Table::SignerSlots => Treatment::Named(
            "signers have used nonces of a Safe, and can sign other transactions with the same nonces",
        ),
        Table::InvalidShares => Treatment::Named(
            "a seat has signed an invalid share of a threshold signature; give it a new key",
        ),
        Table::Looks => Treatment::Named("the looks of pages were changed: aegis space look --help"),
        Table::HostNames => Treatment::Named("host names were changed: aegis space look --help"),
        Table::PostQuantumKeys => Treatment::Named(
            "quantum-safe checkpoints were started or got new keys: aegis committee keys --post-quantum",
        ),
        Table::MeetingRules => Treatment::Named("members have adopted rules for meetings; the earlier ones apply until they vote again"),
        Table::Proposals | Table::Audit => Treatment::Summarized,
        // Votes and their results.
        Table::Open
        | Table::Documents
        | Table::Electorates
        | Table::SharedElectorates
        | Table::ElectorateParts
        | Table::PartUses
        | Table::Tallies
        | Table::Ballots
        | Table::VotesByVoter
        | Table::Closings
        | Table::Evidence
        | Table::Justifications
        | Table::Certificates
        | Table::Uncertified
        | Table::Rounds
        | Table::Omissions
        | Table::Undo
        | Table::Results
        | Table::Conduct
        | Table::Effectiveness
        | Table::Rulings
        | Table::Answers
        | Table::ProposalSpaces
        | Table::Chores
        | Table::ProposalSettings
        | Table::ClusterProposals
        | Table::Schedules
        | Table::GuestKeys
        | Table::Texts
        | Table::Departures
        | Table::IgnoredDelegations
        | Table::AuthorSignatures
        // The audit log names the acts of a meeting that take something back.
        | Table::Meetings
        | Table::MeetingKeys
        | Table::MeetingLog
        | Table::Attendance
        | Table::MinutesTexts
        // A restore voids all joint keys, with everything that they have encrypted or were about to sign.
        | Table::JointKeys
        | Table::KeyQueue
        | Table::KeyCertificates
        | Table::EncryptedSums
        | Table::PartialDecryptions
        | Table::SignersState
        | Table::Signings
        | Table::Signatures
        // These follow from tables above.
        | Table::AgentSummaries
        | Table::RetiredKeys
        | Table::Logos
        | Table::KeyLists
        | Table::Tree
        | Table::EntrySpaces
        | Table::Events
        | Table::Requests
        | Table::RequestExpiry
        | Table::SpaceIndex
        | Table::DeletedBallots
        | Table::SpaceDeletions
        | Table::IndexProgress
        | Table::MovedReasons
        | Table::CleanedNodes => Treatment::History,
    }
}

/// Copies of the rows of some tables.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct CopiedTables(BTreeMap<Table, BTreeMap<Vec<u8>, Vec<u8>>>);

impl CopiedTables {
    pub(super) fn insert(&mut self, table: Table, key: &[u8], value: &[u8]) {
        self.0
            .entry(table)
            .or_default()
            .insert(key.to_vec(), value.to_vec());
    }
}

impl Archive for CopiedTables {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        Ok(self.0.get(&table).and_then(|rows| rows.get(key)).cloned())
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        let range = (
            Bound::Included(from),
            to.map_or(Bound::Unbounded, |to| Bound::Excluded(to.max(from))),
        );
        let mut rows = self
            .0
            .get(&table)
            .into_iter()
            .flat_map(|rows| rows.range::<[u8], _>(range));
        let is_last = |(key, value): &(&Vec<u8>, &Vec<u8>)| visit(key, value).is_break();
        match order {
            ScanOrder::Ascending => rows.find(is_last),
            ScanOrder::Descending => rows.rfind(is_last),
        };
        Ok(())
    }
}

/// Reads all rows of a table as they are stored.
pub(super) fn rows(
    archive: &dyn Archive,
    table: Table,
) -> Result<BTreeMap<Vec<u8>, Vec<u8>>, ArchiveError> {
    let mut rows = BTreeMap::new();
    archive.scan(table, &[], None, ScanOrder::Ascending, &mut |key, value| {
        rows.insert(key.to_vec(), value.to_vec());
        std::ops::ControlFlow::Continue(())
    })?;
    Ok(rows)
}

/// The two states of a row.
pub(super) struct RowPair<R> {
    pub(super) key: Vec<u8>,
    pub(super) before: Option<R>,
    pub(super) after: Option<R>,
}

/// The tables of a snapshot, and those of a later state.
#[derive(Clone, Copy)]
pub(super) struct States<'a> {
    pub(super) before: &'a dyn Archive,
    pub(super) after: &'a dyn Archive,
}

impl States<'_> {
    /// Returns the rows that differ.
    pub(super) fn changed<R: Record>(self) -> Result<Vec<RowPair<R>>, ArchiveError> {
        let (before, after) = (rows(self.before, R::TABLE)?, rows(self.after, R::TABLE)?);
        let keys = before
            .keys()
            .chain(after.keys().filter(|key| !before.contains_key(*key)));
        let keys = keys.filter(|key| before.get(*key) != after.get(*key));
        let decode = |row: Option<&Vec<u8>>| row.map(|row| R::decode(row)).transpose();
        let pairs = keys.map(|key| {
            Ok(RowPair {
                key: key.clone(),
                before: decode(before.get(key))?,
                after: decode(after.get(key))?,
            })
        });
        pairs.collect()
    }
}
