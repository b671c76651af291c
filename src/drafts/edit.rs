//! A client's edit against a version, and its conversion into an operation.

use aegis_crypto::Hasher;
use aegis_ledger::AgentId;
use serde::Serialize;

use crate::clock::Version;
use crate::comments::check_request;
use crate::crdt::Crdt;
use crate::diff;
use crate::ids::{DraftText, request_hasher, short_digest};
use crate::limits::TEXT_BYTES_MAX;
use crate::refusal::{DraftRefusal, check_size};
use crate::rga::{EditKey, Splice, TextAtVersion, TextOp};

#[derive(Clone, Debug, Serialize)]
pub enum TextChange {
    Splices(Vec<Splice>),
    /// `old` is the whole text of the base version, or a passage that occurs once in it. Only the words that differ
    /// are replaced.
    Replace {
        old: String,
        new: String,
    },
}

#[derive(Clone, Debug)]
pub struct TextEdit {
    pub request: String,
    pub base: Version,
    pub field: DraftText,
    pub change: TextChange,
}

impl TextEdit {
    pub(crate) fn digest(&self, purpose: &str, author: &AgentId) -> [u8; 8] {
        let change = encoded(&(self.field, &self.change));
        short_digest(request_hasher(purpose, author, &self.request).bytes(&change))
    }

    pub(crate) fn resolve(&self, crdt: &Crdt, request: [u8; 8]) -> Result<TextOp, DraftRefusal> {
        check_request(&self.request)?;
        crdt.check_known(&self.base)?;
        let base = crdt.text(self.field).at(&self.base);
        let splices = match &self.change {
            TextChange::Splices(splices) => splices,
            TextChange::Replace { old, new } => &replacement(&base, old, new)?,
        };
        let hasher = Hasher::tagged("aegis/draft-splices/v1").bytes(&request);
        let key = EditKey { request, splices: short_digest(hasher.bytes(&encoded(&(&self.base, splices)))) };
        base.resolve(key, splices)
    }
}

pub(crate) fn encoded(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("an edit can be encoded")
}

fn replacement(base: &TextAtVersion<'_>, old: &str, new: &str) -> Result<Vec<Splice>, DraftRefusal> {
    if new.len() > old.len() {
        check_size("the text", new.len(), TEXT_BYTES_MAX)?;
    }
    let whole = base.matches(old).then_some(0);
    let start = whole.or_else(|| base.find(old)).ok_or_else(|| {
        DraftRefusal::invalid(
            "`old` must be the whole text, or a passage that occurs exactly once and that nobody has changed since",
        )
    })?;
    let mut splices = diff::splices(old, new);
    splices.iter_mut().for_each(|splice| splice.at += start);
    Ok(splices)
}
