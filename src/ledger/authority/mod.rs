//! Permissions, and the checks that all signed requests must pass.

pub(crate) mod attested;
pub(crate) mod operation;
pub(crate) mod permission;
pub(crate) mod requests;
pub(crate) mod signed;

pub(crate) use attested::{Attested, BoundKey};
pub(crate) use operation::{
    ArgumentValue, Caller, Form, Operation, OperationInput, OperationSpec, STEPS, Seconds, check_text, input, written,
};
pub(crate) use permission::{PermissionSubject, Subject, forbidden};
pub(crate) use requests::{REQUEST_KEY_BYTES_MAX, RequestKey, store_answer};
pub(crate) use signed::{LEEWAY_S, STATEMENT_BYTES_MAX, StatementClock, check_order_times, check_times};
