//! Decides whether a transaction of a Safe can follow the request that has taken the nonce before it.

use aegis_client::Client;
use aegis_ledger::{Document, ProposalNo, SafeAction, SafeRequest, SignatureRequest, SignerSubject, Status};

use crate::terminal::failure::Failure;

/// Says what to do about the request that has a nonce, which the refusal names first. Fails if that request changes the
/// owners, since the Safe would then check the signatures of later transactions against other owners than it has now.
pub(super) async fn earlier_transaction(client: &Client, refusal: Failure) -> Result<String, Failure> {
    let text = refusal.to_string();
    let waiting = format!("an earlier transaction must be sent first: {text}");
    let mut words = text.split_whitespace();
    let Some(id) = words.find_map(|word| word.parse::<ProposalNo>().ok()) else {
        return Ok(waiting);
    };
    let (proposal, document) = tokio::try_join!(client.proposal(id), client.document(id))?;
    // The request is unknown if its text was erased.
    let Some(request) = safe_request(&String::from_utf8_lossy(&document.body)) else {
        return Ok(waiting);
    };
    let replace = format!("ask for another transaction with --replace {}", request.nonce);
    let empty = format!("send its empty transaction (aegis signer request --resume {id} --empty)");
    match proposal.status.known() {
        Some(Status::Rejected | Status::NoQuorum | Status::NoConsensus | Status::Expired | Status::Cancelled)
            if request.replace =>
        {
            Ok(format!("{text}, and was refused or withdrawn; unless the transaction that it should replace is sent, {replace}"))
        }
        Some(Status::Rejected | Status::NoQuorum | Status::NoConsensus | Status::Expired) => {
            Ok(format!("{text}, and was not approved; first {empty}"))
        }
        Some(Status::Cancelled) => Ok(format!("{text}, and was withdrawn; first {empty}, or if it had been approved, {replace}")),
        _ if matches!(request.action, SafeAction::ChangeOwners(_)) => Err(refusal.advise(format_args!(
            "it changes the Safe's owners, so a later transaction would get the wrong signatures. Send the output of `aegis signer request \
             --resume {id}` first, then ask again"
        ))),
        _ => Ok(waiting),
    }
}

fn safe_request(document: &str) -> Option<SafeRequest> {
    match SignerSubject::of(&Document::parse(document).ok()?).ok()?? {
        (_, SignerSubject::Sign(SignatureRequest::Safe(request))) => Some(request),
        _ => None,
    }
}
