//! The routes of the operations that the ledger declares.

use aegis_ledger::{OPERATIONS, OperationSpec};
use http::Method;

/// The method and path of an operation that the ledger declares.
pub(crate) fn method_and_path(declared: &'static OperationSpec) -> (Method, &'static str) {
    let (method, path) = declared.route();
    let method = method.parse().expect("operations are declared with methods");
    (method, path)
}

/// Finds the ledger's declaration of an operation. A batch has the declaration of its items.
pub(crate) fn declared(method: &Method, path: &str) -> Option<&'static OperationSpec> {
    let path = path.strip_suffix("/batch").unwrap_or(path);
    OPERATIONS.iter().find(|declared| declared.route() == (method.as_str(), path))
}
