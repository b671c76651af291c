//! A wrapper around serde_json's deserializer that rejects an array in place of a struct.
//!
//! A derived `Deserialize` accepts both a map and a sequence for a struct, because binary formats write structs as
//! sequences. In JSON a struct is always an object, so this wrapper never passes a sequence to the visitor of a struct.
//!
//! Deserializers, visitors and seeds are all wrapped, so every error becomes a [`JsonFault`] with a text of this
//! project instead of serde_json's text. While an error passes through serde_json from one wrapper to the next, the
//! [`Trail`] stores the fault, and serde_json sees only an empty error.

use std::cell::{Cell, RefCell};
use std::fmt;

use serde::de::{
    self, Deserialize, DeserializeSeed, Deserializer, EnumAccess, MapAccess, SeqAccess, VariantAccess, Visitor,
};

use super::JsonError;
use super::fault::{ExpectedValue, JsonFault};
use super::reader::JsonReader;

/// The text if the expected kind of value is unknown.
const OTHER: ExpectedValue = ExpectedValue::Text("another value");
/// The text if the document has only the name of a variant that also needs content.
const CONTENT: ExpectedValue = ExpectedValue::Text("an object of the variant's name and its content");

/// Builds a `T` from a document that the reader has accepted.
pub(super) fn deserialize<'de, T: Deserialize<'de>>(text: &'de str) -> Result<T, JsonError> {
    let mut inner = serde_json::Deserializer::from_str(text);
    let trail = Trail::default();
    T::deserialize(Strict::new(&mut inner, &trail)).map_err(|fault| {
        let path = trail.path.into_inner();
        let (at, found) = JsonReader::find(text, path.into_iter().rev());
        fault.at(at, &found)
    })
}

/// Collects the cause and the position of an error while it passes through the wrappers.
#[derive(Default)]
struct Trail {
    /// The path to the invalid value, innermost step first: each array or object adds the index of
    /// the element or member that failed.
    path: RefCell<Vec<usize>>,
    /// The fault that is currently passing through serde_json.
    stored_fault: Cell<Option<JsonFault>>,
}

impl Trail {
    /// Like [`Self::take_fault`], for the element or member at a position.
    fn take_fault_at<T, E>(
        &self,
        position: usize,
        wanted: ExpectedValue,
        result: Result<T, E>,
    ) -> Result<T, JsonFault> {
        match result {
            Ok(value) => Ok(value),
            Err(_) => Err(self.fault(Some(position), wanted)),
        }
    }

    /// Not generic, since the other methods are compiled for each type that is parsed.
    fn fault(&self, position: Option<usize>, wanted: ExpectedValue) -> JsonFault {
        self.path.borrow_mut().extend(position);
        self.stored_fault.take().unwrap_or(JsonFault::Unfit(Some(wanted)))
    }

    /// Stores a fault, and returns an empty error in its place. If the fault does not name the expected kind of value
    /// yet, adds it.
    fn store_fault<T, E: de::Error>(&self, wanted: ExpectedValue, result: Result<T, JsonFault>) -> Result<T, E> {
        result.map_err(|fault| {
            self.stored_fault.set(Some(fault.or_wanted(wanted)));
            E::custom("")
        })
    }

    /// Takes the stored fault. If there is none, serde_json itself has reported the error, because the value does not
    /// have the expected kind.
    fn take_fault<T, E>(&self, wanted: ExpectedValue, result: Result<T, E>) -> Result<T, JsonFault> {
        match result {
            Ok(value) => Ok(value),
            Err(_) => Err(self.fault(None, wanted)),
        }
    }
}

/// Wraps deserializers, accesses and seeds, because each of them can lead to a struct.
struct Strict<'t, T> {
    inner: T,
    trail: &'t Trail,
    /// The number of elements or members of the current array or object that have begun.
    begun: usize,
}

impl<'t, T> Strict<'t, T> {
    fn new(inner: T, trail: &'t Trail) -> Self {
        Self { inner, trail, begun: 0 }
    }

    fn visitor<V>(&self, wanted: ExpectedValue, visitor: V) -> StrictVisitor<'t, V> {
        StrictVisitor { visitor, trail: self.trail, wanted }
    }

    /// Index of the element or member that began last.
    fn position(&self) -> usize {
        self.begun.saturating_sub(1)
    }
}

/// Wraps a visitor. If the visitor expects a struct, the wrapper rejects sequences.
struct StrictVisitor<'t, V> {
    visitor: V,
    trail: &'t Trail,
    wanted: ExpectedValue,
}

/// Defines the methods that request a value, each with the kind of value it expects.
macro_rules! deserialize {
    ($($method:ident($($arg:ident: $type:ty),*) => $wanted:expr;)*) => {$(
        fn $method<V: Visitor<'de>>(
            self, $($arg: $type,)* visitor: V,
        ) -> Result<V::Value, JsonFault> {
            let wanted = $wanted;
            let visitor = self.visitor(wanted, visitor);
            self.trail.take_fault(wanted, self.inner.$method($($arg,)* visitor))
        }
    )*};
}

impl<'de, D: Deserializer<'de>> Deserializer<'de> for Strict<'_, D> {
    type Error = JsonFault;

    deserialize! {
        deserialize_any() => ExpectedValue::Text("another value");
        deserialize_bool() => ExpectedValue::Text("`true` or `false`");
        deserialize_i8() => ExpectedValue::Text("an integer from -128 to 127");
        deserialize_i16() => ExpectedValue::Text("an integer from -32768 to 32767");
        deserialize_i32() => ExpectedValue::Text("an integer from -2147483648 to 2147483647");
        deserialize_i64() => ExpectedValue::Text(
            "an integer from -9223372036854775808 to 9223372036854775807"
        );
        deserialize_i128() => ExpectedValue::Text("an integer of 128 bits");
        deserialize_u8() => ExpectedValue::Text("an integer from 0 to 255");
        deserialize_u16() => ExpectedValue::Text("an integer from 0 to 65535");
        deserialize_u32() => ExpectedValue::Text("an integer from 0 to 4294967295");
        deserialize_u64() => ExpectedValue::Text("an integer from 0 to 18446744073709551615");
        deserialize_u128() => ExpectedValue::Text("an integer of 128 bits without a sign");
        deserialize_f32() => ExpectedValue::Text("a number");
        deserialize_f64() => ExpectedValue::Text("a number");
        deserialize_char() => ExpectedValue::Text("a string of one character");
        deserialize_str() => ExpectedValue::Text("a string");
        deserialize_string() => ExpectedValue::Text("a string");
        deserialize_bytes() => ExpectedValue::Text("bytes");
        deserialize_byte_buf() => ExpectedValue::Text("bytes");
        deserialize_option() => ExpectedValue::Text("another value or `null`");
        deserialize_unit() => ExpectedValue::Text("`null`");
        deserialize_unit_struct(name: &'static str) => ExpectedValue::Text("`null`");
        deserialize_newtype_struct(name: &'static str) => ExpectedValue::Text("another value");
        deserialize_seq() => ExpectedValue::Text("an array");
        deserialize_tuple(len: usize) => ExpectedValue::Elements(len);
        deserialize_tuple_struct(name: &'static str, len: usize) => ExpectedValue::Elements(len);
        deserialize_map() => ExpectedValue::Text("an object");
        deserialize_struct(
            name: &'static str, fields: &'static [&'static str]
        ) => ExpectedValue::Struct;
        deserialize_enum(
            name: &'static str, variants: &'static [&'static str]
        ) => ExpectedValue::OneOf(variants);
        deserialize_identifier() => ExpectedValue::Text("a name");
        deserialize_ignored_any() => ExpectedValue::Text("a value");
    }

    fn is_human_readable(&self) -> bool {
        self.inner.is_human_readable()
    }
}

/// Defines the visitor's methods for scalar values.
macro_rules! visit_scalar {
    ($($method:ident($($value:ident: $type:ty)?))*) => {$(
        fn $method<E: de::Error>(self, $($value: $type)?) -> Result<V::Value, E> {
            let visited = self.visitor.$method::<JsonFault>($($value)?);
            self.trail.store_fault(self.wanted, visited)
        }
    )*};
}

/// Defines the visitor's methods for values that contain others.
macro_rules! visit_container {
    ($($method:ident($access:ident))*) => {$(
        fn $method<A: $access<'de>>(self, inner: A) -> Result<V::Value, A::Error> {
            let visited = self.visitor.$method(Strict::new(inner, self.trail));
            self.trail.store_fault(self.wanted, visited)
        }
    )*};
}

impl<'de, V: Visitor<'de>> Visitor<'de> for StrictVisitor<'_, V> {
    type Value = V::Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.visitor.expecting(f)
    }

    visit_scalar! {
        visit_bool(value: bool)
        visit_i64(value: i64)
        visit_i128(value: i128)
        visit_u64(value: u64)
        visit_u128(value: u128)
        visit_f64(value: f64)
        visit_str(value: &str)
        visit_borrowed_str(value: &'de str)
        visit_string(value: String)
        visit_bytes(value: &[u8])
        visit_borrowed_bytes(value: &'de [u8])
        visit_byte_buf(value: Vec<u8>)
        visit_none()
        visit_unit()
    }

    visit_container! {
        visit_some(Deserializer)
        visit_newtype_struct(Deserializer)
        visit_map(MapAccess)
        visit_enum(EnumAccess)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, seq: A) -> Result<V::Value, A::Error> {
        let visited = match self.wanted {
            ExpectedValue::Struct => Err(JsonFault::Unfit(None)),
            _ => self.visitor.visit_seq(Strict::new(seq, self.trail)),
        };
        self.trail.store_fault(self.wanted, visited)
    }
}

impl<'de, S: DeserializeSeed<'de>> DeserializeSeed<'de> for Strict<'_, S> {
    type Value = S::Value;

    fn deserialize<D: Deserializer<'de>>(self, inner: D) -> Result<S::Value, D::Error> {
        let value = self.inner.deserialize(Strict::new(inner, self.trail));
        self.trail.store_fault(OTHER, value)
    }
}

impl<'de, A: SeqAccess<'de>> SeqAccess<'de> for Strict<'_, A> {
    type Error = JsonFault;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, JsonFault> {
        self.begun = self.begun.saturating_add(1);
        let element = self.inner.next_element_seed(Strict::new(seed, self.trail));
        self.trail.take_fault_at(self.position(), OTHER, element)
    }

    fn size_hint(&self) -> Option<usize> {
        self.inner.size_hint()
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for Strict<'_, A> {
    type Error = JsonFault;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, JsonFault> {
        self.begun = self.begun.saturating_add(1);
        let name = self.inner.next_key_seed(Strict::new(seed, self.trail));
        self.trail.take_fault_at(self.position(), OTHER, name)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, JsonFault> {
        let value = self.inner.next_value_seed(Strict::new(seed, self.trail));
        self.trail.take_fault_at(self.position(), OTHER, value)
    }

    fn size_hint(&self) -> Option<usize> {
        self.inner.size_hint()
    }
}

impl<'de, 't, A: EnumAccess<'de>> EnumAccess<'de> for Strict<'t, A> {
    type Error = JsonFault;
    type Variant = Strict<'t, A::Variant>;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self::Variant), JsonFault> {
        let tag = self.inner.variant_seed(Strict::new(seed, self.trail));
        let (tag, variant) = self.trail.take_fault_at(0, OTHER, tag)?;
        Ok((tag, Strict::new(variant, self.trail)))
    }
}

/// A variant with content is an object with one member, whose index is always 0.
impl<'de, A: VariantAccess<'de>> VariantAccess<'de> for Strict<'_, A> {
    type Error = JsonFault;

    fn unit_variant(self) -> Result<(), JsonFault> {
        let content = self.inner.unit_variant();
        self.trail.take_fault_at(0, ExpectedValue::Text("`null`"), content)
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, JsonFault> {
        let seed = Strict::new(seed, self.trail);
        let content = self.inner.newtype_variant_seed(seed);
        self.trail.take_fault_at(0, CONTENT, content)
    }

    fn tuple_variant<V: Visitor<'de>>(self, len: usize, visitor: V) -> Result<V::Value, JsonFault> {
        let visitor = self.visitor(ExpectedValue::Elements(len), visitor);
        let content = self.inner.tuple_variant(len, visitor);
        self.trail.take_fault_at(0, CONTENT, content)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, JsonFault> {
        let visitor = self.visitor(ExpectedValue::Struct, visitor);
        let content = self.inner.struct_variant(fields, visitor);
        self.trail.take_fault_at(0, CONTENT, content)
    }
}
