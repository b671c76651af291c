//! `aegis registrar serve`.

use std::net::SocketAddr;
use std::path::PathBuf;

use aegis_answers::node::ClusterStatus;
use aegis_client::{Client, home, until_answered};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_registrar::{ClusterFacts, JoinQueue, JoinRules, Logins, Provider, ProviderError, RegistrarServer, base_url};
use clap::Args;
use reqwest::Url;
use serde_json::json;
use tokio::net::TcpListener;

use super::RegistrarKey;
use crate::connection::context::Context;
use crate::connection::waiting;
use crate::extensions::supervision::SupervisionArgs;
use crate::terminal::console::note_for_operator;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;

#[derive(Debug, Args)]
pub(crate) struct EnrolmentServeArgs {
    #[command(flatten)]
    key: RegistrarKey,
    /// The folder for pending requests; created if it does not exist
    #[arg(long, value_name = "FOLDER", default_value = "registrar")]
    dir: PathBuf,
    /// The address to listen on. For other machines, put an HTTPS proxy in front, or add --certificate
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:8010")]
    listen: SocketAddr,
    /// The certificate with which the registrar serves HTTPS; it is read again when it changes
    #[arg(long, value_name = "FILE", requires_all = ["certificate_key", "public_url"], hide_short_help = true)]
    certificate: Option<PathBuf>,
    /// The private key of --certificate
    #[arg(long, value_name = "FILE", requires = "certificate", hide_short_help = true)]
    certificate_key: Option<PathBuf>,
    /// The URL at which people's browsers reach the registrar
    #[arg(long, value_name = "URL")]
    public_url: Option<Url>,
    /// An OpenID Connect provider at which people log in to get an invitation
    #[arg(long, value_name = "URL", requires = "client_id", value_parser = parse_issuer)]
    issuer: Option<String>,
    /// The client id that the provider issued to this registrar
    #[arg(long, value_name = "ID", requires = "issuer")]
    client_id: Option<String>,
    /// The file with the client secret that the provider issued (0600)
    #[arg(long, value_name = "FILE", requires = "issuer")]
    client_secret: Option<PathBuf>,
    #[command(flatten)]
    admission: JoinRuleArgs,
    #[command(flatten)]
    supervision: SupervisionArgs,
}

/// Rules on who may join. Somebody must satisfy each kind of rule that is given.
#[derive(Clone, Debug, Args)]
struct JoinRuleArgs {
    /// Admit people of this domain. With Google, they must belong to its Workspace; with other providers, they need a
    /// verified email address of the domain
    #[arg(long = "allow-domain", value_name = "DOMAIN", value_delimiter = ',', requires = "issuer")]
    domains: Vec<String>,
    /// Admit the person with this email address, which the provider must have verified
    #[arg(long = "allow-email", value_name = "ADDRESS", value_delimiter = ',', requires = "issuer")]
    emails: Vec<String>,
    /// Admit only members of this group
    #[arg(long = "allow-group", value_name = "GROUP", value_delimiter = ',', requires = "issuer")]
    groups: Vec<String>,
    /// The claim in which the provider lists a person's groups
    #[arg(long, value_name = "CLAIM", default_value = "groups")]
    group_claim: String,
    /// Admit only people of this Microsoft Entra tenant, by its id
    #[arg(long = "allow-tenant", value_name = "ID", value_delimiter = ',', requires = "issuer")]
    tenants: Vec<String>,
    /// Admit everybody who can log in, with a vote for each account
    #[arg(long, requires = "issuer", conflicts_with_all = ["domains", "emails", "groups", "tenants"])]
    allow_anyone: bool,
}

impl From<JoinRuleArgs> for JoinRules {
    fn from(args: JoinRuleArgs) -> Self {
        Self {
            domains: args.domains,
            emails: args.emails,
            groups: args.groups,
            group_claim: args.group_claim,
            tenants: args.tenants,
        }
    }
}

/// Checks an issuer's URL, but keeps its spelling, since providers compare it letter by letter.
fn parse_issuer(text: &str) -> Result<String, String> {
    let url: Url = text.parse().map_err(|error| format!("{error}"))?;
    match url.scheme() {
        "https" | "http" => Ok(text.to_owned()),
        _ => Err("it must begin with https://".to_owned()),
    }
}

impl EnrolmentServeArgs {
    pub(super) async fn serve(&self, context: &mut Context<'_>) -> Result<(), Failure> {
        let files = self.certificate.as_deref().zip(self.certificate_key.as_deref());
        let security =
            files.map(|(certificate, key)| aegis_node::follow_certificate(certificate, key, note_for_operator));
        let security = security.transpose().map_err(Failure::failed)?;
        if security.is_none() && !self.listen.ip().is_loopback() {
            return Err(Failure::say(
                Exit::Usage,
                "--listen must be a loopback address: the registrar sends tokens over plain HTTP",
            )
            .advise("listen on 127.0.0.1, and put an HTTPS proxy in front; or add --certificate"));
        }
        let listener = TcpListener::bind(self.listen).await;
        let listener = listener.map_err(Failure::context(format!("cannot listen on {}", self.listen)))?;
        let address = listener.local_addr().map_err(Failure::failed)?;
        let public_url = self.public_url.as_ref().map_or_else(|| format!("http://{address}"), base_url);
        let logins = self.logins(context, &public_url).await?;
        let client = context.client()?;
        let mut supervision = self.supervision.begin(context, "registrar", &client).await?;
        let status = waiting::for_cluster(&mut context.console, &client).await?;
        // A cluster that has just started may have no leader yet. Nobody can join before it has one.
        let genesis = until_answered(|| async {
            client.policies().await?;
            client.genesis_bytes().await
        });
        let genesis = genesis.await?;
        let queue = JoinQueue::open(&self.dir)?;
        queue.note_address(&public_url)?;
        let endpoint = endpoint(&client, status);
        if is_local(&endpoint) && !is_local(&public_url) {
            context.console.note(format_args!(
                "people on other machines cannot reach the cluster at {endpoint}: set `api.public_url` on its nodes"
            ));
        }
        let cluster_id = Digest::of(&genesis);
        let space = home::current(&client).await?;
        let cluster = ClusterFacts {
            endpoint: Some(endpoint),
            authority: text(context.authority()?, "the authority's certificate")?,
            genesis: text(Some(genesis.into()), "the genesis document")?,
        };
        let (key, url) = (self.key.read()?, public_url.clone());
        let registrar = RegistrarServer::new(&client, key, queue, url, cluster_id, cluster).with_logins(logins, space);
        context.console.show(&json!({"url": public_url}), format_args!("the registrar listens at {public_url}"))?;
        let mut stop = StopSignals::new()?;
        let stop = async move { stop.asked().await };
        supervision.mark_started();
        registrar.serve(listener, security, stop, &supervision.health, note_for_operator).await;
        Ok(())
    }

    /// Sets up the login, if an issuer is configured. The provider is checked at once, to show wrong settings to the
    /// operator before anybody logs in.
    async fn logins(&self, context: &mut Context<'_>, public_url: &str) -> Result<Option<Logins>, Failure> {
        let (Some(issuer), Some(client_id)) = (&self.issuer, &self.client_id) else {
            return Ok(None);
        };
        let rules = JoinRules::from(self.admission.clone());
        if rules.is_open() && !self.admission.allow_anyone {
            let doubt = format_args!("anybody who can create accounts at {issuer} would get a vote for each");
            return Err(Failure::say(Exit::Usage, doubt).advise(
                "say who may join with --allow-domain example.org, --allow-email, --allow-group or --allow-tenant; or \
                 accept that with --allow-anyone",
            ));
        }
        let secret = self.client_secret.as_deref().map(secret::read).transpose().map_err(Failure::failed)?;
        let secret = secret.as_deref().map(String::as_str);
        let provider = Provider::new(issuer, client_id, secret, public_url).map_err(Failure::failed)?;
        match provider.check().await {
            Ok(()) => {}
            Err(error @ ProviderError::Away { .. }) => {
                let what = format_args!("{error}; people can log in once it answers");
                context.console.note(what);
            }
            Err(error @ ProviderError::Unfit(_)) => {
                let failure = Failure::failed(error);
                return Err(if issuer.contains("//github.com") {
                    failure.advise(
                        "GitHub is not an OpenID Connect provider: use one that logs people in with GitHub, like Dex \
                     or Keycloak",
                    )
                } else {
                    failure
                });
            }
        }
        Ok(Some(Logins::new(provider, rules)))
    }
}

/// Returns true if only this machine can reach the address.
pub(super) fn is_local(url: &str) -> bool {
    url.contains("://127.") || url.contains("://localhost") || url.contains("://[::1]")
}

/// The cluster's address for people: the public URL that its operator set, or else the endpoints that this registrar
/// uses.
fn endpoint(client: &Client, status: ClusterStatus) -> String {
    let own = || client.endpoints().collect::<Vec<_>>().join(",");
    status.public_url.unwrap_or_else(own)
}

fn text(bytes: Option<Vec<u8>>, what: &str) -> Result<Option<String>, Failure> {
    let text = bytes.map(String::from_utf8).transpose();
    text.map_err(Failure::context(what.to_owned()))
}
