//! The encoding of calls of contracts, from Solidity's ABI specification.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use sha3::{Digest as _, Keccak256};
use thiserror::Error;

use crate::json;

pub(super) const WORD_LEN: usize = 32;
const SELECTOR_LEN: usize = 4;

pub(super) type Word = [u8; WORD_LEN];

pub(super) fn keccak(bytes: impl AsRef<[u8]>) -> Word {
    Keccak256::digest(bytes.as_ref()).into()
}

pub(super) fn number(value: impl Into<u128>) -> Word {
    right_aligned(&value.into().to_be_bytes())
}

pub(super) fn length(len: usize) -> Word {
    right_aligned(&len.to_be_bytes())
}

pub(super) fn right_aligned(bytes: &[u8]) -> Word {
    let mut word = [0; WORD_LEN];
    for (to, from) in word.iter_mut().rev().zip(bytes.iter().rev()) {
        *to = *from;
    }
    word
}

/// Encodes a value of the type `bytes`: its length, its content, and zeros up to the end of a word.
pub(super) fn dynamic(bytes: &[u8]) -> Vec<u8> {
    let mut encoded = [&length(bytes.len()), bytes].concat();
    encoded.resize(encoded.len().next_multiple_of(WORD_LEN), 0);
    encoded
}

/// Splits off the value that [`dynamic`] has encoded.
pub(super) fn split_dynamic(encoded: &[u8]) -> Option<(&[u8], &[u8])> {
    let (len, rest) = encoded.split_first_chunk::<WORD_LEN>()?;
    let len = usize::from_be_bytes(*len.last_chunk()?);
    let (padded, rest) = rest.split_at_checked(len.checked_next_multiple_of(WORD_LEN)?)?;
    Some((padded.get(..len)?, rest))
}

/// The input or the output of a call. Its text is `0x` and hexadecimal digits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CallData(pub Vec<u8>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("the data of a call is 0x and an even number of hexadecimal digits")]
pub struct ParseCallDataError;

impl CallData {
    /// Encodes a call of a function, which is written like `transfer(address,uint256)`.
    pub fn call(function: &str, arguments: &[Word]) -> Self {
        let selector = keccak(function).into_iter().take(SELECTOR_LEN);
        Self(selector.chain(arguments.concat()).collect())
    }

    /// Returns the arguments, if this calls `function` with exactly `N` words.
    pub fn arguments<const N: usize>(&self, function: &str) -> Option<&[Word; N]> {
        let arguments = self.0.strip_prefix(Self::call(function, &[]).0.as_slice())?;
        match arguments.as_chunks() {
            (words, []) => words.try_into().ok(),
            _ => None,
        }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl FromStr for CallData {
    type Err = ParseCallDataError;

    fn from_str(text: &str) -> Result<Self, ParseCallDataError> {
        let digits = text.strip_prefix("0x").ok_or(ParseCallDataError)?;
        hex::decode(digits).map(Self).map_err(|_| ParseCallDataError)
    }
}

impl fmt::Display for CallData {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "0x{}", hex::encode(&self.0))
    }
}

impl Serialize for CallData {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for CallData {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(json::refuse)
    }
}
