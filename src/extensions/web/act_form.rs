//! The forms with which a member signs a command. Their fields are the members of the command's document.

use askama::filters::Safe;

use crate::api::act_route;
use crate::shell::Shell;

impl Shell {
    /// The beginning of a form for a command. Afterwards the page is loaded again.
    pub(crate) fn act_form(&self, name: &'static str) -> Safe<String> {
        self.act_form_then(name, "")
    }

    /// The beginning of a form for a command, after which the browser opens `next`. This is a path without users' texts.
    /// `aegis ui` chooses the next page itself.
    pub(crate) fn act_form_then(&self, name: &'static str, next: &str) -> Safe<String> {
        self.form_with(name, next, "")
    }

    /// Like [`Self::act_form_then`], for a command that replaces what its fields show. It is not sent once that has changed.
    pub(crate) fn saving_form(&self, name: &'static str, next: &str) -> Safe<String> {
        self.form_with(name, next, &format!(r#" id="{name}" data-saves"#))
    }

    fn form_with(&self, name: &'static str, next: &str, attributes: &str) -> Safe<String> {
        let route = act_route(name);
        Safe(if self.signs {
            format!(
                r#"<form class="stack" method="post" action="/act"><input type="hidden" name="act" value="{name}">"#
            )
        } else {
            format!(r#"<form class="stack" data-act="{name}" data-route="{route}" data-next="{next}"{attributes}>"#)
        })
    }
}
