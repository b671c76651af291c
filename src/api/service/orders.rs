//! Orders: commands that need a signed statement in a cluster with a committee. In other clusters a token is
//! enough, unless the command speaks for an agent or changes its keys.

use aegis_crypto::Signatures;
use aegis_ledger::{
    Archive, CheckedOrder, Command, Entry, Genesis, LogIndex, OrderAuthor, Ordered, Principal, Receipt, Refusal,
    Refused, RequestKey, query, refusing_key,
};

use super::keys::{ClaimedSigner, SignerKey, bad_signature, check_jti};
use super::{ApiCaller, Service, to_result, wall_clock};
use crate::backend::{Consistency, SubmitError};
use crate::problem::Problem;

impl Service {
    /// Carries out a command that a signed statement or the caller's token authorises.
    pub(crate) async fn order(
        &self,
        caller: &ApiCaller<'_>,
        order: Ordered,
        statement: Option<&str>,
    ) -> Result<(LogIndex, Receipt), Problem> {
        let entry = self.checked_entry(caller, order, statement).await?;
        self.submit(caller, entry, statement).await
    }

    /// Like `order`, for operations that must never succeed twice. A dishonest leader could confirm two commands and
    /// record only one, so this returns the result that is recorded in this node's own ledger.
    pub(crate) async fn order_on_record(
        &self,
        caller: &ApiCaller<'_>,
        order: Ordered,
        statement: Option<&str>,
    ) -> Result<(LogIndex, Receipt), Problem> {
        let entry = self.checked_entry(caller, order, statement).await?;
        self.submit(caller, entry.clone(), statement).await?;
        let view = self.backend.view(Consistency::Linearizable).await?;
        let recorded = query::answer(&*view.archive, &entry)?;
        to_result(recorded.ok_or(SubmitError::Unknown)?)
    }

    async fn checked_entry(
        &self,
        caller: &ApiCaller<'_>,
        order: Ordered,
        statement: Option<&str>,
    ) -> Result<Entry, Problem> {
        // Until a restore is recorded, the ledger does not know which approvals may have been used already.
        let view = self.backend.view(Consistency::Stale).await?;
        self.check_restore_is_recorded(&query::core(&*view.archive)?)?;
        let has_committee = self.has_committee().await?;
        let (principal, request, command) = match statement {
            Some(statement) if has_committee => {
                let checked = self.check_statement(caller, statement, &order).await?;
                let key = key_of_seq(caller, &checked)?;
                let statement = statement.to_owned();
                let command = Command::Signed { order, statement };
                (checked.signer.principal(), key, command)
            }
            Some(statement) => {
                if !matches!(order, Ordered::Step { .. } | Ordered::Act(_) | Ordered::ReplaceKey { .. }) {
                    return Err(Problem::invalid_field(
                        "signature",
                        "only a cluster with a committee accepts it for this request; leave it out, and send a token",
                    ));
                }
                let checked = self.check_statement(caller, statement, &order).await?;
                let key = key_of_jti(caller, &checked)?;
                (checked.signer.principal(), key, order.into())
            }
            None => {
                let command = Command::from(order);
                let declared = command.must_be_signed();
                if let Some(declared) = declared.filter(|_| has_committee) {
                    return Err(Problem::refused(&Refused::Unsigned {
                        command: command.kind().to_owned(),
                        signers: declared.who(),
                    }));
                }
                let principal = match (&command, declared) {
                    (Command::RemoveAgent { .. }, Some(declared)) => self.require_rank(caller, declared.role).await?,
                    _ => self.require_bearer(caller).await?,
                };
                check_token_is_enough(&principal, &command)?;
                (principal, self.key(caller)?, command)
            }
        };
        Ok(Entry { principal, request: Some(request), command })
    }

    /// Parses the signed statement and verifies it in the same way as the ledger.
    async fn check_statement<'a>(
        &self,
        caller: &ApiCaller<'_>,
        statement: &'a str,
        order: &Ordered,
    ) -> Result<CheckedOrder<'a>, Problem> {
        let checked = CheckedOrder::parse(statement)?;
        // An agent's key may just have been added or revoked on another node.
        let consistency = match checked.signer {
            OrderAuthor::Authority(_) => Consistency::Stale,
            OrderAuthor::Agent(_) => Consistency::Linearizable,
        };
        let (backend, view) = (&self.backend, self.backend.view(consistency).await?);
        verify_order(&*view.archive, backend.genesis(), backend.signatures(), &checked, order)?;
        self.check_bearer(caller, &checked.signer.principal()).await?;
        Ok(checked)
    }
}

/// Owners can issue the tokens of their members, so an agent's token never speaks for that agent. Whoever changes an agent's
/// keys can vote for it, so no token does that.
pub(crate) fn check_token_is_enough(holder: &Principal, command: &Command) -> Result<(), Problem> {
    let signer = match (holder, command.must_be_signed()) {
        (Principal::Agent(agent), Some(declared)) if declared.speaks_for_agent() => agent.to_string(),
        _ if command.changes_keys_unattested() => "the agent, the registrar or an administrator".to_owned(),
        _ => return Ok(()),
    };
    let kind = command.kind();
    Err(Problem::signature_required(format!(
        "a token is not enough for `{kind}`; sign the command with a key of {signer}"
    )))
}

pub(super) fn verify_order(
    archive: &dyn Archive,
    genesis: &Genesis,
    signatures: &Signatures,
    checked: &CheckedOrder<'_>,
    order: &Ordered,
) -> Result<(), Problem> {
    // Ledger time only advances with writes, so this node's clock is used as well.
    let (core, now) = (query::core(archive)?, wall_clock());
    let clock = core.clock_at(order.judged_at(core.time.max(now), now));
    checked.check(genesis.cluster_id(), order, clock)?;
    let kid = *checked.statement.kid();
    let key = match &checked.signer {
        OrderAuthor::Authority(authority) => genesis.key_of(*authority, &kid)?,
        OrderAuthor::Agent(agent) if order.is_refusal_by_decider() => refusing_key(archive, agent, &kid, core.time)??,
        OrderAuthor::Agent(agent) => {
            let signer = ClaimedSigner { agent: agent.clone(), kid };
            SignerKey::read(archive, &signer)?.known(&signer, Refusal::unknown_agent)?
        }
    };
    let verified = checked.statement.verify_with(&key, signatures);
    Ok(verified.map_err(bad_signature)?)
}

/// The request is identified by the key that signed the statement and the statement's `seq`.
fn key_of_seq(caller: &ApiCaller<'_>, checked: &CheckedOrder<'_>) -> Result<RequestKey, Problem> {
    let (kid, seq) = (checked.statement.kid(), checked.required_seq()?);
    caller.key_from_statement("seq", &format!("{kid}.{seq}"))
}

fn key_of_jti(caller: &ApiCaller<'_>, checked: &CheckedOrder<'_>) -> Result<RequestKey, Problem> {
    let jti = checked
        .jti
        .as_deref()
        .ok_or_else(|| Problem::invalid_field("jti", "it is required, since it identifies the command for a day"))?;
    check_jti(jti)?;
    caller.key_from_statement("jti", jti)
}
