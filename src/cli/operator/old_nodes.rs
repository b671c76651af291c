//! Collects what is known about the settings and the roles of the nodes that a cluster has or had.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use aegis_answers::cluster::NodeNumber;
use aegis_config::{Config, Inheritance, SettingsReport};
use aegis_crypto::Digest;
use aegis_offline::decision::NodeFacts;
use aegis_offline::folder::{Authorities, NodeJob, Register};
use aegis_offline::{SnapshotSummary, is_backup};

use crate::connection::cluster_settings::ClusterSettings;
use crate::operator::backup_paths::{SETTINGS_ENDING, settings_file};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// Sources are added in the order of their importance.
#[derive(Debug, Default)]
pub(crate) struct OldNodes {
    pub(crate) settings: Inheritance,
    pub(crate) facts: BTreeMap<u64, NodeFacts>,
    /// The members that had not reported their settings, although others had.
    pub(crate) unreported: Vec<NodeNumber>,
    /// The further names in the certificates of the nodes, as the newest source has them.
    pub(crate) names: Vec<String>,
    /// The highest number of restores that a source reports.
    pub(crate) restores: u64,
    /// The digests of the authorities that the nodes of the newest source trusted.
    authorities: Option<(u64, Vec<Digest>)>,
    /// A time at which that source was current. An authority from before it, which the nodes did not trust, was dropped.
    pub(crate) known_at: Option<SystemTime>,
    /// The authorities that the nodes trust which are still on their machines, by the names of the machines.
    pub(crate) machines: Vec<(String, Vec<Digest>)>,
    /// Things that the old nodes knew, and that restored ones do not.
    pub(crate) warnings: Vec<String>,
}

impl OldNodes {
    /// Begins with the files of `--settings-from`: nodes' configurations, backups, or the settings beside a snapshot.
    pub(crate) fn named(files: &[PathBuf], cluster: Digest) -> Result<Self, Failure> {
        let mut old = Self::default();
        let is_of_backup = |file: &&PathBuf| file.extension().is_some_and(|it| it == "json") || is_backup(file);
        let (backups, configs): (Vec<_>, Vec<_>) = files.iter().partition(is_of_backup);
        old.add_configs(configs, cluster)?;
        for file in backups {
            let missing = || Failure::say(Exit::NotFound, format_args!("there are no settings in {}", file.display()));
            old.add_cluster(&of_cluster(file, cluster)?.ok_or_else(missing)?);
        }
        Ok(old)
    }

    pub(crate) fn add_configs(
        &mut self,
        files: impl IntoIterator<Item = impl AsRef<Path>>,
        cluster: Digest,
    ) -> Result<(), Failure> {
        let mut reports = Vec::new();
        for file in files {
            let config = Config::load_file(file.as_ref()).map_err(Failure::failed)?;
            // The file may have been copied without its genesis document.
            if aegis_files::text::read_issued(&config.cluster.genesis)
                .is_ok_and(|genesis| Digest::of(genesis) != cluster)
            {
                let what = format_args!("{} belongs to another cluster", file.as_ref().display());
                return Err(Failure::say(Exit::Negative, what));
            }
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

    pub(crate) fn add_cluster(&mut self, cluster: &ClusterSettings) {
        for member in &cluster.members {
            self.add_facts(member.id.0, NodeJob::without_vote(member), member.zone.clone());
        }
        self.add_settings(cluster, "");
    }

    /// Adds the settings beside a snapshot.
    pub(crate) fn add_backup(&mut self, snapshot: &Path, cluster: Digest) -> Result<(), Failure> {
        if let Some(own) = of_cluster(&settings_file(snapshot), cluster)? {
            self.add_cluster(&own);
            self.warnings.extend(own.marks.iter().map(|it| plain(it)));
        }
        Ok(())
    }

    /// Adds the settings beside a later snapshot. The cluster may have been closed in the meantime.
    pub(crate) fn add_later(&mut self, snapshot: &Path, name: &str, cluster: Digest) -> Result<(), Failure> {
        if let Some(later) = of_cluster(&settings_file(snapshot), cluster)? {
            self.add_settings(&later, &format!(" in {name}"));
        }
        Ok(())
    }

    /// Adds the newest settings in a folder of backups. They can be read even if their snapshot is encrypted.
    pub(crate) fn add_newest_in(&mut self, folder: &Path, snapshot: &SnapshotSummary) -> Result<(), Failure> {
        let newest = self.newest_in(folder, snapshot.cluster_id)?;
        if let Some((path, later)) = newest.filter(|(_, later)| later.index > snapshot.index) {
            self.add_settings(&later, &format!(" in {}", path.display()));
        }
        Ok(())
    }

    /// Adds what the operator's folder knows about the nodes at these addresses. A node that has restarted does not know
    /// the job and the zone of a silent member.
    pub(crate) fn add_register(&mut self, register: &Register, is_same: impl Fn(u64, &str) -> bool) {
        for (id, node) in &register.nodes {
            if is_same(*id, &node.api_address) {
                self.add_facts(*id, node.job_without_vote, node.zone.clone());
            }
        }
    }

    /// Returns the authorities of the operator's folder that new nodes must not get, or `None` if nothing shows which they are.
    /// Fails if the one that would sign their certificates is among them.
    pub(crate) fn dropped(&self, folder: &Authorities) -> Result<Option<Vec<Digest>>, Failure> {
        let mut dropped = match (&self.authorities, self.known_at) {
            (None, _) => None,
            (Some((_, trusted)), known_at) => match (folder.dropped_by(trusted), known_at) {
                (None, Some(time)) if folder.created_at > time => Some(Vec::new()),
                (None, Some(_)) => {
                    return Err(outdated("the cluster has dropped the authority of this operator's folder", ""));
                }
                (dropped, _) => dropped,
            },
        };
        for (name, trusted) in self.machines.iter().filter(|(_, trusted)| !trusted.is_empty()) {
            let what = format!("{name} does not trust the authority of this operator's folder");
            let advice = "; then copy that file to each node, and renew its certificates";
            dropped.get_or_insert_default().extend(folder.dropped_by(trusted).ok_or_else(|| outdated(&what, advice))?);
        }
        Ok(dropped)
    }

    fn newest_in(&mut self, folder: &Path, cluster: Digest) -> Result<Option<(PathBuf, ClusterSettings)>, Failure> {
        let paths = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
        let paths: Vec<PathBuf> = paths.map_err(Failure::context(format!("cannot list {}", folder.display())))?;
        let mut found = Vec::new();
        for path in paths.into_iter().filter(|path| path.to_string_lossy().ends_with(SETTINGS_ENDING)) {
            match ClusterSettings::read(&path) {
                Ok(settings) => found.extend(settings.filter(|it| it.cluster_id == cluster).map(|it| (path, it))),
                // The file may be one of another program or another user, so it must not stop a restore.
                Err(_) => {
                    self.warnings.push(format!("{} cannot be read, and may have stricter settings.", path.display()))
                }
            }
        }
        Ok(found.into_iter().max_by_key(|(_, settings)| settings.index))
    }

    /// `origin` follows the name of each node in messages.
    fn add_settings(&mut self, cluster: &ClusterSettings, origin: &str) {
        let is_newer = self.authorities.as_ref().is_none_or(|(index, _)| *index < cluster.index);
        if let Some(trusted) = cluster.authorities().filter(|_| is_newer) {
            self.authorities = Some((cluster.index, trusted));
            self.names = cluster.shared_names();
        }
        if self.settings.deciding().is_empty() && !cluster.nodes.is_empty() {
            self.unreported = cluster.unreported();
        }
        self.settings.add(cluster.reports(origin));
        self.restores = self.restores.max(cluster.restores());
    }

    fn add_facts(&mut self, node: u64, job: Option<NodeJob>, zone: Option<String>) {
        let facts = self.facts.entry(node).or_default();
        // A node also looks like a read replica if nothing is known about it.
        let known = facts.job_without_vote.filter(|it| *it != NodeJob::ReadReplica);
        facts.job_without_vote = known.or(job).or(facts.job_without_vote);
        facts.zone = facts.zone.take().or(zone);
    }
}

fn outdated(what: &str, then: &str) -> Failure {
    Failure::say(Exit::Negative, format_args!("{what}; nothing was changed")).advise(format_args!(
        "use the folder with which the authority was last renewed. If that is lost, run `aegis init --renew-authority`, and \
         remove all but the first certificate from ca.pem{then}"
    ))
}

fn of_cluster(file: &Path, cluster: Digest) -> Result<Option<ClusterSettings>, Failure> {
    match ClusterSettings::read(file)? {
        Some(found) if found.cluster_id != cluster => Err(Failure::say(
            Exit::Negative,
            format_args!("{} has the settings of cluster {}, not of {cluster}", file.display(), found.cluster_id),
        )),
        found => Ok(found),
    }
}
