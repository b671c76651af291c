//! A pull parser for JSON (RFC 8259) that checks grammar, depth and repeated members, and tracks its position for error
//! messages.
//!
//! The parser itself finds the end of each string and number. serde_json checks the escapes and the digits. Memory use
//! grows with the number of members in the objects that are currently open.

use std::borrow::Cow;

use serde::de::IgnoredAny;

use super::{JsonError, Limits, Place};

/// Maximum length of a member name in a [`Place`], in characters.
const PATH_SEGMENT_CHARS: usize = 64;

/// A token of the document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum JsonToken<'a> {
    BeginObject,
    /// A member's name; its value follows.
    Name(Cow<'a, str>),
    EndObject,
    BeginArray,
    EndArray,
    String(Cow<'a, str>),
    /// A number, `true`, `false` or `null`, as written.
    Bare(&'a str),
}

/// The tokens that the grammar allows next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ExpectedToken {
    Value,
    ElementOrEnd,
    Name,
    NameOrEnd,
    CommaOrEnd,
    Nothing,
}

/// An array or object whose end has not been reached.
#[derive(Debug, Clone, Copy)]
enum OpenContainer {
    /// `elements` counts the elements that have begun.
    Array { elements: usize },
    /// `names_start` is the index of the object's first name in [`JsonReader::names`].
    Object { names_start: usize },
}

/// A member's name and its byte position.
#[derive(Debug)]
struct MemberName<'a> {
    text: Cow<'a, str>,
    offset: usize,
}

/// The parser; see the module documentation.
#[derive(Debug)]
pub(crate) struct JsonReader<'a> {
    text: &'a str,
    /// Number of consumed bytes.
    position: usize,
    /// Position at which the last event began.
    event_start: usize,
    next: ExpectedToken,
    depth_max: u8,
    open: Vec<OpenContainer>,
    /// Member names of all open objects, the innermost object last.
    names: Vec<MemberName<'a>>,
}

impl<'a> JsonReader<'a> {
    pub(crate) fn new(text: &'a str, depth_max: u8) -> Self {
        Self {
            text,
            position: 0,
            event_start: 0,
            next: ExpectedToken::Value,
            depth_max: depth_max.min(Limits::DEPTH_MAX),
            open: Vec::new(),
            names: Vec::new(),
        }
    }

    /// Returns the next event, or `None` at the end of the document.
    pub(crate) fn next(&mut self) -> Result<Option<JsonToken<'a>>, JsonError> {
        loop {
            let byte = self.peek();
            self.event_start = self.position;
            return match (self.next, byte) {
                (ExpectedToken::Nothing, None) => Ok(None),
                (ExpectedToken::Nothing, Some(_)) => Err(JsonError::TrailingData { at: self.place(self.position) }),
                (ExpectedToken::CommaOrEnd, Some(b',')) => {
                    self.advance(1);
                    self.next = match self.open.last() {
                        Some(OpenContainer::Array { .. }) => ExpectedToken::Value,
                        Some(OpenContainer::Object { .. }) | None => ExpectedToken::Name,
                    };
                    continue;
                }
                (ExpectedToken::CommaOrEnd, Some(b']' | b'}')) => self.close().map(Some),
                (ExpectedToken::ElementOrEnd, Some(b']')) | (ExpectedToken::NameOrEnd, Some(b'}')) => {
                    self.close().map(Some)
                }
                (ExpectedToken::CommaOrEnd, _) => Err(self.unexpected("a comma or the end")),
                (ExpectedToken::Name | ExpectedToken::NameOrEnd, Some(b'"')) => self.name().map(Some),
                (ExpectedToken::Name, _) => Err(self.unexpected("a member's name")),
                (ExpectedToken::NameOrEnd, _) => Err(self.unexpected("a member's name or `}`")),
                (ExpectedToken::Value | ExpectedToken::ElementOrEnd, byte) => self.value(byte).map(Some),
            };
        }
    }

    /// Returns the position and the first event of the value at the end of `trail`. Each step of the trail is the index
    /// of a member or element among its siblings, beginning at the root. If a value has no such child, returns that
    /// value itself. The reader must have accepted `text` before.
    pub(super) fn find(text: &'a str, trail: impl Iterator<Item = usize>) -> (Place, JsonToken<'a>) {
        let mut reader = Self::new(text, Limits::DEPTH_MAX);
        let mut event = reader.next_accepted().expect("a document has a value");
        let mut place = reader.place(reader.event_start);
        for step in trail {
            let child = match event {
                JsonToken::BeginObject | JsonToken::BeginArray => reader.child(step),
                _ => None,
            };
            let Some(child) = child else { break };
            event = child;
            place = reader.place(reader.event_start);
        }
        (place, event)
    }

    fn next_accepted(&mut self) -> Option<JsonToken<'a>> {
        self.next().expect("the document was accepted before")
    }

    /// Skips `skipped` children and returns the first event of the next one, if there is one.
    fn child(&mut self, skipped: usize) -> Option<JsonToken<'a>> {
        let depth = self.open.len();
        for _ in 0..skipped {
            self.child_begin()?;
            while self.open.len() > depth {
                self.next_accepted()?;
            }
        }
        self.child_begin()
    }

    /// Returns the first event of the next child, if there is one.
    fn child_begin(&mut self) -> Option<JsonToken<'a>> {
        match self.next_accepted()? {
            JsonToken::Name(_) => self.next_accepted(),
            JsonToken::EndObject | JsonToken::EndArray => None,
            element => Some(element),
        }
    }

    fn rest(&self) -> &'a str {
        self.text.get(self.position..).expect("the reader stops between characters")
    }

    fn advance(&mut self, bytes: usize) {
        self.position = self.position.saturating_add(bytes);
    }

    /// Skips white space and returns the next byte without consuming it.
    fn peek(&mut self) -> Option<u8> {
        let rest = self.rest().as_bytes();
        let blank = rest.iter().take_while(|byte| matches!(byte, b' ' | b'\t' | b'\n' | b'\r')).count();
        self.advance(blank);
        rest.get(blank).copied()
    }

    fn value(&mut self, byte: Option<u8>) -> Result<JsonToken<'a>, JsonError> {
        if let Some(OpenContainer::Array { elements }) = self.open.last_mut() {
            *elements = elements.saturating_add(1);
        }
        match byte {
            Some(b'{') => {
                let names_start = self.names.len();
                self.enter(OpenContainer::Object { names_start }, ExpectedToken::NameOrEnd)?;
                Ok(JsonToken::BeginObject)
            }
            Some(b'[') => {
                self.enter(OpenContainer::Array { elements: 0 }, ExpectedToken::ElementOrEnd)?;
                Ok(JsonToken::BeginArray)
            }
            Some(b'"') => {
                let text = self.string()?;
                self.after_value();
                Ok(JsonToken::String(text))
            }
            Some(b'-' | b'0'..=b'9' | b'a'..=b'z') => {
                let text = self.bare()?;
                self.after_value();
                Ok(JsonToken::Bare(text))
            }
            _ => Err(self.unexpected("a value")),
        }
    }

    fn enter(&mut self, open: OpenContainer, next: ExpectedToken) -> Result<(), JsonError> {
        if self.open.len() >= usize::from(self.depth_max) {
            return Err(JsonError::TooDeep { at: self.place(self.position), max: self.depth_max });
        }
        self.open.push(open);
        self.next = next;
        self.advance(1);
        Ok(())
    }

    fn close(&mut self) -> Result<JsonToken<'a>, JsonError> {
        let byte = self.peek();
        let event = match (self.open.last().copied(), byte) {
            (Some(OpenContainer::Array { .. }), Some(b']')) => JsonToken::EndArray,
            (Some(OpenContainer::Object { names_start }), Some(b'}')) => {
                self.check_names(names_start)?;
                self.names.truncate(names_start);
                JsonToken::EndObject
            }
            _ => return Err(self.unexpected("a comma or the end that fits the beginning")),
        };
        self.open.pop();
        self.advance(1);
        self.after_value();
        Ok(event)
    }

    fn after_value(&mut self) {
        self.next = if self.open.is_empty() { ExpectedToken::Nothing } else { ExpectedToken::CommaOrEnd };
    }

    fn name(&mut self) -> Result<JsonToken<'a>, JsonError> {
        let offset = self.position;
        let text = self.string()?;
        self.names.push(MemberName { text: text.clone(), offset });
        if self.peek() != Some(b':') {
            return Err(self.unexpected("a colon"));
        }
        self.advance(1);
        self.next = ExpectedToken::Value;
        Ok(JsonToken::Name(text))
    }

    /// Fails if a name occurs twice among the names from index `names_start` on. The names are sorted, because
    /// comparing all pairs would take very long for an object with very many members.
    fn check_names(&mut self, names_start: usize) -> Result<(), JsonError> {
        let names = self.names.get_mut(names_start..).unwrap_or_default();
        // The order of the names does not matter here. Lengths are compared first because this is fast.
        names.sort_unstable_by(|a, b| {
            let by_length = a.text.len().cmp(&b.text.len());
            by_length.then_with(|| a.text.cmp(&b.text)).then(a.offset.cmp(&b.offset))
        });
        let second = names
            .array_windows()
            .filter(|[one, two]| one.text == two.text)
            .map(|[_, two]| two)
            .min_by_key(|name| name.offset);
        let Some(second) = second else {
            return Ok(());
        };
        let (offset, segment) = (second.offset, second.text.clone());
        self.names.truncate(names_start);
        let mut at = self.place(offset);
        push_segment(&mut at.path, &segment);
        Err(JsonError::DuplicateMember { at })
    }

    /// Consumes a string and returns its content.
    fn string(&mut self) -> Result<Cow<'a, str>, JsonError> {
        let rest = self.rest();
        let mut escaped = false;
        // The length begins with the opening quote.
        let mut len: usize = 1;
        loop {
            let tail = rest.as_bytes().get(len..).unwrap_or_default();
            let Some(plain) = tail.iter().position(|byte| matches!(byte, b'"' | b'\\' | 0..=0x1F)) else {
                self.advance(rest.len());
                return Err(self.unexpected("the end of the string"));
            };
            len = len.saturating_add(plain).saturating_add(1);
            match tail.get(plain) {
                Some(b'"') => break,
                Some(b'\\') => {
                    // A quote after a backslash does not end the string.
                    escaped = true;
                    len = len.saturating_add(1);
                }
                _ => {
                    self.advance(len.saturating_sub(1));
                    return Err(self.unexpected("no bare control character in a string"));
                }
            }
        }
        let quoted = rest.get(..len).expect("a string ends with its closing quote");
        let content = if escaped {
            let content =
                serde_json::from_str::<String>(quoted).map_err(|_| self.unexpected("a string with valid escapes"))?;
            Cow::Owned(content)
        } else {
            let bare = quoted.get(1..len.saturating_sub(1));
            Cow::Borrowed(bare.expect("a string stands between its quotes"))
        };
        self.advance(len);
        Ok(content)
    }

    /// Consumes a number or a literal.
    fn bare(&mut self) -> Result<&'a str, JsonError> {
        let rest = self.rest();
        let len = rest
            .bytes()
            .take_while(|byte| matches!(byte, b'-' | b'+' | b'.' | b'0'..=b'9' | b'a'..=b'z' | b'E'))
            .count();
        let bare = rest.get(..len).expect("a bare token is ASCII");
        match bare {
            "true" | "false" | "null" => {}
            number => {
                serde_json::from_str::<IgnoredAny>(number)
                    .map_err(|_| self.unexpected("a number, `true`, `false` or `null`"))?;
            }
        }
        self.advance(len);
        Ok(bare)
    }

    fn unexpected(&self, expected: &'static str) -> JsonError {
        JsonError::Syntax { at: self.place(self.position), expected: expected.into() }
    }

    fn place(&self, offset: usize) -> Place {
        let before = self.text.get(..offset).unwrap_or(self.text);
        let line_start = before.rfind('\n').map_or(0, |end| end.saturating_add(1));
        Place {
            line: before.matches('\n').count().saturating_add(1),
            column: offset.saturating_sub(line_start).saturating_add(1),
            path: self.path(),
        }
    }

    /// Returns a JSON Pointer to the value or member that began last, for error messages.
    fn path(&self) -> String {
        let mut path = String::new();
        // The current member of an object is its last name. In `names`, it comes right before the names of the next
        // inner object.
        let mut names_end = self.names.len();
        let mut segments = Vec::with_capacity(self.open.len());
        for open in self.open.iter().rev() {
            match *open {
                OpenContainer::Array { elements } => {
                    segments.push(elements.checked_sub(1).map(|index| Cow::Owned(index.to_string())))
                }
                OpenContainer::Object { names_start } => {
                    let names = self.names.get(names_start..names_end).unwrap_or_default();
                    segments.push(names.last().map(|name| Cow::Borrowed(&*name.text)));
                    names_end = names_start;
                }
            }
        }
        for segment in segments.into_iter().rev().flatten() {
            push_segment(&mut path, &segment);
        }
        path
    }
}

fn push_segment(path: &mut String, segment: &str) {
    path.push('/');
    for (count, char) in segment.chars().enumerate() {
        match char {
            _ if count >= PATH_SEGMENT_CHARS => {
                path.push('…');
                break;
            }
            '~' => path.push_str("~0"),
            '/' => path.push_str("~1"),
            char => path.push(char),
        }
    }
}
