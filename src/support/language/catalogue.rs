//! The languages, and the catalogue of each.

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::types::FluentNumber;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};

use crate::pattern::{Pattern, Signature};
use crate::pseudo;

/// The tag and the text of each catalogue. English is the first.
pub(crate) const SOURCES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/catalogues.rs"));
/// The beginning of a catalogue that no speaker has reviewed.
pub(crate) const MODEL_MARK: &str = "### Translated by a language model.";
/// In a formatted message, the digits of a number stand between these characters for private use.
pub(crate) const NUMBER_START: char = '\u{e001}';
pub(crate) const VALUE_END: char = '\u{e002}';

pub(crate) type Bundle = FluentBundle<FluentResource>;

/// A language that has a catalogue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Language(usize);

impl Language {
    pub const ENGLISH: Self = Self(0);
    /// English with accents and longer words. It shows texts that no catalogue has, and layouts that are too narrow.
    pub const PSEUDO: Self = Self(SOURCES.len());

    /// Returns the languages that people can choose.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..SOURCES.len()).map(Self)
    }

    /// Returns the tag of BCP 47, like `de`.
    pub fn tag(self) -> &'static str {
        SOURCES.get(self.0).map_or(pseudo::TAG, |(tag, _)| tag)
    }

    /// Returns the name of the language in its own words.
    pub fn name(self) -> String {
        self.setting("language-name")
    }

    /// Returns `ltr` or `rtl`.
    pub fn direction(self) -> String {
        self.setting("language-direction")
    }

    pub fn is_model_translated(self) -> bool {
        self.source().trim_start_matches('\u{feff}').starts_with(MODEL_MARK)
    }

    /// Returns the messages with these ids as a JSON object, for `scripts/messages.js`. Other ids are left out.
    pub fn script_messages<'i>(self, ids: impl IntoIterator<Item = &'i str>) -> String {
        let pattern = |id| {
            let words = |words: &str| match self {
                Self::PSEUDO => pseudo::accented(words),
                _ => words.to_owned(),
            };
            Some((id, Pattern::of(self.find(id)?.1, &words)?))
        };
        let messages: BTreeMap<_, _> = ids.into_iter().filter_map(pattern).collect();
        let json = serde_json::to_string(&messages).expect("patterns have only text keys");
        // The object is part of a `script` element.
        json.replace('<', "\\u003c")
    }

    /// In Arabic, the last two digits choose the plural form, but intl_pluralrules 7.0.2 omits the modulo. So Fluent gets
    /// these digits, and the only option that holds a text carries the whole number to the formatter.
    pub(crate) fn number(self, number: f64) -> FluentValue<'static> {
        let mut value = FluentNumber::from(number);
        if self.tag() == "ar" && number.fract() == 0.0 && number % 100.0 >= 3.0 {
            value.value %= 100.0;
            value.options.currency = Some(number.to_string());
        }
        value.into()
    }

    /// Returns a message that is data for the program, which the pseudo-locale must not change.
    pub(crate) fn setting(self, id: &str) -> String {
        let language = if self == Self::PSEUDO { Self::ENGLISH } else { self };
        language.format(id, None)
    }

    /// Formats a message. If even English lacks it, its id takes its place; a test makes sure that this never happens.
    pub(crate) fn format(self, id: &str, arguments: Option<&FluentArgs<'_>>) -> String {
        let Some((bundle, pattern)) = self.find(id) else {
            return id.to_owned();
        };
        // Fluent writes the name of a missing argument in its place.
        bundle.format_pattern(pattern, arguments, &mut Vec::new()).into_owned()
    }

    fn find(self, id: &str) -> Option<(&'static Bundle, &'static fluent_syntax::ast::Pattern<&'static str>)> {
        find_in(self.bundle(), Self::ENGLISH.bundle(), id)
    }

    fn source(self) -> &'static str {
        SOURCES.get(self.0).unwrap_or(&SOURCES[0]).1
    }

    fn bundle(self) -> &'static Bundle {
        static BUNDLES: LazyLock<Vec<OnceLock<Bundle>>> =
            LazyLock::new(|| (0..=SOURCES.len()).map(|_| OnceLock::new()).collect());
        BUNDLES[self.0].get_or_init(|| {
            let mut bundle = parse(self.tag(), self.source());
            if self == Self::PSEUDO {
                bundle.set_transform(Some(|words| pseudo::accented(words).into()));
            }
            bundle
        })
    }
}

/// Returns the translation of a message, or the English one if the translation is missing or has other arguments or tags.
pub(crate) fn find_in<'b>(
    translated: &'b Bundle,
    english: &'b Bundle,
    id: &str,
) -> Option<(&'b Bundle, &'b fluent_syntax::ast::Pattern<&'b str>)> {
    let original = english.get_message(id)?.value()?;
    let signature = |pattern| (!std::ptr::eq(translated, english)).then(|| Signature::of(pattern));
    let translation =
        translated.get_message(id).and_then(|it| it.value()).filter(|it| signature(it) == signature(original));
    Some(translation.map_or((english, original), |it| (translated, it)))
}

/// Parses a catalogue. A message with a wrong syntax is left out, so English takes its place.
pub(crate) fn parse(tag: &str, source: &str) -> Bundle {
    let source = source.trim_start_matches('\u{feff}').to_owned();
    let resource = FluentResource::try_new(source).unwrap_or_else(|(readable, _)| readable);
    let mut bundle = Bundle::new_concurrent(Vec::from_iter(tag.parse()));
    // Pages would show the marks of isolation as damaged characters. They use `bdi`.
    bundle.set_use_isolating(false);
    bundle.set_formatter(Some(|value, _| match value {
        FluentValue::Number(number) => {
            let digits = number.options.currency.clone().unwrap_or_else(|| number.value.to_string());
            Some(format!("{NUMBER_START}{digits}{VALUE_END}"))
        }
        _ => None,
    }));
    bundle.add_resource_overriding(resource);
    bundle
}
