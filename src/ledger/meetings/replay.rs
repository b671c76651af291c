//! Runs the state machine of a meeting over its log, for validators and verifiers.

use aegis_crypto::Digest;

use super::log::{LogFault, MeetingEntry, MeetingEvent};
use super::roll::Attendees;
use super::state::{Meeting, MeetingBasis};
use crate::refusals::MeetingFault;
use crate::types::AgentId;

/// The state of a meeting after some entries of its log.
#[derive(Clone, Debug)]
pub struct Replay {
    pub meeting: Meeting,
    pub attendees: Attendees,
    /// The attendees when the last vote opened.
    pub at_opening: Attendees,
    /// Whether the last entry opens a round or begins its last call, as in the log that the terms of a vote name.
    pub(crate) ends_with_vote: bool,
}

impl Replay {
    /// Checks a log against the rules of meetings. It does not verify signatures.
    /// Returns the first entry that the ledger cannot have accepted.
    pub fn of(cluster: Digest, basis: MeetingBasis, log: &[MeetingEntry]) -> Result<Self, LogFault> {
        let at = |number| move |fault| LogFault { number, fault };
        let (first, rest) = log.split_first().ok_or(MeetingFault::Unknown).map_err(at(1))?;
        let mut replay = Self {
            meeting: Meeting::plan(cluster, basis, first).map_err(at(1))?,
            attendees: Attendees::new(),
            at_opening: Attendees::new(),
            ends_with_vote: matches!(
                rest.last().map(|entry| &entry.event),
                Some(
                    MeetingEvent::OpenVote(_)
                        | MeetingEvent::Repeated(_)
                        | MeetingEvent::CallLast(_)
                        | MeetingEvent::AllVoted(_)
                )
            ),
        };
        for (number, entry) in (2..).zip(rest) {
            replay.meeting.apply(&mut replay.attendees, entry).map_err(at(number))?;
            if matches!(entry.event, MeetingEvent::OpenVote(_)) {
                replay.at_opening.clone_from(&replay.attendees);
            }
        }
        Ok(replay)
    }

    pub(crate) fn present(&self) -> impl Iterator<Item = &AgentId> {
        self.attendees.iter().filter(|(_, it)| it.is_present()).map(|(id, _)| id)
    }
}
