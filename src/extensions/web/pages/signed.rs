//! The texts that people sign, and whether a page shows them.

use std::collections::BTreeMap;

use aegis_answers::proposals::{self, Proposal, SecretVoting, Voting};
use aegis_crypto::{Digest, canonicalize};
use aegis_explain::DocumentEffect;
use aegis_ledger::Terms;
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::api::{Api, ApiError, read};

/// The maximum depth of nested JSON values in a document.
pub(super) const DEPTH_MAX: u8 = 16;

/// The name and the exact value of each member. The page's script compares them with what it is about to sign.
pub(super) type SignedMembers = Vec<(String, String)>;

/// The document and the terms that voters sign.
pub(super) struct SignedTexts {
    document: String,
    pub(super) terms: Terms,
}

impl SignedTexts {
    /// Fails unless the texts are those of the proposal. `aegis ui` relies on this, since it trusts no node.
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Self, ApiError> {
        let id = proposal.proposal_id;
        let (document, terms) = if proposal.state.secret {
            let voting: SecretVoting = read(api, proposals::SECRET_BALLOT.of(id)).await?;
            (voting.document, voting.terms)
        } else {
            let voting: Voting = read(api, proposals::VOTING.of(id)).await?;
            (voting.document, voting.terms)
        };
        if proposal.is_of(document.as_bytes()) {
            Ok(Self { document, terms })
        } else {
            Err(ApiError {
                status: 409,
                code: "mismatch".to_owned(),
                detail: "the node shows another text than the one that you would sign".to_owned(),
                reason: None,
            })
        }
    }

    pub(super) fn effect(&self) -> DocumentEffect {
        DocumentEffect::of(&self.document, None)
    }

    /// The voting digest, which every ballot on this text and these terms contains.
    pub(super) fn digest(&self) -> String {
        let document = Digest::of(&self.document);
        self.terms.voting_digest(document).to_string()
    }

    /// Lists the document and the terms, without the members of the document that the page shows elsewhere.
    pub(super) fn members(&self, shown_elsewhere: &[&str]) -> Result<SignedMembers, ApiError> {
        let terms = serde_json::to_string(&self.terms).expect("terms have only text keys");
        let document = members("document", &self.document, shown_elsewhere)?;
        Ok([document, members("terms", &terms, &[])?].concat())
    }
}

/// Lists the members of a JSON object. `part` is the object's name.
pub(super) fn members(part: &str, object: &str, shown_elsewhere: &[&str]) -> Result<SignedMembers, ApiError> {
    let mut members = Vec::new();
    for (name, value) in parse::<BTreeMap<String, &RawValue>>(object)? {
        if shown_elsewhere.contains(&name.as_str()) {
            continue;
        }
        let text = if value.get().starts_with('"') {
            parse::<String>(value.get())?
        } else {
            canonicalize(value.get(), DEPTH_MAX).map_err(|error| ApiError::unreadable("a signed text", &error))?
        };
        members.push((format!("{part}.{name}"), text));
    }
    Ok(members)
}

pub(super) fn parse<'a, T: Deserialize<'a>>(json: &'a str) -> Result<T, ApiError> {
    serde_json::from_str(json).map_err(|error| ApiError::unreadable("a signed text", &error))
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::{Value, json};

    use super::*;

    pub(in crate::pages) fn document() -> Value {
        json!({
            "title": "Drinks", "description": "For Monday", "justification": "Thirst", "type": "decision",
            "content": {"alternatives": ["Tea", "Cocoa"]}, "method": "budget", "budget": 90,
            "options": [{"cost": 30, "id": "a"}, {"cost": 80, "id": "b"}],
        })
    }

    /// A node's answer about the approved [`document`], with some members changed.
    pub(in crate::pages) fn proposal(changes: &Value) -> Proposal {
        let mut answer = json!({
            "proposal_id": "prop_1", "status": "approved", "author": "ann", "created_at": "2027-01-01T00:00:00.000Z",
            "digest": Digest::of(document().to_string()), "category": "standard",
            "policy": {"name": "standard", "version": 1}, "round": 1, "outcome": "approved", "certified": true,
            "votes": {"for": 0, "against": 0, "abstain": 0, "total": 1},
        });
        for members in [&document(), changes] {
            let members = members.as_object().unwrap().clone();
            answer.as_object_mut().unwrap().extend(members);
        }
        serde_json::from_str(&answer.to_string()).unwrap()
    }

    #[test]
    fn a_node_cannot_show_other_texts_than_the_signed_ones() {
        let document = document().to_string();
        let is_shown = |changes: &Value| proposal(changes).is_of(document.as_bytes());
        assert!(is_shown(&json!({})));
        for changes in [
            json!({"title": "Food"}),
            json!({"description": "For Friday"}),
            json!({"justification": null}),
            json!({"type": "approval"}),
            json!({"content": {"alternatives": ["Cocoa", "Tea"]}}),
            json!({"options": [{"cost": 30, "id": "a"}, {"cost": 8, "id": "b"}]}),
            json!({"budget": 900}),
            json!({"action": "terminate"}),
            json!({"metadata": {"review": {"expect": "No thirst"}}}),
        ] {
            assert!(!is_shown(&changes), "{changes}");
        }
    }
}
