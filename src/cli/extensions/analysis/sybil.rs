//! `aegis analysis newcomers` and `aegis analysis tipped`: help to investigate a Sybil attack.

use aegis_answers::sybil::{
    CountedOutcome, Influence, NAMED_AGENTS_MAX, NewcomerGroup, NewcomerGroups, NewcomerQuery, TippedDecision,
    TippedPage,
};
use aegis_answers::{PAGE_ITEMS_MAX, plain};
use aegis_client::{Client, home};
use aegis_explain::time::{local, parse_seconds};
use aegis_ledger::AgentId;
use clap::Args;

use super::rollbacks::{RollbackArgs, lacks_rollback};
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;

/// The most members of a group that are named in a terminal.
const NAMED: usize = 100;

#[derive(Debug, Args)]
pub(super) struct NewcomersArgs {
    /// Agents joined together if they were registered up to this long before or after one of them; by default 24h, and then any time
    #[arg(long, value_name = "DURATION", value_parser = parse_seconds)]
    within: Option<u64>,
    /// Leave out agents that answer like their group on a smaller share of the disputed decisions
    #[arg(long, value_name = "SHARE")]
    threshold: Option<String>,
    /// Leave out agents that answered fewer disputed decisions; by default 5
    #[arg(long, value_name = "N")]
    min_answers: Option<u32>,
    #[command(flatten)]
    rollbacks: RollbackArgs,
}

#[derive(Debug, Args)]
pub(super) struct TippedArgs {
    /// The agents, like bot1,bot2; at most 200
    #[arg(value_name = "IDS", required = true, value_delimiter = ',')]
    agents: Vec<AgentId>,
    #[command(flatten)]
    rollbacks: RollbackArgs,
}

pub(super) async fn newcomers(
    context: &mut Context<'_>,
    client: &Client,
    args: &NewcomersArgs,
    proposals: usize,
) -> Result<(), Failure> {
    let query = NewcomerQuery {
        proposals,
        within_s: args.within,
        threshold: args.threshold.as_deref(),
        min_answers: args.min_answers,
    };
    let mut found = client.newcomers(&query).await?.value;
    let groups = found.groups.iter_mut();
    let tipped = groups.flat_map(|group| &mut group.influence.tipped);
    args.rollbacks.propose(context, client, tipped.collect()).await?;
    context.console.show(&found, render_groups(&found))
}

/// Counts the newest `proposals` decisions again, or all of them.
pub(super) async fn tipped(
    context: &mut Context<'_>,
    client: &Client,
    args: &TippedArgs,
    proposals: Option<usize>,
) -> Result<(), Failure> {
    if args.agents.len() > NAMED_AGENTS_MAX {
        let found = args.agents.len();
        let error = format!("{found} agents are named, but at most {NAMED_AGENTS_MAX} are allowed");
        return Err(Failure::say(Exit::Usage, error));
    }
    let mut agents = Vec::new();
    for id in &args.agents {
        agents.push(home::agent(client, id).await?);
    }
    let mut found = read_tipped(client, &agents, proposals.unwrap_or(usize::MAX)).await?;
    let tipped = found.influence.tipped.iter_mut().collect();
    args.rollbacks.propose(context, client, tipped).await?;
    let mut parts = vec![render_influence(&found.influence, found.analysed)];
    parts.extend(next_step(found.influence.tipped.iter()));
    context.console.show(&found, parts.join("\n\n"))
}

/// Reads pages until `count` decisions are counted, and joins them.
async fn read_tipped(client: &Client, agents: &[AgentId], mut count: usize) -> Result<TippedPage, Failure> {
    let mut all = TippedPage::default();
    loop {
        let (cursor, limit) = (all.next_cursor.as_deref(), count.min(PAGE_ITEMS_MAX));
        let page = client.tipped(agents, cursor, limit).await?.value;
        count = count.saturating_sub(usize::try_from(page.analysed).unwrap_or(usize::MAX));
        all.analysed = all.analysed.saturating_add(page.analysed);
        all.influence.tipped.extend(page.influence.tipped);
        all.influence.secret.extend(page.influence.secret);
        all.next_cursor = page.next_cursor;
        if count == 0 || all.next_cursor.is_none() {
            return Ok(all);
        }
    }
}

fn render_groups(found: &NewcomerGroups) -> String {
    let analysed = found.analysed;
    let groups = found.groups.iter();
    let mut parts = Vec::from_iter(groups.map(|group| render_group(group, analysed)));
    parts.push(match parts.is_empty() {
        true if found.like_a_party > 0 => {
            format!("Nobody is accused. Decisions analysed: {analysed}.")
        }
        true => format!("No newcomers vote unusually alike. Decisions analysed: {analysed}."),
        false => "Voting alike is no proof of an attack, and nobody was excluded.".to_owned(),
    });
    if found.like_a_party > 0 {
        parts.push(format!(
            "{} newcomers vote alike, but their votes cannot tell them from a party, so they are not named.",
            found.like_a_party
        ));
    }
    if !found.complete {
        parts.push("There are too many voters to compare them all, so smaller groups may be missing.".to_owned());
    }
    let groups = found.groups.iter();
    parts.extend(next_step(groups.flat_map(|group| &group.influence.tipped)));
    parts.join("\n\n")
}

fn render_group(group: &NewcomerGroup, analysed: u64) -> String {
    let NewcomerGroup { agents, disputed, newcomers, others, others_alike, .. } = group;
    let [from, until] = [group.joined_from, group.joined_until].map(|it| local(it.timestamp()));
    let joined = if from == until { from } else { format!("{from} to {until}") };
    let mut named = Vec::from_iter(agents.iter().take(NAMED).map(AgentId::as_str)).join(",");
    if agents.len() > NAMED {
        named.push_str(" and more, which `-o json` lists");
    }
    let count = agents.len();
    format!(
        "{count} newcomers voted alike on {disputed} disputed decisions.\n  \
         agents    {named}\n  \
         joined    {joined}\n  \
         compared  {count} of the {newcomers} voters who joined then vote like this, and {others_alike} of the \
         {others} others\n\n{}",
        render_influence(&group.influence, analysed)
    )
}

fn render_influence(influence: &Influence, analysed: u64) -> String {
    let count = influence.tipped.len();
    let mut text = format!("They tipped {count} of {analysed} decisions.");
    if count > 0 {
        let mut table = TextTable::new(&["DECISION", "RESULT", "WITHOUT THEM", "ROLLBACK", "TITLE"]);
        for decision in &influence.tipped {
            let rollback = match (decision.rollback_id, decision.can_roll_back) {
                (Some(id), _) => format!("proposed as {id}"),
                (None, true) => "possible".to_owned(),
                (None, false) => "-".to_owned(),
            };
            let (with, without) = (result(&decision.with), result(&decision.without));
            let id = &decision.proposal_id;
            table.row(&[id, &with, &without, &rollback, &decision.title]);
        }
        text = format!("{text}\n{table}");
    }
    if !influence.secret.is_empty() {
        let ids = Vec::from_iter(influence.secret.iter().map(ToString::to_string)).join(", ");
        text = format!("{text}\nNobody can tell whether they tipped these secret votes: {ids}");
    }
    text
}

fn result(counted: &CountedOutcome) -> String {
    let chosen = Vec::from_iter(counted.chosen.iter().map(|id| id.as_str()));
    if chosen.is_empty() { plain(&counted.outcome.to_string()) } else { chosen.join(",") }
}

fn next_step<'d>(decisions: impl Iterator<Item = &'d TippedDecision> + Clone) -> Option<String> {
    if decisions.clone().any(lacks_rollback) {
        return Some("To propose the possible rollbacks, add --propose-rollbacks.".to_owned());
    }
    let rollback = decisions.filter_map(|it| it.rollback_id).next()?;
    Some(format!(
        "Remove these agents before voting opens on a rollback, or they can vote on it. Then open it, for example with \
         `aegis proposal open {rollback}`."
    ))
}
