//! Tests who may do what. Every kind of caller calls every operation, in its own space and in another one. The results
//! are compared with the table in `docs/governance.md`.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use aegis_crypto::claims::{AgentType, FoundedSeat, FoundingClaims, OverrideClaims, VoteClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use serde_json::json;

use crate::invitations::{inviting, using};
use crate::requests::at_newest_level;
use crate::world::*;

/// The callers in each space, as the numbers of their keys.
const AUTHOR: u32 = 1;
const ELECTOR: u32 = 2;
/// The agent that operations on agents concern.
const ITSELF: u32 = 3;
const READER: u32 = 4;
const MEMBER: u32 = 5;
const MANAGER: u32 = 6;
const OWNER: u32 = 7;
const REVIEWER: u32 = 8;
const ARBITER: u32 = 9;
const ORACLE: u32 = 10;
const MACHINE: u32 = 11;
/// The operator is a reader in its space.
const OPERATOR: u32 = 12;
const OTHER_ELECTORS: RangeInclusive<u32> = 13..=16;
/// The stranger is not registered.
const STRANGER: u32 = 17;
/// The distance between the key numbers of two spaces.
const KEYS: u32 = 100;

/// All callers, with their names in the manual.
const CALLERS: [(TestCaller, &str); 15] = [
    (TestCaller::Agent(STRANGER), "stranger"),
    (TestCaller::Agent(READER), "reader"),
    (TestCaller::Agent(MEMBER), "member"),
    (TestCaller::Agent(AUTHOR), "author"),
    (TestCaller::Agent(ELECTOR), "elector"),
    (TestCaller::Agent(ITSELF), "the agent itself"),
    (TestCaller::Agent(MANAGER), "manager"),
    (TestCaller::Agent(OWNER), "owner"),
    (TestCaller::Agent(REVIEWER), "reviewer"),
    (TestCaller::Agent(ARBITER), "arbiter"),
    (TestCaller::Agent(ORACLE), "oracle"),
    (TestCaller::Agent(MACHINE), "system agent"),
    (TestCaller::Agent(OPERATOR), "operator"),
    (TestCaller::Registrar, "registrar"),
    (TestCaller::Administrator, "administrator"),
];

#[derive(Clone, Copy, PartialEq)]
enum TestCaller {
    Agent(u32),
    Registrar,
    Administrator,
}

/// A space. Its number determines the key numbers of its agents.
#[derive(Clone, Copy, Debug, PartialEq)]
enum SpaceNo {
    Default = 0,
    Board = 1,
    Club = 2,
}

impl SpaceNo {
    const ALL: [Self; 3] = [Self::Default, Self::Board, Self::Club];

    fn key(self, n: u32) -> u32 {
        n + KEYS * self as u32
    }
}

/// A cluster with three spaces, and a proposal in one of them.
struct Scene {
    world: World,
    /// The space with the proposal.
    place: SpaceNo,
    ids: BTreeMap<&'static str, SpaceId>,
    proposal: ProposalNo,
}

fn name(place: SpaceNo) -> &'static str {
    match place {
        SpaceNo::Default => "default",
        SpaceNo::Board => "board",
        SpaceNo::Club => "club",
    }
}

impl Scene {
    fn new(place: SpaceNo) -> Self {
        let mut scene = Self {
            world: at_newest_level(World::new()),
            place,
            ids: BTreeMap::new(),
            proposal: ProposalNo(1),
        };
        for place in SpaceNo::ALL {
            scene.populate(place);
        }
        let policy = Policy {
            name: "tasks".parse().unwrap(),
            threshold: "0.8".parse().unwrap(),
            max_rounds: 2,
            reviewers: vec![scene.id(place, REVIEWER)],
            arbiter: Some(scene.id(place, ARBITER)),
            appeal_window_s: 10,
            implementation_delay_s: 10,
            tally_closes: true,
            accuracy_when_verified: true,
            ..Policy::initial(Category::Standard)
        };
        scene.admin(acts::CreateSpace {
            space: "empty".parse().unwrap(),
            public: false,
        });
        scene.admin(acts::InstallPolicy {
            policy: Box::new(policy),
            category: Some(Category::Standard),
        });
        scene
    }

    fn populate(&mut self, place: SpaceNo) {
        if place != SpaceNo::Default {
            let space: Name = name(place).parse().unwrap();
            let public = false;
            self.admin(acts::CreateSpace {
                space: space.clone(),
                public,
            });
            let space = query::space(&self.world.tables, &space).unwrap().unwrap();
            self.ids.insert(name(place), space.id);
        }
        let registrations = (AUTHOR..STRANGER).map(|n| self.registration(place, n));
        let registrations = registrations.collect();
        for receipt in self.world.register(registrations) {
            receipt.unwrap();
        }
        for (n, role) in [
            (READER, Role::Reader),
            (MANAGER, Role::Manager),
            (OWNER, Role::Owner),
            (OPERATOR, Role::Reader),
        ] {
            let agent = self.id(place, n);
            self.admin(acts::GrantRole { agent, role });
        }
        let agent = self.id(place, OPERATOR);
        self.admin(acts::AppointOperator { agent });
        let agent = self.id(place, ITSELF);
        self.admin(acts::AddKey {
            agent: agent.clone(),
            key: secret(place.key(98)).public().into(),
            attestation: None,
            proof: None,
        });
        self.admin(acts::RecordInvitations {
            adds_keys: true,
            ..inviting(&self.world, agent.clone(), "link")
        });
        let group: Name = "surgeons".parse().unwrap();
        self.admin(acts::JoinGroup {
            agent: agent.clone(),
            group: group.clone(),
        });
        let owner = Principal::Agent(self.id(place, OWNER));
        let rule = acts::SetApprovalRule {
            rule: "operate".parse().unwrap(),
            groups: vec![group.clone()],
            need: 1,
            veto: false,
            overriders: Some(vec![group]),
        };
        let tiers = crate::tiers::spending(&serde_json::json!({}));
        for act in [rule.into(), tiers.into()] {
            self.world.run(owner.clone(), Command::Act(act)).unwrap();
        }
        self.admin(acts::EraseTexts {
            agent: agent.clone(),
            proposal: None,
            ground: None,
        });
        let secret = Digest::ZERO;
        self.world
            .admin(Command::IssueToken { agent, secret })
            .unwrap();
    }

    /// Returns an override of a space's rule, signed by an agent that may override it.
    fn overriding(&self, place: SpaceNo) -> String {
        let claims = OverrideClaims {
            aud: self.world.genesis.cluster_id(),
            sub: self.id(place, ITSELF).into(),
            rule: "operate".to_owned(),
            version: 1,
            digest: Digest::ZERO,
            reason: "It could not wait.".to_owned(),
            iat: (self.world.now / 1_000) as i64,
        };
        jws::sign(Typ::OVERRIDE, &secret(place.key(ITSELF)), &claims).unwrap()
    }

    fn admin(&mut self, act: impl Into<Act>) {
        self.world.admin(Command::Act(act.into())).unwrap();
    }

    fn id(&self, place: SpaceNo, n: u32) -> AgentId {
        let id = match self.ids.get(name(place)) {
            Some(space) => format!("{space}.a{n}"),
            None => format!("a{n}"),
        };
        id.parse().unwrap()
    }

    fn registration(&self, place: SpaceNo, n: u32) -> Registration {
        Registration {
            id: Some(self.id(place, n)),
            agent_type: match n {
                ORACLE => AgentType::Oracle,
                MACHINE => AgentType::System,
                _ => AgentType::Human,
            },
            ..self.world.unattested(place.key(n))
        }
    }

    fn document(&self, place: SpaceNo) -> serde_json::Value {
        let mut document = json!({
            "title": "T", "description": "D", "type": "decision", "content": {},
        });
        if let Some(space) = self.ids.get(name(place)) {
            document["space"] = json!(space);
        }
        document
    }

    /// Creates the proposal and brings it to a status.
    fn at(mut self, status: Status) -> Self {
        let place = self.place;
        let electors = OTHER_ELECTORS.chain([ELECTOR]);
        let electors: Vec<_> = electors.map(|n| self.id(place, n)).collect();
        let mut document = self.document(place);
        document["open"] = json!(status != Status::Draft);
        document["electorate"] = json!(electors);
        if status == Status::Halted {
            document["method"] = json!("confidence_weighted");
        }
        let author = Principal::Agent(self.id(place, AUTHOR));
        let document = document.to_string();
        self.proposal = self.world.propose_document(author, &document).unwrap();
        let (agreed, divided) = ([Choice::For; 5], [0, 0, 0, 1, 1].map(|n| Choice::ALL[n]));
        let rounds: &[&[Choice]] = match status {
            Status::Draft => &[],
            Status::Voting => &[&agreed[..1]],
            Status::Escalated => &[&divided, &divided],
            _ => &[&agreed],
        };
        for round in rounds {
            for (n, choice) in OTHER_ELECTORS.chain([ELECTOR]).zip(*round) {
                let ballot = self.ballot(place, TestCaller::Agent(n), *choice);
                self.world.cast_ballot(ballot).unwrap();
            }
        }
        if status == Status::Appealed {
            let grounds = "unheard".to_owned();
            let proposal = self.proposal;
            let by = Principal::Agent(self.id(place, ELECTOR));
            let appeal = Act::from(acts::Appeal { proposal, grounds });
            self.world.run(by, Command::Act(appeal)).unwrap();
        }
        if matches!(status, Status::Implementation | Status::Monitoring) {
            self.world.tick_at(self.world.now + 10_001);
            self.world.tick_at(self.world.now + 10_001);
        }
        if status == Status::Monitoring {
            let (proposal, step) = (self.proposal, Step::Execute);
            self.world.admin(Command::Step { proposal, step }).unwrap();
        }
        assert_eq!(self.world.status(self.proposal), status);
        // Name new deciders, so there is a list that the present ones can refuse.
        let deciders = vec![self.id(SpaceNo::Default, MEMBER)];
        self.admin(acts::NameDeciders { deciders });
        self
    }

    /// Copies the scene, so another caller can begin from the same state.
    fn again(&self) -> Self {
        Self {
            world: self.world.again(),
            place: self.place,
            ids: self.ids.clone(),
            proposal: self.proposal,
        }
    }

    fn principal(&self, home: SpaceNo, who: TestCaller) -> Principal {
        match who {
            TestCaller::Agent(n) => Principal::Agent(self.id(home, n)),
            TestCaller::Registrar => Principal::Registrar,
            TestCaller::Administrator => Principal::Administrator,
        }
    }

    fn key(home: SpaceNo, who: TestCaller) -> u32 {
        match who {
            TestCaller::Agent(n) => home.key(n),
            TestCaller::Registrar => REGISTRAR,
            TestCaller::Administrator => ADMINISTRATOR,
        }
    }

    /// Returns a ballot without a justification. In confidence-weighted voting, enough of these halt the vote.
    fn ballot(&self, home: SpaceNo, who: TestCaller, choice: Choice) -> Ballot {
        let claims = VoteClaims {
            sub: self.principal(home, who).to_string(),
            jti: self.world.index.to_string(),
            ..self.world.vote(1, self.proposal, choice)
        };
        self.world.sign(Self::key(home, who), &claims)
    }

    /// Calls an operation for somebody, with a signature if the operation can be signed. Returns the code of the
    /// refusal, or [`DONE`].
    fn ask(&mut self, home: SpaceNo, who: TestCaller, call: CalledOperation) -> &'static str {
        let by = self.principal(home, who);
        let key = Self::key(home, who);
        let outcome = match call {
            CalledOperation::Ordered(order) => self.world.order_by(by, key, order),
            CalledOperation::Command(command) => self.world.run(by, command),
            CalledOperation::Cast => {
                let ballot = self.ballot(home, who, Choice::For);
                self.world
                    .run(Principal::Voters, Command::Cast(vec![ballot]))
            }
            CalledOperation::Propose => {
                let document = self.document(self.place).to_string();
                let proposed = self.world.propose_document(by, &document);
                proposed.map(|_| Receipt::Done)
            }
            CalledOperation::Found => {
                let claims = self.founding();
                let statement = jws::sign(Typ::FOUNDING, &secret(key), &claims).unwrap();
                let statements = vec![statement];
                self.world.run(by, Command::FoundCommittee { statements })
            }
        };
        let refusal = match outcome {
            Ok(Receipt::Agents(receipts)) => receipts.into_iter().find_map(Result::err),
            Ok(Receipt::Cast(receipts)) => receipts.into_iter().find_map(Result::err),
            Ok(_) => None,
            Err(refusal) => Some(refusal),
        };
        refusal.map_or(DONE, |refusal| refusal.code())
    }

    fn founding(&self) -> FoundingClaims {
        let core = self.world.ledger.core();
        let since = query::founded_since(&self.world.tables, &self.world.genesis);
        FoundingClaims {
            aud: self.world.genesis.cluster_id(),
            incarnation: core.incarnation,
            epoch: 1,
            since: since.unwrap().0,
            head: core.audit_head,
            seats: vec![FoundedSeat {
                name: "w0".to_owned(),
                public_key: secret(VALIDATOR).public().into(),
            }],
            iat: (self.world.now / 1_000) as i64,
        }
    }
}

/// The result of a permitted operation.
const DONE: &str = "";

/// An operation that somebody calls.
enum CalledOperation {
    Ordered(Ordered),
    Command(Command),
    Cast,
    Propose,
    Found,
}

fn act(act: impl Into<Act>) -> CalledOperation {
    CalledOperation::Ordered(Ordered::Act(act.into()))
}

/// Returns the status that a proposal must have for an operation. Returns `None` if there must be no proposal yet.
fn status_for(kind: &str) -> Option<Status> {
    Some(match kind {
        "install_policy" | "allow_secret_votes" | "allow_signers" => return None,
        "open" | "review" => Status::Draft,
        "execute" => Status::Implementation,
        "appeal" | "verify_outcome" | "judge" => Status::Approved,
        "review_appeal" | "hear_appeal" | "decide_appeal" => Status::Appealed,
        "rule" => Status::Escalated,
        "resume" => Status::Halted,
        "report_effect" => Status::Monitoring,
        _ => Status::Voting,
    })
}

/// Returns a call of each operation, for the agent and the proposal in the scene's space.
fn sample(scene: &Scene, kind: &str) -> CalledOperation {
    let (place, proposal) = (scene.place, scene.proposal);
    let agent = scene.id(place, ITSELF);
    let space: Name = name(place).parse().unwrap();
    // Each space has one order, in the order of the spaces.
    let erasure = ErasureNo(1 + place as u64);
    let text = || "sound".to_owned();
    let key = secret(place.key(99)).public().into();
    let (attestation, proof) = (None, None);
    let step = |step| CalledOperation::Ordered(Ordered::Step { proposal, step });
    match kind {
        "propose" => CalledOperation::Propose,
        "cast" => CalledOperation::Cast,
        "register_agents" => {
            let new = scene.registration(place, STRANGER + 1);
            CalledOperation::Command(Command::RegisterAgents(vec![new]))
        }
        "remove_agent" => CalledOperation::Ordered(Ordered::RemoveAgent { agent }),
        "replace_key" => CalledOperation::Ordered(Ordered::ReplaceKey { agent, key }),
        "report" => {
            let report = Report {
                measured_at: scene.world.now,
                phi_ppb: 0,
                coherence_ppb: 0,
                stability_ppb: 0,
                divergence_ppb: 0,
                consciousness_level_ppb: 0,
            };
            CalledOperation::Ordered(Ordered::Report { agent, report })
        }
        "issue_token" => {
            let secret = Digest::ZERO;
            CalledOperation::Command(Command::IssueToken { agent, secret })
        }
        "revoke_token" => {
            let token = TokenNo(1 + place as u64);
            CalledOperation::Command(Command::RevokeToken { token })
        }
        "found_committee" => CalledOperation::Found,
        "open" => step(Step::Open),
        "review" => step(Step::Review),
        "cancel" => step(Step::Cancel),
        "tally" => step(Step::Tally),
        "execute" => step(Step::Execute),
        "delegate" => {
            let to = scene.id(place, *OTHER_ELECTORS.start());
            let scope = DelegationScope::All;
            act(acts::Delegate { scope, to })
        }
        "delegate_until" => {
            let to = scene.id(place, *OTHER_ELECTORS.start());
            let until = LedgerTime(scene.world.now + 1_000_000);
            let scope = DelegationScope::All;
            act(acts::DelegateUntil { scope, to, until })
        }
        "revoke_delegation" => act(acts::Revoke {
            scope: DelegationScope::All,
        }),
        "revoke_all" => act(acts::RevokeAll {}),
        "appeal" => {
            let grounds = text();
            act(acts::Appeal { proposal, grounds })
        }
        "review_appeal" => {
            let findings = text();
            act(acts::ReviewAppeal { proposal, findings })
        }
        "hear_appeal" => {
            let minutes = text();
            act(acts::HearAppeal { proposal, minutes })
        }
        "decide_appeal" => act(acts::DecideAppeal {
            proposal,
            revote: false,
            reason: text(),
        }),
        "rule" => act(acts::Rule {
            proposal,
            approve: true,
            reason: text(),
        }),
        "resume" => act(acts::Resume { proposal }),
        "report_effect" => act(acts::ReportEffect {
            proposal,
            effective: true,
            report: text(),
        }),
        "verify_outcome" => {
            let right = true;
            act(acts::VerifyOutcome { proposal, right })
        }
        "judge" => act(acts::Judge {
            proposal,
            agent,
            misbehaved: false,
            severe: false,
        }),
        "allow_secret_votes" => act(acts::AllowSecretVotes {}),
        "allow_signers" => act(acts::AllowSigners {}),
        "request_signature" => {
            let signer = DECISIONS_SIGNER.parse().unwrap();
            act(acts::RequestSignature { proposal, signer })
        }
        "reset_reputations" => act(acts::ResetReputations {}),
        "install_policy" => act(acts::InstallPolicy {
            policy: Box::new(Policy::initial(Category::Standard)),
            category: None,
        }),
        "analyse" => act(acts::Analyse {
            proposal,
            round: 1,
            agent: scene.id(place, *OTHER_ELECTORS.start()),
            score: Ppb::ONE,
        }),
        "report_stake" => act(acts::ReportStake {
            agent,
            measured_at: LedgerTime(1),
            units: 7,
        }),
        "correct_time" => {
            let ledger_time = LedgerTime(scene.world.now);
            act(acts::CorrectTime { ledger_time })
        }
        "add_key" => act(acts::AddKey {
            agent,
            key,
            attestation,
            proof,
        }),
        "end_key" => {
            let kid = secret(place.key(98)).public().kid();
            act(acts::EndKey { agent, kid })
        }
        "record_invitations" => act(inviting(
            &scene.world,
            scene.id(place, STRANGER + 1),
            "link",
        )),
        "revoke_invitation" => act(acts::RevokeInvitation { agent }),
        "use_invitation" => act(using(&scene.world, agent, "link", place.key(99))),
        "create_space" => {
            let (space, public) = ("hall".parse().unwrap(), false);
            act(acts::CreateSpace { space, public })
        }
        "remove_space" => act(acts::RemoveSpace {
            space: "empty".parse().unwrap(),
        }),
        "limit_space" => act(acts::LimitSpace {
            space: "club".parse().unwrap(),
            members: None,
            open_proposals: None,
            ballots_a_day: None,
            megabytes: None,
        }),
        "choose_policy" => act(acts::ChoosePolicy {
            space,
            category: Category::Standard,
            policy: None,
        }),
        "rename_agent" => {
            let name = "Ada".to_owned();
            act(acts::RenameAgent { agent, name })
        }
        "rename_space" => {
            let name = "hall".parse().unwrap();
            act(acts::RenameSpace { space, name })
        }
        "set_look" => act(acts::SetLook {
            space,
            title: None,
            colour: None,
            footer: Some(text()),
        }),
        "set_logo" => act(acts::SetLogo { space, logo: None }),
        "set_host_name" => act(acts::SetHostName {
            space: "club".parse().unwrap(),
            host: Some("vote.example.org".to_owned()),
        }),
        "erase_texts" => act(acts::EraseTexts {
            agent,
            proposal: Some(proposal),
            ground: None,
        }),
        "erase_proposal" => {
            let ground = None;
            act(acts::EraseProposal { proposal, ground })
        }
        "suspend_erasure" => {
            let until = LedgerTime(scene.world.now + 60_000);
            act(acts::SuspendErasure { erasure, until })
        }
        "resume_erasure" => act(acts::ResumeErasure { erasure }),
        "withdraw_erasure" => act(acts::WithdrawErasure { erasure }),
        "set_retention" => act(acts::SetRetention {
            space,
            category: Category::Standard,
            days: Some(90),
        }),
        "join_group" => {
            let group = "physicians".parse().unwrap();
            act(acts::JoinGroup { agent, group })
        }
        "leave_group" => {
            let group = "physicians".parse().unwrap();
            act(acts::LeaveGroup { agent, group })
        }
        "grant_role" => {
            let role = Role::Manager;
            act(acts::GrantRole { agent, role })
        }
        "name_deciders" => {
            let deciders = vec![scene.id(SpaceNo::Default, ELECTOR)];
            act(acts::NameDeciders { deciders })
        }
        "refuse_deciders" => act(acts::RefuseDeciders {}),
        "refuse_key" => {
            let kid = secret(place.key(98)).public().kid();
            act(acts::RefuseKey { agent, kid })
        }
        "set_approval_rule" => act(acts::SetApprovalRule {
            rule: "operate".parse().unwrap(),
            groups: vec!["surgeons".parse().unwrap()],
            need: 1,
            veto: true,
            overriders: None,
        }),
        "end_approval_rule" => {
            let rule = "operate".parse().unwrap();
            act(acts::EndApprovalRule { rule })
        }
        "require_approval_rules" => act(acts::RequireApprovalRules {}),
        "allow_any_approvers" => act(acts::AllowAnyApprovers {}),
        "set_tiers" => act(crate::tiers::spending(&serde_json::json!({}))),
        "end_tiers" => {
            let name = "spending".parse().unwrap();
            act(acts::EndTiers { name })
        }
        "record_override" => act(acts::RecordOverride {
            statement: scene.overriding(place),
            document: None,
        }),
        "appoint_operator" => act(acts::AppointOperator { agent }),
        "dismiss_operator" => act(acts::DismissOperator { agent }),
        other => panic!("no sample for {other}"),
    }
}

fn operations() -> impl Iterator<Item = &'static OperationSpec> {
    let steps = STEPS.iter().map(|(_, step)| step);
    OPERATIONS.iter().chain(steps).chain(Act::ALL)
}

/// The result of an operation for each of [`CALLERS`].
type CallerResults = [&'static str; CALLERS.len()];

/// Lets all callers from the space `home` call all operations in the space `place`.
fn happened(home: SpaceNo, place: SpaceNo) -> BTreeMap<&'static str, CallerResults> {
    let mut scenes = BTreeMap::new();
    let rows = operations().map(|declared| {
        let status = status_for(declared.kind);
        let scene = scenes
            .entry(status.map(Status::as_str))
            .or_insert_with(|| match status {
                Some(status) => Scene::new(place).at(status),
                None => Scene::new(place),
            });
        let row = CALLERS.map(|(who, _)| {
            let mut scene = scene.again();
            let call = sample(&scene, declared.kind);
            match scene.ask(home, who, call) {
                // The scene has no committee, so a permitted request gets no further.
                "not_certified" if declared.kind == "request_signature" => DONE,
                code => code,
            }
        });
        (declared.kind, row)
    });
    rows.collect()
}

/// Returns a caller's role in its space, or `None` if it has no space.
fn role(who: TestCaller) -> Option<Role> {
    match who {
        TestCaller::Agent(STRANGER) | TestCaller::Registrar | TestCaller::Administrator => None,
        TestCaller::Agent(READER | OPERATOR) => Some(Role::Reader),
        TestCaller::Agent(MANAGER) => Some(Role::Manager),
        TestCaller::Agent(OWNER) => Some(Role::Owner),
        TestCaller::Agent(_) => Some(Role::Member),
    }
}

/// Returns whether, according to its declaration, a caller may call an operation in its own space.
fn is_declared(declared: &OperationSpec, who: TestCaller) -> bool {
    let takes_part = role(who) > Some(Role::Reader);
    let (agents, is_administrators): (&[u32], bool) = match declared.by {
        AuthorizedGroup::Administrator => (&[], true),
        AuthorizedGroup::Oracle => (&[ORACLE], true),
        AuthorizedGroup::Analyser => (&[ORACLE, MACHINE], true),
        AuthorizedGroup::AuthorOrOracle => (&[AUTHOR, ORACLE], true),
        AuthorizedGroup::Author => (&[AUTHOR], true),
        AuthorizedGroup::Elector | AuthorizedGroup::Voter => (&[ELECTOR], false),
        AuthorizedGroup::Reviewer => (&[REVIEWER], true),
        AuthorizedGroup::Arbiter => (&[ARBITER], false),
        AuthorizedGroup::Operator => (&[OPERATOR], true),
        AuthorizedGroup::Itself => (&[ITSELF], false),
        // Deciders are members of `default`.
        AuthorizedGroup::Decider => (&[], false),
        AuthorizedGroup::Owner => (&[OWNER], false),
        AuthorizedGroup::Registrar => {
            return matches!(who, TestCaller::Registrar | TestCaller::Administrator);
        }
        AuthorizedGroup::Delegator => return takes_part,
        AuthorizedGroup::Proposer => return takes_part || who == TestCaller::Administrator,
        AuthorizedGroup::RegistrarOrAgent | AuthorizedGroup::PresentKey
            if who == TestCaller::Registrar =>
        {
            return true;
        }
        AuthorizedGroup::RegistrarOrAgent | AuthorizedGroup::PresentKey => (&[ITSELF], true),
    };
    let has_role = declared.role.is_some_and(|least| role(who) >= Some(least));
    match who {
        TestCaller::Agent(n) => agents.contains(&n) || has_role,
        TestCaller::Registrar => false,
        TestCaller::Administrator => is_administrators,
    }
}

/// Lists the callers who may call an operation. Of the roles, it names only the lowest one.
fn done_for(row: &CallerResults) -> String {
    let done = |who: TestCaller| {
        CALLERS
            .iter()
            .zip(row)
            .any(|((one, _), code)| *one == who && *code == DONE)
    };
    let ranks = [READER, MEMBER, MANAGER, OWNER].map(TestCaller::Agent);
    let least = ranks.into_iter().find(|rank| done(*rank));
    let is_named = |who: TestCaller| match least {
        Some(least) if role(who).is_some() => who == least || role(who) < role(least),
        _ => true,
    };
    let named = CALLERS
        .iter()
        .filter(|(who, _)| done(*who) && is_named(*who));
    named.map(|(_, name)| *name).collect::<Vec<_>>().join(", ")
}

fn listed<'a>(codes: impl IntoIterator<Item = &'a str>) -> String {
    let codes: BTreeSet<_> = codes.into_iter().collect();
    let codes = codes.into_iter().map(|code| match code {
        DONE => "allowed".to_owned(),
        code => format!("`{code}`"),
    });
    codes.collect::<Vec<_>>().join(", ")
}

/// Compares the results with the table in `docs/governance.md`. Prints the right table if they differ.
#[test]
fn permissions_equal_the_table_in_the_manual() {
    let own = happened(SpaceNo::Board, SpaceNo::Board);
    let elsewhere = happened(SpaceNo::Board, SpaceNo::Club);
    let mut groups: Vec<([String; 3], Vec<String>)> = Vec::new();
    let mut undeclared = Vec::new();
    for declared in operations() {
        let (here, there) = (&own[declared.kind], &elsewhere[declared.kind]);
        for ((who, name), code) in CALLERS.iter().zip(here) {
            if is_declared(declared, *who) != (*code == DONE) {
                undeclared.push(format!("{} by {name}: `{code}`", declared.kind));
            }
        }
        let is_agent = |at: &usize| matches!(CALLERS[*at].0, TestCaller::Agent(n) if n != STRANGER);
        let agents: Vec<_> = (0..CALLERS.len()).filter(is_agent).collect();
        let refused = agents
            .iter()
            .map(|at| here[*at])
            .filter(|code| *code != DONE);
        let may = agents.iter().filter(|at| here[**at] == DONE);
        let by = match declared.by {
            // None of the callers is a decider.
            AuthorizedGroup::Decider => "decider".to_owned(),
            _ => done_for(here),
        };
        let cells = [by, listed(refused), listed(may.map(|at| there[*at]))];
        let kind = format!("`{}`", declared.kind);
        match groups.iter_mut().find(|(known, _)| *known == cells) {
            Some((_, kinds)) => kinds.push(kind),
            None => groups.push((cells, vec![kind])),
        }
    }
    let rows = groups.iter().map(|([by, others, elsewhere], kinds)| {
        format!("| {} | {by} | {others} | {elsewhere} |\n", kinds.join(", "))
    });
    let table: String = rows.collect();
    assert!(undeclared.is_empty(), "{undeclared:#?}\n{table}");
    let manual = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/governance.md");
    let manual = std::fs::read_to_string(manual).unwrap();
    assert!(manual.contains(&table), "{table}");
}

/// The space `default` uses the cluster's policies and look, and cannot be renamed. Its members decide for all spaces.
/// Otherwise it is a space like any other.
#[test]
fn default_has_the_same_permissions_as_other_spaces() {
    let rows = |home, place| {
        let mut rows = happened(home, place);
        rows.remove("choose_policy");
        rows.remove("name_deciders");
        rows.remove("refuse_deciders");
        rows.remove("rename_space");
        rows.remove("set_look");
        rows.remove("set_logo");
        rows
    };
    let own = rows(SpaceNo::Board, SpaceNo::Board);
    assert_eq!(rows(SpaceNo::Default, SpaceNo::Default), own);
    let elsewhere = rows(SpaceNo::Board, SpaceNo::Club);
    assert_eq!(rows(SpaceNo::Board, SpaceNo::Default), elsewhere);
    assert_eq!(rows(SpaceNo::Default, SpaceNo::Board), elsewhere);
}
