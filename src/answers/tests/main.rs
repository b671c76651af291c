//! Reads the answers of released nodes with today's types.

#![allow(clippy::unwrap_used, clippy::panic, reason = "tests")]

use aegis_answers::{
    ApiPath, ProblemDocument, Raw, agents, analysis, audit, bundle, committee, erasures, governance, meetings, node,
    parameters, proposals, results, signers, spaces, tiers, votes,
};
use aegis_ledger::{Document, Genesis};
use aegis_testkit::released;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Returns everything that is wrong with an answer.
type AnswerCheck = fn(&str) -> Vec<String>;

/// The paths for which there are released answers.
fn checks() -> Vec<(&'static str, AnswerCheck)> {
    vec![
        typed(agents::LIST),
        typed(analysis::AGREEMENT),
        typed(analysis::SUMMARY),
        typed(audit::LIST),
        typed(audit::VERIFY),
        typed(bundle::AUTHOR_SIGNATURE),
        typed(committee::READ),
        typed(erasures::LIST),
        typed(governance::DELEGATIONS),
        typed(governance::ELECTORATE),
        typed(governance::EVIDENCE),
        typed(governance::MODULES),
        typed(governance::PARAMETERS),
        typed(governance::POLICIES),
        typed(meetings::ATTENDANCE),
        typed(meetings::MINUTES),
        typed(meetings::READ),
        typed(node::STATUS),
        typed(parameters::HISTORY),
        typed(parameters::READ),
        typed(proposals::LIST),
        typed(proposals::READ),
        typed(results::DECISIONS),
        typed(results::OF_PROPOSAL),
        typed(results::ROUNDS),
        typed(results::VERDICTS),
        typed(signers::JWKS),
        typed(signers::LIST),
        typed(signers::READ),
        typed(spaces::READ),
        typed(tiers::LIST),
        typed(votes::OF_PROPOSAL),
        raw(node::GENESIS, |text| errors(Genesis::parse(text.as_bytes().to_vec()))),
        raw(proposals::DOCUMENT, |text| errors(Document::parse(text))),
    ]
}

fn typed<A: Serialize + DeserializeOwned>(path: ApiPath<A>) -> (&'static str, AnswerCheck) {
    (path.template(), read_and_write::<A>)
}

/// Documents are identified by the digest of their bytes, so they are read by the ledger's parsers and never written
/// again.
fn raw(path: ApiPath<Raw>, check: AnswerCheck) -> (&'static str, AnswerCheck) {
    (path.template(), check)
}

fn errors<T>(parsed: Result<T, impl ToString>) -> Vec<String> {
    parsed.err().iter().map(ToString::to_string).collect()
}

fn read_and_write<A: Serialize + DeserializeOwned>(text: &str) -> Vec<String> {
    let written = match serde_json::from_str::<A>(text) {
        Ok(answer) => serde_json::to_string(&answer).unwrap(),
        Err(error) => return vec![error.to_string()],
    };
    losses("", &json(text), Some(&json(&written)))
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

/// Lists the values of `read` that `written` lacks or has changed. `written` may have more fields.
fn losses(at: &str, read: &Value, written: Option<&Value>) -> Vec<String> {
    match (read, written) {
        (Value::Object(read), Some(Value::Object(written))) => {
            read.iter().flat_map(|(name, read)| losses(&format!("{at}/{name}"), read, written.get(name))).collect()
        }
        (Value::Array(read), Some(Value::Array(written))) if read.len() == written.len() => {
            let items = read.iter().zip(written).enumerate();
            items.flat_map(|(no, (read, written))| losses(&format!("{at}/{no}"), read, Some(written))).collect()
        }
        (_, Some(written)) if read == written => Vec::new(),
        (_, Some(written)) => vec![format!("{at} was {read}, and is written as {written}")],
        (_, None) => vec![format!("{at} is lost")],
    }
}

/// A file is named after its path and query, with `_` for `/`, `?`, `=` and `&`.
fn is_answer_of(template: &str, file_stem: &str) -> bool {
    let name = file_stem.split_once("_space_").map_or(file_stem, |(name, _)| name);
    let name = name.trim_end_matches("_limit_1000").trim_end_matches("_outcome_approved");
    let template = template.trim_start_matches('/').replace('/', "_");
    let template = template.replace("{name}", "{id}");
    let Some((before, after)) = template.split_once("{id}") else {
        return name == template;
    };
    let id = name.strip_prefix(before).and_then(|id| id.strip_suffix(after));
    id.is_some_and(|id| !id.trim_start_matches("prop_").contains('_'))
}

fn faults(file_stem: &str, text: &str) -> Vec<String> {
    let mut checks = checks().into_iter();
    let Some((_, check)) = checks.find(|(template, _)| is_answer_of(template, file_stem)) else {
        return vec!["no type is known for this file".to_owned()];
    };
    let kind = json(text)["type"].as_str().map(str::to_owned);
    if kind.is_some_and(|kind| kind.starts_with("urn:aegis:problem:")) {
        return read_and_write::<ProblemDocument>(text);
    }
    check(text)
}

#[test]
fn released_answers_are_read_and_written_without_loss() {
    let mut report = Vec::new();
    for commit in released::COMMITS {
        let answers = released::answers(commit);
        assert!(answers.len() > 100, "{commit} has only {} answers", answers.len());
        for (name, text) in answers {
            let faults = faults(name.trim_end_matches(".json"), &text);
            report.extend(faults.iter().map(|fault| format!("{commit}/{name}: {fault}")));
        }
    }
    // Only the nodes of 0.7.0 send this list, and no file contains it.
    assert_eq!(report, ["cc88a75/policies.json: /record_policies is lost"]);
}

#[test]
fn planted_faults_are_found() {
    let unknown = faults("proposals_prop_1_comments", "{}");
    assert_eq!(unknown, ["no type is known for this file"]);
    assert_eq!(faults("modules", r#"{"modules": 1}"#).len(), 1);
    let lost = faults("modules", r#"{"modules": [], "more": null}"#);
    assert_eq!(lost, ["/more is lost"]);
    let changed = losses("", &json(r#"[{"a": 1}]"#), Some(&json(r#"[{"a": 2, "b": 3}]"#)));
    assert_eq!(changed, ["/0/a was 1, and is written as 2"]);
}
