//! `aegis proposals show`: what a proposal says, who decides on it until when, and how to vote.

use std::fmt::Write as _;

use aegis_answers::{DocumentOption, ProposalDetails};
use aegis_client::{Client, ClientError, segment};
use aegis_explain::time::{left, local};
use aegis_explain::{
    SECRET_VOTE, closed_round, hidden, missing_shares, repeated_round, series_text,
};
use aegis_ledger::AgentId;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use crate::connection::context::Context;
use crate::connection::electors::Electors;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

/// The API's error code for an agent that cannot vote on the proposal.
const NOT_ELIGIBLE: &str = "not_eligible";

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
    let path = format!("/proposals/{}", segment(proposal));
    let answer = client.get(&path).await?;
    if context.wants_json() {
        return context.show_json(&answer);
    }
    let text: ProposalDetails = answer.read()?;
    let (mut electors, mut reader) = (Electors::default(), None);
    if text.status == "voting" {
        electors = Electors::fetch(client, &path, text.electorate_size, text.round).await?;
        if let Some(id) = agent {
            reader = Some(ReadingAgent::ask(client, &path, id).await?);
        }
    }
    let shown = render(&text, &electors, reader.as_ref(), Timestamp::now());
    context.console.line(shown.trim_end())
}

impl<'a> ReadingAgent<'a> {
    /// Asks whether an agent can vote on the proposal at `path`. If not, the reason is the error that its ballot would get.
    async fn ask(client: &Client, path: &str, id: &'a AgentId) -> Result<Self, Failure> {
        #[derive(Deserialize)]
        struct OwnVote {
            power: Value,
            delegate: Option<String>,
        }
        let asked = format!("{path}/electorate?agent={}", segment(id.as_str()));
        let own: Vec<OwnVote> = match client.get(&asked).await {
            Ok(answer) => answer.part("electors")?.items,
            Err(ClientError::Refused(problem)) if problem.code == NOT_ELIGIBLE => {
                return Ok(Self {
                    id,
                    may_vote: false,
                    said: problem.detail,
                });
            }
            Err(error) => return Err(error.into()),
        };
        let own = own.first();
        let power = own.map_or_else(String::new, |own| {
            format!(", with the voting power {}", own.power)
        });
        let delegate = own.and_then(|own| own.delegate.as_ref());
        let delegate = delegate.map_or_else(String::new, |delegate| {
            format!("; until it votes itself, {delegate} votes for it")
        });
        Ok(Self {
            id,
            may_vote: true,
            said: format!("{id} may vote{power}{delegate}"),
        })
    }
}

fn render(
    text: &ProposalDetails,
    electors: &Electors,
    reader: Option<&ReadingAgent<'_>>,
    now: Timestamp,
) -> String {
    let mut out = format!("{}  {}\n", plain(&text.proposal_id), plain(&text.title));
    let mut put = |name: &str, value: &str| {
        // Indents the further lines of a text.
        let value = value.lines().map(plain).collect::<Vec<_>>();
        writeln!(out, "  {name:<10}{}", value.join("\n            "))
            .expect("writing to a string cannot fail");
    };
    let description = text.description.trim();
    if !description.is_empty() && description != text.title {
        put("text", text.description.trim());
    }
    if text.content != Value::Object(serde_json::Map::new()) {
        put("content", &text.content.to_string());
    }
    for option in &text.options {
        match option {
            DocumentOption::Named(id) => put("option", id),
            DocumentOption::Costly { id, cost } => put("option", &format!("{id}, costs {cost}")),
        }
    }
    if let Some(why) = &text.justification {
        put("why", why);
    }
    put("by", &text.author);
    let rules = format!(
        "{}, {}, decided by {}",
        text.r#type, text.category, text.method
    );
    put("kind", &rules);
    let round = text.secret_round.as_ref();
    let closed = round.and_then(closed_round);
    let status = closed.as_ref().unwrap_or(&text.status);
    put("status", &format!("{status}, round {}", text.round));
    if let Some(why) = round.and_then(repeated_round) {
        put("repeated", &why);
    }
    if let Some(warning) = round.and_then(missing_shares) {
        put("warning", &warning);
    }
    if let Some(outcome) = &text.outcome {
        let winner = text.winner.as_ref();
        let winner = winner.map_or_else(String::new, |winner| format!(": {winner}"));
        let closed = text.closed_at.map(local);
        let closed = closed.map_or_else(String::new, |closed| format!(", {closed}"));
        put("outcome", &format!("{outcome}{winner}{closed}"));
    }
    if let Some(reason) = &text.unopened {
        put("reason", &format!("voting could not open: {reason}"));
    }
    if let Some(opens_at) = text.opens_at {
        put(
            "opens",
            &format!("{}, {}", local(opens_at), left(opens_at, now)),
        );
    }
    if let Some(series) = &text.series {
        put("series", &series_text(series));
    }
    if text.secret {
        put("ballots", SECRET_VOTE);
    }
    if text.hidden {
        put("answers", hidden(&text.status));
    }
    let has_ended = text.outcome.is_some() || closed.is_some();
    if let Some(deadline) = text.voting_deadline.filter(|_| !has_ended) {
        put(
            "until",
            &format!("{}, {}", local(deadline), left(deadline, now)),
        );
    }
    match text.electorate_size {
        None => put("electors", &asked(text.electorate.as_ref())),
        Some(size) => match electors.names() {
            None => put("electors", &size.to_string()),
            Some(names) => put("electors", &format!("{size}: {names}")),
        },
    }
    if text.has_chosen_electors() {
        put("", "chosen by the author");
    }
    if let Some(quorum) = &text.quorum {
        put(
            "quorum",
            &format!("{} of them", plain(quorum.to_string().trim_matches('"'))),
        );
    }
    if text.status != "voting" {
        return out;
    }
    let size = text.electorate_size.unwrap_or(0);
    put("voted", &format!("{} of {size}", text.votes.total));
    if has_ended {
        return out;
    }
    if let Some(awaited) = electors.awaited() {
        put("waits for", &awaited);
    }
    if let Some(reader) = reader {
        put("you", &reader.said);
        if !reader.may_vote {
            return out;
        }
    }
    let voter = reader.map_or("ID", |reader| reader.id.as_str());
    let (id, words) = (plain(&text.proposal_id), words(text));
    write!(
        out,
        "\nTo vote, or to change your vote if the policy allows it, run:\n  \
         aegis vote --agent {voter} --key FILE {id} {words}\n"
    )
    .expect("writing to a string cannot fail");
    out
}

/// Describes the electorate of a proposal that is not open yet.
fn asked(electorate: Option<&Value>) -> String {
    match electorate {
        None => "everybody who can vote when voting opens".to_owned(),
        Some(Value::Array(ids)) => {
            let ids: Vec<&str> = ids.iter().filter_map(Value::as_str).collect();
            ids.join(", ")
        }
        Some(filter) => format!("agents that match {filter} when voting opens"),
    }
}

/// Returns an example answer for the proposal's method, quoted for a shell.
fn words(text: &ProposalDetails) -> String {
    let ids: Vec<String> = text
        .options
        .iter()
        .map(|option| plain(option.id()))
        .collect();
    match (text.method.as_str(), ids.as_slice()) {
        (_, []) if text.method == "quadratic" => "for:25".to_owned(),
        (_, []) => "for".to_owned(),
        ("approval" | "budget", [first, second, ..]) => format!("{first},{second}"),
        ("ranked_choice" | "condorcet", ids) => format!("'{}'", ids.join(">")),
        ("quadratic", [first, second, ..]) => format!("{first}:9,{second}:1"),
        (_, [first, ..]) => first.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::connection::electors::tests::electors;

    fn text(method: &str, options: &str) -> ProposalDetails {
        let text = format!(
            r#"{{"proposal_id": "prop_7", "title": "Tea\u001b[2J", "description": "First\nSecond",
                "type": "decision", "category": "standard", "method": "{method}", "author": "ann",
                "status": "voting", "round": 1, "content": {{}}, "options": {options},
                "electorate_size": 12, "voting_deadline": "2027-01-02T00:00:00Z",
                "votes": {{"for": 0, "against": 0, "abstain": 0, "total": 0}}, "outcome": null,
                "winner": null}}"#
        );
        serde_json::from_str(&text).unwrap()
    }

    #[test]
    fn an_elector_sees_everything_that_is_needed_to_vote() {
        let now: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        let electors = electors(r#"[{"agent_id": "ann"}, {"agent_id": "ben"}]"#, &["ann"]);
        let id = "ben".parse().unwrap();
        let reader = ReadingAgent {
            id: &id,
            may_vote: true,
            said: "ben may vote".to_owned(),
        };
        let text = text("simple_majority", "[]");
        let shown = render(&text, &electors, Some(&reader), now);
        for part in [
            "  text      First\n            Second\n",
            &format!(
                "until     {}, in 24 hours\n",
                local(text.voting_deadline.unwrap())
            ),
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
        text.status = "draft".to_owned();
        text.opens_at = Some("2027-01-04T09:00:00Z".parse().unwrap());
        let shown = render(&text, &Electors::default(), None, now);
        let expected = format!("  opens     {}, in 3 days\n", local(text.opens_at.unwrap()));
        assert!(shown.contains(&expected), "{shown}");
        text.opens_at = None;
        text.unopened = Some("agent ann was removed".to_owned());
        let shown = render(&text, &Electors::default(), None, now);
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
            text.secret_round = serde_json::from_value(round).unwrap();
            render(&text, &Electors::default(), None, now)
        };
        let open = shown("open");
        for part in [
            "restored from a backup",
            "made without node-4",
            "aegis vote",
        ] {
            assert!(open.contains(part), "{open}");
        }
        let sealed = shown("sealed");
        assert!(
            sealed.contains("closed, waits for node-3 to decrypt"),
            "{sealed}"
        );
        assert!(
            !sealed.contains("aegis vote") && !sealed.contains("  until"),
            "{sealed}"
        );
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
