//! Checkpoints: the signed size and root of a log's Merkle tree (<https://c2sp.org/tlog-checkpoint>).

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use thiserror::Error;

use super::is_control;
use crate::digest::Digest;
use crate::quoted::{Quoted, shortened};

/// The maximum size of a checkpoint's text.
pub const CHECKPOINT_BYTES_MAX: usize = 16 * 1024;

/// The text of a checkpoint: three lines, followed by optional extension lines. Each line ends with
/// a newline.
///
/// ```text
/// <origin>
/// <size, in decimal>
/// <root, in standard base64>
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckpointBody {
    origin: String,
    size: u64,
    root: Digest,
    extensions: Vec<String>,
}

/// Why a text is not a valid [`CheckpointBody`].
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum CheckpointError {
    #[error("the checkpoint has {found} bytes, more than the {CHECKPOINT_BYTES_MAX} allowed")]
    TooLong { found: usize },
    #[error(
        "the checkpoint has {found} complete lines, but needs at least three: \
         origin, size and root, each followed by a newline"
    )]
    Lines {
        /// Number of complete lines, or 0 if the text does not end with a newline.
        found: usize,
    },
    #[error("the checkpoint's origin is {}, not a line of text", Quoted(.found))]
    Origin { found: String },
    #[error(
        "the checkpoint's size is {}, not a 64-bit integer in decimal without leading zeros",
        Quoted(.found)
    )]
    Size { found: String },
    #[error(
        "the checkpoint's root is {}, not 32 bytes in standard base64 with padding",
        Quoted(.found)
    )]
    Root { found: String },
    #[error("the checkpoint's extension is {}, not a line of text", Quoted(.found))]
    Extension { found: String },
}

impl CheckpointBody {
    /// Creates the checkpoint of the log `origin` whose tree has `size` leaves and the root `root`.
    /// Fails if the origin or an extension is not a line of text, or if the text is longer than
    /// [`CHECKPOINT_BYTES_MAX`].
    pub fn new(origin: String, size: u64, root: Digest, extensions: Vec<String>) -> Result<Self, CheckpointError> {
        if !is_line(&origin) {
            let found = shortened(&origin);
            return Err(CheckpointError::Origin { found });
        }
        if let Some(extension) = extensions.iter().find(|extension| !is_line(extension)) {
            let found = shortened(extension);
            return Err(CheckpointError::Extension { found });
        }
        let body = Self { origin, size, root, extensions };
        check_length(body.to_text().len())?;
        Ok(body)
    }

    /// Parses the text of a checkpoint's note.
    pub fn parse(text: &str) -> Result<Self, CheckpointError> {
        check_length(text.len())?;
        let ended = text.strip_suffix('\n');
        let lines: Vec<&str> = ended.map(|text| text.split('\n').collect()).unwrap_or_default();
        let [origin, size, root, extensions @ ..] = lines.as_slice() else {
            return Err(CheckpointError::Lines { found: lines.len() });
        };
        Self::new(
            (*origin).to_owned(),
            parse_size(size)?,
            parse_root(root)?,
            extensions.iter().map(|line| (*line).to_owned()).collect(),
        )
    }

    pub fn to_text(&self) -> String {
        let root = STANDARD.encode(self.root);
        let mut text = format!("{}\n{}\n{root}\n", self.origin, self.size);
        for extension in &self.extensions {
            text.push_str(extension);
            text.push('\n');
        }
        text
    }

    pub fn origin(&self) -> &str {
        &self.origin
    }

    /// The number of leaves in the tree.
    pub const fn size(&self) -> u64 {
        self.size
    }

    pub const fn root(&self) -> &Digest {
        &self.root
    }

    /// The lines after the root, without their newlines.
    pub fn extensions(&self) -> &[String] {
        &self.extensions
    }
}

/// Returns the bytes that a signature of a checkpoint covers: its whole text.
pub fn signed_text(body: &CheckpointBody) -> Vec<u8> {
    body.to_text().into_bytes()
}

fn is_line(text: &str) -> bool {
    !text.is_empty() && !text.contains(is_control)
}

fn check_length(found: usize) -> Result<(), CheckpointError> {
    if found > CHECKPOINT_BYTES_MAX {
        return Err(CheckpointError::TooLong { found });
    }
    Ok(())
}

fn parse_size(text: &str) -> Result<u64, CheckpointError> {
    let size = text.parse().ok();
    size.filter(|size: &u64| size.to_string() == text).ok_or_else(|| CheckpointError::Size { found: shortened(text) })
}

fn parse_root(text: &str) -> Result<Digest, CheckpointError> {
    let bytes = STANDARD.decode(text).ok();
    let root = bytes.and_then(|bytes| bytes.try_into().ok());
    root.map(Digest::from_bytes).ok_or_else(|| CheckpointError::Root { found: shortened(text) })
}
