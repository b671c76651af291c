//! Bearer tokens: checks, issues and revokes them.
//!
//! The administrator's token is only stored as SHA-256. An issued token is `aegis_<number>_<secret>`: the number finds
//! its record, and the record has the secret's digest. Digests are compared in constant time.

use aegis_crypto::Digest;
use aegis_http::Holder;
use aegis_ledger::{
    AgentId, Archive, ArchiveError, Command, Entry, LogIndex, Principal, ReadAccess, Receipt, Role, TokenGrant,
    TokenHolder, TokenNo, TokenRole, query,
};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use subtle::ConstantTimeEq as _;
use zeroize::Zeroizing;

use super::read_pass::is_pass;
use super::{ApiCaller, CallerIdentity, Service, clock};
use crate::backend::{Consistency, LedgerView};
use crate::problem::Problem;
use crate::settings::ApiSettings;

/// The length of the secret part of an issued token.
const SECRET_BYTES: usize = 32;

/// The secret part of a token. It is shown only once.
struct TokenSecret([u8; SECRET_BYTES]);

impl TokenSecret {
    /// Creates a random secret.
    fn generate() -> Result<Self, getrandom::Error> {
        let mut secret = [0; SECRET_BYTES];
        getrandom::fill(&mut secret)?;
        Ok(Self(secret))
    }

    /// The digest that the ledger stores.
    fn digest(&self) -> Digest {
        Digest::of(self.0)
    }

    /// The token as clients send it.
    fn token(&self, no: TokenNo) -> String {
        format!("aegis_{}_{}", no.0, URL_SAFE_NO_PAD.encode(self.0))
    }

    fn parse(token: &str) -> Option<(TokenNo, Self)> {
        let (no, secret) = token.strip_prefix("aegis_")?.split_once('_')?;
        let secret = URL_SAFE_NO_PAD.decode(secret).ok()?;
        let no = format!("tok_{no}").parse().ok()?;
        Some((no, Self(secret.try_into().ok()?)))
    }
}

/// Fails if the token is empty, which means that the `Authorization` header is not of the type `Bearer`.
fn check_form(token: &str) -> Result<(), Problem> {
    if token.is_empty() {
        return Err(Problem::unauthenticated("send the token as `Authorization: Bearer <token>`"));
    }
    Ok(())
}

fn unknown_token() -> Problem {
    Problem::unauthenticated("the token is unknown, expired or revoked; ask the administrator for another one")
}

fn as_administrator(principal: Principal) -> Result<Principal, Problem> {
    match principal {
        Principal::Administrator => Ok(principal),
        _ => Err(Problem::forbidden("this needs the administrator's token, which `aegis init` created")),
    }
}

fn is_equal(one: &Digest, other: &Digest) -> bool {
    one.as_bytes().ct_eq(other.as_bytes()).into()
}

/// The node's settings about tokens.
pub(super) struct TokenSettings {
    administrator: AdministratorToken,
    reads_need_token: bool,
}

impl TokenSettings {
    pub(super) fn new(settings: &ApiSettings) -> Self {
        Self {
            administrator: AdministratorToken(settings.admin_token_sha256),
            reads_need_token: settings.reads_need_token,
        }
    }
}

/// The SHA-256 of the administrator's token.
pub(super) struct AdministratorToken(pub(super) Digest);

impl AdministratorToken {
    /// Returns the holder of this token, or of an issued one.
    pub(super) fn bearer(&self, archive: &dyn Archive, token: &str) -> Result<TokenBearer, Problem> {
        check_form(token)?;
        if self.matches(token) { Ok(TokenBearer::ADMINISTRATOR) } else { bearer_of(archive, token) }
    }

    /// Also accepts the digest of a file with the token, to which an editor has added a line break.
    fn matches(&self, token: &str) -> bool {
        let spellings = [token.to_owned(), format!("{token}\n"), format!("{token}\r\n")];
        spellings.map(Zeroizing::new).into_iter().any(|text| is_equal(&Digest::of(text.as_bytes()), &self.0))
    }
}

/// The holder of a token, and the holder's rights to manage the cluster.
pub(super) enum TokenBearer {
    /// An agent or the administrator.
    Principal(Principal, TokenRole),
    /// The holder of a token with a role, who cannot vote or propose.
    Role(TokenNo, TokenRole),
}

impl TokenBearer {
    const ADMINISTRATOR: Self = Self::Principal(Principal::Administrator, TokenRole::Operator);

    pub(super) const fn role(&self) -> TokenRole {
        match self {
            Self::Principal(_, role) | Self::Role(_, role) => *role,
        }
    }

    fn identify(&self, identity: &CallerIdentity) {
        identity.identify_by_token(match self {
            Self::Principal(principal, _) => Holder::Principal(principal.clone()),
            Self::Role(token, _) => Holder::Token(*token),
        });
    }
}

impl Service {
    /// The holder of the request's token, if there is one. An invalid token is an error. A read pass is no token.
    async fn bearer(&self, caller: &ApiCaller<'_>) -> Result<Option<TokenBearer>, Problem> {
        let Some(token) = caller.token else {
            return Ok(None);
        };
        check_form(token)?;
        let bearer = if self.token_settings.administrator.matches(token) {
            TokenBearer::ADMINISTRATOR
        } else if is_pass(token) {
            return Ok(None);
        } else {
            // The token may have just been issued or revoked on another node.
            let view = self.backend.view(Consistency::Linearizable).await?;
            bearer_of(&*view.archive, token)?
        };
        bearer.identify(caller.identity);
        Ok(Some(bearer))
    }

    /// The agent or administrator that a token authenticates, or `None` for a token with a role. It needs no leader
    /// if this node knows the token.
    pub(super) async fn known_holder(
        &self,
        identity: &CallerIdentity,
        token: &str,
    ) -> Result<Option<Principal>, Problem> {
        check_form(token)?;
        let bearer = if self.token_settings.administrator.matches(token) {
            TokenBearer::ADMINISTRATOR
        } else {
            let (no, _) = TokenSecret::parse(token).ok_or_else(unknown_token)?;
            let is_known = |archive: &dyn Archive| Ok(query::token(archive, no)?.is_some());
            bearer_of(&*self.view_with(is_known).await?.archive, token)?
        };
        bearer.identify(identity);
        Ok(match bearer {
            TokenBearer::Principal(principal, _) => Some(principal),
            TokenBearer::Role(..) => None,
        })
    }

    /// The holder of the request's token. Fails without a token.
    async fn require_token(&self, caller: &ApiCaller<'_>) -> Result<TokenBearer, Problem> {
        self.bearer(caller)
            .await?
            .ok_or_else(|| Problem::unauthenticated("this needs a token: `Authorization: Bearer <token>`"))
    }

    /// The agent or administrator that the token authenticates. Fails for a token with a role.
    pub(crate) async fn require_bearer(&self, caller: &ApiCaller<'_>) -> Result<Principal, Problem> {
        match self.require_token(caller).await? {
            TokenBearer::Principal(principal, _) => Ok(principal),
            TokenBearer::Role(_, role) => Err(Problem::forbidden(format!(
                "a token of the role {role} is not enough; this needs the token of an agent or the administrator"
            ))),
        }
    }

    /// Fails unless the token's holder has this role.
    pub(crate) async fn require_role(&self, caller: &ApiCaller<'_>, needed: TokenRole) -> Result<(), Problem> {
        if self.require_token(caller).await?.role() >= needed {
            return Ok(());
        }
        Err(Problem::forbidden(format!(
            "this needs the administrator's token, which `aegis init` created, or a token of the role {needed}"
        )))
    }

    /// Fails if a signed request also has a token of another agent.
    pub(super) async fn check_bearer(&self, caller: &ApiCaller<'_>, signer: &Principal) -> Result<(), Problem> {
        match self.bearer(caller).await? {
            Some(TokenBearer::Principal(bearer, _)) if bearer != *signer && bearer != Principal::Administrator => {
                Err(Problem::forbidden(format!(
                    "the token belongs to {bearer} but the signature to {signer}; send only one of them"
                )))
            }
            _ => Ok(()),
        }
    }

    /// Fails unless the request has the administrator's token.
    pub(crate) async fn require_administrator(&self, caller: &ApiCaller<'_>) -> Result<Principal, Problem> {
        as_administrator(self.require_bearer(caller).await?)
    }

    /// The agent or administrator that the token authenticates. Fails unless it is an administrator or has at least
    /// this role in its space.
    pub(crate) async fn require_rank(&self, caller: &ApiCaller<'_>, least: Option<Role>) -> Result<Principal, Problem> {
        let principal = self.require_bearer(caller).await?;
        if let (Some(least), Principal::Agent(id)) = (least, &principal) {
            let view = self.backend.view(Consistency::Linearizable).await?;
            let agent = query::agent(&*view.archive, id)?;
            if agent.is_some_and(|agent| agent.role >= least) {
                return Ok(principal);
            }
        }
        as_administrator(principal)
    }

    /// The data that the holder of this token may read. In a cluster without spaces this is everything, and a token is
    /// only needed if reads need one.
    pub(crate) fn read_access(
        &self,
        identity: &CallerIdentity,
        token: Option<&str>,
        view: &LedgerView,
    ) -> Result<ReadAccess, Problem> {
        let core = query::core(&*view.archive)?;
        if core.spaces > 0 {
            return self.find_read_access(identity, token, view);
        }
        let mut read_access = ReadAccess::everything();
        if self.token_settings.reads_need_token {
            read_access.voter = self.find_read_access(identity, token, view)?.voter;
        } else if token.is_some() {
            // Everybody may read here, so an invalid token does not matter.
            let found = self.find_read_access(identity, token, view).ok();
            read_access.voter = found.and_then(|found| found.voter);
        }
        Ok(read_access)
    }

    /// Like `read_access`, for a subscriber to events: spaces may be created later that it may not read.
    pub(crate) fn subscriber_read_access(
        &self,
        identity: &CallerIdentity,
        token: Option<&str>,
        view: &LedgerView,
    ) -> Result<ReadAccess, Problem> {
        let found = self.find_read_access(identity, token, view);
        // If everybody may read, an invalid token does not matter.
        let is_open = !self.token_settings.reads_need_token && query::core(&*view.archive)?.spaces == 0;
        found.or_else(|problem| if is_open { Ok(ReadAccess::default()) } else { Err(problem) })
    }

    fn find_read_access(
        &self,
        identity: &CallerIdentity,
        token: Option<&str>,
        view: &LedgerView,
    ) -> Result<ReadAccess, Problem> {
        let needs_token = self.token_settings.reads_need_token;
        let Some(token) = token else {
            return if needs_token {
                Err(Problem::unauthenticated(
                    "this cluster is not public; send a token or a read pass: `Authorization: Bearer <token>`",
                ))
            } else {
                Ok(ReadAccess::default())
            };
        };
        if is_pass(token) && !self.token_settings.administrator.matches(token) {
            let agent = self.check_bearer_pass(token, &*view.archive)?;
            let access = self.read_access_of(&agent, &*view.archive)?;
            identity.identify_by_token(Holder::Principal(Principal::Agent(agent)));
            return Ok(access);
        }
        let bearer = self.token_settings.administrator.bearer(&*view.archive, token)?;
        bearer.identify(identity);
        let voter = match &bearer {
            TokenBearer::Principal(Principal::Administrator, _) => {
                return Ok(ReadAccess::everything());
            }
            TokenBearer::Principal(Principal::Agent(id), _) => Some(id.clone()),
            _ => None,
        };
        let own = match &voter {
            Some(id) => query::space_of_agent(&*view.archive, id)?,
            None => None,
        };
        Ok(ReadAccess {
            // If reads need no token, everybody may read the space `default`.
            is_default_closed: needs_token && own.is_some(),
            is_operator: bearer.role() == TokenRole::Operator,
            own: own.map(|space| space.id),
            voter,
            ..ReadAccess::default()
        })
    }

    /// Returns the read access of an agent that has proved its identity without a token. It does not include the rights
    /// of an operator.
    pub(super) fn read_access_of(&self, agent: &AgentId, archive: &dyn Archive) -> Result<ReadAccess, ArchiveError> {
        let voter = Some(agent.clone());
        if query::core(archive)?.spaces == 0 {
            return Ok(ReadAccess { voter, ..ReadAccess::everything() });
        }
        let own = query::space_of_agent(archive, agent)?;
        Ok(ReadAccess {
            is_default_closed: self.token_settings.reads_need_token && own.is_some(),
            own: own.map(|space| space.id),
            voter,
            ..ReadAccess::default()
        })
    }

    /// Issues a token. Nobody can read the token again later, since only its digest is stored.
    pub(crate) async fn issue_token(
        &self,
        caller: &ApiCaller<'_>,
        principal: Principal,
        grant: TokenGrant,
    ) -> Result<(LogIndex, TokenNo, String), Problem> {
        // A repeated request could not return the first secret again, so only the node itself may repeat it.
        let key = self.key_without_repeat(caller)?;
        let secret = TokenSecret::generate().map_err(|error| {
            tracing::error!(%error, "no random bytes");
            Problem::internal("this node has no random bytes to create a token; ask another node")
        })?;
        let entry = Entry {
            principal,
            request: Some(key),
            command: match grant {
                // Use this command if possible, since clusters at every level support it.
                TokenGrant { holder: TokenHolder::Agent(agent), name: None, expires_at: None } => {
                    Command::IssueToken { agent, secret: secret.digest() }
                }
                grant => Command::GrantToken { grant, secret: secret.digest() },
            },
        };
        let (index, receipt) = self.submit(caller, entry, None).await?;
        let Receipt::Token(no) = receipt else {
            return Err(Problem::wrong_receipt());
        };
        Ok((index, no, secret.token(no)))
    }

    /// Revokes a token. It is no error if the token was revoked before.
    pub(crate) async fn revoke_token(
        &self,
        caller: &ApiCaller<'_>,
        principal: Principal,
        token: TokenNo,
    ) -> Result<LogIndex, Problem> {
        let entry =
            Entry { principal, request: Some(self.generated_key(caller)), command: Command::RevokeToken { token } };
        Ok(self.submit(caller, entry, None).await?.0)
    }
}

/// The holder of a token. Fails if the token is invalid or its agent was removed.
fn bearer_of(archive: &dyn Archive, token: &str) -> Result<TokenBearer, Problem> {
    let (no, secret) = TokenSecret::parse(token).ok_or_else(unknown_token)?;
    let now = clock(archive)?;
    let record = query::token(archive, no)?
        .filter(|record| is_equal(&record.secret, &secret.digest()))
        .filter(|record| record.is_valid_at(now))
        .ok_or_else(unknown_token)?;
    let agent = match record.grant.holder {
        TokenHolder::Agent(agent) => agent,
        TokenHolder::Role(role) => return Ok(TokenBearer::Role(no, role)),
    };
    let agent = query::agent(archive, &agent)?
        .filter(|agent| !agent.standing.is_final())
        .ok_or_else(|| Problem::unauthenticated("the token's agent was removed"))?;
    let role = if agent.is_operator { TokenRole::Operator } else { TokenRole::Reader };
    Ok(TokenBearer::Principal(Principal::Agent(agent.id), role))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_has_only_one_valid_spelling() {
        let secret = TokenSecret::generate().unwrap();
        let token = secret.token(TokenNo(17));
        let (no, parsed) = TokenSecret::parse(&token).unwrap();
        assert_eq!((no, parsed.digest()), (TokenNo(17), secret.digest()));
        let encoded = URL_SAFE_NO_PAD.encode(secret.0);
        for text in [
            "",
            "aegis",
            "aegis_17",
            "aegis_17_",
            &format!("aegis_017_{encoded}"),
            &format!("aegis_17_{encoded}A"),
            &format!("aegis_17_{encoded}="),
            &format!("aegis_17_{}", &encoded[1..]),
            &format!("egis_17_{encoded}"),
        ] {
            assert!(TokenSecret::parse(text).is_none(), "{text}");
        }
    }
}
