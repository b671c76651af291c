//! A running node, and agents with keys.

use std::net::SocketAddr;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use aegis_api::*;
use aegis_crypto::claims::{CommandClaims, ProposalClaims, RegistrationClaims, VoteClaims};
use aegis_crypto::note::{CheckpointBody, Note, NoteKey};
use aegis_crypto::{Committee, Digest, SeatNo, SecretKey, Typ, jws};
use aegis_ledger::*;
pub use aegis_testkit::*;
use bytes::Bytes;
use http::Method;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::support::client::{ServerReply, TestRequest};
use crate::support::node::TestNode;

pub const ADMIN: &str = "the administrator's token";

/// The metrics of the process. All tests add to them.
pub static METRICS: LazyLock<metrics::Exporter> = LazyLock::new(|| metrics::install().unwrap());

/// A node with its listeners, which the tests call over the network.
pub struct ApiWorld {
    pub node: Arc<TestNode>,
    pub address: SocketAddr,
    pub events: SocketAddr,
    pub stop: CancellationToken,
    pub served: JoinHandle<()>,
    pub served_events: JoinHandle<()>,
}

impl Drop for ApiWorld {
    fn drop(&mut self) {
        self.served.abort();
        self.served_events.abort();
    }
}

impl ApiWorld {
    pub async fn new() -> Self {
        Self::with_settings(|_| ()).await
    }

    pub async fn with_settings(set: impl FnOnce(&mut ApiSettings)) -> Self {
        Self::begin(Level::LATEST, 0, set).await
    }

    /// A world with a committee of this many seats, and with this many agents.
    pub async fn with_committee(seats: u32, agents: u32) -> Self {
        let world = Self::begin(Level::LATEST, seats, |_| ()).await;
        world.register(agents);
        world
    }

    pub async fn begin(level: Level, seats: u32, set: impl FnOnce(&mut ApiSettings)) -> Self {
        let world = Self::over(TestNode::new(genesis_with(seats)), set).await;
        world.raise(level);
        world
    }

    pub async fn over(node: Arc<TestNode>, set: impl FnOnce(&mut ApiSettings)) -> Self {
        let mut settings = ApiSettings::new(Digest::of(ADMIN));
        settings.http.linger = Duration::from_millis(200);
        set(&mut settings);
        let backend = Arc::clone(&node) as Arc<dyn Backend>;
        // Install the recorder first: earlier handles would record nothing.
        LazyLock::force(&METRICS);
        let render = Box::new(|| METRICS.render());
        let stop = CancellationToken::new();
        tokio::spawn(Arc::clone(backend.drafting()).run());
        let edge = Edge::new(backend, settings, render, stop.clone()).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let events = TcpListener::bind("127.0.0.1:0").await.unwrap();
        Self {
            node,
            address: listener.local_addr().unwrap(),
            events: events.local_addr().unwrap(),
            served: tokio::spawn(Arc::clone(&edge).serve(listener, crate::FRONTS)),
            served_events: tokio::spawn(edge.serve_events(events)),
            stop,
        }
    }

    /// A world with agents `a1` to `a<count>`, each with the key of its number.
    pub async fn with_agents(count: u32) -> Self {
        let world = Self::new().await;
        world.register(count);
        world
    }

    pub fn register(&self, count: u32) {
        self.register_all((1..=count).map(|n| self.attested(n)).collect());
    }

    pub fn register_all(&self, registrations: Vec<Registration>) {
        let answer = self.node.apply(Entry {
            principal: Principal::Administrator,
            request: None,
            command: Command::RegisterAgents(registrations),
        });
        let Ok(Receipt::Agents(receipts)) = answer.outcome else { panic!("{answer:?}") };
        assert!(receipts.iter().all(Result::is_ok), "{receipts:?}");
    }

    /// Raises the cluster to this level, unless it has a higher one.
    pub fn raise(&self, level: Level) {
        assert_eq!(self.node.apply(raising(level)).outcome, Ok(Receipt::Done));
    }

    pub fn get(&self, path: &str) -> TestRequest {
        TestRequest::new(self.address, Method::GET, path)
    }

    pub fn post(&self, path: &str) -> TestRequest {
        TestRequest::new(self.address, Method::POST, path)
    }

    pub fn delete(&self, path: &str) -> TestRequest {
        TestRequest::new(self.address, Method::DELETE, path)
    }

    /// Sends a POST request with the administrator's token.
    pub async fn admin(&self, path: &str, body: &Value) -> ServerReply {
        self.post(path).token(ADMIN).json(body).send().await
    }

    pub async fn read(&self, path: &str) -> Value {
        self.get(path).send().await.ok(200)
    }

    /// Sends a vote that must be refused. Checks that no ballot on the first proposal is counted, and that the node
    /// still works. Returns the detail of the problem.
    pub async fn refuses(&self, body: impl Into<Bytes>, status: u16, code: &str) -> String {
        let before = self.read("/proposals/prop_1").await["votes"].clone();
        let reply = self.post("/votes").text(body).send().await;
        let detail = reply.problem(status, code);
        let after = &self.read("/proposals/prop_1").await["votes"];
        assert_eq!(*after, before, "{code}: {detail}");
        detail
    }

    pub fn cluster_id(&self) -> Digest {
        self.node.genesis.cluster_id()
    }

    /// The registration of an attested agent.
    pub fn attested(&self, n: u32) -> Registration {
        self.attested_as(id(n), n)
    }

    pub fn attested_as(&self, id: AgentId, n: u32) -> Registration {
        let registration = Registration { id: Some(id), ..unattested(n) };
        attest(&self.node.genesis, registration, n)
    }

    pub fn registration_claims(&self, n: u32) -> RegistrationClaims {
        registration_claims(&self.node.genesis, &unattested(n))
    }

    /// Issues a token for an agent.
    pub async fn token(&self, agent: &str) -> String {
        let reply = self.admin("/tokens", &json!({"agent_id": agent})).await;
        reply.ok(201)["token"].as_str().unwrap().to_owned()
    }

    /// Submits a proposal with additional fields and opens voting. Returns its id.
    pub async fn propose_with(&self, extra: Value) -> String {
        let reply = self.admin("/proposals", &document(extra)).await;
        reply.ok(201)["proposal_id"].as_str().unwrap().to_owned()
    }

    pub async fn propose(&self) -> String {
        self.propose_with(json!({"open": true})).await
    }

    /// The claims of a ballot: those from `GET /ballot` and those of the voter.
    pub async fn vote(&self, n: u32, proposal: &str, choice: &str) -> VoteClaims {
        let ballot = self.read(&format!("/proposals/{proposal}/ballot")).await;
        VoteClaims {
            aud: serde_json::from_value(ballot["aud"].clone()).unwrap(),
            sub: id(n).into(),
            proposal: ballot["proposal"].as_str().unwrap().to_owned(),
            digest: serde_json::from_value(ballot["digest"].clone()).unwrap(),
            round: serde_json::from_value(ballot["round"].clone()).unwrap(),
            said: choice.into(),
            confidence: "0.9".to_owned(),
            justification_sha256: None,
            jti: format!("{n}-{proposal}-{choice}"),
            iat: self.node.now_s(),
            exp: None,
            seq: None,
        }
    }

    /// Casts a vote, which must be accepted.
    pub async fn cast(&self, n: u32, proposal: &str, choice: &str) -> Value {
        let claims = self.vote(n, proposal, choice).await;
        self.post("/votes").json(&ballot(n, &claims)).send().await.ok(201)
    }

    /// Lets the first `agents` agents vote for a proposal, so that voting closes.
    pub async fn approve(&self, proposal: &str, agents: u32) {
        for n in 1..=agents {
            self.cast(n, proposal, "for").await;
        }
        let proposal = self.read(&format!("/proposals/{proposal}")).await;
        assert_eq!(proposal["status"], "approved");
    }

    fn committee_of(&self, ordinal: u64) -> Committee {
        committee_of(&self.node.tables(), &self.node.genesis, ordinal)
    }

    fn statement(&self, ordinal: u64) -> Statement {
        let (tables, genesis) = (self.node.tables(), &self.node.genesis);
        let statement = query::statement(&tables, genesis, Ordinal(ordinal));
        statement.unwrap().unwrap()
    }

    /// Records the certificate of a closing. Returns its envelope.
    pub fn certify(&self, ordinal: u64) -> String {
        self.record(ordinal, &self.statement(ordinal), Vec::new())
    }

    /// Records that the committee contests a closing. Returns the envelope.
    pub fn contest(&self, ordinal: u64, omitted: Vec<OmittedBallot>) -> String {
        let shown = omitted.iter().map(|one| (one.seat, one.jws.as_str()));
        let statement = self.statement(ordinal).contested(objections_digest(shown));
        self.record(ordinal, &statement, omitted)
    }

    fn record(&self, ordinal: u64, statement: &Statement, omitted: Vec<OmittedBallot>) -> String {
        let committee = self.committee_of(ordinal);
        let envelope = certificate(&committee, 0, 7, ordinal, &statement.to_canonical());
        let answer = self.node.apply(Entry {
            principal: Principal::System,
            request: None,
            command: Command::RecordCertificate { ordinal: Ordinal(ordinal), envelope: envelope.clone(), omitted },
        });
        assert_eq!(answer.outcome, Ok(Receipt::Done));
        envelope
    }

    /// A checkpoint of the whole audit log, signed by the committee that certifies this closing.
    pub fn checkpoint(&self, ordinal: u64) -> String {
        let (tables, cluster) = (self.node.tables(), self.cluster_id());
        let committee = self.committee_of(ordinal);
        let size = query::core(&tables).unwrap().audit_entries;
        let root = query::tree_root(&tables, size).unwrap().unwrap();
        let extensions = [
            "incarnation 0".to_owned(),
            format!("epoch {}", committee.epoch()),
            format!("ordinal {ordinal}"),
            format!("chain {}", Digest::ZERO),
        ];
        let origin = format!("aegis/{cluster}");
        let body = CheckpointBody::new(origin, size, root, extensions.into()).unwrap();
        let text = body.to_text();
        let lines = quorum(&committee)
            .map(|(seat, secret)| note_key(&cluster, &committee, seat).line(&secret.sign(text.as_bytes())));
        Note::new(text.clone(), lines.collect()).unwrap().to_text()
    }

    /// Gives the node a seat with this checkpoint.
    pub fn seat(&self, epoch: u64, checkpoint: Option<String>) {
        let ordinals = [5, 4, 5, 0].map(Ordinal);
        *self.node.seat.lock().unwrap() = Some(SeatStanding {
            epoch,
            seat: SeatNo(2),
            view: 7,
            primary: SeatNo(3),
            changing_view: false,
            low: Ordinal(0),
            high: Ordinal(128),
            certified_through: Ordinal(4),
            committed: (0..).map(SeatNo).zip(ordinals).collect(),
            post_quantum_head: checkpoint.as_ref().map(|note| format!("cosigned: {note}")),
            head: checkpoint.as_ref().map(|note| format!("published: {note}")),
            checkpoint,
        });
    }

    /// The claims of a command. They have both `seq` and `jti`, for clusters with and without a committee.
    pub fn order(&self, sub: &str, ordered: &Ordered) -> CommandClaims {
        let seq = self.node.index() + 1;
        CommandClaims {
            aud: self.cluster_id(),
            sub: sub.to_owned(),
            order: ordered.claims(),
            jti: Some(format!("{sub} {seq}")),
            seq: Some(seq),
            iat: self.node.now_s(),
            exp: None,
        }
    }

    /// Adds the signature of agent `n` to the body of an act.
    pub fn signed(&self, n: u32, act: impl Into<Act>, mut body: Value) -> Value {
        body["signature"] = sign_command(n, &self.order(id(n).as_str(), &Ordered::Act(act.into()))).into();
        body
    }

    /// Gives an agent the key `n` too, with the administrator's signature.
    pub async fn add_key(&self, agent: &AgentId, n: u32) -> ServerReply {
        let act = acts::AddKey { agent: agent.clone(), key: secret(n).public().into(), attestation: None, proof: None };
        self.by_administrator(&format!("/agents/{agent}/keys/more"), &Ordered::Act(act.into()), json!({"key": jwk(n)}))
            .send()
            .await
    }

    pub fn end_key(&self, agent: &AgentId, n: u32) -> TestRequest {
        let kid = secret(n).public().kid();
        let act = acts::EndKey { agent: agent.clone(), kid };
        self.by_administrator(&format!("/agents/{agent}/keys/end"), &Ordered::Act(act.into()), json!({"kid": kid}))
    }

    pub async fn replace_key(&self, agent: &AgentId, n: u32) -> ServerReply {
        let ordered = Ordered::ReplaceKey { agent: agent.clone(), key: secret(n).public().into() };
        self.by_administrator(&format!("/agents/{agent}/keys"), &ordered, json!({"public_key": jwk(n)})).send().await
    }

    fn by_administrator(&self, path: &str, ordered: &Ordered, mut body: Value) -> TestRequest {
        body["signature"] = sign_command(ADMINISTRATOR, &self.order("administrator", ordered)).into();
        self.post(path).json(&body)
    }

    pub async fn delegate(&self, from: u32, to: u32) {
        let act = acts::Delegate { scope: DelegationScope::All, to: id(to) };
        self.post("/delegations").json(&self.signed(from, act, json!({"to": id(to)}))).send().await.done();
    }

    /// Takes a step with a proposal, by a command that an administrator signed.
    pub async fn take(&self, proposal: &str, step: Step) -> ServerReply {
        let ordered = Ordered::Step { proposal: proposal.parse().unwrap(), step };
        let signature = sign_command(ADMINISTRATOR, &self.order("administrator", &ordered));
        let path = format!("/proposals/{proposal}/{}", step.kind());
        let ask = self.post(&path).json(&json!({"signature": signature}));
        ask.send().await
    }

    /// Signs a proposal's document as its author.
    pub fn sign_proposal(&self, n: u32, document: &Value, jti: &str) -> String {
        let canonical = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        let claims = ProposalClaims {
            aud: self.cluster_id(),
            sub: id(n).into(),
            digest: Digest::of(canonical),
            jti: jti.to_owned(),
            iat: self.node.now_s(),
            exp: None,
        };
        jws::sign(Typ::PROPOSAL, &secret(n), &claims).unwrap()
    }
}

/// The request body for a vote with these claims.
pub fn ballot(signer: u32, claims: &VoteClaims) -> Value {
    let signature = sign_vote(signer, claims);
    let confidence: Value = serde_json::from_str(&claims.confidence).unwrap_or(json!(1));
    json!({
        "proposal_id": claims.proposal, "vote": claims.said.choice(), "confidence": confidence,
        "signature": signature,
    })
}

/// The document of a decision with additional fields.
pub fn document(extra: Value) -> Value {
    let mut document = json!({
        "title": "Where to meet", "description": "In spring.", "type": "decision",
        "content": {"place": "Lisbon", "budget": 1e3},
    });
    for (field, value) in extra.as_object().unwrap() {
        document[field] = value.clone();
    }
    document
}

/// The first seats that form a quorum, with their keys.
fn quorum(committee: &Committee) -> impl Iterator<Item = (SeatNo, SecretKey)> {
    let seats = committee.seats();
    let lowest = seats.iter().take(seats.quorum().into());
    lowest.map(|seat| (seat, validator(committee.key(seat).unwrap())))
}

/// The key under which a seat of `v0`, `v1`, ... signs checkpoints.
pub fn note_key(cluster: &Digest, committee: &Committee, seat: SeatNo) -> NoteKey {
    let name = format!("aegis/{cluster}/v{seat}");
    NoteKey::new(name, *committee.key(seat).unwrap()).unwrap()
}

/// Returns two ballots of a voter that contradict each other, also where votes may change.
pub async fn contradicting(world: &ApiWorld, voter: u32, proposal: &str, choices: [&str; 2]) -> [Value; 2] {
    let one = world.vote(voter, proposal, choices[0]).await;
    let other = world.vote(voter, proposal, choices[1]).await;
    [one, other].map(|claims| ballot(voter, &VoteClaims { seq: Some(1), ..claims }))
}

/// A world in which `a1` asks `a2` for the approval `prop_1`.
pub async fn with_an_approval() -> ApiWorld {
    let world = ApiWorld::with_committee(4, 2).await;
    let mut document = json!({
        "type": "approval", "title": "Deploy", "description": "", "electorate": ["a2"], "quorum": "1/1",
        "content": {"requester": "a1", "run_sha256": Digest::of("drawn"), "action": {}},
    });
    document["signature"] = world.sign_proposal(1, &document, "ask").into();
    let answer = world.post("/approvals").json(&document).send().await;
    answer.ok(201);
    world
}
