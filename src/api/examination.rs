//! Lets a node examine its cluster, from the answers that its routes would give.

use aegis_explain::Examination;
use jiff::Timestamp;

use crate::backend::{Backend, Consistency};
use crate::problem::Problem;
use crate::routes::committee::describe_committee;
use crate::routes::node::describe_status;

pub async fn examine(backend: &dyn Backend) -> Result<Examination, Problem> {
    let nodes = backend.readings().await.nodes;
    let view = backend.view(Consistency::Stale).await?;
    let status = describe_status(backend, &view).await?;
    let committee = status.committee.as_ref().map(|_| describe_committee(backend, &view, None)).transpose()?;
    Ok(Examination::new(status, nodes, committee, Timestamp::now()))
}
