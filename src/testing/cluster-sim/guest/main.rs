//! A process of the simulation. The name under which the driver starts it chooses the program.

#![allow(clippy::unwrap_used, clippy::panic, reason = "only tests use it")]

mod clients;
mod falsify;
mod liar;
mod logs;
mod node;
mod orders;
mod pretender;
mod system;

use std::env;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Result, bail};

fn main() -> Result<ExitCode> {
    system::boot();
    let arguments: Vec<String> = env::args().collect();
    match Vec::from_iter(arguments.iter().map(String::as_str))[..] {
        ["aegis", ..] => return Ok(aegis_cli::main()),
        ["node", config] => node::run(Path::new(config), None)?,
        ["node", config, lying] => node::run(Path::new(config), Some(serde_json::from_str(lying)?))?,
        ["pretender", config] => pretender::run(Path::new(config))?,
        ["clients", load] => clients::run(&serde_json::from_str(load)?)?,
        _ => bail!("there is no such program: {arguments:?}"),
    }
    Ok(ExitCode::SUCCESS)
}
