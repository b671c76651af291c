//! The members of a space, and the pages on which they are looked after.

mod delegating;
mod dependents;
mod history;
mod inviting;
mod member;

use aegis_answers::people::{self, Group, NamedAgent};
use aegis_language::{Text, t};
use aegis_ledger::{Name, Role, Standing};
use askama::Template;

use crate::api::{Api, ApiError, read_if_visible, visible_items};

use crate::page::HtmlPage;
use crate::people::Person;
use crate::picker::{Picker, search_words};
use crate::policies::SpacePolicies;
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;
use delegating::OwnDelegations;

/// The number of members and of groups on a page. With more, the page would be too large for a slow connection.
const MEMBERS_SHOWN: usize = 40;
const GROUPS_SHOWN: usize = 30;

/// Whether a path is that of one of these pages.
pub(super) fn serves(path: &str) -> bool {
    matches!(
        path.split('/').collect::<Vec<_>>()[..],
        ["members" | "people" | "delegate" | "invite"] | ["members", _] | ["members", _, "role" | "remove" | "new-key"]
    )
}

pub(super) async fn respond(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    match request.path.split('/').collect::<Vec<_>>()[..] {
        ["people"] => Picker::matches(api, &shell, request).await,
        ["delegate"] => delegating::page(api, shell, request).await,
        ["invite"] => inviting::page(api, shell, request).await,
        [_, id] => member::page(api, shell, id).await,
        [_, id, "role"] => member::ask_about_role(api, shell, id, request).await,
        [_, id, "remove"] => member::ask_about_removal(api, shell, id).await,
        [_, id, _] => inviting::new_key(api, shell, id, request).await,
        _ => list(api, shell, request).await,
    }
}

/// The script of a page whose forms sign commands.
const fn acting_script(shell: &Shell) -> Script {
    if shell.member.is_some() && !shell.signs { Script::Acting } else { Script::Reading }
}

/// The name of a role, and what it allows.
fn role_words(role: Role) -> (Text, Text) {
    match role {
        Role::Reader => (t!("member-reader"), t!("member-reads-but-cannot")),
        Role::Member => (t!("member-member"), t!("member-votes-proposes")),
        Role::Manager => (t!("member-manager"), t!("member-also-invites-people")),
        Role::Owner => (t!("member-owner"), t!("member-also-gives-roles")),
    }
}

/// A member's role, and what limits it.
fn standing(agent: &NamedAgent) -> Text {
    let role = match agent.role.known() {
        Some(role) => role_words(role).0,
        None => Text::untranslated(&agent.role),
    };
    match agent.status.known() {
        Some(Standing::Active) => role,
        Some(Standing::Restricted) => t!("member-may-not-propose", role),
        Some(Standing::Quarantined | Standing::Escalated) => t!("member-suspended", role),
        Some(Standing::Removed | Standing::Terminated) => t!("member-no-longer-member"),
        None => Text::series([role, Text::untranslated(&agent.status)]),
    }
}

#[derive(Template)]
#[template(path = "members.html")]
struct MembersPage {
    shell: Shell,
    selection: MemberSelection,
    count: Text,
    members: Vec<NamedAgent>,
    has_groups: bool,
    has_weights: bool,
    about_weights: Option<Text>,
    groups: Vec<Group>,
    next: Option<String>,
    /// `None` unless the reader is a member of this space.
    delegations: Option<OwnDelegations>,
}

/// Which members the reader has asked for.
struct MemberSelection {
    /// Another space than the reader's own.
    space: Option<String>,
    words: String,
    group: Option<Name>,
}

impl MemberSelection {
    fn address(&self, group: Option<&Name>, cursor: Option<&str>) -> String {
        let parameters = [
            ("space", self.space.as_deref()),
            ("q", Some(self.words.as_str()).filter(|q| !q.is_empty())),
            ("group", group.map(Name::as_str)),
            ("cursor", cursor),
        ];
        link("/members", &parameters)
    }

    /// The address of the same search in a group, and whether that is this page.
    fn filter(&self, group: Option<&Name>) -> (String, bool) {
        (self.address(group, None), group == self.group.as_ref())
    }
}

impl MembersPage {
    fn filters(&self) -> Vec<(Text, (String, bool))> {
        let groups = self.groups.iter().map(|group| {
            let name = Text::verbatim(format_args!("{} ({})", group.name, group.members));
            (name, self.selection.filter(Some(&group.name)))
        });
        let all = (t!("member-everybody"), self.selection.filter(None));
        std::iter::once(all).chain(groups).collect()
    }
}

fn person(agent: &NamedAgent) -> Person {
    agent.into()
}

async fn list(api: &dyn Api, mut shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let selection = MemberSelection {
        space: (request.parameter("space")).filter(|space| space != shell.space_name()),
        words: search_words(&request.parameter("q").unwrap_or_default()),
        group: (request.parameter("group")).and_then(|group| group.parse().ok()),
    };
    let space = selection.space.as_deref().unwrap_or(shell.space_name());
    let list = people::LIST.target().with("space", space);
    let list = list
        .with("q", &selection.words)
        .with_some("group", selection.group.as_ref())
        .with_some("cursor", request.parameter("cursor"));
    let found = read_if_visible(api, list.with("limit", MEMBERS_SHOWN)).await?;
    let (members, total, cursor) =
        found.map_or((Vec::new(), 0, None), |found| (found.people, found.total, found.next_cursor));
    let groups = people::GROUPS.target().with("space", space);
    let groups = visible_items(api, groups.with("limit", GROUPS_SHOWN).stale()).await?;
    if let Some(member) = members.first() {
        let space = member.space.as_ref();
        shell.visit(api, space.map(|space| &space.id)).await?;
    }
    let delegations = match (&shell.member, &selection.space) {
        (Some(own), None) => Some(OwnDelegations::read(api, &own.person.id).await?),
        _ => None,
    };
    let weighted = members.iter().find(|member| member.weight != 1);
    let about_weights = match weighted {
        Some(member) => SpacePolicies::read(api, member.space.as_ref()).await?.about_weights(),
        None => None,
    };
    let page = MembersPage {
        count: match total {
            0 if selection.words.is_empty() => t!("member-there-nobody-here"),
            0 => t!("member-nobody-name"),
            count => t!("member-count", count).figures(),
        },
        next: cursor.map(|cursor| selection.address(selection.group.as_ref(), Some(&cursor))),
        has_groups: members.iter().any(|member| !member.groups.is_empty()),
        has_weights: weighted.is_some(),
        about_weights,
        members,
        groups,
        selection,
        delegations,
        shell,
    };
    let script = match &page.delegations {
        Some(_) => acting_script(&page.shell),
        None => Script::Reading,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, script, None))
}
