//! Decides which incarnations a restore ends. It ends none that works, unless the operator names it (ADR 80).

use std::collections::{BTreeMap, BTreeSet};
use std::iter;

use aegis_answers::node::ClusterStatus;

use super::{RestoreRefusal, RestoreSurvey};
use crate::SavedMember;

/// A statement ends at most twice this many incarnations, since it is sent in a header.
const ENDED_MAX: usize = 100;

/// The nodes of the cluster that run, of any incarnation.
#[derive(Default)]
pub struct RunningNodes {
    pub statuses: Vec<ClusterStatus>,
    /// The endpoints that have refused the token.
    pub refusing: BTreeSet<String>,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct OldCluster {
    pub ended: BTreeSet<u64>,
    /// Whether the cluster works on other machines. The operator's folder must then stay as it is.
    pub is_copy: bool,
    /// The old nodes whose addresses no restored node has, unless this is a copy.
    pub left_behind: Vec<SavedMember>,
}

impl RestoreSurvey<'_> {
    /// `members` are those of the restored cluster. `last` are those of the newest data that is believed.
    pub(super) fn old_cluster(
        &self,
        members: &[SavedMember],
        last: &[SavedMember],
    ) -> Result<OldCluster, RestoreRefusal> {
        let spared = self.working_elsewhere(members)?;
        let present = self.registers.first().map_or(0, |it| it.incarnation);
        let is_copy = spared.last().is_some_and(|newest| *newest >= present);
        let is_left = |old: &&SavedMember| !is_copy && members.iter().all(|it| it.api_address != old.api_address);
        let left = last.iter().chain(self.members).filter(is_left).map(|it| (&it.api_address, it.clone()));
        Ok(OldCluster {
            ended: &self.displaced(members) - &spared,
            is_copy,
            left_behind: BTreeMap::from_iter(left).into_values().collect(),
        })
    }

    /// Returns the incarnations that work on other machines. Fails if one that works has the address of one of these members.
    fn working_elsewhere(&self, members: &[SavedMember]) -> Result<BTreeSet<u64>, RestoreRefusal> {
        let RunningNodes { statuses, refusing } = self.running;
        if let Some(endpoint) = refusing.first().filter(|_| statuses.is_empty() && self.given_up.is_none()) {
            return Err(RestoreRefusal::TokenRefused(endpoint.clone()));
        }
        let working = statuses.iter().filter(|it| Some(it.incarnation) != self.given_up && works(it, statuses));
        let is_taken = |address: &String| members.iter().any(|it| it.api_address == *address);
        match working.clone().find(|status| status.members.iter().any(|it| is_taken(&it.api_address))) {
            Some(status) => Err(RestoreRefusal::ClusterWorks {
                incarnation: status.incarnation,
                silent: status.members.iter().find(|it| it.is_silent()).map(|it| it.id.0),
            }),
            None => Ok(working.map(|it| it.incarnation).collect()),
        }
    }

    /// Returns the incarnations that have had one of these addresses. A copy on other machines ends none.
    fn displaced(&self, members: &[SavedMember]) -> BTreeSet<u64> {
        let is_taken = |address: &String| members.iter().any(|it| it.peer_address == *address);
        let registers = self.registers.iter().filter(|register| {
            register.nodes.values().any(|it| !it.is_gone && it.peer_address.as_ref().is_some_and(is_taken))
        });
        let recorded = registers.flat_map(|it| iter::once(it.incarnation).chain(it.ended.iter().rev().copied()));
        let of_backups = iter::once(self.source).chain(self.later).map(|it| (it.incarnation, &it.members));
        let known = of_backups.chain(self.data.iter().map(|it| (it.data.position.incarnation, &it.data.members)));
        let known = known.filter(|(_, old)| old.iter().any(|it| is_taken(&it.peer_address)));
        recorded.take(ENDED_MAX).chain(known.map(|(number, _)| number).take(ENDED_MAX)).chain(self.given_up).collect()
    }
}

/// A majority without a leader is about to elect one.
fn works(status: &ClusterStatus, all: &[ClusterStatus]) -> bool {
    let voters = status.members.iter().filter(|it| it.votes());
    let answers = |id| all.iter().any(|it| it.incarnation == status.incarnation && it.node_id == id);
    status.leader.is_some() || 2 * voters.clone().filter(|it| answers(it.id)).count() > voters.count()
}
