//! The random number that ties an approval to one run of a command.

use aegis_client::ClientError;
use zeroize::Zeroizing;

/// Draws a random number for one run, as text. The approval names the number's SHA-256, and so is valid only for this
/// run.
pub fn draw_run() -> Result<Zeroizing<String>, ClientError> {
    let mut run = Zeroizing::new([0_u8; 32]);
    getrandom::fill(&mut *run).map_err(ClientError::context("cannot generate a random number"))?;
    Ok(Zeroizing::new(hex::encode(*run)))
}
