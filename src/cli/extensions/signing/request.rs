//! Builds the request of `aegis signer request` for each kind of signer.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::DOCUMENT_DEPTH_MAX;
use aegis_crypto::canonicalize;
use aegis_crypto::evm::{Address, CallData, PlainCall};
use aegis_crypto::ssh::SshKey;
use aegis_explain::safe::ether;
use aegis_ledger::{
    FileRequest, FileSettings, JwtRequest, JwtSettings, SafeAction, SignatureRequest, SignerKind, SshRequest,
    SshSettings,
};
use clap::Args;
use serde_json::value::RawValue;

use super::amount::parse_wei;
use super::chain::{Chain, RpcArgs};
use super::definition::{check_options, parse_lifetime};
use super::proposal::DecidingSigner;
use super::safe_checks::check_call;
use crate::connection::context::Context;
use crate::file_digest::sha256_of;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::text_file;

const KEY_FILE_BYTES_MAX: usize = 16 * 1024;
const LIFETIME_S: u32 = 3_600;

#[derive(Debug, Args)]
pub(super) struct RequestArgs {
    /// ssh: your public key; file: the file to sign; the signer `decisions`: a proposal
    #[arg(value_name = "FILE")]
    pub(super) input: Option<PathBuf>,
    /// ssh: the user name; needed if the signer allows several
    #[arg(long, value_name = "NAME")]
    login: Option<String>,
    /// ssh: permit port forwarding, as `ssh -J` needs it on the jump host
    #[arg(long, hide_short_help = true)]
    forwarding: bool,
    /// ssh, jwt: how long it is valid; by default 1h, or the signer's limit if that is less
    #[arg(long = "for", value_name = "DURATION", value_parser = parse_lifetime)]
    lifetime: Option<u32>,
    /// jwt: the action to approve, as a JSON object
    #[arg(long, value_name = "JSON")]
    action: Option<String>,
    /// jwt: write the secret behind the claim `run_sha256` to this new file. It proves that the receipt is yours
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    pub(super) run_secret: Option<PathBuf>,
    /// safe: the address to pay or call
    #[arg(long, value_name = "ADDRESS")]
    to: Option<Address>,
    /// safe: the amount, like 2.5eth
    #[arg(long, value_name = "AMOUNT", requires = "to", value_parser = parse_wei)]
    value: Option<u128>,
    /// safe: the data of a call of a contract, as `cast calldata` prints it
    #[arg(long, value_name = "HEX", requires = "to", hide_short_help = true)]
    data: Option<CallData>,
    /// safe: take this nonce from an earlier request, which was withdrawn or whose call reverts
    #[arg(long, value_name = "NONCE", hide_short_help = true)]
    replace: Option<u64>,
    /// safe: with --replace, ask for a transaction that does nothing; with --resume, print the empty transaction of a
    /// request that was not approved
    #[arg(long, conflicts_with = "to", hide_short_help = true)]
    pub(super) empty: bool,
    #[command(flatten)]
    rpc: RpcArgs,
}

/// A request, and what the command does unless the user says otherwise.
pub(super) struct PreparedRequest {
    pub(super) request: SignatureRequest,
    pub(super) title: String,
    /// The file in which OpenSSH looks for the signature.
    pub(super) out: Option<PathBuf>,
}

fn missing(what: &str) -> Failure {
    Failure::say(Exit::Usage, format_args!("this signer needs {what}"))
}

impl RequestArgs {
    pub(super) fn check_kind(&self, kind: &str) -> Result<(), Failure> {
        check_options(
            kind,
            &[
                ("a file", self.input.is_some(), &["ssh", "file", "decisions"]),
                ("--login", self.login.is_some(), &["ssh"]),
                ("--forwarding", self.forwarding, &["ssh"]),
                ("--for", self.lifetime.is_some(), &["ssh", "jwt"]),
                ("--action", self.action.is_some(), &["jwt"]),
                ("--run-secret", self.run_secret.is_some(), &["jwt"]),
                ("--to", self.to.is_some(), &["safe"]),
                ("--replace", self.replace.is_some(), &["safe"]),
                ("--empty", self.empty, &["safe"]),
            ],
        )
    }

    pub(super) async fn prepare(
        &self,
        context: &mut Context<'_>,
        signer: &DecidingSigner,
    ) -> Result<PreparedRequest, Failure> {
        let definition = &signer.definition;
        self.check_kind(definition.kind.name())?;
        match &definition.kind {
            SignerKind::Ssh(settings) => self.ssh(settings),
            SignerKind::File(settings) => self.file(settings),
            SignerKind::Jwt(_) if self.run_secret.is_some() && definition.category.is_some() => {
                let what = "--run-secret needs a signer whose people decide by approval";
                Err(Failure::say(Exit::Usage, what))
            }
            SignerKind::Jwt(settings) => self.jwt(settings),
            SignerKind::Safe(_) => self.safe(context, signer).await,
            SignerKind::Ballot(_) => Err(Failure::say(Exit::Usage, "this signer casts the ballots of a body")
                .advise("see: aegis federation --help")),
        }
    }

    fn lifetime_s(&self, longest_s: u32) -> u32 {
        self.lifetime.unwrap_or(LIFETIME_S.min(longest_s))
    }

    fn ssh(&self, settings: &SshSettings) -> Result<PreparedRequest, Failure> {
        let path = self.input.as_ref().ok_or_else(|| missing("your public key, like ~/.ssh/id_ed25519.pub"))?;
        let public_key = text_file::read(path, KEY_FILE_BYTES_MAX)?.parse::<SshKey>();
        let public_key = public_key
            .map_err(|error| Failure::context(path.display())(error).advise("name the file that ends with .pub"))?;
        let login = match (&self.login, settings.logins.as_slice()) {
            (Some(login), _) | (None, [login]) => login.clone(),
            (None, logins) => {
                return Err(missing(&format!("--login, with one of: {}", logins.join(", "))));
            }
        };
        let stem = match path.extension() {
            Some(extension) if extension == "pub" => path.with_extension(""),
            _ => path.clone(),
        };
        Ok(PreparedRequest {
            title: format!("Log in as {login}"),
            out: (path != Path::new("-")).then(|| with_suffix(&stem, "-cert.pub")),
            request: SignatureRequest::Ssh(SshRequest {
                public_key,
                login,
                forwarding: self.forwarding,
                lifetime_s: self.lifetime_s(settings.longest_s),
            }),
        })
    }

    fn file(&self, settings: &FileSettings) -> Result<PreparedRequest, Failure> {
        let path = self.input.as_ref().ok_or_else(|| missing("the file to sign"))?;
        let unreadable = format!("cannot read {}", path.display());
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        Ok(PreparedRequest {
            title: format!("Sign {name}"),
            out: Some(with_suffix(path, ".sig")),
            request: SignatureRequest::File(FileRequest {
                sha256: sha256_of(path).map_err(Failure::context(unreadable))?,
                name: name.into_owned(),
                namespace: settings.namespace.clone(),
            }),
        })
    }

    fn jwt(&self, settings: &JwtSettings) -> Result<PreparedRequest, Failure> {
        let action = self.action.as_ref();
        let action = action.ok_or_else(|| missing(r#"--action, like '{"deploy": "4f2a"}'"#))?;
        let action =
            canonicalize(action, DOCUMENT_DEPTH_MAX).map_err(|error| text_file::json_fault("--action", action, &error));
        let action = action.map_err(|failure| failure.ending(Exit::Usage))?;
        Ok(PreparedRequest {
            title: format!("Approve {action}"),
            out: None,
            request: SignatureRequest::Jwt(JwtRequest {
                action: RawValue::from_string(action).map_err(Failure::context("--action"))?,
                lifetime_s: self.lifetime_s(settings.longest_s),
            }),
        })
    }

    async fn safe(&self, context: &mut Context<'_>, signer: &DecidingSigner) -> Result<PreparedRequest, Failure> {
        let (title, action) = match self.to {
            Some(to) if self.value.is_some() || self.data.is_some() => {
                let (value_wei, data) = (self.value.unwrap_or(0), self.data.clone().unwrap_or_default());
                let title = if data.is_empty() {
                    format!("Pay {} ETH to {to}", ether(value_wei))
                } else {
                    format!("Call {to}")
                };
                (title, SafeAction::Call { to, value_wei, data })
            }
            None if self.empty && self.replace.is_some() => ("Skip a transaction".to_owned(), SafeAction::Empty),
            _ => {
                return Err(missing("--to with --value or --data, or else --replace with --empty"));
            }
        };
        let wallet = signer.wallet()?;
        let chain = Chain::new(&self.rpc, Duration::from_secs(context.global.timeout))?;
        let mut request = chain.safe(wallet).await?.request(action);
        if let Some(nonce) = self.replace {
            if nonce < request.nonce {
                let what = format!("the Safe has already executed a transaction with the nonce {nonce}");
                return Err(Failure::say(Exit::Failed, what));
            }
            (request.nonce, request.replace) = (nonce, true);
        }
        if let SafeAction::Call { to, value_wei, data } = request.action.clone() {
            check_call(&mut context.console, &chain, wallet.address, &PlainCall { to, value_wei, data }).await?;
        }
        Ok(PreparedRequest { request: SignatureRequest::Safe(request), title, out: None })
    }
}

fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut path = OsString::from(path);
    path.push(suffix);
    path.into()
}
