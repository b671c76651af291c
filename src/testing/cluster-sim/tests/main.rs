//! Scenarios in virtual time. A name that begins with `c<n>_` belongs to a fault that a released version had.

#![allow(unreachable_pub, clippy::unwrap_used, clippy::panic)]

mod accidents;
mod autopilot;
mod canaries;
mod committee;
mod deadlines;
mod deletions;
mod disks;
mod endpoints;
mod exports;
mod failed_writes;
mod false_entries;
mod false_members;
mod false_times;
mod guests;
mod histories;
mod incarnations;
mod inventory;
mod leadership;
mod levels;
mod liars;
mod lost_files;
mod meetings;
mod moments;
mod obedience;
mod recoveries;
mod restores;
mod results;
mod secret_votes;
mod seeds;
mod services;
mod silent_seats;
mod slow;
mod snapshots;
mod support;
mod verdicts;
mod witnesses;
mod words;
