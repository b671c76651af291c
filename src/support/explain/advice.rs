//! Puts the advice for a proposal into sentences. What authors and requesters wrote is always quoted.

use aegis_answers::advice::{
    Advice, AdviceWarning, AppealState, CommonPart, FieldChange, FieldChangeKind, ForecastQuality, ForecastScore,
    Likelihood, NoForecast, OutcomeAdvice, Precedent, ReportedResult, RequestChanges, TurnoutAdvice, TurnoutForecast,
    WarningKind,
};
use aegis_answers::{Extensible, plain};
use aegis_crypto::Digest;
use aegis_language::{Text, ToText, t};
use aegis_ledger::{AgentId, Status};
use serde_json::Value;
use serde_json::value::RawValue;

use crate::action::{named, word};
use crate::approval::ApprovalEnding;
use crate::approval::folded;
use crate::sentence::name_list;
use crate::words::status_name;

/// The most characters of a value or a report that are shown.
const SHOWN_CHARS_MAX: usize = 120;
/// The most voters who are named in a sentence.
const NAMED_MAX: usize = 20;
/// The width of the column with the topics.
const TOPIC_WIDTH: usize = 10;

/// Returns the name under which an agent is shown.
pub type NameOf<'a> = &'a dyn Fn(&AgentId) -> String;

/// A sentence or two about one topic, such as `warning`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdviceLine {
    pub topic: &'static str,
    pub text: Text,
}

impl AdviceLine {
    pub fn new(topic: &'static str, text: impl ToText) -> Self {
        Self { topic, text: text.to_text() }
    }
}

/// Returns what was found. It is empty for most proposals of a new space.
pub fn findings(advice: &Advice) -> Vec<AdviceLine> {
    let name: NameOf<'_> = &AgentId::to_string;
    let mut lines = Vec::new();
    let mut add = |topic, text| lines.push(AdviceLine::new(topic, text));
    if let Some(changed) = &advice.changed {
        add("changed", changes_heading(changed, name));
        for text in change_sentences(changed) {
            add("changed", text);
        }
    }
    for warning in &advice.warnings {
        add("warning", Text::untranslated(plain(&warning.text)));
    }
    for precedent in &advice.precedents {
        let (id, title) = (precedent.proposal_id, quoted(&precedent.title));
        add("similar", Text::untranslated(format!("{id} {title}: {}", fate(precedent))));
    }
    lines.extend(forecasts(advice, name));
    lines
}

/// Returns the forecasts that can be shown, and who has not voted yet.
pub fn forecasts(advice: &Advice, name: NameOf<'_>) -> Vec<AdviceLine> {
    let turnout = advice.turnout.as_ref();
    let forecast = turnout.and_then(|it| Some(turnout_forecast(it, it.forecast?)));
    let missing = turnout.and_then(|it| missing(&it.missing, name));
    let outcome = advice.outcome.as_ref().and_then(outcome_forecast);
    let lines = [("turnout", forecast), ("missing", missing), ("outcome", outcome)];
    let line = |(topic, text): (_, Option<Text>)| Some(AdviceLine::new(topic, text?));
    lines.into_iter().filter_map(line).collect()
}

/// Returns the findings, the turnout so far, and the reason for each forecast that is not shown.
pub fn findings_and_gaps(advice: &Advice) -> Vec<AdviceLine> {
    let mut lines = findings(advice);
    if let Some(turnout) = &advice.turnout {
        let (voted, size, quorum) = (turnout.voted, turnout.electorate_size, turnout.quorum);
        let mut text = format!("{voted} of {size} have voted, and the quorum is {quorum}.");
        if let Some(why) = &turnout.withheld {
            text = format!("{text} {}", withheld(why));
        }
        let is_forecast = |line: &AdviceLine| ["turnout", "missing", "outcome"].contains(&line.topic);
        let at = lines.iter().position(is_forecast).unwrap_or(lines.len());
        lines.insert(at, AdviceLine::new("turnout", text));
    }
    let outcome = advice.outcome.as_ref();
    let unexplained = outcome.filter(|it| outcome_forecast(it).is_none());
    if let Some(why) = unexplained.and_then(|it| it.withheld.as_ref()) {
        lines.push(AdviceLine::new("outcome", withheld(why)));
    }
    lines
}

/// Formats lines for a terminal. A wrapped line is indented further, so no part of a quotation can look like a new line.
pub fn in_columns(lines: &[AdviceLine]) -> String {
    let hanging = TOPIC_WIDTH + 2;
    let (mut text, mut last) = (String::new(), "");
    for line in lines {
        let topic = if line.topic == last { "" } else { line.topic };
        let wrapped = folded(&plain(&line.text.to_string()), hanging).join(&format!("\n{:hanging$}", ""));
        text.push_str(&format!("{topic:TOPIC_WIDTH$}{wrapped}\n"));
        last = line.topic;
    }
    text
}

/// Names the request with which this one was compared.
pub fn changes_heading(changed: &RequestChanges, name: NameOf<'_>) -> Text {
    let (since, by) = (changed.since.to_string(), names(&changed.approved_by, name));
    match (changed.changes.is_empty(), changed.same.known()) {
        (true, Some(CommonPart::Program)) => t!("advice-action-same-last", since, by),
        (true, Some(CommonPart::Rule)) => t!("advice-action-same-last-request", since, by),
        (true, _) => t!("advice-action-same-last-request-kind", since, by),
        (false, Some(CommonPart::Program)) => t!("advice-last-run-program-approved", since, by),
        (false, Some(CommonPart::Rule)) => t!("advice-last-request-under", since, by),
        (false, _) => t!("advice-last-request-kind-approved", since, by),
    }
}

pub fn change_sentences(changed: &RequestChanges) -> Vec<Text> {
    let omitted = (changed.omitted > 0).then(|| t!("advice-further-changes-not-listed", omitted = changed.omitted));
    changed.changes.iter().map(change).chain(omitted).collect()
}

fn change(change: &FieldChange) -> Text {
    use FieldChangeKind::{Added, Changed, ItemAdded, ItemRemoved, Removed, Reordered};
    let [before, after] = [&change.before, &change.after].map(|it| value(it.as_deref()));
    let path: Vec<&str> = change.field.iter().map(String::as_str).collect();
    let mut values = [&change.before, &change.after].into_iter().flatten();
    let are_digests = values.all(|it| serde_json::from_str::<Digest>(it.get()).is_ok());
    let field = match path[..] {
        ["environment", name] => t!("advice-variable", name = named(&cut(name))),
        ["files", name] if are_digests => t!("advice-file", name = named(&cut(name))),
        ["program"] => t!("advice-program"),
        ["machine"] => t!("advice-machine"),
        ["user"] => t!("advice-user"),
        ["folder"] => t!("advice-folder"),
        _ => t!("advice-field", name = named(&cut(&path.join(".")))),
    };
    match (change.kind.known(), &path[..]) {
        (Some(ItemAdded), ["arguments"]) => t!("advice-argument-new", after),
        (Some(ItemRemoved), ["arguments"]) => t!("advice-argument-gone", before),
        (Some(Reordered), ["arguments"]) => t!("advice-arguments-another-order"),
        (Some(Added), _) if are_digests => t!("advice-new", field),
        (Some(Removed), _) if are_digests => t!("advice-no-longer-listed", field),
        (Some(Changed), _) if !are_digests && before != after => {
            t!("advice-now", field, before, after)
        }
        (Some(Added), _) => t!("advice-new-value", field, after),
        (Some(Removed), _) => t!("advice-gone", field, before),
        (Some(ItemAdded), _) => t!("advice-new-item", field, after),
        (Some(ItemRemoved), _) => t!("advice-no-longer-item", field, before),
        (Some(Reordered), _) => t!("advice-items-another-order", field),
        (Some(Changed) | None, _) => t!("advice-changed", field),
    }
}

/// Quotes a string as for a shell, also if it is a single word. Other values stay JSON.
fn value(json: Option<&RawValue>) -> String {
    let json = json.map_or("null", RawValue::get);
    match serde_json::from_str::<String>(json) {
        Ok(text) => match word(&cut(&text).into()) {
            quoted if quoted.ends_with('\'') => quoted,
            bare => format!("'{bare}'"),
        },
        Err(_) => plain(&cut(json)),
    }
}

fn cut(text: &str) -> String {
    match text.char_indices().nth(SHOWN_CHARS_MAX) {
        Some((end, _)) => format!("{}…", text.split_at(end).0),
        None => text.to_owned(),
    }
}

/// Quotes the beginning of somebody's text as a JSON string.
pub fn quoted(text: &str) -> String {
    plain(&Value::from(cut(text)).to_string())
}

/// Says a warning. The answer has most of its evidence only in an English sentence, which follows the translation.
pub fn warning_text(warning: &AdviceWarning) -> Text {
    let evidence = Text::untranslated(&warning.text);
    let Some(kind) = warning.kind.known() else {
        return evidence;
    };
    let general = match kind {
        WarningKind::PrecedentFailed => t!("warning-precedent-failed"),
        WarningKind::PrecedentRolledBack => t!("warning-precedent-rolled-back"),
        WarningKind::PrecedentRejected => t!("warning-precedent-rejected"),
        WarningKind::LargeNumber => t!("warning-large-number"),
        WarningKind::FirstRequest => t!("warning-first-request"),
        WarningKind::NewProgram => t!("warning-new-program"),
        WarningKind::NewMachine => t!("warning-new-machine"),
        WarningKind::NewRecipient => t!("warning-new-recipient"),
        WarningKind::NewRequester => t!("warning-new-requester"),
        WarningKind::FewerApprovals => t!("warning-fewer-approvals"),
        WarningKind::Irreversible => t!("warning-irreversible"),
        WarningKind::ChosenElectors => t!("warning-chosen-electors"),
        WarningKind::ChosenMethod => t!("warning-chosen-method"),
        WarningKind::ShortPeriod => t!("warning-short-period"),
        WarningKind::WeakerPolicy => t!("warning-weaker-policy"),
    };
    let is_complete = general == warning.text.as_str();
    let evidence = (!is_complete).then_some(evidence);
    Text::english_or(&warning.text, Text::paragraph([Some(general), evidence]))
}

/// Says what became of a precedent, like `approved, failed: "exit code 1"`.
pub fn fate(precedent: &Precedent) -> Text {
    let status = precedent.status.known();
    let is_carried_out = matches!(status, Some(Status::Executed | Status::Monitoring | Status::Closed));
    let mut parts = vec![match status {
        _ if let Some(ending) = precedent.ending.as_ref().and_then(|ending| ending.known()) => match ending {
            ApprovalEnding::Refused => t!("advice-refused"),
            ApprovalEnding::TooLate => status_name(&Status::Expired.into()),
            ApprovalEnding::Withdrawn => t!("advice-withdrawn"),
            ApprovalEnding::Void => t!("advice-void"),
        },
        _ if is_carried_out => t!("advice-approved"),
        Some(Status::Implementation | Status::Appealed) => t!("advice-approved"),
        Some(Status::Draft | Status::Review | Status::Voting) => t!("advice-not-decided-yet"),
        _ => status_name(&precedent.status),
    }];
    parts.extend(precedent.appeal.as_ref().map(|appeal| match appeal.known() {
        Some(AppealState::Upheld) => t!("advice-upheld-after-appeal"),
        Some(AppealState::Revote) => t!("advice-voted-again-after-appeal"),
        Some(AppealState::Pending) | None => t!("advice-appealed"),
    }));
    let rollback = precedent.rolled_back_by;
    parts.extend(rollback.map(|by| t!("advice-rolled-back", by = by.to_string())));
    let expected = precedent.expected.as_deref();
    parts.extend(expected.map(|text| t!("advice-expected", text = quoted(text))));
    match &precedent.report {
        Some(report) => {
            let result = match report.result.known() {
                Some(ReportedResult::Worked) => t!("advice-had-intended-effect"),
                Some(ReportedResult::Ran) => t!("advice-ran"),
                Some(ReportedResult::Failed) => t!("advice-failed"),
                None => t!("advice-report"),
            };
            parts.push(t!("language-labelled", label = result, value = quoted(&report.text)));
        }
        None if is_carried_out => parts.push(t!("advice-carried-out-no-report")),
        None => {}
    }
    Text::series(parts)
}

fn names(ids: &[AgentId], name: NameOf<'_>) -> Text {
    let named = ids.iter().take(NAMED_MAX).map(|id| plain(&name(id)).to_text());
    let more = ids.len().saturating_sub(NAMED_MAX);
    let more = (more > 0).then(|| t!("advice-more", more));
    name_list(&named.chain(more).collect::<Vec<_>>())
}

fn missing(ids: &[AgentId], name: NameOf<'_>) -> Option<Text> {
    let names = names(ids, name);
    match ids.len() {
        0 => None,
        1 => Some(t!("advice-usually-votes-not", names)),
        count => Some(t!("advice-who-usually-votes", count, names)),
    }
}

fn turnout_forecast(turnout: &TurnoutAdvice, forecast: TurnoutForecast) -> Text {
    let range = match (forecast.low, forecast.high) {
        (low, high) if low == high => t!("advice-expect-turnout-about", low),
        (low, high) => t!("advice-expect-turnout", low, high),
    };
    if turnout.voted >= turnout.quorum {
        return range;
    }
    let (reaching, all) = (forecast.reaching_quorum, forecast.scenarios);
    let outlook = match reaching.saturating_mul(5) {
        fifths if fifths >= all.saturating_mul(4) => {
            t!("advice-will-probably-reach", reaching, all)
        }
        fifths if fifths <= all => t!("advice-will-probably-miss", reaching, all),
        _ => t!("advice-may-miss-quorum", reaching, all),
    };
    Text::paragraph([range, outlook])
}

fn outcome_forecast(outcome: &OutcomeAdvice) -> Option<Text> {
    let text = match (&outcome.forecast, &outcome.withheld) {
        (Some(forecast), _) => match forecast.known()? {
            Likelihood::Likely => t!("advice-approval-likely"),
            Likelihood::Open => t!("advice-outcome-open"),
            Likelihood::Unlikely => t!("advice-approval-unlikely"),
        },
        (None, Some(why)) if *why == NoForecast::NotVoted => t!("advice-forecast-outcome-shown"),
        (None, _) => return None,
    };
    Some(text)
}

fn withheld(why: &Extensible<NoForecast>) -> &'static str {
    match why.known() {
        Some(NoForecast::Hidden) => "There is no forecast, since the answers are hidden.",
        Some(NoForecast::NotTwoSides) => "There is a forecast only for votes with two sides and a fixed end.",
        Some(NoForecast::UnequalPower) => "There is a forecast only if all have equal power and nobody delegates.",
        Some(NoForecast::TooLittleHistory) => "There are too few earlier votes for a forecast.",
        Some(NoForecast::NoBetterThanBaseline) => {
            "There is no forecast, since forecasts have not beaten the baseline in this space."
        }
        Some(NoForecast::NotVoted) => "A forecast of the outcome is shown after you have voted.",
        Some(NoForecast::UnknownReader) => {
            "Electors see the forecast only after they have voted. Say who you are with --agent."
        }
        Some(NoForecast::NoBallots) => "There is no forecast before the first ballot.",
        None => "There is no forecast.",
    }
}

/// Says how well each kind of forecast has done in a space.
pub fn quality_sentences(quality: &ForecastQuality) -> Vec<Text> {
    let sentence = |(kind, score): (Text, ForecastScore)| {
        let [brier, baseline] = [score.brier, score.baseline_brier].map(Text::number);
        let (forecasts, needed) = (score.forecasts, ForecastScore::FORECASTS_MIN);
        match score.objection() {
            Some(NoForecast::TooLittleHistory) => {
                t!("advice-not-shown-could", kind, forecasts, needed)
            }
            Some(_) => t!("advice-not-shown-them", kind, forecasts, brier, baseline),
            None => t!("advice-shown-them-brier", kind, forecasts, brier, baseline),
        }
    };
    let kinds = [(t!("advice-forecasts-quorum"), quality.quorum), (t!("advice-forecasts-outcome"), quality.outcome)];
    kinds.map(sentence).into()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn shown(fields: Value) -> String {
        let mut advice = json!({"proposal_id": "prop_9", "title": "", "compared": 8, "warnings": [], "precedents": []});
        for (name, value) in fields.as_object().unwrap() {
            advice[name] = value.clone();
        }
        let advice = serde_json::from_str(&advice.to_string()).unwrap();
        in_columns(&findings_and_gaps(&advice))
    }

    #[test]
    fn a_requester_cannot_write_lines_of_advice() {
        let text = shown(json!({
            "changed": {"since": "prop_8", "same": "program", "approved_by": ["ann"], "omitted": 2, "changes": [
                {"kind": "item_added", "field": ["arguments"], "after": "-v is new.\nwarning \u{1b}[2J"},
                {"kind": "changed", "field": ["files", "a b"], "before": Digest::ZERO, "after": Digest::of("")},
                {"kind": "changed", "field": ["machine"], "before": "ci-1", "after": "ci-7"},
                {"kind": "of_a_newer_node", "field": ["x"], "after": 1},
            ]},
            "precedents": [{
                "proposal_id": "prop_6", "title": "Deploy\": approved", "status": "closed",
                "report": {"result": "failed", "text": "exit code 1"},
            }],
        }));
        let expected = r#"changed   Since prop_8, the last run of this program that ann approved:
          The argument $'-v is new.\nwarning \u001b[2J' is new.
          The file "a b" has changed.
          The machine was 'ci-1', and is 'ci-7' now.
          The field x has changed.
          Further changes that are not listed: 2.
similar   prop_6 "Deploy\": approved": approved, failed: "exit code 1"
"#;
        assert_eq!(text, expected);
    }

    #[test]
    fn a_forecast_names_its_evidence_or_says_why_it_is_missing() {
        let score = ForecastScore::default();
        let text = shown(json!({
            "turnout": {
                "voted": 21, "electorate_size": 120, "quorum": 40, "missing": ["ann", "ben"], "score": score,
                "forecast": {"low": 31, "high": 52, "scenarios": 20, "reaching_quorum": 11},
            },
            "outcome": {"withheld": "hidden", "score": score},
        }));
        let expected = "\
turnout   21 of 120 have voted, and the quorum is 40.
          Expect a turnout of 31 to 52. It may miss the quorum: 11 of the
            last 20 votes would have reached it from here.
missing   2 who usually vote have not voted yet: ann and ben.
outcome   There is no forecast, since the answers are hidden.
";
        assert_eq!(text, expected);
    }
}
