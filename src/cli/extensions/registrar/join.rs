//! `aegis join`: creates a key, registers it with an invitation, and writes the files that `aegis` needs from then on.

use std::path::{self, Path, PathBuf};

use aegis_crypto::SecretKey;
use aegis_crypto::claims::AgentType;
use aegis_files::secret::{self, SecretError};
use aegis_registrar::{ClusterFacts, Enrolled, JoinError, RegistrarClient};
use clap::Args;
use reqwest::Url;
use serde_json::json;

use crate::connection::context::Context;
use crate::operator::agent::AgentKind;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::shell::quoted;

#[derive(Debug, Args)]
pub(crate) struct JoinArgs {
    /// The link from your invitation. Without an invitation, give the address of the registration server (the
    /// registrar): this sends a request to join
    link: Url,
    /// Your private key (PKCS#8 PEM, 0600), which is never sent; created if it does not exist
    #[arg(long, value_name = "FILE")]
    key: PathBuf,
    /// The file for your token (0600); next to the key by default
    #[arg(long, value_name = "FILE")]
    token_out: Option<PathBuf>,
    /// Your name; needed only if you have no invitation
    #[arg(long)]
    name: Option<String>,
    /// The type of agent that you join as
    #[arg(long = "type", value_enum, default_value_t = AgentKind::Human)]
    kind: AgentKind,
}

/// The paths of the files that `aegis join` writes next to the key `ann.pem`: `ann.token`, `ann.env` and so on.
struct JoinedFiles {
    token: PathBuf,
    authority: PathBuf,
    genesis: PathBuf,
    /// Shell variables that name all the other files.
    settings: PathBuf,
}

impl JoinedFiles {
    fn beside(key: &Path, token_out: Option<&Path>) -> Self {
        let beside = |kind: &str| match key.extension() {
            Some(extension) if extension == "pem" => key.with_extension(kind),
            _ => {
                let mut name = key.as_os_str().to_owned();
                name.push(format!(".{kind}"));
                name.into()
            }
        };
        Self {
            token: token_out.map_or_else(|| beside("token"), Path::to_owned),
            authority: beside("ca.pem"),
            genesis: beside("genesis.json"),
            settings: beside("env"),
        }
    }

    /// Fails if one of these files exists and may belong to another key, because `write` would overwrite it.
    fn check(&self, is_key_new: bool, is_token_named: bool) -> Result<(), Failure> {
        let others = [&self.authority, &self.genesis, &self.settings].into_iter().filter(|_| is_key_new);
        let token = (is_key_new || is_token_named).then_some(&self.token);
        match token.into_iter().chain(others).find(|path| path.exists()) {
            Some(path) => Err(Failure::failed(SecretError::Exists { path: path.clone() })),
            None => Ok(()),
        }
    }

    /// Writes the files that the registrar has sent, and the settings that name them. Returns the settings.
    fn write(&self, key: &Path, enrolled: &Enrolled) -> Result<Vec<Setting>, Failure> {
        let ClusterFacts { endpoint, authority, genesis } = &enrolled.cluster;
        if let Some(token) = &enrolled.token {
            secret::replace(&self.token, token).map_err(Failure::failed)?;
        }
        for (file, text) in [(&self.authority, authority), (&self.genesis, genesis)] {
            if let Some(text) = text {
                secret::replace_public(file, text).map_err(Failure::failed)?;
            }
        }
        let file = |path: &Path| {
            if path.exists() { absolute(path).map(|path| Some(path.display().to_string())) } else { Ok(None) }
        };
        let settings = [
            ("AEGIS_ENDPOINT", "--endpoint", endpoint.clone()),
            ("AEGIS_AGENT", "--agent", Some(enrolled.agent_id.to_string())),
            ("AEGIS_KEY_FILE", "--key", file(key)?),
            ("AEGIS_TOKEN_FILE", "--token-file", file(&self.token)?),
            ("AEGIS_CA_FILE", "--ca-file", file(&self.authority)?),
            ("AEGIS_GENESIS", "--genesis", file(&self.genesis)?),
        ];
        let settings = settings.into_iter().filter_map(|(variable, flag, value)| {
            let value = quoted(&value?);
            Some(Setting { variable, flag, value })
        });
        let settings: Vec<_> = settings.collect();
        let exports = settings.iter().map(|Setting { variable, value, .. }| format!("export {variable}={value}\n"));
        secret::replace_public(&self.settings, exports.collect::<String>()).map_err(Failure::failed)?;
        Ok(settings)
    }
}

/// A setting for `aegis`, as a variable and as a flag. The value is quoted for a shell.
struct Setting {
    variable: &'static str,
    flag: &'static str,
    value: String,
}

fn absolute(file: &Path) -> Result<PathBuf, Failure> {
    path::absolute(file).map_err(Failure::context("cannot find the current folder"))
}

impl From<JoinError> for Failure {
    fn from(error: JoinError) -> Self {
        match error {
            JoinError::Unreachable { .. } => Self::new(Exit::Unreachable, error),
            JoinError::Waiting => Self::new(Exit::Negative, error),
            JoinError::Refused(ref detail) => {
                let problem = json!({"detail": detail});
                Self::failed(error).with_problem(Some(problem))
            }
            error => Self::failed(error),
        }
    }
}

pub(crate) async fn join(context: &mut Context<'_>, args: &JoinArgs) -> Result<(), Failure> {
    let registrar = RegistrarClient::new(&args.link, context.authority()?);
    let is_key_new = !args.key.exists();
    let left = JoinedFiles::beside(&args.key, args.token_out.as_deref());
    left.check(is_key_new, args.token_out.is_some())?;
    let key = if !is_key_new {
        secret::read_key(&args.key).map_err(Failure::failed)?
    } else {
        let key = SecretKey::generate().map_err(Failure::failed)?;
        secret::create(&args.key, &key.to_pem()).map_err(Failure::failed)?;
        key
    };
    let given = args.link.fragment().filter(|text| !text.is_empty());
    let text = match given {
        Some(text) => text.to_owned(),
        None => match args.request(&registrar, &key).await? {
            Some(text) => text,
            None => {
                return Err(Failure::say(
                    Exit::Negative,
                    format_args!("your request is sent; an operator has to approve the key {}", key.public().kid()),
                )
                .advise("after that, run the same command again"));
            }
        },
    };
    let (invitation, enrolled) = registrar.join(text, &key).await?;
    let flags = left.write(&args.key, &enrolled)?;
    let settings = absolute(&left.settings)?;
    let id = &enrolled.agent_id;
    if context.wants_json() {
        return context.console.json(&json!({"agent_id": id, "key": args.key, "settings": settings}));
    }
    if !left.token.exists() {
        context.console.note(format_args!(
            "the registrar issued no token; if reading needs one, an operator creates it with: aegis token create {id}"
        ));
    }
    let settings = quoted(&settings.display().to_string());
    context
        .console
        .line(format_args!("you take part as {id}\nto vote, run:\n  . {settings}\n  aegis vote PROPOSAL for"));
    if invitation.r#type != AgentType::Llm {
        return Ok(());
    }
    let flags: String = flags.iter().map(|Setting { flag, value, .. }| format!(" {flag} {value}")).collect();
    context
        .console
        .line(format_args!("to let a language model take part, give it this MCP server:\n  aegis mcp{flags}"));
    Ok(())
}

impl JoinArgs {
    /// Asks for an invitation. Returns `None` until an operator has approved the request.
    async fn request(&self, registrar: &RegistrarClient, key: &SecretKey) -> Result<Option<String>, Failure> {
        let name = self.name.clone().ok_or_else(|| {
            Failure::say(Exit::Usage, "the link contains no invitation")
                .advise("copy the whole link, also the part after #; or ask for an invitation with --name 'Your name'")
        })?;
        Ok(registrar.request(name, self.kind.into(), key).await?)
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn the_written_files_never_have_the_name_of_the_key_file() {
        for (key, token, settings) in [
            ("a/ann.pem", "a/ann.token", "a/ann.env"),
            ("ann", "ann.token", "ann.env"),
            ("ann.token", "ann.token.token", "ann.token.env"),
            ("ann.env", "ann.env.token", "ann.env.env"),
        ] {
            let left = JoinedFiles::beside(Path::new(key), None);
            assert_eq!(left.token, Path::new(token));
            assert_eq!(left.settings, Path::new(settings));
        }
    }

    #[test]
    fn settings_name_only_existing_files() {
        let folder = tempfile::tempdir().unwrap();
        let key = folder.path().join("ann.pem");
        fs::write(&key, "").unwrap();
        let left = JoinedFiles::beside(&key, None);
        let enrolled = Enrolled {
            agent_id: "ann".parse().unwrap(),
            token: None,
            cluster: ClusterFacts {
                endpoint: Some("https://10.0.0.1:8003".to_owned()),
                authority: Some("certificate".to_owned()),
                genesis: None,
            },
        };
        left.write(&key, &enrolled).unwrap();
        let written = fs::read_to_string(&left.settings).unwrap();
        let names: Vec<_> = written.lines().map(|line| line.split('=').next().unwrap()).collect();
        let expected = ["AEGIS_ENDPOINT", "AEGIS_AGENT", "AEGIS_KEY_FILE", "AEGIS_CA_FILE"];
        assert_eq!(names, expected.map(|name| format!("export {name}")));
        assert!(left.check(false, false).is_ok(), "joining again with the same key was refused");
        assert!(left.check(true, false).is_err());
    }
}
