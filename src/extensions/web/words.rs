//! Lets templates write texts in the language of their page.

use aegis_language::Text;

/// Names a message in a template, where a macro could not read the template's fields.
pub(crate) fn t(id: &'static str) -> Text {
    Text::message(id)
}

/// Lets templates write a type that implements `ToText`.
macro_rules! written_as_text {
    ($type:ty) => {
        impl askama::FastWritable for $type {
            fn write_into(&self, page: &mut dyn std::fmt::Write, values: &dyn askama::Values) -> askama::Result<()> {
                self.to_text().write_into(page, values)
            }
        }

        /// Writes English HTML.
        impl std::fmt::Display for $type {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&self.to_text().to_html(aegis_language::Language::ENGLISH))
            }
        }

        impl askama::filters::HtmlSafe for $type {}
    };
}

pub(crate) use written_as_text;
