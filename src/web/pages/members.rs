//! The members: their roles, their groups, and who votes for whom.

use std::collections::BTreeMap;

use aegis_answers::Agent;
use askama::Template;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use crate::api::{Api, ApiError, read, read_if_visible, segment, with_query};
use crate::moment::Moment;
use crate::numbers::listed;
use crate::page::{HtmlPage, Shell};
use crate::request::BrowserRequest;
use crate::scripts::Script;

/// The number of members on a page. With more, the page would be too large for a slow connection.
const MEMBERS_SHOWN: &str = "50";

#[derive(Template)]
#[template(path = "members.html")]
struct MembersPage {
    shell: Shell,
    members: Vec<MemberRow>,
    next: Option<String>,
    /// The reader's own delegations: the scope as the API names it, its name for people, and the delegate.
    own_delegations: Vec<(String, String, String)>,
}

#[derive(Template)]
#[template(path = "member.html")]
struct MemberPage {
    shell: Shell,
    member: MemberDetails,
    /// Whether the reader may change roles and groups.
    is_manager: bool,
    is_owner: bool,
    /// Whether the reader may order that the member's texts are erased.
    may_erase: bool,
    /// The orders to erase the member's texts.
    erasures: Vec<MemberErasure>,
    delegates: Vec<String>,
}

#[derive(Default, Deserialize)]
struct ErasureList {
    erasures: Vec<MemberErasure>,
}

#[derive(Deserialize)]
struct MemberErasure {
    status: String,
    due_at: Timestamp,
    texts: u64,
}

impl MemberErasure {
    fn due(&self) -> Moment {
        Moment(self.due_at)
    }
}

/// A member, with the scores that the ledger keeps.
#[derive(Deserialize)]
struct MemberDetails {
    #[serde(flatten)]
    agent: Agent,
    #[serde(default)]
    reputation: Value,
}

struct MemberRow {
    id: String,
    name: String,
    role: String,
    groups: String,
    delegates: String,
}

#[derive(Deserialize)]
struct MemberList {
    agents: Vec<Agent>,
    next_cursor: Option<String>,
}

#[derive(Default, Deserialize)]
struct DelegationList {
    delegations: Vec<DelegationDetails>,
    next_cursor: Option<String>,
}

#[derive(Deserialize)]
struct DelegationDetails {
    from: String,
    scope: String,
    to: String,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let cursor = request.parameter("cursor");
    let cursor = cursor.as_deref().map(|cursor| ("cursor", cursor));
    let limit = ("limit", MEMBERS_SHOWN);
    let parameters: Vec<_> = [limit].into_iter().chain(cursor).collect();
    let agents: MemberList = read(api, &with_query("/agents", &parameters)).await?;
    let path = "/delegations?limit=1000&consistency=stale";
    let found: DelegationList = read_if_visible(api, path).await?.unwrap_or_default();
    let is_complete = found.next_cursor.is_none();
    let own: DelegationList = match &shell.reader {
        Some(reader) => {
            let path = format!("/delegations?from={}&limit=100", segment(reader));
            read_if_visible(api, &path).await?.unwrap_or_default()
        }
        None => DelegationList::default(),
    };
    let own = own.delegations.into_iter();
    let own = own.map(|DelegationDetails { scope, to, .. }| {
        let name = scope_name(&scope);
        (scope, name, to)
    });
    let mut delegations: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for DelegationDetails { from, scope, to } in found.delegations {
        let to = match scope.as_str() {
            "all" => to,
            scope => format!("{to} ({})", scope_name(scope)),
        };
        delegations.entry(from).or_default().push(to);
    }
    let present = agents.agents.into_iter();
    let present =
        present.filter(|agent| !["removed", "terminated"].contains(&agent.status.as_str()));
    let rows = present.map(|agent| MemberRow {
        role: match (agent.role.unwrap_or_default(), agent.status.as_str()) {
            (role, "active") => role,
            (role, status) => format!("{role}, {status}"),
        },
        groups: listed(&agent.groups),
        delegates: match delegations.get(&agent.agent_id) {
            Some(to) => listed(to),
            None if is_complete => String::new(),
            None => "see their page".to_owned(),
        },
        id: agent.agent_id,
        name: agent.name,
    });
    let page = MembersPage {
        members: rows.collect(),
        next: agents
            .next_cursor
            .map(|cursor| with_query("/members", &[("cursor", &cursor)])),
        own_delegations: own.collect(),
        shell,
    };
    let script = match page.shell.reader.is_some() && !page.shell.signs {
        true => Script::Acting,
        false => Script::Reading,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}

/// Names the proposals to which a delegation applies.
fn scope_name(scope: &str) -> String {
    match scope.split_once(':') {
        None => "everything".to_owned(),
        Some((_, name)) => format!("{} proposals", name.replace('_', " ")),
    }
}

/// The page of one member.
pub(super) async fn member(api: &dyn Api, shell: Shell, id: &str) -> Result<HtmlPage, ApiError> {
    let member: MemberDetails = read(api, &format!("/agents/{}", segment(id))).await?;
    let path = format!("/delegations?from={}&limit=100", segment(id));
    let found: DelegationList = read_if_visible(api, &path).await?.unwrap_or_default();
    let delegations = found.delegations.into_iter();
    let delegates = delegations
        .map(|DelegationDetails { scope, to, .. }| format!("{to} on {}", scope_name(&scope)));
    let role = match &shell.reader {
        Some(reader) => {
            let path = format!("/agents/{}", segment(reader));
            let reader: Option<Agent> = read_if_visible(api, &path).await?;
            reader.and_then(|reader| reader.role)
        }
        None => None,
    };
    let is_owner = role.as_deref() == Some("owner");
    let may_erase = shell.erases_texts && (is_owner || shell.reader.as_deref() == Some(id));
    let erasures = match may_erase {
        true => {
            let path = format!("/erasures?limit=1000&agent={}", segment(id));
            read::<ErasureList>(api, &path).await?.erasures
        }
        false => Vec::new(),
    };
    let page = MemberPage {
        is_manager: is_owner || role.as_deref() == Some("manager"),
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
