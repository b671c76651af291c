//! The interface between the ledger and the disk.
//!
//! The ledger never writes. [`Ledger::apply`](crate::Ledger::apply) reads history through an [`Archive`] and returns
//! [`Change`]s. The caller writes them in one atomic batch, together with the applied log index. The archive of the
//! next `apply` must already contain these changes, even if they are not on disk yet.

use std::ops::ControlFlow;

use crate::types::codec::CodecError;

/// A table. The discriminant is part of the disk and snapshot formats, and is the table's index in [`Table::ALL`]. New
/// tables are appended; numbers are never changed or reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Table {
    /// The counters, the ledger time and the hash of the last audit entry: one record.
    Core = 0,
    /// Agents by id.
    Agents = 1,
    /// Proposals by number.
    Proposals = 2,
    /// The numbers of proposals that are not closed yet; values are empty.
    Open = 3,
    /// The exact bytes of documents, by proposal number.
    Documents = 4,
    /// Electorates by proposal number and, from level 2 on, by part.
    Electorates = 5,
    /// Intermediate results of open proposals, by proposal number.
    Tallies = 6,
    /// Ballots by proposal number and ballot number.
    Ballots = 7,
    /// The ids of ballots, by voter.
    VotesByVoter = 8,
    /// Closings by ordinal.
    Closings = 9,
    /// Audit entries by sequence number.
    Audit = 10,
    /// Bearer tokens by id.
    Tokens = 11,
    /// Answers to requests with an idempotency key, by principal and key.
    Requests = 12,
    /// When requests with an idempotency key expire.
    RequestExpiry = 13,
    /// Evidence of misbehaviour by agent, proposal, round and kind.
    Evidence = 14,
    /// Events by log index and number.
    Events = 15,
    /// The texts of justifications by digest, up to level 3.
    Justifications = 16,
    /// Committees by epoch, except the first, which the genesis document names.
    Committees = 17,
    /// The exact bytes of certificates, by the closing's number.
    Certificates = 18,
    /// Closings without a certificate, by number.
    Uncertified = 19,
    /// Roots of complete subtrees of the tree over the audit entries, by level and position.
    Tree = 20,
    /// Former keys of agents, by thumbprint.
    RetiredKeys = 21,
    /// The `seq` of the last command that each key has signed, by thumbprint.
    OrderSeqs = 22,
    /// Closed rounds of voting, by proposal number and round.
    Rounds = 23,
    /// The omitted ballots because of which a closing was contested, by the closing's number.
    Omissions = 24,
    /// Versions of policies, by name and version.
    Policies = 25,
    /// The policies that categories use, by category.
    Categories = 26,
    /// Parameters set by decisions, by name.
    Parameters = 27,
    /// Modules enabled or disabled by decisions, by name.
    Modules = 28,
    /// How to undo the changes that decisions have made, by proposal number.
    Undo = 29,
    /// Full results of closings with options, by the closing's number: canonical JSON.
    Results = 30,
    /// Delegations by agent number and scope.
    Delegations = 31,
    /// Reputation scores and voting habits, by agent number.
    Conduct = 32,
    /// Administrators' judgements on whether an agent misbehaved, by proposal number and agent.
    Judgements = 33,
    /// Appeals by proposal number.
    Appeals = 34,
    /// Reports on the results of decisions, by proposal number.
    Effectiveness = 35,
    /// Arbiters' rulings, by the number of the closing that they caused.
    Rulings = 36,
    /// The answers of the voters in a proposal's last round, by proposal number and, from level 2 on, by part.
    Answers = 37,
    /// Spaces by id.
    Spaces = 38,
    /// The spaces of proposals, by proposal number. Proposals of the space `default` have no record.
    ProposalSpaces = 39,
    /// The spaces that audit entries concern, by sequence number. Most entries have no record.
    EntrySpaces = 40,
    /// Summaries of agents, which contain everything that the rules need, by id.
    AgentSummaries = 41,
    /// Unfinished updates of voters' conduct after closings, by number.
    Chores = 42,
    /// The settings of proposals, by proposal number. Most have none.
    ProposalSettings = 43,
    /// The cluster's deciders: one record.
    Deciders = 44,
    /// Rules for approvals, by space, name and version.
    ApprovalRules = 45,
    /// Emergency overrides of approvals, by the time of their signature and the digest of their statement.
    Overrides = 46,
    /// The numbers of proposals on which only the cluster's deciders vote; values are empty.
    ClusterProposals = 47,
    /// What the ledger did automatically with scheduled and recurring proposals, by proposal number.
    Schedules = 48,
    /// Keys of deleted guests that have voted, by thumbprint.
    GuestKeys = 49,
    /// The texts of reasons by proposal and ballot number, from level 4 on.
    Texts = 50,
    /// Orders to erase texts, by number.
    Erasures = 51,
    /// Rules that erase texts automatically, by space and category.
    Retention = 52,
    /// How far reasons were moved from [`Self::Justifications`] to [`Self::Texts`]: one record.
    MovedReasons = 53,
    /// Nodes that have removed erased texts from their files, by node number.
    CleanedNodes = 54,
    /// The committee's joint keys that are being made, ready or in use, by number.
    JointKeys = 55,
    /// The number of the last joint key, and the secret votes that wait for one: one record.
    KeyQueue = 56,
    /// The certificates of the joint keys of secret votes, by proposal number and round.
    KeyCertificates = 57,
    /// The sums of the encrypted ballots of secret votes, by proposal number.
    EncryptedSums = 58,
    /// The partial decryptions of secret votes, by the number of the closing that sealed the round.
    PartialDecryptions = 59,
    /// The spaces that accept only approvals under a rule; values are empty.
    RuledSpaces = 60,
    /// The administrators' statements with which committees were founded, by epoch.
    Foundings = 61,
    /// The looks of spaces by id, and the look of the cluster under the empty key.
    Looks = 62,
    /// The files of logos, by id.
    Logos = 63,
    /// The spaces to which host names lead, by host name.
    HostNames = 64,
    /// The invitations of agents, by id.
    Invitations = 65,
    /// The sets of tiers, by space.
    Tiers = 66,
    /// The amounts that the windows of tiers add up, by space, set and author.
    TierWindows = 67,
    /// Signers by space and name.
    Signers = 68,
    /// The state that all signers share: one record.
    SignersState = 69,
    /// The requests that have claimed slots of signers, by signer and slot.
    SignerSlots = 70,
    /// Unfinished threshold signatures, by proposal number.
    Signings = 71,
    /// Threshold signatures by proposal number.
    Signatures = 72,
    /// The quantum-safe keys that seats have announced: one record.
    PostQuantumKeys = 73,
    /// The signed lists of quantum-safe keys, by epoch and number of keys.
    KeyLists = 74,
}

impl Table {
    /// All tables, in the order of snapshots.
    pub const ALL: [Self; 75] = [
        Self::Core,
        Self::Agents,
        Self::Proposals,
        Self::Open,
        Self::Documents,
        Self::Electorates,
        Self::Tallies,
        Self::Ballots,
        Self::VotesByVoter,
        Self::Closings,
        Self::Audit,
        Self::Tokens,
        Self::Requests,
        Self::RequestExpiry,
        Self::Evidence,
        Self::Events,
        Self::Justifications,
        Self::Committees,
        Self::Certificates,
        Self::Uncertified,
        Self::Tree,
        Self::RetiredKeys,
        Self::OrderSeqs,
        Self::Rounds,
        Self::Omissions,
        Self::Policies,
        Self::Categories,
        Self::Parameters,
        Self::Modules,
        Self::Undo,
        Self::Results,
        Self::Delegations,
        Self::Conduct,
        Self::Judgements,
        Self::Appeals,
        Self::Effectiveness,
        Self::Rulings,
        Self::Answers,
        Self::Spaces,
        Self::ProposalSpaces,
        Self::EntrySpaces,
        Self::AgentSummaries,
        Self::Chores,
        Self::ProposalSettings,
        Self::Deciders,
        Self::ApprovalRules,
        Self::Overrides,
        Self::ClusterProposals,
        Self::Schedules,
        Self::GuestKeys,
        Self::Texts,
        Self::Erasures,
        Self::Retention,
        Self::MovedReasons,
        Self::CleanedNodes,
        Self::JointKeys,
        Self::KeyQueue,
        Self::KeyCertificates,
        Self::EncryptedSums,
        Self::PartialDecryptions,
        Self::RuledSpaces,
        Self::Foundings,
        Self::Looks,
        Self::Logos,
        Self::HostNames,
        Self::Invitations,
        Self::Tiers,
        Self::TierWindows,
        Self::Signers,
        Self::SignersState,
        Self::SignerSlots,
        Self::Signings,
        Self::Signatures,
        Self::PostQuantumKeys,
        Self::KeyLists,
    ];

    /// Returns true if all released versions know the table. A snapshot contains newer tables only if they have
    /// records, so older nodes can load snapshots without such records.
    #[must_use]
    pub const fn is_in_all_versions(self) -> bool {
        self.id() <= Self::Answers.id()
    }

    /// The byte that identifies the table on disk.
    #[must_use]
    pub const fn id(self) -> u8 {
        self as u8
    }

    /// The name in metrics and other output.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Core => "core",
            Self::Agents => "agents",
            Self::Proposals => "proposals",
            Self::Open => "open_proposals",
            Self::Documents => "documents",
            Self::Electorates => "electorates",
            Self::Tallies => "tallies",
            Self::Ballots => "ballots",
            Self::VotesByVoter => "ballots_by_voter",
            Self::Closings => "closings",
            Self::Audit => "audit_entries",
            Self::Tokens => "tokens",
            Self::Requests => "requests",
            Self::RequestExpiry => "request_expiry",
            Self::Evidence => "evidence",
            Self::Events => "events",
            Self::Justifications => "justifications",
            Self::Committees => "committees",
            Self::Certificates => "certificates",
            Self::Uncertified => "uncertified_closings",
            Self::Tree => "audit_subtrees",
            Self::RetiredKeys => "retired_keys",
            Self::OrderSeqs => "order_seqs",
            Self::Rounds => "rounds",
            Self::Omissions => "omitted_ballots",
            Self::Policies => "policies",
            Self::Categories => "categories",
            Self::Parameters => "parameters",
            Self::Modules => "modules",
            Self::Undo => "undo",
            Self::Results => "results",
            Self::Delegations => "delegations",
            Self::Conduct => "conduct",
            Self::Judgements => "judgements",
            Self::Appeals => "appeals",
            Self::Effectiveness => "effectiveness",
            Self::Rulings => "rulings",
            Self::Answers => "answers",
            Self::Spaces => "spaces",
            Self::ProposalSpaces => "spaces_of_proposals",
            Self::EntrySpaces => "spaces_of_audit_entries",
            Self::AgentSummaries => "agent_summaries",
            Self::Chores => "chores",
            Self::ProposalSettings => "settings_of_proposals",
            Self::Deciders => "deciders",
            Self::ApprovalRules => "approval_rules",
            Self::Overrides => "overrides",
            Self::ClusterProposals => "cluster_proposals",
            Self::Schedules => "schedules",
            Self::GuestKeys => "keys_of_guests",
            Self::Texts => "texts",
            Self::Erasures => "erasures",
            Self::Retention => "retention_rules",
            Self::MovedReasons => "moved_reasons",
            Self::CleanedNodes => "cleaned_nodes",
            Self::JointKeys => "joint_keys",
            Self::KeyQueue => "queue_for_joint_keys",
            Self::KeyCertificates => "certificates_of_joint_keys",
            Self::EncryptedSums => "encrypted_sums",
            Self::PartialDecryptions => "partial_decryptions",
            Self::RuledSpaces => "spaces_that_require_rules",
            Self::Foundings => "foundings",
            Self::Looks => "looks",
            Self::Logos => "logos",
            Self::HostNames => "host_names",
            Self::Invitations => "invitations",
            Self::Tiers => "tiers",
            Self::TierWindows => "windows_of_tiers",
            Self::Signers => "signers",
            Self::SignersState => "state_of_signers",
            Self::SignerSlots => "slots_of_signers",
            Self::Signings => "unfinished_signatures",
            Self::Signatures => "threshold_signatures",
            Self::PostQuantumKeys => "post_quantum_keys",
            Self::KeyLists => "key_lists",
        }
    }

    #[must_use]
    pub fn from_id(id: u8) -> Option<Self> {
        Self::ALL.into_iter().find(|table| table.id() == id)
    }
}

/// A write that the caller of the ledger must make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub table: Table,
    /// The key. Tables are sorted by its bytes.
    pub key: Vec<u8>,
    /// The encoded record, or `None` to delete the key.
    pub value: Option<Vec<u8>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScanOrder {
    Ascending,
    Descending,
}

/// The archive could not be read, because of a disk failure or a record that cannot be decoded. The command that is
/// being applied is not the cause, so the node must stop instead of refusing the command.
#[derive(Debug, thiserror::Error)]
#[error("cannot read the archive: {reason}")]
pub struct ArchiveError {
    /// The error of the storage engine or decoder.
    pub reason: String,
}

impl From<CodecError> for ArchiveError {
    fn from(error: CodecError) -> Self {
        Self {
            reason: error.to_string(),
        }
    }
}

/// Called with the key and value of each row of a scan. Returns whether to continue.
pub type Visitor<'a> = &'a mut (dyn FnMut(&[u8], &[u8]) -> ControlFlow<()> + 'a);

/// A consistent, read-only view of the tables.
pub trait Archive: Send + Sync {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError>;

    /// Visits the keys in `[from, to)` in the given order, until the visitor breaks. `None` for `to` means the end of
    /// the table.
    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError>;
}
