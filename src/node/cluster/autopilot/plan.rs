//! Decides which dead voting nodes can be replaced, and by which standby.
//!
//! The leader reports once a second which members answer it. A voting node is replaced only if, throughout the waiting
//! time, it was silent, a majority of the voting nodes answered this leader, and the standby was ready. A replacement
//! exchanges one voting node for another, so their number never changes.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use aegis_answers::cluster::ReplacementObstacle;
use aegis_peers::NodeId;

use super::zones;

/// After a longer pause between two observations, the leader does not know whether it had a majority all the time.
const PAUSE_MAX: Duration = Duration::from_secs(5);

/// A member as the leader sees it now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SeenMember {
    pub(super) id: NodeId,
    pub(super) votes: bool,
    pub(super) answers: bool,
    /// Whether the member can replace a voting node.
    pub(super) is_standby: bool,
    /// Whether the member has nearly the whole log, and enough disk space.
    pub(super) is_current: bool,
    pub(super) zone: Option<String>,
}

impl SeenMember {
    pub(super) const fn is_ready(&self) -> bool {
        self.answers && self.is_current
    }
}

/// Since when something has had its present value.
#[derive(Clone, Copy, Debug)]
struct Streak {
    value: bool,
    since: Instant,
}

impl Streak {
    fn update(streak: &mut Option<Self>, value: bool, now: Instant) {
        if streak.is_none_or(|streak| streak.value != value) {
            *streak = Some(Self { value, since: now });
        }
    }

    /// How long the value has been `expected`.
    fn lasted(streak: Option<Self>, expected: bool, now: Instant) -> Duration {
        let streak = streak.filter(|streak| streak.value == expected);
        streak.map_or(Duration::ZERO, |streak| now.saturating_duration_since(streak.since))
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct MemberStreaks {
    answers: Option<Streak>,
    is_ready: Option<Streak>,
}

/// A dead voting node, and what happens to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct DeadVoter {
    pub(super) id: NodeId,
    pub(super) silent_for: Duration,
    /// The standby that gets the vote, and the time until then.
    pub(super) replacement: Result<(NodeId, Duration), ReplacementObstacle>,
}

/// What a leader has seen in its term.
#[derive(Debug, Default)]
pub(super) struct Observations {
    term: u64,
    members: Vec<SeenMember>,
    streaks: BTreeMap<NodeId, MemberStreaks>,
    has_majority: Option<Streak>,
    observed_at: Option<Instant>,
}

impl Observations {
    /// Adds what the leader sees now. A new term begins with no observations, since nobody watched between two leaders.
    pub(super) fn observe(&mut self, term: u64, members: Vec<SeenMember>, now: Instant) {
        if term != self.term {
            *self = Self { term, ..Self::default() };
        }
        let before = self.observed_at.replace(now);
        if before.is_some_and(|before| now.saturating_duration_since(before) > PAUSE_MAX) {
            self.has_majority = None;
        }
        self.streaks.retain(|id, _| members.iter().any(|member| member.id == *id));
        for member in &members {
            let streaks = self.streaks.entry(member.id).or_default();
            Streak::update(&mut streaks.answers, member.answers, now);
            Streak::update(&mut streaks.is_ready, member.is_ready(), now);
        }
        let voters = members.iter().filter(|member| member.votes);
        let answering = voters.clone().filter(|member| member.answers).count();
        let has_majority = answering > voters.count() / 2;
        Streak::update(&mut self.has_majority, has_majority, now);
        self.members = members;
    }

    pub(super) fn members(&self) -> &[SeenMember] {
        &self.members
    }

    /// Returns the silent voting nodes, those that can be replaced first at the beginning. Each standby is planned for
    /// one of them.
    pub(super) fn dead_voters(&self, wait: Duration, now: Instant) -> Vec<DeadVoter> {
        let mut voters: Vec<&SeenMember> = self.voters().collect();
        let mut used = BTreeSet::new();
        let mut dead: Vec<_> = self.voters().filter(|member| !member.answers).collect();
        dead.sort_by_key(|member| std::cmp::Reverse(self.silence(member.id, now)));
        let mut planned = Vec::new();
        for member in dead {
            let silent_for = self.silence(member.id, now);
            let replacement = self.replacement(member, &voters, &used).map(|standby| {
                used.insert(standby.id);
                voters.retain(|voter| voter.id != member.id);
                voters.push(standby);
                let streaks = self.streaks.get(&standby.id).copied().unwrap_or_default();
                let shortest = silent_for.min(Streak::lasted(self.has_majority, true, now)).min(Streak::lasted(
                    streaks.is_ready,
                    true,
                    now,
                ));
                (standby.id, wait.saturating_sub(shortest))
            });
            planned.push(DeadVoter { id: member.id, silent_for, replacement });
        }
        planned
    }

    /// Returns the next replacement if it is due: a dead voting node, and the standby that gets its vote.
    pub(super) fn due(&self, wait: Duration, now: Instant) -> Option<(NodeId, NodeId)> {
        let dead = self.dead_voters(wait, now).into_iter();
        // Later replacements were planned as if this one had happened, so they must wait for it.
        let mut possible = dead.filter_map(|dead| Some((dead.id, dead.replacement.ok()?)));
        let (dead, (standby, due_in)) = possible.next()?;
        due_in.is_zero().then_some((dead, standby))
    }

    fn voters(&self) -> impl Iterator<Item = &SeenMember> {
        self.members.iter().filter(|member| member.votes)
    }

    fn silence(&self, id: NodeId, now: Instant) -> Duration {
        let streaks = self.streaks.get(&id).copied().unwrap_or_default();
        Streak::lasted(streaks.answers, false, now)
    }

    /// Chooses the standby that gets the vote of a dead node: one in the same zone if possible, and otherwise one whose
    /// zone has the fewest voting nodes.
    fn replacement(
        &self,
        dead: &SeenMember,
        voters: &[&SeenMember],
        used: &BTreeSet<NodeId>,
    ) -> Result<&SeenMember, ReplacementObstacle> {
        if !self.has_majority.is_some_and(|streak| streak.value) {
            return Err(ReplacementObstacle::NoMajority);
        }
        let ready = self
            .members
            .iter()
            .filter(|member| !member.votes && member.is_standby && member.is_ready() && !used.contains(&member.id));
        let others = voters.iter().filter(|voter| voter.id != dead.id);
        let others: Vec<_> = others.map(|voter| voter.zone.as_deref()).collect();
        let checked = ready.map(|standby| {
            let zone = standby.zone.as_deref();
            let neighbours = others.iter().filter(|other| zone.is_some() && **other == zone);
            let rank = (standby.zone != dead.zone, neighbours.count(), standby.id);
            let verdict = zones::check(&others, dead.zone.as_deref(), zone);
            ((verdict.is_err(), rank), verdict.map(|()| standby))
        });
        let best = checked.min_by_key(|(rank, _)| *rank);
        best.map_or(Err(ReplacementObstacle::NoStandby), |(_, standby)| standby)
    }
}

#[cfg(test)]
mod tests;
