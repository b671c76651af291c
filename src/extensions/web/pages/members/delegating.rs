//! Letting somebody else vote. A vote keeps the delegations with which it opened, so the pages list the open votes that a
//! change does not reach.

use aegis_answers::governance::{self, Delegation};
use aegis_answers::{Extensible, votes};
use aegis_explain::category_name;
use aegis_language::{Text, ToText, t};
use aegis_ledger::{Category, DelegationScope, ProposalNo, ProposalType, Role};
use askama::Template;
use askama::filters::HtmlSafe;

use super::acting_script;
use crate::api::{Api, ApiError, read, read_if_visible, visible_items};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::picker::{Picker, PickerField};
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;
use crate::words::written_as_text;

pub(super) const OPEN_VOTES_SHOWN: usize = 30;
const DELEGATORS_SHOWN: usize = 30;
const DELEGATE: PickerField = PickerField { name: "to", legend: || t!("meeting-who-votes-you"), is_multiple: false };

/// The scopes that the form offers, as the API names them and for people.
fn scopes() -> [(&'static str, Text); 4] {
    [
        ("all", t!("delegate-everything")),
        ("category:critical", t!("delegate-critical-proposals")),
        ("category:standard", t!("delegate-standard-proposals")),
        ("type:decision", t!("delegate-scope-decisions")),
    ]
}

/// A delegation that somebody has given.
pub(super) struct GivenDelegation {
    pub(super) scope: String,
    /// The proposals to which it applies, in words.
    pub(super) subject: Text,
    pub(super) to: Person,
    pub(super) until: Option<Moment>,
}

impl GivenDelegation {
    pub(super) async fn read_all(api: &dyn Api, from: &str) -> Result<Vec<Self>, ApiError> {
        let list = governance::DELEGATIONS.target().with("from", from);
        Self::describe(api, visible_items(api, list).await?).await
    }

    /// Reads the delegations that have ended because their delegates were removed.
    async fn read_ended(api: &dyn Api, from: &str) -> Result<Vec<Self>, ApiError> {
        let list = governance::DELEGATIONS.target().with("from", from).with("to_former_members", true);
        let ended = read_if_visible(api, list).await?;
        Self::describe(api, ended.map(|it| it.delegations).unwrap_or_default()).await
    }

    async fn describe(api: &dyn Api, given: Vec<Delegation>) -> Result<Vec<Self>, ApiError> {
        let names = Names::read(api, given.iter().map(|given| &given.to)).await?;
        let describe = |given: Delegation| Self {
            scope: given.scope.to_string(),
            subject: subject(&given.scope),
            to: names.of(&given.to),
            until: given.until.map(Moment::from),
        };
        Ok(given.into_iter().map(describe).collect())
    }
}

fn subject(scope: &Extensible<DelegationScope>) -> Text {
    let scope = scope.to_string();
    let Some((_, name)) = scope.split_once(':') else {
        return t!("delegate-subject-everything");
    };
    match Category::from_word(name) {
        Some(category) => t!("delegate-proposals", category = category_name(category)),
        None if name == ProposalType::Decision.as_str() => t!("delegate-decision-proposals"),
        None => t!("delegate-proposals-of-type", kind = Text::untranslated(name.replace('_', " "))),
    }
}

/// The members who have delegated to somebody, each with the proposals to which that applies.
pub(super) struct Delegators {
    shown: Vec<(Person, Text)>,
    has_more: bool,
}

impl ToText for Delegators {
    fn to_text(&self) -> Text {
        let shown =
            self.shown.iter().map(|(from, subject)| t!("delegate-person-on-subject", person = from.link(), subject));
        match (Text::series(shown), self.has_more) {
            (names, true) => t!("delegate-maybe-others", names),
            (names, false) => names,
        }
    }
}

written_as_text!(Delegators);

impl Delegators {
    pub(super) async fn read(api: &dyn Api, delegate: &str) -> Result<Self, ApiError> {
        let list = governance::DELEGATIONS.target().with("to", delegate);
        let found = read_if_visible(api, list.with("limit", DELEGATORS_SHOWN)).await?;
        let has_more = found.as_ref().is_some_and(|it| it.next_cursor.is_some());
        let found = found.map(|it| it.delegations).unwrap_or_default();
        let names = Names::read(api, found.iter().map(|it| &it.from)).await?;
        let mut shown: Vec<_> = found.iter().map(|it| (names.of(&it.from), subject(&it.scope))).collect();
        shown.sort_by(|a, b| a.0.cmp(&b.0));
        Ok(Self { shown, has_more })
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.shown.is_empty()
    }
}

/// The open votes in which the reader has not voted.
#[derive(Template)]
#[template(path = "unanswered.html")]
pub(super) struct UnansweredVotes {
    /// Nobody else votes for the reader in these.
    own: Vec<(ProposalNo, String)>,
    delegated: Vec<(ProposalNo, String, Person)>,
    has_more: bool,
}

/// A template escapes its own values.
impl HtmlSafe for UnansweredVotes {}

impl UnansweredVotes {
    async fn read(api: &dyn Api, reader: &str) -> Result<Self, ApiError> {
        let list = votes::OPEN_OF_AGENT.of(reader);
        let found = read(api, list.with("limit", OPEN_VOTES_SHOWN)).await?;
        let mut open = found.open_votes;
        open.retain(|open| open.vote.is_none() && open.proposal.r#type != ProposalType::Approval);
        let delegates: Vec<_> = open.iter().filter_map(|open| open.delegate.clone()).collect();
        let names = Names::read(api, delegates).await?;
        let (mut own, mut delegated) = (Vec::new(), Vec::new());
        for open in open {
            let (id, title) = (*open.proposal.proposal_id, open.proposal.core.title);
            match open.delegate {
                Some(delegate) => delegated.push((id, title, names.of(delegate))),
                None => own.push((id, title)),
            }
        }
        Ok(Self { own, delegated, has_more: found.next_cursor.is_some() })
    }

    pub(super) const fn has_delegate(&self) -> bool {
        !self.delegated.is_empty()
    }
}

/// The delegations from and to the reader, and the open votes in which the reader has not voted.
pub(super) struct OwnDelegations {
    pub(super) received: Delegators,
    pub(super) given: Vec<GivenDelegation>,
    pub(super) ended: Vec<GivenDelegation>,
    pub(super) open: UnansweredVotes,
}

impl OwnDelegations {
    pub(super) async fn read(api: &dyn Api, reader: &str) -> Result<Self, ApiError> {
        let given = GivenDelegation::read_all(api, reader);
        let (given, open) = futures::try_join!(given, UnansweredVotes::read(api, reader))?;
        let mut ended = GivenDelegation::read_ended(api, reader).await?;
        // Below level 7, a removal ends no delegation.
        ended.retain(|it| given.iter().all(|standing| standing.scope != it.scope));
        Ok(Self { received: Delegators::read(api, reader).await?, given, ended, open })
    }
}

#[derive(Template)]
#[template(path = "delegate.html")]
struct DelegatePage {
    shell: Shell,
    picker: Picker,
    scope: String,
    is_nobody_chosen: bool,
}

#[derive(Template)]
#[template(path = "delegate-question.html")]
struct DelegateQuestion {
    shell: Shell,
    to: Person,
    scope: String,
    subject: Text,
    is_reader: bool,
    open: UnansweredVotes,
}

/// The form in which the reader chooses a delegate or, once it is filled in, the question whether to do so.
pub(super) async fn page(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let Some(reader) = shell.reader.clone().filter(|_| shell.has_role(Role::Member)) else {
        return Err(ApiError::hidden());
    };
    let scope = request.parameter("scope");
    let scope = scope.and_then(|scope| scope.parse::<DelegationScope>().ok());
    let is_sent = scope.is_some() && !DELEGATE.is_searching(request.query);
    let scope = scope.unwrap_or_default();
    let chosen = DELEGATE.chosen(request.query).pop().filter(|_| is_sent);
    let names = Names::read(api, &chosen).await?;
    let delegate = chosen.and_then(|id| names.agent(&id));
    // A link must not make somebody of another space look like a member with the same name.
    let delegate = delegate.filter(|to| to.space.as_ref() == shell.space()).filter(|to| to.agent_id.as_str() != reader);
    let Some(to) = delegate else {
        let picker = Picker::read(api, &shell, DELEGATE, request.query).await?;
        let page = DelegatePage {
            shell,
            picker: picker.without(&reader),
            scope: scope.to_string(),
            is_nobody_chosen: is_sent,
        };
        return Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Picking, None));
    };
    let page = DelegateQuestion {
        to: to.into(),
        scope: scope.to_string(),
        subject: subject(&scope.into()),
        is_reader: to.role == Role::Reader,
        open: UnansweredVotes::read(api, &reader).await?,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, acting_script(&page.shell), None))
}
