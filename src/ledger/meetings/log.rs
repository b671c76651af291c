//! The entries of a meeting's log, and the check of their signatures.

use std::collections::BTreeMap;

use aegis_crypto::claims::{CommandClaims, OrderClaims};
use aegis_crypto::{Digest, Hasher, Jws, Kid, PublicKey, Signatures, Typ};
use serde::{Deserialize, Serialize};

use super::statements::{
    AcceptProxy, Attend, CallLast, EndMeeting, GiveNotice, GiveProxy, OpenVote, PlanMeeting, RecordLot, SignMinutes,
};
use crate::authority::{STATEMENT_BYTES_MAX, check_order_times, written};
use crate::refusals::MeetingFault;
use crate::types::{AgentId, LedgerTime, Level, Ordinal, ProposalNo};

/// Something that has happened in a meeting. The JSON of an act is the document that its author has signed. New variants are
/// appended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum MeetingEvent {
    PlanMeeting(PlanMeeting),
    GiveNotice(GiveNotice),
    Attend(Attend),
    GiveProxy(GiveProxy),
    AcceptProxy(AcceptProxy),
    OpenVote(OpenVote),
    CallLast(CallLast),
    RecordLot(RecordLot),
    EndMeeting(EndMeeting),
    SignMinutes(SignMinutes),
    /// The last call has begun, since all who are present have voted.
    AllVoted(RoundOf),
    /// A contested round is repeated.
    Repeated(RoundOf),
    /// The entry's author has lost the right to vote, and is no longer present.
    Removed {},
    /// The entry's author has cancelled a vote. The act is not kept, since it has an erasable text.
    Cancelled(RoundOf),
    /// The entry's author has written the minutes. The act is not kept, for the same reason.
    Drafted(DraftedMinutes),
    /// An owner has ended a meeting that has lost its chair and its deputy.
    Abandoned {},
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoundOf {
    #[serde(with = "crate::tables::statement::text")]
    pub proposal: ProposalNo,
    pub round: u32,
}

/// The parts of the minutes that the earlier entries do not have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DraftedMinutes {
    /// The last closing of each proposal that has one.
    pub closings: Vec<VoteClosing>,
    pub texts: Vec<SealedText>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VoteClosing {
    #[serde(with = "crate::tables::statement::text")]
    pub proposal: ProposalNo,
    pub ordinal: Ordinal,
    /// The certificate of a cancelled vote stays hidden if its answers were.
    pub is_cancelled: bool,
}

/// The digest of an erasable text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SealedText {
    /// The member who has this name, or has written this text.
    pub member: AgentId,
    /// `name`, `notes`, or the id of the proposal that was cancelled for this reason.
    pub subject: String,
    /// SHA-256 of the [salted](crate::salted) text.
    pub digest: Digest,
}

impl MeetingEvent {
    /// Returns the canonical JSON.
    pub fn document(&self) -> String {
        written(self)
    }

    /// Returns true if the event is an act whose signature the log keeps.
    pub const fn is_act(&self) -> bool {
        match self {
            Self::AllVoted(_)
            | Self::Repeated(_)
            | Self::Removed {}
            | Self::Cancelled(_)
            | Self::Drafted(_)
            | Self::Abandoned {} => false,
            Self::PlanMeeting(_)
            | Self::GiveNotice(_)
            | Self::Attend(_)
            | Self::GiveProxy(_)
            | Self::AcceptProxy(_)
            | Self::OpenVote(_)
            | Self::CallLast(_)
            | Self::RecordLot(_)
            | Self::EndMeeting(_)
            | Self::SignMinutes(_) => true,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MeetingEntry {
    pub at: LedgerTime,
    /// `None` if the ledger has caused the event.
    pub by: Option<AgentId>,
    pub event: MeetingEvent,
    /// The signed command of an act. `None` for other events, and in a cluster without a committee.
    pub statement: Option<String>,
}

impl MeetingEntry {
    /// Returns the root of a log that ends with this entry.
    pub fn root_after(&self, before: Digest) -> Digest {
        Hasher::tagged("aegis/meeting-log/1")
            .digest(&before)
            .u64(self.at.0)
            .bytes(self.by.as_ref().map_or("", AgentId::as_str).as_bytes())
            .bytes(self.event.document().as_bytes())
            .bytes(self.statement.as_deref().unwrap_or_default().as_bytes())
            .finish()
    }

    fn jws(&self) -> Option<Jws<'_>> {
        Jws::parse(self.statement.as_deref()?, Typ::COMMAND, STATEMENT_BYTES_MAX).ok()
    }

    /// Returns the author of a signed entry, and the thumbprint of its key.
    pub fn signer(&self) -> Option<(&AgentId, Kid)> {
        Some((self.by.as_ref()?, *self.jws()?.kid()))
    }
}

/// An entry of a log is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("entry {number} of the meeting's log is invalid")]
pub struct LogFault {
    /// The entry's number, from 1.
    pub number: u32,
    #[source]
    pub fault: MeetingFault,
}

/// Verifies the signatures of a log, entry by entry.
#[derive(Debug)]
pub struct LogSignatures {
    cluster: Digest,
    signatures: Signatures,
    /// The last `seq` of each key. It must rise, or an arrival could be used again after a departure.
    seqs: BTreeMap<Kid, u64>,
    entries: u32,
}

impl LogSignatures {
    pub const fn new(cluster: Digest, signatures: Signatures) -> Self {
        Self { cluster, signatures, seqs: BTreeMap::new(), entries: 0 }
    }

    /// Checks the next entry. `key` must be a key of its author; the caller checks that with the registrar's attestation.
    /// Fails if an act is not signed with this key, or another event has a signature.
    pub fn check(&mut self, entry: &MeetingEntry, key: Option<&PublicKey>) -> Result<(), LogFault> {
        self.entries = self.entries.saturating_add(1);
        let is_valid = if entry.event.is_act() {
            key.and_then(|key| self.verify(entry, key)).is_some()
        } else {
            entry.statement.is_none() && key.is_none()
        };
        let (number, fault) = (self.entries, MeetingFault::Signature);
        is_valid.then_some(()).ok_or(LogFault { number, fault })
    }

    fn verify(&mut self, entry: &MeetingEntry, key: &PublicKey) -> Option<()> {
        let jws = entry.jws()?;
        let claims: CommandClaims = Level::LATEST.claims(&jws).ok()?;
        let digest = Digest::of(entry.event.document());
        let names_entry = claims.aud == self.cluster
            && claims.sub == entry.by.as_ref()?.as_str()
            && claims.order == OrderClaims::Act { digest };
        check_order_times(claims.iat, claims.exp, entry.at.into()).ok()?;
        jws.verify_with(key, &self.signatures).ok()?;
        let seq = claims.seq?;
        (names_entry && self.seqs.insert(*jws.kid(), seq) < Some(seq)).then_some(())
    }
}
