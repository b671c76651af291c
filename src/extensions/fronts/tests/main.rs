//! Tests pages, GraphQL and MCP, and that they show what the API shows.

#![allow(clippy::unwrap_used, clippy::panic, clippy::type_complexity, unreachable_pub)]

mod advice;
mod club;
mod cluster;
mod deletions;
mod digits;
mod drafts;
mod graphql;
mod hidden;
mod languages;
mod looks;
mod meetings;
mod nested;
mod outcomes;
mod pages;
mod records;
mod secret;
#[path = "../../../api/tests/support/mod.rs"]
mod support;
mod tools;

const FRONTS: aegis_api::front::Fronts = aegis_fronts::routes;
