//! Finds what a restored cluster will erase or delete. Only orders do that, and the rules of retention that give them.

use aegis_ledger::{
    Archive, ArchiveError, BallotRetentionRecord, DEFAULT_SPACE, ERASURE_DELAY_S, ErasureNo, ErasureRecord,
    ErasureState, ErasureSubject, LedgerTime, Record as _, RetentionRecord, SpaceId, SpaceRecord,
};

use super::ended::number;

/// Describes each order and rule for a cluster that starts at the time `now`.
pub(super) fn foresee(archive: &dyn Archive, now: LedgerTime) -> Result<Vec<String>, ArchiveError> {
    let mut lines = Vec::new();
    ErasureRecord::each(archive, &[], None, |key, order: ErasureRecord| {
        if order.is_open() {
            let (no, what) = (ErasureNo(number(key)?), describe(archive, &order.subject)?);
            lines.push(match begins_at(&order, now) {
                Some(at) => format!("{what}, from {} on: aegis erasure withdraw {no}", at.rfc3339()),
                None => format!("{what}, as soon as the nodes start: aegis erasure show {no} shows what is left"),
            });
        }
        Ok(())
    })?;
    RetentionRecord::each(archive, &[], None, |_, rule: RetentionRecord| {
        let (space, category, days) = (space_name(archive, rule.space.as_ref())?, rule.category.as_str(), rule.days);
        lines.push(format!(
            "the texts of {category} proposals in the space {space}, {days} days after their vote: aegis erasure set-retention {space} {category}"
        ));
        Ok(())
    })?;
    BallotRetentionRecord::each(archive, &[], None, |_, retention: BallotRetentionRecord| {
        let space = space_name(archive, retention.space.as_ref())?;
        lines.extend(retention.rule.map(|rule| {
            format!("the exported ballots of the space {space}, {} days after their vote: aegis erasure set-ballot-retention {space}", rule.days)
        }));
        Ok(())
    })?;
    Ok(lines)
}

/// Returns `None` if the order is due. A deletion that has not begun waits its whole time again.
fn begins_at(order: &ErasureRecord, now: LedgerTime) -> Option<LedgerTime> {
    let waits_again = order.subject.is_deletion() && order.state == ErasureState::Waiting;
    let suspended = order.suspended.as_ref().map(|(until, _)| *until);
    let times = [Some(order.due), suspended, waits_again.then(|| now.plus_s(ERASURE_DELAY_S))];
    times.into_iter().flatten().max().filter(|at| *at > now)
}

pub(super) fn describe(archive: &dyn Archive, subject: &ErasureSubject) -> Result<String, ArchiveError> {
    Ok(match subject {
        ErasureSubject::Agent(agent, None) => format!("the texts of {agent}"),
        ErasureSubject::Agent(agent, Some(no)) => format!("the texts of {agent} on {no}"),
        ErasureSubject::Proposal(no) => format!("the texts of {no}"),
        ErasureSubject::Ballots(old) => {
            format!("the ballots up to closing {} of the space {}", old.last, space_name(archive, old.space.as_ref())?)
        }
        ErasureSubject::Space(space) => format!("the space {}", space_name(archive, Some(space))?),
    })
}

fn space_name(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<String, ArchiveError> {
    let Some(id) = space else {
        return Ok(DEFAULT_SPACE.to_owned());
    };
    let record = SpaceRecord::read(archive, id)?;
    Ok(record.map_or_else(|| id.to_string(), |space| space.name.to_string()))
}
