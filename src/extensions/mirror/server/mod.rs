//! Serves the copy: pages for browsers, the proofs of the API, and tiles.
//!
//! Every answer is read from the files, so it needs neither the source nor the follower.

mod api;
mod pages;
mod reader;
mod reply;
mod route;
mod turns;

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use aegis_language::Language;
use axum::Router;
use axum::extract::{Request, State};
use axum::response::{IntoResponse as _, Response};
use axum::routing::post;
use bytes::Bytes;
use http::request::Parts;
use http::{Method, StatusCode, header};
use tokio::sync::Semaphore;

use crate::gossip;
use crate::handle::MirrorHandle;
use crate::problem::problem;
use reader::CopyReader;
use route::MirrorRoute;
use turns::Turns;

/// The most requests that are answered at a time: from one address, and from all.
const REQUESTS_MAX: (usize, usize) = (64, 1_024);
/// The most bundles that are sent at a time.
const DOWNLOADS_MAX: (usize, usize) = (16, 256);
/// The most threads that read files and render pages.
const READERS_MAX: usize = 8;

/// The routes of a mirror. The server must add the client's address to each request, as an extension of type [`IpAddr`].
pub(crate) struct MirrorRoutes {
    /// The server must limit the bodies of these requests.
    pub(crate) with_bodies: Router,
    /// These never read a body.
    pub(crate) without_bodies: Router,
}

struct MirrorServer {
    mirror: MirrorHandle,
    requests: Turns,
    downloads: Turns,
    readers: Arc<Semaphore>,
}

impl MirrorRoutes {
    pub(crate) fn of(mirror: MirrorHandle) -> Self {
        let server = Arc::new(MirrorServer {
            mirror,
            requests: Turns::new(REQUESTS_MAX),
            downloads: Turns::new(DOWNLOADS_MAX),
            readers: Arc::new(Semaphore::new(READERS_MAX)),
        });
        let with_bodies = Router::new().route(gossip::PATH, post(answer_gossip));
        Self {
            with_bodies: with_bodies.with_state(Arc::clone(&server)),
            without_bodies: Router::new().fallback(answer).with_state(server),
        }
    }
}

/// Callers whose address is not known share their limits.
fn caller(request: &Parts) -> IpAddr {
    let address = request.extensions.get().copied();
    address.unwrap_or(Ipv4Addr::UNSPECIFIED.into())
}

async fn answer_gossip(State(server): State<Arc<MirrorServer>>, request: Parts, body: Bytes) -> Response {
    server.mirror.gossip.answer(caller(&request), &body).await
}

async fn answer(State(server): State<Arc<MirrorServer>>, request: Request) -> Response {
    let (request, _) = request.into_parts();
    let response = match request.method {
        Method::GET | Method::HEAD => server.read(&request).await,
        _ => Err(server.refuse_write()),
    };
    reply::with_common_headers(response.unwrap_or_else(|refusal| *refusal))
}

impl MirrorServer {
    async fn read(&self, request: &Parts) -> Result<Response, Box<Response>> {
        let _turn = self.requests.take(caller(request))?;
        let (path, query) = (request.uri.path(), request.uri.query().unwrap_or_default().to_owned());
        if let Some(headers) = Language::redirect(path, &query) {
            return Ok((StatusCode::SEE_OTHER, headers).into_response());
        }
        let route = MirrorRoute::parse(path, &query);
        let language =
            Language::of_request(request.headers.iter().map(|(name, value)| (name.as_str(), value.as_bytes())));
        let permit = Arc::clone(&self.readers).acquire_owned().await;
        let reader = CopyReader::new(self.mirror.clone());
        let read = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            match route {
                MirrorRoute::Page(page) => reader.page(page, language, query),
                MirrorRoute::Data(data) => reader.data(data),
            }
        });
        let reply = read.await.unwrap_or_else(|panic| Err(reply::internal(&panic)))?;
        reply.into_response(&request.headers, || self.downloads.take(caller(request)))
    }

    fn refuse_write(&self) -> Box<Response> {
        let status = self.mirror.status();
        let place = status.cluster_url.map(|url| format!(" at {url}"));
        let detail = format!(
            "this is a read-only mirror; send changes to the cluster {}{}",
            status.cluster_name,
            place.unwrap_or_default()
        );
        let refusal = problem(StatusCode::METHOD_NOT_ALLOWED, "read_only", detail);
        Box::new(([(header::ALLOW, "GET, HEAD")], refusal).into_response())
    }
}
