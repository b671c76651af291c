//! The servers: the nodes of the cluster, its registrar and two mirrors.

use std::fs;
use std::path::Path;

use jiff::SignedDuration;

use super::mirrors;
use super::shell::Shell;
use super::step;
use crate::extensions::mirrors::process::MirrorProcess;
use crate::operations::upgrade::older_binary;
use crate::support::cluster::{Cluster, bin};
use crate::support::released::ReleasedCluster;
use crate::support::running::Running;

pub struct Site {
    pub operator: Shell,
    pub mirrors: Vec<MirrorProcess>,
    registrar: Option<Running>,
    released: ReleasedCluster,
}

impl Site {
    /// Starts the nodes of the release, with its binary if there is one, and upgrades them as the manual says.
    pub async fn upgraded() -> Self {
        let released = ReleasedCluster::newest();
        let operator = Shell::of_operator(released.cluster.dir.path(), released.clock.rule());
        let path = |name| operator.path(name);
        fs::create_dir(path("logs")).unwrap();
        fs::copy(path("c/genesis.json"), path("genesis.json")).unwrap();
        fs::rename(path("c/keys"), path("keys")).unwrap();
        // The agents of the release have approved this key, but nobody has installed it.
        fs::rename(path("c/new-seat.pem"), path("c/node-2/seat-key.pem")).unwrap();
        let mut site = Self { operator, mirrors: Vec::new(), registrar: None, released };

        let older = older_binary().unwrap_or_else(|| bin().into());
        step(format_args!("start the nodes with {}", older.display()));
        for id in site.cluster().ids() {
            site.start_binary(id, &older);
        }
        site.announce_nodes();
        site.cluster().ready().await;
        site.mirrors = mirrors::start(site.cluster(), &site.released.clock);
        for id in site.cluster().ids() {
            step(format_args!("upgrade node {id}"));
            let host = site.cluster().ip(id);
            let addresses = format!("--peer-address {host}:8004 --api-address {host}:8003");
            let new_address = format!("cluster move {id} {addresses}");
            site.operator.ok(&new_address).await;
            site.cluster_mut().stop(id).await;
            site.start_node(id);
            site.cluster().node_ready(id).await;
        }
        site.released.raise_to_the_newest_level().await;
        site.start_registrar();
        site
    }

    pub fn cluster(&self) -> &Cluster {
        &self.released.cluster
    }

    pub fn cluster_mut(&mut self) -> &mut Cluster {
        &mut self.released.cluster
    }

    pub fn start_node(&mut self, id: u64) {
        self.start_binary(id, Path::new(bin()));
    }

    fn start_binary(&mut self, id: u64, binary: &Path) {
        let set_clock = self.released.clock.rule();
        self.cluster_mut().start_binary(id, binary, |node| {
            set_clock(node);
            // By default, a node removes erased texts from its files once a day.
            node.env("AEGIS__STORAGE__CLEANING_INTERVAL_S", "5");
        });
    }

    pub async fn start_nodes(&mut self, ids: &[u64]) {
        for id in ids {
            self.start_node(*id);
        }
        self.announce_nodes();
        self.cluster().ready().await;
    }

    /// Tells everybody to use the nodes that run now.
    pub fn announce_nodes(&self) {
        let running = self.cluster().running().into_iter();
        let endpoints = running.map(|id| self.cluster().root(id));
        self.operator.announce(endpoints.collect());
    }

    /// Starts the registrar, or starts it again with the present nodes.
    pub fn start_registrar(&mut self) {
        self.registrar = None;
        let address = format!("{}:8010", self.cluster().ip(254));
        let serve = format!(
            "registrar serve --registrar-key c/operator/registrar.pem --listen {address} --public-url http://{address}"
        );
        self.registrar = Some(self.operator.start(&serve, "registrar"));
    }

    /// Cuts the power of all nodes and mirrors, until the orders to erase texts are due.
    pub async fn restart_after_a_week(&mut self) {
        self.cluster_mut().kill_all();
        self.mirrors.iter_mut().for_each(MirrorProcess::kill);
        self.released.advance(SignedDuration::from_hours(8 * 24));
        self.start_nodes(&self.cluster().ids()).await;
        mirrors::start_all(&mut self.mirrors);
    }
}
