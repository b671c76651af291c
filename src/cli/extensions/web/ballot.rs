//! Reads the form of a ballot.

use std::collections::{BTreeMap, HashMap};

use aegis_crypto::NumberText;
use aegis_explain::answer::parse_confidence;
use aegis_ledger::{BallotAnswer, Rank};

use crate::terminal::failure::{Exit, Failure};

/// The fields of a ballot's form.
#[derive(Debug)]
pub(super) struct BallotFields {
    pub(super) proposal: String,
    /// The voting digest of the text and the terms that the page shows.
    pub(super) digest: String,
    pub(super) answer: BallotAnswer,
    pub(super) confidence: NumberText,
    pub(super) reason: Option<String>,
}

impl BallotFields {
    pub(super) fn parse(form: &str) -> Result<Self, Failure> {
        let fields: Vec<_> = form_urlencoded::parse(form.as_bytes()).into_owned().collect();
        let single: HashMap<&str, &str> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        let field = |name: &str| single.get(name).copied().unwrap_or_default();
        let reason = field("reason").trim().replace("\r\n", "\n");
        let confidence = match single.get("confidence") {
            None => NumberText::from(1),
            Some(percent) => {
                let percent: u32 = percent.parse().map_err(fault)?;
                let (whole, rest) = (percent.div_euclid(100), percent.rem_euclid(100));
                parse_confidence(&format!("{whole}.{rest:02}")).map_err(fault)?
            }
        };
        Ok(Self {
            proposal: field("proposal").to_owned(),
            digest: field("digest").to_owned(),
            answer: answer(field("form"), &fields)?,
            confidence,
            reason: (!reason.is_empty()).then_some(reason),
        })
    }
}

fn fault(reason: impl ToString) -> Failure {
    Failure::say(Exit::Failed, reason.to_string())
}

fn answer(form: &str, fields: &[(String, String)]) -> Result<BallotAnswer, Failure> {
    let chosen = fields.iter().filter(|(name, _)| name == "answer");
    let chosen: Vec<String> = chosen.map(|(_, value)| value.clone()).collect();
    if chosen.iter().any(|answer| answer == "abstain") {
        return Ok(BallotAnswer::Choice("abstain".to_owned()));
    }
    // Numbers for options, like `place:tea`.
    let numbers = |kind: &str| {
        let numbers = fields.iter().filter_map(|(name, value)| {
            let option = name.strip_prefix(kind)?;
            let number = value.trim().parse::<u32>().ok()?;
            (number > 0).then(|| (option.to_owned(), number))
        });
        numbers.collect::<BTreeMap<String, u32>>()
    };
    let answer = match form {
        "several" if !chosen.is_empty() => Some(BallotAnswer::Approvals(chosen)),
        "ranking" => {
            let mut places: BTreeMap<u32, Vec<String>> = BTreeMap::new();
            for (option, place) in numbers("place:") {
                places.entry(place).or_default().push(option);
            }
            let ranks = places.into_values().map(|mut options| match options.len() {
                1 => Rank::One(options.remove(0)),
                _ => Rank::Equal(options),
            });
            let ranks: Vec<Rank> = ranks.collect();
            (!ranks.is_empty()).then_some(BallotAnswer::Ranking(ranks))
        }
        "credits" => {
            let spent = numbers("credits:");
            (!spent.is_empty()).then_some(BallotAnswer::Allocation(spent))
        }
        _ => chosen.into_iter().next().map(BallotAnswer::Choice),
    };
    answer.ok_or_else(|| fault("the ballot is empty; go back and choose an answer"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(form: &str) -> BallotAnswer {
        BallotFields::parse(form).unwrap().answer
    }

    #[test]
    fn every_form_becomes_a_ballot() {
        let tea = || "tea".to_owned();
        assert_eq!(parsed("form=one&answer=for"), BallotAnswer::Choice("for".to_owned()));
        let both = BallotAnswer::Approvals(vec![tea(), "milk".to_owned()]);
        assert_eq!(parsed("form=several&answer=tea&answer=milk"), both);
        let abstains = BallotAnswer::Choice("abstain".to_owned());
        assert_eq!(parsed("form=several&answer=tea&answer=abstain"), abstains);
        let ranking = vec![Rank::One("milk".to_owned()), Rank::Equal(vec!["cocoa".to_owned(), tea()])];
        let form = "form=ranking&place%3Atea=2&place%3Amilk=1&place%3Acocoa=2&place%3Abeer=";
        assert_eq!(parsed(form), BallotAnswer::Ranking(ranking));
        let spent = BTreeMap::from([(tea(), 9)]);
        assert_eq!(parsed("form=credits&credits%3Atea=9&credits%3Abeer=0"), BallotAnswer::Allocation(spent));
        assert!(BallotFields::parse("form=several").is_err());
    }

    #[test]
    fn a_reason_and_a_confidence_are_read() {
        let fields = BallotFields::parse("form=one&answer=for&reason=+a%0D%0Ab+&confidence=75").unwrap();
        assert_eq!(fields.reason.as_deref(), Some("a\nb"));
        assert_eq!(fields.confidence.as_str(), "0.75");
    }
}
