//! `aegis parameter`: proposes and reads the values that only votes can set.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_answers::parameters::{self, Parameter};
use aegis_answers::{Page, Target};
use aegis_client::{ChangeCondition, DecidedParameter, ParameterProposal, ParameterWatch};
use aegis_explain::time::{local, parse_seconds};
use aegis_ledger::Name;
use clap::{Args, Subcommand};
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use super::trust::{SpaceTrustArgs, client_of_space};
use super::warn_of_stalls;
use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::connection::steps;
use crate::connection::whole_list::WholeList;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::terminal::table::TextTable;

#[derive(Debug, Subcommand)]
pub(crate) enum ParameterCommand {
    /// Open a vote on new values; they are set together, and only if no other decision changes them first
    Propose(ProposeParameterArgs),
    /// Show a parameter, after verifying that a vote has set it
    Get(ReadArgs),
    /// Like `get`, and then show each later value until the command is stopped
    Watch(ReadArgs),
    /// List the parameters, as the node reports them
    List,
    /// List all versions of a parameter, as the node reports them
    History {
        /// The parameter's name
        name: Name,
    },
}

#[derive(Debug, Args)]
pub(crate) struct ReadArgs {
    /// The parameter's name
    name: Name,
    /// Print only the value, as JSON
    #[arg(short, long)]
    quiet: bool,
    #[command(flatten)]
    trust: SpaceTrustArgs,
}

#[derive(Debug, Args)]
pub(crate) struct ProposeParameterArgs {
    /// Pairs of a name and a value. A value is JSON, or else a text that begins with a letter
    #[arg(value_name = "NAME VALUE", required_unless_present = "delete", allow_negative_numbers = true)]
    pairs: Vec<String>,
    /// Delete this parameter; repeat the option for each
    #[arg(long, value_name = "NAME")]
    delete: Vec<Name>,
    /// Change it only if it still has this version, or 0 if it was never set; by default the present version
    #[arg(long, value_name = "VERSION")]
    if_version: Option<u64>,
    /// Change it whatever is decided in the meantime
    #[arg(long, conflicts_with = "if_version")]
    overwrite: bool,
    /// What is proposed, in one line; by default it names the parameters
    #[arg(long)]
    title: Option<String>,
    /// A longer text, in Markdown; by default the title
    #[arg(long, value_name = "TEXT")]
    description: Option<String>,
    /// How long voting lasts, like 90m, 12h or 7d; by default as the policy says
    #[arg(long, value_name = "DURATION", value_parser = parse_seconds)]
    period: Option<u64>,
    #[command(flatten)]
    author: Author,
    /// Print only the proposal's id
    #[arg(short, long)]
    quiet: bool,
}

pub(crate) async fn run(context: &mut Context<'_>, command: ParameterCommand) -> Result<(), Failure> {
    match command {
        ParameterCommand::Propose(args) => propose(context, args).await,
        ParameterCommand::Get(args) => {
            let (client, trusted) = args.trust.open(context).await?;
            let timeout = Duration::from_secs(context.global.timeout);
            let found = ParameterWatch::new(&client, &trusted, args.name.clone()).get(timeout).await?;
            let Parameter { name, value, proposal_id, .. } = &found.parameter;
            if value.get() == "null" {
                return Err(Failure::say(
                    Exit::NotFound,
                    format_args!("{proposal_id} has deleted the parameter {name}"),
                ));
            }
            args.show(context, &found)
        }
        ParameterCommand::Watch(args) => {
            let (client, trusted) = args.trust.open(context).await?;
            let (mut watch, mut signals) =
                (ParameterWatch::new(&client, &trusted, args.name.clone()), StopSignals::new()?);
            loop {
                let stalls = watch.stalls();
                let found = tokio::select! {
                    found = warn_of_stalls(context, stalls, watch.next()) => Some(found?),
                    () = signals.asked() => None,
                };
                match found {
                    Some(found) => args.show(context, &found)?,
                    None => return context.console.reserve_output(),
                }
            }
        }
        ParameterCommand::List => list(context, aegis_answers::governance::PARAMETERS.target()).await,
        ParameterCommand::History { name } => list(context, parameters::HISTORY.of(name)).await,
    }
}

async fn list<P>(context: &mut Context<'_>, target: Target<P>) -> Result<(), Failure>
where
    P: Page<Item = Parameter> + DeserializeOwned,
{
    let list = WholeList::read(&client_of_space(context).await?.0, &target.largest_pages()).await?;
    let mut table = TextTable::new(&["NAME", ">VERSION", "PROPOSAL", "SINCE", "VALUE"]);
    for Parameter { name, value, version, since, proposal_id } in list.items() {
        table.row(&[name, version, proposal_id, &local(since.timestamp()), value]);
    }
    context.console.show(&list, table)
}

impl ReadArgs {
    fn show(&self, context: &mut Context<'_>, found: &DecidedParameter) -> Result<(), Failure> {
        let Parameter { value, version, proposal_id, .. } = &found.parameter;
        let verified = if found.is_verified { "verified" } else { "not verified" };
        let text = if self.quiet {
            format!("{value}\n")
        } else {
            format!("{}  (version {version}, by {proposal_id}, {verified})\n", plain(value.get()))
        };
        context.console.deliver(found, text)
    }
}

async fn propose(context: &mut Context<'_>, mut args: ProposeParameterArgs) -> Result<(), Failure> {
    let values = args.values()?;
    let client = context.client()?;
    args.author.complete(context, &client).await?;
    let condition = match args.if_version {
        Some(version) => ChangeCondition::Version(version),
        None if args.overwrite => ChangeCondition::Overwrite,
        None => ChangeCondition::Unchanged,
    };
    let change = ParameterProposal {
        values,
        condition,
        title: args.title,
        description: args.description,
        period_s: args.period,
    };
    let text = change.document(&client, args.author.agent()).await?;
    let mut document = args.author.document(&client, &text).await?;
    let receipt = args.author.send_in_tier(&mut context.console, &client, &mut document).await?;
    let id = receipt.proposal_id.to_string();
    if args.quiet {
        return context.console.show_answer(&receipt.raw, id);
    }
    steps::tell_opening(&mut context.console, &client, &id).await;
    context.console.show_answer(&receipt.raw, format_args!("{id} {}", plain(&receipt.status.to_string())))
}

impl ProposeParameterArgs {
    fn values(&self) -> Result<BTreeMap<Name, Option<Box<RawValue>>>, Failure> {
        let usage = |what: String| Failure::say(Exit::Usage, plain(&what));
        let (pairs, []) = self.pairs.as_chunks() else {
            return Err(usage("each name needs a value, as in `aegis parameter propose checkout 50`".to_owned()));
        };
        let pair = |[name, value]: &[String; 2]| {
            let name: Name = name.parse().map_err(|error| usage(format!("the name {name}: {error}")))?;
            let value = parse_value(value).map_err(|error| usage(format!("the value of {name} {error}")))?;
            Ok::<_, Failure>((name, Some(value)))
        };
        let mut values = BTreeMap::new();
        for change in pairs.iter().map(pair).chain(self.delete.iter().map(|name| Ok((name.clone(), None)))) {
            let (name, value) = change?;
            if values.insert(name.clone(), value).is_some() {
                return Err(usage(format!("{name} is named twice")));
            }
        }
        if values.len() > 1 && self.if_version.is_some() {
            return Err(usage("--if-version is for a single parameter".to_owned()));
        }
        Ok(values)
    }
}

fn parse_value(text: &str) -> Result<Box<RawValue>, String> {
    match serde_json::from_str::<Box<RawValue>>(text) {
        Ok(value) if value.get() == "null" => Err("is null; to delete a parameter, use --delete".to_owned()),
        Ok(value) => Ok(value),
        Err(_) if text.starts_with(char::is_alphabetic) => {
            Ok(serde_json::value::to_raw_value(text).expect("a text is JSON"))
        }
        Err(error) => Err(format!("is not JSON: {error}; write a text in both kinds of quotes, like '\"1.2.3\"'")),
    }
}
