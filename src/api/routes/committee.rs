//! The committee: its seats, its checkpoints, and the evidence against its validators.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_answers::ProblemDocument;
use aegis_answers::committee::{
    CommitteeEvidence, CommitteeEvidenceList, CommitteeOverview, FoundingDraft, JointKeyCounts, SeatStatus, Watermarks,
};
use aegis_answers::schema::FoundingRequest;
use aegis_crypto::{Digest, SeatCount, SeatNo};
use aegis_ledger::{
    Archive, ArchiveError, Command, CommitteeRecord, FoundingFile, KeyStage, Ordinal, ProblemCode, query,
};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::backend::{Backend, Consistency, Contradiction, LedgerView, NodeNumber, SeatStanding};
use crate::checkpoint::PublishedCheckpoint;
use crate::problem::{NO_COMMITTEE, Problem};
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::EvidenceId;
use crate::server::reply::{HandlerResult, Reply};

/// Read the committee
///
/// Returns the committee of the current epoch, or of the epoch in `epoch`. If this node has a seat, the answer also
/// shows the progress of its validator. With `epoch`, it contains the certificate that decided this committee, also for
/// readers who may not read the space `default`.
#[utoipa::path(
    get,
    path = aegis_answers::committee::READ.template(),
    operation_id = "read_committee",
    tag = "committee",
    params(
        ("epoch" = Option<u64>, Query, description = "The number of an epoch; 0 is the epoch of the genesis document"),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (
            status = 200, description = "The committee", body = CommitteeOverview,
            example = json!({
                "epoch": 0, "since": 1, "n": 4, "tolerates": 1, "quorum": 3,
                "members": [
                    {
                        "seat": 0, "name": "n1",
                        "public_key": {"kty": "OKP", "crv": "Ed25519", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"},
                        "kid": "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k", "committed": 17,
                    },
                ],
                "seat": 0, "view": 0, "primary": 0, "changing_view": false,
                "watermarks": {"low": 0, "high": 128}, "certified_through": 17,
                "stable_checkpoint": 16,
            }),
        ),
        (status = 404, description = "`no_committee`: the cluster has no committee. `unknown_epoch`: the epoch has not begun.", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let epoch = parameters.take_parsed("epoch", "the number of an epoch", |text| text.parse::<u64>().ok())?;
    // Changes of the committee are decided in the space `default`, but all spaces need their certificates.
    let view = call.read_unfiltered(parameters.finish()?).await?;
    Ok(Reply::json(&describe_committee(&**call.backend(), &view, epoch)?).at(view.index))
}

pub(crate) fn describe_committee(
    backend: &dyn Backend,
    view: &LedgerView,
    epoch: Option<u64>,
) -> Result<CommitteeOverview, Problem> {
    let (archive, genesis) = (&*view.archive, backend.genesis());
    let newest = query::newest_committee(archive, genesis)?.ok_or_else(Problem::no_committee)?;
    let is_newest = epoch.is_none_or(|epoch| epoch == newest.epoch);
    let joint_keys = joint_key_counts(archive, &newest)?;
    let record = match epoch {
        None => newest,
        Some(epoch) => query::committee(archive, genesis, epoch)?.ok_or_else(|| {
            let detail = format!("epoch {epoch} has not begun; the newest is epoch {}", newest.epoch);
            Problem::new(ProblemCode::UnknownEpoch, detail)
        })?,
    };
    let committee = record.committee().map_err(|error| {
        tracing::error!(epoch = record.epoch, %error, "the stored seats do not form a valid committee");
        Problem::internal("this node's record of the committee cannot be used")
    })?;
    let certificate = match epoch {
        Some(_) => query::committee_certificate(archive, genesis, &record)?,
        None => None,
    };
    let standing = backend.seat();
    let seated = if is_newest { backend.seats_by_node() } else { Vec::new() };
    let mut seats_max = record.seats.len();
    for earlier in 0..record.epoch {
        seats_max = seats_max.max(query::committee(archive, genesis, earlier)?.map_or(0, |it| it.seats.len()));
    }
    let mut body = overview(record, committee.seats(), standing.as_ref(), &seated);
    (body.certificate, body.seats_max) = (certificate, Some(seats_max));
    body.joint_keys = joint_keys.filter(|_| is_newest);
    Ok(body)
}

fn overview(
    record: CommitteeRecord,
    seats: SeatCount,
    standing: Option<&SeatStanding>,
    seated: &[(NodeNumber, SeatNo)],
) -> CommitteeOverview {
    let holder = |seat: SeatNo| {
        let held = seated.iter().find(|(_, held)| *held == seat);
        held.map(|(node, _)| *node)
    };
    let standing = standing.filter(|standing| standing.epoch == record.epoch);
    let committed: BTreeMap<SeatNo, Ordinal> =
        standing.map(|standing| standing.committed.iter().copied().collect()).unwrap_or_default();
    let members = seats.iter().zip(record.seats).map(|(seat, member)| SeatStatus {
        seat: seat.0,
        name: member.name,
        kid: member.public_key.public_key().kid(),
        public_key: member.public_key,
        committed: committed.get(&seat).map(|ordinal| ordinal.0),
        node: holder(seat),
    });
    CommitteeOverview {
        epoch: record.epoch,
        since: record.since.0,
        n: seats.count(),
        tolerates: seats.faults_max(),
        quorum: seats.quorum(),
        certificate: None,
        joint_keys: None,
        seats_max: None,
        warning: warning(seats),
        members: members.collect(),
        seat: standing.map(|standing| standing.seat.0),
        view: standing.map(|standing| standing.view),
        primary: standing.map(|standing| standing.primary.0),
        changing_view: standing.map(|standing| standing.changing_view),
        watermarks: standing.map(|standing| Watermarks { low: standing.low.0, high: standing.high.0 }),
        certified_through: standing.map(|standing| standing.certified_through.0),
        stable_checkpoint: standing.and_then(PublishedCheckpoint::newest).map(|published| published.ordinal.0),
    }
}

/// A warning for people if the committee is too small to tolerate a dishonest validator.
fn warning(seats: SeatCount) -> Option<String> {
    (seats.faults_max() == 0).then(|| {
        format!(
            "the committee has {} seats, but needs 4 to tolerate a dishonest validator: \
             its certificates are only reliable while all validators are honest",
            seats.count()
        )
    })
}

fn joint_key_counts(
    archive: &dyn Archive,
    committee: &CommitteeRecord,
) -> Result<Option<JointKeyCounts>, ArchiveError> {
    let keys = query::joint_key_outlines(archive)?;
    let in_use = keys.iter().filter(|key| matches!(key.stage, KeyStage::Used(_)));
    let everybody = (committee.epoch, committee.seats.len());
    let lacking = keys
        .iter()
        .filter(|key| matches!(key.stage, KeyStage::Used(_) | KeyStage::Signing))
        .filter(|key| (key.id.epoch, key.confirmations.len()) != everybody);
    Ok((!keys.is_empty()).then(|| JointKeyCounts {
        ready: keys.iter().filter(|key| key.stage == KeyStage::Ready).count(),
        in_use: in_use.count(),
        has_signing_key: keys.iter().any(|key| key.stage == KeyStage::Signing),
        lacking_shares: lacking.count(),
    }))
}

/// Read the values for appointing a committee
///
/// If a cluster has no committee, or its committee has lost its quorum for good, the administrators can appoint a new
/// one. Their signed statements must contain these values.
#[utoipa::path(
    get,
    path = aegis_answers::committee::DRAFT.template(),
    operation_id = "draft_founding",
    tag = "committee",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The present values", body = FoundingDraft)),
)]
pub(crate) async fn draft(call: &Call) -> HandlerResult {
    // The first closing without a certificate may belong to a space that the caller cannot see.
    let view = call.read_unfiltered(call.query()?.finish()?).await?;
    let (archive, genesis) = (&*view.archive, call.backend().genesis());
    let newest = query::newest_committee(archive, genesis)?;
    let core = query::core(archive)?;
    call.service().check_restore_is_recorded(&core)?;
    let body = FoundingDraft {
        incarnation: core.incarnation,
        epoch: newest.map_or(0, |newest| newest.epoch).saturating_add(1),
        since: query::founded_since(archive, genesis)?.0,
        head: core.audit_head,
    };
    Ok(Reply::json(&body).at(view.index))
}

/// Appoint a committee
///
/// Needs the signed statements (`aegis-founding+jws`) of more than half of the administrators that the genesis document
/// names. Verifiers must accept the founding explicitly before they trust certificates of the new committee.
#[utoipa::path(
    post,
    path = aegis_answers::committee::FOUND.template(),
    operation_id = "found_committee",
    tag = "committee",
    params(super::parameters::Idempotent),
    request_body = FoundingRequest,
    responses((status = 204, description = "The new committee's epoch has begun")),
    security(("token" = [])),
)]
pub(crate) async fn found(call: &Call) -> HandlerResult {
    let principal = call.require_administrator().await?;
    let file: FoundingFile = call.json()?;
    if file.version != FoundingFile::VERSION {
        let reason = format!("it is {}, but this node only supports {}", file.version, FoundingFile::VERSION);
        return Err(Problem::invalid_field("version", reason));
    }
    let statements = file.statements;
    let command = Command::FoundCommittee { statements };
    let (index, _) = call.carry_out(principal, command).await?;
    Ok(Reply::no_content().at(index))
}

/// List evidence against validators
///
/// The evidence that this node has stored about validators that contradicted themselves, sorted by id. Each item
/// contains both signed messages, so that anyone can check it.
#[utoipa::path(
    get,
    path = aegis_answers::committee::EVIDENCE.template(),
    operation_id = "list_committee_evidence",
    tag = "committee",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses(
        (
            status = 200, description = "A page of the evidence", body = CommitteeEvidenceList,
            example = json!({
                "evidence": [{
                    "id": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
                    "seat": 2, "epoch": 0, "kind": "prepare", "view": 3, "sequence": 17,
                    "first": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752",
                    "second": "fd61a03af4f77d870fc21e05e7e80678095c92d808cfb3b5c279ee04c74aca13",
                    "encoded": "AAEC",
                }],
                "next_cursor": null,
            }),
        ),
        (status = 404, description = "`no_committee`: the cluster has no committee", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn evidence(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<EvidenceId>()?;
    let backend = Arc::clone(call.backend());
    let read = move |archive: &dyn Archive| {
        if query::newest_committee(archive, backend.genesis())?.is_none() {
            return Err(Problem::no_committee());
        }
        let contradictions = backend.contradictions()?;
        let (contradictions, next) = page_of(contradictions, page.after, page.limit);
        let list_page = ListPage::fill(contradictions, next, |(id, evidence)| {
            Ok((EvidenceId(id), render_evidence(id, &evidence)))
        })?;
        Ok(CommitteeEvidenceList { evidence: list_page.items, next_cursor: list_page.next_cursor })
    };
    let consistency = parameters.finish_or(Consistency::Stale)?;
    call.answer(consistency, read).await
}

fn render_evidence(id: Digest, evidence: &Contradiction) -> CommitteeEvidence {
    CommitteeEvidence {
        id,
        seat: evidence.seat.0,
        epoch: evidence.epoch,
        kind: evidence.kind.to_owned(),
        view: evidence.view,
        sequence: evidence.sequence.0,
        first: evidence.first,
        second: evidence.second,
        encoded: STANDARD.encode(&evidence.encoded),
    }
}

/// The page of evidence that follows `after`, sorted by id, and the cursor of the next page.
fn page_of(
    contradictions: Vec<Contradiction>,
    after: Option<EvidenceId>,
    limit: usize,
) -> (Vec<(Digest, Contradiction)>, Option<EvidenceId>) {
    let with_ids = contradictions.into_iter().map(|evidence| (Digest::of(&evidence.encoded), evidence));
    let mut rest: Vec<_> = with_ids.filter(|(id, _)| after.is_none_or(|EvidenceId(after)| *id > after)).collect();
    rest.sort_unstable_by_key(|(id, _)| *id);
    let more = rest.len() > limit;
    rest.truncate(limit);
    let next = rest.last().filter(|_| more).map(|(id, _)| EvidenceId(*id));
    (rest, next)
}

/// Read the newest checkpoint
///
/// The newest checkpoint of the transparency log that this node's validator knows, signed by a quorum of the committee.
/// It is a signed note (C2SP `tlog-checkpoint`), byte for byte.
#[utoipa::path(
    get,
    path = aegis_answers::committee::CHECKPOINT.template(),
    operation_id = "read_checkpoint",
    tag = "committee",
    params(super::parameters::ConsistencyParameter),
    responses(
        (
            status = 200, description = "The checkpoint", body = String, content_type = "text/plain",
            example = "aegis/<cluster id>\n64\n<base64 of the root>\nincarnation 0\nepoch 0\nordinal 16\nchain <hex>\n\n— aegis/<cluster id>/n1 <base64>\n",
        ),
        (status = 404, description = "`no_checkpoint`: there is no checkpoint yet, or this node has no seat in the committee", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn checkpoint(call: &Call) -> HandlerResult {
    signed_note(call, |standing| standing.checkpoint).await
}

/// Read the newest checkpoint for other tools
///
/// The checkpoint covers the same transparency log as `GET /checkpoint`. Its format suits the witnesses, monitors and
/// verifiers of transparency logs (C2SP `tlog-checkpoint`). Its origin changes after a restore. Each seat of a quorum
/// has signed it twice: as the log, and as a cosigner. `aegis committee keys` prints the keys.
#[utoipa::path(
    get,
    path = aegis_answers::committee::HEAD.template(),
    operation_id = "read_tlog_checkpoint",
    tag = "committee",
    params(super::parameters::ConsistencyParameter),
    responses(
        (
            status = 200, description = "The checkpoint", body = String, content_type = "text/plain",
            example = "aegis/<cluster id>/incarnation/0\n64\n<base64 of the root>\n\n— aegis/<cluster id>/incarnation/0 <base64>\n— aegis/<cluster id>/n1 <base64>\n",
        ),
        (status = 404, description = "`no_checkpoint`: there is no checkpoint yet, or this node has no seat in the committee", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn head(call: &Call) -> HandlerResult {
    signed_note(call, |standing| standing.head).await
}

/// Returns one of the signed notes that this node's seat stores.
pub(super) async fn signed_note(call: &Call, select: fn(SeatStanding) -> Option<String>) -> HandlerResult {
    let consistency = call.query()?.finish_or(Consistency::Stale)?;
    let view = call.read(consistency).await?;
    let missing = |detail| Problem::new(ProblemCode::NoCheckpoint, detail);
    if !call.service().has_committee().await? {
        return Err(missing(NO_COMMITTEE));
    }
    let standing = call.backend().seat().ok_or_else(|| {
        missing(
            "this node has no seat in the committee, so it has no checkpoint; ask a node \
             with a seat",
        )
    })?;
    let note = select(standing).ok_or_else(|| {
        missing(
            "this epoch's committee has signed no checkpoint yet; ask again once some decisions \
             are certified",
        )
    })?;
    Ok(Reply::bytes("text/plain; charset=utf-8", note).at(view.index))
}
