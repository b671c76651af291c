//! The section that says whether a result is proven.

use aegis_answers::proposals::{self, Proposal, ProposalState};
use aegis_answers::results::ProposalResults;
use aegis_answers::votes::VoteEntry;
use aegis_answers::{Raw, Target, results};
use aegis_crypto::Digest;
use aegis_language::{Text, t};
use aegis_ledger::{FullResult, OptionId, Outcome, ProposalType, Statement, Status, Winners};
use askama::Template;
use askama::filters::HtmlSafe;
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::outcome::is_approved;
use super::way::{Certainty, Way};
use crate::api::{Api, ApiError, RecountVerdict};
use crate::scripts::Script;
use crate::shell::Shell;

const USUAL_WAIT: SignedDuration = SignedDuration::from_secs(20);

#[derive(Template)]
#[template(path = "proof.html")]
pub(super) struct Proof {
    id: String,
    cluster: String,
    check: ProofCheck,
    /// The outcome as the certificate names it.
    outcome: String,
    /// The id of the option that has won. Empty if there is none.
    winner: String,
    seats: u32,
    /// The ids of the elected and of the tied options, separated by spaces.
    elected: String,
    tied: String,
    /// The id of the reader's vote. Empty if there is none.
    own_vote: String,
    /// Names the part of the page that is compared with the certificate.
    subject: Text,
    is_certified: bool,
    /// Whether the certificate takes longer than usual.
    is_late: bool,
    has_ballots: bool,
    bundle: Target<Raw>,
    pub(super) certainty: Option<Certainty>,
    pub(super) way: Option<Way>,
}

/// A template escapes its own values.
impl HtmlSafe for Proof {}

enum ProofCheck {
    /// A script verifies the certificate.
    InBrowser,
    /// The reader's own machine has counted again.
    Recounted(RecountVerdict),
    /// There is nothing to verify. The value says why.
    Impossible(Text),
}

impl Proof {
    /// Prepares the proof of a proposal that has an outcome.
    pub(super) async fn read(
        api: &dyn Api,
        shell: &Shell,
        proposal: &Proposal,
        count: Option<&ProposalResults>,
        own_vote: Option<&VoteEntry>,
    ) -> Result<Self, ApiError> {
        let (id, state) = (*proposal.proposal_id, &proposal.state);
        let document = api.get(&proposals::DOCUMENT.of(id).stale()).await?;
        let mut certainty = Certainty::of(shell, proposal);
        let check = if !shell.has_committee {
            ProofCheck::Impossible(t!("proof-no-other-servers"))
        } else if certainty == Some(Certainty::BeforeCommittee) {
            ProofCheck::Impossible(t!("way-before-committee"))
        } else if Digest::of(&document) != proposal.digest {
            ProofCheck::Impossible(t!("proof-text-voted-erased"))
        } else if state.hidden && proposal.status == Status::Cancelled {
            ProofCheck::Impossible(t!("proof-answers-stay-hidden"))
        } else {
            let mut verdict = api.recount(id).await;
            if let Some(RecountVerdict::Proven { statement, result }) = &verdict {
                let page = (proposal, &*document, count);
                if let Some(part) = difference(page, statement, result.as_canonical()) {
                    verdict = Some(RecountVerdict::Wrong(part));
                }
            }
            verdict.map_or(ProofCheck::InBrowser, ProofCheck::Recounted)
        };
        let checked = match &check {
            ProofCheck::InBrowser => None,
            ProofCheck::Recounted(RecountVerdict::Proven { .. }) => {
                certainty = Some(Certainty::Certified);
                Some((t!("way-checked-on-computer"), true))
            }
            ProofCheck::Recounted(_) | ProofCheck::Impossible(_) => Some((t!("way-not-checked"), false)),
        };
        let outcome = state.outcome.as_ref();
        Ok(Self {
            certainty,
            way: Way::read(api, shell, proposal, certainty, checked).await?,
            id: id.to_string(),
            cluster: shell.cluster.clone(),
            check,
            outcome: outcome.map(ToString::to_string).unwrap_or_default(),
            winner: (state.winner.iter().map(ToString::to_string)).collect(),
            seats: state.seats(),
            elected: spaced(&state.elected),
            tied: spaced(&state.tied),
            own_vote: own_vote.map_or_else(String::new, |vote| vote.vote_id.to_string()),
            subject: if proposal.r#type == ProposalType::Approval {
                t!("proof-about-request-title")
            } else {
                t!("proof-about-text-shown-here")
            },
            is_certified: state.certified,
            is_late: !state.certified
                && state.closed_at.is_some_and(|at| Timestamp::now().duration_since(at.timestamp()) > USUAL_WAIT),
            has_ballots: state.ballots_deleted.is_none(),
            bundle: results::BUNDLE.of(id),
        })
    }

    pub(super) const fn script(&self) -> Script {
        match self.check {
            ProofCheck::InBrowser => Script::Verifying,
            ProofCheck::Recounted(_) | ProofCheck::Impossible(_) => Script::Reading,
        }
    }
}

fn spaced(ids: &[OptionId]) -> String {
    let ids: Vec<_> = ids.iter().map(OptionId::as_str).collect();
    ids.join(" ")
}

/// Whether a proposal has the seats, the winners and the tie of a full result.
fn has_winners(state: &ProposalState, outcome: Outcome, result: &str, counted: &Value) -> bool {
    // The result of a cancelled vote names those who were leading.
    if !matches!(outcome, Outcome::Approved | Outcome::NoConsensus) {
        return state.winner.is_none() && state.elected.is_empty() && state.tied.is_empty();
    }
    let rules = &counted["rules"];
    // Results of the first tally version name no winner.
    if rules["tally_version"] == "1" {
        return true;
    }
    let winner = state.winner.as_ref().map(OptionId::as_str);
    if counted["winner"].as_str() != winner {
        return false;
    }
    if state.elected.is_empty() && state.tied.is_empty() {
        // A result with one seat can name only its `winner`.
        return counted.get("elected").is_none() && counted.get("tied").is_none();
    }
    let shown = Winners { elected: state.elected.clone(), tied: state.tied.clone() };
    rules["seats"].as_str().unwrap_or("1") == state.seats().to_string()
        && FullResult::winners_in(result).is_ok_and(|winners| winners == shown)
}

/// Names a part of a page that differs from the decision that was counted again.
fn difference(
    (proposal, document, count): (&Proposal, &[u8], Option<&ProposalResults>),
    statement: &Statement,
    result: &str,
) -> Option<Text> {
    let has_text = statement.proposal == *proposal.proposal_id
        && statement.proposal_digest == Digest::of(document)
        && proposal.is_of(document);
    let counted: Value = serde_json::from_str(result).expect("a result is JSON");
    let state = &proposal.state;
    // A decision can be cancelled later.
    let has_outcome = state.outcome == Some(statement.outcome.into())
        && (is_approved(&proposal.status) == (statement.outcome == Outcome::Approved)
            || proposal.status == Status::Cancelled)
        && has_winners(state, statement.outcome, result, &counted);
    let has_count = count.is_none_or(|count| {
        let heads = count.results.breakdown;
        let sides = [("for", heads.r#for), ("against", heads.against), ("abstain", heads.abstain)];
        let is_counted =
            |(side, heads): &(&str, u64)| counted["choices"][side]["heads"].as_str() == Some(&heads.to_string());
        let options = count.full_result.as_ref();
        count.secret == state.secret && sides.iter().all(is_counted) && options.is_none_or(|it| it.get() == result)
    });
    let parts = [
        (t!("proof-text-page"), has_text),
        (t!("proof-outcome-page"), has_outcome),
        (t!("proof-count-page"), has_count),
    ];
    parts.into_iter().find(|part| !part.1).map(|part| part.0)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::pages::signed::tests::{document, proposal};

    fn on_this_page(part: Option<&str>) -> Option<String> {
        part.map(|part| format!("the {part} on this page"))
    }

    #[test]
    fn a_recount_proves_only_the_page_of_its_own_decision() {
        let (document, zero) = (document().to_string(), Digest::ZERO);
        let statement = json!({
            "audit_entry": "1", "audit_hash": zero, "ballots_count": "1", "ballots_root": zero, "closed_at": "1",
            "cluster": zero, "evidence": zero, "final_after": "1", "incarnation": "0", "index": "1", "ordinal": "1",
            "outcome": "approved", "proposal": "prop_1", "proposal_digest": Digest::of(&document), "result": zero,
            "round": "1", "version": "1",
        });
        let statement: Statement = serde_json::from_str(&statement.to_string()).unwrap();
        for (changes, expected) in [
            (json!({"winner": "a"}), None),
            (json!({"winner": "a", "status": "cancelled"}), None),
            (json!({"proposal_id": "prop_2"}), Some("text")),
            (json!({"title": "Food"}), Some("text")),
            (json!({"winner": "b"}), Some("outcome")),
            (json!({"winner": "a", "status": "rejected"}), Some("outcome")),
            (json!({"winner": "a", "outcome": "rejected"}), Some("outcome")),
        ] {
            let page = (&proposal(&changes), document.as_bytes(), None);
            let found = difference(page, &statement, r#"{"winner":"a"}"#);
            assert_eq!(found.map(|it| it.to_string()), on_this_page(expected), "{changes}");
        }
        let rules = json!({"options": [], "seats": "2", "tally_version": "4"});
        let result = json!({"elected": ["a", "b"], "tied": ["b", "c"], "rules": rules});
        let counting = json!({"seats": 2, "complete": false, "tie": "by_id"});
        let honest = json!({"elected": ["a", "b"], "tied": ["b", "c"], "counting": counting});
        for (field, value, expected) in [
            ("winner", Value::Null, None),
            ("winner", json!("a"), Some("outcome")),
            ("elected", json!(["a", "c"]), Some("outcome")),
            ("tied", json!([]), Some("outcome")),
            ("counting", Value::Null, Some("outcome")),
        ] {
            let mut changes = honest.clone();
            changes[field] = value;
            let page = (&proposal(&changes), document.as_bytes(), None);
            assert_eq!(
                difference(page, &statement, &result.to_string()).map(|it| it.to_string()),
                on_this_page(expected),
                "{changes}"
            );
        }
    }
}
