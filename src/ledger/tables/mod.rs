//! The tables: records, keys, and the transaction that collects the changes of a log entry.

pub(crate) mod archive;
pub(crate) mod ballot_form;
pub mod duties;
pub(crate) mod epochs;
pub(crate) mod events;
pub(crate) mod genesis;
mod index_progress;
pub(crate) mod lists;
pub(crate) mod proposal_index;
pub(crate) mod record;
pub(crate) mod space_index;
pub(crate) mod statement;
pub(crate) mod table;
pub(crate) mod terms;
pub(crate) mod transaction;
pub(crate) mod tree;
pub(crate) mod verdict;

pub(crate) use archive::{Archive, ArchiveError, Change, ScanOrder, Visitor, last_number};
pub(crate) use duties::{AfterRestore, Answers};
pub(crate) use epochs::Epoch;
pub(crate) use events::{EventReader, as_u64, first_event_number, oldest_event};
pub(crate) use genesis::{Genesis, TrustRoot};
pub(crate) use index_progress::{Index, IndexProgress};
pub(crate) use lists::PART_LEN;
pub(crate) use record::{
    AgentKey, AgentRecord, AgentSummary, Answered, AnswersRecord, AppealDecision, AppealRecord, Appellant,
    AuthorSignature, BallotRecord, BallotRetentionRecord, BallotRule, ChangesRecord, Chore, ClosedVoting,
    ClosingRecord, CommitteeChange, CommitteeRecord, CoreRecord, DeletedBallots, Departure, DepartureCause,
    DepartureRecord, Effect, Elector, ElectorIndex, ElectorRights, ElectorateRecord, EncryptedSum, EventRecord,
    EvidenceRecord, FormerSigningKey, FoundingRecord, FrozenTerms, GivenKeyBallots, INCLUSION_GRACE_MS,
    IgnoredDelegations, InvalidShareRecord, JointKeyOutline, JointKeyRecord, Justification, KeyQueueRecord, KeyStage,
    LastCall, LastDecision, MeetingTerms, NoPower, OmissionsRecord, OmittedBallot, OpenSession, OrderSeqRecord,
    ParameterChange, ParameterCount, ParameterRecord, ParameterVersion, PartialDecryptionsRecord, PreviousShares,
    ProposalRecord, Record, RecordedExport, Report, RequestRecord, RetiredKeyRecord, RoundRecord, SafeOwners,
    Safeguards, Sanction, SeatRecord, SettingRecord, SignatureRecord, SignedOwnerChange, SignerRecord, SignerUse,
    SignersStateRecord, SigningProgress, SigningRecord, SigningSessions, SlotRecord, SpaceDeletion, Stake,
    SuspiciousPattern, Tally, ThresholdSignature, TimedKey, TokenGrant, TokenHolder, TokenRecord, UncertifiedRecord,
    UndoRecord, WaitingRound, key, record,
};
pub(crate) use space_index::{INDEXED, IndexedRange, index_key};
pub(crate) use statement::{Statement, VotingTerms, evidence_digest, objections_digest, text};
pub(crate) use table::Table;
pub(crate) use terms::Terms;
pub(crate) use transaction::{ChangedArchive, CommandError, CommandResult, Transaction, outcome_of};
pub(crate) use tree::{StoredTree, provable};
