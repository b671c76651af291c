//! Events as a stream of server-sent events.

use aegis_answers::schema;
use aegis_ledger::EventPosition;
use http::HeaderName;

use crate::backend::Consistency;
use crate::events::{self, EventFilter};
use crate::problem::Problem;
use crate::server::call::{Call, bearer_token};
use crate::server::reply::HandlerResult;

/// The header in which an `EventSource` sends the id of the last event that it received.
const LAST_EVENT_ID: HeaderName = HeaderName::from_static("last-event-id");

/// Follow events
///
/// Streams events as server-sent events until the client disconnects. The `id` of each is its position, and its `data`
/// is a JSON object with a `type`. A client that reconnects with `Last-Event-ID`, as `EventSource` does, misses no
/// event and gets none twice, even from another node. The WebSocket at `/consensus` sends the same JSON objects.
///
/// A stream without a starting point begins with a message of the type `position`, which only sets that id. It is a named
/// event, so `onmessage` does not get it.
///
/// A node that has no leader ends the stream within a minute, so that the client can continue on another one.
#[utoipa::path(
    get,
    path = aegis_answers::events::FOLLOW.template(),
    operation_id = "follow_events",
    tag = "events",
    params(
        ("from" = inline(Option<schema::EventPosition>), Query, description = "The position of the first event to send. `0.0` sends all events that are still stored. If absent, only new events are sent.", example = "17.0"),
        ("proposal" = inline(Option<schema::ProposalId>), Query, description = "Only events about this proposal", example = "prop_12345"),
        ("Last-Event-ID" = inline(Option<schema::EventPosition>), Header, description = "The position of the last event that the client received. It takes precedence over `from`."),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (status = 200, description = "The stream of events", body = String, content_type = "text/event-stream"),
        (status = 409, description = "`beyond_log`: the position is beyond the end of the cluster's log"),
        (status = 410, description = "`history_gone`: the requested events are no longer stored"),
    ),
)]
pub(crate) async fn follow(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let from = parameters.take_parsed("from", "<index>.<ordinal>", |from| from.parse().ok())?;
    let proposal = parameters.take_parsed("proposal", "the id of a proposal", |id| id.parse().ok())?;
    let consistency = parameters.finish_or(Consistency::Stale)?;
    let view = call.read(consistency).await?;
    let filter = EventFilter {
        from: last_received(call)?.map(EventPosition::next).or(from),
        proposal,
        space: call.read_access().only,
    };
    let token = bearer_token(&call.head.headers);
    events::stream(&call.edge, call.identity.holder(), token, view, filter).await
}

/// The position of the last event that the client received, if it reconnects.
fn last_received(call: &Call) -> Result<Option<EventPosition>, Problem> {
    let Some(id) = call.head.headers.get(LAST_EVENT_ID) else {
        return Ok(None);
    };
    let position = id.to_str().ok().and_then(|id| id.parse().ok());
    let refusal = || Problem::invalid_header("`Last-Event-ID` must be the `id` of an event, like 17.0");
    position.map(Some).ok_or_else(refusal)
}
