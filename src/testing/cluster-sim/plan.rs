//! The seed chooses a plan before a run begins. Each plan has only some kinds of faults, so that rare mixtures occur too.

use aegis_ledger::Level;
use aegis_sim::random::Random;

use crate::cluster::Slowness;
use crate::faults::Fault;
use crate::lies::Lie;

#[derive(Clone, Debug)]
pub struct Plan {
    pub seed: u64,
    pub voters: u64,
    pub witnesses: u64,
    pub has_committee: bool,
    pub level: u32,
    /// Whether the level rises during the run.
    pub rises: bool,
    /// The number of entries between two snapshots, and in the log behind one.
    pub kept_entries: u64,
    pub secret_votes: bool,
    /// The longest time for which an author is idle between two votes. Steady writes would wake a node that is stuck.
    pub idle_ms_max: u64,
    pub faults: Vec<Fault>,
    /// The longest pause between two faults.
    pub pause_ms_max: u64,
    /// The only node that may lie, or have a clock that is far off.
    pub suspect: u64,
    pub lies: Vec<Lie>,
    /// If this is set, the suspect falsifies up to so many of 1,000 messages. It is a standby if no founder has its number.
    pub unscripted: Option<u64>,
    /// The node whose seat gets a new key.
    pub rotated: Option<u64>,
    /// The node that a new one replaces.
    pub replaced: Option<u64>,
    /// Whether the administrators appoint the committee again.
    pub founds: bool,
    /// Whether texts are erased, and ballots and a space are deleted.
    pub deletes: bool,
    /// Whether the cluster is restored in the end, from a backup that was saved during the faults.
    pub restores: bool,
    /// Whether `aegis snapshot follow` runs.
    pub follows: bool,
    /// Whether the suspect goes back to a copy of its folder by accident, while a member knows better. It stays honest.
    pub sets_back: bool,
    /// Whether the faults pause at times, so that the cluster must work again.
    pub has_lulls: bool,
    /// Whether the driver looks at the disks after elections and signatures.
    pub inspects_disks: bool,
    pub slowness: Option<Slowness>,
    /// A planted bug: the clients pass stale reads off as linearizable.
    pub stale_reads: bool,
}

impl Plan {
    pub fn of(seed: u64) -> Self {
        let random = &mut Random::new(!seed);
        let voters = *random.pick(&[1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 5, 5, 7]).unwrap();
        let has_committee = random.chance(700);
        let witnesses = u64::from(has_committee && voters == 3);
        let newest = Level::LATEST.number();
        let older = Vec::from_iter(Level::OLDEST_SERVED.number()..newest);
        let older = *Random::new(seed).pick(&older).unwrap();
        let level = if random.chance(200) { older } else { newest };
        let may_lie = has_committee && voters + witnesses >= 4;
        let lies = if random.chance(400) && may_lie { some_of(&Lie::ALL, random) } else { Vec::new() };
        let mut faults = some_of(&Fault::ALL, random);
        // With fewer voters, no majority can outvote a wrong clock.
        faults.retain(|fault| voters >= 3 || *fault != Fault::WrongClock);
        let mut plan = Self {
            seed,
            voters,
            witnesses,
            has_committee,
            level,
            rises: level < newest && random.chance(500),
            kept_entries: *random.pick(&[5, 5, 20, 50, 10_000]).unwrap(),
            secret_votes: random.chance(250) && has_committee,
            faults,
            pause_ms_max: *random.pick(&[2_000, 5_000, 5_000, 12_000]).unwrap(),
            suspect: random.between(1, voters + witnesses),
            lies,
            unscripted: None,
            rotated: {
                let node = random.between(1, voters + witnesses);
                (random.chance(400) && may_lie).then_some(node)
            },
            replaced: None,
            founds: false,
            deletes: random.chance(400),
            restores: false,
            follows: false,
            sets_back: false,
            has_lulls: random.chance(600),
            inspects_disks: random.chance(300),
            idle_ms_max: *random.pick(&[0, 15_000, 60_000]).unwrap(),
            slowness: None,
            stale_reads: false,
        };
        // A lost node would be a second fault beside the liar, and a backup takes the word of one node.
        if plan.lies.is_empty() && plan.rotated.is_none() {
            plan.replaced = (random.chance(350) && voters >= 3).then_some(plan.suspect);
            plan.restores = random.chance(400) && plan.replaced.is_none();
            let is_only_work = plan.replaced.is_none() && !plan.restores && !plan.deletes;
            plan.founds = random.chance(600) && is_only_work && has_committee;
        }
        if random.chance(300) {
            plan.slowness = random.pick(&Slowness::ALL).copied();
            // An inspection times the syncs itself.
            plan.inspects_disks = false;
        }
        let has_other_work = !plan.lies.is_empty() || plan.rotated.is_some() || plan.replaced.is_some() || plan.founds;
        plan.sets_back = voters == 3 && plan.suspect <= voters && !has_other_work;
        let is_calm = random.chance(120) && has_committee;
        if witnesses == 1 && plan.lies.is_empty() && random.chance(400) {
            plan = plan.without_witness();
        }
        plan.follows = plan.lies.is_empty() && random.chance(500);
        // Only calm runs test that every ballot counts.
        if is_calm {
            let (faults, lies) = (Vec::new(), Vec::new());
            return Self { faults, lies, rotated: None, replaced: None, sets_back: false, ..plan };
        }
        plan
    }

    /// Leaves three seats, as a plain `aegis init` makes them.
    pub fn without_witness(self) -> Self {
        let voter = |node: u64| node.min(self.voters);
        Self {
            witnesses: 0,
            secret_votes: false,
            suspect: voter(self.suspect),
            rotated: self.rotated.map(voter),
            replaced: self.replaced.map(voter),
            ..self
        }
    }

    /// Like [`Self::of`], for three voters and a witness beside the unscripted liar.
    pub fn with_liar(seed: u64) -> Self {
        let (random, plan) = (&mut Random::new(seed.rotate_left(32)), Self::of(seed));
        let suspect = *random.pick(&[1, 1, 2, 3, 4, 4, 4, 5]).unwrap();
        let plan = Self {
            voters: 3,
            witnesses: 1,
            has_committee: true,
            level: Level::LATEST.number(),
            rises: false,
            suspect,
            lies: Vec::new(),
            faults: if random.chance(150) { Vec::new() } else { plan.faults },
            unscripted: random.pick(&[20, 100, 300, 1_000]).copied(),
            rotated: None,
            replaced: None,
            founds: false,
            restores: false,
            follows: false,
            sets_back: false,
            ..plan
        };
        // A voter that lies can stop the cluster, and a restore ends a replacement or a founding.
        match random.below(5) {
            0 => Self { rotated: Some(random.between(1, 4)), ..plan },
            1 if suspect == 4 => Self { replaced: Some(random.between(1, 4)), ..plan },
            2 if suspect >= 4 => Self { founds: true, deletes: false, ..plan },
            3 if suspect < 4 => Self { lies: vec![Lie::EarlyVerdicts], ..plan },
            _ => plan,
        }
    }
}

fn some_of<T: Copy>(all: &[T], random: &mut Random) -> Vec<T> {
    let permille = random.between(150, 700);
    all.iter().copied().filter(|_| random.chance(permille)).collect()
}
