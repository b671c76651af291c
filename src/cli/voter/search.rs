//! `aegis search`: finds words in titles, texts, reasons and agents.

use aegis_answers::PAGE_ITEMS_MAX;
use aegis_answers::proposals::ProposalQuery;
use aegis_answers::search::{FoundAgent, SearchHit, SearchPassage, SearchQuery};
use aegis_client::home;
use aegis_explain::time::local;
use aegis_ledger::AgentId;
use clap::Args;
use jiff::Timestamp;
use serde::Serialize;
use serde_json::value::RawValue;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

#[derive(Debug, Args)]
#[command(after_help = "\
A text matches if it contains all words. A word also matches the beginning of a longer word; upper and lower case and \
accents do not matter. Put a phrase in double quotes: aegis search '\"park bench\"'.")]
pub(crate) struct SearchArgs {
    /// The words to search for
    #[arg(required = true)]
    words: Vec<String>,
    /// Search only these: titles, texts, reasons, agents
    #[arg(long = "in", value_name = "KINDS", value_delimiter = ',',
          value_parser = ["titles", "texts", "reasons", "agents"])]
    kinds: Vec<String>,
    /// Only proposals with this status, like voting or active
    #[arg(long)]
    status: Option<String>,
    /// Only proposals whose voting ended with this outcome, like approved
    #[arg(long)]
    outcome: Option<String>,
    /// Only proposals of this category
    #[arg(long)]
    category: Option<String>,
    /// Only proposals by this agent, or by `administrator`
    #[arg(long, value_name = "ID")]
    author: Option<String>,
    /// Only reasons that this agent has given
    #[arg(long, value_name = "ID")]
    voter: Option<AgentId>,
    /// Only proposals that were submitted at this time or later, like 2027-01-31T00:00:00Z
    #[arg(long, value_name = "TIME")]
    since: Option<Timestamp>,
    /// Only proposals that were submitted before this time
    #[arg(long, value_name = "TIME")]
    until: Option<Timestamp>,
    /// The most results to show
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..))]
    limit: u32,
    /// Continue an earlier search, from its `next_cursor`
    #[arg(long)]
    cursor: Option<String>,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &SearchArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let voter = home::agent_if_any(&client, args.voter.as_ref()).await?;
    let author = home::author(&client, args.author.as_deref()).await?;
    let (words, kinds) = (args.words.join(" "), args.kinds.join(","));
    let query = SearchQuery {
        words: &words,
        kinds: Some(kinds.as_str()).filter(|kinds| !kinds.is_empty()),
        proposals: ProposalQuery { status: args.status.as_deref(), author: author.as_deref(), r#type: None },
        category: args.category.as_deref(),
        voter: voter.as_ref(),
        since: args.since,
        until: args.until,
    };
    let limit = usize::try_from(args.limit).unwrap_or(usize::MAX);
    let target = query.target().with_some("outcome", args.outcome.as_deref());
    let (mut hits, mut found) = (Vec::new(), FoundTexts { next_cursor: args.cursor.clone(), ..FoundTexts::default() });
    loop {
        let target = target.clone().with("limit", (limit - hits.len()).min(PAGE_ITEMS_MAX));
        let page = client.read(&target.with_some("cursor", found.next_cursor)).await?;
        found.hits.extend(page.raw_items()?);
        hits.extend(page.value.hits);
        found.agents.extend(page.value.agents);
        found.agents_truncated |= page.value.agents_truncated;
        found.next_cursor = page.value.next_cursor;
        if found.next_cursor.is_none() || hits.len() >= limit {
            break;
        }
    }
    context.console.show(&found, render(&found.agents, &hits))?;
    if found.agents_truncated {
        context.console.note("more agents may match; `aegis agent list` lists all");
    }
    if let Some(cursor) = &found.next_cursor {
        context.console.note(format_args!("there may be more results; list them with --cursor {}", plain(cursor)));
    }
    Ok(())
}

/// Several pages of results, in the form of one.
#[derive(Default, Serialize)]
struct FoundTexts {
    agents: Vec<FoundAgent>,
    agents_truncated: bool,
    hits: Vec<Box<RawValue>>,
    next_cursor: Option<String>,
}

fn render(agents: &[FoundAgent], hits: &[SearchHit]) -> String {
    let mut lines: Vec<String> =
        agents.iter().map(|agent| format!("{}  {}", agent.agent_id, plain(&agent.name))).collect();
    let mut last = None;
    for hit in hits {
        if last != Some(&hit.proposal_id) {
            lines.push(format!(
                "{}  {}  ({}, {})",
                hit.proposal_id,
                plain(&hit.title),
                plain(&hit.status.to_string()),
                local(hit.created_at.timestamp())
            ));
            last = Some(&hit.proposal_id);
        }
        let SearchPassage { before, found, after } = &hit.passage;
        let passage = format!("{before}{found}{after}");
        if passage == hit.title {
            continue;
        }
        lines.push(match &hit.agent_id {
            Some(agent) => format!("    {agent}: {}", plain(&passage)),
            None => format!("    {}", plain(&passage)),
        });
    }
    if lines.is_empty() {
        lines.push("nothing was found".to_owned());
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_are_grouped_by_proposal() {
        let hit = |agent: &str, found: &str| {
            let text = format!(
                r#"{{"proposal_id":"prop_1","title":"Benches","status":"approved","created_at":"2027-01-31T00:00:00Z","found_in":"text","agent_id":{agent},"passage":{{"before":"","found":"{found}","after":""}}}}"#
            );
            serde_json::from_str::<SearchHit>(&text).unwrap()
        };
        let hits = [hit("null", "Benches"), hit(r#""ann""#, "a bench")];
        let text = render(&[], &hits);
        let lines: Vec<_> = text.lines().collect();
        assert!(lines[0].starts_with("prop_1  Benches  (approved, "), "{text}");
        assert_eq!(lines[1..], ["    ann: a bench"]);
        assert_eq!(render(&[], &[]), "nothing was found");
    }
}
