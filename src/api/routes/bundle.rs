//! Sends a bundle piece by piece. Each piece is read from a fresh view of the tables, so a client that reads slowly does
//! not keep an old state alive.

use std::io;
use std::sync::Arc;

use aegis_answers::bundle::BundleCheckpoint;
use aegis_answers::bundle::writer::{self, ArrayPosition, BundleArrays, BundleHead, BundleRequest, FoundCheckpoint};
use aegis_http::Holder;
use aegis_ledger::{Archive, ArchiveError, LogIndex, query};
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::{self, BoxStream};

use crate::backend::{Consistency, LedgerView};
use crate::checkpoint::PublishedCheckpoint;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::service::Service;

pub(super) fn begin(
    service: &Service,
    archive: &dyn Archive,
    request: BundleRequest,
) -> Result<BundleHead, ArchiveError> {
    writer::begin(service.backend.genesis(), archive, request, |entry| checkpoint(service, archive, entry))
}

/// Returns the newest checkpoint, with the proof that it covers an audit entry.
fn checkpoint(service: &Service, archive: &dyn Archive, entry: u64) -> Result<FoundCheckpoint, ArchiveError> {
    let Some(seat) = service.backend.seat() else {
        let reason = "this node has no seat in the committee, so it has no checkpoint; request the \
                   bundle from a node with a seat";
        return Ok(Err(reason.to_owned()));
    };
    let Some(published) = PublishedCheckpoint::newest(&seat) else {
        let reason = "the committee of this epoch has signed no checkpoint yet; request the bundle \
                   again later";
        return Ok(Err(reason.to_owned()));
    };
    let (size, epoch) = (published.size, published.epoch);
    if entry >= size {
        return Ok(Err(format!(
            "the newest checkpoint covers the first {size} audit entries, but the entry of this closing \
             has the number {entry} (from 0); request the bundle again after the next checkpoint"
        )));
    }
    let committee = query::committee(archive, service.backend.genesis(), epoch)?;
    let root = query::tree_root(archive, size)?.filter(|_| committee.is_some());
    let proof = query::inclusion_proof(archive, entry, size)?;
    let Some((root, proof)) = root.zip(proof) else {
        return Ok(Err(format!(
            "the newest checkpoint covers {size} audit entries, more than this node has applied; \
             request the bundle again in a moment"
        )));
    };
    if root != published.root {
        return Ok(Err(format!(
            "the newest checkpoint has the root {}, but this node's audit log with {size} entries \
             has {root}: the nodes' ledgers differ. Compare the newest audit entries of all nodes before you do anything else",
            published.root
        )));
    }
    let note = published.note;
    Ok(Ok((BundleCheckpoint { note, proof }, epoch)))
}

/// Streams the bundle. The next piece is read when the client has received the previous one. Each piece reflects at
/// least the log index `index`.
pub(super) fn stream(call: &Call, bundle: BundleHead, index: LogIndex) -> BoxStream<'static, io::Result<Bytes>> {
    pieces(Arc::clone(call.service()), call.identity.holder(), bundle, index)
}

/// Like [`stream`], for a bundle that is a part of a longer answer. The caller's right to read it was checked before.
pub(super) async fn later(
    service: Arc<Service>,
    caller: Holder,
    request: BundleRequest,
    index: LogIndex,
) -> io::Result<BoxStream<'static, io::Result<Bytes>>> {
    let (view, reader) = (view_from(&service, index).await.map_err(cut_short)?, Arc::clone(&service));
    let head = service.off_thread(caller.clone(), view, move |archive| Ok(begin(&reader, archive, request)?));
    let head = head.await.map_err(cut_short)?;
    Ok(pieces(service, caller, head, index))
}

fn cut_short(problem: Problem) -> io::Error {
    tracing::error!(detail = problem.detail(), "a bundle was cut short");
    io::Error::other(problem.detail().to_owned())
}

fn pieces(
    service: Arc<Service>,
    caller: Holder,
    bundle: BundleHead,
    index: LogIndex,
) -> BoxStream<'static, io::Result<Bytes>> {
    let BundleHead { head, arrays } = bundle;
    let pieces = stream::try_unfold(Some(ArrayPosition::FIRST), move |position| {
        let (service, caller) = (Arc::clone(&service), caller.clone());
        async move {
            let Some(position) = position else {
                return Ok(None);
            };
            read_piece(service, caller, arrays, position, index).await.map(Some).map_err(cut_short)
        }
    });
    stream::iter([Ok(Bytes::from(head))]).chain(pieces).boxed()
}

async fn view_from(service: &Service, index: LogIndex) -> Result<LedgerView, Problem> {
    let view = service.backend.view(Consistency::Stale).await?;
    if view.index < index {
        Err(Problem::internal("this node's state is older than at the beginning of the bundle"))
    } else {
        Ok(view)
    }
}

async fn read_piece(
    service: Arc<Service>,
    caller: Holder,
    arrays: BundleArrays,
    position: ArrayPosition,
    index: LogIndex,
) -> Result<(Bytes, Option<ArrayPosition>), Problem> {
    let view = view_from(&service, index).await?;
    let reader = Arc::clone(&service);
    let read = service
        .off_thread(caller, view, move |archive| Ok(arrays.write(reader.backend.genesis(), archive, position)?));
    read.await.map(|(piece, next)| (piece.into(), next))
}
