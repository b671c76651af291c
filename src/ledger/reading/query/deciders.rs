//! The cluster's deciders.

use aegis_crypto::Kid;

use super::rows::Rows;
use super::{ROWS_SCANNED_MAX, agent, core, space_of_agent};
use crate::memory::DecidersRecord;
use crate::tables::{AgentSummary, Archive, ArchiveError, Index, Record, Table, space_index};
use crate::types::{AgentId, AgentNo, LedgerTime};

/// Returns the cluster's deciders, and the lists that may replace them.
pub fn deciders(archive: &dyn Archive) -> Result<DecidersRecord, ArchiveError> {
    Ok(DecidersRecord::read(archive, ())?.unwrap_or_default())
}

/// Returns the keys that somebody else gave to named deciders and that do not count yet, with the time from which they
/// count.
pub fn new_keys_of_deciders(
    archive: &dyn Archive,
    deciders: &DecidersRecord,
) -> Result<Vec<(AgentId, Kid, LedgerTime)>, ArchiveError> {
    let now = core(archive)?.time;
    let mut found = Vec::new();
    for id in deciders.list().unwrap_or_default() {
        let given = agent(archive, id)?.map(|agent| agent.given_keys);
        let new = given.into_iter().flatten().filter(|key| key.is_awaited(now));
        found.extend(new.map(|key| (id.clone(), key.kid, key.at)));
    }
    Ok(found)
}

/// Returns true if too few agents can vote on decisions that affect all spaces, so that none can be proposed. Unless deciders
/// are named, it reads at most [`ROWS_SCANNED_MAX`] agents, and returns false if there are more.
pub fn deciders_are_missing(archive: &dyn Archive, record: &DecidersRecord) -> Result<bool, ArchiveError> {
    let can_decide = |agent: &AgentSummary| record.includes(&agent.id, agent.no) && agent.can_approve();
    let mut found = 0_usize;
    match (record.list(), record.residents) {
        (Some(named), _) => {
            for id in named {
                let agent = AgentSummary::read(archive, id)?;
                found = found.saturating_add(agent.is_some_and(|it| can_decide(&it)).into());
            }
        }
        // Without other spaces, every agent that joins decides.
        (None, None) => return Ok(false),
        (None, Some(AgentNo(0))) => {}
        (None, Some(_)) if Index::Spaces.is_complete(archive)? => {
            let residents = space_index::first_keys(archive, None, Table::Agents, ROWS_SCANNED_MAX)?;
            if residents.len() == ROWS_SCANNED_MAX {
                return Ok(false);
            }
            for row_key in residents {
                let agent = AgentSummary::read_row(archive, &row_key)?;
                found = found.saturating_add(agent.is_some_and(|it| can_decide(&it)).into());
                if record.check_number(found).is_ok() {
                    break;
                }
            }
        }
        (None, Some(_)) => {
            let all = Rows::under(Table::AgentSummaries, &[], None).page(archive, ROWS_SCANNED_MAX, |_, row| {
                Ok(((), Some(AgentSummary::decode(row)?).filter(can_decide)))
            })?;
            if all.next.is_some() {
                return Ok(false);
            }
            for agent in all.items {
                found = found.saturating_add(space_of_agent(archive, &agent.id)?.is_none().into());
            }
        }
    }
    Ok(record.check_number(found).is_err())
}
