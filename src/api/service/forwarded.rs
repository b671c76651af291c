//! The leader's check of a request that another node forwards. It repeats that node's authentication (ADR 72).

use std::sync::Arc;

use aegis_crypto::claims::ProposalClaims;
use aegis_crypto::{Digest, PublicKey, Signatures, Typ};
use aegis_ledger::{
    Archive, CheckedOrder, Command, Entry, Genesis, Ordered, PostQuantumStep, Principal, TokenNo, TokenRole, query,
};

use super::keys::{bad_signature, parse};
use super::orders::{check_token_is_enough, verify_order};
use super::tokens::{AdministratorToken, TokenBearer};
use crate::problem::Problem;

pub struct CallerCheck {
    genesis: Arc<Genesis>,
    administrator: AdministratorToken,
    signatures: Signatures,
}

/// The caller of an order that changes the cluster.
#[derive(Clone, Debug)]
pub struct ClusterOperator {
    pub principal: Principal,
    /// The token, if it has only a role.
    pub token: Option<TokenNo>,
}

impl ClusterOperator {
    pub const SYSTEM: Self = Self { principal: Principal::System, token: None };
}

impl CallerCheck {
    pub const fn new(genesis: Arc<Genesis>, admin_token_sha256: Digest, signatures: Signatures) -> Self {
        Self { genesis, administrator: AdministratorToken(admin_token_sha256), signatures }
    }

    /// Returns `None` unless the token may manage the cluster.
    pub fn operator(&self, archive: &dyn Archive, token: &str) -> Option<ClusterOperator> {
        match self.administrator.bearer(archive, token).ok()? {
            TokenBearer::Principal(principal, TokenRole::Operator) => Some(ClusterOperator { principal, token: None }),
            TokenBearer::Role(no, TokenRole::Operator) => {
                Some(ClusterOperator { token: Some(no), ..ClusterOperator::SYSTEM })
            }
            _ => None,
        }
    }

    /// Returns true if the entry's principal has asked for it. `credential` is the token, or the signed statement if the
    /// entry lacks it. The ledger decides what the principal may do.
    pub fn proves(&self, archive: &dyn Archive, entry: &Entry, credential: &str) -> bool {
        // The key of a signed request comes from its statement. Otherwise a node could use a statement twice.
        let key = entry.request.as_ref().map_or("", |request| &request.key);
        if key.starts_with("jti:") || key.starts_with("seq:") {
            let signed = self.signer(archive, &entry.command, credential);
            return signed.is_ok_and(|(signer, own_key)| signer == entry.principal && own_key == key);
        }
        match (&entry.command, self.administrator.bearer(archive, credential)) {
            (Command::CompareTables | Command::PostQuantum(PostQuantumStep::Start), Ok(bearer)) => {
                bearer.role() == TokenRole::Operator && entry.principal == Principal::System
            }
            (Command::Propose { signature: Some(_), .. } | Command::Cast(_), _) => false,
            (command, Ok(TokenBearer::Principal(principal, _))) => {
                principal == entry.principal && check_token_is_enough(&principal, command).is_ok()
            }
            _ => false,
        }
    }

    /// Returns the signer of a command, and the key of the request.
    fn signer(
        &self,
        archive: &dyn Archive,
        command: &Command,
        credential: &str,
    ) -> Result<(Principal, String), Problem> {
        let (order, statement) = match command {
            Command::Propose { document, signature: Some(jws) } => {
                return self.author(archive, jws, Some(Digest::of(document)));
            }
            Command::RefuseProposal { .. } => return self.author(archive, credential, None),
            Command::Signed { order, statement } => (order.clone(), &**statement),
            &Command::Step { proposal, step } => (Ordered::Step { proposal, step }, credential),
            Command::Act(act) => (Ordered::Act(act.clone()), credential),
            Command::ReplaceKey { agent, key, attestation: None, proof: None } => {
                (Ordered::ReplaceKey { agent: agent.clone(), key: *key }, credential)
            }
            _ => return Err(Problem::forbidden("the command has no signed form")),
        };
        let checked = CheckedOrder::parse(statement)?;
        verify_order(archive, &self.genesis, &self.signatures, &checked, &order)?;
        let key = match command {
            Command::Signed { .. } => format!("seq:{}.{}", checked.statement.kid(), checked.required_seq()?),
            _ => format!(
                "jti:{}",
                checked.jti.as_deref().ok_or_else(|| Problem::forbidden("the statement has no `jti`"))?
            ),
        };
        Ok((checked.signer.principal(), key))
    }

    /// A former key passes, so that the ledger can give its first answer again, or name the present key.
    fn author(&self, archive: &dyn Archive, jws: &str, digest: Option<Digest>) -> Result<(Principal, String), Problem> {
        let statement = parse(jws, Typ::PROPOSAL)?;
        let claims: ProposalClaims = statement.claims().map_err(bad_signature)?;
        let fits = claims.aud == self.genesis.cluster_id() && digest.is_none_or(|it| it == claims.digest);
        let unknown = || Problem::forbidden("no agent has signed this proposal");
        let agent = claims.sub.parse().ok().filter(|_| fits).ok_or_else(unknown)?;
        let key = query::named_key(archive, &agent, statement.kid())?.ok_or_else(unknown)?;
        statement.verify_with(&PublicKey::from(key.key), &self.signatures).map_err(bad_signature)?;
        Ok((Principal::Agent(agent), format!("jti:{}", claims.jti)))
    }
}
