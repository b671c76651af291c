//! The operator saves a backup during the faults, and restores all nodes from it after the review.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::accidents;
use crate::cluster::Cluster;
use crate::invariants::ClientHistory;
use crate::world::ProcessId;

#[derive(Default)]
pub(crate) struct Backup {
    command: Option<ProcessId>,
    /// The file of the last attempt.
    file: String,
    /// The writes that were acknowledged before the last attempt began.
    before: ClientHistory,
    is_saved: bool,
}

impl Backup {
    /// Starts an attempt, unless one runs or has succeeded.
    pub(crate) fn advance(&mut self, cluster: &mut Cluster) {
        if let Some(exit) = self.command.and_then(|command| cluster.exit(command)) {
            // The backup of a single node may be stale, and the command then says so.
            let said = serde_json::from_str::<Value>(&exit.stdout);
            self.is_saved = exit.code == Some(0) && said.unwrap()["stale"] != true;
            self.command = None;
        }
        if self.command.is_none() && !self.is_saved {
            self.before = cluster.invariants.clients.clone();
            let extension = *cluster.world.random.pick(&["snap", "aegis"]).unwrap();
            self.file = format!("saved-{}.{extension}", cluster.now_ms());
            self.command = Some(cluster.spawn_cli(&format!("-o json snapshot save {}", self.file)));
        }
    }

    /// Restores the backup with the newest list of erasures. Every later write must be named as lost, if a machine still has it.
    pub(crate) fn restore(mut self, cluster: &mut Cluster, has_deleted: bool) {
        cluster.until("the backup is saved", |cluster| {
            self.advance(cluster);
            self.is_saved.then_some(())
        });
        cluster.cli_ok("snapshot save newest.snap");
        let all = ClientHistory { foreseen: BTreeMap::new(), ..cluster.invariants.clients.clone() };
        let saved = ClientHistory { sent: all.sent.clone(), foreseen: BTreeMap::new(), ..self.before };
        if cluster.world.random.chance(400) {
            cluster.restore(&self.file);
            cluster.invariants.clients = saved;
            return;
        }
        let said = restore_in_place(cluster, &format!("restore {}", self.file));
        if cluster.world.random.chance(500) && cluster.ids().len() > 1 {
            accidents::boot_old_nodes(cluster);
        }
        cluster.start_all();
        let history = match way_back(&said).filter(|_| cluster.world.random.chance(500)) {
            Some(line) => {
                restore_in_place(cluster, line);
                cluster.start_all();
                all
            }
            None if has_deleted => saved,
            None => all.after_restore(&said, &saved),
        };
        cluster.invariants.clients = history;
        cluster.remove_old_data();
    }
}

fn restore_in_place(cluster: &mut Cluster, line: &str) -> String {
    for id in cluster.running() {
        cluster.kill(id);
    }
    cluster.invariants.begin_anew();
    cluster.cli_ok(line)
}

/// Returns the printed command that brings most of the lost writes back.
fn way_back(said: &str) -> Option<&str> {
    let offers = said.lines().filter_map(|line| {
        let (command, note) = line.trim().strip_prefix("aegis ")?.split_once('#')?;
        Some((note.split_once("lost writes: ")?.1.split(';').next()?.parse::<u64>().ok()?, command))
    });
    offers.max().map(|(_, command)| command)
}
