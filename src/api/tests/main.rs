//! Tests the API through real connections, with a real ledger in memory.

#![allow(clippy::unwrap_used, clippy::panic, clippy::type_complexity, unreachable_pub)]

mod agents;
mod approval_rules;
mod audit;
mod bundle;
mod certified;
mod cluster;
mod committee;
mod compression;
mod contract;
mod costs;
mod events;
mod exports;
mod first_vote;
mod governance;
mod hostile;
mod input;
mod levels;
mod limits;
mod meetings;
mod observed;
mod orders;
mod owasp;
mod people;
mod proposals;
mod rates;
mod roles;
mod rule_words;
mod schema;
mod search;
mod settings;
mod spaces;
mod spellings;
mod statements;
mod support;
mod turnout;
mod values;
mod votes;

use aegis_api::front::NO_FRONTS as FRONTS;
