//! Paths of the API, with the types of their answers.

use std::fmt::{self, Display, Write as _};
use std::marker::PhantomData;

/// The beginning of all paths, except those of health checks, metrics and the API document.
pub const BASE: &str = "/api/v1/consensus";

/// The most items in a page of a list.
pub const PAGE_ITEMS_MAX: usize = 1_000;

/// Marks an answer that is not parsed: it is not JSON, its exact bytes matter, or it is read as a stream.
#[derive(Clone, Copy, Debug)]
pub enum Raw {}

/// The path of an operation that answers with an `A`, such as `/proposals/{id}`.
#[derive(Debug)]
pub struct ApiPath<A> {
    template: &'static str,
    answer: PhantomData<fn() -> A>,
}

impl<A> Clone for ApiPath<A> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<A> Copy for ApiPath<A> {}

impl<A> ApiPath<A> {
    pub const fn new(template: &'static str) -> Self {
        Self { template, answer: PhantomData }
    }

    pub const fn template(self) -> &'static str {
        self.template
    }

    /// The target of a path that has no placeholder.
    pub fn target(self) -> Target<A> {
        Target { text: self.template.to_owned(), answer: PhantomData }
    }

    /// Puts `id` in the place of the path's placeholder.
    pub fn of(self, id: impl Display) -> Target<A> {
        let parts = self.template.split_once('{');
        let parts = parts.and_then(|(before, rest)| Some((before, rest.split_once('}')?.1)));
        let (before, after) = parts.expect("an id is given only to a path with a placeholder");
        Target { text: format!("{before}{}{after}", Encoded(&id.to_string())), answer: PhantomData }
    }
}

/// The path and query of a request that is answered with an `A`.
#[derive(Debug)]
pub struct Target<A> {
    text: String,
    answer: PhantomData<fn() -> A>,
}

impl<A> Clone for Target<A> {
    fn clone(&self) -> Self {
        Self { text: self.text.clone(), answer: PhantomData }
    }
}

impl<A> Target<A> {
    /// Adds a query parameter.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Display) -> Self {
        let separator = if self.text.contains('?') { '&' } else { '?' };
        let value = value.to_string();
        self.text += &format!("{separator}{}={}", Encoded(name), Encoded(&value));
        self
    }

    /// Adds a query parameter if there is a value.
    #[must_use]
    pub fn with_some(self, name: &str, value: Option<impl Display>) -> Self {
        match value {
            Some(value) => self.with(name, value),
            None => self,
        }
    }

    /// The same request, for a reader that only passes the answer's bytes on.
    pub fn unparsed(self) -> Target<Raw> {
        Target { text: self.text, answer: PhantomData }
    }

    /// Lets the node answer from its own data, without asking the leader.
    #[must_use]
    pub fn stale(self) -> Self {
        self.with("consistency", "stale")
    }

    pub fn is_stale(&self) -> bool {
        self.text.split(['?', '&']).any(|parameter| parameter == "consistency=stale")
    }

    pub fn as_str(&self) -> &str {
        &self.text
    }
}

impl Target<Raw> {
    /// A path and query below [`BASE`] that are only known at run time, for example from the OpenAPI document. They
    /// must be percent-encoded already.
    pub const fn raw(text: String) -> Self {
        Self { text, answer: PhantomData }
    }
}

impl<P: Page> Target<P> {
    /// Asks for as many items in a page as nodes allow.
    #[must_use]
    pub fn largest_pages(self) -> Self {
        self.with("limit", PAGE_ITEMS_MAX)
    }
}

/// One page of a list.
pub trait Page {
    type Item;

    /// The name of the field that has the items.
    const ITEMS: &'static str;

    /// Returns the items, and the `cursor` of the next page if there is one.
    fn into_parts(self) -> (Vec<Self::Item>, Option<String>);
}

/// Implements [`Page`] for a struct that has the fields `$items` and `next_cursor`.
#[macro_export]
macro_rules! page {
    ($page:ty, $items:ident: $item:ty) => {
        impl $crate::Page for $page {
            type Item = $item;

            const ITEMS: &'static str = stringify!($items);

            fn into_parts(self) -> (Vec<$item>, Option<String>) {
                (self.$items, self.next_cursor)
            }
        }
    };
}

/// Percent-encodes a segment of a path, or a part of a query.
struct Encoded<'a>(&'a str);

impl Display for Encoded<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.bytes().try_for_each(|byte| {
            if byte.is_ascii_alphanumeric() || b"-._~:".contains(&byte) {
                f.write_char(char::from(byte))
            } else {
                write!(f, "%{byte:02X}")
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_characters_of_ids_are_not_encoded() {
        assert_eq!(Encoded("agent-1.a:b_c~").to_string(), "agent-1.a:b_c~");
    }

    #[test]
    fn texts_cannot_add_segments_or_parameters() {
        let target = ApiPath::<Raw>::new("/agents/{id}/votes").of("a/b c?é");
        let target = target.with("limit", 1).with_some("cursor", Some("a&b=c+"));
        assert_eq!(
            target.with_some("space", None::<&str>).as_str(),
            "/agents/a%2Fb%20c%3F%C3%A9/votes?limit=1&cursor=a%26b%3Dc%2B"
        );
    }
}
