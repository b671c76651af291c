//! Files of ballots in every format, and workbooks.

#![no_main]

use aegis_elections::{ReadOptions, parse};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    drop(parse(bytes.to_vec(), &ReadOptions::default(), &|_| None).map_err(|refusal| refusal.to_string()));
});
