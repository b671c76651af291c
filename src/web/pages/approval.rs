//! A request for approval, with exactly the action that is to be approved.

use aegis_answers::approvals::{self, ApprovalDetails};
use aegis_answers::bundle;
use aegis_answers::governance;
use aegis_answers::proposals::Proposal;
use aegis_explain::approval::ApprovalEnding;
use aegis_explain::sentence;
use aegis_explain::signing::signer_of;
use aegis_ledger::Principal;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Approval, Lapse};
use askama::Template;
use jiff::Timestamp;

use super::action::ActionView;
use super::advice::AdviceView;
use super::answer::last_vote;
use super::live::{Live, OFTEN, PageStage};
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
    progress: String,
    /// The deadline and the time that is left, while approvers can answer.
    until: Option<(Moment, String)>,
    use_until: Option<Moment>,
    used_at: Option<Moment>,
    /// How the action ended, and who has reported that.
    report: Option<(StateMark, Person, String)>,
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
    live: Live,
}

struct OwnAnswer {
    heading: &'static str,
    detail: &'static str,
}

struct ApproverRow {
    person: Person,
    mark: &'static str,
    answer: String,
    reason: Option<String>,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    proposal: Proposal,
) -> Result<HtmlPage, ApiError> {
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
    let (signed, digest) = match can_refuse {
        true => {
            let voting = SignedTexts::read(api, &proposal).await?;
            (voting.members(&["title"])?, voting.digest())
        }
        false => Default::default(),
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
    let approvers = [
        &approval.approved_by,
        &approval.refused_by,
        &approval.awaits,
    ];
    let ids = approvers.into_iter().flatten().map(AgentId::as_str);
    let report = match approval.status == ApprovalStatus::Used {
        true => read_if_visible(api, governance::EFFECTIVENESS.of(id).stale()).await?,
        false => None,
    };
    let reporter = report.as_ref().map(|report| report.by.to_string());
    let ids = ids
        .chain(reporter.as_deref())
        .chain([approval.requester.as_str()]);
    let names = Names::read(api, ids).await?;
    let action = ActionView::read(api, &approval, &proposal).await?;
    let is_running =
        approval.status == ApprovalStatus::Used && action.command.is_some() && report.is_none();
    let is_usable = matches!(
        approval.status.known(),
        Some(ApprovalStatus::Pending | ApprovalStatus::Approved)
    );
    let is_signed = match Principal::named(&approval.requester) {
        Ok(Principal::Agent(_)) if takes_answers => {
            let signature = read_if_visible(api, bundle::AUTHOR_SIGNATURE.of(id)).await?;
            Some(signature.is_some_and(|it| it.author.is_some()))
        }
        _ => None,
    };
    let until = approval.until.timestamp();
    let (mark, progress) = state(&approval, &proposal);
    let advice = match takes_answers {
        true => AdviceView::read(api, &shell, id).await,
        false => AdviceView::default(),
    };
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
            let mark = match report.effective {
                true => StateMark::good("Succeeded"),
                false => StateMark::bad("Failed"),
            };
            (mark, names.of(&report.by), sentence(&report.report))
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
        live: Live {
            pause: (is_usable || is_running || proof.as_ref().is_some_and(Proof::is_awaited))
                .then_some(OFTEN),
            feed: None,
            stage: Some(PageStage {
                name: proposal.state.outcome.is_some().to_string(),
                news: "This request takes no more answers.",
                link: "See the proof",
            }),
        },
        proof,
        approval,
        shell,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}

/// Says where the request stands, in a few words and in a sentence.
fn state(approval: &ApprovalDetails, proposal: &Proposal) -> (StateMark, String) {
    let (approved, need) = (approval.valid_approvals(), approval.need);
    let mark = match approval.status.known() {
        Some(ApprovalStatus::Pending) if proposal.takes_ballots() => {
            let progress = format!("{approved} of {need} approvals so far.");
            return (StateMark::waiting("Waits for answers"), progress);
        }
        Some(ApprovalStatus::Pending) => StateMark::waiting("Approved, and being checked"),
        Some(ApprovalStatus::Approved) => StateMark::good("Approved, and not used yet"),
        Some(ApprovalStatus::Used) => StateMark::good("Approved and used"),
        Some(ApprovalStatus::Refused) | None => {
            let (words, why) = match ApprovalEnding::of(approval, proposal.status.known()) {
                ApprovalEnding::Refused => ("Refused", "It cannot be approved any more."),
                ApprovalEnding::TooLate => ("Not approved", "Too few have answered in time."),
                ApprovalEnding::Withdrawn => ("Withdrawn", "It was not used."),
                ApprovalEnding::Void => (
                    "Not valid",
                    "Enough had approved, but the request was withdrawn, an approver has left, or the count has left \
                     out an answer.",
                ),
            };
            return (StateMark::bad(words), why.to_owned());
        }
    };
    (mark, format!("{approved} approved, {need} needed."))
}

/// Says what the reader has answered, and what that means.
fn own_answer(approval: &ApprovalDetails, reader: &str, takes_answers: bool) -> Option<OwnAnswer> {
    let is_among = |ids: &[AgentId]| ids.iter().any(|id| id.as_str() == reader);
    let (heading, detail) = if is_among(&approval.refused_by) {
        ("You have refused", "That is final.")
    } else if is_among(&approval.approved_by) {
        let changeable = "Until enough others have approved, you can still refuse.";
        (
            "You have approved",
            if takes_answers { changeable } else { "" },
        )
    } else if approval.requester == reader && takes_answers {
        ("You asked for this", "Others decide.")
    } else {
        return None;
    };
    Some(OwnAnswer { heading, detail })
}

fn people(approval: &ApprovalDetails, names: &Names, takes_answers: bool) -> Vec<ApproverRow> {
    let silent = match takes_answers {
        true => "has not answered",
        false => "did not answer",
    };
    let answers = [
        (&approval.approved_by, "is", "approved"),
        (&approval.refused_by, "is no", "refused"),
        (&approval.awaits, "is off", silent),
    ];
    let people = answers.into_iter().flat_map(|(ids, mark, answer)| {
        ids.iter().map(move |id| ApproverRow {
            person: names.of(id),
            mark,
            answer: match approval.lapsed.get(id) {
                None => answer.to_owned(),
                Some(lapse) => format!(
                    "{answer}, which does not count: {}",
                    why_lapsed(lapse.known())
                ),
            },
            reason: approval.reasons.get(id).cloned(),
        })
    });
    people.collect()
}

/// Explains why an approval no longer counts.
fn why_lapsed(lapse: Option<Lapse>) -> &'static str {
    match lapse {
        Some(Lapse::Removed) => "this member was removed",
        Some(Lapse::Suspended) => "this member is suspended",
        Some(Lapse::Reader) => "this member is only a reader now",
        Some(Lapse::LeftGroup) => "this member has left the groups of the rule",
        Some(Lapse::KeyEnded) => "the key that signed has ended",
        None => "its reason has a newer version",
    }
}
