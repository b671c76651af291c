//! Invariants 1 and 2: leaders, entries and tables.

use std::collections::BTreeMap;

use super::{Invariant, require_same};
use crate::fact::LogLine;
use crate::world::Host;

#[derive(Default)]
pub(super) struct LogHistory {
    leaders: BTreeMap<u64, (Host, u64)>,
    /// The term and the digest of each entry that a node has applied.
    entries: BTreeMap<u64, (Host, (u64, String))>,
    tables: BTreeMap<u64, (Host, String)>,
}

impl LogHistory {
    pub(super) fn check(&mut self, node: Host, line: &LogLine) {
        match line.message.as_str() {
            "leader changed" => {
                if let Some(leader) = line.optional("leader") {
                    let seen = (line.field("term"), node, leader);
                    require_same(Invariant::OneLog, &mut self.leaders, "the leader of term", seen);
                }
            }
            "applying an entry" => {
                let seen = (line.field("index"), node, (line.field("term"), line.field("digest")));
                require_same(Invariant::OneLog, &mut self.entries, "entry", seen);
            }
            "hashed the tables" => {
                let seen = (line.field("index"), node, line.field("digest"));
                require_same(Invariant::SameTables, &mut self.tables, "the digest of the tables at", seen);
            }
            _ => {}
        }
    }
}
