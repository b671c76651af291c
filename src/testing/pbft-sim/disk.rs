//! A disk that keeps all acknowledged data and fails on request. It can also lose acknowledged data, to simulate a bug.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use aegis_pbft::{Disk, Draft, GuardStep, QuorumRecord, Safety, SafetyWrite};

/// A failed write. The writer does not know whether the batch is on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteFailed {
    /// True if the batch is on disk although the write failed.
    pub kept: bool,
}

impl std::fmt::Display for WriteFailed {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("the write could not be synced")
    }
}

impl std::error::Error for WriteFailed {}

type DiskRecords = BTreeMap<Vec<u8>, Vec<u8>>;

#[derive(Debug, Default)]
struct SimulatedDiskState {
    durable: DiskRecords,
    /// Batches that were acknowledged but are not durable. Only a simulated bug puts batches here.
    cached: VecDeque<Vec<SafetyWrite>>,
    forgets: usize,
    fault: Option<WriteFailed>,
    writes: u64,
    hides_proofs: bool,
    steps: Vec<GuardStep>,
}

fn put(records: &mut DiskRecords, changes: Vec<SafetyWrite>) {
    for SafetyWrite { key, value } in changes {
        match value {
            Some(value) => records.insert(key, value),
            None => records.remove(&key),
        };
    }
}

/// The disk of one seat. Clones share the same data, which outlives the validator.
#[derive(Clone, Debug, Default)]
pub struct SimDisk(Rc<RefCell<SimulatedDiskState>>);

impl SimDisk {
    /// Makes the next write fail. If `kept` is true, the batch is on disk although the write fails.
    pub fn fail_next(&self, kept: bool) {
        self.0.borrow_mut().fault = Some(WriteFailed { kept });
    }

    /// Undoes [`fail_next`](Self::fail_next), so the next write succeeds.
    pub fn repair(&self) {
        self.0.borrow_mut().fault = None;
    }

    /// Simulates a bug: a power loss destroys the last `batches` acknowledged batches.
    pub fn forget(&self, batches: usize) {
        self.0.borrow_mut().forgets = batches;
    }

    /// Simulates a bug: a restarted process does not read which values it has committed to.
    pub fn hide_proofs(&self) {
        self.0.borrow_mut().hides_proofs = true;
    }

    /// Returns the steps of the safety module since the last call.
    pub(crate) fn take_steps(&self) -> Vec<GuardStep> {
        std::mem::take(&mut self.0.borrow_mut().steps)
    }

    /// Simulates a power loss, which only durable data survives.
    pub fn lose_power(&self) {
        self.0.borrow_mut().cached.clear();
    }

    /// The records that would survive a power loss.
    pub fn durable(&self) -> Vec<(Vec<u8>, Vec<u8>)> {
        self.0.borrow().durable.clone().into_iter().collect()
    }

    /// The records that a restarted process reads.
    pub fn read(&self) -> Vec<(Vec<u8>, Vec<u8>)> {
        let state = self.0.borrow();
        let mut records = state.durable.clone();
        for batch in &state.cached {
            put(&mut records, batch.clone());
        }
        records.retain(|_, it| {
            !state.hides_proofs || !matches!(QuorumRecord::decode(it), Ok(Some(QuorumRecord::Prepared(_))))
        });
        records.into_iter().collect()
    }

    /// The number of written batches.
    pub fn writes(&self) -> u64 {
        self.0.borrow().writes
    }
}

impl Disk for SimDisk {
    type Error = WriteFailed;

    fn write(&mut self, changes: Vec<SafetyWrite>) -> Result<(), WriteFailed> {
        let state = &mut *self.0.borrow_mut();
        let fault = state.fault.take();
        if fault.is_some_and(|fault| !fault.kept) {
            return Err(WriteFailed { kept: false });
        }
        state.writes += 1;
        state.cached.push_back(changes);
        while state.cached.len() > state.forgets {
            let oldest = state.cached.pop_front().unwrap_or_default();
            put(&mut state.durable, oldest);
        }
        fault.map_or(Ok(()), Err)
    }

    fn accepted(&mut self, safety: &Safety, draft: &Draft) {
        self.0.borrow_mut().steps.extend(GuardStep::of(safety, draft));
    }
}
