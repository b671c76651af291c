//! The operator saves a backup during the faults, and restores all nodes from it after the review.

use std::collections::BTreeMap;

use serde_json::Value;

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

    /// Restores the backup with the newest list of erasures. The invariants then expect only the writes before it.
    pub(crate) fn restore(mut self, cluster: &mut Cluster) {
        cluster.until("the backup is saved", |cluster| {
            self.advance(cluster);
            self.is_saved.then_some(())
        });
        cluster.cli_ok("snapshot save newest.snap");
        let sent = cluster.invariants.clients.sent.clone();
        match cluster.world.random.chance(500) {
            true => drop(cluster.restore(&self.file)),
            false => {
                cluster.restore_in_place(&format!("restore {}", self.file));
                cluster.remove_old_data();
            }
        }
        cluster.invariants.clients = ClientHistory { sent, foreseen: BTreeMap::new(), ..self.before };
    }
}
