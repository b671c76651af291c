//! Explains votes, decisions and clusters to people, in the same words on a terminal and in a browser.
//!
//! This crate chooses the words. Those that pages or mails show are a [`Text`](aegis_language::Text), which can be written in any
//! language. The callers arrange them: the command line in columns, a page in HTML.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

pub mod action;
pub mod advice;
pub mod answer;
pub mod approval;
mod cluster;
mod effect;
mod election;
mod labels;
pub mod meeting;
mod option_count;
mod parameters;
mod percent;
mod refusal;
mod requirement;
pub mod results;
pub mod review;
mod rules;
pub mod safe;
mod secret;
mod sentence;
pub mod series;
pub mod signing;
pub mod standing;
pub mod sums;
#[cfg(test)]
mod tests;
mod texts;
mod tiers;
pub mod time;
mod words;

pub use aegis_answers::proposals::SECRET_VOTE;
pub use cluster::bottleneck::bottleneck;
pub use cluster::comparison::{named_nodes, tables_differ};
pub use cluster::diagnosis::{
    ApiFault, DISK_FREE, Diagnosis, Examination, Finding, diagnosed_metrics, lost_quorum_remedy, missing_deciders,
    new_node, read_metrics,
};
pub use cluster::health::ClusterHealth;
pub use effect::DocumentEffect;
pub use election::{ElectionOutcome, tie_rule};
pub use labels::OptionLabels;
pub use option_count::{
    CountSheet, ElectionCount, ElectionFigures, Figure, FigureColumn, FigureTable, FundedOption, Funding,
    GreedyFunding, OptionCount, OptionNames, RaisedShares, Vacancy, runoff_order, vote_count, votes,
};
pub use refusal::{ProblemReason, refusal_sentence};
pub use requirement::{passes_if, share_of_policy};
pub use rules::{lacking_support, rules, rules_of};
pub use secret::{closed_round, ignored_delegations, missing_shares, repeated_round};
pub use sentence::{capitalised, joined, name_list, name_series, sentence, separator};
pub use texts::DecisionTexts;
pub use texts::decision::{Explanation, Row, certificate_proves, outcome_text};
pub use tiers::tier_text;
pub use words::{category_name, secret_warning, status_name};
