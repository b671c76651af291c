//! Approvals: proposals in which selected agents permit exactly one action, once.

use aegis_answers::approvals::{self, ApprovalDetails, ApprovalList, ApprovalSelection};
use aegis_answers::proposals::{ProposalStepped, ProposalSubmitted};
use aegis_answers::schema;
use aegis_ledger::query::{self, ApprovalEnding, ApprovalStatus, ApprovalView, ProposalFilter};
use aegis_ledger::{
    AgentId, Archive, ArchiveError, LogIndex, Ordered, ProposalNo, ProposalType, Refusal, Status, Step,
};
use http::header::{LOCATION, VARY};
use http::{HeaderValue, StatusCode};

use super::certified::accepts_media_type;
use super::deleted::require_ballots;
use super::long_poll::LongPoll;
use super::submission;
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::requests::proposals::{OrderBody, ProposalRequest};
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::reply::{HandlerResult, Reply};

/// Ask for an approval
///
/// This submits a proposal of the type `approval`. Its `electorate` lists the agents to ask, and its `quorum` says how
/// many of them must approve, like `"2/3"` for two of three. Its `content` has three fields: `requester` (the author's
/// id), `action` (a description of the action), and `run_sha256` (the SHA-256 of a random number that the program which
/// carries out the action has chosen for this run).
///
/// May be called by an agent or an administrator.
#[utoipa::path(
    post,
    path = approvals::ASK.template(),
    operation_id = "ask_for_approval",
    tag = "approvals",
    params(super::parameters::Idempotent),
    request_body = ProposalRequest,
    responses((status = 201, description = "The request was submitted", body = ProposalSubmitted)),
)]
pub(crate) async fn ask(call: &Call) -> HandlerResult {
    submission::submit(call, &[("type", r#""approval""#)]).await
}

/// List approvals
///
/// Newest first. Only pending approvals are listed unless `status` is given.
#[utoipa::path(
    get,
    path = approvals::LIST.template(),
    operation_id = "list_approvals",
    tag = "approvals",
    params(
        ("status" = inline(Option<schema::ApprovalFilter>), Query, description = "Only approvals with this status; `pending` if absent. `open` selects pending approvals and approved ones that were not used yet. `expired`, `withdrawn` and `void` select refused ones by their `ending`."),
        ("since" = inline(Option<schema::TimeFilter>), Query, description = "Only approvals that were requested at this time or later"),
        ("until" = inline(Option<schema::TimeFilter>), Query, description = "Only approvals that were requested before this time"),
        ("approver" = inline(Option<schema::AgentId>), Query, description = "Only approvals for which this agent was asked and which it has not refused. If the agent is removed, they may no longer get enough approvals."),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = ApprovalList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let expected = "pending, approved, refused, expired, withdrawn, void, used, open or all";
    let selection = parameters.take_parsed("status", expected, |text| serde_json::from_value(text.into()).ok())?;
    let approver = parameters.take_parsed("approver", "an agent's id", |id| id.parse::<AgentId>().ok())?;
    let filter = ProposalFilter {
        kind: Some(ProposalType::Approval),
        approver,
        since: parameters.take_time("since")?,
        until: parameters.take_time("until")?,
        ..selected(selection.unwrap_or(ApprovalSelection::Pending))
    };
    let page = parameters.page::<ProposalNo>()?;
    let read = move |archive: &dyn Archive| {
        let found = query::proposals(archive, &filter, page.after, page.limit)?;
        let approvals = found.items.into_iter().map(|view| {
            let no = view.record.no;
            query::approval(archive, no)?
                .ok_or_else(|| ArchiveError { reason: format!("{no} is an approval and cannot be read as one") })
        });
        let approvals = approvals.collect::<Result<Vec<_>, _>>()?;
        let list_page = ListPage::fill(approvals, found.next, |approval| {
            Ok((approval.record.no, ApprovalDetails::from(approval)))
        })?;
        Ok(ApprovalList { approvals: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

fn selected(selection: ApprovalSelection) -> ProposalFilter {
    let of =
        |status| Status::ALL.into_iter().filter(move |proposal_status| ApprovalStatus::of(*proposal_status) == status);
    let ended = |ending| ProposalFilter { ending: Some(ending), ..selected(ApprovalSelection::Refused) };
    let statuses = match selection {
        ApprovalSelection::Expired => return ended(ApprovalEnding::TooLate),
        ApprovalSelection::Withdrawn => return ended(ApprovalEnding::Withdrawn),
        ApprovalSelection::Void => return ended(ApprovalEnding::Void),
        // Approvals whose voting has ended stay pending for a moment, until they are certified. They are not listed.
        ApprovalSelection::Pending => vec![Status::Voting],
        ApprovalSelection::Approved => of(ApprovalStatus::Approved).collect(),
        ApprovalSelection::Refused => of(ApprovalStatus::Refused).collect(),
        ApprovalSelection::Used => of(ApprovalStatus::Used).collect(),
        ApprovalSelection::Open => of(ApprovalStatus::Pending).chain(of(ApprovalStatus::Approved)).collect(),
        ApprovalSelection::All => Vec::new(),
    };
    ProposalFilter { statuses, ..ProposalFilter::default() }
}

/// Read an approval
///
/// With `wait`, the node answers once the approval is no longer pending, a further agent has answered, or the time is
/// over. Clients that accept `text/html`, like browsers, are redirected to the approval's web page.
#[utoipa::path(
    get,
    path = approvals::READ.template(),
    operation_id = "read_approval",
    tag = "approvals",
    params(
        ("id" = String, Path, description = "The approval's id", example = "prop_12345"),
        ("wait" = inline(Option<schema::Seconds>), Query, description = "How long to wait for a change, at most 60 s"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The approval", body = ApprovalDetails)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    if accepts_media_type(&call.head.headers, "text/html") {
        let page = HeaderValue::try_from(format!("/{no}")).expect("ids are visible ASCII");
        return Ok(Reply::no_content()
            .status(StatusCode::SEE_OTHER)
            .header(VARY, HeaderValue::from_static("accept"))
            .header(LOCATION, page));
    }
    let (view, index) = read_or_wait(call, no).await?;
    Ok(Reply::json(&ApprovalDetails::from(view)).header(VARY, HeaderValue::from_static("accept")).at(index))
}

/// Reads the approval. With `wait`, returns once the approval is no longer pending, a further agent has answered, or
/// the time is over.
async fn read_or_wait(call: &Call, no: ProposalNo) -> Result<(ApprovalView, LogIndex), Problem> {
    let mut parameters = call.query()?;
    let long_poll = LongPoll::begin(call, no, &mut parameters)?;
    let mut consistency = parameters.finish()?;
    let mut before = None;
    loop {
        let change = long_poll.subscribe();
        let (view, index) = read_approval(call, consistency, no).await?;
        let answered = view.approved_by.len() + view.refused_by.len();
        // Do not return because of the last answer alone: the committee's certificate usually follows at once, and the
        // client needs it.
        let is_counted = view.record.closed.is_some();
        let is_changed =
            view.status() != ApprovalStatus::Pending || before.is_some_and(|before| before != answered && !is_counted);
        if is_changed || !long_poll.wait_for_change(change).await {
            return Ok((view, index));
        }
        before = Some(answered);
        // The notification came from this node, so its own state is recent enough.
        consistency = Consistency::Stale;
    }
}

async fn read_approval(
    call: &Call,
    consistency: Consistency,
    no: ProposalNo,
) -> Result<(ApprovalView, LogIndex), Problem> {
    let view = call.read(consistency).await?;
    require_ballots(&*view.archive, no)?;
    let approval = query::approval(&*view.archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
    Ok((approval, view.index))
}

/// Use an approval
///
/// An approval can be used only once; a second use is refused. The signed command has the `command` `execute`.
///
/// May be called by the requester, an administrator or a manager of the space.
#[utoipa::path(
    post,
    path = approvals::USE_ONCE.template(),
    operation_id = "use_approval",
    tag = "approvals",
    params(("id" = String, Path, description = "The approval's id"), super::parameters::Idempotent),
    request_body(content = OrderBody, description = "The signed command. Without a committee, it can be left out."),
    responses((status = 200, description = "The approval is used now", body = ProposalStepped)),
)]
pub(crate) async fn use_once(call: &Call) -> HandlerResult {
    let (proposal, step) = (call.proposal()?, Step::Execute);
    read_approval(call, Consistency::Linearizable, proposal).await?;
    let signature = call.signature()?;
    let order = Ordered::Step { proposal, step };
    let service = call.service();
    let caller = call.caller();
    let used = service.order_on_record(&caller, order, signature.as_deref());
    let (index, receipt) = used.await?;
    Reply::of_order(index, receipt)
}
