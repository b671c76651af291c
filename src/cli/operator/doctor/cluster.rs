//! Examines a running cluster.

use std::time::{Duration, Instant};

use aegis_explain::Diagnosis;
use aegis_explain::time::local;
use serde_json::{Value, json};

use super::bundle;
use crate::connection::context::Context;
use crate::operator::examination;
use crate::operator::operator_shell::OperatorShell;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// Nodes ask each other about their seats and roles every five seconds, and wait a second for the answers.
const NEWS_SPREAD_WITHIN: Duration = Duration::from_secs(7);
const SURVEY_PAUSE: Duration = Duration::from_secs(1);

/// Prints the diagnosis. Returns the content of a bundle if one is wanted, and the outcome of the command.
pub(super) async fn examine(
    context: &mut Context<'_>,
    wants_bundle: bool,
) -> Result<(Value, Result<(), Failure>), Failure> {
    let client = context.client()?;
    let shell = OperatorShell::of(context.global)?;
    let began = Instant::now();
    let (examined, visits, diagnosis) = loop {
        let is_last = began.elapsed() >= NEWS_SPREAD_WITHIN;
        let (mut examined, visits) = examination::at_every_node(&client).await?;
        let diagnosis = shell.diagnose(&mut examined);
        if is_last || !diagnosis.causes().any(|finding| finding.is_provisional) {
            break (examined, visits, diagnosis);
        }
        tokio::time::sleep(SURVEY_PAUSE).await;
    };
    let summary = json!({
        "healthy": diagnosis.health.is_good,
        "summary": diagnosis.health.headline,
        "findings": diagnosis.findings,
    });
    context.console.show(&summary, render(&diagnosis))?;
    let with_token = visits.iter().filter(|it| it.is_named && context.global.token_file.is_some());
    for member in with_token.map(|it| &it.member).filter(|it| !it.votes()) {
        context.console.note(format_args!("note: {} has no vote, but gets your token as an endpoint. If somebody else runs it, take it out of the endpoints, and replace the token.", plain(&member.name)));
    }
    let verdict = if diagnosis.health.is_good { Ok(()) } else { Err(Failure::quiet(Exit::Negative)) };
    let mut details = if wants_bundle { bundle::of_cluster(&client, &examined, &visits).await } else { json!({}) };
    details["diagnosis"] = summary;
    Ok((details, verdict))
}

fn render(diagnosis: &Diagnosis) -> String {
    let mut text = diagnosis.health.headline.to_string();
    for finding in diagnosis.causes() {
        let node = finding.node.as_deref().map_or(if finding.is_note { "note" } else { "cluster" }.into(), plain);
        let since = finding.since.map_or(String::new(), |since| format!(" (since {})", local(since)));
        text.push_str(&format!("\n\n{node}: {}{since}\n    {}", plain(&finding.problem), plain(&finding.remedy)));
        text.extend(finding.explanation().map(|it| format!("\n    {}", plain(&it))));
    }
    text
}
