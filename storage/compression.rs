//! Chooses between LZ4 and zstd.
//!
//! zstd makes the tables a quarter smaller than LZ4 does, but released versions cannot read it. So it is used only beside
//! rows of a level that they do not know either.

use aegis_ledger::{ArchiveError, Table};

use crate::generation::GenerationReader;

pub(crate) fn allows_zstd(tables: &GenerationReader<'_>) -> Result<bool, ArchiveError> {
    for table in Table::ALL.into_iter().filter(|table| table.level().allows_zstd()) {
        if tables.has_rows(table)? {
            return Ok(true);
        }
    }
    Ok(false)
}
