//! `aegis cluster correct-time`: corrects ledger time after wrong clocks were corrected.

use std::time::Duration;

use aegis_answers::Time;
use aegis_answers::proposals::{Proposal, ProposalQuery};
use aegis_answers::results::Decision;
use aegis_client::Client;
use aegis_explain::time::local;
use aegis_ledger::acts::CorrectTime;
use aegis_ledger::{Act, LedgerTime, Status};
use clap::Args;
use jiff::Timestamp;
use serde_json::{Value, json};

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
}

pub(crate) async fn run(context: &mut Context<'_>, client: &Client, args: &CorrectTimeArgs) -> Result<(), Failure> {
    let ledger_time = ledger_time(client).await?;
    let ahead_ms = ledger_time.since_ms(acts::now()?);
    let ahead = Duration::from_millis(ahead_ms);
    if ahead <= AHEAD_MAX {
        context.console.json(&as_json(&[], &[]))?;
        context
            .console
            .line(format_args!("ledger time is {}, which is not ahead of this machine's clock", ledger_time.rfc3339()));
        return Ok(());
    }
    let question = format!(
        "Ledger time is {}, {} s ahead of this machine's clock. Correct it? Voting rounds that \
         opened while clocks were ahead start again.",
        ledger_time.rfc3339(),
        ahead.as_secs()
    );
    if !context.console.confirm(&question)? {
        return Err(Failure::not_confirmed("--yes"));
    }
    let corrected_at = Timestamp::now();
    let restarted = opened_after(client, corrected_at).await?;
    let act = Act::from(CorrectTime { ledger_time });
    let answer = acts::give(context, client, &args.by, act).await;
    let answer = answer.map_err(|failure| {
        failure.advise("if ledger time still advances, the clock of a node is still ahead: correct that clock first")
    })?;
    let closed = closed_since(client, corrected_at, answer.index).await?;
    if context.wants_json() {
        return context.console.json(&as_json(&closed, &restarted));
    }
    let now = self::ledger_time(client).await?;
    context.console.line(format_args!("ledger time is {}", now.rfc3339()));
    if !restarted.is_empty() {
        context.console.line(
            "\nThese votes opened while clocks were ahead. Voting on them starts again, so ask people to vote again:",
        );
        for vote in &restarted {
            let (id, title) = (vote.proposal_id, plain(&vote.title));
            context.console.line(format_args!("  {id}  {title}"));
        }
    }
    if closed.is_empty() {
        return Ok(());
    }
    let mut table = TextTable::new(&["PROPOSAL", "OUTCOME", ">VOTES", "CLOSED AT (WRONG CLOCK)", "TITLE"]);
    for decision in closed {
        let closed_at = local(decision.closed_at.timestamp());
        table.row(&[&decision.proposal_id, &decision.outcome, &decision.votes.total, &closed_at, &decision.title]);
    }
    context.console.line(format_args!(
        "\nThese votes closed while clocks were ahead, some perhaps before everybody had voted. Their results \
         still hold: appeal against them (`aegis proposal appeal create`), or propose the same again.\n{table}"
    ));
    Ok(())
}

fn as_json(closed: &[Decision], restarted: &[Proposal]) -> Value {
    let closed = closed.iter().map(|decision| {
        json!({
            "proposal_id": decision.proposal_id, "title": decision.title, "outcome": decision.outcome,
            "closed_at": decision.closed_at.timestamp(), "votes": decision.votes,
        })
    });
    let restarted = restarted.iter().map(|vote| json!({"proposal_id": vote.proposal_id, "title": vote.title}));
    json!({"closed_early": Value::from_iter(closed), "started_again": Value::from_iter(restarted)})
}

/// Returns the open votes that opened after `moment` in ledger time.
async fn opened_after(client: &Client, moment: Timestamp) -> Result<Vec<Proposal>, Failure> {
    let mut open = client.all_proposals(&ProposalQuery::of_status(Status::Voting)).await?;
    open.retain(|vote| vote.state.voting_opened_at.map(Time::timestamp) > Some(moment));
    Ok(open)
}

/// Returns the decisions that were closed after `moment` in ledger time, newest first. Those from the log index of the
/// `correction` on have the right time.
async fn closed_since(client: &Client, moment: Timestamp, correction: Option<u64>) -> Result<Vec<Decision>, Failure> {
    let (mut found, mut cursor) = (Vec::new(), None);
    loop {
        let page = client.decisions(PAGE, cursor.as_deref()).await?.value;
        let is_earlier = |decision: &Decision| correction.is_none_or(|index| decision.index < index);
        for decision in page.decisions.into_iter().filter(is_earlier) {
            if decision.closed_at.timestamp() <= moment {
                return Ok(found);
            }
            found.push(decision);
        }
        cursor = page.next_cursor;
        if cursor.is_none() {
            return Ok(found);
        }
    }
}

async fn ledger_time(client: &Client) -> Result<LedgerTime, Failure> {
    let status = client.linearizable_status().await?;
    Ok(status.ledger_time.ok_or_else(|| Failure::say(Exit::Failed, "the node does not report ledger time"))?.0)
}
