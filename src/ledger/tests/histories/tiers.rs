//! Random histories of standing votes in tiers, compared with a naive window and a naive hold.

use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::driver::{Model, check_model};

const VOTERS: u32 = 3;
const WINDOW_MS: u64 = 60_000;
const HOLD_MS: u64 = 10_000;
const PERIOD_MS: u64 = 40_000;

#[derive(Clone, Copy, Debug)]
enum SpendingStep {
    WaitMs(u64),
    SetTiers,
    EndTiers,
    Spend {
        author: u32,
        amount: u64,
    },
    /// Votes on the newest proposal, or on an earlier one.
    Vote {
        voter: u32,
        back: usize,
        is_for: bool,
    },
}

struct NaiveProposal {
    no: ProposalNo,
    author: u32,
    /// 0 if the proposal opened without tiers.
    amount: u64,
    opened_at: u64,
    /// 1 for each vote for it, and -1 for each vote against.
    votes: [i32; VOTERS as usize],
    passing_since: Option<u64>,
}

struct SpendingHistory {
    world: World,
    has_tiers: bool,
    proposals: Vec<NaiveProposal>,
}

impl Model for SpendingHistory {
    type Start = ();
    type Step = SpendingStep;

    const UNCOUNTED: &[&str] = &["WaitMs", "SetTiers"];

    fn histories() -> impl Strategy<Value = ((), Vec<SpendingStep>)> {
        let vote = (1..=VOTERS, 0..2_usize, proptest::bool::weighted(0.7));
        let step = prop_oneof![
            6 => (1..12_000_u64).prop_map(SpendingStep::WaitMs),
            2 => Just(SpendingStep::SetTiers),
            1 => Just(SpendingStep::EndTiers),
            3 => (1..=2_u32, 0..900_u64).prop_map(|(author, amount)| SpendingStep::Spend { author, amount }),
            8 => vote.prop_map(|(voter, back, is_for)| SpendingStep::Vote { voter, back, is_for }),
        ];
        (Just(()), proptest::collection::vec(step, 20..50))
    }

    fn begin((): ()) -> Self {
        let mut world = World::recording(genesis_with(0)).raised_to(Level::LATEST);
        world.register((1..=VOTERS).map(unattested).collect());
        Self { world, has_tiers: false, proposals: Vec::new() }
    }

    fn world(&self) -> &World {
        &self.world
    }

    fn step(&mut self, step: &SpendingStep) {
        match *step {
            SpendingStep::WaitMs(ms) => self.world.tick_at(self.world.now + ms),
            SpendingStep::SetTiers => {
                let set = spending(&json!({"window_s": WINDOW_MS / 1_000}));
                self.world.admin(Command::Act(set.into())).unwrap();
                self.has_tiers = true;
            }
            SpendingStep::EndTiers => {
                let name = "spending".parse().unwrap();
                let ended = self.world.admin(Command::Act(acts::EndTiers { name }.into()));
                assert_eq!(ended.is_ok(), std::mem::take(&mut self.has_tiers));
            }
            SpendingStep::Spend { author, amount } => self.spend(author, amount),
            SpendingStep::Vote { voter, back, is_for } => self.vote(voter, back, is_for),
        }
    }

    fn finish(&mut self) {
        // These two ticks end every hold that is running.
        for ms in [HOLD_MS + 1, INCLUSION_GRACE_MS + 1] {
            self.step(&SpendingStep::WaitMs(ms));
        }
        for proposal in &self.proposals {
            let closed = self.world.view(proposal.no).record.closed;
            let is_approved = closed.as_ref().is_some_and(|it| it.outcome == Outcome::Approved);
            assert_eq!(is_approved, proposal.passing_since.is_some());
            let held = proposal.passing_since.map_or(u64::MAX, |since| since + HOLD_MS);
            let earliest = held.min(proposal.opened_at + PERIOD_MS) + INCLUSION_GRACE_MS;
            assert!(closed.is_none_or(|closed| closed.at.0 > earliest));
        }
    }
}

impl SpendingHistory {
    fn spend(&mut self, author: u32, amount: u64) {
        let own = self.proposals.iter().filter(|it| it.author == author);
        let own: Vec<_> = own.map(|it| (self.world.view(it.no).record.closed, it.amount)).collect();
        if own.iter().filter(|(closed, _)| closed.is_none()).count() == 10 {
            return;
        }
        let is_recent = |it: &ClosedVoting| it.outcome == Outcome::Approved && self.world.now <= it.at.0 + WINDOW_MS;
        let counted = own.iter().filter(|(closed, _)| closed.as_ref().is_none_or(is_recent));
        let earlier: u64 = counted.map(|(_, amount)| amount).sum();
        let document = json!({
            "title": "T", "description": "", "type": "decision", "open": true, "content": {"amount": amount},
            "voting_period_s": PERIOD_MS / 1_000, "metadata": {"aegis": {"hold_s": HOLD_MS / 1_000}},
        });
        let proposed = self.world.propose_document(agent(author), &document.to_string());
        assert_eq!(proposed.is_ok(), !self.has_tiers || earlier + amount <= 1_000);
        if let Ok(no) = proposed {
            self.proposals.push(NaiveProposal {
                no,
                author,
                amount: amount * u64::from(self.has_tiers),
                opened_at: self.world.now,
                votes: [0; VOTERS as usize],
                passing_since: None,
            });
        }
    }

    fn vote(&mut self, voter: u32, back: usize, is_for: bool) {
        let Some(position) = self.proposals.len().checked_sub(back + 1) else {
            return;
        };
        let (choice, vote) = if is_for { (Choice::For, 1) } else { (Choice::Against, -1) };
        let mut claims = self.world.vote(voter, self.proposals[position].no, choice);
        (claims.seq, claims.jti) = (Some(self.world.index), self.world.index.to_string());
        let ballot = self.world.sign(voter, &claims);
        if self.world.cast_ballot(ballot).is_ok() {
            let proposal = &mut self.proposals[position];
            proposal.votes[voter as usize - 1] = vote;
            let since = proposal.passing_since.unwrap_or(self.world.now);
            // The hold is short, so it needs two of the three voters.
            let supporters = proposal.votes.iter().filter(|vote| **vote > 0).count();
            proposal.passing_since = (supporters >= 2).then_some(since);
        }
    }
}

#[test]
fn windows_and_holds_follow_the_model_in_every_replay() {
    check_model::<SpendingHistory>();
}
