//! Compresses answers with gzip, if the client asks for it.
//!
//! The size of a compressed answer shows whether two of its texts are alike (BREACH). So the answers to writes, which
//! can contain a new token, are never compressed, and neither are those that another site makes a browser request.

use axum::Router;
use http::header::{ACCEPT_ENCODING, CONTENT_TYPE};
use http::{Extensions, HeaderMap, HeaderValue, Method, Request, StatusCode, Version};
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;
use tower_http::compression::predicate::{Predicate as _, SizeAbove};

/// A shorter answer fits into one packet anyway.
const BYTES_MIN: u64 = 1_200;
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

/// Keeps only gzip in `Accept-Encoding`, and only if the answer may be compressed. The layer would answer 406 to a client
/// that refuses plain answers and does not accept gzip.
pub(crate) fn limit_encodings<B>(request: &mut Request<B>) {
    let site = request.headers().get("sec-fetch-site");
    let is_from_other_site = site.is_some_and(|site| site != "same-origin" && site != "none");
    let is_safe = request.method() == Method::GET && !is_from_other_site;
    match gzip_entry(request.headers()).filter(|_| is_safe) {
        Some(gzip) => request.headers_mut().insert(ACCEPT_ENCODING, gzip),
        None => request.headers_mut().remove(ACCEPT_ENCODING),
    };
}

/// Returns the entry for gzip in `Accept-Encoding`, with its weight.
fn gzip_entry(headers: &HeaderMap) -> Option<HeaderValue> {
    let lists = headers.get_all(ACCEPT_ENCODING).iter().filter_map(|list| list.to_str().ok());
    let gzip = lists.flat_map(|list| list.split(',')).find(|entry| entry.to_ascii_lowercase().contains("gzip"))?;
    gzip.parse().ok()
}
