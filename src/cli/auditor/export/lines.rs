//! Merges a list from the node with the lines that an earlier export has saved, which may be their only copy.

use std::collections::BTreeMap;

use aegis_ledger::ERASED;
use serde::Deserialize;
use serde_json::value::{RawValue, to_raw_value};

/// The member that marks a record which the node no longer has.
const LOST: &str = "lost";

/// A record, whose values keep their exact text.
type RawRecord = BTreeMap<String, Box<RawValue>>;

#[derive(Deserialize)]
struct LostMark {
    #[serde(default)]
    lost: bool,
}

pub(super) fn is_lost(line: &RawValue) -> serde_json::Result<bool> {
    serde_json::from_str(line.get()).map(|mark: LostMark| mark.lost)
}

/// Describes the records of a list.
#[derive(Clone, Copy)]
pub(super) struct RecordKind {
    /// Two records are the same if these members are.
    identity: &'static [&'static str],
    /// The members that keep their value if the node no longer shows it.
    lasting: &'static [&'static str],
}

impl RecordKind {
    pub(super) const DECISION: Self = Self { identity: &["index", "ordinal", "proposal_id"], lasting: &["title"] };
    pub(super) const VOTE: Self =
        Self { identity: &["index", "vote_id"], lasting: &["justification", "salted_justification", "body", "key"] };
    pub(super) const AGENT: Self = Self { identity: &["agent_id"], lasting: &[] };

    fn identify(self, record: &RawRecord) -> Vec<String> {
        let values = self.identity.iter().map(|name| member(record, name));
        values.map(str::to_owned).collect()
    }
}

fn member<'r>(record: &'r RawRecord, name: &str) -> &'r str {
    record.get(name).map_or("null", |value| value.get())
}

fn is_gone(value: &str) -> bool {
    value == "null" || value.trim_matches('"') == ERASED
}

#[derive(Clone, Copy, Default)]
pub(super) struct LineCounts {
    pub(super) listed: u64,
    /// The records that the node no longer has.
    pub(super) lost: u64,
    /// The records of which the node no longer shows everything.
    pub(super) completed: u64,
}

pub(super) struct EarlierLines {
    kind: RecordKind,
    unmatched: BTreeMap<Vec<String>, Vec<Box<RawValue>>>,
    counts: LineCounts,
}

impl EarlierLines {
    pub(super) fn new(kind: RecordKind, lines: Vec<Box<RawValue>>) -> serde_json::Result<Self> {
        let mut unmatched = BTreeMap::<_, Vec<_>>::new();
        for line in lines {
            let identity = kind.identify(&serde_json::from_str(line.get())?);
            unmatched.entry(identity).or_default().push(line);
        }
        Ok(Self { kind, unmatched, counts: LineCounts::default() })
    }

    /// Returns the line for a record from the node.
    pub(super) fn merge(&mut self, listed: &RawValue) -> serde_json::Result<String> {
        self.counts.listed += 1;
        let mut new: RawRecord = serde_json::from_str(listed.get())?;
        let Some(mut old) = self.take_match(&new)? else {
            return Ok(listed.to_string());
        };
        let lasting = self.kind.lasting.iter().copied();
        let gone = Vec::from_iter(lasting.filter(|name| is_gone(member(&new, name)) && !is_gone(member(&old, name))));
        if is_hidden(&new) && !is_hidden(&old) {
            old.remove(LOST);
            new = old;
        } else if gone.is_empty() {
            return Ok(listed.to_string());
        } else {
            new.extend(gone.into_iter().filter_map(|name| old.remove_entry(name)));
        }
        self.counts.completed += 1;
        serde_json::to_string(&new)
    }

    fn take_match(&mut self, new: &RawRecord) -> serde_json::Result<Option<RawRecord>> {
        let Some(lines) = self.unmatched.get_mut(&self.kind.identify(new)) else {
            return Ok(None);
        };
        for at in 0..lines.len() {
            let old: RawRecord = serde_json::from_str(lines[at].get())?;
            if agree(&old, new) {
                lines.remove(at);
                return Ok(Some(old));
            }
        }
        Ok(None)
    }

    /// Returns the lines that the node has not listed, with their mark.
    pub(super) fn finish(mut self) -> serde_json::Result<(Vec<String>, LineCounts)> {
        let mut lines = Vec::new();
        for line in self.unmatched.into_values().flatten() {
            let mut record: RawRecord = serde_json::from_str(line.get())?;
            record.insert(LOST.to_owned(), to_raw_value(&true)?);
            lines.push(serde_json::to_string(&record)?);
            self.counts.lost += 1;
        }
        Ok((lines, self.counts))
    }
}

/// A node that lies could send another ballot or outcome under the id of a saved one.
fn agree(old: &RawRecord, new: &RawRecord) -> bool {
    let is_same = |name| member(old, name) == member(new, name);
    (is_same("signature") || is_hidden(old) || is_hidden(new))
        && (is_same("outcome") || member(new, "outcome") == r#""contested""#)
}

fn is_hidden(record: &RawRecord) -> bool {
    member(record, "hidden") == "true"
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn merged(saved: &[Value], listed: &[Value]) -> Vec<Value> {
        let raw = |value| to_raw_value(value).unwrap();
        let mut earlier = EarlierLines::new(RecordKind::VOTE, saved.iter().map(raw).collect()).unwrap();
        let mut lines = Vec::from_iter(listed.iter().map(|it| earlier.merge(&raw(it)).unwrap()));
        lines.extend(earlier.finish().unwrap().0);
        lines.iter().map(|it| it.parse().unwrap()).collect()
    }

    #[test]
    fn no_sequence_of_answers_takes_a_ballot_or_its_reason_from_an_export() {
        let vote = |signature: &str, reason: Option<&str>| json!({"vote_id": "vote_1_1", "index": 7, "hidden": signature.is_empty(), "signature": signature, "justification": reason});
        let whole = vote("a", Some("It leaks"));
        let answers = [vec![], vec![whole.clone()], vec![vote("a", None)], vec![vote("", None)], vec![vote("b", None)]];
        for sequence in 0..125 {
            let mut saved = vec![whole.clone()];
            for listed in [1, 5, 25].map(|digit| &answers[sequence / digit % 5]) {
                saved = merged(&saved, listed);
                let copies = saved.iter().filter(|it| it["signature"] == "a");
                assert_eq!(Vec::from_iter(copies.map(|it| &it["justification"])), ["It leaks"]);
                assert_eq!(saved.iter().filter(|it| it[LOST] != true).count(), listed.len());
            }
        }
    }
}
