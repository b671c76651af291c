//! Checks the terms of a vote against the log of its meeting: who opened it, its quorum, its proxies and its last call.

use std::collections::BTreeMap;

use super::terms::terms_differ;
use super::{Recount, RecountError, compare};
use crate::documents::{AnswerVisibility, Document, ProposalSettings};
use crate::meetings::{Replay, Roll, check_fit};
use crate::refusals::MeetingFault;
use crate::tables::{LastCall, MeetingTerms};
use crate::types::{AgentId, Level};

#[derive(Clone, Debug)]
pub(super) struct MeetingEvidence {
    replay: Replay,
    document: Document,
}

impl Recount {
    /// Sets the terms that a round in a meeting has at its closing, since a last call changes them.
    pub(crate) const fn set_meeting_terms(&mut self, terms: MeetingTerms) {
        self.terms.frozen.meeting = Some(terms);
    }

    /// Sets the meeting's log up to the entry that the terms name. The caller has verified its signatures.
    pub fn set_meeting(&mut self, replay: Replay, document: Document) {
        self.meeting = Some(MeetingEvidence { replay, document });
    }

    /// Must be called after the last ballot and the departures.
    pub(super) fn check_meeting(&self) -> Result<(), RecountError> {
        let frozen = &self.terms.frozen;
        let Some(stated) = frozen.meeting else {
            return Ok(());
        };
        let broken = RecountError::Meeting;
        let MeetingEvidence { replay, document } = self.meeting.as_ref().ok_or(broken(MeetingFault::Unknown))?;
        let (meeting, no) = (&replay.meeting, self.terms.proposal);
        let rules = &meeting.basis.rules;
        let settings = ProposalSettings::read(document.settings.as_deref(), Level::LATEST);
        let settings = settings.map_err(RecountError::Opening)?;
        if frozen.counting.later.meeting != Some(meeting.id) || document.space != meeting.basis.space {
            return Err(broken(MeetingFault::Foreign(no)));
        }
        check_fit(meeting, document, &settings).map_err(RecountError::Opening)?;
        let vote = meeting.vote.filter(|it| replay.ends_with_vote && (it.proposal, it.round) == (no, self.terms.round));
        let vote = vote.ok_or(broken(MeetingFault::NotOpen))?;

        let derives = settings.links.amends.or(settings.links.narrows).is_some();
        let is_noticed = meeting.has_named(self.terms.proposal_digest) || (derives && stated.is_noticed);
        let shortest_s = meeting.shortest_vote_s(&frozen.policy, is_noticed);
        meeting.check_opening(is_noticed, shortest_s, vote.opened_at).map_err(broken)?;
        let index_of = |id: &AgentId| self.electors.index_of(id);
        let roll = Roll::call(&replay.at_opening, frozen.joint_key.is_some(), |id| index_of(id).is_some());
        roll.check_quorum(rules, frozen.electorate_size).map_err(broken)?;
        self.check_proxies(&roll)?;

        let has_voted = |id| index_of(id).is_none_or(|index| self.poll.has_voted(index));
        match vote.last_call {
            Some(call) if call.is_by_chair && settings.results == AnswerVisibility::Always => {
                return Err(broken(MeetingFault::VisibleAnswers));
            }
            Some(call) if !call.is_by_chair && !replay.present().all(has_voted) => {
                return Err(broken(MeetingFault::Misplaced));
            }
            _ => {}
        }
        let expected = MeetingTerms {
            last_call: vote.last_call.map(|call| LastCall {
                at: call.at,
                ends: meeting.end_of_last_call(call.at, vote.opened_at.plus_s(shortest_s)),
            }),
            silent: self.poll.without_ballot(roll.attending().filter_map(index_of)),
            ..roll.terms(meeting.entries, meeting.root, is_noticed)
        };
        let written = |terms| serde_json::to_string(&terms).expect("the terms are JSON");
        let policy = rules.applied_to(frozen.policy.clone());
        compare(
            [
                ("meeting", written(stated), written(expected)),
                ("opened_at", frozen.opened_at.rfc3339(), vote.opened_at.rfc3339()),
                ("deadline", frozen.deadline.rfc3339(), meeting.plan.ends_at.rfc3339()),
                ("policy", frozen.policy.to_canonical(), policy.to_canonical()),
            ],
            terms_differ,
        )
    }

    /// Checks that the electors' delegates are exactly the holders of their proxies.
    fn check_proxies(&self, roll: &Roll<'_>) -> Result<(), RecountError> {
        let holders: BTreeMap<_, _> = roll.proxies.iter().map(|(giver, holder)| (giver.as_str(), *holder)).collect();
        for (index, id) in self.electors.iter() {
            let (holder, delegate) = (holders.get(id), self.poll.voting_rights().delegate(index));
            if delegate != holder.and_then(|holder| self.electors.index_of(holder)) {
                return Err(RecountError::Elector {
                    elector: id.parse().expect("the list contains only valid ids"),
                    field: "delegate",
                    stated: delegate.map_or_else(|| "none".to_owned(), |index| format!("elector {index}")),
                    given: holder
                        .map_or_else(|| "none, without a proxy".to_owned(), |holder| format!("{holder}, by proxy")),
                });
            }
        }
        Ok(())
    }
}
