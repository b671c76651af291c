//! The samples of the acts of a meeting, and the meeting in a [`Scene`] that each of them needs.

use aegis_crypto::Digest;
use aegis_crypto::claims::VoteClaims;
use aegis_ledger::*;
use serde_json::{Value, json};

use crate::room::{meeting_plan, rules_document};
use crate::scene::*;

/// The agent whose texts the tests erase writes all texts of the meeting.
pub const CHAIR: u32 = ITSELF;
pub const SECRETARY: u32 = REVIEWER;
const GIVER: u32 = *OTHER_ELECTORS.start();
const HOLDER: u32 = *OTHER_ELECTORS.end();

impl Scene {
    fn act_as(&mut self, n: u32, kind: &str) {
        let call = self.meeting_sample(kind).unwrap();
        assert_eq!(self.ask(self.place, TestCaller::Agent(n), call), DONE, "{kind}");
    }

    fn submit(&mut self, mut document: Value) {
        if let Some(space) = self.space_id() {
            document["space"] = json!(space);
        }
        let author = Principal::Agent(self.id(self.place, AUTHOR));
        self.proposal = self.world.propose_document(author, &document.to_string()).unwrap();
    }

    fn answer(&mut self, n: u32, answer: &str) {
        let sub = self.id(self.place, n).into();
        let claims = VoteClaims { sub, said: answer.into(), ..self.world.vote(1, self.proposal, Choice::For) };
        self.world.cast_ballot(self.world.sign(self.place.key(n), &claims)).unwrap();
    }

    /// Holds a meeting up to the point at which an act is possible. Does nothing for other operations.
    pub fn hold_meeting_until(&mut self, kind: &str) {
        if self.meeting_sample(kind).is_none() {
            return;
        }
        let members = (AUTHOR..STRANGER).filter(|n| ![READER, OPERATOR].contains(n));
        self.submit(rules_document(&json!({})));
        members.clone().for_each(|n| self.answer(n, "for"));
        self.world.await_rules(self.proposal);
        if kind == "plan_meeting" {
            return;
        }
        let plan = meeting_plan(&self.world, self.id(self.place, CHAIR), self.id(self.place, SECRETARY));
        let (manager, starts_at) = (Principal::Agent(self.id(self.place, MANAGER)), plan.starts_at);
        let Ok(Receipt::MeetingPlanned(meeting)) = self.world.act(manager, plan.into()) else {
            panic!("the meeting is not planned");
        };
        self.meeting = meeting;
        let election =
            json!({"method": "plurality", "options": ["oak", "elm"], "metadata": {"aegis": {"tie": "undecided"}}});
        self.submit(self.world.motion(meeting, MARK, &election));
        if kind == "give_notice" {
            return;
        }
        self.act_as(MANAGER, "give_notice");
        self.world.tick_at(starts_at.0);
        if kind == "attend" {
            return;
        }
        members.for_each(|n| self.act_as(n, "attend"));
        match kind {
            "accept_proxy" => {
                let holder = Some(self.id(self.place, MEMBER));
                let giving = act(acts::GiveProxy { meeting, holder });
                assert_eq!(self.ask(self.place, TestCaller::Agent(GIVER), giving), DONE);
            }
            "call_last" | "cancel_vote" => self.act_as(CHAIR, "open_vote"),
            "record_lot" => {
                self.act_as(CHAIR, "open_vote");
                self.answer(GIVER, "oak");
                self.answer(HOLDER, "elm");
                self.act_as(CHAIR, "call_last");
                self.world.end_last_call(self.proposal);
                self.act_as(CHAIR, "record_lot");
            }
            "draft_minutes" | "revise_minutes" | "sign_minutes" => {
                self.act_as(CHAIR, "end_meeting");
                if kind == "sign_minutes" {
                    self.act_as(CHAIR, "draft_minutes");
                }
            }
            _ => {}
        }
    }

    /// Returns `None` unless the operation is an act of a meeting.
    pub(crate) fn meeting_sample(&self, kind: &str) -> Option<CalledOperation> {
        let (meeting, proposal, id) = (self.meeting, self.proposal, |n| self.id(self.place, n));
        let text = || Some(MARK.to_owned());
        Some(match kind {
            "plan_meeting" => act(meeting_plan(&self.world, id(CHAIR), id(SECRETARY))),
            "give_notice" => act(acts::GiveNotice { meeting, proposals: Vec::new(), agenda: text() }),
            "attend" => act(acts::Attend { meeting, leave: false }),
            "give_proxy" => act(acts::GiveProxy { meeting, holder: Some(id(HOLDER)) }),
            "accept_proxy" => act(acts::AcceptProxy { meeting, giver: id(GIVER), decline: false }),
            "open_vote" => act(acts::OpenVote { meeting, proposal }),
            "call_last" => act(acts::CallLast { meeting, proposal, round: 1 }),
            "cancel_vote" => act(acts::CancelVote { meeting, proposal, reason: text() }),
            "record_lot" => act(acts::RecordLot { meeting, proposal, winners: vec!["oak".to_owned()] }),
            "end_meeting" => act(acts::EndMeeting { meeting }),
            "draft_minutes" => act(acts::DraftMinutes { meeting, salt: Digest::ZERO, notes: text() }),
            "revise_minutes" => {
                act(acts::ReviseMinutes { meeting, salt: Digest::ZERO, replaces: None, signed: false, notes: text() })
            }
            "sign_minutes" => {
                let record = query::meeting(&self.world.tables, meeting).unwrap();
                let digest = record.and_then(|it| it.meeting.minutes).map_or(Digest::ZERO, |it| it.digest);
                act(acts::SignMinutes { meeting, digest })
            }
            _ => return None,
        })
    }
}
