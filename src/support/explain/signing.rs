//! Says in words what a proposal about a signer would sign or change.

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::plain;
use aegis_answers::proposals::Proposal;
use aegis_language::{Text, ToText as _, t};
use aegis_ledger::{
    AgentId, BallotRequest, Document, Name, NamedSigner, ProposalNo, SignatureRequest, SignerDefinition, SignerKind,
    SignerSubject,
};
use serde::Deserialize as _;
use serde_json::Value;

use crate::safe::{transaction_facts, wallet};
pub use crate::sentence::Facts;
use crate::sentence::name_list;
use crate::time::duration;
use crate::words::category_name;

/// The subject of a proposal about a signer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubjectWords {
    pub heading: Text,
    pub facts: Facts,
    /// The people of a new definition, for those who can show their names.
    pub people: Vec<AgentId>,
}

impl SubjectWords {
    /// Returns `None` if the approval is not about a signer, or about one of a kind that this version does not know.
    pub fn of_approval(approval: &ApprovalDetails, present: Option<&SignerDefinition>) -> Option<Self> {
        let subject = serde_json::from_str(approval.action.get()).ok()?;
        Self::new(approval.signer.as_ref()?, &subject, present)
    }

    /// Like [`Self::of_approval`], for a decision.
    pub fn of_decision(proposal: &Proposal, present: Option<&SignerDefinition>) -> Option<Self> {
        let subject = serde_json::from_str(proposal.content.get()).ok()?;
        Self::new(&signer_of(proposal)?, &subject, present)
    }

    /// A new definition is compared with `present`, which must be the one that the document names.
    pub fn new(signer: &Name, subject: &SignerSubject, present: Option<&SignerDefinition>) -> Option<Self> {
        let (heading, facts) = match subject {
            SignerSubject::DefineSigner(new) => (
                t!("signer-gets-definition", signer),
                present.map_or_else(|| definition_facts(new), |present| changed_facts(present, new)),
            ),
            SignerSubject::EndSigner {} => {
                (t!("signer-ends", signer), vec![(t!("signer-label-warning"), t!("signer-key-lost"))])
            }
            SignerSubject::Sign(request) => request_facts(signer, request)?,
        };
        Some(Self {
            heading,
            facts,
            people: match subject {
                SignerSubject::DefineSigner(new) => new.people.clone(),
                _ => Vec::new(),
            },
        })
    }
}

/// Returns the signer that the field `metadata` of a document names.
pub fn signer_in(metadata: &Value) -> Option<Name> {
    Name::deserialize(metadata.pointer("/aegis/signer/name")?).ok()
}

/// Says who decides, as in `2 of 3 people, by approval`.
pub fn deciders(definition: &SignerDefinition) -> Text {
    let (need, people) = (definition.need, definition.people.len());
    match definition.category.map(category_name) {
        None => t!("signer-people-by-approval", need, people),
        Some(category) => t!("signer-people-by-decision", need, people, category),
    }
}

/// The name of the fact that lists the ids of a signer's people.
pub fn people_label() -> Text {
    t!("signer-label-people")
}

/// Returns the signer that a proposal is about.
pub fn signer_of(proposal: &Proposal) -> Option<Name> {
    signer_in(&serde_json::from_str(proposal.metadata.as_ref()?.get()).ok()?)
}

/// Returns the facts of a new definition, each with what it was before if that differs.
fn changed_facts(present: &SignerDefinition, new: &SignerDefinition) -> Facts {
    let (before, after) = (definition_facts(present), definition_facts(new));
    let value_in =
        |facts: &Facts, name: &Text| facts.iter().find(|(known, _)| known == name).map(|(_, value)| value.clone());
    let gone = before.iter().filter(|(name, _)| value_in(&after, name).is_none());
    let gone: Facts = gone.map(|(name, was)| (name.clone(), t!("signer-value-removed", was))).collect();
    let mut facts = Facts::new();
    for (name, value) in after.iter().cloned() {
        match value_in(&before, &name) {
            Some(was) if was == value => facts.push((name, value)),
            // Pages list the new people by their names, in place of the first of these facts.
            Some(was) if name == people_label() => facts.extend([(name, value), (t!("signer-label-people-were"), was)]),
            Some(was) => facts.push((name, t!("signer-value-changed", value, was))),
            None => facts.push((name, t!("signer-value-added", value))),
        }
    }
    [facts, gone].concat()
}

/// Returns the proposal with the definition that a document replaces, if it changes a signer.
pub fn replaced_definition(document: &Document) -> Option<ProposalNo> {
    match SignerSubject::of(document).ok()?? {
        (named, SignerSubject::DefineSigner(_)) => named.definition,
        _ => None,
    }
}

/// Returns the name and the definition in a document that creates or changes a signer.
pub fn definition_in(document: &Document) -> Option<(NamedSigner, SignerDefinition)> {
    match SignerSubject::of(document).ok()?? {
        (named, SignerSubject::DefineSigner(definition)) => Some((named, definition)),
        _ => None,
    }
}

pub fn definition_facts(definition: &SignerDefinition) -> Facts {
    let longest =
        |seconds: u32| (t!("signer-label-valid-for"), t!("signer-at-most", period = duration(seconds.into())));
    let signs = |what| (t!("signer-label-signs"), what);
    let mut facts = match &definition.kind {
        SignerKind::Jwt(jwt) => {
            let audience = jwt.audience.as_ref().map(|audience| (t!("signer-label-audience"), written(audience)));
            let facts = [signs(t!("signer-kind-receipts")), longest(jwt.longest_s)];
            facts.into_iter().chain(audience).collect()
        }
        SignerKind::Ssh(ssh) => {
            let forwarding = ssh.forwarding.then(|| (t!("signer-label-forwarding"), t!("signer-forwarding-ports")));
            let logins = Vec::from_iter(ssh.logins.iter().map(written));
            let facts =
                [signs(t!("signer-kind-ssh")), (t!("signer-label-logins"), name_list(&logins)), longest(ssh.longest_s)];
            facts.into_iter().chain(forwarding).collect()
        }
        SignerKind::File(file) => {
            vec![signs(t!("signer-kind-files")), (t!("signer-label-namespace"), written(&file.namespace))]
        }
        SignerKind::Ballot(body) => vec![
            signs(t!("signer-kind-ballots")),
            (t!("signer-label-parent"), written(body.parent)),
            (t!("signer-label-relay"), written(&body.relay)),
            (t!("signer-label-votes"), if body.secret { t!("signer-votes-secret") } else { t!("signer-votes-open") }),
        ],
        SignerKind::Safe(safe) => {
            let wallet = safe.wallet.map_or_else(|| t!("signer-no-safe-yet"), wallet);
            vec![signs(t!("signer-kind-safe")), ("Safe".to_text(), wallet)]
        }
    };
    facts.extend([(t!("signer-label-needs"), deciders(definition)), (people_label(), name_list(&definition.people))]);
    facts.extend(definition.signed_requests.then(|| (t!("signer-label-requests"), t!("signer-requests-signed"))));
    facts.extend(definition.group.as_ref().map(|group| (t!("signer-label-group"), t!("signer-later-members", group))));
    facts
}

/// Returns the heading and the facts of a request.
fn request_facts(signer: &Name, request: &SignatureRequest) -> Option<(Text, Facts)> {
    let lifetime =
        |seconds: u32| (t!("signer-label-valid-for"), t!("signer-after-final", period = duration(seconds.into())));
    Some(match request {
        SignatureRequest::Jwt(jwt) => (
            t!("signer-signs-receipt", signer),
            vec![(t!("signer-label-action"), written(jwt.action.get())), lifetime(jwt.lifetime_s)],
        ),
        SignatureRequest::Ssh(ssh) => (
            t!("signer-signs-ssh", signer),
            vec![
                (t!("signer-label-logs-in-as"), written(&ssh.login)),
                (t!("signer-label-on-servers"), t!("signer-every-server")),
                (t!("signer-label-with-key"), written(ssh.public_key.fingerprint())),
                lifetime(ssh.lifetime_s),
                (
                    t!("signer-label-permits"),
                    if ssh.forwarding { t!("signer-permits-forwarding") } else { t!("signer-permits-no-forwarding") },
                ),
            ],
        ),
        SignatureRequest::File(file) => (
            t!("signer-signs-file", signer),
            vec![
                ("SHA-256".to_text(), written(file.sha256)),
                (t!("signer-label-namespace"), written(&file.namespace)),
                (t!("signer-label-file-name"), written(&file.name)),
            ],
        ),
        SignatureRequest::Safe(safe) => (t!("signer-signs-transaction", signer), transaction_facts(safe)),
        SignatureRequest::Ballot(BallotRequest::Registration(body)) => (
            t!("signer-signs-registration", signer),
            vec![
                (t!("signer-label-as-agent"), written(&body.agent_id)),
                (t!("signer-label-type"), written(body.r#type.as_str())),
                (t!("signer-label-weight"), written(body.weight)),
            ],
        ),
        // The proposal itself shows the parent's question.
        SignatureRequest::Ballot(BallotRequest::Vote(_)) => return None,
    })
}

/// Quotes a value of a document without its control characters.
fn written(value: impl ToString) -> Text {
    Text::verbatim(plain(&value.to_string()))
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
        assert_eq!(words.heading, "the signer treasury signs a transaction of its Safe");
        assert!(words.facts[0].1.to_string().starts_with("10 ETH "), "{words:?}");
        assert_eq!(words.facts[3].0, "nonce");
        assert_eq!(words.facts[3].1, "5, in place of an earlier request");
        assert_eq!(words.facts[4].1, "1 of 1 owners, as the requester states");
    }

    #[test]
    fn the_name_of_a_file_cannot_reverse_the_text() {
        let file = json!({"name": "a\u{202e}gz.exe", "sha256": "0".repeat(64), "namespace": "file"});
        assert!(!words(&json!({"file": file})).facts[2].1.to_string().contains('\u{202e}'));
    }
}
