//! Submits proposals.

use aegis_crypto::claims::ProposalClaims;
use aegis_crypto::{Digest, Typ};
use aegis_ledger::{
    AgentId, Archive, ArchiveError, Command, Document, Entry, LogIndex, MissingFields, Policy, Principal, Receipt,
    Record as _, Refusal, RequestKey, SpaceRecord, query,
};

use super::keys::{ClaimedSigner, bad_signature, check_jti, parse};
use super::{ApiCaller, Service, TEXT_BYTES_MAX, to_result};
use crate::backend::Consistency;
use crate::problem::Problem;

/// Documents of at least this size, in bytes, are checked first, so that refused ones do not take space in the log of
/// every node.
const LARGE_BYTES: usize = 8 << 10;

impl Service {
    /// Submits a proposal. The document must be in canonical form. The author is the agent that signed it, or the
    /// holder of the token if there is no signature.
    pub(crate) async fn propose(
        &self,
        caller: &ApiCaller<'_>,
        document: String,
        signature: Option<String>,
    ) -> Result<(LogIndex, Receipt), Problem> {
        // A request with a signature or an idempotency key may be repeated, and must get the same answer again. So even
        // its refusal is recorded in the log.
        let is_first = signature.is_none() && caller.idempotency_key.is_none();
        let (principal, request) = match &signature {
            Some(jws) => self.signed_by(caller, jws, Digest::of(&document)).await?,
            None => (self.require_bearer(caller).await?, self.key(caller)?),
        };
        let document = match &principal {
            Principal::Agent(author) if signature.is_none() => self.in_space(document, author).await?,
            _ => document,
        };
        let mut parsed = parse_document(&document)?;
        let document = if signature.is_none() && parsed.may_lack_fields() {
            let view = self.backend.view(Consistency::Linearizable).await?;
            let completed = parsed.completed(&document, &policy_of(&*view.archive, &principal, &parsed)?);
            parsed = parse_document(&completed)?;
            completed
        } else {
            document
        };
        let is_large = document.len() >= LARGE_BYTES;
        let entry = Entry {
            principal,
            request: Some(request),
            command: Command::Propose { document, signature: signature.clone() },
        };
        if signature.is_some() && parsed.may_lack_fields() {
            self.check_is_complete(&parsed, &entry).await?;
        }
        let refused = if is_large { self.backend.refusal(&entry).await } else { None };
        match refused {
            Some(refused) if is_first => {
                caller.identity.identify(&entry.principal);
                to_result(refused)
            }
            Some(refused) => {
                let entry = entry.shortened(&refused).unwrap_or(entry);
                self.submit(caller, entry, signature.as_deref()).await
            }
            None => self.submit(caller, entry, signature.as_deref()).await,
        }
    }

    /// Fails if a signed document lacks fields, unless the ledger has answered this very request before.
    async fn check_is_complete(&self, document: &Document, entry: &Entry) -> Result<(), Problem> {
        let view = self.backend.view(Consistency::Linearizable).await?;
        let mut missing = document.missing_fields(&policy_of(&*view.archive, &entry.principal, document)?);
        if !query::core(&*view.archive)?.level.requires_rule_for_ties() {
            missing.tie = None;
        }
        if missing == MissingFields::default() || query::answer(&*view.archive, entry)?.is_some() {
            return Ok(());
        }
        Err(Problem::lacks_fields(missing))
    }

    /// Adds the author's space to the document if it is absent. Authors who sign their document must name the space
    /// themselves.
    async fn in_space(&self, document: String, author: &AgentId) -> Result<String, Problem> {
        if author.space().is_none() || Document::parse(&document)?.space.is_some() {
            return Ok(document);
        }
        let view = self.backend.view(Consistency::Linearizable).await?;
        let Some(space) = query::space_of_agent(&*view.archive, author)? else {
            return Ok(document);
        };
        Ok(Document::with_space(&document, &space.id))
    }

    /// Verifies the author's signature. Returns the author, and the request's key from the signed statement.
    async fn signed_by(
        &self,
        caller: &ApiCaller<'_>,
        jws: &str,
        digest: Digest,
    ) -> Result<(Principal, RequestKey), Problem> {
        let statement = parse(jws, Typ::PROPOSAL)?;
        let claims: ProposalClaims = statement.claims().map_err(bad_signature)?;
        let cluster_id = self.backend.genesis().cluster_id();
        if claims.aud != cluster_id {
            return Err(Refusal::mismatch("aud", claims.aud, cluster_id).into());
        }
        if claims.digest != digest {
            return Err(Refusal::mismatch("digest", claims.digest, digest).into());
        }
        let agent = signer_of(&claims.sub)?;
        check_jti(&claims.jti)?;
        let signer = ClaimedSigner { agent, kid: *statement.kid() };
        let key = self.signer_key(caller.identity, &signer).await?.known(&signer, Refusal::unknown_agent)?;
        let signatures = self.backend.signatures();
        let verified = statement.verify_with(&key, signatures);
        verified.map_err(bad_signature)?;
        let principal = Principal::Agent(signer.agent);
        self.check_bearer(caller, &principal).await?;
        Ok((principal, caller.key_from_statement("jti", &claims.jti)?))
    }
}

fn parse_document(text: &str) -> Result<Document, Problem> {
    if text.len() > TEXT_BYTES_MAX {
        return Err(Problem::document_too_large(text.len(), TEXT_BYTES_MAX));
    }
    Ok(Document::parse(text)?)
}

/// For an agent, its own space counts, so an answer shows no policy of another one.
fn policy_of(archive: &dyn Archive, author: &Principal, document: &Document) -> Result<Policy, ArchiveError> {
    let space = match (author, &document.space) {
        (Principal::Agent(author), _) => query::space_of_agent(archive, author)?,
        (_, Some(space)) => SpaceRecord::read(archive, space)?,
        (_, None) => None,
    };
    Ok(query::policies(archive)?.chosen(space.as_ref(), document.category).clone())
}

/// Parses the id of the agent that signed a statement.
fn signer_of(sub: &str) -> Result<AgentId, Refusal> {
    sub.parse().map_err(|_| Refusal::unknown_agent(sub))
}
