//! The words that people read on pages and in mails, in each of their languages.
//!
//! Code builds a [`Text`] from the id of a message and its arguments. The text gets its words only when it is written in a
//! [`Language`], from the Fluent catalogues in `catalogues/`. `Display` writes English, as the command line needs it.
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod catalogue;
mod choice;
mod html;
mod pattern;
mod pseudo;
#[cfg(test)]
mod tests;
mod text;
mod writer;

pub use catalogue::Language;
pub use text::{Text, ToText};

/// Builds a [`Text`] from the id of a message and its arguments, like `t!("ballot-credits", credits, left = rest())`.
#[macro_export]
macro_rules! t {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($id:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Text::message($id)$(.with(stringify!($name), &$crate::t!(@value $name $($value)?)))*
    };
}
