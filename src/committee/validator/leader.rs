//! Monitors the cluster's leader and complains about its faults.

use std::time::{Duration, Instant};

use aegis_peers::NodeId;

use super::ValidatorLoop;
use crate::distrust::{Complaint, Leader, LeaderFault, complaint_digest};
use crate::error::ValidatorError;
use crate::notice::CommitteeNotice;
use crate::observer::Dropped;

/// How often a validator checks its leader.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// For this long after an administrator has cleared a node, complaints about it do not count. The nodes are told one after
/// the other, and the last ones may still complain meanwhile.
const CLEARED_FOR: Duration = Duration::from_secs(5);

impl ValidatorLoop {
    /// Checks the leader regularly, and complains if it has a fault.
    pub(super) fn watch_leader(&mut self) -> Result<(), ValidatorError> {
        let now = Instant::now();
        if now < self.check_leader_at {
            return Ok(());
        }
        self.check_leader_at = now + CHECK_INTERVAL;
        let distrusted = self.context.distrust.nodes().len();
        self.context.observer.distrusts(distrusted);
        let report = self.context.recorder.leader();
        self.complaints.follow_leader(report.leader, now);
        for node in self.context.distrust.cleared_within(CLEARED_FOR) {
            self.complaints.forget(node);
            self.leader_monitor.forget(node.get());
        }
        let missing_since = report.leader.and_then(|leader| {
            let contributions = self.context.contributions.missing_since(leader);
            if contributions.is_some() {
                self.leader_monitor.count_submission();
            }
            let ballots = self.held.missing_since(leader);
            ballots.into_iter().chain(contributions).min()
        });
        match self.leader_monitor.check(&report, missing_since, now) {
            Some((leader, fault)) => self.complain(leader, fault),
            None => Ok(()),
        }
    }

    fn complain(&mut self, leader: Leader, fault: LeaderFault) -> Result<(), ValidatorError> {
        let Some(session) = &self.session else {
            return Ok(());
        };
        let complaint_digest = complaint_digest(leader, fault);
        let guard = session.validator.guard();
        let complaint = Complaint {
            scope: session.scope,
            leader,
            fault,
            seat: session.me,
            signature: guard.assert(aegis_pbft::Assertion::Complaint, &complaint_digest)?,
        };
        tracing::warn!(
            node = leader.node,
            term = leader.term,
            grievance = fault.as_str(),
            "the validator complains about its leader"
        );
        let notice = CommitteeNotice::Complaint(Box::new(complaint.clone())).encode();
        self.context.notices.send(None, &notice);
        self.count_complaint(None, &complaint)
    }

    /// Handles another validator's complaint.
    pub(super) fn receive_complaint(&mut self, from: NodeId, complaint: &Complaint) -> Result<(), ValidatorError> {
        let Some(session) = &self.session else {
            return Ok(());
        };
        if complaint.scope != session.scope {
            self.context.observer.dropped(Dropped::OtherScope, 1);
            return Ok(());
        }
        if !complaint.is_signed(&session.committee) {
            self.context.observer.dropped(Dropped::Invalid, 1);
            return Ok(());
        }
        self.count_complaint(Some(from), complaint)
    }

    /// Counts a complaint. If more than f seats complain, at least one of them is honest, so this node no longer
    /// accepts the leader.
    fn count_complaint(&mut self, from: Option<NodeId>, complaint: &Complaint) -> Result<(), ValidatorError> {
        let Complaint { leader, fault, seat, .. } = *complaint;
        let Some(session) = &self.session else {
            return Ok(());
        };
        let nodes = self.context.notices.nodes();
        let Some(node) = NodeId::new(leader.node).filter(|node| nodes.contains(node)) else {
            return Ok(());
        };
        if self.context.distrust.cleared_within(CLEARED_FOR).contains(&node) {
            return Ok(());
        }
        if self.complaints.add(from, leader, seat, Instant::now()) {
            self.context.observer.complained(seat, fault);
        }
        let faults_max = usize::from(session.committee.seats().faults_max());
        // Only the present leader is excluded. The number of excluded nodes is limited: if too many nodes
        // may not lead, no majority can elect a leader, and the cluster stops.
        let report = self.context.recorder.leader();
        let excluded_max = faults_max.min(report.voters.saturating_sub(1) / 2);
        let accused = report.leader.filter(|present| present.node == leader.node);
        let count = accused.map_or(0, |present| self.complaints.count(present));
        if count > faults_max
            && self.context.distrust.add(node, fault, excluded_max).map_err(ValidatorError::DistrustedNodes)?
        {
            tracing::error!(
                node = leader.node,
                term = leader.term,
                grievance = fault.as_str(),
                complaints = count,
                "the leader is treated as failed and cannot lead until an administrator clears it"
            );
        }
        Ok(())
    }
}
