//! Compares a request for an approval with the last one that was approved.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::Text;
use aegis_answers::advice::{CommonPart, FieldChange, FieldChangeKind, RequestChanges};
use aegis_ledger::{Archive, ArchiveError};

use crate::history::{ComparedProposal, SpaceHistory, approved_by};
use crate::json::JsonTree;
use crate::numbers::count;

const CHANGES_MAX: usize = 50;
/// The differences in these fields of a command are listed first, so that a requester cannot bury them under others.
const FIRST_FIELDS: [&str; 6] = ["program", "machine", "user", "folder", "arguments", "files"];

/// Returns the last approved request that has most in common with the subject.
pub(crate) fn last_approved<'h>(
    subject: &ComparedProposal,
    history: &'h SpaceHistory,
) -> Option<(&'h ComparedProposal, CommonPart)> {
    let alike = history.accepted().filter_map(|other| {
        let has_same_rule = subject.rule().is_some() && subject.rule() == other.rule();
        let common = match subject.callee() {
            _ if !subject.is_approval() || subject.signer() != other.signer() => return None,
            Some(program) if other.callee() == Some(program) => CommonPart::Program,
            _ if has_same_rule => CommonPart::Rule,
            None if subject.content().names().eq(other.content().names()) => CommonPart::Fields,
            _ => return None,
        };
        let closed = other.record.closed.as_ref().map(|closed| closed.ordinal);
        Some(((has_same_rule, Reverse(common), closed), (other, common)))
    });
    let best = alike.max_by_key(|(rank, _)| *rank);
    best.map(|(_, found)| found)
}

pub(crate) fn request_changes(
    archive: &dyn Archive,
    subject: &ComparedProposal,
    (earlier, common): (&ComparedProposal, CommonPart),
) -> Result<RequestChanges, ArchiveError> {
    let (changes, omitted) = differences(earlier.content(), subject.content());
    Ok(RequestChanges {
        since: Text(earlier.no()),
        same: common.into(),
        approved_by: approved_by(archive, earlier.no())?,
        changes,
        omitted,
    })
}

/// Returns the first differences, and the number of the others.
fn differences(before: &JsonTree, after: &JsonTree) -> (Vec<FieldChange>, u64) {
    let mut found = TreeDifferences::default();
    found.compare(Some(before), Some(after));
    let omitted = found.total - count(found.changes.len());
    (found.changes, omitted)
}

#[derive(Default)]
struct TreeDifferences<'t> {
    path: Vec<&'t str>,
    changes: Vec<FieldChange>,
    total: u64,
}

impl<'t> TreeDifferences<'t> {
    fn compare(&mut self, before: Option<&'t JsonTree>, after: Option<&'t JsonTree>) {
        match (before, after) {
            _ if before == after => {}
            (Some(JsonTree::Object(before)), Some(JsonTree::Object(after))) => {
                self.compare_fields(before, after);
            }
            (Some(JsonTree::List(old)), Some(JsonTree::List(new))) => {
                let (kept_old, removed) = split_by(old, new);
                let (kept_new, added) = split_by(new, old);
                for item in added {
                    self.add(FieldChangeKind::ItemAdded, None, Some(item));
                }
                for item in removed {
                    self.add(FieldChangeKind::ItemRemoved, Some(item), None);
                }
                if kept_old != kept_new {
                    self.add(FieldChangeKind::Reordered, before, after);
                }
            }
            (None, _) => self.add(FieldChangeKind::Added, None, after),
            (_, None) => self.add(FieldChangeKind::Removed, before, None),
            _ => self.add(FieldChangeKind::Changed, before, after),
        }
    }

    fn compare_fields(&mut self, before: &'t BTreeMap<String, JsonTree>, after: &'t BTreeMap<String, JsonTree>) {
        let names: BTreeSet<&String> = before.keys().chain(after.keys()).collect();
        let mut names = Vec::from_iter(names);
        if self.path.is_empty() {
            let rank = |name: &str| FIRST_FIELDS.iter().position(|first| *first == name);
            names.sort_by_key(|name| rank(name).unwrap_or(FIRST_FIELDS.len()));
        }
        for name in names {
            self.path.push(name);
            self.compare(before.get(name), after.get(name));
            self.path.pop();
        }
    }

    fn add(&mut self, kind: FieldChangeKind, before: Option<&JsonTree>, after: Option<&JsonTree>) {
        self.total += 1;
        if self.changes.len() < CHANGES_MAX {
            self.changes.push(FieldChange {
                kind: kind.into(),
                field: self.path.iter().map(|name| (*name).to_owned()).collect(),
                before: before.map(JsonTree::to_raw),
                after: after.map(JsonTree::to_raw),
            });
        }
    }
}

/// Splits `items` into those that `others` has too, and the rest. An item that occurs twice needs two matches.
fn split_by<'t>(items: &'t [JsonTree], others: &[JsonTree]) -> (Vec<&'t JsonTree>, Vec<&'t JsonTree>) {
    let mut unmatched: BTreeMap<&JsonTree, usize> = BTreeMap::new();
    for other in others {
        *unmatched.entry(other).or_default() += 1;
    }
    items.iter().partition(|item| match unmatched.get_mut(*item) {
        Some(left) if *left > 0 => {
            *left -= 1;
            true
        }
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn compared(before: &Value, after: &Value) -> (Vec<String>, u64) {
        let tree = |value: &Value| JsonTree::parse(&value.to_string()).unwrap();
        let (changes, omitted) = differences(&tree(before), &tree(after));
        let line = |change: FieldChange| {
            let values = [change.before, change.after].into_iter().flatten();
            let values: Vec<_> = values.map(|value| value.get().to_owned()).collect();
            let field = change.field.join(".");
            format!("{} {field} {}", change.kind, values.join(" "))
        };
        (changes.into_iter().map(line).collect(), omitted)
    }

    #[test]
    fn the_arguments_of_a_command_come_before_its_environment() {
        let before = json!({"arguments": ["a", "-v"], "environment": {"TZ": "UTC", "X": "1"}});
        let after = json!({"arguments": ["b", "-v", "-v"], "environment": {"X": "2"}, "a": 1});
        assert_eq!(
            compared(&before, &after).0,
            [
                r#"item_added arguments "b""#,
                r#"item_added arguments "-v""#,
                r#"item_removed arguments "a""#,
                "added a 1",
                r#"removed environment.TZ "UTC""#,
                r#"changed environment.X "1" "2""#,
            ]
        );
    }

    #[test]
    fn two_lists_have_no_changes_only_if_they_are_equal() {
        let lists = (0..81_u32).flat_map(|n| {
            let digits = [n % 3, n / 3 % 3, n / 9 % 3, n / 27];
            (0..=4).map(move |len| json!(digits[..len]))
        });
        let lists: BTreeMap<_, _> = lists.map(|list| (list.to_string(), list)).collect();
        for before in lists.values() {
            for after in lists.values() {
                let (changes, _) = compared(before, after);
                assert_eq!(changes.is_empty(), before == after, "{before} {after}");
            }
        }
    }

    #[test]
    fn changes_past_the_limit_are_counted() {
        let (changes, omitted) = compared(&json!([]), &Value::from_iter(0..60));
        assert_eq!((changes.len(), omitted), (CHANGES_MAX, 10));
    }
}
