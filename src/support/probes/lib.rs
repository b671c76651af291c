//! The health checks and metrics of the services that run beside a cluster, such as the registrar and the notifier.
//!
//! A service consists of tasks. A task holds a [`Setback`] for each piece of work that it cannot finish, and drops it
//! when the work is done or no longer needed. `/readyz` and `/metrics` report the oldest setback of each task.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod health;
pub mod metrics;
pub mod process;
mod routes;
mod task;

pub use health::ServiceHealth;
pub use routes::{metric_names, routes};
pub use task::{Setback, WatchedTask};
