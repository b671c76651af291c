//! The events that subscribers receive, as server-sent events or over a WebSocket.

use aegis_crypto::{Digest, Kid};
use aegis_ledger::{AgentId, ErasureNo, EvidenceKind, Name, OptionId, Outcome, Principal, ProposalNo, Status, VoteId};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use serde_json::value::RawValue;
use utoipa::openapi::{Ref, RefOr, Schema};
use utoipa::{PartialSchema as _, ToSchema as _};

use crate::path::{ApiPath, Raw};
use crate::proposals::ProposalCore;
use crate::values::{Extensible, Text, Time};

pub const FOLLOW: ApiPath<Raw> = ApiPath::new("/events");

/// An event. In JSON, its `type`, its position, its time and its details are the fields of one object.
#[derive(Clone, Debug)]
pub struct PublishedEvent {
    /// The index of the log entry that caused the event.
    pub index: u64,
    /// The event's number among those of its log entry.
    pub ordinal: u32,
    pub time: Time,
    pub details: EventDetails,
}

/// A type of event, for the API's reference.
pub struct EventDescription {
    pub name: &'static str,
    pub schema_name: &'static str,
    pub meaning: &'static str,
    /// The fields besides those that all events have.
    pub fields: Vec<(&'static str, RefOr<Schema>)>,
}

trait EventField {
    fn field_schema() -> RefOr<Schema> {
        String::schema()
    }
}

impl<T> EventField for Text<T> {}
impl<T> EventField for Extensible<T> {}
impl EventField for AgentId {}
impl EventField for Digest {}
impl EventField for Kid {}
impl EventField for Name {}
impl EventField for String {}
impl EventField for Time {}
impl EventField for OptionId {}

impl EventField for bool {
    fn field_schema() -> RefOr<Schema> {
        Self::schema()
    }
}

impl<T: EventField> EventField for Option<T> {
    fn field_schema() -> RefOr<Schema> {
        <Option<String>>::schema()
    }
}

impl EventField for u64 {
    fn field_schema() -> RefOr<Schema> {
        Self::schema()
    }
}

impl EventField for Box<ProposalCore> {
    fn field_schema() -> RefOr<Schema> {
        Ref::from_schema_name(ProposalCore::name()).into()
    }
}

/// Declares each type of event with its name in JSON and its fields.
macro_rules! events {
    ($(#[doc = $doc:literal] $variant:ident = $name:literal { $($(#[$meta:meta])* $field:ident: $type:ty,)+ })+) => {
        /// What has happened.
        #[derive(Clone, Debug, Serialize)]
        #[serde(untagged)]
        pub enum EventDetails {
            $(#[doc = $doc] $variant { $($field: $type,)+ },)+
            /// An event of a newer node, with a type that this version does not know.
            Unknown {
                #[serde(skip)]
                name: String,
            },
        }

        pub fn event_types() -> Vec<EventDescription> {
            vec![$(EventDescription {
                name: $name,
                schema_name: concat!(stringify!($variant), "Event"),
                meaning: $doc.trim(),
                fields: vec![$((stringify!($field), <$type>::field_schema()),)+],
            },)+]
        }

        impl EventDetails {
            /// The event's `type` in JSON.
            pub fn name(&self) -> &str {
                match self {
                    $(Self::$variant { .. } => $name,)+
                    Self::Unknown { name } => name,
                }
            }

            fn parse(name: &str, event: &str) -> serde_json::Result<Self> {
                match name {
                    $($name => {
                        #[derive(Deserialize)]
                        struct Fields {
                            $($(#[$meta])* $field: $type,)+
                        }
                        let Fields { $($field,)+ } = serde_json::from_str(event)?;
                        Ok(Self::$variant { $($field,)+ })
                    })+
                    name => Ok(Self::Unknown { name: name.to_owned() }),
                }
            }
        }
    };
}

events! {
    /// A proposal was submitted.
    ProposalCreated = "proposal_created" {
        proposal: Box<ProposalCore>,
    }
    /// A ballot was recorded.
    VoteCast = "vote_cast" {
        proposal_id: Text<ProposalNo>,
        vote_id: Text<VoteId>,
        voter: AgentId,
    }
    /// A proposal has a new status. `carried_again` is true if an appeal against a carried proposal has failed.
    ProposalUpdated = "proposal_updated" {
        proposal_id: Text<ProposalNo>,
        status: Extensible<Status>,
        #[serde(default)]
        carried_again: bool,
    }
    /// A vote has an outcome. `carried` is true if the group has said yes and there is no conflict so far, and `winner` is null unless one option has won.
    ConsensusReached = "consensus_reached" {
        proposal_id: Text<ProposalNo>,
        outcome: Extensible<Outcome>,
        certified: bool,
        #[serde(default)]
        carried: bool,
        winner: Option<OptionId>,
    }
    /// The seats have finished a threshold signature.
    SignatureMade = "signature_made" {
        proposal_id: Text<ProposalNo>,
        signer: Name,
    }
    /// There is new evidence against an agent.
    EvidenceFound = "evidence_found" {
        proposal_id: Text<ProposalNo>,
        agent_id: AgentId,
        kind: Extensible<EvidenceKind>,
    }
    /// There is new evidence of one kind against a number of agents.
    HabitsFound = "habits_found" {
        proposal_id: Text<ProposalNo>,
        kind: Extensible<EvidenceKind>,
        agents: u64,
    }
    /// An agent has acted without the approvals that a rule asks for.
    ApprovalOverridden = "approval_overridden" {
        agent_id: AgentId,
        rule: Name,
        digest: Digest,
        reason: String,
    }
    /// An agent has a new key.
    KeyAdded = "key_added" {
        agent_id: AgentId,
        kid: Kid,
        by: Text<Principal>,
    }
    /// An owner has asked for a link that gives a member another key.
    KeyRequested = "key_requested" {
        agent_id: AgentId,
        by: AgentId,
    }
    /// A manager has given notice of a meeting.
    MeetingCalled = "meeting_called" {
        meeting_id: Digest,
        by: AgentId,
    }
    /// Texts will be erased at `due_at`.
    ErasureOrdered = "erasure_ordered" {
        erasure_id: Text<ErasureNo>,
        due_at: Time,
    }
    /// An erasure was carried out.
    TextsErased = "texts_erased" {
        erasure_id: Text<ErasureNo>,
        texts: u64,
    }
    /// The administrators have appointed a committee.
    CommitteeFounded = "committee_founded" {
        epoch: u64,
    }
    /// The cluster was restored from a backup, and has lost the events after the position `kept`. Each space gets this event.
    ClusterRestored = "cluster_restored" {
        incarnation: u64,
        kept: Option<String>,
    }
}

/// The JSON form of an event.
#[derive(Serialize, Deserialize)]
struct Envelope<N, D> {
    r#type: N,
    index: u64,
    ordinal: u32,
    time: Time,
    #[serde(flatten, skip_deserializing)]
    details: D,
}

impl Serialize for PublishedEvent {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let envelope = Envelope {
            r#type: self.details.name(),
            index: self.index,
            ordinal: self.ordinal,
            time: self.time,
            details: &self.details,
        };
        envelope.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for PublishedEvent {
    /// Parses the object twice, because serde cannot read a proposal's raw JSON inside of a tagged enum.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let event = Box::<RawValue>::deserialize(deserializer)?;
        let envelope: Envelope<String, ()> = serde_json::from_str(event.get()).map_err(de::Error::custom)?;
        Ok(Self {
            index: envelope.index,
            ordinal: envelope.ordinal,
            time: envelope.time,
            details: EventDetails::parse(&envelope.r#type, event.get()).map_err(de::Error::custom)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_are_read_as_they_are_written() {
        let place = r#""index":7,"ordinal":1,"time":"2027-01-01T00:00:00.000Z""#;
        let proposal = format!(
            r#","proposal":{{"proposal_id":"prop_1","status":"draft","author":"ada","created_at":"2027-01-01T00:00:00.000Z","digest":"{}","title":"t","description":"d","type":"decision","content":{{"price":1.50}},"category":"standard","method":"simple_majority"}}"#,
            Digest::ZERO
        );
        for (name, details) in [
            ("proposal_created", proposal.as_str()),
            ("vote_cast", r#","proposal_id":"prop_1","vote_id":"vote_1_1","voter":"ada""#),
            ("proposal_updated", r#","proposal_id":"prop_1","status":"paused","carried_again":false"#),
            ("of_a_newer_node", ""),
        ] {
            let json = format!(r#"{{"type":"{name}",{place}{details}}}"#);
            let event: PublishedEvent = serde_json::from_str(&json).unwrap();
            assert_eq!(serde_json::to_string(&event).unwrap(), json);
        }
    }
}
