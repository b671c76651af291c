//! Records that belong to the machine. No snapshot contains them, and no other node can write them.

use std::sync::mpsc;

use aegis_committee::KeyPrefix;
use aegis_ledger::codec;
use aegis_storage::Store;
use anyhow::{Context as _, Result};
use bytes::Bytes;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Reads a record. `name` is for the error message.
pub(crate) fn read<T: DeserializeOwned>(store: &Store, key: KeyPrefix, name: &'static str) -> Result<Option<T>> {
    let bytes = store.committee_record(&[key as u8])?;
    Ok(bytes.map(|bytes| codec::decode(&bytes, name)).transpose()?)
}

pub(crate) fn encode(record: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(record).expect("a record is plain data, which always encodes")
}

/// Saves encoded records together, and blocks until they are durable.
pub(crate) fn save(store: &Store, records: impl IntoIterator<Item = (KeyPrefix, Vec<u8>)>) -> Result<()> {
    let change = |(key, value): (KeyPrefix, Vec<u8>)| (Bytes::from(vec![key as u8]), Some(value.into()));
    let (sender, saved) = mpsc::sync_channel(1);
    // Sending cannot fail, because the receiver below waits for the result.
    let done = Box::new(move |result| _ = sender.send(result));
    store.committee_write(records.into_iter().map(change).collect(), done)?;
    Ok(saved.recv().context("the store has stopped")??)
}
