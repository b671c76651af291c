//! Random histories of invitations and looks, compared with a naive model of who may ask for what.

use std::collections::BTreeMap;

use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use proptest::sample::select;

use crate::driver::{Model, Reached, check_model};
use crate::looks::{set_logo, set_title};

/// A person: the index of their space in [`SPACES`], and their number in that space.
type PersonNo = (usize, u32);

const SPACES: [&str; 3] = ["default", "club", "board"];
const DAY_MS: u64 = 86_400_000;

#[derive(Clone, Copy, Debug)]
struct LinkRequest {
    asker: Option<PersonNo>,
    adds_key: bool,
    role: Role,
    weight: u32,
}

#[derive(Clone, Copy, Debug)]
enum LookPart {
    Title,
    Logo(Option<usize>),
    HostName(Option<&'static str>),
}

/// Something that is done for a person, or for their space.
#[derive(Clone, Copy, Debug)]
enum ServiceStep {
    WaitDays(u64),
    Invite(LinkRequest),
    Revoke,
    Refuse,
    /// Opens the person's newest link, or an earlier one.
    Open(usize),
    Grant(Role),
    Remove,
    /// The administrator or this person changes the look.
    Look(Option<PersonNo>, LookPart),
}

#[derive(Clone, Default)]
struct NaivePerson {
    /// `None` unless the person is a member.
    role: Option<Role>,
    keys: usize,
    weight: u32,
    /// The texts of all links, oldest first.
    links: Vec<String>,
    /// The request and the expiry time of the last link, unless it has ended.
    open: Option<(LinkRequest, u64)>,
    /// Only the operator can ask for a link before this time.
    protected_until: u64,
}

struct ServiceHistory {
    world: World,
    people: BTreeMap<PersonNo, NaivePerson>,
    /// The space that has the host name.
    host: Option<usize>,
    reached: Reached,
}

/// The kinds of links, by whether a member has asked for them, whether they add a key, and whether they work.
const LINKS: [&str; 8] = [
    "the operator's link to join fails",
    "the operator's link to join works",
    "the operator's link for a key fails",
    "the operator's link for a key works",
    "a member's link to join fails",
    "a member's link to join works",
    "a member's link for a key fails",
    "a member's link for a key works",
];

impl Model for ServiceHistory {
    type Start = ();
    type Step = (ServiceStep, PersonNo);

    const UNCOUNTED: &[&str] = &["WaitDays"];
    const TO_REACH: &[&str] = &LINKS;

    fn histories() -> impl Strategy<Value = ((), Vec<Self::Step>)> {
        let space = || prop_oneof![1 => Just(0), 8 => Just(1), 1 => Just(2)];
        let by = move || proptest::option::weighted(0.7, (space(), 0..3_u32));
        let role = prop_oneof![9 => Just(Role::Member), 1 => Just(Role::Owner)];
        let weight = prop_oneof![3 => Just(1), 1 => Just(2)];
        let request = (by(), any::<bool>(), role, weight);
        let request = request.prop_map(|(asker, adds_key, role, weight)| LinkRequest { asker, adds_key, role, weight });
        let part = prop_oneof![
            Just(LookPart::Title),
            proptest::option::of(40..44_usize).prop_map(LookPart::Logo),
            proptest::option::of(Just("vote.example.org")).prop_map(LookPart::HostName),
        ];
        let step = prop_oneof![
            1 => select(&[1, 7, 30][..]).prop_map(ServiceStep::WaitDays),
            16 => request.prop_map(ServiceStep::Invite),
            2 => Just(ServiceStep::Revoke),
            2 => Just(ServiceStep::Refuse),
            10 => select(&[0, 0, 0, 1][..]).prop_map(ServiceStep::Open),
            3 => select(&Role::ALL[..]).prop_map(ServiceStep::Grant),
            1 => Just(ServiceStep::Remove),
            5 => (by(), part).prop_map(|(by, part)| ServiceStep::Look(by, part)),
        ];
        let step = ((space(), 0..6_u32), step).prop_map(|(who, step)| (step, who));
        (Just(()), proptest::collection::vec(step, 60..120))
    }

    /// Creates the spaces, each with an owner, a manager and a member.
    fn begin((): ()) -> Self {
        let mut history = Self {
            world: World::recording(genesis_with(0)).raised_to(Level::LATEST),
            people: BTreeMap::new(),
            host: None,
            reached: Reached::new(),
        };
        for name in &SPACES[1..] {
            let (space, public) = (name.parse().unwrap(), false);
            assert!(history.act(Principal::Administrator, acts::CreateSpace { space, public }));
        }
        let invite = ServiceStep::Invite(LinkRequest { asker: None, adds_key: false, role: Role::Member, weight: 1 });
        for space in 0..SPACES.len() {
            for (n, role) in (0..).zip([Role::Owner, Role::Manager, Role::Member]) {
                for step in [invite, ServiceStep::Open(0), ServiceStep::Grant(role)] {
                    assert!(history.take((space, n), step));
                }
            }
        }
        history
    }

    fn world(&self) -> &World {
        &self.world
    }

    fn step(&mut self, &(step, who): &Self::Step) {
        let open = self.people.get(&who).and_then(|person| person.open);
        let is_done = self.take(who, step);
        if let (ServiceStep::Open(0), Some((request, _))) = (step, open) {
            let bits = [request.asker.is_some(), request.adds_key, is_done].map(usize::from);
            self.reached.insert(LINKS[4 * bits[0] + 2 * bits[1] + bits[2]]);
        }
    }

    fn reached(&self) -> Reached {
        self.reached.clone()
    }
}

impl ServiceHistory {
    fn act(&mut self, by: Principal, act: impl Into<Act>) -> bool {
        self.world.act(by, act.into()).is_ok()
    }

    fn id(&self, (space, n): PersonNo) -> AgentId {
        let space = query::space(&self.world.tables, &SPACES[space].parse().unwrap()).unwrap();
        space.map_or(id(n), |space| format!("{}.a{n}", space.id).parse().unwrap())
    }

    /// The role of `who` as far as it counts for a space. None counts for `default`.
    fn role_in(&self, space: usize, who: PersonNo) -> Option<Role> {
        let role = self.people.get(&who)?.role;
        role.filter(|_| space != 0 && space == who.0)
    }

    fn may_ask(&self, space: usize, person: &NaivePerson, request: LinkRequest) -> bool {
        let least = if request.adds_key || request.weight > 1 { Role::Owner } else { Role::Manager };
        request.asker.is_none_or(|asker| {
            self.role_in(space, asker) >= Some(least)
                && request.role == Role::Member
                && person.role != Some(Role::Owner)
                && self.world.now >= person.protected_until
        })
    }

    /// Returns whether the ledger accepts a step, which it must do if and only if the model allows it.
    fn take(&mut self, who: PersonNo, step: ServiceStep) -> bool {
        let before = self.people.get(&who).cloned().unwrap_or_default();
        let (mut after, agent, now) = (before.clone(), self.id(who), self.world.now);
        let is_member = before.role.is_some();
        let (is_done, is_allowed) = match step {
            ServiceStep::WaitDays(days) => {
                self.world.now += days * DAY_MS;
                (true, true)
            }
            ServiceStep::Invite(request) => self.invite(who, &mut after, request),
            ServiceStep::Open(back) => self.open(who, &mut after, back),
            ServiceStep::Revoke => {
                let is_unknown = before.links.is_empty();
                after.links.push("revoked".to_owned());
                let is_done = self.act(Principal::Registrar, acts::RevokeInvitation { agent });
                (is_done, after.open.take().is_some() || is_unknown)
            }
            ServiceStep::Refuse => {
                after.protected_until = now + 30 * DAY_MS;
                let by = Principal::Agent(agent.clone());
                let is_done = self.act(by, acts::RevokeInvitation { agent });
                (is_done, after.open.take().is_some() && is_member)
            }
            ServiceStep::Grant(role) => {
                if after.role.replace(role) == Some(Role::Owner) {
                    after.protected_until = now + 30 * DAY_MS;
                }
                let grant = acts::GrantRole { agent, role };
                (self.act(Principal::Administrator, grant), is_member)
            }
            ServiceStep::Remove => {
                after.role = None;
                let remove = Command::RemoveAgent { agent };
                (self.world.admin(remove).is_ok(), is_member)
            }
            ServiceStep::Look(by, part) => self.change_look(who.0, by, part),
        };
        assert_eq!(is_done, is_allowed);
        if is_done {
            self.people.insert(who, after);
        }
        is_done
    }

    fn invite(&mut self, who: PersonNo, person: &mut NaivePerson, request: LinkRequest) -> (bool, bool) {
        let text = format!("link {}", self.world.index);
        let mut act = acts::RecordInvitations {
            adds_keys: request.adds_key,
            asked_by: request.asker.map(|asker| self.id(asker)),
            role: request.role,
            ..inviting(&self.world, self.id(who), &text)
        };
        act.invitations[0].weight = request.weight;
        let fits = if request.adds_key {
            person.role.is_some() && request.role == Role::Member
        } else {
            person.keys == 0 && (request.role == Role::Member || who.0 != 0)
        };
        let asker = request.asker;
        let replaced = person.open.map(|(open, _)| LinkRequest { asker, ..open });
        let mut requests = replaced.into_iter().chain([request]);
        let is_allowed = fits && requests.all(|request| self.may_ask(who.0, person, request));
        person.links.push(text);
        person.open = Some((request, act.expires_at.0));
        (self.act(Principal::Registrar, act), is_allowed)
    }

    fn open(&mut self, who: PersonNo, person: &mut NaivePerson, back: usize) -> (bool, bool) {
        let open = person.open.take();
        let is_allowed = open.is_some_and(|(request, until)| {
            back == 0
                && self.world.now < until
                && self.may_ask(who.0, person, request)
                && request.adds_key == person.role.is_some()
                && person.keys < KEYS_MAX
        });
        if let Some((request, _)) = open.filter(|(request, _)| !request.adds_key) {
            (person.role, person.weight) = (Some(request.role), request.weight);
        }
        person.keys += 1;
        let text = person.links.iter().nth_back(back).map_or("", String::as_str);
        let key = u32::try_from(self.world.index).unwrap();
        let act = using_with_weight(&self.world, self.id(who), text, key, person.weight);
        (self.act(Principal::Registrar, act), is_allowed)
    }

    fn change_look(&mut self, space: usize, by: Option<PersonNo>, part: LookPart) -> (bool, bool) {
        let name = SPACES[space];
        let is_owner = by.is_none_or(|by| self.role_in(space, by) == Some(Role::Owner));
        let (act, is_allowed): (Act, _) = match part {
            LookPart::Title => (set_title(name, "Maple Court").into(), is_owner),
            LookPart::Logo(bytes) => (set_logo(name, bytes).into(), is_owner),
            LookPart::HostName(host) => {
                let is_free = self.host.is_none_or(|holder| holder == space);
                let is_allowed = by.is_none() && space != 0 && (is_free || host.is_none());
                if is_allowed && is_free {
                    self.host = host.map(|_| space);
                }
                let (space, host) = (name.parse().unwrap(), host.map(str::to_owned));
                (acts::SetHostName { space, host }.into(), is_allowed)
            }
        };
        let by = by.map_or(Principal::Administrator, |by| Principal::Agent(self.id(by)));
        (self.act(by, act), is_allowed)
    }
}

#[test]
fn invitations_and_looks_follow_the_model_in_every_replay() {
    check_model::<ServiceHistory>();
}
