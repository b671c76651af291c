//! `aegis space`: manages spaces.

pub(crate) mod leaving;
pub(crate) mod look;

use std::path::{Path, PathBuf};
use std::str::FromStr;

use aegis_answers::agents::Agent;
use aegis_answers::erasures::BallotRetention;
use aegis_answers::spaces::{self, Space};
use aegis_client::{Answer, Client};
use aegis_ledger::acts::{
    ChoosePolicy, CreateSpace, GrantRole, JoinGroup, LeaveGroup, LimitSpace, RemoveSpace, RenameSpace,
};
use aegis_ledger::{AgentId, Category, DEFAULT_SPACE, Name, Quota, Role, RuleSet, Standing};
use clap::{Args, Subcommand};
use serde_json::json;

use crate::auditor::export::{self, ExportArgs};
use crate::connection::context::Context;
use crate::connection::deciders;
use crate::connection::orders::OrderSigner;
use crate::connection::space::changed_agent;
use crate::connection::whole_list::WholeList;
use crate::operator::agent;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::rule_set;
use crate::terminal::table::TextTable;
use crate::terminal::text_file;
use crate::voter::acts::{erasures, give, parse_category};
use crate::voter::approvals::{confirm_all_touched, confirm_touched};
use leaving::ballot_retention;
use look::LookArgs;

/// The longest file with ids, in bytes: enough for a hundred thousand ids.
const LIST_BYTES_MAX: usize = 8_000_000;

#[derive(Debug, Subcommand)]
pub(crate) enum SpaceCommand {
    /// Create a space, which has its own members and proposals
    Create {
        /// The space's name
        name: Name,
        /// Let everybody read everything in the space
        #[arg(long)]
        public: bool,
        /// The rules for votes: `people` get a week, with appeals and a delay; `services` get five minutes, and the result at
        /// once. By default the space follows the cluster's policies
        #[arg(long, value_parser = rule_set())]
        rules: Option<RuleSet>,
        #[command(flatten)]
        limits: SpaceLimits,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// List the spaces that you may read
    List,
    /// Show a space
    Show {
        /// The space's name
        name: Name,
    },
    /// Change a space's name; ids stay the same
    Rename {
        /// The current name
        #[arg(id = "current", value_name = "SPACE")]
        space: Name,
        /// The new name
        name: Name,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Show or change the title, colour, footer, logo and host name of a space's pages
    Look(LookArgs),
    /// List a space's members, with their roles and groups
    Members {
        /// The space's name
        name: Name,
    },
    /// Show or change a space's limits
    Quota {
        /// The space's name
        name: Name,
        #[command(flatten)]
        limits: SpaceLimits,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Close a space: nobody can join it or submit proposals any more. Its limits open it again
    Close {
        /// The space's name
        name: Name,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Copy the members, proposals and decisions of a space into a folder that can be verified offline
    ///
    /// If the folder has an earlier or unfinished export of the space, only what is new is downloaded.
    Export(ExportArgs),
    /// Verify an export and record its digest, so that a rule of retention may delete the ballots in it
    RecordExport {
        #[command(flatten)]
        export: ExportArgs,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Close a space now, and delete it with its members, proposals and ballots in seven days
    Delete {
        /// The space's name
        name: Name,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Remove a space that never had a member or a proposal
    Remove {
        /// The space's name
        name: Name,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Choose the policy for a category of a space's proposals
    Policy {
        /// The space's name
        name: Name,
        /// The category of proposals
        #[arg(value_parser = parse_category)]
        category: Category,
        /// The policy's name; by default the cluster's own policy for the category
        policy: Option<Name>,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Add members to a group, or remove them; a vote can be limited to a group
    Group {
        /// The group's name
        group: Name,
        /// The members' ids
        #[arg(required_unless_present = "file")]
        members: Vec<AgentId>,
        /// A file with an id on each line
        #[arg(long, value_name = "FILE")]
        file: Option<PathBuf>,
        /// Remove the members from the group
        #[arg(long)]
        leave: bool,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Give a member a role: reader, member, manager or owner
    Role {
        /// The member's id
        member: AgentId,
        /// The role
        role: Role,
        #[command(flatten)]
        by: OrderSigner,
    },
}

/// The limits of a space.
#[derive(Clone, Copy, Debug, Default, Args)]
pub(crate) struct SpaceLimits {
    /// How many members the space can have, or `none` for no limit
    #[arg(long, value_name = "NUMBER")]
    members: Option<OptionalLimit>,
    /// How many undecided proposals the space can have, or `none`
    #[arg(long, value_name = "NUMBER")]
    open_proposals: Option<OptionalLimit>,
    /// How many ballots are accepted per day (UTC), or `none`; each member's first vote of a day on a proposal is
    /// always accepted
    #[arg(long, value_name = "NUMBER")]
    ballots_a_day: Option<OptionalLimit>,
    /// How many megabytes documents, ballots and reasons can use, or `none`
    #[arg(long, value_name = "NUMBER")]
    megabytes: Option<OptionalLimit>,
}

/// A limit, or `None` for no limit.
#[derive(Clone, Copy, Debug)]
struct OptionalLimit(Option<u32>);

impl FromStr for OptionalLimit {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "none" => Ok(Self(None)),
            number => match number.parse() {
                Ok(number) => Ok(Self(Some(number))),
                Err(_) => Err("use a whole number, or none".to_owned()),
            },
        }
    }
}

impl SpaceLimits {
    const fn is_any(&self) -> bool {
        self.members.is_some()
            || self.open_proposals.is_some()
            || self.ballots_a_day.is_some()
            || self.megabytes.is_some()
    }

    /// Builds the command that sets the limits. Limits that are not given stay as they are.
    fn into_command(self, space: &Name, before: Quota) -> LimitSpace {
        let limit = |given: Option<OptionalLimit>, before| given.map_or(before, |OptionalLimit(most)| most);
        LimitSpace {
            space: space.clone(),
            members: limit(self.members, before.members),
            open_proposals: limit(self.open_proposals, before.open_proposals),
            ballots_a_day: limit(self.ballots_a_day, before.ballots_a_day),
            megabytes: limit(self.megabytes, before.megabytes),
        }
    }
}

pub(crate) async fn run(context: &mut Context<'_>, command: &SpaceCommand) -> Result<(), Failure> {
    let mut client = context.client()?;
    let (by, act, words) = match command {
        SpaceCommand::List => return list(context, &client).await,
        SpaceCommand::Show { name } if name.as_str() == DEFAULT_SPACE => {
            return show_default(context, &client).await;
        }
        SpaceCommand::Show { name } => {
            let answer = client.space_named(name).await?;
            return show(context, &client, &answer).await;
        }
        SpaceCommand::RecordExport { export, by } => {
            return leaving::record_export(context, &client, export, by).await;
        }
        SpaceCommand::Delete { name, by } => {
            return leaving::delete(context, &client, name, by).await;
        }
        SpaceCommand::Look(args) => return look::run(context, &client, args).await,
        SpaceCommand::Export(args) => return export::run(context, &client, args).await,
        SpaceCommand::Members { name } => {
            return members(context, &client.in_space(name)).await;
        }
        SpaceCommand::Rename { space, name, by } => {
            // The signer's id can be short for one in this space, which an operator need not be able to read.
            match client.space_named(space).await {
                Ok(_) => client = client.in_space(space),
                Err(error) if error.refusal().is_some() => {}
                Err(error) => return Err(error.into()),
            }
            let act = RenameSpace { space: space.clone(), name: name.clone() };
            (by, act.into(), format!("Renamed the space {space} to {name}."))
        }
        SpaceCommand::Group { group, members, file, leave, by } => {
            let typed = members.iter().cloned().chain(listed(file.as_deref())?);
            let mut members = Vec::new();
            for agent in typed {
                members.push(changed_agent(context, &client, &agent).await?);
            }
            if *leave {
                confirm_all_touched(context, &client, &members).await?;
            }
            for agent in &members {
                let (agent, group) = (agent.clone(), group.clone());
                let act = match leave {
                    true => LeaveGroup { agent, group }.into(),
                    false => JoinGroup { agent, group }.into(),
                };
                give(context, &client, by, act).await?;
            }
            let (did, to) = if *leave { ("Removed", "from") } else { ("Added", "to") };
            let count = members.len();
            let agents = if count == 1 { "agent" } else { "agents" };
            return context.console.show(
                &json!({"group": group, "agents": members}),
                format_args!("{did} {count} {agents} {to} the group {group}."),
            );
        }
        SpaceCommand::Create { name, public, rules, limits, by } => {
            let create = CreateSpace { space: name.clone(), public: *public };
            give(context, &client, by, create.into()).await?;
            for (rules, category) in rules.iter().flat_map(|rules| Category::ALL.map(|category| (rules, category))) {
                let choose = ChoosePolicy { space: name.clone(), category, policy: Some(rules.policy_name(category)) };
                give(context, &client, by, choose.into()).await?;
            }
            deciders::warn_if_missing(&mut context.console, &client).await;
            if limits.is_any() {
                let limit = limits.into_command(name, Quota::default());
                give(context, &client, by, limit.into()).await?;
            }
            return show_created(context, &client, name, *rules).await;
        }
        SpaceCommand::Quota { name, limits, by } => {
            let answer = client.space_named(name).await?;
            if !limits.is_any() {
                return show(context, &client, &answer).await;
            }
            let before = answer.quota.into();
            let words = format!("Changed the limits of the space {name}.");
            (by, limits.into_command(name, before).into(), words)
        }
        SpaceCommand::Close { name, by } => {
            let before = client.space_named(name).await?.quota.into();
            let none = Some(OptionalLimit(Some(0)));
            let limits = SpaceLimits { members: none, open_proposals: none, ..SpaceLimits::default() };
            let words = format!("Closed the space {name}: nobody can join it or submit proposals any more.");
            (by, limits.into_command(name, before).into(), words)
        }
        SpaceCommand::Remove { name, by } => {
            let act = RemoveSpace { space: name.clone() };
            (by, act.into(), format!("Removed the space {name}."))
        }
        SpaceCommand::Policy { name, category, policy, by } => {
            let act = ChoosePolicy { space: name.clone(), category: *category, policy: policy.clone() };
            (by, act.into(), format!("Changed the policy of the space {name}."))
        }
        SpaceCommand::Role { member, role, by } => {
            let act = GrantRole { agent: changed_agent(context, &client, member).await?, role: *role };
            if *role == Role::Reader {
                confirm_touched(context, &client, &act.agent).await?;
            }
            if *role < Role::Owner && is_last_owner(&client, &act.agent).await? {
                let doubt = format!(
                    "{member} is the last owner of the space: without an owner, only an administrator can give roles there"
                );
                if !context.console.goes_on(&doubt)? {
                    return Err(Failure::say(Exit::Failed, "nothing was changed"));
                }
            }
            (by, act.into(), format!("{member} now has the role {role}."))
        }
    };
    let answer = give(context, &client, by, act).await?;
    context.console.show_answer(&answer, words)
}

/// Whether an agent is the only owner of its space. The space `default` has no owner at first.
async fn is_last_owner(client: &Client, agent: &AgentId) -> Result<bool, Failure> {
    let is_owner = |one: &Agent| one.status != Standing::Removed && one.has_role(Role::Owner);
    if !is_owner(&client.agent(agent).await?.value) {
        return Ok(false);
    }
    let mut others = client.agents().await?.into_iter().filter(|one| one.agent_id != *agent && is_owner(one));
    Ok(!others.any(|one| one.agent_id.space() == agent.space()))
}

async fn show_created(
    context: &mut Context<'_>,
    client: &Client,
    name: &Name,
    rules: Option<RuleSet>,
) -> Result<(), Failure> {
    let mut created = json!({"space": name, "id": null});
    if context.wants_json() {
        // An administrator's key can create a space that only a token can read.
        match client.space_named(name).await {
            Ok(space) => created["id"] = json!(space.id),
            Err(error) => context.console.warn(format_args!("the space's id is unknown: {error}")),
        }
    }
    let rules = rules.map_or_else(String::new, |rules| format!("\n{}", super::init::describe_rules(rules)));
    context.console.show(&created, format_args!("Created the space {name}.{rules}"))
}

/// Lists the members of the client's space.
async fn members(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let list = agent::NamedAgents::read(client).await?;
    let mut table = TextTable::new(&["AGENT", "ROLE", "GROUPS", "TYPE", "STATUS", "NAME"]);
    for member in list.agents.items().filter(|member| member.status != Standing::Removed) {
        let groups: Vec<_> = member.groups.iter().map(Name::as_str).collect();
        table.row(&[
            &member.agent_id,
            &member.role.as_ref().map_or_else(|| "-".to_owned(), |role| role.to_string()),
            &groups.join(", "),
            &member.r#type,
            &member.status,
            &list.name_of(member),
        ]);
    }
    context.console.show(&list, table)
}

/// Reads a file with an id on each line.
fn listed(file: Option<&Path>) -> Result<Vec<AgentId>, Failure> {
    let Some(file) = file else {
        return Ok(Vec::new());
    };
    let text = text_file::read(file, LIST_BYTES_MAX)?;
    let lines = text.lines().map(str::trim).zip(1..);
    let ids = lines.filter(|(line, _)| !line.is_empty());
    ids.map(|(line, number)| {
        let place = format!("{}, line {number}", file.display());
        line.parse().map_err(Failure::context(place))
    })
    .collect()
}

async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let list = WholeList::read(client, &spaces::LIST.target().largest_pages()).await?;
    let mut table = TextTable::new(&["SPACE", ">MEMBERS", "READ BY", "ID"]);
    for space in list.items() {
        let readers = if space.public { "all" } else { "members" };
        let deletion = space
            .deletion
            .as_ref()
            .map(|order| format!("  to be deleted by {}: {}", order.erasure_id, erasures::state(order)));
        let id = format!("{}{}", space.id, deletion.unwrap_or_default());
        table.row(&[&space.space, &space.members, &readers, &id]);
    }
    context.console.show(&list, table)
}

async fn show(context: &mut Context<'_>, client: &Client, space: &Answer<Space>) -> Result<(), Failure> {
    context.console.line(render(space));
    let size = match client.read(&spaces::SIZE.of(&space.space)).await {
        Ok(size) => size.value.stored_bytes,
        Err(error) => {
            context.console.warn(format_args!("the stored bytes are unknown: {error}"));
            None
        }
    };
    if let Some(bytes) = size {
        context.console.line(format_args!("{:<16}{bytes} bytes before compression", "stored"));
    }
    let rule = ballot_retention(client, Some(&space.id)).await?;
    if let Some(rule) = &rule {
        context.console.line(render_retention(rule));
    }
    context.console.json_answer_with(&space.raw, &json!({"stored_bytes": size, "ballots": rule}))
}

/// The space `default` has no record and no limits, but it can have a rule of retention.
async fn show_default(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let rule = ballot_retention(client, None).await?;
    context.console.json(&json!({"space": DEFAULT_SPACE, "ballots": rule}))?;
    context.console.line("default, the space of all members who are in no other");
    if let Some(rule) = rule {
        context.console.line(render_retention(&rule));
    }
    Ok(())
}

fn render_retention(rule: &BallotRetention) -> String {
    let kept = match (rule.days, &rule.export) {
        (None, _) => "are kept for ever".to_owned(),
        (Some(days), None) => format!("are kept for {days} days, and until an export is recorded"),
        (Some(days), Some(export)) => {
            format!(
                "are kept for {days} days, and all after closing {} until a newer export is recorded",
                export.last_closing
            )
        }
    };
    format!("{:<16}{kept}; decisions without their ballots: {}", "ballots", rule.decisions_without_ballots)
}

/// Renders a space, with the use and the limit of each resource.
fn render(space: &Space) -> String {
    let mut text = format!("{} ({}), read by {}", space.space, space.id, if space.public { "all" } else { "members" },);
    let megabytes = u32::try_from(space.bytes / 1_000_000).unwrap_or(u32::MAX);
    for (name, used, most) in [
        ("members", Some(space.members), space.quota.members),
        ("megabytes", Some(megabytes), space.quota.megabytes),
        ("open proposals", space.open_proposals, space.quota.open_proposals),
        ("ballots today", space.ballots_today, space.quota.ballots_a_day),
    ] {
        let used = used.map_or_else(|| "?".to_owned(), |used| used.to_string());
        let most = most.map_or_else(|| "no limit".to_owned(), |most| format!("of {most}"));
        text.push_str(&format!("\n{name:<16}{used} ({most})"));
    }
    if let Some(order) = &space.deletion {
        text.push_str(&format!("\n{:<16}{}: {}", "deletion", order.erasure_id, erasures::state(order)));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_space_is_shown_with_its_usage_and_limits() {
        let space = r#"{"space": "board", "id": "9f2c01d4e8a7b365", "public": false, "members": 12,
            "bytes": 3900000, "open_proposals": 2, "ballots_today": 40,
            "created_at": "2027-01-01T00:00:00Z", "policies": {},
            "quota": {"members": 50, "open_proposals": null, "ballots_a_day": 100, "megabytes": 4}}"#;
        let expected = "\
board (9f2c01d4e8a7b365), read by members
members         12 (of 50)
megabytes       3 (of 4)
open proposals  2 (no limit)
ballots today   40 (of 100)";
        assert_eq!(render(&serde_json::from_str(space).unwrap()), expected);
    }
}
