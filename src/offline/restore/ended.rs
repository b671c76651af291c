//! Finds the rights that were revoked, and the rules that were changed, after a snapshot was made.
//!
//! A restored cluster does not know these changes. So a revoked token would be valid again, and a rule of three approvers
//! would be a rule of one again. A change that took something away is repeated, and every other one is named. So the
//! newer data, which may come from a dishonest node, can give nobody a right, with one exception: an agent needs a key, so
//! one that has replaced all its keys gets the new key from that data.

mod approvals;
mod audit;
mod cancellations;
mod decided;
mod invitations;
mod newer;
mod rights;
mod spaces;
mod strictness;
mod tables;
#[cfg(test)]
mod tests;
mod typed;
mod undone;

use std::collections::BTreeSet;

use aegis_ledger::{Act, Change, Command, Ordered, ProposalNo};

pub(super) use super::losses::number;
pub(super) use cancellations::cancellations;
pub(super) use newer::NewerData;
pub(super) use rights::without_group;
pub(super) use typed::typed;
pub use undone::UndoneWrites;

/// A right that was revoked, or a rule that was made stricter, after the snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct EndedRight {
    /// A description for people, such as "token tok_2".
    pub(super) what: String,
    /// The command that repeats this change in the restored cluster.
    pub(super) command: Command,
}

impl EndedRight {
    fn into_advice(self) -> String {
        typed(&self.command).into_iter().fold(self.what, |what, line| format!("{what}: {line}"))
    }
}

/// A change that only an agent could have signed, and that the restore makes without a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RepeatedRow {
    /// A description for people.
    pub(super) what: String,
    pub(super) change: Change,
}

/// The changes that were found after the snapshot.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct LaterChanges {
    /// Changes that can be repeated with a command.
    pub(super) endings: Vec<EndedRight>,
    pub(super) rows: Vec<RepeatedRow>,
    pub(super) cancelled: BTreeSet<ProposalNo>,
    /// The last `seq` of each key that has signed commands, by the key of its row.
    pub(super) used_seqs: Vec<(Vec<u8>, u64)>,
    /// Changes that an operator has to repeat by hand, described for people.
    pub(super) left: Vec<String>,
}

impl LaterChanges {
    fn repeated(&self) -> impl Iterator<Item = &String> {
        self.endings.iter().map(|it| &it.what).chain(self.rows.iter().map(|it| &it.what))
    }

    /// Adds the changes that further data shows. They may contradict the present ones, so only those are repeated that
    /// nobody can take back. The others are named.
    pub(super) fn add(&mut self, other: Self) {
        let mut known = BTreeSet::from_iter(self.repeated().chain(&self.left).cloned());
        let mut named = Vec::from_iter(other.rows.into_iter().map(|it| it.what).chain(other.left));
        for ending in other.endings.into_iter().filter(|it| !known.contains(&it.what)) {
            match &ending.command {
                Command::RevokeToken { .. } | Command::RemoveAgent { .. } => self.endings.push(ending),
                _ => named.push(ending.into_advice()),
            }
        }
        self.left.extend(named.into_iter().filter(|it| known.insert(it.clone())));
        self.cancelled.extend(other.cancelled);
        self.used_seqs.extend(other.used_seqs);
    }

    /// Leaves it to the operator to repeat these changes.
    pub(super) fn only_named(self) -> Self {
        let named =
            self.endings.into_iter().map(EndedRight::into_advice).chain(self.rows.into_iter().map(|it| it.what));
        Self { left: named.chain(self.left).collect(), used_seqs: self.used_seqs, ..Self::default() }
    }

    fn repeat(&mut self, what: String, act: impl Into<Act>) {
        let command = Command::Act(act.into());
        self.endings.push(EndedRight { what, command });
    }

    fn name(&mut self, what: &str, act: impl Into<Act>) {
        let command = typed(&Command::Act(act.into())).unwrap_or_default();
        self.left.push(format!("{what}: {command}"));
    }
}

/// Returns the signed command with the same effect as an unsigned one, if there is one.
pub(super) fn order_of(command: &Command) -> Option<Ordered> {
    match command {
        Command::RemoveAgent { agent } => Some(Ordered::RemoveAgent { agent: agent.clone() }),
        &Command::Step { proposal, step } => Some(Ordered::Step { proposal, step }),
        Command::Act(act) => Some(Ordered::Act(Act::clone(act))),
        _ => None,
    }
}
