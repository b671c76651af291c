//! `aegis token`: issues, lists and revokes API tokens.

use std::path::{Path, PathBuf};

use aegis_answers::tokens::{self, TokenRequest};
use aegis_client::{Client, home};
use aegis_explain::time::{local, parse_moment, parse_seconds};
use aegis_files::secret;
use aegis_ledger::{AgentId, TokenNo, TokenRole};
use clap::{Args, Subcommand, ValueEnum};
use jiff::Timestamp;
use serde_json::json;

use crate::connection::context::Context;
use crate::connection::whole_list::WholeList;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Subcommand)]
pub(crate) enum TokenCommand {
    /// Create a token for an agent, or for a role
    Create(Box<IssueArgs>),
    /// List all tokens, including revoked and expired ones
    List,
    /// Revoke a token
    Revoke {
        /// The token, like tok_3
        token: TokenNo,
    },
}

#[derive(Debug, Args)]
pub(crate) struct IssueArgs {
    /// What the token allows
    #[arg(long, value_enum, required_unless_present = "agent")]
    role: Option<UnownedTokenRole>,
    /// The agent that uses the token
    #[arg(long, value_name = "ID", conflicts_with = "role")]
    agent: Option<AgentId>,
    /// A name that `aegis token list` shows
    #[arg(long)]
    name: Option<String>,
    /// How long the token is valid, like 12h or 90d; by default until you revoke it
    #[arg(long = "for", value_name = "DURATION", value_parser = parse_seconds, conflicts_with = "until")]
    seconds: Option<u64>,
    /// When the token expires, like 2027-12-31T23:59:59Z
    #[arg(long, value_name = "MOMENT", value_parser = parse_moment)]
    until: Option<Timestamp>,
    /// The file to create for the token (mode 0600)
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
}

/// The roles of tokens that belong to no agent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum UnownedTokenRole {
    /// Read; needed only if the nodes require a token for reading
    Reader,
    /// Read, manage nodes and save snapshots
    Operator,
}

impl From<UnownedTokenRole> for TokenRole {
    fn from(role: UnownedTokenRole) -> Self {
        match role {
            UnownedTokenRole::Reader => Self::Reader,
            UnownedTokenRole::Operator => Self::Operator,
        }
    }
}

pub(crate) async fn run(context: &mut Context<'_>, command: &TokenCommand) -> Result<(), Failure> {
    let client = context.client()?;
    match command {
        TokenCommand::Create(args) => args.issue(context, &client).await,
        TokenCommand::List => list(context, &client).await,
        TokenCommand::Revoke { token } => {
            client.revoke_token(*token).await?;
            context.console.show(&json!({"token_id": token.to_string()}), format_args!("Revoked {token}."))
        }
    }
}

impl IssueArgs {
    async fn issue(&self, context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
        let last = self.seconds.map(|seconds| {
            let lasting = jiff::SignedDuration::from_secs(i64::try_from(seconds).unwrap_or(i64::MAX));
            Timestamp::now().saturating_add(lasting)
        });
        let expires_at = match last {
            Some(moment) => Some(moment.map_err(Failure::failed)?),
            None => self.until,
        };
        let role = self.role.map(TokenRole::from);
        let agent = match &self.agent {
            Some(agent) => Some(home::agent(client, agent).await?),
            None => None,
        };
        if let (Some(role), Some(space)) = (role, client.space()) {
            context.console.note(format_args!(
                "note: a token for the role {role} is valid in the whole cluster, not only in the space {space}"
            ));
        }
        let holder = agent.as_ref().map(ToString::to_string);
        let holder = holder.or(role.map(|role| format!("the role {role}")));
        let request = TokenRequest {
            agent_id: agent,
            role,
            name: self.name.clone(),
            expires_at: expires_at.map(|moment| moment.to_string()),
        };
        issue(context, client, &request, &holder.unwrap_or_default(), &self.out).await
    }
}

/// Issues a token, and writes it to a file that only its owner may read.
async fn issue(
    context: &mut Context<'_>,
    client: &Client,
    request: &TokenRequest,
    holder: &str,
    out: &Path,
) -> Result<(), Failure> {
    if out.exists() {
        let path = out.to_owned();
        return Err(Failure::failed(secret::SecretError::Exists { path }));
    }
    let receipt = client.issue_token(request).await?;
    secret::create(out, &receipt.token).map_err(|error| {
        Failure::failed(error).advise(format_args!(
            "the token was issued, but could not be saved; revoke it with `aegis token revoke {}`",
            receipt.token_id
        ))
    })?;
    let id = receipt.token_id;
    let mut shown = json!(request);
    shown["token_id"] = json!(receipt.token_id);
    shown["file"] = json!(out.to_string_lossy());
    context.console.show(&shown, format_args!("Wrote the token {id} for {holder} to {}.", out.display()))
}

async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let list = WholeList::read(client, &tokens::LIST.target().largest_pages()).await?;
    let mut table = TextTable::new(&["TOKEN", "FOR", "NAME", "ISSUED", "ENDS"]);
    for token in list.items() {
        let agent = token.agent_id.as_ref().map(|agent| format!("agent {agent}"));
        let ends = match (token.ended_at, token.expires_at) {
            (Some(moment), _) => format!("revoked {}", local(moment.timestamp())),
            (None, Some(moment)) if !token.is_good => {
                format!("expired {}", local(moment.timestamp()))
            }
            (None, Some(moment)) => local(moment.timestamp()),
            (None, None) => "-".to_owned(),
        };
        table.row(&[
            &token.token_id,
            &agent.or(token.role.as_ref().map(|role| role.to_string())).unwrap_or_default(),
            &token.name.as_deref().unwrap_or_default(),
            &local(token.issued_at.timestamp()),
            &ends,
        ]);
    }
    context.console.show(&list, table)
}
