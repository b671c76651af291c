//! Checks read passes, with which pages show what an agent may read, and draft passes, which have the same claims.

use aegis_crypto::claims::ReadPassClaims;
use aegis_crypto::{Jws, Kid, Typ};
use aegis_ledger::{AgentId, ReadAccess, STATEMENT_BYTES_MAX, query};

use super::{Service, wall_clock};
use crate::backend::{Consistency, LedgerView};
use crate::problem::Problem;

/// The longest validity of a read pass, in seconds.
pub(crate) const PASS_SECONDS_MAX: i64 = 86_400;
/// A browser's clock may be this far ahead, in seconds.
const CLOCK_AHEAD_MAX: i64 = 300;

/// A valid read pass.
#[derive(Debug)]
pub struct ReadPass {
    pub agent: AgentId,
    kid: Kid,
    pub read_access: ReadAccess,
    /// The origin of the page that signed it.
    pub origin: String,
    /// For how long it is still valid, in seconds.
    pub seconds_left: i64,
}

impl Service {
    /// Checks a read pass. It is valid as long as the agent has the key that signed it.
    pub(crate) async fn check_read_pass(&self, pass: &str) -> Result<ReadPass, Problem> {
        self.check_pass(pass, Typ::READ_PASS, "read pass").await
    }

    /// Whether the agent of a checked pass has left or lost its key since, as far as this node knows.
    pub(crate) async fn is_revoked(&self, pass: &ReadPass) -> Result<bool, Problem> {
        let view = self.backend.view(Consistency::Stale).await?;
        let record = query::agent(&*view.archive, &pass.agent)?;
        Ok(record.is_none_or(|it| it.standing.is_final() || it.bound_key(&pass.kid).is_none()))
    }

    pub(super) async fn check_draft_pass(&self, pass: &str) -> Result<ReadPass, Problem> {
        self.check_pass(pass, Typ::DRAFT_PASS, "draft pass").await
    }

    async fn check_pass(&self, pass: &str, typ: Typ, name: &str) -> Result<ReadPass, Problem> {
        let invalid = |why: &str| Problem::unauthenticated(format!("the {name} is not valid: {why}"));
        let statement = Jws::parse(pass, typ, STATEMENT_BYTES_MAX).map_err(|error| invalid(&error.to_string()))?;
        let claims: ReadPassClaims = statement.claims().map_err(|error| invalid(&error.to_string()))?;
        if claims.aud != self.backend.genesis().cluster_id() {
            return Err(invalid("it belongs to another cluster"));
        }
        let now = i64::try_from(wall_clock().0 / 1_000).unwrap_or(i64::MAX);
        let lasts = claims.exp.saturating_sub(claims.iat);
        let is_of_today = claims.iat.saturating_sub(now) <= CLOCK_AHEAD_MAX && (0..=PASS_SECONDS_MAX).contains(&lasts);
        if !is_of_today || claims.exp <= now {
            return Err(invalid("it has expired; check the clock of this device"));
        }
        let unknown = || invalid("its key belongs to no member");
        let agent: AgentId = claims.sub.parse().map_err(|_| unknown())?;
        let mut view = self.backend.view(Consistency::Stale).await?;
        let key_in = |view: &LedgerView| {
            let record = query::agent(&*view.archive, &agent)?;
            Ok::<_, Problem>(record.and_then(|record| record.bound_key(statement.kid())))
        };
        let mut bound = key_in(&view)?;
        if bound.is_none() {
            // The key may have just been registered on another node.
            view = self.backend.view(Consistency::Linearizable).await?;
            bound = key_in(&view)?;
        }
        let bound = bound.ok_or_else(unknown)?;
        statement.verify(&bound.key.into()).map_err(|error| invalid(&error.to_string()))?;
        let read_access = self.read_access_of(&agent, &*view.archive)?;
        // Only the holder of the key gets this far. `pass.js` looks for these words.
        let removed = || invalid("its key belongs to a former member");
        Ok(ReadPass {
            read_access: read_access.ok_or_else(removed)?,
            agent,
            kid: *statement.kid(),
            origin: claims.origin,
            seconds_left: claims.exp.saturating_sub(now).min(PASS_SECONDS_MAX),
        })
    }
}
