//! Routes: the method, path, request body and handler of each operation.

use std::sync::OnceLock;

use aegis_answers::BASE;
use aegis_http::body::{BODY_BYTES_MAX, BodyRule};
use aegis_ledger::TokenRole;
use futures::future::BoxFuture;
use http::Method;
use metrics::{Counter, Histogram};
use utoipa::openapi::path::{HttpMethod, Operation};

use super::call::Call;
use super::reply::HandlerResult;
use crate::metrics::{HTTP_DURATION, HTTP_REQUESTS};

/// The base path of the API, and its permanent alias.
pub(crate) const BASES: [&str; 2] = [BASE, "/api/consensus"];

/// The function that answers a request.
pub(crate) type Handler = for<'a> fn(&'a Call) -> BoxFuture<'a, HandlerResult>;

pub(crate) struct Route {
    pub(crate) method: Method,
    /// The path below the base paths or the root.
    pub(crate) path: &'static str,
    pub(crate) under: PathBase,
    pub(crate) body: BodyRule,
    pub(crate) time_limit: RouteTimeout,
    /// The role that the request's token must have. `None` if the handler checks the caller itself.
    pub(crate) role: Option<TokenRole>,
    /// Whether an operator's token reads the data of all spaces here, and not only what it may read elsewhere.
    pub(crate) operators_read_all: bool,
    /// Whether the route also answers while the cluster's level is not served.
    pub(crate) is_at_every_level: bool,
    pub(crate) handler: Handler,
    /// The handler's description. The operations that the ledger declares have none.
    pub(crate) description: Option<fn() -> Operation>,
}

impl Route {
    pub(crate) fn new(method: Method, path: &'static str, handler: Handler) -> Self {
        let has_body = method == Method::POST || method == Method::PUT;
        Self {
            method,
            path,
            under: PathBase::Base,
            body: if has_body { BodyRule::Json(BODY_BYTES_MAX) } else { BodyRule::Nothing },
            time_limit: RouteTimeout::Request,
            role: None,
            operators_read_all: false,
            is_at_every_level: false,
            handler,
            description: None,
        }
    }

    pub(crate) fn declared<D: utoipa::Path>(path: &'static str, handler: Handler) -> Self {
        let method = match D::methods()[..] {
            [HttpMethod::Get] => Method::GET,
            [HttpMethod::Post] => Method::POST,
            [HttpMethod::Put] => Method::PUT,
            [HttpMethod::Delete] => Method::DELETE,
            _ => unreachable!("a handler has one of these methods"),
        };
        Self { description: Some(D::operation), ..Self::new(method, path, handler) }
    }

    pub(crate) fn body(self, body: BodyRule) -> Self {
        Self { body, ..self }
    }

    pub(crate) fn whole_state(self) -> Self {
        Self { time_limit: RouteTimeout::WholeState, ..self }
    }

    pub(crate) fn unlimited(self) -> Self {
        Self { time_limit: RouteTimeout::Unlimited, ..self }
    }

    pub(crate) fn operator_only(self) -> Self {
        Self { role: Some(TokenRole::Operator), ..self }
    }

    pub(crate) fn open_to_operators(self) -> Self {
        Self { operators_read_all: true, ..self }
    }

    pub(crate) fn at_every_level(self) -> Self {
        Self { is_at_every_level: true, ..self }
    }

    /// The whole path, as in the OpenAPI document.
    pub(crate) fn documented_path(&self) -> String {
        let base = match self.under {
            PathBase::Base => BASES[0],
            PathBase::Root => "",
        };
        format!("{base}{}", self.path)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RouteTimeout {
    /// The request timeout in the settings.
    Request,
    /// A longer timeout, for operations that may read the whole state.
    WholeState,
    /// No timeout, for a handler that fails by itself if it makes no progress.
    Unlimited,
}

/// The beginning of a route's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PathBase {
    /// Below both base paths.
    Base,
    Root,
}

/// A route with its metrics. They are created with the first request.
pub(crate) struct MeasuredRoute {
    pub(crate) route: Route,
    duration: OnceLock<Histogram>,
    requests: [OnceLock<Counter>; STATUSES.len()],
}

/// The usual statuses of answers. The counters of others work too, but need a look-up each time.
const STATUSES: [u16; 19] =
    [200, 201, 204, 400, 401, 403, 404, 405, 408, 409, 413, 415, 422, 429, 500, 503, 504, 507, 101];

impl MeasuredRoute {
    pub(super) fn new(route: Route) -> Self {
        Self { route, duration: OnceLock::new(), requests: [const { OnceLock::new() }; STATUSES.len()] }
    }

    /// Records an answer in the metrics.
    pub(crate) fn record(&self, status: u16, seconds: f64) {
        let (method, path) = (self.route.method.as_str(), self.route.path);
        let duration = || HTTP_DURATION.with([("method", method), ("route", path)]);
        self.duration.get_or_init(duration).record(seconds);
        let counter = || count(method, path, status);
        match STATUSES.iter().position(|known| *known == status) {
            Some(index) => self.requests[index].get_or_init(counter).increment(1),
            None => counter().increment(1),
        }
    }
}

/// The counter of answers with this method, route and status.
pub(crate) fn count(method: &str, route: &str, status: u16) -> Counter {
    let status = status.to_string();
    HTTP_REQUESTS.with([("method", method), ("route", route), ("status", &status)])
}
