//! The record of everything that the cluster has acknowledged.

use std::cell::{Cell, RefCell};

use serde_json::Value;

use super::shell::{Shell, retry};
use super::step;

#[derive(Default)]
pub struct Record {
    writes: RefCell<Vec<Write>>,
    /// The numbers of writes before the last check, the present week and the last backup.
    checked: Cell<usize>,
    due: Cell<usize>,
    backed_up: Cell<usize>,
}

/// The answer at `path` must contain an object with these `fields` for ever.
#[derive(Clone, Debug)]
struct Write {
    path: String,
    fields: Value,
    /// The word that this write orders to erase.
    erases: Option<String>,
}

impl Record {
    pub fn add(&self, path: String, fields: Value) {
        self.push(path, fields, None);
    }

    pub fn add_erasure(&self, id: &str, word: String) {
        let fields = serde_json::json!({"erasure_id": id});
        self.push(format!("/erasures/{id}"), fields, Some(word));
    }

    fn push(&self, path: String, fields: Value, erases: Option<String>) {
        self.writes.borrow_mut().push(Write {
            path,
            fields,
            erases,
        });
    }

    fn len(&self) -> usize {
        self.writes.borrow().len()
    }

    /// Waits until the cluster has acknowledged this many more writes.
    pub async fn grows_by(&self, count: usize) {
        let goal = self.len() + count;
        retry(async || match self.len() {
            len if len < goal => Err(format!("only {len} of {goal} writes are acknowledged")),
            _ => Ok(()),
        })
        .await;
    }

    pub fn mark_erasures_due(&self) {
        self.due.set(self.len());
    }

    /// Returns the paths and the words of the orders that are due, and of those that still wait.
    pub fn erasures(&self) -> [(Vec<String>, Vec<String>); 2] {
        let writes = self.writes.borrow();
        let order = |write: &Write| Some((write.path.clone(), write.erases.clone()?));
        let (due, waiting) = writes.split_at(self.due.get());
        [due, waiting].map(|writes| writes.iter().filter_map(order).unzip())
    }

    pub fn mark_backup(&self) {
        self.backed_up.set(self.len());
    }

    /// Forgets what a restore says that it loses: the writes after the backup began, and the ballots of the secret votes
    /// that it repeats.
    pub fn forget_losses(&self, repeated_votes: &[String]) {
        let lost = self.len() - self.backed_up.get();
        step(format_args!(
            "{lost} writes came after the backup, and {repeated_votes:?} are repeated"
        ));
        let mut writes = self.writes.borrow_mut();
        writes.truncate(self.backed_up.get());
        // These votes were open, so their ballots come after the other marks.
        for proposal in repeated_votes {
            writes.retain(|write| write.path != format!("/proposals/{proposal}/votes"));
        }
    }

    pub fn check_everything_again(&self) {
        self.checked.set(0);
    }

    /// Looks for each write since the last check.
    pub async fn assert_nothing_is_missing(&self, reader: &Shell) {
        let writes = self.writes.borrow()[self.checked.replace(self.len())..].to_vec();
        for Write { path, fields, .. } in &writes {
            let answer = reader.get(path).await;
            assert!(
                contains(&answer, fields),
                "{path} has lost {fields}: {answer}"
            );
        }
        step(format_args!("found {} writes", writes.len()));
    }
}

/// Whether there is an object with these fields anywhere in a value.
pub fn contains(value: &Value, fields: &Value) -> bool {
    let mut wanted = fields.as_object().unwrap().iter();
    match value {
        Value::Array(items) => items.iter().any(|item| contains(item, fields)),
        Value::Object(object) => {
            wanted.all(|(name, field)| object.get(name) == Some(field))
                || object.values().any(|member| contains(member, fields))
        }
        _ => false,
    }
}
