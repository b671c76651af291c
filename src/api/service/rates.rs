//! The limits on how often a caller reads and writes. Each node counts the requests that it answers.

use std::num::NonZeroU32;
use std::time::{Duration, Instant};

use aegis_ledger::AgentId;

use super::caller::{CallerIdentity, RatedCaller};
use super::rate_limit::RateLimit;
use crate::problem::Problem;
use crate::settings::RateLimits;

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);
const DRAFT_WRITES_PER_SECOND: NonZeroU32 = NonZeroU32::new(20).expect("20 is not zero");

pub(crate) struct Rates {
    reads: Option<RateLimit<RatedCaller>>,
    writes: Option<RateLimit<RatedCaller>>,
    refusals: Option<RateLimit<RatedCaller>>,
    draft_writes: RateLimit<AgentId>,
}

/// A caller has used up an allowance.
#[derive(Clone, Copy)]
pub(crate) struct RateExceeded {
    acts: &'static str,
    per_minute: NonZeroU32,
    pause: Duration,
}

impl RateExceeded {
    fn of(acts: &'static str, limit: &RateLimit<RatedCaller>) -> impl FnOnce(Duration) -> Self {
        let per_minute = limit.count();
        move |pause| Self { acts, per_minute, pause }
    }
}

impl From<RateExceeded> for Problem {
    fn from(RateExceeded { acts, per_minute, pause }: RateExceeded) -> Self {
        let seconds = pause.as_millis().div_ceil(1_000);
        let detail = format!(
            "this node allows each caller {per_minute} {acts} a minute; send this request again in {seconds} s"
        );
        Self::busy(detail, pause)
    }
}

impl Rates {
    pub(super) fn new(limits: RateLimits) -> Self {
        let limit = |count: Option<NonZeroU32>| count.map(|count| RateLimit::new(count, MINUTE));
        Self {
            reads: limit(limits.reads_per_minute),
            writes: limit(limits.writes_per_minute),
            refusals: limit(limits.refusals_per_minute),
            draft_writes: RateLimit::new(DRAFT_WRITES_PER_SECOND, SECOND),
        }
    }

    pub(crate) fn admit_read(&self, identity: &CallerIdentity) -> Result<(), RateExceeded> {
        admit("reads", self.reads.as_ref(), identity)
    }

    pub(super) fn admit_write(&self, identity: &CallerIdentity) -> Result<(), RateExceeded> {
        if let Some(limit) = &self.refusals
            && let Some(caller) = identity.rated()
        {
            let checked = limit.check(&caller, Instant::now());
            checked.map_err(RateExceeded::of("refused writes", limit))?;
        }
        admit("writes", self.writes.as_ref(), identity)
    }

    /// Counts a write that has reached the log, and has changed nothing.
    pub(super) fn count_refusal(&self, identity: &CallerIdentity) {
        if let Some(limit) = &self.refusals
            && let Some(caller) = identity.rated()
        {
            limit.charge(&caller, Instant::now());
        }
    }

    pub(crate) fn admit_draft_write(&self, agent: &AgentId) -> Result<(), Problem> {
        let detail = "an agent can write 20 times a second; send this write again after a pause";
        let admitted = self.draft_writes.admit(agent, Instant::now());
        admitted.map_err(|_| Problem::busy(detail, SECOND))
    }
}

fn admit(
    acts: &'static str,
    limit: Option<&RateLimit<RatedCaller>>,
    identity: &CallerIdentity,
) -> Result<(), RateExceeded> {
    if let Some(limit) = limit
        && let Some(caller) = identity.rated()
    {
        let admitted = limit.admit(&caller, Instant::now());
        admitted.map_err(RateExceeded::of(acts, limit))?;
    }
    Ok(())
}
