//! The context of a command: the global options, the terminal and the cluster.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::{Page, Target};
use aegis_client::Client;
use aegis_client::others::is_loopback;
use aegis_files::secret;
use aegis_ledger::Name;
use aegis_offline::folder::AUTHORITY;
use aegis_words::words;
use clap::{Args as ClapArgs, ValueEnum};
use reqwest::Url;
use serde_json::value::RawValue;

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
    /// The certificate of the cluster's authority; by default ca.pem beside the token file, if it exists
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
    /// Do not ask for confirmation; some commands need this if there is no terminal
    #[arg(short, long, global = true)]
    pub(crate) yes: bool,
    /// How long to keep trying until a node answers, in seconds or like 2m
    #[arg(long, global = true, seconds(1..=3600), default_value_t = 30)]
    pub(crate) timeout: u64,
    /// The options that are on the command line, and not only in the environment.
    #[arg(skip)]
    pub(crate) typed: Vec<GlobalOption>,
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
        let client = if self.global.stale { client.reading_stale() } else { client.comparing_incarnations() };
        Ok(match &self.global.space {
            Some(space) => client.in_space(space),
            None => client,
        })
    }

    /// Reads the certificate of the cluster's authority: the file of `--ca-file`, or `ca.pem` beside the token, where
    /// `aegis init` puts it.
    pub(crate) fn authority(&self) -> Result<Option<Vec<u8>>, Failure> {
        let read = |path: &Path| {
            let unreadable = format!("cannot read {}", path.display());
            aegis_files::text::read(path).map(|pem| Some(pem.into())).map_err(Failure::context(unreadable))
        };
        let beside = |token: &PathBuf| secret::parent(token).join(AUTHORITY);
        match (&self.global.ca_file, self.global.token_file.as_ref().map(beside)) {
            (Some(path), _) => read(path),
            (None, Some(path)) if path.exists() => read(&path),
            _ => Ok(None),
        }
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

/// Fetches all pages of a list and writes them like one answer of the API.
pub(crate) async fn show_list<P: Page>(
    context: &mut Context<'_>,
    client: &Client,
    list: &Target<P>,
) -> Result<(), Failure> {
    show_items(context, P::ITEMS, client.fetch_all(list).await?)
}

/// Writes items like an answer of the API that has no next page.
pub(crate) fn show_items(context: &mut Context<'_>, list: &str, items: Vec<Box<RawValue>>) -> Result<(), Failure> {
    context.console.json(&BTreeMap::from([(list, Some(items)), ("next_cursor", None)]))
}
