//! Reads meetings.

use aegis_answers::meetings::{self, MeetingAnswer};
use aegis_crypto::Digest;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads a meeting with its agenda.
    pub async fn meeting(&self, id: Digest) -> Result<Answer<MeetingAnswer>, ClientError> {
        self.read(&meetings::READ.of(id)).await
    }
}
