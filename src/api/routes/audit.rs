//! The routes of the audit log and of its proofs.

use std::io;
use std::sync::Arc;

use aegis_answers::ProblemDocument;
use aegis_answers::audit::{AuditList, AuditLogEntry, AuditVerification, ConsistencyProof, InclusionProof};
use aegis_crypto::merkle;
use aegis_http::Holder;
use aegis_ledger::{Archive, ArchiveError, AuditEntry, query};
use bytes::Bytes;
use futures::stream::{self, BoxStream, StreamExt as _};

use crate::backend::LedgerView;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::query::{AuditSeq, Query, encode};
use crate::server::reply::{HandlerResult, Reply};
use crate::service::Service;

/// The number of entries that an export reads at a time.
const EXPORT_PAGE: usize = 1_000;
/// The suggested pause before another attempt while a verification is running.
const VERIFICATION_RETRY: std::time::Duration = std::time::Duration::from_secs(2);

/// List audit entries
///
/// In order, starting at `from` or after `cursor`.
#[utoipa::path(
    get,
    path = aegis_answers::audit::LIST.template(),
    operation_id = "list_audit_entries",
    tag = "audit",
    params(
        ("from" = Option<u64>, Query, description = "The number of the first entry to return. Do not combine it with `cursor`."),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the audit log", body = AuditList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let from = parameters.take_parsed("from", "the number of an entry", |text| text.parse::<u64>().ok())?;
    let page = parameters.page::<AuditSeq>()?;
    let first = match (from, page.after) {
        (Some(_), Some(_)) => {
            return Err(Problem::invalid_query("give either `from` or `cursor`, not both"));
        }
        (Some(from), None) => from,
        (None, Some(AuditSeq(after))) => after.saturating_add(1),
        (None, None) => 0,
    };
    let view = call.read(parameters.finish()?).await?;
    // These readers verify the log, so they also get the entries of deleted spaces, which have only ids and digests.
    let sees_all = call.read_access().sees_all();
    let read = move |archive: &dyn Archive| {
        let found = query::audit(archive, first, page.limit)?;
        let body = |entry: AuditEntry| {
            Ok(if !sees_all && query::is_withheld(archive, entry.seq)? {
                AuditLogEntry::withheld(entry)
            } else {
                entry.into()
            })
        };
        let entries = found.items.into_iter().map(body);
        Ok(AuditList {
            entries: entries.collect::<Result<_, ArchiveError>>()?,
            next_cursor: found.next.map(|seq| encode(&AuditSeq(seq))),
        })
    };
    call.answer_from(view, read).await
}

/// Verify the audit log
///
/// Checks all entries from the first. Only one verification can run at a time.
#[utoipa::path(
    get,
    path = aegis_answers::audit::VERIFY.template(),
    operation_id = "verify_audit",
    tag = "audit",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The result", body = AuditVerification)),
)]
pub(crate) async fn verify(call: &Call) -> HandlerResult {
    let consistency = call.query()?.finish()?;
    let turn = Arc::clone(&call.edge.verifications)
        .try_acquire_owned()
        .map_err(|_| Problem::busy("another verification is running; try again after a pause", VERIFICATION_RETRY))?;
    // The verification continues if the client disconnects, and blocks others until it ends.
    let read = move |archive: &dyn Archive| {
        let verdict = query::verify_audit(archive);
        drop(turn);
        Ok(AuditVerification::from(verdict?))
    };
    call.answer(consistency, read).await
}

/// Export the audit log
///
/// All entries, with one JSON object per line. Only for administrators.
#[utoipa::path(
    get,
    path = aegis_answers::audit::EXPORT.template(),
    operation_id = "export_audit",
    tag = "audit",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "All entries", body = AuditLogEntry, content_type = "application/x-ndjson")),
    security(("token" = [])),
)]
pub(crate) async fn export(call: &Call) -> HandlerResult {
    call.require_administrator().await?;
    let consistency = call.query()?.finish()?;
    let view = call.backend().view(consistency).await?;
    let index = view.index;
    let stream = export_stream(call, view);
    Ok(Reply::stream("application/x-ndjson", None, stream).at(index))
}

/// The state of an export. It reads from a single view of the tables.
struct Export {
    service: Arc<Service>,
    caller: Holder,
    archive: Arc<dyn Archive>,
    next: u64,
}

/// Reads the next page only when the client has received the previous one, so that an export of any length needs memory
/// for one page.
fn export_stream(call: &Call, view: LedgerView) -> BoxStream<'static, io::Result<Bytes>> {
    let begin = Export {
        service: Arc::clone(call.service()),
        caller: call.identity.holder(),
        archive: Arc::from(view.archive),
        next: 0,
    };
    stream::try_unfold(Some(begin), |state| async move {
        let Some(export) = state else {
            return Ok(None);
        };
        let (archive, from) = (Arc::clone(&export.archive), export.next);
        let turn = export.service.wait_for_read(export.caller.clone()).await;
        let page = tokio::task::spawn_blocking(move || {
            let page = query::audit(&*archive, from, EXPORT_PAGE);
            drop(turn);
            page
        });
        let page = page.await?.map_err(|error| {
            tracing::error!(%error, "export failed");
            io::Error::other(error)
        })?;
        let next = page.next.map(|last| Export { next: last.saturating_add(1), ..export });
        let mut lines = Vec::new();
        for entry in page.items {
            serde_json::to_writer(&mut lines, &AuditLogEntry::from(entry))?;
            lines.push(b'\n');
        }
        Ok(Some((Bytes::from(lines), next)))
    })
    .boxed()
}

/// Prove that an entry is in the transparency log
///
/// The transparency log is a Merkle tree whose leaves are the hashes of the audit entries. To check the proof with a
/// checkpoint, set `size` to the number of entries that the checkpoint covers.
#[utoipa::path(
    get,
    path = aegis_answers::audit::PROOF.template(),
    operation_id = "prove_inclusion",
    tag = "audit",
    params(
        ("entry" = u64, Query, description = "The entry's number, below `size`"),
        ("size" = Option<u64>, Query, description = "The number of entries in the log; all entries if absent"),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (
            status = 200, description = "The proof", body = InclusionProof,
            example = json!({
                "entry": 1, "size": 3,
                "leaf_hash": "5f53a82f3f6d1fce3ba1bb27ac98be9a2a1f0fa4e1f4ae9aa5d2bde4e5a4ea7b",
                "root": "e20e8a1d6c9f0d3bb51a9ce1ba5d9e0b8ab04b3b46b3b8d4cbcee4f8d4e3a0c1",
                "proof": [
                    "a3c6be0b8c4f7f0f0a3a6f8a1c8f6a3bb9d1c1e2d3c4b5a69788796a5b4c3d2e",
                    "0d1c2b3a49586776859493a2b1c0dfeefdccbbaa998877665544332211009f8e",
                ],
            }),
        ),
        (status = 422, description = "`out_of_range`: there is no such entry or size", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn proof(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let entry = required(&mut parameters, "entry", "the number of an entry")?;
    let size = number(&mut parameters, "size", "a number of entries")?;
    let read = move |archive: &dyn Archive| {
        let entries = query::core(archive)?.audit_entries;
        let size = size.unwrap_or(entries);
        if size > entries {
            return Err(above_maximum("size", size, entries));
        }
        if entry >= size {
            return Err(no_entry(entry, size));
        }
        Ok(inclusion(archive, entry, size)?)
    };
    call.answer(parameters.finish()?, read).await
}

fn inclusion(archive: &dyn Archive, entry: u64, size: u64) -> Result<InclusionProof, ArchiveError> {
    let found = query::audit(archive, entry, 1)?.items.into_iter().next();
    let leaf = found.filter(|found| found.seq == entry).ok_or_else(|| missing_in_tree("entry", entry))?;
    Ok(InclusionProof {
        entry,
        size,
        leaf_hash: merkle::leaf_hash(leaf.hash.as_bytes()),
        root: query::tree_root(archive, size)?.ok_or_else(|| missing_in_tree("root of", size))?,
        proof: query::inclusion_proof(archive, entry, size)?.ok_or_else(|| missing_in_tree("proof of entry", entry))?,
    })
}

/// The error for data of the transparency log that is missing, although the log has enough entries.
fn missing_in_tree(what: &str, number: u64) -> ArchiveError {
    ArchiveError { reason: format!("the transparency log has no {what} {number}") }
}

/// Prove that the transparency log only grew
///
/// The proof shows that the first `from` entries are still unchanged in the log with `to` entries.
#[utoipa::path(
    get,
    path = aegis_answers::audit::CONSISTENCY.template(),
    operation_id = "prove_consistency",
    tag = "audit",
    params(
        ("from" = u64, Query, description = "The number of entries in the older log, at most `to`"),
        ("to" = Option<u64>, Query, description = "The number of entries in the newer log; all entries if absent"),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (
            status = 200, description = "The proof", body = ConsistencyProof,
            example = json!({
                "from": 2, "to": 3,
                "from_root": "a3c6be0b8c4f7f0f0a3a6f8a1c8f6a3bb9d1c1e2d3c4b5a69788796a5b4c3d2e",
                "to_root": "e20e8a1d6c9f0d3bb51a9ce1ba5d9e0b8ab04b3b46b3b8d4cbcee4f8d4e3a0c1",
                "proof": ["0d1c2b3a49586776859493a2b1c0dfeefdccbbaa998877665544332211009f8e"],
            }),
        ),
        (status = 422, description = "`out_of_range`: the log has fewer entries", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn consistency(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let from = required(&mut parameters, "from", "a number of entries")?;
    let to = number(&mut parameters, "to", "a number of entries")?;
    let read = move |archive: &dyn Archive| {
        let entries = query::core(archive)?.audit_entries;
        let to = to.unwrap_or(entries);
        if to > entries {
            return Err(above_maximum("to", to, entries));
        }
        if from > to {
            return Err(above_maximum("from", from, to));
        }
        let root = |size| query::tree_root(archive, size)?.ok_or_else(|| missing_in_tree("root of", size));
        let proof = query::consistency_proof(archive, from, to)?;
        Ok(ConsistencyProof {
            from,
            to,
            from_root: root(from)?,
            to_root: root(to)?,
            proof: proof.ok_or_else(|| missing_in_tree("proof from", from))?,
        })
    };
    call.answer(parameters.finish()?, read).await
}

fn number(parameters: &mut Query<'_>, name: &str, expected: &str) -> Result<Option<u64>, Problem> {
    parameters.take_parsed(name, expected, |text| text.parse().ok())
}

fn required(parameters: &mut Query<'_>, name: &str, expected: &str) -> Result<u64, Problem> {
    number(parameters, name, expected)?.ok_or_else(|| {
        let detail = format!("`{name}` is missing; give {expected}");
        Problem::invalid_query(detail)
    })
}

fn above_maximum(name: &str, value: u64, max: u64) -> Problem {
    Problem::out_of_range(format!("`{name}` is {value}, but it must be from 0 to {max}"))
}

fn no_entry(entry: u64, size: u64) -> Problem {
    Problem::out_of_range(match size.checked_sub(1) {
        Some(last) => {
            format!("`entry` is {entry}, but in a log of {size} entries it must be from 0 to {last}")
        }
        None => "a log with 0 entries has nothing to prove; give a larger `size`".to_owned(),
    })
}
