//! The roles and the settings of all nodes of a cluster, and the file in which a backup records them.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;

use aegis_answers::Condition;
use aegis_answers::cluster::{Hindrance, Member, NodeNumber, NodeSettings};
use aegis_answers::node::ClusterStatus;
use aegis_client::Client;
use aegis_client::readings::PATIENCE;
use aegis_config::SettingsReport;
use aegis_crypto::Digest;
use aegis_offline::folder::split_address;
use aegis_offline::{BackupPart, is_backup, read_part};
use futures::future::join_all;
use serde::{Deserialize, Serialize};

use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct ClusterSettings {
    pub(crate) cluster_id: Digest,
    pub(crate) incarnation: u64,
    /// The log index that the cluster had reached. It also grows with each restore.
    pub(crate) index: u64,
    pub(crate) members: Vec<Member>,
    /// The members that have reported their settings.
    pub(crate) nodes: Vec<NodeSettings>,
    /// Warnings about what the nodes keep in their own folders, which a restore forgets.
    pub(crate) marks: Vec<String>,
}

impl ClusterSettings {
    /// Asks each endpoint, and the other members through the first one that answers.
    pub(crate) async fn ask(client: &Client, status: &ClusterStatus) -> Self {
        let is_member = |answer: &NodeSettings| {
            status.member(answer.node_id).is_some()
                && (answer.cluster_id, answer.incarnation) == (status.cluster_id, status.incarnation)
        };
        let (silent, members): (Vec<_>, Vec<_>) = status.members.iter().partition(|it| it.is_silent());
        let endpoints = client
            .endpoints()
            .filter(|endpoint| silent.iter().all(|it| client.endpoint_of(&it.api_address) != *endpoint));
        let answers = endpoints.map(|endpoint| async move {
            let node = client.only(endpoint, PATIENCE).ok()?;
            Some((node.node_settings().await.ok()?.value, node)).filter(|(it, _)| is_member(it))
        });
        let (mut nodes, mut relay) = (BTreeMap::new(), None);
        for (answer, node) in join_all(answers).await.into_iter().flatten() {
            nodes.entry(answer.node_id).or_insert(answer);
            relay.get_or_insert(node);
        }
        let others = members.iter().filter(|it| !nodes.contains_key(&it.id)).map(|member| async {
            let answer = relay.as_ref()?.member_settings(member.id).await.ok()?.value;
            (answer.node_id == member.id && is_member(&answer)).then_some((member.id, answer))
        });
        nodes.extend(join_all(others).await.into_iter().flatten());
        Self {
            cluster_id: status.cluster_id,
            incarnation: status.incarnation,
            index: status.applied_index,
            members: status.members.clone(),
            nodes: nodes.into_values().collect(),
            marks: marks(status),
        }
    }

    /// Returns the names from `--also-named`, which all nodes have in their certificates beside their own.
    pub(crate) fn shared_names(&self) -> Vec<String> {
        let is_own = |name: &str| {
            self.members.iter().any(|it| split_address(&it.api_address).is_some_and(|(host, _)| host == name))
        };
        let is_shared = |name: &&String| {
            *name != "localhost" && !is_own(name) && self.nodes.iter().all(|it| it.host_names.contains(name))
        };
        self.nodes.iter().take(1).flat_map(|it| &it.host_names).filter(is_shared).cloned().collect()
    }

    /// Returns the numbers of the members whose settings are missing.
    pub(crate) fn unreported(&self) -> Vec<NodeNumber> {
        let members = self.members.iter().map(|member| member.id);
        members.filter(|id| self.nodes.iter().all(|node| node.node_id != *id)).collect()
    }

    pub(crate) fn restores(&self) -> u64 {
        // The nodes agree on it, unless one lies.
        self.nodes.iter().map(|node| node.restores).min().unwrap_or(0)
    }

    /// Returns the authorities that all nodes trust, or `None` if no node has named any.
    pub(crate) fn authorities(&self) -> Option<Vec<Digest>> {
        let mut lists = self.nodes.iter().map(|node| &node.authorities).filter(|it| !it.is_empty());
        let mut common = lists.next()?.clone();
        common.retain(|authority| lists.clone().all(|list| list.contains(authority)));
        Some(common)
    }

    /// `origin` follows the name of each node in messages.
    pub(crate) fn reports(&self, origin: &str) -> Vec<SettingsReport> {
        let report = |node: &NodeSettings| SettingsReport {
            node: node.node_id.0,
            source: format!("node {}{origin}", node.node_id),
            settings: node.settings.clone(),
            admin_token_check: node.admin_token_check,
        };
        self.nodes.iter().map(report).collect()
    }

    /// Reads a backup, or a file with only its settings. Returns `None` if there is no such file or part.
    pub(crate) fn read(path: &Path) -> Result<Option<Self>, Failure> {
        let what = format!("cannot read the settings in {}", path.display());
        match if is_backup(path) { read_part(path, BackupPart::Settings) } else { aegis_files::text::read(path) } {
            Ok(text) => serde_json::from_str(&text).map_err(|error| {
                let advice = "fetch the file again; or remove it, and name a node.toml with --settings-from";
                Failure::context(what)(error).ending(Exit::Negative).advise(advice)
            }),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(Failure::context(what)(error)),
        }
    }
}

fn marks(status: &ClusterStatus) -> Vec<String> {
    let mut kept_back = status.level.iter().flat_map(|level| &level.kept_back);
    let hold = kept_back.any(|it| it.reason == Hindrance::Holds).then(|| {
        "the level was held, but rises again after a restore. Run `aegis cluster level hold` as soon as the nodes run."
            .to_owned()
    });

    let distrusted = status.alarms.iter().filter(|alarm| alarm.code == Condition::DistrustedNode);
    let distrusted = distrusted.map(|alarm| {
        let (node, problem) = (status.node_id, plain(alarm.problem()));
        format!("node {node} had reported: {problem}. Restored nodes accept every leader again.")
    });
    hold.into_iter().chain(distrusted).collect()
}
