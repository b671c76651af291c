//! Events and verdicts as webhooks receive them.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::Time;
use aegis_client::follow::FollowedEvent;
use aegis_crypto::Digest;
use aegis_ledger::{EventPosition, Verdict, VerdictAnswer, VerdictFile};
use jiff::Timestamp;
use serde::de::Error as _;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use uuid::Uuid;

use crate::cluster::NotifyingCluster;

/// The `type` of the message that `aegis notify test` sends.
const TEST: &str = "notify.test";
/// The `type` of a message with a verdict.
const VERDICT: &str = "verdict.given";

/// Declares the kinds of messages, each with the name that webhooks see, and the node's event if each of these causes one.
macro_rules! kinds {
    ($($kind:ident = $name:literal $(, of $event:literal)?;)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub(crate) enum Kind {
            $(#[serde(rename = $name)] $kind,)+
        }

        impl Kind {
            pub(crate) fn all() -> BTreeSet<Self> {
                BTreeSet::from([$(Self::$kind),+])
            }

            /// The kind of an event, from the name that nodes use; `None` if this version does not know it.
            fn of(event: &str) -> Option<Self> {
                match event {
                    $($($event => Some(Self::$kind),)?)+
                    _ => None,
                }
            }
        }
    };
}

kinds! {
    ProposalCreated = "proposal.created", of "proposal_created";
    VoteCast = "vote.cast", of "vote_cast";
    ProposalUpdated = "proposal.updated", of "proposal_updated";
    VoteEnded = "vote.ended", of "consensus_reached";
    ConsensusAchieved = "consensus.achieved";
    EvidenceFound = "evidence.found", of "evidence_found";
    HabitsFound = "habits.found", of "habits_found";
    ApprovalOverridden = "approval.overridden", of "approval_overridden";
    KeyAdded = "key.added", of "key_added";
    ErasureOrdered = "erasure.ordered", of "erasure_ordered";
    TextsErased = "texts.erased", of "texts_erased";
    CommitteeFounded = "committee.founded", of "committee_founded";
    ClusterRestored = "cluster.restored", of "cluster_restored";
}

/// A message to a webhook.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct WebhookMessage {
    /// The `webhook-id`: unique among all clusters, and the same each time the message is sent.
    pub(crate) id: String,
    pub(crate) body: String,
}

/// An event with the messages to which a webhook has subscribed.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct WebhookEvent {
    pub(crate) at: EventPosition,
    /// The time of the event by the cluster's clock.
    pub(crate) time: Option<Timestamp>,
    pub(crate) messages: Vec<WebhookMessage>,
}

/// The body of a message. Receivers may ignore fields that they do not know, so new ones are added at the end.
#[derive(Serialize)]
struct WebhookBody<'a, Type, Data> {
    r#type: Type,
    timestamp: &'a RawValue,
    data: &'a Data,
    cluster_id: Digest,
    cluster_name: &'a str,
}

impl WebhookEvent {
    /// Reads an event; `None` if it causes no message of the `wanted` kinds.
    pub(crate) fn of(
        told: &FollowedEvent,
        cluster: &NotifyingCluster,
        wanted: &BTreeSet<Kind>,
    ) -> serde_json::Result<Option<Self>> {
        let mut data: BTreeMap<String, &RawValue> = serde_json::from_str(&told.text)?;
        let mut take = |name: &str| data.remove(name).unwrap_or(RawValue::NULL);
        let (event, timestamp) = (take("type"), take("time"));
        // A node that does not say whether a proposal is carried gives an error, so that no message is lost.
        let flag = |name: &'static str| -> serde_json::Result<bool> {
            serde_json::from_str(data.get(name).ok_or_else(|| serde_json::Error::missing_field(name))?.get())
        };
        let kinds = match Kind::of(serde_json::from_str(event.get())?) {
            Some(Kind::VoteEnded) if flag("carried")? => vec![Kind::ConsensusAchieved, Kind::VoteEnded],
            Some(Kind::ProposalUpdated) if flag("carried_again")? => {
                vec![Kind::ProposalUpdated, Kind::ConsensusAchieved]
            }
            kind => Vec::from_iter(kind),
        };
        let EventPosition { index, ordinal } = told.at;
        let mut messages = Vec::new();
        for (kind, suffix) in kinds.into_iter().zip(["", "_2"]).filter(|(kind, _)| wanted.contains(kind)) {
            let body = WebhookBody {
                r#type: kind,
                timestamp,
                data: &data,
                cluster_id: cluster.id,
                cluster_name: &cluster.name,
            };
            // The signed text has a full stop after the id, so the id must not contain one.
            let id = format!("evt_{}_{ordinal}_{}{suffix}", index.0, cluster.short_id());
            messages.push(WebhookMessage { id, body: serde_json::to_string(&body)? });
        }
        let time = serde_json::from_str(timestamp.get())?;
        Ok((!messages.is_empty()).then_some(Self { at: told.at, time, messages }))
    }
}

#[derive(Serialize)]
struct VerdictData<'a> {
    id: String,
    proposal_id: String,
    /// Whether the whole group has said yes.
    carried: bool,
    file: &'a VerdictFile,
}

impl WebhookMessage {
    /// A message with a verdict, and the file that proves it.
    pub(crate) fn of_verdict(
        verdict: &Verdict,
        file: &VerdictFile,
        cluster: &NotifyingCluster,
    ) -> serde_json::Result<Self> {
        let (incarnation, space, number) = (verdict.incarnation, verdict.space_name(), verdict.number);
        let data = VerdictData {
            id: format!("{incarnation}/{space}/{number}"),
            proposal_id: verdict.proposal.to_string(),
            carried: verdict.answer == VerdictAnswer::Yes && verdict.is_of_group(),
            file,
        };
        let timestamp = serde_json::value::to_raw_value(&Time(verdict.final_at))?;
        let body = WebhookBody {
            r#type: VERDICT,
            timestamp: &timestamp,
            data: &data,
            cluster_id: cluster.id,
            cluster_name: &cluster.name,
        };
        let id = format!("verdict_{incarnation}_{space}_{number}_{}", cluster.short_id());
        Ok(Self { id, body: serde_json::to_string(&body)? })
    }

    /// A message that tests whether a receiver works.
    pub(crate) fn test(cluster: &NotifyingCluster) -> serde_json::Result<Self> {
        let now = RawValue::from_string(serde_json::to_string(&Timestamp::now())?)?;
        let body = WebhookBody {
            r#type: TEST,
            timestamp: &now,
            data: &BTreeMap::<&str, &str>::new(),
            cluster_id: cluster.id,
            cluster_name: &cluster.name,
        };
        Ok(Self { id: format!("test_{}", Uuid::new_v4().simple()), body: serde_json::to_string(&body)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::cluster;

    #[test]
    fn a_message_keeps_all_digits_and_names_its_cluster() {
        let text = r#"{"type":"consensus_reached","index":7,"ordinal":1,"time":"2027-01-01T00:00:00.000Z","carried":true,"outcome":"approved","share":1.50}"#;
        let told = FollowedEvent { at: "7.1".parse().unwrap(), text: text.to_owned() };
        let first_of =
            |name| WebhookEvent::of(&told, &cluster(name), &Kind::all()).unwrap().unwrap().messages.remove(0);
        let (prod, test) = (first_of("prod"), first_of("test"));
        let id = Digest::of("prod").to_string();
        assert_eq!(prod.id, format!("evt_7_1_{}", &id[..16]));
        assert_ne!(prod.id, test.id, "messages of two clusters have the same id");
        assert_eq!(
            prod.body,
            format!(
                r#"{{"type":"consensus.achieved","timestamp":"2027-01-01T00:00:00.000Z","data":{{"carried":true,"index":7,"ordinal":1,"outcome":"approved","share":1.50}},"cluster_id":"{id}","cluster_name":"prod"}}"#
            )
        );
        let unknown = FollowedEvent { text: r#"{"type":"moon_eclipsed"}"#.to_owned(), ..told };
        assert_eq!(WebhookEvent::of(&unknown, &cluster("prod"), &Kind::all()).unwrap(), None);
    }

    #[test]
    fn consensus_is_achieved_only_when_a_proposal_becomes_carried() {
        let sent = |fields: &str, wanted: &BTreeSet<Kind>| {
            let told = FollowedEvent { at: "7.1".parse().unwrap(), text: format!("{{{fields}}}") };
            let messages = WebhookEvent::of(&told, &cluster("prod"), wanted)?.map(|event| event.messages);
            let messages = messages.unwrap_or_default();
            assert_eq!(BTreeSet::from_iter(messages.iter().map(|it| &it.id)).len(), messages.len());
            serde_json::Result::Ok(Vec::from_iter(
                messages.iter().map(|it| it.body.split('"').nth(3).unwrap().to_owned()),
            ))
        };
        let (ended, updated) = (r#""type":"consensus_reached","outcome":"approved""#, r#""type":"proposal_updated""#);
        let achieved = BTreeSet::from([Kind::ConsensusAchieved]);
        for (fields, expected) in [
            (format!(r#"{ended},"carried":true"#), &["consensus.achieved", "vote.ended"][..]),
            (format!(r#"{ended},"carried":false"#), &["vote.ended"]),
            (format!(r#"{updated},"carried_again":true"#), &["proposal.updated", "consensus.achieved"]),
            (format!(r#"{updated},"carried_again":false"#), &["proposal.updated"]),
        ] {
            assert_eq!(sent(&fields, &Kind::all()).unwrap(), expected);
            assert_eq!(sent(&fields, &achieved).unwrap().len(), expected.len() - 1, "{fields}");
        }
        assert!(sent(ended, &achieved).is_err());
    }
}
