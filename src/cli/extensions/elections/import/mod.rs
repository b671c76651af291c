//! `aegis election import`: repeats an election from a file as a proposal with ballots.
//!
//! Each voter in the file is registered as a guest agent, and all others belong to the first one, so that naming the
//! first one makes all of them electors. Guests cannot vote on other proposals. The quorum is the number of all
//! ballots, so that no incomplete import produces a result. An import that fails also cancels its proposal.

mod booth;

use std::path::PathBuf;

use aegis_answers::results::ProposalResults;
use aegis_client::temporary::STILL_REGISTERED;
use aegis_client::{Client, Registrar};
use aegis_elections::Election;
use aegis_explain::OptionCount;
use aegis_explain::time::parse_seconds;
use aegis_ledger::{DEFAULT_SPACE, Method};
use clap::{Args, ValueEnum};
use serde_json::json;

use crate::connection::context::Context;
use crate::connection::orders::REGISTRAR_KEY;
use crate::extensions::elections::count::{self, COUNT_IT, CountRuleArgs, ElectionFileArgs};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::voter::sheet;
use booth::Booth;

#[derive(Debug, Args)]
pub(crate) struct ImportArgs {
    /// The election file
    file: PathBuf,
    /// How to count the rankings
    #[arg(long, value_enum, default_value_t = RankedMethod::Condorcet)]
    method: RankedMethod,
    /// The number of winners; by default the number that the file states, or 1
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    seats: Option<u32>,
    /// The registrar's private key, which registers the voters
    #[arg(long, value_name = "FILE", env = REGISTRAR_KEY, required_unless_present = "dry_run")]
    registrar_key: Option<PathBuf>,
    /// Import without this candidate, so that later choices move up; can be repeated
    #[arg(long, value_name = "NAME")]
    withdraw: Vec<String>,
    /// Only show how the file is read, and its result
    #[arg(long)]
    dry_run: bool,
    /// The time limit of the import, like 90m or 12h; if it takes longer, nothing is decided
    #[arg(long, value_name = "DURATION", default_value = "1h", value_parser = parse_seconds)]
    period: u64,
    #[command(flatten)]
    reading: ElectionFileArgs,
}

/// The methods that count rankings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum RankedMethod {
    /// Instant run-off; a ballot counts up to the first rank that several candidates share
    #[value(alias = "ranked_choice")]
    RankedChoice,
    /// Schulze method
    Condorcet,
}

impl From<RankedMethod> for Method {
    fn from(method: RankedMethod) -> Self {
        match method {
            RankedMethod::RankedChoice => Self::RankedChoice,
            RankedMethod::Condorcet => Self::Condorcet,
        }
    }
}

pub(crate) async fn run(context: &mut Context<'_>, args: &ImportArgs) -> Result<(), Failure> {
    let rules = CountRuleArgs::for_import(args.method.into(), args.seats, &args.withdraw);
    let mut election = args.reading.read(context, &args.file, &rules)?;
    let counted = rules.count(&mut election)?;
    let Some(key) = args.registrar_key.as_ref().filter(|_| !args.dry_run) else {
        return count::show(context, &election, &counted);
    };
    let (voters, seats) = (election.voters(), counted.settings.seats);
    // The reading of a table is printed already.
    let reading = election.reading_in_words().into_iter().filter(|_| election.reading.table.is_none());
    for line in reading.chain(counted.remarks(&election)) {
        context.console.note(plain(&line));
    }
    let client = context.client()?;
    check_space(&client)?;
    let registrar = Registrar::new(&client, key).await?;
    count::confirm_reading(&mut context.console, &mut election)?;
    if election.reading.table.is_none()
        && !context.console.confirm_if_typed(&format!("Cast these {voters} ballots?"))?
    {
        return Err(Failure::not_confirmed("--yes"));
    }
    let mut booth = Booth::new(&client, &election, seats, registrar).await?;
    let mut stop = StopSignals::new()?;
    let voted = tokio::select! {
        voted = booth.vote(context, args) => voted,
        () = stop.asked() => Err(Failure::say(Exit::Failed, "interrupted")),
    };
    let ended = if voted.is_err() {
        context.console.note("cancelling the proposal");
        booth.withdraw().await?
    } else {
        None
    };
    tokio::select! {
        removed = booth.remove_voters(&mut context.console) => removed?,
        () = stop.asked() => context.console.note(STILL_REGISTERED),
    }
    voted.map_err(|failure| match ended {
        None => {
            failure.advise("the import was undone; try it again, with a longer --period if the time was not enough")
        }
        Some(proposal) => failure
            .advise(format_args!("{proposal} ended before all ballots were cast; try again with a longer --period")),
    })?;
    let Some(proposal) = booth.proposal() else {
        return Ok(());
    };
    context.console.show(&json!({"proposal_id": proposal.to_string()}), proposal)?;
    let results = client.results(proposal).await?;
    let told = render_results(&results, &election)?;
    context.console.note(told);
    Ok(())
}

/// Fails if the user has named a space, and so expects that only its members see the election.
fn check_space(client: &Client) -> Result<(), Failure> {
    match client.space().filter(|space| space.as_str() != DEFAULT_SPACE) {
        None => Ok(()),
        Some(space) => {
            let text = format!("elections can be imported only into the space `default`, not into {space}");
            Err(Failure::say(Exit::Usage, text)
                .advise(format_args!("leave out --space and AEGIS_SPACE, or {COUNT_IT}")))
        }
    }
}

/// Formats the result of the election with the candidates' names.
fn render_results(results: &ProposalResults, election: &Election) -> Result<String, Failure> {
    let proposal = results.proposal_id;
    let hint = format!("see `aegis results {proposal}`");
    let found = OptionCount::of(results).map_err(Failure::context("the node's full result"))?;
    let Some(found) = found else {
        return Ok(hint);
    };
    Ok(format!("{}\n{hint}", sheet::render(&found, &election.names())))
}
