//! Draws the conclusions from the newest comparison: whether nodes differ, and whether this node may trust its tables.
//! Also starts comparisons: once a day, and when this node waits for a confirmation.

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::cluster::ComparisonState;
use aegis_ledger::query;
use aegis_pbft::Confirmations;
use aegis_raft::{Clock, RaftNode};
use anyhow::Result;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use super::findings::Silence;
use super::record::{Doubt, DoubtCause, TablesDigest, TrustRecord, TrustedFacts};
use super::survey::{Survey, Urgency};
use super::{Comparisons, comparison_entry};
use crate::observe::targets;

/// The pause before the next review while this node does not trust its tables, or other nodes are still hashing.
const SOON: Duration = Duration::from_millis(500);
/// The pause before the next review while nodes differ, are behind or do not answer.
const LATER: Duration = Duration::from_secs(5);
/// The shortest and the longest pause between two comparisons that a node starts to have its tables confirmed.
const REQUEST_PAUSE_MIN: Duration = Duration::from_secs(2);
const REQUEST_PAUSE_MAX: Duration = Duration::from_secs(600);
/// How often the leader looks whether the regular comparison is due.
const DUE_CHECK: Duration = Duration::from_secs(600);

#[derive(Clone)]
pub(crate) struct Reviewer {
    pub(crate) comparisons: Arc<Comparisons>,
    pub(crate) raft: Arc<RaftNode>,
    pub(crate) clock: Arc<dyn Clock>,
    /// The time between two regular comparisons.
    pub(crate) interval: Duration,
}

/// The action that the node takes after a review.
enum NextStep {
    /// Nothing, until this node has a new digest or new tables.
    Rest,
    ReviewAfter(Duration),
    /// The seats could confirm this node's tables at a new comparison.
    Compare,
}

impl Reviewer {
    /// Starts the regular comparisons while this node leads.
    pub(crate) async fn schedule(self) {
        loop {
            sleep(self.interval.min(DUE_CHECK)).await;
            let last = self.comparisons.record.borrow().newest();
            let is_due = last.is_none_or(|last| self.age_of(last) >= self.interval);
            if is_due && self.raft.is_leader() && !self.comparisons.queue.is_busy() {
                self.compare().await;
            }
        }
    }

    fn age_of(&self, digest: TablesDigest) -> Duration {
        Duration::from_millis(self.clock.now_ms().abs_diff(digest.at_ms))
    }

    async fn compare(&self) {
        let submitted = async {
            if query::core(&self.comparisons.store.view())?.level.compares_tables() {
                self.raft.submit(comparison_entry()).await?;
            }
            anyhow::Ok(())
        };
        if let Err(error) = submitted.await {
            tracing::warn!(
                target: targets::COMPARISON_REVIEW, %error,
                "could not start a comparison of the tables; will retry"
            );
        }
    }

    pub(crate) async fn run(self) {
        let mut record = self.comparisons.record.subscribe();
        let (mut request_at, mut request_pause) = (Instant::now(), REQUEST_PAUSE_MIN);
        loop {
            if record.borrow_and_update().doubt.is_none() {
                (request_at, request_pause) = (Instant::now(), REQUEST_PAUSE_MIN);
            }
            let next = self.review().await.unwrap_or_else(|error| {
                let error = format!("{error:#}");
                tracing::warn!(
                    target: targets::COMPARISON_REVIEW,
                    error,
                    "could not review the comparison of the tables; will retry"
                );
                NextStep::ReviewAfter(LATER)
            });
            let pause = match next {
                NextStep::Rest => self.interval,
                NextStep::ReviewAfter(pause) => pause,
                NextStep::Compare if Instant::now() < request_at => SOON,
                NextStep::Compare => {
                    self.compare().await;
                    request_at = Instant::now() + request_pause;
                    request_pause = (request_pause * 2).min(REQUEST_PAUSE_MAX);
                    SOON
                }
            };
            // The next review follows either way.
            timeout(pause, record.changed()).await.ok();
        }
    }

    async fn review(&self) -> Result<NextStep> {
        let comparisons = &self.comparisons;
        let _exclusive = comparisons.tables.lock().await;
        let record = comparisons.record.borrow().clone();
        let view = comparisons.store.view();
        let own = TrustedFacts::of(&view, &comparisons.genesis)?;
        let anchor = record.history.anchor.filter(|_| record.doubt.is_some());
        let lacks_anchor = anchor.map(|anchor| anchor.is_in(&view)).transpose()? == Some(false);
        drop(view);
        comparisons.findings.lock().lacks_anchor = lacks_anchor;
        // No confirmation can make up for the missing entries. Only other tables can.
        if lacks_anchor {
            return Ok(NextStep::Rest);
        }
        let newest = record.newest().filter(|_| own.compares);
        if record.doubt.is_none() {
            comparisons.findings.lock().silence = None;
            if newest.is_none() {
                return Ok(NextStep::Rest);
            }
        }
        let members: Vec<_> = self.raft.members().iter().map(|it| it.id).collect();
        let index = newest.map(|newest| newest.index);
        let urgency = match record.doubt {
            Some(_) => Urgency::Awaited,
            None => Urgency::Routine,
        };
        let survey = comparisons.survey(&comparisons.others(&members), index, urgency).await?;
        let committee = survey.committee();
        let confirmations = committee.as_ref().zip(newest).map(|(committee, newest)| {
            let subject = comparisons.claims(newest.index, newest.digest, true);
            (newest.index, survey.confirmations(committee, subject, None, |_, _| false))
        });
        let next = match index {
            Some(index) => {
                let comparison = comparisons.describe(&members, index, &survey).await?;
                let is_right = record.is_trusted()
                    && confirmations.as_ref().is_some_and(|(_, it)| it.is_confirmed_with_own_seat());
                let own_id = self.raft.id().get();
                let differs = comparisons.findings.lock().compared(&comparison, own_id, is_right);
                let has = |state| comparison.nodes.iter().any(|node| node.state == state);
                // The leader can have its digest before its followers learn that the entry is committed.
                let is_fresh = newest.is_some_and(|it| self.age_of(it) < LATER);
                if has(ComparisonState::Hashing) || (is_fresh && has(ComparisonState::Behind)) {
                    NextStep::ReviewAfter(SOON)
                } else if differs || has(ComparisonState::Behind) || has(ComparisonState::Silent) {
                    NextStep::ReviewAfter(LATER)
                } else {
                    NextStep::Rest
                }
            }
            None => NextStep::Rest,
        };
        match (&record.doubt, &confirmations) {
            (None, Some((index, confirmations))) if confirmations.is_outvoted() => {
                tracing::error!(
                    target: targets::COMPARISON_REVIEW,
                    index,
                    "a quorum of seats has other tables, so this node no longer trusts its own"
                );
                let (cause, base) = (DoubtCause::Outvoted, *index);
                let doubt = Doubt { cause, facts: own };
                let anchor = comparisons.anchor()?;
                self.update(move |record| record.distrust(doubt, base, anchor)).await?;
                Ok(next)
            }
            (None, _) => Ok(next),
            (Some(doubt), confirmations) => self.resolve(&record, doubt, &own, &survey, confirmations.as_ref()).await,
        }
    }

    /// Trusts the tables if there is a reason to. `own` is what these tables say.
    async fn resolve(
        &self,
        record: &TrustRecord,
        doubt: &Doubt,
        own: &TrustedFacts,
        survey: &Survey,
        confirmations: Option<&(u64, Confirmations<'_>)>,
    ) -> Result<NextStep> {
        let is_exempt = doubt.cause == DoubtCause::Snapshot
            && ((!own.tolerates_liar() && !survey.facts.tolerates_liar())
                || (!own.compares && survey.is_below_level()));
        let confirmed = confirmations.filter(|(_, confirmations)| confirmations.is_confirmed());
        let trusted = match confirmed {
            Some((index, _)) => Some((*index, survey.founded)),
            None if is_exempt => Some((record.newest().map_or(0, |it| it.index), 0)),
            None => self.accepted_by_administrators(record, doubt, own)?,
        };
        if let Some((index, founded)) = trusted {
            self.update(move |record| {
                record.rely_on(founded);
                record.trust(index);
            })
            .await?;
            tracing::info!(target: targets::COMPARISON_REVIEW, index, "this node trusts its tables");
            return Ok(NextStep::ReviewAfter(SOON));
        }
        let is_contradicted = confirmations.is_some_and(|(_, it)| it.is_contradicted());
        let is_pending = confirmations.is_some_and(|(_, it)| it.is_pending());
        let silence = if is_contradicted || doubt.cause == DoubtCause::Outvoted {
            Silence::Contradicted
        } else if own.compares && own.epoch() > survey.facts.epoch() && !survey.has_enough_seats() {
            Silence::UnprovenCommittee { epoch: own.epoch() }
        } else {
            Silence::Unconfirmed
        };
        self.comparisons.findings.lock().silence = self.comparisons.validators.key().map(|_| silence);
        let is_waiting = is_pending || self.comparisons.queue.is_busy();
        Ok(match silence {
            Silence::Contradicted => NextStep::ReviewAfter(LATER),
            _ if survey.has_enough_seats() && !is_waiting => NextStep::Compare,
            _ => NextStep::ReviewAfter(SOON),
        })
    }

    /// Returns the index at which the administrators have signed the digest of these tables, and the epoch that they
    /// have founded with it.
    fn accepted_by_administrators(
        &self,
        record: &TrustRecord,
        doubt: &Doubt,
        own: &TrustedFacts,
    ) -> Result<Option<(u64, u64)>> {
        let (comparisons, epoch) = (&self.comparisons, own.epoch());
        if epoch <= doubt.facts.epoch() {
            return Ok(None);
        }
        let accepted = query::accepted_tables(&comparisons.store.view(), &comparisons.genesis, epoch)?;
        let accepted = accepted.filter(|accepted| {
            let own = record.digest_at(accepted.index);
            own.is_some_and(|own| comparisons.claims(own.index, own.digest, true) == *accepted)
        });
        Ok(accepted.map(|accepted| (accepted.index, epoch)))
    }

    async fn update(&self, change: impl FnOnce(&mut TrustRecord) + Send + 'static) -> Result<()> {
        let comparisons = Arc::clone(&self.comparisons);
        spawn_blocking(move || comparisons.update(change)).await?
    }
}
