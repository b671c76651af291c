//! The administrators appoint the same seats as a new committee, and repeat the command until it has taken effect.

use aegis_client::trusted::read_foundings;
use aegis_ledger::Founding;

use crate::cluster::Cluster;
use crate::world::ProcessId;

#[derive(Default)]
pub(crate) struct Appointment {
    command: Option<ProcessId>,
    /// Each attempt has a file of its own.
    attempts: u32,
}

/// The file of the founding that has taken effect.
pub(crate) const FOUNDING: &str = "founding.json";

fn file(attempt: u32) -> String {
    format!("founding-{attempt}.json")
}

impl Appointment {
    /// Starts an attempt if none runs, and the node `via` shows the first committee. Returns true if it shows the new one.
    pub(crate) fn advance(&mut self, cluster: &mut Cluster, via: u64) -> bool {
        self.command = self.command.filter(|it| cluster.exit(*it).is_none());
        let shown = cluster.try_get(via, "/committee");
        let epoch = shown.and_then(|it| it.body["epoch"].as_u64());
        if epoch == Some(0) && self.command.is_none() {
            self.attempts += 1;
            let mut line = format!("committee found --yes --out {}", file(self.attempts));
            for seat in cluster.genesis().seats() {
                let key = serde_json::to_string(&seat.public_key).unwrap();
                line += &format!(" --seat {}={key}", seat.name);
            }
            cluster.invariants.signatures.may_be_founded = true;
            self.command = Some(cluster.spawn_cli(&line));
        }
        epoch > Some(0)
    }

    /// Goes on after the faults have ended, and returns the founding that has taken effect.
    pub(crate) fn finish(mut self, cluster: &mut Cluster) -> Founding {
        cluster.until("the committee is founded", |cluster| self.advance(cluster, 1).then_some(()));
        let since = cluster.shown(1, "/committee", |it| it["epoch"] == 1)["since"].clone();
        let files = (1..=self.attempts).map(|it| cluster.world.path(file(it)));
        let read = |file| (read_foundings(std::slice::from_ref(&file), &cluster.genesis()).unwrap().remove(0), file);
        let mut written = files.filter(|it| it.exists()).map(read);
        let (founding, file) = written.find(|(it, _)| since == it.committee.since.0).unwrap();
        std::fs::copy(file, cluster.world.path(FOUNDING)).unwrap();
        founding
    }
}
