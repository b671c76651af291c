//! Requests for tokens.

use aegis_answers::tokens::TokenRequest;
use aegis_ledger::{TokenGrant, TokenHolder};

use crate::problem::Problem;
use crate::requests::time::parse_end;

/// Converts the request into the ledger's command.
pub(crate) fn grant(request: TokenRequest) -> Result<TokenGrant, Problem> {
    let holder = match (request.agent_id, request.role) {
        (Some(agent), None) => TokenHolder::Agent(agent),
        (None, Some(role)) => TokenHolder::Role(role),
        _ => {
            let reason = "give either `agent_id` or `role`";
            return Err(Problem::invalid_field("agent_id", reason));
        }
    };
    let expires_at = request.expires_at;
    let expires_at = expires_at.map(|text| parse_end("expires_at", &text));
    Ok(TokenGrant { holder, name: request.name, expires_at: expires_at.transpose()? })
}
