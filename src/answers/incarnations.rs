//! Decides which incarnation of a cluster counts, if its nodes belong to several (ADR 80).

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::succession::Succession;

use crate::node::ClusterStatus;

/// The statuses of the nodes of one cluster, by their incarnations.
pub struct Incarnations<'a>(BTreeMap<u64, Vec<&'a ClusterStatus>>);

impl<'a> Incarnations<'a> {
    pub fn of(statuses: impl IntoIterator<Item = &'a ClusterStatus>) -> Self {
        let mut groups = BTreeMap::<_, Vec<_>>::new();
        for status in statuses {
            groups.entry(status.incarnation).or_default().push(status);
        }
        Self(groups)
    }

    /// Returns true if a restore has ended this incarnation. The statement must be valid for the keys of its own nodes, so one
    /// node cannot make that up.
    pub fn is_ended(&self, incarnation: u64) -> bool {
        let judges = self.judges(incarnation);
        let ends = |statement: &Succession| {
            judges.iter().all(|it| statement.ends(&it.cluster_id, incarnation, &it.authority_keys))
        };
        !judges.is_empty() && self.0.keys().flat_map(|it| self.statements(*it)).any(|it| ends(&it))
    }

    /// Returns the incarnations that may be the cluster's. If there are several, nothing may be written to any of them.
    pub fn current(&self) -> BTreeSet<u64> {
        // Only a newer incarnation ends another, so the newest is left.
        let unended = BTreeSet::from_iter(self.0.keys().copied().filter(|it| !self.is_ended(*it)));
        let mut left = unended.clone();
        let mut prefer = |is_better: &dyn Fn(u64) -> bool| {
            if left.iter().any(|it| is_better(*it)) {
                left.retain(|it| is_better(*it));
            }
        };
        // A node that has missed a restore can acknowledge nothing by itself.
        prefer(&|it| self.0[&it].iter().any(|status| status.leader.is_some()));
        // A single node may lie.
        prefer(&|it| self.0[&it].len() > 1);
        // A drill is newer than the real cluster, and does not claim to have ended it.
        let is_drill_of = |new: u64, old: u64| old < new && !self.statements(new).any(|it| it.ended.contains(&old));
        let is_current = |old: &u64| left.contains(old) || left.iter().any(|new| is_drill_of(*new, *old));
        unended.into_iter().filter(is_current).collect()
    }

    fn judges(&self, incarnation: u64) -> Vec<&'a ClusterStatus> {
        self.0.get(&incarnation).into_iter().flatten().copied().filter(|it| !it.authority_keys.is_empty()).collect()
    }

    fn statements(&self, incarnation: u64) -> impl Iterator<Item = Succession> {
        let statements = self.0[&incarnation].iter().filter_map(|it| Succession::parse(it.succession.as_deref()?));
        statements.filter(move |it| it.incarnation == incarnation)
    }
}
