//! `aegis panel`: agents that answer questions together, and earn their voting power by being right.

mod answers;
mod dawid_skene;
mod measure;
mod planted;

use aegis_answers::agents::Agent;
use aegis_ledger::{Ppb, Role};
use clap::Subcommand;
use serde_json::json;

use crate::connection::context::Context;
use crate::operator::agent::NamedAgents;
use crate::terminal::failure::Failure;
use crate::terminal::runtime::block_on;
use crate::terminal::table::TextTable;

#[derive(Debug, Subcommand)]
pub(crate) enum PanelCommand {
    /// Show how often each agent was right, and the voting power that it has earned
    Show,
    /// Compare the rules on a table of answers whose truth is known, without a cluster
    Measure(measure::MeasureArgs),
}

impl PanelCommand {
    pub(crate) fn run(self, context: &mut Context<'_>) -> Result<(), Failure> {
        match self {
            Self::Show => block_on(show(context)),
            Self::Measure(args) => measure::run(context, &args),
        }
    }
}

async fn show(context: &mut Context<'_>) -> Result<(), Failure> {
    let votes = |agent: &Agent| {
        agent.status.known().is_some_and(|it| it.may_vote()) && agent.weight > 0 && !agent.has_role(Role::Reader)
    };
    let mut table = TextTable::new(&["AGENT", ">RIGHT", ">WRONG", ">POWER", "NAME"]);
    let mut agents = Vec::new();
    let all = NamedAgents::read(&context.client()?).await?;
    for agent in all.agents.items().filter(|agent| votes(agent)) {
        let (record, name) = (agent.record.unwrap_or_default(), all.name_of(agent));
        let Ppb(power) = record.power.0;
        let rounded = Ppb((power + 500_000) / 1_000_000 * 1_000_000);
        table.row(&[&agent.agent_id, &record.right, &record.wrong, &rounded, &name]);
        agents.push(json!({"agent_id": agent.agent_id, "name": agent.name, "record": record}));
    }
    context.console.show(&json!({"agents": agents}), table)
}
