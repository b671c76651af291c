//! Strict JSON accepts only JSON, and a canonical text stays as it is.

#![no_main]

use aegis_crypto::{JsonLimits, canonicalize, from_slice_strict};
use serde::de::IgnoredAny;
use serde_json::Value;

const DEPTH: u8 = 32;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Ok(value) = from_slice_strict::<Value>(bytes, JsonLimits { depth: DEPTH, bytes: 1 << 16 }) {
        assert_eq!(serde_json::from_slice::<Value>(bytes).ok(), Some(value));
    }
    if let Ok(text) = str::from_utf8(bytes)
        && let Ok(canonical) = canonicalize(text, DEPTH)
    {
        assert!(serde_json::from_str::<IgnoredAny>(text).is_ok(), "{text} is no JSON");
        assert_eq!(canonicalize(&canonical, DEPTH).ok(), Some(canonical));
    }
});
