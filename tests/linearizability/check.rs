//! Lets Porcupine judge a history from `tests/it/operations/linearizability.rs`, which comes as JSON on standard input.
//!
//! It prints `Ok` if the history is linearizable, `Illegal` if it is not, and `Unknown` if it has given up.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use porcupine_rs::{Model, Operation, check_operations_timeout};
use serde::Deserialize;

const TIMEOUT: Duration = Duration::from_secs(300);

/// A call on a list that only grows: of proposals, of ballots, or of the versions of a parameter.
#[derive(Clone, Debug, Deserialize)]
struct Call {
    list: String,
    began: i64,
    ended: i64,
    /// Whether it has added an item, or has only read the list.
    adds: bool,
    /// The length of the list after the call, if the answer tells it.
    length: Option<u64>,
    /// A length that the list did not have, because of which a conditional change has failed.
    #[serde(default)]
    unlike: Option<u64>,
}

#[derive(Clone)]
struct GrowingList;

impl Model for GrowingList {
    type State = u64;
    type Op = Call;
    type Metadata = ();

    fn partition_operations(history: &[Operation<Self>]) -> Vec<Vec<Operation<Self>>> {
        let mut lists = BTreeMap::<_, Vec<_>>::new();
        for operation in history {
            lists.entry(&operation.op.list).or_default().push(operation.clone());
        }
        lists.into_values().collect()
    }

    fn init() -> u64 {
        0
    }

    fn step(before: &u64, call: &Call) -> (bool, u64) {
        let after = before + u64::from(call.adds);
        (call.length.is_none_or(|length| length == after) && call.unlike != Some(after), after)
    }
}

fn main() -> io::Result<()> {
    let calls: Vec<Call> = serde_json::from_reader(io::stdin().lock())?;
    let history = calls.into_iter().map(|op| Operation::<GrowingList> {
        client_id: None,
        call_time: op.began,
        return_time: op.ended,
        op,
        metadata: None,
    });
    println!("{:?}", check_operations_timeout(&Vec::from_iter(history), TIMEOUT));
    Ok(())
}
