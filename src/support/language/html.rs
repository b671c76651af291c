//! Texts in pages. All markup comes from the code: a catalogue only says where a link or a bold part begins and ends.

use std::any::Any;
use std::fmt;

use askama::filters::HtmlSafe;
use askama::{FastWritable, Values};

use crate::catalogue::Language;
use crate::text::{Element, Node, Style, Text, ToText};
use crate::writer::Writer;

const VALUE: &str = "language";
const NOT_TRANSLATED: (&str, &str) = ("translate", "no");

impl Element {
    fn new(name: &'static str, attributes: &[(&'static str, &str)]) -> Self {
        let attributes = attributes.iter().map(|(name, value)| (*name, (*value).to_owned()));
        Self { name, attributes: attributes.collect() }
    }
}

impl Text {
    /// Puts the text into an element.
    #[must_use]
    pub fn within(self, name: &'static str, attributes: &[(&'static str, &str)]) -> Self {
        Self(Node::Element(Element::new(name, attributes), Box::new(self)))
    }

    /// Turns the tags with this name in a message into an element.
    #[must_use]
    pub fn element(mut self, name: &'static str, attributes: &[(&'static str, &str)]) -> Self {
        if let Node::Message(message) = &mut self.0 {
            message.elements.push(Element::new(name, attributes));
        }
        self
    }

    /// Turns `<a>` in a message into a link.
    #[must_use]
    pub fn link(self, address: impl fmt::Display) -> Self {
        self.element("a", &[("href", &address.to_string())])
    }

    /// Turns `<a>` in a message into a link that saves a file.
    #[must_use]
    pub fn download(self, address: impl fmt::Display, file: &str) -> Self {
        self.element("a", &[("href", &address.to_string()), ("download", file)])
    }

    /// Allows `<b>` in a message.
    #[must_use]
    pub fn bold(self) -> Self {
        self.element("b", &[])
    }

    /// Adds an argument that is a name or a title, which browsers must not translate.
    #[must_use]
    pub fn name(self, argument: &'static str, name: impl fmt::Display) -> Self {
        self.with(argument, Self::verbatim(name).within("bdi", &[NOT_TRANSLATED]))
    }

    /// Adds an argument that is a command, a file or a digest.
    #[must_use]
    pub fn code(self, argument: &'static str, code: impl fmt::Display) -> Self {
        self.with(argument, Self::verbatim(code).within("code", &[("class", "words"), NOT_TRANSLATED]))
    }

    /// Adds an argument whose value a script fills in.
    #[must_use]
    pub fn fill(self, argument: &'static str) -> Self {
        self.with(argument, Self::default().within("bdi", &[("data-fill", argument), NOT_TRANSLATED]))
    }

    /// Adds an argument that a script keeps up to date, and that screen readers announce.
    #[must_use]
    pub fn output(self, argument: &'static str, first: impl ToText) -> Self {
        self.with(argument, first.to_text().within("output", &[("data-fill", argument)]))
    }

    /// Leaves out all elements, as an attribute, a title or an option needs it.
    pub fn plain(&self) -> Self {
        self.clone().styled(Style::WithoutElements)
    }

    /// Groups the digits of large numbers. A script writes these and decimals as the reader's region does.
    #[must_use]
    pub fn figures(self) -> Self {
        self.styled(Style::GroupedNumbers)
    }

    pub fn to_html(&self, language: Language) -> String {
        Writer::html(language).finish(self)
    }
}

impl Language {
    /// Returns the language in which a template is rendered.
    pub fn of_template(values: &dyn Values) -> Self {
        askama::get_value(values, VALUE).copied().unwrap_or_default()
    }
}

impl Values for Language {
    fn get_value<'a>(&'a self, key: &str) -> Option<&'a dyn Any> {
        (key == VALUE).then_some(self)
    }
}

impl FastWritable for Text {
    fn write_into(&self, page: &mut dyn fmt::Write, values: &dyn Values) -> askama::Result<()> {
        Ok(page.write_str(&self.to_html(Language::of_template(values)))?)
    }
}

/// Templates write a text through `FastWritable`, which escapes it.
impl HtmlSafe for Text {}
