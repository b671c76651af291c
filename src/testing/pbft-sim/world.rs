//! The simulated world. It handles one event after another, in an order that a seed determines, and checks the
//! invariants after each event.

mod snapshots;

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;
use std::sync::Arc;

use aegis_crypto::{Committee, Digest, SeatNo, SeatSet};
use aegis_pbft::{
    EpochStart, Frame, GuardStep, Input, Message, MessageVerifier, ReplicaEffect, Scope, Sequence, Setup, To,
    Validator, Value,
};

use crate::actors::{Actor, ActorContext, ActorMessage};
use crate::clock::SimulatedClock;
use crate::fault::Fault;
use crate::forge::Forge;
use crate::history::{Opinion, RunHistory};
use crate::invariants::{EventFacts, Invariants, Stage, Violation};
use crate::net::{LinkConditions, Net};
use crate::node::{SimulatedNode, key};
use crate::packet::{Packet, label};
use crate::plan::Plan;
use crate::random::Random;
use crate::replay::Recording;
use crate::trace::Trace;

/// Interval at which actors can act without an incoming message.
const TICK_MS: u64 = 100;

/// Why a run has failed.
pub struct RunFailure {
    /// The violated invariant.
    pub invariant: &'static str,
    report: String,
}

impl fmt::Display for RunFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.report)
    }
}

impl fmt::Debug for RunFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for RunFailure {}

#[derive(Debug)]
enum SimulatedEvent {
    Deliver { to: SeatNo, packet: Rc<Packet> },
    Wake(SeatNo),
    Follow { seat: SeatNo, upto: usize },
    Verdict { seat: SeatNo, run: u32, sequence: Sequence, digest: Digest, acceptable: bool },
    Submit { run: Option<(SeatNo, u32)>, envelope: Vec<u8> },
    Tick(SeatNo),
    Fault(Fault),
}

#[derive(Debug)]
struct FaultySeat {
    actor: Box<dyn Actor>,
    forge: Forge,
}

/// A committee with its simulated network, disks, clocks and ledger.
#[derive(Debug)]
pub struct Simulation {
    name: String,
    plan: Plan,
    now_ms: u64,
    random: Random,
    queue: BTreeMap<(u64, u64), SimulatedEvent>,
    ties: u64,
    scope: Scope,
    committee: Arc<Committee>,
    verifier: MessageVerifier,
    nodes: Vec<SimulatedNode>,
    faulty_seats: BTreeMap<SeatNo, FaultySeat>,
    /// Seats whose ledgers are not updated.
    paused: SeatSet,
    pub net: Net,
    history: RunHistory,
    facts: EventFacts,
    invariants: Invariants,
    trace: Trace,
    steps: Vec<GuardStep>,
}

/// The scope of all simulated committees.
pub fn scope() -> Scope {
    Scope { cluster: Digest::of("the simulated cluster"), incarnation: 1, epoch: 1 }
}

/// Creates a committee with this many seats.
///
/// # Panics
/// Panics if a committee cannot have this size.
pub fn committee(seats: u8) -> Arc<Committee> {
    let keys = (0..seats).map(|seat| key(SeatNo(seat)).public()).collect();
    let committee = Committee::new(scope().epoch, keys);
    Arc::new(committee.expect("a plan has 1 to 31 seats, and each has a key of its own"))
}

impl Simulation {
    /// Creates a world in which no process runs yet.
    pub fn new(plan: Plan) -> Self {
        let mut random = Random::new(plan.seed);
        let (scope, committee) = (scope(), committee(plan.seats));
        let setup = Setup { settings: plan.settings, scope, committee: committee.clone(), base: EpochStart::default() };
        let skew = plan.skew_permille;
        let nodes = committee.seats().iter().map(|seat| {
            let clock = SimulatedClock {
                offset_ms: random.below(1_000_000),
                rate_permille: random.between(1_000 - skew, 1_000 + skew),
            };
            SimulatedNode::new(seat, setup.clone(), clock)
        });
        Self {
            name: String::from("a scenario"),
            plan,
            now_ms: 0,
            nodes: nodes.collect(),
            random,
            queue: BTreeMap::new(),
            ties: 0,
            scope,
            verifier: MessageVerifier::new(scope, committee.clone()),
            committee,
            faulty_seats: BTreeMap::new(),
            paused: SeatSet::default(),
            net: Net::new(plan.conditions),
            history: RunHistory::new(scope),
            facts: EventFacts::default(),
            invariants: Invariants::default(),
            trace: Trace::default(),
            steps: Vec::new(),
        }
    }

    /// Puts an actor in control of a seat. This must happen before [`Simulation::start`].
    pub fn seat(&mut self, seat: u8, actor: Box<dyn Actor>) {
        let seat = SeatNo(seat);
        self.trace.line(format!("seat {seat} is {actor:?}"));
        let forge = Forge::new(key(seat), self.scope, seat);
        self.faulty_seats.insert(seat, FaultySeat { actor, forge });
    }

    /// Starts every process.
    pub fn start(&mut self) -> Result<(), RunFailure> {
        for seat in self.committee.seats().iter() {
            self.open(seat);
            if self.faulty_seats.contains_key(&seat) {
                self.at(TICK_MS, SimulatedEvent::Tick(seat));
            }
            self.check()?;
        }
        Ok(())
    }

    /// The parameters of the run.
    pub const fn plan(&self) -> &Plan {
        &self.plan
    }

    /// Names the run. The report of a failure begins with this name.
    pub fn name(&mut self, name: String) {
        self.name = name;
    }

    /// The simulated time.
    pub const fn now_ms(&self) -> u64 {
        self.now_ms
    }

    pub const fn history(&self) -> &RunHistory {
        &self.history
    }

    /// The ledger, for scenarios in which the seats' ledgers differ.
    pub const fn history_mut(&mut self) -> &mut RunHistory {
        &mut self.history
    }

    /// The node of a seat.
    ///
    /// # Panics
    /// Panics if there is no such seat.
    pub fn node(&self, seat: u8) -> &SimulatedNode {
        let node = self.nodes.get(usize::from(seat));
        node.expect("the scenario names seats that exist")
    }

    /// The log of the run.
    pub const fn trace(&self) -> &Trace {
        &self.trace
    }

    pub fn recording(&self) -> Recording {
        Recording {
            name: self.name.clone(),
            faulty: self.faulty_seats.keys().map(|seat| seat.0).collect(),
            is_founded: false,
            steps: self.steps.iter().map(|step| serde_json::json!(step)).collect(),
        }
    }

    /// The observations of the invariants so far.
    pub const fn invariants(&self) -> &Invariants {
        &self.invariants
    }

    /// The random generator of the run, for scenarios with random times.
    pub const fn random(&mut self) -> &mut Random {
        &mut self.random
    }

    fn at(&mut self, delay_ms: u64, event: SimulatedEvent) {
        self.ties += 1;
        let due = (self.now_ms + delay_ms, self.ties);
        self.queue.insert(due, event);
    }

    fn honest(&self) -> SeatSet {
        let seats = self.committee.seats().iter();
        seats
            .filter(|seat| self.faulty_seats.get(seat).is_none_or(|faulty_seat| faulty_seat.actor.counts_as_honest()))
            .collect()
    }

    /// Closes a proposal in the ledger.
    pub fn close(&mut self) -> Sequence {
        let sequence = self.history.close();
        self.trace.line(format!("{} closing {sequence}", self.now_ms));
        self.spread();
        sequence
    }

    /// Sends the newest entry to the ledger of every node, each with its own delay.
    fn spread(&mut self) {
        let upto = self.history.entries().len();
        for seat in self.committee.seats().iter() {
            let lag = self.random.below(self.plan.lag_ms_max + 1);
            self.at(lag, SimulatedEvent::Follow { seat, upto });
        }
    }

    /// Schedules a fault.
    pub fn after(&mut self, delay_ms: u64, fault: Fault) {
        self.at(delay_ms, SimulatedEvent::Fault(fault));
    }

    /// Triggers a fault now.
    pub fn happen(&mut self, fault: Fault) -> Result<(), RunFailure> {
        self.apply_fault(fault);
        self.check()
    }

    fn apply_fault(&mut self, fault: Fault) {
        self.trace.line(format!("{} {fault:?}", self.now_ms));
        match fault {
            Fault::PowerLoss(seat) => {
                if let Some(node) = self.nodes.get_mut(usize::from(seat)) {
                    node.stop();
                    node.disk.lose_power();
                }
            }
            Fault::FailWrite { seat, kept } => self.node(seat).disk.fail_next(kept),
            Fault::Restart(seat) => {
                if self.node(seat).can_start() {
                    self.open(SeatNo(seat));
                }
            }
            Fault::Pause(seat) => {
                self.paused.insert(SeatNo(seat));
            }
            Fault::Resume(seat) => {
                self.paused = self.paused.iter().filter(|one| one.0 != seat).collect();
                self.catch_up(SeatNo(seat));
            }
            Fault::Partition(groups) => {
                let groups: Vec<&[u8]> = groups.iter().map(Vec::as_slice).collect();
                self.net.partition(&groups);
            }
            Fault::Star(centre) => self.net.star(centre, self.plan.seats),
            Fault::OneWay(from, to) => self.net.cut_one_way(SeatNo(from), SeatNo(to)),
            Fault::Heal => self.net.heal(),
            Fault::LinkConditions(conditions) => self.net.conditions = conditions,
            Fault::Close => {
                self.close();
            }
            Fault::Opinion(seat, sequence, opinion) => self.form_opinion(seat, sequence, opinion),
            Fault::ForgedSnapshot(snapshot) => self.receive_forged_snapshot(snapshot),
        }
    }

    /// Changes a seat's opinion about a closing.
    fn form_opinion(&mut self, seat: u8, sequence: Sequence, opinion: Opinion) {
        let seat = SeatNo(seat);
        self.history.set_opinion(seat, sequence, opinion);
        if self.node(seat.0).has_passed(sequence) {
            let request = self.history.request(seat, sequence);
            self.handle(seat, vec![Input::Request(request)]);
        }
    }

    fn catch_up(&mut self, seat: SeatNo) {
        let upto = self.history.entries().len();
        let lag = self.random.below(self.plan.lag_ms_max + 1);
        self.at(lag, SimulatedEvent::Follow { seat, upto });
    }

    /// Repairs all connections, ledgers, disks and processes.
    pub fn heal(&mut self) -> Result<(), RunFailure> {
        self.happen(Fault::Heal)?;
        self.happen(Fault::LinkConditions(LinkConditions::default()))?;
        for seat in 0..self.plan.seats {
            self.node(seat).disk.repair();
            self.happen(Fault::Resume(seat))?;
            self.happen(Fault::Restart(seat))?;
        }
        Ok(())
    }

    /// Runs for `ms` milliseconds of simulated time.
    pub fn run_ms(&mut self, ms: u64) -> Result<(), RunFailure> {
        self.run_until(ms, |_| false).map(|_| ())
    }

    /// Runs until `done` returns true or the time limit is reached. Returns whether `done` is true.
    pub fn run_until(&mut self, within_ms: u64, done: impl Fn(&Self) -> bool) -> Result<bool, RunFailure> {
        let end = self.now_ms + within_ms;
        while !done(self) {
            match self.queue.first_key_value() {
                Some(((due, _), _)) if *due <= end => self.step()?,
                Some(_) | None => {
                    self.now_ms = end;
                    return Ok(done(self));
                }
            }
        }
        Ok(true)
    }

    /// Checks that the committee makes progress: within the time limit, every closing is certified,
    /// and every honest validator has executed all of them and has a stable checkpoint that covers
    /// them.
    /// Fails if this takes too long or if an invariant is violated.
    pub fn settle(&mut self, within_ms: u64) -> Result<(), RunFailure> {
        if self.run_until(within_ms, Self::is_settled)? {
            return Ok(());
        }
        let statuses: Vec<String> =
            self.nodes.iter().map(|node| format!("seat {}: {:?}", node.seat(), node.status())).collect();
        let detail = format!(
            "{} of {} closings are certified {within_ms} ms after the last fault\n{}",
            self.history.certified(),
            self.history.closings(),
            statuses.join("\n")
        );
        let invariant = "Liveness";
        Err(self.failure(Violation { invariant, detail }))
    }

    fn is_settled(&self) -> bool {
        let last = Sequence(self.history.closings());
        let certified = u64::try_from(self.history.certified()).unwrap_or(0);
        certified == last.0
            && self.honest().iter().all(|seat| {
                self.node(seat.0).status().is_some_and(|status| status.executed == last && status.low == last)
            })
    }

    fn failure(&self, violation: Violation) -> RunFailure {
        let Violation { invariant, detail } = violation;
        let report = format!(
            "{}: {invariant} does not hold: {detail}\n{:?}\nthe last events:\n{}",
            self.name,
            self.plan,
            self.trace.tail()
        );
        RunFailure { invariant, report }
    }

    fn step(&mut self) -> Result<(), RunFailure> {
        let Some(((due, _), event)) = self.queue.pop_first() else {
            return Ok(());
        };
        self.now_ms = due;
        self.dispatch(event);
        self.check()
    }

    fn check(&mut self) -> Result<(), RunFailure> {
        self.steps.extend(self.nodes.iter().flat_map(|node| node.disk.take_steps()));
        let facts = std::mem::take(&mut self.facts);
        let honest = self.honest();
        let stage = Stage {
            scope: &self.scope,
            committee: &self.committee,
            history: &self.history,
            nodes: &self.nodes,
            honest,
            now_ms: self.now_ms,
        };
        let checked = self.invariants.check(&facts, &stage);
        checked.map_err(|violation| self.failure(violation))
    }

    fn dispatch(&mut self, event: SimulatedEvent) {
        match event {
            SimulatedEvent::Deliver { to, packet } => self.deliver(to, packet),
            SimulatedEvent::Wake(seat) => self.wake(seat),
            SimulatedEvent::Follow { seat, upto } => self.follow(seat, upto),
            SimulatedEvent::Verdict { seat, run, sequence, digest, acceptable } => {
                if self.node(seat.0).run == run {
                    self.verdict(seat, sequence, digest, acceptable);
                }
            }
            SimulatedEvent::Submit { run, envelope } => {
                if run.is_none_or(|(seat, run)| self.is_running(seat, run)) {
                    self.record(&envelope);
                }
            }
            SimulatedEvent::Tick(seat) => {
                self.act(seat, |actor, context| actor.tick(context));
                self.at(TICK_MS, SimulatedEvent::Tick(seat));
            }
            SimulatedEvent::Fault(fault) => self.apply_fault(fault),
        }
    }

    fn is_running(&self, seat: SeatNo, run: u32) -> bool {
        let node = self.node(seat.0);
        node.validator().is_some() && node.run == run
    }

    fn deliver(&mut self, to: SeatNo, first: Rc<Packet>) {
        let mut packets = vec![first];
        // Messages that arrive at the same moment are often handled together.
        while self.random.chance(600)
            && let Some(entry) = self.queue.first_entry()
            && entry.key().0 == self.now_ms
            && matches!(entry.get(), SimulatedEvent::Deliver { to: other, .. } if *other == to)
            && let SimulatedEvent::Deliver { packet, .. } = entry.remove()
        {
            packets.push(packet);
        }
        if self.node(to.0).validator().is_none() {
            return;
        }
        let mut inputs = Vec::new();
        for packet in packets {
            self.trace.line(format!("{} {to} hears {}", self.now_ms, packet.label));
            let is_received = packet.message.as_ref().is_none_or(|message| {
                self.act(to, |actor, context| actor.on_receive(context, message)).unwrap_or(true)
            });
            if let Some(verified) = packet.verified.clone().filter(|_| is_received) {
                inputs.push(Input::Received(verified));
            }
        }
        self.handle(to, inputs);
    }

    fn wake(&mut self, seat: SeatNo) {
        let now = self.now_ms;
        let Some(node) = self.nodes.get_mut(usize::from(seat.0)) else {
            return;
        };
        if node.wake.take_if(|due| *due == now).is_some() {
            self.facts.woken.push(seat);
            self.handle(seat, vec![Input::Wake]);
        }
    }

    fn follow(&mut self, seat: SeatNo, upto: usize) {
        if self.paused.contains(seat) {
            return;
        }
        let Some(node) = self.nodes.get_mut(usize::from(seat.0)) else {
            return;
        };
        let inputs = node.follow(&self.history, upto);
        self.handle(seat, inputs);
    }

    fn verdict(&mut self, seat: SeatNo, sequence: Sequence, digest: Digest, acceptable: bool) {
        let input = Input::Verdict { sequence, digest, acceptable };
        self.handle(seat, vec![input]);
    }

    fn record(&mut self, envelope: &[u8]) {
        let recorded = self.history.record(envelope, &self.committee);
        self.trace.line(format!("{} the ledger: {recorded:?}", self.now_ms));
        if let Ok(Some(_)) = recorded {
            self.spread();
        }
    }

    fn open(&mut self, seat: SeatNo) {
        let now = self.now_ms;
        let Some(node) = self.nodes.get_mut(usize::from(seat.0)) else {
            return;
        };
        let opened = node.open(now);
        self.facts.opened.push(seat);
        match opened {
            Ok(effects) => {
                self.carry_out(seat, effects);
                self.send_missed_inputs(seat);
                self.catch_up(seat);
            }
            Err(error) => self.trace.line(format!("{now} {seat} stays down: {error}")),
        }
    }

    /// Passes a validator the inputs that it dropped because they were above its high watermark.
    fn send_missed_inputs(&mut self, seat: SeatNo) {
        if let Some(node) = self.nodes.get_mut(usize::from(seat.0)) {
            let inputs = node.missed_inputs(&self.history);
            self.handle(seat, inputs);
        }
    }

    fn handle(&mut self, seat: SeatNo, inputs: Vec<Input>) {
        if inputs.is_empty() {
            return;
        }
        for input in &inputs {
            self.note_input(seat, input);
        }
        let now = self.now_ms;
        let Some(node) = self.nodes.get_mut(usize::from(seat.0)) else {
            return;
        };
        if node.validator().is_none() {
            return;
        }
        self.facts.touched.push(seat);
        match node.handle(now, inputs) {
            Some(effects) => self.carry_out(seat, effects),
            None => self.trace.line(format!("{now} {seat} stops: its disk failed")),
        }
        self.set_alarm(seat);
    }

    /// Records the values that a seat's node accepts, for the invariants.
    fn note_input(&mut self, seat: SeatNo, input: &Input) {
        match input {
            Input::Request(request) => {
                let digest = request.value.digest();
                self.facts.accepted.push((seat, request.sequence, digest));
            }
            Input::Verdict { sequence, digest, acceptable: true } => {
                self.facts.accepted.push((seat, *sequence, *digest))
            }
            _ => {}
        }
    }

    fn set_alarm(&mut self, seat: SeatNo) {
        let late = self.random.below(4);
        let now = self.now_ms;
        let Some(node) = self.nodes.get_mut(usize::from(seat.0)) else {
            return;
        };
        let due = if node.has_more() {
            Some(now + late)
        } else {
            let due = node.wake_at().map(|at| node.clock.when(at));
            due.map(|due| due.max(now) + late)
        };
        // A wake-up is scheduled only if it is earlier than the current one.
        let sooner = match (due, node.wake) {
            (Some(due), Some(set)) => due < set,
            (Some(_), None) => true,
            (None, _) => false,
        };
        if let Some(due) = due.filter(|_| sooner) {
            node.wake = Some(due);
            self.at(due - now, SimulatedEvent::Wake(seat));
        }
    }

    fn carry_out(&mut self, seat: SeatNo, effects: Vec<ReplicaEffect>) {
        let mut moved = false;
        let run = self.node(seat.0).run;
        for effect in effects {
            match effect {
                ReplicaEffect::Send { to, message } => self.send(seat, to, message),
                ReplicaEffect::Judge { sequence, value, locked, .. } => self.judge(seat, run, sequence, &value, locked),
                ReplicaEffect::Decided(certificate) => {
                    let envelope = certificate.to_envelope(&self.committee).into_bytes();
                    let line = format!("{} {seat} decided {}", self.now_ms, certificate.sequence());
                    self.trace.line(line);
                    self.facts.decided.push((seat, certificate));
                    let delay = self.random.below(self.plan.answer_ms_max + 1);
                    let run = Some((seat, run));
                    self.at(delay, SimulatedEvent::Submit { run, envelope });
                }
                ReplicaEffect::Stable(stable) => {
                    let line = format!("{} {seat} stable {}", self.now_ms, stable.head().sequence);
                    self.trace.line(line);
                    self.facts.stable.push((seat, stable));
                    moved = true;
                }
                ReplicaEffect::Evidence(evidence) => {
                    let line = format!("{} {seat} accuses {:?}", self.now_ms, evidence.first.kind());
                    self.trace.line(line);
                    self.facts.evidence.push((seat, evidence));
                }
                ReplicaEffect::Diverged { mine, theirs } => {
                    self.facts.diverged.push((seat, mine, theirs));
                }
                ReplicaEffect::Refused(draft, why) => {
                    let line = format!("{} {seat} refused: {why}", self.now_ms);
                    self.trace.line(line);
                    self.facts.refused.push((seat, draft, why));
                }
                ReplicaEffect::Note(note) => {
                    let line = format!("{} {seat} {note:?}", self.now_ms);
                    self.trace.line(line);
                    self.facts.notes.push((seat, note));
                }
            }
        }
        if moved {
            self.send_missed_inputs(seat);
        }
        self.set_alarm(seat);
    }

    fn judge(&mut self, seat: SeatNo, run: u32, sequence: Sequence, value: &Value, locked: bool) {
        let acceptable = self.history.acceptable(seat, sequence, value, locked);
        let digest = value.digest();
        let delay = self.random.below(self.plan.answer_ms_max + 1);
        let verdict = SimulatedEvent::Verdict { seat, run, sequence, digest, acceptable };
        self.at(delay, verdict);
    }

    /// Sends a message of a validator. If the seat has an actor, the actor decides what is sent.
    fn send(&mut self, seat: SeatNo, to: To, message: Message) {
        if self.faulty_seats.contains_key(&seat) {
            self.act(seat, |actor, context| actor.on_send(context, to, message));
        } else {
            let frame = Frame { scope: self.scope, message };
            self.transmit(seat, to, &frame.encode());
        }
    }

    /// Calls `act` for the actor of a seat. Returns `None` if an honest validator has the seat.
    fn act<T>(&mut self, seat: SeatNo, act: impl FnOnce(&mut dyn Actor, &mut ActorContext<'_>) -> T) -> Option<T> {
        let faulty_seat = self.faulty_seats.get_mut(&seat)?;
        let validator = self.nodes.get(usize::from(seat.0)).and_then(SimulatedNode::validator);
        let mut context = ActorContext {
            forge: &mut faulty_seat.forge,
            now_ms: self.now_ms,
            random: &mut self.random,
            history: &self.history,
            committee: &self.committee,
            status: validator.map(Validator::status),
            safety: validator.map(|validator| validator.guard().safety()),
            out: Vec::new(),
        };
        let result = act(faulty_seat.actor.as_mut(), &mut context);
        for outgoing in std::mem::take(&mut context.out) {
            match outgoing {
                ActorMessage::Message { to, message, scope } => {
                    self.transmit(seat, to, &Frame { scope, message }.encode());
                }
                ActorMessage::Raw { to, bytes } => self.transmit(seat, to, &bytes),
                ActorMessage::Submit(envelope) => {
                    self.facts.submitted.push((seat, envelope.clone()));
                    let run = None;
                    self.at(1, SimulatedEvent::Submit { run, envelope });
                }
            }
        }
        Some(result)
    }

    fn transmit(&mut self, from: SeatNo, to: To, bytes: &[u8]) {
        let decoded = Frame::decode(bytes);
        let (label, message, verified) = match decoded {
            Ok(frame) => {
                let label = label(&frame.message, &self.committee);
                let message = frame.message.clone();
                match self.verifier.verify(frame) {
                    Ok(verified) => (label, Some(message), Some(verified)),
                    Err(invalid) => (format!("{label} ({invalid})"), Some(message), None),
                }
            }
            Err(error) => (format!("{error}"), None, None),
        };
        let line = format!("{} {from} says to {to:?}: {label}", self.now_ms);
        self.trace.line(line);
        let packet = Rc::new(Packet { message, verified, label: format!("{label} from {from}") });
        if packet.verified.is_some() {
            self.facts.sent.push((from, packet.clone()));
        }
        let receivers = self.committee.seats().iter().filter(|seat| match to {
            To::All => *seat != from,
            To::Seat(one) => *seat == one,
        });
        if to == To::Seat(from) {
            self.facts.to_self.push(from);
        }
        for to in receivers {
            let message = packet.message.as_ref();
            for delay in self.net.route(&mut self.random, from, to, message) {
                let packet = packet.clone();
                self.at(delay, SimulatedEvent::Deliver { to, packet });
            }
        }
    }
}
