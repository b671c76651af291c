//! A description of each step of the safety module that the proof of agreement is about. The simulations record these, and
//! `tests/proof/replay.py` checks them against the proof's actions.

use std::sync::Arc;

use aegis_crypto::{Digest, SeatNo};
use serde::Serialize;

use crate::draft::Draft;
use crate::ids::{Sequence, View};
use crate::message::ViewChange;
use crate::proof::StableCheckpoint;
use crate::safety::Safety;
use crate::value::Value;
use crate::verify::newest_stable;

#[derive(Clone, Debug, Serialize)]
pub struct GuardStep {
    incarnation: u64,
    epoch: u64,
    seats: u8,
    seat: SeatNo,
    view: View,
    #[serde(flatten)]
    action: Action,
}

/// Each `value` is a [full digest](Value::full_digest). `stable` is the last closing that a checkpoint covers, or 0.
#[derive(Clone, Debug, Serialize)]
#[serde(tag = "action", rename_all = "snake_case")]
enum Action {
    /// The primary's proposal counts as its prepare. Only it has the `statement`.
    Prepare {
        closing: Sequence,
        value: Digest,
        #[serde(skip_serializing_if = "Option::is_none")]
        statement: Option<String>,
    },
    Commit {
        closing: Sequence,
        value: Digest,
        statement: String,
    },
    Ask {
        stable: Sequence,
        proofs: Vec<(Sequence, View)>,
    },
    /// `carried` has the values of the new view, each with the last view in which it was prepared. The primary `proposes` them.
    Enter {
        stable: Sequence,
        quorum: Vec<SeatNo>,
        carried: Vec<(Sequence, Digest, Option<View>)>,
        proposes: bool,
    },
}

impl GuardStep {
    /// Returns `None` for a draft on which agreement does not depend.
    pub fn of(safety: &Safety, draft: &Draft) -> Option<Self> {
        let (view, action) = match draft {
            Draft::PrePrepare { view, sequence, value } => {
                let statement = Some(value.statement().to_owned());
                (*view, Action::Prepare { closing: *sequence, value: value.full_digest(), statement })
            }
            Draft::Prepare { view, sequence, digest } => {
                (*view, Action::Prepare { closing: *sequence, value: *digest, statement: None })
            }
            Draft::Commit { proof } => {
                let (value, statement) = (proof.value().full_digest(), proof.value().statement().to_owned());
                (proof.view(), Action::Commit { closing: proof.sequence(), value, statement })
            }
            Draft::ViewChange { view, stable, prepared } => {
                let proofs = prepared.iter().map(|it| (it.sequence(), it.view())).collect();
                (*view, Action::Ask { stable: covered_by(stable.as_ref()), proofs })
            }
            Draft::NewView { view, view_changes, proposals } => {
                (*view, entering(view_changes, proposals.iter().map(|(sequence, value)| (*sequence, value)), true))
            }
            Draft::Enter { new_view } => {
                let proposals = new_view.proposals.iter().map(|it| (it.sequence, &it.value));
                (new_view.view, entering(&new_view.view_changes, proposals, false))
            }
            Draft::Checkpoint { .. } | Draft::Stable { .. } => return None,
        };
        let (scope, seats) = (safety.scope(), safety.seats().count());
        Some(Self { incarnation: scope.incarnation, epoch: scope.epoch, seats, seat: safety.seat(), view, action })
    }
}

fn entering<'a>(
    changes: &[Arc<ViewChange>],
    proposals: impl Iterator<Item = (Sequence, &'a Value)>,
    proposes: bool,
) -> Action {
    let carried = proposals.map(|(sequence, value)| {
        let proofs = changes.iter().flat_map(|change| &change.prepared);
        let proofs = proofs.filter(|it| it.sequence() == sequence && it.value() == value);
        (sequence, value.full_digest(), proofs.map(|it| it.view()).max())
    });
    let quorum = changes.iter().map(|change| change.seat).collect();
    Action::Enter { stable: covered_by(newest_stable(changes)), quorum, carried: carried.collect(), proposes }
}

fn covered_by(stable: Option<&StableCheckpoint>) -> Sequence {
    stable.map_or(Sequence(0), |it| it.head().sequence)
}
