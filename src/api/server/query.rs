//! Parses the query of a request. Each parameter must be known and can only be given once. Also encodes cursors.

use std::borrow::Cow;

use aegis_answers::PAGE_ITEMS_MAX;
use aegis_crypto::Digest;
use aegis_ledger::{AgentId, ErasureNo, LedgerTime, Name, Ordinal, ProposalNo, SpaceId, TokenNo, VoteId};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use utoipa::openapi::RefOr;
use utoipa::openapi::path::{Operation, Parameter};

use crate::backend::{Consistency, NodeNumber};
use crate::problem::Problem;
use crate::requests::time::parse_time;
use crate::search::SearchPosition;

/// The default number of items in a page.
pub(crate) const LIMIT_DEFAULT: usize = 100;
/// The maximum number of parameters in a query. No route has more.
const PARAMETERS_MAX: usize = 16;
/// The maximum length of a cursor, in bytes.
const CURSOR_BYTES_MAX: usize = 256;

/// The parameters of a query that have not been read yet.
pub(crate) struct Query<'a> {
    pairs: Vec<(Cow<'a, str>, Cow<'a, str>)>,
    description: Option<fn() -> Operation>,
}

/// The requested page of a list.
pub(crate) struct PageRequest<C> {
    /// The position after which the page begins.
    pub(crate) after: Option<C>,
    /// The maximum number of items.
    pub(crate) limit: usize,
}

impl<'a> Query<'a> {
    pub(crate) fn parse(text: Option<&'a str>) -> Result<Self, Problem> {
        let parsed = form_urlencoded::parse(text.unwrap_or_default().as_bytes());
        let mut pairs: Vec<(Cow<'a, str>, Cow<'a, str>)> = Vec::new();
        for (name, value) in parsed {
            if pairs.iter().any(|(known, _)| *known == name) {
                let detail = format!("`{}` is given twice", shorten(&name));
                return Err(Problem::invalid_query(detail));
            }
            if pairs.len() == PARAMETERS_MAX {
                return Err(Problem::invalid_query("too many parameters"));
            }
            pairs.push((name, value));
        }
        Ok(Self { pairs, description: None })
    }

    /// With debug assertions, a handler then cannot read a parameter that its description lacks.
    pub(crate) fn described_by(self, description: Option<fn() -> Operation>) -> Self {
        Self { description, ..self }
    }

    fn is_described(&self, name: &str) -> bool {
        let is_named = |it: &RefOr<Parameter>| matches!(it, RefOr::T(it) if it.name == name);
        self.description.is_none_or(|operation| operation().parameters.iter().flatten().any(is_named))
    }

    /// Reads and removes a parameter. An empty value counts as absent.
    pub(crate) fn take(&mut self, name: &str) -> Option<Cow<'a, str>> {
        debug_assert!(self.is_described(name), "the OpenAPI document lacks the parameter {name}");
        let position = self.pairs.iter().position(|(known, _)| known == name)?;
        let (_, value) = self.pairs.swap_remove(position);
        Some(value).filter(|value| !value.is_empty())
    }

    /// Reads a parameter with `parse`. If this fails, the error message contains `expected`.
    pub(crate) fn take_parsed<T>(
        &mut self,
        name: &str,
        expected: &str,
        parse: impl FnOnce(&str) -> Option<T>,
    ) -> Result<Option<T>, Problem> {
        self.take(name)
            .map(|value| {
                parse(&value).ok_or_else(|| {
                    let detail = format!("`{name}` is `{}`, not {expected}", shorten(&value));
                    Problem::invalid_query(detail)
                })
            })
            .transpose()
    }

    pub(crate) fn take_time(&mut self, name: &str) -> Result<Option<LedgerTime>, Problem> {
        self.take_parsed(name, "an RFC 3339 time like 2027-01-01T00:00:00Z", |text| parse_time(name, text).ok())
    }

    pub(crate) fn member(&mut self) -> Result<Option<NodeNumber>, Problem> {
        self.take_parsed("member", "the number of a node", |it| it.parse().ok())
    }

    pub(crate) fn flag(&mut self, name: &str) -> Result<bool, Problem> {
        let flag = self.take_parsed(name, "true or false", |value| value.parse().ok())?;
        Ok(flag.unwrap_or(false))
    }

    pub(crate) fn page<C: Cursor>(&mut self) -> Result<PageRequest<C>, Problem> {
        let expected = format!("a number from 1 to {PAGE_ITEMS_MAX}");
        let limit = self.take_parsed("limit", &expected, |value| {
            let limit = value.parse().ok()?;
            (1..=PAGE_ITEMS_MAX).contains(&limit).then_some(limit)
        })?;
        let after = self.take_parsed("cursor", "a `next_cursor` of this list", decode)?;
        Ok(PageRequest { after, limit: limit.unwrap_or(LIMIT_DEFAULT) })
    }

    /// Reads `consistency`. Fails if there are unknown parameters.
    pub(crate) fn finish(self) -> Result<Consistency, Problem> {
        self.finish_or(Consistency::Linearizable)
    }

    /// Like [`Query::finish`], for a route with another default than `linearizable`.
    pub(crate) fn finish_or(self, default: Consistency) -> Result<Consistency, Problem> {
        Ok(self.finish_optional()?.unwrap_or(default))
    }

    /// Like [`Query::finish`], for a route that has no fixed default.
    pub(crate) fn finish_optional(mut self) -> Result<Option<Consistency>, Problem> {
        // Every route accepts it, also those on which it has no effect.
        self.description = None;
        let consistency = self.take_parsed("consistency", "linearizable or stale", |value| match value {
            "linearizable" => Some(Consistency::Linearizable),
            "stale" => Some(Consistency::Stale),
            _ => None,
        })?;
        match self.pairs.first() {
            Some((name, _)) => {
                let detail = format!("`{}` is not a parameter of this route", shorten(name));
                Err(Problem::invalid_query(detail))
            }
            None => Ok(consistency),
        }
    }
}

fn shorten(text: &str) -> String {
    text.chars().take(40).collect()
}

/// A position in a list, after which the next page begins.
pub(crate) trait Cursor: Sized {
    /// The name of the list. A cursor is only valid for its own list.
    const KIND: &'static str;

    /// Converts the position to text.
    fn write(&self) -> String;

    /// Parses the text of [`Cursor::write`].
    fn read(text: &str) -> Option<Self>;
}

/// Encodes a cursor for clients.
pub(crate) fn encode(cursor: &impl Cursor) -> String {
    fn kind_of<C: Cursor>(_: &C) -> &'static str {
        C::KIND
    }
    URL_SAFE_NO_PAD.encode(format!("{}:{}", kind_of(cursor), cursor.write()))
}

fn decode<C: Cursor>(text: &str) -> Option<C> {
    if text.len() > CURSOR_BYTES_MAX {
        return None;
    }
    let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
    let text = String::from_utf8(bytes).ok()?;
    let (kind, position) = text.split_once(':')?;
    (kind == C::KIND).then(|| C::read(position)).flatten()
}

macro_rules! cursor {
    ($($type:ty = $kind:literal)+) => {
        $(
            impl Cursor for $type {
                const KIND: &'static str = $kind;

                fn write(&self) -> String {
                    self.to_string()
                }

                fn read(text: &str) -> Option<Self> {
                    text.parse().ok()
                }
            }
        )+
    };
}

pub(crate) type ParameterVersionNo = u64;

cursor! {
    ParameterVersionNo = "versions"
    ProposalNo = "proposals"
    AgentId = "agents"
    VoteId = "votes"
    AuditSeq = "audit"
    BallotNo = "ballots"
    RoundNo = "rounds"
    TokenNo = "tokens"
    ErasureNo = "erasures"
    Name = "settings"
    SpaceId = "spaces"
    aegis_crypto::Digest = "meetings"
}

impl Cursor for Ordinal {
    const KIND: &'static str = "decisions";

    fn write(&self) -> String {
        self.0.to_string()
    }

    fn read(text: &str) -> Option<Self> {
        text.parse().ok().map(Self)
    }
}

/// The id of evidence against a validator: the digest of its encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EvidenceId(pub(crate) Digest);

impl Cursor for EvidenceId {
    const KIND: &'static str = "evidence";

    fn write(&self) -> String {
        self.0.to_string()
    }

    fn read(text: &str) -> Option<Self> {
        text.parse().ok().map(Self)
    }
}

impl Cursor for SearchPosition {
    const KIND: &'static str = "search";

    fn write(&self) -> String {
        format!("{}:{}", self.proposal, self.ballot)
    }

    fn read(text: &str) -> Option<Self> {
        let (proposal, ballot) = text.split_once(':')?;
        Some(Self { proposal: proposal.parse().ok()?, ballot: ballot.parse().ok()? })
    }
}

macro_rules! key {
    ($($(#[doc = $doc:literal])+ $name:ident = $kind:literal)+) => {
        $(
            $(#[doc = $doc])+
            pub(crate) struct $name(pub(crate) Vec<u8>);

            impl Cursor for $name {
                const KIND: &'static str = $kind;

                fn write(&self) -> String {
                    URL_SAFE_NO_PAD.encode(&self.0)
                }

                fn read(text: &str) -> Option<Self> {
                    URL_SAFE_NO_PAD.decode(text).ok().map(Self)
                }
            }
        )+
    };
}

key! {
    /// The key of a delegation in its table.
    DelegationKey = "delegations"
    /// The key of evidence against a voter in its table.
    EvidenceKey = "findings"
    /// The key of a rule for approvals in its table.
    RuleKey = "approval_rules"
    /// The key of an override in its table.
    OverrideKey = "approval_overrides"
}

macro_rules! number {
    ($(#[$doc:meta] $name:ident($number:ty))+) => {
        $(
            #[$doc]
            #[derive(Clone, Copy, Debug, PartialEq, Eq)]
            pub(crate) struct $name(pub(crate) $number);

            impl std::fmt::Display for $name {
                fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                    self.0.fmt(f)
                }
            }

            impl std::str::FromStr for $name {
                type Err = std::num::ParseIntError;

                fn from_str(text: &str) -> Result<Self, Self::Err> {
                    text.parse().map(Self)
                }
            }
        )+
    };
}

number! {
    /// The number of an audit entry.
    AuditSeq(u64)
    /// The number of a ballot within its proposal.
    BallotNo(u64)
    /// The number of a round of a proposal.
    RoundNo(u32)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn detail<T>(result: Result<T, Problem>) -> String {
        result.err().unwrap().detail().to_owned()
    }

    #[test]
    fn a_cursor_is_only_valid_for_its_own_list() {
        let cursor = encode(&ProposalNo(17));
        let query = format!("cursor={cursor}&limit=5");
        let page = Query::parse(Some(&query)).unwrap().page().unwrap();
        assert_eq!((page.after, page.limit), (Some(ProposalNo(17)), 5));
        let other = Query::parse(Some(&query)).unwrap().page::<AgentId>();
        assert!(detail(other).contains("next_cursor"));
        for forged in ["", "%", "Zm9v", &"A".repeat(10_000)] {
            assert!(decode::<ProposalNo>(forged).is_none());
        }
    }

    #[test]
    fn invalid_query_parameters_are_refused() {
        for (text, expected) in [
            ("limit=0", "from 1 to 1000"),
            ("limit=1001", "from 1 to 1000"),
            ("limit=-1", "from 1 to 1000"),
            ("limit=1&limit=2", "given twice"),
        ] {
            let page = Query::parse(Some(text)).and_then(|mut query| query.page::<AgentId>());
            assert!(detail(page).contains(expected), "{text}");
        }
        for (text, expected) in
            [("limit=5", "`limit` is not a parameter"), ("consistency=eventual", "linearizable or stale")]
        {
            let finished = Query::parse(Some(text)).and_then(Query::finish);
            assert!(detail(finished).contains(expected), "{text}");
        }
        let stale = Query::parse(Some("consistency=stale")).and_then(Query::finish);
        assert_eq!(stale.unwrap(), Consistency::Stale);
        let absent = Query::parse(Some("consistency=")).and_then(Query::finish);
        assert_eq!(absent.unwrap(), Consistency::Linearizable);
    }
}
