//! Reads a voter's answer as it is typed, and writes it back.

use aegis_answers::plain;
use aegis_crypto::NumberText;
use aegis_ledger::{BallotAnswer, Ppb, Rank};

use crate::labels::OptionLabels;
use crate::sentence::separator;

/// Answers that mean the same with every method.
const SIDES: [&str; 5] = ["for", "against", "abstain", "approve", "reject"];
/// No label can take the place of this answer.
const ABSTAIN: &str = "abstain";

/// Reads an answer from one argument with separators, or from one argument for each option. The result has the ids of
/// the options, in the form that the method expects.
pub fn read(words: &[String], method: &str, labels: &OptionLabels) -> Result<BallotAnswer, String> {
    let id = |typed: &str| option_id(typed, labels);
    let ids = |typed: &[String]| typed.iter().map(|it| id(it)).collect::<Result<Vec<_>, _>>();
    let said = match words {
        [word] if word.trim() == ABSTAIN => return Ok(ABSTAIN.into()),
        [word] if labels.find(word).is_some() => BallotAnswer::Choice(word.clone()),
        [word] => parse_said(word)?,
        several => one_by_one(several, method, labels)?,
    };
    Ok(match said {
        BallotAnswer::Choice(typed) => alone(method, id(&typed)?),
        BallotAnswer::Approvals(typed) => BallotAnswer::Approvals(ids(&typed)?),
        BallotAnswer::Ranking(ranks) => {
            let ranks = ranks.iter().map(|rank| match rank {
                Rank::One(typed) => id(typed).map(Rank::One),
                Rank::Equal(typed) => ids(typed).map(Rank::Equal),
            });
            BallotAnswer::Ranking(ranks.collect::<Result<_, _>>()?)
        }
        BallotAnswer::Allocation(spent) => {
            let spent = spent.iter().map(|(typed, credits)| Ok((id(typed)?, *credits)));
            BallotAnswer::Allocation(spent.collect::<Result<_, String>>()?)
        }
        encrypted @ BallotAnswer::Encrypted(_) => encrypted,
    })
}

/// An unknown id is left to the ledger, which refuses it. But the ledger knows no labels.
fn option_id(typed: &str, labels: &OptionLabels) -> Result<String, String> {
    match labels.find(typed) {
        Some(id) => Ok(id.to_owned()),
        None if !labels.has_labels() => Ok(typed.trim().to_owned()),
        None => {
            let names = labels.ids().map(|id| format!("“{}”", labels.name(id)));
            Err(plain(&format!(
                "“{typed}” is not one of the options, which are {}; put each option that you choose in quotes, as an \
                 argument of its own",
                names.collect::<Vec<_>>().join(", ")
            )))
        }
    }
}

fn one_by_one(words: &[String], method: &str, labels: &OptionLabels) -> Result<BallotAnswer, String> {
    match method {
        "approval" | "budget" => Ok(BallotAnswer::Approvals(words.to_vec())),
        "ranked_choice" | "condorcet" => {
            let ranks = words.iter().map(|word| match labels.find(word) {
                Some(_) => Rank::One(word.clone()),
                None => parse_rank(word),
            });
            Ok(BallotAnswer::Ranking(ranks.collect()))
        }
        "quadratic" => parse_credits(words.iter().map(String::as_str)),
        _ => Err("this proposal takes a single answer; put a label with spaces in quotes".to_owned()),
    }
}

/// A single option can be a vote, an approval or a ranking.
fn alone(method: &str, option: String) -> BallotAnswer {
    match method {
        _ if SIDES.contains(&option.as_str()) => BallotAnswer::Choice(option),
        "approval" | "budget" => BallotAnswer::Approvals(vec![option]),
        "ranked_choice" | "condorcet" => BallotAnswer::Ranking(vec![Rank::One(option)]),
        _ => BallotAnswer::Choice(option),
    }
}

/// Parses an answer with separators. The ledger checks whether the proposal's method accepts it.
fn parse_said(text: &str) -> Result<BallotAnswer, String> {
    if text.contains(['>', '=']) {
        return Ok(BallotAnswer::Ranking(text.split('>').map(parse_rank).collect()));
    }
    if text.contains(':') {
        return parse_credits(text.split(','));
    }
    if text.contains(',') {
        return Ok(BallotAnswer::Approvals(split(text, ',')));
    }
    if text.is_empty() {
        return Err("use for, against, abstain or an option".to_owned());
    }
    Ok(text.trim().into())
}

fn parse_rank(text: &str) -> Rank {
    if text.contains('=') { Rank::Equal(split(text, '=')) } else { Rank::One(text.trim().to_owned()) }
}

fn parse_credits<'t>(parts: impl Iterator<Item = &'t str>) -> Result<BallotAnswer, String> {
    let spent = parts.map(|part| {
        let (option, credits) = part.rsplit_once(':')?;
        Some((option.trim().to_owned(), credits.trim().parse().ok()?))
    });
    let spent = spent.collect::<Option<_>>().map(BallotAnswer::Allocation);
    spent.ok_or_else(|| "write credits like a:9,b:1".to_owned())
}

fn split(text: &str, at: char) -> Vec<String> {
    text.split(at).map(|part| part.trim().to_owned()).collect()
}

/// Parses a confidence, and rounds it to the decimals that nodes accept.
pub fn parse_confidence(text: &str) -> Result<NumberText, String> {
    let rounded = Ppb::rounded(text).map_err(|error| error.to_string())?.to_string().parse();
    rounded.map_err(|_| "use a decimal like 0.9".to_owned())
}

/// Formats an answer with ids, as people type it.
pub fn written(said: &BallotAnswer) -> String {
    formatted(said, str::to_owned, [",", ">", "=", ":"])
}

/// Formats an answer for its voter to check.
pub fn shown(said: &BallotAnswer, labels: &OptionLabels) -> String {
    if !labels.has_labels() {
        return plain(&written(said));
    }
    let between = separator(&labels.names(labels.ids()));
    plain(&formatted(said, |id| labels.name(id), [between, " > ", " = ", ": "]))
}

fn formatted(said: &BallotAnswer, name: impl Fn(&str) -> String, [and, above, equal, gets]: [&str; 4]) -> String {
    let list = |ids: &[String], between| {
        let names: Vec<_> = ids.iter().map(|id| name(id)).collect();
        names.join(between)
    };
    match said {
        BallotAnswer::Choice(choice) => name(choice),
        BallotAnswer::Approvals(options) => list(options, and),
        BallotAnswer::Ranking(ranks) => {
            let ranks = ranks.iter().map(|rank| match rank {
                Rank::One(option) => name(option),
                Rank::Equal(options) => list(options, equal),
            });
            ranks.collect::<Vec<_>>().join(above)
        }
        BallotAnswer::Allocation(spent) => {
            let spent = spent.iter();
            let spent = spent.map(|(option, spent)| format!("{}{gets}{spent}", name(option)));
            spent.collect::<Vec<_>>().join(and)
        }
        BallotAnswer::Encrypted(_) => "secretly".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn typed(words: &[&str], method: &str, labels: &OptionLabels) -> Result<BallotAnswer, String> {
        let words: Vec<_> = words.iter().map(|word| (*word).to_owned()).collect();
        read(&words, method, labels)
    }

    fn people() -> OptionLabels {
        let labels = ["Arm, Ada", "Müller", "Plan 2: A > B", "abstain"];
        let document = json!({"options": ["a", "b", "c", "d"], "content": {"alternatives": labels}});
        OptionLabels::of_document(document.to_string().as_bytes())
    }

    #[test]
    fn a_single_option_is_converted_to_the_form_of_the_method() {
        let tea = || "tea".to_owned();
        for (method, expected) in [
            ("approval", BallotAnswer::Approvals(vec![tea()])),
            ("budget", BallotAnswer::Approvals(vec![tea()])),
            ("ranked_choice", BallotAnswer::Ranking(vec![Rank::One(tea())])),
            ("condorcet", BallotAnswer::Ranking(vec![Rank::One(tea())])),
            ("plurality", BallotAnswer::Choice(tea())),
        ] {
            assert_eq!(typed(&["tea"], method, &OptionLabels::default()), Ok(expected));
        }
    }

    #[test]
    fn answers_are_checked_before_anything_is_signed() {
        for text in ["for", "tea", "tea,coffee", "tea>coffee=water>juice", "beer=ale", "coffee:1,tea:9"] {
            assert_eq!(written(&parse_said(text).unwrap()), text);
        }
        for (text, meant) in [
            ("tea, water", "tea,water"),
            ("coffee > tea = water", "coffee>tea=water"),
            ("coffee: 1, tea: 9", "coffee:1,tea:9"),
            (" for ", "for"),
        ] {
            assert_eq!(written(&parse_said(text).unwrap()), meant);
        }
        for text in ["", "tea:many", "tea:1,coffee"] {
            assert!(parse_said(text).is_err(), "{text}");
        }
    }

    #[test]
    fn options_are_named_by_label_or_by_id() {
        for (words, method, ids) in [
            (&["Arm, Ada"][..], "plurality", "a"),
            (&["Plan 2: A > B"], "plurality", "c"),
            (&["Arm, Ada", "müller", "c"], "approval", "a,b,c"),
            (&["Müller,a"], "approval", "b,a"),
            (&["Müller > Arm, Ada"], "ranked_choice", "b>a"),
            (&["Plan 2: A > B", "Arm, Ada = Müller"], "condorcet", "c>a=b"),
            (&["Arm, Ada:9", "Plan 2: A > B:1"], "quadratic", "a:9,c:1"),
            (&["abstain"], "approval", "abstain"),
        ] {
            assert_eq!(written(&typed(words, method, &people()).unwrap()), ids);
        }
        let said = typed(&["a,b"], "approval", &people()).unwrap();
        assert_eq!(shown(&said, &people()), "Arm, Ada; Müller");
    }

    #[test]
    fn nothing_is_guessed() {
        for (words, method, expected) in [
            (&["Arm, Ada,Müller"][..], "approval", "“Arm” is not one of the options, which are “Arm, Ada”, “Müller”,"),
            (&["Muller"], "plurality", "“Muller” is not"),
            (&["Arm,", "Ada"], "plurality", "a single answer"),
        ] {
            let told = typed(words, method, &people()).unwrap_err();
            assert!(told.contains(expected), "{told}");
        }
    }

    #[test]
    fn confidences_are_checked_before_anything_is_signed() {
        for (text, signed) in [
            ("0", "0"),
            ("1.0", "1"),
            ("0.123456789", "0.123456789"),
            ("0.8333333333333334", "0.833333333"),
            ("9e-1", "0.9"),
        ] {
            assert_eq!(parse_confidence(text).unwrap().as_str(), signed);
        }
        for text in ["", "1.1", "-1", "1e", ".5", "0.", "٠"] {
            assert!(parse_confidence(text).is_err(), "{text}");
        }
    }
}
