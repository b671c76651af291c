//! A text that has no language yet.

use std::fmt;

use aegis_crypto::Digest;
use aegis_ledger::{AgentId, Name, ProposalNo};
use serde::{Serialize, Serializer};

use crate::catalogue::Language;

/// Words for people. A template writes them as HTML in the language of its page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text(pub(crate) Node);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Node {
    #[default]
    Empty,
    Message(Box<Message>),
    /// A name, an id, or something else that is the same in every language.
    Verbatim(String),
    /// A sign between other texts.
    Punctuation(&'static str),
    /// Digits, with a point before the decimals.
    Number(String),
    Untranslated(String),
    /// The English text, and the one for all other languages.
    EnglishOr(String, Box<Text>),
    Sequence(Vec<Text>),
    Element(Element, Box<Text>),
    Styled(Style, Box<Text>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Message {
    pub(crate) id: &'static str,
    pub(crate) arguments: Vec<(&'static str, Text)>,
    /// The elements for the tags in the message. Any other tag is written as text.
    pub(crate) elements: Vec<Element>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Element {
    pub(crate) name: &'static str,
    pub(crate) attributes: Vec<(&'static str, String)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Style {
    Capitalised,
    Sentence,
    WithoutElements,
    GroupedNumbers,
}

/// A value that can be an argument of a message.
pub trait ToText {
    fn to_text(&self) -> Text;
}

impl Text {
    /// Names a message of the catalogues. [`t!`](crate::t) also adds its arguments.
    pub fn message(id: &'static str) -> Self {
        Self(Node::Message(Box::new(Message { id, arguments: Vec::new(), elements: Vec::new() })))
    }

    /// Adds an argument to a message.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl ToText) -> Self {
        if let Node::Message(message) = &mut self.0 {
            message.arguments.push((name, value.to_text()));
        }
        self
    }

    /// A name, an id, or something that people have written.
    pub fn verbatim(text: impl ToString) -> Self {
        Self(Node::Verbatim(text.to_string()))
    }

    /// A number like `1.5`. It chooses the plural form of a message, and gets the decimal sign of the language.
    pub fn number(digits: impl ToString) -> Self {
        Self(Node::Number(digits.to_string()))
    }

    /// English words that no catalogue has, such as an error for operators. Pages mark them as English.
    pub fn untranslated(english: impl ToString) -> Self {
        Self(Node::Untranslated(english.to_string()))
    }

    /// A text that English writes in a form for which other languages have no words, such as the name of a month.
    pub fn english_or(english: impl ToString, others: Self) -> Self {
        Self(Node::EnglishOr(english.to_string(), Box::new(others)))
    }

    /// Joins texts with a sign that is the same in every language.
    pub fn joined(parts: impl IntoIterator<Item: ToText>, sign: &'static str) -> Self {
        Self::separated(parts, &Self(Node::Punctuation(sign)))
    }

    /// Joins sentences.
    pub fn paragraph(sentences: impl IntoIterator<Item: ToText>) -> Self {
        Self::joined(sentences, " ")
    }

    /// Joins texts like `a, b, c`.
    pub fn series(parts: impl IntoIterator<Item: ToText>) -> Self {
        Self::separated(parts, &Self::message("language-comma"))
    }

    /// Joins texts like `a, b and c`.
    pub fn list(parts: impl IntoIterator<Item: ToText>) -> Self {
        let mut parts = Vec::from_iter(parts.into_iter().map(|part| part.to_text()));
        match parts.pop() {
            Some(last) if !parts.is_empty() => {
                crate::t!("language-list", others = Self::series(parts), last)
            }
            only => only.unwrap_or_default(),
        }
    }

    /// Joins texts with a separator. Empty texts are left out.
    pub fn separated(parts: impl IntoIterator<Item: ToText>, separator: &Self) -> Self {
        let parts = parts.into_iter().map(|part| part.to_text()).filter(|part| !part.is_empty());
        let parts = Vec::from_iter(parts.flat_map(|part| [separator.clone(), part]).skip(1));
        Self(if parts.is_empty() { Node::Empty } else { Node::Sequence(parts) })
    }

    /// Begins the text with a capital letter.
    #[must_use]
    pub fn capitalised(self) -> Self {
        self.styled(Style::Capitalised)
    }

    /// Begins the text with a capital letter, and ends it with a full stop.
    #[must_use]
    pub fn sentence(self) -> Self {
        self.styled(Style::Sentence)
    }

    pub(crate) fn styled(self, style: Style) -> Self {
        if self.is_empty() { Self::default() } else { Self(Node::Styled(style, Box::new(self))) }
    }

    pub fn is_empty(&self) -> bool {
        match &self.0 {
            Node::Verbatim(text) | Node::Untranslated(text) => text.is_empty(),
            node => *node == Node::Empty,
        }
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.in_language(Language::ENGLISH))
    }
}

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl PartialEq<&str> for Text {
    fn eq(&self, english: &&str) -> bool {
        self.in_language(Language::ENGLISH) == *english
    }
}

impl ToText for Text {
    fn to_text(&self) -> Text {
        self.clone()
    }
}

impl<T: ToText + ?Sized> ToText for &T {
    fn to_text(&self) -> Text {
        T::to_text(self)
    }
}

impl<T: ToText> ToText for Option<T> {
    fn to_text(&self) -> Text {
        self.as_ref().map(T::to_text).unwrap_or_default()
    }
}

impl<T: ToText> ToText for aegis_answers::Text<T> {
    fn to_text(&self) -> Text {
        self.0.to_text()
    }
}

macro_rules! values {
    ($kind:ident: $($type:ty),+) => {$(
        impl ToText for $type {
            fn to_text(&self) -> Text {
                Text::$kind(self)
            }
        }
    )+};
}

values!(number: u8, u16, u32, u64, u128, usize, i32, i64);
values!(verbatim: str, String, AgentId, Digest, Name, ProposalNo);
