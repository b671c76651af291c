//! Reads spaces.

use aegis_answers::spaces::{self, Space};
use aegis_ledger::Name;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads a space.
    pub async fn space_named(&self, name: &Name) -> Result<Answer<Space>, ClientError> {
        self.read(&spaces::READ.of(name)).await
    }

    /// Lists the spaces that the caller may read, except `default`.
    pub async fn spaces(&self) -> Result<Vec<Space>, ClientError> {
        self.read_all(&spaces::LIST.target().largest_pages()).await
    }
}
