//! Examines a running cluster.

use std::time::{Duration, Instant};

use aegis_explain::Diagnosis;
use aegis_explain::time::local;
use serde_json::{Value, json};

use super::remedies::OperatorShell;
use super::survey::Survey;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// Nodes ask each other about their seats and roles every five seconds, and wait a second for the answers.
const NEWS_SPREAD_WITHIN: Duration = Duration::from_secs(7);
const SURVEY_PAUSE: Duration = Duration::from_secs(1);

/// Prints the diagnosis. Returns the content of a bundle, and the outcome of the command.
pub(super) async fn examine(context: &mut Context<'_>) -> Result<(Value, Result<(), Failure>), Failure> {
    let client = context.client()?;
    let shell = OperatorShell::of(context.global)?;
    let began = Instant::now();
    let (survey, mut diagnosis) = loop {
        let is_last = began.elapsed() >= NEWS_SPREAD_WITHIN;
        let survey = Survey::take(&client).await?;
        let diagnosis = survey.diagnose(&shell);
        if is_last || !diagnosis.findings.iter().any(|finding| finding.is_provisional) {
            break (survey, diagnosis);
        }
        tokio::time::sleep(SURVEY_PAUSE).await;
    };
    for finding in &mut diagnosis.findings {
        finding.remedy = shell.text(&finding.remedy);
    }
    let summary = json!({
        "healthy": diagnosis.health.is_good,
        "summary": diagnosis.health.headline,
        "findings": diagnosis.findings,
    });
    context.console.show(&summary, render(&diagnosis))?;
    for member in survey.named_learners().filter(|_| context.global.token_file.is_some()) {
        context.console.note(format_args!("note: {} has no vote, but gets your token as an endpoint. If somebody else runs it, take it out of the endpoints, and replace the token.", plain(&member.name)));
    }
    let verdict = if diagnosis.health.is_good { Ok(()) } else { Err(Failure::quiet(Exit::Negative)) };
    let mut details = survey.describe();
    details["diagnosis"] = summary;
    Ok((details, verdict))
}

fn render(diagnosis: &Diagnosis) -> String {
    let mut text = diagnosis.health.headline.to_string();
    for finding in diagnosis.causes() {
        let node = finding.node.as_deref().map_or(if finding.is_note { "note" } else { "cluster" }.into(), plain);
        let since = finding.since.map_or(String::new(), |since| format!(" (since {})", local(since)));
        text.push_str(&format!("\n\n{node}: {}{since}\n    {}", plain(&finding.problem), plain(&finding.remedy)));
    }
    text
}
