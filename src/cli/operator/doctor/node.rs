//! Examines a node that does not start.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::Path;

use aegis_config::Config;
use serde_json::{Value, json};

use crate::connection::context::Context;
use crate::terminal::failure::Failure;
use crate::terminal::local::StartOutlook;

/// A support bundle contains at most this many bytes from the end of a node's log.
const LOG_BYTES_MAX: u64 = 512 << 10;
/// The digest of a weak token could be used to guess it, and an operator may have set the token itself by mistake.
const SECRET_KEY: &str = "admin_token_sha256";

/// Prints whether the node can start. Returns the content of a bundle, and the outcome of the command.
pub(super) fn examine(
    context: &mut Context<'_>,
    path: &Path,
) -> Result<(Value, Result<(), Failure>), Failure> {
    let outlook = context.local.check_start(path);
    let summary = match &outlook {
        Ok(StartOutlook::Ready) => {
            "The node's files, data folder and ports are in order. If it still stops, the end of its log says why."
                .to_owned()
        }
        Ok(StartOutlook::Running) => {
            "The node's files are in order, and a process has its data folder open: the node is running.".to_owned()
        }
        Ok(StartOutlook::OtherOwner { uid }) => format!(
            "The node's files are in order. To check its data folder and ports too, run this as the folder's owner \
             (user {uid})."
        ),
        Err(failure) => failure.to_string(),
    };
    if context.wants_json() {
        let healthy = outlook.is_ok();
        context
            .console
            .json(&json!({"healthy": healthy, "summary": summary}))?;
    } else if outlook.is_ok() {
        context.console.line(&summary)?;
    }
    Ok((describe(path, &summary), outlook.map(drop)))
}

fn describe(path: &Path, summary: &str) -> Value {
    // The summary says why a configuration cannot be read.
    let config = Config::load(path).ok();
    let text = config.as_ref().and_then(|config| config.to_toml().ok());
    let log = config.and_then(|config| config.log.file).map(|file| {
        end_of(&file).unwrap_or_else(|error| format!("cannot read {}: {error}", file.display()))
    });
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
