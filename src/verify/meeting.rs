//! Verifies the log of a meeting: the signature and the key of every act, and the rules that the acts must keep.

use aegis_answers::bundle::{Bundle, BundleMeeting, BundleMeetingEntry};
use aegis_crypto::json::{Limits, from_slice_strict};
use aegis_crypto::{Digest, Signatures};
use aegis_ledger::meetings::{LogSignatures, MeetingBasis, MeetingEntry, MeetingEvent, Replay};
use aegis_ledger::{Document, Genesis, LedgerTime, MeetingRules, Outcome, Recount};

use crate::checks::{Checks, VerifyError};
use crate::minutes_fault::MinutesFault;

/// A log whose signatures are valid, and that keeps the rules of meetings.
pub(crate) struct VerifiedLog {
    pub(crate) replay: Replay,
    pub(crate) entries: Vec<MeetingEntry>,
}

impl VerifiedLog {
    pub(crate) fn of(meeting: &BundleMeeting, genesis: &Genesis) -> Result<Self, MinutesFault> {
        let rules: MeetingRules = from_slice_strict(meeting.rules.as_bytes(), Limits::default())?;
        if rules.to_canonical() != meeting.rules {
            return Err(MinutesFault::Spelling);
        }
        rules.check().map_err(MinutesFault::Rules)?;
        let mut signatures = LogSignatures::new(genesis.cluster_id(), Signatures::default());
        let entries = meeting.log.iter().map(|entry| verify_entry(entry, genesis, &mut signatures));
        let entries = entries.collect::<Result<Vec<_>, _>>()?;
        let basis = MeetingBasis { space: meeting.space.clone(), rules, adopted_by: *meeting.adopted_by };
        Ok(Self { replay: Replay::of(genesis.cluster_id(), basis, &entries)?, entries })
    }

    /// Returns the root of the first entries.
    pub(crate) fn root_of(&self, entries: u32) -> Option<Digest> {
        let first = self.entries.get(..entries as usize)?;
        Some(first.iter().fold(self.replay.meeting.id, |root, entry| entry.root_after(root)))
    }

    pub(crate) fn describe(&self) -> String {
        let acts = self.entries.iter().filter(|entry| entry.event.is_act()).count();
        format!("{}: {acts} signed acts keep its rules; the registrar attested each key", self.replay.meeting.id)
    }
}

fn verify_entry(
    form: &BundleMeetingEntry,
    genesis: &Genesis,
    signatures: &mut LogSignatures,
) -> Result<MeetingEntry, MinutesFault> {
    let limits = Limits { bytes: usize::MAX, ..Limits::default() };
    let event: MeetingEvent = from_slice_strict(form.document.as_bytes(), limits)?;
    if event.document() != form.document || (form.key.is_some() && form.by.is_none()) {
        return Err(MinutesFault::Spelling);
    }
    let attested = form.key.as_ref().zip(form.by.as_ref()).map(|(key, by)| key.bound().verify_for(by, genesis));
    let entry =
        MeetingEntry { at: LedgerTime(form.time_ms), by: form.by.clone(), event, statement: form.statement.clone() };
    signatures.check(&entry, attested.transpose()?.map(|attested| attested.key))?;
    Ok(entry)
}

/// Verifies the log in a bundle, and hands it to the recount, which compares it with the terms.
pub(crate) fn check(
    checks: &mut Checks<'_>,
    (head, outcome): (&Bundle, Outcome),
    genesis: &Genesis,
    document: &Document,
    recount: &mut Recount,
) -> Result<(), VerifyError> {
    let terms = head.terms.as_ref().and_then(|terms| terms.meeting);
    let (meeting, terms) = match (&head.meeting, terms.filter(|_| outcome != Outcome::Cancelled)) {
        (Some(meeting), Some(terms)) => (meeting, terms),
        (Some(_), None) => return Err(checks.fails("meeting", MinutesFault::NeedlessLog)),
        // The recount fails if it needs a log.
        (None, _) => return Ok(()),
    };
    let log = checks.check("meeting", VerifiedLog::of(meeting, genesis), VerifiedLog::describe)?;
    checks.lacks(format_args!(
        "attendance: only the committee vouches for the times in the log, that no departure is left out or invented, and that {} \
         has adopted the rules",
        meeting.adopted_by
    ))?;
    if terms.is_noticed && !log.replay.meeting.has_named(Digest::of(&head.document)) {
        checks
            .lacks("notice: only the committee vouches that the proposal derives from one that the notice has named")?;
    }
    recount.set_meeting(log.replay, document.clone());
    Ok(())
}
