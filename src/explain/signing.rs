//! Says in words what a proposal about a signer would sign or change.

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::plain;
use aegis_answers::proposals::Proposal;
use aegis_ledger::{
    AgentId, BallotRequest, Document, Name, NamedSigner, ProposalNo, SignatureRequest,
    SignerDefinition, SignerKind, SignerSubject,
};
use serde::Deserialize as _;
use serde_json::Value;

use crate::safe::{transaction_facts, wallet};
pub use crate::sentence::Facts;
use crate::sentence::joined;
use crate::time::duration;

/// The subject of a proposal about a signer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubjectWords {
    pub heading: String,
    pub facts: Facts,
    /// The people of a new definition, for those who can show their names.
    pub people: Vec<AgentId>,
}

impl SubjectWords {
    /// Returns `None` if the approval is not about a signer, or about one of a kind that this version does not know.
    #[must_use]
    pub fn of_approval(
        approval: &ApprovalDetails,
        present: Option<&SignerDefinition>,
    ) -> Option<Self> {
        let subject = serde_json::from_str(approval.action.get()).ok()?;
        Self::new(approval.signer.as_ref()?, &subject, present)
    }

    /// Like [`Self::of_approval`], for a decision.
    #[must_use]
    pub fn of_decision(proposal: &Proposal, present: Option<&SignerDefinition>) -> Option<Self> {
        let subject = serde_json::from_str(proposal.content.get()).ok()?;
        Self::new(&signer_of(proposal)?, &subject, present)
    }

    /// A new definition is compared with `present`, which must be the one that the document names.
    #[must_use]
    pub fn new(
        signer: &Name,
        subject: &SignerSubject,
        present: Option<&SignerDefinition>,
    ) -> Option<Self> {
        let (heading, facts) = match subject {
            SignerSubject::DefineSigner(new) => (
                format!("the signer {signer} gets this definition"),
                present.map_or_else(
                    || definition_facts(new),
                    |present| changed_facts(present, new),
                ),
            ),
            SignerSubject::EndSigner {} => {
                let lost =
                    "its key is lost for ever, and so is any money that only this signer can reach";
                (
                    format!("the signer {signer} ends"),
                    vec![("warning", lost.to_owned())],
                )
            }
            SignerSubject::Sign(request) => {
                let (what, facts) = request_facts(request)?;
                (format!("the signer {signer} signs {what}"), facts)
            }
        };
        let facts = facts.into_iter().map(|(name, value)| (name, plain(&value)));
        Some(Self {
            heading,
            facts: facts.collect(),
            people: match subject {
                SignerSubject::DefineSigner(new) => new.people.clone(),
                _ => Vec::new(),
            },
        })
    }
}

/// Returns the signer that the field `metadata` of a document names.
#[must_use]
pub fn signer_in(metadata: &Value) -> Option<Name> {
    Name::deserialize(metadata.pointer("/aegis/signer/name")?).ok()
}

/// Says who decides, as in `2 of 3 people, by approval`.
#[must_use]
pub fn deciders(definition: &SignerDefinition) -> String {
    let (need, people) = (definition.need, definition.people.len());
    match definition.category {
        None => format!("{need} of {people} people, by approval"),
        Some(category) => format!(
            "{need} of {people} people, in a {} decision",
            category.as_str()
        ),
    }
}

/// Returns the signer that a proposal is about.
#[must_use]
pub fn signer_of(proposal: &Proposal) -> Option<Name> {
    signer_in(&serde_json::from_str(proposal.metadata.as_ref()?.get()).ok()?)
}

/// Returns the facts of a new definition, each with what it was before if that differs.
fn changed_facts(present: &SignerDefinition, new: &SignerDefinition) -> Facts {
    let (before, after) = (definition_facts(present), definition_facts(new));
    let value_in = |facts: &Facts, name| {
        facts
            .iter()
            .find(|(known, _)| *known == name)
            .map(|(_, value)| value.clone())
    };
    let gone = before
        .iter()
        .filter(|(name, _)| value_in(&after, *name).is_none());
    let gone: Facts = gone
        .map(|(name, was)| (*name, format!("none; was {was}")))
        .collect();
    let mut facts = Facts::new();
    for (name, value) in after.iter().cloned() {
        match value_in(&before, name) {
            Some(was) if was == value => facts.push((name, value)),
            // Pages list the new people by their names, in place of the first of these facts.
            Some(was) if name == "people" => facts.extend([(name, value), ("people were", was)]),
            was => facts.push((
                name,
                format!("{value}; was {}", was.as_deref().unwrap_or("not set")),
            )),
        }
    }
    [facts, gone].concat()
}

/// Returns the proposal with the definition that a document replaces, if it changes a signer.
#[must_use]
pub fn replaced_definition(document: &Document) -> Option<ProposalNo> {
    match SignerSubject::of(document).ok()?? {
        (named, SignerSubject::DefineSigner(_)) => named.definition,
        _ => None,
    }
}

/// Returns the name and the definition in a document that creates or changes a signer.
#[must_use]
pub fn definition_in(document: &Document) -> Option<(NamedSigner, SignerDefinition)> {
    match SignerSubject::of(document).ok()?? {
        (named, SignerSubject::DefineSigner(definition)) => Some((named, definition)),
        _ => None,
    }
}

#[must_use]
pub fn definition_facts(definition: &SignerDefinition) -> Facts {
    let longest = |seconds: u32| ("valid for", format!("at most {}", duration(seconds.into())));
    let signs = |what: &str| ("signs", what.to_owned());
    let mut facts = match &definition.kind {
        SignerKind::Jwt(jwt) => {
            let audience = jwt.audience.clone().map(|audience| ("audience", audience));
            let facts = [signs("receipts (JWT)"), longest(jwt.longest_s)];
            facts.into_iter().chain(audience).collect()
        }
        SignerKind::Ssh(ssh) => {
            let forwarding = ssh.forwarding.then(|| {
                (
                    "forwarding",
                    "of ports, if a request asks for it".to_owned(),
                )
            });
            let facts = [
                signs("SSH certificates"),
                ("logins", joined(&ssh.logins)),
                longest(ssh.longest_s),
            ];
            facts.into_iter().chain(forwarding).collect()
        }
        SignerKind::File(file) => vec![signs("files"), ("namespace", file.namespace.clone())],
        SignerKind::Ballot(body) => vec![
            signs("its people's decisions, as ballots in a parent body"),
            ("parent cluster", body.parent.to_string()),
            ("relay", body.relay.to_string()),
            (
                "votes",
                if body.secret { "secret" } else { "open" }.to_owned(),
            ),
        ],
        SignerKind::Safe(safe) => {
            let wallet = safe.wallet.map_or_else(|| "none yet".to_owned(), wallet);
            vec![signs("transactions of a Safe"), ("Safe", wallet)]
        }
    };
    let people: Vec<_> = definition.people.iter().map(|id| id.as_str()).collect();
    facts.extend([("needs", deciders(definition)), ("people", joined(&people))]);
    facts.extend(
        definition
            .signed_requests
            .then(|| ("requests", "must be signed by their requester".to_owned())),
    );
    let later = |group| {
        format!("{group}; its later members count only after these people have approved them")
    };
    facts.extend(
        definition
            .group
            .as_ref()
            .map(|group| ("group", later(group))),
    );
    facts
}

fn request_facts(request: &SignatureRequest) -> Option<(&'static str, Facts)> {
    let lifetime = |seconds: u32| {
        (
            "valid for",
            format!("{} after the decision is final", duration(seconds.into())),
        )
    };
    Some(match request {
        SignatureRequest::Jwt(jwt) => (
            "a receipt (JWT) for this action",
            vec![
                ("action", jwt.action.get().to_owned()),
                lifetime(jwt.lifetime_s),
            ],
        ),
        SignatureRequest::Ssh(ssh) => (
            "an SSH certificate",
            vec![
                ("logs in as", ssh.login.clone()),
                ("on", "every server that trusts this signer".to_owned()),
                ("with the key", ssh.public_key.fingerprint()),
                lifetime(ssh.lifetime_s),
                (
                    "permits",
                    match ssh.forwarding {
                        true => "any command, a terminal, and port forwarding to every host that the server reaches",
                        false => "any command and a terminal, but no forwarding",
                    }.to_owned(),
                ),
            ],
        ),
        SignatureRequest::File(file) => (
            "the file with this digest",
            vec![
                ("SHA-256", file.sha256.to_string()),
                ("namespace", file.namespace.clone()),
                ("name (unsigned)", file.name.clone()),
            ],
        ),
        SignatureRequest::Safe(safe) => ("a transaction of its Safe", transaction_facts(safe)),
        SignatureRequest::Ballot(BallotRequest::Registration(body)) => (
            "its registration in the parent body",
            vec![
                ("as the agent", body.agent_id.to_string()),
                ("type", body.r#type.as_str().to_owned()),
                ("weight", body.weight.to_string()),
            ],
        ),
        // The proposal itself shows the parent's question.
        SignatureRequest::Ballot(BallotRequest::Vote(_)) => return None,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const PARTY: &str = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    fn words(request: &Value) -> SubjectWords {
        let subject = serde_json::from_str(&json!({"sign": request}).to_string()).unwrap();
        SubjectWords::new(&"treasury".parse().unwrap(), &subject, None).unwrap()
    }

    #[test]
    fn a_replacement_says_that_it_is_one() {
        let words = words(&json!({"safe": {
            "wallet": {"chain_id": 1, "address": PARTY}, "nonce": 5, "replace": true, "owners": [PARTY], "threshold": 1,
            "action": {"call": {"to": PARTY, "value_wei": "10000000000000000000"}},
        }}));
        assert_eq!(
            words.heading,
            "the signer treasury signs a transaction of its Safe"
        );
        assert!(words.facts[0].1.starts_with("10 ETH "), "{words:?}");
        assert_eq!(
            words.facts[3],
            ("nonce", "5, in place of an earlier request".to_owned())
        );
        assert_eq!(words.facts[4].1, "1 of 1 owners, as the requester states");
    }

    #[test]
    fn the_name_of_a_file_cannot_reverse_the_text() {
        let file =
            json!({"name": "a\u{202e}gz.exe", "sha256": "0".repeat(64), "namespace": "file"});
        assert!(
            !words(&json!({"file": file})).facts[2]
                .1
                .contains('\u{202e}')
        );
    }
}
