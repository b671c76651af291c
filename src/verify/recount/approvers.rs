//! Reads the answers to an approval request from the signed ballots in its bundle.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::{
    AgentId, Approval, CheckedBallot, Choice, Document, Electorate, FrozenTerms, LedgerTime, NamedRule, without_salt,
};
use serde::Serialize;
use serde_json::value::RawValue;

/// One agent's answer.
#[derive(Clone, Debug, Serialize)]
pub struct ApproverAnswer {
    pub agent: AgentId,
    /// The time of the signature, by the agent's own clock.
    pub signed_at: String,
    /// The agent's reason, if the bundle contains it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    #[serde(skip)]
    approves: bool,
}

/// The counted answer of each agent.
#[derive(Clone, Debug, Default)]
pub(crate) struct ApprovalAnswers(BTreeMap<AgentId, ApproverAnswer>);

/// An approval request with its action, its approvers and their answers.
#[derive(Clone, Debug, Serialize)]
pub struct Approvers {
    requester: String,
    action: Box<RawValue>,
    /// The SHA-256 digest of the random number that identifies the approved run.
    run_sha256: Digest,
    /// The number of approvals that were required.
    need: u64,
    /// The rule that determined the approvers. `None` if the requester chose them.
    pub rule: Option<NamedRule>,
    pub approved_by: Vec<ApproverAnswer>,
    pub refused_by: Vec<ApproverAnswer>,
    pub asked: Vec<AgentId>,
    /// The deadline for answers.
    pub until: String,
}

impl ApprovalAnswers {
    /// Records a counted ballot. It replaces an earlier one of the same agent.
    pub(crate) fn take(&mut self, ballot: &CheckedBallot, reason: Option<&str>) {
        let signed_ms = u64::try_from(ballot.iat).unwrap_or(0).saturating_mul(1_000);
        let answer = ApproverAnswer {
            agent: ballot.voter.clone(),
            signed_at: LedgerTime(signed_ms).rfc3339(),
            reason: reason.map(|reason| without_salt(reason).to_owned()),
            approves: ballot.said.choice() == Some(Choice::For.as_str()),
        };
        self.0.insert(ballot.voter.clone(), answer);
    }
}

impl Approvers {
    /// Returns the request with its answers, or `None` if the document is not an approval request.
    pub(crate) fn of(document: &Document, answers: ApprovalAnswers, frozen: &FrozenTerms) -> Option<Self> {
        let asked = match &document.electorate {
            Some(Electorate::Agents(asked)) if document.is_approval() => asked,
            _ => return None,
        };
        let Approval { requester, run_sha256, action } = Approval::read(&document.content).ok()?;
        let answers = answers.0.into_values();
        let (approved_by, refused_by) = answers.partition(|answer| answer.approves);
        Some(Self {
            requester,
            action,
            run_sha256,
            need: frozen.quorum_required,
            rule: document.rule(),
            approved_by,
            refused_by,
            asked: asked.clone(),
            until: frozen.deadline.rfc3339(),
        })
    }
}
