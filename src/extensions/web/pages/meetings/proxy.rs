//! The page on which a member gives a proxy for a meeting, or withdraws it.

use aegis_answers::meetings::MeetingAnswer;
use aegis_language::{Text, t};
use aegis_ledger::acts::GiveProxy;
use askama::Template;

use super::form::{SigningForm, render};
use super::{address_of, own_attendance};
use crate::api::{Api, ApiError};
use crate::page::HtmlPage;
use crate::pages::signed_form::refusal;
use crate::people::{Names, Person};
use crate::picker::{Picker, PickerField};
use crate::request::BrowserRequest;
use crate::shell::Shell;

const HOLDER: PickerField = PickerField { name: "holder", legend: || t!("meeting-who-votes-you"), is_multiple: false };

#[derive(Template)]
#[template(path = "meeting-proxy.html")]
struct ProxyPage {
    shell: Shell,
    meeting: MeetingAnswer,
    holder: Option<Person>,
    picker: Picker,
    /// Whether the form was sent with nobody chosen.
    lacks_holder: bool,
    refusal: Option<Text>,
}

impl ProxyPage {
    /// Without a chosen holder, the form withdraws the proxy.
    fn form(&self) -> SigningForm {
        SigningForm::of_act(GiveProxy { meeting: self.meeting.meeting_id, holder: None }, address_of(&self.meeting))
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let reader = shell.reader.clone().ok_or_else(ApiError::hidden)?;
    let holder = own_attendance(api, &shell, &meeting).await?.and_then(|own| own.holder);
    let names = Names::read(api, &holder).await?;
    let page = ProxyPage {
        holder: holder.map(|id| names.of(id)),
        picker: Picker::read(api, &shell, HOLDER, request.form.unwrap_or_default()).await?.without(&reader),
        lacks_holder: request.form.is_some_and(|form| HOLDER.chosen(form).is_empty() && !HOLDER.is_searching(form)),
        refusal: refusal(request),
        meeting,
        shell,
    };
    Ok(render(&page, &page.shell))
}
