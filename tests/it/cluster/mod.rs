//! The plain cluster: votes, failovers, metrics, backups and restores.

mod backups;
mod cli;
mod crowd;
mod defaults;
mod events;
mod https;
mod leadership;
mod logs;
mod metrics;
mod operations;
mod pipes;
mod reading;
mod refused;
mod repeated;
mod replay;
mod survival;
