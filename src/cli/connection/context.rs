//! The context of a command: the global options, the terminal and the cluster.

use std::path::PathBuf;
use std::time::Duration;

use aegis_client::Client;
use aegis_client::others::is_loopback;
use aegis_files::secret;
use aegis_ledger::{AgentId, Name};
use aegis_offline::folder::AUTHORITY;
use aegis_words::words;
use clap::{Args as ClapArgs, ValueEnum};
use reqwest::Url;

use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;

pub(crate) const DEFAULT_ENDPOINT: &str = "http://127.0.0.1:8003";

/// The global options.
#[derive(Clone, Debug, ClapArgs)]
#[command(next_help_heading = "Global options")]
pub(crate) struct Global {
    /// The URL of a node's API, or several URLs separated by commas; if a node does not answer, the next one is tried
    #[arg(
        long,
        global = true,
        env = "AEGIS_ENDPOINT",
        value_name = "URL",
        value_delimiter = ',',
        default_value = DEFAULT_ENDPOINT
    )]
    pub(crate) endpoint: Vec<String>,
    /// The file with your API token; only its owner may read it (mode 0600)
    #[arg(long, global = true, env = "AEGIS_TOKEN_FILE", value_name = "FILE")]
    pub(crate) token_file: Option<PathBuf>,
    /// The certificate of the cluster's authority; by default ca.pem beside your token or key, if it exists
    #[arg(long, global = true, env = "AEGIS_CA_FILE", value_name = "FILE")]
    pub(crate) ca_file: Option<PathBuf>,
    /// The space to work in; without it, lists include every space that you may read
    #[arg(long, global = true, env = "AEGIS_SPACE", value_name = "NAME")]
    pub(crate) space: Option<Name>,
    /// Read from any node, even while there is no leader; the newest changes may be missing
    #[arg(long, global = true)]
    pub(crate) stale: bool,
    /// The format of results: tables for people, or the API's JSON for programs
    #[arg(short, long, global = true, value_enum, default_value_t = OutputFormat::Table)]
    pub(crate) output: OutputFormat,
    /// The same as -o json
    #[arg(long, global = true)]
    json: bool,
    /// Do not ask for confirmation, and accept every doubt; without a terminal, a doubt otherwise stops the command
    #[arg(short, long, global = true)]
    pub(crate) yes: bool,
    /// How long to keep trying until a node answers, in seconds or like 2m
    #[arg(long, global = true, seconds(1..=3600), default_value_t = 30)]
    pub(crate) timeout: u64,
    /// The options that are on the command line, and not only in the environment.
    #[arg(skip)]
    pub(crate) typed: Vec<GlobalOption>,
    /// The agent and the file of its key, from the command's own options or the environment.
    #[arg(skip)]
    pub(crate) agent: Option<(AgentId, PathBuf)>,
}

impl Global {
    /// Finds one of the cluster's public files beside the token, or else beside the agent's key, where `aegis init` and
    /// `aegis join` put them.
    pub(crate) fn public_file(&self, name: &str) -> Option<PathBuf> {
        let secrets = self.token_file.iter().chain(self.agent.as_ref().map(|(_, key)| key));
        secrets.flat_map(|file| [file.with_extension(name), secret::parent(file).join(name)]).find(|path| path.exists())
    }
}

words! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub(crate) enum GlobalOption {
        Endpoint = "endpoint",
        TokenFile = "token-file",
        CaFile = "ca-file",
        Space = "space",
        Stale = "stale",
        Timeout = "timeout",
    }
}

/// The format of results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum OutputFormat {
    // Help texts here would make `aegis --help` three times as long.
    Table,
    Json,
}

/// Everything that a command works with.
pub(crate) struct Context<'a> {
    pub(crate) console: Console,
    pub(crate) global: &'a mut Global,
}

impl<'a> Context<'a> {
    pub(crate) fn new(console: Console, global: &'a mut Global) -> Self {
        let wants_json = global.json || global.output == OutputFormat::Json;
        Self { console: console.with_options(wants_json, global.yes), global }
    }

    /// A client of the cluster that the global options name.
    pub(crate) fn client(&self) -> Result<Client, Failure> {
        self.client_to(&self.global.endpoint)
    }

    /// A client of one node, with the same credentials.
    pub(crate) fn client_of(&self, endpoint: &str) -> Result<Client, Failure> {
        self.client_to(&[endpoint.to_owned()])
    }

    fn client_to(&self, endpoints: &[String]) -> Result<Client, Failure> {
        let is_elsewhere = |endpoint: &&String| is_unencrypted(endpoint);
        if let Some(open) =
            endpoints.iter().find(is_elsewhere).filter(|_| self.global.typed.contains(&GlobalOption::CaFile))
        {
            let useless = format_args!("--ca-file needs an encrypted connection, but {open} is plain HTTP");
            return Err(Failure::say(Exit::Usage, useless).advise("write https:// in --endpoint"));
        }
        let token = match &self.global.token_file {
            Some(path) => Some(secret::read(path).map_err(Failure::failed)?),
            None => None,
        };
        let client = Client::new(
            endpoints,
            token.as_ref(),
            self.authority()?.as_deref(),
            Duration::from_secs(self.global.timeout),
        )?;
        let client = match &self.global.agent {
            Some((agent, key)) => client.reading_with_key_file(agent, key),
            None => client,
        };
        let client = if self.global.stale { client.reading_stale() } else { client.comparing_incarnations() };
        Ok(match &self.global.space {
            Some(space) => client.in_space(space),
            None => client,
        })
    }

    /// Reads the certificate of the cluster's authority.
    pub(crate) fn authority(&self) -> Result<Option<Vec<u8>>, Failure> {
        let Some(path) = self.global.ca_file.clone().or_else(|| self.global.public_file(AUTHORITY)) else {
            return Ok(None);
        };
        let unreadable = format!("cannot read {}", path.display());
        aegis_files::text::read(&path).map(|pem| Some(pem.into())).map_err(Failure::context(unreadable))
    }

    /// Most commands need not ask, since the console chooses the form of their result.
    pub(crate) fn wants_json(&self) -> bool {
        self.console.wants_json()
    }
}

/// Whether requests to this endpoint leave the machine without encryption.
fn is_unencrypted(endpoint: &str) -> bool {
    let url = Url::parse(endpoint.trim());
    url.is_ok_and(|url| url.scheme() == "http" && !is_loopback(&url))
}
