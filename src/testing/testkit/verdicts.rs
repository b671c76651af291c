//! Verdicts for tests, and the cases that every verifier must judge alike.

use aegis_crypto::claims::{FoundedSeat, FoundingClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use serde_json::{Value, json};

use crate::keys::*;
use crate::rules::approvals;
use crate::statements::{attest, unattested};
use crate::world::World;

const DAY_S: u64 = 86_400;

impl World {
    /// Returns what a seat with this key would sign now, without looking at its clock.
    pub fn head_signatures(&self, key: &aegis_crypto::PublicKey) -> Vec<HeadSignature> {
        let tasks = query::head_tasks(&self.tables, &self.genesis, key).unwrap().into_iter();
        let sign = |query::HeadTask { head, seat, .. }| {
            let signature = SeatSignature::new(&validator(key).sign(&head.signed_bytes()));
            Some(HeadSignature { space: head.space, size: head.size, seat: seat?, signature })
        };
        tasks.filter_map(sign).collect()
    }

    /// Lets the seats sign until no head is left.
    pub fn sign_verdicts(&mut self) {
        while let Some(signatures) = self.next_signatures() {
            self.run(Principal::System, Command::SignVerdicts(signatures)).unwrap();
        }
    }

    fn next_signatures(&self) -> Option<Vec<HeadSignature>> {
        let seats = self.ledger.committee()?.seats.iter();
        seats.map(|seat| self.head_signatures(seat.public_key.public_key())).find(|all| !all.is_empty())
    }

    pub fn verdict(&self, no: ProposalNo) -> Option<Verdict> {
        Verdict::read(&self.tables, no).unwrap()
    }

    pub fn verdict_file(&self, no: ProposalNo) -> Option<String> {
        let file = query::verdict_file(&self.tables, &self.genesis, no).unwrap();
        file.map(|file| serde_json::to_string(&file).unwrap())
    }

    /// Certifies all closings, lets the default appeal window and delay pass, and returns the signed file.
    pub fn final_file(&mut self, no: ProposalNo) -> String {
        self.certify_waiting();
        for _ in 0..2 {
            self.wait_s(4 * DAY_S);
        }
        self.sign_verdicts();
        self.verdict_file(no).unwrap()
    }
}

/// A file, what a program demands of it, and the right answer.
pub struct VerdictCase {
    pub name: String,
    pub file: String,
    pub genesis: Genesis,
    /// The text of a founding that the program accepts.
    pub founding: Option<String>,
    /// The further arguments of the verifier, by their names in Python.
    pub demand: Value,
    /// `yes`, `other` for a genuine file that says something else, or `invalid`.
    pub right: &'static str,
}

fn deploy() -> Value {
    json!({"deploy": "X", "replicas": 3, "wei": 25_000_000_000_000_001_u64, "note": "é \"q\"", "dry": false})
}

fn content() -> Value {
    json!({"content": deploy()})
}

fn with(mut object: Value, name: &str, value: impl Into<Value>) -> Value {
    object[name] = value.into();
    object
}

fn decided(world: &mut World, fields: Value, sides: &str) -> ProposalNo {
    let no = world.propose_with(fields).unwrap();
    world.sides(no, sides);
    world.certify_waiting();
    no
}

/// The expected answers follow from docs/formats/verdict.md.
pub fn cases() -> Vec<VerdictCase> {
    let (mut world, mut cases) = (World::with_committee(4).and_agents(7), Vec::new());
    let genesis = world.genesis.clone();
    let mut add = |name: &str, file: &str, demand: Value, right| {
        let (name, file, genesis) = (name.to_owned(), file.to_owned(), genesis.clone());
        cases.push(VerdictCase { name, file, genesis, founding: None, demand, right });
    };
    let rotation = json!({"rotate": {"name": world.genesis.seats()[0].name, "public_key": jwk(VALIDATOR + 9)}});
    decided(&mut world, json!({"type": "configuration_change", "content": {"committee": rotation}}), "fffffff");

    let rejected = decided(&mut world, content(), "ffaaaaa");
    let approved = decided(&mut world, content(), "fffffaa");
    let acting = decided(&mut world, with(with(content(), "action", "restart"), "target", "db"), "fffffff");
    let alone = decided(&mut world, with(content(), "electorate", json!(["a1"])), "f");
    let yes = world.final_file(approved);
    add("the members have said yes", &yes, content(), "yes");
    add("the space is named", &yes, with(content(), "space", "default"), "yes");
    add("a rejection", &world.final_file(rejected), content(), "other");
    add("the author has chosen the electors", &world.final_file(alone), content(), "other");
    add("a rule is expected", &yes, with(content(), "rule", "coffee"), "other");
    add("an action is expected", &yes, with(content(), "action", "restart"), "other");
    for (name, value) in
        [("deploy", json!("Y")), ("dry", json!(0)), ("wei", json!(25_000_000_000_000_000_u64)), ("more", json!(null))]
    {
        add(&format!("another {name}"), &yes, json!({"content": with(deploy(), name, value)}), "other");
    }
    let (acting, action) = (world.final_file(acting), with(content(), "action", "restart"));
    add("action and target are named", &acting, with(action.clone(), "target", "db"), "yes");
    add("the target is not named", &acting, action, "other");
    add("the action is not named", &acting, content(), "other");
    let mut erased: Value = serde_json::from_str(&yes).unwrap();
    erased.as_object_mut().unwrap().remove("document");
    add("the document is erased", &erased.to_string(), content(), "other");

    let proposal = decided(&mut world, content(), "ffffaaa");
    world.act(agent(5), acts::Appeal { proposal, grounds: "Unheard".to_owned() }.into()).unwrap();
    let granted = acts::DecideAppeal { proposal, revote: true, reason: "Rushed".to_owned() };
    world.act(Principal::Administrator, granted.into()).unwrap();
    let first_round = query::certificate(&world.tables, Ordinal(world.ledger.core().closings)).unwrap().unwrap();
    add("the certificate of the first round, without its committee", &first_round, content(), "invalid");
    world.sides(proposal, "ffaaaaa");
    add("an appeal has overturned it", &world.final_file(proposal), content(), "other");

    let options = json!({"method": "approval", "options": ["x", "y"], "content": deploy()});
    let election = world.propose_with(options).unwrap();
    for voter in 1..=7 {
        world.say(voter, election, approvals(&["x"])).unwrap();
    }
    add("an election", &world.final_file(election), content(), "other");

    let coffee: Name = "coffee".parse().unwrap();
    world.act(Principal::Administrator, acts::JoinGroup { agent: id(2), group: coffee.clone() }.into()).unwrap();
    let rule =
        acts::SetApprovalRule { rule: coffee.clone(), groups: vec![coffee], need: 1, veto: false, overriders: None };
    world.act(Principal::Administrator, rule.into()).unwrap();
    let request = json!({
        "title": "Deploy X", "description": "", "type": "approval", "quorum": "1/1", "electorate": ["a2"], "voting_period_s": 60,
        "content": {"requester": "a1", "run_sha256": Digest::of("drawn"), "action": deploy()},
        "metadata": {"aegis": {"rule": {"name": "coffee", "version": 1}}},
    });
    let proposal = world.propose_signed(1, &request.to_string()).unwrap();
    world.sides(proposal, ".f");
    world.certify_waiting();
    world.order_by(agent(1), 1, Ordered::Step { proposal, step: Step::Execute }).unwrap();
    let approval = world.final_file(proposal);
    add("one colleague has approved it", &approval, content(), "other");
    add("under another rule", &approval, with(content(), "rule", "deploy"), "other");
    add("under the expected rule", &approval, with(content(), "rule", "coffee"), "yes");

    let club: Name = "club".parse().unwrap();
    world.act(Principal::Administrator, acts::CreateSpace { space: club.clone(), public: false }.into()).unwrap();
    let space = query::space(&world.tables, &club).unwrap().unwrap().id;
    let member: AgentId = format!("{space}.a8").parse().unwrap();
    world.register(vec![attest(&world.genesis, Registration { id: Some(member.clone()), ..unattested(8) }, 8)]);
    let lone = world.propose_with(with(content(), "space", space.as_str())).unwrap();
    world.cast_altered(8, lone, |claims| claims.sub = member.to_string()).unwrap();
    let lone = world.final_file(lone);
    add("a lone vote in another space", &lone, content(), "other");
    add("that space is expected", &lone, with(content(), "space", space.as_str()), "yes");
    add("another space is expected", &yes, with(content(), "space", space.as_str()), "other");

    let mut unsigned: Value = serde_json::from_str(&yes).unwrap();
    unsigned.as_object_mut().unwrap().remove("proof");
    let uncertified = with(content(), "accept_uncertified", true);
    add("the proof is removed", &unsigned.to_string(), uncertified.clone(), "invalid");
    let verdict = Verdict { closing: None, ..world.verdict(approved).unwrap() };
    let forged = with(unsigned, "verdict", verdict.to_canonical());
    add("it claims that there was no committee", &forged.to_string(), uncertified.clone(), "invalid");
    for (name, file) in mutations(&yes) {
        add(&name, &file, content(), "invalid");
    }

    let founding = found(&mut world);
    let afterwards = decided(&mut world, content(), "fffffff");
    let afterwards = world.final_file(afterwards);
    let mut plain = World::with_agents(3);
    let no = decided(&mut plain, content(), "fff");
    let without_committee = plain.final_file(no);
    let (by_arbiter, arbitrated) = ruled_by_arbiter();
    for (name, file, genesis, founding, demand, right) in [
        ("an arbiter has overruled the majority", &by_arbiter, &arbitrated, None, content(), "other"),
        ("the founding is not accepted", &afterwards, &genesis, None, content(), "invalid"),
        ("the founding is accepted", &afterwards, &genesis, Some(founding.clone()), content(), "yes"),
        ("it is older than the founding", &yes, &genesis, Some(founding), content(), "yes"),
        ("another cluster", &yes, &World::with_committee(7).genesis, None, content(), "invalid"),
        ("no committee", &without_committee, &plain.genesis, None, content(), "invalid"),
        ("no committee is accepted", &without_committee, &plain.genesis, None, uncertified, "yes"),
    ] {
        cases.push(VerdictCase {
            name: name.to_owned(),
            file: file.clone(),
            genesis: genesis.clone(),
            founding,
            demand,
            right,
        });
    }
    cases
}

fn ruled_by_arbiter() -> (String, Genesis) {
    let mut world = World::with_committee(4).and_agents(7);
    let policy = crate::standard(|policy| {
        (policy.threshold, policy.max_rounds, policy.arbiter) = (Ratio::per_mille(667), 2, Some(id(1)));
    });
    world.install(policy).unwrap();
    let proposal = decided(&mut world, content(), "fffaaaa");
    world.sides(proposal, "fffaaaa");
    world.certify_waiting();
    world.act(agent(1), acts::Rule { proposal, approve: true, reason: "It is urgent".to_owned() }.into()).unwrap();
    (world.final_file(proposal), world.genesis.clone())
}

/// Returns a cluster with one verdict from before its first committee and one from after, and the text of the founding.
pub fn founded_between_verdicts() -> (World, String) {
    let mut world = World::with_agents(3);
    decided(&mut world, content(), "aaa");
    let founding = found(&mut world);
    decided(&mut world, content(), "aaa");
    world.sign_verdicts();
    (world, founding)
}

/// Replaces the committee, and returns the text of the founding.
pub fn found(world: &mut World) -> String {
    let (core, seat) = (world.ledger.core(), |n| secret(VALIDATOR + 10 + n).public().into());
    let claims = FoundingClaims {
        aud: world.genesis.cluster_id(),
        incarnation: core.incarnation,
        epoch: world.ledger.committee().map_or(0, |it| it.epoch) + 1,
        since: query::founded_since(&world.tables, &world.genesis).unwrap().0,
        head: core.audit_head,
        seats: (0..4).map(|n| FoundedSeat { name: format!("w{n}"), public_key: seat(n) }).collect(),
        iat: (world.now / 1_000) as i64,
    };
    let statements = vec![jws::sign(Typ::FOUNDING, &secret(ADMINISTRATOR), &claims).unwrap()];
    world.admin(Command::FoundCommittee { statements: statements.clone() }).unwrap();
    json!({"version": FoundingFile::VERSION, "statements": statements}).to_string()
}

/// Changes the parts of a file, and then 1,000 single characters all over it.
fn mutations(file: &str) -> Vec<(String, String)> {
    let (whole, mut all) = (serde_json::from_str::<Value>(file).unwrap(), Vec::new());
    let mut change = |name: &str, pointer: &str, alter: &dyn Fn(&mut Value)| {
        let mut changed = whole.clone();
        alter(changed.pointer_mut(pointer).unwrap());
        all.push((format!("{name} in {pointer}"), changed.to_string()));
    };
    for list in ["/proof/signatures", "/proof/path", "/committee_changes"] {
        change("an item less", list, &|it| drop(it.as_array_mut().unwrap().pop()));
        change("an item twice", list, &|it| it.as_array_mut().unwrap().extend_from_within(..1));
    }
    change("one seat twice", "/proof/signatures", &|it| it[1] = it[0].clone());
    change("another order", "/proof/signatures", &|it| it.as_array_mut().unwrap().reverse());
    for object in ["", "/proof", "/proof/signatures/0"] {
        change("a further field", object, &|it| it["note"] = json!("x"));
    }
    for field in ["/document", "/proof", "/verdict", "/proof/size"] {
        change("null", field, &|it| *it = Value::Null);
    }
    change("a number", "/proof/size", &|it| *it = json!(it.as_str().unwrap().parse::<u64>().unwrap()));
    change("a leading zero", "/proof/epoch", &|it| *it = json!(format!("0{}", it.as_str().unwrap())));
    change("capitals", "/proof/path/0", &|it| *it = json!(it.as_str().unwrap().to_uppercase()));
    all.push(("a field twice".to_owned(), file.replacen('{', "{\"version\":\"1\",", 1)));
    all.extend([0, 1, file.len() / 2].map(|len| (format!("cut after {len} bytes"), file.chars().take(len).collect())));

    let characters = Vec::from_iter(file.chars());
    for step in 0..1_000 {
        let (mut changed, at) = (characters.clone(), step * characters.len() / 1_000);
        match (step % 4, changed[at]) {
            (0, _) => drop(changed.remove(at)),
            (1, _) => changed.insert(at, '1'),
            (_, '0') => changed[at] = '1',
            (2, letter) if letter.is_ascii_lowercase() => changed[at] = letter.to_ascii_uppercase(),
            _ => changed[at] = '0',
        }
        all.push((format!("mutation {step}, at character {at}"), String::from_iter(changed)));
    }
    all
}
