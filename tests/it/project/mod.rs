//! The project's own files: its structure, its manual, and the promises to released versions.

mod architecture;
mod documentation;
mod imports;
mod levels;
mod monitoring;
mod paths;
mod released;
