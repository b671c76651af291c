//! The HTTP client for a cluster. It asks the nodes in turn until one serves the request.
//!
//! A request first goes to the node that served the last one. Nodes that cannot be reached are skipped. If there is no
//! leader yet (503) or the queue is full (429), the client asks all nodes again after the pause that they ask for,
//! until its timeout ends. A request that may have taken effect is repeated only if it is idempotent: reads, ballots,
//! and writes with an `Idempotency-Key`.

use std::collections::BTreeMap;
use std::env;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use aegis_answers::node::GENESIS;
use aegis_answers::{BASE, ProblemDocument};
use aegis_crypto::{Digest, SecretKey};
use aegis_ledger::AgentId;
use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use reqwest::Url;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use tokio::time::Instant;
use uuid::Uuid;
use zeroize::Zeroizing;

use crate::error::ClientError;
use crate::error::UnreachableCause;
use crate::others::{check_credential_to, is_loopback, read_within, reason_of, retry_after};
use crate::reader::{Reader, ReaderKey};

/// The timeout for opening a connection.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// Idle connections are closed after this time. Nodes keep theirs longer, so no request meets a closed connection.
const POOL_IDLE_TIMEOUT: Duration = Duration::from_secs(10);
/// By default, a stream fails if no data arrives for this long.
const STALL_TIMEOUT: Duration = Duration::from_secs(60);
/// The longest answer that is accepted, in bytes. Streams may be longer.
const ANSWER_BYTES_MAX: usize = 64 << 20;
/// A leader without disk space hands over to a node that has some within this time. After it, an operator has to make
/// room.
const LEAD_MOVES_WITHIN: Duration = Duration::from_secs(5);
/// The pause before a write is sent again because too few nodes have confirmed it.
const TOO_FEW_PAUSE: Duration = Duration::from_secs(1);
/// Reads give up once the cluster has had no leader for this many seconds, since no election takes so long.
const LEADERLESS_MAX_S: u64 = 10;
/// The longest time for which a node is asked to delay its answer (long polling).
const HELD_MAX: Duration = Duration::from_secs(20);
/// The shortest wait before all nodes are asked again.
const PAUSE_MIN: Duration = Duration::from_millis(100);

/// Whether a request may be sent again although it may have taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Repeat {
    Harmless,
    Harmful,
}

impl Repeat {
    /// Whether a request may be sent again after this answer.
    fn may_follow(self, problem: &ProblemDocument) -> bool {
        // A leader without disk space hands over to a node that has some. A proxy answers 502 if its node went away.
        matches!(problem.status, 429 | 502..=504 | 507) && (self == Self::Harmless || !problem.leaves_write_open())
    }
}

struct NodeRequest {
    method: Method,
    path: String,
    body: Option<Bytes>,
    headers: HeaderMap,
    repeat: Repeat,
}

impl NodeRequest {
    fn get(path: String) -> Self {
        Self { method: Method::GET, path, body: None, headers: HeaderMap::new(), repeat: Repeat::Harmless }
    }
}

/// The answer to a successful request.
#[derive(Clone, Debug)]
pub struct NodeAnswer {
    pub endpoint: String,
    pub body: Bytes,
    /// The log index that the answer reflects, if the node has sent it.
    pub index: Option<u64>,
}

impl NodeAnswer {
    /// Parses the body as JSON.
    pub fn read<'a, T: Deserialize<'a>>(&'a self) -> Result<T, ClientError> {
        serde_json::from_slice(&self.body).map_err(|error| self.unreadable(&error))
    }

    /// Parses one page of a list. `list` is the name of the field with the items.
    pub(crate) fn part<T: DeserializeOwned>(&self, list: &str) -> Result<FetchedPage<T>, ClientError> {
        let body: BTreeMap<String, &RawValue> = self.read()?;
        let member = |name: &str| body.get(name).map_or("null", |value| value.get());
        let unreadable = |error| self.unreadable(&error);
        Ok(FetchedPage {
            items: serde_json::from_str(member(list)).map_err(unreadable)?,
            next_cursor: serde_json::from_str(member("next_cursor")).map_err(unreadable)?,
        })
    }

    fn unreadable(&self, error: &serde_json::Error) -> ClientError {
        ClientError::Answer { endpoint: self.endpoint.clone(), reason: error.to_string() }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct FetchedPage<T> {
    pub(crate) items: Vec<T>,
    pub(crate) next_cursor: Option<String>,
}

/// A node's address, as the user wrote it and as a checked URL. Behind a proxy, the URL may have a path before the path
/// of the API.
#[derive(Clone, Debug)]
struct NodeUrl {
    text: String,
    url: Url,
}

impl NodeUrl {
    fn parse(text: &str) -> Result<Self, ClientError> {
        let refused = |reason: &str| ClientError::Endpoint { text: text.to_owned(), reason: reason.to_owned() };
        let address = text.trim().trim_end_matches('/');
        // Some users include the path of the API in the endpoint.
        let address = address.strip_suffix(BASE).unwrap_or(address);
        let url = Url::parse(address).map_err(|error| refused(&error.to_string()))?;
        if !matches!(url.scheme(), "http" | "https") || url.host().is_none() {
            return Err(refused("it must begin with http:// or https://"));
        }
        if url.query().is_some() || url.fragment().is_some() {
            return Err(refused("it must not contain ? or #"));
        }
        if !url.username().is_empty() || url.password().is_some() {
            return Err(refused("it must not contain a user or a password"));
        }
        Ok(Self { text: address.to_owned(), url })
    }

    /// Whether the node is on this machine.
    fn is_local(&self) -> bool {
        is_loopback(&self.url)
    }
}

/// How nodes recognise a write that is sent twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WriteName {
    /// The signed statement in the body identifies the write.
    Own,
    /// A new random `Idempotency-Key` identifies the write.
    Fresh,
}

fn fresh_name() -> HeaderMap {
    let key = HeaderValue::from_str(&Uuid::new_v4().to_string()).expect("a UUID is plain ASCII");
    HeaderMap::from_iter([(HeaderName::from_static("idempotency-key"), key)])
}

/// A client for the nodes of a cluster.
pub struct Client {
    http: reqwest::Client,
    endpoints: Vec<NodeUrl>,
    /// The index of the endpoint that served last.
    served: AtomicUsize,
    timeout: Duration,
    /// A stream fails if no data arrives for this long.
    stall_timeout: Duration,
    /// How many nodes have to confirm a write.
    confirmations: usize,
    /// The space that reads are limited to, if any.
    space: Option<aegis_ledger::Name>,
    /// Whether any node may answer reads from its own data, without asking the leader. Such a client cannot write.
    stale: bool,
    authorization: Option<HeaderValue>,
    /// The agent that reads if there is no token.
    reader: Option<Arc<Reader>>,
    /// Whether the endpoints' incarnations must be compared before the next write.
    pub(crate) doubts_incarnations: Arc<AtomicBool>,
}

impl Client {
    /// Creates a client for the nodes at `endpoints`. One request may take `timeout` in total. Besides the
    /// certificates that this machine trusts, the client trusts those that `authority` has signed.
    pub fn new(
        endpoints: &[String],
        token: Option<&Zeroizing<String>>,
        authority: Option<&[u8]>,
        timeout: Duration,
    ) -> Result<Self, ClientError> {
        // A list may end with a comma.
        let named = |(place, text): &(usize, &String)| *place == 0 || !text.trim().is_empty();
        let endpoints = endpoints
            .iter()
            .enumerate()
            .filter(named)
            .map(|(_, text)| NodeUrl::parse(text))
            .collect::<Result<Vec<_>, _>>()?;
        let (mut headers, mut authorization) = (HeaderMap::new(), None);
        if let Some(token) = token {
            let bearer = Zeroizing::new(format!("Bearer {}", token.trim()));
            let mut value = HeaderValue::from_str(&bearer).map_err(|_| ClientError::Token)?;
            value.set_sensitive(true);
            authorization = Some(value);
        }
        // A traced pipeline passes its trace to commands in this variable, and a traced cluster continues it.
        let trace = env::var("TRACEPARENT").ok();
        let trace = trace.and_then(|trace| HeaderValue::from_str(&trace).ok());
        headers.extend(trace.map(|trace| (HeaderName::from_static("traceparent"), trace)));
        let mut http = reqwest::Client::builder()
            .default_headers(headers)
            .connect_timeout(CONNECT_TIMEOUT)
            .pool_idle_timeout(POOL_IDLE_TIMEOUT)
            .redirect(reqwest::redirect::Policy::none());
        if endpoints.iter().any(NodeUrl::is_local) {
            // For a proxy, a loopback address means the proxy's own machine. It would also read the token.
            http = http.no_proxy();
        }
        if endpoints.iter().all(|endpoint| endpoint.url.scheme() == "http") {
            // Loading the system's certificates takes time, and fails where there are none.
            http = http.tls_certs_only([]);
        } else if let Some(authority) = authority {
            let certificates = reqwest::Certificate::from_pem_bundle(authority);
            http = http.tls_certs_merge(certificates.map_err(ClientError::Setup)?);
        }
        let client = Self {
            http: http.build().map_err(ClientError::Setup)?,
            endpoints,
            served: AtomicUsize::new(0),
            timeout,
            stall_timeout: STALL_TIMEOUT,
            confirmations: 1,
            space: None,
            stale: false,
            authorization,
            reader: None,
            doubts_incarnations: Arc::default(),
        };
        client.credential()?;
        Ok(client)
    }

    /// Returns a copy of this client that needs no token to read a closed cluster. It reads what the agent may read.
    pub fn reading_as(&self, agent: &AgentId, key: &SecretKey) -> Self {
        self.with_reader(agent, ReaderKey::Loaded(Box::new(key.clone())))
    }

    /// Like [`Self::reading_as`], with the file of the agent's key.
    pub fn reading_with_key_file(&self, agent: &AgentId, key: &Path) -> Self {
        self.with_reader(agent, ReaderKey::File(key.to_owned()))
    }

    fn with_reader(&self, agent: &AgentId, key: ReaderKey) -> Self {
        Self { reader: Some(Arc::new(Reader::new(agent.clone(), key))), ..self.copy() }
    }

    /// Returns the header `Authorization`. Fails if an endpoint would get it without TLS.
    fn credential(&self) -> Result<Option<HeaderValue>, ClientError> {
        let credential = self.authorization.clone().or_else(|| self.reader.as_ref()?.authorization());
        if credential.is_some() {
            self.endpoints.iter().try_for_each(|it| check_credential_to(&it.url)).map_err(ClientError::invalid)?;
        }
        Ok(credential)
    }

    /// Sends a request, and once more with a new read pass if the node has asked for a credential. A member of a space sends
    /// its pass unasked, since a public cluster hides private spaces instead of asking.
    async fn authenticated<T, F>(&self, ask: impl Fn(Option<HeaderValue>) -> F) -> Result<T, ClientError>
    where
        F: Future<Output = Result<T, ClientError>>,
    {
        let reader = self.reader.as_ref().filter(|_| self.authorization.is_none());
        let may_send = || self.endpoints.iter().all(|it| check_credential_to(&it.url).is_ok());
        if let Some(reader) = reader.filter(|it| it.is_of_space() && it.authorization().is_none() && may_send()) {
            self.sign_pass(reader).await?;
        }
        match (ask(self.credential()?).await, reader) {
            (Err(ClientError::Refused(problem)), Some(reader)) if problem.status == StatusCode::UNAUTHORIZED => {
                self.sign_pass(reader).await?;
                ask(self.credential()?).await
            }
            (answer, _) => answer,
        }
    }

    async fn sign_pass(&self, reader: &Reader) -> Result<(), ClientError> {
        let genesis = NodeRequest::get(format!("{BASE}{}", GENESIS.target().as_str()));
        reader.sign_pass(Digest::of(self.ask_until_served(&genesis, None, &mut false).await?.body))
    }

    /// The total time that one request may take.
    pub(crate) const fn timeout(&self) -> Duration {
        self.timeout
    }

    /// Returns a copy of this client whose writes need the confirmation of this many nodes, one more than may be
    /// dishonest. All nodes get the same request, which takes effect once.
    pub fn confirmed_by(&self, nodes: usize) -> Self {
        Self { confirmations: nodes, ..self.copy() }
    }

    /// Returns a copy of this client that asks all endpoints before its first write, and writes to no node from before a restore.
    pub fn comparing_incarnations(&self) -> Self {
        Self { doubts_incarnations: Arc::new(true.into()), ..self.copy() }
    }

    /// Returns a copy of this client whose streams fail if no data arrives for this long.
    pub fn with_stall_timeout(&self, stall_timeout: Duration) -> Self {
        Self { stall_timeout, ..self.copy() }
    }

    pub(crate) fn copy(&self) -> Self {
        Self {
            http: self.http.clone(),
            endpoints: self.endpoints.clone(),
            served: AtomicUsize::new(self.served.load(Ordering::Relaxed)),
            timeout: self.timeout,
            stall_timeout: self.stall_timeout,
            confirmations: self.confirmations,
            space: self.space.clone(),
            stale: self.stale,
            authorization: self.authorization.clone(),
            reader: self.reader.clone(),
            doubts_incarnations: Arc::clone(&self.doubts_incarnations),
        }
    }

    pub(crate) fn authorized_by(&self, authorization: Option<HeaderValue>) -> Self {
        Self { authorization: authorization.or_else(|| self.authorization.clone()), ..self.copy() }
    }

    /// Returns a copy of this client that reads from one space only.
    pub fn in_space(&self, space: &aegis_ledger::Name) -> Self {
        Self { space: Some(space.clone()), ..self.copy() }
    }

    /// Like [`Self::in_space`], with the id of the space, or `None` for `default`.
    pub fn in_space_with_id(&self, space: Option<&aegis_ledger::SpaceId>) -> Self {
        let id = space.map_or(aegis_ledger::DEFAULT_SPACE, aegis_ledger::SpaceId::as_str);
        self.in_space(&id.parse().expect("an id is a valid name"))
    }

    /// Returns a copy of this client that reads from all spaces that its token may read.
    pub fn in_all_spaces(&self) -> Self {
        Self { space: None, ..self.copy() }
    }

    /// Returns a copy of this client that reads from any node's own data, without asking the leader.
    pub fn reading_stale(&self) -> Self {
        Self { stale: true, ..self.copy() }
    }

    /// The space that reads are limited to, if any.
    pub const fn space(&self) -> Option<&aegis_ledger::Name> {
        self.space.as_ref()
    }

    /// How long a node may delay its answer (long polling). This is less than the node's share of the timeout, so the
    /// answer arrives in time.
    pub fn held_for(&self) -> Duration {
        let nodes = u32::try_from(self.endpoints.len()).unwrap_or(u32::MAX);
        HELD_MAX.min(self.timeout / nodes.saturating_add(1))
    }

    /// The endpoints as the user wrote them.
    pub fn endpoints(&self) -> impl Iterator<Item = &str> {
        self.endpoints.iter().map(|endpoint| endpoint.text.as_str())
    }

    /// The URL of a node's API, with the scheme of the endpoint that served last.
    pub fn endpoint_of(&self, api_address: &str) -> String {
        let served = self.endpoints.get(self.served.load(Ordering::Relaxed));
        let scheme = served.map_or("http", |endpoint| endpoint.url.scheme());
        format!("{scheme}://{api_address}")
    }

    /// Returns true if the user has named this endpoint, in any spelling.
    pub fn has_endpoint(&self, endpoint: &str) -> bool {
        NodeUrl::parse(endpoint).is_ok_and(|asked| self.endpoints.iter().any(|it| it.url == asked.url))
    }

    /// Like [`Self::only`], for an endpoint that a node has reported. It gets a credential only if the user has named it too.
    pub fn reported(&self, endpoint: &str, timeout: Duration) -> Result<Self, ClientError> {
        let node = self.only(endpoint, timeout)?;
        Ok(if self.has_endpoint(endpoint) { node } else { Self { authorization: None, reader: None, ..node } })
    }

    /// Returns a copy of this client that asks one node only, with another timeout.
    pub fn only(&self, endpoint: &str, timeout: Duration) -> Result<Self, ClientError> {
        Ok(Self { endpoints: vec![NodeUrl::parse(endpoint)?], served: AtomicUsize::new(0), timeout, ..self.copy() })
    }

    /// Returns a copy of this client that asks this of its endpoints first.
    pub fn preferring(&self, endpoint: &str) -> Self {
        let position = self.endpoints().position(|known| known == endpoint);
        Self { served: AtomicUsize::new(position.unwrap_or(0)), ..self.copy() }
    }

    /// Returns a copy of this client that asks only these of its endpoints.
    pub fn among(&self, endpoints: &[String]) -> Self {
        let mut client = self.copy();
        client.endpoints.retain(|endpoint| endpoints.contains(&endpoint.text));
        client.served = AtomicUsize::new(0);
        client
    }

    /// Reads below the API's base, for example `/status`.
    pub(crate) async fn get(&self, path: &str) -> Result<NodeAnswer, ClientError> {
        let mut path = self.path_to_read(path);
        if let Some(space) = &self.space {
            add_parameter(&mut path, &format!("space={space}"));
        }
        self.ask(&NodeRequest::get(path)).await
    }

    fn path_to_read(&self, path: &str) -> String {
        let mut path = format!("{BASE}{path}");
        if self.stale && !path.contains("consistency=") {
            add_parameter(&mut path, "consistency=stale");
        }
        path
    }

    /// Reads outside of the API's base, for example `/readyz`.
    pub(crate) async fn get_root(&self, path: &str) -> Result<NodeAnswer, ClientError> {
        self.ask(&NodeRequest::get(path.to_owned())).await
    }

    /// Sends a signed statement, such as a ballot. Nodes recognise a repeated statement, so sending it again changes
    /// nothing.
    pub(crate) async fn post_same(&self, path: &str, body: &impl Serialize) -> Result<NodeAnswer, ClientError> {
        self.order(Method::POST, path, Some(body), WriteName::Own).await
    }

    /// Sends a write with a new `Idempotency-Key`. It takes effect once, even if it is sent several times.
    pub(crate) async fn post_once(&self, path: &str, body: &impl Serialize) -> Result<NodeAnswer, ClientError> {
        self.order(Method::POST, path, Some(body), WriteName::Fresh).await
    }

    /// Sends a write that nodes recognise, so sending it again changes nothing.
    pub(crate) async fn order(
        &self,
        method: Method,
        path: &str,
        body: Option<&impl Serialize>,
        name: WriteName,
    ) -> Result<NodeAnswer, ClientError> {
        let headers = match name {
            WriteName::Own => HeaderMap::new(),
            WriteName::Fresh => fresh_name(),
        };
        self.write(method, path, body.map(encode), headers, Repeat::Harmless).await
    }

    /// Sends a write that is not idempotent. It is not repeated if it may have taken effect.
    pub(crate) async fn post(&self, path: &str, body: &impl Serialize) -> Result<NodeAnswer, ClientError> {
        self.write(Method::POST, path, Some(encode(body)), HeaderMap::new(), Repeat::Harmful).await
    }

    /// Sends a `DELETE` request, which is not repeated if it may have taken effect.
    pub(crate) async fn delete(&self, path: &str) -> Result<NodeAnswer, ClientError> {
        self.write(Method::DELETE, path, None, HeaderMap::new(), Repeat::Harmful).await
    }

    async fn write(
        &self,
        method: Method,
        path: &str,
        body: Option<Bytes>,
        mut headers: HeaderMap,
        repeat: Repeat,
    ) -> Result<NodeAnswer, ClientError> {
        if self.stale {
            return Err(ClientError::OnlyReads);
        }
        if body.is_some() {
            let json = HeaderValue::from_static("application/json");
            headers.insert(header::CONTENT_TYPE, json);
        }
        let request = NodeRequest { method, path: format!("{BASE}{path}"), body, headers, repeat };
        let current = self.without_outdated().await?;
        current.as_ref().unwrap_or(self).ask(&request).await
    }

    /// Reads a long answer piece by piece from the first node that serves it.
    pub(crate) async fn stream(&self, path: &str) -> Result<AnswerStream, ClientError> {
        let request = NodeRequest::get(self.path_to_read(path));
        self.authenticated(|credential| self.open_stream(&request, credential)).await
    }

    async fn open_stream(
        &self,
        request: &NodeRequest,
        credential: Option<HeaderValue>,
    ) -> Result<AnswerStream, ClientError> {
        let (mut tried, mut cause, mut unserved) = (Vec::new(), UnreachableCause::default(), None);
        for endpoint in self.rotation() {
            let response = match timeout(self.stall_timeout, self.send(endpoint, request, credential.as_ref())).await {
                Ok(response) => response,
                Err(undone) => {
                    cause = cause.max(undone.cause);
                    tried.push((endpoint.text.clone(), undone.reason));
                    continue;
                }
            };
            let status = response.status();
            if status.is_success() {
                return Ok(AnswerStream {
                    endpoint: endpoint.text.clone(),
                    response,
                    stall_timeout: self.stall_timeout,
                });
            }
            let body = timeout(self.stall_timeout, read_whole(response)).await;
            let problem = problem(status, &body.unwrap_or_default());
            if !request.repeat.may_follow(&problem) {
                return Err(ClientError::Refused(Box::new(problem)));
            }
            unserved = Some(ClientError::Unserved { endpoint: endpoint.text.clone(), problem: Box::new(problem) });
        }
        Err(unserved.unwrap_or(ClientError::Unreachable { tried, cause }))
    }

    async fn ask(&self, request: &NodeRequest) -> Result<NodeAnswer, ClientError> {
        self.authenticated(|credential| async move {
            let mut is_in_doubt = false;
            let answer = self.ask_until_served(request, credential.as_ref(), &mut is_in_doubt).await;
            answer.map_err(|error| if request.method == Method::GET { error } else { error.of_write(is_in_doubt) })
        })
        .await
    }

    /// Sets `is_in_doubt` if any attempt may take effect.
    async fn ask_until_served(
        &self,
        request: &NodeRequest,
        credential: Option<&HeaderValue>,
        is_in_doubt: &mut bool,
    ) -> Result<NodeAnswer, ClientError> {
        let started = Instant::now();
        let deadline = started + self.timeout;
        let reads = request.method == Method::GET;
        let mut last_answer = None;
        loop {
            let (pause, (endpoint, problem)) = match self.ask_each(request, credential, deadline, is_in_doubt).await {
                Ok(RequestRound::Answered(answer)) => return Ok(answer),
                Ok(RequestRound::Unserved { pause, error }) => (pause, error),
                // An earlier answer of a node is more useful than the error that no node answers now.
                Err(unreachable @ ClientError::Unreachable { .. }) if reads => {
                    return Err(last_answer.unwrap_or(unreachable));
                }
                // The earlier answer to a write is no longer true, since the last attempt may have taken effect.
                Err(ClientError::Unreachable { mut tried, cause }) => {
                    if let Some(ClientError::Unserved { endpoint, problem }) = last_answer
                        && let Some((_, reason)) = tried.iter_mut().find(|(it, _)| *it == endpoint)
                    {
                        reason.push_str(&format!("; before that it answered `{}`", problem.code));
                    }
                    return Err(ClientError::Unreachable { tried, cause });
                }
                // The nodes that did not confirm the write may come back.
                Err(ClientError::TooFew { .. }) if Instant::now() + TOO_FEW_PAUSE < deadline => {
                    tokio::time::sleep(TOO_FEW_PAUSE).await;
                    continue;
                }
                Err(error) => return Err(error),
            };
            let next = Instant::now() + pause;
            if problem.status == StatusCode::INSUFFICIENT_STORAGE.as_u16()
                && next >= deadline.min(started + LEAD_MOVES_WITHIN)
            {
                return Err(ClientError::Refused(problem));
            }
            let leaderless_s = problem.leaderless_s.unwrap_or(0);
            let is_hopeless = reads && leaderless_s >= LEADERLESS_MAX_S;
            let unserved = ClientError::Unserved { endpoint, problem };
            if next >= deadline || is_hopeless {
                return Err(unserved);
            }
            last_answer = Some(unserved);
            tokio::time::sleep(pause).await;
        }
    }

    /// Asks every node once.
    async fn ask_each(
        &self,
        request: &NodeRequest,
        credential: Option<&HeaderValue>,
        deadline: Instant,
        is_in_doubt: &mut bool,
    ) -> Result<RequestRound, ClientError> {
        let (mut tried, mut cause) = (Vec::new(), UnreachableCause::default());
        let (mut unserved, mut taken) = (None, 0);
        let confirmations = match request.method {
            Method::GET => 1,
            _ => self.confirmations.min(self.endpoints.len()),
        };
        for (position, endpoint) in self.rotation().enumerate() {
            // The remaining time is shared with the nodes that may have to be asked after this one.
            let left = deadline.saturating_duration_since(Instant::now());
            let nodes = self.endpoints.len().saturating_sub(position);
            let share = left / u32::try_from(nodes).unwrap_or(u32::MAX).max(1);
            match timeout(share, self.exchange(endpoint, request, credential)).await {
                Ok((status, headers, body)) if status.is_success() => {
                    (taken, *is_in_doubt) = (taken + 1, true);
                    if taken == confirmations {
                        self.stay_with(&endpoint.text);
                        return Ok(RequestRound::Answered(NodeAnswer {
                            endpoint: endpoint.text.clone(),
                            body,
                            index: log_index(&headers),
                        }));
                    }
                }
                Ok((status, headers, body)) => {
                    let problem = problem(status, &body);
                    *is_in_doubt |= problem.leaves_write_open();
                    if !request.repeat.may_follow(&problem) {
                        return Err(ClientError::Refused(Box::new(problem)));
                    }
                    unserved = Some(RequestRound::Unserved {
                        pause: retry_after(&headers).unwrap_or_default().max(PAUSE_MIN),
                        error: (endpoint.text.clone(), Box::new(problem)),
                    });
                }
                Err(undone) if undone.sent && request.repeat == Repeat::Harmful => {
                    return Err(ClientError::Unknown { endpoint: endpoint.text.clone(), reason: undone.reason });
                }
                Err(undone) => {
                    *is_in_doubt |= undone.sent && request.method != Method::GET;
                    cause = cause.max(undone.cause);
                    tried.push((endpoint.text.clone(), undone.reason));
                }
            }
        }
        // If a node answered that it cannot serve yet, return that, since the request may be sent again later.
        unserved.ok_or(match taken {
            0 => ClientError::Unreachable { tried, cause },
            _ => ClientError::TooFew { tried },
        })
    }

    async fn exchange(
        &self,
        endpoint: &NodeUrl,
        request: &NodeRequest,
        credential: Option<&HeaderValue>,
    ) -> Result<(StatusCode, HeaderMap, Bytes), ExchangeError> {
        let mut response = self.send(endpoint, request, credential).await?;
        let headers = std::mem::take(response.headers_mut());
        Ok((response.status(), headers, read_whole(response).await?))
    }

    async fn send(
        &self,
        endpoint: &NodeUrl,
        request: &NodeRequest,
        credential: Option<&HeaderValue>,
    ) -> Result<reqwest::Response, ExchangeError> {
        let mut url = endpoint.url.clone();
        let (path, query) = match request.path.split_once('?') {
            Some((path, query)) => (path, Some(query)),
            None => (request.path.as_str(), None),
        };
        url.set_path(&format!("{}{path}", url.path().trim_end_matches('/')));
        url.set_query(query);
        let mut builder = self.http.request(request.method.clone(), url).headers(request.headers.clone());
        if let Some(credential) = credential {
            builder = builder.header(header::AUTHORIZATION, credential);
        }
        if let Some(body) = &request.body {
            builder = builder.body(body.clone());
        }
        Ok(builder.send().await?)
    }

    /// The endpoints, beginning with the one that served last.
    fn rotation(&self) -> impl Iterator<Item = &NodeUrl> {
        let first = self.served.load(Ordering::Relaxed);
        self.endpoints.iter().cycle().skip(first).take(self.endpoints.len())
    }

    /// Sends the next request to this endpoint first.
    pub(crate) fn stay_with(&self, served: &str) {
        let position = self.endpoints().position(|endpoint| endpoint == served);
        self.served.store(position.unwrap_or(0), Ordering::Relaxed);
    }

    /// Sends the next request to this endpoint last.
    pub(crate) fn pass_over(&self, failed: &str) {
        let mut later = self.endpoints().skip_while(|endpoint| *endpoint != failed);
        self.stay_with(later.nth(1).unwrap_or_default());
    }
}

enum RequestRound {
    Answered(NodeAnswer),
    Unserved { pause: Duration, error: (String, Box<ProblemDocument>) },
}

/// The body of an answer that is read piece by piece.
pub struct AnswerStream {
    pub endpoint: String,
    response: reqwest::Response,
    stall_timeout: Duration,
}

impl From<NodeAnswer> for AnswerStream {
    fn from(NodeAnswer { endpoint, body, index }: NodeAnswer) -> Self {
        let mut response = http::Response::new(body);
        response.headers_mut().extend(index.map(|index| (HeaderName::from_static("aegis-index"), index.into())));
        Self { endpoint, response: response.into(), stall_timeout: STALL_TIMEOUT }
    }
}

impl AnswerStream {
    /// The length of the body in bytes, if the node has announced it.
    pub fn content_length(&self) -> Option<u64> {
        self.response.content_length()
    }

    /// The log index that the answer reflects, if the node has sent it.
    pub fn index(&self) -> Option<u64> {
        log_index(self.response.headers())
    }

    /// The next piece of the body, or `None` at its end.
    pub async fn next(&mut self) -> Result<Option<Bytes>, ClientError> {
        let piece = async { Ok(self.response.chunk().await?) };
        let broken = |undone: ExchangeError| ClientError::Answer {
            endpoint: self.endpoint.clone(),
            reason: format!("the answer broke off: {}", undone.reason),
        };
        timeout(self.stall_timeout, piece).await.map_err(broken)
    }
}

fn log_index(headers: &HeaderMap) -> Option<u64> {
    headers.get("aegis-index")?.to_str().ok()?.parse().ok()
}

fn add_parameter(path: &mut String, parameter: &str) {
    path.push(if path.contains('?') { '&' } else { '?' });
    path.push_str(parameter);
}

fn encode(body: &impl Serialize) -> Bytes {
    serde_json::to_vec(body).expect("request bodies have string keys and serialize").into()
}

fn problem(status: StatusCode, body: &[u8]) -> ProblemDocument {
    let title = status.canonical_reason().unwrap_or("no known status");
    let read = serde_json::from_slice(body);
    let mut problem =
        read.unwrap_or_else(|_| ProblemDocument { title: title.to_owned(), ..ProblemDocument::default() });
    problem.status = status.as_u16();
    problem
}

/// The reason why a node gave no complete answer.
#[derive(Debug)]
struct ExchangeError {
    reason: String,
    /// Whether the node may have seen the request.
    sent: bool,
    cause: UnreachableCause,
}

impl From<reqwest::Error> for ExchangeError {
    fn from(error: reqwest::Error) -> Self {
        Self { reason: reason_of(&error), sent: !error.is_connect(), cause: UnreachableCause::of(&error) }
    }
}

/// Fails an exchange that takes longer than `limit`.
async fn timeout<T>(
    limit: Duration,
    exchange: impl Future<Output = Result<T, ExchangeError>>,
) -> Result<T, ExchangeError> {
    let late =
        |_| ExchangeError { reason: format!("no answer in {limit:.1?}"), sent: true, cause: UnreachableCause::Network };
    tokio::time::timeout(limit, exchange).await.map_err(late)?
}

/// Reads the whole body of an answer. Fails if it has more than [`ANSWER_BYTES_MAX`] bytes.
async fn read_whole(response: reqwest::Response) -> Result<Bytes, ExchangeError> {
    let body = read_within(response, ANSWER_BYTES_MAX).await?;
    body.ok_or_else(|| ExchangeError {
        reason: format!("the answer has more than {ANSWER_BYTES_MAX} bytes"),
        cause: UnreachableCause::Network,
        sent: true,
    })
}

#[cfg(test)]
mod tests;
