//! The forms about a proposal that `aegis ui` signs, since its pages need no script.

use aegis_explain::{ProblemReason, refusal_sentence};
use aegis_language::{Text, t};
use aegis_ledger::acts::{Appeal, DecideAppeal, ReportEffect};
use aegis_ledger::{Act, ProposalNo, Step};
use serde::{Deserialize, Serialize};

use crate::request::BrowserRequest;

const REFUSAL: &str = "refusal";

/// What the reader asks the server to sign. `next` is the page to show afterwards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SignedForm {
    /// The document that the author has checked.
    Proposal(String),
    Step {
        proposal: ProposalNo,
        step: Step,
        next: String,
    },
    Act {
        act: Box<Act>,
        next: String,
    },
}

/// The reason why the cluster or the server has refused a form.
#[derive(Debug, Serialize, Deserialize)]
pub struct FormRefusal {
    pub detail: String,
    pub reason: Option<ProblemReason>,
}

impl FormRefusal {
    pub(super) fn sentence(&self) -> Text {
        refusal_sentence(&self.detail, self.reason.as_ref())
    }
}

impl SignedForm {
    /// Reads a form that was sent to a path. Returns `None` if there is nothing to sign.
    pub fn parse(path: &str, form: &str) -> Option<Self> {
        if path == "/propose" {
            return field(form, "document").map(Self::Proposal);
        }
        if path.starts_with("/meetings") || (path.ends_with("/cancel") && field(form, "signs").is_some()) {
            return meeting_form(form);
        }
        let (id, page) = path.strip_prefix('/')?.split_once('/')?;
        let proposal: ProposalNo = id.parse().ok()?;
        let next = match field(form, "copy") {
            Some(_) => format!("/propose?copy={proposal}"),
            None if page == "execute" => format!("/{proposal}/report"),
            None => format!("/{proposal}"),
        };
        let step = match page {
            "cancel" => Step::Cancel,
            "open" => Step::Open,
            "execute" => Step::Execute,
            "report" => {
                let act = Box::new(report_act(proposal, form)?);
                return Some(Self::Act { act, next });
            }
            "appeal" => {
                let act = Box::new(appeal_act(proposal, form)?);
                return Some(Self::Act { act, next });
            }
            _ => return None,
        };
        Some(Self::Step { proposal, step, next })
    }

    /// Adds the reason why a form was refused. Its page then shows the reason, and all that was typed.
    pub fn with_refusal(form: &str, why: &FormRefusal) -> String {
        let why = serde_json::to_string(why).expect("a refusal has only texts");
        let mut refusal = form_urlencoded::Serializer::new(String::new());
        format!("{form}&{}", refusal.append_pair(REFUSAL, &why).finish())
    }
}

fn appeal_act(proposal: ProposalNo, form: &str) -> Option<Act> {
    if let Some(grounds) = text_field(form, "grounds") {
        return Some(Appeal { proposal, grounds }.into());
    }
    let decision =
        DecideAppeal { proposal, revote: field(form, "revote")?.parse().ok()?, reason: text_field(form, "reason")? };
    Some(decision.into())
}

fn report_act(proposal: ProposalNo, form: &str) -> Option<Act> {
    let report = ReportEffect {
        proposal,
        effective: field(form, "effective")?.parse().ok()?,
        report: text_field(form, "report")?,
    };
    Some(report.into())
}

fn text_field(form: &str, name: &str) -> Option<String> {
    let texts = fields(form, name);
    (!texts.is_empty()).then(|| texts.join("\n").replace("\r\n", "\n").trim().to_owned())
}

pub(super) fn fields(form: &str, name: &str) -> Vec<String> {
    let all = form_urlencoded::parse(form.as_bytes());
    all.filter(|(found, _)| found == name).map(|(_, value)| value.into_owned()).collect()
}

/// The value of a field in a URL-encoded form.
pub(super) fn field(form: &str, name: &str) -> Option<String> {
    fields(form, name).into_iter().next()
}

/// Says why the form of a request was refused, if this server has tried to sign it.
pub(super) fn refusal(request: &BrowserRequest<'_>) -> Option<Text> {
    let why = field(request.form.filter(|_| request.signs)?, REFUSAL)?;
    let why: FormRefusal = serde_json::from_str(&why).ok()?;
    Some(Text::paragraph([t!("signing-not-accepted"), why.sentence()]))
}

/// Reads a form of `meetings/form.rs`. Returns `None` if it only searches for a member.
fn meeting_form(form: &str) -> Option<SignedForm> {
    if let Some(document) = field(form, "document") {
        return Some(SignedForm::Proposal(document));
    }
    let signs = field(form, "signs").filter(|_| field(form, "search-in").is_none())?;
    let mut document: serde_json::Value = serde_json::from_str(&signs).ok()?;
    for (name, value) in document.as_object_mut()?.values_mut().next()?.as_object_mut()? {
        if value.is_null() {
            *value = text_field(form, name).filter(|text| !text.is_empty()).into();
        } else if *value == "" {
            *value = text_field(form, name).filter(|text| !text.is_empty())?.into();
        } else if value.as_array().is_some_and(Vec::is_empty) {
            *value = fields(form, name).into();
        }
    }
    let next = field(form, "next").filter(|next| next.starts_with("/meetings/"));
    Some(SignedForm::Act {
        act: serde_json::from_value(document).ok()?,
        next: next.unwrap_or_else(|| "/meetings".to_owned()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_button_that_signs_sends_a_proposal() {
        assert_eq!(SignedForm::parse("/propose", "title=Tea&change=yes"), None);
        let signed = SignedForm::parse("/propose", "title=Tea&document=%7B%7D");
        assert_eq!(signed, Some(SignedForm::Proposal("{}".to_owned())));
    }

    #[test]
    fn a_report_must_say_whether_the_decision_worked() {
        assert_eq!(SignedForm::parse("/prop_7/report", "report=Dry"), None);
        let report = ReportEffect { proposal: ProposalNo(7), effective: false, report: "Wet".to_owned() };
        let expected = SignedForm::Act { act: Box::new(report.into()), next: "/prop_7".to_owned() };
        let signed = SignedForm::parse("/prop_7/report", "report=Wet&effective=false");
        assert_eq!(signed, Some(expected));
    }

    #[test]
    fn a_reviewer_must_choose_a_decision() {
        assert_eq!(SignedForm::parse("/prop_7/appeal", "reason=Late"), None);
        let decision = DecideAppeal { proposal: ProposalNo(7), revote: true, reason: "Late".to_owned() };
        let expected = SignedForm::Act { act: Box::new(decision.into()), next: "/prop_7".to_owned() };
        let signed = SignedForm::parse("/prop_7/appeal", "reason=Late&revote=true");
        assert_eq!(signed, Some(expected));
    }
    #[test]
    fn fields_fill_in_only_what_the_document_leaves_open() {
        let notice = |proposals, agenda| {
            Act::from(aegis_ledger::acts::GiveNotice { meeting: aegis_crypto::Digest::ZERO, proposals, agenda })
        };
        let (one, other) = (aegis_crypto::Digest::of("one").to_string(), aegis_crypto::Digest::of("other").to_string());
        let signs = notice(Vec::new(), None).document();
        let fields =
            [("signs", &*signs), ("meeting", &other), ("proposals", &one), ("agenda", "A\r\nB "), ("next", "//x")];
        let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        let act = Box::new(notice(vec![aegis_crypto::Digest::of("one")], Some("A\nB".to_owned())));
        assert_eq!(meeting_form(&form), Some(SignedForm::Act { act, next: "/meetings".to_owned() }));
        assert_eq!(meeting_form(&format!("{form}&search-in=holder")), None);
    }
}
