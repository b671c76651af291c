//! Collects what is known about the settings and the roles of the nodes that a cluster has or had.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use aegis_answers::cluster::NodeNumber;
use aegis_config::{Config, Inheritance, SettingsReport};
use aegis_crypto::Digest;
use aegis_files::secret;

use crate::connection::cluster_settings::ClusterSettings;
use crate::operator::restore::{SETTINGS_ENDING, settings_file};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::local::SnapshotSummary;

/// The job of a node, in the order in which a restore numbers the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum NodeJob {
    Voter,
    Witness,
    Standby,
    ReadReplica,
}

impl NodeJob {
    /// Returns the job that a member has while it does not vote.
    fn without_vote(member: &aegis_answers::cluster::Member) -> Option<Self> {
        match (member.votes(), member.standby, member.witness) {
            (true, ..) => None,
            (_, true, _) => Some(Self::Standby),
            (_, _, true) => Some(Self::Witness),
            _ => Some(Self::ReadReplica),
        }
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Voter => "voting node",
            Self::Witness => "witness",
            Self::Standby => "standby",
            Self::ReadReplica => "read replica",
        }
    }
}

/// The facts about a node that a snapshot lacks.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeFacts {
    pub(crate) job_without_vote: Option<NodeJob>,
    pub(crate) zone: Option<String>,
}

/// Sources are added in the order of their importance.
#[derive(Debug, Default)]
pub(crate) struct OldNodes {
    pub(crate) settings: Inheritance,
    pub(crate) facts: BTreeMap<u64, NodeFacts>,
    /// The members that had not reported their settings, although others had.
    pub(crate) unreported: Vec<NodeNumber>,
    /// How often the cluster was restored, as far as the sources show it.
    pub(crate) restores: u64,
}

impl OldNodes {
    /// Begins with the files of `--settings-from`: nodes' configurations, or the settings of a backup.
    pub(crate) fn named(files: &[PathBuf], cluster: Digest) -> Result<Self, Failure> {
        let mut old = Self::default();
        let is_of_backup = |file: &&PathBuf| file.extension().is_some_and(|it| it == "json");
        let (backups, configs): (Vec<_>, Vec<_>) = files.iter().partition(is_of_backup);
        old.add_configs(configs)?;
        for file in backups {
            let missing = || {
                Failure::say(
                    Exit::NotFound,
                    format_args!("there is no {}", file.display()),
                )
            };
            old.add_cluster(&of_cluster(file, cluster)?.ok_or_else(missing)?, "");
        }
        Ok(old)
    }

    pub(crate) fn add_configs(
        &mut self,
        files: impl IntoIterator<Item = impl AsRef<Path>>,
    ) -> Result<(), Failure> {
        let mut reports = Vec::new();
        for file in files {
            let config = Config::load_file(file.as_ref()).map_err(Failure::failed)?;
            reports.push(SettingsReport {
                node: config.node.id,
                source: file.as_ref().display().to_string(),
                settings: config.settings(),
                admin_token_check: config.admin_token_check(),
            });
            let job = config.autopilot.standby.then_some(NodeJob::Standby);
            self.add_facts(config.node.id, job, config.autopilot.zone);
        }
        self.settings.add(reports);
        Ok(())
    }

    /// `origin` follows the name of each node in messages.
    pub(crate) fn add_cluster(&mut self, cluster: &ClusterSettings, origin: &str) {
        for member in &cluster.members {
            self.add_facts(
                member.id.0,
                NodeJob::without_vote(member),
                member.zone.clone(),
            );
        }
        self.add_settings(cluster, origin);
    }

    /// Adds the settings of a backup, and the later ones that can be found: those of `newer`, and of the newest backup in
    /// the same folder. The cluster may have been closed after the snapshot.
    pub(crate) fn add_backup(
        &mut self,
        file: &Path,
        snapshot: &SnapshotSummary,
        newer: Option<&Path>,
    ) -> Result<(), Failure> {
        let cluster = snapshot.cluster_id;
        if let Some(own) = of_cluster(&settings_file(file), cluster)? {
            self.add_cluster(&own, "");
        }
        match newer {
            Some(folder) if folder.is_dir() => {
                let configs = [folder.join("node.toml"), folder.join("../node.toml")];
                self.add_configs(configs.iter().find(|config| config.exists()))?;
            }
            Some(file) => {
                if let Some(later) = of_cluster(&settings_file(file), cluster)? {
                    self.add_settings(&later, &format!(" in {}", file.display()));
                }
            }
            None => {}
        }
        let newest = newest_in(secret::parent(file), cluster)?;
        if let Some((path, later)) = newest.filter(|(_, later)| later.index > snapshot.index) {
            self.add_settings(&later, &format!(" in {}", path.display()));
        }
        Ok(())
    }

    fn add_settings(&mut self, cluster: &ClusterSettings, origin: &str) {
        if self.settings.deciding().is_empty() && !cluster.nodes.is_empty() {
            self.unreported = cluster.unreported();
        }
        self.settings.add(cluster.reports(origin));
        self.restores = self.restores.max(cluster.restores());
    }

    fn add_facts(&mut self, node: u64, job: Option<NodeJob>, zone: Option<String>) {
        let facts = self.facts.entry(node).or_default();
        facts.job_without_vote = facts.job_without_vote.or(job);
        facts.zone = facts.zone.take().or(zone);
    }
}

fn of_cluster(file: &Path, cluster: Digest) -> Result<Option<ClusterSettings>, Failure> {
    match ClusterSettings::read(file)? {
        Some(found) if found.cluster_id != cluster => Err(Failure::say(
            Exit::Negative,
            format_args!(
                "{} has the settings of cluster {}, not of {cluster}",
                file.display(),
                found.cluster_id
            ),
        )),
        found => Ok(found),
    }
}

fn newest_in(
    folder: &Path,
    cluster: Digest,
) -> Result<Option<(PathBuf, ClusterSettings)>, Failure> {
    let paths =
        fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let paths: Vec<PathBuf> = paths.map_err(Failure::context(format!(
        "cannot list {}",
        folder.display()
    )))?;
    let paths = paths
        .into_iter()
        .filter(|path| path.to_string_lossy().ends_with(SETTINGS_ENDING));
    // The folder may have files of other programs and other users, which must not stop a restore.
    let found = paths.filter_map(|path| Some((path.clone(), of_cluster(&path, cluster).ok()??)));
    Ok(found.max_by_key(|(_, settings)| settings.index))
}
