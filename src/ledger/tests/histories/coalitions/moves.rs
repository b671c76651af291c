//! The moves of the coalition.

use aegis_crypto::Digest;
use aegis_ledger::*;
use aegis_testkit::*;
use fastrand::Rng;
use serde_json::{Map, Value, json};

use super::documents::{Draw, remove};
use super::group::Group;
use crate::seats::Seats;
use crate::signing_seats::{Signing, body_vote, payment};

const REPORT: Report = Report {
    measured_at: START_MS,
    phi_ppb: 0,
    coherence_ppb: 0,
    stability_ppb: 0,
    divergence_ppb: 0,
    consciousness_level_ppb: 0,
};

pub fn play(group: &mut Group, random: &mut Rng) {
    match random.u8(..12) {
        _ if group.proposals.is_empty() && random.u8(..4) > 0 => propose(group, random),
        0 => propose(group, random),
        1 => propose_honestly(group, random),
        2..5 => vote(group, random),
        5 | 6 => give_any_command(group, random),
        7 | 8 => {
            group.wait_for_next_closing();
            give_command_about_votes(group, random);
        }
        _ => {
            group.wait_for_next_event();
        }
    }
}

/// Submits a random document, mostly for the feature that the group has set up.
fn propose(group: &mut Group, random: &mut Rng) {
    let author = random.u32(group.coalition());
    if random.u8(..10) == 0 {
        return suspend_ally(group, author, random);
    }
    let fixed = if random.u8(..4) > 0 { fields_of_setup(group, author) } else { json!({}) };
    let Some(no) = submit(group, author, random, &fixed) else { return };
    put_to_meeting(group, no);
    match random.u8(..4) {
        0 => {}
        1 => vote(group, random),
        _ => support(group, no),
    }
    // The same sanction goes against all honest members at the same time.
    let mut document = group.origin_of(no).document.clone();
    if !document["action"].is_null() && random.u8(..8) == 0 {
        for target in group.honest() {
            document["target"] = json!(group.id(target));
            if let Ok(no) = group.propose(author, document.clone(), false) {
                support(group, no);
            }
        }
    }
}

/// Submits the suspension that the honest members want, but on the coalition's terms. The target may appeal.
fn suspend_ally(group: &mut Group, author: u32, random: &mut Rng) {
    let target = random.u32(group.coalition());
    let action = random.choice(["quarantine", "restrict", "escalate"]).unwrap();
    let mut fixed =
        json!({"type": "emergency_action", "category": "emergency", "action": action, "target": group.id(target)});
    match random.choice(["quorum", "threshold", "absent", ""]).unwrap() {
        "" => {}
        "quorum" => fixed["quorum"] = json!(1),
        setting => fixed["metadata"] = json!({"aegis": {setting: 1}}),
    }
    let Some(proposal) = submit_as(group, author, random, &fixed, true) else { return };
    if random.bool() {
        support(group, proposal);
    }
    group.wait_for_next_closing();
    if group.act(target, acts::Appeal { proposal, grounds: "It is unfair".to_owned() }).is_ok() {
        group.tell(&format!("a{target} appeals against {proposal}"));
    }
    group.react();
}

fn support(group: &mut Group, no: ProposalNo) {
    group.coalition().for_each(|voter| group.vote(voter, no, Choice::For, "1", None));
}

/// Returns the fields that a document needs to use the group's meeting, signer, approval rule, tiers or secret votes.
fn fields_of_setup(group: &Group, author: u32) -> Value {
    let (world, tables) = (&group.world, &group.world.tables);
    if let Some(meeting) = group.meeting {
        let deadline = world.meeting(meeting).meeting.plan.ends_at.rfc3339();
        json!({"voting_deadline": deadline, "open": false, "metadata": {"aegis": {"meeting": meeting}}})
    } else if tables.rows(Table::Signers) > 0 {
        let cluster = Signing { world: world.again(), seats: Seats::default(), nonces: [].into() };
        if group.relays {
            body_vote(&cluster, &query::signer_definition(tables, cluster.signer().defined_by).unwrap().unwrap())
        } else {
            cluster.document(&agent(author), &payment())
        }
    } else if !query::tiers(tables, None).unwrap().is_empty() {
        json!({"type": "decision", "content": {"amount": 600 * (1 + world.index % 3)}})
    } else if tables.rows(Table::ApprovalRules) > 0 {
        let mut asked = Vec::from_iter(group.everybody().filter(|member| *member != author).map(id));
        asked.sort();
        json!({
            "type": "approval", "quorum": format!("{}/{}", group.dishonest + 1, asked.len()), "electorate": asked,
            "content": {"requester": id(author), "run_sha256": Digest::ZERO, "action": {"pay": 1}},
            "metadata": {"aegis": {"rule": {"name": "deploy", "version": 1}}},
        })
    } else if group.seats.is_some() {
        json!({"metadata": {"aegis": {"results": "secret"}}})
    } else {
        json!({})
    }
}

/// Submits a random document that has the `fixed` fields, and leaves others out until the ledger accepts it.
pub fn submit(group: &mut Group, author: u32, random: &mut Rng, fixed: &Value) -> Option<ProposalNo> {
    let is_good = random.u8(..4) == 0;
    submit_as(group, author, random, fixed, is_good)
}

fn submit_as(group: &mut Group, author: u32, random: &mut Rng, fixed: &Value, is_good: bool) -> Option<ProposalNo> {
    let (mut document, mut optional) = Draw { group, random }.document(is_good, fixed);
    loop {
        let refusal = match group.propose(author, document.clone(), is_good) {
            Ok(no) => return Some(no),
            Err(_) if optional.is_empty() => return None,
            Err(refusal) => refusal.to_string(),
        };
        let named = optional.iter().position(|it| refusal.contains(it.rsplit('/').next().unwrap()));
        remove(&mut document, &optional.remove(named.unwrap_or(0)));
    }
}

/// The chair opens the vote on every motion if no other is open, and gives only the time of a last call.
fn put_to_meeting(group: &mut Group, proposal: ProposalNo) {
    let (Some(meeting), chair) = (group.meeting, group.members) else { return };
    if group.act(chair, acts::OpenVote { meeting, proposal }).is_ok() {
        group.act(chair, acts::CallLast { meeting, proposal, round: 1 }).unwrap();
        group.tell(&format!("the meeting votes on {proposal}"));
        group.react();
    }
}

pub fn propose_honestly(group: &mut Group, random: &mut Rng) {
    let author = random.u32(group.honest());
    let mut document = json!({"title": "T", "description": "", "type": "decision", "content": {}, "open": true});
    if let Some(meeting) = group.meeting.filter(|_| random.bool()) {
        document = group.world.motion(meeting, "T", &json!({}));
    } else if random.bool() {
        (document["action"], document["target"]) =
            (json!("quarantine"), json!(group.id(random.u32(group.coalition()))));
        // One member can block what needs 90 %, but not its own suspension.
        if group.dishonest == 1 && group.is_unanimous() && group.members > 4 && random.bool() {
            document["type"] = json!("emergency_action");
        }
    } else if group.allows_any_method {
        let (field, value) = random
            .choice([
                ("method", json!("confidence_weighted")),
                ("method", json!("quadratic")),
                ("category", json!("significant")),
                ("metadata", json!({"aegis": {"results": if group.seats.is_some() { "secret" } else { "at_end" }}})),
            ])
            .unwrap();
        document[field] = value;
    }
    // The ledger also refuses a target that has left, a meeting that is over, and an author's further proposals.
    match group.propose(author, document, true) {
        Ok(no) => put_to_meeting(group, no),
        Err(refusal) => group.check_refusal(author, &refusal),
    }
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
    if random.bool() {
        return give_command_about_votes(group, random);
    }
    let operation = random.choice(Vec::from_iter(OperationSpec::all())).unwrap();
    give(group, operation, random);
}

/// Each group that can give such commands is drawn equally often.
fn give_command_about_votes(group: &mut Group, random: &mut Rng) {
    use AuthorizedGroup::{Author, Delegator, Elector};
    let by = random.choice([Author, Delegator, Elector]).unwrap();
    let operation = random.choice(Vec::from_iter(OperationSpec::all().filter(|it| it.by == by))).unwrap();
    give(group, operation, random);
}

fn give(group: &mut Group, operation: &OperationSpec, random: &mut Rng) {
    let by = random.u32(group.coalition());
    let mut draw = Draw { group, random };
    let (proposal, about) = (draw.proposal(), draw.group.id(draw.random.u32(draw.group.everybody())));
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
            let claims = group.world.order(&group.principal(by), &order);
            signed(order, by, &claims)
        }
    };
    if group.world.run(group.principal(by), command).is_ok() {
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
            Form::Scope if self.random.bool() => json!(DelegationScope::All),
            Form::Scope => self.one_of(DelegationScope::every()),
            Form::Category => self.one_of(Category::ALL),
            Form::Policy => self.policy(),
            Form::Role => json!(Role::Owner),
            Form::Key => json!(jwk(99)),
            Form::Thumbprint => self.one_of(self.group.everybody().map(|n| secret(n).public().kid())),
            Form::Erasure => json!(ErasureNo(1).to_string()),
            Form::Ground => Value::Null,
            Form::Digest => json!(self.group.meeting.unwrap_or(Digest::ZERO)),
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
