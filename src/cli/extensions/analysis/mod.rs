//! `aegis analysis`: shows statistics about the voters, as tables and pictures.

mod heat;
mod outcomes;
mod rollbacks;
mod sample;
mod sybil;

use std::collections::BTreeMap;
use std::fmt::Display;

use aegis_answers::analysis::{
    self, ComparedVoters, LatenessFigures, OfAgent, TurnoutFigures, VoterClusters, VoterSample,
};
use aegis_client::{Client, NodeAnswer};
use aegis_ledger::{AgentId, Ppb};
use clap::{Args, Subcommand};

use crate::connection::context::Context;
use crate::connection::whole_list::WholeList;
use crate::extensions::analyser;
use crate::terminal::console::{bar, plain};
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

/// The number of decisions that most analyses cover unless the user says otherwise.
const PROPOSALS_DEFAULT: usize = 100;
const BAR_CHARS: usize = 20;
/// The most members of a group that are named.
const NAMED: usize = 6;
/// The most agents of a sample that are used for a picture.
const PICTURED: u32 = 240;

#[derive(Debug, Args)]
pub(crate) struct AnalysisArgs {
    #[command(subcommand)]
    what: AnalysisCommand,
    /// How many of the newest decisions to analyse: by default 100, and at most 1000. `outcomes` covers up to 10000
    /// proposals, and `tipped` all
    #[arg(long, global = true, value_name = "N")]
    proposals: Option<usize>,
}

#[derive(Debug, Subcommand)]
enum AnalysisCommand {
    #[command(flatten)]
    Voters(VoterAnalysis),
    /// Show how many decisions of a space worked, and which reports are overdue
    Outcomes(outcomes::OutcomesArgs),
    /// List agents that joined together and vote alike, and the decisions that they tipped
    Newcomers(sybil::NewcomersArgs),
    /// List the decisions that would have been different without some agents, and propose rollbacks
    Tipped(sybil::TippedArgs),
    /// Let a language model report suspicious reasons of voters
    Reasons(Box<analyser::AnalyserArgs>),
}

#[derive(Debug, Subcommand)]
enum VoterAnalysis {
    /// Summarise all findings in a few lines
    Summary(ComparisonArgs),
    /// Show how often each agent votes
    Participation,
    /// Draw a picture of which agents vote alike
    Agreement(ComparisonArgs),
    /// List blocs: agents that nearly always vote alike
    Blocs {
        #[command(flatten)]
        compared: ComparisonArgs,
        /// The share of votes on which the members of a bloc agree, like 0.9 or 2/3
        #[arg(long, value_name = "SHARE", default_value = "0.9")]
        threshold: String,
    },
    /// Divide the voters into groups that vote alike, and draw a picture of their agreement
    Clusters {
        #[command(flatten)]
        compared: ComparisonArgs,
        /// The number of groups
        #[arg(long, value_name = "N", default_value_t = 2)]
        groups: usize,
    },
    /// Show how early or late each agent votes
    Timeliness,
    /// Show how often the voters are divided
    Conflicts,
    /// Show votes that ended without a decision, and which agents disagreed
    Deadlocks(ComparisonArgs),
    /// Show totals and reputations
    Health,
}

/// The agents that are compared with each other.
#[derive(Clone, Copy, Debug, Args)]
struct ComparisonArgs {
    /// Leave out agents that voted less often than this: they may agree by chance
    #[arg(long, value_name = "N", default_value_t = 12)]
    min_answers: u32,
    /// How many agents to compare at most, up to 1000. If there are more, a random sample is compared
    #[arg(long, value_name = "N")]
    voters: Option<u32>,
    /// A number that selects the random sample; another number selects another sample
    #[arg(long, value_name = "N")]
    seed: Option<u32>,
}

impl ComparisonArgs {
    const fn over(self, proposals: usize) -> ComparedVoters {
        ComparedVoters { proposals, min_answers: self.min_answers, voters: self.voters, seed: self.seed }
    }
}

/// Draws the agreement of all agents, with the members of each group next to each other.
pub(crate) async fn picture(
    client: &Client,
    mut compared: ComparedVoters,
    groups: &VoterClusters,
) -> Result<String, Failure> {
    if groups.sample.is_some() {
        // A smaller sample with the same seed is a part of the larger one.
        compared.voters = Some(compared.voters.unwrap_or(PICTURED).min(PICTURED));
    }
    let (mut rows, mut cursor) = (Vec::<Vec<Ppb>>::new(), None);
    let agents = loop {
        let page = client.agreement(compared, cursor.as_deref()).await?.value;
        let shares = page.rows.iter().map(|row| row.figures.agreement.iter());
        rows.extend(shares.map(|row| row.map(|share| share.0).collect()));
        cursor = page.next_cursor;
        if cursor.is_none() {
            break page.agents;
        }
    };
    if agents.is_empty() {
        return Ok("No agent has voted often enough to be compared; see --min-answers.".to_owned());
    }
    let places: BTreeMap<&AgentId, usize> = agents.iter().zip(0..).collect();
    let order = groups.clusters.iter().flatten().chain(&groups.left_out);
    let order: Vec<usize> = order.filter_map(|agent| places.get(agent).copied()).collect();
    Ok(heat::draw(&rows, &order))
}

pub(crate) async fn run(context: &mut Context<'_>, args: &AnalysisArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let count = args.proposals.unwrap_or(PROPOSALS_DEFAULT);
    if !matches!(
        args.what,
        AnalysisCommand::Outcomes(_) | AnalysisCommand::Reasons(_) | AnalysisCommand::Voters(VoterAnalysis::Health)
    ) {
        note_deleted_ballots(context, &client).await?;
    }
    match &args.what {
        AnalysisCommand::Voters(what) => show(context, &client, what, count).await,
        AnalysisCommand::Outcomes(it) => outcomes::run(context, &client, it, args.proposals).await,
        AnalysisCommand::Newcomers(it) => sybil::newcomers(context, &client, it, count).await,
        AnalysisCommand::Reasons(it) => analyser::run(context, it).await,
        AnalysisCommand::Tipped(it) => sybil::tipped(context, &client, it, args.proposals).await,
    }
}

async fn note_deleted_ballots(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let rules = client.retention_rules().await?.value.ballots;
    match rules.iter().map(|rule| rule.decisions_without_ballots).sum::<u64>() {
        0 => Ok(()),
        count => {
            context.console.note(format_args!("decisions whose ballots were deleted are left out; there are {count}"));
            Ok(())
        }
    }
}

async fn show(context: &mut Context<'_>, client: &Client, what: &VoterAnalysis, count: usize) -> Result<(), Failure> {
    let figures = |answer: NodeAnswer| Ok::<_, Failure>((lines("", &answer.read()?).join("\n"), answer));
    let (text, answer) = match what {
        VoterAnalysis::Participation => {
            let list = WholeList::read(client, &analysis::PARTICIPATION.target().with("proposals", count)).await?;
            return context.console.show(&list, participation(list.items().collect()));
        }
        VoterAnalysis::Timeliness => {
            let list = WholeList::read(client, &analysis::TIMELINESS.target().with("proposals", count)).await?;
            return context.console.show(&list, timeliness(list.items()));
        }
        VoterAnalysis::Agreement(compared) if context.wants_json() => {
            return context
                .console
                .json(&WholeList::read(client, &compared.over(count).target(analysis::AGREEMENT)).await?);
        }
        VoterAnalysis::Agreement(compared) => {
            let found = client.voter_clusters(compared.over(count), 2).await?;
            let picture = picture(client, compared.over(count), &found).await?;
            (with_sample(picture, found.sample, sample::describe), found.raw)
        }
        VoterAnalysis::Summary(compared) => {
            let summary = client.analysis_summary(compared.over(count)).await?;
            (summary.value.text, summary.raw)
        }
        VoterAnalysis::Blocs { compared, threshold } => {
            let found = client.blocs(compared.over(count), threshold).await?;
            (with_sample(groups(&found.blocs), found.sample, sample::of_blocs), found.raw)
        }
        VoterAnalysis::Clusters { compared, groups: number } => {
            let found = client.voter_clusters(compared.over(count), *number).await?;
            let picture = if context.wants_json() {
                String::new()
            } else {
                picture(client, compared.over(count), &found).await?
            };
            (
                with_sample(format!("{}\n\n{picture}", groups(&found.clusters)), found.sample, sample::of_groups),
                found.raw,
            )
        }
        VoterAnalysis::Conflicts => figures(client.conflicts(count).await?.raw)?,
        VoterAnalysis::Deadlocks(compared) => figures(client.deadlocks(compared.over(count)).await?.raw)?,
        VoterAnalysis::Health => figures(client.network_health().await?.raw)?,
    };
    context.console.show_answer(&answer, text)
}

/// Appends a note about the sample, if only a sample was compared.
fn with_sample(found: impl Display, sample: Option<VoterSample>, words: impl FnOnce(VoterSample) -> String) -> String {
    match sample {
        Some(sample) => format!("{found}\n\n{}", words(sample)),
        None => found.to_string(),
    }
}

fn participation(mut agents: Vec<&OfAgent<TurnoutFigures>>) -> TextTable {
    agents.sort_by_key(|agent| std::cmp::Reverse(agent.figures.answered));
    let mut table = TextTable::new(&["AGENT", "VOTED", ">BALLOTS", ">OF"]);
    for OfAgent { agent_id, figures } in agents {
        let voted = bar(figures.answered, figures.asked, BAR_CHARS);
        table.row(&[agent_id, &voted, &figures.answered, &figures.asked]);
    }
    table
}

fn timeliness<'a>(agents: impl Iterator<Item = &'a OfAgent<LatenessFigures>>) -> TextTable {
    let mut table = TextTable::new(&["AGENT", "OF THE VOTING PERIOD", ">MEDIAN", ">BALLOTS"]);
    for OfAgent { agent_id, figures } in agents {
        let Ppb(median) = figures.median.0;
        let passed = bar(median, Ppb::ONE.0, BAR_CHARS);
        table.row(&[agent_id, &passed, &figures.median, &figures.answers]);
    }
    table
}

fn groups(groups: &[Vec<AgentId>]) -> TextTable {
    let mut table = TextTable::new(&[">GROUP", ">AGENTS", "MEMBERS"]);
    for (number, group) in (1..).zip(groups) {
        let named: Vec<&str> = group.iter().take(NAMED).map(AgentId::as_str).collect();
        let more = if group.len() > NAMED { ", ..." } else { "" };
        let members = format!("{}{more}", named.join(", "));
        table.row(&[&number, &group.len(), &members]);
    }
    table
}

/// Formats figures, one on each line.
fn lines(under: &str, figures: &serde_json::Map<String, serde_json::Value>) -> Vec<String> {
    let mut found = Vec::new();
    for (name, value) in figures {
        let name = format!("{under}{}", name.replace('_', " "));
        match value {
            serde_json::Value::Object(inner) => found.extend(lines(&format!("{name}, "), inner)),
            serde_json::Value::Array(items) => {
                let items = items.iter().map(|item| plain(&item.to_string()));
                found.extend(items.map(|item| format!("{name:<24}{item}")));
            }
            other => found.push(format!("{name:<24}{}", plain(&other.to_string()))),
        }
    }
    found
}
