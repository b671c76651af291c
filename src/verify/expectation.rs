//! Checks that a verdict is the yes that a program needs: by this group, to this content.

use aegis_crypto::{JsonError, JsonLimits, canonicalize};
use aegis_ledger::{Approval, Asked, DEFAULT_SPACE, Name, Outcome, ProposalNo, SpaceId, Verdict, VerdictAnswer};
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::verdict::ProvenVerdict;

/// An error shows this many characters of a content.
const SHOWN_MAX: usize = 400;

/// The decision on which a program may act.
#[derive(Clone, Debug)]
pub struct Expectation {
    /// Canonical JSON.
    content: String,
    /// `None` for `default`.
    pub space: Option<SpaceId>,
    /// The rule of an approval. Without it, the members of the space must have decided.
    pub rule: Option<Name>,
    /// By default, any version of the rule is accepted.
    pub rule_version: Option<u32>,
    pub action: Option<String>,
    pub target: Option<String>,
}

impl Expectation {
    /// Expects the yes of the members of `default` to this JSON content, without an action or a target.
    ///
    /// # Errors
    /// The content is not JSON.
    pub fn of(content: &str) -> Result<Self, JsonError> {
        let content = canonicalize(content, JsonLimits::DEPTH_MAX)?;
        Ok(Self { content, space: None, rule: None, rule_version: None, action: None, target: None })
    }

    const fn asked(&self) -> Asked {
        if self.rule.is_some() { Asked::Rule } else { Asked::Members }
    }

    fn is_group_of(&self, verdict: &Verdict) -> bool {
        let is_version = self.rule_version.is_none_or(|version| verdict.rule_version == Some(version));
        verdict.asked == self.asked() && verdict.rule == self.rule && is_version
    }
}

/// A genuine verdict says something else than the expected yes.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OtherDecision {
    #[error("the answer to {0} is no: its outcome is {outcome}", outcome = .1.as_str())]
    No(ProposalNo, Outcome),
    #[error("the answer to {0} is no: it was approved, but conflicts with {1}")]
    Conflict(ProposalNo, ProposalNo),
    #[error("{0} has elected an option, which is not a yes")]
    Election(ProposalNo),
    #[error("{proposal} was decided in the space {found}, not in {expected}")]
    Space { proposal: ProposalNo, found: String, expected: String },
    #[error("{proposal} was decided by {found}, not by {expected}")]
    Group { proposal: ProposalNo, found: String, expected: String },
    #[error("the document of {0} is erased, so nothing shows its content")]
    Erased(ProposalNo),
    #[error("{0} has another content: {text}", text = shortened(.1))]
    Content(ProposalNo, String),
    #[error("{proposal} has {}, but {} is expected", named(field, found.as_deref()), named(field, expected.as_deref()))]
    Field { proposal: ProposalNo, field: &'static str, found: Option<String>, expected: Option<String> },
}

fn shortened(content: &str) -> String {
    let kept = String::from_iter(content.chars().take(SHOWN_MAX));
    if kept.len() < content.len() { kept + "..." } else { kept }
}

fn named(field: &str, value: Option<&str>) -> String {
    value.map_or_else(|| format!("no {field}"), |value| format!("the {field} {value:?}"))
}

/// Names the group that a verdict has asked.
#[must_use]
pub fn group_of(verdict: &Verdict) -> String {
    group(verdict.asked, verdict.signer.as_ref().or(verdict.rule.as_ref()), verdict.rule_version)
}

fn group(asked: Asked, name: Option<&Name>, version: Option<u32>) -> String {
    let name = name.map_or("", Name::as_str);
    match (asked, version) {
        (Asked::Members, _) => "the members".to_owned(),
        (Asked::Deciders, _) => "the cluster's deciders".to_owned(),
        (Asked::Meeting, _) => "a meeting".to_owned(),
        (Asked::Chosen, _) => "electors whom the author has chosen".to_owned(),
        (Asked::Rule, None) => format!("the approvers under the rule {name}"),
        (Asked::Rule, Some(version)) => format!("the approvers under version {version} of the rule {name}"),
        (Asked::Signer, _) => format!("the people of the signer {name}"),
        (Asked::Arbiter, _) => "the policy's arbiter".to_owned(),
    }
}

/// The fields of a document that say what was decided.
#[derive(Deserialize)]
struct DecidedFields {
    content: Box<RawValue>,
    action: Option<String>,
    target: Option<String>,
}

impl ProvenVerdict {
    /// # Errors
    /// The verdict is not a yes, or it is that of another group or to something else.
    pub fn says_yes_to(&self, expected: &Expectation) -> Result<(), OtherDecision> {
        let (verdict, proposal) = (&self.verdict, self.verdict.proposal);
        match verdict.answer {
            VerdictAnswer::Yes => {}
            VerdictAnswer::No => {
                let conflict = verdict.conflict.map(|later| OtherDecision::Conflict(proposal, later));
                return Err(conflict.unwrap_or(OtherDecision::No(proposal, verdict.outcome)));
            }
            VerdictAnswer::Option => return Err(OtherDecision::Election(proposal)),
        }
        if verdict.space != expected.space {
            let expected = expected.space.as_ref().map_or(DEFAULT_SPACE, SpaceId::as_str).to_owned();
            return Err(OtherDecision::Space { proposal, found: verdict.space_name().to_owned(), expected });
        }
        if !expected.is_group_of(verdict) {
            let expected = group(expected.asked(), expected.rule.as_ref(), expected.rule_version);
            return Err(OtherDecision::Group { proposal, found: group_of(verdict), expected });
        }
        let document = self.document.as_deref().ok_or(OtherDecision::Erased(proposal))?;
        let other_content = |found: &str| OtherDecision::Content(proposal, found.to_owned());
        let fields: DecidedFields = serde_json::from_str(document).map_err(|_| other_content(document))?;
        let content = match verdict.asked {
            Asked::Rule => {
                Approval::read(fields.content.get()).map_err(|_| other_content(fields.content.get()))?.action
            }
            _ => fields.content,
        };
        // A document is canonical.
        if content.get() != expected.content {
            return Err(other_content(content.get()));
        }
        for (field, found, expected) in
            [("action", fields.action, &expected.action), ("target", fields.target, &expected.target)]
        {
            if found != *expected {
                return Err(OtherDecision::Field { proposal, field, found, expected: expected.clone() });
            }
        }
        Ok(())
    }
}
