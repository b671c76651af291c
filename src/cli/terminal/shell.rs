//! Commands that people can paste into a shell.

pub(crate) use aegis_answers::quoted;
