//! Appeals against approved decisions: the page on which members appeal and reviewers decide, and the reviewers' list.

use aegis_answers::Time;
use aegis_answers::governance::{self, Appeal, AppealingAgent, DecidedAppeal};
use aegis_answers::proposals::{self, Proposal, ProposalQuery};
use aegis_language::{Text, ToText, t};
use aegis_ledger::{AgentId, Outcome, Principal, ProposalNo, ProposalType, Role, Status};
use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use serde::Deserialize;

use super::signed::parse;
use super::signed_form::{field, refusal};
use crate::api::{Api, ApiError, read, read_if_visible, visible_items};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

/// The most appeals that the home page looks at.
const WAITING_MAX: usize = 30;

/// An appeal, with the names of the people in it.
pub(super) struct AppealView {
    pub(super) appellants: Vec<AppellantView>,
    pub(super) total: u64,
    /// The number of appellants with which the members vote again if nobody decides.
    pub(super) needed: Option<u64>,
    /// When the review ends. `None` if it has ended.
    pub(super) until: Option<Moment>,
    pub(super) verdict: Option<AppealVerdict>,
    findings: Option<String>,
    minutes: Option<String>,
    dismissed: Vec<(Vec<AppellantView>, Option<AppealVerdict>)>,
}

pub(super) struct AppellantView {
    pub(super) person: Person,
    pub(super) grounds: String,
    at: Moment,
}

pub(super) struct AppealVerdict {
    /// `None` stands for an administrator.
    pub(super) by: Option<Person>,
    pub(super) is_revote: bool,
    /// Whether the number of appellants has decided, and no reviewer.
    pub(super) is_automatic: bool,
    pub(super) reason: String,
}

impl AppealVerdict {
    pub(super) fn reviewer(&self) -> Text {
        self.by.as_ref().map_or_else(|| t!("appeal-administrator"), |by| by.to_text())
    }
}

impl AppealView {
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Option<Self>, ApiError> {
        // After a successful appeal, a proposal is in another round.
        if !is_approved(proposal) && proposal.state.round == 1 {
            return Ok(None);
        }
        let target = governance::APPEAL.of(proposal.proposal_id);
        let Some(appeal) = read_if_visible(api, target).await? else {
            return Ok(None);
        };
        let dismissed = appeal.dismissed.iter().map(|it| (&it.appellants, &it.decision));
        let mut ids = Vec::new();
        for (appellants, decision) in dismissed.chain([(&appeal.appellants, &appeal.decision)]) {
            ids.extend(appellants.iter().map(|it| it.agent.to_string()));
            ids.extend(decision.iter().map(|it| it.by.to_string()));
        }
        let names = Names::read(api, ids).await?;
        let is_pending = proposal.status == Status::Appealed;
        Ok(Some(Self::new(appeal, &names, is_pending)))
    }

    fn new(appeal: Appeal, names: &Names, is_pending: bool) -> Self {
        let appellants = |all: Vec<AppealingAgent>| {
            let view = |it: AppealingAgent| AppellantView {
                person: names.of(&it.agent),
                grounds: it.grounds,
                at: it.time.into(),
            };
            all.into_iter().map(view).collect()
        };
        let verdict = |decision: DecidedAppeal| AppealVerdict {
            by: (*decision.by != Principal::Administrator).then(|| names.of(&*decision.by)),
            is_revote: decision.revote,
            is_automatic: *decision.by == Principal::System,
            reason: decision.reason,
        };
        Self {
            appellants: appellants(appeal.appellants),
            total: appeal.appellants_total,
            needed: appeal.appellants_needed,
            until: is_pending.then(|| appeal.until.into()),
            verdict: appeal.decision.map(verdict),
            dismissed: Vec::from_iter(
                appeal.dismissed.into_iter().map(|it| (appellants(it.appellants), it.decision.map(verdict))),
            ),
            findings: appeal.findings,
            minutes: appeal.minutes,
        }
    }

    pub(super) fn is_voted_again(&self) -> bool {
        self.verdict.as_ref().is_some_and(|verdict| verdict.is_revote)
    }

    fn has_appellant(&self, id: &str) -> bool {
        self.dismissed.iter().flat_map(|(earlier, _)| earlier).chain(&self.appellants).any(|it| it.person.id == id)
    }

    const fn is_pending(&self) -> bool {
        self.until.is_some()
    }
}

fn is_approved(proposal: &Proposal) -> bool {
    let outcome = proposal.state.outcome.as_ref();
    outcome.is_some_and(|it| *it == Outcome::Approved) && proposal.r#type != ProposalType::Approval
}

/// The rules about appeals in the policy with which voting opened.
#[derive(Deserialize)]
struct AppealRules {
    appeal_window_s: u64,
    reviewers: Vec<AgentId>,
}

/// The people who review the appeals against a decision, besides administrators.
enum Reviewers {
    Named(Vec<AgentId>),
    /// The owners of the proposal's space, except for those who have appealed.
    Owners,
    Nobody,
}

impl AppealRules {
    async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Self, ApiError> {
        let terms = read(api, proposals::TERMS.of(proposal.proposal_id)).await?;
        parse(&terms.policy)
    }

    /// The ledger's check of permissions decides in the same way.
    fn reviewers(self, proposal: &Proposal) -> Reviewers {
        let mut named = self.reviewers;
        if let Some(space) = &proposal.space {
            named.retain(|id| id.as_str().starts_with(&format!("{space}.")));
        }
        match (named.is_empty(), &proposal.space) {
            (false, _) => Reviewers::Named(named),
            (true, Some(_)) => Reviewers::Owners,
            (true, None) => Reviewers::Nobody,
        }
    }
}

impl Reviewers {
    fn include(&self, shell: &Shell, proposal: &Proposal, appeal: &AppealView) -> bool {
        let Some(reader) = shell.reader.as_deref() else {
            return false;
        };
        match self {
            Self::Named(ids) => ids.iter().any(|id| id.as_str() == reader),
            Self::Owners => {
                let is_here = shell.space().map(|space| &space.id) == proposal.space.as_ref();
                is_here && shell.has_role(Role::Owner) && !appeal.has_appellant(reader)
            }
            Self::Nobody => false,
        }
    }
}

/// What the reader can do about a decision.
#[derive(Default)]
pub(super) struct AppealRights {
    /// The time until which the reader can appeal.
    pub(super) appeals_until: Option<Moment>,
    pub(super) decides: bool,
    /// `None` if the decision is final.
    reviewers: Option<Reviewers>,
}

impl AppealRights {
    pub(super) async fn read(
        api: &dyn Api,
        shell: &Shell,
        proposal: &Proposal,
        appeal: Option<&AppealView>,
    ) -> Result<Self, ApiError> {
        let is_appealable =
            matches!(proposal.status.known(), Some(Status::Approved | Status::Executed | Status::Appealed));
        let is_second = appeal.is_some_and(AppealView::is_voted_again);
        if !is_approved(proposal) || !is_appealable || is_second {
            return Ok(Self::default());
        }
        let rules = AppealRules::read(api, proposal).await?;
        let until = proposal.state.closed_at.map(|closed| Time(closed.0.plus_s(rules.appeal_window_s)).timestamp());
        let mut until = until.filter(|until| *until > Timestamp::now());
        if until.is_some() && !may_appeal(api, shell, proposal, appeal).await? {
            until = None;
        }
        let reviewers = rules.reviewers(proposal);
        Ok(Self {
            appeals_until: until.map(Moment),
            decides: appeal.is_some_and(|appeal| appeal.is_pending() && reviewers.include(shell, proposal, appeal)),
            reviewers: Some(reviewers),
        })
    }
}

/// Whether the reader is an elector who has not appealed yet.
async fn may_appeal(
    api: &dyn Api,
    shell: &Shell,
    proposal: &Proposal,
    appeal: Option<&AppealView>,
) -> Result<bool, ApiError> {
    let reader = shell.reader.as_deref();
    let Some(reader) = reader.filter(|_| shell.has_role(Role::Member)) else {
        return Ok(false);
    };
    if appeal.is_some_and(|appeal| appeal.has_appellant(reader)) {
        return Ok(false);
    }
    let electors = governance::ELECTORATE.of(proposal.proposal_id);
    match read(api, electors.with("agent", reader).stale()).await {
        Ok(found) => Ok(!found.electors.is_empty()),
        Err(error) if error.code == "not_eligible" || error.is_hidden() => Ok(false),
        Err(error) => Err(error),
    }
}

#[derive(Template)]
#[template(path = "appeal.html")]
struct AppealPage {
    shell: Shell,
    id: ProposalNo,
    title: String,
    appeal: Option<AppealView>,
    rights: AppealRights,
    /// The reviewers, if the policy names them.
    reviewers: Vec<Person>,
    /// The form that was refused, URL-encoded.
    form: String,
    refusal: Option<Text>,
}

impl AppealPage {
    fn is_pending(&self) -> bool {
        self.appeal.as_ref().is_some_and(AppealView::is_pending)
    }

    fn typed(&self, name: &str) -> String {
        field(&self.form, name).unwrap_or_default()
    }

    /// The text of a refused form that the page no longer offers, for example because the time is over.
    fn unsent(&self) -> Option<String> {
        let grounds = field(&self.form, "grounds").filter(|_| self.rights.appeals_until.is_none());
        grounds.or_else(|| field(&self.form, "reason").filter(|_| !self.rights.decides))
    }
}

pub(super) async fn page(
    api: &dyn Api,
    mut shell: Shell,
    id: &str,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    shell.visit(api, proposal.core.space.as_ref()).await?;
    let appeal = AppealView::read(api, &proposal).await?;
    let rights = AppealRights::read(api, &shell, &proposal, appeal.as_ref()).await?;
    let mut reviewers = Vec::new();
    if let Some(Reviewers::Named(ids)) = &rights.reviewers {
        let names = Names::read(api, ids).await?;
        reviewers.extend(ids.iter().map(|id| names.of(id)));
    }
    let script = if !shell.signs && (rights.decides || rights.appeals_until.is_some()) {
        Script::Stepping
    } else {
        Script::Reading
    };
    let page = AppealPage {
        id: *proposal.proposal_id,
        title: proposal.core.title,
        form: request.form.unwrap_or_default().to_owned(),
        refusal: refusal(request),
        shell,
        appeal,
        rights,
        reviewers,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, script, None))
}

/// The section of the home page with the appeals that the reader can decide.
#[derive(Default, Template)]
#[template(path = "waiting-appeals.html")]
pub(super) struct WaitingAppeals {
    appeals: Vec<(ProposalNo, String, AppealView)>,
}

/// A template escapes its own values.
impl HtmlSafe for WaitingAppeals {}

impl WaitingAppeals {
    pub(super) async fn read(api: &dyn Api, shell: &Shell) -> Result<Self, ApiError> {
        let mut waiting = Self::default();
        // The node looks through all proposals for those under appeal, so it does that only for reviewers.
        if !can_be_reviewer(api, shell).await? {
            return Ok(waiting);
        }
        let list = ProposalQuery::of_status(Status::Appealed).target(WAITING_MAX).with("space", shell.space_name());
        for proposal in visible_items(api, list).await? {
            let Some(appeal) = AppealView::read(api, &proposal).await? else {
                continue;
            };
            let rules = AppealRules::read(api, &proposal).await?;
            let reviewers = rules.reviewers(&proposal);
            if reviewers.include(shell, &proposal, &appeal) {
                let row = (*proposal.proposal_id, proposal.core.title, appeal);
                waiting.appeals.push(row);
            }
        }
        Ok(waiting)
    }

    pub(super) const fn count(&self) -> usize {
        self.appeals.len()
    }
}

async fn can_be_reviewer(api: &dyn Api, shell: &Shell) -> Result<bool, ApiError> {
    let Some(reader) = shell.reader.as_deref() else {
        return Ok(false);
    };
    if shell.space().is_some() && shell.has_role(Role::Owner) {
        return Ok(true);
    }
    let found = read_if_visible(api, governance::POLICIES.target().stale()).await?;
    let policies = found.iter().flat_map(|found| &found.policies);
    let mut reviewers = policies.flat_map(|used| &used.policy.reviewers);
    Ok(reviewers.any(|id| id.as_str() == reader))
}
