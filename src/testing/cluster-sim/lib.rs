//! Runs a whole cluster from a seed, in virtual time, with faults and a liar.
//!
//! Nodes, clients and commands are processes of the binary `aegis-guest`, which has the product's code and simulates
//! the operating system below it. This library is their driver. It lets one thread of one guest run at a time, so the
//! same seed gives the same trace. A violated invariant is a panic.
//!
//! | module | job |
//! | --- | --- |
//! | [`world`] | processes, the network, disks and time |
//! | [`cluster`] | nodes and an operator in that world; scenarios use it |
//! | [`invariants`], `durability`, `recovery`, `review` | what must always be true |
//! | [`plan`], [`faults`], [`lies`], [`run`] | a run that the seed alone chooses |
//! | [`rotation`], `replacement`, `founding`, `deletions`, `backup`, [`following`] | the operator's work during such a run |
//! | [`protocol`], [`order`], [`fact`] | the messages between the driver and its guests |

#![allow(clippy::unwrap_used, clippy::panic, reason = "only tests use it")]

pub mod accidents;
mod backup;
pub mod cluster;
mod deletions;
mod durability;
pub mod fact;
pub mod faults;
pub mod following;
mod founding;
pub mod invariants;
pub mod lies;
pub mod obedience;
pub mod order;
pub mod plan;
pub mod pretender;
pub mod protocol;
pub mod recovery;
mod replacement;
mod review;
pub mod rotation;
pub mod run;
pub mod trace;
mod verdicts;
pub mod world;
