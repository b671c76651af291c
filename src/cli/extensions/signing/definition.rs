//! `aegis signer create`, `change` and `end`.

use std::collections::BTreeSet;
use std::path::PathBuf;

use aegis_client::trusted::cluster_of;
use aegis_client::{Client, home};
use aegis_crypto::evm::Address;
use aegis_explain::time::parse_seconds;
use aegis_ledger::{
    AgentId, BallotSettings, Category, FileSettings, JwtSettings, Name, NamedSigner, Role, SECRET_BALLOTS_MIN,
    SafeSettings, SignerDefinition, SignerKind, SignerSubject, SshSettings, Standing, Wallet,
};
use clap::{Args, ValueEnum};

use super::chain::RpcArgs;
use super::proposal::{DecidingSigner, ProposalArgs, SignerDraft, print_id};
use super::safe_checks::check_new_safe;
use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::extensions::gate::parse_id;
use crate::terminal::failure::{Exit, Failure};

const LONGEST_S: u32 = 3_600;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum KindName {
    Ssh,
    File,
    Jwt,
    Safe,
    Ballot,
}

#[derive(Debug, Args)]
pub(crate) struct CreateArgs {
    /// The signer's name, like prod
    name: Name,
    /// What it signs: SSH certificates, files, receipts, transactions of a Safe wallet, or ballots of a body
    #[arg(long)]
    kind: KindName,
    #[command(flatten)]
    people: PeopleArgs,
    #[command(flatten)]
    settings: SettingArgs,
    #[command(flatten)]
    proposal: ProposalArgs,
}

#[derive(Debug, Args)]
pub(crate) struct ChangeArgs {
    /// The signer's name
    name: Name,
    #[command(flatten)]
    people: PeopleArgs,
    #[command(flatten)]
    settings: SettingArgs,
    #[command(flatten)]
    proposal: ProposalArgs,
}

#[derive(Debug, Args)]
pub(crate) struct EndArgs {
    /// The signer's name
    name: Name,
    #[command(flatten)]
    proposal: ProposalArgs,
}

#[derive(Debug, Args)]
struct PeopleArgs {
    /// The people who decide, like alice,bob,carol
    #[arg(long, value_name = "ID", value_delimiter = ',', value_parser = parse_id)]
    of: Vec<AgentId>,
    /// Take the present members of this group as the people
    #[arg(long, value_name = "NAME", conflicts_with = "of")]
    group: Option<Name>,
    /// How many of them must approve; by default more than half
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    need: Option<u32>,
    /// Decide by a vote of this category, with its appeals and delays, instead of by approval
    #[arg(long, value_name = "NAME", value_parser = parse_category)]
    category: Option<Category>,
    /// Whether a request must be signed with its requester's key, so that a token is not enough
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true", hide_short_help = true)]
    signed_requests: Option<bool>,
}

/// The limits that a signer sets for requests.
#[derive(Debug, Args)]
struct SettingArgs {
    /// ssh: the user names that a certificate may have, like root,deploy
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    logins: Vec<String>,
    /// ssh, jwt: the longest time for which a signature may be valid; by default 1h
    #[arg(long, value_name = "DURATION", value_parser = parse_lifetime)]
    longest: Option<u32>,
    /// ssh: whether a request may ask for port forwarding, which a jump host needs
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true", hide_short_help = true)]
    forwarding: Option<bool>,
    /// file: the namespace that verifiers give to `ssh-keygen -n`; by default `file`
    #[arg(long, value_name = "NAME", hide_short_help = true)]
    namespace: Option<String>,
    /// jwt: the claim `aud`
    #[arg(long, value_name = "TEXT", hide_short_help = true)]
    audience: Option<String>,
    /// safe: the address of the Safe
    #[arg(long, value_name = "ADDRESS", requires = "chain")]
    safe: Option<Address>,
    /// safe: the id of its chain, like 1 for Ethereum
    #[arg(long, value_name = "ID", requires = "safe")]
    chain: Option<u64>,
    #[command(flatten)]
    rpc: RpcArgs,
    /// ballot: the genesis document of the parent's cluster; by default this cluster is the parent
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    parent: Option<PathBuf>,
    /// ballot: the agent that runs `aegis federation serve`
    #[arg(long, value_name = "ID", value_parser = parse_id)]
    relay: Option<AgentId>,
    /// ballot: whether the members vote with encrypted ballots
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true", hide_short_help = true)]
    secret: Option<bool>,
}

fn parse_category(text: &str) -> Result<Category, &'static str> {
    let mut categories = Category::ALL.into_iter().filter(|it| *it != Category::Emergency);
    let found = categories.find(|category| category.as_str() == text);
    found.ok_or("write standard, significant or critical")
}

pub(super) fn parse_lifetime(text: &str) -> Result<u32, String> {
    let seconds = parse_seconds(text)?.try_into();
    seconds.map_err(|_| "this is too long".to_owned())
}

/// Fails if an option was given that belongs to other kinds. Each option comes with whether it was given, and its kinds.
pub(super) fn check_options(kind: &str, options: &[(&str, bool, &[&str])]) -> Result<(), Failure> {
    let mut misplaced = options.iter().filter(|(_, is_given, kinds)| *is_given && !kinds.contains(&kind));
    misplaced.next().map_or(Ok(()), |(option, ..)| {
        let what = format!("{option} does not apply to a signer of the kind {kind}");
        Err(Failure::say(Exit::Usage, what))
    })
}

/// Returns the smallest number that is more than half of `people`.
fn majority(people: usize) -> u32 {
    u32::try_from(people / 2 + 1).unwrap_or(u32::MAX)
}

impl KindName {
    async fn with_defaults(self, client: &Client, args: &SettingArgs) -> Result<SignerKind, Failure> {
        let longest_s = LONGEST_S;
        Ok(match self {
            Self::Ballot => {
                let missing =
                    || Failure::say(Exit::Usage, "--relay is missing: the agent that submits the body's proposals");
                SignerKind::Ballot(BallotSettings {
                    relay: args.relay.clone().ok_or_else(missing)?,
                    parent: client.cluster_id().await?,
                    secret: false,
                })
            }
            Self::Ssh => SignerKind::Ssh(SshSettings { logins: Vec::new(), longest_s, forwarding: false }),
            Self::File => SignerKind::File(FileSettings { namespace: "file".to_owned() }),
            Self::Jwt => SignerKind::Jwt(JwtSettings { audience: None, longest_s }),
            Self::Safe => SignerKind::Safe(SafeSettings { wallet: None }),
        })
    }
}

impl SettingArgs {
    fn wallet(&self) -> Option<Wallet> {
        let wallet = self.chain.zip(self.safe);
        wallet.map(|(chain_id, address)| Wallet { chain_id, address })
    }

    async fn apply(&self, client: &Client, kind: &mut SignerKind) -> Result<(), Failure> {
        check_options(
            kind.name(),
            &[
                ("--logins", !self.logins.is_empty(), &["ssh"]),
                ("--longest", self.longest.is_some(), &["ssh", "jwt"]),
                ("--forwarding", self.forwarding.is_some(), &["ssh"]),
                ("--namespace", self.namespace.is_some(), &["file"]),
                ("--audience", self.audience.is_some(), &["jwt"]),
                ("--safe", self.safe.is_some(), &["safe"]),
                ("--parent", self.parent.is_some(), &["ballot"]),
                ("--relay", self.relay.is_some(), &["ballot"]),
                ("--secret", self.secret.is_some(), &["ballot"]),
            ],
        )?;
        match kind {
            SignerKind::Ssh(ssh) => {
                ssh.longest_s = self.longest.unwrap_or(ssh.longest_s);
                ssh.forwarding = self.forwarding.unwrap_or(ssh.forwarding);
                if !self.logins.is_empty() {
                    ssh.logins = self.logins.iter().map(|it| it.trim().to_owned()).collect();
                }
                if ssh.logins.is_empty() {
                    let what = "--logins is missing: the user names that a certificate may have";
                    return Err(Failure::say(Exit::Usage, what));
                }
            }
            SignerKind::File(file) => {
                if let Some(namespace) = &self.namespace {
                    file.namespace.clone_from(namespace);
                }
            }
            SignerKind::Jwt(jwt) => {
                jwt.longest_s = self.longest.unwrap_or(jwt.longest_s);
                jwt.audience = self.audience.clone().or(jwt.audience.take());
            }
            SignerKind::Safe(safe) => safe.wallet = self.wallet().or(safe.wallet),
            SignerKind::Ballot(body) => {
                let parent = self.parent.as_deref().map(cluster_of).transpose()?;
                body.parent = parent.unwrap_or(body.parent);
                body.secret = self.secret.unwrap_or(body.secret);
                if let Some(relay) = &self.relay {
                    // The ledger accepts any id, and a body whose relay does not exist could never vote.
                    let relay = home::agent(client, relay).await?;
                    body.relay = client.agent(&relay).await?.value.agent_id;
                }
            }
        }
        Ok(())
    }
}

impl PeopleArgs {
    async fn apply(&self, client: &Client, author: &Author, definition: &mut SignerDefinition) -> Result<(), Failure> {
        let mut people = BTreeSet::new();
        for id in &self.of {
            people.insert(home::agent(client, id).await?);
        }
        if let Some(group) = &self.group {
            people = members(client, group, author).await?;
        }
        if !people.is_empty() {
            definition.group.clone_from(&self.group);
            set_people(definition, people);
        }
        if definition.people.is_empty() {
            return Err(Failure::say(Exit::Usage, "name the people who decide, with --of or --group"));
        }
        definition.need = self.need.unwrap_or(definition.need);
        definition.category = self.category.or(definition.category);
        definition.signed_requests = self.signed_requests.unwrap_or(definition.signed_requests);
        Ok(())
    }
}

/// Replaces the people. A signer that has needed a majority still does afterwards.
pub(super) fn set_people(definition: &mut SignerDefinition, people: BTreeSet<AgentId>) {
    if definition.need >= majority(definition.people.len()) {
        definition.need = definition.need.max(majority(people.len()));
    }
    definition.people = people.into_iter().collect();
}

/// Returns the members of a group who can vote.
async fn members(client: &Client, group: &Name, author: &Author) -> Result<BTreeSet<AgentId>, Failure> {
    let own_space = author.agent().and_then(AgentId::space);
    let agents = client.agents().await?.into_iter();
    let members = agents.filter(|agent| {
        let is_reader = agent.role.as_ref().is_some_and(|role| *role == Role::Reader);
        let can_vote = agent.status == Standing::Active && agent.attested && !is_reader;
        let is_here = client.space().is_some() || agent.agent_id.space() == own_space;
        can_vote && is_here && agent.groups.contains(group)
    });
    let members: BTreeSet<_> = members.map(|agent| agent.agent_id).collect();
    if members.is_empty() {
        Err(Failure::say(Exit::Usage, format_args!("--group {group}: nobody in this group can vote")))
    } else {
        Ok(members)
    }
}

pub(super) async fn create(context: &mut Context<'_>, client: &Client, args: &CreateArgs) -> Result<(), Failure> {
    let mut definition = SignerDefinition {
        kind: args.kind.with_defaults(client, &args.settings).await?,
        people: Vec::new(),
        need: 1,
        category: None,
        group: None,
        signed_requests: false,
    };
    args.settings.apply(client, &mut definition.kind).await?;
    args.people.apply(client, &args.proposal.author, &mut definition).await?;
    check_secret_body(&definition)?;
    let (name, need) = (&args.name, definition.need);
    if let Some(wallet) = args.settings.wallet() {
        check_new_safe(context, &args.settings.rpc, (name, wallet), &[]).await?;
    }
    let is_all = usize::try_from(need) == Ok(definition.people.len());
    if is_all && definition.category.is_none() {
        context.console.note(format_args!(
            "warning: all {need} people must approve, and nobody can approve their own request. So only others can \
             ask, and the signer is lost if one of its people is"
        ));
    }
    let signer = DecidingSigner {
        named: NamedSigner { name: name.clone(), definition: None },
        voters: definition.people.clone(),
        definition: definition.clone(),
    };
    let title = format!("Create the signer {name}");
    let draft = SignerDraft::new(&signer, SignerSubject::DefineSigner(definition), title);
    let id = draft.submit(context, client, &args.proposal).await?;
    print_id(context, id)
}

pub(super) async fn change(context: &mut Context<'_>, client: &Client, args: &ChangeArgs) -> Result<(), Failure> {
    let answer = client.signer(&args.name).await?.value;
    let signer = DecidingSigner::of(context, client, &args.name, &answer).await?;
    let mut new = signer.definition.clone();
    args.settings.apply(client, &mut new.kind).await?;
    args.people.apply(client, &args.proposal.author, &mut new).await?;
    check_secret_body(&new)?;
    if serde_json::json!(new) == serde_json::json!(signer.definition) {
        let what = format!("{} has this definition already", args.name);
        return Err(Failure::say(Exit::Usage, what).advise("name what should change, like --need 3"));
    }
    if let Some(wallet) = args.settings.wallet() {
        let seats = Vec::from_iter(answer.addresses.iter().filter_map(|seat| seat.address));
        check_new_safe(context, &args.settings.rpc, (&args.name, wallet), &seats).await?;
    }
    redefine(context, client, &signer, new, &args.proposal).await
}

/// Fails for a secret body that is too small, since the ledger would refuse all its votes.
fn check_secret_body(definition: &SignerDefinition) -> Result<(), Failure> {
    let is_secret = matches!(&definition.kind, SignerKind::Ballot(body) if body.secret);
    let members = definition.people.len();
    if is_secret && u64::try_from(members).is_ok_and(|members| members < SECRET_BALLOTS_MIN) {
        let what = format!("a secret vote needs {SECRET_BALLOTS_MIN} members, but this body has {members}");
        return Err(Failure::say(Exit::Usage, what));
    }
    Ok(())
}

/// Proposes another definition of a signer.
pub(super) async fn redefine(
    context: &mut Context<'_>,
    client: &Client,
    signer: &DecidingSigner,
    new: SignerDefinition,
    args: &ProposalArgs,
) -> Result<(), Failure> {
    let title = format!("Change the signer {}", signer.named.name);
    let draft = SignerDraft::new(signer, SignerSubject::DefineSigner(new), title);
    let id = draft.submit(context, client, args).await?;
    context.console.note("once it takes effect, requests that are not signed yet must be made again");
    print_id(context, id)
}

pub(super) async fn end(context: &mut Context<'_>, client: &Client, args: &EndArgs) -> Result<(), Failure> {
    let (signer, name) = (DecidingSigner::read(context, client, &args.name).await?, &args.name);
    context.console.note(match signer.definition.kind {
        SignerKind::Safe(_) => format!("warning: after {name} has ended, it can never pay from its Safe again"),
        _ => format!("warning: the key of {name} is lost for ever; a new signer with this name gets another one"),
    });
    if !context.console.confirm("Propose to end it?")? {
        return Err(Failure::not_confirmed("--yes"));
    }
    let draft = SignerDraft::new(&signer, SignerSubject::EndSigner {}, format!("End the signer {name}"));
    let id = draft.submit(context, client, &args.proposal).await?;
    print_id(context, id)
}
