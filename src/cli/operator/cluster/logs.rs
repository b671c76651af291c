//! `aegis cluster logs`: prints the log lines of all nodes.

use std::time::Duration;

use aegis_answers::cluster::{LogLevel, Member, NodeLog, NodeLogLine};
use aegis_client::{Client, ClientError};
use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser as _};
use futures::stream::{self, Stream, StreamExt as _};
use serde_json::json;
use tokio::time::{Instant, sleep};

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;

/// The time for which a node collects lines between two requests.
const PAUSE: Duration = Duration::from_millis(200);

#[derive(Debug, Args)]
pub(crate) struct LogsArgs {
    /// The least severe lines to show; the nodes' own logs keep their level
    #[arg(long, default_value = "info", value_parser = PossibleValuesParser::new(LogLevel::ALL.map(LogLevel::as_str))
        .try_map(|word| LogLevel::from_word(&word).ok_or("unknown level")))]
    level: LogLevel,
    /// End after this time, in seconds or like 2m; by default, at Ctrl-C
    #[arg(long = "for", seconds(1..=86_400))]
    duration: Option<u64>,
    /// Show the last few thousand lines of each node instead, and end
    #[arg(long, conflicts_with = "duration")]
    recent: bool,
}

pub(super) async fn run(context: &mut Context<'_>, client: &Client, args: &LogsArgs) -> Result<(), Failure> {
    let status = client.status().await?.value;
    // Only a refusal for the node that was asked shows that the caller may read no logs at all.
    client.log_lines(status.node_id, args.level, None).await?;
    let ends_at = args.duration.map(|seconds| Instant::now() + Duration::from_secs(seconds));
    let nodes = status.members.iter().map(|member| follow(client, member, args, ends_at).boxed_local());
    let mut news = stream::select_all(nodes);
    let (mut silent, mut recent) = (Vec::new(), Vec::new());
    while let Some((member, news)) = news.next().await.filter(|_| !context.console.out_is_lost()) {
        let name = plain(&member.name);
        let was_silent = silent.extract_if(.., |it| *it == member.id).count() > 0;
        match news {
            Ok(NodeLog { lines, .. }) if args.recent => recent.extend(lines.into_iter().map(|it| (member, it))),
            Ok(NodeLog { lines, is_cut, .. }) => {
                if is_cut {
                    context.console.warn(format_args!("lines of {name} are missing: it wrote too many, or restarted"));
                }
                lines.iter().try_for_each(|line| print(context, member, line))?;
            }
            Err(error) => {
                if !was_silent {
                    context.console.warn(format_args!("{name} sends no lines: {error}"));
                }
                silent.push(member.id);
            }
        }
    }
    recent.sort_by_key(|(_, line)| line.time);
    recent.iter().try_for_each(|(member, line)| print(context, member, line))?;
    if silent.is_empty() { Ok(()) } else { Err(Failure::quiet(Exit::Unreachable)) }
}

/// Each node has its own requests, so that a silent one delays no other.
fn follow<'a>(
    client: &'a Client,
    member: &'a Member,
    args: &'a LogsArgs,
    ends_at: Option<Instant>,
) -> impl Stream<Item = (&'a Member, Result<NodeLog, ClientError>)> {
    let first = Some((args.recent.then_some(0), Duration::ZERO));
    stream::unfold(first, move |state| async move {
        let (from, pause) = state?;
        sleep(pause).await;
        let is_last = args.recent || ends_at.is_some_and(|end| Instant::now() >= end);
        let news = client.log_lines(member.id, args.level, from).await.map(|it| it.value);
        // A node that comes back has written all its lines since.
        let from = news.as_ref().map_or(from.or(Some(0)), |log| Some(log.next));
        Some(((member, news), (!is_last).then_some((from, PAUSE))))
    })
}

fn print(context: &mut Context<'_>, member: &Member, line: &NodeLogLine) -> Result<(), Failure> {
    let json = json!({"node": member.name, "time": line.time, "level": line.level, "text": line.text});
    context.console.show(&json, format_args!("{} {}", plain(&member.name), plain(&line.text)))
}
