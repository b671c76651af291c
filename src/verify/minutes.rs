//! Verifies the minutes of a meeting: its log, the bundle of every vote, its lots, its texts and its signatures.

use std::collections::BTreeMap;
use std::io::Cursor;

use aegis_answers::bundle::{MinutesHead, SaltedText, VERSION};
use aegis_crypto::Digest;
use aegis_ledger::meetings::{
    DraftedMinutes, HeldProxy, Meeting, MeetingEvent, MinutesDraft, Replay, VoteClosing, held_proxies,
};
use aegis_ledger::{Document, Founding, Genesis, Outcome, ProposalNo, TieRule};
use serde_json::value::RawValue;

use crate::checks::{Checks, VerifyError};
use crate::issued::Pin;
use crate::meeting::VerifiedLog;
use crate::minutes_fault::MinutesFault;
use crate::recount::{BundleFile, ProvenBundle};

/// Minutes that two officers have signed, and whose votes give the certified results.
pub struct ProvenMinutes {
    /// The meeting and its attendance at the end.
    pub replay: Replay,
    /// All proxies that were in force at some time.
    pub proxies: Vec<HeldProxy>,
    /// The votes, in the order of their closings.
    pub votes: Vec<ProvenBundle>,
    /// The names, notes and reasons that are not erased.
    pub texts: Vec<SaltedText>,
}

impl ProvenMinutes {
    /// # Errors
    /// A check failed.
    pub fn verify(
        checks: &mut Checks<'_>,
        file: &[u8],
        genesis: &Genesis,
        foundings: &[Founding],
    ) -> Result<Self, VerifyError> {
        let MinutesHead { meeting, texts, bundles, .. } = parse(file).map_err(|fault| checks.fails("form", fault))?;
        let log = checks.check("meeting", VerifiedLog::of(&meeting, genesis), VerifiedLog::describe)?;
        let (draft, drafted) = newest_draft(&log).map_err(|fault| checks.fails("minutes", fault))?;
        let meeting = &log.replay.meeting;
        let mut proven = BTreeMap::new();
        for (number, bundle) in (1_u32..).zip(bundles) {
            let part = format!("bundle {number}");
            let bundle = checks.within(&part, |checks| {
                let file = BundleFile::open(checks, Cursor::new(bundle.get().to_owned()))?;
                file.genesis(checks, Pin::Genesis(genesis))?;
                let bundle = file.recount(checks, genesis, foundings.to_vec())?;
                bundle.check_log(checks).map(|()| bundle)
            })?;
            let no = bundle.decision().statement.proposal;
            checks.holds(format_args!("{part}: the signed ballots of {no} give its certified result"))?;
            if proven.insert(no, bundle).is_some() {
                return Err(checks.fails("votes", MinutesFault::OtherBundle(no)));
            }
        }
        check_rules(checks, meeting, proven.remove(&meeting.basis.adopted_by).as_ref())?;
        let votes = checks.check("votes", take_votes(&log, drafted, proven), |votes| {
            format!("the file has the last closing of {} that the minutes name", votes.len())
        })?;
        let has_bundle = |no| votes.iter().any(|vote| vote.decision().statement.proposal == no);
        for no in drafted.closings.iter().map(|it| it.proposal).filter(|no| !has_bundle(*no)) {
            checks.lacks(format_args!(
                "votes: only the minutes say that {no} was cancelled; the file has no certificate of it"
            ))?;
        }
        let is_sealed = |text: &SaltedText| {
            let digest = Digest::of(&text.text);
            drafted.texts.iter().any(|it| (&it.member, &it.subject, it.digest) == (&text.member, &text.subject, digest))
        };
        let are_sealed = texts.iter().all(is_sealed).then_some(()).ok_or(MinutesFault::Text);
        checks.check("texts", are_sealed, |()| {
            format!("{} names, notes and reasons are those of the draft", texts.len())
        })?;
        let has_text = |member, subject| texts.iter().any(|text| (&text.member, &text.subject) == (member, subject));
        for missing in drafted.texts.iter().filter(|it| !has_text(&it.member, &it.subject)) {
            checks.lacks(format_args!(
                "texts: `{}` of {} was erased, changed or left out",
                missing.subject, missing.member
            ))?;
        }
        checks.holds(format_args!("draft: its digest is {}", draft.digest))?;
        let is_final = draft.is_final().then_some(()).ok_or(MinutesFault::Unsigned(draft.signers.len()));
        checks.check("signatures", is_final, |()| {
            draft.signers.iter().map(ToString::to_string).collect::<Vec<_>>().join(" and ")
        })?;
        Ok(Self { proxies: held_proxies(&log.entries), replay: log.replay, votes, texts })
    }
}

fn parse(file: &[u8]) -> Result<MinutesHead<&RawValue>, MinutesFault> {
    let head: MinutesHead<_> = serde_json::from_slice(file).map_err(MinutesFault::File)?;
    match head.version {
        VERSION => Ok(head),
        version => Err(MinutesFault::Version(version)),
    }
}

fn newest_draft(log: &VerifiedLog) -> Result<(&MinutesDraft, &DraftedMinutes), MinutesFault> {
    let draft = log.replay.meeting.minutes.as_ref().ok_or(MinutesFault::NoDraft)?;
    match log.entries.get(draft.entries as usize - 1).map(|entry| &entry.event) {
        Some(MeetingEvent::Drafted(drafted)) => Ok((draft, drafted)),
        _ => Err(MinutesFault::NoDraft),
    }
}

fn document_of(bundle: &ProvenBundle) -> Document {
    Document::parse(bundle.document()).expect("the recount has parsed the document")
}

fn check_rules(checks: &mut Checks<'_>, meeting: &Meeting, adoption: Option<&ProvenBundle>) -> Result<(), VerifyError> {
    let basis = &meeting.basis;
    let Some(adoption) = adoption else {
        return checks
            .lacks(format_args!("rules: the file lacks the bundle of {}, which has adopted them", basis.adopted_by));
    };
    let (document, statement) = (document_of(adoption), &adoption.decision().statement);
    let adopts = statement.outcome == Outcome::Approved
        && (document.meeting_rules(), &document.space) == (Some(basis.rules), &basis.space);
    let electors = statement.voting.as_ref().map_or(0, |voting| voting.electorate_size);
    checks.check("rules", adopts.then_some(()).ok_or(MinutesFault::OtherBundle(basis.adopted_by)), |()| {
        format!(
            "adopted by {}, in which {} of {electors} members voted",
            basis.adopted_by,
            adoption.view(&document).tally.heads_cast()
        )
    })
}

/// Checks that the bundles are exactly those of the meeting's votes.
fn take_votes(
    log: &VerifiedLog,
    drafted: &DraftedMinutes,
    mut bundles: BTreeMap<ProposalNo, ProvenBundle>,
) -> Result<Vec<ProvenBundle>, MinutesFault> {
    let meeting = &log.replay.meeting;
    let named = log.entries.iter().filter_map(|entry| match &entry.event {
        MeetingEvent::OpenVote(act) => Some(act.proposal),
        MeetingEvent::Cancelled(round) => Some(round.proposal),
        _ => None,
    });
    let is_left_out = |no: &ProposalNo| drafted.closings.iter().all(|it| it.proposal != *no);
    if let Some(no) = named.chain(meeting.lots.keys().copied()).find(is_left_out) {
        return Err(MinutesFault::LeftOut(no));
    }
    let mut votes = Vec::new();
    for &VoteClosing { proposal: no, ordinal, is_cancelled } in &drafted.closings {
        let bundle = match bundles.remove(&no) {
            None if is_cancelled && !meeting.lots.contains_key(&no) => continue,
            bundle => bundle.ok_or(MinutesFault::NoBundle(no))?,
        };
        let (document, statement) = (document_of(&bundle), &bundle.decision().statement);
        let (view, counting) = (bundle.view(&document), document.counting());
        let has_same_log =
            view.record.meeting().is_none_or(|(_, terms)| log.root_of(terms.entries) == Some(terms.root));
        let is_last = statement.ordinal == ordinal
            && (statement.outcome == Outcome::Cancelled) == is_cancelled
            && !matches!(statement.outcome, Outcome::Contested | Outcome::Sealed);
        if counting.later.meeting != Some(meeting.id) || !has_same_log || !is_last {
            return Err(MinutesFault::OtherBundle(no));
        }
        if let Some(lot) = meeting.lots.get(&no) {
            let are_tied = lot.winners.iter().all(|winner| view.winners.tied.iter().any(|id| id.as_str() == winner));
            let fills_seats = view.winners.elected.len() + lot.winners.len() == counting.seats as usize;
            if counting.tie != TieRule::Undecided
                || !are_tied
                || !fills_seats
                || !lot.winners.is_sorted_by(|a, b| a < b)
            {
                return Err(MinutesFault::Lot(no));
            }
        }
        votes.push(bundle);
    }
    votes.sort_by_key(|vote| vote.decision().statement.ordinal);
    bundles.pop_first().map_or(Ok(votes), |(no, _)| Err(MinutesFault::OtherBundle(no)))
}
