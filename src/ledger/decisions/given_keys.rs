//! Ballots that are signed with a key that somebody else gave to the voter during the vote.
//!
//! The registrar can add a key to every agent, so a thief of the operator's folder could vote for everybody. A member
//! who has lost her phone needs such a key too, so the ledger accepts these ballots, but limits the harm:
//!
//! - Every new key has an event, from which its agent can be told.
//! - The round stays open until its deadline, so the voter has time to answer. A standing vote restarts its hold.
//! - The proposal counts these ballots, and its result shows them.
//! - In a secret vote, such a key replaces no ballot. Otherwise a thief could replace all ballots but one, and read that
//!   one in the result.

use aegis_crypto::Kid;

use crate::documents::CheckedBallot;
use crate::memory::Ledger;
use crate::people::OBJECTION_S;
use crate::tables::{AgentRecord, Archive, ArchiveError, GivenKeyBallots, ProposalRecord, Record, Transaction};
use crate::types::{EventKind, Principal, ProposalNo};

impl Ledger {
    /// Reports a new key of an agent. If somebody else gave it, the agent's open votes check their ballots for it.
    pub(crate) fn announce_key(&mut self, tx: &mut Transaction<'_>, agent: &AgentRecord, kid: Kid, by: &Principal) {
        if !self.core.level.watches_given_keys() {
            return;
        }
        let added = EventKind::KeyAdded { agent: agent.id.clone(), kid, by: by.clone() };
        self.add_event(tx, added);
        if agent.can_decide_with(&kid, tx.time) {
            return;
        }
        let unwatched = self.agenda.records().filter(|record| {
            let voting = self.agenda.voting(record.no);
            record.given_keys.is_none() && voting.is_some_and(|(_, voting)| voting.index_of(agent.no).is_some())
        });
        for mut record in unwatched.cloned().collect::<Vec<_>>() {
            record.given_keys = Some(GivenKeyBallots::since(tx.time));
            self.agenda.update_record(tx, record);
        }
    }

    /// Counts an accepted ballot that is [signed with a given key](is_signed_with_given_key).
    pub(crate) fn count_given_key(&mut self, tx: &mut Transaction<'_>, no: ProposalNo, replaces: bool) {
        let Some(mut record) = self.agenda.get(no).map(|open| open.record.clone()) else {
            return;
        };
        if let Some(given) = &mut record.given_keys {
            given.ballots = given.ballots.saturating_add(1);
            given.replacing = given.replacing.saturating_add(replaces.into());
        }
        record.restart_hold(tx.time);
        self.agenda.update_record(tx, record);
    }
}

/// Returns true if somebody else gave the voter the ballot's key during the vote. Reads nothing unless an elector got
/// such a key.
pub(crate) fn is_signed_with_given_key(
    archive: &dyn Archive,
    proposal: &ProposalRecord,
    ballot: &CheckedBallot,
) -> Result<bool, ArchiveError> {
    let Some(GivenKeyBallots { since, .. }) = proposal.given_keys else {
        return Ok(false);
    };
    let voter = AgentRecord::read(archive, &ballot.voter)?;
    let mut keys = voter.iter().flat_map(|voter| &voter.given_keys);
    Ok(keys.any(|key| key.kid == ballot.kid && key.at >= since.plus_s(OBJECTION_S)))
}
