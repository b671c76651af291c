//! The rules of the decision ledger.
//!
//! [`Ledger::apply`] is the only way to change the ledger. It takes an [`Entry`] of the replicated log and returns an
//! [`Answer`], [`Event`]s and [`Change`]s. It is a pure function: it uses no clock, random numbers, floating-point
//! numbers, hash-map order, locale or I/O. The same log therefore produces the same bytes on every machine, no matter
//! how the log is split into batches.
//!
//! Open proposals are kept in memory, and history on disk. The ledger reads history through an [`Archive`] and never
//! writes: its caller writes the changes of a batch together with the applied log index in one atomic write. To read
//! data, use [`query`], which works on any consistent view of the tables and needs no ledger.
//!
//! If the genesis document names a committee, the committee certifies a [`Statement`] about each closing, which is
//! computed from the tables alone. Certificates are recorded through the log, and every replica verifies them. A
//! decision takes effect only after its certificate is recorded. When nothing can change it any more, it gets a [`Verdict`].
//!
//! A [`Refusal`] is a regular, deterministic result of a command. An [`ArchiveError`] is a disk failure, and stops the
//! node.
//!
//! This crate uses no network, files or threads.

#![cfg_attr(
    not(test),
    deny(
        clippy::arithmetic_side_effects,
        clippy::float_arithmetic,
        clippy::indexing_slicing,
        clippy::string_slice,
        clippy::disallowed_types,
        clippy::wildcard_enum_match_arm,
        clippy::match_wildcard_for_single_variants
    )
)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod authority;
pub mod count;
mod decisions;
mod documents;
mod entry;
mod indexing;
mod memory;
mod people;
mod reading;
mod recount;
mod refusals;
mod results;
mod rules;
mod tables;
mod types;
mod verdicts;

// These modules hold the rules of optional features.
pub mod analysis;
mod appeals;
mod approvals;
mod deletions;
mod detection;
mod encrypted;
mod federation;
mod look;
pub mod meetings;
mod schedules;
mod secret;
mod signers;
mod texts;
mod tiers;

pub use aegis_crypto::claims::{AgentType, BallotAnswer, Rank, Step};
pub use appeals::APPELLANTS_MAX;
pub use approvals::approvers::Lapse;
pub use approvals::overrides::{OverrideRecord, SignedOverride};
pub use authority::attested::{Attested, BoundKey, UnprovenKey};
pub use authority::operation::{ACT_LIST_MAX, ACT_TEXT_BYTES_MAX, Argument, Form, OperationSpec, STEPS, Seconds};
pub use authority::requests::{REQUEST_KEY_BYTES_MAX, RequestKey};
pub use authority::signed::{
    LEEWAY_S, REQUEST_KEPT_S, STATEMENT_BYTES_MAX, StatementClock, check_order_times, check_times,
};
pub use count::{TieRule, Winners};
pub use decisions::after::{EffectivenessRecord, RulingRecord};
pub use decisions::proposals::completion::MissingFields;
pub use decisions::trial::{Trial, TrialAnswer};
pub use decisions::truth::{TrueAnswer, TruthRecord};
pub use detection::{
    ANALYSER_SCORE_MIN, DetectionCounts, EXTREME_CONFIDENCE_CHARS_MIN, JUSTIFICATION_CHARS_MIN, JudgementRecord,
    lacks_reason,
};
pub use documents::approvals::Approval;
pub use documents::ballot::{Ballot, CheckedBallot, JTI_BYTES_MAX};
pub use documents::document::{Deadline, Document, Electorate, ElectorateFilter};
pub use documents::effects::LedgerChange;
pub use documents::parameters::PARAMETERS_FIELD;
pub use documents::repeats::{Interval, REPEATS_MAX, Repeats};
pub use documents::settings::{AnswerVisibility, ItemLinks, NamedRule, NamedSigner, ProposalSettings};
pub use documents::signed_ballot::{BallotHint, PreparedBallot, SignedBallot};
pub use documents::zone::{OFFSET_CHANGES_MAX, OffsetChange, ZoneOffsets};
pub use entry::acts;
pub use entry::acts::Act;
pub use entry::apply::{AppliedEntry, CLOSINGS_PER_ENTRY_MAX};
pub use entry::command::{BATCH_MAX, Command, Entry, OPERATIONS};
pub use entry::events::EVENTS_KEPT;
pub use entry::founding::{Founding, FoundingFile};
pub use entry::members::{LearnerRecord, MemberChange};
pub use entry::orders::{Authority, CheckedOrder, OrderAuthor, Ordered};
pub use entry::post_quantum::{KeyAnnouncement, KeyListRecord, PostQuantumKeys, PostQuantumStep};
pub use entry::prepared::ReceivedBallot;
pub use entry::proof::EntryProof;
pub use federation::question::{BodyBallot, BodyVote, CopiedFields, JsonFields};
pub use federation::report::BodyReport;
pub use look::records::{HostSpace, LogoRecord, LogoSummary, LookRecord};
pub use look::{FOOTER_CHARS_MAX, LOOK_TITLE_CHARS_MAX};
pub use memory::key_stock::SECRET_BALLOTS_PARAMETER;
pub use memory::poll::HOPS_MAX;
pub use memory::signers::{KEEP_OLD_KEY_PARAMETER, SIGNERS_PARAMETER, SIGNING_KEY_PARAMETER, SIGNING_S_MAX};
pub use memory::state::Ledger;
pub use memory::state::approval_rules::ApprovalRuleRecord;
pub use memory::state::conduct::{ConductRecord, ContestedAnswers};
pub use memory::state::deciders::{DeciderList, DecidersRecord, NextDeciders, SignedDeciderList};
pub use memory::state::delegations::DelegationRecord;
pub use memory::state::erasures::{
    CleanedNodeRecord, ERASED, ErasureProgress, ErasureRecord, ErasureStage, ErasureState, ErasureSubject, OldBallots,
    RetentionRecord,
};
pub use memory::state::policies::{CategoryRecord, Policies, PolicyRecord};
pub use memory::state::spaces::{EntrySpace, ProposalSpace, Quota, SpaceRecord};
pub use memory::state::verdicts::AwaitedVerdict;
pub use memory::support::SupportFigures;
pub use memory::tally::{FLAGGED_SHARE_VOTERS_MIN, OutstandingVotes, TallyRules};
pub use people::agents::{RETIRED_KEYS_BY_AGENT_MAX, RETIRED_KEYS_MAX, Registration, WEIGHT_MAX};
pub use people::custody::refusing_key;
pub use people::groups::GROUPS_MAX;
pub use people::guests::GuestKeyRecord;
pub use people::invitations::SignedInvitation;
pub use people::invitations::record::{InvitationEnd, InvitationPurpose, InvitationsRecord, RecordedInvitation};
pub use people::keys::KEYS_MAX;
pub use people::spaces::SPACES_MAX;
pub use reading::erased_rows::{RowRange, erased_rows};
pub use reading::query;
pub use reading::remains::ErasureRemains;
pub use reading::visible::{ReadAccess, Visible};
pub use reading::without_spaces::WithoutSpaces;
pub use recount::{BallotFault, Decryption, DecryptionFault, Recount, RecountError, RecountTerms, Recounted, Timing};
pub use refusals::answer::{AgentReceipt, Answer, CastReceipt, Receipt};
pub use refusals::ballot_cause::RefusalCause;
pub use refusals::code::ProblemCode;
pub use refusals::deletion::DeletionFault;
pub use refusals::federation::FederationFault;
pub use refusals::invitation::{INVITATION_RULE, InvitationFault};
pub use refusals::meeting::MeetingFault;
pub use refusals::reason::Reason;
pub use refusals::refusal::{Ineligibility, Refusal, Refused};
pub use refusals::zone::ZoneFault;
pub use results::FullResult;
pub use rules::ethics::{EthicalRule, Principle};
pub use rules::meeting::{MEETING_RULES_FIELD, MeetingRules};
pub use rules::policy::{
    FALLBACK_ROUND, NAMED_MAX, Policy, ROUNDS_MAX, VOTING_PERIOD_MAX_S, VOTING_PERIOD_MIN_S, initial_policies_digest,
};
pub use rules::report_weights::ReportWeights;
pub use rules::requirement::{LeadRule, Requirement, ShareBase, ShareComparison};
pub use rules::safeguards::SupportRule;
pub use rules::secret::SECRET_BALLOTS_MIN;
pub use rules::tiers::TierSet;
pub use rules::track_record::TrackRecord;
pub use schedules::{ScheduleRecord, Series};
pub use secret::certificate::{KeyCertificate, KeyCertificateError};
pub use secret::counting::SealedSum;
pub use secret::decryption::DECRYPTION_S_MAX;
pub use secret::making::KEY_STEP_MS;
pub use secret::progress::{RepeatCause, SealedRound, SecretProgress, SecretStage};
pub use secret::supply::KEYS_READY_MAX;
pub use secret::tasks::{DealtShares, SeatAction, SeatTask};
pub use signers::ballot::{BallotRequest, BallotSettings, BodyRegistration};
pub use signers::definition::{SignerDefinition, decisions_signer_id, signer_id};
pub use signers::file::{FileRequest, FileSettings};
pub use signers::format::{Decided, Message, Submission};
pub use signers::jwt::{DECISIONS_SIGNER, JwtRequest, JwtSettings};
pub use signers::kind::{SignatureRequest, SignerKind};
pub use signers::safe::{SafeAction, SafeRequest, SafeSettings, Wallet};
pub use signers::sessions::REJOIN_MS;
pub use signers::ssh::{SshRequest, SshSettings};
pub use signers::subject::{SignerProposal, SignerSubject};
pub use tables::archive::{Archive, ArchiveError, Change, RowGroup, RowVersion, ScanOrder, Visitor};
pub use tables::ballot_form::BallotForm;
pub use tables::duties;
pub use tables::epochs::Epoch;
pub use tables::genesis::{Genesis, GenesisDocument, GenesisError, GenesisSeat};
pub use tables::record::{
    AgentKey, AgentRecord, AgentSummary, Answered, AnswersRecord, AppealDecision, AppealRecord, Appellant,
    BallotRecord, Chore, ClosedVoting, ClosingRecord, CommitteeChange, CommitteeRecord, CoreRecord, Effect, Elector,
    ElectorRights, ElectorateRecord, EncryptedSum, EventRecord, EvidenceRecord, FoundingRecord, FrozenTerms,
    GivenKeyBallots, HeldKey, INCLUSION_GRACE_MS, JointKeyOutline, JointKeyRecord, Justification, KeyQueueRecord,
    KeyStage, NoPower, OmissionsRecord, OmittedBallot, OrderSeqRecord, PartialDecryptionsRecord, PreviousShares,
    ProposalRecord, Record, Report, RequestRecord, RetiredKeyRecord, RoundRecord, Safeguards, SeatRecord,
    SettingRecord, Stake, SuspiciousPattern, Tally, TimedKey, TokenGrant, TokenHolder, TokenRecord, TokenRole,
    UncertifiedRecord, WaitingRound, key,
};
pub use tables::record::{
    AuthorSignature, Departure, DepartureCause, DepartureRecord, FormerSigningKey, IgnoredDelegations,
    InvalidShareRecord, OpenSession, SafeOwners, SignatureRecord, SignedOwnerChange, SignerRecord, SignerUse,
    SignersStateRecord, SigningProgress, SigningRecord, SigningSessions, SlotRecord, ThresholdSignature,
};
pub use tables::record::{
    BallotRetentionRecord, BallotRule, DeletedBallots, LastCall, MeetingTerms, RecordedExport, SpaceDeletion,
};
pub use tables::record::{
    ChangesRecord, LastDecision, ParameterChange, ParameterCount, ParameterRecord, ParameterVersion, UndoRecord,
};
pub use tables::statement::{
    Difference, NextCommittee, Statement, StatementError, VotingTerms, evidence_digest, objections_digest,
};
pub use tables::table::Table;
pub use tables::terms::{OptionTerms, Terms};
pub use tables::verdict::{Asked, Verdict, VerdictAnswer, VerdictError, VerdictRecord};
pub use texts::orders::ERASURE_DELAY_S;
pub use tiers::demands::Demand;
pub use tiers::{TiersRecord, WindowRecord};
pub use types::audit::{AuditEntry, ChainError, ChainVerifier};
pub use types::choice::{Alternative, Choice, Marks, Ranking};
pub use types::codec;
pub use types::colour::{Colour, ColourError};
pub use types::condition::{Condition, Field, Scalar};
pub use types::counting::{CountingSettings, LaterCounting, Majority, NONE_OPTION, PresentRule};
pub use types::event::{Event, EventKind, EventPosition};
pub use types::ids::{
    AgentId, AgentNo, DEFAULT_SPACE, ErasureNo, IdError, LedgerTime, LogIndex, Name, OptionId, Ordinal, ProposalNo,
    SeatName, SpaceId, TokenNo, VoteId,
};
pub use types::image::{Image, ImageFormat, LOGO_BYTES_MAX, LOGO_PIXELS_MAX, LogoError};
pub use types::joint_key::{JointKeyId, JointKeyMessage, JointKeyStep, SeatSignature};
pub use types::kinds::{
    Category, DelegationScope, EarlyClose, ErasureGround, EvidenceKind, Method, Outcome, PowerSource, ProposalType,
    Role, RoleError, RuleSet, ScopeError, Standing, TakesOptions, Tie,
};
pub use types::level::{ELECTORATE_MAX, Level};
pub use types::lifecycle::{Cause, Status, TRANSITIONS, Transition, to_markdown as life_cycle};
pub use types::number::{NumberError, Ppb, Ratio};
pub use types::numbers::position_in_round;
pub use types::principal::{AuthorizedGroup, Principal};
pub use types::salted::{salted, without_salt};
pub use types::signing::{AddressClaim, SignatureId, SigningMessage, SigningStep, SigningTurn};
pub use types::tally_version::{
    MEETING_TALLY_VERSION, SECRET_SETTINGS_TALLY_VERSION, SECRET_TALLY_VERSION, SETTINGS_TALLY_VERSION,
    SafeguardEdition, is_secret_tally_version, opening_tally_version,
};
pub use types::tier::{RequiredTier, TIER_AMOUNT_MAX, TIER_SETS_MAX, Tier};
pub use verdicts::file::{ProofSignature, VerdictFile, VerdictProof};
pub use verdicts::heads::{HeadSignature, SignedHead, UnsignedHead, VerdictHead};
pub use verdicts::page::{VerdictPage, VerdictSpan};
pub use verdicts::tree::{VerdictLog, VerdictSubtrees};
