//! Reads spaces.

use aegis_answers::looks::{self, Looks};
use aegis_answers::spaces::{self, CallerSpace, Space};
use aegis_ledger::{DEFAULT_SPACE, Name};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads a space.
    pub async fn space_named(&self, name: &Name) -> Result<Answer<Space>, ClientError> {
        self.read(&spaces::READ.of(name)).await
    }

    /// Reads the owner of the token, and the owner's space.
    pub async fn caller(&self) -> Result<CallerSpace, ClientError> {
        Ok(self.in_all_spaces().read(&spaces::OF_CALLER.target()).await?.value)
    }

    /// Reads the look of a space, and that of the cluster.
    pub async fn looks(&self, space: &Name) -> Result<Answer<Looks>, ClientError> {
        let target = match space.as_str() {
            DEFAULT_SPACE => looks::READ.of(DEFAULT_SPACE),
            _ => looks::READ.of(&self.space_named(space).await?.id),
        };
        self.read(&target).await
    }

    /// Lists the spaces that the caller may read, except `default`.
    pub async fn spaces(&self) -> Result<Vec<Space>, ClientError> {
        self.read_all(&spaces::LIST.target().largest_pages()).await
    }
}
