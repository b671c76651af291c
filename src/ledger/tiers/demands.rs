//! Owners can demand signed requests under an approval rule, and open votes in a set of tiers.
//!
//! The acts that set rules and tiers have released forms, so demands are stored beside them, under their names. A demand
//! stays when its rule or its tiers are replaced or ended.

use std::collections::BTreeSet;

use crate::tables::{Archive, ArchiveError, Table, Transaction, key};
use crate::types::{Name, SpaceId};

/// The discriminant is part of the stored format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Demand {
    /// The requester must have signed a request under the rule.
    SignedRequests = 0,
    /// A vote whose amount is in one of the tiers cannot be secret.
    OpenVotes = 1,
}

impl Demand {
    pub fn key(self, space: Option<&SpaceId>, name: &Name) -> Vec<u8> {
        [self.prefix(space), key::name(name)].concat()
    }

    fn prefix(self, space: Option<&SpaceId>) -> Vec<u8> {
        [key::of_space(space), vec![self as u8]].concat()
    }

    pub(crate) fn set(self, tx: &mut Transaction<'_>, space: Option<&SpaceId>, name: &Name, is_demanded: bool) {
        if is_demanded {
            tx.mark(Table::Demands, self.key(space, name))
        } else {
            tx.delete(Table::Demands, self.key(space, name))
        }
    }
}

pub(crate) fn is_demanded(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    demand: Demand,
    name: &Name,
) -> Result<bool, ArchiveError> {
    Ok(archive.get(Table::Demands, &demand.key(space, name))?.is_some())
}

/// Returns the demands in a space, each with the name of its rule or its tiers.
pub fn demands(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<BTreeSet<(Demand, Name)>, ArchiveError> {
    let mut found = BTreeSet::new();
    for demand in [Demand::SignedRequests, Demand::OpenVotes] {
        let prefix = demand.prefix(space);
        for row_key in Transaction::reading(archive).rows(Table::Demands, &prefix, &prefix)?.keys() {
            let name = row_key.get(prefix.len()..).and_then(|name| str::from_utf8(name).ok()?.parse().ok());
            let name = name.ok_or_else(|| ArchiveError { reason: "a demand has an invalid name".to_owned() })?;
            found.insert((demand, name));
        }
    }
    Ok(found)
}
