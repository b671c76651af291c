//! Compresses answers with gzip, if the client asks for it.
//!
//! The size of a compressed answer shows whether two of its texts are alike (BREACH). So the answers to writes, which
//! can contain a new token, are never compressed, and neither are those that another site makes a browser request.

use axum::Router;
use http::header::{ACCEPT_ENCODING, CONTENT_TYPE};
use http::{Extensions, HeaderMap, Method, Request, StatusCode, Version};
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;
use tower_http::compression::predicate::{Predicate as _, SizeAbove};

/// A shorter answer fits into one packet anyway.
const BYTES_MIN: u16 = 1_200;
/// Events must not wait in a buffer, and snapshots and images are compressed already.
const COMPRESSED_TYPES: [&str; 6] =
    ["application/json", "application/x-ndjson", "text/css", "text/html", "text/javascript", "text/plain"];

pub(crate) fn compress(app: Router) -> Router {
    let is_text = |_: StatusCode, _: Version, headers: &HeaderMap, _: &Extensions| {
        let found = headers.get(CONTENT_TYPE).map_or(&[][..], |it| it.as_bytes());
        COMPRESSED_TYPES.iter().any(|it| found.starts_with(it.as_bytes()))
    };
    let layer = CompressionLayer::new().quality(CompressionLevel::Precise(2));
    app.layer(layer.compress_when(SizeAbove::new(BYTES_MIN).and(is_text)))
}

/// Removes the client's wish for compression, unless the answer may be compressed.
pub(crate) fn forbid_if_unsafe<B>(request: &mut Request<B>) {
    let site = request.headers().get("sec-fetch-site");
    let is_from_other_site = site.is_some_and(|site| site != "same-origin" && site != "none");
    if request.method() != Method::GET || is_from_other_site {
        request.headers_mut().remove(ACCEPT_ENCODING);
    }
}
