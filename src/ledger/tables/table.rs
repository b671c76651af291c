//! The list of tables. Each row states the table's [duties](crate::duties).

use crate::tables::Answers;
use crate::tables::duties::{LaterRows, Person, Texts};
use crate::types::Level;

macro_rules! tables {
    ($(
        #[doc = $about:literal]
        $table:ident = $id:literal, $name:literal, $level:ident,
        texts: $texts:ident $(($of_texts:expr))?,
        answers: $answers:ident $(($of_answers:expr))?,
        person: $person:ident $(($of_person:expr))?,
        restore: $restore:ident $(($of_restore:expr))?;
    )+) => {
        /// A table. The discriminant is part of the disk and snapshot formats, and is the table's index in
        /// [`Table::ALL`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(u8)]
        pub enum Table {
            $(#[doc = $about] $table = $id,)+
        }

        impl Table {
            /// All tables, in the order of snapshots.
            pub const ALL: [Self; [$($id),+].len()] = [$(Self::$table),+];

            /// The name in metrics and other output.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$table => $name,)+ }
            }

            /// The first level at which the table has rows.
            pub const fn level(self) -> Level {
                match self { $(Self::$table => Level::$level,)+ }
            }

            pub const fn texts(self) -> Texts {
                match self { $(Self::$table => Texts::$texts $(($of_texts))?,)+ }
            }

            pub const fn answers(self) -> Answers {
                match self { $(Self::$table => Answers::$answers $(($of_answers))?,)+ }
            }

            pub const fn person(self) -> Person {
                match self { $(Self::$table => Person::$person $(($of_person))?,)+ }
            }

            pub const fn restore(self) -> LaterRows {
                match self { $(Self::$table => LaterRows::$restore $(($of_restore))?,)+ }
            }
        }
    };
}

// Append new tables, and never change or reuse a number.
tables! {
    /// The counters, the ledger time and the hash of the last audit entry: one record.
    Core = 0, "core", One, texts: None, answers: Shown("only digests that cover signatures"), person: None, restore: Compared;
    /// Agents by id.
    Agents = 1, "agents", One, texts: Kept("a name can be changed"), answers: None, person: Exported("agent"),
        restore: ComparedAndCounted("agents");
    /// Proposals by number.
    Proposals = 2, "proposals", One,
        texts: ErasedExcept("the values that a change of parameters sets"), answers: OfProposal, person: Exported("proposal"),
        restore: Counted("proposals");
    /// The numbers of proposals that are not closed yet; values are empty.
    Open = 3, "open_proposals", One, texts: None, answers: None, person: None, restore: Implied;
    /// The exact bytes of documents, by proposal number.
    Documents = 4, "documents", One, texts: Erased, answers: None, person: Exported("proposal"), restore: Implied;
    /// Electorates that are not shared, by proposal number and, from level 2 on, by part.
    Electorates = 5, "electorates", One, texts: None, answers: None, person: Omitted("a rule of the group"), restore: Implied;
    /// Intermediate results of open proposals, by proposal number.
    Tallies = 6, "tallies", One, texts: None, answers: OfProposal, person: Omitted("repeats other tables"), restore: Implied;
    /// Ballots by proposal number and ballot number.
    Ballots = 7, "ballots", One, texts: None, answers: OfProposal, person: Exported("vote"), restore: Counted("ballots");
    /// The ids of ballots, by voter.
    VotesByVoter = 8, "ballots_by_voter", One, texts: None, answers: None, person: Exported("vote"), restore: Implied;
    /// Closings by ordinal.
    Closings = 9, "closings", One, texts: None, answers: OfClosing, person: None, restore: Counted("decisions");
    /// Audit entries by sequence number.
    Audit = 10, "audit_entries", One,
        texts: None, answers: Shown("only digests that cover signatures"), person: Exported("audit_entry"),
        restore: Counted("audit entries");
    /// Bearer tokens by id.
    Tokens = 11, "tokens", One, texts: None, answers: None, person: Exported("token"), restore: ComparedAndCounted("tokens");
    /// Answers to requests with an idempotency key, by principal and key.
    Requests = 12, "requests", One,
        texts: Kept("a refusal can quote a wrong value"), answers: Shown("only the sender gets an answer again"),
        person: Omitted("a later request deletes an expired row"), restore: Implied;
    /// When requests with an idempotency key expire.
    RequestExpiry = 13, "request_expiry", One, texts: None, answers: None, person: Omitted("a later request deletes an expired row"),
        restore: Implied;
    /// Evidence of misbehaviour by agent, proposal, round and kind.
    Evidence = 14, "evidence", One, texts: None, answers: OfProposal, person: Exported("evidence"),
        restore: Counted("pieces of evidence");
    /// Events by log index and number.
    Events = 15, "events", One, texts: Erased, answers: None, person: Omitted("repeats other tables"), restore: Implied;
    /// The texts of justifications by digest, up to level 3.
    Justifications = 16, "justifications", One,
        texts: Erased, answers: Shown("found only with a digest from a ballot"), person: Exported("vote"), restore: Implied;
    /// Committees by epoch, except the first, which the genesis document names.
    Committees = 17, "committees", One, texts: None, answers: None, person: None, restore: Compared;
    /// The exact bytes of certificates, by the closing's number.
    Certificates = 18, "certificates", One, texts: None, answers: OfClosing, person: None, restore: Counted("certificates");
    /// Closings without a certificate, by number.
    Uncertified = 19, "uncertified_closings", One, texts: None, answers: OfClosing, person: None, restore: Implied;
    /// Roots of complete subtrees of the tree over the audit entries, by level and position.
    Tree = 20, "audit_subtrees", One, texts: None, answers: Shown("only digests that cover signatures"), person: None,
        restore: Implied;
    /// Former keys of agents, by thumbprint.
    RetiredKeys = 21, "retired_keys", One, texts: None, answers: None, person: Exported("agent"), restore: Implied;
    /// The `seq` of the last command that each key has signed, by thumbprint.
    OrderSeqs = 22, "order_seqs", One, texts: None, answers: None, person: Omitted("repeats other tables"), restore: Compared;
    /// Closed rounds of voting, by proposal number and round.
    Rounds = 23, "rounds", One, texts: None, answers: OfProposal, person: None, restore: Implied;
    /// The omitted ballots because of which a closing was contested, by the closing's number.
    Omissions = 24, "omitted_ballots", One, texts: None, answers: OfClosing, person: Omitted("repeats other tables"),
        restore: Implied;
    /// Versions of policies, by name and version.
    Policies = 25, "policies", One,
        texts: Kept("verifiers need the rules"), answers: None, person: Omitted("a rule of the group"), restore: Compared;
    /// The policies that categories use, by category.
    Categories = 26, "categories", One, texts: None, answers: None, person: None, restore: Compared;
    /// Parameters set by decisions, by name, up to level 9.
    Parameters = 27, "parameters", One, texts: Kept("a value is in force"), answers: None, person: None, restore: Compared;
    /// Modules enabled or disabled by decisions, by name.
    Modules = 28, "modules", One, texts: None, answers: None, person: None, restore: Compared;
    /// How to undo the changes that decisions have made, by proposal number.
    Undo = 29, "undo", One,
        texts: Kept("a rollback needs the earlier values"), answers: None, person: Omitted("a rule of the group"),
        restore: Implied;
    /// Full results of closings with options or with a tally version of their own, by the closing's number: canonical JSON.
    Results = 30, "results", One, texts: None, answers: OfClosing, person: None, restore: Implied;
    /// Delegations by agent number and scope.
    Delegations = 31, "delegations", One, texts: None, answers: None, person: Exported("delegation"),
        restore: ComparedAndCounted("delegations");
    /// Reputation scores and voting habits, by agent number.
    Conduct = 32, "conduct", One,
        texts: None, answers: Shown("written after voting has ended"), person: Exported("agent"), restore: Implied;
    /// Administrators' judgements on whether an agent misbehaved, by proposal number and agent.
    Judgements = 33, "judgements", One, texts: None, answers: None, person: Omitted("only a figure on detection uses it"),
        restore: Named("agents were judged: aegis analysis judge --help");
    /// Appeals by proposal number.
    Appeals = 34, "appeals", One, texts: Erased, answers: None, person: Exported("appeal"),
        restore: Named("appeals were made or decided; their decisions are carried out unless they are repeated: aegis proposal appeal create --help");
    /// Reports on the results of decisions, by proposal number.
    Effectiveness = 35, "effectiveness", One, texts: Erased, answers: None, person: Exported("report"),
        restore: Counted("reports");
    /// Arbiters' rulings, by the number of the closing that they caused.
    Rulings = 36, "rulings", One, texts: Erased, answers: OfClosing, person: Omitted("in the bundle of the decision"),
        restore: Counted("rulings");
    /// The answers of the voters in a proposal's last round, by proposal number and, from level 2 on, by part.
    Answers = 37, "answers", One, texts: None, answers: OfProposal, person: Omitted("repeats other tables"), restore: Implied;
    /// Spaces by id.
    Spaces = 38, "spaces", Two, texts: None, answers: None, person: None, restore: ComparedAndCounted("spaces");
    /// The spaces of proposals, by proposal number. Proposals of the space `default` have no record.
    ProposalSpaces = 39, "spaces_of_proposals", Two, texts: None, answers: None, person: None, restore: Implied;
    /// The spaces that audit entries concern, by sequence number. Most entries have no record.
    EntrySpaces = 40, "spaces_of_audit_entries", Two, texts: None, answers: None, person: None, restore: Implied;
    /// Summaries of agents, which contain everything that the rules need, by id.
    AgentSummaries = 41, "agent_summaries", Two, texts: None, answers: None, person: Exported("agent"), restore: Implied;
    /// Unfinished updates of voters' conduct after closings, by number.
    Chores = 42, "chores", Two,
        texts: None, answers: Shown("written after voting has ended"), person: Omitted("repeats other tables"),
        restore: Implied;
    /// The settings of proposals, by proposal number. Most have none.
    ProposalSettings = 43, "settings_of_proposals", Three,
        texts: None, answers: None, person: Omitted("a rule of the group"), restore: Implied;
    /// The cluster's deciders: one record.
    Deciders = 44, "deciders", Three, texts: None, answers: None, person: Omitted("a rule of the group"), restore: Compared;
    /// Rules for approvals, by space, name and version.
    ApprovalRules = 45, "approval_rules", Three, texts: None, answers: None, person: Omitted("a rule of the group"),
        restore: Compared;
    /// Emergency overrides of approvals, by the time of their signature and the digest of their statement.
    Overrides = 46, "overrides", Three, texts: Erased, answers: None, person: Exported("override"),
        restore: Named("emergency overrides were recorded: aegis approval send-override --help");
    /// The numbers of proposals on which only the cluster's deciders vote; values are empty.
    ClusterProposals = 47, "cluster_proposals", Three, texts: None, answers: None, person: None, restore: Implied;
    /// What the ledger did automatically with scheduled and recurring proposals, by proposal number.
    Schedules = 48, "schedules", Three, texts: None, answers: None, person: None, restore: Implied;
    /// Keys of deleted guests that have voted, by thumbprint.
    GuestKeys = 49, "keys_of_guests", Three, texts: None, answers: None, person: Omitted("the guest was deleted"),
        restore: Implied;
    /// The texts of reasons by proposal and ballot number, from level 4 on.
    Texts = 50, "texts", Four, texts: Erased, answers: OfProposal, person: Exported("vote"), restore: Implied;
    /// Orders to erase texts, by number.
    Erasures = 51, "erasures", Four, texts: None, answers: None, person: Exported("erasure"), restore: Compared;
    /// Rules that erase texts automatically, by space and category.
    Retention = 52, "retention_rules", Four, texts: None, answers: None, person: Omitted("a rule of the group"),
        restore: Compared;
    /// How far reasons were moved from [`Self::Justifications`] to [`Self::Texts`]: one record.
    MovedReasons = 53, "moved_reasons", Four, texts: None, answers: Shown("no route reads it"), person: None, restore: Implied;
    /// Nodes that have removed erased texts from their files, by node number.
    CleanedNodes = 54, "cleaned_nodes", Four, texts: None, answers: None, person: None, restore: Implied;
    /// The committee's joint keys that are being made, ready or in use, by number.
    JointKeys = 55, "joint_keys", Five, texts: None, answers: None, person: None, restore: Implied;
    /// The number of the last joint key, and the secret votes that wait for one: one record.
    KeyQueue = 56, "queue_for_joint_keys", Five, texts: None, answers: None, person: None, restore: Implied;
    /// The certificates of the joint keys of secret votes, by proposal number and round.
    KeyCertificates = 57, "certificates_of_joint_keys", Five, texts: None, answers: None, person: None, restore: Implied;
    /// The sums of the encrypted ballots of secret votes, by proposal number.
    EncryptedSums = 58, "encrypted_sums", Five, texts: None, answers: Shown("encrypted"), person: None, restore: Implied;
    /// The partial decryptions of secret votes, by the number of the closing that sealed the round.
    PartialDecryptions = 59, "partial_decryptions", Five, texts: None, answers: OfClosing, person: None, restore: Implied;
    /// The spaces that accept only approvals under a rule; values are empty.
    RuledSpaces = 60, "spaces_that_require_rules", Six, texts: None, answers: None, person: None, restore: Compared;
    /// The administrators' statements with which committees were founded, by epoch.
    Foundings = 61, "foundings", Six, texts: None, answers: None, person: None,
        restore: Named("administrators have appointed a committee; do it again: aegis committee found --help");
    /// The looks of spaces by id, and the look of the cluster under the empty key.
    Looks = 62, "looks", Six, texts: Kept("a look can be changed"), answers: None, person: None,
        restore: Named("the looks of pages were changed: aegis space look --help");
    /// The files of logos, by id.
    Logos = 63, "logos", Six, texts: Kept("a logo can be replaced"), answers: None, person: None, restore: Implied;
    /// The spaces to which host names lead, by host name.
    HostNames = 64, "host_names", Six, texts: None, answers: None, person: None,
        restore: Named("host names were changed: aegis space look --help");
    /// The invitations of agents, by id.
    Invitations = 65, "invitations", Six, texts: None, answers: None, person: Exported("invitation"), restore: Compared;
    /// The sets of tiers, by space.
    Tiers = 66, "tiers", Six, texts: None, answers: None, person: Omitted("a rule of the group"), restore: Compared;
    /// The amounts that the windows of tiers add up, by space, set and author.
    TierWindows = 67, "windows_of_tiers", Six, texts: None, answers: None, person: Omitted("repeats other tables"),
        restore: Named("amounts were added up for tiers; their authors can ask for them again without reaching a higher tier");
    /// Signers by space and name.
    Signers = 68, "signers", Six, texts: None, answers: None, person: Omitted("a rule of the group"), restore: Compared;
    /// The state that all signers share: one record.
    SignersState = 69, "state_of_signers", Six, texts: None, answers: None, person: None, restore: Implied;
    /// The requests that have claimed slots of signers, by signer and slot.
    SignerSlots = 70, "slots_of_signers", Six, texts: None, answers: None, person: None,
        restore: Named("signers have used nonces of a Safe, and can sign other transactions with the same nonces");
    /// Unfinished threshold signatures, by proposal number.
    Signings = 71, "unfinished_signatures", Six, texts: None, answers: None, person: None, restore: Implied;
    /// Threshold signatures by proposal number.
    Signatures = 72, "threshold_signatures", Six, texts: None, answers: None, person: None, restore: Counted("signatures");
    /// The quantum-safe keys that seats have announced: one record.
    PostQuantumKeys = 73, "post_quantum_keys", Six, texts: None, answers: None, person: None,
        restore: Named("quantum-safe checkpoints were started or got new keys: aegis committee keys --post-quantum");
    /// The signed lists of quantum-safe keys, by epoch and number of keys.
    KeyLists = 74, "key_lists", Six, texts: None, answers: None, person: None, restore: Implied;
    /// The electors who have lost the right to vote before they voted, by proposal number, round and id.
    Departures = 75, "departures", Seven, texts: None, answers: None, person: Omitted("repeats other tables"), restore: Implied;
    /// The number of delegations that a secret vote ignores, by proposal number.
    IgnoredDelegations = 76, "ignored_delegations", Seven, texts: None, answers: None, person: None, restore: Implied;
    /// The statements with which authors have signed their proposals, by proposal number.
    AuthorSignatures = 77, "signatures_of_authors", Seven,
        texts: None, answers: None, person: Omitted("repeats the author of a proposal"), restore: Implied;
    /// The demands for signed requests and for open votes, by space, demand and name; values are empty.
    Demands = 78, "demands", Seven, texts: None, answers: None, person: None, restore: Compared;
    /// The numbers of proposals whose requests to signers were revoked; values are empty.
    RevokedRequests = 79, "revoked_requests", Seven, texts: None, answers: None, person: None, restore: Compared;
    /// The first invalid share of a threshold signature that a seat has signed, by the thumbprint of its key.
    InvalidShares = 80, "invalid_shares", Seven, texts: None, answers: None, person: None,
        restore: Named("a seat has signed an invalid share of a threshold signature; give it a new key");
    /// The keys of the rows that belong to each space, by space, table and key; values are empty.
    SpaceIndex = 81, "index_by_space", Seven,
        texts: None, answers: Shown("only leads to other rows"), person: Omitted("repeats other tables"), restore: Implied;
    /// The progress of adding older rows to the indexes: a record for each level that has brought some.
    IndexProgress = 82, "progress_of_index", Seven, texts: None, answers: None, person: Omitted("repeats other tables"),
        restore: Implied;
    /// The digests of the parts of large electorates, by proposal number.
    SharedElectorates = 83, "shared_electorates", Seven, texts: None, answers: None, person: None, restore: Implied;
    /// The parts of large electorates, by space and digest.
    ElectorateParts = 84, "parts_of_electorates", Seven, texts: None, answers: None, person: Omitted("a rule of the group"),
        restore: Implied;
    /// The reference count of each part of an electorate, by space and digest.
    PartUses = 85, "uses_of_parts", Seven, texts: None, answers: None, person: None, restore: Implied;
    /// The rules that delete old ballots, with the last recorded export, by space.
    BallotRetention = 86, "retention_of_ballots", Seven, texts: None, answers: None, person: Omitted("a rule of the group"),
        restore: Compared;
    /// The decisions whose ballots were deleted, by proposal number.
    DeletedBallots = 87, "deleted_ballots", Seven, texts: None, answers: None, person: None, restore: Implied;
    /// The numbers of the orders to delete spaces, by space. Withdrawn orders have no row.
    SpaceDeletions = 88, "deletions_of_spaces", Seven, texts: None, answers: None, person: None, restore: Implied;
    /// The rules for meetings, by space.
    MeetingRules = 89, "rules_for_meetings", Seven, texts: None, answers: None, person: None,
        restore: Named("members have adopted rules for meetings; the earlier ones apply until they vote again");
    /// Meetings by space, start and id.
    Meetings = 90, "meetings", Seven,
        texts: Kept("verifiers need the notice"), answers: None, person: Omitted("in the minutes of the meeting"),
        restore: Counted("meetings");
    /// The keys in [`Self::Meetings`], by the meeting's id.
    MeetingKeys = 91, "keys_of_meetings", Seven, texts: None, answers: None, person: None, restore: Implied;
    /// The logs of meetings, by the meeting's key and the entry's number.
    MeetingLog = 92, "logs_of_meetings", Seven,
        texts: Kept("verifiers need the notice"), answers: None, person: Omitted("in the minutes of the meeting"),
        restore: Counted("entries in the logs of meetings");
    /// Attendance and proxies, by the meeting's key and member.
    Attendance = 93, "attendance", Seven, texts: None, answers: None, person: Omitted("in the minutes of the meeting"),
        restore: Implied;
    /// Notes, reasons for cancellations and the salts of names, by member, meeting and subject.
    MinutesTexts = 94, "texts_of_minutes", Seven, texts: Erased, answers: None, person: Omitted("in the minutes of the meeting"),
        restore: Implied;
    /// The roles of nodes without a vote, by their numbers.
    Learners = 95, "roles_of_learners", Eight, texts: None, answers: None, person: None, restore: Implied;
    /// The weights of the figures in oracles' reports, if a decision has set them: one record.
    ReportWeights = 96, "weights_of_reports", Eight, texts: None, answers: None, person: None, restore: Compared;
    /// The electors who have joined an appeal after the first 100, by proposal number and id, with the number of earlier dismissals.
    FurtherAppellants = 97, "further_appellants", Nine, texts: None, answers: None, person: Omitted("repeats other tables"),
        restore: Named("electors have joined appeals, and can join them again: aegis proposal appeal create --help");
    /// The right answers to proposals, by proposal number.
    Truths = 98, "truths", Nine, texts: None, answers: None, person: Omitted("repeats other tables"),
        restore: Named("the truth about decisions was given or corrected: aegis proposal confirm-outcome --help");
    /// The proposals that have opened and have no verdict yet, by number.
    AwaitedVerdicts = 99, "awaited_verdicts", Ten, texts: None, answers: None, person: None, restore: Implied;
    /// The texts of verdicts, by proposal number.
    Verdicts = 100, "verdicts", Ten, texts: None, answers: Shown("written after voting has ended, and without a count if it was cancelled"),
        person: None, restore: Counted("verdicts");
    /// The trees over the verdicts, by space.
    VerdictLogs = 101, "logs_of_verdicts", Ten, texts: None, answers: Shown("only digests of verdicts"), person: None, restore: Implied;
    /// The roots of the complete subtrees of these trees, by space and the number of their last verdict.
    VerdictSubtrees = 102, "subtrees_of_verdicts", Ten, texts: None, answers: Shown("only digests of verdicts"), person: None,
        restore: Implied;
    /// The heads of these trees that the seats are signing, by space.
    UnsignedHeads = 103, "unsigned_heads", Ten, texts: None, answers: Shown("only digests of verdicts"), person: None, restore: Implied;
    /// The signatures of a quorum for heads of these trees, by space and size.
    SignedHeads = 104, "signed_heads", Ten, texts: None, answers: Shown("only signatures"), person: None, restore: Implied;
    /// The newest versions of parameters, by space and name.
    ParameterValues = 105, "values_of_parameters", Ten, texts: Kept("a value is in force"), answers: None, person: None, restore: Compared;
    /// All versions of parameters, by space, name and version.
    ParameterVersions = 106, "versions_of_parameters", Ten, texts: Kept("a rollback can bring a value back"), answers: None, person: None,
        restore: Implied;
    /// The numbers of parameters, by space.
    ParameterCounts = 107, "numbers_of_parameters", Ten, texts: None, answers: None, person: None, restore: Implied;
    /// The proposal that has last set something, by space and subject.
    LastDecisions = 108, "last_decisions", Ten, texts: None, answers: None, person: None, restore: Implied;
    /// The digests of the parameters that a decision has set, or its conflict, by proposal number.
    Changes = 109, "changes_of_decisions", Ten, texts: None, answers: None, person: None, restore: Implied;
    /// A bitmap of the proposals with a status, an outcome, a type, an author or a space, by that and by block of numbers.
    ProposalIndex = 110, "index_of_proposals", Ten,
        texts: None, answers: Shown("only leads to other rows"), person: Omitted("repeats other tables"), restore: Implied;
    /// The keys of the rows that have a proposal's events, by proposal number and key; values are empty.
    EventIndex = 111, "index_of_events", Ten, texts: None, answers: None, person: None, restore: Implied;
}

impl Table {
    /// Returns true if all released versions know the table. A snapshot contains newer tables only if they have
    /// records, so older nodes can load snapshots without such records.
    pub const fn is_in_all_versions(self) -> bool {
        self.exists_at(Level::One)
    }

    pub const fn exists_at(self, level: Level) -> bool {
        level.reaches(self.level())
    }

    /// The byte that identifies the table on disk.
    pub const fn id(self) -> u8 {
        self as u8
    }

    pub fn from_id(id: u8) -> Option<Self> {
        Self::ALL.get(usize::from(id)).copied()
    }
}
