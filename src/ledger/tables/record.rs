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
mod elector;
mod event;
mod joint_key;
pub mod key;
mod meeting;
mod parameter;
mod proposal;
mod safeguards;
mod setting;
mod signer;
mod summary;
mod token;

use std::ops::ControlFlow;

use aegis_crypto::Digest;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::refusals::Answer;
use crate::tables::{Archive, ArchiveError, Change, ScanOrder, Table};
use crate::types::{AuditEntry, Principal, codec};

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
pub use effect::{ChangesRecord, LastDecision, UndoRecord};
pub(crate) use elector::ElectorIndex;
pub use elector::{Elector, ElectorateRecord, NoPower};
pub use event::EventRecord;
pub use joint_key::{
    EncryptedSum, JointKeyOutline, JointKeyRecord, KeyQueueRecord, KeyStage, PartialDecryptionsRecord, PreviousShares,
    WaitingRound,
};
pub use meeting::{LastCall, MeetingTerms};
pub use parameter::{ParameterChange, ParameterCount, ParameterRecord, ParameterVersion};
pub use proposal::{AuthorSignature, ClosedVoting, FrozenTerms, GivenKeyBallots, ProposalRecord, SignerUse, Tally};
pub(crate) use safeguards::Sanction;
pub use safeguards::{ElectorRights, Safeguards};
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
    type Key<'a>;

    fn row_key(key: Self::Key<'_>) -> Vec<u8>;

    /// Fails if the disk cannot be read or the record cannot be decoded. The node must stop then.
    fn read(archive: &dyn Archive, key: Self::Key<'_>) -> Result<Option<Self>, ArchiveError> {
        Self::read_row(archive, &Self::row_key(key))
    }

    /// Like [`Self::read`], with the bytes of a key that a scan or an index has returned.
    fn read_row(archive: &dyn Archive, row_key: &[u8]) -> Result<Option<Self>, ArchiveError> {
        archive.get(Self::TABLE, row_key)?.map(|bytes| Self::decode(&bytes)).transpose()
    }

    /// Reads all records whose keys have a prefix, in the order of the keys.
    fn with_prefix(archive: &dyn Archive, prefix: &[u8]) -> Result<Vec<Self>, ArchiveError> {
        let mut records = Vec::new();
        Self::each(archive, prefix, key::after_prefix(prefix).as_deref(), |_, record| {
            records.push(record);
            Ok(())
        })?;
        Ok(records)
    }

    fn all(archive: &dyn Archive) -> Result<Vec<Self>, ArchiveError> {
        Self::with_prefix(archive, &[])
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
    fn put(&self, key: Self::Key<'_>) -> Change {
        self.put_row(Self::row_key(key))
    }

    fn put_row(&self, row_key: Vec<u8>) -> Change {
        Change { table: Self::TABLE, key: row_key, value: Some(self.encode()) }
    }
}

/// Declares a record's table, its name in errors, and the function that makes its key from the parts of [`Record::Key`].
/// A record with an encoding of its own has the form without the type inside its `impl Record`.
macro_rules! record {
    (in $table:ident, $name:literal, $($make:ident)::+($($part:ident: $type:ty),*)) => {
        const TABLE: $crate::tables::table::Table = $crate::tables::table::Table::$table;
        const NAME: &'static str = $name;
        #[allow(unused_parens, reason = "a key can have one part")]
        type Key<'a> = ($($type),*);

        #[allow(unused_parens, reason = "a key can have one part")]
        fn row_key(($($part),*): Self::Key<'_>) -> Vec<u8> {
            $($make)::+($($part),*)
        }
    };
    ($record:ident $(<$of:ty>)? in $($declaration:tt)+) => {
        impl $crate::tables::record::Record for $record $(<$of>)? {
            record!(in $($declaration)+);
        }
    };
}
pub(crate) use record;

record!(CommitteeRecord in Committees, "committee record", key::number(epoch: u64));
record!(FoundingRecord in Foundings, "founding record", key::number(epoch: u64));

/// The answer to a request with an idempotency key. Repeated requests get the same answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestRecord {
    /// The digest of the request's body.
    pub body: Digest,
    pub answer: Answer,
}

impl Record for RequestRecord {
    record!(in Requests, "request record", key::request(principal: &'a Principal, name: &'a str));

    fn encode(&self) -> Vec<u8> {
        self.answer.encode_behind(self.body)
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        let (body, answer) = Answer::decode_behind(bytes, Self::NAME)?;
        Ok(Self { body, answer })
    }
}

record!(AuditEntry in Audit, "audit entry", key::number(seq: u64));
