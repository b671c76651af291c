//! Reads a bundle piece by piece, since it can have a million ballots.
//!
//! The fields can have any order, so the ballots may come before the data that is needed to check them. The file is
//! therefore read twice: first everything except the ballots, then the ballots. All long lists are read item by item.

use std::fmt;
use std::io::{self, BufReader, Read, Seek};

use aegis_answers::bundle::{self, BundleBallot};
use aegis_crypto::canonicalize;
use aegis_crypto::json::{JsonError, Limits, from_slice_strict};
use serde::Serialize;
use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, Error as _, IgnoredAny, MapAccess, SeqAccess, Visitor,
};
use serde_json::value::RawValue;

use crate::in_order::{ReceiverStopped, in_order};

/// The size of the read buffer, in bytes.
const READ_BYTES: usize = 64 << 10;
/// A shorter bundle is parsed in memory, which is several times faster than from a reader.
const WHOLE_BYTES_MAX: u64 = 1 << 20;
/// The field that is read in the second pass.
const BALLOTS: &str = "ballots";
const ELECTORATE: &str = "electorate";
const EVIDENCE: &str = "evidence";
/// The limits for parsing an item. The length of the file already limits its length.
const LIMITS: Limits = Limits { depth: bundle::DEPTH_MAX, bytes: usize::MAX };

/// The reason why a bundle cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum BundleError {
    #[error("the bundle cannot be read")]
    Read(#[source] io::Error),
    #[error("it is not a bundle")]
    Json(#[source] serde_json::Error),
    #[error("it is not a bundle")]
    Form(#[source] bundle::BundleTextError),
    #[error("ballot {number} of the bundle is malformed")]
    Ballot { number: u64, source: JsonError },
    #[error("the bundle has a value that is not written in the form in which it was issued")]
    Spelling,
}

/// A file or a buffer.
trait BundleSource: Read + Seek {}

impl<S: Read + Seek> BundleSource for S {}

/// Reads a bundle from a file or a buffer.
///
/// The type of the source is not a parameter. Otherwise the functions below would be compiled in the crate that calls
/// them, and the command line is compiled with fewer optimisations.
pub(crate) struct BundleReader(Box<dyn BundleSource>);

impl BundleReader {
    pub(crate) fn new(source: impl Read + Seek + 'static) -> Self {
        Self(Box::new(source))
    }

    /// Reads everything except the ballots.
    pub(crate) fn head(&mut self) -> Result<bundle::Bundle, BundleError> {
        // After an error, the lists are read again as a whole. Only then does the error have the right position in the
        // text.
        self.read_head(&[ELECTORATE, EVIDENCE]).or_else(|_| self.read_head(&[]))
    }

    /// Reads everything except the ballots. The fields in `lists` are read item by item.
    fn read_head(&mut self, lists: &[&str]) -> Result<bundle::Bundle, BundleError> {
        let (mut electorate, mut evidence) = (Vec::new(), Vec::new());
        let text = self.read(ObjectMembers {
            reading: |name: &str| match name {
                BALLOTS => FieldReading::Skipped,
                name if lists.contains(&name) => FieldReading::Items,
                _ => FieldReading::Whole,
            },
            take: |name: &str, item: Box<RawValue>| match name {
                ELECTORATE => push_item(&mut electorate, item.get()),
                _ => push_item(&mut evidence, item.get()),
            },
        })?;
        let mut head = bundle::Bundle::parse(text.as_bytes()).map_err(BundleError::Form)?;
        check_spelling(&text, &head)?;
        head.electorate.append(&mut electorate);
        head.evidence.append(&mut evidence);
        Ok(head)
    }

    /// Passes the ballots to `take` in the order in which they were admitted, until it fails. Before that, `prepare`
    /// gets each ballot with its number from 1, on several cores and in any order.
    pub(crate) fn each_ballot<B: Send, E: From<BundleError> + Send>(
        &mut self,
        prepare: impl Fn(u64, BundleBallot) -> Result<B, E> + Sync,
        mut take: impl FnMut(B) -> Result<(), E>,
    ) -> Result<(), E> {
        let mut number = 0_u64;
        let read = in_order(
            |(_, text): &(u64, Box<RawValue>)| text.get().len(),
            |(number, text)| prepare(number, read_ballot(number, text.get())?),
            |ballot| take(ballot?),
            |give| {
                self.read(ObjectMembers {
                    reading: |name: &str| match name {
                        BALLOTS => FieldReading::Items,
                        _ => FieldReading::Skipped,
                    },
                    take: |_: &str, text| {
                        number = number.saturating_add(1);
                        give((number, text))
                    },
                })
            },
        )?;
        read?;
        Ok(())
    }

    fn read<R, T>(&mut self, members: ObjectMembers<R, T>) -> Result<String, BundleError>
    where
        R: Fn(&str) -> FieldReading,
        T: FnMut(&str, Box<RawValue>) -> Result<(), ReceiverStopped>,
    {
        self.0.rewind().map_err(BundleError::Read)?;
        let mut start = Vec::new();
        (&mut self.0).take(WHOLE_BYTES_MAX).read_to_end(&mut start).map_err(BundleError::Read)?;
        let text = if (start.len() as u64) < WHOLE_BYTES_MAX {
            members.read_from(serde_json::Deserializer::from_slice(&start))
        } else {
            let source = BufReader::with_capacity(READ_BYTES, start.as_slice().chain(&mut self.0));
            members.read_from(serde_json::Deserializer::from_reader(source))
        };
        text.map_err(|source| if source.is_io() { BundleError::Read(source.into()) } else { BundleError::Json(source) })
    }
}

fn read_ballot(number: u64, text: &str) -> Result<BundleBallot, BundleError> {
    let ballot = from_slice_strict(text.as_bytes(), LIMITS).map_err(|source| BundleError::Ballot { number, source })?;
    check_spelling(text, &ballot)?;
    Ok(ballot)
}

fn push_item<T: DeserializeOwned + Serialize>(items: &mut Vec<T>, text: &str) -> Result<(), ReceiverStopped> {
    let item = from_slice_strict(text.as_bytes(), LIMITS).map_err(|_| ReceiverStopped)?;
    check_spelling(text, &item).map_err(|_| ReceiverStopped)?;
    items.push(item);
    Ok(())
}

/// Checks that every value is written exactly as this program writes it. This matters because the digest of a policy
/// covers the text of its numbers.
fn check_spelling(text: &str, read: &impl Serialize) -> Result<(), BundleError> {
    let written = serde_json::to_string(read).expect("a bundle has only text keys");
    let canonical = |text: &str| canonicalize(text, LIMITS.depth).ok();
    // Nodes write the same text, so the slower comparison is rarely needed.
    if text == written || canonical(text) == canonical(&written) { Ok(()) } else { Err(BundleError::Spelling) }
}

/// How a field of an object is read.
enum FieldReading {
    /// The text of the value is kept.
    Whole,
    /// The value is an array, whose items are passed on one by one.
    Items,
    Skipped,
}

/// Reads an object and returns its text. Fields whose text is not kept become an empty array.
struct ObjectMembers<R, T> {
    reading: R,
    /// Called with the name of a field and each of its items.
    take: T,
}

impl<R, T> ObjectMembers<R, T>
where
    R: Fn(&str) -> FieldReading,
    T: FnMut(&str, Box<RawValue>) -> Result<(), ReceiverStopped>,
{
    fn read_from<'de>(
        self,
        mut reader: serde_json::Deserializer<impl serde_json::de::Read<'de>>,
    ) -> serde_json::Result<String> {
        let text = reader.deserialize_map(self)?;
        reader.end().map(|()| text)
    }
}

impl<'de, R, T> Visitor<'de> for ObjectMembers<R, T>
where
    R: Fn(&str) -> FieldReading,
    T: FnMut(&str, Box<RawValue>) -> Result<(), ReceiverStopped>,
{
    type Value = String;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<String, A::Error> {
        let mut members = Vec::new();
        while let Some(name) = map.next_key::<String>()? {
            let mut value = "[]".to_owned();
            match (self.reading)(&name) {
                FieldReading::Whole => map.next_value::<Box<RawValue>>()?.get().clone_into(&mut value),
                FieldReading::Items => map.next_value_seed(ArrayItems(|item| (self.take)(&name, item)))?,
                FieldReading::Skipped => drop(map.next_value::<IgnoredAny>()?),
            }
            let name = serde_json::to_string(&name).map_err(A::Error::custom)?;
            members.push(format!("{name}:{value}"));
        }
        Ok(format!("{{{}}}", members.join(",")))
    }
}

/// The items of an array.
struct ArrayItems<T>(T);

impl<'de, T: FnMut(Box<RawValue>) -> Result<(), ReceiverStopped>> DeserializeSeed<'de> for ArrayItems<T> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_seq(self)
    }
}

impl<'de, T: FnMut(Box<RawValue>) -> Result<(), ReceiverStopped>> Visitor<'de> for ArrayItems<T> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array of ballots")
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<(), A::Error> {
        while let Some(item) = items.next_element::<Box<RawValue>>()? {
            (self.0)(item).map_err(|ReceiverStopped| A::Error::custom("an item was refused"))?;
        }
        Ok(())
    }
}
