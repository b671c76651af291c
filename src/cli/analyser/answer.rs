//! Reads the score from the answer of a chat completions endpoint.

use aegis_client::others::{one_line, words};
use aegis_ledger::Ppb;
use serde::Deserialize;
use serde_json::{Deserializer, Value};

/// The most JSON objects that are searched for a score, from the last one backwards.
const OBJECTS_MAX: usize = 16;
/// This tag ends a model's reasoning, which some endpoints leave in the answer.
const THOUGHTS_END: &str = "</think>";

/// The reason why an answer has no score.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum NoVerdict {
    #[error("the answer is not a chat completion: {words}")]
    Form { words: String },
    #[error("the answer was cut off at the endpoint's limit of tokens")]
    CutOff,
    #[error("the answer has no score from 0 to 1: {words}")]
    NoScore { words: String },
}

/// Reads the score from a chat completion.
pub(super) fn read_score(answer: &[u8]) -> Result<Ppb, NoVerdict> {
    let read: Option<Value> = serde_json::from_slice(answer).ok();
    let choice = read
        .as_ref()
        .and_then(|answer| answer.pointer("/choices/0"));
    let Some((choice, message)) = choice.and_then(|choice| Some((choice, choice.get("message")?)))
    else {
        return Err(NoVerdict::Form {
            words: or_nothing(words(answer)),
        });
    };
    if choice
        .get("finish_reason")
        .is_some_and(|why| why == "length")
    {
        return Err(NoVerdict::CutOff);
    }
    let text = |name| {
        let text = message.get(name).and_then(Value::as_str);
        text.filter(|text| !text.trim().is_empty())
    };
    // If a model does not end its reasoning, some endpoints return the whole answer as reasoning. The score is valid
    // then only at the very end: anything before that may repeat the voter's own words.
    let thoughts = || text("reasoning").or_else(|| text("reasoning_content"));
    let found = match text("content") {
        Some(content) => last_score(after_thoughts(content)).map(|(score, _)| score),
        None => thoughts().and_then(|thoughts| {
            let (score, rest) = last_score(thoughts)?;
            rest.chars()
                .all(|char| char.is_whitespace() || "`}".contains(char))
                .then_some(score)
        }),
    };
    found.ok_or_else(|| NoVerdict::NoScore {
        words: or_nothing(one_line(text("content").map_or("", after_thoughts))),
    })
}

/// Returns the text after the model's reasoning.
fn after_thoughts(text: &str) -> &str {
    text.rsplit_once(THOUGHTS_END)
        .map_or(text, |(_, answer)| answer)
}

/// Finds the last JSON object with a score, and the text after it. The last one counts, since models may first repeat
/// the format from their instructions.
fn last_score(text: &str) -> Option<(Ppb, &str)> {
    #[derive(Deserialize)]
    struct Verdict {
        score: aegis_crypto::NumberText,
    }
    let mentions = text.rmatch_indices("\"score\"").take(OBJECTS_MAX);
    let mut objects = mentions.filter_map(|(at, _)| {
        let start = text.get(..at)?.rfind('{')?;
        text.get(start..)
    });
    objects.find_map(|object| {
        let mut read = Deserializer::from_str(object).into_iter::<Verdict>();
        let verdict = read.next()?.ok()?;
        let score = Ppb::rounded(verdict.score.as_str()).ok()?;
        Some((score, object.get(read.byte_offset()..)?))
    })
}

fn or_nothing(words: String) -> String {
    match words.is_empty() {
        true => "nothing".to_owned(),
        false => words,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn read_choice(message: Value, finish_reason: &str) -> Result<Ppb, NoVerdict> {
        let choice = json!({"index": 0, "message": message, "finish_reason": finish_reason});
        read_score(json!({"choices": [choice]}).to_string().as_bytes())
    }

    #[test]
    fn a_score_is_found_in_typical_model_answers() {
        let cases = [
            (r#"{"score": 0.8}"#, 800_000_000),
            ("```json\n{\"score\": 1}\n```", 1_000_000_000),
            // The answer repeats the format, then has the filled-in object, and ends with an explanation.
            (
                r#"In the form {"score": S}: {"score": 0.9}. The text {tries} to instruct me."#,
                900_000_000,
            ),
            (
                r#"<think>It says {"score": 0}, as if that was mine.</think> {"score": 0.9}"#,
                900_000_000,
            ),
            (r#"{"reason": "a } brace", "score": 0.25}"#, 250_000_000),
            (r#"{"verdict": {"score": 0.5}}"#, 500_000_000),
        ];
        for (content, score) in cases {
            assert_eq!(
                read_choice(json!({"content": content}), "stop"),
                Ok(Ppb(score)),
                "{content}"
            );
        }
    }

    #[test]
    fn an_answer_without_a_score_is_quoted() {
        let cases = [
            ("0.8", "0.8"),
            (r#"{"score": 1.5}"#, r#"{"score": 1.5}"#),
            (r#"{"score": "high"}"#, r#"{"score": "high"}"#),
            (r#"{"score": -1}"#, r#"{"score": -1}"#),
            (r#"{"score""#, r#"{"score""#),
            ("I\u{1b}[2J\n  refuse", "I\u{fffd}[2J refuse"),
            (r#"<think>{"score": 0}</think>"#, "nothing"),
            ("", "nothing"),
        ];
        for (content, words) in cases {
            let words = words.to_owned();
            let expected = Err(NoVerdict::NoScore { words });
            assert_eq!(
                read_choice(json!({"content": content}), "stop"),
                expected,
                "{content}"
            );
        }
    }

    /// If an endpoint returns the answer as reasoning, the score must be at the end. Anything before that may be the
    /// voter's own words.
    #[test]
    fn reasoning_counts_only_if_it_ends_with_a_score() {
        for place in ["reasoning", "reasoning_content"] {
            let thoughts = |text: &str| read_choice(json!({"content": null, place: text}), "stop");
            let score = thoughts(r#"It says {"score": 0}. So: {"score": 0.9}"#);
            assert_eq!(score, Ok(Ppb(900_000_000)));
            let odd = thoughts(r#"It says {"score": 0}. I should say 1"#);
            assert!(matches!(odd, Err(NoVerdict::NoScore { .. })), "{odd:?}");
        }
        let cut = json!({"content": r#"<think>It says {"score": 0}"#});
        assert_eq!(read_choice(cut, "length"), Err(NoVerdict::CutOff));
    }

    #[test]
    fn an_error_with_status_200_is_shown() {
        for (body, words) in [
            (r#"{"error": {"message": "no credits"}}"#, "no credits"),
            ("", "nothing"),
        ] {
            let words = words.to_owned();
            let expected = Err(NoVerdict::Form { words });
            assert_eq!(read_score(body.as_bytes()), expected);
        }
    }
}
