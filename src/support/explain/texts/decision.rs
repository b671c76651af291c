//! Describes a certified statement, with or without the texts whose digests it contains.

use std::fmt::Display;

use aegis_language::{Text, t};
use aegis_ledger::{AgentId, Outcome, Statement};
use aegis_verify::{Approvers, Decision};

use crate::texts::DecisionTexts;
use crate::words::status_name;

/// A decision in words.
///
/// The values can contain text that others wrote: remove control characters before you print them on a terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    pub title: String,
    pub rows: Vec<Row>,
}

/// A named value of an [`Explanation`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: &'static str,
    pub value: String,
    /// The reason that an agent gave, in its own words. It can have several lines.
    pub reason: Option<String>,
}

impl Explanation {
    /// Explains a statement alone. It contains only digests of the texts.
    pub fn of_statement(statement: &Statement) -> Self {
        let mut explanation =
            Self::titled(format!("{} is {}: {}", statement.proposal, statement.outcome.as_str(), closing(statement)));
        explanation.put_times(statement);
        explanation.put("document", statement.proposal_digest);
        let electors = statement.voting.as_ref().map_or(0, |voting| voting.electorate_size);
        explanation.put(
            "ballots",
            format_args!(
                "{} recorded, including any that were replaced later; {electors} electors; root {}",
                statement.ballots_count, statement.ballots_root
            ),
        );
        if statement.voting.is_some() {
            explanation.put("electors", "only the document shows whether the author chose them");
        }
        if statement.outcome == Outcome::Approved {
            explanation.put("options", "only the document shows whether the voters said yes, or an option won");
        }
        explanation.put("result", statement.result);
        explanation.put_consequences(statement);
        explanation
    }

    /// Explains a statement with its document and its full result. For an approval, the explanation also lists the
    /// answers.
    pub fn of_decision(statement: &Statement, texts: &DecisionTexts, approvers: Option<&Approvers>) -> Self {
        let mut explanation = Self::titled(texts.title());
        explanation.put("decision", decision(statement, texts));
        for (name, value) in texts.rows(statement.outcome) {
            explanation.put(name, value);
        }
        if let Some(approvers) = approvers {
            explanation.put_approvers(approvers);
        }
        explanation.put_times(statement);
        let closing = closing(statement);
        explanation.put("proposal", format_args!("{}, {closing}", statement.proposal));
        if let Some(space) = &texts.space {
            explanation.put("space", space);
        }
        explanation.put_consequences(statement);
        explanation
    }

    pub(super) const fn titled(title: String) -> Self {
        Self { title, rows: Vec::new() }
    }

    pub(super) fn put(&mut self, name: &'static str, value: impl Display) {
        self.rows.push(Row { name, value: value.to_string(), reason: None });
    }

    fn put_approvers(&mut self, approvers: &Approvers) {
        for (name, answers) in [("yes", &approvers.approved_by), ("no", &approvers.refused_by)] {
            self.rows.extend(answers.iter().map(|answer| Row {
                name,
                value: format!("{} at {}", answer.agent, answer.signed_at),
                reason: answer.reason.clone(),
            }));
        }
        let asked = approvers.asked.iter().map(AgentId::as_str).collect::<Vec<_>>().join(", ");
        self.put("asked", format_args!("{asked}, until {}", approvers.until));
    }

    fn put_times(&mut self, statement: &Statement) {
        self.put("closed", statement.closed_at.rfc3339());
        let last = statement.final_after.rfc3339();
        self.put("final", format_args!("not before {last}; only the verdict shows how the proposal has ended"));
    }

    /// Adds the consequences of the closing: it can replace an earlier closing, start a new round or appoint a new
    /// committee.
    fn put_consequences(&mut self, statement: &Statement) {
        if statement.incarnation > 0 {
            let incarnation = statement.incarnation;
            self.put("restored", format_args!("in incarnation {incarnation}"));
        }
        if let Some(next) = &statement.next_committee {
            let names: Vec<_> = next.seats.iter().map(|seat| seat.name.as_str()).collect();
            let (epoch, names) = (next.epoch, names.join(", "));
            self.put("decides", format_args!("the committee of epoch {epoch}: {names}"));
        }
        if let Some(ordinal) = statement.supersedes {
            self.put("replaces", format_args!("closing {ordinal}"));
        }
        if let Some(objections) = statement.objections {
            self.put(
                "objected",
                format_args!(
                    "committee members have ballots that the count omits, digest {objections}; a new round follows"
                ),
            );
        }
    }
}

/// Names the round, the closing and the cluster of a statement.
fn closing(statement: &Statement) -> String {
    format!("round {}, closing {} of cluster {}", statement.round, statement.ordinal, statement.cluster)
}

/// Describes the decision, or why there was none.
fn decision(statement: &Statement, texts: &DecisionTexts) -> String {
    let decided = match statement.outcome {
        outcome @ (Outcome::Approved | Outcome::Rejected) if statement.ruling.is_some() => {
            format!("{} by the policy's arbiter, since the votes found no consensus", outcome.as_str())
        }
        outcome if let Some(why) = texts.lacking_support(outcome) => {
            format!("{}. {why}", outcome.as_str().replace('_', " "))
        }
        Outcome::Approved if texts.has_options() => {
            "approved: options have won; nobody was asked for a yes or no".to_owned()
        }
        Outcome::NoConsensus if texts.is_tied() => "no consensus: options are tied".to_owned(),
        Outcome::NoConsensus if texts.lacks_majority() => {
            "no consensus: no option has the majority that it needs".to_owned()
        }
        outcome => outcome_text(outcome).to_string(),
    };
    let next = statement.next_round.map_or_else(String::new, |round| format!("; round {round} follows"));
    format!("{decided}{next}")
}

/// Names an outcome. If there was no decision, also says why.
pub fn outcome_text(outcome: Outcome) -> Text {
    match outcome {
        Outcome::Approved | Outcome::Rejected | Outcome::Cancelled => status_name(&outcome.status().into()),
        Outcome::NoQuorum => t!("decision-no-quorum-too"),
        Outcome::NoConsensus => t!("decision-no-consensus-neither"),
        Outcome::Escalated => t!("decision-escalated-policys-arbiter"),
        Outcome::Halted => t!("decision-halted-too-many"),
        Outcome::Expired => t!("decision-expired-deadline-passed"),
        Outcome::Contested => t!("decision-contested-count-omits-ballots"),
        Outcome::Sealed => t!("decision-sealed-ballots-still-encrypted"),
    }
}

/// Describes what a certificate proves without the ballots.
pub fn certificate_proves(decision: &Decision) -> String {
    let seats = decision.committee.committee.seats();
    format!(
        "This proves that {} of the {} seats of epoch {} counted the ballots and got this result.\n\
         The result is correct unless more than {} of the seats are dishonest.\n\
         It does not prove how anybody voted, that no ballot was withheld before the count, or that\n\
         no later decision replaces this one.",
        seats.quorum(),
        seats.count(),
        decision.certificate.epoch(),
        seats.faults_max(),
    )
}
