//! The statements of a meeting that validators hold until the ledger has them, so that a leader cannot drop any.

use crate::authority::STATEMENT_BYTES_MAX;
use crate::entry::{Act, CheckedOrder, Command, OrderAuthor, Ordered};
use crate::tables::{AgentRecord, Archive, ArchiveError, CoreRecord, Genesis, OrderSeqRecord, Record};
use crate::types::{AgentId, LedgerTime};

/// The time by which the leader's clock can be behind a validator's.
const CLOCK_MARGIN_MS: u64 = 30_000;

/// A signed arrival, departure, proxy or last call. Its size is bounded, and it is not verified yet.
pub struct MeetingStatement<'c> {
    pub member: AgentId,
    order: &'c Ordered,
    checked: CheckedOrder<'c>,
}

impl<'c> MeetingStatement<'c> {
    /// Returns `None` for every other command.
    pub fn of(command: &'c Command) -> Option<Self> {
        let Command::Signed { order, statement } = command else {
            return None;
        };
        let is_held =
            matches!(order, Ordered::Act(Act::Attend(_) | Act::GiveProxy(_) | Act::AcceptProxy(_) | Act::CallLast(_)));
        if !is_held || statement.len() > STATEMENT_BYTES_MAX {
            return None;
        }
        let checked = CheckedOrder::parse(statement).ok()?;
        let OrderAuthor::Agent(member) = checked.signer.clone() else {
            return None;
        };
        Some(Self { member, order, checked })
    }

    /// Returns true if the ledger would use up the statement's `seq` at about this time, even if it then refused the act.
    /// So no statement can make an honest leader look faulty.
    pub fn is_awaited(&self, archive: &dyn Archive, genesis: &Genesis, now: LedgerTime) -> Result<bool, ArchiveError> {
        let (core, signed) = (CoreRecord::read(archive, ())?.unwrap_or_default(), &self.checked.statement);
        let last = OrderSeqRecord::read(archive, signed.kid())?.map(|it| it.seq);
        if !core.level.has_meetings() || self.checked.required_seq().ok() <= last {
            return Ok(false);
        }
        let behind = LedgerTime(now.0.saturating_sub(CLOCK_MARGIN_MS));
        let is_valid_at = |time: LedgerTime| {
            self.checked.check(genesis.cluster_id(), self.order, core.clock_at(time.max(core.time))).is_ok()
        };
        let agent = AgentRecord::read(archive, &self.member)?.filter(|it| !it.standing.is_final());
        let bound = agent.and_then(|agent| agent.bound_key(signed.kid()));
        Ok(is_valid_at(behind)
            && is_valid_at(now)
            && bound.is_some_and(|it| signed.verify(it.key.public_key()).is_ok()))
    }
}
