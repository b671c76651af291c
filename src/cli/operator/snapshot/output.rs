//! Checks what a filter has made of a snapshot, as far as this is possible without knowing the program.
//!
//! A program that uploads its input prints at most a message, which must never pass for a backup. A message can be longer
//! than the snapshot of a small cluster, so the length alone does not tell them apart.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::Read as _;
use std::path::Path;

use aegis_offline::{snapshot_summary, starts_like_backup};

use crate::terminal::failure::{Exit, Failure};

/// This much of the output is examined.
const SAMPLE_BYTES: u64 = 64 << 10;
/// A snapshot is already compressed, and each command adds digests to it. `xz -9e` saves about a quarter, and much more
/// only if many proposals have the same long text.
const SHRINK_FACTOR_MAX: u64 = 200;
/// The first bytes of a snapshot have no such repetitions, so they shrink much less.
const START_BYTES: u64 = 4 << 10;
const START_SHRINK_FACTOR_MAX: u64 = 4;
/// Encodings such as Base64 have lines of at least this length, and words are shorter.
const ENCODED_LINE_BYTES_MIN: usize = 40;
/// Hexadecimal is the encoding with the fewest different characters.
const ALPHABET_MIN: usize = 16;

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
enum OutputFault {
    #[error("wrote {output} bytes, which is too short for a snapshot of {input} bytes")]
    TooShort { input: u64, output: u64 },
    #[error("wrote {output} bytes of text, which is a message and not a snapshot")]
    Message { output: u64 },
}

/// Checks the `file` that a program has written for a snapshot of `input` bytes.
pub(super) fn check(file: &Path, input: u64, program: &[String]) -> Result<(), Failure> {
    let mut sample = Vec::new();
    let read = File::open(file).and_then(|file| {
        (&file).take(SAMPLE_BYTES).read_to_end(&mut sample)?;
        Ok(file.metadata()?.len())
    });
    let output = read.map_err(Failure::context(format!("cannot read {}", file.display())))?;
    if starts_like_backup(&sample) {
        return Ok(snapshot_summary(file, &mut drop).map(drop)?);
    }
    judge(&sample, input, output).map_err(|fault| refusal(program, &fault))
}

fn refusal(program: &[String], fault: &OutputFault) -> Failure {
    Failure::say(Exit::Failed, format_args!("`{}` {fault}", program.join(" ")))
        .advise("the program after -- must write its result to standard output; to upload a backup, use --upload")
}

fn judge(sample: &[u8], input: u64, output: u64) -> Result<(), OutputFault> {
    let of_start = input.min(START_BYTES) / START_SHRINK_FACTOR_MAX;
    if output < of_start.max(input / SHRINK_FACTOR_MAX) {
        return Err(OutputFault::TooShort { input, output });
    }
    if is_text(sample) && !is_encoded(sample) {
        return Err(OutputFault::Message { output });
    }
    Ok(())
}

/// About two fifths of compressed or encrypted bytes are invalid in UTF-8. A text in another encoding has only a few.
fn is_text(sample: &[u8]) -> bool {
    let invalid: usize = sample.utf8_chunks().map(|it| it.invalid().len()).sum();
    invalid <= sample.len() / 8 && !sample.contains(&0)
}

/// Returns true if three quarters of a text are Base64 or hexadecimal, as in the output of `age --armor`.
fn is_encoded(text: &[u8]) -> bool {
    let lines = text.split(|byte| !byte.is_ascii_alphanumeric() && !b"+/=-_".contains(byte));
    let lines = lines.filter(|line| line.len() >= ENCODED_LINE_BYTES_MIN);
    let encoded: Vec<u8> = lines.flatten().copied().collect();
    encoded.len() * 4 >= text.len() * 3 && BTreeSet::from_iter(encoded).len() >= ALPHABET_MIN
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;
    use base64::Engine as _;
    use base64::engine::general_purpose::STANDARD;

    use super::*;

    fn noise(bytes: usize) -> Vec<u8> {
        let digests = (0_u32..).flat_map(|number| *Digest::of(number.to_string()).as_bytes());
        digests.take(bytes).collect()
    }

    fn judged(input: u64, output: impl AsRef<[u8]>) -> Result<(), OutputFault> {
        let output = output.as_ref();
        judge(output, input, output.len() as u64)
    }

    #[test]
    fn compressed_encrypted_and_encoded_snapshots_pass() {
        let lines = noise(500);
        let lines: Vec<_> = lines.chunks(48).map(|it| STANDARD.encode(it)).collect();
        let armored =
            format!("-----BEGIN AGE ENCRYPTED FILE-----\n{}\n-----END AGE ENCRYPTED FILE-----\n", lines.join("\n"));
        assert_eq!(judged(700, armored), Ok(()));
        assert_eq!(judged(700, hex::encode(noise(700))), Ok(()));
        assert_eq!(judged(700, noise(400)), Ok(()));
        assert_eq!(judged(1_000_000, noise(10_000)), Ok(()));
    }

    #[test]
    fn an_output_that_is_far_too_short_is_refused() {
        for (input, output) in [(700, 0), (700, 128), (60_000, 900), (10_000_000, 40_000)] {
            let fault = judged(input, noise(output));
            assert!(matches!(fault, Err(OutputFault::TooShort { .. })), "{input}");
        }
    }

    #[test]
    fn a_message_is_refused_even_if_it_is_longer_than_the_snapshot() {
        let digest = Digest::of("file");
        for line in [
            "0".repeat(80).into_bytes(),
            "Transferred: 700 B / 700 B, 100% ✓\r".into(),
            b"\xdcbertragung abgeschlossen\n".into(),
            format!(r#"{{"bucket":"backups","name":"aegis","size":700,"sha256":"{digest}"}}"#).into(),
        ] {
            let fault = judged(700, line.repeat(30));
            assert!(matches!(fault, Err(OutputFault::Message { .. })), "{line:?}");
        }
    }
}
