//! The forms that propose the rules for meetings, and that plan a meeting. Each has a second step, which shows what is signed.

use aegis_answers::meetings;
use aegis_crypto::canonicalize;
use aegis_explain::meeting::meeting_rules;
use aegis_explain::sentence;
use aegis_language::{Text, ToText, t};
use aegis_ledger::acts::PlanMeeting;
use aegis_ledger::{AgentId, LedgerTime, MEETING_RULES_FIELD, MeetingRules, ProposalType, Ratio};
use askama::Template;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use super::form::{SigningButton, SigningForm, render};
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::proposing::{ProposalFields, typed_ratio};
use crate::pages::signed_form::refusal;
use crate::people::{Names, Person};
use crate::picker::{Picker, PickerField};
use crate::request::BrowserRequest;
use crate::shell::Shell;

const OFFICERS: [PickerField; 3] = [
    PickerField { name: "chair", legend: || t!("meeting-chair"), is_multiple: false },
    PickerField { name: "secretary", legend: || t!("meeting-secretary"), is_multiple: false },
    PickerField { name: "deputy", legend: || t!("meeting-deputy-chair-if"), is_multiple: false },
];
const USUAL_RULES: &str = "notice=14&share=25+%25&proxies=2&last-call=30&days=7";

/// The step that shows what a member is about to sign.
#[derive(Template)]
#[template(path = "meeting-check.html")]
pub(super) struct CheckPage {
    pub(super) shell: Shell,
    pub(super) heading: Text,
    pub(super) title: Text,
    pub(super) times: Option<(Moment, Moment)>,
    pub(super) people: Vec<(Text, Person)>,
    pub(super) sentences: Vec<Text>,
    pub(super) button: SigningButton,
    /// The address of the previous step.
    pub(super) back: String,
    pub(super) refusal: Option<Text>,
}

#[derive(Template)]
#[template(path = "meeting-form.html")]
struct FormPage {
    shell: Shell,
    fields: ProposalFields,
    /// Empty in the form for rules.
    pickers: Vec<Picker>,
    error: Option<Text>,
}

fn fields_of(shell: &Shell, query: &str) -> ProposalFields {
    ProposalFields::parse(query, if shell.signs { TimeZone::system() } else { TimeZone::UTC })
}

fn is_checking(request: &BrowserRequest<'_>) -> bool {
    request.parameter("check").is_some() && ["change", "search-in"].iter().all(|name| request.parameter(name).is_none())
}

fn number(fields: &ProposalFields, name: &str, error: Text) -> Result<u32, Text> {
    match fields.number(name).as_str() {
        "" => Ok(0),
        typed => typed.parse().map_err(|_| error),
    }
}

fn typed_rules(fields: &ProposalFields) -> Result<(MeetingRules, u32), Text> {
    let quorum_share = match fields.number("share").as_str() {
        "" | "0" => Ratio::per_mille(0),
        typed => typed_ratio(typed).ok_or(t!("meeting-write-share-members"))?,
    };
    let rules = MeetingRules {
        notice_days: number(fields, "notice", t!("meeting-write-days-notice"))?,
        quorum_share,
        quorum_members: number(fields, "members", t!("meeting-write-number-members"))?,
        proxies: number(fields, "proxies", t!("meeting-write-number-proxies"))?,
        weighted: fields.has("weighted"),
        only_noticed: fields.has("only-noticed"),
        last_call_s: number(fields, "last-call", t!("meeting-write-seconds-last"))?,
    };
    rules.check().map_err(|_| t!("meeting-notice-can-most"))?;
    Ok((rules, number(fields, "days", t!("meeting-write-days-vote"))?.max(1)))
}

pub(super) async fn rules(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let present = read(api, meetings::LIST.target().with("space", shell.space_name()).with("limit", 1)).await?.rules;
    let start = present.map_or_else(
        || USUAL_RULES.to_owned(),
        |it| {
            let flags = [(it.weighted, "&weighted=yes"), (it.only_noticed, "&only-noticed=yes")];
            let flags: String = flags.into_iter().filter_map(|(is_set, flag)| is_set.then_some(flag)).collect();
            let (days, share, members, proxies, seconds) =
                (it.notice_days, it.quorum_share, it.quorum_members, it.proxies, it.last_call_s);
            format!("notice={days}&share={share}&members={members}&proxies={proxies}&last-call={seconds}&days=7{flags}")
        },
    );
    let fields = fields_of(&shell, if request.query.is_empty() { &start } else { request.query });
    let (rules, days) = match is_checking(request).then(|| typed_rules(&fields)) {
        Some(Ok(typed)) => typed,
        failed => {
            let page = FormPage { fields, pickers: Vec::new(), error: failed.and_then(Result::err), shell };
            return Ok(render(&page, &page.shell));
        }
    };
    let title = t!("meeting-rules-meetings");
    let mut document = json!({
        "title": title.in_language(shell.language), "description": "", "type": ProposalType::ConfigurationChange, "open": true,
        "content": {MEETING_RULES_FIELD: rules}, "voting_period_s": u64::from(days) * 86_400,
    });
    if let Some(space) = shell.space() {
        document["space"] = json!(space.id);
    }
    let document = canonicalize(&document.to_string(), 4).expect("the document is JSON and not deep");
    let mut sentences = meeting_rules(&rules);
    sentences.push(t!("meeting-all-members-vote"));
    let page = CheckPage {
        heading: t!("meeting-check-rules"),
        title,
        times: None,
        people: Vec::new(),
        sentences,
        button: SigningForm::of_proposal(document, String::new()).button(t!("meeting-open-voting")),
        back: format!("/meetings/rules?{}&change", request.query),
        refusal: refusal(request),
        shell,
    };
    Ok(render(&page, &page.shell))
}

fn typed_plan(fields: &ProposalFields) -> Result<PlanMeeting, Text> {
    let officer = |name: &str| fields.get(name).parse::<AgentId>().ok();
    let line = |name: &str| fields.has(name).then(|| fields.get(name).replace(char::is_control, " "));
    let title = line("title").ok_or(t!("meeting-enter-title"))?;
    let place = line("place").ok_or(t!("meeting-enter-place"))?;
    let start = fields.time("start").ok_or(t!("meeting-enter-day-time"))?;
    let hours =
        Some(number(fields, "hours", t!("meeting-write-hours-whole-number"))?).filter(|hours| (1..=24).contains(hours));
    let length = SignedDuration::from_hours(hours.ok_or(t!("meeting-meeting-can-take"))?.into());
    let time = |time: Timestamp| LedgerTime(time.as_millisecond().try_into().unwrap_or(0));
    let end = start.checked_add(length).map_err(|error| Text::untranslated(sentence(&error.to_string())))?;
    let (chair, secretary, deputy) = (
        officer("chair").ok_or(t!("meeting-choose-chair"))?,
        officer("secretary").ok_or(t!("meeting-choose-secretary"))?,
        officer("deputy"),
    );
    if chair == secretary || deputy.as_ref().is_some_and(|it| *it == chair || *it == secretary) {
        return Err(t!("meeting-officers-must-differ"));
    }
    Ok(PlanMeeting { title, place, starts_at: time(start), ends_at: time(end), chair, secretary, deputy })
}

pub(super) async fn plan(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let fields = fields_of(&shell, if request.query.is_empty() { "hours=4" } else { request.query });
    let plan = match is_checking(request).then(|| typed_plan(&fields)) {
        Some(Ok(plan)) => plan,
        failed => {
            let mut pickers = Vec::new();
            for officer in OFFICERS {
                pickers.push(Picker::read(api, &shell, officer, request.query).await?);
            }
            let page = FormPage { fields, pickers, error: failed.and_then(Result::err), shell };
            return Ok(render(&page, &page.shell));
        }
    };
    let names = Names::read(api, plan.officers().collect::<Vec<_>>()).await?;
    let moment = |time| Moment::from(aegis_answers::Time(time));
    let page = CheckPage {
        heading: t!("meeting-check-meeting"),
        title: plan.title.to_text(),
        times: Some((moment(plan.starts_at), moment(plan.ends_at))),
        people: [t!("meeting-chair"), t!("meeting-secretary"), t!("meeting-deputy-chair")]
            .into_iter()
            .zip(plan.officers().map(|id| names.of(id)))
            .collect(),
        sentences: vec![t!("meeting-place", place = plan.place), t!("meeting-none-can-change")],
        button: SigningForm::of_act(plan, String::new()).button(t!("meeting-plan")),
        back: format!("/meetings/plan?{}&change", request.query),
        refusal: refusal(request),
        shell,
    };
    Ok(render(&page, &page.shell))
}
