//! The limits and the parsers that depend on the level.

use aegis_crypto::claims::{SecretVoteClaims, VoteClaims};
use aegis_crypto::json::{digits, parse_inexactly};
use aegis_crypto::{Jws, JwsError};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};

use crate::types::number::NumberError;
use crate::types::{Level, Ppb, PresentRule};

/// The maximum number of electors that a proposal may have.
pub const ELECTORATE_MAX: usize = 1_000_000;
/// The maximum number of electors that a proposal may have at level 1, where an electorate is one record.
///
/// Storage accepts records of up to 16 MiB. A larger one would stop every node at the log entry that opens the voting,
/// and again at each restart. This many electors with the longest ids need less than two thirds of that.
pub(crate) const ELECTORATE_IN_ONE_RECORD_MAX: usize = 100_000;

impl Level {
    pub const fn present_rule(self) -> PresentRule {
        if self.needs_more_than_half_of_those_present() { PresentRule::MoreThanHalf } else { PresentRule::HalfIsEnough }
    }

    pub const fn electorate_max(self) -> usize {
        if self.supports_large_electorates() { ELECTORATE_MAX } else { ELECTORATE_IN_ONE_RECORD_MAX }
    }

    /// Returns how much a reason of this length adds to the size of its space. Members see that size after each ballot,
    /// so the exact length of a hidden reason would tell "Yes" from "No".
    pub(crate) fn size_of_reason(self, len: usize, is_hidden: bool) -> usize {
        if is_hidden && self.rounds_sizes_of_hidden_reasons() { (len / 1_000).saturating_mul(1_000) } else { len }
    }

    /// Parses the claims of a signed statement.
    pub(crate) fn claims<T: DeserializeOwned>(self, statement: &Jws<'_>) -> Result<T, JwsError> {
        if self.accepts_common_claims() { statement.claims() } else { statement.plain_claims() }
    }

    /// Parses the claims of a ballot.
    pub(crate) fn vote_claims(self, statement: &Jws<'_>) -> Result<VoteClaims, JwsError> {
        #[derive(Deserialize)]
        struct EncryptedMember {
            #[expect(dead_code, reason = "only its presence matters")]
            encrypted: IgnoredAny,
        }
        let claims = self.claims(statement);
        if claims.is_ok() || !self.has_secret_votes() || self.claims::<EncryptedMember>(statement).is_err() {
            return claims;
        }
        self.claims::<SecretVoteClaims>(statement).map(VoteClaims::from)
    }

    /// Parses a document's content, to compare the labels of its options.
    pub(crate) fn labels(self, content: &str) -> serde_json::Result<serde_json::Value> {
        if self.compares_labels_exactly() {
            digits::parse_quoting(content, digits::is_rounded)
        } else {
            parse_inexactly(content)
        }
    }

    /// Parses a signed number from 0 to 1.
    pub(crate) fn fraction(self, text: &str) -> Result<Ppb, NumberError> {
        if self.accepts_common_claims() { Ppb::rounded(text) } else { Ppb::unit(text) }
    }
}
