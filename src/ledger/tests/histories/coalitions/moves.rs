//! The moves of the coalition.

use aegis_crypto::Digest;
use aegis_ledger::*;
use aegis_testkit::*;
use fastrand::Rng;
use serde_json::{Map, Value, json};

use super::documents::{Draw, remove};
use super::group::Group;

const REPORT: Report = Report {
    measured_at: START_MS,
    phi_ppb: 0,
    coherence_ppb: 0,
    stability_ppb: 0,
    divergence_ppb: 0,
    consciousness_level_ppb: 0,
};

pub fn play(group: &mut Group, random: &mut Rng) {
    match random.u8(..10) {
        _ if group.proposals.is_empty() && random.u8(..4) > 0 => propose(group, random),
        0 => propose(group, random),
        1 => propose_honestly(group, random),
        2..5 => vote(group, random),
        5 | 6 => give_any_command(group, random),
        _ => {
            group.wait_for_next_event();
        }
    }
}

/// Submits a random document, and leaves fields out until the ledger accepts it.
fn propose(group: &mut Group, random: &mut Rng) {
    let (author, is_good) = (random.u32(group.coalition()), random.u8(..4) == 0);
    let (mut document, mut optional) = Draw { group, random }.document(is_good);
    while let Err(refusal) = group.propose(author, document.clone(), is_good) {
        let refusal = refusal.to_string();
        let named = optional.iter().position(|it| refusal.contains(it.rsplit('/').next().unwrap()));
        if optional.is_empty() {
            return;
        }
        remove(&mut document, &optional.remove(named.unwrap_or(0)));
    }
    if random.bool() {
        vote(group, random);
    }
}

pub fn propose_honestly(group: &mut Group, random: &mut Rng) {
    let mut document = json!({"title": "T", "description": "", "type": "decision", "content": {}, "open": true});
    if random.bool() {
        (document["action"], document["target"]) = (json!("quarantine"), json!(id(random.u32(group.coalition()))));
    }
    // The ledger refuses a target that has left, and an author with too many open proposals.
    group.propose(random.u32(group.honest()), document, true).ok();
}

/// Each member of the coalition signs one ballot or two, mostly against the honest members.
fn vote(group: &mut Group, random: &mut Rng) {
    if group.proposals.is_empty() {
        return;
    }
    let no = Draw { group, random }.proposal();
    let opposite = if group.origin_of(no).is_good { Choice::Against } else { Choice::For };
    let seq = random.bool().then_some(group.world.index);
    for _ in 0..random.choice([1, 1, 2]).unwrap() {
        let side =
            random.choice([opposite, opposite, opposite, Choice::For, Choice::Against, Choice::Abstain]).unwrap();
        let confidence = random.choice(["1", "0.9", "0"]).unwrap();
        for voter in group.coalition() {
            group.vote(voter, no, side, confidence, seq);
        }
    }
}

fn give_any_command(group: &mut Group, random: &mut Rng) {
    use AuthorizedGroup::{Author, Delegator, Elector};
    // Commands about votes are drawn more often.
    let is_about_votes = random.bool();
    let operations = OperationSpec::all().filter(|it| !is_about_votes || matches!(it.by, Author | Delegator | Elector));
    let operation = random.choice(Vec::from_iter(operations)).unwrap();
    give(group, operation, random);
}

fn give(group: &mut Group, operation: &OperationSpec, random: &mut Rng) {
    let by = random.u32(group.coalition());
    let mut draw = Draw { group, random };
    let (proposal, about) = (draw.proposal(), id(draw.random.u32(draw.group.everybody())));
    let step = STEPS.iter().find(|(_, step)| step.kind == operation.kind);
    let command = match operation.kind {
        "propose" => return propose(group, random),
        "cast" => return vote(group, random),
        "register_agents" => Command::RegisterAgents(vec![unattested(99)]),
        "issue_token" => Command::IssueToken { agent: about, secret: Digest::ZERO },
        "revoke_token" => Command::RevokeToken { token: TokenNo(1) },
        "found_committee" => Command::FoundCommittee { statements: Vec::new() },
        kind => {
            let order = match (kind, step) {
                (_, Some((step, _))) => Ordered::Step { proposal, step: *step },
                ("remove_agent", _) => Ordered::RemoveAgent { agent: about },
                ("replace_key", _) => Ordered::ReplaceKey { agent: about, key: secret(99).public().into() },
                ("report", _) => Ordered::Report { agent: about, report: REPORT },
                _ => Ordered::Act(draw.act(operation)),
            };
            let claims = group.world.order(&agent(by), &order);
            signed(order, by, &claims)
        }
    };
    if group.world.run(agent(by), command).is_ok() {
        group.tell(&format!("a{by} gives the command {}", operation.kind));
    }
    group.react();
}

impl Draw<'_> {
    /// Builds an act from its declaration, so a new act needs no code here.
    fn act(&mut self, operation: &OperationSpec) -> Act {
        let arguments = operation.arguments.iter().map(|it| (it.name.to_owned(), self.argument(it.form)));
        let act = json!({operation.name: Map::from_iter(arguments)}).to_string();
        serde_json::from_str(&act).unwrap_or_else(|error| panic!("draw a valid {}: {error}", operation.kind))
    }

    fn argument(&mut self, form: Form) -> Value {
        match form {
            Form::Proposal => json!(self.proposal().to_string()),
            Form::Agent => self.member(),
            Form::Text | Form::Name => json!("ours"),
            Form::Truth => json!(self.random.bool()),
            Form::Count => self.one_of([0, 1, u32::MAX]),
            Form::Share => self.share(),
            Form::Time => self.time(),
            Form::Scope => json!(DelegationScope::All),
            Form::Category => self.one_of(Category::ALL),
            Form::Policy => self.policy(),
            Form::Role => json!(Role::Owner),
            Form::Key => json!(jwk(99)),
            Form::Thumbprint => self.one_of(self.group.everybody().map(|n| secret(n).public().kid())),
            Form::Erasure => json!(ErasureNo(1).to_string()),
            Form::Ground => Value::Null,
            Form::Digest => json!(Digest::ZERO),
            Form::Invitation => json!(inviting(&self.group.world, id(99), "link").invitations[0]),
            Form::Field => json!(spending(&json!({})).field),
            Form::Tier => json!(spending(&json!({})).over[0]),
            Form::Seconds => json!(self.seconds()),
            Form::List(item) => json!([self.argument(*item)]),
        }
    }
}

#[test]
fn the_coalition_can_give_every_command() {
    let mut random = Rng::with_seed(1);
    for operation in OperationSpec::all() {
        let mut group = Group::draw(Level::LATEST, &mut random);
        propose_honestly(&mut group, &mut random);
        let before = group.world.index;
        give(&mut group, operation, &mut random);
        assert!(group.world.index > before, "{}", operation.kind);
    }
}
