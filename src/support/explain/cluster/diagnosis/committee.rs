//! Finds what keeps a committee from certifying decisions, now or after the next failure.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::committee::CommitteeOverview;
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_answers::{Condition, RemedyCommand};
use aegis_ledger::SeatName;

use super::{Examination, Finding, metrics};
use crate::cluster::quorums::{can_certify, silent_seat_count, spare_seats};

/// A committee usually certifies a result within seconds.
const UNCERTIFIED_S: f64 = 60.0;

pub(super) fn findings(examined: &Examination) -> Vec<Finding> {
    let mut findings = silent_seats(examined);
    findings.extend(uncertified(examined));
    for node in &examined.nodes {
        findings.extend(faults(node).map(|finding| finding.on(&node.name)));
    }
    if let Some(committee) = &examined.committee {
        findings.extend(few_seats(examined, committee));
        findings.extend(dominant_zones(examined, committee));
    }
    findings
}

/// Adds what the cause of a silent seat must say about the seat.
pub(super) fn complete_remedies(examined: &Examination, findings: &mut [Finding]) {
    let status = &examined.status;
    for seat in status.committee.iter().flat_map(|committee| &committee.silent_seats) {
        let proposed = examined.proposed_keys.get(seat).filter(|_| lost_quorum_remedy(status).is_none());
        let is_about_seat = |it: &&mut Finding| it.subject.as_deref().or(it.node.as_deref()) == Some(seat.as_str());
        for cause in findings.iter_mut().filter(|it| it.part_of.is_none()).filter(is_about_seat) {
            match (cause.code.known(), proposed) {
                (Some(Condition::SeatSilent | Condition::SeatSetBack), Some(id)) => {
                    cause.remedy = format!("{id} proposes a new key for the seat; ask the agents to vote");
                }
                (Some(Condition::NodeSilent | Condition::NodeCutOff), _) => {
                    cause.problem += ", so its seat in the committee does not sign";
                    if status.leader.is_some() {
                        cause.remedy += &format!("; for the seat, {}", remedy_of_silent_seat(status));
                    }
                }
                _ => {}
            }
        }
    }
}

/// Says what to do if so many seats are silent that the committee certifies nothing, not even a change of itself.
pub fn lost_quorum_remedy(status: &ClusterStatus) -> Option<String> {
    let missing = match spare_seats(status, silent_seat_count(status))? {
        0.. => return None,
        -1 => "one of the silent seats".to_owned(),
        spare => format!("{} of the silent seats", spare.unsigned_abs()),
    };
    let epoch = status.committee.as_ref()?.epoch.saturating_add(1);
    Some(format!(
        "bring back {missing}; if they are lost, the administrators appoint a new committee with {}",
        RemedyCommand::Found { epoch }
    ))
}

fn remedy_of_silent_seat(status: &ClusterStatus) -> String {
    match status.leader {
        // Without a leader, neither a vote nor the administrators can change the committee.
        None => "bring its node back".to_owned(),
        Some(_) => lost_quorum_remedy(status).unwrap_or_else(|| {
            format!(
                "bring its node back; if that is lost, {} prints the command that moves the seat",
                RemedyCommand::Autopilot
            )
        }),
    }
}

fn silent_seats(examined: &Examination) -> Vec<Finding> {
    let status = &examined.status;
    let silent = status.committee.iter().flat_map(|committee| &committee.silent_seats);
    let findings = silent.map(|seat| {
        let holder = status.members.iter().find(|member| member.name == seat.as_str());
        let problem = format!("no node that answers signs for the committee's seat {seat}");
        Finding::new(Condition::SeatSilent, problem, remedy_of_silent_seat(status))
            .about(seat.as_str())
            .since(holder.and_then(|holder| holder.silent_since))
            .provisional(may_be_held(examined, seat) && !examined.proposed_keys.contains_key(seat))
            .cause_if(!can_certify(status, silent_seat_count(status)))
    });
    findings.collect()
}

/// Returns true if a node that answers may have just taken this seat. Such a node seems to have no seat, or the
/// committee's status already names it as the holder.
fn may_be_held(examined: &Examination, name: &SeatName) -> bool {
    let seats = examined.committee.as_ref().map_or(&[][..], |committee| &committee.members);
    let mut answering = examined.status.members.iter().filter(|member| !member.is_silent());
    answering.any(|member| {
        let mut others = seats.iter().filter(|seat| seat.name != *name);
        let has_this = seats.iter().any(|seat| seat.name == *name && seat.node == Some(member.id));
        has_this || !others.any(|seat| seat.node == Some(member.id))
    })
}

fn uncertified(examined: &Examination) -> Option<Finding> {
    // A node that is cut off waits for certificates that exist already.
    let mut nodes = examined.nodes.iter();
    let asked = nodes.find(|node| node.id == examined.status.node_id.0)?;
    let waiting_s = *asked.metrics.get(metrics::COMMITTEE_WAITING)?;
    (waiting_s > UNCERTIFIED_S).then(|| {
        Finding::new(
            Condition::Uncertified,
            "a result has been waiting for its certificate for more than a minute",
            format!("{} shows which seats are behind", RemedyCommand::CommitteeStatus),
        )
        .since(examined.ago(waiting_s))
    })
}

/// Finds what a node's validator has seen since its start, and what never happens among honest validators.
fn faults(node: &NodeReading) -> impl Iterator<Item = Finding> {
    let raised = |metric, label| {
        let series = metrics::labelled(node, metric, label).filter(|(_, value)| *value > 0.0);
        series.map(|(name, _)| name).collect::<BTreeSet<_>>()
    };
    let alarms = raised(metrics::COMMITTEE_ALARM, "code").into_iter();
    let alarms = alarms.map(|code| match code {
        "miscounted" => "its validator has found a result that does not follow from the ballots".to_owned(),
        "diverged" => "its audit log differs from the one that the committee has signed".to_owned(),
        "unsafe_draft" => "its validator has tried to sign a message that the protocol forbids".to_owned(),
        code => format!("its validator has raised the alarm {code}"),
    });
    let evidence = raised(metrics::COMMITTEE_EVIDENCE, "seat").into_iter();
    let evidence = evidence.map(|seat| format!("it has proof that seat {seat} has contradicted itself"));
    let disagreements = raised(metrics::COMMITTEE_DISAGREEMENTS, "seat").into_iter();
    let disagreements =
        disagreements.map(|seat| format!("seat {seat} has proposed a result that differs from its ledger"));
    alarms.chain(evidence).chain(disagreements).map(|problem| {
        Finding::new(
            Condition::ValidatorFault,
            problem,
            "keep the node's data folder and log, and see \"AegisValidatorFault\" in docs/monitoring.md; this \
             finding stays until the node restarts",
        )
    })
}

fn few_seats(examined: &Examination, committee: &CommitteeOverview) -> Option<Finding> {
    (committee.tolerates == 0 && examined.status.members.len() > 1).then(|| {
        let problem = format!(
            "its committee tolerates no dishonest member, since it has {} of the 4 seats that this needs",
            committee.n
        );
        let remedy =
            format!("add seats; {} creates a node, and prints the command that gives it one", examined.new_node(false));
        let is_note = committee.seats_max.map_or(committee.epoch == 0, |seats| seats < 4);
        Finding::new(Condition::CommitteeSmall, problem, remedy).note(is_note)
    })
}

/// Finds the zones whose loss leaves a committee without a quorum, if its seats are spread over several zones. Without
/// zones, each host is one.
fn dominant_zones(examined: &Examination, committee: &CommitteeOverview) -> Vec<Finding> {
    let mut zones: BTreeMap<&str, u8> = BTreeMap::new();
    let holders = committee.members.iter().filter_map(|seat| examined.status.member(seat.node?));
    let has_zones = holders.clone().any(|holder| holder.zone.is_some());
    for holder in holders {
        let host = holder.peer_address.rsplit_once(':').map(|(host, _)| host);
        let Some(zone) = (if has_zones { holder.zone.as_deref() } else { host }) else {
            continue;
        };
        let seats = zones.entry(zone).or_default();
        *seats = seats.saturating_add(1);
    }
    // If the committee cannot spare a single seat, no arrangement helps.
    let spare = committee.n.saturating_sub(committee.quorum);
    let is_spread = zones.len() > 1 && spare > 0;
    let dominant = zones.into_iter().filter(|(_, seats)| is_spread && *seats > spare);
    let findings = dominant.map(|(zone, seats)| {
        let (place, then) = if has_zones { ("zone", ", and set their `autopilot.zone`") } else { ("host", "") };
        Finding::new(
            Condition::ZoneDominatesCommittee,
            format!("the loss of {place} {zone} stops certifying: it has {seats} of {} seats", committee.n),
            format!("move nodes to further {place}s until no {place} has more than {spare} of the seats{then}"),
        )
    });
    findings.collect()
}
