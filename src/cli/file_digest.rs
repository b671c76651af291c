//! Computes the digest of a file of any length.

use std::fs::File;
use std::io::{BufRead as _, BufReader};
use std::path::Path;

use aegis_crypto::Digest;
use sha2::{Digest as _, Sha256};

pub(crate) fn sha256_of(path: &Path) -> std::io::Result<Digest> {
    let (mut file, mut hasher) = (BufReader::new(File::open(path)?), Sha256::new());
    loop {
        let piece = file.fill_buf()?;
        if piece.is_empty() {
            return Ok(Digest::from_bytes(hasher.finalize().into()));
        }
        hasher.update(piece);
        let len = piece.len();
        file.consume(len);
    }
}
