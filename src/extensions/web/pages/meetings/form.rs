//! The forms with which members sign the acts of a meeting, and the proposals that its pages have written.
//!
//! The field `signs` has the act's document. Where that has `null`, an empty list or an empty text, the fields with the same name fill
//! it in. An empty text must not stay. `scripts/meeting.js` does this in the browser, and `signed_form.rs` for `aegis ui`.

use aegis_language::Text;
use aegis_ledger::Act;
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::act_route;
use crate::page::HtmlPage;
use crate::scripts::Script;
use crate::shell::Shell;

/// The beginning of a form that signs something. The template goes on with its fields, and closes it.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<form class="stack close" method="post" data-route="{{ route }}" data-next="{{ next }}"{% if let Some(id) = saves %} id="{{ id }}" data-saves{% endif %}><input type="hidden" name="{{ name }}" value="{{ document }}"><input type="hidden" name="next" value="{{ next }}">"#
)]
pub(super) struct SigningForm {
    name: &'static str,
    route: String,
    document: String,
    /// The page that follows. If it is empty, that is the page of the new meeting or proposal.
    next: String,
    /// The id of a form that replaces or signs what its page shows. It is not sent once that has changed.
    saves: Option<&'static str>,
}

impl SigningForm {
    pub(super) fn of_act(act: impl Into<Act>, next: String) -> Self {
        let act = act.into();
        Self { name: "signs", route: act_route(act.declared().name), document: act.document(), next, saves: None }
    }

    pub(super) const fn of_proposal(document: String, next: String) -> Self {
        Self { name: "document", route: String::new(), document, next, saves: None }
    }

    pub(super) fn saving(self, id: &'static str) -> Self {
        Self { saves: Some(id), ..self }
    }

    /// Makes the reader fill in a member of the act.
    pub(super) fn requiring(self, member: &str) -> Self {
        let mut document: serde_json::Value = serde_json::from_str(&self.document).expect("an act is JSON");
        for members in document.as_object_mut().into_iter().flat_map(|act| act.values_mut()) {
            members[member] = "".into();
        }
        Self { document: document.to_string(), ..self }
    }

    pub(super) fn button(self, label: Text) -> SigningButton {
        SigningButton { form: self, label, is_plain: false }
    }
}

/// A form that has only a button.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"{{ form }}<p><button type="submit"{% if is_plain %} class="plain"{% endif %}>{{ label }}</button></p>{% include "act.html" %}</form>"#
)]
pub(super) struct SigningButton {
    form: SigningForm,
    label: Text,
    is_plain: bool,
}

impl SigningButton {
    pub(super) fn plain(self) -> Self {
        Self { is_plain: true, ..self }
    }
}

impl HtmlSafe for SigningForm {}
impl HtmlSafe for SigningButton {}

pub(super) fn render(page: &impl Template, shell: &Shell) -> HtmlPage {
    HtmlPage::render(shell.language, 200, page, if shell.signs { Script::Picking } else { Script::Meeting }, None)
}
