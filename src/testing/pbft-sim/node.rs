//! The node of one seat: a validator, its disk, its clock and its own copy of the ledger. The node passes inputs to the
//! validator and carries out its actions, like a real node.

use std::collections::BTreeMap;

use aegis_crypto::{Digest, SeatNo, SecretKey};
use aegis_pbft::{Input, MonotonicTime, ReplicaEffect, ReplicaStatus, Sequence, Setup, Validator};

use crate::clock::SimulatedClock;
use crate::disk::SimDisk;
use crate::history::{RunHistory, SimulatedEntry};

/// Length of a key's seed in bytes.
const SEED_LEN: usize = 32;

/// The key of a seat.
pub fn key(seat: SeatNo) -> SecretKey {
    SecretKey::from_seed(&[seat.0 + 1; SEED_LEN])
}

/// The process of a seat, with its disk and its other data that survive a restart.
#[derive(Debug)]
pub struct SimulatedNode {
    seat: SeatNo,
    setup: Setup,
    pub(crate) clock: SimulatedClock,
    pub(crate) disk: SimDisk,
    validator: Option<Validator<SimDisk>>,
    /// The number of starts. Results that were meant for an earlier process are ignored.
    pub(crate) run: u32,
    /// The simulated time at which the validator is woken next.
    pub(crate) wake: Option<u64>,
    /// The number of log entries that the node's ledger has.
    applied: usize,
    closed: u64,
    recorded: BTreeMap<Sequence, Digest>,
    /// The last closing that was passed to the validator.
    last_passed: Sequence,
    /// False after the node has installed a snapshot that too few seats have confirmed.
    trusts_tables: bool,
}

impl SimulatedNode {
    pub(crate) fn new(seat: SeatNo, setup: Setup, clock: SimulatedClock) -> Self {
        Self {
            seat,
            setup,
            clock,
            disk: SimDisk::default(),
            validator: None,
            run: 0,
            wake: None,
            applied: 0,
            closed: 0,
            recorded: BTreeMap::new(),
            last_passed: Sequence(0),
            trusts_tables: true,
        }
    }

    pub const fn seat(&self) -> SeatNo {
        self.seat
    }

    /// The validator, while it runs.
    pub const fn validator(&self) -> Option<&Validator<SimDisk>> {
        self.validator.as_ref()
    }

    /// The validator's status, while it runs.
    pub fn status(&self) -> Option<ReplicaStatus> {
        self.validator.as_ref().map(Validator::status)
    }

    pub const fn disk(&self) -> &SimDisk {
        &self.disk
    }

    /// The last sequence number up to which the node's ledger has recorded every certificate.
    pub fn recorded_upto(&self) -> Sequence {
        self.recorded_above(Sequence(0))
    }

    /// The last sequence number up to which the ledger has recorded every certificate after `low`.
    pub(crate) fn recorded_above(&self, low: Sequence) -> Sequence {
        let mut upto = low;
        while self.recorded.contains_key(&upto.next()) {
            upto = upto.next();
        }
        upto
    }

    pub(crate) fn open(&mut self, world_ms: u64) -> Result<Vec<ReplicaEffect>, String> {
        self.run += 1;
        let opened = Validator::open(
            self.setup.clone(),
            key(self.seat),
            &self.disk.read(),
            self.disk.clone(),
            self.clock.shows(world_ms),
        );
        let (validator, effects) = opened.map_err(|error| error.to_string())?;
        self.last_passed = validator.status().low;
        self.validator = Some(validator);
        Ok(effects)
    }

    /// Returns true if the validator is stopped and may be started.
    pub(crate) const fn can_start(&self) -> bool {
        self.validator.is_none() && self.trusts_tables
    }

    /// Stops the validator for good.
    pub(crate) fn distrust_tables(&mut self) {
        self.trusts_tables = false;
        self.stop();
    }

    /// Stops the process, which loses its memory.
    pub(crate) fn stop(&mut self) {
        self.validator = None;
        self.wake = None;
    }

    /// Passes inputs to the validator. Returns `None` if the validator has stopped.
    pub(crate) fn handle(&mut self, world_ms: u64, inputs: Vec<Input>) -> Option<Vec<ReplicaEffect>> {
        let now = self.clock.shows(world_ms);
        let validator = self.validator.as_mut()?;
        let effects = validator.handle(now, inputs).ok();
        if effects.is_none() {
            self.stop();
        }
        effects
    }

    /// Returns true if the validator has more to do at once.
    pub(crate) fn has_more(&self) -> bool {
        self.validator.as_ref().is_some_and(Validator::has_more)
    }

    /// The time at which the validator must be woken, by its own clock.
    pub(crate) fn wake_at(&self) -> Option<MonotonicTime> {
        self.validator.as_ref().and_then(Validator::wake_at)
    }

    /// Applies the ledger's log up to an entry if the validator runs. Returns the inputs for the
    /// validator.
    pub(crate) fn follow(&mut self, history: &RunHistory, upto: usize) -> Vec<Input> {
        let high = match self.status() {
            Some(status) => status.high,
            None => return Vec::new(),
        };
        let mut inputs = Vec::new();
        while self.applied < upto.min(history.entries().len()) {
            let Some(entry) = history.entries().get(self.applied) else {
                break;
            };
            self.applied += 1;
            match *entry {
                SimulatedEntry::Closed(sequence) => {
                    self.closed = sequence.0;
                    if sequence <= self.last_passed.max(high) {
                        self.last_passed = self.last_passed.max(sequence);
                        inputs.push(Input::Request(history.request(self.seat, sequence)));
                    }
                }
                SimulatedEntry::Recorded(sequence, digest) => {
                    self.recorded.insert(sequence, digest);
                    if sequence <= self.last_passed {
                        inputs.push(Input::Recorded { sequence, digest });
                    }
                }
            }
        }
        inputs
    }

    /// Returns true if a closing was passed to the validator.
    pub(crate) fn has_passed(&self, sequence: Sequence) -> bool {
        sequence.0 <= self.closed && sequence <= self.last_passed
    }

    /// Returns the inputs that the validator dropped because they were above its high watermark, and that it can accept
    /// now.
    pub(crate) fn missed_inputs(&mut self, history: &RunHistory) -> Vec<Input> {
        let Some(status) = self.status() else {
            return Vec::new();
        };
        let mut inputs = Vec::new();
        let first = self.last_passed.max(status.low).next();
        for number in first.0..=status.high.0.min(self.closed) {
            let sequence = Sequence(number);
            self.last_passed = sequence;
            inputs.push(Input::Request(history.request(self.seat, sequence)));
            if let Some(digest) = self.recorded.get(&sequence).copied() {
                inputs.push(Input::Recorded { sequence, digest });
            }
        }
        self.last_passed = self.last_passed.max(status.low);
        inputs
    }
}
