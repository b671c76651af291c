//! Lets long operations say what they are doing.

use crate::error::ClientError;

/// Takes the number of items that are done.
pub type ReportProgress<'r> = Box<dyn FnMut(u64) -> Result<(), ClientError> + 'r>;

/// Shows the notes and the progress of an operation. Its errors, such as [`ClientError::Unreported`], end the operation.
pub trait Reporter {
    fn report(&mut self, note: &str) -> Result<(), ClientError>;

    /// Begins a task with `total` items.
    fn begin(&mut self, task: &str, total: u64) -> ReportProgress<'_>;
}
