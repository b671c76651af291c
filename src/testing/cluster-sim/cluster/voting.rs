//! Agents, proposals, ballots and certificates. The agent `a<n>` has the test kit's key number n.

use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Certificate, Digest, Jwk, SecretKey, Typ, jws};
use aegis_ledger::{Genesis, Statement};
use aegis_testkit::{secret, sign_vote};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{AGENTS, Answer, Cluster};
use crate::order::{CLUB_KEYS, CLUB_MEMBERS};

/// Everything that the voters of a round sign.
#[derive(Clone, Debug, Deserialize)]
pub struct BallotTerms {
    pub aud: Digest,
    pub proposal: String,
    pub digest: Digest,
    pub round: u32,
}

/// A decision whose vote opens at once.
pub fn proposal(title: &str, seconds: u64) -> Value {
    json!({"title": title, "description": "", "type": "decision", "content": {}, "open": true, "voting_period_s": seconds})
}

impl Cluster {
    pub fn genesis(&self) -> Genesis {
        Genesis::parse(self.read("c/genesis.json").into_bytes()).unwrap()
    }

    /// Starts all nodes, registers the agents, and makes node 1 the leader.
    pub fn begin(&mut self) {
        self.start_all();
        self.attest(AGENTS);
        self.lead(1);
    }

    /// Registers the agents `a1` to `a<count>` with the registrar's attestation.
    pub fn attest(&mut self, count: u32) {
        self.attest_with_prefix("", 0, count);
    }

    /// Creates a public space with attested members, and returns its id.
    pub fn found_club(&mut self) -> String {
        self.cli_ok("space create club --public");
        let space = self.get(1, "/spaces/club").is(200)["id"].as_str().unwrap().to_owned();
        self.attest_with_prefix(&format!("{space}."), CLUB_KEYS, CLUB_MEMBERS);
        space
    }

    fn attest_with_prefix(&mut self, prefix: &str, first_key: u32, count: u32) {
        let registrar = SecretKey::from_pem(&self.read("c/operator/registrar.pem")).unwrap();
        let aud = self.genesis().cluster_id();
        let agents = Vec::from_iter((1..=count).map(|n| {
            let (id, jwk) = (format!("{prefix}a{n}"), Jwk::from(secret(first_key + n).public()));
            let claims = json!({"aud": aud, "agent_id": id, "type": "llm", "weight": 1, "jwk": jwk});
            let sign = |key| jws::sign(Typ::REGISTRATION, key, &claims).unwrap();
            json!({"agent_id": id, "name": format!("Agent {n}"), "type": "llm", "public_key": jwk,
                   "attestation": sign(&registrar), "proof": sign(&secret(first_key + n))})
        }));
        let body = self.post(1, "/agents/batch", &json!({"agents": agents})).is(200);
        for result in body["results"].as_array().unwrap() {
            assert_eq!(result["status"], 201, "{result}");
        }
    }

    /// Opens a vote that lasts this many seconds.
    #[track_caller]
    pub fn open(&mut self, id: u64, title: &str, seconds: u64) -> BallotTerms {
        let body = self.post(id, "/proposals", &proposal(title, seconds)).is(201);
        self.ballot(id, body["proposal_id"].as_str().unwrap())
    }

    /// Opens a vote of an hour.
    #[track_caller]
    pub fn propose(&mut self, id: u64, title: &str) -> BallotTerms {
        self.open(id, title, 3_600)
    }

    /// Writes this many entries.
    #[track_caller]
    pub fn fill(&mut self, id: u64, count: u32) {
        for _ in 0..count {
            self.post(id, "/proposals", &proposal("Filler", 3_600)).is(201);
        }
    }

    #[track_caller]
    pub fn ballot(&mut self, id: u64, proposal: &str) -> BallotTerms {
        self.try_ballot(id, proposal).expect("the node shows the ballot form")
    }

    pub fn try_ballot(&mut self, id: u64, proposal: &str) -> Option<BallotTerms> {
        let answer = self.try_get(id, &format!("/proposals/{proposal}/ballot"))?;
        serde_json::from_value(answer.body).ok()
    }

    pub fn claims(&mut self, terms: &BallotTerms, voter: u32, choice: &str) -> VoteClaims {
        VoteClaims {
            aud: terms.aud,
            sub: format!("a{voter}"),
            proposal: terms.proposal.clone(),
            digest: terms.digest,
            round: terms.round,
            said: choice.into(),
            confidence: "1".to_owned(),
            justification_sha256: None,
            jti: format!("{:016x}", self.world.random.next()),
            iat: (self.now_ms() / 1_000).cast_signed(),
            exp: None,
            seq: None,
        }
    }

    /// The body of `POST /votes`.
    pub fn signed(signer: u32, claims: &VoteClaims) -> Value {
        let signature = sign_vote(signer, claims);
        json!({"proposal_id": claims.proposal, "vote": claims.said.choice(), "signature": signature})
    }

    #[track_caller]
    pub fn vote(&mut self, id: u64, terms: &BallotTerms, voter: u32, choice: &str) -> Answer {
        let claims = self.claims(terms, voter, choice);
        self.post(id, "/votes", &Self::signed(voter, &claims))
    }

    /// Lets all agents vote for a proposal, which ends its vote.
    #[track_caller]
    pub fn approve(&mut self, id: u64, terms: &BallotTerms) {
        for voter in 1..=AGENTS {
            self.vote(id, terms, voter, "for").is(201);
        }
    }

    /// Lets the agents vote for a proposal that is open, until a request fails.
    pub fn try_approve(&mut self, id: u64, proposal: &str) {
        let Some(terms) = self.try_ballot(id, proposal) else {
            return;
        };
        for voter in 1..=AGENTS {
            let ballot = Self::signed(voter, &self.claims(&terms, voter, "for"));
            let answer = self.try_post(id, "/votes", None, &ballot);
            if answer.is_none_or(|it| it.status >= 500) {
                return;
            }
        }
    }

    /// Returns the id of a new proposal that all agents have approved.
    #[track_caller]
    pub fn decide(&mut self, id: u64, title: &str) -> String {
        let terms = self.propose(id, title);
        self.approve(id, &terms);
        terms.proposal
    }

    /// Waits until a node has the certificate of a proposal, and returns its envelope.
    #[track_caller]
    pub fn certificate(&mut self, id: u64, proposal: &str) -> String {
        let path = format!("/proposals/{proposal}/certificate");
        let what = format!("{proposal} is certified on node {id}");
        self.until(&what, |this| this.get_stale(id, &path)).text
    }

    /// Verifies a certificate of the first committee.
    pub fn verify(&self, envelope: &str) -> Certificate {
        let certificate = Certificate::parse(envelope.as_bytes()).unwrap();
        certificate.verify(self.genesis().committee().unwrap()).unwrap()
    }

    /// Waits for a certificate of the first committee, verifies it, and returns its statement.
    #[track_caller]
    pub fn certified(&mut self, id: u64, proposal: &str) -> Statement {
        let envelope = self.certificate(id, proposal);
        Statement::parse(self.verify(&envelope).statement()).unwrap()
    }
}
