//! Signed notes and checkpoints in the formats of public transparency logs:
//! <https://c2sp.org/signed-note> and <https://c2sp.org/tlog-checkpoint>.
//!
//! A note is a text in which every line ends with a newline, followed by an empty line and one line
//! for each signature:
//!
//! ```text
//! — <key name> <standard base64 of the key id's 4 bytes and the signature>
//! ```
//!
//! A [key](NoteKey) signs the text including its last newline, without the empty line. A
//! [cosigner](NoteKey::cosigner) signs the text together with the time. Anybody may add a
//! signature, so signatures by unknown keys and of unknown kinds are kept but not checked.
//!
//! A checkpoint is a note whose text is a [`CheckpointBody`]: the name of the log, the size of the
//! tree and its root.
//!
//! A key that signs checkpoints may also sign other things, because the signed texts cannot be
//! confused: a checkpoint begins with its origin, which here starts with `aegis/`, and a cosigned
//! text with `cosignature/v1`. Neither the DSSE encoding ([`crate::dsse`]) nor the signed part of a
//! JWS ([`crate::jws`]) begins like that.
//!
//! This module is stricter than the specification where the specification leaves a choice: base64
//! must be canonical, all signatures by a known key must be valid, and the size and the number of
//! signatures are limited.

mod checkpoint;
mod key_list;
mod keys;
mod log;
mod post_quantum;

use std::collections::BTreeSet;
use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use thiserror::Error;

use crate::quoted::Quoted;
use keys::{KEY_ID_LEN, check_name};

pub use checkpoint::{CHECKPOINT_BYTES_MAX, CheckpointBody, CheckpointError, signed_text};
pub use key_list::{KeyList, KeyListError};
pub use keys::{KeyId, NameError, NoteKey, cosigned_text};
pub use log::{SeatKeys, log_origin, seat_key_name};
pub use post_quantum::{PostQuantumCosigner, PostQuantumKey, PostQuantumKeyError, PostQuantumSecret};

/// The maximum size of a note. Verifiers must accept at least 16 signatures, and 16 of the largest
/// kind (5 kB) fit.
pub const NOTE_BYTES_MAX: usize = 256 * 1024;

/// The maximum number of signatures: enough for a full committee and as many witness servers.
pub const SIGNATURES_MAX: usize = 64;

/// The beginning of a signature line: an em dash and a space.
const LINE_START: &str = "\u{2014} ";

/// Returns true for ASCII control characters below the space. A note must not contain them, except newlines.
const fn is_control(char: char) -> bool {
    char < ' '
}

/// A signature of a note, of any kind and by any key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignatureLine {
    name: String,
    key_id: KeyId,
    signature: Vec<u8>,
}

/// Why a line is not a [`SignatureLine`].
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum LineError {
    #[error("the line is not `\u{2014} <name> <signature>`")]
    Form,
    #[error("the name is invalid")]
    Name(#[source] NameError),
    #[error("the signature is not standard base64 with padding")]
    Base64,
    #[error("the signature has {found} bytes, but needs more than the {KEY_ID_LEN} of the key id")]
    TooShort { found: usize },
}

impl SignatureLine {
    /// The name of the key that should have signed.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The id of the key that should have signed.
    pub const fn key_id(&self) -> KeyId {
        self.key_id
    }

    /// Parses a line without its newline.
    fn parse(line: &str) -> Result<Self, LineError> {
        let rest = line.strip_prefix(LINE_START).ok_or(LineError::Form)?;
        let (name, encoded) = rest.split_once(' ').ok_or(LineError::Form)?;
        check_name(name).map_err(LineError::Name)?;
        let bytes = STANDARD.decode(encoded).map_err(|_| LineError::Base64)?;
        match bytes.split_first_chunk() {
            Some((key_id, signature)) if !signature.is_empty() => {
                Ok(Self { name: name.to_owned(), key_id: KeyId(*key_id), signature: signature.to_vec() })
            }
            Some(_) | None => Err(LineError::TooShort { found: bytes.len() }),
        }
    }

    fn is_by(&self, key: &NoteKey) -> bool {
        self.name == key.name() && self.key_id == key.id()
    }
}

impl fmt::Display for SignatureLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bytes = [self.key_id.0.as_slice(), &self.signature].concat();
        write!(f, "{LINE_START}{} {}", self.name, STANDARD.encode(bytes))
    }
}

/// Why a text is not a [`Note`].
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum NoteError {
    #[error("the note has {found} bytes, more than the {NOTE_BYTES_MAX} allowed")]
    TooLong { found: usize },
    #[error("the note is not valid UTF-8 at byte {offset}")]
    NotUtf8 {
        /// Position of the first invalid byte, from zero.
        offset: usize,
    },
    /// The note has a control character other than a newline, for example a carriage return.
    #[error("byte {offset} of the note is a control character other than a newline")]
    Control { offset: usize },
    #[error("the note must have a text, an empty line and signature lines, each ending with a newline")]
    Form,
    #[error("the note's text does not end in a newline")]
    TextEnd,
    #[error("the note has {found} signatures, but must have 1 to {SIGNATURES_MAX}")]
    Signatures { found: usize },
    #[error("signature line {number} of the note is invalid")]
    Line { number: usize, source: LineError },
}

/// Why the signatures of a note are not accepted.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum VerifyNoteError {
    /// A signature line names a known key, but its signature is invalid. Anybody can add such a line, so the key's
    /// owner need not be at fault.
    #[error("the note's signature by {} ({id}) does not verify", Quoted(.name))]
    BadSignature { name: String, id: KeyId },
    /// All signatures are by unknown keys, so the note proves nothing.
    #[error("none of the note's {signatures} signatures is by one of the {keys} known keys")]
    NoKnownKey { signatures: usize, keys: usize },
}

/// A text with signatures. They are valid only after [`Note::verify`] has succeeded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    text: String,
    signatures: Vec<SignatureLine>,
}

impl Note {
    /// Creates a note from a text and its signatures.
    /// Fails if the text does not end with a newline or has control characters, if there are no
    /// signatures or more than [`SIGNATURES_MAX`], or if the note is longer than
    /// [`NOTE_BYTES_MAX`].
    pub fn new(text: String, signatures: Vec<SignatureLine>) -> Result<Self, NoteError> {
        if !text.ends_with('\n') {
            return Err(NoteError::TextEnd);
        }
        check_controls(&text)?;
        check_count(signatures.len())?;
        let note = Self { text, signatures };
        check_length(note.to_text().len())?;
        Ok(note)
    }

    /// Parses a note. The text ends before the last empty line.
    pub fn parse(note: &[u8]) -> Result<Self, NoteError> {
        check_length(note.len())?;
        let note = std::str::from_utf8(note).map_err(|error| NoteError::NotUtf8 { offset: error.valid_up_to() })?;
        check_controls(note)?;
        let (text, lines) = note.rsplit_once("\n\n").ok_or(NoteError::Form)?;
        let lines = lines.strip_suffix('\n').ok_or(NoteError::Form)?;
        check_count(lines.split('\n').count())?;
        let signatures = (1_usize..)
            .zip(lines.split('\n'))
            .map(|(number, line)| SignatureLine::parse(line).map_err(|source| NoteError::Line { number, source }));
        Ok(Self { text: format!("{text}\n"), signatures: signatures.collect::<Result<_, _>>()? })
    }

    /// Returns the note as text, with the same bytes that [`Note::parse`] read.
    pub fn to_text(&self) -> String {
        let mut note = format!("{}\n", self.text);
        for line in &self.signatures {
            note.push_str(&line.to_string());
            note.push('\n');
        }
        note
    }

    /// The signed text. Do not trust it before [`Note::verify`].
    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn signatures(&self) -> &[SignatureLine] {
        &self.signatures
    }

    /// Returns the keys in `keys` that have signed the text. Signatures whose name and key id do
    /// not both match a known key are ignored.
    /// Fails if a signature by one of `keys` is invalid, or if none of `keys` has signed.
    pub fn verify<'k>(&self, keys: &'k [NoteKey]) -> Result<BTreeSet<&'k NoteKey>, VerifyNoteError> {
        let mut signers = BTreeSet::new();
        for key in keys {
            for line in self.signatures.iter().filter(|line| line.is_by(key)) {
                if !key.has_signed(&self.text, &line.signature) {
                    return Err(VerifyNoteError::BadSignature { name: key.name().to_owned(), id: key.id() });
                }
                signers.insert(key);
            }
        }
        if signers.is_empty() {
            return Err(VerifyNoteError::NoKnownKey { signatures: self.signatures.len(), keys: keys.len() });
        }
        Ok(signers)
    }
}

fn check_length(found: usize) -> Result<(), NoteError> {
    if found > NOTE_BYTES_MAX {
        return Err(NoteError::TooLong { found });
    }
    Ok(())
}

fn check_controls(text: &str) -> Result<(), NoteError> {
    let control = |char| is_control(char) && char != '\n';
    match text.find(control) {
        Some(offset) => Err(NoteError::Control { offset }),
        None => Ok(()),
    }
}

fn check_count(found: usize) -> Result<(), NoteError> {
    if found == 0 || found > SIGNATURES_MAX {
        return Err(NoteError::Signatures { found });
    }
    Ok(())
}

#[cfg(test)]
mod tests;
