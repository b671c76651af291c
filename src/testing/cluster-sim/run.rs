//! A run from a plan: clients propose and vote while faults begin and end. Then all faults end, and the review begins.

use std::collections::BTreeSet;
use std::ops::Range;
use std::time::Duration;

use crate::backup::Backup;
use crate::cluster::{AGENTS, CLIENTS, Cluster, OPERATOR};
use crate::deletions::{Deletions, WAITING_TIME};
use crate::faults::{Fault, Repair, once};
use crate::following::{self, Following};
use crate::founding::Appointment;
use crate::lies::{self, Lie};
use crate::order::Load;
use crate::plan::Plan;
use crate::replacement::Replacement;
use crate::review::{self, Review};
use crate::rotation::Rotation;
use crate::world::ProcessId;
use crate::{accidents, durability, recovery};

/// A fault that lasts.
struct Ongoing {
    name: String,
    node: u64,
    ends_at: Duration,
    /// No other fault may hit the processes of these nodes meanwhile.
    occupied: Vec<u64>,
    /// The true time at which it began, unless it leaves the honest nodes and the network alone.
    disturbs_from_ms: Option<u64>,
    repair: Repair,
}

pub struct Run {
    pub cluster: Cluster,
    plan: Plan,
    club: String,
    rotation: Option<Rotation>,
    replacement: Option<Replacement>,
    appointment: Option<Appointment>,
    deletions: Option<Deletions>,
    backup: Option<Backup>,
    following: Option<Following>,
    ongoing: Vec<Ongoing>,
    /// The times in which a ballot may not have reached the seats.
    disturbances: Vec<Range<u64>>,
}

impl Run {
    /// Starts the cluster, and registers the agents.
    pub fn new(plan: Plan) -> Self {
        let options = if plan.has_committee {
            format!("--nodes {} --committee --witnesses {}", plan.voters, plan.witnesses)
        } else {
            format!("--nodes {} --no-committee", plan.voters)
        };
        let mut cluster = Cluster::init(plan.seed, plan.voters + plan.witnesses, &options);
        cluster.note(CLIENTS, format_args!("{plan:?}"));
        cluster.keep_entries(plan.kept_entries);
        cluster.hold_at_level(plan.level);
        cluster.set("storage.cleaning_interval_s", 1);
        if let Some(slowness) = plan.slowness {
            cluster.slow_down(slowness);
        }
        cluster.start_all();
        cluster.attest(AGENTS);
        if plan.secret_votes {
            cluster.cli_ok("policy allow-secret-votes");
        }
        let club = cluster.found_club();
        let rotation = plan.rotated.map(|node| Rotation::propose(&mut cluster, node));
        let deletions = plan.deletes.then(|| Deletions::order(&mut cluster, &club));
        let replacement = plan.replaced.map(|node| Replacement::prepare(&mut cluster, node));
        if plan.lies.contains(&Lie::SetBack) {
            cluster.copy_folder(plan.suspect);
        }
        cluster.invariants.learners.extend(plan.voters + 1..=plan.voters + plan.witnesses);
        if let Some(permille) = plan.unscripted {
            lies::begin_unscripted(&mut cluster, plan.suspect, permille);
        }
        if plan.rises {
            // Each restart upgrades a node.
            cluster.set("cluster.level_max", aegis_ledger::Level::LATEST.number());
        }
        let following = plan.follows.then(|| Following::begin(&mut cluster, &plan));
        Self {
            cluster,
            following,
            club,
            rotation,
            replacement,
            appointment: plan.founds.then(Appointment::default),
            deletions,
            backup: plan.restores.then(Backup::default),
            plan,
            ongoing: Vec::new(),
            disturbances: Vec::new(),
        }
    }

    /// Runs the clients and the faults for this long, and then the review.
    pub fn play(&mut self, duration: Duration) {
        let clients = self.start_clients(duration);
        let began_ms = self.cluster.now_ms();
        let ends_at = self.cluster.world.now() + duration;
        while self.cluster.world.now() < ends_at {
            let pause = Duration::from_millis(self.cluster.world.random.below(self.plan.pause_ms_max));
            self.run_until(ends_at.min(self.cluster.world.now() + pause));
            if self.plan.inspects_disks && self.cluster.world.random.chance(200) {
                self.inspect_disks();
            }
            self.delete();
            let has_lied = self.begin_any();
            let permille = if has_lied { 300 } else { 100 };
            if self.plan.has_lulls && self.cluster.world.random.chance(permille) {
                self.lull();
            }
            self.rotate();
            self.replace();
            self.appoint();
            if let Some(following) = &mut self.following {
                following.disturb(&mut self.cluster);
            }
            if self.plan.has_committee && self.cluster.world.random.chance(60) {
                self.check_headline();
            }
            if let Some(backup) = &mut self.backup
                && self.cluster.world.random.chance(150)
            {
                backup.advance(&mut self.cluster);
            }
        }
        self.repair_all();
        if let Some(rotation) = &mut self.rotation {
            let honest = self.cluster.ids().into_iter().find(|id| *id != self.plan.suspect);
            rotation.finish(&mut self.cluster, honest.unwrap());
        }
        if let Some(replacement) = &mut self.replacement {
            replacement.finish(&mut self.cluster);
        }
        let founding = self.appointment.take();
        let founding = founding.map(|it| it.finish(&mut self.cluster));
        if self.rotation.is_some() || self.replacement.is_some() {
            // A seat without its new key holds no ballots.
            self.disturbances.push(began_ms..self.cluster.now_ms());
        }
        if let Some(following) = &mut self.following {
            following.repair(&mut self.cluster);
        }
        let mut review = Review {
            first_level: self.plan.level,
            clients: Some(clients),
            disturbances: self.disturbances.clone(),
            rotation: self.rotation.as_mut(),
            founding,
            deletions: self.deletions.as_mut(),
        };
        review.check(&mut self.cluster);
        review::replay_steps(&mut self.cluster, &self.plan);
        self.following.iter().for_each(|it| it.review(&mut self.cluster));
        if let Some(backup) = self.backup.take() {
            match &self.following {
                Some(_) if self.cluster.world.random.chance(500) => following::restore(&mut self.cluster),
                _ => backup.restore(&mut self.cluster, self.plan.deletes),
            }
            review.check(&mut self.cluster);
            self.following.iter().for_each(|it| it.review(&mut self.cluster));
        }
    }

    /// Returns the nodes whose processes no further fault may hit.
    fn occupied(&self) -> BTreeSet<u64> {
        let leaving = self.replacement.iter().filter(|it| it.has_begun());
        let hit = self.ongoing.iter().flat_map(|it| it.occupied.clone());
        hit.chain(leaving.map(|it| it.old)).collect()
    }

    fn is_calm(&self, node: u64) -> bool {
        !self.occupied().contains(&node) && self.ongoing.iter().all(|it| it.node != node)
    }

    /// Returns an honest node that no fault hits.
    fn calm_node(&self) -> Option<u64> {
        let mut running = self.cluster.running().into_iter();
        running.find(|node| self.is_calm(*node) && *node != self.plan.suspect)
    }

    /// Ends all faults, and requires that the cluster works again. Then it must also work without one node. A later fault
    /// could otherwise heal a node that is stuck.
    fn lull(&mut self) {
        if self.replacement.as_ref().is_some_and(|it| !it.is_done()) {
            return;
        }
        self.repair_all();
        self.cluster.note(OPERATOR, "* the faults pause");
        if self.plan.unscripted.is_some() {
            if self.cluster.invariants.trusts_raft() {
                recovery::works_without(&mut self.cluster, self.plan.suspect, self.rotation.is_none());
            }
            return;
        }
        let liars = self.cluster.invariants.liars().clone();
        for liar in &liars {
            recovery::catches_up(&mut self.cluster, *liar);
        }
        if !liars.is_empty() {
            return;
        }
        recovery::trust_right_clocks(&mut self.cluster);
        recovery::require(&mut self.cluster, recovery::takes_writes);
        if std::mem::take(&mut self.plan.sets_back) {
            let began_ms = self.cluster.now_ms();
            accidents::set_back(&mut self.cluster, self.plan.suspect, self.plan.witnesses > 0);
            if self.plan.has_committee {
                // The operator has overwritten a seat key that an earlier backup needs.
                self.backup = self.plan.restores.then(Backup::default);
            }
            self.disturbances.push(began_ms..self.cluster.now_ms());
        }
        let node = self.any_node();
        let mut faults = Vec::from(Fault::OF_ONE_NODE);
        faults.retain(|fault| *fault != Fault::WrongClock || node == self.plan.suspect);
        let fault = *self.cluster.world.random.pick(&faults).unwrap();
        if self.plan.voters >= 3 {
            self.begin(format!("{fault:?}"), node, vec![node], true, |it| fault.begin(it, &[node]));
            // A seat without its new key has failed too.
            recovery::works_without(&mut self.cluster, node, self.rotation.is_none());
            self.repair_all();
        }
    }

    /// Whenever the doctor says that the cluster survives the loss of a node, any node can go, while the present faults last.
    fn check_headline(&mut self) {
        let is_founding = self.appointment.is_some() && self.cluster.invariants.signatures.may_be_founded;
        let Some(via) = self.calm_node().filter(|_| self.cluster.invariants.liars().is_empty() && !is_founding) else {
            return;
        };
        if !recovery::is_said_to_survive(&mut self.cluster, via) {
            return;
        }
        let (node, occupied) = (self.any_node(), self.occupied());
        let mut others = self.cluster.running().into_iter().filter(|it| *it != node && self.is_calm(*it));
        let is_member = |id: &u64| self.replacement.as_ref().is_none_or(|it| it.is_done() || *id != it.new);
        if let Some(via) = others.find(is_member).filter(|_| !occupied.contains(&node)) {
            self.cluster.note(OPERATOR, "* the doctor's headline is tested");
            self.begin("Kill".to_owned(), node, vec![node], true, |it| Fault::Kill.begin(it, &[node]));
            recovery::require(&mut self.cluster, |cluster| recovery::certifies_a_new_vote(cluster, via));
            self.repair(self.ongoing.len() - 1);
        }
    }

    fn inspect_disks(&mut self) {
        let is_replacing = self.replacement.as_ref().is_some_and(|it| it.has_begun() && !it.is_done());
        if let Some(node) = self.calm_node().filter(|_| !is_replacing)
            && self.cluster.invariants.trusts_raft()
            && !self.plan.lies.contains(&Lie::SetBack)
        {
            durability::check_election(&mut self.cluster, node, self.plan.voters);
            if self.plan.has_committee {
                durability::check_signature(&mut self.cluster, node);
            }
        }
    }

    /// Lets the orders fall due after each export, so that the next fault hits the nodes while they delete.
    fn delete(&mut self) {
        if let Some(deletions) = &mut self.deletions
            && deletions.advance(&mut self.cluster)
        {
            self.begin("Waiting".to_owned(), self.plan.suspect, Vec::new(), true, |it| {
                once(it, |it| it.skip(WAITING_TIME))
            });
        }
    }

    fn replace(&mut self) {
        let (via, is_calm) = (self.calm_node(), self.plan.replaced.is_some_and(|it| self.is_calm(it)));
        if let (Some(replacement), Some(via)) = (&mut self.replacement, via)
            && (replacement.has_begun() || is_calm)
        {
            replacement.advance(&mut self.cluster, via);
        }
    }

    fn appoint(&mut self) {
        let via = self.calm_node();
        if let (Some(appointment), Some(via)) = (&mut self.appointment, via)
            && self.cluster.world.random.chance(200)
        {
            appointment.advance(&mut self.cluster, via);
        }
    }

    /// Takes some of the next steps of the rotation.
    fn rotate(&mut self) {
        let (via, is_calm) = (self.calm_node(), self.plan.rotated.is_some_and(|it| self.is_calm(it)));
        let (Some(rotation), Some(via)) = (&mut self.rotation, via) else {
            return;
        };
        let cluster = &mut self.cluster;
        rotation.want_key(cluster, via);
        if cluster.world.random.chance(500) {
            rotation.vote(cluster, via);
        }
        if cluster.world.random.chance(200) && is_calm {
            rotation.swap(cluster, via);
        }
    }

    fn start_clients(&mut self, duration: Duration) -> ProcessId {
        let load = Load {
            seed: self.cluster.world.random.next(),
            endpoints: self.cluster.endpoints(),
            duration,
            idle_ms_max: self.plan.idle_ms_max,
            secret_votes: self.plan.secret_votes,
            club: self.club.clone(),
            stale_reads: self.plan.stale_reads,
            liar: self.cluster.unscripted.map(|(liar, _)| Cluster::endpoint(liar)),
        };
        let load = serde_json::to_string(&load).unwrap();
        self.cluster.world.spawn(CLIENTS, &["clients", &load], &[])
    }

    /// Goes on to this time, and ends the faults on the way.
    fn run_until(&mut self, limit: Duration) {
        loop {
            let ends = self.ongoing.iter().enumerate().map(|(place, it)| (it.ends_at, place));
            let next = ends.min().filter(|(at, _)| *at <= limit);
            let until = next.map_or(limit, |(at, _)| at);
            self.cluster.run_for(until.saturating_sub(self.cluster.world.now()));
            match next {
                Some((_, place)) => self.repair(place),
                None => return,
            }
        }
    }

    fn repair(&mut self, place: usize) {
        let fault = self.ongoing.remove(place);
        self.cluster.note(fault.node, format_args!("* {} ends", fault.name));
        (fault.repair)(&mut self.cluster);
        let now_ms = self.cluster.now_ms();
        self.disturbances.extend(fault.disturbs_from_ms.map(|from| from..now_ms));
    }

    fn repair_all(&mut self) {
        while !self.ongoing.is_empty() {
            self.repair(0);
        }
    }

    /// Returns a random node, and the leader more often than the others.
    fn any_node(&mut self) -> u64 {
        let (all, random) = (self.cluster.ids(), &mut self.cluster.world.random);
        let leader = self.cluster.invariants.last_leader();
        let leader = leader.filter(|it| all.contains(it) && random.chance(400));
        leader.unwrap_or_else(|| *random.pick(&all).unwrap())
    }

    /// Returns true if it is a lie.
    fn begin_any(&mut self) -> bool {
        let occupied = self.occupied();
        let is_free = |node: &u64| !occupied.contains(node);
        let (all, node, suspect) = (self.cluster.ids(), self.any_node(), self.plan.suspect);
        let random = &mut self.cluster.world.random;
        let lie = random.pick(&self.plan.lies).copied().filter(|_| random.chance(350));
        let fault = random.pick(&self.plan.faults).copied();
        if let Some(lie) = lie.filter(|_| is_free(&suspect)) {
            let disturbs = lie != Lie::HiddenBallots;
            self.begin(format!("{lie:?}"), suspect, vec![suspect], disturbs, |it| lie.begin(it, suspect));
            return true;
        }
        if let Some(fault) = fault {
            let mut nodes = match fault {
                Fault::WrongClock => vec![suspect],
                Fault::Blackout | Fault::RollingOutage | Fault::FailedSyncs => all,
                _ => vec![node],
            };
            nodes.retain(|node| !fault.occupies_node() || is_free(node));
            if let Some(first) = nodes.first() {
                let occupied = if fault.occupies_node() { nodes.clone() } else { Vec::new() };
                self.begin(format!("{fault:?}"), *first, occupied, true, |it| fault.begin(it, &nodes));
            }
        }
        false
    }

    fn begin(
        &mut self,
        name: String,
        node: u64,
        occupied: Vec<u64>,
        disturbs: bool,
        begin: impl FnOnce(&mut Cluster) -> Repair,
    ) {
        self.cluster.note(node, format_args!("* {name} begins"));
        let disturbs_from_ms = disturbs.then(|| self.cluster.now_ms());
        let repair = begin(&mut self.cluster);
        let random = &mut self.cluster.world.random;
        let longest_ms = *random.pick(&[100, 1_000, 5_000, 5_000, 15_000, 30_000]).unwrap();
        let lasts = Duration::from_millis(random.below(longest_ms));
        self.ongoing.push(Ongoing {
            name,
            node,
            ends_at: self.cluster.world.now() + lasts,
            occupied,
            disturbs_from_ms,
            repair,
        });
    }
}
