//! The request, as handlers see it.

use std::borrow::Cow;
use std::str::FromStr;
use std::sync::{Arc, OnceLock};

use aegis_crypto::{Hasher, JsonLimits, from_slice_strict};
use aegis_http::Holder;
use aegis_ledger::{
    AgentId, Archive, Command, DEFAULT_SPACE, ErasureNo, LogIndex, Name, Ordered, Principal, ProblemCode, ProposalNo,
    ReadAccess, Receipt, Record as _, Refusal, SpaceId, SpaceRecord, TokenNo, Visible, VoteId,
};
use bytes::Bytes;
use http::header::AUTHORIZATION;
use http::request::Parts;
use http::{HeaderMap, Method};
use serde::{Deserialize, Serialize};
use utoipa::openapi::path::Operation;

use super::declared::declared;
use super::query::Query;
use super::reply::{HandlerResult, Reply};
use crate::backend::{Backend, Consistency, LedgerView, NodeNumber};
use crate::edge::Edge;
use crate::page_reader::PageReader;
use crate::problem::Problem;
use crate::requests::proposals::OrderBody;
use crate::service::{ApiCaller, CallerIdentity, Service};
use crate::settings::BATCH_BYTES_MAX;

/// The maximum depth of nested JSON values in a request body.
pub(crate) const JSON_DEPTH_MAX: u8 = 16;
/// The maximum length of a token or a read pass, in bytes.
const TOKEN_BYTES_MAX: usize = 1024;

/// The route that matches a request.
pub(crate) struct MatchedRoute {
    /// The operation's path, which is the same for all base paths.
    pub(crate) path: &'static str,
    /// The value of the path's parameter.
    pub(crate) param: Option<String>,
    pub(crate) operators_read_all: bool,
    pub(crate) description: Option<fn() -> Operation>,
}

/// A request whose head and body have been received.
pub(crate) struct Call {
    pub(crate) edge: Arc<Edge>,
    pub(crate) head: Parts,
    route: MatchedRoute,
    body: Bytes,
    /// The caller's address and identity.
    pub(crate) identity: CallerIdentity,
    /// The space in the parameter `space`.
    space: OnceLock<Name>,
    read_access: OnceLock<ReadAccess>,
}

impl Call {
    pub(crate) fn new(edge: Arc<Edge>, client: Holder, head: Parts, route: MatchedRoute, body: Bytes) -> Self {
        Self {
            edge,
            head,
            route,
            body,
            identity: CallerIdentity::of(client),
            space: OnceLock::new(),
            read_access: OnceLock::new(),
        }
    }

    pub(crate) fn service(&self) -> &Arc<Service> {
        &self.edge.service
    }

    pub(crate) fn backend(&self) -> &Arc<dyn Backend> {
        &self.edge.service.backend
    }

    /// The method and path of the matching route.
    pub(crate) fn route(&self) -> (Method, &'static str) {
        (self.head.method.clone(), self.route.path)
    }

    /// The request body. Its size was limited while it was received.
    pub(crate) const fn body(&self) -> &Bytes {
        &self.body
    }

    pub(crate) fn json<'a, T: Deserialize<'a>>(&'a self) -> Result<T, Problem> {
        parse_json(&self.body)
    }

    /// Parses an optional request body. Generated clients send `null` for none.
    pub(crate) fn optional_json<'a, T: Deserialize<'a>>(&'a self) -> Result<Option<T>, Problem> {
        if self.body.is_empty() {
            return Ok(None);
        }
        self.json()
    }

    /// The query parameters, except for `space`, which works in the same way for all reads.
    pub(crate) fn query(&self) -> Result<Query<'_>, Problem> {
        let mut parameters = Query::parse(self.head.uri.query())?;
        if self.head.method == Method::GET {
            let space = parameters.take_parsed("space", "the name of a space", |name| name.parse::<Name>().ok())?;
            if let Some(space) = space {
                self.space.get_or_init(|| space);
            }
        }
        Ok(parameters.described_by(self.route.description))
    }

    /// Limits later reads to a space, unless the parameter `space` names one. Call `query` first.
    pub(crate) fn limit_to_space(&self, name: &Name) {
        self.space.get_or_init(|| name.clone());
    }

    /// The space in the parameter `space`. Call `query` first, which reads it.
    pub(crate) fn requested_space(&self) -> Option<&Name> {
        self.space.get()
    }

    /// The value of the path's parameter.
    pub(crate) fn param(&self) -> &str {
        self.route.param.as_deref().unwrap_or_default()
    }

    fn parsed<T: FromStr>(&self, unknown: impl FnOnce(String) -> Problem) -> Result<T, Problem> {
        let shown = || self.param().chars().take(80).collect();
        self.param().parse().map_err(|_| unknown(shown()))
    }

    pub(crate) fn proposal(&self) -> Result<ProposalNo, Problem> {
        self.parsed(|named| Refusal::unknown_proposal(named).into())
    }

    pub(crate) fn agent(&self) -> Result<AgentId, Problem> {
        self.parsed(|named| Refusal::unknown_agent(named).into())
    }

    pub(crate) fn erasure(&self) -> Result<ErasureNo, Problem> {
        self.parsed(|named| Problem::unknown_erasure(&named))
    }

    pub(crate) fn named_space(&self) -> Result<Name, Problem> {
        self.parsed(|named| Problem::unknown_space(&named))
    }

    pub(crate) fn vote(&self) -> Result<VoteId, Problem> {
        self.parsed(|vote| unknown_vote(&vote))
    }

    pub(crate) fn token(&self) -> Result<TokenNo, Problem> {
        self.parsed(|token| {
            let detail = format!("there is no token {token}");
            Problem::new(ProblemCode::UnknownToken, detail)
        })
    }

    pub(crate) fn node(&self) -> Result<NodeNumber, Problem> {
        self.parsed(|node| {
            let detail = format!("there is no member {node}");
            Problem::new(ProblemCode::UnknownMember, detail)
        })
    }

    /// A view that only shows data that the caller may read, and only from one space if the request has the parameter
    /// `space`.
    pub(crate) async fn read(&self, consistency: Consistency) -> Result<LedgerView, Problem> {
        let view = self.backend().view(consistency).await?;
        let read_access = self.authorize_read(&view)?;
        let LedgerView { archive, index } = view;
        Ok(LedgerView { archive: Box::new(Visible::new(archive, read_access)), index })
    }

    /// A view that hides nothing, for a caller who may read some space. The handler must filter it, or answer only with
    /// data that all spaces share.
    pub(crate) async fn read_unfiltered(&self, consistency: Consistency) -> Result<LedgerView, Problem> {
        let view = self.backend().view(consistency).await?;
        self.authorize_read(&view)?;
        Ok(view)
    }

    /// Returns what the caller may read, and fails if that is nothing.
    fn authorize_read(&self, view: &LedgerView) -> Result<ReadAccess, Problem> {
        let mut read_access = match self.head.extensions.get::<PageReader>() {
            Some(reader) => {
                if let Some(agent) = &reader.agent {
                    self.identity.identify(&Principal::Agent(agent.clone()));
                }
                reader.read_access.clone()
            }
            None => {
                let token = bearer_token(&self.head.headers);
                self.service().read_access(&self.identity, token, view)?
            }
        };
        // A handler that waits for a change reads several times.
        if self.read_access.get().is_none() {
            self.service().rates.admit_read(&self.identity)?;
        }
        if read_access.is_operator && self.route.operators_read_all {
            read_access = ReadAccess::everything();
        }
        if let Some(name) = self.space.get() {
            read_access.only = Some(self.visible_space(view, &read_access, name)?);
        }
        // Results that several callers share must not include an agent's own hidden ballots.
        self.read_access.get_or_init(|| ReadAccess { voter: None, ..read_access.clone() });
        Ok(read_access)
    }

    /// The id of a space that the caller may read. `None` stands for `default`.
    fn visible_space(
        &self,
        view: &LedgerView,
        read_access: &ReadAccess,
        name: &Name,
    ) -> Result<Option<SpaceId>, Problem> {
        if name.as_str() == DEFAULT_SPACE {
            return Ok(None);
        }
        let names = &self.service().space_names;
        names.update(&*view.archive)?;
        let by_id = name.as_str().parse().ok().map(|id| SpaceRecord::read(&*view.archive, &id)).transpose()?.flatten();
        let space = by_id.or(names.find(&*view.archive, name)?).filter(|space| read_access.sees(Some(space)));
        let unknown = || Problem::unknown_space(name);
        Ok(Some(space.ok_or_else(unknown)?.id))
    }

    /// What the caller may read. Call `read` first, which finds this out.
    pub(crate) fn read_access(&self) -> ReadAccess {
        self.read_access.get().cloned().unwrap_or_default()
    }

    /// The space in the parameter `space`, or else the caller's. Call `read` first.
    pub(crate) fn own_space(&self) -> Option<SpaceId> {
        let read_access = self.read_access.get()?;
        read_access.only.as_ref().unwrap_or(&read_access.own).clone()
    }

    /// Runs a large read, and returns the result as JSON.
    pub(crate) async fn answer<T: Serialize + Send + 'static>(
        &self,
        consistency: Consistency,
        read: impl FnOnce(&dyn Archive) -> Result<T, Problem> + Send + 'static,
    ) -> HandlerResult {
        self.answer_from(self.read(consistency).await?, read).await
    }

    pub(crate) async fn answer_from<T: Serialize + Send + 'static>(
        &self,
        view: LedgerView,
        read: impl FnOnce(&dyn Archive) -> Result<T, Problem> + Send + 'static,
    ) -> HandlerResult {
        let index = view.index;
        let found = self.off_thread(view, read).await.map_err(|problem| problem.at(index))?;
        Ok(Reply::json(&found).at(index))
    }

    /// Runs a large read on the thread pool for blocking work.
    pub(crate) async fn off_thread<T: Send + 'static>(
        &self,
        view: LedgerView,
        read: impl FnOnce(&dyn Archive) -> Result<T, Problem> + Send + 'static,
    ) -> Result<T, Problem> {
        let service = self.service();
        service.off_thread(self.identity.holder(), view, read).await
    }

    /// Fails unless the request has the administrator's token.
    pub(crate) async fn require_administrator(&self) -> Result<Principal, Problem> {
        self.service().require_administrator(&self.caller()).await
    }

    /// Fails unless the request has the administrator's token, or that of an agent with the role in the operation's
    /// declaration.
    pub(crate) async fn require_rank(&self) -> Result<Principal, Problem> {
        let least = declared(&self.head.method, self.route.path).and_then(|declared| declared.role);
        self.service().require_rank(&self.caller(), least).await
    }

    /// Carries out a command that the request's `signature` or its token authorises.
    pub(crate) async fn order(&self, order: Ordered, signature: Option<&str>) -> Result<(LogIndex, Receipt), Problem> {
        let service = self.service();
        service.order(&self.caller(), order, signature).await
    }

    /// The `signature` in a body that has no other fields.
    pub(crate) fn signature(&self) -> Result<Option<Cow<'_, str>>, Problem> {
        let request: Option<OrderBody<'_>> = self.optional_json()?;
        Ok(request.and_then(|request| request.signature))
    }

    /// Carries out a command on behalf of `principal`.
    pub(crate) async fn carry_out(
        &self,
        principal: Principal,
        command: Command,
    ) -> Result<(LogIndex, Receipt), Problem> {
        let service = self.service();
        service.carry_out(&self.caller(), principal, command).await
    }

    /// The caller, its idempotency key, and the digest of the request.
    pub(crate) fn caller(&self) -> ApiCaller<'_> {
        let key = self.head.headers.get("idempotency-key");
        ApiCaller {
            token: bearer_token(&self.head.headers),
            // A key that is not ASCII becomes an empty text, which is refused.
            idempotency_key: key.map(|key| key.to_str().unwrap_or_default()),
            request_digest: Hasher::tagged("aegis/request/1")
                .bytes(self.head.method.as_str().as_bytes())
                .bytes(self.route.path.as_bytes())
                .bytes(self.param().as_bytes())
                .bytes(&self.body)
                .finish(),
            identity: &self.identity,
        }
    }
}

/// The token of a request, if it has one. Returns an empty text if the header `Authorization` does not contain a bearer
/// token, or a token that is too long.
pub(crate) fn bearer_token(headers: &HeaderMap) -> Option<&str> {
    let value = headers.get(AUTHORIZATION)?;
    let token = value
        .to_str()
        .ok()
        .and_then(|value| value.split_once(' '))
        .filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))
        .map(|(_, token)| token.trim())
        .filter(|token| token.len() <= TOKEN_BYTES_MAX);
    Some(token.unwrap_or_default())
}

/// Parses a request body. Its size was limited while it was received.
pub fn parse_json<'a, T: Deserialize<'a>>(body: &'a [u8]) -> Result<T, Problem> {
    let limits = JsonLimits { depth: JSON_DEPTH_MAX, bytes: BATCH_BYTES_MAX };
    Ok(from_slice_strict(body, limits)?)
}

pub(crate) fn unknown_vote(vote: &str) -> Problem {
    let detail = format!("there is no vote {vote}");
    Problem::new(ProblemCode::UnknownVote, detail)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_scheme_bearer_is_case_insensitive() {
        let parse = |value: &'static str| {
            let mut headers = HeaderMap::new();
            headers.insert(AUTHORIZATION, http::HeaderValue::from_static(value));
            bearer_token(&headers).map(str::to_owned)
        };
        for value in ["Bearer abc", "bearer abc"] {
            assert_eq!(parse(value).as_deref(), Some("abc"), "{value}");
        }
        for value in ["Basic abc", "Bearer", "Bearer ", "abc"] {
            assert_eq!(parse(value).as_deref(), Some(""), "{value}");
        }
        assert_eq!(bearer_token(&HeaderMap::new()), None);
    }
}
