//! The column families: their tables and their RocksDB settings.
//!
//! Three tables only get keys at their end: ballots by proposal, events and audit entries. Each of them has its own
//! column family. Their files never overlap, so compaction moves the files instead of rewriting them. All other tables
//! share one column family. Within a column family, a key begins with the byte of its table.
//!
//! Bloom filters help when the ledger looks for keys that usually do not exist, for example whether a voter has already
//! voted or whether a request was already handled. Events and audit entries need no filters, because they are scanned,
//! or read only if they exist.

use aegis_ledger::Table;
use aegis_words::words;
use rocksdb::{
    BlockBasedOptions, Cache, ChecksumType, ColumnFamilyDescriptor, DBCompressionType, DBRecoveryMode,
    DBWithThreadMode, InfoLogger, LogLevel, LruCacheOptions, MultiThreaded,
};

use crate::options::StoreOptions;

/// RocksDB with column families that can be created and dropped while it is open.
pub(crate) type Db = DBWithThreadMode<MultiThreaded>;

/// Positions, the vote and the identity.
pub(crate) const META: &str = "meta";
/// The Raft log.
pub(crate) const LOG: &str = "log";
/// The records of this machine's committee seat.
pub(crate) const COMMITTEE: &str = "committee";
/// RocksDB requires this column family. It stays empty.
pub(crate) const DEFAULT: &str = "default";

/// The maximum number of flushes and compactions at the same time. It suits three nodes on a machine with two cores.
const BACKGROUND_JOBS: i32 = 2;
/// The number of bits for each key in a Bloom filter. Ten bits cause about one false positive in a hundred lookups.
const BLOOM_BITS_PER_KEY: f64 = 10.0;
/// Blocks are always read, checked and decompressed as a whole. This size is small enough for reads
/// of single keys, and large enough for a good compression.
const BLOCK_BYTES: usize = 8 << 10;
/// The size of blocks in the families whose rows are mostly read in order.
const LARGE_BLOCK_BYTES: usize = 32 << 10;
/// Higher levels hardly shrink ballots further, since signatures are most of what is left.
pub(crate) const ZSTD_LEVEL: i32 = 1;
/// The cache has 2 to the power of this many shards, each with its own lock. With only a few shards, each is large
/// compared with the filter of a table file.
const CACHE_SHARD_BITS: i32 = 2;
/// The size of a table file, in bytes. A cleaning rewrites about ten files on each level for one erased key.
pub(crate) const FILE_BYTES: u64 = 4 << 20;
/// The largest size of the level to which flushed files move, in bytes. A cleaning usually rewrites all of it.
const BASE_LEVEL_BYTES: u64 = 32 << 20;
/// If the first level has this many files, writes wait for compaction.
const LEVEL_ZERO_FILES_MAX: i32 = 36;
/// Files are written to disk in steps of this many bytes. So the final sync of a file is short, and does not delay the
/// syncs of the log.
const WRITE_OUT_BYTES: u64 = 1 << 20;

words! {
    /// A column family of the tables.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub(crate) enum Family {
        Ledger = "ledger",
        Ballots = "ballots",
        Events = "events",
        Audit = "audit",
    }
}

impl Family {
    /// The column family that contains a table.
    pub(crate) const fn of(table: Table) -> Self {
        match table {
            Table::Ballots => Self::Ballots,
            Table::Events => Self::Events,
            Table::Audit => Self::Audit,
            _ => Self::Ledger,
        }
    }

    /// The name of this column family in a generation of the tables.
    pub(crate) fn column(self, generation: u64) -> String {
        format!("{}@{generation}", self.as_str())
    }

    /// Returns the family and the generation in a name.
    fn parse(column: &str) -> Option<(Self, u64)> {
        let (name, generation) = column.split_once('@')?;
        let family = Self::ALL.into_iter().find(|family| family.as_str() == name)?;
        let generation = generation.parse().ok()?;
        (family.column(generation) == column).then_some((family, generation))
    }

    const fn has_filter(self) -> bool {
        matches!(self, Self::Ledger | Self::Ballots)
    }

    const fn is_read_in_order(self) -> bool {
        matches!(self, Self::Ballots | Self::Audit)
    }
}

/// The kind of a column family, as given by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FamilyKind {
    Fixed,
    Generation { family: Family, number: u64 },
}

impl FamilyKind {
    /// Parses the name of a column family. Returns `None` for a name that this version does not know.
    pub(crate) fn parse(name: &str) -> Option<Self> {
        match name {
            META | LOG | COMMITTEE | DEFAULT => Some(Self::Fixed),
            _ => Family::parse(name).map(|(family, number)| Self::Generation { family, number }),
        }
    }
}

/// The RocksDB settings of all column families that share one block cache.
pub(crate) struct Tuning {
    memtable_bytes: usize,
    wal_bytes: u64,
    open_tables_max: u16,
    cache: Cache,
    pub(crate) uses_zstd: bool,
}

impl Tuning {
    pub(crate) fn new(options: &StoreOptions, uses_zstd: bool) -> Self {
        let mut cache = LruCacheOptions::default();
        cache.set_capacity(options.block_cache_bytes);
        cache.set_num_shard_bits(CACHE_SHARD_BITS);
        Self {
            memtable_bytes: options.memtable_bytes,
            wal_bytes: options.wal_bytes,
            open_tables_max: options.open_tables_max,
            cache: Cache::new_lru_cache_opts(&cache),
            uses_zstd,
        }
    }

    /// The settings of the database.
    pub(crate) fn database(&self) -> rocksdb::Options {
        self.tune(rocksdb::Options::default())
    }

    /// Each file of the write-ahead log records where the previous one ends. Otherwise RocksDB would replay a file
    /// although a power loss has cut the one before it, and the tables would skip entries.
    pub(crate) fn database_that_finds_holes(&self) -> Result<rocksdb::Options, rocksdb::Error> {
        let tracking = rocksdb::Options::default().get_options_from_string("track_and_verify_wals=true")?;
        Ok(self.tune(tracking))
    }

    fn tune(&self, mut database: rocksdb::Options) -> rocksdb::Options {
        // RocksDB silently drops all records behind the first damage. A start checks that none of them was synced.
        database.set_wal_recovery_mode(DBRecoveryMode::PointInTime);
        database.set_track_and_verify_wals_in_manifest(true);
        database.set_paranoid_checks(true);
        database.set_max_total_wal_size(self.wal_bytes);
        database.set_db_write_buffer_size(self.memtable_bytes);
        database.set_max_background_jobs(BACKGROUND_JOBS);
        database.set_max_open_files(self.open_tables_max.into());
        database.set_bytes_per_sync(WRITE_OUT_BYTES);
        // Deletes the files of an old generation in the background, and not on the thread that drops its last view.
        database.set_avoid_unnecessary_blocking_io(true);
        // RocksDB would write its statistics below the level of this log.
        database.set_stats_dump_period_sec(0);
        database.set_stats_persist_period_sec(0);
        database.set_info_logger(InfoLogger::new_callback_logger(LogLevel::Warn, forward_log));
        database
    }

    pub(crate) fn descriptor(&self, name: &str) -> ColumnFamilyDescriptor {
        ColumnFamilyDescriptor::new(name, self.column(name))
    }

    /// The settings of a column family.
    pub(crate) fn column(&self, name: &str) -> rocksdb::Options {
        // Column families outside a generation mostly contain the log, which is deleted soon. So they are not
        // compressed.
        let (family, compression) = match FamilyKind::parse(name) {
            Some(FamilyKind::Generation { family, .. }) if self.uses_zstd => (Some(family), DBCompressionType::Zstd),
            Some(FamilyKind::Generation { family, .. }) => (Some(family), DBCompressionType::Lz4),
            _ => (None, DBCompressionType::None),
        };
        let mut column = rocksdb::Options::default();
        column.set_compression_type(compression);
        if compression == DBCompressionType::Zstd {
            // Only the level concerns zstd. The other values are the defaults.
            column.set_compression_options(-14, ZSTD_LEVEL, 0, 0);
        }
        column.set_write_buffer_size(self.memtable_bytes / 4);
        column.set_target_file_size_base(FILE_BYTES);
        column.set_max_bytes_for_level_base(BASE_LEVEL_BYTES);
        // `Database::write` repeats refused writes itself. So RocksDB must not slow writes down before it reaches the
        // limit at which it refuses them. The value 0 turns this off.
        column.set_level_zero_slowdown_writes_trigger(LEVEL_ZERO_FILES_MAX);
        column.set_level_zero_stop_writes_trigger(LEVEL_ZERO_FILES_MAX);
        column.set_soft_pending_compaction_bytes_limit(0);
        column.set_block_based_table_factory(&self.blocks(family));
        column
    }

    fn blocks(&self, family: Option<Family>) -> BlockBasedOptions {
        let mut blocks = BlockBasedOptions::default();
        blocks.set_block_cache(&self.cache);
        blocks.set_block_size(if family.is_some_and(Family::is_read_in_order) {
            LARGE_BLOCK_BYTES
        } else {
            BLOCK_BYTES
        });
        blocks.set_checksum_type(ChecksumType::XXH3);
        // With this setting, the limit of the cache includes indexes and filters, so memory does not grow with the
        // history.
        blocks.set_cache_index_and_filter_blocks(true);
        blocks.set_pin_l0_filter_and_index_blocks_in_cache(true);
        if family.is_some_and(Family::has_filter) {
            blocks.set_bloom_filter(BLOOM_BITS_PER_KEY, false);
        }
        blocks
    }
}

/// Forwards RocksDB's log messages to the log of this program.
fn forward_log(level: LogLevel, message: &str) {
    let message = message.trim_end();
    match level {
        LogLevel::Error | LogLevel::Fatal => tracing::error!(message, "rocksdb"),
        LogLevel::Warn => tracing::warn!(message, "rocksdb"),
        LogLevel::Debug | LogLevel::Info | LogLevel::Header => {
            tracing::debug!(message, "rocksdb");
        }
    }
}

/// Keys up to this length, in bytes, are built on the stack.
const STACK_KEY_LEN: usize = 128;

/// Calls `body` with a table's key as stored in its column family, where it begins with the table's byte.
pub(crate) fn with_key<R>(table: Table, key: &[u8], body: impl FnOnce(&[u8]) -> R) -> R {
    let len = key.len() + 1;
    if len <= STACK_KEY_LEN {
        let mut buffer = [0; STACK_KEY_LEN];
        buffer[0] = table.id();
        buffer[1..len].copy_from_slice(key);
        body(&buffer[..len])
    } else {
        body(&owned_key(table, key))
    }
}

/// Returns a table's key as stored in its column family, where it begins with the table's byte.
pub(crate) fn owned_key(table: Table, key: &[u8]) -> Vec<u8> {
    let mut owned = Vec::with_capacity(key.len() + 1);
    owned.push(table.id());
    owned.extend_from_slice(key);
    owned
}

/// The end of a table's range of keys (exclusive) in its column family.
pub(crate) const fn table_end(table: Table) -> [u8; 1] {
    [table.id() + 1]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_column_families_round_trip() {
        for family in Family::ALL {
            let column = FamilyKind::Generation { family, number: 12 };
            assert_eq!(FamilyKind::parse(&family.column(12)), Some(column));
        }
        for name in [META, LOG, COMMITTEE, DEFAULT] {
            assert_eq!(FamilyKind::parse(name), Some(FamilyKind::Fixed));
        }
        for name in ["", "ledger", "ledger@", "ledger@01", "ledger@-1", "other@1", "Log"] {
            assert_eq!(FamilyKind::parse(name), None, "{name}");
        }
    }

    #[test]
    fn no_table_prefix_equals_the_key_of_the_applied_position() {
        for table in Table::ALL {
            assert!(&table_end(table)[..] <= crate::codec::key::APPLIED);
        }
    }

    #[test]
    fn keys_on_the_stack_and_on_the_heap_agree() {
        for len in [0, 1, STACK_KEY_LEN - 1, STACK_KEY_LEN, 1000] {
            let key = vec![7; len];
            let expected = owned_key(Table::Ballots, &key);
            with_key(Table::Ballots, &key, |found| assert_eq!(found, expected));
        }
    }
}
