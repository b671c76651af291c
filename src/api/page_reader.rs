//! The reader of a web page.

use aegis_ledger::{AgentId, ReadAccess};

/// The rights with which a page is rendered. It is an extension of the requests that a page sends to the node's own
/// routes; a request from a client never has it.
#[derive(Clone)]
pub struct PageReader {
    /// The agent that has signed the read pass. `None` for a part of a page that all readers with the same rights share.
    pub agent: Option<AgentId>,
    pub read_access: ReadAccess,
}
