//! Walks through random meetings, with only the steps that the pages offer.

use std::collections::BTreeSet;

use aegis_ledger::{ProposalNo, Status};
use aegis_testkit::room::{CHAIR, SECRETARY};
use aegis_verify::{Checks, ProvenMinutes};
use fastrand::Rng;
use serde_json::json;

use super::hall::{Form, Hall, MEMBERS, attribute};

/// The links that lead to a step.
const LINKS: [&str; 7] = ["/copy?", "/lot?", "moves=", "amends=", "/cancel", "meeting=", "copy="];
const ACTS: [&str; 6] = ["open_vote", "call_last", "cancel_vote", "record_lot", "accept_proxy", "attend"];

struct Walk<'t> {
    hall: Hall,
    random: Rng,
    taken: &'t mut BTreeSet<&'static str>,
}

impl Walk<'_> {
    fn open_vote(&self) -> Option<ProposalNo> {
        let vote = self.hall.room.record().meeting.vote?;
        Some(vote.proposal).filter(|no| self.hall.room.world.status(*no) == Status::Voting)
    }

    async fn fill_and_send(&mut self, member: u32, mut form: Form) {
        let word = format!("Word{}", self.random.u32(..));
        for name in ["reason", "title", "add"] {
            if form.html.contains(&format!("name=\"{name}\"")) && (name != "add" || self.random.bool()) {
                form = form.with(name, &word);
            }
        }
        let kept = Vec::from_iter((0..form.fields.len()).filter(|it| form.fields[*it].0 == "keep"));
        if kept.len() > 1 && self.random.bool() {
            form.fields.remove(self.random.choice(kept).unwrap());
        }
        let tied = form.html.split("<input").filter(|it| it.contains("name=\"winners\""));
        let seats = 1 + usize::from(form.html.contains("checkbox"));
        form.fields.extend(tied.take(seats).map(|it| ("winners".to_owned(), attribute(it, "value").unwrap())));
        self.hall.finish(member, &form).await;
    }

    async fn follow(&mut self, member: u32, link: &str) {
        self.taken.extend(LINKS.iter().find(|it| link.contains(*it)));
        let form = self.hall.page(member, link).await.forms().pop().expect(link);
        self.fill_and_send(member, form).await;
    }

    async fn step(&mut self) {
        if self.open_vote().is_some() && self.random.u8(..3) > 0 {
            return self.vote().await;
        }
        let member = if self.random.u8(..3) > 0 { CHAIR } else { self.random.u32(1..=MEMBERS) };
        let mut page = self.hall.meeting_page(member, "").await;
        if self.random.u8(..4) == 0 {
            let item = self.random.choice(self.hall.room.record().items).unwrap();
            page = self.hall.page(member, &format!("/{}", item.proposal)).await;
        }
        let (mut forms, mut links) = (page.forms(), page.links());
        forms.retain(|form| {
            let is_skipped = form.html.contains("I leave") && self.random.u8(..5) > 0;
            form.html.contains("name=\"signs\"") && !form.html.contains("end_meeting") && !is_skipped
        });
        links.retain(|link| {
            LINKS.iter().any(|it| link.contains(it)) && (!link.ends_with("/cancel") || self.random.u8(..3) == 0)
        });
        let Some(chosen) = self.random.choice(0..forms.len() + links.len()) else {
            return;
        };
        match forms.get(chosen) {
            Some(form) => {
                self.taken.extend(ACTS.iter().find(|it| form.html.contains(*it)));
                self.fill_and_send(member, form.clone()).await;
            }
            None => self.follow(member, &links[chosen - forms.len()]).await,
        }
    }

    /// Lets some members vote, and some time pass.
    async fn vote(&mut self) {
        let (no, world) = (self.open_vote().unwrap(), &mut self.hall.room.world);
        let record = world.view(no).record;
        let frozen = record.frozen.as_ref().unwrap();
        if frozen.last_call().is_some() {
            self.hall.room.close(no);
            return;
        }
        let mut answers = Vec::from_iter(frozen.options.iter().map(|it| it.id.as_str()));
        if answers.is_empty() {
            answers = vec!["for", "for", "against"];
        }
        for member in 1..=MEMBERS {
            if self.random.u8(..4) > 0
                && !aegis_ledger::query::has_voted(&world.tables, &aegis_testkit::id(member), &record).unwrap()
            {
                let answer = *self.random.choice(&answers).unwrap();
                world.cast_altered(member, no, |claims| claims.said = answer.into()).unwrap();
            }
        }
        self.hall.meeting_page(CHAIR, "/projector").await;
    }

    /// Votes on everything that is left, once all members have come.
    async fn finish_business(&mut self) {
        for member in 1..=MEMBERS {
            if let Some(form) = self.hall.meeting_page(member, "").await.form("I am here") {
                self.hall.finish(member, &form).await;
            }
        }
        loop {
            while self.open_vote().is_some() {
                self.vote().await;
            }
            let page = self.hall.meeting_page(CHAIR, "").await;
            if let Some(form) = page.form("open_vote") {
                self.hall.finish(CHAIR, &form).await;
            } else if let Some(link) = ["/copy?", "/lot?", "/cancel"].iter().find_map(|it| page.link(it)) {
                // An item that is too long for the rest of the meeting could be put again for ever.
                if page.words().contains("The meeting ends before") {
                    return;
                }
                self.follow(CHAIR, &link).await;
            } else {
                let room = &self.hall.room;
                return assert!(room.record().items.iter().all(|it| !room.world.status(it.proposal).is_active()));
            }
        }
    }

    async fn end(&mut self) {
        for (member, page, act) in [
            (CHAIR, "", "end_meeting"),
            (SECRETARY, "/minutes", "revise_minutes"),
            (SECRETARY, "/minutes", "sign_minutes"),
            (CHAIR, "/minutes", "sign_minutes"),
        ] {
            let form = self.hall.meeting_page(member, page).await.form(act).expect(act);
            self.hall.finish(member, &form).await;
        }
        self.hall.meeting_page(CHAIR, "/minutes").await;
        let Hall { api, room, .. } = &self.hall;
        let file = api.get(&format!("/meetings/{}/bundle", room.id)).send().await.body;
        ProvenMinutes::verify(&mut Checks::new(&mut Vec::new()), &file, &room.world.genesis, &[]).unwrap();
    }
}

#[tokio::test]
#[expect(clippy::print_stderr, reason = "a failure must name its seed")]
async fn every_offered_step_is_accepted_and_every_meeting_ends_with_valid_minutes() {
    let mut taken = BTreeSet::new();
    let seeds = std::env::var("SEEDS").map_or(16, |it| it.parse().unwrap());
    for seed in 0..seeds {
        eprintln!("seed {seed}");
        let mut hall = Hall::new(&json!({"only_noticed": seed % 3 == 0, "proxies": 1})).await;
        let room = &mut hall.room;
        let motion = room.submit(4, "Fee", &json!({"description": "600, due in March"})).unwrap();
        room.submit(5, "Picnic", &json!({"metadata": {"aegis": {"results": "always"}}})).unwrap();
        for aegis in [json!({"majority": "absolute", "seats": 2}), json!({"tie": "undecided"})] {
            room.submit(CHAIR, "Board", &super::election(&aegis)).unwrap();
        }
        let notice = room.notice();
        room.submit(6, "Roof", &json!({"category": "significant"})).unwrap();
        room.act(CHAIR, notice).unwrap();
        room.world.tick_at(room.record().meeting.plan.starts_at.0);
        (1..=4).for_each(|member| room.attend(member, false));
        for (member, text) in [(5, "60, due in March"), (6, "600, due in June")] {
            room.act(member, room.giving(CHAIR)).unwrap();
            room.submit(member, "Fee", &super::amendment(motion, text)).unwrap();
        }
        let mut walk = Walk { hall, random: Rng::with_seed(seed), taken: &mut taken };
        for _ in 0..walk.random.u32(..120) {
            walk.step().await;
        }
        walk.finish_business().await;
        walk.end().await;
    }
    // No page offers a copy outside of the meeting.
    assert_eq!(taken, LINKS.into_iter().chain(ACTS).filter(|it| *it != "copy=").collect());
}
