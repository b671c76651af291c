//! The file that proves that an entry is in a transparency log (<https://c2sp.org/tlog-proof>).

use std::fmt;

use aegis_crypto::Digest;
use aegis_crypto::note::Note;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

const FIRST_LINE: &str = "c2sp.org/tlog-proof@v1";

/// An inclusion proof under a checkpoint with quantum-safe cosignatures. Nothing in it is verified yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TlogProof {
    /// The signed lists of keys, oldest first. The file has them as its extra data, in a JSON array of texts.
    pub key_lists: Vec<String>,
    /// The number of the audit entry.
    pub index: u64,
    pub path: Vec<Digest>,
    pub checkpoint: Note,
}

impl TlogProof {
    /// Returns `None` unless the bytes have the form of a proof.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let (head, checkpoint) = str::from_utf8(bytes).ok()?.split_once("\n\n")?;
        let mut lines = head.split('\n').peekable();
        lines.next().filter(|line| *line == FIRST_LINE)?;
        let extra = lines.next_if(|line| line.starts_with("extra "));
        let key_lists = match extra.and_then(|line| line.strip_prefix("extra ")) {
            Some(extra) => serde_json::from_slice(&STANDARD.decode(extra).ok()?).ok()?,
            None => Vec::new(),
        };
        let index = lines.next()?.strip_prefix("index ")?.parse().ok()?;
        let hash = |line| STANDARD.decode(line).ok()?.try_into().ok();
        let path = lines.map(|line| hash(line).map(Digest::from_bytes));
        Some(Self {
            key_lists,
            index,
            path: path.collect::<Option<_>>()?,
            checkpoint: Note::parse(checkpoint.as_bytes()).ok()?,
        })
    }
}

impl fmt::Display for TlogProof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let extra = serde_json::Value::from(self.key_lists.as_slice()).to_string();
        writeln!(f, "{FIRST_LINE}\nextra {}", STANDARD.encode(extra))?;
        writeln!(f, "index {}", self.index)?;
        for hash in &self.path {
            writeln!(f, "{}", STANDARD.encode(hash))?;
        }
        write!(f, "\n{}", self.checkpoint.to_text())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn proof() -> TlogProof {
        TlogProof {
            key_lists: vec!["a\n\nb\n".to_owned()],
            index: 12,
            path: vec![Digest::ZERO, Digest::of("sibling")],
            checkpoint: Note::parse("log\n\n\u{2014} w AAAAAAA=\n".as_bytes()).unwrap(),
        }
    }

    proptest! {
        #[test]
        fn whatever_is_read_can_be_written_and_read_again(at in 0..170_usize, byte: u8) {
            let mut bytes = proof().to_string().into_bytes();
            prop_assert_eq!(TlogProof::parse(&bytes), Some(proof()));
            let at = at % bytes.len();
            bytes[at] = byte;
            if let Some(read) = TlogProof::parse(&bytes) {
                prop_assert_eq!(TlogProof::parse(read.to_string().as_bytes()), Some(read));
            }
        }
    }
}
