//! The tests of the whole program: one binary, with a module for each property.

#![allow(
    unreachable_pub,
    clippy::unwrap_used,
    clippy::panic,
    clippy::print_stderr
)]

mod analyser;
mod approval_rules;
mod approvals;
mod architecture;
mod auditors;
mod authors;
mod autopilot;
mod backups;
mod ballot;
mod bench;
mod board_elections;
mod cli;
mod clients;
mod clocks;
mod cluster;
mod committee;
mod compose;
mod crowd;
mod deadlines;
mod deciders;
mod demo;
mod disk;
mod doctor;
mod documentation;
mod drill;
mod emergencies;
mod enrolment;
mod erasures;
mod events;
mod everything;
mod examples;
mod faults;
mod forked;
mod forks;
mod four;
mod generated;
mod guide;
mod https;
mod imports;
mod leadership;
mod liars;
mod load;
mod logs;
mod metrics;
mod mirrors;
mod models;
mod monitoring;
mod names;
mod networks;
mod notify;
mod observed;
mod one_key;
mod operations;
mod orders;
mod packages;
mod packaging;
mod pages;
mod partitions;
mod paths;
mod pipelines;
mod reading;
mod receipts;
mod recovery;
mod refused;
mod released;
mod remedies;
mod repeated;
mod replay;
mod restores;
mod rights;
mod rulebook;
mod running;
mod seats;
mod secret;
mod secret_checks;
mod secret_voters;
mod server;
mod signers;
mod standing;
mod survival;
mod thresholds;
mod tools;
mod traces;
mod trial;
mod upgrade;
mod witnesses;
mod zones;
