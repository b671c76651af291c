//! A small cluster for tests: tables in memory, agents with keys, and a clock that tests control.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use aegis_crypto::claims::{AgentType, CommandClaims, RegistrationClaims, VoteClaims};
use aegis_crypto::{Committee, Digest, Fingerprint, Signatures, VerifiedSignatures};
use aegis_ledger::*;

use crate::genesis::genesis_with;
use crate::keys::*;
use crate::recorder::Recorder;
use crate::statements::*;
use crate::tables::{CountedTables, Tables};

/// A ledger with its tables, a clock and a log index.
pub struct World {
    pub genesis: Genesis,
    pub ledger: Ledger,
    pub tables: Tables,
    pub index: u64,
    pub now: u64,
    pub events: Vec<EventKind>,
    /// The number of rows that the entries have read since this copy was made.
    pub rows_read: u64,
    /// The entries that were applied, if a test records them for a replay.
    pub log: Option<Log>,
    /// The answers to the entries in `log`.
    pub answers: Vec<Answer>,
    /// The `seq` of all ballots.
    seq: Option<u64>,
    recorder: Option<Recorder>,
}

/// Log entries with their times.
pub type Log = Vec<(u64, Entry)>;

pub const START_MS: u64 = 1_780_000_000_000;

impl Default for World {
    fn default() -> Self {
        Self::new()
    }
}

impl World {
    pub fn new() -> Self {
        Self::with_committee(0)
    }

    /// Creates a cluster with a committee of this size.
    pub fn with_committee(seats: u32) -> Self {
        Self::with_committee_at(Level::LATEST, seats)
    }

    /// Creates a cluster for the test of a rule that only some levels have.
    pub fn at(level: Level) -> Self {
        Self::with_committee_at(level, 0)
    }

    pub fn with_committee_at(level: Level, seats: u32) -> Self {
        Self::empty(genesis_with(seats)).raised_to(level)
    }

    /// Creates a cluster without a log entry, which is at level 1.
    pub fn empty(genesis: Genesis) -> Self {
        Self {
            ledger: Ledger::load(&Tables::default(), &genesis).unwrap(),
            recorder: Recorder::if_wanted(&genesis),
            genesis,
            tables: Tables::default(),
            index: 0,
            now: START_MS,
            rows_read: 0,
            events: Vec::new(),
            log: None,
            answers: Vec::new(),
            seq: None,
        }
    }

    /// Like [`Self::empty`], but records the entries and their answers.
    pub fn recording(genesis: Genesis) -> Self {
        Self { log: Some(Log::new()), ..Self::empty(genesis) }
    }

    pub const fn recorded(&self) -> &Log {
        self.log.as_ref().unwrap()
    }

    /// Raises the cluster to this level, unless it has a higher one.
    pub fn raised_to(mut self, level: Level) -> Self {
        self.apply(raising(level)).outcome.unwrap();
        self
    }

    /// Gives all ballots the same `seq`, so that a voter's second answer contradicts the first at every level.
    pub fn and_equal_seqs(mut self) -> Self {
        self.seq = Some(1);
        self
    }

    pub fn level(&self) -> Level {
        self.ledger.core().level
    }

    /// Creates a cluster with `count` attested agents, `a1` to `a<count>`. Each has the key with its number.
    pub fn with_agents(count: u32) -> Self {
        Self::new().and_agents(count)
    }

    pub fn and_agents(mut self, count: u32) -> Self {
        let registrations = (1..=count).map(|n| self.attested(n)).collect();
        for receipt in self.register(registrations) {
            receipt.unwrap();
        }
        self
    }

    pub fn apply(&mut self, entry: Entry) -> Answer {
        if let Some(log) = &mut self.log {
            log.push((self.now, entry.clone()));
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.add(self.now, &entry);
        }
        self.index += 1;
        let counted = CountedTables { tables: self.tables.clone(), reads: Arc::default() };
        let applied = self.ledger.apply(&counted, LogIndex(self.index), LedgerTime(self.now), entry).unwrap();
        self.rows_read += counted.reads.load(Ordering::SeqCst);
        // Otherwise the next write would copy all rows.
        drop(counted);
        for Change { table, value, .. } in &applied.changes {
            let is_known = value.is_none() || table.level() <= self.level();
            assert!(is_known, "{table:?} has a row at level {}", self.level());
        }
        self.tables.write(applied.changes);
        self.events.extend(applied.events.into_iter().map(|event| event.kind));
        if self.log.is_some() {
            self.answers.push(applied.answer.clone());
        }
        applied.answer
    }

    pub fn run(&mut self, principal: Principal, command: Command) -> Result<Receipt, Refusal> {
        self.apply(Entry { principal, request: None, command }).outcome
    }

    pub fn admin(&mut self, command: Command) -> Result<Receipt, Refusal> {
        self.run(Principal::Administrator, command)
    }

    pub fn tick_at(&mut self, now: u64) {
        self.now = now;
        self.run(Principal::System, Command::Tick).unwrap();
    }

    pub fn register(&mut self, registrations: Vec<Registration>) -> Vec<Result<AgentReceipt, Refusal>> {
        match self.admin(Command::RegisterAgents(registrations)).unwrap() {
            Receipt::Agents(receipts) => receipts,
            other => panic!("{other:?}"),
        }
    }

    pub fn attested(&self, n: u32) -> Registration {
        self.attested_as(n, AgentType::Human)
    }

    pub fn attested_as(&self, n: u32, agent_type: AgentType) -> Registration {
        let registration = Registration { agent_type, ..unattested(n) };
        attest(&self.genesis, registration, n)
    }

    pub fn claims(&self, registration: &Registration) -> RegistrationClaims {
        registration_claims(&self.genesis, registration)
    }

    /// Returns the claims of a valid order.
    pub fn order(&self, by: &Principal, ordered: &Ordered) -> CommandClaims {
        CommandClaims {
            aud: self.genesis.cluster_id(),
            sub: by.to_string(),
            order: ordered.claims(),
            jti: None,
            seq: Some(self.index + 1),
            iat: (self.now / 1_000) as i64,
            exp: None,
        }
    }

    /// Gives a command with a statement that is signed with the key number `signer`, which need not belong to the
    /// principal.
    pub fn give(
        &mut self,
        by: Principal,
        ordered: Ordered,
        signer: u32,
        claims: &CommandClaims,
    ) -> Result<Receipt, Refusal> {
        self.run(by, signed(ordered, signer, claims))
    }

    /// Gives a command that its principal has signed with the key number `signer`.
    pub fn order_by(&mut self, by: Principal, signer: u32, ordered: Ordered) -> Result<Receipt, Refusal> {
        let claims = self.order(&by, &ordered);
        self.give(by, ordered, signer, &claims)
    }

    /// Gives a command that an administrator has signed.
    pub fn administer(&mut self, ordered: Ordered) -> Result<Receipt, Refusal> {
        self.order_by(Principal::Administrator, ADMINISTRATOR, ordered)
    }

    /// Submits a decision with extra fields, and opens its voting.
    pub fn propose_with(&mut self, extra: serde_json::Value) -> Result<ProposalNo, Refusal> {
        let mut document = serde_json::json!({
            "title": "T", "description": "D", "type": "decision", "content": {}, "open": true,
        });
        for (field, value) in extra.as_object().unwrap() {
            document[field] = value.clone();
        }
        self.propose_document(Principal::Administrator, &document.to_string())
    }

    pub fn propose(&mut self) -> ProposalNo {
        self.propose_with(serde_json::json!({})).unwrap()
    }

    pub fn propose_document(&mut self, author: Principal, raw: &str) -> Result<ProposalNo, Refusal> {
        self.submit(author, aegis_crypto::canonicalize(raw, 16).unwrap(), None)
    }

    /// Like [`Self::propose_document`], with the signature of the agent `author`.
    pub fn propose_signed(&mut self, author: u32, raw: &str) -> Result<ProposalNo, Refusal> {
        let document = aegis_crypto::canonicalize(raw, 16).unwrap();
        let claims = aegis_crypto::claims::ProposalClaims {
            aud: self.genesis.cluster_id(),
            sub: id(author).into(),
            digest: aegis_crypto::Digest::of(&document),
            jti: self.index.to_string(),
            iat: (self.now / 1_000).try_into().unwrap(),
            exp: None,
        };
        let signature = aegis_crypto::jws::sign(aegis_crypto::Typ::PROPOSAL, &secret(author), &claims).unwrap();
        self.submit(agent(author), document, Some(signature))
    }

    fn submit(
        &mut self,
        author: Principal,
        document: String,
        signature: Option<String>,
    ) -> Result<ProposalNo, Refusal> {
        match self.run(author, Command::Propose { document, signature })? {
            Receipt::Proposed { proposal, .. } => Ok(proposal),
            other => panic!("{other:?}"),
        }
    }

    pub fn view(&self, no: ProposalNo) -> query::ProposalView {
        query::proposal(&self.tables, no).unwrap().unwrap()
    }

    /// Returns the evidence on a proposal.
    pub fn evidence(&self, no: ProposalNo) -> Vec<EvidenceRecord> {
        let evidence = query::evidence(&self.tables, no, None, 1_000).unwrap();
        evidence.items.into_iter().map(|(_, piece)| piece).collect()
    }

    pub fn status(&self, no: ProposalNo) -> Status {
        self.view(no).record.status
    }

    /// Returns the claims of a valid ballot.
    pub fn vote(&self, voter: u32, no: ProposalNo, choice: Choice) -> VoteClaims {
        let record = self.view(no).record;
        VoteClaims {
            aud: self.genesis.cluster_id(),
            sub: id(voter).into(),
            proposal: no.to_string(),
            digest: record.frozen.map_or(Digest::ZERO, |frozen| frozen.voting_digest),
            round: record.round,
            said: choice.as_str().into(),
            confidence: "1".to_owned(),
            justification_sha256: None,
            jti: format!("{voter}-{no}-{choice:?}"),
            iat: (self.now / 1_000) as i64,
            exp: None,
            seq: self.seq,
        }
    }

    pub fn sign(&self, voter: u32, claims: &VoteClaims) -> Ballot {
        Ballot { jws: sign_vote(voter, claims), justification: None }
    }

    pub fn cast_ballot(&mut self, ballot: Ballot) -> Result<CastReceipt, Refusal> {
        match self.run(Principal::Voters, Command::Cast(vec![ballot])).unwrap() {
            Receipt::Cast(mut receipts) => receipts.remove(0),
            other => panic!("{other:?}"),
        }
    }

    pub fn cast(&mut self, voter: u32, no: ProposalNo, choice: Choice) -> Result<CastReceipt, Refusal> {
        let ballot = self.sign(voter, &self.vote(voter, no, choice));
        self.cast_ballot(ballot)
    }

    /// Lets all these voters vote for a proposal, which must then be approved.
    pub fn approve(&mut self, no: ProposalNo, voters: std::ops::RangeInclusive<u32>) {
        for voter in voters {
            self.cast(voter, no, Choice::For).unwrap();
        }
        assert_eq!(self.status(no), Status::Approved);
    }

    /// Returns a copy of the cluster.
    pub fn again(&self) -> Self {
        Self {
            genesis: self.genesis.clone(),
            ledger: Ledger::load(&self.tables, &self.genesis).unwrap(),
            tables: self.tables.clone(),
            events: Vec::new(),
            rows_read: 0,
            log: None,
            answers: Vec::new(),
            recorder: self.recorder.clone(),
            ..*self
        }
    }

    /// Restarts the ledger from its tables, and checks that its state is the same.
    pub fn restart(&mut self) {
        let again = Ledger::load(&self.tables, &self.genesis).unwrap();
        assert_eq!(again, self.ledger);
        self.ledger = again;
    }

    pub fn statement(&self, ordinal: u64) -> Option<Statement> {
        query::statement(&self.tables, &self.genesis, Ordinal(ordinal)).unwrap()
    }

    pub fn epoch_of(&self, ordinal: u64) -> Epoch {
        query::epoch_of(&self.tables, &self.genesis, Ordinal(ordinal)).unwrap().unwrap()
    }

    /// Returns the committee that certifies a closing.
    pub fn committee_of(&self, ordinal: u64) -> Committee {
        committee_of(&self.tables, &self.genesis, ordinal)
    }

    /// Returns a valid certificate of a closing.
    pub fn certificate(&self, ordinal: u64) -> String {
        let statement = self.statement(ordinal).unwrap().to_canonical();
        certificate(&self.committee_of(ordinal), 0, 0, ordinal, &statement)
    }

    pub fn record(&mut self, ordinal: u64, envelope: String) -> Result<Receipt, Refusal> {
        self.record_contested(ordinal, envelope, &[])
    }

    /// Records a certificate, with the omitted ballots if it contests the closing.
    pub fn record_contested(
        &mut self,
        ordinal: u64,
        envelope: String,
        omitted: &[OmittedBallot],
    ) -> Result<Receipt, Refusal> {
        let command = Command::RecordCertificate { ordinal: Ordinal(ordinal), envelope, omitted: omitted.to_vec() };
        self.run(Principal::System, command)
    }

    pub fn certify(&mut self, ordinal: u64) {
        let envelope = self.certificate(ordinal);
        self.record(ordinal, envelope).unwrap();
    }

    /// Certifies the closings that wait for a certificate and have a statement.
    pub fn certify_waiting(&mut self) {
        for (ordinal, _) in query::uncertified(&self.tables, None, 100).unwrap().items {
            if self.statement(ordinal.0).is_some() {
                self.certify(ordinal.0);
            }
        }
    }

    /// Proposes a change of the committee, and opens its voting.
    pub fn propose_change(&mut self, change: serde_json::Value) -> Result<ProposalNo, Refusal> {
        self.propose_with(serde_json::json!({
            "type": "configuration_change", "content": {"committee": change},
        }))
    }

    /// Casts a ballot. `alter` can change the signed claims.
    pub fn cast_altered(
        &mut self,
        voter: u32,
        no: ProposalNo,
        alter: impl FnOnce(&mut VoteClaims),
    ) -> Result<CastReceipt, Refusal> {
        let mut claims = self.vote(voter, no, Choice::For);
        alter(&mut claims);
        let ballot = self.sign(voter, &claims);
        self.cast_ballot(ballot)
    }
}

/// A signature cache that claims to know every signature. A real node must never use it; tests use it to show that the
/// ledger asks the cache.
pub fn accept_all_signatures() -> Signatures {
    struct TrustedSignatures;
    impl VerifiedSignatures for TrustedSignatures {
        fn is_verified(&self, _: &Fingerprint) -> bool {
            true
        }

        fn remember(&self, _: Fingerprint) {}
    }
    Signatures::of(Arc::new(TrustedSignatures))
}

/// The entry that raises a cluster to this level. It changes nothing in a cluster with a higher level.
pub fn raising(to: Level) -> Entry {
    Entry { principal: Principal::System, request: None, command: Command::RaiseLevel { to } }
}
