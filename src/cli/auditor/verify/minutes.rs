//! Verifies the minutes of a meeting, and prints what they prove.

use std::path::PathBuf;

use aegis_answers::meetings::MinutedProxy;
use aegis_answers::plain;
use aegis_client::trusted;
use aegis_crypto::Digest;
use aegis_explain::meeting::added_candidates;
use aegis_explain::{DecisionTexts, Explanation, OptionLabels};
use aegis_ledger::meetings::NAME_SUBJECT;
use aegis_ledger::{AgentId, Document, Genesis, Level, ProposalSettings, Statement, without_salt};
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
    proxies: Vec<MinutedProxy>,
    statements: Vec<&'m Statement>,
}

pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    genesis: &Genesis,
    foundings: &[PathBuf],
) -> Result<(), Failure> {
    let foundings = trusted::read_foundings(foundings, genesis)?;
    let file = trusted::read(files.verified)?;
    let minutes = files.check(&mut printed, |checks| ProvenMinutes::verify(checks, &file, genesis, &foundings))?;
    let (meeting, attendees) = (&minutes.replay.meeting, &minutes.replay.attendees);
    let found = MinutesJson {
        meeting_id: meeting.id,
        signers: meeting.minutes.iter().flat_map(|draft| &draft.signers).collect(),
        attendees: attendees.iter().filter(|(_, it)| !it.times.is_empty()).map(|(id, _)| id).collect(),
        proxies: minutes.proxies.iter().cloned().map(Into::into).collect(),
        statements: minutes.votes.iter().map(|vote| &vote.decision().statement).collect(),
    };
    let proxies = minutes.proxies.len();
    let signers: Vec<_> = found.signers.iter().map(|id| name(&minutes, id)).collect();
    let mut parts = vec![format!(
        "{}, {}, {}\n{} members attended, and there were {proxies} proxies. {} have signed the minutes.",
        plain(&meeting.plan.title),
        plain(&meeting.plan.place),
        meeting.plan.starts_at.rfc3339(),
        found.attendees.len(),
        signers.join(" and "),
    )];
    for proxy in &minutes.proxies {
        let until = proxy.ended_at.map(|at| format!(" until {}", at.rfc3339()));
        let [holder, giver] = [&proxy.holder, &proxy.giver].map(|id| name(&minutes, id));
        parts[0] += &format!(
            "\n  {holder} held the proxy of {giver} from {}{}",
            proxy.accepted_at.rfc3339(),
            until.unwrap_or_default()
        );
    }
    parts.extend(minutes.votes.iter().map(|vote| describe(&minutes, vote)));
    for text in minutes.texts.iter().filter(|text| text.subject != NAME_SUBJECT) {
        let lines = without_salt(&text.text).lines().map(|line| format!("\n  {}", plain(line)));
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
    let name = minutes.texts.iter().find(|text| text.member == *id && text.subject == NAME_SUBJECT);
    name.map_or_else(|| id.to_string(), |name| format!("{} ({id})", plain(without_salt(&name.text))))
}

fn describe(minutes: &ProvenMinutes, vote: &ProvenBundle) -> String {
    let statement = &vote.decision().statement;
    let explanation = DecisionTexts::of_bundle(vote).map_or_else(
        |_| Explanation::of_statement(statement),
        |texts| Explanation::of_decision(statement, &texts, None),
    );
    let lot = minutes.replay.meeting.lots.get(&statement.proposal).and_then(|lot| {
        let (chair, witness) = (name(minutes, &lot.chair), name(minutes, lot.witness.as_ref()?));
        Some(format!(
            "\nBy lot, recorded by {chair} and {witness}: {}",
            OptionLabels::of_document(vote.document().as_bytes()).names(&lot.winners).join(", ")
        ))
    });
    let wording = wording(minutes, vote).unwrap_or_default();
    format!("{}{wording}{}", to_text(&explanation), lot.unwrap_or_default())
}

/// Quotes the text of a vote, and names the candidates that its copy has added.
fn wording(minutes: &ProvenMinutes, vote: &ProvenBundle) -> Option<String> {
    let document = Document::read(vote.document()).ok()?;
    let mut text = String::from_iter(document.description.lines().map(|line| format!("\n  | {}", plain(line))));
    let settings = ProposalSettings::read(document.settings.as_deref(), Level::LATEST).ok()?;
    if let Some(earlier) = settings.links.narrows {
        let labels = |it: &ProvenBundle| OptionLabels::of_document(it.document().as_bytes());
        let remark = match minutes.votes.iter().find(|it| it.decision().statement.proposal == earlier) {
            Some(earlier) => added_candidates(&labels(earlier), &labels(vote)).map(|it| it.to_string()),
            None => Some(format!("The file lacks {earlier}, so it cannot show whether candidates were added.")),
        };
        text.extend(remark.map(|it| format!("\n{}", plain(&it))));
    }
    Some(text)
}
