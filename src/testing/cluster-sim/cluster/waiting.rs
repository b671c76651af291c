//! Lets time pass. Everything that guests report meanwhile goes into the trace and to the invariants.

use std::time::Duration;

use super::{Cluster, PATIENCE};
use crate::fact::{Fact, LogLine};
use crate::invariants::Invariant;
use crate::world::{Event, Exit, Host, ProcessId};

const PROBE_PAUSE: Duration = Duration::from_millis(100);

impl Cluster {
    /// Goes on to the next event, checks the invariants, and returns what has been reported.
    pub(super) fn step(&mut self, limit: Duration) -> Vec<(Host, Fact)> {
        let mut facts = Vec::new();
        for (host, process, event) in self.world.step(limit) {
            match event {
                Event::Reported(fact) => {
                    self.record(host, &fact);
                    facts.push((host, fact));
                }
                Event::Ended(exit) => self.record_exit(host, process, exit),
            }
        }
        facts
    }

    fn record(&mut self, host: Host, fact: &Fact) {
        if !matches!(fact, Fact::Synced) {
            self.note(host, fact);
        }
        if let Fact::Logged(line) = fact {
            self.node(host).log.push(line.clone());
        }
        let clock_ms = self.clock_ms(host);
        self.invariants.check(host, clock_ms, fact);
    }

    fn record_exit(&mut self, host: Host, process: ProcessId, exit: Exit) {
        let (code, errors) = (exit.code.unwrap_or(-1), exit.stderr.trim());
        self.note(host, format_args!("* has ended with {code} {errors}"));
        if let Some(node) = self.nodes.get_mut(&host) {
            node.process = None;
            Invariant::HonestNodesRun
                .require(self.may_end.contains(&process), || format!("node {host} has ended with {code}: {errors}"));
        }
        self.exits.insert(process, exit);
    }

    pub fn run_for(&mut self, time: Duration) {
        self.run_until_fact(time, |_, _| false);
    }

    /// Runs until the end of a turn in which a guest reports such a fact, but no longer than `time`.
    pub fn run_until_fact(&mut self, time: Duration, is_it: impl Fn(Host, &Fact) -> bool) -> bool {
        let limit = self.world.now() + time;
        while self.world.now() < limit {
            if self.step(limit).iter().any(|(host, fact)| is_it(*host, fact)) {
                return true;
            }
        }
        false
    }

    /// Runs until `probe` returns a value. Returns `None` if no probe that began within `time` has done so.
    pub fn within<T>(&mut self, time: Duration, mut probe: impl FnMut(&mut Self) -> Option<T>) -> Option<T> {
        let limit = self.world.now() + time;
        while self.world.now() <= limit {
            if let Some(value) = probe(self) {
                return Some(value);
            }
            self.run_for(PROBE_PAUSE);
        }
        None
    }

    #[track_caller]
    pub fn until<T>(&mut self, what: &str, probe: impl FnMut(&mut Self) -> Option<T>) -> T {
        match self.within(PATIENCE, probe) {
            Some(value) => value,
            None => panic!("waited {PATIENCE:?} in vain until {what}"),
        }
    }

    /// Returns how a process has ended, if it has.
    pub fn exit(&mut self, process: ProcessId) -> Option<Exit> {
        self.exits.remove(&process)
    }

    pub fn wait_for_exit(&mut self, process: ProcessId) -> Exit {
        let limit = self.world.now() + 5 * PATIENCE;
        loop {
            if let Some(exit) = self.exit(process) {
                return exit;
            }
            assert!(self.world.now() < limit, "a process does not end");
            self.step(limit);
        }
    }

    /// The lines that a node has logged with this text in their message.
    pub fn lines<'c>(&'c self, id: u64, text: &'c str) -> impl Iterator<Item = &'c LogLine> {
        let log = self.nodes[&id].log.iter();
        log.filter(move |line| line.message.contains(text))
    }

    pub fn has_logged(&self, id: u64, text: &str) -> bool {
        self.lines(id, text).next().is_some()
    }

    /// Waits until a node has logged a line with this text, and returns the first one.
    #[track_caller]
    pub fn logged(&mut self, id: u64, text: &str) -> LogLine {
        let what = format!("node {id} has logged {text:?}");
        self.until(&what, |this| this.lines(id, text).next().cloned())
    }
}
