//! Fills the form with the texts and the settings of a draft.

use aegis_answers::drafts::{self, Draft};

use super::choices::{KINDS, RANKINGS, words};
use super::fields::ProposalFields;
use crate::api::{Api, ApiError, read};
use crate::invisible::cleaned;
use crate::shell::Shell;

/// Reads a draft. The pages of `aegis ui` cannot change it, since their browser has no key for a draft pass.
pub(in crate::pages) async fn read_draft(api: &dyn Api, shell: &Shell, id: &str) -> Result<Draft, ApiError> {
    let mut draft = read(api, drafts::READ.of(id)).await?;
    if shell.signs {
        draft.may = drafts::DraftRights::default();
    }
    Ok(draft)
}

pub(in crate::pages) fn fill(fields: &mut ProposalFields, draft: &Draft) {
    set_texts(fields, draft);
    fields.set("draft-settings", settings_of(draft));
    for name in ["kind", "ranking", "majority", "period"] {
        fields.set(name, "");
    }
    match draft.method.as_deref() {
        None => {}
        Some(method) if words(KINDS, method).is_some() => fields.set("kind", method),
        Some(method) if words(RANKINGS, method).is_some() => {
            fields.set("kind", "ranking");
            fields.set("ranking", method);
        }
        Some(method) => fields.set("majority", method),
    }
    if let Some(period_s) = draft.period_s {
        fields.set("period", period_s);
    }
}

/// The form carries these settings along, so that a later change of them is noticed. `scripts/proposing.js` writes the same.
pub(super) fn settings_of(draft: &Draft) -> String {
    format!("{} {}", draft.method.as_deref().unwrap_or_default(), draft.period_s.unwrap_or(0))
}

/// Replaces the texts that a form has brought, so that the owner checks the draft as it is now.
pub(super) fn set_texts(fields: &mut ProposalFields, draft: &Draft) {
    fields.set("draft", &draft.id);
    fields.set("title", cleaned(&draft.title).replace('\n', " "));
    fields.set("text", cleaned(&draft.text));
    fields.set("options", cleaned(&draft.options));
}

/// The voting method that a draft stores for a kind of answer. It is empty for the usual rule.
pub(in crate::pages) fn method_of(kind: &str) -> &str {
    match kind {
        "sides" => "",
        "ranking" => "ranked_choice",
        method => method,
    }
}
