//! Reads the events that people are told about.

use aegis_answers::events::{EventDetails, PublishedEvent};
use aegis_client::follow::FollowedEvent;

pub(crate) fn details(told: &FollowedEvent) -> serde_json::Result<EventDetails> {
    serde_json::from_str(&told.text).map(|event: PublishedEvent| event.details)
}

#[cfg(test)]
pub(crate) mod tests {
    use aegis_crypto::Digest;
    use serde_json::{Value, json};

    use super::*;

    fn event(kind: &str, mut fields: Value) -> FollowedEvent {
        let envelope = json!({"type": kind, "index": 7, "ordinal": 0, "time": "2027-01-01T00:00:00.000Z"});
        let members = fields.as_object_mut().unwrap();
        members.extend(envelope.as_object().unwrap().clone());
        FollowedEvent { at: "7.0".parse().unwrap(), text: fields.to_string() }
    }

    /// The event that `prop_7` was created.
    pub(crate) fn created(kind: &str, status: &str) -> FollowedEvent {
        let proposal = json!({
            "proposal_id": "prop_7", "status": status, "author": "ann", "created_at": "2027-01-01T00:00:00.000Z",
            "digest": Digest::ZERO, "title": "", "description": "", "type": kind, "content": {},
            "category": "standard", "method": "simple_majority",
        });
        event("proposal_created", json!({"proposal": proposal}))
    }

    pub(crate) fn updated(status: &str) -> FollowedEvent {
        event("proposal_updated", json!({"proposal_id": "prop_7", "status": status}))
    }

    pub(crate) fn voted() -> FollowedEvent {
        event("vote_cast", json!({"proposal_id": "prop_7", "vote_id": "vote_7_1", "voter": "ann"}))
    }
}
