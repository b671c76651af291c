//! RocksDB's own files: their names, their format, and what a power loss does to them.

pub(crate) mod batch_end;
pub(crate) mod engine_files;
pub(crate) mod fragments;
pub(crate) mod key_span;
pub(crate) mod torn;
