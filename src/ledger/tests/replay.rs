//! Functions that replay a log in different ways.

use aegis_crypto::{Digest, Hasher};
use aegis_ledger::*;
use aegis_testkit::{BatchTables, Log, Tables, World};

/// What happens between two batches of a replay.
#[derive(Clone, Copy, Debug)]
pub enum ReplayInterruption {
    Nothing,
    /// The node restarts with its tables.
    Restart,
    /// Another node continues from a snapshot.
    Snapshot,
}

/// The result of a replay.
#[derive(Debug, PartialEq, Eq)]
pub struct ReplayResult {
    pub tables: Tables,
    pub ledger: Ledger,
    pub answers: Vec<Answer>,
    pub events: Vec<EventKind>,
    /// A digest of all answers and changes, in order.
    pub trace: Digest,
}

/// Returns the incarnation that [`replay`] takes for a real restore at this log index: it changes the tables first.
const fn incarnation(index: u64) -> u64 {
    1_000_000 + index
}

fn is_restore(index: u64, entry: &Entry) -> bool {
    matches!(entry.command, Command::Restored { incarnation: begins, .. } if begins == incarnation(index))
}

/// Changes the tables as a restore from a snapshot does.
pub fn restore(tables: &mut Tables) {
    let mut core = query::core(tables).unwrap();
    core.skip_numbers(1, 0);
    tables.write(vec![core.put(())]);
}

/// Restores a cluster from a snapshot of this moment, in a way that [`replay`] repeats.
pub fn restore_in_place(world: &mut World) {
    restore(&mut world.tables);
    world.ledger = Ledger::load(&world.tables, &world.genesis).unwrap();
    let (incarnation, head) = (incarnation(world.index + 1), world.ledger.core().audit_head);
    let restored = Command::Restored { incarnation, head };
    world.run(Principal::System, restored).unwrap();
}

/// Adds the result of a log entry to the digest.
fn traced(trace: Digest, applied: &AppliedEntry) -> Digest {
    let answer = applied.answer.encode();
    let start = Hasher::tagged("test/trace").digest(&trace).bytes(&answer);
    let change = |hasher: Hasher, change: &Change| {
        let hasher = hasher.u8(change.table.id()).bytes(&change.key);
        match &change.value {
            Some(value) => hasher.u8(1).bytes(value),
            None => hasher.u8(0),
        }
    };
    applied.changes.iter().fold(start, change).finish()
}

/// Prepares the ballots of an entry, each with the hint that its receiver would send.
fn prepare(ledger: &Ledger, tables: &Tables, entry: &Entry) -> Vec<PreparedBallot> {
    let Command::Cast(ballots) = &entry.command else {
        return Vec::new();
    };
    let hint = |ballot: &Ballot| {
        let signed = SignedBallot::parse(&ballot.jws).ok()?;
        let CheckedBallot { voter, kid, .. } = signed.ballot();
        let key = query::named_key(tables, voter, kid).unwrap()?.key;
        signed.verify_for_others(&key.into()).ok()?;
        signed.hint()
    };
    let hints: Vec<_> = ballots.iter().map(hint).collect();
    let hinted: Vec<_> = ballots.iter().zip(hints.iter().map(Option::as_ref)).collect();
    ledger.prepare_ballots(&hinted)
}

/// Replays an encoded log in a new cluster. As on a node, the ballots of a batch are prepared before its first entry is
/// applied, and its changes are written after the last one.
pub fn replay(genesis: &Genesis, log: &Log, batch: usize, between: ReplayInterruption) -> ReplayResult {
    replay_observed(genesis, log, batch, between, |_| ())
}

/// Like [`replay`], and passes the result of each entry to `observe` before it is stored.
pub fn replay_observed(
    genesis: &Genesis,
    log: &Log,
    batch: usize,
    between: ReplayInterruption,
    mut observe: impl FnMut(&mut AppliedEntry),
) -> ReplayResult {
    let mut tables = Tables::default();
    let mut ledger = Ledger::load(&tables, genesis).unwrap();
    let (mut answers, mut events) = (Vec::new(), Vec::new());
    let (mut index, mut trace) = (0, Digest::ZERO);
    for entries in log.chunks(batch) {
        let mut pending = BatchTables::over(&tables);
        let prepared = entries.iter().map(|(_, entry)| prepare(&ledger, &tables, entry));
        let prepared: Vec<_> = prepared.collect();
        for ((now, entry), prepared) in entries.iter().zip(prepared) {
            index += 1;
            let entry = Entry::decode(&entry.clone().encode()).unwrap();
            if is_restore(index, &entry) {
                let changes = pending.into_changes();
                tables.write(changes);
                restore(&mut tables);
                ledger = Ledger::load(&tables, genesis).unwrap();
                pending = BatchTables::over(&tables);
            }
            let mut applied =
                ledger.apply_prepared(&pending, LogIndex(index), LedgerTime(*now), entry, &prepared).unwrap();
            observe(&mut applied);
            trace = traced(trace, &applied);
            pending.add(applied.changes);
            answers.push(applied.answer);
            events.extend(applied.events.into_iter().map(|event| event.kind));
        }
        let changes = pending.into_changes();
        tables.write(changes);
        match between {
            ReplayInterruption::Nothing => continue,
            ReplayInterruption::Restart => {}
            ReplayInterruption::Snapshot => tables = Tables::from_bytes(&tables.to_bytes()),
        }
        ledger = Ledger::load(&tables, genesis).unwrap();
    }
    ReplayResult { tables, ledger, answers, events, trace }
}

/// Checks that a cluster's log produces the same bytes however it is replayed: entry by entry, in batches, with
/// restarts, and from snapshots.
pub fn assert_replicas_agree(world: &World, batch: usize) {
    use ReplayInterruption::{Nothing, Restart, Snapshot};
    let first = replay(&world.genesis, world.recorded(), 1, Nothing);
    assert_eq!(first.tables, world.tables);
    assert_eq!(first.ledger, world.ledger);
    assert_eq!(first.answers, world.answers);
    assert_eq!(first.events, world.events);
    for between in [Nothing, Restart, Snapshot] {
        let again = replay(&world.genesis, world.recorded(), batch, between);
        assert_eq!(again, first, "{between:?} after each {batch}");
    }
}
