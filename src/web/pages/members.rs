//! The members: their roles, their groups, and who votes for whom.

use std::collections::BTreeMap;

use aegis_answers::Extensible;
use aegis_answers::agents::{self, Agent};
use aegis_answers::erasures::{self, Erasure, ErasureStatus};
use aegis_answers::governance::{self, Delegation};
use aegis_ledger::{AgentId, DelegationScope, Name, Role, Standing};
use askama::Template;

use crate::api::{Api, ApiError, read, read_if_visible, visible_items};
use crate::moment::Moment;
use crate::numbers::listed;
use crate::page::{HtmlPage, Shell};
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;

/// The number of members on a page. With more, the page would be too large for a slow connection.
const MEMBERS_SHOWN: usize = 50;

#[derive(Template)]
#[template(path = "members.html")]
struct MembersPage {
    shell: Shell,
    members: Vec<MemberRow>,
    next: Option<String>,
    /// The reader's own delegations: the scope as the API names it, its name for people, and the delegate.
    own_delegations: Vec<(String, String, AgentId)>,
}

#[derive(Template)]
#[template(path = "member.html")]
struct MemberPage {
    shell: Shell,
    member: Agent,
    /// Whether the reader may change roles and groups.
    is_manager: bool,
    is_owner: bool,
    /// Whether the reader may order that the member's texts are erased.
    may_erase: bool,
    /// The orders to erase the member's texts.
    erasures: Vec<Erasure>,
    delegates: Vec<String>,
}

fn due(erasure: &Erasure) -> Moment {
    erasure.due_at.into()
}

struct MemberRow {
    id: String,
    name: String,
    role: String,
    groups: String,
    delegates: String,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let list = agents::LIST.target().with("limit", MEMBERS_SHOWN);
    let agents = read(api, list.with_some("cursor", request.parameter("cursor"))).await?;
    let list = governance::DELEGATIONS.target().largest_pages().stale();
    let found = read_if_visible(api, list).await?;
    let is_complete = found
        .as_ref()
        .is_none_or(|found| found.next_cursor.is_none());
    let own = match &shell.reader {
        Some(reader) => delegations_of(api, reader).await?,
        None => Vec::new(),
    };
    let own = own.into_iter();
    let own = own.map(|Delegation { scope, to, .. }| (scope.to_string(), scope_name(&scope), to));
    let mut delegations: BTreeMap<AgentId, Vec<String>> = BTreeMap::new();
    for Delegation {
        from, scope, to, ..
    } in found.into_iter().flat_map(|found| found.delegations)
    {
        let to = match scope.known() {
            Some(DelegationScope::All) => to.to_string(),
            _ => format!("{to} ({})", scope_name(&scope)),
        };
        delegations.entry(from).or_default().push(to);
    }
    let present = agents.agents.into_iter();
    let present = present.filter(|agent| {
        !matches!(
            agent.status.known(),
            Some(Standing::Removed | Standing::Terminated)
        )
    });
    let rows = present.map(|agent| MemberRow {
        role: match agent.role.map(|role| role.to_string()).unwrap_or_default() {
            role if agent.status == Standing::Active => role,
            role => format!("{role}, {}", agent.status),
        },
        groups: listed(&agent.groups.iter().map(Name::as_str).collect::<Vec<_>>()),
        delegates: match delegations.get(&agent.agent_id) {
            Some(to) => listed(to),
            None if is_complete => String::new(),
            None => "see their page".to_owned(),
        },
        id: agent.agent_id.to_string(),
        name: agent.name,
    });
    let page = MembersPage {
        members: rows.collect(),
        next: agents
            .next_cursor
            .map(|cursor| link("/members", &[("cursor", Some(&cursor))])),
        own_delegations: own.collect(),
        shell,
    };
    let script = match page.shell.reader.is_some() && !page.shell.signs {
        true => Script::Acting,
        false => Script::Reading,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}

async fn delegations_of(api: &dyn Api, agent: &str) -> Result<Vec<Delegation>, ApiError> {
    let list = governance::DELEGATIONS.target().with("from", agent);
    visible_items(api, list.with("limit", 100)).await
}

/// Names the proposals to which a delegation applies.
fn scope_name(scope: &Extensible<DelegationScope>) -> String {
    match scope.to_string().split_once(':') {
        None => "everything".to_owned(),
        Some((_, name)) => format!("{} proposals", name.replace('_', " ")),
    }
}

/// The page of one member.
pub(super) async fn member(api: &dyn Api, shell: Shell, id: &str) -> Result<HtmlPage, ApiError> {
    let member = read(api, agents::READ.of(id)).await?;
    let delegations = delegations_of(api, id).await?.into_iter();
    let delegates =
        delegations.map(|Delegation { scope, to, .. }| format!("{to} on {}", scope_name(&scope)));
    let reader = match &shell.reader {
        Some(reader) => read_if_visible(api, agents::READ.of(reader)).await?,
        None => None,
    };
    let role = reader.and_then(|reader| reader.role?.known());
    let is_owner = role == Some(Role::Owner);
    let may_erase = shell.erases_texts && (is_owner || shell.reader.as_deref() == Some(id));
    let erasures = match may_erase {
        true => {
            let list = erasures::LIST.target().largest_pages().with("agent", id);
            read(api, list).await?.erasures
        }
        false => Vec::new(),
    };
    let page = MemberPage {
        is_manager: is_owner || role == Some(Role::Manager),
        is_owner,
        may_erase,
        erasures,
        delegates: delegates.collect(),
        member,
        shell,
    };
    let script = match (page.is_manager || may_erase) && !page.shell.signs {
        true => Script::Acting,
        false => Script::Reading,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}
