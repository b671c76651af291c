//! The replicated state machine of the tests: a list that contains every command once.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_ledger::{Archive, Change, ScanOrder, Table};
use aegis_peers::NodeId;
use aegis_raft::{Admission, AppliedCommand, CommittedEntry, Decline, Machine, MachineError, Position};
use bytes::Bytes;

const COUNT: &[u8] = b"count";

/// Admits every command except [`POISON`], which simulates a command of a newer version.
pub struct NoPoison {
    pub distrusted: Option<NodeId>,
}

/// The command that [`NoPoison`] cannot read.
pub const POISON: &[u8] = b"poison";

/// The command that [`NoPoison`] takes from no leader.
pub const FALSEHOOD: &[u8] = b"falsehood";

impl Admission for NoPoison {
    fn may_lead(&self, node: NodeId) -> bool {
        self.distrusted != Some(node)
    }

    fn doubts_learners(&self) -> bool {
        false
    }

    fn stamp_refused(&self) {}

    fn is_false(&self, payload: &[u8]) -> bool {
        payload == FALSEHOOD
    }

    fn admit(&self, _: NodeId, payload: &[u8], _: &[u8]) -> Result<(), Decline> {
        if payload == POISON {
            return Err(Decline::Unreadable);
        }
        Ok(())
    }
}

/// Commands that begin with this make the journal panic.
pub const PANIC: &[u8] = b"panic";

/// Appends each command to a list, unless the list already contains it. The answer is the command's number in the list,
/// from 1.
#[derive(Default)]
pub struct Journal {
    count: u64,
    /// The positions that were reported as committed.
    committed: Arc<Mutex<Vec<Position>>>,
    /// An extra delay for each command.
    slowness_ms: Arc<AtomicU64>,
}

impl Journal {
    /// Creates a journal that records committed positions in `committed`, and waits `slowness_ms` for each command.
    pub fn new(committed: Arc<Mutex<Vec<Position>>>, slowness_ms: Arc<AtomicU64>) -> Self {
        Self { count: 0, committed, slowness_ms }
    }
}

impl Machine for Journal {
    fn load(&mut self, archive: &dyn Archive) -> Result<(), MachineError> {
        let count = archive.get(Table::Core, COUNT).map_err(MachineError::new)?;
        self.count = count.map_or(0, |count| u64::from_be_bytes(count.try_into().unwrap()));
        Ok(())
    }

    fn apply(&mut self, archive: &dyn Archive, entry: CommittedEntry) -> Result<AppliedCommand, MachineError> {
        assert!(!entry.payload.starts_with(PANIC), "this command makes the journal panic");
        let slowness_ms = self.slowness_ms.load(Ordering::Relaxed);
        thread::sleep(Duration::from_millis(slowness_ms));
        let name = *Digest::of(&entry.payload).as_bytes();
        let known = archive.get(Table::Requests, &name).map_err(MachineError::new)?;
        if let Some(number) = known {
            return Ok(AppliedCommand { answer: number.into(), ..AppliedCommand::default() });
        }
        self.count += 1;
        let number = self.count.to_be_bytes().to_vec();
        let put = |table, key: &[u8], value: &[u8]| Change { table, key: key.to_vec(), value: Some(value.to_vec()) };
        let changes = vec![
            put(Table::Core, COUNT, &number),
            put(Table::Requests, &name, &number),
            put(Table::Audit, &number, &entry.payload),
        ];
        Ok(AppliedCommand { changes, answer: number.into(), ..AppliedCommand::default() })
    }

    /// Half of the commands are brief, so the tests cover both ways to apply a command.
    fn is_brief(&self, entry: &CommittedEntry) -> bool {
        entry.payload.len().is_multiple_of(2)
    }

    fn committed(&mut self, upto: Position) {
        self.committed.lock().unwrap().push(upto);
    }
}

/// Decodes the number in an answer.
pub fn number(answer: &Bytes) -> u64 {
    u64::from_be_bytes(answer[..].try_into().unwrap())
}

/// Returns all commands in a journal, in order.
pub fn read(archive: &dyn Archive) -> Vec<Vec<u8>> {
    let mut commands = Vec::new();
    archive
        .scan(Table::Audit, &[], None, ScanOrder::Ascending, &mut |_, command| {
            commands.push(command.to_vec());
            ControlFlow::Continue(())
        })
        .unwrap();
    commands
}
