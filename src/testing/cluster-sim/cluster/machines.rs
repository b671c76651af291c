//! The processes, disks and clocks of the nodes.

use std::path::Path;
use std::time::Duration;

use aegis_storage::{OpenError, Store, StoreOptions};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{CLIENTS, Cluster, OPERATOR, PATIENCE};
use crate::order::{self, Lying, NodeOrder};
use crate::protocol::{Disk, START};
use crate::world::{Exchange, Host, ProcessId, address, disk};

/// Opens a data folder in the driver's own process.
pub fn open_store(folder: &Path) -> Result<Store, OpenError> {
    let options = StoreOptions { ballast_bytes: 0, ..StoreOptions::default() };
    Store::open(folder, &options)
}

impl Cluster {
    pub fn start(&mut self, id: u64) {
        self.start_program(id, "node");
    }

    pub(crate) fn start_program(&mut self, id: u64, program: &str) {
        self.note(id, format_args!("* starts as a {program}"));
        self.invariants.note_start(id);
        let lying = self
            .unscripted
            .filter(|(liar, _)| *liar == id && program == "node")
            .map(|(_, permille)| serde_json::to_string(&Lying { seed: self.world.random.next(), permille }).unwrap());
        let config = format!("c/node-{id}/node.toml");
        let words = Vec::from_iter([program, &config].into_iter().chain(lying.as_deref()));
        let process = self.world.spawn(id, &words, &Vec::from_iter(self.settings.clone()));
        assert_eq!(self.node(id).process.replace(process), None, "node {id} runs already");
        self.set_disk(id, self.world.machine(id).disk);
    }

    /// Starts all nodes that do not run, and waits until they are ready.
    pub fn start_all(&mut self) {
        for id in self.ids() {
            if !self.runs(id) {
                self.start(id);
            }
        }
        self.ready();
    }

    fn process(&self, id: u64) -> ProcessId {
        self.nodes[&id].process.expect("the node runs")
    }

    pub fn kill(&mut self, id: u64) {
        self.note(id, "* is killed");
        self.world.kill(self.process(id));
        self.node(id).process = None;
    }

    /// Kills a node, and cuts off what it has not synced.
    pub fn lose_power(&mut self, id: u64) {
        self.kill(id);
        self.note(id, "* has lost power");
        disk::lose_power(&self.file(id, "store"), &mut self.world.random);
    }

    /// Begins a graceful stop. Returns false if the node takes no orders yet.
    pub fn ask_to_stop(&mut self, id: u64) -> bool {
        self.note(id, "* is asked to stop");
        self.allow_end(id);
        self.send_order(id, &NodeOrder::Stop).is_some()
    }

    /// Stops a node gracefully, which must succeed.
    pub fn stop(&mut self, id: u64) {
        assert!(self.ask_to_stop(id));
        let exit = self.wait_for_exit(self.process(id));
        assert_eq!(exit.code, Some(0), "{exit:?}");
    }

    /// Removes a running node from the members, and then kills it for good.
    pub fn remove(&mut self, id: u64) {
        self.cli_ok(&format!("cluster remove {id} --force --yes"));
        self.discard(id);
    }

    /// Gives up a node that is no member any more.
    pub(crate) fn discard(&mut self, id: u64) {
        if self.runs(id) {
            self.kill(id);
        }
        self.nodes.remove(&id);
    }

    pub fn set_paused(&mut self, id: u64, is_paused: bool) {
        self.note(id, if is_paused { "* is paused" } else { "* continues" });
        self.world.set_paused(self.process(id), is_paused);
    }

    /// Lets the present process of a node end without violating an invariant.
    pub fn allow_end(&mut self, id: u64) {
        self.may_end.extend(self.nodes[&id].process);
    }

    pub fn set_disk(&mut self, id: u64, disk: Disk) {
        if matches!(disk, Disk::Full | Disk::Failing) {
            self.allow_end(id);
        }
        self.world.change_machine(id, |machine| machine.disk = disk);
    }

    /// Sets how far the clock of a node is ahead.
    pub fn set_clock(&mut self, id: u64, offset_ms: i64) {
        self.note(id, format_args!("* has a clock that is {offset_ms} ms ahead"));
        let true_offset_ms = self.world.machine(OPERATOR).clock_offset_ms;
        self.invariants.note_clock(id, offset_ms);
        self.world.change_machine(id, |machine| machine.clock_offset_ms = true_offset_ms + offset_ms);
    }

    /// Moves all clocks ahead together, which is faster than to wait.
    pub fn skip(&mut self, time: Duration) {
        self.note(OPERATOR, format_args!("* all clocks skip {time:?}"));
        let by = i64::try_from(time.as_millis()).unwrap();
        for host in 1..=CLIENTS {
            self.world.change_machine(host, |machine| machine.clock_offset_ms += by);
        }
    }

    /// Returns the wall clock of a host, in milliseconds since 1970.
    pub fn clock_ms(&self, host: Host) -> u64 {
        let now = u64::try_from((START + self.world.now()).as_millis()).unwrap();
        now.saturating_add_signed(self.world.machine(host).clock_offset_ms)
    }

    pub fn now_ms(&self) -> u64 {
        self.clock_ms(OPERATOR)
    }

    /// Copies the data folder of a node in one moment, like a snapshot of its disk.
    pub fn copy_folder(&mut self, id: u64) {
        self.note(id, "* has its folder copied");
        disk::copy(&self.file(id, "store"), &self.file(id, "copy"));
    }

    /// Sets a stopped node back to the copy of its folder. From then on it counts as a liar.
    pub fn set_back(&mut self, id: u64) {
        self.invariants.add_liar(id);
        self.set_back_secretly(id);
    }

    /// Like [`Self::set_back`], but the invariants still take the node for honest. That is a planted bug.
    pub fn set_back_secretly(&mut self, id: u64) {
        assert!(!self.runs(id));
        self.note(id, "* is set back to the copy of its folder");
        disk::copy(&self.file(id, "copy"), &self.file(id, "store"));
    }

    pub(crate) fn send_order(&mut self, host: Host, order: &impl Serialize) -> Option<Exchange> {
        let order = postcard::to_vec(order).unwrap();
        let exchange = self.world.request(OPERATOR, address(host, order::PORT), &order)?;
        self.world.end_request(&exchange);
        Some(exchange)
    }

    /// Gives the program on a host an order, and waits for the answer.
    pub(crate) fn order<T: DeserializeOwned>(&mut self, host: Host, order: &impl Serialize) -> T {
        let exchange = self.until("the program takes orders", |this| this.send_order(host, order));
        let answer = self.finish(exchange, PATIENCE);
        postcard::from_bytes(&answer.expect("the program answers")).unwrap()
    }
}
