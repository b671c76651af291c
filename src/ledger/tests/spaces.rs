//! Spaces: decisions in a separate group, the roles in it, and what others can see.

use std::ops::ControlFlow;

use aegis_crypto::Digest;
use aegis_crypto::claims::{OverrideClaims, VoteClaims};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::approval_rules::rule;
use crate::overrides::{overriding, signed};

/// A word that occurs only in the data of the space `board`.
const SECRET: &str = "xylophone";

struct Board {
    world: World,
    space: SpaceRecord,
}

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

fn code<T: std::fmt::Debug>(outcome: Result<T, Refusal>) -> &'static str {
    outcome.unwrap_err().code()
}

impl Board {
    /// Creates a cluster with agents 1 and 2 in `default`, and a private space with agents 11, 12 and 13.
    fn new() -> Self {
        Self::at(Level::LATEST)
    }

    fn at(level: Level) -> Self {
        let mut world = World::at(level).and_agents(2);
        let create = acts::CreateSpace { space: name("board"), public: false };
        world.admin(Command::Act(create.into())).unwrap();
        let space = query::space(&world.tables, &name("board")).unwrap().unwrap();
        let mut board = Self { world, space };
        for n in [11, 12, 13] {
            board.join(Principal::Administrator, n).unwrap();
        }
        board
    }

    fn id(&self, n: u32) -> AgentId {
        format!("{}.a{n}", self.space.id).parse().unwrap()
    }

    fn agent(&self, n: u32) -> Principal {
        Principal::Agent(self.id(n))
    }

    fn registration(&self, n: u32) -> Registration {
        Registration { id: Some(self.id(n)), name: format!("{SECRET} {n}"), ..unattested(n) }
    }

    fn join(&mut self, by: Principal, n: u32) -> Result<AgentReceipt, Refusal> {
        let registration = self.registration(n);
        let receipt = self.world.run(by, Command::RegisterAgents(vec![registration]))?;
        match receipt {
            Receipt::Agents(mut receipts) => receipts.remove(0),
            other => panic!("{other:?}"),
        }
    }

    fn act(&mut self, by: Principal, act: impl Into<Act>) -> Result<Receipt, Refusal> {
        self.world.run(by, Command::Act(act.into()))
    }

    fn role(&mut self, n: u32, role: Role) {
        let agent = self.id(n);
        let by = Principal::Administrator;
        self.act(by, acts::GrantRole { agent, role }).unwrap();
    }

    fn document(&self) -> serde_json::Value {
        json!({
            "title": SECRET, "description": SECRET, "type": "decision", "content": {}, "open": true,
            "space": self.space.id,
        })
    }

    fn propose(&mut self, n: u32) -> Result<ProposalNo, Refusal> {
        let document = self.document().to_string();
        self.world.propose_document(self.agent(n), &document)
    }

    fn vote(&mut self, n: u32, voter: AgentId, no: ProposalNo) -> Result<CastReceipt, Refusal> {
        let claims = VoteClaims { sub: voter.into(), ..self.world.vote(n, no, Choice::For) };
        let ballot = self.world.sign(n, &claims);
        self.world.cast_ballot(ballot)
    }
}

#[test]
fn owners_review_the_appeals_of_others_unless_the_policy_names_a_reviewer() {
    for (level, named, has_owners_review) in [
        (Level::Six, None, true),
        // A reviewer in `default` cannot see the proposal.
        (Level::Six, Some(1), true),
        (Level::Six, Some(13), false),
        (Level::Five, None, false),
    ] {
        let mut board = Board::at(level);
        board.role(11, Role::Owner);
        board.role(12, Role::Owner);
        board.role(13, Role::Manager);
        let reviewer = named.map(|n| match n {
            1 => agent(1).to_string().parse().unwrap(),
            n => board.id(n),
        });
        let policy =
            Box::new(Policy { reviewers: reviewer.into_iter().collect(), ..Policy::initial(Category::Standard) });
        let install = acts::InstallPolicy { policy, category: None };
        board.act(Principal::Administrator, install).unwrap();
        let proposal = board.propose(13).unwrap();
        for n in [11, 12, 13] {
            board.vote(n, board.id(n), proposal).unwrap();
        }
        let grounds = "It was too quick.".to_owned();
        let appeal = acts::Appeal { proposal, grounds };
        board.act(board.agent(11), appeal).unwrap();
        let review = acts::ReviewAppeal { proposal, findings: "It was.".to_owned() };
        let reviews = [11, 12, 13].map(|n| board.act(board.agent(n), review.clone()).is_ok());
        let expected = [false, has_owners_review, named == Some(13)];
        assert_eq!(reviews, expected, "{level:?}, {named:?}");
    }
}

#[test]
fn only_members_of_a_space_vote_on_its_proposals() {
    let mut board = Board::new();
    let no = board.propose(11).unwrap();
    let electorate = query::electorate(&board.world.tables, no).unwrap().unwrap();
    let electors: Vec<_> = electorate.electors.into_iter().map(|elector| elector.id).collect();
    assert_eq!(electors, [11, 12, 13].map(|n| board.id(n)));
    for n in [11, 12, 13] {
        board.vote(n, board.id(n), no).unwrap();
    }
    assert_eq!(board.world.status(no), Status::Approved);
    // The agents of `board` cannot vote on proposals of `default`.
    let other = board.world.propose();
    let electorate = query::electorate(&board.world.tables, other).unwrap().unwrap();
    assert_eq!(electorate.electors.len(), 2);
    board.world.restart();
}

#[test]
fn agents_of_other_spaces_get_unknown_proposal_and_unknown_agent() {
    let mut board = Board::new();
    let (no, other) = (board.propose(11).unwrap(), board.world.propose());
    let unknown = ProposalNo(99);
    // The answer is the same whether the proposal exists or not.
    for no in [no, unknown] {
        let claims = VoteClaims { proposal: no.to_string(), ..board.world.vote(1, other, Choice::For) };
        let ballot = board.world.sign(1, &claims);
        assert_eq!(code(board.world.cast_ballot(ballot)), "unknown_proposal");
        let step = Command::Step { proposal: no, step: Step::Cancel };
        assert_eq!(code(board.world.run(agent(1), step)), "unknown_proposal");
        let appeal = acts::Appeal { proposal: no, grounds: "why".to_owned() };
        assert_eq!(code(board.act(agent(1), appeal)), "unknown_proposal");
    }
    let stranger = "a99".parse().unwrap();
    for to in [board.id(12), stranger] {
        let scope = DelegationScope::All;
        let delegate = acts::Delegate { scope, to: to.clone() };
        assert_eq!(code(board.act(agent(1), delegate)), "unknown_agent");
        let named = board.world.propose_with(json!({"electorate": [to]}));
        assert_eq!(code(named), "unknown_agent");
    }
    assert_eq!(code(board.vote(11, board.id(11), other)), "unknown_proposal");
    // A document must contain its space, which must be the author's.
    let document = board.document().to_string();
    assert_eq!(code(board.world.propose_document(agent(1), &document)), "invalid_field");
    let mut document = board.document();
    document.as_object_mut().unwrap().remove("space");
    let unnamed = board.world.propose_document(board.agent(11), &document.to_string());
    assert_eq!(code(unnamed), "invalid_field");
}

#[test]
fn a_space_cannot_change_shared_settings() {
    let mut board = Board::new();
    let mut document = board.document();
    document["type"] = json!("module_management");
    document["content"] = json!({"module": "search", "enabled": false});
    let refused = board.world.propose_document(board.agent(11), &document.to_string());
    assert_eq!(code(refused), "policy_violation");
}

#[test]
fn roles_determine_the_permissions_in_a_space() {
    let mut board = Board::new();
    board.role(12, Role::Manager);
    board.role(13, Role::Reader);
    // Readers can do nothing but read, and are not electors.
    assert_eq!(code(board.propose(13)), "forbidden");
    let no = board.propose(11).unwrap();
    assert_eq!(code(board.vote(13, board.id(13), no)), "forbidden");
    // Members can act only on their own proposals. Managers can act on all proposals in their space.
    let cancel = |no| Command::Step { proposal: no, step: Step::Cancel };
    let own = board.propose(12).unwrap();
    assert_eq!(code(board.world.run(board.agent(11), cancel(own))), "forbidden");
    board.world.run(board.agent(12), cancel(no)).unwrap();
    // Managers can register members only in their own space, and only with the weight 1.
    assert_eq!(code(board.join(board.agent(11), 14)), "forbidden");
    board.join(board.agent(12), 14).unwrap();
    let elsewhere = unattested(15);
    let refused = board.world.run(board.agent(12), Command::RegisterAgents(vec![elsewhere]));
    assert_eq!(code(refused), "forbidden");
    let heavy = Registration { weight: 2, ..board.registration(16) };
    let refused = board.world.run(board.agent(12), Command::RegisterAgents(vec![heavy]));
    assert_eq!(code(refused), "forbidden");
    // Owners can assign roles, remove members and issue tokens.
    let (agent, role) = (board.id(14), Role::Owner);
    let grant = acts::GrantRole { agent: agent.clone(), role };
    assert_eq!(code(board.act(board.agent(12), grant.clone())), "forbidden");
    board.act(Principal::Administrator, grant).unwrap();
    let secret = Digest::ZERO;
    let issue = |agent| Command::IssueToken { agent, secret };
    board.world.run(board.agent(14), issue(board.id(11))).unwrap();
    assert_eq!(code(board.world.run(board.agent(14), issue(id(1)))), "forbidden");
    let remove = |agent| Command::RemoveAgent { agent };
    board.world.run(board.agent(14), remove(board.id(11))).unwrap();
    assert_eq!(code(board.world.run(board.agent(14), remove(id(1)))), "unknown_agent");
    board.world.restart();
}

#[test]
fn the_limits_of_a_space_are_enforced() {
    let mut board = Board::at(Level::Two);
    let limit = |members, open_proposals, ballots_a_day| acts::LimitSpace {
        space: name("board"),
        members,
        open_proposals,
        ballots_a_day,
        megabytes: Some(1),
    };
    let by = Principal::Administrator;
    board.act(by.clone(), limit(Some(3), Some(1), Some(1))).unwrap();
    assert_eq!(code(board.join(by.clone(), 14)), "policy_violation");
    let no = board.propose(11).unwrap();
    assert_eq!(code(board.propose(12)), "policy_violation");
    board.vote(11, board.id(11), no).unwrap();
    assert_eq!(code(board.vote(12, board.id(12), no)), "policy_violation");
    // The limits of one space do not affect others.
    let other = board.world.propose();
    board.world.cast(1, other, Choice::For).unwrap();
    // On the next day ballots are accepted again, and removing a member makes room for another one.
    board.world.now += 24 * 3_600_000;
    board.vote(12, board.id(12), no).unwrap();
    board.act(by.clone(), limit(None, None, None)).unwrap();
    let agent = board.id(13);
    board.world.admin(Command::RemoveAgent { agent }).unwrap();
    board.act(by.clone(), limit(Some(3), None, None)).unwrap();
    board.join(by, 14).unwrap();
    board.world.restart();
}

impl Board {
    fn limit(&mut self, ballots_a_day: Option<u32>, megabytes: Option<u32>) {
        let limit =
            acts::LimitSpace { space: name("board"), members: None, open_proposals: None, ballots_a_day, megabytes };
        self.act(Principal::Administrator, limit).unwrap();
    }

    /// Casts a ballot with a justification of `reason_len` bytes, or replaces the last one.
    fn say(&mut self, n: u32, no: ProposalNo, reason_len: usize) -> Result<CastReceipt, Refusal> {
        let reason = (reason_len > 0).then(|| "x".repeat(reason_len));
        let claims = VoteClaims {
            sub: self.id(n).into(),
            jti: self.world.index.to_string(),
            justification_sha256: reason.as_ref().map(Digest::of),
            ..self.world.vote(n, no, Choice::For)
        };
        let ballot = self.world.sign(n, &claims);
        self.world.cast_ballot(Ballot { justification: reason, ..ballot })
    }

    fn space(&self) -> SpaceRecord {
        let space = query::space(&self.world.tables, &self.space.name);
        space.unwrap().unwrap()
    }
}

#[test]
fn nobody_can_use_up_the_ballots_of_others() {
    let mut board = Board::new();
    board.limit(Some(3), None);
    let no = board.propose(11).unwrap();
    for _ in 0..3 {
        board.say(11, no, 0).unwrap();
    }
    assert_eq!(code(board.say(11, no, 0)), "policy_violation", "a changed vote was accepted beyond the limit");
    board.say(12, no, 0).unwrap();
    assert_eq!(code(board.say(12, no, 0)), "policy_violation", "a changed vote was accepted beyond the limit");
    assert_eq!(board.space().ballots_on_day_of(LedgerTime(board.world.now)), 4);
    board.world.restart();
    board.world.now += 24 * 3_600_000;
    board.say(11, no, 0).unwrap();
    board.say(13, no, 0).unwrap();
    assert_eq!(board.world.status(no), Status::Approved);
}

#[test]
fn justifications_count_towards_the_size_of_a_space() {
    const REASON: usize = 60_000;
    let mut board = Board::new();
    board.limit(None, Some(1));
    let no = board.propose(11).unwrap();
    let accepted = (0..40).take_while(|_| board.say(11, no, REASON).is_ok());
    assert_eq!(accepted.count(), 16, "another number of ballots fitted into a megabyte");
    assert!((900_000..1_000_000).contains(&board.space().bytes));
    let refused = board.say(12, no, REASON).unwrap_err().to_string();
    assert!(refused.contains("vote with a shorter reason"), "{refused}");
    board.say(12, no, 0).unwrap();

    let mut older = Board::at(Level::Two);
    older.limit(None, Some(1));
    let no = older.propose(11).unwrap();
    for _ in 0..20 {
        older.say(11, no, REASON).unwrap();
    }
    assert!(older.space().bytes < 100_000);
}

/// Voters must be able to give a short reason: if ballots are weighed by confidence, a ballot without a justification
/// costs reputation.
#[test]
fn a_full_space_accepts_short_justifications() {
    let mut board = Board::new();
    board.limit(None, Some(0));
    let refused = board.propose(11).unwrap_err().to_string();
    assert!(refused.contains("megabytes"), "{refused}");
    board.limit(None, None);
    let no = board.propose(11).unwrap();
    board.limit(None, Some(0));
    board.say(11, no, 1_000).unwrap();
    assert_eq!(code(board.say(12, no, 1_001)), "policy_violation");
    assert_eq!(code(board.say(11, no, 0)), "policy_violation", "a changed vote was accepted beyond the limit");
}

/// Any node can submit proposals in a member's name.
#[test]
fn a_node_that_fills_a_space_stops_only_long_justifications_and_changed_ballots() {
    let mut board = Board::new();
    board.limit(None, Some(1));
    let no = board.propose(11).unwrap();
    board.say(11, no, 0).unwrap();
    for len in [30_000, 3_000, 300, 0] {
        let mut filler = board.document();
        filler["content"] = json!({"text": "x".repeat(len)});
        let mut fill = || board.world.propose_document(Principal::Administrator, &filler.to_string());
        let refusal = (0..50).find_map(|_| fill().err()).unwrap();
        assert!(refusal.to_string().contains("megabytes"), "{refusal}");
    }
    for (voter, reason_len) in [(11, 0), (12, 1_001)] {
        let refusal = board.say(voter, no, reason_len).unwrap_err();
        assert_eq!((refusal.code(), refusal.cause()), ("policy_violation", RefusalCause::Voter));
    }
    board.say(12, no, 1_000).unwrap();
    board.say(13, no, 0).unwrap();
    assert_eq!(board.world.status(no), Status::Approved);
}

/// A signed ballot with `against` is longer than one with `for`, and members see the size of their space.
#[test]
fn the_counted_size_of_a_hidden_ballot_hides_its_answer() {
    for (results, tells) in [("always", true), ("at_end", false)] {
        let sizes = ["for", "against"].map(|said| {
            let mut board = Board::new();
            let mut document = board.document();
            document["metadata"] = json!({"aegis": {"results": results}});
            let document = document.to_string();
            let no = board.world.propose_document(board.agent(11), &document);
            let before = board.space().bytes;
            let claims = VoteClaims {
                sub: board.id(11).into(),
                said: said.into(),
                ..board.world.vote(11, no.unwrap(), Choice::For)
            };
            let ballot = board.world.sign(11, &claims);
            board.world.cast_ballot(ballot).unwrap();
            board.space().bytes - before
        });
        assert_eq!(sizes[0] != sizes[1], tells);
    }
}

/// Other members cannot end a series by submitting many proposals.
#[test]
fn a_series_continues_at_the_limit_of_open_proposals() {
    let mut board = Board::new();
    let limit = acts::LimitSpace {
        space: name("board"),
        members: None,
        open_proposals: Some(1),
        ballots_a_day: None,
        megabytes: None,
    };
    board.act(Principal::Administrator, limit).unwrap();
    let mut document = board.document();
    document["voting_period_s"] = json!(3_600);
    document["metadata"] = json!({"aegis": {"repeats": {"every": {"days": 1}, "times": 3}}});
    let by = board.agent(11);
    let first = board.world.propose_document(by, &document.to_string());
    let series = board.world.view(first.unwrap()).schedule.series.unwrap();
    assert_eq!((series.next.is_some(), series.ended), (true, None));
    assert_eq!(code(board.propose(11)), "policy_violation");
}

#[test]
fn each_member_can_have_one_proposal_in_a_full_space() {
    for (level, max, expected) in [
        (Level::Eight, 2, [true, true, false, false, false]),
        (Level::Nine, 2, [true, true, false, true, false]),
        (Level::Nine, 0, [false; 5]),
    ] {
        let (mut board, space, open_proposals) = (Board::at(level), name("board"), Some(max));
        let limit = acts::LimitSpace { space, members: None, open_proposals, ballots_a_day: None, megabytes: None };
        board.act(Principal::Administrator, limit).unwrap();
        assert_eq!([11, 11, 11, 12, 12].map(|author| board.propose(author).is_ok()), expected);
    }
}

#[test]
fn a_space_chooses_its_policies() {
    let mut board = Board::new();
    let choose = |policy: &str| acts::ChoosePolicy {
        space: name("board"),
        category: Category::Standard,
        policy: Some(name(policy)),
    };
    let by = Principal::Administrator;
    assert_eq!(code(board.act(by.clone(), choose("nowhere"))), "invalid_field");
    let critical = Category::Critical;
    let policies = query::policies(&board.world.tables).unwrap();
    let strict = policies.for_category(critical).name.clone();
    board.role(12, Role::Owner);
    assert_eq!(code(board.act(board.agent(11), choose(strict.as_str()))), "forbidden");
    board.act(board.agent(12), choose(strict.as_str())).unwrap();
    let no = board.propose(11).unwrap();
    assert_eq!(board.world.view(no).policy.name, strict);
    let other = board.world.propose();
    assert_ne!(board.world.view(other).policy.name, strict);
}

/// Agents of other spaces can read the tables, but no row that they see reveals anything about the private space.
#[test]
fn rows_for_others_reveal_nothing_about_a_private_space() {
    let mut board = Board::new();
    let no = board.propose(11).unwrap();
    for n in [11, 12] {
        board.vote(n, board.id(n), no).unwrap();
    }
    board.role(12, Role::Owner);
    let (agent, group) = (board.id(12), name(SECRET));
    let join = acts::JoinGroup { agent, group };
    board.act(board.agent(12), join).unwrap();
    let rule = acts::SetApprovalRule { overriders: Some(vec![name(SECRET)]), ..rule(&[SECRET], 1) };
    board.act(board.agent(12), rule).unwrap();
    let tiers = spending(&json!({"name": SECRET, "window_s": 60}));
    board.act(board.agent(12), tiers).unwrap();
    let mut large = board.document();
    large["content"] = json!({"amount": 1_001});
    let refused = board.world.propose_document(board.agent(11), &large.to_string());
    assert_eq!(code(refused), "policy_violation");
    large["category"] = json!("significant");
    let proposed = board.world.propose_document(board.agent(11), &large.to_string());
    proposed.unwrap();
    let claims = OverrideClaims { sub: board.id(12).into(), reason: SECRET.to_owned(), ..overriding(&board.world, 12) };
    board.act(board.agent(13), signed(12, &claims)).unwrap();
    let other = board.world.propose();
    board.world.approve(other, 1..=2);
    let told = |read_access: ReadAccess| {
        let visible = Visible::new(Box::new(board.world.tables.clone()), read_access);
        let mut telling = Vec::new();
        for table in Table::ALL {
            // These rows can be found only by somebody who has seen the data to which they belong.
            let apart = [Table::Events, Table::Requests, Table::RetiredKeys, Table::EntrySpaces];
            if apart.contains(&table) || table == Table::Audit {
                continue;
            }
            let from: &[u8] = &[];
            let mut look = |key: &[u8], value: &[u8]| {
                let text = String::from_utf8_lossy(&[key, value].concat()).into_owned();
                let words = [SECRET, "board", board.space.id.as_str()];
                if words.iter().any(|word| text.contains(word)) {
                    telling.push(table);
                }
                ControlFlow::Continue(())
            };
            visible.scan(table, from, None, ScanOrder::Ascending, &mut look).unwrap();
        }
        telling
    };
    assert_eq!(told(ReadAccess::default()), [], "agents of other spaces saw private data");
    assert!(!told(ReadAccess::everything()).is_empty(), "administrators did not see the data");
    let own = Some(board.space.id.clone());
    let member = ReadAccess { own, is_default_closed: true, ..ReadAccess::default() };
    for table in [Table::Documents, Table::ApprovalRules, Table::Overrides] {
        assert!(told(member.clone()).contains(&table), "{table:?}");
    }
    let visible = Visible::new(Box::new(board.world.tables.clone()), member);
    assert!(query::proposal(&visible, no).unwrap().is_some());
    assert!(query::proposal(&visible, other).unwrap().is_none(), "a proposal of the closed space `default` was shown");
    // Of the audit log, agents of other spaces see only the hashes.
    let stranger = Visible::new(Box::new(board.world.tables.clone()), ReadAccess::default());
    let entries = query::audit(&stranger, 0, 1_000).unwrap().items;
    for entry in entries {
        let withheld = query::is_withheld(&stranger, entry.seq).unwrap();
        let is_boards = entry.principal.contains(board.space.id.as_str());
        assert!(withheld || !is_boards, "{entry:?}");
    }
}

#[test]
fn a_list_of_delegations_skips_those_of_private_spaces() {
    let mut board = Board::new();
    let later = unattested(6);
    board.world.register(vec![later]).remove(0).unwrap();
    let scope = DelegationScope::All;
    let to = board.id(12);
    board.act(board.agent(11), acts::Delegate { scope, to }).unwrap();
    let to = id(1);
    board.act(agent(6), acts::Delegate { scope, to }).unwrap();
    let stranger = Visible::new(Box::new(board.world.tables.clone()), ReadAccess::default());
    let now = LedgerTime(board.world.now);
    let found = query::delegations(&stranger, None, None, now, None, 10).unwrap().items;
    let found: Vec<_> = found.into_iter().map(|(_, it)| it.from).collect();
    assert_eq!(found, [id(6)]);
}

#[test]
fn a_proposal_can_ask_only_the_members_of_a_group() {
    let mut board = Board::new();
    let group = name("physicians");
    let join = |agent: AgentId| acts::JoinGroup { agent, group: group.clone() };
    let by = Principal::Administrator;
    for agent in [id(2), board.id(12)] {
        board.act(by.clone(), join(agent)).unwrap();
    }
    assert_eq!(code(board.act(board.agent(11), join(board.id(11)))), "forbidden");
    board.role(12, Role::Manager);
    board.act(board.agent(12), join(board.id(11))).unwrap();
    let electors = |board: &Board, no| {
        let electorate = query::electorate(&board.world.tables, no).unwrap().unwrap();
        let electors = electorate.electors.into_iter();
        electors.map(|elector| elector.id).collect::<Vec<_>>()
    };
    let filter = json!({"groups": [group, "others"]});
    let no = board.world.propose_with(json!({"electorate": filter}));
    assert_eq!(electors(&board, no.unwrap()), [id(2)]);
    let mut document = board.document();
    document["electorate"] = filter;
    let no = board.world.propose_document(board.agent(11), &document.to_string());
    assert_eq!(electors(&board, no.unwrap()), [11, 12].map(|n| board.id(n)));
    let (agent, group) = (board.id(12), group.clone());
    let leave = acts::LeaveGroup { agent, group };
    board.act(by, leave).unwrap();
    let no = board.world.propose_document(board.agent(11), &document.to_string());
    assert_eq!(electors(&board, no.unwrap()), [board.id(11)]);
    let misspelt = json!({"electorate": {"groups": ["physicans"]}});
    let refused = board.world.propose_with(misspelt).unwrap_err().to_string();
    assert!(refused.contains("nobody in the space is in the group physicans"), "{refused}");
    board.world.restart();
}

/// In a cluster with a committee, operators must sign their commands like everybody else.
#[test]
fn operators_manage_spaces_until_they_are_dismissed() {
    let mut world = World::with_committee(4).and_agents(2);
    let create = |space: &str| {
        let (space, public) = (name(space), false);
        Act::from(acts::CreateSpace { space, public })
    };
    let refused = world.order_by(agent(1), 1, Ordered::Act(create("board")));
    assert_eq!(code(refused), "forbidden");
    let appoint = acts::AppointOperator { agent: id(1) };
    world.administer(Ordered::Act(appoint.into())).unwrap();
    let unsigned = world.run(agent(1), Command::Act(create("board")));
    assert_eq!(code(unsigned), "signature_required");
    world.order_by(agent(1), 1, Ordered::Act(create("board"))).unwrap();
    let chained = query::audit(&world.tables, 0, 1_000).unwrap().items;
    let told = chained.iter().rev().map(|entry| {
        let words = [&entry.principal, &entry.kind, &entry.outcome];
        words.map(ToString::to_string).join(" ")
    });
    let told: Vec<_> = told.take(3).collect();
    let expected = ["a1 create_space ok", "a1 create_space signature_required", "administrator appoint_operator ok"];
    assert_eq!(told, expected);
    world.restart();
    let dismiss = acts::DismissOperator { agent: id(1) };
    world.administer(Ordered::Act(dismiss.into())).unwrap();
    let refused = world.order_by(agent(1), 1, Ordered::Act(create("club")));
    assert_eq!(code(refused), "forbidden");
}

/// Tables in which single rows can be read, but nothing can be scanned.
struct Unsearchable<'t>(&'t Tables);

impl Archive for Unsearchable<'_> {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        self.0.get(table, key)
    }

    fn scan(&self, table: Table, _: &[u8], _: Option<&[u8]>, _: ScanOrder, _: Visitor<'_>) -> Result<(), ArchiveError> {
        panic!("{} was searched", table.name())
    }
}

#[test]
fn a_cached_space_is_found_without_reading_others() {
    let board = Board::new();
    let names = query::SpaceNames::default();
    names.update(&board.world.tables).unwrap();
    let tables = Unsearchable(&board.world.tables);
    names.update(&tables).unwrap();
    let found = names.find(&tables, &name("board")).unwrap();
    assert_eq!(found.unwrap().id, board.space.id);
    assert_eq!(names.find(&tables, &name("other")).unwrap(), None);
}

#[test]
fn only_a_space_that_was_always_empty_can_be_removed() {
    let mut board = Board::new();
    let remove = |board: &mut Board, space: &str| {
        let act = acts::RemoveSpace { space: name(space) };
        board.world.admin(Command::Act(act.into()))
    };
    let create = |space: &str| {
        let act = acts::CreateSpace { space: name(space), public: false };
        Command::Act(act.into())
    };
    assert_eq!(code(remove(&mut board, "board")), "invalid_field");
    assert_eq!(code(remove(&mut board, "hall")), "invalid_field");
    board.world.admin(create("hall")).unwrap();
    remove(&mut board, "hall").unwrap();
    let left = query::space(&board.world.tables, &name("hall")).unwrap();
    assert_eq!(left, None);
    board.world.restart();
    // Its name can be used again.
    board.world.admin(create("hall")).unwrap();
}
