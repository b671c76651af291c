//! The records of the tables, with their keys and encodings.

mod agent;
mod answers;
mod appeal;
mod ballot;
mod chore;
mod closing;
mod committee;
mod core;
mod deletion;
mod departure;
mod effect;
mod event;
mod joint_key;
pub mod key;
mod meeting;
mod proposal;
mod setting;
mod signer;
mod summary;
mod token;

use std::ops::ControlFlow;

use aegis_crypto::Digest;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::refusals::answer::Answer;
use crate::tables::archive::{Archive, ArchiveError, Change, ScanOrder};
use crate::tables::table::Table;
use crate::types::codec;

pub use agent::{AgentKey, AgentRecord, OrderSeqRecord, Report, RetiredKeyRecord, Stake, TimedKey};
pub use answers::{Answered, AnswersRecord};
pub use appeal::{AppealDecision, AppealRecord, Appellant};
pub use ballot::{BallotRecord, EvidenceRecord, Justification};
pub use chore::{Chore, SuspiciousPattern};
pub use closing::{ClosingRecord, INCLUSION_GRACE_MS, OmissionsRecord, OmittedBallot, RoundRecord, UncertifiedRecord};
pub use committee::{CommitteeChange, CommitteeRecord, FoundingRecord, SeatRecord};
pub use core::CoreRecord;
pub use deletion::{BallotRetentionRecord, BallotRule, DeletedBallots, RecordedExport, SpaceDeletion};
pub use departure::{Departure, DepartureCause, DepartureRecord, IgnoredDelegations};
pub use effect::Effect;
pub use event::EventRecord;
pub use joint_key::{
    EncryptedSum, JointKeyRecord, KeyQueueRecord, KeyStage, PartialDecryptionsRecord, PreviousShares, WaitingRound,
};
pub use meeting::{LastCall, MeetingTerms};
pub(crate) use proposal::ElectorIndex;
pub use proposal::{
    AuthorSignature, ClosedVoting, Elector, ElectorateRecord, FrozenTerms, GivenKeyBallots, NoPower, ProposalRecord,
    Safeguards, SignerUse, Tally,
};
pub use setting::SettingRecord;
pub use signer::{
    FormerSigningKey, InvalidShareRecord, OpenSession, SafeOwners, SignatureRecord, SignedOwnerChange, SignerRecord,
    SignersStateRecord, SigningProgress, SigningRecord, SigningSessions, SlotRecord, ThresholdSignature,
};
pub use summary::{AgentSummary, HeldKey};
pub use token::{TokenGrant, TokenHolder, TokenRecord, TokenRole};

/// A record of a table.
pub trait Record: Serialize + DeserializeOwned {
    const TABLE: Table;
    /// The record's name in error messages.
    const NAME: &'static str;

    /// Reads the record with a key.
    /// Fails if the disk cannot be read or the record cannot be decoded. The node must stop then.
    fn read(archive: &dyn Archive, key: &[u8]) -> Result<Option<Self>, ArchiveError> {
        archive.get(Self::TABLE, key)?.map(|bytes| Self::decode(&bytes)).transpose()
    }

    /// Calls `take` for every record whose key is in `[from, to)`, in the order of the keys.
    /// Fails if the disk cannot be read, a record cannot be decoded, or `take` fails.
    fn each(
        archive: &dyn Archive,
        from: &[u8],
        to: Option<&[u8]>,
        mut take: impl FnMut(&[u8], Self) -> Result<(), ArchiveError>,
    ) -> Result<(), ArchiveError> {
        let mut result = Ok(());
        archive.scan(Self::TABLE, from, to, ScanOrder::Ascending, &mut |key, value| {
            result = Self::decode(value).and_then(|record| take(key, record));
            match result {
                Ok(()) => ControlFlow::Continue(()),
                Err(_) => ControlFlow::Break(()),
            }
        })?;
        result
    }

    /// Decodes a value of the table.
    /// Fails if the bytes are not a valid encoding.
    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(codec::decode_record(bytes, Self::NAME)?)
    }

    /// Encodes a value of the table. A record whose format has changed since its first release has an enum with its
    /// versions, and writes the version that the cluster's level allows. [`CoreRecord`] is an example.
    fn encode(&self) -> Vec<u8> {
        codec::encode_record(self, self.usual_bytes())
    }

    /// The typical size in bytes, which is the initial size of the buffer.
    fn usual_bytes(&self) -> usize {
        codec::USUAL_BYTES
    }

    /// Returns the change that stores the record with a key.
    fn put(&self, key: Vec<u8>) -> Change {
        Change { table: Self::TABLE, key, value: Some(self.encode()) }
    }
}

impl Record for CommitteeRecord {
    const TABLE: Table = Table::Committees;
    const NAME: &'static str = "committee record";
}

impl Record for FoundingRecord {
    const TABLE: Table = Table::Foundings;
    const NAME: &'static str = "founding record";
}

/// The answer to a request with an idempotency key. Repeated requests get the same answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestRecord {
    /// The digest of the request's body.
    pub body: Digest,
    pub answer: Answer,
}

impl Record for RequestRecord {
    const TABLE: Table = Table::Requests;
    const NAME: &'static str = "request record";

    fn encode(&self) -> Vec<u8> {
        self.answer.encode_behind(self.body)
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        let (body, answer) = Answer::decode_behind(bytes, Self::NAME)?;
        Ok(Self { body, answer })
    }
}

impl Record for crate::types::audit::AuditEntry {
    const TABLE: Table = Table::Audit;
    const NAME: &'static str = "audit entry";
}
