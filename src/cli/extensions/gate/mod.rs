//! `aegis gate`: runs a command after named people or agents have approved exactly this command.

mod failures;
mod later;
mod overriding;
mod running;
mod trust;

use std::env;
use std::path::PathBuf;
use std::time::Duration;

use aegis_client::{Client, CommandKeys, home};
use aegis_crypto::Digest;
use aegis_explain::approval::listed;
use aegis_explain::time::parse_seconds;
use aegis_gate::secret_arguments;
use aegis_gate::{
    Action, CommandDescription, CommandRequest, CommandStart, Environment, GateError, GateRequest, PendingApproval,
    RequiredApprovals, Ticket, check_nodes, draw_run, group_among,
};
use aegis_ledger::{AgentId, Document, IdError, Name, Principal};
use clap::Args;
use jiff::Timestamp;

use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
pub(crate) use trust::{NodeArgs, TrustArgs};

const EXIT_CODES: &str = "\
Exit codes: the command's own if it ran; otherwise
  120  an approver refused
  121  too few approvers answered in time, or the request was withdrawn
  122  in doubt: the cluster or its committee did not answer, the receipt is not valid, or a file has changed
  123  with --no-wait: the approvers have not decided yet
  1-5  an error before the approvers were asked; aegis --help explains these codes";

/// The options that apply only to a new request.
const OF_REQUESTS: [&str; 13] = [
    "groups",
    "rule",
    "detach",
    "need",
    "of",
    "within",
    "title",
    "reason",
    "bind",
    "variables",
    "secret_variables",
    "copy",
    "command",
];
/// A day, in seconds.
const DAY_S: u64 = 86_400;

#[derive(Debug, Args)]
#[command(after_long_help = EXIT_CODES)]
pub(crate) struct GateArgs {
    /// How many of the approvers must approve
    #[arg(long, value_name = "N", required_unless_present_any = ["resume", "rule"], value_parser = clap::value_parser!(u32).range(1..))]
    need: Option<u32>,
    /// The agents to ask for approval, like alice,bob,carol
    #[arg(long, value_name = "ID", value_delimiter = ',', value_parser = parse_id,
          required_unless_present_any = ["resume", "rule", "groups"])]
    of: Vec<AgentId>,
    /// Also ask all current members of this group, except you
    #[arg(long = "group", value_name = "NAME")]
    groups: Vec<Name>,
    /// Ask the people whom this approval rule names; `aegis approval rules` lists the rules
    #[arg(long, value_name = "NAME", conflicts_with_all = ["need", "of", "groups"])]
    rule: Option<Name>,
    /// In an emergency, run the command at once, without the approvals that --rule asks for. Everybody in the space is
    /// told, with this reason
    #[arg(
        long = "override",
        value_name = "REASON",
        requires = "rule",
        conflicts_with = "detach",
        hide_short_help = true
    )]
    override_reason: Option<String>,
    /// With --override: the version of the rule, which is needed only if the cluster cannot be reached
    #[arg(long, value_name = "N", requires = "override_reason", default_value_t = 1, hide_short_help = true)]
    rule_version: u32,
    /// How long the approvers have to answer
    #[arg(long, value_name = "DURATION", default_value = "30m", value_parser = parse_seconds)]
    within: u64,
    /// The request's title, in one line; by default the command itself
    #[arg(long, value_name = "TEXT", hide_short_help = true)]
    title: Option<String>,
    /// Why the command should run
    #[arg(long, value_name = "TEXT", default_value = "")]
    reason: String,
    /// A file that the command reads. Approvers see its SHA-256. If an argument of the command names the file, the
    /// command gets a private copy; otherwise the command runs only if the file has not changed since the request
    #[arg(long, value_name = "FILE")]
    bind: Vec<PathBuf>,
    /// Pass this environment variable on to the command, besides PATH, HOME, USER, LOGNAME, LANG, LC_* and TZ.
    /// Approvers see only its name
    #[arg(long = "env", alias = "secret-env", value_name = "NAME", hide_short_help = true)]
    secret_variables: Vec<String>,
    /// Like --env, but the approval covers the value, which everybody in the space sees, unless it looks like a secret
    #[arg(long = "show-env", value_name = "NAME", hide_short_help = true)]
    variables: Vec<String>,
    /// Run a private copy of the program. This works only if the program needs no other files from its folder
    #[arg(long, hide_short_help = true)]
    copy: bool,
    /// Ask for approval, write a ticket to this new file, and return. To run the command later, use --resume with the
    /// ticket
    #[arg(long, value_name = "TICKET")]
    detach: Option<PathBuf>,
    /// How long from now --resume can start the command; by default a day longer than --within
    #[arg(long, value_name = "DURATION", requires = "detach", value_parser = parse_seconds, hide_short_help = true)]
    start_within: Option<u64>,
    /// Allow --resume on any machine that has the same files at the same paths
    #[arg(long, requires = "detach", hide_short_help = true)]
    any_machine: bool,
    /// Wait for the approval that --detach has asked for, then run the command of this ticket. This works only in the
    /// folder in which the approval was requested
    #[arg(long, value_name = "TICKET", conflicts_with_all = OF_REQUESTS)]
    resume: Option<PathBuf>,
    /// Do not wait for the approvers: exit with 123 if they have not decided yet
    #[arg(long, requires = "resume", hide_short_help = true)]
    no_wait: bool,
    #[command(flatten)]
    nodes: NodeArgs,
    #[command(flatten)]
    author: Author,
    #[command(flatten)]
    trust: TrustArgs,
    /// The command to run, with its arguments
    #[arg(last = true, required_unless_present = "resume", value_name = "COMMAND")]
    command: Vec<String>,
}

/// Parses one id of a comma-separated list. Many people write a space after the comma.
pub(crate) fn parse_id(text: &str) -> Result<AgentId, IdError> {
    text.trim().parse()
}

pub(crate) async fn run(context: &mut Context<'_>, mut args: GateArgs) -> Result<(), Failure> {
    if let Err(error) = aegis_gate::remove_abandoned() {
        let what = format!("cannot remove file copies that an earlier `aegis gate` left behind: {error}");
        context.console.note(what);
    }
    if let (None, Some(reason), Some(rule)) = (&args.resume, &args.override_reason, &args.rule) {
        return overriding::run(context, &args, reason, rule).await;
    }
    if context.global.space.is_some() {
        let client = context.client()?;
        args.author.complete(context, &client).await?;
        for id in &mut args.of {
            *id = home::agent(&client, id).await?;
        }
    }
    match &args.resume {
        Some(ticket) => later::resume(context, &args, ticket).await,
        None => ask(context, &args).await,
    }
}

/// Asks for an approval. Then runs the command once it is approved, or writes a ticket for a later run.
async fn ask(context: &mut Context<'_>, args: &GateArgs) -> Result<(), Failure> {
    let action = args.prepare()?;
    check_arguments(context, &args.command)?;
    let client = context.client()?;
    let files = args.trust.files();
    let trust = files.begin(&client).await?;
    if args.detach.is_none() {
        check_nodes(&client, trust.as_ref(), args.nodes.accept_fewer_nodes).await?;
    }
    let asked = args.required_approvals(&client).await?;
    let run = draw_run()?;
    let answer_until = in_seconds(args.within)?;
    let use_until = args.use_until()?;
    let document = args.request(&action, &run).document(&asked, args.within, use_until)?;
    let mut document = args.author.document(&client, &document).await?;
    let cluster = client.cluster_id().await?;
    if let Some(ticket) = &args.detach {
        Ticket::reserve(ticket)?;
    }
    for warning in action.warnings() {
        context.console.note(warning);
    }
    // From here on, a signal that stops this process withdraws the request.
    let mut stop = StopSignals::new()?;
    let sent = args.author.send_in_tier(&mut context.console, &client, &mut document).await;
    if let (Err(_), Some(ticket)) = (&sent, &args.detach) {
        Ticket::remove(ticket)?;
    }
    let id = match sent {
        Ok(answer) => *answer.proposal_id,
        Err(failure) => return Err(explain_refusal(args, &client, failure).await),
    };
    let needed = Document::read(&document).map_err(Failure::failed)?.approvals_needed();
    let (need, of) = (needed.map_or(asked.need.into(), |(need, _)| need), listed(&asked.approvers));
    context.console.note(format_args!("{id} needs the approval of {need} of {of}"));
    let pending = PendingApproval {
        id,
        document: Digest::of(&document),
        by: args.keys(context),
        answer_until,
        use_until,
        waits: true,
        timeout: Duration::from_secs(context.global.timeout),
    };
    if let (Some(file), Some(use_until)) = (&args.detach, use_until) {
        let ticket = Ticket {
            approval: id.to_string(),
            cluster,
            run: run.to_string(),
            answer_until,
            bound: args.bind.clone(),
            document,
        };
        if let Err(error) = ticket.write(file) {
            // Without the ticket, nobody could run the command, so the request is withdrawn.
            let outcome = running::withdraw(&client, &pending).await;
            return Err(Failure::from(error).noting(&outcome.to_string()));
        }
        return later::detached(context, &ticket, use_until, file);
    }
    let ready = tokio::select! {
        ready = running::ready(context, &client, &pending, trust.as_ref()) => Some(ready),
        () = stop.asked() => None,
    };
    let Some(ready) = ready else {
        return Err(running::withdraw(&client, &pending).await);
    };
    ready?;
    running::run(context, &client, &pending, &action, &mut stop).await
}

/// Adds advice to the refusal of a request if `--of` names a group instead of an agent.
async fn explain_refusal(args: &GateArgs, client: &Client, failure: Failure) -> Failure {
    if failure.refusal() != Some("unknown_agent") {
        return failure;
    }
    // The refusal is the error to report, also if the requester may not list agents.
    let Ok(agents) = client.agents().await else {
        return failure;
    };
    match group_among(&agents, &args.of) {
        Some(group) => failure.advise(format_args!(
            "{group} is a group. Ask its members with --group {group}, or follow a rule with --rule NAME; `aegis \
             approval rules` lists the rules"
        )),
        None => failure,
    }
}

pub(crate) fn current_folder() -> Result<PathBuf, Failure> {
    env::current_dir().map_err(Failure::context("cannot find the current folder"))
}

/// The time `seconds` from now, without fractions of a second.
fn in_seconds(seconds: u64) -> Result<Timestamp, Failure> {
    let now = Timestamp::now().as_second();
    let time = i64::try_from(seconds).ok().and_then(|seconds| {
        let time = now.checked_add(seconds)?;
        Timestamp::from_second(time).ok()
    });
    time.ok_or_else(|| Failure::say(Exit::Usage, "--within or --start-within is too long"))
}

/// An argument that seems to contain a password is not masked, since approvers must see what runs.
fn check_arguments(context: &mut Context<'_>, command: &[String]) -> Result<(), Failure> {
    let positions = secret_arguments(command.get(1..).unwrap_or_default());
    positions.first().map_or(Ok(()), |first| {
        context.console.settle_doubt(format_args!(
            "argument {first} of the command seems to contain a password, which everybody who can read the space would see. \
             Pass it in a variable with --env instead"
        ))
    })
}

impl GateArgs {
    fn requester(&self) -> &str {
        self.author.agent().map_or("administrator", AgentId::as_str)
    }

    fn title(&self) -> String {
        let command = || plain(&self.command.join(" ")).chars().take(200).collect();
        self.title.clone().unwrap_or_else(command)
    }

    fn prepare(&self) -> Result<Action, Failure> {
        Ok(Action::prepare(CommandRequest {
            words: &self.command,
            folder: &current_folder()?,
            bound: &self.bind,
            environment: &Environment::take(&self.variables, &self.secret_variables)?,
            copies_program: self.copy,
            start: match self.detach {
                None => CommandStart::Now,
                Some(_) => CommandStart::Later { on_any_machine: self.any_machine },
            },
        })?)
    }

    /// The latest time at which `--resume` can start the command; `None` without `--detach`.
    fn use_until(&self) -> Result<Option<Timestamp>, Failure> {
        if self.detach.is_none() {
            return Ok(None);
        }
        let seconds = self.start_within.unwrap_or_else(|| self.within.saturating_add(DAY_S));
        if seconds < self.within {
            let what = "--start-within must not be shorter than --within, the time for the approvers";
            return Err(Failure::say(Exit::Usage, what));
        }
        in_seconds(seconds).map(Some)
    }

    fn keys(&self, context: &Context<'_>) -> CommandKeys {
        self.author.orderer().keys(context.global.token_file.as_deref())
    }

    async fn required_approvals(&self, client: &Client) -> Result<RequiredApprovals, GateError> {
        let requester = self.author.agent();
        let Some(rule) = &self.rule else {
            let need = self.need.unwrap_or_default();
            return RequiredApprovals::named(client, need, &self.of, &self.groups, requester).await;
        };
        let requester = requester.cloned().map_or(Principal::Administrator, Principal::Agent);
        RequiredApprovals::under_rule(client, rule, &requester).await
    }

    fn request<'r>(&'r self, action: &'r Action, run: &str) -> GateRequest<'r, CommandDescription> {
        GateRequest {
            requester: self.requester(),
            title: self.title(),
            reason: &self.reason,
            action: &action.shown,
            run_sha256: Digest::of(run),
        }
    }
}
