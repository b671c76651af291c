//! A short summary of all analyses.

use std::num::NonZeroUsize;

use serde::Serialize;

use super::figures::count;
use super::{Clusters, Conflicts, Deadlocks, Health, History, Lateness, Panel, Sample, Turnout};
use crate::types::{AgentId, Ppb, Ratio};

/// The thresholds that a summary uses. The defaults are in parentheses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SummaryThresholds {
    /// The minimum share of the smaller side for a decision to count as divided (1/5).
    pub minority: Ratio,
    /// The minimum agreement between the voters of a bloc (9/10).
    pub threshold: Ratio,
    /// The number of groups into which the voters are divided (2).
    pub groups: NonZeroUsize,
    /// The minimum number of proposals on which a voter must have taken a side to be assigned to a group, and that two
    /// voters must share to be in a bloc (12). With fewer, agreement is often a coincidence.
    pub answers_min: u32,
}

impl Default for SummaryThresholds {
    fn default() -> Self {
        Self {
            minority: Ratio::per_mille(200),
            threshold: Ratio::per_mille(900),
            groups: NonZeroUsize::MIN.saturating_add(1),
            answers_min: 12,
        }
    }
}

/// The blocs, summarized.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Blocs {
    /// The number of blocs.
    pub count: u64,
    /// The members of the largest bloc.
    pub largest: Vec<AgentId>,
}

/// A short summary of all analyses.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Summary {
    pub health: Health,
    pub turnout: Turnout,
    /// When ballots are cast. `None` without ballots.
    pub lateness: Option<Lateness>,
    /// The median time from the opening of voting to its close, in milliseconds. `None` without closed votes.
    pub open_ms_median: Option<u64>,
    pub conflicts: Conflicts,
    pub deadlocks: Deadlocks,
    /// `None` if there are [too many blocs](super::TooDense) to list.
    pub blocs: Option<Blocs>,
    pub clusters: Clusters,
    /// Set if only a sample of the voters was compared.
    pub sample: Option<Sample>,
}

impl History {
    /// Computes all analyses. Those that compare voters with each other use only the panel.
    pub fn summary(&self, panel: &Panel, terms: &SummaryThresholds, health: Health) -> Summary {
        let timeliness = self.timeliness();
        let agreement = panel.agreement();
        let blocs = agreement.blocs(terms.threshold, terms.answers_min);
        Summary {
            health,
            turnout: self.turnout(),
            lateness: timeliness.all,
            open_ms_median: timeliness.open_ms_median,
            conflicts: self.conflicts(terms.minority),
            deadlocks: self.deadlocks(panel),
            blocs: blocs.ok().map(|blocs| Blocs {
                count: count(blocs.iter()),
                largest: blocs.into_iter().next().unwrap_or_default(),
            }),
            clusters: agreement.clusters(terms.groups, terms.answers_min),
            sample: panel.sample,
        }
    }
}

impl Summary {
    /// Returns the summary as text, with one line for each result that exists.
    pub fn to_text(&self) -> String {
        let lines = [
            ("agents", Some(self.agents())),
            ("reputation", self.reputation()),
            ("proposals", Some(self.proposals())),
            ("turnout", Some(self.turnout())),
            ("lateness", self.lateness()),
            ("closing", self.closing()),
            ("conflicts", Some(self.conflicts())),
            ("deadlocks", Some(self.deadlocks())),
            ("sample", self.sample()),
            ("opponents", self.opponents()),
            ("blocs", Some(self.blocs())),
            ("groups", self.groups()),
        ];
        let sentences = lines.into_iter().filter_map(|(name, text)| Some(format!("{name:<12}{}", text?)));
        sentences.collect::<Vec<_>>().join("\n")
    }

    fn agents(&self) -> String {
        let health = &self.health;
        format!(
            "{} of {} active, a quorum of {} under the standard policy",
            health.active, health.totals.agents, health.policy_quorum
        )
    }

    fn reputation(&self) -> Option<String> {
        let found = self.health.reputation?;
        Some(format!(
            "{} on average, from {} to {}; {} under 0.5, {} over 0.8",
            found.average, found.minimum, found.maximum, found.low, found.high
        ))
    }

    fn proposals(&self) -> String {
        let totals = &self.health.totals;
        format!("{}, with {} ballots", totals.proposals, totals.ballots)
    }

    fn turnout(&self) -> String {
        let found = &self.turnout;
        let share = percent(found.share);
        format!("{share}, {} of {} ballots", found.answered, found.asked)
    }

    fn lateness(&self) -> Option<String> {
        let found = self.lateness?;
        let (median, mean) = (percent(found.median), percent(found.mean));
        Some(format!("{median} of the voting period in the median, {mean} on average"))
    }

    fn closing(&self) -> Option<String> {
        Some(format!("after {} in the median", span(self.open_ms_median?)))
    }

    fn conflicts(&self) -> String {
        let found = &self.conflicts;
        let rate = percent(found.rate);
        format!("{rate}, {} of {} decisions", found.divided, found.decisions)
    }

    fn deadlocks(&self) -> String {
        let found = &self.deadlocks;
        format!(
            "{} without quorum, {} without consensus, {} after several rounds",
            found.no_quorum, found.no_consensus, found.several_rounds
        )
    }

    fn sample(&self) -> Option<String> {
        let found = self.sample?;
        Some(format!("{} of {} voters, drawn by lot and compared below", found.compared, found.voters))
    }

    fn opponents(&self) -> Option<String> {
        let worst = self.deadlocks.oppositions.first()?;
        let [one, other] = &worst.voters;
        let (opposed, shared) = (worst.opposed, worst.shared);
        Some(format!("{one} and {other}, in {opposed} of {shared} deadlocks"))
    }

    fn blocs(&self) -> String {
        match &self.blocs {
            None => "too many to list".to_owned(),
            Some(Blocs { count: 0, .. }) => "none".to_owned(),
            Some(Blocs { count, largest }) => format!("{count}, the largest of {}", largest.len()),
        }
    }

    fn groups(&self) -> Option<String> {
        let Clusters { groups, left_out } = &self.clusters;
        let sizes: Vec<_> = groups.iter().map(|group| group.len().to_string()).collect();
        let placed = !sizes.is_empty();
        placed.then(|| format!("{} voters, {} left out", sizes.join(" + "), left_out.len()))
    }
}

/// Formats a share with one decimal, rounded down.
fn percent(share: Ppb) -> String {
    let per_mille = share.0 / 1_000_000;
    format!("{}.{} %", per_mille / 10, per_mille % 10)
}

/// Formats a duration in its two largest units.
fn span(ms: u64) -> String {
    let (s, ms) = (ms / 1_000, ms % 1_000);
    let (min, h, d) = (s / 60, s / 3_600, s / 86_400);
    match (d, h, min) {
        (0, 0, 0) => format!("{s}.{ms:03} s"),
        (0, 0, _) => format!("{min} min {} s", s % 60),
        (0, _, _) => format!("{h} h {} min", min % 60),
        _ => format!("{d} d {} h", h % 24),
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{calls, everyone, history_of};
    use super::super::{ClusterTotals, Ending};
    use super::*;

    #[test]
    fn a_summary_has_one_line_for_each_result() {
        let mut calls = calls(&["yyyyn", "yyyyn", "nnn-y", "nnnyy", "yyyyy", "?  ? "]);
        calls[0].ending = Ending::NoConsensus;
        let history = history_of(calls);
        let totals = ClusterTotals { agents: 6, proposals: 7, ballots: 26 };
        let reputations = [1_000_000_000, 900_000_000, 450_000_000, 800_000_000].map(Ppb);
        let health = Health::new(totals, &reputations, &crate::Policy::initial(crate::Category::Standard));
        let terms = SummaryThresholds { answers_min: 3, ..SummaryThresholds::default() };
        let summary = history.summary(&everyone(&history), &terms, health);
        let expected = "\
agents      4 of 6 active, a quorum of 2 under the standard policy
reputation  0.7875 on average, from 0.45 to 1; 1 under 0.5, 2 over 0.8
proposals   7, with 26 ballots
turnout     96.2 %, 26 of 27 ballots
lateness    50.0 % of the voting period in the median, 50.0 % on average
closing     after 1.000 s in the median
conflicts   80.0 %, 4 of 5 decisions
deadlocks   0 without quorum, 1 without consensus, 0 after several rounds
opponents   v000 and v002, in 1 of 1 deadlocks
blocs       2, the largest of 2
groups      3 + 2 voters, 1 left out";
        assert_eq!(summary.to_text(), expected);
    }

    #[test]
    fn an_empty_history_has_a_summary() {
        let history = History::default();
        let health = Health::new(ClusterTotals::default(), &[], &crate::Policy::initial(crate::Category::Standard));
        let summary = history.summary(&everyone(&history), &SummaryThresholds::default(), health);
        let expected = "\
agents      0 of 0 active, a quorum of 1 under the standard policy
proposals   0, with 0 ballots
turnout     0.0 %, 0 of 0 ballots
conflicts   0.0 %, 0 of 0 decisions
deadlocks   0 without quorum, 0 without consensus, 0 after several rounds
blocs       none";
        assert_eq!(summary.to_text(), expected);
    }

    #[test]
    fn durations_have_at_most_two_units() {
        let spans = [999, 61_000, 3_600_000, 604_800_000].map(span);
        assert_eq!(spans, ["0.999 s", "1 min 1 s", "1 h 0 min", "7 d 0 h"]);
    }
}
