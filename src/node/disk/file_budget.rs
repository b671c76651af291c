//! Divides the files that the process may open. Clients get only what storage and peers leave, since a node stops if it
//! cannot open a file of its database.

use aegis_config::ApiConfig;
use aegis_files::open_files;
use aegis_http::listener::sockets_max;
use aegis_http::total_for;
use aegis_storage::StoreOptions;

/// The files for tables, logs and connections to other nodes, if the limit is high enough.
const RESERVE_MAX: usize = 1_024;
/// A node that does nothing has about this many files open.
const IDLE_FILES: usize = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FileBudget {
    pub(crate) tables: u16,
    pub(crate) connections: usize,
    pub(crate) subscribers: usize,
}

impl FileBudget {
    pub(crate) fn wanted(api: &ApiConfig) -> Self {
        let count = |count: u32| usize::try_from(count).unwrap_or(usize::MAX);
        Self {
            tables: StoreOptions::default().open_tables_max,
            connections: count(api.connections_max),
            subscribers: count(api.subscribers_max),
        }
    }

    pub(crate) fn granted(api: &ApiConfig) -> Self {
        let limit = open_files::limit().and_then(|limit| limit.try_into().ok());
        Self::wanted(api).within(limit.unwrap_or(usize::MAX))
    }

    fn within(mut self, limit: usize) -> Self {
        self.tables = self.tables.min((limit / 4).try_into().unwrap_or(u16::MAX));
        let for_clients = limit.saturating_sub(RESERVE_MAX.min(limit / 2 + IDLE_FILES));
        while self.client_sockets() > for_clients && self.connections.max(self.subscribers) > 1 {
            if self.connections > self.subscribers { self.connections -= 1 } else { self.subscribers -= 1 }
        }
        self
    }

    fn client_sockets(self) -> usize {
        // A WebSocket on the port of the API no longer counts as one of its connections.
        sockets_max(self.connections) + sockets_max(self.subscribers) + total_for(self.subscribers)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_leave_files_for_storage_and_peers() {
        let wanted = FileBudget::wanted(&ApiConfig::default());
        assert_eq!(wanted.within(8_192), wanted);
        for limit in [128, 256, 1_024, 4_096] {
            let budget = wanted.within(limit);
            let used = budget.client_sockets() + usize::from(budget.tables);
            assert!(used + 2 * IDLE_FILES <= limit, "{budget:?}");
        }
    }
}
