//! The expected effect of a decision, the report on it, and the page on which the author reports.

use aegis_answers::governance::{self, Effectiveness};
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::time::duration;
use aegis_language::Text;
use aegis_ledger::{ProposalNo, Status};
use askama::Template;
use askama::filters::HtmlSafe;

use super::signed_form::{field, refusal};
use crate::api::{Api, ApiError, read, read_if_visible};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

/// The part of a proposal's page about its effect. It is empty without an expectation, a planned report or a report.
#[derive(Template)]
#[template(path = "effect.html")]
pub(super) struct EffectSection {
    id: ProposalNo,
    expected: Option<String>,
    due: Option<ReportDue>,
    report: Option<(Effectiveness, Person)>,
    offers_report: bool,
}

/// A template escapes its own values.
impl HtmlSafe for EffectSection {}

enum ReportDue {
    At(Moment),
    /// The time after the end of voting.
    After(Text),
}

impl EffectSection {
    pub(super) async fn read(api: &dyn Api, shell: &Shell, proposal: &Proposal) -> Result<Self, ApiError> {
        let (id, review) = (*proposal.proposal_id, proposal.review());
        let mut report = None;
        if proposal.status == Status::Closed
            && let Some(found) = read_if_visible(api, governance::EFFECTIVENESS.of(id)).await?
        {
            let by = Names::read(api, [&found.by]).await?.of(&found.by);
            report = Some((found, by));
        }
        let after_s = review.after_s.filter(|_| proposal.plans_report());
        Ok(Self {
            id,
            due: after_s.map(|after_s| match proposal.report_due_at() {
                Some(due_at) => ReportDue::At(due_at.into()),
                None => ReportDue::After(duration(after_s)),
            }),
            offers_report: !review.is_empty() && can_report(shell, proposal),
            expected: review.expect,
            report,
        })
    }
}

/// Whether the reader can report now, or as soon as the decision is carried out.
fn can_report(shell: &Shell, proposal: &Proposal) -> bool {
    let is_final = matches!(proposal.status.known(), Some(Status::Implementation | Status::Monitoring));
    is_final && shell.reader.as_deref() == Some(&proposal.author.to_string())
}

#[derive(Template)]
#[template(path = "report.html")]
struct ReportPage {
    shell: Shell,
    id: ProposalNo,
    title: String,
    expected: Option<String>,
    is_possible: bool,
    is_carried_out: bool,
    /// The form that was refused, if there is one.
    form: String,
    refusal: Option<Text>,
}

impl ReportPage {
    fn typed(&self, name: &str) -> String {
        field(&self.form, name).unwrap_or_default()
    }
}

pub(super) async fn page(
    api: &dyn Api,
    mut shell: Shell,
    id: &str,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    shell.visit(api, proposal.core.space.as_ref()).await?;
    let page = ReportPage {
        id: *proposal.proposal_id,
        expected: proposal.review().expect,
        is_possible: can_report(&shell, &proposal),
        is_carried_out: proposal.status == Status::Monitoring,
        form: request.form.unwrap_or_default().to_owned(),
        refusal: refusal(request),
        title: proposal.core.title,
        shell,
    };
    let script = if page.is_possible && !page.shell.signs { Script::Stepping } else { Script::Reading };
    Ok(HtmlPage::render(page.shell.language, 200, &page, script, None))
}
