//! What the proxy remembers of the calls that it has run. Nothing here lets a call through.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_ledger::ProposalNo;
use aegis_locks::Mutex;
use aegis_mcp::{CallToolResult, ErrorData, said};
use jiff::Timestamp;
use tokio::time::Instant;

use crate::error::{ProxyError, denied};

/// The most different calls that run, wait, or have a result that no host has fetched.
const CALLS_MAX: usize = 1_024;
const KEPT: Duration = Duration::from_secs(3_600);

pub(crate) type ToolAnswer = Result<CallToolResult, ErrorData>;

/// The state of all calls with one fingerprint. Its lock lets one of them ask or run at a time.
#[derive(Default)]
pub(crate) struct CallMemory {
    pub(crate) last: Option<FinishedCall>,
    /// A used request without a report, about which the host knows.
    pub(crate) told: Option<(ProposalNo, Instant)>,
}

pub(crate) struct FinishedCall {
    pub(crate) answer: ToolAnswer,
    pub(crate) request: ProposalNo,
    pub(crate) time: Timestamp,
    pub(crate) at: Instant,
    pub(crate) is_delivered: bool,
}

impl FinishedCall {
    fn repeated(&self) -> ToolAnswer {
        let (request, time) = (self.request, self.time.strftime("%FT%TZ"));
        let note = format!(
            "Not run again. This is the result of an earlier call with the same arguments, {request}, which ended at {time}."
        );
        let mut result = self
            .answer
            .clone()
            .map_err(|error| ErrorData { message: format!("{} {note}", error.message).into(), ..error })?;
        // Some hosts read only the structured result of a success, and would drop the note.
        if let Some(structured) = result.structured_content.take() {
            result.is_error = Some(true);
            if result.content.is_empty() {
                result.content = said(&structured.to_string()).content;
            }
            result.content.splice(..0, said(&note).content);
        } else {
            result.content.extend(said(&note).content);
        }
        Ok(result)
    }
}

impl CallMemory {
    /// Returns the result of a call that has ended since `began`, or that no host has got yet.
    pub(crate) fn answer_for(&mut self, began: Instant) -> Option<ToolAnswer> {
        let last = self.last.as_mut().filter(|last| last.at > began || !last.is_delivered)?;
        last.is_delivered = true;
        Some(last.repeated())
    }

    fn is_needed(&self) -> bool {
        let undelivered = self.last.as_ref().filter(|last| !last.is_delivered).map(|last| last.at);
        undelivered.into_iter().chain(self.told.map(|(_, at)| at)).any(|at| at.elapsed() < KEPT)
    }
}

#[derive(Default)]
pub(crate) struct CallMemories(Mutex<HashMap<String, Arc<tokio::sync::Mutex<CallMemory>>>>);

impl CallMemories {
    pub(crate) fn of(&self, fingerprint: &str) -> Result<Arc<tokio::sync::Mutex<CallMemory>>, ProxyError> {
        let mut all = self.0.lock();
        all.retain(|_, memory| Arc::strong_count(memory) > 1 || memory.try_lock().is_ok_and(|it| it.is_needed()));
        if all.len() >= CALLS_MAX && !all.contains_key(fingerprint) {
            return Err(denied(format_args!("{CALLS_MAX} different calls are under way; try again later")));
        }
        Ok(Arc::clone(all.entry(fingerprint.to_owned()).or_default()))
    }
}
