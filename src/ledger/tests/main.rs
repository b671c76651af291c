//! Tests of the ledger through its public interface: log entries in; answers, events and tables out.

#![allow(
    unreachable_pub,
    clippy::unwrap_used,
    clippy::panic,
    clippy::cast_possible_wrap
)]

mod admission;
mod approval_rules;
mod approvals;
mod approvers;
mod authority;
mod bounds;
mod changes;
mod clocks;
mod committee;
mod contested;
mod costs;
mod crowds;
mod deciders;
mod decisions;
mod delegation;
mod deleted_ballots;
mod deleted_spaces;
mod departures;
mod detection;
mod driver;
mod duties;
mod elections;
mod eligibility;
mod ended_requests;
mod erasures;
mod ethics;
mod forged_tables;
mod formats;
mod foundings;
mod given_keys;
mod guests;
mod hidden;
mod histories;
mod invitations;
mod key_changes;
mod keys;
mod levels;
mod lifecycle;
mod live;
mod looks;
mod lying_leaders;
mod lying_seats;
mod meetings;
mod members;
mod methods;
mod naive;
mod names;
mod openings;
mod orders;
mod overrides;
mod policies;
mod power;
mod prepared;
mod random_acts;
mod recorded;
mod recounts;
mod refusals;
mod replay;
mod reputation;
mod requests;
mod restores;
mod rounds;
mod safes;
mod samples;
mod schedule;
mod seats;
mod secret;
mod secret_elections;
mod secret_progress;
mod secret_recounts;
mod secret_shares;
mod secret_simulation;
mod series;
mod series_zones;
mod signers;
mod signing_faults;
mod signing_seats;
mod space_index;
mod spaces;
mod standing;
mod statements;
mod succession;
mod thresholds;
mod tiers;
mod trees;
mod walk;
