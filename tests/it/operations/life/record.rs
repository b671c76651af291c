//! The record of everything that the cluster has acknowledged.

use std::cell::{Cell, RefCell};

use serde_json::Value;

use super::shell::{Shell, retry};
use super::step;

#[derive(Default)]
pub struct Record {
    writes: RefCell<Vec<Write>>,
    /// The numbers of writes before the last check, the present week, the last backup and the last export.
    checked: Cell<usize>,
    due: Cell<usize>,
    backed_up: Cell<usize>,
    exported: Cell<usize>,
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
        self.writes.borrow_mut().push(Write { path, fields, erases });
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

    pub fn mark_export(&self) {
        self.exported.set(self.len());
    }

    /// Forgets what a restore says that it loses: the writes after the backup began, and the ballots of the secret votes
    /// that it repeats. This loss is the planted fault that the check for missing writes must find.
    pub async fn forget_losses(&self, reader: &Shell, repeated_votes: &[String]) {
        let lost = self.missing(reader, self.backed_up.get()).await.len();
        assert!(lost > 0, "the check has not noticed the loss");
        step(format_args!("{lost} writes are lost, and {repeated_votes:?} are repeated"));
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
        let first = self.checked.replace(self.len());
        let missing = self.missing(reader, first).await;
        assert!(missing.is_empty(), "{missing:#?}");
        step(format_args!("found {} writes", self.len() - first));
    }

    /// Describes the writes from this one on that the cluster lacks. Only exported ballots may be deleted.
    async fn missing(&self, reader: &Shell, first: usize) -> Vec<String> {
        let writes = self.writes.borrow()[first..].to_vec();
        let mut missing = Vec::new();
        for (number, Write { path, fields, .. }) in (first..).zip(&writes) {
            let answer = reader.get(path).await;
            let is_exported = number < self.exported.get() && answer["code"] == "ballots_deleted";
            if !is_exported && !contains(&answer, fields) {
                missing.push(format!("{path} has lost {fields}: {answer}"));
            }
        }
        missing
    }
}

pub fn contains(value: &Value, fields: &Value) -> bool {
    find(value, fields).is_some()
}

/// Returns an object with these fields from anywhere in a value.
pub fn find<'v>(value: &'v Value, fields: &Value) -> Option<&'v Value> {
    let mut wanted = fields.as_object().unwrap().iter();
    match value {
        Value::Array(items) => items.iter().find_map(|item| find(item, fields)),
        Value::Object(object) if wanted.all(|(name, it)| object.get(name) == Some(it)) => Some(value),
        Value::Object(object) => object.values().find_map(|member| find(member, fields)),
        _ => None,
    }
}
