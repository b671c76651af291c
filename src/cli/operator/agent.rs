//! `aegis agent`: registers, lists and removes agents.

use std::collections::BTreeSet;
use std::env;
use std::path::{Path, PathBuf};

use aegis_answers::agents::{self, Agent, AgentRegistered, AgentRegistration};
use aegis_answers::votes::VoteEntry;
use aegis_client::{Client, CommandSigner, NewAgent, RegistrationRequest, home, trusted};
use aegis_crypto::Kid;
use aegis_crypto::claims::AgentType;
use aegis_explain::time::parse_moment;
use aegis_files::secret;
use aegis_ledger::acts::{AddKey, EndKey, RenameAgent};
use aegis_ledger::{
    ACT_LIST_MAX, AgentId, Category, Ordered, PowerSource, Ppb, Report, SignedBallot, Standing, WEIGHT_MAX,
};
use aegis_offline::folder::REGISTRAR_KEY_FILE;
use clap::{Args, Subcommand, ValueEnum};
use serde_json::{Map, Value, json};

use crate::connection::certificates;
use crate::connection::context::Context;
use crate::connection::electors::confirm_departure;
use crate::connection::orders::{OrderSigner, REGISTRAR_KEY};
use crate::connection::space::changed_agent;
use crate::connection::whole_list::WholeList;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use crate::terminal::table::TextTable;
use crate::terminal::{text_file, thumbprint};
use crate::voter::acts::give;
use crate::voter::approvals::confirm_touched;

const REQUEST_BYTES_MAX: usize = 64 * 1024;
/// Fields of an agent that only programs need. `aegis agent show` leaves them out.
const MEMBERS_NOT_SHOWN: [&str; 3] = ["attestation", "proof", "public_key"];

#[derive(Debug, Subcommand)]
pub(crate) enum AgentCommand {
    /// Register an agent
    Register(RegisterArgs),
    /// Print a signed request with which an operator can register you, without your private key
    Request(RequestArgs),
    /// List agents
    ///
    /// The list does not include removed guests, such as the voters of `aegis election import`.
    List,
    /// Show an agent
    Show {
        /// The agent's id
        id: AgentId,
    },
    /// Remove an agent: it can no longer vote or propose
    Remove {
        /// The agent's id
        id: AgentId,
        /// Also remove guest agents that an interrupted `aegis election import` left behind
        #[arg(long)]
        guests: bool,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Add a key to an agent, for example for another device
    AddKey {
        /// The agent's id
        id: AgentId,
        /// The new private key, which is not sent (PKCS#8 PEM, mode 0600); with --registrar-key the registrar attests
        /// it
        #[arg(long, value_name = "FILE")]
        new_key: PathBuf,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Revoke a key of an agent, for example after a device was lost
    RevokeKey {
        /// The agent's id
        id: AgentId,
        /// The key's id (kid), from `aegis agent show`
        #[arg(value_parser = thumbprint::parse)]
        kid: Kid,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Change an agent's name; its id stays the same
    Rename {
        /// The agent's id
        id: AgentId,
        /// The new name
        name: String,
        #[command(flatten)]
        by: OrderSigner,
    },
    /// Export everything that the cluster has stored about an agent, as a JSON object on each line
    ///
    /// Messages that were sent, backups, and what others wrote about the agent are not included; `aegis search` finds the
    /// latter.
    Export {
        /// The agent's id
        id: AgentId,
        /// The file to create (mode 0600)
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
    /// Report figures about an agent, from which its voting power can be computed (for oracles)
    ///
    /// Each figure is a number from 0 to 1. They matter only for policies whose `power` is `metrics`, and for the
    /// `awareness_floor` of a policy.
    Report(ReportArgs),
}

#[derive(Debug, Args)]
pub(crate) struct RegisterArgs {
    #[command(flatten)]
    agent: AgentFlags,
    /// The agent's private key, which is not sent (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE", required_unless_present = "request")]
    key: Option<PathBuf>,
    /// The file from `aegis agent request`, in place of --key; - is standard input
    ///
    /// If it asks for the type human or oracle, or for another weight than 1, confirm that with --type or --weight.
    #[arg(long, value_name = "FILE", conflicts_with = "key")]
    request: Option<PathBuf>,
    /// The registrar's private key, which attests the agent, and is not sent; with a committee by default registrar.pem beside
    /// the token file
    #[arg(long, value_name = "FILE", env = REGISTRAR_KEY)]
    registrar_key: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct RequestArgs {
    #[command(flatten)]
    agent: AgentFlags,
    /// Your private key, which is not sent (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE")]
    key: PathBuf,
    /// The cluster's genesis document; with it, and the id of the space as --space, no node is asked
    #[arg(genesis())]
    genesis: Option<PathBuf>,
}

#[derive(Debug, Args)]
struct AgentFlags {
    /// The agent's id: letters, digits and . _ : - (with --space, it is random if you leave it out)
    id: Option<AgentId>,
    /// The agent's name; by default its id
    #[arg(long)]
    name: Option<String>,
    /// What kind of agent it is
    #[arg(long = "type", value_enum, default_value_t = AgentKind::Llm)]
    kind: AgentKind,
    /// The agent's voting weight; with 0 it is a guest, who votes only where a proposal names it
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(0..=i64::from(WEIGHT_MAX)))]
    weight: u32,
}

impl AgentFlags {
    async fn agent(&self, client: &Client) -> Result<NewAgent, Failure> {
        let id = home::new_id(client, self.id.as_ref()).await?;
        let name = self.name.clone().unwrap_or_else(|| self.id.as_ref().unwrap_or(&id).to_string());
        Ok(NewAgent { name, id, agent_type: self.kind.into(), weight: self.weight })
    }

    /// Refuses a request that asks for more than the operator has typed.
    async fn check(&self, client: &Client, asked: &AgentRegistration) -> Result<(), Failure> {
        let (id, space) = (&asked.agent_id, home::current(client).await?);
        let is_program = matches!(asked.r#type, AgentType::Llm | AgentType::System);
        let what = if home::of_agent(client, id).await? != space {
            "is for another space; name it with --space".to_owned()
        } else if self.id.is_some() && home::new_id(client, self.id.as_ref()).await? != *id {
            "has another id than the one that you have typed".to_owned()
        } else if asked.weight != self.weight {
            format!("asks for the weight {0}; confirm that with --weight {0}", asked.weight)
        } else if asked.r#type != self.kind.into() && !(is_program && self.kind == AgentKind::Llm) {
            format!("asks for the type {0}; confirm that with --type {0}", asked.r#type.as_str())
        } else {
            return Ok(());
        };
        Err(Failure::say(Exit::Usage, format_args!("the request of {id} {what}")))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum AgentKind {
    /// A language model
    Llm,
    /// A person
    Human,
    /// A program that reports figures about other agents
    Oracle,
    /// Any other program
    System,
}

impl From<AgentKind> for AgentType {
    fn from(kind: AgentKind) -> Self {
        match kind {
            AgentKind::Llm => Self::Llm,
            AgentKind::Human => Self::Human,
            AgentKind::Oracle => Self::Oracle,
            AgentKind::System => Self::System,
        }
    }
}

#[derive(Debug, Args)]
pub(crate) struct ReportArgs {
    /// The agent that was measured
    id: AgentId,
    /// Integrated information (phi)
    #[arg(long, value_name = "DECIMAL")]
    phi: String,
    /// Coherence
    #[arg(long, value_name = "DECIMAL")]
    coherence: String,
    /// Stability
    #[arg(long, value_name = "DECIMAL")]
    stability: String,
    /// Divergence; a lower value gives more voting power
    #[arg(long, value_name = "DECIMAL")]
    divergence: String,
    /// Consciousness level, which a policy's `awareness_floor` can require
    #[arg(long, value_name = "DECIMAL")]
    consciousness_level: String,
    /// The time of the measurement, like 2027-12-31T23:59:59Z; by default now
    #[arg(long, value_name = "TIME", value_parser = parse_moment)]
    measured_at: Option<jiff::Timestamp>,
    #[command(flatten)]
    by: OrderSigner,
}

pub(crate) async fn run(context: &mut Context<'_>, command: &AgentCommand) -> Result<(), Failure> {
    let client = context.client()?;
    match command {
        AgentCommand::Register(args) => register(context, &client, args).await,
        AgentCommand::Request(args) => request(context, &client, args).await,
        AgentCommand::List => list(context, &client).await,
        AgentCommand::Show { id } => {
            let id = home::agent(&client, id).await?;
            show(context, &client, &id).await
        }
        AgentCommand::Remove { id, guests, by } => {
            let id = &changed_agent(context, &client, id).await?;
            confirm_touched(context, &client, id).await?;
            confirm_departure(&mut context.console, &client, id).await?;
            let keys = by.keys(context.global.token_file.as_deref());
            let command = Ordered::RemoveAgent { agent: id.clone() };
            let key = keys.key_for(&client, &command).await?;
            let signer = key.signer();
            if *guests {
                remove_guests(&client, id, signer.as_ref()).await?;
            }
            client.remove_agent(id, signer.as_ref()).await?;
            context.console.show(&json!({"agent_id": id}), format_args!("Removed {id}."))?;
            certificates::warn_of_valid(context, &client, id).await
        }
        AgentCommand::AddKey { id, new_key, by } => {
            let id = &changed_agent(context, &client, id).await?;
            let act = add_key_order(&client, id, new_key, by).await?;
            let added = json!({"agent_id": id, "kid": act.key.public_key().kid()});
            give(context, &client, by, act.into()).await?;
            context.console.show(&added, format_args!("Added a key to {id}."))
        }
        AgentCommand::RevokeKey { id, kid, by } => {
            let id = &changed_agent(context, &client, id).await?;
            confirm_touched(context, &client, id).await?;
            let (agent, kid) = (id.clone(), *kid);
            give(context, &client, by, EndKey { agent, kid }.into()).await?;
            context
                .console
                .show(&json!({"agent_id": id, "kid": kid}), format_args!("Revoked the key {kid} of {id}."))?;
            warn_of_counting_ballots(context, &client, id, &kid).await;
            Ok(())
        }
        AgentCommand::Rename { id, name, by } => {
            let act = RenameAgent { agent: changed_agent(context, &client, id).await?, name: name.clone() };
            let answer = give(context, &client, by, act.into()).await?;
            context.console.show_answer(&answer, format_args!("Renamed {id} to {}.", plain(name)))
        }
        AgentCommand::Export { id, out } => {
            let id = home::agent(&client, id).await?;
            let records = client.export_agent(&id).await?;
            let lines: String = records.iter().map(|it| format!("{it}\n")).collect();
            secret::create(out, &lines).map_err(Failure::failed)?;
            let count = records.len();
            context.console.show(
                &json!({"agent_id": id, "file": out.to_string_lossy(), "records": count}),
                format_args!("wrote {count} records about {id} to {}", out.display()),
            )
        }
        AgentCommand::Report(args) => {
            let id = &changed_agent(context, &client, &args.id).await?;
            let report = args.report()?;
            let (agent, token_file) = (id.clone(), context.global.token_file.as_deref());
            let command = Ordered::Report { agent, report: report.clone() };
            let key = args.by.keys(token_file).key_for(&client, &command).await?;
            let answer = client.report(id, report, key.signer().as_ref()).await?;
            context.console.show_answer(&answer, format_args!("Reported the measurements of {id}."))
        }
    }
}

/// Builds the command that adds a key. If the registrar's key is available, the command contains its attestation.
async fn add_key_order(client: &Client, id: &AgentId, new_key: &Path, by: &OrderSigner) -> Result<AddKey, Failure> {
    let key = secret::read_key(new_key).map_err(Failure::failed)?;
    let mut act = AddKey { agent: id.clone(), key: key.public().into(), attestation: None, proof: None };
    let registrar = by.registrar_key().map(Path::to_owned);
    // The registrar's key attests the new key, even if an administrator signs the command.
    let registrar = registrar.or_else(|| env::var_os(REGISTRAR_KEY).map(PathBuf::from));
    if let Some(registrar) = registrar {
        let registrar = secret::read_key(&registrar).map_err(Failure::failed)?;
        let agent = client.agent(id).await?.value;
        let agent_type = agent.r#type.known().ok_or_else(|| {
            let kind = plain(&agent.r#type.to_string());
            Failure::say(
                Exit::Failed,
                format_args!("this version of aegis cannot attest an agent of the type {kind}; upgrade it"),
            )
        })?;
        let claims = NewAgent { id: id.clone(), name: agent.name, agent_type, weight: agent.weight };
        let (attestation, proof) = claims.binding(client.cluster_id().await?, &registrar, &key);
        (act.attestation, act.proof) = (Some(attestation), Some(proof));
    }
    Ok(act)
}

async fn remove_guests(client: &Client, host: &AgentId, signer: Option<&CommandSigner<'_>>) -> Result<(), Failure> {
    for batch in guests_of(client, host).await?.chunks(ACT_LIST_MAX) {
        if !client.remove_together(batch, signer).await? {
            for guest in batch {
                client.remove_agent(guest, signer).await?;
            }
        }
    }
    Ok(())
}

/// Returns the guests of an agent that are not removed.
async fn guests_of(client: &Client, host: &AgentId) -> Result<Vec<AgentId>, Failure> {
    let agents = client.agents().await?.into_iter();
    let present = agents.filter(|agent| agent.status != Standing::Removed);
    let ids = present.map(|agent| agent.agent_id);
    let is_guest = |id: &AgentId| id != host && id.is_of(host);
    Ok(ids.filter(is_guest).collect())
}

/// The key is revoked by now, so a failure to read is only a warning too.
async fn warn_of_counting_ballots(context: &mut Context<'_>, client: &Client, id: &AgentId, kid: &Kid) {
    let open = match client.open_votes(id).await {
        Ok(open) => open,
        Err(error) => {
            return context
                .console
                .warn(format_args!("ballots in open votes still count, but cannot be listed: {error}"));
        }
    };
    // A hidden ballot does not show its key.
    let has_other_key = |it: &VoteEntry| SignedBallot::parse(&it.signature).is_ok_and(|it| it.ballot().kid != *kid);
    for ballot in open.into_iter().filter_map(|it| it.vote).filter(|it| !has_other_key(it)) {
        context.console.warn(format_args!(
            "{} still counts in the open vote {}. If it is not the ballot of {id}, let {id} vote again with another key, or \
             cancel the proposal",
            ballot.vote_id, ballot.proposal_id
        ));
    }
}

async fn request(context: &mut Context<'_>, client: &Client, args: &RequestArgs) -> Result<(), Failure> {
    let key = secret::read_key(&args.key).map_err(Failure::failed)?;
    let cluster_id = match &args.genesis {
        Some(path) => trusted::cluster_of(path)?,
        None => client.cluster_id().await?,
    };
    context.console.deliver_json(&args.agent.agent(client).await?.request(cluster_id, &key))
}

async fn register(context: &mut Context<'_>, client: &Client, args: &RegisterArgs) -> Result<(), Failure> {
    let key = args.key.as_deref().map(secret::read_key).transpose().map_err(Failure::failed)?;
    let needs_key = args.registrar_key.is_none() && client.has_committee(&client.genesis().await?).await?;
    let beside = context.global.token_file.as_deref().map(|token| secret::parent(token).join(REGISTRAR_KEY_FILE));
    let registrar_key = args.registrar_key.clone().or(beside.filter(|file| needs_key && file.exists()));
    let registrar = registrar_key.as_deref().map(secret::read_key).transpose().map_err(Failure::failed)?;
    let cluster_id = client.cluster_id().await?;
    let mut request = match (key, &args.request) {
        (Some(key), _) => args.agent.agent(client).await?.request(cluster_id, &key),
        (None, path) => read_request(path.as_deref().expect("clap requires one of the two"))?,
    };
    request.name = args.agent.name.clone().unwrap_or(request.name);
    let body = request.accept(cluster_id, registrar.as_ref())?;
    if args.request.is_some() {
        args.agent.check(client, &body).await?;
    }
    let receipt = client.register(&body).await?;
    if needs_key && registrar_key.is_none() {
        warn_unattested(context, &receipt);
    }
    if body.weight > 1 {
        tell_if_heads_count(context, client, &receipt).await?;
    }
    let attested = if receipt.attested { "attested" } else { "not attested" };
    context.console.show_answer(&receipt.raw, format_args!("{} {attested}\nkid {}", receipt.agent_id, receipt.kid))
}

fn read_request(path: &Path) -> Result<RegistrationRequest, Failure> {
    let what = format!("{} is not what `aegis agent request` prints", text_file::name_of(path));
    serde_json::from_str(&text_file::read(path, REQUEST_BYTES_MAX)?).map_err(Failure::context(what))
}

async fn tell_if_heads_count(
    context: &mut Context<'_>,
    client: &Client,
    agent: &AgentRegistered,
) -> Result<(), Failure> {
    let id = &agent.agent_id;
    let spaces = if id.space().is_some() { client.spaces().await? } else { Vec::new() };
    let space = spaces.iter().find(|it| Some(&it.id) == id.space().as_ref());
    let policy = client.policies().await?.value.into_policy_of(Category::Standard, space);
    if let Some(policy) = policy.filter(|it| it.power == PowerSource::Equal) {
        context.console.note(format_args!(
            "the policy `{}` counts heads, so {id} has one vote like everybody else; only a policy with the `power` \
             `weight` counts weights",
            policy.name
        ));
    }
    Ok(())
}

/// Warns if a new agent cannot vote because it is not attested. Without the warning, people would notice only when its
/// first ballot is refused.
fn warn_unattested(context: &mut Context<'_>, agent: &AgentRegistered) {
    let (id, kid) = (&agent.agent_id, agent.kid);
    context.console.note(format_args!(
        "{id} cannot vote yet: in a cluster with a committee, only agents that the registrar has attested vote.\n\
         Add an attested key, and revoke this one:\n  \
         aegis agent add-key {id} --new-key FILE --registrar-key FILE\n  \
         aegis agent revoke-key {id} {kid} --registrar-key FILE"
    ));
}

pub(crate) async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let list = NamedAgents::read(client).await?;
    let mut table = TextTable::new(&["AGENT", "TYPE", ">WEIGHT", "STATUS", "ATTESTED", "NAME"]);
    for agent in list.agents.items().filter(|agent| agent.status != Standing::Removed || agent.weight > 0) {
        let attested = if agent.attested { "yes" } else { "no" };
        table.row(&[&agent.agent_id, &agent.r#type, &agent.weight, &agent.status, &attested, &list.name_of(agent)]);
    }
    context.console.show(&list, table)
}

/// The agents, and those among them whose name looks like another member's.
#[derive(serde::Serialize)]
pub(crate) struct NamedAgents {
    #[serde(flatten)]
    pub(crate) agents: WholeList<agents::AgentList>,
    namesakes: BTreeSet<AgentId>,
}

impl NamedAgents {
    pub(crate) async fn read(client: &Client) -> Result<Self, Failure> {
        let agents = WholeList::read(client, &agents::LIST.target().largest_pages()).await?;
        let namesakes = client.namesakes(&Vec::from_iter(agents.items().cloned())).await?;
        Ok(Self { agents, namesakes })
    }

    pub(crate) fn name_of(&self, agent: &Agent) -> String {
        let remark = if self.namesakes.contains(&agent.agent_id) { " (looks like another member's name)" } else { "" };
        format!("{}{remark}", agent.name)
    }
}

async fn show(context: &mut Context<'_>, client: &Client, id: &AgentId) -> Result<(), Failure> {
    let answer = client.fetch(&agents::READ.of(id)).await?;
    context.console.json_answer(&answer)?;
    let mut members: Map<String, Value> = answer.read()?;
    members.retain(|name, value| {
        let is_empty = value.is_null() || value.as_array().is_some_and(Vec::is_empty);
        !is_empty && !MEMBERS_NOT_SHOWN.contains(&name.as_str())
    });
    let width = members.keys().map(String::len).max().unwrap_or(0);
    for (name, value) in &members {
        let value = match value {
            Value::String(text) => plain(text),
            other => plain(&other.to_string()),
        };
        context.console.line(format_args!("{name:<width$}  {value}"));
    }
    Ok(())
}

impl ReportArgs {
    fn report(&self) -> Result<Report, Failure> {
        let wrong =
            |name: &str, reason: &dyn std::fmt::Display| Failure::say(Exit::Usage, format_args!("--{name}: {reason}"));
        let figure = |name, text: &str| {
            let figure = Ppb::rounded(text).map_err(|error| wrong(name, &error));
            figure.map(|Ppb(ppb)| ppb)
        };
        let measured_at = self.measured_at.unwrap_or_else(jiff::Timestamp::now);
        Ok(Report {
            measured_at: u64::try_from(measured_at.as_millisecond())
                .map_err(|_| wrong("measured-at", &"it is before 1970"))?,
            phi_ppb: figure("phi", &self.phi)?,
            coherence_ppb: figure("coherence", &self.coherence)?,
            stability_ppb: figure("stability", &self.stability)?,
            divergence_ppb: figure("divergence", &self.divergence)?,
            consciousness_level_ppb: figure("consciousness-level", &self.consciousness_level)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(phi: &str) -> ReportArgs {
        ReportArgs {
            id: "a".parse().unwrap(),
            phi: phi.into(),
            coherence: "1".into(),
            stability: "0".into(),
            divergence: "0.5".into(),
            consciousness_level: "0.75".into(),
            measured_at: Some("2027-12-31T23:59:59Z".parse().unwrap()),
            by: OrderSigner::default(),
        }
    }

    #[test]
    fn a_report_contains_all_measurements() {
        let expected = Report {
            measured_at: 1_830_297_599_000,
            phi_ppb: 250_000_000,
            coherence_ppb: 1_000_000_000,
            stability_ppb: 0,
            divergence_ppb: 500_000_000,
            consciousness_level_ppb: 750_000_000,
        };
        assert_eq!(report("0.25").report().unwrap(), expected);
        for wrong in ["1.5", "x", "-0.1"] {
            assert_eq!(report(wrong).report().unwrap_err().exit(), Exit::Usage, "{wrong}");
        }
    }
}
