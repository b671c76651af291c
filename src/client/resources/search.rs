//! Search.

use aegis_answers::search::{SearchQuery, SearchResults};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads one page of the texts and agents that match. A page can be empty although it has a `next_cursor`.
    pub async fn search(
        &self,
        query: &SearchQuery<'_>,
        cursor: Option<&str>,
    ) -> Result<Answer<SearchResults>, ClientError> {
        self.read(&query.target().with_some("cursor", cursor)).await
    }
}
