//! The server behind the proxy: how it is reached, and how approvers see it.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_files::secret;
use aegis_gate::{Environment, secret_arguments};
use aegis_mcp::upstream::UpstreamServer;
use serde_json::{Value, json};
use tokio::process::Command;
use url::Url;

use crate::error::{ProxyError, denied};

pub enum ServerAddress {
    Program {
        command: Vec<String>,
        folder: PathBuf,
        variables: Vec<String>,
        environment: Environment,
    },
    Http {
        url: Url,
        token_file: Option<PathBuf>,
    },
}

impl ServerAddress {
    /// The program gets a few usual variables, and these.
    pub fn program(
        command: Vec<String>,
        folder: &Path,
        variables: Vec<String>,
    ) -> Result<Self, ProxyError> {
        if command.is_empty() {
            return Err(denied("the server's command is empty"));
        }
        if let Some(at) = secret_arguments(&command).first() {
            return Err(denied(format_args!(
                "word {at} of the server's command seems to contain a password, which approvers would see; pass it in a \
                 variable, and name that under `env`"
            )));
        }
        if let Some(name) = variables.iter().find(|name| name.starts_with("AEGIS_")) {
            return Err(denied(format_args!("the server must not get {name}")));
        }
        let environment = Environment::take(&variables, &[]).map_err(denied)?;
        Ok(Self::Program {
            command,
            folder: folder.to_owned(),
            variables,
            environment,
        })
    }

    pub(crate) fn http(url: &str, token_file: Option<PathBuf>) -> Result<Self, ProxyError> {
        let url = Url::parse(url).map_err(|error| denied(format_args!("`url`: {error}")))?;
        let pairs: Vec<_> = url
            .query_pairs()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        if !url.username().is_empty()
            || url.password().is_some()
            || !secret_arguments(&pairs).is_empty()
        {
            return Err(denied(
                "`url` seems to contain a password, which approvers would see; use `token_file`",
            ));
        }
        Ok(Self::Http { url, token_file })
    }

    /// What approvers see of the server. It never contains a secret, nor anything that the server says about itself.
    pub(crate) fn shown(&self) -> Value {
        match self {
            Self::Http { url, .. } => json!({"url": url.as_str()}),
            Self::Program {
                command, folder, ..
            } => json!({"command": command, "folder": folder.to_string_lossy()}),
        }
    }

    /// The variables that the policy passes on, with their values, which approvers must not see.
    pub(crate) fn variables(&self) -> Vec<(&String, &String)> {
        match self {
            Self::Http { .. } => Vec::new(),
            Self::Program {
                variables,
                environment,
                ..
            } => environment
                .all()
                .filter(|(name, _)| variables.contains(name))
                .collect(),
        }
    }

    pub async fn connect(&self) -> Result<Arc<UpstreamServer>, ProxyError> {
        let connected = match self {
            Self::Http { url, token_file } => {
                let token = token_file
                    .as_deref()
                    .map(secret::read)
                    .transpose()
                    .map_err(denied)?;
                UpstreamServer::at(url, token.as_deref().map(|token| token.trim())).await
            }
            Self::Program {
                command,
                folder,
                environment,
                ..
            } => {
                let mut program = Command::new(&command[0]);
                program
                    .args(&command[1..])
                    .current_dir(folder)
                    .env_clear()
                    .envs(environment.all());
                UpstreamServer::start(program).await
            }
        };
        connected.map_err(|error| ProxyError::Server(error.to_string()))
    }
}
