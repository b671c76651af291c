//! Limits the memory of a query. The bytes that it reads and those of its answer are counted as they come, and the
//! query is dropped as soon as there are too many.

use std::future;
use std::io::{self, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use async_graphql::extensions::{Extension, ExtensionContext, ExtensionFactory, NextResolve, ResolveInfo};
use async_graphql::{QueryPathSegment, ServerError, ServerResult, Value};
use async_trait::async_trait;
use tokio_util::sync::CancellationToken;

use super::bounds::query_error;

/// The scalar type for values without a fixed structure.
pub(super) const JSON: &str = "JSON";

const ANSWER_BYTES_MAX: usize = 4 * 1024 * 1024;
/// The most bytes that the API operations behind one query may return together, in total.
const READ_BYTES_MAX: usize = 16 * 1024 * 1024;
/// The estimated size of an error without its message: its code, its position in the query and its path.
const ERROR_BYTES: usize = 200;

/// The bytes that a query has used so far.
#[derive(Default)]
pub(super) struct QueryBudget {
    answered: AtomicUsize,
    read: AtomicUsize,
    exceeded: CancellationToken,
}

impl QueryBudget {
    /// Runs a query as long as it stays within its budget.
    pub(super) async fn limit<T>(&self, query: impl Future<Output = T>) -> Result<T, ServerError> {
        let ran = self.exceeded.run_until_cancelled(query).await;
        ran.ok_or_else(|| {
            let message = format!(
                "the answer would be longer than {} MiB, or needs more than {} MiB to be read; ask for fewer fields, or \
                 for fewer items with `limit`",
                ANSWER_BYTES_MAX >> 20,
                READ_BYTES_MAX >> 20
            );
            query_error("too_much", message)
        })
    }

    /// Counts the bytes that an API operation returned.
    pub(super) async fn count_read(&self, bytes: usize) {
        self.spend(&self.read, bytes, READ_BYTES_MAX).await;
    }

    /// Counts bytes of the query's answer.
    async fn count_answer(&self, bytes: usize) {
        self.spend(&self.answered, bytes, ANSWER_BYTES_MAX).await;
    }

    /// Adds to a counter. Over the limit this never returns, so that nothing more is added until the query is dropped.
    async fn spend(&self, spent: &AtomicUsize, bytes: usize, max: usize) {
        if spent.fetch_add(bytes, Ordering::Relaxed) + bytes > max {
            self.exceeded.cancel();
        }
        if self.exceeded.is_cancelled() {
            future::pending::<()>().await;
        }
    }
}

/// Counts the answer of each query whose data has a [`QueryBudget`].
pub(super) struct AnswerMeter;

impl ExtensionFactory for AnswerMeter {
    fn create(&self) -> Arc<dyn Extension> {
        Arc::new(Self)
    }
}

#[async_trait]
impl Extension for AnswerMeter {
    async fn resolve(
        &self,
        context: &ExtensionContext<'_>,
        info: ResolveInfo<'_>,
        next: NextResolve<'_>,
    ) -> ServerResult<Option<Value>> {
        let Some(budget) = context.data_opt::<Arc<QueryBudget>>() else {
            return next.run(context, info).await;
        };
        let name = match info.path_node.segment {
            QueryPathSegment::Name(name) => name.len() + 3,
            QueryPathSegment::Index(_) => 0,
        };
        // Count the name before the field is resolved, since the budget may be used up already.
        budget.count_answer(name).await;
        let kind = info.return_type.trim_end_matches('!').to_owned();
        let found = next.run(context, info).await;
        budget.count_answer(length(&kind, &found)).await;
        found
    }
}

/// The length of a value in JSON, without the parts that were counted before.
fn length(kind: &str, found: &ServerResult<Option<Value>>) -> usize {
    match found {
        Ok(Some(Value::Object(members))) if kind != JSON => {
            // `__typename` is not resolved like other fields.
            let is_type_name = |value: &Value| matches!(value, Value::String(name) if name == kind);
            let names = members.iter().filter(|(_, value)| is_type_name(value));
            2 + names.map(|(name, _)| name.len() + kind.len() + 6).sum::<usize>()
        }
        Ok(Some(Value::List(items))) if kind != JSON => 2 + items.len(),
        Ok(value) => {
            let mut length = Length(0);
            serde_json::to_writer(&mut length, value).expect("a value has only text keys");
            length.0 + 1
        }
        Err(error) => error.message.len() + ERROR_BYTES,
    }
}

/// A writer that only counts the bytes.
struct Length(usize);

impl Write for Length {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 += bytes.len();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
