//! The order of a meeting's items, and the words for their next steps.

use aegis_answers::meetings::{ItemAnswer, MeetingAnswer, MeetingQuorum};
use aegis_language::{Text, t};
use aegis_ledger::query::{ItemObstacle, ItemStep};
use aegis_ledger::{ProposalNo, Status};

pub(super) enum NextStep {
    Open,
    /// The item cannot open, for this reason.
    Wait(Text),
    PutAgain,
    /// The amendment is about an earlier wording of this motion.
    MoveTo(ProposalNo),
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
        super::goes_on(self.0)
    }

    pub(super) fn item(self, no: ProposalNo) -> Option<&'m ItemAnswer> {
        self.0.items.iter().find(|it| *it.proposal_id == no)
    }

    fn versions(self, item: &ItemAnswer) -> impl Iterator<Item = &'m ItemAnswer> + use<'m> {
        let first = first_version(item);
        self.0.items.iter().filter(move |it| first_version(it) == first)
    }

    pub(super) fn newest(self, item: &'m ItemAnswer) -> &'m ItemAnswer {
        self.versions(item).max_by_key(|it| *it.proposal_id).unwrap_or(item)
    }

    pub(super) fn motion_of(self, amendment: &ItemAnswer) -> Option<&'m ItemAnswer> {
        self.item(amendment.amended_motion()?)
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

    pub(super) fn next_step(self, item: &'m ItemAnswer, quorum: Option<MeetingQuorum>) -> Option<NextStep> {
        let motion = self.motion_of(item).map(|motion| self.newest(motion));
        if let Some(obstacle) = &item.obstacle {
            return Some(NextStep::Wait(match obstacle.known()? {
                ItemObstacle::AmendmentFirst => t!("meeting-amendment-comes-first"),
                ItemObstacle::Overtaken => {
                    t!("refusal-meeting-overtaken", proposal = motion?.passed_amendment?).sentence()
                }
                ItemObstacle::TooLate => t!("meeting-too-late"),
                ItemObstacle::CountSeen => t!("meeting-stopped-for-good"),
            }));
        }
        let is_met = quorum.is_none_or(|it| if item.is_secret { it.is_met_in_secret } else { it.is_met });
        Some(match item.next_step.as_ref()?.known()? {
            ItemStep::Open if is_met => NextStep::Open,
            ItemStep::Open => NextStep::Wait(t!("meeting-lacks-quorum")),
            ItemStep::PutAgain => NextStep::PutAgain,
            ItemStep::Move => NextStep::MoveTo(*motion?.proposal_id),
        })
    }
}
