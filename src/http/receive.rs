//! Receives request bodies for routes that have no [`BodyRule`] of their own, like GraphQL and the registrar.

use axum::body::Body;
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use http::Method;

use crate::body::{self, BODY_BYTES_MAX, BodyRule};
use crate::connection::RequestSource;
use crate::limits::HttpLimits;
use crate::problem::HttpRefusal;
use crate::shares::{Holder, LimitedResource};

/// A middleware that receives the whole request body, with its limits, before the app gets the request.
pub async fn receive(
    limits: HttpLimits,
    memory: LimitedResource,
    request: Request,
    next: Next,
) -> Result<Response, HttpRefusal> {
    let (head, incoming) = request.into_parts();
    let rule = match head.method {
        Method::POST => BodyRule::Json(BODY_BYTES_MAX),
        _ => BodyRule::Nothing,
    };
    let source = head.extensions.get::<RequestSource>();
    let holder = source.map_or(Holder::Node, |source| Holder::at(source.client));
    let share = memory.empty_share(vec![holder]);
    let received = body::read(rule, &head, incoming, limits.body_timeout, share).await?;
    // The memory that is reserved for the body stays reserved until the request is answered.
    let _share = received.share;
    let request = Request::from_parts(head, Body::from(received.bytes));
    Ok(next.run(request).await)
}
