//! A Raft leader that sends snapshots with forged tables. Nodes judge them with the real [`Confirmations`].

use aegis_crypto::claims::TablesClaims;
use aegis_crypto::{Digest, SeatNo};
use aegis_pbft::{Confirmations, SnapshotVerdict, Testimony};

use super::Simulation;
use crate::fault::ForgedSnapshot;
use crate::history::FORGED_OUTCOME;
use crate::node::key;

impl Simulation {
    pub(super) fn receive_forged_snapshot(&mut self, snapshot: ForgedSnapshot) {
        let to = SeatNo(snapshot.to);
        if self.node(to.0).validator().is_none() {
            return;
        }
        let verdict =
            if self.plan.checks_snapshots { self.judge_snapshot(snapshot) } else { SnapshotVerdict::Confirmed };
        self.trace.line(format!("seat {to} finds {verdict:?}"));
        match verdict {
            SnapshotVerdict::Confirmed => self.history.fork(to, FORGED_OUTCOME),
            SnapshotVerdict::Unconfirmed => {
                self.history.fork(to, FORGED_OUTCOME);
                if let Some(node) = self.nodes.get_mut(usize::from(to.0)) {
                    node.distrust_tables();
                }
            }
            SnapshotVerdict::Forged | SnapshotVerdict::Wait | SnapshotVerdict::Refuse => {}
        }
    }

    fn judge_snapshot(&self, snapshot: ForgedSnapshot) -> SnapshotVerdict {
        let (leader, to) = (SeatNo(snapshot.leader), SeatNo(snapshot.to));
        let claims = |tables: &str| TablesClaims {
            aud: self.scope.cluster,
            incarnation: self.scope.incarnation,
            index: self.history.closings(),
            digest: Digest::of(tables),
            confirmed: true,
        };
        let mut confirmations = Confirmations::new(&self.committee, claims(FORGED_OUTCOME));
        let others = self.committee.seats().iter().filter(|seat| *seat != to);
        // The validator of a node with unconfirmed tables does not run, so that node gives no testimony either.
        let answering =
            others.filter(|seat| self.net.is_connected(to, *seat) && self.node(seat.0).validator().is_some());
        for seat in answering {
            let is_forged = seat == leader || self.history.is_forged(seat);
            let statement = claims(if is_forged { FORGED_OUTCOME } else { "true" }).sign(&key(seat));
            let testimony = if self.paused.contains(seat) {
                Testimony::Pending
            } else if snapshot.is_at_comparison || seat == leader {
                Testimony::Signed(&statement)
            } else {
                Testimony::Unknown
            };
            confirmations.add(&key(seat).public(), testimony, seat == leader);
        }
        confirmations.verdict()
    }
}
