//! Two mirrors that follow the cluster, and gossip with each other.

use super::shell::{retry, text};
use super::site::Site;
use crate::extensions::mirrors::process::MirrorProcess;
use crate::support::clock::WrongClock;
use crate::support::cluster::Cluster;

pub fn start(cluster: &Cluster, clock: &WrongClock) -> Vec<MirrorProcess> {
    let nodes: Vec<_> = cluster.ids().into_iter().map(|id| cluster.root(id)).collect();
    let genesis = cluster.data().join("genesis.json");
    let mut mirrors = [0, 1].map(|_| MirrorProcess::new(&genesis, &nodes).with_clock(clock));
    start_all(&mut mirrors);
    mirrors.into()
}

pub fn start_all(mirrors: &mut [MirrorProcess]) {
    (0..mirrors.len()).for_each(|number| restart(mirrors, number));
}

pub fn restart(mirrors: &mut [MirrorProcess], number: usize) {
    let peer = mirrors[1 - number].url.clone();
    mirrors[number].start(&["--peer", &peer]);
}

/// Waits until each mirror has recounted the newest public decision and all before it. Restores are its only alarms.
pub async fn assert_complete(site: &Site) {
    let incarnation = site.operator.get("/status").await["incarnation"].take();
    let public = site.operator.proposals("space=default").await;
    let newest = public.iter().find(|proposal| proposal["certified"] == true).unwrap();
    let certificate = format!("/proposals/{}/certificate", text(&newest["proposal_id"]));
    let original = site.operator.get(&certificate).await;
    for mirror in &site.mirrors {
        retry(async || {
            let copy = site.operator.get_from(&mirror.url, &certificate).await?;
            let status = mirror.status().await.ok_or("the mirror does not answer")?;
            let mut alarms = status["alarms"].as_array().unwrap().iter();
            let is_complete = status["incarnation"] == incarnation
                && copy["payload"] == original["payload"]
                && ["waiting", "invalid", "withheld"].iter().all(|state| status["closings"][state] == 0)
                && alarms.all(|alarm| alarm["kind"] == "restored" || alarm["kind"] == "lost_decisions");
            is_complete.then_some(()).ok_or(format!("{} has {copy} at {certificate}: {status}", mirror.url))
        })
        .await;
    }
}
