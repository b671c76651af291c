//! Redirects browsers from the host name of a space to the cluster's public address. No page is served under such a
//! name: a key that a browser created there would be missing at every other address.

use std::net::Ipv4Addr;

use aegis_api::front::{Problem, Reply};
use aegis_api::{Consistency, Edge};
use aegis_ledger::{SpaceRecord, query};
use http::header::LOCATION;
use http::request::Parts;
use http::{HeaderValue, StatusCode, Uri};

use crate::dns_rebinding::host_of;

/// Returns the redirect for a request to a space's host name, and `None` for all other requests.
pub(super) async fn redirect(edge: &Edge, head: &Parts) -> Result<Option<Reply>, Problem> {
    let public_host = edge.settings().public_host();
    // A name with a final dot is the same host, but another address for a browser's keys.
    let host = host_of(head).map(|host| host.trim_end_matches('.').to_owned());
    let is_name = |host: &String| host.contains('.') && host.parse::<Ipv4Addr>().is_err();
    let Some(host) = host.filter(|host| is_name(host) && Some(host) != public_host.as_ref()) else {
        return Ok(None);
    };
    // A node that cannot read its tables renders only the page that says so.
    let Ok(view) = edge.backend().view(Consistency::Stale).await else {
        return Ok(None);
    };
    let Some(space) = query::space_of_host(&*view.archive, &host)? else {
        return Ok(None);
    };
    let Some(public_url) = &edge.settings().public_url else {
        let detail = "this host name leads nowhere until the operator sets `api.public_url`";
        return Err(Problem::not_found(detail));
    };
    let location = HeaderValue::try_from(location(public_url, &head.uri, &space))
        .map_err(|_| Problem::not_found("there is no such page"))?;
    // Browsers would remember a permanent redirect after the operator has changed the host name.
    let reply = Reply::no_content().status(StatusCode::SEE_OTHER);
    Ok(Some(reply.header(LOCATION, location)))
}

/// The address of the same page at the public URL. It never names a private space, whose members see it anyway.
fn location(public_url: &str, uri: &Uri, space: &SpaceRecord) -> String {
    let public_url = public_url.trim_end_matches('/');
    match uri.path_and_query().map(|rest| rest.as_str()) {
        Some(rest) if uri.path() != "/" => format!("{public_url}{rest}"),
        _ if space.is_public => format!("{public_url}/?space={}", space.name),
        _ => format!("{public_url}/"),
    }
}
