//! Examines a node on its own machine.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::time::Duration;

use aegis_answers::node::Alarm;
use aegis_client::{Client, ClientError};
use aegis_config::Config;
use aegis_offline::{StartOutlook, outlook};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::connection::context::Context;
use crate::connection::node_files::check_config;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);
/// A support bundle contains at most this many bytes from the end of a node's log.
const LOG_BYTES_MAX: u64 = 512 << 10;
/// The digest of a weak token could be used to guess it, and an operator may have set the token itself by mistake.
const SECRET_KEY: &str = "admin_token_sha256";

/// Prints whether the node works or can start. Returns the content of a bundle, and the outcome of the command.
pub(super) async fn examine(context: &mut Context<'_>, path: &Path) -> Result<(Value, Result<(), Failure>), Failure> {
    let outcome = judge(path).await;
    let summary = outcome.as_ref().map_or_else(Failure::to_string, String::clone);
    let healthy = outcome.is_ok();
    context.console.json(&json!({"healthy": healthy, "summary": summary}))?;
    if healthy {
        context.console.line(&summary);
    }
    Ok((describe(path, &summary), outcome.map(drop)))
}

async fn judge(path: &Path) -> Result<String, Failure> {
    let config = check_config(path)?;
    let outlook = outlook(&config).map_err(|error| Failure::new(Exit::Negative, error))?;
    let mut address = config.api.listen;
    if address.ip().is_unspecified() {
        address.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    match outlook {
        StartOutlook::Ready => {
            let summary = "The node's files, data folder and ports are in order. If it still stops, the end of its \
                           log says why.";
            Ok(summary.to_owned())
        }
        StartOutlook::OtherOwner { uid } if is_closed(address).await => Ok(format!(
            "The node does not run, and its files are in order. To check its data folder and ports too, run this as \
             the folder's owner (user {uid})."
        )),
        StartOutlook::Running | StartOutlook::OtherOwner { .. } => {
            let alarms = alarms(address, &config.peers.authority).await?;
            let alarms: Vec<_> = alarms.iter().map(|alarm| plain(&alarm.detail)).collect();
            match alarms.as_slice() {
                [] => Ok("The node's files are in order, and the node is running and answers.".to_owned()),
                alarms => Err(Failure::say(
                    Exit::Negative,
                    format_args!("the node runs, but raises alarms:\n  {}", alarms.join("\n  ")),
                )),
            }
        }
    }
}

async fn is_closed(address: SocketAddr) -> bool {
    let connected = timeout(ANSWER_TIMEOUT, TcpStream::connect(address)).await;
    matches!(connected, Ok(Err(_)))
}

/// Asks the running node for its alarms.
async fn alarms(address: SocketAddr, authority: &Path) -> Result<Vec<Alarm>, Failure> {
    let unreadable = Failure::context(format!("cannot read {}", authority.display()));
    let authority = aegis_files::text::read(authority).map_err(unreadable)?;
    let ask = async |scheme: &str| {
        let endpoints = [format!("{scheme}://{address}")];
        let client = Client::new(&endpoints, None, Some(authority.as_bytes()), ANSWER_TIMEOUT)?;
        client.liveness().await
    };
    match ask("http").await {
        Ok(liveness) => Ok(liveness.value.alarms),
        Err(error) if error.refusal() == Some("https_required") => match ask("https").await {
            Ok(liveness) => Ok(liveness.value.alarms),
            // The node has just answered. Its certificate may be for a public name, and not for this address.
            Err(ClientError::Unreachable { .. }) => Ok(Vec::new()),
            Err(error) => Err(Failure::new(Exit::Negative, error)),
        },
        Err(error) => {
            let what = anyhow::Error::new(error).context("the node runs, but does not answer");
            Err(Failure::new(Exit::Negative, what)
                .advise("unless it is just starting, kill its process and start it again"))
        }
    }
}

fn describe(path: &Path, summary: &str) -> Value {
    // The summary says why a configuration cannot be read.
    let config = Config::load(path).ok();
    let text = config.as_ref().and_then(|config| config.to_toml().ok());
    let log = config
        .and_then(|config| config.log.file)
        .map(|file| end_of(&file).unwrap_or_else(|error| format!("cannot read {}: {error}", file.display())));
    json!({
        "summary": without_secrets(summary),
        "config": text.as_deref().map(without_secrets),
        "log": log.as_deref().map(without_secrets),
    })
}

fn without_secrets(text: &str) -> Vec<String> {
    let lines = text.lines().map(|line| match line.split_once(SECRET_KEY) {
        Some((before, _)) => format!("{before}{SECRET_KEY} (the rest of this line is left out)"),
        None => line.to_owned(),
    });
    lines.collect()
}

fn end_of(log: &Path) -> io::Result<String> {
    let mut file = File::open(log)?;
    let begin = file.metadata()?.len().saturating_sub(LOG_BYTES_MAX);
    file.seek(SeekFrom::Start(begin))?;
    let mut end = Vec::new();
    file.take(LOG_BYTES_MAX).read_to_end(&mut end)?;
    Ok(String::from_utf8_lossy(&end).into_owned())
}
