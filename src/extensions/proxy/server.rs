//! The server behind the proxy: how it is reached, and how approvers see it.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_client::others::{check_credential_to, check_password_in};
use aegis_files::secret;
use aegis_gate::{Environment, secret_arguments};
use aegis_mcp::connection::ServerTarget;
use aegis_mcp::upstream::UpstreamServer;
use serde_json::{Value, json};
use tokio::process::Command;
use url::Url;

use crate::error::{ProxyError, denied};

pub enum ServerAddress {
    Program { command: Vec<String>, folder: PathBuf, variables: Vec<String>, environment: Environment },
    Http { url: Url, token_file: Option<PathBuf> },
}

impl ServerAddress {
    /// The program gets a few usual variables, and these.
    pub(crate) fn program(command: Vec<String>, folder: &Path, variables: Vec<String>) -> Result<Self, ProxyError> {
        if command.is_empty() {
            return Err(denied("the server's command is empty"));
        }
        if let Some(name) = variables.iter().find(|name| name.starts_with("AEGIS_")) {
            return Err(denied(format_args!("the server must not get {name}")));
        }
        let environment = Environment::take(&variables, &[]).map_err(denied)?;
        Ok(Self::Program { command, folder: folder.to_owned(), variables, environment })
    }

    pub(crate) fn http(url: &str, token_file: Option<PathBuf>) -> Result<Self, ProxyError> {
        let url = Url::parse(url).map_err(|error| denied(format_args!("`url`: {error}")))?;
        Ok(Self::Http { url, token_file })
    }

    pub(crate) fn check_for_secrets(&self) -> Result<(), ProxyError> {
        let found = match self {
            Self::Program { command, .. } => secret_arguments(command).first().map(|at| {
                (format!("word {at} of the server's command"), "pass it in a variable, and name that under `env`")
            }),
            Self::Http { url, .. } => {
                let pairs = Vec::from_iter(url.query_pairs().map(|(name, value)| format!("{name}={value}")));
                let has_one =
                    !url.username().is_empty() || url.password().is_some() || !secret_arguments(&pairs).is_empty();
                has_one.then(|| ("`url`".to_owned(), "use `token_file`"))
            }
        };
        found.map_or(Ok(()), |(place, advice)| {
            Err(denied(format_args!(
                "{place} seems to contain a password, which approvers would see; {advice}. If it is none, put \
                 `has_no_secret = true` into the policy"
            )))
        })
    }

    /// What approvers see of the server. It never contains a secret, nor anything that the server says about itself.
    pub(crate) fn shown(&self) -> Value {
        match self {
            Self::Http { url, .. } => json!({"url": url.as_str()}),
            Self::Program { command, folder, .. } => json!({"command": command, "folder": folder.to_string_lossy()}),
        }
    }

    /// The variables that the policy passes on, with their values, which approvers must not see.
    pub(crate) fn variables(&self) -> Vec<(&String, &String)> {
        match self {
            Self::Http { .. } => Vec::new(),
            Self::Program { variables, environment, .. } => {
                environment.all().filter(|(name, _)| variables.contains(name)).collect()
            }
        }
    }

    pub async fn connect(&self) -> Result<Arc<UpstreamServer>, ProxyError> {
        let target = match self {
            Self::Http { url, token_file } => {
                let token = token_file.as_deref().map(secret::read).transpose().map_err(denied)?;
                let checked = if token.is_some() { check_credential_to(url) } else { check_password_in(url) };
                checked.map_err(|error| ProxyError::Server(error.to_string()))?;
                ServerTarget::Http(url.clone(), token)
            }
            Self::Program { command, folder, environment, .. } => {
                let mut program = Command::new(&command[0]);
                program.args(&command[1..]).current_dir(folder).env_clear().envs(environment.all());
                ServerTarget::Program(Box::new(program))
            }
        };
        UpstreamServer::start(target).await.map_err(|error| ProxyError::Server(error.to_string()))
    }
}
