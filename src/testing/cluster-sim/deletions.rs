//! The operator erases a proposal, deletes the club, and lets exported ballots be deleted, while the clients go on.

use std::fs;
use std::time::Duration;

use aegis_crypto::{Jws, Typ};
use aegis_testkit::files::files_with;
use serde_json::{Value, json};

use crate::cluster::{Cluster, proposal};
use crate::fact::Ballot;
use crate::invariants::Invariant;
use crate::world::{Exit, ProcessId};

/// An order is due within this time.
pub(crate) const WAITING_TIME: Duration = Duration::from_secs(8 * 86_400);
/// Only the erased proposal and one of the club have this word.
const WORD: &str = "Xylophone9f27";
const DELETE_CLUB: &str = "space delete club --yes";
const EXPORT: [&str; 2] = ["space export default --dir export", "space record-export default --dir export --yes"];

#[derive(Default)]
pub(crate) struct Deletions {
    /// The number of commands of [`EXPORT`] that have just succeeded.
    succeeded: usize,
    command: Option<ProcessId>,
}

impl Deletions {
    /// Orders the erasure, and sets the rule of retention. The cluster must be calm.
    pub(crate) fn order(cluster: &mut Cluster, club: &str) -> Self {
        let erased = cluster.decide(1, WORD);
        let mut open = proposal(WORD, 20);
        open["space"] = json!(club);
        cluster.post(1, "/proposals", &open).is(201);
        cluster.cli_ok(&format!("erasure erase-proposal {erased}"));
        cluster.cli_ok("erasure set-ballot-retention default --days 7");
        Self::default()
    }

    /// Starts the next command if the last one has ended. Returns true if an export was recorded.
    pub(crate) fn advance(&mut self, cluster: &mut Cluster) -> bool {
        if let Some(command) = self.command {
            let Some(exit) = cluster.exit(command) else {
                return false;
            };
            self.command = None;
            self.succeeded = if has_succeeded(cluster, &exit) { (self.succeeded + 1) % EXPORT.len() } else { 0 };
            if self.succeeded == 0 {
                return exit.code == Some(0);
            }
        }
        if cluster.world.random.chance(100) {
            cluster.spawn_cli(DELETE_CLUB);
        }
        self.command = Some(cluster.spawn_cli(EXPORT[self.succeeded]));
        false
    }

    /// Deletes the rest after the faults have ended. No decision of the clients keeps its ballots, and no file the word.
    pub(crate) fn review(&mut self, cluster: &mut Cluster) {
        if let Some(command) = self.command.take() {
            let exit = cluster.wait_for_exit(command);
            has_succeeded(cluster, &exit);
        }
        // It is refused if an earlier attempt has succeeded.
        cluster.cli(DELETE_CLUB);
        for line in EXPORT {
            let exit = cluster.cli(line);
            Invariant::OrdersKept.require(exit.code == Some(0), || format!("{line}: {exit:?}"));
        }
        let mut left = None;
        let is_done = (0..4).any(|_| {
            cluster.skip(WAITING_TIME);
            let done = cluster.within(cluster.patience(Duration::from_secs(6)), |cluster| {
                cluster.run_for(Duration::from_secs(2));
                left = leftover(cluster);
                left.is_none().then_some(())
            });
            done.is_some()
        });
        Invariant::OrdersKept.require(is_done, || left.unwrap());
        let exit = cluster.cli("verify --export export --genesis c/genesis.json");
        Invariant::OrdersKept.require(exit.code == Some(0), || format!("{exit:?}"));
    }
}

/// A fault may make a command fail, but must not make it accuse honest nodes.
fn has_succeeded(cluster: &Cluster, exit: &Exit) -> bool {
    let is_fair = exit.code != Some(5) || !cluster.invariants.liars().is_empty();
    Invariant::OrdersKept.require(is_fair, || format!("an export is refused: {}", exit.stderr));
    exit.code == Some(0)
}

/// Describes something that should be gone.
fn leftover(cluster: &mut Cluster) -> Option<String> {
    let orders = cluster.list("/erasures", "erasures");
    if let Some(order) = orders.iter().find(|it| it["ended_at"].is_null()) {
        return Some(format!("this order has not ended: {order}"));
    }
    let is_kept = |it: &&Value| it["title"].as_str().unwrap().starts_with("Motion") && it["ballots_deleted"].is_null();
    if let Some(kept) = cluster.list("/proposals", "proposals").iter().find(is_kept) {
        return Some(format!("this proposal has its ballots: {kept}"));
    }
    let found = |node| files_with(&cluster.file(node, "store"), WORD);
    let files = String::from_iter(cluster.honest().into_iter().map(found));
    (!files.is_empty()).then(|| format!("these files have an erased word: {files}"))
}

/// Returns the values in a file of the export, or `None` if it does not exist.
fn read(cluster: &Cluster, name: &str) -> Option<Vec<Value>> {
    let text = fs::read_to_string(cluster.world.path("export").join(name)).ok()?;
    let values = serde_json::Deserializer::from_str(&text).into_iter();
    Some(values.map(Result::unwrap).collect())
}

/// Returns the exported bundle of a proposal's closing.
pub(crate) fn exported_bundle(cluster: &Cluster, proposal: &str, (ordinal, index): (u64, u64)) -> Option<String> {
    let name = format!("export/proposals/{proposal}/{ordinal}-{index}.bundle.json");
    fs::read_to_string(cluster.world.path(name)).ok()
}

/// Returns the ballots that the export has of a proposal, in a list or in the bundles of its rounds.
pub(crate) fn exported_ballots(cluster: &Cluster, proposal: &str) -> Vec<Ballot> {
    if let Some(votes) = read(cluster, &format!("proposals/{proposal}/votes.jsonl")) {
        return Vec::from_iter(votes.iter().filter(|it| it["lost"] != true).map(|vote| Ballot::listed(proposal, vote)));
    }
    let mut ballots = Vec::new();
    for decision in read(cluster, "decisions.jsonl").unwrap() {
        if decision["lost"] == true {
            continue;
        }
        let closing = ["ordinal", "index"].map(|name| decision[name].as_u64().unwrap());
        let Some(bundle) = exported_bundle(cluster, proposal, closing.into()) else {
            continue;
        };
        let bundle: Value = serde_json::from_str(&bundle).unwrap();
        for ballot in bundle["ballots"].as_array().unwrap() {
            let jws = Jws::parse(ballot["jws"].as_str().unwrap(), Typ::VOTE, usize::MAX);
            let claims: Value = serde_json::from_slice(jws.unwrap().payload()).unwrap();
            let vote = json!({"round": claims["round"], "voter": claims["sub"], "vote": claims["choice"]});
            ballots.push(Ballot::listed(proposal, &vote));
        }
    }
    ballots
}
