//! A meeting of the space `default`, whose members are the agents `a1`, `a2` and so on.

use std::ops::RangeInclusive;

use aegis_crypto::Digest;
use aegis_crypto::claims::{CommandClaims, OrderClaims};
use aegis_ledger::meetings::{MeetingEntry, MeetingEvent, MeetingRecord, MinutesDraft};
use aegis_ledger::*;
use serde_json::{Value, json};

use crate::keys::{agent, id};
use crate::statements::sign_command;
use crate::world::World;

pub const CHAIR: u32 = 1;
pub const DEPUTY: u32 = 2;
pub const SECRETARY: u32 = 3;
pub const LAST_CALL_S: u64 = 30;

/// Changes the fields of a JSON object, also those of nested objects.
fn merge(value: &mut Value, changes: &Value) {
    match (value.is_object(), changes.as_object()) {
        (true, Some(changes)) => changes.iter().for_each(|(name, change)| merge(&mut value[name], change)),
        _ => value.clone_from(changes),
    }
}

/// Returns a proposal to adopt rules for meetings.
pub fn rules_document(changes: &Value) -> Value {
    let mut rules = json!({
        "notice_days": 1, "quorum_share": "0", "quorum_members": 3, "proxies": 2, "weighted": false, "only_noticed": false,
    });
    merge(&mut rules, changes);
    json!({"title": "Rules", "description": "", "type": "configuration_change", "content": {"meeting_rules": rules}, "open": true})
}

/// Returns the plan of a meeting that starts in two days, and lasts three hours at most.
pub fn meeting_plan(world: &World, chair: AgentId, secretary: AgentId) -> acts::PlanMeeting {
    let starts_at = LedgerTime(world.now / 1_000 * 1_000).plus_s(2 * 86_400);
    acts::PlanMeeting {
        title: "General meeting".to_owned(),
        place: "The hall".to_owned(),
        starts_at,
        ends_at: starts_at.plus_s(3 * 3_600),
        chair,
        secretary,
        deputy: None,
    }
}

impl World {
    /// Waits until the decision on the rules for meetings has taken effect.
    pub fn await_rules(&mut self, no: ProposalNo) {
        if self.status(no) == Status::Voting {
            self.end_round(no);
        }
        self.certify_waiting();
        while matches!(self.status(no), Status::Approved | Status::Implementation) {
            self.tick_at(self.ledger.next_due().unwrap().0 + 1);
        }
    }

    pub fn adopt_rules(&mut self, voters: RangeInclusive<u32>, changes: &Value) -> ProposalNo {
        let no = self.propose_signed(CHAIR, &rules_document(changes).to_string()).unwrap();
        for voter in voters {
            self.cast(voter, no, Choice::For).unwrap();
        }
        self.await_rules(no);
        no
    }

    pub fn meeting(&self, id: Digest) -> MeetingRecord {
        query::meeting(&self.tables, id).unwrap().unwrap()
    }

    /// Returns a motion for a meeting.
    pub fn motion(&self, meeting: Digest, title: &str, changes: &Value) -> Value {
        let mut document = json!({
            "title": title, "description": "", "type": "decision", "content": {}, "metadata": {"aegis": {"meeting": meeting}},
            "voting_deadline": self.meeting(meeting).meeting.plan.ends_at.rfc3339(),
        });
        merge(&mut document, changes);
        document
    }

    /// Lets the last call of a vote end, and its grace period.
    pub fn end_last_call(&mut self, no: ProposalNo) {
        let call = self.view(no).record.frozen.unwrap().last_call().unwrap();
        self.tick_at(call.ends.0 + 1);
        self.tick_at(self.now + INCLUSION_GRACE_MS + 1);
    }
}

pub struct Room {
    pub world: World,
    pub id: Digest,
}

impl Room {
    /// Plans a meeting in a cluster with a committee.
    pub fn planned(members: u32, rules: &Value) -> Self {
        Self::planned_in(World::with_committee(4).and_agents(members), members, rules)
    }

    pub fn planned_in(mut world: World, members: u32, rules: &Value) -> Self {
        let (agent, role) = (id(CHAIR), Role::Manager);
        world.act(Principal::Administrator, acts::GrantRole { agent, role }.into()).unwrap();
        world.adopt_rules(1..=members, rules);
        let mut room = Self { world, id: Digest::ZERO };
        room.plan_again(room.plan());
        room
    }

    /// Plans another meeting, and turns to it.
    pub fn plan_again(&mut self, plan: acts::PlanMeeting) {
        match self.act(CHAIR, plan).unwrap() {
            Receipt::MeetingPlanned(id) => self.id = id,
            other => panic!("{other:?}"),
        }
    }

    pub fn plan(&self) -> acts::PlanMeeting {
        acts::PlanMeeting { deputy: Some(id(DEPUTY)), ..meeting_plan(&self.world, id(CHAIR), id(SECRETARY)) }
    }

    pub fn again(&self) -> Self {
        Self { world: self.world.again(), id: self.id }
    }

    pub fn record(&self) -> MeetingRecord {
        self.world.meeting(self.id)
    }

    pub fn act(&mut self, by: u32, act: impl Into<Act>) -> Result<Receipt, Refusal> {
        self.world.act(agent(by), act.into())
    }

    pub fn submit(&mut self, by: u32, title: &str, changes: &Value) -> Result<ProposalNo, Refusal> {
        let document = self.world.motion(self.id, title, changes);
        self.world.propose_signed(by, &document.to_string())
    }

    /// Returns a notice that names all proposals so far.
    pub fn notice(&self) -> acts::GiveNotice {
        let proposals = self.record().items.iter().map(|item| item.digest).collect();
        acts::GiveNotice { meeting: self.id, proposals, agenda: Some("Welcome".to_owned()) }
    }

    /// Gives notice, waits for the start, and lets members arrive.
    pub fn begin(&mut self, present: RangeInclusive<u32>) {
        self.act(CHAIR, self.notice()).unwrap();
        self.world.tick_at(self.record().meeting.plan.starts_at.0);
        present.for_each(|member| self.attend(member, false));
    }

    pub fn attend(&mut self, member: u32, leave: bool) {
        self.act(member, acts::Attend { meeting: self.id, leave }).unwrap();
    }

    pub fn giving(&self, holder: u32) -> acts::GiveProxy {
        acts::GiveProxy { meeting: self.id, holder: Some(id(holder)) }
    }

    pub fn accepting(&self, giver: u32) -> acts::AcceptProxy {
        acts::AcceptProxy { meeting: self.id, giver: id(giver), decline: false }
    }

    pub fn give_proxy(&mut self, giver: u32, holder: u32) {
        self.act(giver, self.giving(holder)).unwrap();
        self.act(holder, self.accepting(giver)).unwrap();
    }

    pub const fn opening(&self, proposal: ProposalNo) -> acts::OpenVote {
        acts::OpenVote { meeting: self.id, proposal }
    }

    pub fn last_call(&self, proposal: ProposalNo) -> acts::CallLast {
        acts::CallLast { meeting: self.id, proposal, round: self.world.view(proposal).record.round }
    }

    pub fn cancelling(&self, proposal: ProposalNo, reason: Option<&str>) -> acts::CancelVote {
        acts::CancelVote { meeting: self.id, proposal, reason: reason.map(str::to_owned) }
    }

    /// Returns an entry in the name of a member, which is signed with the key number `signer`. The ledger never sees it.
    pub fn signed_entry(&self, by: u32, signer: u32, event: MeetingEvent) -> MeetingEntry {
        let order = OrderClaims::Act { digest: Digest::of(event.document()) };
        let any = Ordered::Act(acts::EndMeeting { meeting: self.id }.into());
        let claims = CommandClaims { order, ..self.world.order(&agent(by), &any) };
        let statement = Some(sign_command(signer, &claims));
        MeetingEntry { at: LedgerTime(self.world.now), by: Some(id(by)), event, statement }
    }

    pub fn open(&mut self, no: ProposalNo) {
        self.act(CHAIR, self.opening(no)).unwrap();
    }

    /// Casts one ballot for each answer, for `a1`, `a2` and so on.
    pub fn cast(&mut self, no: ProposalNo, answers: &[&str]) {
        for (voter, answer) in (1..).zip(answers) {
            self.world.cast_altered(voter, no, |claims| claims.said = (*answer).into()).unwrap();
        }
    }

    /// Ends a vote with a last call, and recounts it as validators do.
    pub fn close(&mut self, no: ProposalNo) -> Outcome {
        if self.world.view(no).record.frozen.unwrap().last_call().is_none() {
            self.act(CHAIR, self.last_call(no)).unwrap();
        }
        self.world.end_last_call(no);
        self.world.recount_and_certify(no);
        self.world.view(no).record.closed.unwrap().outcome
    }

    pub fn decide(&mut self, no: ProposalNo, answers: &[&str]) -> Outcome {
        self.open(no);
        self.cast(no, answers);
        self.close(no)
    }

    /// Ends the meeting, and lets the secretary write the minutes.
    pub fn draft(&mut self, notes: &str) -> MinutesDraft {
        let meeting = self.id;
        if self.record().meeting.ended_at.is_none() {
            self.act(CHAIR, acts::EndMeeting { meeting }).unwrap();
        }
        let (salt, notes) = (Digest::of(notes), Some(notes.to_owned()));
        self.act(SECRETARY, acts::DraftMinutes { meeting, salt, notes }).unwrap();
        self.record().meeting.minutes.unwrap()
    }
}
