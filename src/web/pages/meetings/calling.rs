//! The forms that propose the rules for meetings, and that plan a meeting. Each has a second step, which shows what is signed.

use aegis_answers::meetings;
use aegis_crypto::canonicalize;
use aegis_explain::meeting::meeting_rules;
use aegis_explain::sentence;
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
    PickerField {
        name: "chair",
        legend: "Chair",
        is_multiple: false,
    },
    PickerField {
        name: "secretary",
        legend: "Secretary",
        is_multiple: false,
    },
    PickerField {
        name: "deputy",
        legend: "Deputy chair, if you want one",
        is_multiple: false,
    },
];
const USUAL_RULES: &str = "notice=14&share=25+%25&proxies=2&last-call=30&days=7";

/// The step that shows what a member is about to sign.
#[derive(Template)]
#[template(path = "meeting-check.html")]
pub(super) struct CheckPage {
    pub(super) shell: Shell,
    pub(super) heading: &'static str,
    pub(super) title: String,
    pub(super) times: Option<(Moment, Moment)>,
    pub(super) people: Vec<(&'static str, Person)>,
    pub(super) sentences: Vec<String>,
    pub(super) button: SigningButton,
    /// The address of the previous step.
    pub(super) back: String,
    pub(super) refusal: Option<String>,
}

#[derive(Template)]
#[template(path = "meeting-form.html")]
struct FormPage {
    shell: Shell,
    fields: ProposalFields,
    /// Empty in the form for rules.
    pickers: Vec<Picker>,
    error: Option<String>,
}

fn fields_of(shell: &Shell, query: &str) -> ProposalFields {
    ProposalFields::parse(
        query,
        if shell.signs {
            TimeZone::system()
        } else {
            TimeZone::UTC
        },
    )
}

fn is_checking(request: &BrowserRequest<'_>) -> bool {
    request.parameter("check").is_some()
        && ["change", "search-in"]
            .iter()
            .all(|name| request.parameter(name).is_none())
}

fn number(fields: &ProposalFields, name: &str, what: &str) -> Result<u32, String> {
    match fields.get(name) {
        "" => Ok(0),
        typed => typed
            .parse()
            .map_err(|_| format!("Write {what} as a whole number.")),
    }
}

fn typed_rules(fields: &ProposalFields) -> Result<(MeetingRules, u32), String> {
    let quorum_share = match fields.get("share") {
        "" | "0" => Ratio::per_mille(0),
        typed => typed_ratio(typed).ok_or("Write the share of the members like 25 % or 1/3.")?,
    };
    let rules = MeetingRules {
        notice_days: number(fields, "notice", "the days of notice")?,
        quorum_share,
        quorum_members: number(fields, "members", "the number of members")?,
        proxies: number(fields, "proxies", "the number of proxies")?,
        weighted: fields.has("weighted"),
        only_noticed: fields.has("only-noticed"),
        last_call_s: number(fields, "last-call", "the seconds of the last call")?,
    };
    rules.check().map_err(
        |_| "The notice can be at most 365 days, and a last call must take 15 to 600 seconds.",
    )?;
    Ok((
        rules,
        number(fields, "days", "the days for this vote")?.max(1),
    ))
}

pub(super) async fn rules(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let present = read(
        api,
        meetings::LIST
            .target()
            .with("space", shell.space_name())
            .with("limit", 1),
    )
    .await?
    .rules;
    let start = present.map_or_else(
        || USUAL_RULES.to_owned(),
        |it| {
            let flags = [(it.weighted, "&weighted=yes"), (it.only_noticed, "&only-noticed=yes")];
            let flags: String = flags.into_iter().filter_map(|(is_set, flag)| is_set.then_some(flag)).collect();
            let (days, share, members, proxies, seconds) = (it.notice_days, it.quorum_share, it.quorum_members, it.proxies, it.last_call_s);
            format!("notice={days}&share={share}&members={members}&proxies={proxies}&last-call={seconds}&days=7{flags}")
        },
    );
    let fields = fields_of(
        &shell,
        if request.query.is_empty() {
            &start
        } else {
            request.query
        },
    );
    let (rules, days) = match is_checking(request).then(|| typed_rules(&fields)) {
        Some(Ok(typed)) => typed,
        failed => {
            let page = FormPage {
                fields,
                pickers: Vec::new(),
                error: failed.and_then(Result::err),
                shell,
            };
            return Ok(render(&page, &page.shell));
        }
    };
    let title = "Rules for meetings".to_owned();
    let mut document = json!({
        "title": title, "description": "", "type": ProposalType::ConfigurationChange, "open": true,
        "content": {MEETING_RULES_FIELD: rules}, "voting_period_s": u64::from(days) * 86_400,
    });
    if let Some(space) = shell.space() {
        document["space"] = json!(space.id);
    }
    let document =
        canonicalize(&document.to_string(), 4).expect("the document is JSON and not deep");
    let mut sentences = meeting_rules(&rules);
    sentences.push(
        "All members vote on these rules, and they need the majority of a significant decision."
            .to_owned(),
    );
    let page = CheckPage {
        heading: "Check the rules",
        title,
        times: None,
        people: Vec::new(),
        sentences,
        button: SigningForm::of_proposal(document, String::new()).button("Open voting"),
        back: format!("/meetings/rules?{}&change", request.query),
        refusal: refusal(request),
        shell,
    };
    Ok(render(&page, &page.shell))
}

fn typed_plan(fields: &ProposalFields) -> Result<PlanMeeting, String> {
    let officer = |name: &str| {
        fields
            .get(name)
            .parse::<AgentId>()
            .map_err(|_| format!("Choose the {name}."))
    };
    let line = |name: &str| match fields.get(name) {
        "" => Err(format!("Enter the {name}.")),
        typed => Ok(typed.replace(char::is_control, " ")),
    };
    let (title, place) = (line("title")?, line("place")?);
    let start = fields
        .time("start")
        .ok_or("Enter the day and the time when the meeting starts.")?;
    let hours =
        Some(number(fields, "hours", "the hours")?).filter(|hours| (1..=24).contains(hours));
    let length =
        SignedDuration::from_hours(hours.ok_or("A meeting can take 1 to 24 hours.")?.into());
    let time = |time: Timestamp| LedgerTime(time.as_millisecond().try_into().unwrap_or(0));
    let end = start
        .checked_add(length)
        .map_err(|error| sentence(&error.to_string()))?;
    let (chair, secretary, deputy) = (
        officer("chair")?,
        officer("secretary")?,
        officer("deputy").ok(),
    );
    Ok(PlanMeeting {
        title,
        place,
        starts_at: time(start),
        ends_at: time(end),
        chair,
        secretary,
        deputy,
    })
}

pub(super) async fn plan(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let fields = fields_of(
        &shell,
        if request.query.is_empty() {
            "hours=4"
        } else {
            request.query
        },
    );
    let plan = match is_checking(request).then(|| typed_plan(&fields)) {
        Some(Ok(plan)) => plan,
        failed => {
            let mut pickers = Vec::new();
            for officer in OFFICERS {
                pickers.push(Picker::read(api, &shell, officer, request.query).await?);
            }
            let page = FormPage {
                fields,
                pickers,
                error: failed.and_then(Result::err),
                shell,
            };
            return Ok(render(&page, &page.shell));
        }
    };
    let names = Names::read(api, plan.officers().collect::<Vec<_>>()).await?;
    let moment = |time| Moment::from(aegis_answers::Time(time));
    let page = CheckPage {
        heading: "Check the meeting",
        title: plan.title.clone(),
        times: Some((moment(plan.starts_at), moment(plan.ends_at))),
        people: ["Chair", "Secretary", "Deputy chair"].into_iter().zip(plan.officers().map(|id| names.of(id))).collect(),
        sentences: vec![
            format!("Place: {}", plan.place),
            "None of this can change or be erased afterwards. Nobody is told until you give notice.".to_owned(),
        ],
        button: SigningForm::of_act(plan, String::new()).button("Plan it"),
        back: format!("/meetings/plan?{}&change", request.query),
        refusal: refusal(request),
        shell,
    };
    Ok(render(&page, &page.shell))
}
