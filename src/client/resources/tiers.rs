//! Reads tiers.

use aegis_answers::tiers::{self, TierList};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Lists the tiers of the client's space.
    pub async fn tiers(&self) -> Result<Answer<TierList>, ClientError> {
        self.read(&tiers::LIST.target()).await
    }
}
