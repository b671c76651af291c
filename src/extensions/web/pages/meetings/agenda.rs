//! The order of a meeting's items, and the next step for each. The ledger accepts every step that this module offers.

use aegis_answers::meetings::{ItemAnswer, MeetingAnswer, MeetingQuorum, MeetingStatus};
use aegis_language::{Text, t};
use aegis_ledger::{Level, ProposalNo, Status};

use crate::pages::outcome::is_approved;

pub(super) enum NextStep {
    Open,
    /// The item cannot open, for this reason.
    Wait(Text),
    PutAgain,
    /// The amendment is about an earlier wording of this motion.
    MoveTo(ProposalNo),
    Nothing,
}

pub(super) fn is_unopened(item: &ItemAnswer) -> bool {
    matches!(item.status.known(), Some(Status::Draft | Status::Review))
}

fn first_version(item: &ItemAnswer) -> ProposalNo {
    *item.first_version.unwrap_or(item.proposal_id)
}

#[derive(Clone, Copy)]
pub(super) struct Agenda<'m>(pub(super) &'m MeetingAnswer);

impl<'m> Agenda<'m> {
    pub(super) fn goes_on(self) -> bool {
        !matches!(self.0.status.known(), Some(MeetingStatus::Over | MeetingStatus::CalledOff))
    }

    pub(super) fn item(self, no: ProposalNo) -> Option<&'m ItemAnswer> {
        self.0.items.iter().find(|it| *it.proposal_id == no)
    }

    pub(super) fn versions(self, item: &ItemAnswer) -> impl Iterator<Item = &'m ItemAnswer> + use<'m> {
        let first = first_version(item);
        self.0.items.iter().filter(move |it| first_version(it) == first)
    }

    pub(super) fn newest(self, item: &'m ItemAnswer) -> &'m ItemAnswer {
        self.versions(item).max_by_key(|it| *it.proposal_id).unwrap_or(item)
    }

    pub(super) fn motion_of(self, amendment: &ItemAnswer) -> Option<&'m ItemAnswer> {
        self.item(amendment.amended_motion()?)
    }

    fn amendments(self, motion: &'m ItemAnswer) -> impl Iterator<Item = &'m ItemAnswer> {
        self.0.items.iter().filter(|it| it.amended_motion() == Some(*motion.proposal_id))
    }

    /// An amendment has not passed while the committee can contest it.
    pub(super) fn passed_amendment(self, motion: &'m ItemAnswer) -> Option<&'m ItemAnswer> {
        self.amendments(motion).find(|it| is_approved(&it.status) && !self.is_running(it))
    }

    fn is_running(self, item: &ItemAnswer) -> bool {
        self.0.vote.as_ref().is_some_and(|it| it.proposal_id == item.proposal_id && !it.is_decided)
    }

    /// Returns the proposals of each numbered item: its versions, and then their amendments.
    pub(super) fn groups(self) -> Vec<Vec<&'m ItemAnswer>> {
        let mut groups = Vec::<(ProposalNo, Vec<&ItemAnswer>)>::new();
        for item in &self.0.items {
            let first = first_version(self.motion_of(item).unwrap_or(item));
            match groups.iter_mut().find(|(no, _)| *no == first) {
                Some((_, group)) => group.push(item),
                None => groups.push((first, vec![item])),
            }
        }
        let sorted = |(_, mut group): (_, Vec<&'m ItemAnswer>)| {
            group.sort_by_key(|it| (it.amended_motion().is_some(), *it.proposal_id));
            group
        };
        groups.into_iter().map(sorted).collect()
    }

    fn is_allowed(self, item: &ItemAnswer) -> bool {
        item.is_noticed || !self.0.rules.only_noticed || self.0.notice.is_none()
    }

    /// Whether members can amend a motion, or the chair can change the candidates of an election.
    pub(super) fn can_change(self, item: &'m ItemAnswer) -> bool {
        self.goes_on()
            && is_unopened(item)
            && self.is_allowed(item)
            && item.amended_motion().is_none()
            && self.passed_amendment(item).is_none()
    }

    pub(super) fn next_step(self, item: &'m ItemAnswer, level: Level, quorum: Option<MeetingQuorum>) -> NextStep {
        let is_cancelled = item.status == Status::Cancelled;
        let is_open = is_unopened(item) || is_cancelled || item.needs_run_off;
        let is_newest = self.newest(item).proposal_id == item.proposal_id;
        if !(self.goes_on() && is_open && is_newest && self.is_allowed(item)) || self.is_running(item) {
            return NextStep::Nothing;
        }
        if item.is_stopped {
            return NextStep::Wait(t!("meeting-stopped-for-good"));
        }
        if item.amended_motion().is_some() && !self.motion_of(item).is_some_and(|it| self.can_change(it)) {
            return self.step_of_overtaken(item);
        }
        let is_amended = self.passed_amendment(item).is_some();
        if is_cancelled && (is_amended || item.amendment.is_some()) && !level.puts_items_again() {
            return NextStep::Nothing;
        }
        if self.amendments(item).any(|it| self.is_running(it)) {
            return NextStep::Nothing;
        }
        if is_amended || !is_unopened(item) {
            return NextStep::PutAgain;
        }
        self.obstacle(item, quorum).map_or(NextStep::Open, NextStep::Wait)
    }

    fn step_of_overtaken(self, amendment: &ItemAnswer) -> NextStep {
        let motion = self.motion_of(amendment).filter(|_| is_unopened(amendment));
        match motion.map(|it| self.newest(it)) {
            Some(motion) if self.can_change(motion) => NextStep::MoveTo(*motion.proposal_id),
            Some(motion) if let Some(first) = self.passed_amendment(motion) => {
                NextStep::Wait(t!("refusal-meeting-overtaken", proposal = first.proposal_id).sentence())
            }
            _ => NextStep::Nothing,
        }
    }

    fn obstacle(self, item: &'m ItemAnswer, quorum: Option<MeetingQuorum>) -> Option<Text> {
        let attending = |it: MeetingQuorum| it.present + it.represented * u64::from(!item.is_secret);
        match quorum {
            _ if self.amendments(item).any(is_unopened) => Some(t!("meeting-amendment-comes-first")),
            _ if item.is_too_late => Some(t!("meeting-too-late")),
            Some(quorum) if attending(quorum) < quorum.needed => Some(t!("meeting-lacks-quorum")),
            _ => None,
        }
    }
}
