//! The bodies of requests and answers. These types are separate from the ledger's records, so a
//! change of a record does not change what clients see.

pub(crate) mod analysis;
pub(crate) mod audit;
pub(crate) mod cluster;
pub(crate) mod committee;
pub(crate) mod text;

pub(crate) use aegis_answers::schema;
