//! Finds a fault of a document in the text that its author has written.

use aegis_crypto::JsonError;
use aegis_crypto::json::Place;
use aegis_ledger::{Document, Level, ProposalSettings, Reason, Refusal};

use crate::terminal::failure::Failure;

/// Checks a complete document as far as that is possible without a cluster.
pub(super) fn check(text: &str, document: &str) -> Result<(), Failure> {
    let settings =
        Document::read(document).and_then(|it| ProposalSettings::read(it.settings.as_deref(), Level::LATEST));
    settings.map(drop).map_err(|refusal| Failure::failed(in_text(text, &refusal).unwrap_or(refusal)))
}

/// A node names the position in the canonical document. This replaces it by the position in `text`.
pub(super) fn located(failure: Failure, text: &str, document: &str) -> Failure {
    let refusal = Document::read(document).err().filter(|_| failure.refusal() == Some("invalid_json"));
    match refusal.and_then(|refusal| in_text(text, &refusal)) {
        Some(refusal) => Failure::new(failure.exit(), refusal).with_problem(failure.problem().cloned()),
        None => failure,
    }
}

/// Returns the same refusal for the author's text, if that has no earlier fault, such as a field that it may leave out.
fn in_text(text: &str, refusal: &Refusal) -> Option<Refusal> {
    let fault = json_fault(refusal)?;
    Document::read(text).err().filter(|found| json_fault(found) == Some(fault))
}

/// The path of the value, and what is wrong with it.
fn json_fault(refusal: &Refusal) -> Option<(&str, &str)> {
    let Refusal::InvalidField { reason: Reason::Json(error), .. } = refusal else {
        return None;
    };
    match &**error {
        JsonError::Mismatch { at: Place { path, .. }, reason }
        | JsonError::Refused { at: Place { path, .. }, reason } => Some((path, reason)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use aegis_client::proposing::with_defaults;

    use super::*;

    fn checked(text: &str) -> Result<(), String> {
        check(text, &with_defaults(text).unwrap()).map_err(|failure| failure.to_string())
    }

    #[test]
    fn the_fault_of_a_short_document_is_named() {
        checked(r#"{"title": "Lunch"}"#).unwrap();
        for (text, cause) in [
            ("{\"title\": \"Lunch\",\n\n\"qorum\": 1}", "line 3 column"),
            (r#"{"title": "Lunch", "metadata": {"aegis": {"treshold": 0.9}}}"#, "treshold"),
            (r#"{"secret": true, "title": "Lunch", "open": "yes"}"#, "(/open)"),
            (r#"{"open": true}"#, "missing field `title`"),
        ] {
            let refusal = checked(text).unwrap_err();
            assert!(refusal.contains(cause) && !refusal.contains("missing field `description`"), "{refusal}");
        }
    }
}
