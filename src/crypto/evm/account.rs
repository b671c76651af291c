//! The address, key and signatures of an account: ECDSA on secp256k1.

use std::fmt;
use std::str::FromStr;

use k256::ecdsa::{RecoveryId, Signature, SigningKey, VerifyingKey};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thiserror::Error;

use super::abi::{Word, keccak, right_aligned};
use crate::digest::Digest;
use crate::json;
use crate::key::SecretKey;

const ADDRESS_LEN: usize = 20;
/// Ethereum adds this to the recovery id. A Safe reads other values as other kinds of signatures.
const V_OFFSET: u8 = 27;

/// The address of an account or a contract. Its text has the checksum of EIP-55.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Address([u8; ADDRESS_LEN]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum ParseAddressError {
    #[error("an address is 0x and 40 hexadecimal digits")]
    Format,
    #[error("the address has a typing error: its capital letters do not match its checksum")]
    Checksum,
}

impl Address {
    /// Nobody has a key for this address.
    pub const ZERO: Self = Self([0; ADDRESS_LEN]);

    /// Reads an argument or a result of a call. Returns `None` if the word is too large for an address.
    pub fn from_word(word: &Word) -> Option<Self> {
        Some(Self::ending(word)).filter(|address| address.word() == *word)
    }

    pub(super) fn word(&self) -> Word {
        right_aligned(&self.0)
    }

    fn ending(word: &Word) -> Self {
        Self(*word.last_chunk().expect("a word is longer than an address"))
    }

    fn of(key: &VerifyingKey) -> Self {
        let point = key.to_sec1_point(false);
        let coordinates = point.as_bytes().get(1..).unwrap_or_default();
        Self::ending(&keccak(coordinates))
    }
}

impl FromStr for Address {
    type Err = ParseAddressError;

    /// Checks the checksum if the text has both small and capital letters.
    fn from_str(text: &str) -> Result<Self, ParseAddressError> {
        let digits = text.strip_prefix("0x").ok_or(ParseAddressError::Format)?;
        let mut address = Self([0; ADDRESS_LEN]);
        hex::decode_to_slice(digits, &mut address.0).map_err(|_| ParseAddressError::Format)?;
        let is_mixed = digits != digits.to_lowercase() && digits != digits.to_uppercase();
        if is_mixed && address.to_string() != text {
            return Err(ParseAddressError::Checksum);
        }
        Ok(address)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits = hex::encode(self.0);
        let checksum = hex::encode(keccak(&digits));
        let cased = digits.chars().zip(checksum.chars());
        let cased = cased.map(|(digit, check)| match check {
            '0'..='7' => digit,
            _ => digit.to_ascii_uppercase(),
        });
        write!(f, "0x{}", cased.collect::<String>())
    }
}

impl fmt::Debug for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for Address {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() { serializer.collect_str(self) } else { self.0.serialize(serializer) }
    }
}

impl<'de> Deserialize<'de> for Address {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if !deserializer.is_human_readable() {
            return Deserialize::deserialize(deserializer).map(Self);
        }
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(json::refuse)
    }
}

/// The private key of an account. Its memory is wiped when it is dropped.
pub struct OwnerKey(SigningKey);

impl OwnerKey {
    /// Derives the key with which a seat owns the Safe of one signer.
    pub fn derive(seat_key: &SecretKey, signer: &Digest) -> Self {
        let bytes = seat_key.derive("aegis/safe-owner/1", signer.as_bytes());
        let key = SigningKey::from_slice(bytes.as_slice());
        Self(key.expect("only one of 2^128 hashes is not a scalar of secp256k1"))
    }

    pub fn address(&self) -> Address {
        Address::of(self.0.verifying_key())
    }

    /// Signs a hash. The same hash always gets the same signature (RFC 6979).
    pub fn sign(&self, hash: &Word) -> OwnerSignature {
        let (signature, recovery) = self.0.sign_prehash_recoverable(hash);
        let (r, s) = signature.split_bytes();
        OwnerSignature { r: r.into(), s: s.into(), is_y_odd: recovery.is_y_odd() }
    }
}

impl fmt::Debug for OwnerKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "OwnerKey({})", self.address())
    }
}

/// A signature from which the address of its account can be computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnerSignature {
    r: Word,
    s: Word,
    is_y_odd: bool,
}

impl OwnerSignature {
    /// Returns the account that has signed `hash`. A signature of another hash yields an unrelated address.
    pub fn recover(&self, hash: &Word) -> Option<Address> {
        let signature = Signature::from_scalars(self.r, self.s).ok().filter(|it| it.normalize_s() == *it)?;
        let recovery = RecoveryId::new(self.is_y_odd, false);
        let key = VerifyingKey::recover_from_prehash(hash, &signature, recovery).ok()?;
        Some(Address::of(&key))
    }

    pub(super) fn to_bytes(self) -> Vec<u8> {
        let v = V_OFFSET.saturating_add(self.is_y_odd.into());
        [&self.r[..], &self.s, &[v]].concat()
    }
}

#[cfg(test)]
pub(super) mod tests {
    use proptest::prelude::*;

    use super::*;

    /// The package `ethers` computed this address from the private key of [`key`].
    const ADDRESS: &str = "0x4a62316623ad457F02cDC5D997deD67a383EC569";

    pub(in crate::evm) fn key() -> OwnerKey {
        OwnerKey(SigningKey::from_slice(&[7; 32]).unwrap())
    }

    #[test]
    fn an_address_with_a_typing_error_is_refused() {
        assert_eq!(key().address().to_string(), ADDRESS);
        assert_eq!(ADDRESS.to_lowercase().parse(), Ok(key().address()));
        let mistyped = ADDRESS.replace("569", "596");
        assert_eq!(mistyped.parse::<Address>(), Err(ParseAddressError::Checksum));
        for text in [&ADDRESS[2..], &ADDRESS[..41], "0xé", "vitalik.eth"] {
            assert_eq!(text.parse::<Address>(), Err(ParseAddressError::Format));
        }
    }

    #[test]
    fn each_seat_has_another_account_for_each_signer() {
        let address = |seed, signer| {
            let seat_key = SecretKey::from_seed(&[seed; 32]);
            OwnerKey::derive(&seat_key, &Digest::from_bytes([signer; 32])).address()
        };
        assert_eq!(address(1, 2).to_string(), "0x6bF4b8813266D511087f893824265Bf10C87ac3b");
        assert_ne!(address(1, 2), address(1, 3));
        assert_ne!(address(1, 2), address(2, 2));
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(16))]

        #[test]
        fn only_the_exact_signature_names_its_account(hash: Word, other: Word) {
            let (signature, address) = (key().sign(&hash), Some(key().address()));
            prop_assert_eq!(signature.recover(&hash), address);
            prop_assert_ne!(signature.recover(&other), address);
            prop_assert_ne!(OwnerSignature { r: other, ..signature }.recover(&hash), address);
            prop_assert_ne!(OwnerSignature { s: other, ..signature }.recover(&hash), address);
        }
    }
}
