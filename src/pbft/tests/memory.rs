//! Keys, a committee and a disk in memory. The keys are the same in every run.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use aegis_crypto::{Committee, Digest, SecretKey};
use aegis_pbft::{Disk, SafetyWrite, Scope, Value};
use thiserror::Error;

pub(crate) fn scope() -> Scope {
    Scope { cluster: Digest::of("a cluster"), incarnation: 0, epoch: 0 }
}

pub(crate) fn key(seat: u8) -> SecretKey {
    SecretKey::from_seed(&[seat; 32])
}

/// A committee with this many seats, in epoch 0.
pub(crate) fn committee(count: u8) -> Arc<Committee> {
    committee_of(0, count)
}

/// A committee with this many seats, in any epoch.
pub(crate) fn committee_of(epoch: u64, count: u8) -> Arc<Committee> {
    let keys = (0..count).map(|seat| key(seat).public()).collect();
    Arc::new(Committee::new(epoch, keys).unwrap())
}

/// A statement about a closing with only the required members and the outcome.
pub(crate) fn value(sequence: u64, outcome: &str) -> Value {
    let Scope { cluster, incarnation, .. } = scope();
    let statement = format!(
        r#"{{"cluster":"{cluster}","incarnation":"{incarnation}","ordinal":"{sequence}","outcome":"{outcome}"}}"#
    );
    Value::new(&statement, &[]).unwrap()
}

/// The keys and records on a disk.
pub(crate) type Records = Vec<(Vec<u8>, Vec<u8>)>;

/// The records on a [`MemoryDisk`], and the writes to it.
#[derive(Debug, Default)]
pub(crate) struct DiskState {
    pub(crate) records: BTreeMap<Vec<u8>, Vec<u8>>,
    /// Every write so far, in order.
    pub(crate) writes: Vec<Vec<SafetyWrite>>,
    /// Makes the next writes fail.
    pub(crate) broken: bool,
}

/// A disk in memory that tests can inspect and break.
#[derive(Clone, Debug, Default)]
pub(crate) struct MemoryDisk(pub(crate) Rc<RefCell<DiskState>>);

#[derive(Debug, Error)]
#[error("the medium is broken")]
pub(crate) struct Broken;

impl MemoryDisk {
    pub(crate) fn records(&self) -> Records {
        self.0.borrow().records.clone().into_iter().collect()
    }

    /// Returns the writes since the last call.
    pub(crate) fn take_writes(&self) -> Vec<Vec<SafetyWrite>> {
        std::mem::take(&mut self.0.borrow_mut().writes)
    }
}

impl Disk for MemoryDisk {
    type Error = Broken;

    fn write(&mut self, changes: Vec<SafetyWrite>) -> Result<(), Broken> {
        let mut state = self.0.borrow_mut();
        if state.broken {
            return Err(Broken);
        }
        for SafetyWrite { key, value } in changes.clone() {
            match value {
                Some(value) => state.records.insert(key, value),
                None => state.records.remove(&key),
            };
        }
        state.writes.push(changes);
        Ok(())
    }
}
