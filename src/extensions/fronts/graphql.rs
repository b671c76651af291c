//! A GraphQL endpoint over the operations of the REST API.
//!
//! The schema is generated from the OpenAPI document: each response body is a type, and each route below
//! `/proposals/{id}` is a field of a proposal. A query is resolved by requests to the node's own routes, with the token
//! that came with the query.

mod bounds;
mod budget;
mod schema;

use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use aegis_api::front::FairQueue;
use aegis_crypto::json::digits;
use aegis_http::{Holder, RequestSource};
use async_graphql::dynamic::Schema;
use async_graphql::{Error, ErrorExtensions as _, Request, Response as Answer, ServerError};
use axum::body::{Body, Bytes};
use axum::response::Response;
use http::header::CONTENT_TYPE;
use http::request::Parts;
use http::{HeaderValue, Method, StatusCode};
use http_body_util::BodyExt as _;
use serde_json::Value;
use tokio::sync::Semaphore;
use tokio::time::timeout;

use crate::internal_routes::{InternalRoutes, OperationError, parse};
use budget::QueryBudget;

/// The deepest nesting of a query. Introspection queries are the deepest.
const DEPTH_MAX: usize = 16;
/// The most fields in a query.
const FIELDS_MAX: usize = 1_000;
/// The most API operations that one query may run.
const OPERATIONS_MAX: u32 = 100;

/// The most operations of one query that run at the same time.
const OPERATIONS_AT_ONCE: usize = 4;
/// The most queries that run at the same time: of all callers, and of each caller. Further queries wait.
const QUERIES_AT_ONCE: (usize, usize) = (8, 2);
/// The most errors in a response.
const ERRORS_MAX: usize = 100;

/// The handler of `/graphql`.
#[derive(Clone)]
pub(crate) struct GraphqlEndpoint {
    routes: InternalRoutes,
    queries: Arc<FairQueue>,
    /// The timeout of a query.
    time_limit: Duration,
}

/// The schema is built when the first query arrives.
static SCHEMA: LazyLock<Schema> = LazyLock::new(schema::build_schema);

/// The context of a running query: its request headers and its remaining limits.
struct QueryContext {
    routes: InternalRoutes,
    head: Parts,
    operations: AtomicU32,
    permits: Semaphore,
    budget: Arc<QueryBudget>,
}

impl QueryContext {
    fn count_operation(&self) -> Result<(), Error> {
        if self.operations.fetch_add(1, Ordering::Relaxed) < OPERATIONS_MAX {
            return Ok(());
        }
        let message =
            format!("the query needs more than {OPERATIONS_MAX} operations; ask for fewer items with `limit`");
        Err(Error::new(message).extend_with(|_, extensions| extensions.set("code", "too_much")))
    }

    async fn get(&self, path: &str) -> Result<Value, Error> {
        self.run_operation(self.routes.get(&self.head, path)).await
    }

    async fn post(&self, path: &str, body: &Value) -> Result<Value, Error> {
        self.run_operation(self.routes.post(&self.head, path, body)).await
    }

    async fn run_operation(
        &self,
        operation: impl Future<Output = Result<Bytes, OperationError>>,
    ) -> Result<Value, Error> {
        self.count_operation()?;
        let permit = self.permits.acquire().await;
        let _permit = permit.expect("the semaphore is never closed");
        let answer = operation.await.map_err(to_graphql_error)?;
        self.budget.count_read(answer.len()).await;
        parse(&answer).map_err(to_graphql_error)
    }
}

/// Converts a problem document of the REST API into a GraphQL error with the same code.
fn to_graphql_error(error: OperationError) -> Error {
    let OperationError { detail, code, .. } = error;
    Error::new(detail).extend_with(|_, extensions| extensions.set("code", code))
}

impl GraphqlEndpoint {
    pub(crate) fn new(routes: InternalRoutes, time_limit: Duration) -> Self {
        let (all, per_caller) = QUERIES_AT_ONCE;
        Self { routes, queries: Arc::new(FairQueue::new(all, per_caller)), time_limit }
    }

    /// Answers a query, which is the JSON body of a POST request.
    pub(crate) async fn answer(self, request: axum::extract::Request) -> Response {
        let (head, body) = request.into_parts();
        // The size of the body was limited while it was received.
        let body = body.collect().await.map(|body| body.to_bytes());
        let request = match (&head.method, body) {
            (&Method::POST, Ok(body)) => str::from_utf8(&body)
                .ok()
                .and_then(|json| serde_json::from_str::<Request>(&digits::wrap(json, digits::is_rounded)).ok()),
            _ => None,
        };
        let Some(mut request) = request.filter(|request| !request.query.is_empty()) else {
            let message = r#"{"errors":[{"message":"send a POST request with a JSON body like {\"query\": \"{ status { nodeId } }\"}"}]}"#;
            return reply(StatusCode::BAD_REQUEST, message.into());
        };
        let result = match check(&mut request) {
            Ok(()) => self.run(request, head).await,
            Err(error) => Err(error),
        };
        let mut answer = result.unwrap_or_else(|error| Answer::from_errors(vec![error]));
        answer.errors.truncate(ERRORS_MAX);
        let answer = serde_json::to_string(&answer).expect("an answer has only text keys");
        reply(StatusCode::OK, digits::unwrap(&answer).into())
    }

    async fn run(self, request: Request, head: Parts) -> Result<Answer, ServerError> {
        let source = head.extensions.get::<RequestSource>();
        let caller = source.map_or(Holder::Node, |source| Holder::at(source.client));
        let _turn = self.queries.wait(caller).await;
        let budget = Arc::new(QueryBudget::default());
        let context = QueryContext {
            routes: self.routes,
            head,
            operations: AtomicU32::new(0),
            permits: Semaphore::new(OPERATIONS_AT_ONCE),
            budget: Arc::clone(&budget),
        };
        let request = request.data(context).data(Arc::clone(&budget));
        let result = timeout(self.time_limit, budget.limit(SCHEMA.execute(request))).await;
        result.unwrap_or_else(|_| {
            let message = format!(
                "no answer within {} s; if this was a mutation, it may have happened",
                self.time_limit.as_secs()
            );
            Err(bounds::query_error("timed_out", message))
        })
    }
}

/// Refuses a query that would take too much to parse, to validate or to run.
fn check(request: &mut Request) -> Result<(), ServerError> {
    request.query = bounds::check_text(&request.query)?;
    bounds::check_document(request.parsed_query()?)
}

fn reply(status: StatusCode, body: Bytes) -> Response {
    let mut response = Response::new(Body::from(body));
    *response.status_mut() = status;
    let json = HeaderValue::from_static("application/json");
    response.headers_mut().insert(CONTENT_TYPE, json);
    response
}
