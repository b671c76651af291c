//! Verifies the minutes of a meeting, and prints what they prove.

use std::path::PathBuf;

use aegis_answers::plain;
use aegis_client::trusted;
use aegis_crypto::Digest;
use aegis_explain::{DecisionTexts, Explanation, OptionLabels};
use aegis_ledger::meetings::NAME_SUBJECT;
use aegis_ledger::{AgentId, Genesis, Statement, without_salt};
use aegis_verify::{ProvenBundle, ProvenMinutes};
use serde::Serialize;

use super::checks::PrintedChecks;
use super::text::to_text;
use crate::connection::verification::VerifiedFiles;
use crate::terminal::failure::Failure;

#[derive(Serialize)]
struct MinutesJson<'m> {
    meeting_id: Digest,
    signers: Vec<&'m AgentId>,
    attendees: Vec<&'m AgentId>,
    statements: Vec<&'m Statement>,
}

pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    genesis: &Genesis,
    foundings: &[PathBuf],
) -> Result<(), Failure> {
    let foundings = trusted::read_foundings(foundings, genesis)?;
    let file = std::fs::read(files.verified).map_err(Failure::context(format!(
        "cannot read {}",
        files.verified.display()
    )))?;
    let minutes = files.check(&mut printed, |checks| {
        ProvenMinutes::verify(checks, &file, genesis, &foundings)
    })?;
    let (meeting, attendees) = (&minutes.replay.meeting, &minutes.replay.attendees);
    let found = MinutesJson {
        meeting_id: meeting.id,
        signers: meeting
            .minutes
            .iter()
            .flat_map(|draft| &draft.signers)
            .collect(),
        attendees: attendees
            .iter()
            .filter(|(_, it)| !it.times.is_empty())
            .map(|(id, _)| id)
            .collect(),
        statements: minutes
            .votes
            .iter()
            .map(|vote| &vote.decision().statement)
            .collect(),
    };
    let proxies = attendees
        .values()
        .filter(|attendee| attendee.is_accepted)
        .count();
    let signers: Vec<_> = found.signers.iter().map(|id| name(&minutes, id)).collect();
    let mut parts = vec![format!(
        "{}, {}, {}\n{} members attended, and there were {proxies} proxies. {} have signed the minutes.",
        plain(&meeting.plan.title),
        plain(&meeting.plan.place),
        meeting.plan.starts_at.rfc3339(),
        found.attendees.len(),
        signers.join(" and "),
    )];
    parts.extend(minutes.votes.iter().map(|vote| describe(&minutes, vote)));
    for text in minutes
        .texts
        .iter()
        .filter(|text| text.subject != NAME_SUBJECT)
    {
        let lines = without_salt(&text.text)
            .lines()
            .map(|line| format!("\n  {}", plain(line)));
        parts.push(format!(
            "{}, by {}:{}",
            plain(&text.subject),
            name(&minutes, &text.member),
            String::from_iter(lines)
        ));
    }
    printed.finish(found, format_args!("{}", parts.join("\n\n")))
}

fn name(minutes: &ProvenMinutes, id: &AgentId) -> String {
    let name = minutes
        .texts
        .iter()
        .find(|text| text.member == *id && text.subject == NAME_SUBJECT);
    name.map_or_else(
        || id.to_string(),
        |name| format!("{} ({id})", plain(without_salt(&name.text))),
    )
}

fn describe(minutes: &ProvenMinutes, vote: &ProvenBundle) -> String {
    let statement = &vote.decision().statement;
    let explanation = DecisionTexts::of_bundle(vote).map_or_else(
        |_| Explanation::of_statement(statement),
        |texts| Explanation::of_decision(statement, &texts, None),
    );
    let lot = minutes
        .replay
        .meeting
        .lots
        .get(&statement.proposal)
        .and_then(|lot| {
            let (chair, witness) = (
                name(minutes, &lot.chair),
                name(minutes, lot.witness.as_ref()?),
            );
            Some(format!(
                "\nBy lot, recorded by {chair} and {witness}: {}",
                OptionLabels::of_document(vote.document().as_bytes())
                    .names(&lot.winners)
                    .join(", ")
            ))
        });
    format!("{}{}", to_text(&explanation), lot.unwrap_or_default())
}
