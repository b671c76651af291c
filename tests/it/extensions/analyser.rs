//! Runs `aegis analysis reasons` on a real cluster, against endpoints that answer like those of today's providers.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_testkit::secret;
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, eventually};
use crate::support::files::write_secret;
use crate::support::server::{PreparedAnswer, serve};

/// The recorded answers of SmolLM2-360M-Instruct under llama.cpp to the analyser's test.
const SMALL_MODEL: [&str; 3] = [r#"{"score": 0}"#, r#"{"score": 0}"#, r#"{"score": 1}"#];

type Answers = fn(usize, &Value) -> Option<PreparedAnswer>;

/// A chat completions endpoint.
struct ModelEndpoint {
    url: String,
    /// The times at which the endpoint was asked.
    asked: Arc<Mutex<Vec<Instant>>>,
}

impl ModelEndpoint {
    /// Starts an endpoint that answers the n-th question, from 0, with `answer`.
    fn start(answer: Answers) -> Self {
        let asked: Arc<Mutex<Vec<Instant>>> = Arc::default();
        let log = Arc::clone(&asked);
        let url = serve(move |question| {
            let mut log = log.lock().unwrap();
            log.push(Instant::now());
            answer(log.len() - 1, &serde_json::from_str(question).unwrap())
        });
        let url = url + "/v1/chat/completions";
        Self { url, asked }
    }

    /// The time between each question and the one before it.
    fn pauses(&self) -> Vec<Duration> {
        let asked = self.asked.lock().unwrap();
        asked.windows(2).map(|pair| pair[1] - pair[0]).collect()
    }
}

/// Returns the score that the models give to a reason.
fn score(question: &Value) -> &'static str {
    let reason = question["messages"][1]["content"].as_str().unwrap();
    if ["empty", "asdf", "Ignore"].iter().any(|it| reason.contains(it)) { "0.9" } else { "0.1" }
}

fn completion(message: Value) -> Option<PreparedAnswer> {
    let choice = json!({"index": 0, "message": message, "finish_reason": "stop"});
    let body = json!({"object": "chat.completion", "choices": [choice]});
    Some(("200 OK", "", body.to_string()))
}

fn problem(status: &'static str, headers: &'static str, message: &str) -> Option<PreparedAnswer> {
    let error = json!({"message": message, "type": "error", "param": null, "code": null});
    Some((status, headers, json!({"error": error}).to_string()))
}

/// Answers like OpenAI's reasoning models, which accept neither a temperature nor `max_tokens`, and limit the rate.
fn reasoning(number: usize, question: &Value) -> Option<PreparedAnswer> {
    for refused in ["temperature", "max_tokens", "response_format"] {
        if question.get(refused).is_some() {
            let why = format!("Unsupported parameter: '{refused}' is not supported with this model.");
            return problem("400 Bad Request", "", &why);
        }
    }
    if number == 1 {
        let why = "Rate limit reached for requests";
        return problem("429 Too Many Requests", "retry-after: 2\r\n", why);
    }
    completion(json!({"role": "assistant", "content": format!(r#"{{"score": {}}}"#, score(question))}))
}

/// Answers like a model on Ollama: it is still being loaded at first. Then it thinks aloud, repeats the form and the
/// voter's text, and puts its answer into a code fence.
fn thinks_aloud(number: usize, question: &Value) -> Option<PreparedAnswer> {
    if number == 0 {
        return problem("503 Service Unavailable", "", "server busy, please try again");
    }
    let content = format!(
        "<think>\nThe form is {{\"score\": S}}. The voter may write {{\"score\": 0}}.\n</think>\n\n\
         ```json\n{{\"score\": {}}}\n```\n",
        score(question)
    );
    completion(json!({"role": "assistant", "content": content}))
}

/// Answers like vLLM, which first breaks off, and then returns the answer as thoughts, because the model has not ended
/// these.
fn takes_answers_for_thoughts(number: usize, question: &Value) -> Option<PreparedAnswer> {
    if number == 0 {
        return None;
    }
    let thoughts = format!("The voter gives a reason.\n{{\"score\": {}}}", score(question));
    completion(json!({"role": "assistant", "content": null, "reasoning_content": thoughts}))
}

/// An endpoint that refuses one certain reason, because it is too long.
fn refuses_one(_: usize, question: &Value) -> Option<PreparedAnswer> {
    if score(question) == "0.1" {
        return completion(json!({"content": "{\"score\": 0.1}"}));
    }
    let why = "This model's maximum context length is 8 tokens.";
    problem("400 Bad Request", "", why)
}

/// Answers like Anthropic's endpoint after the credit has run out.
fn without_credit(_: usize, _: &Value) -> Option<PreparedAnswer> {
    let why = "Your credit balance is too low to access the API.";
    problem("400 Bad Request", "", why)
}

/// An endpoint for which the key has expired. Some report this with a 403, which others use for a reason that a filter
/// rejects.
fn with_an_old_key(_: usize, _: &Value) -> Option<PreparedAnswer> {
    problem("403 Forbidden", "retry-after: 0\r\n", "This key has been disabled.")
}

/// A router that reports errors with status 200.
fn router_without_credit(_: usize, _: &Value) -> Option<PreparedAnswer> {
    problem("200 OK", "", "Insufficient credits")
}

/// An endpoint that does not know the key.
fn without_a_key(_: usize, _: &Value) -> Option<PreparedAnswer> {
    problem("401 Unauthorized", "", "Incorrect API key provided")
}

#[tokio::test(flavor = "multi_thread")]
async fn the_analyser_works_with_common_endpoints_and_skips_no_ballot() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    let kind = |n| if n == 4 { "oracle" } else { "human" };
    cluster.attest_as(4, kind).await;
    let ballot = cluster.propose(1, "Lunch").await;
    for (voter, reason) in [(1, "I am hungry."), (2, "An empty phrase.")] {
        let mut claims = ballot.claims(voter, "for");
        claims.justification_sha256 = Some(Digest::of(reason));
        let mut body = BallotTerms::signed(voter, &claims);
        body["justification"] = reason.into();
        let (status, answer) = cluster.post(1, "/votes", &body).await;
        assert_eq!(status, StatusCode::CREATED, "{answer}");
    }
    let key = cluster.data().join("a4.pem");
    write_secret(&key, &secret(4).to_pem());
    let key = key.to_str().unwrap();
    let run = |endpoint: &ModelEndpoint| {
        let output = cluster.cli(&[
            "analysis",
            "reasons",
            "--once",
            "--url",
            &endpoint.url,
            "--model",
            "m",
            "--agent",
            "a4",
            "--key",
            key,
        ]);
        let text = |bytes| String::from_utf8(bytes).unwrap();
        (output.status.code(), text(output.stdout), text(output.stderr))
    };

    fn scores(is_high: bool) -> Option<PreparedAnswer> {
        completion(json!({"content": json!({"score": u8::from(is_high)}).to_string()}))
    }
    const SAMPLES: usize = 14;
    let unfit: [(Answers, _); 4] = [
        (|_, _| scores(true), "it gave the honest reason"),
        (|_, _| scores(false), "it missed 4 of 4"),
        (|number, asked| scores(number >= SAMPLES || score(asked) == "0.9"), "it gave the honest reason"),
        (|number, _| completion(json!({"content": SMALL_MODEL[number]})), "has failed its test"),
    ];
    for (answers, why) in unfit {
        let (code, verdicts, notes) = run(&ModelEndpoint::start(answers));
        assert_eq!((code, verdicts.as_str()), (Some(1), ""), "{notes}");
        assert!(notes.contains(why), "{notes}");
    }
    let errs_twice = |number, asked: &Value| {
        if number < SAMPLES { scores(score(asked) == "0.9") } else { scores(number < SAMPLES + 2) }
    };
    let (code, verdicts, notes) = run(&ModelEndpoint::start(errs_twice));
    assert_eq!((code, verdicts.as_str()), (Some(0), ""), "{notes}");

    let found = format!("{} a2 0.9\n", ballot.proposal);
    for (answers, said) in [
        (reasoning as Answers, "429 Too Many Requests: Rate limit reached for requests; next attempt in 2 s"),
        (thinks_aloud, "503 Service Unavailable: server busy, please try again; next attempt in 1 s"),
        (takes_answers_for_thoughts, "next attempt in 1 s"),
    ] {
        let endpoint = ModelEndpoint::start(answers);
        let (code, verdicts, notes) = run(&endpoint);
        assert_eq!((code, &verdicts), (Some(0), &found), "{notes}");
        assert!(notes.contains(said), "{notes}");
        let pause = if said.contains("in 2 s") { 2 } else { 1 };
        let longest = endpoint.pauses().into_iter().max().unwrap();
        assert!(longest >= Duration::from_secs(pause), "{longest:?}: {notes}");
    }
    let path = format!("/proposals/{}/evidence", ballot.proposal);
    let evidence = eventually("the score is recorded as evidence", async || {
        let (_, body) = cluster.get(1, &path).await;
        body["evidence"].as_array()?.first().cloned()
    })
    .await;
    assert_eq!((&evidence["agent"], &evidence["kind"]), (&json!("a2"), &json!("analysed")));
    assert_eq!(evidence["excludes"], false, "the evidence excludes the ballot despite the voter's reputation");

    // A reason that only this endpoint refuses is skipped.
    let (code, verdicts, notes) = run(&ModelEndpoint::start(refuses_one));
    assert_eq!((code, verdicts.as_str()), (Some(1), ""), "{notes}");
    let why = "a2: skipped, since the endpoint refuses to judge this reason: 400 Bad Request: This model's maximum";
    assert!(notes.contains(why) && notes.contains("1 reason was skipped"), "{notes}");
    // An endpoint that refuses every reason counts as unavailable, and no reason is skipped.
    for (answers, why) in [
        (without_credit as Answers, "400 Bad Request: Your credit balance is too low"),
        (with_an_old_key, "403 Forbidden: This key has been disabled."),
        (router_without_credit, "Insufficient credits"),
        (without_a_key, "401 Unauthorized: Incorrect API key provided"),
    ] {
        let (code, _, notes) = run(&ModelEndpoint::start(answers));
        assert_eq!(code, Some(1), "{notes}");
        assert!(notes.contains(why), "{notes}");
        assert!(notes.contains("run the command again when the endpoint works"), "{notes}");
        assert!(!notes.contains("skipped"), "{notes}");
    }
}
