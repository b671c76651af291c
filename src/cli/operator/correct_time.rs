//! `aegis cluster correct-time`: corrects ledger time after wrong clocks were corrected.

use std::time::Duration;

use aegis_answers::{ClusterStatus, VoteCounts};
use aegis_client::{Client, FetchedPage, segment};
use aegis_explain::time::local;
use aegis_ledger::acts::CorrectTime;
use aegis_ledger::{Act, LedgerTime};
use clap::Args;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::voter::acts;

/// Ledger time needs no correction if it is ahead of this machine's clock by no more than this.
const AHEAD_MAX: Duration = Duration::from_secs(5);

/// The number of decisions in each page of the list.
const PAGE: usize = 100;

#[derive(Debug, Args)]
pub(crate) struct CorrectTimeArgs {
    #[command(flatten)]
    by: OrderSigner,
    /// Do not ask for confirmation
    #[arg(short, long)]
    yes: bool,
}

pub(crate) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    args: &CorrectTimeArgs,
) -> Result<(), Failure> {
    let ledger_time = ledger_time(client).await?;
    let ahead_ms = ledger_time.since_ms(acts::now()?);
    let ahead = Duration::from_millis(ahead_ms);
    if ahead <= AHEAD_MAX {
        return context.console.line(format_args!(
            "ledger time is {}, which is not ahead of this machine's clock",
            ledger_time.rfc3339()
        ));
    }
    let question = format!(
        "Ledger time is {}, {} s ahead of this machine's clock. Correct it? Voting rounds that \
         opened while clocks were ahead start again.",
        ledger_time.rfc3339(),
        ahead.as_secs()
    );
    if !args.yes && !context.console.confirm(&question)? {
        return Err(Failure::not_confirmed("--yes"));
    }
    let corrected_at = Timestamp::now();
    let restarted = opened_after(client, corrected_at).await?;
    let act = Act::from(CorrectTime { ledger_time });
    let answer = acts::give(context, client, &args.by, act).await;
    let answer = answer.map_err(|failure| {
        failure.advise("if ledger time still advances, the clock of a node is still ahead: correct that clock first")
    })?;
    let closed = closed_since(client, corrected_at).await?;
    if context.wants_json() {
        let mut shown: Map<String, Value> = answer.read()?;
        shown.insert("closed_early".to_owned(), json!(closed));
        shown.insert("started_again".to_owned(), json!(restarted));
        return context.console.json(&shown);
    }
    let now = self::ledger_time(client).await?;
    context
        .console
        .line(format_args!("ledger time is {}", now.rfc3339()))?;
    if !restarted.is_empty() {
        context.console.line(
            "\nThese votes opened while clocks were ahead. Voting on them starts again, so ask people to vote again:",
        )?;
        for vote in &restarted {
            let (id, title) = (plain(&vote.proposal_id), plain(&vote.title));
            context.console.line(format_args!("  {id}  {title}"))?;
        }
    }
    if closed.is_empty() {
        return Ok(());
    }
    let mut table = TextTable::new(&[
        "PROPOSAL",
        "OUTCOME",
        ">VOTES",
        "CLOSED AT (WRONG CLOCK)",
        "TITLE",
    ]);
    for decision in closed {
        let closed_at = local(decision.closed_at);
        table.row(&[
            &decision.proposal_id,
            &decision.outcome,
            &decision.votes.total,
            &closed_at,
            &decision.title,
        ]);
    }
    context.console.line(format_args!(
        "\nThese votes closed while clocks were ahead, some perhaps before everybody had voted. Their results \
         still hold: appeal against them (`aegis act appeal`), or propose the same again.\n{table}"
    ))
}

/// An open vote that a correction starts again.
#[derive(Deserialize, Serialize)]
struct RestartedVote {
    proposal_id: String,
    title: String,
    #[serde(skip_serializing)]
    voting_opened_at: Option<Timestamp>,
}

/// Returns the open votes that opened after `moment` in ledger time.
async fn opened_after(client: &Client, moment: Timestamp) -> Result<Vec<RestartedVote>, Failure> {
    let open = client.all::<RestartedVote>("/proposals?status=voting&limit=1000", "proposals");
    let mut open = open.await?;
    open.retain(|vote| vote.voting_opened_at.is_some_and(|opened| opened > moment));
    Ok(open)
}

/// The fields of a decision that are shown.
#[derive(Deserialize, Serialize)]
struct ClosedProposal {
    proposal_id: String,
    title: String,
    outcome: String,
    closed_at: Timestamp,
    votes: VoteCounts,
}

/// Returns the decisions that were closed after `moment` in ledger time, newest first.
async fn closed_since(client: &Client, moment: Timestamp) -> Result<Vec<ClosedProposal>, Failure> {
    let path = format!("/decisions?limit={PAGE}");
    let (mut found, mut next) = (Vec::new(), path.clone());
    loop {
        let part: FetchedPage<ClosedProposal> = client.get(&next).await?.part("decisions")?;
        let before = found.len() + part.items.len();
        let later = part.items.into_iter();
        found.extend(later.take_while(|decision| decision.closed_at > moment));
        match part.next_cursor {
            Some(cursor) if found.len() == before => {
                next = format!("{path}&cursor={}", segment(&cursor));
            }
            _ => return Ok(found),
        }
    }
}

async fn ledger_time(client: &Client) -> Result<LedgerTime, Failure> {
    let status: ClusterStatus = client
        .get("/status?consistency=linearizable")
        .await?
        .read()?;
    let time = status.ledger_time.ok_or_else(|| {
        Failure::say(
            Exit::NotFound,
            "the node runs an older version, which does not report ledger time",
        )
    })?;
    acts::ledger_time(time)
}
