//! The ballots that voters sign.

use aegis_crypto::Digest;
use aegis_crypto::claims::VoteClaims;
use aegis_testkit::sign_vote;
use serde_json::{Value, json};

/// Everything that the voters of a proposal sign.
#[derive(Clone)]
pub struct BallotTerms {
    pub aud: Digest,
    pub proposal: String,
    pub digest: Digest,
}

impl BallotTerms {
    pub fn claims(&self, voter: u32, choice: &str) -> VoteClaims {
        let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap();
        VoteClaims {
            aud: self.aud,
            sub: format!("a{voter}"),
            proposal: self.proposal.clone(),
            digest: self.digest,
            round: 1,
            said: choice.into(),
            confidence: "1".to_owned(),
            justification_sha256: None,
            jti: uuid(),
            iat: i64::try_from(now.as_secs()).unwrap(),
            exp: None,
            seq: None,
        }
    }

    /// The body of `POST /votes`.
    pub fn vote(&self, voter: u32, choice: &str) -> Value {
        Self::signed(voter, &self.claims(voter, choice))
    }

    /// The body of `POST /votes` for modified claims.
    pub fn signed(voter: u32, claims: &VoteClaims) -> Value {
        let signature = sign_vote(voter, claims);
        json!({"proposal_id": claims.proposal, "vote": claims.said.choice(), "signature": signature})
    }
}

/// A random id.
pub fn uuid() -> String {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).unwrap();
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
