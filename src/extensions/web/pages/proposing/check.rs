//! The page on which an author checks a proposal and signs it.

use aegis_answers::drafts::Draft;
use aegis_answers::proposals::{DocumentOption, ProposalDraft};
use aegis_crypto::canonicalize;
use aegis_explain::time::duration;
use aegis_explain::{passes_if, secret_warning, tier_text};
use aegis_language::{Text, t};
use aegis_ledger::{AgentId, AnswerVisibility, CountingSettings, Document, Level, Policy, Refusal, RequiredTier};
use askama::Template;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::amounts::AmountFields;
use super::choices::{KINDS, words};
use super::fields::{FieldError, ProposalFields};
use super::quorum::{self, Electors};
use super::refusals::Opening;
use super::settings::{SettingRow, SettingRows, SettingValue};
use crate::api::{Api, ApiError};
use crate::numbers::written_sum;
use crate::page::HtmlPage;
use crate::pages::markdown::Description;
use crate::pages::signed::{DEPTH_MAX, SignedMembers, members};
use crate::people::Names;
use crate::policies::SpacePolicies;
use crate::scripts::Script;
use crate::shell::Shell;

/// The members of a document that the page shows as texts.
const TEXTS: [&str; 3] = ["title", "description", "justification"];

#[derive(Template)]
#[template(path = "check.html")]
struct CheckPage<'f> {
    shell: Shell,
    fields: &'f ProposalFields,
    title: String,
    description: Description,
    justification: Option<String>,
    kind: Text,
    options: Vec<CheckedOption>,
    budget: Option<String>,
    currency: Option<String>,
    settings: Vec<SettingRow>,
    /// Says how the vote is decided if it opens with today's electors.
    rules: Vec<Text>,
    /// A warning about secret votes.
    warning: Option<Text>,
    never_opens: Option<Text>,
    /// Says why the amount needs a larger majority.
    tier: Option<Text>,
    /// The words on the button that signs.
    action: Text,
    /// The document as the author signs it, except for the salt.
    document: String,
    /// The members of the document that are not texts.
    signed: SignedMembers,
    /// The version of the draft whose texts the page shows, if the proposal was written in one.
    draft_version: Option<&'f str>,
}

struct CheckedOption {
    id: String,
    name: String,
    cost: Option<String>,
}

/// Renders the page, unless it is already certain that the cluster would refuse the proposal or ignore a part of it.
pub(super) async fn page(
    api: &dyn Api,
    shell: &Shell,
    fields: &ProposalFields,
    mut draft: ProposalDraft,
    written_in: Option<&Draft>,
) -> Result<Result<HtmlPage, FieldError>, ApiError> {
    let electors = Electors::count(api, shell, fields).await?;
    if let Some(people) = quorum::people_in(&fields.number("quorum")) {
        match quorum::share_of(people, electors) {
            Ok(share) => draft.quorum = Some(share),
            Err(error) => return Ok(Err(error)),
        }
    }
    let mut document = draft.clone().into_document();
    if let Some(space) = shell.space() {
        document["space"] = json!(space.id);
    }
    if let Some(written_in) = written_in {
        document["metadata"]["draft"] = written_in.metadata();
    }
    let amounts = AmountFields::read(api, shell).await?;
    let tier = match amounts.add_to(&mut document, fields) {
        Ok(tier) => tier,
        Err(error) => return Ok(Err(error)),
    };
    let (text, parsed) = match read_in_tier(canonical(&document), tier.as_ref()) {
        Ok(read) => read,
        Err(refusal) => return Ok(Err(FieldError::of_refusal(&refusal))),
    };
    let counting = parsed.counting();
    let policies = SpacePolicies::read(api, shell.space()).await?;
    let policy = policies.of(parsed.category).ok_or_else(|| ApiError {
        status: 500,
        code: "internal".to_owned(),
        detail: "the node names no rules for this kind of proposal".to_owned(),
        reason: None,
    })?;
    let meeting = match counting.later.meeting {
        Some(id) => Some(crate::api::read(api, aegis_answers::meetings::READ.of(id)).await?),
        None => None,
    };
    let in_meeting = meeting.as_ref().map(|meeting| meeting.rules.rules().applied_to(policy.clone()));
    let policy = in_meeting.as_ref().unwrap_or(policy);
    let (text, parsed) = if parsed.may_lack_fields() {
        match read_in_tier(parsed.completed(&text, policy), None) {
            Ok(read) => read,
            Err(refusal) => return Ok(Err(FieldError::of_refusal(&refusal))),
        }
    } else {
        (text, parsed)
    };
    let is_secret = draft.settings.results == AnswerVisibility::Secret;
    let opening = Opening {
        is_secret,
        document: &parsed,
        text: &text,
        policy,
        level: shell.level,
        at: draft.settings.opens_at.unwrap_or_else(Timestamp::now),
        electors,
    };
    let rules = match opening.check().and_then(|()| opening.rules()) {
        Ok(rules) => rules,
        Err(error) => return Ok(Err(error)),
    };
    let document: Value = serde_json::from_str(&text).expect("a document is JSON");
    let mut people = fields.all("who");
    if let Some(written_in) = written_in {
        people.push(written_in.owner.as_str());
        people.extend(written_in.editors.iter().map(AgentId::as_str));
    }
    let names = Names::read(api, people).await?;
    let mut settings = SettingRows {
        document: &document,
        is_own: shell.signs,
        voters_needed: (electors.zip(parsed.quorum)).map(|(electors, quorum)| electors.needed(quorum, policy)),
        rows: Vec::new(),
    };
    settings.amounts(amounts.list().into_iter().map(|field| field.path));
    // The notice of a motion covers its amendments.
    let longest_s = meeting.and_then(|it| it.unnoticed_vote_max_s).filter(|_| !fields.has("amends"));
    let too_long = longest_s.is_some_and(|longest_s| policy.voting_period_min_s > longest_s);
    let page = CheckPage {
        shell: shell.clone(),
        fields,
        description: Description::new(&draft.title, &draft.description),
        kind: words(KINDS, fields.kind()).unwrap_or_default(),
        options: options(&draft.options, &document["content"]["alternatives"]),
        budget: draft.budget.map(written_sum),
        currency: document["content"]["currency"].as_str().map(str::to_owned),
        settings: settings.list(&names, shell.space(), usual_rule(policy, &counting)),
        rules,
        warning: is_secret.then(secret_warning),
        never_opens: too_long.then(|| t!("check-never-opens", duration = duration(policy.voting_period_min_s))),
        tier: tier.map(|tier| tier_text(&tier, None)),
        action: match (draft.opens_at_once, draft.settings.opens_at) {
            (true, _) => t!("meeting-open-voting"),
            (false, Some(_)) => t!("check-schedule-voting"),
            (false, None) if in_meeting.is_some() => t!("meeting-put-meeting"),
            (false, None) => t!("check-publish-without-opening"),
        },
        signed: members("document", &text, &TEXTS)?,
        document: text,
        draft_version: written_in.map(|draft| draft.version.as_str()),
        title: draft.title,
        justification: draft.justification,
    };
    let script = if shell.signs { Script::Writing } else { Script::Proposing };
    Ok(Ok(HtmlPage::render(page.shell.language, 200, &page, script, None)))
}

/// Reads a document after adding what its tier needs. Returns its new text too.
fn read_in_tier(text: String, tier: Option<&RequiredTier>) -> Result<(String, Document), Refusal> {
    let document = Document::read(&text)?;
    match tier {
        Some(tier) => read_in_tier(tier.complete(&text, &document), None),
        None => Ok((text, document)),
    }
}

/// Says how a policy decides a vote that has no method of its own.
fn usual_rule(policy: &Policy, counting: &CountingSettings) -> Text {
    let threshold = counting.threshold.unwrap_or(policy.threshold);
    let present = counting.later.majority.map(|_| Level::LATEST.present_rule());
    passes_if(policy.requirement(policy.method, threshold, present))
}

fn options(options: &[DocumentOption], names: &Value) -> Vec<CheckedOption> {
    let options = options.iter().enumerate();
    let options = options.map(|(place, option)| CheckedOption {
        id: option.id().to_owned(),
        name: names[place].as_str().unwrap_or(option.id()).to_owned(),
        cost: match option {
            DocumentOption::Costly { cost, .. } => Some(written_sum(*cost)),
            DocumentOption::Named(_) => None,
        },
    });
    options.collect()
}

fn canonical(value: &Value) -> String {
    canonicalize(&value.to_string(), DEPTH_MAX).expect("the document is JSON and not deep")
}
