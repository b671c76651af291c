//! Ballots, which voters sign.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::value::SeqAccessDeserializer;
use serde::de::{self, Deserializer, SeqAccess, Visitor};
use serde::{Deserialize, Serialize};

use crate::digest::Digest;
use crate::json::{OwnText, present};
use crate::secret::EncryptedBallot;

/// A ballot: payload of [`crate::Typ::VOTE`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "VoteMembers", into = "VoteMembers")]
pub struct VoteClaims {
    /// Cluster id.
    pub aud: Digest,
    /// Agent id of the voter.
    pub sub: String,
    /// Proposal id.
    pub proposal: String,
    /// The proposal's voting digest, which covers its document, policy, options, electorate and
    /// deadline.
    pub digest: Digest,
    /// Round of voting, from 1.
    pub round: u32,
    pub said: BallotAnswer,
    /// A decimal between 0 and 1. It is text because the exact digits are signed.
    pub confidence: String,
    /// SHA-256 of the justification; absent if there is none.
    pub justification_sha256: Option<Digest>,
    /// An id that is unique among the statements of this signer.
    pub jti: String,
    /// Time of signing.
    pub iat: i64,
    /// Expiry time.
    pub exp: Option<i64>,
    /// If voters may change their votes, the ballot with the highest `seq` counts.
    pub seq: Option<u64>,
}

/// The voter's answer. The proposal's voting method determines which of these members a ballot has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BallotAnswer {
    /// `choice`: `for`, `against`, `abstain`, or one of the options.
    Choice(String),
    /// `approvals`: the approved options.
    Approvals(Vec<String>),
    /// `ranking`: the options, best first.
    Ranking(Vec<Rank>),
    /// `allocation`: the credits for each option, or for `for` or `against`.
    Allocation(BTreeMap<String, u32>),
    /// `encrypted`: the encrypted choice of a secret vote. Only [`SecretVoteClaims`] reads this member.
    Encrypted(EncryptedBallot),
}

impl BallotAnswer {
    /// Whether the answer is `against` or `abstain`.
    pub fn holds_back(&self) -> bool {
        matches!(self, Self::Choice(choice) if choice == "against" || choice == "abstain")
    }

    /// Returns the choice if the ballot has one.
    pub fn choice(&self) -> Option<&str> {
        match self {
            Self::Choice(choice) => Some(choice),
            _ => None,
        }
    }
}

impl From<&str> for BallotAnswer {
    fn from(choice: &str) -> Self {
        Self::Choice(choice.to_owned())
    }
}

/// A rank in a ranking: one option, or several options that tie.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Rank {
    One(String),
    Equal(Vec<String>),
}

impl<'de> Deserialize<'de> for Rank {
    /// Decides by the first token which kind of rank follows. An untagged enum of serde would lose the position of an
    /// error.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Form;
        impl<'de> Visitor<'de> for Form {
            type Value = Rank;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(&OwnText("an option or an array of options"), f)
            }

            fn visit_str<E: de::Error>(self, option: &str) -> Result<Rank, E> {
                Ok(Rank::One(option.to_owned()))
            }

            fn visit_seq<A: SeqAccess<'de>>(self, seq: A) -> Result<Rank, A::Error> {
                Vec::deserialize(SeqAccessDeserializer::new(seq)).map(Rank::Equal)
            }
        }
        deserializer.deserialize_any(Form)
    }
}

/// The members of the JSON object.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct VoteMembers {
    aud: Digest,
    sub: String,
    proposal: String,
    digest: Digest,
    round: u32,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    choice: Option<String>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    approvals: Option<Vec<String>>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    ranking: Option<Vec<Rank>>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    allocation: Option<BTreeMap<String, u32>>,
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    encrypted: Option<EncryptedBallot>,
    confidence: String,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    justification_sha256: Option<Digest>,
    jti: String,
    iat: i64,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    exp: Option<i64>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    seq: Option<u64>,
}

impl TryFrom<VoteMembers> for VoteClaims {
    type Error = OwnText<&'static str>;

    fn try_from(members: VoteMembers) -> Result<Self, Self::Error> {
        let said = (members.choice, members.approvals, members.ranking, members.allocation);
        let said = match said {
            (Some(choice), None, None, None) => BallotAnswer::Choice(choice),
            (None, Some(approvals), None, None) => BallotAnswer::Approvals(approvals),
            (None, None, Some(ranking), None) => BallotAnswer::Ranking(ranking),
            (None, None, None, Some(allocation)) => BallotAnswer::Allocation(allocation),
            _ => {
                return Err(OwnText("a ballot has one of `choice`, `approvals`, `ranking` and `allocation`"));
            }
        };
        Ok(Self {
            aud: members.aud,
            sub: members.sub,
            proposal: members.proposal,
            digest: members.digest,
            round: members.round,
            said,
            confidence: members.confidence,
            justification_sha256: members.justification_sha256,
            jti: members.jti,
            iat: members.iat,
            exp: members.exp,
            seq: members.seq,
        })
    }
}

impl From<VoteClaims> for VoteMembers {
    fn from(claims: VoteClaims) -> Self {
        let (mut choice, mut approvals, mut ranking, mut allocation) = (None, None, None, None);
        let mut encrypted = None;
        match claims.said {
            BallotAnswer::Choice(said) => choice = Some(said),
            BallotAnswer::Approvals(said) => approvals = Some(said),
            BallotAnswer::Ranking(said) => ranking = Some(said),
            BallotAnswer::Allocation(said) => allocation = Some(said),
            BallotAnswer::Encrypted(said) => encrypted = Some(said),
        }
        Self {
            aud: claims.aud,
            sub: claims.sub,
            proposal: claims.proposal,
            digest: claims.digest,
            round: claims.round,
            choice,
            approvals,
            ranking,
            allocation,
            encrypted,
            confidence: claims.confidence,
            justification_sha256: claims.justification_sha256,
            jti: claims.jti,
            iat: claims.iat,
            exp: claims.exp,
            seq: claims.seq,
        }
    }
}

/// A ballot of a secret vote: also a payload of [`crate::Typ::VOTE`].
///
/// It has a type of its own because refusals list the members that [`VoteClaims`] can have, and all versions have to
/// refuse a ballot with the same words.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SecretVoteClaims {
    aud: Digest,
    sub: String,
    proposal: String,
    digest: Digest,
    round: u32,
    encrypted: EncryptedBallot,
    confidence: String,
    jti: String,
    iat: i64,
    #[serde(default, with = "present")]
    exp: Option<i64>,
    #[serde(default, with = "present")]
    seq: Option<u64>,
}

impl From<SecretVoteClaims> for VoteClaims {
    fn from(claims: SecretVoteClaims) -> Self {
        Self {
            aud: claims.aud,
            sub: claims.sub,
            proposal: claims.proposal,
            digest: claims.digest,
            round: claims.round,
            said: BallotAnswer::Encrypted(claims.encrypted),
            confidence: claims.confidence,
            justification_sha256: None,
            jti: claims.jti,
            iat: claims.iat,
            exp: claims.exp,
            seq: claims.seq,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::json::{Limits, from_slice_strict};

    fn read(claims: &Value) -> Result<VoteClaims, String> {
        let text = claims.to_string();
        from_slice_strict(text.as_bytes(), Limits::default()).map_err(|error| error.stable_text())
    }

    fn vote(member: &str, said: Value) -> Value {
        let mut claims = json!({
            "aud": Digest::of("cluster"), "sub": "agent-7", "proposal": "prop_1",
            "digest": Digest::of("voting"), "round": 1, "confidence": "0.9",
            "jti": "1", "iat": 1_800_000_000,
        });
        claims[member] = said;
        claims
    }

    fn votes() -> Vec<(&'static str, Value)> {
        let said = [
            ("choice", json!("for")),
            ("approvals", json!(["a", "b"])),
            ("ranking", json!(["a", ["b", "c"]])),
            ("allocation", json!({"a": 9, "b": 1})),
        ];
        said.into_iter().map(|(member, said)| (member, vote(member, said))).collect()
    }

    const OPTIONAL: [&str; 3] = ["justification_sha256", "exp", "seq"];

    fn full(claims: &Value) -> Value {
        let mut full = claims.clone();
        let optional = [json!(Digest::of("why")), json!(2), json!(u64::MAX)];
        for (member, value) in OPTIONAL.into_iter().zip(optional) {
            full[member] = value;
        }
        full
    }

    #[test]
    fn ballots_are_written_as_they_are_read() {
        for (_, claims) in votes() {
            for claims in [full(&claims), claims] {
                let read = read(&claims).unwrap();
                assert_eq!(serde_json::to_value(read).unwrap(), claims);
            }
        }
    }

    #[test]
    fn only_secret_votes_have_encrypted_ballots() {
        let claims = vote("encrypted", json!("AAEC"));
        let words = read(&claims).unwrap_err();
        assert!(words.contains("(/encrypted): unknown field"), "{words}");
        let text = claims.to_string();
        let secret: SecretVoteClaims = from_slice_strict(text.as_bytes(), Limits::default()).unwrap();
        let vote = VoteClaims::from(secret);
        let ballot = EncryptedBallot::from_bytes(vec![0, 1, 2]);
        assert_eq!(vote.said, BallotAnswer::Encrypted(ballot));
        assert_eq!(serde_json::to_value(vote).unwrap(), claims);
    }

    #[test]
    fn a_ballot_has_exactly_one_choice() {
        for (member, claims) in votes() {
            let mut silent = claims.clone();
            silent.as_object_mut().unwrap().remove(member);
            assert!(read(&silent).unwrap_err().contains("one of `choice`"));
            for (other, also) in votes().into_iter().filter(|(other, _)| *other != member) {
                let mut twice = claims.clone();
                twice[other] = also[other].clone();
                let words = read(&twice).unwrap_err();
                assert!(words.contains("one of `choice`"), "{words}");
            }
        }
    }

    #[test]
    fn members_of_a_ballot_are_required_typed_and_known() {
        let full = full(&vote("choice", json!("for")));
        for member in full.as_object().unwrap().keys() {
            let mut without = full.clone();
            without.as_object_mut().unwrap().remove(member);
            assert_eq!(read(&without).is_ok(), OPTIONAL.contains(&member.as_str()), "{member}");
            for odd in [json!(null), json!({}), json!([]), json!(false)] {
                let mut claims = full.clone();
                claims[member] = odd;
                let words = read(&claims).unwrap_err();
                assert!(words.contains(&format!("(/{member}")), "{words}");
            }
        }
        let words = read(&vote("extra", json!(1))).unwrap_err();
        assert!(words.contains("(/extra): unknown field; the known ones are `aud`"), "{words}");
        for (member, value) in [
            ("ranking", json!(["a", 1])),
            ("ranking", json!([["a", ["b"]]])),
            ("allocation", json!({"a": -1})),
            ("allocation", json!({"a": 1.5})),
            ("allocation", json!({"a": 1_u64 << 32})),
            ("approvals", json!("a")),
        ] {
            let words = read(&vote(member, value)).unwrap_err();
            assert!(words.contains(&format!("(/{member}")), "{words}");
        }
    }

    #[test]
    fn times_and_counts_are_integers_and_a_confidence_is_text() {
        for (member, value) in [
            ("iat", json!(1.5)),
            ("iat", json!(1.0)),
            ("iat", json!("1800000000")),
            ("iat", json!(u64::MAX)),
            ("exp", json!(1e3)),
            ("round", json!(-1)),
            ("round", json!(1_u64 << 32)),
            ("seq", json!(-1)),
        ] {
            let mut claims = vote("choice", json!("for"));
            claims[member] = value;
            let words = read(&claims).unwrap_err();
            let expected = format!("(/{member}): expected an integer from ");
            assert!(words.contains(&expected), "{words}");
        }
        let mut claims = vote("choice", json!("for"));
        claims["confidence"] = json!(0.9);
        assert!(read(&claims).is_err());
    }
}
