//! Tables in memory, which can act as a node's disk, as the view of a batch that is not written yet, and as a snapshot.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::ops::{Bound, ControlFlow};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use aegis_crypto::Digest;
use aegis_ledger::*;

/// The number of a table, and a key in it.
type RowKey = (u8, Vec<u8>);

/// A clone is cheap, and keeps the rows as they are now.
#[derive(Clone, Default, Debug, PartialEq, Eq)]
pub struct Tables(Arc<BTreeMap<RowKey, Vec<u8>>>);

impl Tables {
    pub fn write(&mut self, changes: Vec<Change>) {
        let rows = Arc::make_mut(&mut self.0);
        for change in changes {
            let key = (change.table.id(), change.key);
            match change.value {
                Some(value) => rows.insert(key, value),
                None => rows.remove(&key),
            };
        }
    }

    /// Changes a row without the ledger's knowledge.
    pub fn alter(&mut self, table: Table, key: &[u8], alter: impl FnOnce(&mut Vec<u8>)) {
        let rows = Arc::make_mut(&mut self.0);
        alter(rows.get_mut(&(table.id(), key.to_vec())).unwrap());
    }

    pub fn digest(&self) -> Digest {
        query::state_digest(self).unwrap()
    }

    pub fn rows(&self, table: Table) -> usize {
        rows_between(&self.0, table, &[], None).count()
    }

    /// Returns the rows that `before` lacks, or has with another value.
    pub fn written_since(&self, before: &Self) -> Vec<(Table, &[u8], &[u8])> {
        let rows = self.0.iter();
        rows.filter(|(row_key, value)| before.0.get(row_key) != Some(value))
            .map(|((id, key), value)| (Table::from_id(*id).unwrap(), &key[..], &value[..]))
            .collect()
    }

    /// Returns the tables that differ from `before`.
    pub fn changed_since(&self, before: &Self) -> Vec<Table> {
        let mut changed = Table::ALL.to_vec();
        changed.retain(|table| {
            let [new, old] = [self, before].map(|it| rows_between(&it.0, *table, &[], None));
            new.ne(old)
        });
        changed
    }

    /// Returns all records as bytes, like a snapshot.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        for table in Table::ALL {
            self.scan(table, &[], None, ScanOrder::Ascending, &mut |key, value| {
                bytes.push(table.id());
                for part in [key, value] {
                    bytes.extend(u32::try_from(part.len()).unwrap().to_be_bytes());
                    bytes.extend(part);
                }
                ControlFlow::Continue(())
            })
            .unwrap();
        }
        bytes
    }

    /// Creates tables from the output of [`Tables::to_bytes`]. Each record is decoded and encoded again.
    pub fn from_bytes(mut bytes: &[u8]) -> Self {
        fn take<'a>(bytes: &mut &'a [u8]) -> &'a [u8] {
            let (len, rest) = bytes.split_first_chunk::<4>().unwrap();
            let (part, rest) = rest.split_at(u32::from_be_bytes(*len) as usize);
            *bytes = rest;
            part
        }
        let mut changes = Vec::new();
        while let Some((id, rest)) = bytes.split_first() {
            bytes = rest;
            let table = Table::from_id(*id).unwrap();
            let key = take(&mut bytes).to_vec();
            let value = take(&mut bytes);
            changes.push(recoded(table, key, value));
        }
        let mut tables = Self::default();
        tables.write(changes);
        tables
    }
}

/// Decodes a row and returns the change that stores it again.
fn recoded(table: Table, key: Vec<u8>, value: &[u8]) -> Change {
    fn of<R: Record>(key: Vec<u8>, value: &[u8]) -> Change {
        R::decode(value).unwrap().put_row(key)
    }
    match table {
        Table::Core => of::<CoreRecord>(key, value),
        Table::MeetingRules => of::<meetings::AdoptedRules>(key, value),
        Table::Meetings => of::<meetings::MeetingRecord>(key, value),
        Table::MeetingLog => of::<meetings::MeetingEntry>(key, value),
        Table::Attendance => of::<meetings::Attendee>(key, value),
        Table::MinutesTexts => of::<meetings::MinutesText>(key, value),
        Table::Agents => of::<AgentRecord>(key, value),
        Table::Proposals => of::<ProposalRecord>(key, value),
        Table::Electorates => of::<ElectorateRecord>(key, value),
        Table::Tallies => of::<Tally>(key, value),
        Table::Ballots => of::<BallotRecord>(key, value),
        Table::Closings => of::<ClosingRecord>(key, value),
        Table::Audit => of::<AuditEntry>(key, value),
        Table::Tokens => of::<TokenRecord>(key, value),
        Table::Requests => of::<RequestRecord>(key, value),
        Table::Evidence => of::<EvidenceRecord>(key, value),
        Table::Events => of::<EventRecord>(key, value),
        Table::Committees => of::<CommitteeRecord>(key, value),
        Table::PostQuantumKeys => of::<PostQuantumKeys>(key, value),
        Table::KeyLists => of::<KeyListRecord>(key, value),
        Table::Foundings => of::<FoundingRecord>(key, value),
        Table::Invitations => of::<InvitationsRecord>(key, value),
        Table::Tiers => of::<TiersRecord>(key, value),
        Table::TierWindows => of::<WindowRecord>(key, value),
        Table::Signers => of::<SignerRecord>(key, value),
        Table::SignersState => of::<SignersStateRecord>(key, value),
        Table::SignerSlots => of::<SlotRecord>(key, value),
        Table::InvalidShares => of::<InvalidShareRecord>(key, value),
        Table::Signings => of::<SigningRecord>(key, value),
        Table::Signatures => of::<SignatureRecord>(key, value),
        Table::Uncertified => of::<UncertifiedRecord>(key, value),
        Table::RetiredKeys => of::<RetiredKeyRecord>(key, value),
        Table::GuestKeys => of::<GuestKeyRecord>(key, value),
        Table::OrderSeqs => of::<OrderSeqRecord>(key, value),
        Table::Rounds => of::<RoundRecord>(key, value),
        Table::Omissions => of::<OmissionsRecord>(key, value),
        Table::Policies => of::<PolicyRecord>(key, value),
        Table::Categories => of::<CategoryRecord>(key, value),
        Table::Parameters => of::<SettingRecord<Scalar>>(key, value),
        Table::ReportWeights => of::<SettingRecord<aegis_ledger::ReportWeights>>(key, value),
        Table::Modules => of::<SettingRecord<bool>>(key, value),
        Table::Undo => of::<UndoRecord>(key, value),
        Table::Delegations => of::<DelegationRecord>(key, value),
        Table::Conduct => of::<ConductRecord>(key, value),
        Table::Judgements => of::<JudgementRecord>(key, value),
        Table::Appeals => of::<AppealRecord>(key, value),
        Table::AwaitedVerdicts => of::<aegis_ledger::AwaitedVerdict>(key, value),
        Table::Verdicts => of::<aegis_ledger::VerdictRecord>(key, value),
        Table::VerdictLogs => of::<aegis_ledger::VerdictLog>(key, value),
        Table::VerdictSubtrees => of::<aegis_ledger::VerdictSubtrees>(key, value),
        Table::UnsignedHeads => of::<aegis_ledger::UnsignedHead>(key, value),
        Table::SignedHeads => of::<aegis_ledger::SignedHead>(key, value),
        Table::ParameterValues => of::<aegis_ledger::ParameterRecord>(key, value),
        Table::ParameterVersions => of::<aegis_ledger::ParameterVersion>(key, value),
        Table::ParameterCounts => of::<aegis_ledger::ParameterCount>(key, value),
        Table::LastDecisions => of::<aegis_ledger::LastDecision>(key, value),
        Table::Changes => of::<aegis_ledger::ChangesRecord>(key, value),
        Table::Truths => of::<aegis_ledger::TruthRecord>(key, value),
        Table::Effectiveness => of::<EffectivenessRecord>(key, value),
        Table::Rulings => of::<RulingRecord>(key, value),
        Table::Answers => of::<AnswersRecord>(key, value),
        Table::Spaces => of::<SpaceRecord>(key, value),
        Table::ProposalSpaces => of::<ProposalSpace>(key, value),
        Table::EntrySpaces => of::<EntrySpace>(key, value),
        Table::AgentSummaries => of::<AgentSummary>(key, value),
        Table::Chores => of::<Chore>(key, value),
        Table::Deciders => of::<DecidersRecord>(key, value),
        Table::ProposalSettings => of::<ProposalSettings>(key, value),
        Table::Schedules => of::<ScheduleRecord>(key, value),
        Table::ApprovalRules => of::<ApprovalRuleRecord>(key, value),
        Table::Overrides => of::<OverrideRecord>(key, value),
        Table::Erasures => of::<ErasureRecord>(key, value),
        Table::Retention => of::<RetentionRecord>(key, value),
        Table::BallotRetention => of::<BallotRetentionRecord>(key, value),
        Table::DeletedBallots => of::<DeletedBallots>(key, value),
        Table::SpaceDeletions => of::<SpaceDeletion>(key, value),
        Table::Looks => of::<LookRecord>(key, value),
        Table::Logos => of::<LogoRecord>(key, value),
        Table::HostNames => of::<HostSpace>(key, value),
        Table::Learners => of::<aegis_ledger::LearnerRecord>(key, value),
        Table::CleanedNodes => of::<CleanedNodeRecord>(key, value),
        Table::JointKeys => of::<JointKeyRecord>(key, value),
        Table::KeyQueue => of::<KeyQueueRecord>(key, value),
        Table::KeyCertificates => of::<KeyCertificate>(key, value),
        Table::EncryptedSums => of::<EncryptedSum>(key, value),
        Table::PartialDecryptions => of::<PartialDecryptionsRecord>(key, value),
        Table::Departures => of::<DepartureRecord>(key, value),
        Table::IgnoredDelegations => of::<IgnoredDelegations>(key, value),
        Table::AuthorSignatures => of::<AuthorSignature>(key, value),
        Table::Documents
        | Table::Justifications
        | Table::Texts
        | Table::MovedReasons
        | Table::IndexProgress
        | Table::ProposalIndex
        | Table::SharedElectorates
        | Table::ElectorateParts
        | Table::PartUses
        | Table::Certificates
        | Table::Results
        | Table::FurtherAppellants
        | Table::Tree => Change { table, key, value: Some(value.to_vec()) },
        Table::Open
        | Table::MeetingKeys
        | Table::VotesByVoter
        | Table::SpaceIndex
        | Table::EventIndex
        | Table::RequestExpiry
        | Table::ClusterProposals
        | Table::Demands
        | Table::RevokedRequests
        | Table::RuledSpaces => {
            assert!(value.is_empty(), "{table:?}");
            Change { table, key, value: Some(Vec::new()) }
        }
    }
}

impl Archive for Tables {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        Ok(self.0.get(&(table.id(), key.to_vec())).cloned())
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        let rows = rows_between(&self.0, table, from, to).map(|((_, key), value)| (key.as_slice(), value.as_slice()));
        in_order(rows, order, visit);
        Ok(())
    }

    fn version(&self, group: RowGroup) -> Option<RowVersion> {
        let mut hasher = DefaultHasher::new();
        let rows = rows_between(&self.0, group.table, &[], None);
        rows.filter(|((_, key), _)| group.prefix.is_none() || RowGroup::of_key(group.table, key) == group)
            .for_each(|row| row.hash(&mut hasher));
        Some(RowVersion { generation: 0, write: hasher.finish() })
    }
}

/// Tables that count the rows that are read, and the searches for rows.
pub struct CountedTables {
    pub tables: Tables,
    pub reads: Arc<AtomicU64>,
}

impl Archive for CountedTables {
    fn version(&self, group: RowGroup) -> Option<RowVersion> {
        self.tables.version(group)
    }

    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        self.reads.fetch_add(1, Ordering::SeqCst);
        self.tables.get(table, key)
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        self.reads.fetch_add(1, Ordering::SeqCst);
        self.tables.scan(table, from, to, order, &mut |key, value| {
            self.reads.fetch_add(1, Ordering::SeqCst);
            visit(key, value)
        })
    }
}

/// The tables as the next entry of a batch sees them, before the batch is written.
pub struct BatchTables<'a> {
    tables: &'a Tables,
    changed: BTreeMap<RowKey, Change>,
}

impl<'a> BatchTables<'a> {
    pub const fn over(tables: &'a Tables) -> Self {
        Self { tables, changed: BTreeMap::new() }
    }

    pub fn add(&mut self, changes: Vec<Change>) {
        for change in changes {
            let row_key = (change.table.id(), change.key.clone());
            self.changed.insert(row_key, change);
        }
    }

    /// Returns the changes to write: the last one for each key.
    pub fn into_changes(self) -> Vec<Change> {
        self.changed.into_values().collect()
    }
}

impl Archive for BatchTables<'_> {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        match self.changed.get(&(table.id(), key.to_vec())) {
            Some(change) => Ok(change.value.clone()),
            None => self.tables.get(table, key),
        }
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        let mut rows: BTreeMap<&[u8], &[u8]> = rows_between(&self.tables.0, table, from, to)
            .map(|((_, key), value)| (key.as_slice(), value.as_slice()))
            .collect();
        for ((_, key), change) in rows_between(&self.changed, table, from, to) {
            match &change.value {
                Some(value) => rows.insert(key, value),
                None => rows.remove(key.as_slice()),
            };
        }
        in_order(rows.into_iter(), order, visit);
        Ok(())
    }
}

fn rows_between<'a, V>(
    rows: &'a BTreeMap<RowKey, V>,
    table: Table,
    from: &[u8],
    to: Option<&[u8]>,
) -> impl DoubleEndedIterator<Item = (&'a RowKey, &'a V)> {
    let start = (table.id(), from.to_vec());
    let end = match to {
        Some(to) => (table.id(), to.to_vec()),
        None => (table.id() + 1, Vec::new()),
    };
    // An empty range is allowed, as it is on disk. `BTreeMap::range` would panic.
    let end = end.max(start.clone());
    rows.range((Bound::Included(start), Bound::Excluded(end)))
}

fn in_order<'a>(mut rows: impl DoubleEndedIterator<Item = (&'a [u8], &'a [u8])>, order: ScanOrder, visit: Visitor<'_>) {
    let mut visit = |(key, value): (&[u8], &[u8])| visit(key, value);
    let _ = match order {
        ScanOrder::Ascending => rows.try_for_each(&mut visit),
        ScanOrder::Descending => rows.rev().try_for_each(&mut visit),
    };
}
