//! Gets log entries from the nodes. While two of them answer, two must send the same bytes.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use aegis_answers::cluster::BackupReport;
use aegis_answers::incarnations::Incarnations;
use aegis_answers::node::ClusterStatus;
use aegis_client::{Client, ClientError};
use aegis_crypto::Digest;
use aegis_crypto::succession::Succession;
use aegis_offline::{LOG_FILE_BYTES_MAX, LogFile};
use futures::StreamExt as _;
use futures::future::OptionFuture;
use futures::stream::FuturesUnordered;
use tokio::time::{Instant, sleep_until};

use crate::terminal::failure::{Exit, Failure};

const PATIENCE: Duration = Duration::from_secs(3);
/// Once two nodes have answered, a round waits no longer for the others.
const STRAGGLER_WAIT: Duration = Duration::from_millis(750);

/// A client for each endpoint.
pub(super) struct LogNodes(Vec<Client>);

/// The nodes of the present incarnation. The one that has applied most comes first.
pub(super) struct AnsweringNodes<'a> {
    nodes: Vec<(&'a Client, ClusterStatus)>,
    pub(super) cluster: Digest,
    pub(super) incarnation: u64,
    /// The last entry that enough of them have.
    pub(super) applied: u64,
}

impl LogNodes {
    pub(super) fn new(client: &Client) -> Result<Self, Failure> {
        let only = |endpoint| Ok(client.only(endpoint, PATIENCE)?.with_stall_timeout(PATIENCE));
        client.endpoints().map(only).collect::<Result<_, _>>().map(Self)
    }

    /// Asks all nodes how far they are, and tells them how far the backup of the `followed` cluster is.
    pub(super) async fn ask(&self, followed: Option<(Digest, BackupReport)>) -> Result<AnsweringNodes<'_>, Failure> {
        let asked = self.0.iter().map(|node| async move {
            let report = OptionFuture::from(followed.map(|(_, report)| node.send_backup_report(report)));
            let (status, reported) = tokio::join!(node.status(), report);
            let status = status?.value;
            reported.transpose().map(|_| (node, status))
        });
        let (mut asked, end) = (FuturesUnordered::from_iter(asked), Instant::now() + STRAGGLER_WAIT);
        let (mut answers, mut failure) = (Vec::new(), None::<ClientError>);
        loop {
            tokio::select! {
                answer = asked.next() => match answer {
                    Some(Ok(answer)) => answers.push(answer),
                    Some(Err(error)) => failure = failure.filter(|it| !it.is_unanswered()).or(Some(error)),
                    None => break,
                },
                () = sleep_until(end), if answers.len() > 1 => break,
            }
        }
        match (answers.first().map(|(_, status)| status.cluster_id), failure) {
            (None, Some(error)) => Err(error.into()),
            (first, _) => {
                AnsweringNodes::of(answers, followed.map(|(cluster, _)| cluster).or(first), followed.is_some())
            }
        }
    }
}

impl<'a> AnsweringNodes<'a> {
    /// At the start, a node of another cluster is a mistake in `--endpoint`. Later it must not stop the backups.
    fn of(
        mut nodes: Vec<(&'a Client, ClusterStatus)>,
        cluster: Option<Digest>,
        has_started: bool,
    ) -> Result<Self, Failure> {
        let foreign = nodes.extract_if(.., |(_, it)| Some(it.cluster_id) != cluster).count();
        let current = Vec::from_iter(Incarnations::of(nodes.iter().map(|(_, it)| it)).current());
        let (Some(cluster), [incarnation], true) = (cluster, &current[..], has_started || foreign == 0) else {
            return Err(Failure::say(
                Exit::Failed,
                "the endpoints belong to different clusters, or to a cluster and its copy",
            )
            .advise("name the nodes of one cluster with --endpoint"));
        };
        let own = nodes.into_iter().filter(|(_, it)| it.incarnation == *incarnation);
        let mut nodes = Vec::from_iter(BTreeMap::from_iter(own.map(|it| (it.1.node_id, it))).into_values());
        nodes.sort_by_key(|(_, it)| Reverse(it.applied_index));
        let applied = nodes[..nodes.len().min(2)].last().map_or(0, |(_, it)| it.applied_index);
        Ok(Self { nodes, cluster, incarnation: *incarnation, applied })
    }

    pub(super) fn has_ended(&self, incarnation: u64) -> bool {
        self.nodes.iter().any(|(_, status)| {
            let statement = status.succession.as_deref().and_then(Succession::parse);
            statement.is_some_and(|it| it.ends(&self.cluster, incarnation, &status.authority_keys))
        })
    }

    /// Returns `None` if too few nodes still have the next entry.
    pub(super) async fn entries_after(&self, after: u64) -> Result<Option<LogFile>, Failure> {
        let (mut files, mut is_purged, mut failure) = (Vec::new(), false, None);
        for (node, _) in &self.nodes {
            match self.download(node, after).await {
                Ok(file) if self.nodes.len() == 1 || files.contains(&file) => return Ok(Some(file)),
                Ok(file) => files.push(file),
                Err(failed) if failed.cause::<ClientError>().is_some_and(|it| it.refusal() == Some("not_found")) => {
                    is_purged = true;
                }
                Err(failed) => failure = Some(failed),
            }
        }
        match failure {
            None if is_purged => Ok(None),
            failure => Err(failure.unwrap_or_else(|| {
                Failure::say(Exit::Negative, format_args!("no two nodes have the same log after entry {after}"))
                    .advise("run `aegis doctor`")
            })),
        }
    }

    async fn download(&self, node: &Client, after: u64) -> Result<LogFile, Failure> {
        let (mut stream, mut bytes) = (node.log_file(after, self.applied).await.map_err(Failure::failed)?, Vec::new());
        while bytes.len() <= LOG_FILE_BYTES_MAX
            && let Some(piece) = stream.next().await?
        {
            bytes.extend(piece);
        }
        let unusable = || Failure::context(format!("cannot use the log of {}", stream.endpoint));
        let (file, _) = LogFile::decode(&bytes).map_err(unusable())?;
        let is_asked = (file.cluster_id, file.incarnation, file.after) == (self.cluster, self.incarnation, after);
        if is_asked && file.last() > after {
            Ok(file)
        } else {
            Err(Failure::say(
                Exit::Negative,
                format_args!("{} has not sent the entries after {after}", stream.endpoint),
            ))
        }
    }
}
