//! A view of the tables that leaves out some spaces.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use crate::indexing::owner::owner;
use crate::tables::{Archive, ArchiveError, Record as _, ScanOrder, Table, TokenHolder, TokenRecord, Visitor};
use crate::types::SpaceId;

/// Has the rows of `archive`, except those that belong to one of the `spaces` according to `owners`.
pub struct WithoutSpaces<'a> {
    pub archive: &'a dyn Archive,
    pub owners: &'a dyn Archive,
    pub spaces: &'a BTreeSet<SpaceId>,
}

impl WithoutSpaces<'_> {
    #[expect(clippy::wildcard_enum_match_arm, reason = "`owner` knows every table")]
    fn shows(&self, table: Table, key: &[u8], value: &[u8]) -> Result<bool, ArchiveError> {
        let space = match table {
            _ if self.spaces.is_empty() => None,
            Table::Tokens => match TokenRecord::decode(value)?.grant.holder {
                TokenHolder::Agent(agent) => agent.space(),
                TokenHolder::Role(_) => None,
            },
            _ => owner(table, key, value)?.space(self.owners)?.map(|space| space.id),
        };
        Ok(space.is_none_or(|space| !self.spaces.contains(&space)))
    }
}

impl Archive for WithoutSpaces<'_> {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        match self.archive.get(table, key)? {
            Some(value) if self.shows(table, key, &value)? => Ok(Some(value)),
            _ => Ok(None),
        }
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        let mut fault = Ok(());
        self.archive.scan(table, from, to, order, &mut |key, value| match self.shows(table, key, value) {
            Ok(true) => visit(key, value),
            Ok(false) => ControlFlow::Continue(()),
            Err(error) => {
                fault = Err(error);
                ControlFlow::Break(())
            }
        })?;
        fault
    }
}
