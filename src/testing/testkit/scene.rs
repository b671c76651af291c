//! A cluster in which every operation can be called: private spaces, callers of every kind, and a hidden vote.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use aegis_crypto::claims::{AgentType, FoundedSeat, FoundingClaims, OverrideClaims, VoteClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use serde_json::json;

use crate::keys::{ADMINISTRATOR, REGISTRAR, VALIDATOR, secret};
use crate::orders::{inviting, spending};
use crate::statements::unattested;
use crate::world::World;

/// A word in every text of the scene.
pub const MARK: &str = "zzzzzzzzzzzz";
/// If a text contains [`MARK`] at any offset, its Base64 encoding contains this string.
const MARK_IN_BASE64: &str = "enp6enp6enp6";

/// Whether the bytes contain a text of the scene, also inside a signed statement.
pub fn is_marked(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes);
    text.contains(MARK) || text.contains(MARK_IN_BASE64)
}

/// The callers in each space, as the numbers of their keys.
pub const AUTHOR: u32 = 1;
pub const ELECTOR: u32 = 2;
/// The agent that operations on agents concern.
pub const ITSELF: u32 = 3;
pub const READER: u32 = 4;
pub const MEMBER: u32 = 5;
pub const MANAGER: u32 = 6;
pub const OWNER: u32 = 7;
pub const REVIEWER: u32 = 8;
pub const ARBITER: u32 = 9;
pub const ORACLE: u32 = 10;
pub const MACHINE: u32 = 11;
/// The operator is a reader in its space.
pub const OPERATOR: u32 = 12;
pub const OTHER_ELECTORS: RangeInclusive<u32> = 13..=16;
/// The stranger is not registered.
pub const STRANGER: u32 = 17;
/// The distance between the key numbers of two spaces.
const KEYS: u32 = 100;

/// All callers, with their names in the manual.
pub const CALLERS: [(TestCaller, &str); 15] = [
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
pub enum TestCaller {
    Agent(u32),
    Registrar,
    Administrator,
}

/// A space. Its number determines the key numbers of its agents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpaceNo {
    Default,
    Board,
    Club,
    /// A space from [`Scene::add_other_space`].
    Other(u32),
}

impl SpaceNo {
    const ALL: [Self; 3] = [Self::Default, Self::Board, Self::Club];

    pub const fn number(self) -> u32 {
        match self {
            Self::Default => 0,
            Self::Board => 1,
            Self::Club => 2,
            Self::Other(n) => 3 + n,
        }
    }

    pub const fn key(self, n: u32) -> u32 {
        n + KEYS * self.number()
    }

    pub fn name(self) -> Name {
        let name = match self {
            Self::Default => "default",
            Self::Board => "board",
            Self::Club => "club",
            Self::Other(n) => &format!("other-{n}"),
        };
        name.parse().unwrap()
    }
}

/// A cluster with three spaces, and a proposal in one of them.
pub struct Scene {
    pub world: World,
    /// The space with the proposal.
    pub place: SpaceNo,
    ids: BTreeMap<SpaceNo, SpaceId>,
    pub proposal: ProposalNo,
    /// The meeting of [`Self::hold_meeting_until`].
    pub(crate) meeting: Digest,
    /// Whether every voter gives the opposite answer.
    pub is_reversed: bool,
}

impl Scene {
    pub fn new(place: SpaceNo) -> Self {
        let mut scene = Self {
            world: World::new(),
            place,
            ids: BTreeMap::new(),
            proposal: ProposalNo(1),
            meeting: Digest::ZERO,
            is_reversed: false,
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
        scene.admin(acts::CreateSpace { space: "empty".parse().unwrap(), public: false });
        scene.admin(acts::InstallPolicy { policy: Box::new(policy), category: Some(Category::Standard) });
        scene
    }

    /// Adds a space like the first three, with a delegation and with a proposal in each of these statuses.
    pub fn add_other_space(mut self, n: u32, statuses: &[Status]) -> Self {
        let (place, proposal, other) = (self.place, self.proposal, SpaceNo::Other(n));
        self.populate(other);
        let (scope, to) = (DelegationScope::All, self.id(other, ITSELF));
        assert_eq!(self.ask(other, TestCaller::Agent(MEMBER), act(acts::Delegate { scope, to })), DONE);
        self.place = other;
        Self { place, proposal, ..statuses.iter().copied().fold(self, Self::at) }
    }

    fn populate(&mut self, place: SpaceNo) {
        if place != SpaceNo::Default {
            let space = place.name();
            let public = false;
            self.admin(acts::CreateSpace { space: space.clone(), public });
            let space = query::space(&self.world.tables, &space).unwrap().unwrap();
            self.ids.insert(place, space.id);
        }
        let registrations = (AUTHOR..STRANGER).map(|n| self.registration(place, n));
        let registrations = registrations.collect();
        for receipt in self.world.register(registrations) {
            receipt.unwrap();
        }
        for (n, role) in
            [(READER, Role::Reader), (MANAGER, Role::Manager), (OWNER, Role::Owner), (OPERATOR, Role::Reader)]
        {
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
        self.admin(acts::RecordInvitations { adds_keys: true, ..inviting(&self.world, agent.clone(), "link") });
        let group: Name = "surgeons".parse().unwrap();
        self.admin(acts::JoinGroup { agent: agent.clone(), group: group.clone() });
        let owner = Principal::Agent(self.id(place, OWNER));
        let rule = acts::SetApprovalRule {
            rule: "operate".parse().unwrap(),
            groups: vec![group.clone()],
            need: 1,
            veto: false,
            overriders: Some(vec![group]),
        };
        let tiers = spending(&json!({}));
        for act in [rule.into(), tiers.into()] {
            self.world.run(owner.clone(), Command::Act(act)).unwrap();
        }
        self.admin(acts::EraseTexts { agent: agent.clone(), proposal: None, ground: None });
        let secret = Digest::ZERO;
        self.world.admin(Command::IssueToken { agent, secret }).unwrap();
    }

    /// Returns an override of a space's rule, signed by an agent that may override it.
    pub fn overriding(&self, place: SpaceNo) -> String {
        let claims = OverrideClaims {
            aud: self.world.genesis.cluster_id(),
            sub: self.id(place, ITSELF).into(),
            rule: "operate".to_owned(),
            version: 1,
            digest: Digest::ZERO,
            reason: MARK.to_owned(),
            iat: (self.world.now / 1_000) as i64,
        };
        jws::sign(Typ::OVERRIDE, &secret(place.key(ITSELF)), &claims).unwrap()
    }

    fn admin(&mut self, act: impl Into<Act>) {
        self.world.admin(Command::Act(act.into())).unwrap();
    }

    pub(crate) fn space_id(&self) -> Option<&SpaceId> {
        self.ids.get(&self.place)
    }

    pub fn id(&self, place: SpaceNo, n: u32) -> AgentId {
        let id = match self.ids.get(&place) {
            Some(space) => format!("{space}.a{n}"),
            None => format!("a{n}"),
        };
        id.parse().unwrap()
    }

    pub fn registration(&self, place: SpaceNo, n: u32) -> Registration {
        Registration {
            id: Some(self.id(place, n)),
            agent_type: match n {
                ORACLE => AgentType::Oracle,
                MACHINE => AgentType::System,
                _ => AgentType::Human,
            },
            name: MARK.to_owned(),
            ..unattested(place.key(n))
        }
    }

    fn document(&self, place: SpaceNo) -> serde_json::Value {
        let mut document = json!({
            "title": MARK, "description": MARK, "type": "decision", "content": {"text": MARK},
            "metadata": {"aegis": {"results": "at_end"}},
        });
        if let Some(space) = self.ids.get(&place) {
            document["space"] = json!(space);
        }
        document
    }

    /// Creates the proposal and brings it to a status.
    pub fn at(mut self, status: Status) -> Self {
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
            let grounds = MARK.to_owned();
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
    pub fn again(&self) -> Self {
        Self { world: self.world.again(), ids: self.ids.clone(), ..*self }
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

    /// Returns a ballot. In confidence-weighted voting it has no reason, and enough of these halt the vote.
    pub fn ballot(&self, home: SpaceNo, who: TestCaller, choice: Choice) -> Ballot {
        let choice = match (choice, self.is_reversed) {
            (Choice::For, true) => Choice::Against,
            (Choice::Against, true) => Choice::For,
            _ => choice,
        };
        let method = self.world.view(self.proposal).record.frozen.map(|it| it.method);
        let reason =
            (method != Some(Method::ConfidenceWeighted)).then(|| format!("{MARK} {choice:?} {}", self.world.index));
        let claims = VoteClaims {
            justification_sha256: reason.as_ref().map(Digest::of),
            sub: self.principal(home, who).to_string(),
            jti: self.world.index.to_string(),
            ..self.world.vote(1, self.proposal, choice)
        };
        Ballot { justification: reason, ..self.world.sign(Self::key(home, who), &claims) }
    }

    /// Calls an operation for somebody, with a signature if the operation can be signed. Returns the code of the
    /// refusal, or [`DONE`].
    pub fn ask(&mut self, home: SpaceNo, who: TestCaller, call: CalledOperation) -> &'static str {
        let by = self.principal(home, who);
        let key = Self::key(home, who);
        let outcome = match call {
            CalledOperation::Ordered(order) => self.world.order_by(by, key, order),
            CalledOperation::Command(command) => self.world.run(by, command),
            CalledOperation::Cast => {
                let ballot = self.ballot(home, who, Choice::For);
                self.world.run(Principal::Voters, Command::Cast(vec![ballot]))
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
            seats: vec![FoundedSeat { name: "w0".to_owned(), public_key: secret(VALIDATOR).public().into() }],
            iat: (self.world.now / 1_000) as i64,
        }
    }
}

/// The result of a permitted operation.
pub const DONE: &str = "";

/// An operation that somebody calls.
pub enum CalledOperation {
    Ordered(Ordered),
    Command(Command),
    Cast,
    Propose,
    Found,
}

pub fn act(act: impl Into<Act>) -> CalledOperation {
    CalledOperation::Ordered(Ordered::Act(act.into()))
}
