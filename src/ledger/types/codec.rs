//! The binary encoding of stored and replicated data: postcard, without trailing bytes.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{len} bytes are not an encoded {what}: {reason}")]
pub struct CodecError {
    /// The expected kind of data.
    pub what: &'static str,
    /// Length of the input in bytes.
    pub len: usize,
    /// The decoder's error.
    pub reason: String,
}

/// Decodes a value that takes up all of `bytes`.
/// Fails if the bytes are not a valid encoding, or continue after the value.
pub fn decode<T: DeserializeOwned>(bytes: &[u8], what: &'static str) -> Result<T, CodecError> {
    let fail = |reason: String| CodecError { what, len: bytes.len(), reason };
    match postcard::take_from_bytes::<T>(bytes) {
        Ok((value, [])) => Ok(value),
        Ok((_, rest)) => Err(fail(format!("{} bytes too many", rest.len()))),
        Err(error) => Err(fail(format!("{error:?}"))),
    }
}

/// The wrapper of records whose format has not changed since their first release. If you change such a format, give the
/// record an enum of its own with a `V2`, as the [core record](crate::CoreRecord) has.
#[derive(Serialize, Deserialize)]
enum Versioned<T> {
    V1(T),
}

/// Initial buffer size in bytes. Most records fit.
pub(crate) const USUAL_BYTES: usize = 256;

/// Encodes a value. `usual_bytes` is the initial size of the buffer.
pub(crate) fn encode<T: Serialize>(value: &T, usual_bytes: usize) -> Vec<u8> {
    postcard::serialize_with_flavor(value, Vec::with_capacity(usual_bytes))
        .expect("what is stored has only encodable fields")
}

/// Encodes a record whose format has not changed since its first release.
pub(crate) fn encode_record<T: Serialize>(record: &T, usual_bytes: usize) -> Vec<u8> {
    encode(&Versioned::V1(record), usual_bytes)
}

/// Decodes the output of [`encode_record`].
pub(crate) fn decode_record<T: DeserializeOwned>(bytes: &[u8], what: &'static str) -> Result<T, CodecError> {
    let Versioned::V1(record) = decode(bytes, what)?;
    Ok(record)
}
