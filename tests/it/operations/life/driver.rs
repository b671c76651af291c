//! The seeded driver of faults. It causes one at a time, and repairs it with the commands of the manual.

use std::fs;

use aegis_crypto::Digest;
use serde_json::Value;

use super::group::Group;
use super::shell::{retry, text};
use super::site::Site;
use super::{federation, mirrors, step};
use rustix::process::Signal;

use crate::support::faults::Partition;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Kill,
    Pause,
    CutOff,
    MoveLeader,
    Replace,
    KillMirror,
    /// All nodes are lost some time after a backup. [`restore`] must follow.
    LoseEverything,
}

pub struct Driver {
    seed: u64,
    draws: u64,
    highest_node: u64,
}

impl Driver {
    pub fn new(seed: u64) -> Self {
        Self { seed, draws: 0, highest_node: 4 }
    }

    /// Returns a number below `limit`, which follows from the seed.
    fn draw(&mut self, limit: usize) -> usize {
        self.draws += 1;
        let digest = Digest::of(format!("{}/{}", self.seed, self.draws)).to_string();
        usize::from_str_radix(&digest[..7], 16).unwrap() % limit
    }

    /// Shuffles the faults, and returns those before and after [`Fault::LoseEverything`].
    pub fn plan_week(&mut self) -> (Vec<Fault>, Vec<Fault>) {
        use Fault::{CutOff, Kill, KillMirror, MoveLeader, Pause, Replace};
        let mut faults = Vec::new();
        for fault in [Kill, Pause, CutOff, MoveLeader, Replace, KillMirror] {
            faults.insert(self.draw(faults.len() + 1), fault);
        }
        let after = faults.split_off(self.draw(faults.len() + 1));
        (faults, after)
    }

    pub async fn cause_all(&mut self, faults: &[Fault], site: &mut Site, group: &Group) {
        for fault in faults {
            self.cause(*fault, site, group).await;
        }
    }

    /// A fault lasts until the group has made some writes in spite of it. It hits the leader more often than other nodes.
    pub async fn cause(&mut self, fault: Fault, site: &mut Site, group: &Group) {
        group.record.grows_by(5 + self.draw(10)).await;
        let (leader, nodes) = (site.cluster().leader().await, site.cluster().ids());
        let node = *nodes.get(self.draw(nodes.len() + 2)).unwrap_or(&leader);
        let writes = 15 + self.draw(30);
        let meanwhile = || group.record.grows_by(writes);
        let role = if node == leader { "the leader" } else { "a follower" };
        match fault {
            Fault::Kill | Fault::Pause | Fault::CutOff | Fault::Replace => {
                step(format_args!("{fault:?}: node {node}, {role}"))
            }
            _ => step(format_args!("{fault:?}")),
        }
        match fault {
            Fault::Kill => {
                site.cluster_mut().kill(node);
                meanwhile().await;
                site.start_node(node);
            }
            Fault::Pause => {
                site.cluster().signal(node, Signal::STOP);
                meanwhile().await;
                site.cluster().signal(node, Signal::CONT);
            }
            Fault::CutOff => {
                let _partition = Partition::around(site.cluster(), node);
                meanwhile().await;
            }
            Fault::MoveLeader => move_leader(site, leader, self.draw(6)).await,
            Fault::Replace => {
                self.highest_node += 1;
                replace(site, group, node, self.highest_node).await;
            }
            Fault::KillMirror => {
                let number = self.draw(site.mirrors.len());
                site.mirrors[number].kill();
                meanwhile().await;
                mirrors::restart(&mut site.mirrors, number);
            }
            Fault::LoseEverything => {
                group.record.mark_backup();
                site.operator.ok("snapshot save backup.aegis").await;
                meanwhile().await;
                site.cluster_mut().kill_all();
            }
        }
        site.cluster().ready().await;
    }
}

async fn move_leader(site: &Site, leader: u64, choice: usize) {
    let status = site.operator.get("/status").await;
    let members = status["members"].as_array().unwrap().iter();
    let followers = members.filter(|member| member["role"] == "voter" && member["id"] != leader);
    let next = &followers.cycle().nth(choice).unwrap()["id"];
    site.operator.ok(&format!("cluster transfer-leader {next} --wait")).await;
}

/// A node loses its disk. A new one takes its place, and the deciders give its seat to that one.
async fn replace(site: &mut Site, group: &Group, old: u64, new: u64) {
    let replication = group.replication.lock().await;
    all_seats_have_shares(site).await;
    site.cluster_mut().kill(old);
    site.announce_nodes();
    drop(replication);
    fs::remove_dir_all(site.cluster().node_dir(old)).unwrap();
    site.cluster_mut().forget(old);

    let host = site.cluster().ip(new);
    site.operator.ok(&format!("init --dir c --add-node --id {new} --host {host}")).await;
    site.start_node(new);
    let replace = format!("cluster replace {old} --with {new} --yes");
    let asked = site.operator.ok(&replace).await;
    assert!(asked.contains("The agents must approve it"), "{asked}");
    let proposal = asked.split(' ').next().unwrap();
    group.decide(proposal, &group.deciders, "for").await;
    retry(async || match site.operator.ok(&replace).await {
        done if done.contains("has replaced") => Ok(()),
        waiting => Err(waiting),
    })
    .await;
    all_seats_have_shares(site).await;
    let _replication = group.replication.lock().await;
    site.announce_nodes();
    site.start_registrar();
}

/// Waits until no key lacks a share, and none is being made. Only then can the committee lose a seat for good.
async fn all_seats_have_shares(site: &Site) {
    let has_shares = |committee: &Value| {
        let keys = &committee["joint_keys"];
        keys["has_signing_key"] == true && keys["ready"] == 2 && keys["lacking_shares"] == 0
    };
    site.operator.wait_for("/committee", has_shares).await;
}

/// Creates all nodes again from the backup, the operator's folder and the keys of the seats.
pub async fn restore(site: &mut Site, group: &Group) {
    step("restore the backup");
    let (operator, nodes) = (&group.operator, [1, 2, 3, 4]);
    fs::rename(operator.path("c"), operator.path("lost")).unwrap();
    fs::create_dir(operator.path("c")).unwrap();
    fs::rename(operator.path("lost/operator"), operator.path("c/operator")).unwrap();
    let mut restore = "restore backup.aegis --operator c/operator".to_owned();
    for (old, new) in site.cluster().ids().into_iter().zip(nodes) {
        let host = site.cluster().ip(new);
        restore += &format!(" --host {host} --seat-key lost/node-{old}/seat-key.pem");
        site.cluster_mut().forget(old);
    }
    let report = operator.json(&restore).await;
    fs::remove_dir_all(operator.path("lost")).unwrap();
    fs::remove_file(operator.path("backup.aegis")).unwrap();

    site.start_nodes(&nodes).await;
    let repeated = report["repeated_votes"].as_array().unwrap();
    let repeated = Vec::from_iter(repeated.iter().map(text));
    group.record.forget_losses(operator, &repeated).await;
    site.start_registrar();
    group.finish_open_votes().await;
    federation::join(group).await;
}
