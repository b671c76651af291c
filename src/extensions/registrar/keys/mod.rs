//! The keys of members: further devices, recovery codes and replacements.

pub(crate) mod devices;
pub(crate) mod key_list;
pub(crate) mod qr;
pub(crate) mod replacement;
pub(crate) mod waiting_keys;
