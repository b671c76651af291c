//! A simulation of secret votes with lying seats, a lying leader, lost messages and restarts.
//!
//! The ledger and the cryptography are real. PBFT is reduced to what it guarantees: a closing gets a certificate only
//! if the liars and the honest seats that have it in their ledgers are a quorum. The leader delays, drops, repeats and
//! reorders the seats' messages, leaves out ballots, and forks the log, so that honest seats have different ledgers.
//!
//! `AEGIS_LEDGER_SEED=<n>` runs only one history. The seed fixes all events, but not the random numbers of the keys.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_crypto::secret::{Complaint, KeySecret, PartialDecryption};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::contested::contest;
use crate::driver::{SEED, chosen_seed};
use crate::lying_seats::LyingDealer;
use crate::seats::{SEAT_KEYS, SeatWorld as _, Seats, seat_key, signed_step};

const VOTERS: u32 = 6;
const SIDES: [&str; 3] = ["for", "against", "abstain"];
/// `make soak` plays more.
const HISTORIES: u64 = 8;
const EVENTS: usize = 150;

/// One version of the log.
struct Fork {
    world: World,
    /// The honest seats whose nodes have this log.
    honest: Vec<u8>,
    /// The side of each voter's last accepted ballot, by proposal and round.
    votes: BTreeMap<(ProposalNo, u32), BTreeMap<u32, usize>>,
}

impl Fork {
    fn copy(&self) -> Self {
        Self { world: self.world.again(), honest: self.honest.clone(), votes: self.votes.clone() }
    }

    fn secret_votes(&self) -> Vec<ProposalRecord> {
        let mut all = Vec::new();
        let read = ProposalRecord::each(&self.world.tables, &[], None, |_, record| {
            let is_secret = record.frozen.as_ref().is_some_and(|it| it.joint_key.is_some());
            all.extend(is_secret.then_some(record));
            Ok(())
        });
        read.map(|()| all).unwrap()
    }

    fn open_votes(&self) -> Vec<ProposalNo> {
        let open = self.secret_votes().into_iter().filter(|it| it.closed.is_none());
        open.map(|record| record.no).collect()
    }

    fn vote(&mut self, no: ProposalNo, voter: u32, side: usize) {
        let round = self.world.view(no).record.round;
        let ballot = self.world.encrypt(voter, no, &[SIDES[side]]);
        let seq = self.world.index;
        if self.world.cast_encrypted(voter, no, ballot, seq).is_ok() {
            self.votes.entry((no, round)).or_default().insert(voter, side);
        }
    }

    fn end_votes(&mut self) {
        for no in self.open_votes() {
            let record = self.world.view(no).record;
            let deadline = record.frozen.unwrap().deadline;
            self.world.tick_at(self.world.now.max(deadline.0 + 1));
            self.world.tick_at(self.world.now + INCLUSION_GRACE_MS + 1);
        }
    }

    /// Certifies the closings in order, for as long as a quorum signs.
    fn certify(&mut self, liars: &[u8], mut contests: bool) {
        let world = &mut self.world;
        for (ordinal, waiting) in query::uncertified(&world.tables, None, 100).unwrap().items {
            let committee = world.committee_of(ordinal.0);
            let signers = self.honest.iter().chain(liars);
            let signers = signers.filter(|seat| committee.seat_of(&seat_key(**seat).public()).is_some());
            if signers.count() < committee.seats().quorum().into() {
                return;
            }
            let frozen = world.view(waiting.proposal).record.frozen;
            let closing = query::closing(&world.tables, ordinal).unwrap().unwrap();
            if closing.is_contestable(frozen.as_ref()) && std::mem::take(&mut contests) {
                contest(world, ordinal.0);
            } else {
                world.recount_and_certify(waiting.proposal);
            }
        }
    }

    /// Checks that an honest seat may decrypt the ballots of this proposal now.
    fn check_decryption(&self, no: ProposalNo) {
        let view = self.world.view(no);
        let closed = view.record.closed.expect("ballots are decrypted before the end");
        assert_eq!(closed.outcome, Outcome::Sealed);
        assert!(query::has_certificate(&self.world.tables, closed.ordinal).unwrap());
        assert!(view.tally.heads_cast() >= SECRET_BALLOTS_MIN);
    }

    /// Checks that the ledger shows the plain count of decided votes, and nothing of all others. Returns the number of
    /// decided votes.
    fn check_results(&self) -> usize {
        let is_decided = |record: &ProposalRecord| {
            let outcome = record.closed.as_ref().map(|closed| closed.outcome);
            let is_decided = matches!(outcome, Some(Outcome::Approved | Outcome::Rejected));
            let mut expected = [0; 3];
            let votes = self.votes.get(&(record.no, record.round)).filter(|_| is_decided);
            for side in votes.into_iter().flat_map(BTreeMap::values) {
                expected[*side] += 1;
            }
            assert_eq!(self.world.view(record.no).tally.heads, expected, "{}", record.no);
            is_decided
        };
        self.secret_votes().into_iter().filter(is_decided).count()
    }
}

struct Simulation {
    seed: u64,
    drawn: u64,
    forks: Vec<Fork>,
    seats: Seats,
    liars: Vec<u8>,
    /// The commands that the seats have sent, and that the leader has not put into a log yet.
    network: Vec<Command>,
    snapshot: Option<Fork>,
    /// The number of the next unused seat key.
    next_key: u8,
    incarnation: u64,
}

impl Simulation {
    fn new(seed: u64, seats: u8, liars: u8) -> Self {
        let policy = standard(|policy| {
            (policy.vote_change, policy.early_close) = (true, EarlyClose::Never);
        });
        let fork = Fork {
            world: World::with_secret_votes(seats.into(), VOTERS, policy),
            honest: (liars..SEAT_KEYS).collect(),
            votes: BTreeMap::new(),
        };
        Self {
            seed,
            drawn: 0,
            forks: vec![fork],
            seats: Seats::default(),
            liars: (0..liars).collect(),
            network: Vec::new(),
            snapshot: None,
            next_key: seats,
            incarnation: 0,
        }
    }

    /// Draws a number below `end`.
    fn below(&mut self, end: usize) -> usize {
        self.drawn += 1;
        let digest = Digest::of(format!("{} {}", self.seed, self.drawn));
        let (bytes, _) = digest.as_bytes().split_first_chunk().unwrap();
        usize::from(u16::from_be_bytes(*bytes)) % end
    }

    fn play(&mut self) {
        let at = self.below(self.forks.len());
        match self.below(100) {
            0..45 => self.exchange_messages(at),
            45..55 => drop(self.forks[at].world.propose_secret(json!({}))),
            55..67 => self.vote(at),
            67..72 => self.forks[at].end_votes(),
            72..84 => {
                let contests = self.below(6) == 0;
                self.forks[at].certify(&self.liars, contests);
            }
            84..93 => self.forks[at].world.wait_s(KEY_STEP_MS / 1_000),
            93..96 => self.replace_seat(at),
            96 if self.seed % 2 == 1 => self.fork(at),
            97 => self.snapshot = Some(self.forks[at].copy()),
            98 => self.restore(),
            _ => self.forks[at].world.restart(),
        }
        for fork in &self.forks {
            fork.check_results();
        }
    }

    /// Lets the seats work on their tasks. Then the leader does with their messages as it likes.
    fn exchange_messages(&mut self, at: usize) {
        for seat in self.forks[at].honest.clone() {
            // A node may be restarting.
            if seat < self.next_key && self.below(12) > 0 {
                self.work_honestly(at, seat);
            }
        }
        for seat in self.liars.clone() {
            for task in self.forks[at].world.seat_tasks(seat) {
                let command = self.lie(at, seat, &task);
                self.network.extend(command);
            }
        }
        let mut sent = std::mem::take(&mut self.network);
        while !sent.is_empty() {
            let command = sent.swap_remove(self.below(sent.len()));
            let fate = self.below(24);
            if fate < 2 {
                self.network.push(command.clone());
            }
            if (1..23).contains(&fate) {
                // The ledger refuses lies, and messages that are late or belong to another fork.
                drop(self.forks[at].world.run(Principal::System, command));
            }
        }
    }

    fn work_honestly(&mut self, at: usize, seat: u8) {
        let fork = &self.forks[at];
        let needed = query::joint_keys(&fork.world.tables).unwrap();
        let is_needed = |id: &JointKeyId| needed.iter().any(|key| key.id == *id);
        self.seats.secrets.retain(|(of, id), _| *of != seat || is_needed(id));
        for task in fork.world.seat_tasks(seat) {
            if let SeatAction::Decrypt { proposal, .. } = task.action {
                fork.check_decryption(proposal);
            }
            self.network.extend(self.seats.try_command(seat, &task));
        }
    }

    /// Returns what a lying seat sends for a task: nothing, a lie, or the honest message.
    fn lie(&mut self, at: usize, seat: u8, task: &SeatTask) -> Option<Command> {
        let mood = self.below(4);
        let keys = query::joint_keys(&self.forks[at].world.tables).unwrap();
        let joint_key = keys.iter().find(|key| key.id == task.key).unwrap();
        let dealer = LyingDealer::new(joint_key.threshold);
        let deals_falsely = task.key.number % 3 == self.seed % 3;
        let secret = self.seats.secrets.entry((seat, task.key));
        let secret = secret.or_insert_with(|| KeySecret::generate().unwrap());
        let step = match &task.action {
            _ if mood == 0 => return None,
            SeatAction::Announce { threshold } if deals_falsely => {
                JointKeyStep::Announce(dealer.announce(&task.key, secret, *threshold))
            }
            SeatAction::Deal { .. } if deals_falsely => JointKeyStep::Deal(dealer.deal(task.seat, joint_key)),
            SeatAction::CheckShares { shares, .. } if mood == 1 => {
                let deal = shares.deals.last().unwrap();
                JointKeyStep::Complain(Complaint::new(&shares.setup, deal, task.seat, secret).unwrap())
            }
            SeatAction::CheckShares { record, .. } => JointKeyStep::Confirm(*record),
            SeatAction::Decrypt { proposal, shares, sums, .. } => {
                let share = shares.share(task.seat, secret).ok()?;
                let partial = PartialDecryption::new(&share, sums, &Digest::ZERO).unwrap();
                return Some(Command::Decrypt { proposal: *proposal, partial_decryption: Box::new(partial) });
            }
            _ => return self.seats.try_command(seat, task),
        };
        Some(signed_step(seat, task, step))
    }

    fn vote(&mut self, at: usize) {
        for no in self.forks[at].open_votes() {
            for voter in 1..=VOTERS {
                let side = self.below(SIDES.len());
                // The leader leaves some ballots out.
                if self.below(8) > 0 {
                    self.forks[at].vote(no, voter, side);
                }
            }
        }
    }

    /// Lets the voters give the last seat, which is honest, another key.
    fn replace_seat(&mut self, at: usize) {
        if self.next_key == SEAT_KEYS {
            return;
        }
        let world = &mut self.forks[at].world;
        let name = world.ledger.committee().unwrap().seats.last().unwrap().name.clone();
        let key = aegis_crypto::Jwk::from(seat_key(self.next_key).public());
        let change = world.propose_change(json!({"rotate": {"name": name, "public_key": key}}));
        world.approve(change.unwrap(), 1..=VOTERS);
        self.next_key += 1;
    }

    /// The leader shows one honest seat another log from now on.
    fn fork(&mut self, at: usize) {
        let mut fork = self.forks[at].copy();
        let honest = &mut self.forks[at].honest;
        if honest.len() > 1 {
            fork.honest = vec![honest.remove(0)];
            self.forks.push(fork);
        }
    }

    fn restore(&mut self) {
        let Some(snapshot) = &self.snapshot else {
            return;
        };
        self.incarnation += 1;
        self.forks = vec![Fork {
            world: snapshot.world.restored_as(self.incarnation),
            honest: (0..SEAT_KEYS).filter(|seat| !self.liars.contains(seat)).collect(),
            votes: snapshot.votes.clone(),
        }];
    }

    /// From now on no message is lost, and the liars are silent. Returns the number of votes that had to be repeated.
    fn finish(&mut self) -> usize {
        let fork = &mut self.forks[0];
        self.seats.away = self.liars.clone();
        let mut repeated = 0;
        while fork.secret_votes().iter().any(|it| it.status == Status::Voting) {
            assert!(fork.world.index < 5_000, "a vote does not end");
            fork.end_votes();
            fork.certify(&[], false);
            self.seats.work(&mut fork.world);
            for record in fork.secret_votes().iter().filter(|it| it.sealed_by().is_some()) {
                let shares = fork.world.key_in_use(record.no).unwrap();
                // The liars have the first seats.
                let honest = shares.confirmations.keys().filter(|seat| !self.liars.contains(&seat.0));
                assert!(
                    honest.count() < shares.threshold.into(),
                    "{} has no result, although a quorum of honest seats has shares",
                    record.no
                );
                fork.world.wait_s(DECRYPTION_S_MAX);
                let resume = acts::Resume { proposal: record.no };
                fork.world.act(Principal::Administrator, resume.into()).unwrap();
                repeated += 1;
            }
        }
        repeated
    }
}

#[test]
fn only_certified_sums_are_decrypted_and_every_vote_ends() {
    let chosen = chosen_seed();
    let (mut decided, mut repeated) = (0, 0);
    let histories = std::env::var("AEGIS_SIM_SEEDS").map_or(HISTORIES, |number| number.parse().unwrap());
    for seed in chosen.map_or(0..histories, |seed| seed..seed + 1) {
        let (seats, liars) = if seed % 8 < 6 { (4, 1) } else { (7, 2) };
        let history = std::panic::catch_unwind(|| {
            let mut simulation = Simulation::new(seed, seats, liars);
            (0..EVENTS).for_each(|_| simulation.play());
            // Honest seats with different logs may never be a quorum again.
            let is_forked = simulation.forks.len() > 1;
            let repeated = if is_forked { 0 } else { simulation.finish() };
            (simulation.forks[0].check_results(), repeated)
        });
        let history = history.unwrap_or_else(|_| panic!("repeat this with {SEED}={seed}"));
        (decided, repeated) = (decided + history.0, repeated + history.1);
    }
    assert!(chosen.is_some() || decided >= 6, "only {decided} votes were decided");
    assert!(repeated <= decided / 2, "{repeated} votes were repeated, and {decided} decided");
}

/// The simulation must find the attack that the manual describes.
#[test]
#[should_panic(expected = "a joint key decrypts two sums")]
fn two_liars_of_four_make_honest_seats_decrypt_two_sums() {
    let mut simulation = Simulation::new(0, 4, 2);
    simulation.seats.work(&mut simulation.forks[0].world);
    let no = simulation.forks[0].world.propose_secret(json!({})).unwrap();
    (1..VOTERS).for_each(|voter| simulation.forks[0].vote(no, voter, 0));
    simulation.fork(0);
    simulation.forks[0].vote(no, VOTERS, 1);
    for at in 0..2 {
        simulation.forks[at].end_votes();
        simulation.forks[at].certify(&[0, 1], false);
        let seat = simulation.forks[at].honest[0];
        simulation.work_honestly(at, seat);
    }
}
