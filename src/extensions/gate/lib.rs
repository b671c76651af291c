//! Runs a command after named people or agents have approved exactly this command. This is `aegis gate`.
//!
//! The approval is valid for one run, since it names a random number that only this process knows. Before the command
//! starts, the receipt is verified on this machine against the genesis document, and the approval is marked as used. A
//! crash therefore never leads to a second run. If anything is in doubt, the command does not run. For a later run, the
//! number is written to a [`Ticket`].
//!
//! Only [`Action`] and [`Ticket`] know commands. [`RequiredApprovals`], [`PendingApproval`], [`Trust`] and [`use_up`]
//! work for any action.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod action;
mod asked;
mod copies;
mod environment;
mod error;
mod fixed;
mod input;
mod nodes;
mod overriding;
mod pending;
mod program;
mod receipt;
mod request;
mod run_number;
mod script;
mod ticket;

pub use action::{Action, CommandDescription, CommandRequest, CommandStart, FinishedCommand};
pub use asked::{RequiredApprovals, group_among};
pub use copies::remove_abandoned;
pub use environment::{Environment, secret_arguments};
pub use error::{ActionError, GateError};
pub use nodes::{check_nodes, different_nodes, longest_wait};
pub use overriding::{KeptOverride, overridden_version};
pub use pending::{PendingApproval, use_up};
pub use receipt::{Trust, TrustedFiles};
pub use request::GateRequest;
pub use run_number::draw_run;
pub use ticket::{Ticket, TicketedCommand};
