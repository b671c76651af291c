//! The part of Fluent's syntax that catalogues use: words, arguments, and a choice by an argument.

use std::collections::{BTreeMap, BTreeSet};

use fluent_syntax::ast::{self, Expression, InlineExpression, PatternElement, VariantKey};
use serde::Serialize;

/// A message. `scripts/messages.js` reads its JSON.
#[derive(Debug, Serialize)]
pub(crate) struct Pattern<'s>(pub(crate) Vec<Part<'s>>);

#[derive(Debug, Serialize)]
#[serde(untagged)]
pub(crate) enum Part<'s> {
    Words(String),
    Argument([&'s str; 1]),
    /// An argument, the variants by its value, and the key of the default one.
    Choice(&'s str, BTreeMap<&'s str, Pattern<'s>>, &'s str),
}

impl<'s> Pattern<'s> {
    /// Returns `None` if the message uses terms, functions or other messages. `words` can change its words.
    pub(crate) fn of(pattern: &ast::Pattern<&'s str>, words: &dyn Fn(&str) -> String) -> Option<Self> {
        let part = |element: &PatternElement<&'s str>| match element {
            PatternElement::TextElement { value } => Some(Part::Words(words(value))),
            PatternElement::Placeable { expression } => Part::of(expression, words),
        };
        pattern.elements.iter().map(part).collect::<Option<_>>().map(Self)
    }

    /// Calls a function for each part, also for those within variants.
    pub(crate) fn visit(&self, visitor: &mut dyn FnMut(&Part<'s>)) {
        for part in &self.0 {
            visitor(part);
            if let Part::Choice(_, variants, _) = part {
                variants.values().for_each(|variant| variant.visit(visitor));
            }
        }
    }
}

impl<'s> Part<'s> {
    fn of(expression: &Expression<&'s str>, words: &dyn Fn(&str) -> String) -> Option<Self> {
        let key = |variant: &ast::Variant<&'s str>| match variant.key {
            VariantKey::Identifier { name } => name,
            VariantKey::NumberLiteral { value } => value,
        };
        match expression {
            Expression::Inline(InlineExpression::VariableReference { id }) => Some(Self::Argument([id.name])),
            Expression::Inline(InlineExpression::StringLiteral { value }) => {
                Some(Self::Words(fluent_syntax::unicode::unescape_unicode_to_string(value).into_owned()))
            }
            Expression::Select { selector: InlineExpression::VariableReference { id }, variants } => {
                let default = key(variants.iter().find(|variant| variant.default)?);
                let variants = variants.iter().map(|it| Some((key(it), Pattern::of(&it.value, words)?)));
                Some(Self::Choice(id.name, variants.collect::<Option<_>>()?, default))
            }
            _ => None,
        }
    }
}

/// The arguments and the tags of a message, which a translation must keep.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Signature {
    pub(crate) arguments: BTreeSet<String>,
    pub(crate) tags: BTreeSet<String>,
}

impl Signature {
    /// Returns `None` if the message is no [`Pattern`].
    pub(crate) fn of(pattern: &ast::Pattern<&str>) -> Option<Self> {
        let mut signature = Self::default();
        Pattern::of(pattern, &str::to_owned)?.visit(&mut |part| match part {
            Part::Words(words) => {
                let tags = words.split('<').skip(1).filter_map(|rest| rest.split_once('>'));
                signature.tags.extend(tags.map(|(tag, _)| tag.to_owned()));
            }
            Part::Argument([name]) | Part::Choice(name, ..) => {
                signature.arguments.insert((*name).to_owned());
            }
        });
        Some(signature)
    }
}
