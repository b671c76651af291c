//! The alarm for a secret vote that has closed and waits for its decryption.

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_ledger::{Archive, ArchiveError, Genesis, LedgerTime, SeatName, query};

/// With enough seats, a decryption takes less than a second.
const WAITING_MS_MAX: u64 = 10_000;

pub(super) fn alarm(archive: &dyn Archive, genesis: &Genesis, now: LedgerTime) -> Result<Option<Alarm>, ArchiveError> {
    let round = query::oldest_sealed_round(archive, genesis)?;
    let overdue = round.filter(|round| now.0.saturating_sub(round.since.0) > WAITING_MS_MAX);
    Ok(overdue.map(|round| {
        // Everybody can read alarms, so this one does not name the proposal.
        let seats: Vec<_> = round.waits_for.iter().map(SeatName::as_str).collect();
        let problem = format!("a secret vote has closed, and waits for {} to decrypt", seats.join(", "));
        let remedy = "start the nodes of these seats; if their data is lost, an administrator can have the vote \
                      repeated after a day";
        Alarm::new(Condition::UndecryptedVote, problem).with_remedy(remedy)
    }))
}
