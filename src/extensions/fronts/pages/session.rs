//! The reader of a page. A browser exchanges a signed read pass for a cookie, which only pages accept, and only for GET.

use std::net::IpAddr;
use std::sync::Arc;

use aegis_api::Edge;
use aegis_api::front::{HandlerResult, Problem, ReadPass, Reply, parse_json};
use http::header::{COOKIE, ORIGIN, SET_COOKIE};
use http::request::Parts;
use http::{HeaderValue, Uri};
use serde::Deserialize;

use crate::dns_rebinding::host_of;

const SIGN_IN: &str = "/sign-in";
/// The paths that set and delete the cookie.
pub(crate) const PATHS: [&str; 2] = [SIGN_IN, "/sign-out"];
/// Browsers accept a cookie with this prefix only for exactly one host, and only if no script can read it on the way.
const SECURE_COOKIE: &str = "__Host-aegis-read";
/// Safari drops secure cookies of pages without HTTPS, even on the reader's own machine. Such pages get this one.
const LOCAL_COOKIE: &str = "aegis-read";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SignInRequest<'a> {
    pass: std::borrow::Cow<'a, str>,
}

/// Sets or deletes the cookie.
pub(super) async fn answer(edge: &Arc<Edge>, head: &Parts, body: &[u8]) -> HandlerResult {
    let origin = head.headers.get(ORIGIN);
    let origin = origin.and_then(|origin| origin.to_str().ok());
    let cookies = if head.uri.path() == SIGN_IN {
        let request: SignInRequest<'_> = parse_json(body)?;
        let pass = edge.check_read_pass(&request.pass).await?;
        if origin != Some(pass.origin.as_str()) {
            return Err(Problem::forbidden("the read pass was signed by a page at another address"));
        }
        cookies(head, &request.pass, pass.seconds_left)
    } else {
        cookies(head, "", 0)
    };
    let cookies =
        cookies.into_iter().map(|cookie| HeaderValue::try_from(cookie).expect("a valid read pass is visible ASCII"));
    Ok(cookies.fold(Reply::no_content(), |reply, cookie| reply.header(SET_COOKIE, cookie)))
}

/// The cookies that answer a request.
fn cookies(head: &Parts, value: &str, seconds: i64) -> Vec<String> {
    let cookie = |name, value, seconds| format!("{name}={value}; Path=/; Max-Age={seconds}; HttpOnly; SameSite=Lax");
    let secure = |value, seconds| cookie(SECURE_COOKIE, value, seconds) + "; Secure";
    if is_for_loopback(head) && is_from_page_without_https(head) {
        // Other browsers may still have a secure cookie, which would take precedence.
        vec![cookie(LOCAL_COOKIE, value, seconds), secure("", 0)]
    } else {
        vec![secure(value, seconds)]
    }
}

fn is_for_loopback(head: &Parts) -> bool {
    host_of(head).is_some_and(|host| {
        let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
        host == "localhost" || address.is_ok_and(|address| address.is_loopback())
    })
}

fn is_from_page_without_https(head: &Parts) -> bool {
    let origin = head.headers.get(ORIGIN);
    let origin = origin.and_then(|origin| Uri::try_from(origin.as_bytes()).ok());
    origin.is_some_and(|origin| origin.scheme_str() == Some("http"))
}

/// The read pass in the cookie of a request. An invalid one counts as none: the page then asks its reader to sign in.
pub(super) async fn read_pass(edge: &Arc<Edge>, head: &Parts) -> Option<ReadPass> {
    let pass = pass_in_cookie(head)?;
    edge.check_read_pass(pass).await.ok()
}

fn pass_in_cookie(head: &Parts) -> Option<&str> {
    // On a public host, a page of a neighbouring subdomain could have set the local cookie.
    let local = || cookie_value(head, LOCAL_COOKIE).filter(|_| is_for_loopback(head));
    cookie_value(head, SECURE_COOKIE).or_else(local)
}

fn cookie_value<'h>(head: &'h Parts, name: &str) -> Option<&'h str> {
    let cookies = head.headers.get_all(COOKIE).iter();
    let mut cookies = cookies.filter_map(|value| value.to_str().ok()).flat_map(|cookies| cookies.split("; "));
    let value = cookies.find_map(|cookie| cookie.strip_prefix(name)?.strip_prefix('='));
    value.filter(|value| !value.is_empty())
}

#[cfg(test)]
mod tests {
    use http::Request;

    use super::*;

    fn head(host: &str, name: &str, value: &str) -> Parts {
        let request = Request::builder().header("host", host).header(name, value);
        request.body(()).unwrap().into_parts().0
    }

    #[test]
    fn the_cookie_is_found_among_others() {
        for (host, cookies, pass) in [
            ("a.example", "a=b; __Host-aegis-read=x.y", Some("x.y")),
            ("a.example", "__Host-aegis-read-b=1; __Host-aegis-read=", None),
            ("a.example", "aegis-read=x.y", None),
            ("127.0.0.1:8003", "a=b; aegis-read=x.y", Some("x.y")),
        ] {
            let head = head(host, "cookie", cookies);
            assert_eq!(pass_in_cookie(&head), pass, "{host}: {cookies}");
        }
    }

    #[test]
    fn only_local_pages_without_https_get_a_cookie_that_is_not_secure() {
        for (origin, is_secure) in [
            ("http://127.0.0.1:8003", false),
            ("http://localhost:8003", false),
            ("http://[::1]:8003", false),
            ("https://localhost", true),
            ("https://vote.example.org", true),
            ("http://localhost.example.org", true),
        ] {
            let host = origin.split_once("://").unwrap().1;
            let cookies = cookies(&head(host, "origin", origin), "x.y", 60);
            assert!(cookies[0].contains("aegis-read=x.y;"), "{origin}");
            assert_eq!(cookies[0].contains("Secure"), is_secure, "{origin}");
        }
    }
}
