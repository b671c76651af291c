//! Writes a text in a language, as HTML or without markup.
//!
//! Fluent gets a mark in the place of each argument, and the writer replaces the marks. So the words of a catalogue are
//! escaped, the elements of the code are not, and nothing that people have written is ever parsed.

use askama::filters::{Escaper as _, Html};
use fluent_bundle::FluentArgs;

use crate::catalogue::{Language, NUMBER_START, VALUE_END};
use crate::text::{Element, Message, Node, Style, Text};

/// The index of an argument stands between this character for private use and [`VALUE_END`].
const ARGUMENT_START: char = '\u{e000}';
/// Fluent keeps a number as `f64`, and panics if its digits do not fit into `u64`.
const EXACT_DIGITS_MAX: usize = 15;
const SENTENCE_ENDS: [char; 5] = ['.', '!', '?', '؟', '。'];

impl Text {
    /// Writes the text without markup, as for a mail.
    pub fn in_language(&self, language: Language) -> String {
        Writer::plain(language).finish(self)
    }
}

pub(crate) struct Writer {
    language: Language,
    written: String,
    escapes: bool,
    has_elements: bool,
    groups_numbers: bool,
    capitalises_next: bool,
    /// Whether arguments need `bdi`. Otherwise a name in another script could change the order of the words around it.
    isolates: bool,
    /// The last character that is not part of a tag.
    last: Option<char>,
}

impl Writer {
    const fn plain(language: Language) -> Self {
        Self {
            language,
            written: String::new(),
            escapes: false,
            has_elements: false,
            groups_numbers: false,
            capitalises_next: false,
            isolates: false,
            last: None,
        }
    }

    pub(crate) fn html(language: Language) -> Self {
        Self { escapes: true, has_elements: true, isolates: language != Language::ENGLISH, ..Self::plain(language) }
    }

    pub(crate) fn finish(mut self, text: &Text) -> String {
        self.text(text);
        self.written
    }

    fn text(&mut self, Text(node): &Text) {
        let is_english = self.language == Language::ENGLISH;
        match node {
            Node::Empty => {}
            Node::Message(message) => self.message(message),
            Node::Verbatim(words) if self.isolates => self.element("bdi", &[], |it| it.words(words)),
            Node::Verbatim(words) => self.words(words),
            Node::Punctuation(sign) => self.words(sign),
            Node::Number(digits) => self.number(digits),
            Node::Untranslated(english) | Node::EnglishOr(english, _) if is_english => self.words(english),
            Node::Untranslated(english) => self.element("bdi", &[("lang", "en".to_owned())], |it| it.words(english)),
            Node::EnglishOr(_, others) => self.text(others),
            Node::Sequence(parts) => parts.iter().for_each(|part| self.text(part)),
            Node::Element(Element { name, attributes }, content) => {
                self.element(name, attributes, |it| match &content.0 {
                    Node::Verbatim(words) if matches!(*name, "bdi" | "code") => it.words(words),
                    _ => it.text(content),
                })
            }
            Node::Styled(style, content) => self.styled(*style, content),
        }
    }

    fn styled(&mut self, style: Style, content: &Text) {
        let before = (self.has_elements, self.groups_numbers);
        match style {
            Style::Capitalised | Style::Sentence => self.capitalises_next = true,
            Style::WithoutElements => self.has_elements = false,
            Style::GroupedNumbers => self.groups_numbers = true,
        }
        self.text(content);
        (self.has_elements, self.groups_numbers) = before;
        if style == Style::Sentence && !self.last.is_some_and(|last| SENTENCE_ENDS.contains(&last)) {
            self.words(&self.language.setting("language-full-stop"));
        }
    }

    fn message(&mut self, message: &Message) {
        let arguments = message.arguments.iter().enumerate().map(|(index, (name, value))| {
            let mark = || format!("{ARGUMENT_START}{index}{VALUE_END}").into();
            (*name, exact_number(value).map_or_else(mark, |number| self.language.number(number)))
        });
        let formatted = self.language.format(message.id, Some(&FluentArgs::from_iter(arguments)));
        self.tagged(&formatted, message);
    }

    /// Writes a formatted message, with an element for each pair of tags that the code has allowed.
    fn tagged(&mut self, mut rest: &str, message: &Message) {
        loop {
            let pairs = message.elements.iter().filter_map(|element| {
                let (before, inside) = rest.split_once(&format!("<{}>", element.name))?;
                let (inside, after) = inside.split_once(&format!("</{}>", element.name))?;
                Some((before, element, inside, after))
            });
            let Some((before, element, inside, after)) = pairs.min_by_key(|(before, ..)| before.len()) else {
                return self.marked(rest, message);
            };
            self.marked(before, message);
            self.element(element.name, &element.attributes, |it| it.tagged(inside, message));
            rest = after;
        }
    }

    /// Writes a part of a formatted message, with the values in the place of their marks.
    fn marked(&mut self, formatted: &str, message: &Message) {
        for piece in formatted.split(VALUE_END) {
            if let Some((words, digits)) = piece.split_once(NUMBER_START) {
                self.words(words);
                self.number(digits);
            } else if let Some((words, index)) = piece.split_once(ARGUMENT_START) {
                self.words(words);
                let argument = index.parse().ok().and_then(|index: usize| message.arguments.get(index));
                argument.into_iter().for_each(|(_, value)| self.text(value));
            } else {
                self.words(piece);
            }
        }
    }

    fn number(&mut self, digits: &str) {
        let (whole, decimals) = digits.split_once('.').unzip();
        let whole = whole.unwrap_or(digits);
        let is_number = digits.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
        if !is_number || (decimals.is_none() && (!self.groups_numbers || whole.len() <= 3)) {
            return self.words(digits);
        }
        let mut shown = String::new();
        for (place, digit) in whole.chars().enumerate() {
            if self.groups_numbers && place > 0 && (whole.len() - place).is_multiple_of(3) {
                shown.push_str(&self.language.setting("language-thousands-separator"));
            }
            shown.push(digit);
        }
        if let Some(decimals) = decimals {
            shown.extend([&self.language.setting("language-decimal-separator"), decimals]);
        }
        if self.groups_numbers {
            self.element("data", &[("value", digits.to_owned())], |it| it.words(&shown))
        } else {
            self.words(&shown)
        }
    }

    fn element(&mut self, name: &str, attributes: &[(&str, String)], content: impl FnOnce(&mut Self)) {
        if !self.has_elements {
            return content(self);
        }
        self.written.extend(["<", name]);
        for (name, value) in attributes {
            self.written.extend([" ", name, "=\""]);
            self.push(value);
            self.written.push('"');
        }
        self.written.push('>');
        content(self);
        self.written.extend(["</", name, ">"]);
    }

    fn words(&mut self, words: &str) {
        let mut chars = words.chars();
        let Some(first) = chars.next() else { return };
        self.last = words.chars().next_back();
        if std::mem::take(&mut self.capitalises_next) {
            self.push(&first.to_uppercase().to_string());
            return self.push(chars.as_str());
        }
        self.push(words);
    }

    fn push(&mut self, text: &str) {
        if self.escapes {
            Html.write_escaped_str(&mut self.written, text).expect("a string takes any text")
        } else {
            self.written.push_str(text)
        }
    }
}

/// Returns a number that Fluent writes with the same digits. Any other number has the plural form `other`.
fn exact_number(Text(node): &Text) -> Option<f64> {
    let Node::Number(digits) = node else {
        return None;
    };
    let number: f64 = digits.parse().ok()?;
    (digits.len() <= EXACT_DIGITS_MAX && number.is_finite() && number.to_string() == *digits).then_some(number)
}
