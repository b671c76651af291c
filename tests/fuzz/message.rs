//! The messages of Raft and of the committee, and the entries in them.

#![no_main]

use aegis_ledger::Entry;
use aegis_pbft::{Evidence, Frame};
use bytes::Bytes;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    aegis_raft::decode_any(&Bytes::copy_from_slice(bytes));
    if let Ok(frame) = Frame::decode(bytes) {
        assert_eq!(Frame::decode(&frame.encode()).ok(), Some(frame));
    }
    drop(Evidence::decode(bytes));
    if let Ok((entry, _)) = Entry::decode_with_hints(bytes) {
        assert_eq!(Entry::decode(&entry.clone().encode()).ok(), Some(entry));
    }
});
