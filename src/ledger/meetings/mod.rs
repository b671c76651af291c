//! General meetings: notice, attendance, proxies, votes that a chair opens and closes, and minutes.
//!
//! Everything that happens in a meeting is an entry of its log, and most entries are signed acts. [`Meeting`] is a pure state
//! machine over this log. The ledger runs it for each act, and validators and verifiers [replay](Replay) it for each vote.
//! A vote is an ordinary proposal whose settings name the meeting's id.

mod attendance;
mod business;
mod calling;
mod copies;
mod items;
mod log;
mod minutes;
mod proxies;
mod replay;
mod roll;
mod state;
pub(crate) mod statements;
pub(crate) mod tables;
mod voting;

pub(crate) use business::Business;
pub(crate) use items::{AdmittedItem, check_fit};
pub use log::{DraftedMinutes, LogFault, LogSignatures, MeetingEntry, MeetingEvent, RoundOf, SealedText, VoteClosing};
pub use minutes::{NAME_SUBJECT, NOTES_SUBJECT};
pub use proxies::{HeldProxy, held_proxies};
pub use replay::Replay;
pub use roll::{Attendee, Attendees, Roll};
pub use state::{CalledLast, Lot, Meeting, MeetingBasis, MinutesDraft, Notice, OpenedVote};
pub use tables::{AdoptedRules, AgendaItem, MeetingRecord, MinutesText};
pub(crate) use voting::MeetingOpening;
