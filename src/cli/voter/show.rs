//! `aegis proposal show`: what a proposal says, who decides on it until when, and how to vote.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use aegis_answers::proposals::{DocumentOption, Proposal, Truth};
use aegis_answers::{Time, rounded_number};
use aegis_client::consent::DescribedDocument;
use aegis_client::{Client, ClientError};
use aegis_explain::meeting::title_of;
use aegis_explain::results::{hidden, later_round};
use aegis_explain::review::report_due;
use aegis_explain::series::series_text;
use aegis_explain::standing::HoldProgress;
use aegis_explain::time::{left, local};
use aegis_explain::{
    DocumentEffect, ElectionOutcome, OptionLabels, SECRET_VOTE, closed_round, ignored_delegations, lacking_support,
    missing_shares, rules_of, tie_rule,
};
use aegis_language::Text;
use aegis_ledger::{AgentId, Method, ProposalNo, ProposalType, Status};
use jiff::Timestamp;
use serde::de::IgnoredAny;
use serde_json::Value;
use serde_json::value::RawValue;

use crate::connection::context::Context;
use crate::connection::electors::Electors;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

/// The API's error code for an agent that cannot vote on the proposal.
const NOT_ELIGIBLE: &str = "not_eligible";

const NODES_WORD: &str = "the title, text, effect and options are those that voters sign; the rest is the node's word";

/// An agent, and whether it can vote.
struct ReadingAgent<'a> {
    id: &'a AgentId,
    may_vote: bool,
    /// The agent's voting power, or the reason why it cannot vote.
    said: String,
}

pub(crate) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    proposal: &str,
    agent: Option<&AgentId>,
) -> Result<(), Failure> {
    let (answer, document) = client.checked_proposal(proposal).await?;
    let text = answer.value;
    let electors = Electors::fetch(client, &text).await?;
    let reader = match agent.filter(|_| text.status == Status::Voting) {
        Some(id) => Some(ReadingAgent::ask(client, *text.proposal_id, id).await?),
        None => None,
    };
    let described = DescribedDocument::of_text(client, *text.proposal_id, &document.body, Some(text.digest)).await?;
    let shown = render(&text, &described, &electors, reader.as_ref(), Timestamp::now());
    context.console.line(shown.trim_end());
    if !context.wants_json() {
        context.console.note(NODES_WORD);
    }
    let may_vote = reader.map(|reader| reader.may_vote);
    context
        .console
        .json_answer_with(&answer.raw, &serde_json::json!({"doubts": described.doubts, "may_vote": may_vote}))
}

impl<'a> ReadingAgent<'a> {
    /// Asks whether an agent can vote on a proposal. If not, the reason is the error that its ballot would get.
    async fn ask(client: &Client, proposal: ProposalNo, id: &'a AgentId) -> Result<Self, Failure> {
        let own = match client.elector(proposal, id).await {
            Ok(answer) => answer.value.electors,
            Err(ClientError::Refused(problem)) if problem.code == NOT_ELIGIBLE => {
                return Ok(Self { id, may_vote: false, said: problem.detail });
            }
            Err(error) => return Err(error.into()),
        };
        let own = own.first();
        let power = own.map_or_else(String::new, |own| format!(", with the voting power {}", own.power));
        let delegate = own.and_then(|own| own.delegate.as_ref());
        let delegate =
            delegate.map_or_else(String::new, |delegate| format!("; until it votes itself, {delegate} votes for it"));
        Ok(Self { id, may_vote: true, said: format!("{id} may vote{power}{delegate}") })
    }
}

fn render(
    text: &Proposal,
    described: &DescribedDocument,
    electors: &Electors,
    reader: Option<&ReadingAgent<'_>>,
    now: Timestamp,
) -> String {
    let mut out = format!("{}  {}\n", text.proposal_id, plain(&title_of(text).to_string()));
    let mut put = |name: &str, value: &str| {
        // Indents the further lines of a text.
        let value = value.lines().map(plain).collect::<Vec<_>>();
        writeln!(out, "  {name:<10}{}", value.join("\n            ")).expect("writing to a string cannot fail");
    };
    let description = text.description.trim();
    if !description.is_empty() && description != text.title {
        put("text", text.description.trim());
    }
    let labels = OptionLabels::of(text);
    let effect = &described.effect;
    let has_outcome = text.state.conflict.is_some() || matches!(effect, DocumentEffect::Parameters { .. });
    if matches!(effect, DocumentEffect::Signer(_) | DocumentEffect::Action(_)) {
        put("effect", &effect.text());
    } else {
        let rows = [
            (
                "effect",
                DocumentEffect::remark_of(text)
                    .filter(|_| has_outcome)
                    .or_else(|| effect.remark())
                    .map(|it| it.to_string()),
            ),
            ("action", text.action.clone()),
            ("target", text.target.clone()),
            ("content", content(&text.content, &labels)),
        ];
        rows.iter()
            .filter_map(|(name, value)| Some((name, value.as_ref()?)))
            .for_each(|(name, value)| put(name, value));
    }
    described.doubts.iter().for_each(|doubt| put("warning", doubt));
    for option in text.options() {
        let label = labels.label(option.id()).map_or_else(String::new, |label| format!("  {}", plain(label)));
        match option {
            DocumentOption::Named(id) => put("option", &format!("{id}{label}")),
            DocumentOption::Costly { id, cost } => put("option", &format!("{id}{label}, costs {cost}")),
        }
    }
    for (name, value) in settings(text) {
        put(name, &value);
    }
    if let Some(why) = &text.justification {
        put("why", why);
    }
    if let Some(expected) = text.review().expect {
        put("expects", &expected);
    }
    if let Some(due) = report_due(text) {
        put("report", &due);
    }
    put("by", &text.author.to_string());
    let rules = format!("{}, {}, decided by {}", text.r#type, text.category, text.method);
    put("kind", &rules);
    let round = text.state.secret_round.as_ref();
    let closed = round.and_then(closed_round).map(|why| why.to_string());
    let status = closed.clone().unwrap_or_else(|| text.status.to_string());
    put("status", &format!("{status}, round {}", text.state.round));
    if let Some(why) = later_round(text) {
        put("repeated", &why.to_string());
    }
    if let Some(warning) = round.and_then(missing_shares) {
        put("warning", &warning);
    }
    if let Some(outcome) = &text.state.outcome {
        let closed = text.state.closed_at.map(Time::timestamp).map(local);
        let closed = closed.map_or_else(String::new, |closed| format!(", {closed}"));
        let winner = text.state.winner.as_ref();
        let winner = winner.map_or_else(String::new, |id| format!(": {}", plain(&labels.name(id.as_str()))));
        put("outcome", &format!("{outcome}{winner}{closed}"));
        if let Some(lacking) = text.state.lacking_support {
            put("reason", &lacking_support(lacking, text.status == Status::Rejected).to_string());
        }
        let rows = ElectionOutcome::of(text).into_iter().flat_map(|it| it.rows());
        for (name, value) in rows.filter(|(name, _)| *name != "winner") {
            put(name, &plain(&value));
        }
    }
    if let Some(truth) = &text.state.truth {
        let answer = truth.answer.as_deref().map_or_else(|| "not named".to_owned(), |answer| labels.name(answer));
        put("truth", &format!("{answer}, by {}, {}", truth.by, local(truth.at.timestamp())));
        why_unlearned(truth).into_iter().for_each(|why| put("", why));
    }
    if let Some(reason) = &text.state.unopened {
        put("reason", &format!("voting could not open: {reason}"));
    }
    if let Some(opens_at) = text.state.opens_at.map(Time::timestamp) {
        put("opens", &format!("{}, {}", local(opens_at), left(opens_at, now)));
    }
    if let Some(series) = series_text(text) {
        put("series", &series.to_string());
    }
    if text.state.secret {
        put("ballots", SECRET_VOTE);
    }
    if let Some(count) = text.state.ignored_delegations {
        put("delegated", &format!("{}; if you have delegated, vote yourself", ignored_delegations(count)));
    }
    if text.state.hidden {
        put("answers", &hidden(&text.status).to_string());
    }
    let has_ended = text.state.outcome.is_some() || closed.is_some();
    let deadline = text.state.voting_deadline.map(Time::timestamp);
    if let Some(deadline) = deadline.filter(|_| !has_ended) {
        put("until", &format!("{}, {}", local(deadline), left(deadline, now)));
    }
    if let Some(hold) = HoldProgress::of(text, now) {
        put("hold", &hold.in_local_time());
    }
    match text.state.electorate_size {
        None => put("electors", &asked(text.electorate.as_deref())),
        Some(size) => match electors.names() {
            None => put("electors", &size.to_string()),
            Some(names) => put("electors", &format!("{size}: {names}")),
        },
    }
    if text.has_chosen_electors() {
        put("", "chosen by the author");
    }
    if let Some(quorum) = &text.quorum {
        let share = match normalized(quorum).trim_matches('"') {
            "1" => "all".to_owned(),
            share => plain(share),
        };
        put("quorum", &format!("{share} of them"));
    }
    if text.status != Status::Voting {
        return out;
    }
    let size = text.state.electorate_size.unwrap_or(0);
    put("voted", &format!("{} of {size}", text.state.votes.total));
    if has_ended {
        return out;
    }
    if let Some(awaited) = electors.awaited() {
        put("waits for", &awaited);
    }
    if let Some(departed) = electors.departed() {
        put("gone", &format!("{departed} (removed or suspended, which does not lower the quorum)"));
    }
    if let Some(reader) = reader {
        put("you", &reader.said);
        if !reader.may_vote {
            return out;
        }
    }
    let voter = reader.map_or("ID", |reader| reader.id.as_str());
    let (id, words) = (text.proposal_id, words(text));
    if text.r#type == ProposalType::Approval {
        return format!("{out}\nTo answer, run:\n  aegis approval approve --agent {voter} --key FILE {id}\n");
    }
    write!(
        out,
        "\nTo vote, or to change your vote if the policy allows it, run:\n  \
         aegis vote --agent {voter} --key FILE {id} {words}\n"
    )
    .expect("writing to a string cannot fail");
    out
}

/// Says why a truth has not changed the records of the voters.
pub(super) const fn why_unlearned(truth: &Truth) -> Option<&'static str> {
    match truth.answer {
        _ if truth.in_records => None,
        None => Some("the voters' records need the right option: aegis proposal confirm-outcome --answer OPTION"),
        Some(_) => Some(
            "this is not in the voters' records, which need an open `decision` without an action, all members as \
             electors (1,000 at most), no meeting, and an administrator or an oracle with the weight 0",
        ),
    }
}

/// The details for programs, unless they are empty or only repeat the labels of the options.
fn content(content: &RawValue, labels: &OptionLabels) -> Option<String> {
    let members = serde_json::from_str::<BTreeMap<String, IgnoredAny>>(content.get());
    let is_shown = members.is_ok_and(|members| members.len() == usize::from(labels.has_labels()));
    (!is_shown).then(|| normalized(content))
}

/// The author's settings for the count, as names and values.
fn settings(text: &Proposal) -> Vec<(&'static str, String)> {
    let counting = text.state.counting.as_ref();
    let seats = Some(text.state.seats()).filter(|seats| *seats > 1);
    let completes = counting.is_some_and(|counting| counting.complete);
    let threshold = counting.and_then(|it| it.threshold.as_deref()).filter(|_| text.state.requirement.is_none());
    let ties = tie_rule(text).filter(|_| text.state.outcome.is_none());
    let budget = text.budget.map(|budget| {
        if completes { format!("{budget}; the shares are raised to spend what is left") } else { budget.to_string() }
    });
    let rows = [
        ("budget", budget),
        ("seats", seats.map(|seats| seats.to_string())),
        ("choose", text.state.choose().map(|limit| format!("at most {limit}"))),
        ("threshold", threshold.map(plain)),
        ("rules", Some(Text::joined(rules_of(text), "\n").to_string()).filter(|rules| !rules.is_empty())),
        ("ties", ties.map(|rule| plain(&rule.to_string()))),
    ];
    rows.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
}

/// Describes the electorate of a proposal that is not open yet.
fn asked(electorate: Option<&RawValue>) -> String {
    let Some(electorate) = electorate else {
        return "everybody who can vote when voting opens".to_owned();
    };
    match serde_json::from_str::<Vec<&str>>(electorate.get()) {
        Ok(ids) => ids.join(", "),
        Err(_) => format!("agents that match {electorate} when voting opens"),
    }
}

/// Writes the numbers in an author's JSON in their shortest form, unless that would change one.
fn normalized(json: &RawValue) -> String {
    let value = serde_json::from_str::<Value>(json.get()).ok();
    let exact = value.filter(|_| rounded_number(json.get()).is_none());
    exact.map_or_else(|| json.to_string(), |value| value.to_string())
}

/// Returns an example answer for the proposal's method, quoted for a shell.
fn words(text: &Proposal) -> String {
    let ids: Vec<&str> = text.options().iter().map(DocumentOption::id).collect();
    match (text.method.known(), ids.as_slice()) {
        (Some(Method::Quadratic), []) => "for:25".to_owned(),
        (_, []) => "for".to_owned(),
        (Some(Method::Approval | Method::Budget), [first, second, ..]) if text.state.choose() != Some(1) => {
            format!("{first},{second}")
        }
        (Some(Method::RankedChoice | Method::Condorcet), ids) => format!("'{}'", ids.join(">")),
        (Some(Method::Quadratic), [first, second, ..]) => format!("{first}:9,{second}:1"),
        (_, [first, ..]) => (*first).to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::connection::electors::tests::electors;
    use crate::voter::samples;

    fn without_effect() -> DescribedDocument {
        let effect = DocumentEffect::Outside { fields: serde_json::Map::new(), looks_like_change: false };
        DescribedDocument { effect, replaced: None, doubts: Vec::new() }
    }

    fn text(method: &str, options: &str) -> Proposal {
        let options: Value = serde_json::from_str(options).unwrap();
        samples::proposal(&serde_json::json!({
            "title": "Tea\u{1b}[2J", "description": "First\nSecond", "method": method, "options": options,
            "electorate_size": 12,
        }))
    }

    #[test]
    fn an_elector_sees_everything_that_is_needed_to_vote() {
        let now: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        let electors = electors(r#"[{"agent_id": "ann"}, {"agent_id": "ben"}]"#, &["ann"]);
        let id = "ben".parse().unwrap();
        let reader = ReadingAgent { id: &id, may_vote: true, said: "ben may vote".to_owned() };
        let text = text("simple_majority", "[]");
        let shown = render(&text, &without_effect(), &electors, Some(&reader), now);
        for part in [
            "  text      First\n            Second\n",
            &format!("until     {}, in 24 hours\n", local(text.state.voting_deadline.unwrap().timestamp())),
            "electors  12: ann, ben\n",
            "waits for ben\n",
            "you       ben may vote\n",
            "aegis vote --agent ben --key FILE prop_7 for\n",
        ] {
            assert!(shown.contains(part), "{shown}");
        }
        assert!(!shown.contains('\u{1b}'), "{shown}");
    }

    #[test]
    fn a_proposal_shows_when_voting_opens_or_why_it_could_not() {
        let now: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        let mut text = text("simple_majority", "[]");
        text.core.status = Status::Draft.into();
        text.state.opens_at = serde_json::from_str(r#""2027-01-04T09:00:00Z""#).unwrap();
        let shown = render(&text, &without_effect(), &Electors::default(), None, now);
        let expected = format!("  opens     {}, in 3 days\n", local(text.state.opens_at.unwrap().timestamp()));
        assert!(shown.contains(&expected), "{shown}");
        text.state.opens_at = None;
        text.state.unopened = Some("agent ann was removed".to_owned());
        let shown = render(&text, &without_effect(), &Electors::default(), None, now);
        let expected = "  reason    voting could not open: agent ann was removed\n";
        assert!(shown.contains(expected), "{shown}");
    }

    #[test]
    fn a_secret_vote_says_what_it_waits_for_and_why_it_is_repeated() {
        let now: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        let shown = |stage: &str| {
            let round = serde_json::json!({"stage": stage, "waits_for": ["node-3"], "without_share": ["node-4"],
                "repeated": "restore"});
            let mut text = text("simple_majority", "[]");
            text.state.secret_round = serde_json::from_value(round).unwrap();
            render(&text, &without_effect(), &Electors::default(), None, now)
        };
        let open = shown("open");
        for part in ["restored from a backup", "made without node-4", "aegis vote"] {
            assert!(open.contains(part), "{open}");
        }
        let sealed = shown("sealed");
        assert!(sealed.contains("closed, waits for node-3 to decrypt"), "{sealed}");
        assert!(!sealed.contains("aegis vote") && !sealed.contains("  until"), "{sealed}");
    }

    #[test]
    fn the_example_answer_is_valid_for_each_method() {
        let options = r#"[{"id": "tea", "cost": 5}, "coffee"]"#;
        for (method, expected) in [
            ("plurality", "tea"),
            ("approval", "tea,coffee"),
            ("budget", "tea,coffee"),
            ("ranked_choice", "'tea>coffee'"),
            ("condorcet", "'tea>coffee'"),
            ("quadratic", "tea:9,coffee:1"),
        ] {
            assert_eq!(words(&text(method, options)), expected);
        }
    }
}
