//! The end of each batch of the writer. It has the batch's number, and shows which earlier batch was synced.
//!
//! Usually that is the previous batch. Otherwise a note names it, which RocksDB keeps only in its write-ahead log.

use rocksdb::{AsColumnFamilyRef, WriteBatch};

use crate::codec::{self, key};

const NOTE: &[u8] = b"synced";
/// RocksDB stores a tag, the column family, and the key and the value with their lengths.
const NUMBER_BYTES: usize = 4 + key::BATCH.len() + size_of::<u64>();
/// Every batch of the writer is longer than this.
pub(crate) const BYTES: usize = NOTE.len() + size_of::<u64>() + NUMBER_BYTES;

pub(crate) fn write(batch: &mut WriteBatch, meta: &impl AsColumnFamilyRef, number: u64, synced: u64) {
    if synced + 1 != number {
        batch.put_log_data([NOTE, &codec::encode_number(synced)].concat());
    }
    batch.put_cf(meta, key::BATCH, codec::encode_number(number));
}

/// Returns the last batch that was synced before this record was written; `None` if the record is not the writer's.
pub(crate) fn synced_before(record: &[u8]) -> Option<u64> {
    let (note, put) = record.last_chunk::<BYTES>()?.split_at(BYTES - NUMBER_BYTES);
    let ([_tag, _family, _key_len, name @ .., 8], number) = put.split_last_chunk()? else {
        return None;
    };
    let previous = u64::from_be_bytes(*number).checked_sub(1).filter(|_| name == key::BATCH)?;
    Some(match note.split_last_chunk()? {
        (NOTE, synced) => previous.min(u64::from_be_bytes(*synced)),
        _ => previous,
    })
}
