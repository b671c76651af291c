//! The random number that ties an approval to one run of a command.

use zeroize::Zeroizing;

use crate::terminal::failure::Failure;

/// Draws a random number for one run, as text. The approval names the number's SHA-256, and so is valid only for this
/// run.
pub(crate) fn draw_run() -> Result<Zeroizing<String>, Failure> {
    let mut run = Zeroizing::new([0_u8; 32]);
    getrandom::fill(&mut *run).map_err(Failure::context("cannot generate a random number"))?;
    Ok(Zeroizing::new(hex::encode(*run)))
}
