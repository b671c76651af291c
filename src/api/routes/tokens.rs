//! Bearer tokens.

use aegis_answers::Text;
use aegis_answers::tokens::{self, Token, TokenIssued, TokenList, TokenRequest};
use aegis_ledger::{Archive, TokenNo, query};
use http::StatusCode;

use crate::requests::tokens::grant;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// Issue a token
///
/// A token authenticates an agent, or has a role. It is shown only once, since the ledger only stores its digest. A
/// repeated request could not get the same answer, so `Idempotency-Key` is refused. If you lose the answer, request
/// another token.
#[utoipa::path(
    post,
    path = tokens::ISSUE.template(),
    operation_id = "issue_token",
    tag = "agents",
    request_body = TokenRequest,
    responses((status = 201, description = "Issued", body = TokenIssued)),
    security(("token" = [])),
)]
pub(crate) async fn issue(call: &Call) -> HandlerResult {
    let principal = call.require_rank().await?;
    let request: TokenRequest = call.json()?;
    let (service, caller) = (call.service(), call.caller());
    let issued = service.issue_token(&caller, principal, grant(request)?);
    let (index, no, token) = issued.await?;
    let body = TokenIssued { token_id: Text(no), token };
    Ok(Reply::json(&body).status(StatusCode::CREATED).at(index))
}

/// List tokens
///
/// Includes expired and revoked tokens. The secrets are never shown. Only for administrators.
#[utoipa::path(
    get,
    path = tokens::LIST.template(),
    operation_id = "list_tokens",
    tag = "agents",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = TokenList)),
    security(("token" = [])),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    call.require_administrator().await?;
    let mut parameters = call.query()?;
    let page = parameters.page::<TokenNo>()?;
    let read = move |archive: &dyn Archive| {
        let now = clock(archive)?;
        let found = query::tokens(archive, page.after, page.limit)?;
        let list_page = ListPage::fill(found.items, found.next, |(no, record)| Ok((no, Token::new(no, record, now))))?;
        Ok(TokenList { tokens: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

/// Revoke a token
///
/// Revokes the token. It is no error if the token was revoked before.
#[utoipa::path(
    delete,
    path = tokens::REVOKE.template(),
    operation_id = "revoke_token",
    tag = "agents",
    params(("id" = String, Path, description = "The token's public id", example = "tok_3")),
    responses((status = 204, description = "The token is revoked")),
    security(("token" = [])),
)]
pub(crate) async fn revoke(call: &Call) -> HandlerResult {
    let principal = call.require_rank().await?;
    let (service, caller) = (call.service(), call.caller());
    let index = service.revoke_token(&caller, principal, call.token()?);
    Ok(Reply::no_content().at(index.await?))
}
