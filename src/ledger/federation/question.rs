//! The question that a body answers: one round of a proposal in its parent.
//!
//! The body's own proposal has the parent's title, description, options and labels where members see them, and the parent's
//! other fields in `content.parent`. The ballot's digest is computed from these, so a ballot counts in the parent only if
//! the members have seen the parent's text.

use std::collections::BTreeMap;

use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Digest, canonicalize};
use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};

use super::report::BodyReport;
use crate::documents::{AnswerVisibility, DEPTH_MAX, Deadline, Document, ProposalSettings};
use crate::refusals::FederationFault;
use crate::results::FullResult;
use crate::tables::{Statement, Terms, text};
use crate::types::{AgentId, Choice, LedgerTime, Level, Method, Outcome, ProposalNo, ProposalType};

/// The methods in which one choice with full confidence says everything.
const PARENT_METHODS: [Method; 5] =
    [Method::SimpleMajority, Method::SuperMajority, Method::Unanimous, Method::Plurality, Method::KOfN];
/// How much the length of a body's vote may differ from the expected one, for clocks and for the way to the ledger.
const PERIOD_LEEWAY_S: u64 = 60;

/// The fields of a JSON object, with their values as they were written.
pub type JsonFields = BTreeMap<String, Box<RawValue>>;

/// A body's vote in one round of a proposal in its parent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BodyVote {
    /// The body's id in the parent.
    pub voter: AgentId,
    pub cluster: Digest,
    #[serde(with = "text")]
    pub proposal: ProposalNo,
    pub round: u32,
    /// The SHA-256 of the parent's document.
    pub document_sha256: Digest,
    pub terms: Terms,
}

/// The signed part of a body's ballot, and its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BodyBallot {
    pub claims: VoteClaims,
    pub report: BodyReport,
}

/// The fields that a body's proposal takes from the parent's.
pub struct CopiedFields {
    pub document: JsonFields,
    /// The fields of `content`, besides the request to the signer.
    pub content: JsonFields,
}

fn raw(value: &impl Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("the value has only texts, numbers and JSON")
}

fn fields_of(json: &str) -> Result<JsonFields, FederationFault> {
    serde_json::from_str(json).map_err(|_| FederationFault::OtherText)
}

fn require(holds: bool, field: &str) -> Result<(), FederationFault> {
    if holds { Ok(()) } else { Err(FederationFault::Differs(field.to_owned())) }
}

impl BodyVote {
    /// Returns the vote that a body's proposal is about. Returns `None` unless the proposal shows the parent's question.
    pub fn shown_by(local: &Document) -> Option<Self> {
        let vote = Self::named_in(&local.content)?;
        let is_shown = [false, true].iter().any(|is_secret| vote.check(local, *is_secret).is_ok());
        is_shown.then_some(vote)
    }

    /// Returns the vote that the content of a proposal names.
    pub fn named_in(content: &str) -> Option<Self> {
        #[derive(Deserialize)]
        struct Content {
            sign: Request,
        }
        #[derive(Deserialize)]
        #[serde(rename_all = "snake_case")]
        enum Request {
            Ballot(Ballot),
        }
        #[derive(Deserialize)]
        #[serde(rename_all = "snake_case")]
        enum Ballot {
            Vote(BodyVote),
        }
        let Request::Ballot(Ballot::Vote(vote)) = serde_json::from_str::<Content>(content).ok()?.sign;
        Some(vote)
    }

    /// Identifies the round. After a restore, the parent can use a proposal's number again for another document.
    pub(crate) fn slot(&self) -> Vec<u8> {
        let (proposal, round) = (self.proposal.0.to_be_bytes(), self.round.to_be_bytes());
        [&proposal[..], &round, self.document_sha256.as_bytes()].concat()
    }

    /// Returns the length of the body's vote if it opens now: four fifths of the time that the parent's round has left.
    pub fn period_s(&self, now: LedgerTime) -> u64 {
        LedgerTime(self.terms.deadline_ms).since_ms(now) / 1_250
    }

    /// Returns the fields of the body's proposal that follow from the parent's document.
    /// Fails if a body cannot vote in this round.
    pub fn copy(&self, parent_text: &str, now: LedgerTime) -> Result<CopiedFields, FederationFault> {
        let parent = self.read_parent(parent_text)?;
        let mut rest = fields_of(parent_text)?;
        let mut document: JsonFields =
            rest.extract_if(.., |name, _| name == "title" || name == "description").collect();
        let mut put = |name: &str, value| document.insert(name.to_owned(), value);
        put("justification", raw(&self.justification(&parent)));
        put("voting_period_s", raw(&self.period_s(now)));
        if !parent.options.is_empty() {
            put("method", raw(&Method::Plurality));
            put("options", raw(&parent.listed_options));
        }
        let mut content = labels_of(&parent)?;
        content.insert("parent".to_owned(), raw(&rest));
        Ok(CopiedFields { document, content })
    }

    fn read_parent(&self, text: &str) -> Result<Document, FederationFault> {
        let parent = Document::parse(text).ok().filter(|_| Digest::of(text) == self.document_sha256);
        let parent = parent.ok_or(FederationFault::OtherText)?;
        if !PARENT_METHODS.iter().any(|it| it.as_str() == self.terms.method) {
            return Err(FederationFault::Method);
        }
        let settings = ProposalSettings::read(parent.settings.as_deref(), Level::LATEST);
        match (settings.unwrap_or_default().results, self.terms.joint_key) {
            (AnswerVisibility::Always, None) => Ok(parent),
            _ => Err(FederationFault::Hidden),
        }
    }

    fn justification(&self, parent: &Document) -> String {
        let (proposal, round) = (self.proposal, self.round);
        let mut note = format!("The result is our ballot on {proposal} of the parent, in round {round}.");
        if !parent.options.is_empty() {
            note.push_str(" After a tie, we abstain there.");
        }
        match &parent.justification {
            Some(reason) => format!("{note} Its author writes:\n\n{reason}"),
            None => note,
        }
    }

    /// Checks that a body's proposal shows the parent's question, and that its author has chosen nothing.
    pub(crate) fn check(&self, local: &Document, is_secret: bool) -> Result<(), FederationFault> {
        let mut content = fields_of(&local.content)?;
        content.remove("sign");
        let rest = content.remove("parent").ok_or(FederationFault::OtherText)?;
        let mut fields = fields_of(rest.get())?;
        let shown = [("title", &local.title), ("description", &local.description)];
        for (name, text) in shown {
            if fields.insert(name.to_owned(), raw(text)).is_some() {
                return Err(FederationFault::OtherText);
            }
        }
        let rebuilt = canonicalize(raw(&fields).get(), DEPTH_MAX);
        let parent = self.read_parent(&rebuilt.map_err(|_| FederationFault::OtherText)?)?;
        require(raw(&content).get() == raw(&labels_of(&parent)?).get(), "content")?;
        require(local.listed_options == parent.listed_options, "options")?;
        let method = (!parent.options.is_empty()).then_some(Method::Plurality);
        require(local.method == method, "method")?;
        require(local.justification == Some(self.justification(&parent)), "justification")?;
        check_plain(local, is_secret)
    }

    /// Checks that the members get as much time as the parent allows.
    pub(crate) fn check_period(&self, local: &Document, now: LedgerTime) -> Result<(), FederationFault> {
        let expected_s = self.period_s(now);
        match local.deadline {
            Deadline::After(period_s) if period_s.abs_diff(expected_s) <= PERIOD_LEEWAY_S => Ok(()),
            Deadline::At(_) | Deadline::After(_) | Deadline::Policy => Err(FederationFault::Period { expected_s }),
        }
    }

    /// Returns the ballot that follows from a closing of the body's vote.
    pub fn ballot(&self, statement: &Statement, result: &FullResult) -> Option<BodyBallot> {
        let choice = choice_of(statement.outcome, result, !self.terms.options.is_empty())?;
        let report = BodyReport::of(statement, result)?;
        let claims = VoteClaims {
            aud: self.cluster,
            sub: self.voter.to_string(),
            proposal: self.proposal.to_string(),
            digest: self.terms.voting_digest(self.document_sha256),
            round: self.round,
            said: choice.as_str().into(),
            confidence: "1".to_owned(),
            justification_sha256: Some(Digest::of(report.to_string())),
            jti: report.jti(),
            iat: i64::try_from(statement.closed_at.0 / 1_000).ok()?,
            exp: None,
            seq: Some(statement.closed_at.0),
        };
        Some(BodyBallot { claims, report })
    }
}

/// Returns the labels of a proposal's options, as the only field of an object.
fn labels_of(parent: &Document) -> Result<JsonFields, FederationFault> {
    let mut content = fields_of(&parent.content)?;
    content.retain(|name, _| name == "alternatives" && !parent.options.is_empty());
    Ok(content)
}

/// Checks that a proposal is a decision that opens at once, under the rules of its policy.
fn check_plain(local: &Document, is_secret: bool) -> Result<(), FederationFault> {
    require(local.kind == ProposalType::Decision, "type")?;
    require(local.open, "open")?;
    require(local.quorum.is_none(), "quorum")?;
    require(local.max_rounds.is_none(), "max_rounds")?;
    require(local.action.is_none() && local.target.is_none(), "action")?;
    require(local.evidence == 0, "evidence")?;
    let mut settings = fields_of(local.settings.as_deref().unwrap_or("{}"))?;
    settings.remove("signer");
    let expected = if is_secret { r#"{"results":"secret"}"# } else { "{}" };
    require(raw(&settings).get() == expected, "metadata.aegis")
}

/// A tie is an abstention, also if the body's count has broken it by the options' ids.
fn choice_of(outcome: Outcome, result: &FullResult, has_options: bool) -> Option<String> {
    let side = match outcome {
        Outcome::Approved | Outcome::Rejected if has_options => {
            let winners = result.winners(None).ok()?;
            match (winners.elected.as_slice(), winners.tied.is_empty()) {
                ([winner], true) if outcome == Outcome::Approved => {
                    return Some(winner.to_string());
                }
                _ => Choice::Abstain,
            }
        }
        Outcome::Approved => Choice::For,
        Outcome::Rejected => Choice::Against,
        Outcome::NoConsensus => Choice::Abstain,
        Outcome::NoQuorum
        | Outcome::Expired
        | Outcome::Cancelled
        | Outcome::Contested
        | Outcome::Escalated
        | Outcome::Halted
        | Outcome::Sealed => return None,
    };
    Some(side.as_str().to_owned())
}
