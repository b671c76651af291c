//! The page of one member, and the questions before somebody's role changes or somebody is removed.

use aegis_answers::erasures::{self, Erasure, ErasureStatus};
use aegis_answers::people::{self, Group, NamedAgent};
use aegis_answers::votes::{self, OpenVote};
use aegis_answers::{agents, results};
use aegis_explain::results::{percent, quorum_after_removal};
use aegis_language::Text;
use aegis_ledger::{Name, PowerSource, ProposalNo, Role, Standing};
use askama::Template;

use super::delegating::{Delegators, GivenDelegation, OPEN_VOTES_SHOWN};
use super::dependents::read_dependents;
use super::history::{InvitationHistory, Inviter};
use super::{acting_script, role_words, standing};
use crate::api::{Api, ApiError, read, read_if_visible};
use crate::moment::Moment;

use crate::page::HtmlPage;
use crate::people::{Person, groups};
use crate::policies::SpacePolicies;
use crate::request::{BrowserRequest, link};
use crate::shell::Shell;

/// The most groups that the field for a group suggests.
const GROUPS_SUGGESTED: usize = 50;

/// A member, and what the reader may do with it.
pub(super) struct ShownMember {
    pub(super) agent: NamedAgent,
    pub(super) person: Person,
    pub(super) is_reader: bool,
    /// The reader's role, if both are present members of the same space.
    own_role: Option<Role>,
}

impl ShownMember {
    pub(super) async fn read(api: &dyn Api, shell: &Shell, id: &str) -> Result<Self, ApiError> {
        // Browsers may encode the colons of an id.
        let id = id.replace("%3A", ":");
        // Unlike other names, this one is read from the leader: the reader may just have changed the member.
        let found = read(api, people::NAMES.target().with("ids", &id)).await?;
        let agent = found.people.into_iter().next().ok_or_else(ApiError::hidden)?;
        let is_present = !agent.status.known().is_some_and(Standing::is_final);
        let own = shell.member.as_ref().filter(|own| is_present && own.space == agent.space);
        Ok(Self {
            person: Person::from(&agent),
            is_reader: shell.reader.as_deref() == Some(agent.agent_id.as_str()),
            own_role: own.map(|own| own.role),
            agent,
        })
    }

    /// Whether the reader has at least this role in the member's space.
    pub(super) fn allows(&self, role: Role) -> bool {
        self.own_role.is_some_and(|own| own >= role)
    }

    /// Whether the reader may change what only the member and owners may.
    fn is_own_or_owned(&self) -> bool {
        self.allows(Role::Owner) || (self.is_reader && self.allows(Role::Reader))
    }

    /// Whether this is the reader, and no other owner could act in the reader's place.
    async fn is_last_owner(&self, api: &dyn Api, shell: &Shell) -> Result<bool, ApiError> {
        if !self.is_reader || !self.allows(Role::Owner) {
            return Ok(false);
        }
        let list = people::LIST.target().with("space", shell.space_name());
        let owners = read_if_visible(api, list.with("role", Role::Owner).largest_pages()).await?;
        let is_other = |owner: &NamedAgent| {
            owner.agent_id != self.agent.agent_id && owner.status.known().is_some_and(Standing::may_vote)
        };
        Ok(owners.is_some_and(|owners| !owners.people.iter().any(is_other)))
    }

    pub(super) fn address(&self) -> String {
        format!("/members/{}", self.person.id)
    }

    fn group_address(&self, group: &Name) -> String {
        let space = self.agent.space.as_ref().map(|space| space.name.as_str()).unwrap_or(aegis_ledger::DEFAULT_SPACE);
        let parameters = [("space", Some(space)), ("group", Some(group.as_str()))];
        link("/members", &parameters)
    }

    /// Each role with its words, and whether the member has it.
    fn roles(&self) -> [(Role, (Text, Text), bool); 4] {
        Role::ALL.map(|role| (role, role_words(role), self.agent.role == role))
    }
}

#[derive(Template)]
#[template(path = "member.html")]
struct MemberPage {
    shell: Shell,
    member: ShownMember,
    joined: Moment,
    history: InvitationHistory,
    reputation: Option<Text>,
    about_weights: Option<Text>,
    delegations: Vec<GivenDelegation>,
    delegators: Delegators,
    /// The groups of the space to which a manager can add the member.
    other_groups: Vec<Group>,
    /// The orders to erase the member's texts. `None` if the reader may not give one.
    erasures: Option<Vec<Erasure>>,
}

fn due(erasure: &Erasure) -> Moment {
    erasure.due_at.into()
}

fn ordered(erasure: &Erasure) -> Moment {
    erasure.ordered_at.into()
}

/// Whether an order to erase all texts has not ended. The ledger then refuses a second one.
fn has_open_order(erasures: &[Erasure]) -> bool {
    let is_open = |erasure: &Erasure| erasure.proposal_id.is_none() && erasure.ended_at.is_none();
    erasures.iter().any(is_open)
}

pub(super) async fn page(api: &dyn Api, mut shell: Shell, id: &str) -> Result<HtmlPage, ApiError> {
    let member = ShownMember::read(api, &shell, id).await?;
    let space = member.agent.space.as_ref();
    shell.visit(api, space.map(|space| &space.id)).await?;
    let id = member.person.id.as_str();
    let mut other_groups =
        if member.allows(Role::Manager) { groups(api, shell.space_name()).await? } else { Vec::new() };
    other_groups.retain(|group| !member.agent.groups.contains(&group.name));
    other_groups.truncate(GROUPS_SUGGESTED);
    // Owners can also erase the texts of former members.
    let is_owner = shell.has_role(Role::Owner) && shell.space() == member.agent.space.as_ref();
    let erasures = if is_owner || member.is_reader {
        let list = erasures::LIST.target().largest_pages().with("agent", id);
        Some(read(api, list).await?.erasures)
    } else {
        None
    };
    let policies = SpacePolicies::read(api, space).await?;
    let page = MemberPage {
        joined: member.agent.registered_at.into(),
        history: InvitationHistory::read(api, id).await?,
        reputation: reputation(api, &member.agent, &policies).await?,
        about_weights: policies.about_weights(),
        delegators: Delegators::read(api, id).await?,
        delegations: GivenDelegation::read_all(api, id).await?,
        other_groups,
        erasures,
        member,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, acting_script(&page.shell), None))
}

/// A member's reputation, if it is the member's voting power in some votes. Elsewhere it would only mark those who have
/// voted with the minority.
async fn reputation(api: &dyn Api, member: &NamedAgent, policies: &SpacePolicies) -> Result<Option<Text>, ApiError> {
    if policies.weighted_by(PowerSource::Reputation).is_empty() {
        return Ok(None);
    }
    let agent = read(api, agents::READ.of(&member.agent_id)).await?;
    Ok(Some(percent(agent.reputation.0).figures()))
}

#[derive(Template)]
#[template(path = "role-question.html")]
struct RoleQuestion {
    shell: Shell,
    member: ShownMember,
    role: Role,
    allowed: Text,
    is_last_owner: bool,
    awaiting: Vec<AwaitingVote>,
    dependents: Vec<Text>,
}

pub(super) async fn ask_about_role(
    api: &dyn Api,
    shell: Shell,
    id: &str,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let member = ShownMember::read(api, &shell, id).await?;
    let role = request.parameter("role").and_then(|role| role.parse().ok());
    let Some(role) = role.filter(|role| member.allows(Role::Owner) && member.agent.role != *role) else {
        return page(api, shell, id).await;
    };
    let page = RoleQuestion {
        allowed: role_words(role).1,
        is_last_owner: member.is_last_owner(api, &shell).await?,
        awaiting: match role {
            Role::Reader => AwaitingVote::read_newest(api, id).await?,
            _ => Vec::new(),
        },
        dependents: match role {
            Role::Reader => read_dependents(api, &shell, &member.agent.agent_id).await?,
            _ => Vec::new(),
        },
        shell,
        member,
        role,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, acting_script(&page.shell), None))
}

#[derive(Template)]
#[template(path = "removal-question.html")]
struct RemovalQuestion {
    shell: Shell,
    member: ShownMember,
    is_last_owner: bool,
    awaiting: Vec<AwaitingVote>,
    dependents: Vec<Text>,
}

/// An open vote in which a member has not voted.
struct AwaitingVote {
    id: ProposalNo,
    title: String,
    /// Says whether the quorum can be reached without the member.
    quorum: Text,
    has_delegate: bool,
}

impl AwaitingVote {
    async fn read_newest(api: &dyn Api, member: &str) -> Result<Vec<Self>, ApiError> {
        let list = votes::OPEN_OF_AGENT.of(member);
        let open = read(api, list.with("limit", OPEN_VOTES_SHOWN)).await?;
        let open = open.open_votes.into_iter().filter(OpenVote::awaits_agent);
        let awaiting = open.map(|OpenVote { proposal, delegate, .. }| async move {
            let id = *proposal.proposal_id;
            let results = read(api, results::OF_PROPOSAL.of(id)).await?;
            Ok(Self {
                id,
                title: proposal.core.title,
                quorum: quorum_after_removal(&results),
                has_delegate: delegate.is_some(),
            })
        });
        futures::future::try_join_all(awaiting).await
    }
}

pub(super) async fn ask_about_removal(api: &dyn Api, shell: Shell, id: &str) -> Result<HtmlPage, ApiError> {
    let member = ShownMember::read(api, &shell, id).await?;
    if !member.is_own_or_owned() {
        return page(api, shell, id).await;
    }
    let page = RemovalQuestion {
        is_last_owner: member.is_last_owner(api, &shell).await?,
        awaiting: AwaitingVote::read_newest(api, id).await?,
        dependents: read_dependents(api, &shell, &member.agent.agent_id).await?,
        shell,
        member,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, acting_script(&page.shell), None))
}
