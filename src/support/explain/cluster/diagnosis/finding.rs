//! A finding, and how findings relate to each other.

use aegis_answers::node::{Alarm, ClusterStatus};
use aegis_answers::{Condition, Extensible, NoticedBy};
use aegis_ledger::SeatName;
use jiff::{Timestamp, Unit};
use serde::Serialize;

/// Something that an operator should look at.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// A newer node can raise an alarm that this version does not know.
    pub code: Extensible<Condition>,
    /// The node on which it was found, or `None` for the whole cluster.
    pub node: Option<String>,
    /// The name of the seat or of the other node that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    pub problem: String,
    /// Since when there has been the problem, if that is known.
    pub since: Option<Timestamp>,
    /// The advice for the operator. Its commands come from [`aegis_answers::RemedyCommand`].
    pub remedy: String,
    /// Whether the remedy begins with stopping all nodes.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub stops_nodes: bool,
    /// The code of the finding that explains this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part_of: Option<Condition>,
    /// The findings that this one explains, like `seat_silent` or `no_leader on node-2`.
    #[serde(skip)]
    pub parts: Vec<String>,
    /// Whether the finding may only mean that the nodes have not yet told each other about a change.
    #[serde(skip)]
    pub is_provisional: bool,
    /// Whether the finding only describes what the operator has chosen. The cluster is healthy with it.
    #[serde(skip)]
    pub is_note: bool,
    /// Whether it is severe enough to explain what its condition can explain.
    #[serde(skip)]
    is_cause: bool,
    #[serde(skip)]
    is_about_own_node: bool,
}

impl Finding {
    pub(super) fn new(
        code: impl Into<Extensible<Condition>>,
        problem: impl Into<String>,
        remedy: impl Into<String>,
    ) -> Self {
        Self {
            code: code.into(),
            node: None,
            subject: None,
            problem: problem.into(),
            since: None,
            remedy: remedy.into(),
            stops_nodes: false,
            part_of: None,
            parts: Vec::new(),
            is_provisional: false,
            is_note: false,
            is_cause: true,
            is_about_own_node: true,
        }
    }

    pub(super) fn of_alarm(alarm: &Alarm, status: &ClusterStatus) -> Self {
        let remedy = alarm.remedy.as_deref().unwrap_or("see \"Solve problems\" in docs/operations/problems.md");
        let other = alarm.about_node.and_then(|node| status.member(node)).map(|it| it.name.clone());
        let subject = alarm.about_seat.as_ref().map(SeatName::to_string).or(other);
        // While the leader answers others, or during an election, this alarm ends within seconds.
        let is_provisional = alarm.code == Condition::NoLeader && status.leaderless_since.is_none();
        let plain = Self::new(alarm.code.clone(), alarm.problem(), remedy).since(alarm.since);
        Self { subject, is_provisional, is_about_own_node: alarm.about_node.is_none(), ..plain }
    }

    /// Returns a sentence that names the findings which this one explains.
    pub fn explanation(&self) -> Option<String> {
        (!self.parts.is_empty()).then(|| format!("It also explains {}.", self.parts.join(", ")))
    }

    pub(super) fn on(self, node: &str) -> Self {
        Self { node: Some(node.to_owned()), ..self }
    }

    pub(super) fn about(self, subject: &str) -> Self {
        Self { subject: Some(subject.to_owned()), ..self }
    }

    pub(super) fn provisional(self, is_provisional: bool) -> Self {
        Self { is_provisional, ..self }
    }

    pub(super) fn note(self, is_note: bool) -> Self {
        Self { is_note, ..self }
    }

    pub(super) fn cause_if(self, is_cause: bool) -> Self {
        Self { is_cause, ..self }
    }

    pub(super) fn stopping_nodes(self) -> Self {
        Self { stops_nodes: true, ..self }
    }

    pub(super) fn since(self, since: Option<Timestamp>) -> Self {
        Self { since: since.and_then(|since| since.round(Unit::Second).ok()), ..self }
    }

    fn names(&self) -> impl Iterator<Item = &String> {
        self.subject.iter().chain(self.node.iter().filter(|_| self.is_about_own_node))
    }

    fn explains(&self, other: &Self) -> bool {
        let (Some(cause), Some(effect)) = (self.code.known(), other.code.known()) else {
            return false;
        };
        // Only the finding for the whole cluster knows all nodes that raise such an alarm, and what helps them.
        let is_only_alarm = cause.noticed_by() == NoticedBy::Both && self.node.is_some();
        let joins = cause == effect && self.node.is_none() && other.node.is_some();
        let is_here = || self.names().any(|name| other.names().any(|it| it == name));
        self.is_cause
            && !is_only_alarm
            && (joins
                || cause.explains_anywhere().contains(&effect)
                || cause.explains_here().contains(&effect) && is_here())
    }
}

/// Sorts findings by urgency, and marks those that an earlier one explains. It removes none. `complete` may then change the
/// remedies of the causes, which their parts share: a part's own remedy could do harm.
pub(super) fn relate(findings: &mut [Finding], complete: impl FnOnce(&mut [Finding])) {
    findings.sort_by_key(|it| (it.code.clone(), it.node.is_some()));
    let mut roots = Vec::new();
    for index in 0..findings.len() {
        let (earlier, [finding, ..]) = findings.split_at_mut(index) else { break };
        let root = earlier.iter().position(|it| it.explains(finding)).map_or(index, |cause| roots[cause]);
        roots.push(root);
        if let Some(cause) = earlier.get_mut(root) {
            (finding.part_of, finding.stops_nodes) = (cause.code.known(), cause.stops_nodes);
            let place = finding.subject.as_ref().or(finding.node.as_ref());
            cause.parts.push(place.map_or(finding.code.to_string(), |place| format!("{} on {place}", finding.code)));
        }
    }
    complete(findings);
    for (index, root) in roots.into_iter().enumerate() {
        if let Ok([part, cause]) = findings.get_disjoint_mut([index, root]) {
            part.remedy.clone_from(&cause.remedy);
        }
    }
}
