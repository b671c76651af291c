//! The project's own files: its structure, manual, packages, and the promises to released versions.

mod architecture;
mod demo;
mod documentation;
mod imports;
mod installer;
pub mod monitoring;
pub mod packages;
mod packaging;
mod paths;
pub mod released;
