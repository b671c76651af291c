//! Issues, lists and revokes bearer tokens.

use aegis_answers::tokens::{self, Token, TokenIssued, TokenRequest};
use aegis_ledger::TokenNo;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};

impl Client {
    /// Issues a token. The request is not repeated if it may have taken effect.
    pub async fn issue_token(&self, request: &TokenRequest) -> Result<Answer<TokenIssued>, ClientError> {
        Answer::parse(self.post(tokens::ISSUE.template(), request).await?)
    }

    /// Lists all tokens, including expired and revoked ones.
    pub async fn tokens(&self) -> Result<Vec<Token>, ClientError> {
        self.read_all(&tokens::LIST.target().largest_pages()).await
    }

    /// Revokes a token. The answer has no body.
    pub async fn revoke_token(&self, id: TokenNo) -> Result<NodeAnswer, ClientError> {
        self.delete(tokens::REVOKE.of(id).as_str()).await
    }
}
