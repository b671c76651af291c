//! Finds the running cluster that belongs to an operator's folder.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::cluster::Member;
use aegis_answers::incarnations::Incarnations;
use aegis_answers::node::ClusterStatus;
use aegis_client::readings::PATIENCE;
use aegis_client::{Answer, Client, ClientError};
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
    let (register, cluster) = (folder.register()?, folder.read_genesis()?.cluster_id());
    let recorded = register.nodes.iter().filter(|(_, node)| !node.is_gone && node.job_without_vote.is_none());
    let recorded = recorded.filter_map(|(id, node)| NodePlan::at(*id, &node.api_address, None));
    let named = context.global.endpoint.iter().map(|it| it.trim().to_owned());
    let named = BTreeSet::from_iter(named.filter(|it| !it.is_empty() && it != DEFAULT_ENDPOINT));
    let endpoints = &named | &recorded.map(|node| node.endpoint()).collect();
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
    let mut reason = NotAsked::NoAnswer;
    if endpoints.is_empty() {
        return Ok(Err(reason));
    }
    for file in std::iter::once(&folder.admin_token()).chain(&context.global.token_file) {
        let token = secret::read(file).map_err(Failure::failed)?;
        let client = Client::new(&endpoints, Some(&token), Some(&authorities), PATIENCE)?;
        let statuses = endpoints.iter().map(|endpoint| async { client.only(endpoint, PATIENCE)?.status().await });
        let statuses = join_all(statuses).await;
        let is_refusal = |error: &ClientError| error.refusal() == Some("unauthenticated");
        if statuses.iter().any(|it| it.as_ref().is_err_and(is_refusal)) {
            reason = NotAsked::TokenRefused;
        }
        let mut statuses =
            Vec::from_iter(endpoints.iter().zip(statuses).filter_map(|(endpoint, it)| Some((endpoint, it.ok()?))));
        let meant = statuses.iter().filter(|(endpoint, _)| named.contains(*endpoint));
        let meant = BTreeSet::from_iter(meant.map(|(_, it)| it.incarnation));
        statuses.retain(|(_, it)| meant.is_empty() || meant.contains(&it.incarnation));
        let (endpoints, statuses): (Vec<_>, Vec<_>) =
            statuses.into_iter().map(|(endpoint, it)| (endpoint.clone(), it)).unzip();
        if let Some(best) = best(&statuses) {
            let settings = ClusterSettings::ask(&client.preferring(&best.raw.endpoint), best).await;
            let status = best.value.clone();
            return Ok(Ok(RunningCluster {
                status,
                settings,
                reaches_leader: statuses.iter().any(|it| it.leader == Some(it.node_id)),
                client: client.preferring(&best.raw.endpoint),
                access: (endpoints, file.clone()),
                views: statuses.iter().map(|it| it.members.clone()).collect(),
            }));
        }
    }
    Ok(Err(reason))
}

/// Nodes from before a restore may still run. Among rivals, the incarnation that most nodes have wins, and then the newest state.
fn best(statuses: &[Answer<ClusterStatus>]) -> Option<&Answer<ClusterStatus>> {
    let current = Incarnations::of(statuses.iter().map(|it| &it.value)).current();
    statuses.iter().filter(|status| current.contains(&status.incarnation)).max_by_key(|status| {
        let alike = statuses.iter().filter(|other| other.incarnation == status.incarnation);
        (alike.count(), status.leader.is_some(), status.applied_index)
    })
}
