//! Input and output on a terminal, files, signals and exit codes.

pub(crate) mod console;
pub(crate) mod failure;
pub(crate) mod jwk;
pub(crate) mod options;
pub(crate) mod runtime;
pub(crate) mod shell;
pub(crate) mod stop;
mod stream;
pub(crate) mod table;
pub(crate) mod text_file;
pub(crate) mod thumbprint;
