//! Random histories of standing votes in tiers, compared with a naive window and a naive hold.

use aegis_crypto::canonicalize;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::history::check;
use crate::replay::{ReplayInterruption, replay};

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

fn steps() -> impl Strategy<Value = Vec<SpendingStep>> {
    let vote = (1..=VOTERS, 0..2_usize, proptest::bool::weighted(0.7));
    let step = prop_oneof![
        6 => (1..12_000_u64).prop_map(SpendingStep::WaitMs),
        2 => Just(SpendingStep::SetTiers),
        1 => Just(SpendingStep::EndTiers),
        3 => (1..=2_u32, 0..900_u64).prop_map(|(author, amount)| SpendingStep::Spend { author, amount }),
        8 => vote.prop_map(|(voter, back, is_for)| SpendingStep::Vote { voter, back, is_for }),
    ];
    proptest::collection::vec(step, 20..50)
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
    log: Log,
    has_tiers: bool,
    proposals: Vec<NaiveProposal>,
}

impl SpendingHistory {
    fn new() -> Self {
        let mut history = Self {
            world: World::empty(genesis_with(0)),
            log: Log::new(),
            has_tiers: false,
            proposals: Vec::new(),
        };
        assert!(history.enter(Principal::System, Command::RaiseLevel { to: Level::LATEST }));
        let agents = (1..=VOTERS).map(unattested).collect();
        assert!(history.enter(Principal::Administrator, Command::RegisterAgents(agents)));
        history
    }

    fn enter(&mut self, principal: Principal, command: Command) -> bool {
        let entry = Entry {
            principal,
            request: None,
            command,
        };
        self.log.push((self.world.now, entry.clone()));
        match self.world.apply(entry).outcome {
            Ok(Receipt::Cast(receipts)) => receipts[0].is_ok(),
            outcome => outcome.is_ok(),
        }
    }

    fn step(&mut self, step: SpendingStep) {
        match step {
            SpendingStep::WaitMs(ms) => {
                self.world.now += ms;
                assert!(self.enter(Principal::System, Command::Tick));
            }
            SpendingStep::SetTiers => {
                let set = spending(&json!({"window_s": WINDOW_MS / 1_000}));
                self.has_tiers = self.enter(Principal::Administrator, Command::Act(set.into()));
                assert!(self.has_tiers);
            }
            SpendingStep::EndTiers => {
                let end = acts::EndTiers {
                    name: "spending".parse().unwrap(),
                };
                let is_ended = self.enter(Principal::Administrator, Command::Act(end.into()));
                assert_eq!(is_ended, std::mem::take(&mut self.has_tiers));
            }
            SpendingStep::Spend { author, amount } => self.spend(author, amount),
            SpendingStep::Vote {
                voter,
                back,
                is_for,
            } => self.vote(voter, back, is_for),
        }
    }

    fn spend(&mut self, author: u32, amount: u64) {
        let own = self.proposals.iter().filter(|it| it.author == author);
        let own: Vec<_> = own
            .map(|it| (self.world.view(it.no).record.closed, it.amount))
            .collect();
        if own.iter().filter(|(closed, _)| closed.is_none()).count() == 10 {
            return;
        }
        let is_recent = |it: &ClosedVoting| {
            it.outcome == Outcome::Approved && self.world.now <= it.at.0 + WINDOW_MS
        };
        let counted = own
            .iter()
            .filter(|(closed, _)| closed.as_ref().is_none_or(is_recent));
        let earlier: u64 = counted.map(|(_, amount)| amount).sum();
        let document = json!({
            "title": "T", "description": "", "type": "decision", "open": true, "content": {"amount": amount},
            "voting_period_s": PERIOD_MS / 1_000, "metadata": {"aegis": {"hold_s": HOLD_MS / 1_000}},
        });
        let (document, signature) = (canonicalize(&document.to_string(), 16).unwrap(), None);
        let is_open = self.enter(
            agent(author),
            Command::Propose {
                document,
                signature,
            },
        );
        assert_eq!(is_open, !self.has_tiers || earlier + amount <= 1_000);
        if is_open {
            self.proposals.push(NaiveProposal {
                no: ProposalNo(self.world.ledger.core().proposals),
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
        let (choice, vote) = if is_for {
            (Choice::For, 1)
        } else {
            (Choice::Against, -1)
        };
        let mut claims = self.world.vote(voter, self.proposals[position].no, choice);
        (claims.seq, claims.jti) = (Some(self.world.index), self.world.index.to_string());
        let ballot = self.world.sign(voter, &claims);
        if self.enter(Principal::Voters, Command::Cast(vec![ballot])) {
            let proposal = &mut self.proposals[position];
            proposal.votes[voter as usize - 1] = vote;
            let since = proposal.passing_since.unwrap_or(self.world.now);
            proposal.passing_since = (proposal.votes.iter().sum::<i32>() > 0).then_some(since);
        }
    }
}

#[test]
fn windows_and_holds_follow_the_model_in_every_replay() {
    check(steps, |steps| {
        let mut history = SpendingHistory::new();
        // The last two ticks end every hold that is running.
        let waits = [HOLD_MS + 1, INCLUSION_GRACE_MS + 1].map(SpendingStep::WaitMs);
        for step in steps.into_iter().chain(waits) {
            history.step(step);
        }
        let SpendingHistory {
            world,
            log,
            proposals,
            ..
        } = history;
        for proposal in proposals {
            let closed = world.view(proposal.no).record.closed;
            let is_approved = closed
                .as_ref()
                .is_some_and(|it| it.outcome == Outcome::Approved);
            prop_assert_eq!(is_approved, proposal.passing_since.is_some());
            let held = proposal
                .passing_since
                .map_or(u64::MAX, |since| since + HOLD_MS);
            let earliest = held.min(proposal.opened_at + PERIOD_MS) + INCLUSION_GRACE_MS;
            prop_assert!(closed.is_none_or(|closed| closed.at.0 > earliest));
        }
        for between in [ReplayInterruption::Restart, ReplayInterruption::Snapshot] {
            let again = replay(&world.genesis, &log, 7, between);
            prop_assert_eq!(&again.tables, &world.tables);
            prop_assert_eq!(&again.ledger, &world.ledger);
        }
        Ok(())
    });
}
