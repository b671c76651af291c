//! Digests of encoded samples, which show whether the format of an enum has changed.

use std::collections::BTreeSet;

use aegis_crypto::Digest;
use serde::Serialize;
use serde::de::value::Error;
use serde::de::{DeserializeOwned, Deserializer, Error as _, Visitor};

use crate::types::codec;

/// A deserializer that only records the names of an enum's variants.
struct Variants<'a>(&'a mut &'static [&'static str]);

impl<'de> Deserializer<'de> for Variants<'_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Error> {
        Err(Error::custom("no enum"))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        _: V,
    ) -> Result<V::Value, Error> {
        *self.0 = variants;
        Err(Error::custom("only the names are wanted"))
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option
        unit unit_struct newtype_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}

/// Checks that samples of all variants can be encoded and decoded, and returns a digest of the encodings. Tests compare
/// it to detect changes of the format.
pub(super) fn pinned<T>(samples: &[T]) -> String
where
    T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug,
{
    pinned_without(samples, &[])
}

/// Like `pinned`, but the digest does not cover the samples in `newer`, whose encoding may still change.
pub(super) fn pinned_without<T>(samples: &[T], newer: &[T]) -> String
where
    T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug,
{
    let mut names: &[&str] = &[];
    T::deserialize(Variants(&mut names)).unwrap_err();
    let mut missing: BTreeSet<_> = names.iter().collect();
    let mut all = Vec::new();
    for (at, sample) in samples.iter().chain(newer).enumerate() {
        let bytes = codec::encode(sample, 0);
        assert_eq!(codec::decode::<T>(&bytes, "sample").as_ref(), Ok(sample));
        let (variant, _) = postcard::take_from_bytes::<u32>(&bytes).unwrap();
        missing.remove(&names[usize::try_from(variant).unwrap()]);
        if at < samples.len() {
            all.extend(bytes);
        }
    }
    assert_eq!(missing, BTreeSet::new(), "these variants have no sample");
    Digest::of(all).to_string()
}
