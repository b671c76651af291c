//! Finds the running cluster that belongs to an operator's folder.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::cluster::Member;
use aegis_answers::incarnations::Incarnations;
use aegis_answers::node::ClusterStatus;
use aegis_client::readings::PATIENCE;
use aegis_client::{Answer, Client};
use aegis_files::secret;
use aegis_offline::folder::{ClusterFolder, NodePlan, split_address};
use futures::future::join_all;
use tokio::time::{Instant, sleep};

use crate::connection::cluster_settings::ClusterSettings;
use crate::connection::context::{Context, DEFAULT_ENDPOINT};
use crate::terminal::failure::{Exit, Failure};

const POLL: Duration = Duration::from_millis(500);

pub(super) struct RunningCluster {
    pub(super) status: ClusterStatus,
    pub(super) settings: ClusterSettings,
    pub(super) reaches_leader: bool,
    /// The endpoints at which this cluster has answered, and the token that it has accepted.
    pub(super) access: (Vec<String>, PathBuf),
    pub(super) client: Client,
    /// The members, as each endpoint knows them.
    views: Vec<Vec<Member>>,
}

impl RunningCluster {
    /// Returns the host that most of the answering nodes name for a member. A dishonest node could name a machine of its own.
    pub(super) fn host_of(&self, id: u64) -> Option<&str> {
        let members = self.views.iter().filter_map(|view| view.iter().find(|it| it.id.0 == id));
        let hosts = members.filter_map(|it| Some(split_address(&it.api_address)?.0));
        hosts.clone().find(|host| 2 * hosts.clone().filter(|it| it == host).count() > self.views.len())
    }
}

/// Opens the cluster's folder that has the token in its operator's folder.
pub(super) fn folder_of_token(context: &Context<'_>) -> Result<ClusterFolder, Failure> {
    let operator = context.global.token_file.as_deref().map(secret::parent).ok_or_else(|| {
        Failure::say(Exit::Usage, "--through needs AEGIS_TOKEN_FILE to name the token in the operator's folder")
    })?;
    Ok(ClusterFolder::around(operator)?)
}

/// Like [`ask`], but waits for a leader until `--timeout`.
pub(super) async fn require(context: &Context<'_>, folder: &ClusterFolder) -> Result<RunningCluster, Failure> {
    let end = Instant::now() + Duration::from_secs(context.global.timeout);
    loop {
        match ask(context, folder).await? {
            Ok(running) if running.reaches_leader => return Ok(running),
            Ok(_) | Err(NotAsked::NoAnswer) if Instant::now() < end => sleep(POLL).await,
            _ => {
                return Err(Failure::say(
                    Exit::Unreachable,
                    "no leader answers and accepts the token; nothing was changed",
                ));
            }
        }
    }
}

/// The reason why a running cluster was not found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NotAsked {
    NoAnswer,
    TokenRefused,
}

/// Asks the nodes at `--endpoint`, or else at the addresses of the voters in the register, which may be those of a copy.
pub(super) async fn ask(
    context: &Context<'_>,
    folder: &ClusterFolder,
) -> Result<Result<RunningCluster, NotAsked>, Failure> {
    let AnsweringNodes { statuses, refusing, access } = answering(context, folder, BTreeSet::new()).await?;
    let named = named_endpoints(context);
    let meant = statuses.iter().filter(|it| named.contains(it.raw.endpoint.as_str()));
    let meant = BTreeSet::from_iter(meant.map(|it| it.incarnation));
    let statuses =
        Vec::from_iter(statuses.into_iter().filter(|it| meant.is_empty() || meant.contains(&it.incarnation)));
    let (Some(best), Some((client, token_file))) = (best(&statuses), access) else {
        return Ok(Err(if refusing.is_empty() { NotAsked::NoAnswer } else { NotAsked::TokenRefused }));
    };
    let client = client.preferring(&best.raw.endpoint);
    Ok(Ok(RunningCluster {
        status: best.value.clone(),
        settings: ClusterSettings::ask(&client, best).await,
        reaches_leader: statuses.iter().any(|it| it.leader == Some(it.node_id)),
        client,
        access: (statuses.iter().map(|it| it.raw.endpoint.clone()).collect(), token_file),
        views: statuses.iter().map(|it| it.members.clone()).collect(),
    }))
}

fn named_endpoints(context: &Context<'_>) -> BTreeSet<String> {
    let named = context.global.endpoint.iter().map(|it| it.trim().to_owned());
    named.filter(|it| !it.is_empty() && it != DEFAULT_ENDPOINT).collect()
}

/// The nodes of a cluster that answer, of any incarnation.
#[derive(Default)]
pub(super) struct AnsweringNodes {
    pub(super) statuses: Vec<Answer<ClusterStatus>>,
    /// The endpoints that have refused a token.
    pub(super) refusing: BTreeSet<String>,
    /// A client with the token that has read the statuses, and the token's file.
    pub(super) access: Option<(Client, PathBuf)>,
}

/// Asks the nodes at `--endpoint`, at the addresses of the voters in the register, and at `further` endpoints.
pub(super) async fn answering(
    context: &Context<'_>,
    folder: &ClusterFolder,
    further: BTreeSet<String>,
) -> Result<AnsweringNodes, Failure> {
    let (register, cluster) = (folder.register()?, folder.read_genesis()?.cluster_id());
    let recorded = register.nodes.iter().filter(|(_, node)| !node.is_gone && node.job_without_vote.is_none());
    let recorded = recorded.filter_map(|(id, node)| NodePlan::at(*id, &node.api_address, None));
    let mut endpoints = &named_endpoints(context) | &further;
    endpoints.extend(recorded.map(|node| node.endpoint()));
    let mut authorities = context.authority()?.unwrap_or_default();
    authorities.push(b'\n');
    authorities.extend(folder.read_authority()?.into_bytes());

    // The shell's variables may name another cluster, which must not see this cluster's token.
    let found = endpoints.into_iter().map(|endpoint| async {
        let client = Client::new(std::slice::from_ref(&endpoint), None, Some(&authorities), PATIENCE);
        let found = client.ok()?.cluster_id().await.ok()?;
        (found == cluster).then_some(endpoint)
    });
    let endpoints: Vec<_> = join_all(found).await.into_iter().flatten().collect();
    let mut nodes = AnsweringNodes::default();
    if endpoints.is_empty() {
        return Ok(nodes);
    }
    for file in std::iter::once(&folder.admin_token()).chain(&context.global.token_file) {
        let token = secret::read(file).map_err(Failure::failed)?;
        let client = Client::new(&endpoints, Some(&token), Some(&authorities), PATIENCE)?;
        let statuses = endpoints.iter().map(|endpoint| async { client.only(endpoint, PATIENCE)?.status().await });
        for (endpoint, status) in endpoints.iter().zip(join_all(statuses).await) {
            match status {
                Ok(status) => nodes.statuses.push(status),
                Err(error) => {
                    nodes.refusing.extend((error.refusal() == Some("unauthenticated")).then(|| endpoint.clone()))
                }
            }
        }
        if !nodes.statuses.is_empty() {
            nodes.access = Some((client, file.clone()));
            break;
        }
    }
    Ok(nodes)
}

/// Nodes from before a restore may still run. Among rivals, the incarnation that most nodes have wins, and then the newest state.
fn best(statuses: &[Answer<ClusterStatus>]) -> Option<&Answer<ClusterStatus>> {
    let current = Incarnations::of(statuses.iter().map(|it| &it.value)).current();
    statuses.iter().filter(|status| current.contains(&status.incarnation)).max_by_key(|status| {
        let alike = statuses.iter().filter(|other| other.incarnation == status.incarnation);
        (alike.count(), status.leader.is_some(), status.applied_index)
    })
}
