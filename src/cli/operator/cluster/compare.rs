//! `aegis cluster compare`: checks that all nodes have the same tables.

use std::time::Duration;

use aegis_answers::cluster::{ComparedNode, ComparisonState, TablesComparison};
use aegis_client::Client;
use aegis_explain::{named_nodes, tables_differ};

use crate::connection::comparison::compare;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;

pub(crate) async fn run(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let comparison = compare(client, Duration::from_secs(context.global.timeout)).await?;
    let mut table = TextTable::new(&["NODE", "DIGEST OF THE TABLES"]);
    for node in &comparison.nodes {
        table.row(&[&node.id, &describe(node)]);
    }
    context.console.show(&comparison, table.to_string().trim_end())?;
    check(&comparison)?;
    context.console.line(format_args!("All nodes have the same tables after log entry {}.", comparison.index));
    Ok(())
}

fn describe(node: &ComparedNode) -> String {
    match (node.digest, node.state) {
        (Some(digest), _) => digest.to_string(),
        (None, ComparisonState::Silent) => "(does not answer)".to_owned(),
        (None, ComparisonState::Skipped) => "(has skipped this comparison)".to_owned(),
        (None, _) => "(is behind)".to_owned(),
    }
}

fn check(comparison: &TablesComparison) -> Result<(), Failure> {
    if let Some(alarm) = tables_differ(comparison) {
        let failure = Failure::say(Exit::Negative, alarm.problem());
        return Err(failure.advise(alarm.remedy.unwrap_or_default()));
    }
    let missing: Vec<_> = comparison.nodes.iter().filter(|node| node.digest.is_none()).map(|node| node.id).collect();
    if missing.is_empty() {
        return Ok(());
    }
    let problem = format!("{} could not be compared", named_nodes(&missing));
    Err(Failure::say(Exit::Unreachable, problem).advise("run `aegis doctor`, then compare again"))
}
