//! Checks read passes, with which pages and programs read what an agent may read, and draft passes, which have the same
//! claims.

use std::fmt::Display;

use aegis_crypto::claims::ReadPassClaims;
use aegis_crypto::{Digest, Jws, Kid, Typ};
use aegis_explain::ProblemReason;
use aegis_ledger::{AgentId, Archive, ReadAccess, RowGroup, RowVersion, STATEMENT_BYTES_MAX, Table, query};

use super::{Service, wall_clock};
use crate::backend::Consistency;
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

/// A pass whose claims are checked, but not yet its key and its signature.
struct ClaimedPass<'p> {
    text: &'p str,
    typ: Typ,
    statement: Jws<'p>,
    agent: AgentId,
    origin: String,
    seconds_left: i64,
}

/// The pass of a program, as it was checked. That holds until it expires, or an agent changes.
#[derive(Clone)]
pub(super) struct CheckedPass {
    agent: AgentId,
    expires_at_s: i64,
    agents: RowVersion,
}

fn now_s() -> i64 {
    i64::try_from(wall_clock().0 / 1_000).unwrap_or(i64::MAX)
}

/// Whether a bearer credential has the form of a pass. Issued tokens contain no dot.
pub(super) fn is_pass(credential: &str) -> bool {
    credential.contains('.')
}

fn invalid(typ: Typ, why: impl Display) -> Problem {
    let name = if typ == Typ::DRAFT_PASS { "draft pass" } else { "read pass" };
    Problem::unauthenticated(format!("the {name} is not valid: {why}"))
}

fn of_no_member(typ: Typ) -> Problem {
    invalid(typ, "its key belongs to no member")
}

impl Service {
    /// Checks a read pass. It is valid as long as the agent has the key that signed it.
    pub(crate) async fn check_read_pass(&self, pass: &str) -> Result<ReadPass, Problem> {
        self.check_pass(pass, Typ::READ_PASS).await
    }

    /// Whether the agent of a checked pass has left or lost its key since, as far as this node knows.
    pub(crate) async fn is_revoked(&self, pass: &ReadPass) -> Result<bool, Problem> {
        let view = self.backend.view(Consistency::Stale).await?;
        let record = query::agent(&*view.archive, &pass.agent)?;
        Ok(record.is_none_or(|it| it.standing.is_final() || it.bound_key(&pass.kid).is_none()))
    }

    pub(super) async fn check_draft_pass(&self, pass: &str) -> Result<ReadPass, Problem> {
        self.check_pass(pass, Typ::DRAFT_PASS).await
    }

    /// Checks the read pass of a program. That of a page opens only pages.
    pub(super) fn check_bearer_pass(&self, pass: &str, archive: &dyn Archive) -> Result<AgentId, Problem> {
        let (digest, now) = (Digest::of(pass), now_s());
        let agents = archive.version(RowGroup { table: Table::Agents, prefix: None });
        let checked = self.checked_passes.get(&digest);
        if let Some(checked) = checked.filter(|it| Some(it.agents) == agents && now < it.expires_at_s) {
            return Ok(checked.agent);
        }
        let claimed = self.claimed_pass(pass, Typ::READ_PASS)?;
        if !claimed.origin.is_empty() {
            return Err(invalid(claimed.typ, "its `origin` must be empty"));
        }
        let ReadPass { agent, seconds_left, .. } = self.verify_pass(claimed, archive)?;
        if let Some(agents) = agents {
            let expires_at_s = now.saturating_add(seconds_left);
            self.checked_passes.insert(digest, CheckedPass { agent: agent.clone(), expires_at_s, agents });
        }
        Ok(agent)
    }

    async fn check_pass(&self, pass: &str, typ: Typ) -> Result<ReadPass, Problem> {
        let claimed = self.claimed_pass(pass, typ)?;
        // The key may have just been registered on another node.
        let view = self.view_with(|archive| {
            Ok(query::agent(archive, &claimed.agent)?.is_some_and(|it| it.bound_key(claimed.statement.kid()).is_some()))
        });
        let view = view.await?;
        self.verify_pass(claimed, &*view.archive)
    }

    fn claimed_pass<'p>(&self, text: &'p str, typ: Typ) -> Result<ClaimedPass<'p>, Problem> {
        let statement = Jws::parse(text, typ, STATEMENT_BYTES_MAX).map_err(|error| invalid(typ, error))?;
        let claims: ReadPassClaims = statement.claims().map_err(|error| invalid(typ, error))?;
        if claims.aud != self.backend.genesis().cluster_id() {
            return Err(invalid(typ, "it belongs to another cluster"));
        }
        let now = now_s();
        let lasts = claims.exp.saturating_sub(claims.iat);
        let is_of_today = claims.iat.saturating_sub(now) <= CLOCK_AHEAD_MAX && (0..=PASS_SECONDS_MAX).contains(&lasts);
        if !is_of_today || claims.exp <= now {
            return Err(invalid(typ, "it has expired; check the clock of this device"));
        }
        let agent = claims.sub.parse().map_err(|_| of_no_member(typ))?;
        let seconds_left = claims.exp.saturating_sub(now).min(PASS_SECONDS_MAX);
        Ok(ClaimedPass { text, typ, statement, agent, origin: claims.origin, seconds_left })
    }

    fn verify_pass(&self, claimed: ClaimedPass<'_>, archive: &dyn Archive) -> Result<ReadPass, Problem> {
        let ClaimedPass { text, typ, statement, agent, origin, seconds_left } = claimed;
        let kid = *statement.kid();
        let record = query::agent(archive, &agent)?;
        let Some((record, bound)) = record.as_ref().and_then(|it| Some((it, it.bound_key(&kid)?))) else {
            return Err(match query::core(archive)?.last_restore {
                Some(it) => of_no_member(typ).with_reason(ProblemReason::key_unknown_after_restore(
                    aegis_answers::Time(it.returned_to).timestamp(),
                    aegis_answers::Time(it.at).timestamp(),
                )),
                None => of_no_member(typ),
            });
        };
        let digest = Digest::of(text);
        if self.verified_passes.get(&digest).is_none() {
            statement.verify(&bound.key.into()).map_err(|error| invalid(typ, error))?;
            self.verified_passes.insert(digest, ());
        }
        if record.standing.is_final() {
            // Only the holder of the key gets this far.
            let problem = invalid(typ, "its key belongs to a former member");
            return Err(problem.with_reason(ProblemReason::member_removed(&agent)));
        }
        Ok(ReadPass { read_access: self.read_access_of(&agent, archive)?, agent, kid, origin, seconds_left })
    }
}
