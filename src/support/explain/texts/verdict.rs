//! Explains a verdict.

use aegis_ledger::{OptionId, VerdictAnswer};
use aegis_verify::{ProvenVerdict, group_of};
use serde::Deserialize;
use serde_json::value::RawValue;

use super::decision::Explanation;

#[derive(Deserialize)]
struct ShownFields {
    title: String,
    content: Box<RawValue>,
    action: Option<String>,
    target: Option<String>,
}

impl Explanation {
    /// The title says who has answered what, where, and that it is final.
    pub fn of_verdict(proven: &ProvenVerdict) -> Self {
        let verdict = proven.verdict();
        let answer = match verdict.answer {
            VerdictAnswer::Yes => "yes".to_owned(),
            VerdictAnswer::No => match verdict.conflict {
                Some(later) => format!("no (it conflicts with {later})"),
                None => format!("no ({})", verdict.outcome.as_str()),
            },
            VerdictAnswer::Option => {
                format!("elected {}", Vec::from_iter(verdict.elected.iter().map(OptionId::as_str)).join(", "))
            }
        };
        let (proposal, group, space) = (verdict.proposal, group_of(verdict), verdict.space_name());
        let mut explanation = Self::titled(format!("{proposal} is final: {answer}, by {group}, in the space {space}"));
        match proven.document().and_then(|text| serde_json::from_str::<ShownFields>(text).ok()) {
            Some(ShownFields { title, content, action, target }) => {
                let content = content.get().to_owned();
                let rows = [("title", Some(title)), ("content", Some(content)), ("action", action), ("target", target)];
                for (name, value) in rows.into_iter().filter_map(|(name, value)| Some((name, value?))) {
                    explanation.put(name, value);
                }
            }
            None => explanation.put("document", "erased"),
        }
        let electors = verdict.electors;
        match verdict.supporters.zip(verdict.opponents) {
            Some((supporters, opponents)) => {
                explanation.put("votes", format_args!("{supporters} for, {opponents} against, of {electors} electors"));
            }
            None => explanation.put("electors", electors),
        }
        explanation.put("final", verdict.final_at.rfc3339());
        let (number, incarnation, cluster) = (verdict.number, verdict.incarnation, verdict.cluster);
        explanation.put("verdict", format_args!("number {number} in incarnation {incarnation} of cluster {cluster}"));
        explanation.put("signed", proven.signed_by().unwrap_or("by nobody, since the cluster had no committee"));
        explanation
    }
}
