//! Checks that the requester whom a document names has signed it.

use aegis_answers::bundle::{Bundle, BundleAuthor};
use aegis_crypto::claims::ProposalClaims;
use aegis_crypto::{Digest, Jws, Typ};
use aegis_ledger::{AgentId, Approval, Document, Genesis, Principal, STATEMENT_BYTES_MAX};

use crate::checks::{Checks, VerifyError};
use crate::fault::AuthorFault;

/// Returns the agent that has signed the document with this digest. It must be `expected`, if that is given.
///
/// # Errors
/// The signature is invalid, or the registrar has not attested its key.
pub fn verify_author(
    author: &BundleAuthor,
    genesis: &Genesis,
    document: Digest,
    expected: Option<&AgentId>,
) -> Result<AgentId, AuthorFault> {
    let statement = Jws::parse(&author.statement, Typ::PROPOSAL, STATEMENT_BYTES_MAX)?;
    statement.verify(author.key.public_key.public_key())?;
    let claims: ProposalClaims = statement.claims()?;
    let agent = claims.sub.parse::<AgentId>().ok().filter(|agent| expected.is_none_or(|expected| expected == agent));
    let agent = agent.filter(|_| (claims.aud, claims.digest) == (genesis.cluster_id(), document));
    let agent = agent.ok_or(AuthorFault::OtherDocument)?;
    author.key.bound().verify_for(&agent, genesis)?;
    Ok(agent)
}

/// Returns the agent that a request for an approval names as its requester.
#[must_use]
pub fn requester_of(document: &Document) -> Option<AgentId> {
    let approval = Approval::read(&document.content).ok().filter(|_| document.is_approval())?;
    match Principal::named(&approval.requester) {
        Ok(Principal::Agent(id)) => Some(id),
        _ => None,
    }
}

pub(crate) fn check(
    checks: &mut Checks<'_>,
    head: &Bundle,
    genesis: &Genesis,
    document: &Document,
) -> Result<(), VerifyError> {
    let requester = requester_of(document);
    match (&head.author, requester) {
        (Some(author), requester) => {
            let signed = verify_author(author, genesis, Digest::of(&head.document), requester.as_ref());
            checks.check("author", signed, |agent| format!("{agent} has signed the document")).map(drop)
        }
        (None, Some(requester)) => checks.lacks(format_args!(
            "requester: no signature in this bundle proves that {requester} has asked; a bundle has one only on request"
        )),
        (None, None) => Ok(()),
    }
}
