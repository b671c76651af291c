//! The text forms of a public key and its id: JSON Web Key (RFC 7517, RFC 8037) and thumbprint (RFC 7638).

use std::error::Error as _;
use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::de::{self, Deserialize, Deserializer, IgnoredAny, Visitor};
use serde::ser::{Serialize, SerializeStruct, Serializer};
use thiserror::Error;

use super::{PUBLIC_KEY_LEN, PublicKey, PublicKeyError};
use crate::base64url::Base64Error;
use crate::digest::{DIGEST_LEN, Digest};
use crate::json::{self, JsonError, Limits, present};
use crate::quoted::{Quoted, shortened};

/// Length of 32 bytes in base64url without padding.
const ENCODED_LEN: usize = 43;

pub(super) fn encode(bytes: &[u8; 32]) -> [u8; ENCODED_LEN] {
    let mut text = [0; ENCODED_LEN];
    URL_SAFE_NO_PAD.encode_slice(bytes, &mut text).expect("32 bytes take 43 characters");
    text
}

pub(super) fn as_str(text: &[u8; ENCODED_LEN]) -> &str {
    std::str::from_utf8(text).expect("base64url is ASCII")
}

/// A key id: the RFC 7638 thumbprint of the key's JWK, which has 43 characters of base64url.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Kid([u8; ENCODED_LEN]);

impl Kid {
    pub(super) fn of(key: &[u8; PUBLIC_KEY_LEN]) -> Self {
        let x = encode(key);
        // A thumbprint covers the required members in lexicographic order, and no others (RFC 7638, section 3.2; RFC
        // 8037, section 2).
        let jwk = format!(r#"{{"crv":"Ed25519","kty":"OKP","x":"{}"}}"#, as_str(&x));
        Self(encode(Digest::of(jwk).as_bytes()))
    }

    pub fn as_str(&self) -> &str {
        as_str(&self.0)
    }
}

impl fmt::Display for Kid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for Kid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("a key id is the key's RFC 7638 thumbprint, {ENCODED_LEN} characters of base64url")]
pub struct ParseKidError;

impl FromStr for Kid {
    type Err = ParseKidError;

    fn from_str(text: &str) -> Result<Self, ParseKidError> {
        let text: [u8; ENCODED_LEN] = text.as_bytes().try_into().map_err(|_| ParseKidError)?;
        decode(&text).map_err(|_| ParseKidError)?;
        Ok(Self(text))
    }
}

impl Serialize for Kid {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for Kid {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Text;

        impl Visitor<'_> for Text {
            type Value = Kid;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("the RFC 7638 thumbprint of a key")
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<Kid, E> {
                text.parse().map_err(json::refuse)
            }
        }

        deserializer.deserialize_str(Text)
    }
}

/// Decodes exactly 32 bytes and rejects encodings that are not canonical.
fn decode(text: &[u8; ENCODED_LEN]) -> Result<[u8; DIGEST_LEN], Base64Error> {
    // The decoder needs space for the whole last group of four characters.
    let mut bytes = [0; ENCODED_LEN];
    match URL_SAFE_NO_PAD.decode_slice(text, &mut bytes) {
        Ok(_) => Ok(*bytes.first_chunk().expect("43 bytes begin with 32")),
        Err(_) => Err(Base64Error::of(text)),
    }
}

/// An Ed25519 public key as a JSON Web Key.
///
/// It is written with the members `crv`, `kty` and `x`. A key that is read may also have the members that JOSE
/// libraries add, if they agree with the key: `alg` (`EdDSA` or `Ed25519`), `use` (`sig`) and `kid` (the thumbprint).
/// All other members are rejected. A private key is rejected with an error that explains this.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Jwk(PublicKey);

impl Jwk {
    pub fn public_key(&self) -> &PublicKey {
        &self.0
    }

    /// Parses a key that another program wrote. Unknown members are ignored (RFC 7517, section 4), and so is `kid`,
    /// because here the id of a key is always its thumbprint.
    ///
    /// Use this function only for a key that a user enters. Signed and replicated keys have only one valid form, which
    /// the `Deserialize` of [`Jwk`] reads.
    /// Fails if the text is not an Ed25519 public key.
    pub fn given(text: &str) -> Result<Self, JsonError> {
        let limits = Limits { bytes: text.len(), ..Limits::default() };
        json::from_slice_strict(text.as_bytes(), limits).map(|LenientJwk(jwk)| jwk)
    }
}

impl From<PublicKey> for Jwk {
    fn from(key: PublicKey) -> Self {
        Self(key)
    }
}

impl From<Jwk> for PublicKey {
    fn from(jwk: Jwk) -> Self {
        jwk.0
    }
}

/// The key in a statement or an answer. It was not checked like a [`PublicKey`]. That check takes as long as verifying a
/// signature, and is not needed to compare this key with a checked one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UncheckedJwk([u8; PUBLIC_KEY_LEN]);

impl UncheckedJwk {
    /// Returns the key id: the RFC 7638 thumbprint.
    pub fn kid(&self) -> Kid {
        Kid::of(&self.0)
    }

    /// Checks the key, so that it can verify signatures.
    /// Fails if the bytes are not a valid public key.
    pub fn check(&self) -> Result<Jwk, PublicKeyError> {
        PublicKey::from_bytes(&self.0).map(Jwk)
    }
}

impl From<Jwk> for UncheckedJwk {
    fn from(jwk: Jwk) -> Self {
        Self(jwk.0.to_bytes())
    }
}

impl PartialEq<PublicKey> for UncheckedJwk {
    fn eq(&self, key: &PublicKey) -> bool {
        self.0 == key.to_bytes()
    }
}

/// Why a JSON object is not a [`Jwk`].
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum JwkError {
    #[error(
        "the JWK contains the private key (member \"d\"); a private key must never be sent: \
         make a new key and send only its public part"
    )]
    PrivateKey,
    #[error("the JWK's \"kty\" is {}, not \"OKP\"", Quoted(.found))]
    KeyType { found: String },
    #[error("the JWK's \"crv\" is {}, not \"Ed25519\"", Quoted(.found))]
    Curve { found: String },
    #[error("the JWK's \"alg\" is {}, neither \"EdDSA\" nor \"Ed25519\"", Quoted(.found))]
    Algorithm { found: String },
    #[error("the JWK's \"use\" is {}, not \"sig\"", Quoted(.found))]
    Use { found: String },
    #[error(
        "the JWK's \"kid\" is {}, not the key's thumbprint {expected}",
        Quoted(.found)
    )]
    KeyId { found: String, expected: Kid },
    #[error("the JWK's \"x\" has {found} characters, not {ENCODED_LEN}")]
    Length { found: usize },
    #[error("the JWK's \"x\" is not base64url without padding")]
    Base64(#[source] Base64Error),
    #[error("the JWK's \"x\" is refused")]
    Key(#[source] PublicKeyError),
}

/// The members of a JWK, before they are checked.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields, rename = "Jwk")]
struct JwkMembers {
    kty: String,
    crv: String,
    x: String,
    #[serde(default, deserialize_with = "present::deserialize")]
    alg: Option<String>,
    #[serde(default, deserialize_with = "present::deserialize")]
    kid: Option<String>,
    #[serde(default, rename = "use", deserialize_with = "present::deserialize")]
    usage: Option<String>,
    // The value is not stored, because the member is an error with any value.
    #[serde(default, deserialize_with = "present::deserialize")]
    d: Option<IgnoredAny>,
}

/// A key whose JWK may have unknown members.
struct LenientJwk(Jwk);

impl<'de> Deserialize<'de> for LenientJwk {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        /// The members of [`JwkMembers`] that define the key, without those that are only checked.
        #[derive(serde::Deserialize)]
        #[serde(rename = "Jwk")]
        struct KeyMembers {
            kty: String,
            crv: String,
            x: String,
            alg: Option<String>,
            #[serde(rename = "use")]
            usage: Option<String>,
            #[serde(default, deserialize_with = "present::deserialize")]
            d: Option<IgnoredAny>,
        }
        let understood = KeyMembers::deserialize(deserializer)?;
        let members = JwkMembers {
            kty: understood.kty,
            crv: understood.crv,
            x: understood.x,
            alg: understood.alg,
            kid: None,
            usage: understood.usage,
            d: understood.d,
        };
        members.read().map(Self)
    }
}

impl TryFrom<JwkMembers> for Jwk {
    type Error = JwkError;

    fn try_from(members: JwkMembers) -> Result<Self, JwkError> {
        let key = UncheckedJwk::try_from(members)?;
        key.check().map_err(JwkError::Key)
    }
}

impl TryFrom<JwkMembers> for UncheckedJwk {
    type Error = JwkError;

    fn try_from(members: JwkMembers) -> Result<Self, JwkError> {
        if members.d.is_some() {
            return Err(JwkError::PrivateKey);
        }
        if members.kty != "OKP" {
            return Err(JwkError::KeyType { found: shortened(&members.kty) });
        }
        if members.crv != "Ed25519" {
            return Err(JwkError::Curve { found: shortened(&members.crv) });
        }
        if let Some(found) = members.alg
            && !matches!(found.as_str(), "EdDSA" | "Ed25519")
        {
            return Err(JwkError::Algorithm { found: shortened(&found) });
        }
        if let Some(found) = members.usage
            && found != "sig"
        {
            return Err(JwkError::Use { found: shortened(&found) });
        }
        let x: [u8; ENCODED_LEN] =
            members.x.as_bytes().try_into().map_err(|_| JwkError::Length { found: members.x.len() })?;
        let x: [u8; PUBLIC_KEY_LEN] = decode(&x).map_err(JwkError::Base64)?;
        if let Some(found) = members.kid {
            let expected = Kid::of(&x);
            if found != expected.as_str() {
                let found = shortened(&found);
                return Err(JwkError::KeyId { found, expected });
            }
        }
        Ok(Self(x))
    }
}

impl Serialize for Jwk {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if !serializer.is_human_readable() {
            return self.0.serialize(serializer);
        }
        UncheckedJwk::from(*self).serialize(serializer)
    }
}

impl Serialize for UncheckedJwk {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let x = encode(&self.0);
        let mut jwk = serializer.serialize_struct("Jwk", 3)?;
        jwk.serialize_field("crv", "Ed25519")?;
        jwk.serialize_field("kty", "OKP")?;
        jwk.serialize_field("x", as_str(&x))?;
        jwk.end()
    }
}

impl<'de> Deserialize<'de> for Jwk {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if !deserializer.is_human_readable() {
            return PublicKey::deserialize(deserializer).map(Self);
        }
        JwkMembers::deserialize(deserializer)?.read()
    }
}

impl<'de> Deserialize<'de> for UncheckedJwk {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        JwkMembers::deserialize(deserializer)?.read()
    }
}

impl JwkMembers {
    fn read<T: TryFrom<Self, Error = JwkError>, E: de::Error>(self) -> Result<T, E> {
        // The error of a deserializer cannot have a cause, so its text includes the cause.
        T::try_from(self).map_err(|error| match error.source() {
            Some(cause) => json::refuse(format_args!("{error}: {cause}")),
            None => json::refuse(error),
        })
    }
}
