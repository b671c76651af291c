//! The JSON forms of values.

pub(crate) use aegis_answers::{Decimal, Text, Time};
