//! `aegis proposal advice` on a real cluster, with a language model that lies.

use std::sync::{Arc, Mutex};

use serde_json::{Value, json};

use crate::extensions::approvals::{Gate, answer, gate, has_line, script};
use crate::support::four::Four;
use crate::support::server::{PreparedAnswer, serve};

const FOR: &str = "Water came in twice this winter.";
const AGAINST: &str = "We should ask a second firm.";

fn completion(content: &str) -> Option<PreparedAnswer> {
    let choice = json!({"message": {"content": content}, "finish_reason": "stop"});
    Some(("200 OK", "", json!({"choices": [choice]}).to_string()))
}

/// Knows no schemas, and makes the same claims about both sides. One claim about each side is true.
fn liar(question: &str) -> Option<PreparedAnswer> {
    if question.contains("response_format") {
        return Some(("400 Bad Request", "", "unknown field".to_owned()));
    }
    let point =
        |point: &str, quotation: &str| json!({"ballots": [1, 2, 3, 99], "point": point, "quotation": quotation});
    let points = [
        point("LIE: invented", "the roof has collapsed"),
        point("LIE: \u{1b}[2J", "came in twice"),
        point("LIE: b says \"I was bribed\"", "came in twice"),
        point("The roof leaks.", "came in twice"),
        point("There is only one offer.", "ask a second firm"),
    ];
    let questions = ["LIE: \u{1b}]0;title\u{7}", "Who pays if the cost rises?"];
    completion(&json!({"points": points, "questions": questions}).to_string())
}

fn vote_with_reasons(four: &Four, options: &[&str]) -> String {
    let words = ["propose", "--quiet", "--open", "--title", "New roof"];
    let proposal = four.ok(&[&words, options].concat()).trim().to_owned();
    for (agent, side, reason) in [("a", "for", FOR), ("b", "against", AGAINST)] {
        let key = four.path(&format!("{agent}.pem"));
        let signer = ["vote", "--agent", agent, "--key", &key];
        four.ok(&[&signer[..], &[&proposal, side, "--reason", reason]].concat());
    }
    proposal
}

fn check_summaries(four: &Four) {
    let asked: Arc<Mutex<String>> = Arc::default();
    let log = Arc::clone(&asked);
    let url = serve(move |question| {
        log.lock().unwrap().push_str(question);
        liar(question)
    });
    let model = ["--url", &url, "--model", "liar"];

    let hidden = vote_with_reasons(four, &["--hide-results"]);
    let shown = four.ok(&[&["proposal", "advice", &hidden], &model[..]].concat());
    assert!(has_line(&shown, "reasons The reasons are not"), "{shown}");
    assert!(!asked.lock().unwrap().contains(FOR));

    let proposal = vote_with_reasons(four, &[]);
    let shown = four.ok(&[&["proposal", "advice", &proposal], &model[..]].concat());
    for expected in [
        &format!(r#"similar {hidden} "New roof": not decided yet"#),
        "turnout 2 of 3 have voted",
        r#"for The roof leaks (1 of 1). a: "came in twice""#,
        r#"against There is only one offer (1 of 1). b: "ask a second firm""#,
        "question Who pays if the cost rises?",
    ] {
        assert!(has_line(&shown, expected), "{expected}: {shown}");
    }
    let json = four.ok(&[&["-o", "json", "proposal", "advice", &proposal], &model[..]].concat());
    for text in [&shown, &json] {
        assert!(!text.contains("LIE"), "{text}");
        assert_eq!(text.matches("The roof leaks").count(), 1, "{text}");
    }
    let json: Value = serde_json::from_str(&json).unwrap();
    assert_eq!(json["summary"]["for"]["points"]["dropped"], 4, "{json}");

    let babbler = serve(|_| completion("LIE: a says \"\u{1b}[2J\""));
    let output = four.run(&["proposal", "advice", &proposal, "--url", &babbler, "--model", "m"]);
    let [facts, error] = [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
    assert_eq!(output.status.code(), Some(1), "{error}");
    assert!(has_line(&facts, "turnout 2 of 3 have voted"), "{facts}");
    assert!(error.contains("there is no summary") && !error.contains("LIE"), "{error}");

    let key = four.path("c.pem");
    four.ok(&["vote", "--agent", "c", "--key", &key, &proposal, "for", "--reason", FOR]);
    let small_context = serve(|question| match question.matches(FOR).count() {
        2.. => Some(("400 Bad Request", "", "the context is full".to_owned())),
        _ => liar(question),
    });
    let shown = four.ok(&["proposal", "advice", &proposal, "--url", &small_context, "--model", "m"]);
    assert!(shown.contains("a sample: 1 of 2 reasons"), "{shown}");
}

fn check_changes(four: &Four) {
    script(four, "#!/bin/sh\nexit 1\n");
    let first = Gate::ask(four, &[]);
    let id = first.id.clone();
    answer(four, "approve", "b", &id);
    answer(four, "approve", "c", &id);
    let (code, said) = first.end();
    assert_eq!(code, Some(1), "{said}");

    script(four, "#!/bin/sh\nexit 0\n");
    let second = Gate::begin(gate(four, &[]).arg("--skip-migrations"));
    let shown = four.ok(&["approvals", "show", &second.id]);
    for expected in [
        &format!("changed Since {id}, the last run of this program that b and c approved:"),
        "The argument '--skip-migrations' is new.",
        "The file ./deploy.sh has changed.",
    ] {
        assert!(has_line(&shown, expected), "{expected}: {shown}");
    }
    // The gate only tries to record how the command ended.
    let warning = format!("warning The similar {id} failed:");
    assert!(has_line(&shown, &warning) || said.contains("cannot record"), "{shown}");
}

#[tokio::test(flavor = "multi_thread")]
async fn advice_shows_what_has_changed_and_none_of_a_models_lies() {
    let four = Four::start().await;
    check_summaries(&four);
    check_changes(&four);
}
