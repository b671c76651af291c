//! A browser's request for a page.

use aegis_language::Language;

/// A request for a page.
#[derive(Clone, Copy, Debug)]
pub struct BrowserRequest<'r> {
    /// The path without the slash at its beginning.
    pub path: &'r str,
    pub query: &'r str,
    /// The id of the agent that reads, if it is known.
    pub reader: Option<&'r str>,
    /// Whether the server signs for the reader, as `aegis ui` does.
    pub signs: bool,
    /// The form that the reader has sent, URL-encoded. `None` for a GET request.
    pub form: Option<&'r str>,
    pub language: Language,
}

impl BrowserRequest<'_> {
    /// The value of a query parameter.
    pub(crate) fn parameter(&self, name: &str) -> Option<String> {
        let mut parameters = form_urlencoded::parse(self.query.as_bytes());
        parameters.find(|(found, _)| found == name).map(|(_, value)| value.into_owned())
    }
}

/// The address of a page with the parameters that have a value, as a browser sends a form.
pub(crate) fn link(page: &str, parameters: &[(&str, Option<&str>)]) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs(parameters.iter().filter_map(|(name, value)| Some((*name, (*value)?))));
    match query.finish() {
        query if query.is_empty() => page.to_owned(),
        query => format!("{page}?{query}"),
    }
}
