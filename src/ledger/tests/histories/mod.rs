//! The [models](crate::driver::Model) of random histories.

mod any_acts;
mod coalitions;
mod governors;
mod neighbours;
mod self_service;
mod settings;
mod signers;
mod tiers;
