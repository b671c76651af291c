//! The canonical form of JSON documents.

use std::borrow::Cow;

use super::JsonError;
use super::reader::{JsonReader, JsonToken};

/// Returns the canonical form of a document, which is the same for equal documents. Members are sorted by the UTF-8
/// bytes of their names, there is no white space, and strings have as few escapes as possible.
///
/// The result differs from RFC 8785 in two ways. Numbers stay as written, because the RFC would convert them to floats;
/// so `1` and `1.0` are different. Members are sorted by UTF-8 instead of UTF-16, which matters only for characters
/// beyond U+FFFF. Python's `json.dumps(d, sort_keys=True, separators=(",", ":"), ensure_ascii=False)` gives the same
/// result, except that it rewrites some numbers.
/// Fails if the text is not JSON, is nested deeper than `depth`, or has a repeated member.
pub fn canonicalize(raw: &str, depth: u8) -> Result<String, JsonError> {
    let mut reader = JsonReader::new(raw, depth);
    let first = step(&mut reader)?;
    let root = JsonNode::read(&mut reader, first)?;
    // This call fails if the text continues after the value.
    reader.next()?;
    let mut out = Vec::with_capacity(raw.len());
    root.write(&mut out);
    Ok(String::from_utf8(out).expect("strings and ASCII tokens are UTF-8"))
}

/// A parsed value. The reader limits its depth and thereby the recursion.
enum JsonNode<'a> {
    Bare(&'a str),
    String(Cow<'a, str>),
    Array(Vec<JsonNode<'a>>),
    Object(Vec<(Cow<'a, str>, JsonNode<'a>)>),
}

impl<'a> JsonNode<'a> {
    /// Reads the value that begins with `event`.
    fn read(reader: &mut JsonReader<'a>, event: JsonToken<'a>) -> Result<Self, JsonError> {
        match event {
            JsonToken::Bare(text) => Ok(Self::Bare(text)),
            JsonToken::String(text) => Ok(Self::String(text)),
            JsonToken::BeginArray => Self::read_array(reader),
            JsonToken::BeginObject => Self::read_object(reader),
            JsonToken::Name(_) | JsonToken::EndObject | JsonToken::EndArray => {
                unreachable!("a value follows a name, a comma or the beginning")
            }
        }
    }

    fn read_array(reader: &mut JsonReader<'a>) -> Result<Self, JsonError> {
        let mut elements = Vec::new();
        loop {
            match step(reader)? {
                JsonToken::EndArray => return Ok(Self::Array(elements)),
                event => elements.push(Self::read(reader, event)?),
            }
        }
    }

    fn read_object(reader: &mut JsonReader<'a>) -> Result<Self, JsonError> {
        let mut members = Vec::new();
        while let JsonToken::Name(name) = step(reader)? {
            let event = step(reader)?;
            members.push((name, Self::read(reader, event)?));
        }
        members.sort_unstable_by(|(a, _), (b, _)| a.as_bytes().cmp(b.as_bytes()));
        Ok(Self::Object(members))
    }

    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Bare(text) => out.extend_from_slice(text.as_bytes()),
            Self::String(text) => write_string(text, out),
            Self::Array(elements) => {
                out.push(b'[');
                for (index, element) in elements.iter().enumerate() {
                    separate(index, out);
                    element.write(out);
                }
                out.push(b']');
            }
            Self::Object(members) => {
                out.push(b'{');
                for (index, (name, value)) in members.iter().enumerate() {
                    separate(index, out);
                    write_string(name, out);
                    out.push(b':');
                    value.write(out);
                }
                out.push(b'}');
            }
        }
    }
}

fn separate(index: usize, out: &mut Vec<u8>) {
    if index > 0 {
        out.push(b',');
    }
}

fn step<'a>(reader: &mut JsonReader<'a>) -> Result<JsonToken<'a>, JsonError> {
    let event = reader.next()?;
    Ok(event.expect("the reader refuses a document that ends within a value"))
}

/// Writes a string with the escapes that RFC 8785, section 3.2.2.2, requires, because serde_json uses the same ones.
/// Only quotes, backslashes and control characters are escaped. Control characters have their short form if there is
/// one, and lowercase hexadecimal digits if not.
fn write_string(text: &str, out: &mut Vec<u8>) {
    serde_json::to_writer(out, text).expect("writing to a vector cannot fail");
}
