//! A request for approval, with exactly the action that is to be approved.

use aegis_answers::approvals::{self, ApprovalDetails};
use aegis_answers::bundle;
use aegis_answers::governance;
use aegis_answers::proposals::Proposal;
use aegis_explain::approval::ApprovalEnding;
use aegis_explain::sentence;
use aegis_explain::signing::signer_of;
use aegis_language::{Text, ToText, t};
use aegis_ledger::Principal;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Approval, Lapse};
use askama::Template;
use jiff::Timestamp;

use super::action::ActionView;
use super::advice::AdviceView;
use super::answer::last_vote;
use super::outcome::StateMark;
use super::proof::Proof;
use super::signed::{SignedMembers, SignedTexts, parse};
use crate::api::{Api, ApiError, read, read_if_visible};
use crate::moment::{Moment, time_left};
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "approval.html")]
struct ApprovalPage {
    shell: Shell,
    id: String,
    approval: ApprovalDetails,
    requester: Person,
    /// While an agent's request takes answers: whether the node has that agent's signature.
    is_signed: Option<bool>,
    mark: StateMark,
    /// Says how many have approved, or why the request has ended.
    progress: Text,
    /// The deadline and the time that is left, while approvers can answer.
    until: Option<(Moment, Text)>,
    use_until: Option<Moment>,
    used_at: Option<Moment>,
    /// How the action ended, and who has reported that.
    report: Option<(StateMark, Person, Text)>,
    action: ActionView,
    advice: AdviceView,
    people: Vec<ApproverRow>,
    /// The reader's own answer, or why the reader is not asked.
    own_answer: Option<OwnAnswer>,
    /// The id of the reader's last vote. Empty if there is none.
    own_vote: String,
    can_approve: bool,
    can_refuse: bool,
    /// The members of the document that approvers sign.
    signed: SignedMembers,
    /// The voting digest, which identifies the document and the terms.
    digest: String,
    proof: Option<Proof>,
}

struct OwnAnswer {
    heading: Text,
    detail: Text,
}

struct ApproverRow {
    person: Person,
    mark: &'static str,
    answer: Text,
    reason: Option<String>,
}

pub(super) async fn page(api: &dyn Api, shell: Shell, proposal: Proposal) -> Result<HtmlPage, ApiError> {
    let id = *proposal.proposal_id;
    // The page takes these texts from the proposal, since that is compared with the signed document.
    let request: Approval = parse(proposal.content.get())?;
    let approval = ApprovalDetails {
        title: proposal.title.clone(),
        description: proposal.description.clone(),
        requester: request.requester,
        action: request.action,
        signer: signer_of(&proposal),
        ..read(api, approvals::READ.of(id)).await?
    };
    let takes_answers = proposal.takes_ballots() && approval.status == ApprovalStatus::Pending;
    let reader = shell.reader.as_deref();
    let is_among = |ids: &[AgentId]| ids.iter().any(|id| Some(id.as_str()) == reader);
    let may_answer = takes_answers && !shell.only_reads();
    let can_approve = may_answer && is_among(&approval.awaits);
    let can_refuse = can_approve || (may_answer && is_among(&approval.approved_by));
    let (signed, digest) = if can_refuse {
        let voting = SignedTexts::read(api, &proposal).await?;
        (voting.members(&["title"])?, voting.digest())
    } else {
        Default::default()
    };
    let vote = last_vote(api, reader, &proposal).await?;
    let proof = match proposal.state.outcome {
        Some(_) => Some(Proof::read(api, &shell, &proposal, None, vote.as_ref()).await?),
        None => None,
    };
    let script = match &proof {
        Some(proof) => proof.script(),
        None if can_refuse && !shell.signs => Script::Voting,
        None => Script::Reading,
    };
    let approvers = [&approval.approved_by, &approval.refused_by, &approval.awaits];
    let ids = approvers.into_iter().flatten().map(AgentId::as_str);
    let report = if approval.status == ApprovalStatus::Used {
        read_if_visible(api, governance::EFFECTIVENESS.of(id).stale()).await?
    } else {
        None
    };
    let reporter = report.as_ref().map(|report| report.by.to_string());
    let ids = ids.chain(reporter.as_deref()).chain([approval.requester.as_str()]);
    let names = Names::read(api, ids).await?;
    let action = ActionView::read(api, &approval, &proposal).await?;
    let is_usable = matches!(approval.status.known(), Some(ApprovalStatus::Pending | ApprovalStatus::Approved));
    let is_signed = match Principal::named(&approval.requester) {
        Ok(Principal::Agent(_)) if takes_answers => {
            let signature = read_if_visible(api, bundle::AUTHOR_SIGNATURE.of(id)).await?;
            Some(signature.is_some_and(|it| it.author.is_some()))
        }
        _ => None,
    };
    let until = approval.until.timestamp();
    let (mark, progress) = state(&approval, &proposal);
    let advice = if takes_answers { AdviceView::read(api, &shell, id).await } else { AdviceView::default() };
    let page = ApprovalPage {
        id: id.to_string(),
        requester: names.of(&approval.requester),
        is_signed,
        mark,
        progress,
        until: takes_answers.then(|| (Moment(until), time_left(until, Timestamp::now()))),
        use_until: approval.use_until.filter(|_| is_usable).map(Moment::from),
        used_at: proposal.state.executed_at.map(Moment::from),
        report: report.map(|report| {
            let mark = if report.effective {
                StateMark::good(t!("approval-succeeded"))
            } else {
                StateMark::bad(t!("approval-failed"))
            };
            (mark, names.of(&report.by), sentence(&report.report).to_text())
        }),
        action,
        advice,
        people: people(&approval, &names, takes_answers),
        own_answer: reader.and_then(|reader| own_answer(&approval, reader, takes_answers)),
        own_vote: vote.map_or_else(String::new, |vote| vote.vote_id.to_string()),
        can_approve,
        can_refuse,
        signed,
        digest,
        proof,
        approval,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, script, None))
}

/// Says where the request stands, in a few words and in a sentence.
fn state(approval: &ApprovalDetails, proposal: &Proposal) -> (StateMark, Text) {
    let (approved, need) = (approval.valid_approvals(), approval.need);
    let mark = match approval.status.known() {
        Some(ApprovalStatus::Pending) if proposal.takes_ballots() => {
            let progress = t!("approval-approvals-far", approved, need);
            return (StateMark::waiting(t!("approval-waits-answers")), progress);
        }
        Some(ApprovalStatus::Pending) => StateMark::waiting(t!("approval-approved-being-checked")),
        Some(ApprovalStatus::Approved) => StateMark::good(t!("approval-approved-not-used-yet")),
        Some(ApprovalStatus::Used) => StateMark::good(t!("approval-approved-used")),
        Some(ApprovalStatus::Refused) | None => {
            let (words, why) = match approval.why_not_given() {
                ApprovalEnding::Refused => (t!("approval-refused"), t!("approval-cannot-approved-any-more")),
                ApprovalEnding::TooLate => (t!("approval-not-approved"), t!("approval-too-few-answered-time")),
                ApprovalEnding::Withdrawn => (t!("approval-withdrawn"), t!("approval-not-used")),
                ApprovalEnding::Void => (t!("approval-not-valid"), t!("approval-enough-had-approved")),
            };
            return (StateMark::bad(words), why);
        }
    };
    (mark, t!("approval-approved-needed", approved, need))
}

/// Says what the reader has answered, and what that means.
fn own_answer(approval: &ApprovalDetails, reader: &str, takes_answers: bool) -> Option<OwnAnswer> {
    let is_among = |ids: &[AgentId]| ids.iter().any(|id| id.as_str() == reader);
    let (heading, detail) = if is_among(&approval.refused_by) {
        (t!("approval-you-refused"), t!("approval-final"))
    } else if is_among(&approval.approved_by) {
        let changeable = t!("approval-until-enough-others");
        (t!("approval-you-approved"), if takes_answers { changeable } else { Text::default() })
    } else if approval.requester == reader && takes_answers {
        (t!("approval-you-asked"), t!("approval-others-decide"))
    } else {
        return None;
    };
    Some(OwnAnswer { heading, detail })
}

fn people(approval: &ApprovalDetails, names: &Names, takes_answers: bool) -> Vec<ApproverRow> {
    let silent = if takes_answers { t!("approval-not-answered") } else { t!("approval-did-not-answer") };
    let answers = [
        (&approval.approved_by, "is", t!("approval-approved")),
        (&approval.refused_by, "is no", t!("approval-has-refused")),
        (&approval.awaits, "is off", silent),
    ];
    let people = answers.into_iter().flat_map(|(ids, mark, answer)| {
        ids.iter().map(move |id| ApproverRow {
            person: names.of(id),
            mark,
            answer: match approval.lapsed.get(id) {
                None => answer.clone(),
                Some(lapse) => t!("approval-which-does-not-count", reason = why_lapsed(lapse.known()), answer),
            },
            reason: approval.reasons.get(id).cloned(),
        })
    });
    people.collect()
}

/// Explains why an approval no longer counts.
fn why_lapsed(lapse: Option<Lapse>) -> Text {
    match lapse {
        Some(Lapse::Removed) => t!("approval-member-removed"),
        Some(Lapse::Suspended) => t!("approval-member-suspended"),
        Some(Lapse::Reader) => t!("approval-member-only-reader-now"),
        Some(Lapse::LeftGroup) => t!("approval-member-left-groups-rule"),
        Some(Lapse::KeyEnded) => t!("approval-key-signed-ended"),
        None => t!("approval-reason-newer-version"),
    }
}
