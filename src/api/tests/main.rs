//! Tests the API through real connections, with a real ledger in memory.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::type_complexity,
    unreachable_pub
)]

mod advice;
mod agents;
mod approval_rules;
mod audit;
mod bundle;
mod certified;
mod client;
mod club;
mod cluster;
mod committee;
mod compression;
mod contract;
mod costs;
mod deletions;
mod drafts;
mod events;
mod exports;
mod governance;
mod graphql;
mod hostile;
mod input;
mod languages;
mod limits;
mod looks;
mod meetings;
mod nested;
mod node;
mod observed;
mod orders;
mod outcomes;
mod owasp;
mod pages;
mod people;
mod proposals;
mod rates;
mod roles;
mod schema;
mod search;
mod secret;
mod settings;
mod spaces;
mod spellings;
mod statements;
mod tools;
mod turnout;
mod votes;
mod world;
