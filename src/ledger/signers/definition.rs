//! The definition of a signer, and the terms that it demands of every proposal about the signer.
//!
//! The key of a signer means that `need` of its fixed people have voted for the message. Owners and managers can change
//! groups, roles and policies, so none of these is part of that rule.

use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Serialize};

use super::kind::SignerKind;
use crate::documents::{Document, ELECTORS_MAX, Electorate, ProposalSettings};
use crate::refusals::{Refusal, SignerFault};
use crate::types::{AgentId, Category, Name, ProposalNo, ProposalType, SpaceId};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignerDefinition {
    pub kind: SignerKind,
    /// The agents who decide, sorted by id.
    pub people: Vec<AgentId>,
    /// The number of people who must vote for a proposal.
    pub need: u32,
    /// The category whose policy must also approve a proposal. Without one, the people decide by approval.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<Category>,
    /// The group from which the people were taken. Its later members do not count until a change adds them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<Name>,
    /// Whether the requester must have signed a request. From level 7 on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub signed_requests: bool,
}

/// Returns the id of a signer. `document` is the digest of the document that has created it.
pub fn signer_id(
    cluster: Digest,
    space: Option<&SpaceId>,
    name: &Name,
    created_by: ProposalNo,
    document: Digest,
) -> Digest {
    Hasher::tagged("aegis/signer/id/1")
        .digest(&cluster)
        .bytes(space.map_or("", SpaceId::as_str).as_bytes())
        .bytes(name.as_str().as_bytes())
        .u64(created_by.0)
        .digest(&document)
        .finish()
}

/// Returns the id of the built-in signer.
pub fn decisions_signer_id(cluster: Digest) -> Digest {
    Hasher::tagged("aegis/signer/decisions/1").digest(&cluster).finish()
}

/// The purpose of a proposal, as far as the terms of its vote depend on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    /// The people decide whether the signer is created. The requester cannot approve, so all others are enough.
    Creation,
    /// The people decide for or against something.
    Consent,
    /// The signature reports the outcome of the vote.
    Outcome,
}

impl SignerDefinition {
    pub(super) fn check(&self) -> Result<(), Refusal> {
        let (need, people) = (self.need, self.people.len());
        if !(1..=ELECTORS_MAX).contains(&people) || !self.people.is_sorted_by(|a, b| a < b) {
            let max = ELECTORS_MAX;
            return Err(Refusal::invalid("people", SignerFault::People { max }));
        }
        if need == 0 || u64::from(need) > count(people) {
            return Err(Refusal::invalid("need", SignerFault::Need { need, people }));
        }
        if self.category == Some(Category::Emergency) {
            return Err(Refusal::invalid("category", SignerFault::Emergency));
        }
        self.kind.check()
    }

    /// Returns the number of votes that a proposal needs if `asked` people can vote.
    pub(super) fn votes_needed(&self, question: Question, asked: usize) -> u64 {
        match question {
            Question::Creation => u64::from(self.need).min(count(asked)).max(1),
            Question::Consent | Question::Outcome => self.need.into(),
        }
    }

    /// Checks that only the signer's people decide on a document, and in the signer's way. Returns the electors.
    pub(super) fn check_terms<'a>(
        &self,
        document: &'a Document,
        settings: &ProposalSettings,
        question: Question,
    ) -> Result<&'a [AgentId], Refusal> {
        self.check_type(document, question)?;
        let is_consent = question != Question::Outcome;
        let forbidden = [
            ("action", document.action.is_some()),
            ("method", is_consent && document.method.is_some()),
            ("metadata.aegis.rule", settings.rule.is_some()),
            ("metadata.aegis.repeats", settings.repeats.is_some()),
        ];
        if let Some((field, _)) = forbidden.into_iter().find(|(_, is_present)| *is_present) {
            let fault = SignerFault::Forbidden(field.to_owned());
            return Err(Refusal::invalid(field, fault));
        }
        let is_known = |id| self.people.binary_search(id).is_ok();
        let asked = match &document.electorate {
            Some(Electorate::Agents(asked)) if asked.iter().all(is_known) => asked,
            _ => return Err(Refusal::invalid("electorate", SignerFault::OtherElectors)),
        };
        let (need, of) = (self.votes_needed(question, asked.len()), count(asked.len()));
        if of < need {
            let fault = SignerFault::TooFewVoters { need, found: of };
            return Err(Refusal::invalid("electorate", fault));
        }
        if document.is_approval() && document.approvals_needed() != Some((need, of)) {
            let fault = SignerFault::OtherQuorum { need, of };
            return Err(Refusal::invalid("quorum", fault));
        }
        Ok(asked)
    }

    fn check_type(&self, document: &Document, question: Question) -> Result<(), Refusal> {
        let is_decision = document.kind == ProposalType::Decision;
        // An approval cannot have options, and ends as soon as too few can still approve.
        let by_vote = (question == Question::Outcome).then_some(Category::Standard);
        let fault = match self.category.or(by_vote) {
            None if document.is_approval() => return Ok(()),
            None => SignerFault::NotAnApproval,
            Some(category) if is_decision && document.category == category => return Ok(()),
            Some(category) => SignerFault::NotADecision(category),
        };
        Err(Refusal::invalid("type", fault))
    }
}

pub(super) fn count(len: usize) -> u64 {
    u64::try_from(len).unwrap_or(u64::MAX)
}
