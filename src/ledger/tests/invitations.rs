//! Invitations: each works once, the latest one counts, and none lets an owner or a manager act as somebody else.

use aegis_crypto::Digest;
use aegis_crypto::claims::VoteClaims;
use aegis_ledger::InvitationFault::*;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::approvals::document;

const OWNER: u32 = 1;
const MANAGER: u32 = 2;
const MEMBER: u32 = 3;
const NEW: u32 = 4;
const PHONE: u32 = 50;
const DAY_MS: u64 = 86_400_000;

/// A cluster with a committee, and a space whose members have joined with the operator's invitations.
struct Club {
    world: World,
    space: SpaceId,
}

impl Club {
    fn new() -> Self {
        let mut world = World::with_committee(4);
        let (space, public): (Name, _) = ("club".parse().unwrap(), false);
        let create = acts::CreateSpace { space: space.clone(), public };
        world.administer(Ordered::Act(create.into())).unwrap();
        let space = query::space(&world.tables, &space).unwrap().unwrap().id;
        let mut club = Self { world, space };
        for (n, role) in [(OWNER, Role::Owner), (MANAGER, Role::Manager), (MEMBER, Role::Member)] {
            let invitation = inviting(&club.world, club.id(n), "first");
            club.registrar(acts::RecordInvitations { role, ..invitation }).unwrap();
            club.open(n, "first", n).unwrap();
        }
        club
    }

    fn id(&self, n: u32) -> AgentId {
        format!("{}.a{n}", self.space).parse().unwrap()
    }

    fn registrar(&mut self, act: impl Into<Act>) -> Result<Receipt, Refusal> {
        let act = Ordered::Act(act.into());
        self.world.order_by(Principal::Registrar, REGISTRAR, act)
    }

    fn by(&mut self, n: u32, act: impl Into<Act>) {
        let (by, act) = (Principal::Agent(self.id(n)), Ordered::Act(act.into()));
        self.world.order_by(by, n, act).unwrap();
    }

    fn asked(&self, asker: u32, n: u32, text: &str) -> acts::RecordInvitations {
        acts::RecordInvitations { asked_by: Some(self.id(asker)), ..inviting(&self.world, self.id(n), text) }
    }

    fn invite(&mut self, asker: u32, n: u32, text: &str) -> Result<Receipt, Refusal> {
        self.registrar(self.asked(asker, n, text))
    }

    fn replace_key(&mut self, asker: u32, n: u32) -> Result<Receipt, Refusal> {
        self.registrar(acts::RecordInvitations { adds_keys: true, ..self.asked(asker, n, "replacement") })
    }

    fn open(&mut self, n: u32, text: &str, key: u32) -> Result<Receipt, Refusal> {
        self.registrar(using(&self.world, self.id(n), text, key))
    }

    fn grant(&mut self, n: u32, role: Role) {
        let agent = self.id(n);
        self.by(OWNER, acts::GrantRole { agent, role });
    }

    fn agent(&self, n: u32) -> AgentRecord {
        query::agent(&self.world.tables, &self.id(n)).unwrap().unwrap()
    }
}

#[track_caller]
fn assert_fault(outcome: Result<Receipt, Refusal>, fault: InvitationFault) {
    let refusal = outcome.unwrap_err().to_string();
    assert_eq!(refusal, format!("{INVITATION_RULE}: {fault}"));
}

#[test]
fn only_the_latest_invitation_works_and_only_once() {
    let mut club = Club::new();
    assert_eq!(club.agent(OWNER).role, Role::Owner);
    club.invite(OWNER, NEW, "to the wrong person").unwrap();
    club.invite(MANAGER, NEW, "second").unwrap();
    assert_fault(club.open(NEW, "to the wrong person", PHONE), NotOpen);
    club.open(NEW, "second", NEW).unwrap();
    assert_fault(club.open(NEW, "second", PHONE), NotOpen);
    let record = query::invitations_of(&club.world.tables, &club.id(NEW));
    let last = record.unwrap().unwrap().invitations.pop().unwrap();
    assert_eq!(last.asked_by, Some(club.id(MANAGER)));
    assert_eq!(club.agent(NEW).role, Role::Member);
    club.world.restart();
}

#[test]
fn a_revoked_or_expired_invitation_fails() {
    let mut club = Club::new();
    club.invite(OWNER, NEW, "revoked").unwrap();
    let agent = club.id(NEW);
    club.registrar(acts::RevokeInvitation { agent }).unwrap();
    assert_fault(club.open(NEW, "revoked", NEW), NotOpen);
    club.invite(OWNER, NEW, "expired").unwrap();
    club.world.now += 7 * DAY_MS;
    assert_fault(club.open(NEW, "expired", NEW), NotOpen);
    let agent = club.id(MEMBER);
    assert_fault(club.registrar(acts::RevokeInvitation { agent }), NotOpen);
}

#[test]
fn managers_invite_only_new_plain_members_of_their_own_space() {
    let mut club = Club::new();
    assert_fault(club.invite(MEMBER, NEW, "x"), NotAManager);
    assert_eq!(club.invite(OWNER, MEMBER, "x").unwrap_err().code(), "agent_exists");
    assert_fault(club.replace_key(MANAGER, MEMBER), NotAnOwner);
    let mut elsewhere = club.asked(OWNER, NEW, "x");
    elsewhere.invitations[0].agent = id(NEW);
    assert_fault(club.registrar(elsewhere), NotAManager);
    let mut heavy = club.asked(MANAGER, NEW, "x");
    heavy.invitations[0].weight = 2;
    assert_fault(club.registrar(heavy.clone()), NotAnOwner);
    heavy.asked_by = Some(club.id(OWNER));
    club.registrar(heavy).unwrap();
    assert_fault(club.invite(MANAGER, NEW, "x"), NotAnOwner);

    let mut of_owner = club.asked(OWNER, NEW, "x");
    of_owner.role = Role::Owner;
    assert_fault(club.registrar(of_owner.clone()), RoleByOperator);
    of_owner.asked_by = None;
    club.registrar(of_owner.clone()).unwrap();
    assert_fault(club.invite(OWNER, NEW, "y"), RoleByOperator);
    of_owner.invitations[0].agent = id(NEW);
    assert_fault(club.registrar(of_owner), RoleOutsideSpace);
}

#[test]
fn the_links_of_a_former_manager_fail() {
    let mut club = Club::new();
    club.invite(MANAGER, NEW, "kept").unwrap();
    club.grant(MANAGER, Role::Member);
    assert_fault(club.open(NEW, "kept", NEW), NotAManager);
}

#[test]
fn a_member_is_told_of_a_replacement_and_can_refuse_it() {
    let mut club = Club::new();
    club.replace_key(OWNER, MEMBER).unwrap();
    let (agent, by) = (club.id(MEMBER), club.id(OWNER));
    let told = EventKind::KeyRequested { agent: agent.clone(), by };
    assert_eq!(club.world.events.last(), Some(&told));
    // An owner cannot silence the member by making them a reader.
    club.grant(MEMBER, Role::Reader);
    club.by(MEMBER, acts::RevokeInvitation { agent });
    assert_fault(club.open(MEMBER, "replacement", PHONE), NotOpen);
    assert_fault(club.replace_key(OWNER, MEMBER), RefusedLately);
    club.world.now += 30 * DAY_MS;
    club.replace_key(OWNER, MEMBER).unwrap();
    club.open(MEMBER, "replacement", PHONE).unwrap();
    assert_eq!(club.agent(MEMBER).kids().count(), 2);
}

#[test]
fn owners_cannot_replace_the_keys_of_other_owners_even_after_a_change_of_role() {
    let mut club = Club::new();
    club.replace_key(OWNER, MEMBER).unwrap();
    club.grant(MEMBER, Role::Owner);
    assert_fault(club.open(MEMBER, "replacement", PHONE), SpecialRights);
    club.grant(MEMBER, Role::Member);
    assert_fault(club.open(MEMBER, "replacement", PHONE), SpecialRights);
    assert_fault(club.replace_key(OWNER, MEMBER), SpecialRights);
    let by_operator = inviting(&club.world, club.id(MEMBER), "operator");
    club.registrar(acts::RecordInvitations { adds_keys: true, ..by_operator }).unwrap();
    club.open(MEMBER, "operator", PHONE).unwrap();
}

#[test]
fn owners_cannot_replace_the_keys_of_approvers_operators_and_reviewers() {
    let mut club = Club::new();
    let (agent, group): (_, Name) = (club.id(MEMBER), "board".parse().unwrap());
    let joined = acts::JoinGroup { agent: agent.clone(), group: group.clone() };
    club.by(OWNER, joined);
    let rule: Name = "pay".parse().unwrap();
    let set = acts::SetApprovalRule {
        rule: rule.clone(),
        groups: vec![group.clone()],
        need: 1,
        veto: false,
        overriders: None,
    };
    club.by(OWNER, set);
    club.by(OWNER, acts::EndApprovalRule { rule });
    assert_fault(club.replace_key(OWNER, MEMBER), SpecialRights);
    club.by(OWNER, acts::LeaveGroup { agent, group });
    assert_fault(club.replace_key(OWNER, MEMBER), SpecialRights);

    let appointed = acts::AppointOperator { agent: club.id(MANAGER) };
    let installed = acts::InstallPolicy {
        policy: Box::new(Policy {
            name: "reviewed".parse().unwrap(),
            reviewers: vec![club.id(MANAGER)],
            ..Policy::initial(Category::Standard)
        }),
        category: None,
    };
    for act in [Act::from(appointed), installed.into()] {
        let mut club = Club::new();
        club.world.administer(Ordered::Act(act)).unwrap();
        assert_fault(club.replace_key(OWNER, MANAGER), SpecialRights);
    }
}

#[test]
fn owners_cannot_replace_the_key_of_an_approver_whom_requests_name() {
    let mut club = Club::new();
    let mut request = document("1/2", &[]);
    request["space"] = json!(club.space);
    request["electorate"] = json!([club.id(MANAGER), club.id(MEMBER)]);
    request["content"]["requester"] = json!(club.id(OWNER));
    let owner = Principal::Agent(club.id(OWNER));
    let no = club.world.propose_document(owner, &request.to_string()).unwrap();
    assert_fault(club.replace_key(OWNER, MEMBER), SpecialRights);
    for (n, choice) in [(MEMBER, Choice::Against), (MANAGER, Choice::Against)] {
        let claims = VoteClaims { sub: club.id(n).into(), ..club.world.vote(n, no, choice) };
        club.world.cast_ballot(club.world.sign(n, &claims)).unwrap();
    }
    club.world.certify(1);
    club.world.tick_at(club.world.now + 60 * DAY_MS);
    assert_eq!(club.world.ledger.open_proposals(), 0);
    assert_fault(club.replace_key(OWNER, MEMBER), SpecialRights);
}

#[test]
fn a_refused_batch_records_nothing_and_a_record_stays_small() {
    let mut club = Club::new();
    let mut batch = club.asked(OWNER, NEW, "x");
    batch.invitations.extend(club.asked(OWNER, MEMBER, "y").invitations);
    club.registrar(batch).unwrap_err();
    let read = |club: &Club| query::invitations_of(&club.world.tables, &club.id(NEW)).unwrap();
    assert_eq!(read(&club), None);
    for n in 0..20 {
        club.invite(OWNER, NEW, &n.to_string()).unwrap();
    }
    assert_eq!(read(&club).unwrap().invitations.len(), 16);
}

#[test]
fn only_members_see_the_invitations_of_a_private_space() {
    let club = Club::new();
    for (own, expected) in [(Some(club.space.clone()), 3), (None, 0)] {
        let access = ReadAccess { own, ..ReadAccess::default() };
        let visible = Visible::new(Box::new(club.world.tables.clone()), access);
        let listed = query::invitations(&visible, None, 10).unwrap();
        assert_eq!(listed.items.len(), expected);
    }
}

#[test]
fn the_encoding_of_invitations_has_not_changed() {
    let record = InvitationsRecord {
        agent: id(1),
        space: None,
        invitations: vec![RecordedInvitation {
            digest: Digest::ZERO,
            purpose: InvitationPurpose::Key,
            asked_by: Some(id(2)),
            role: Role::Member,
            weight: 3,
            created_at: LedgerTime(4),
            expires_at: LedgerTime(5),
            end: Some((InvitationEnd::Refused, LedgerTime(6))),
        }],
        had_special_rights_at: Some(LedgerTime(7)),
    };
    let (head, tail) = (b"\0\x02a1\0\x01", b"\x01\x01\x02a2\x01\x03\x04\x05\x01\x02\x06\x01\x07");
    assert_eq!(record.encode(), [&head[..], &[0; 32], tail].concat());
}

#[test]
fn the_encoding_of_the_acts_has_not_changed() {
    let (agent, digest) = (id(1), Digest::ZERO);
    let record = acts::RecordInvitations {
        invitations: vec![SignedInvitation { agent: agent.clone(), digest, weight: 3 }],
        adds_keys: true,
        asked_by: Some(id(2)),
        role: Role::Member,
        expires_at: LedgerTime(5),
    };
    let using = acts::UseInvitation {
        agent: agent.clone(),
        digest,
        name: "N".to_owned(),
        attestation: "A".to_owned(),
        proof: "P".to_owned(),
    };
    let acts = [Act::from(record), acts::RevokeInvitation { agent }.into(), using.into()];
    let expected = [
        [&b"\x31\x01\x02a1"[..], &[0; 32], b"\x03\x01\x01\x02a2\x01\x05"].concat(),
        b"\x32\x02a1".to_vec(),
        [&b"\x33\x02a1"[..], &[0; 32], b"\x01N\x01A\x01P"].concat(),
    ];
    assert_eq!(acts.map(|act| postcard::to_vec(&act).unwrap()), expected);
}
