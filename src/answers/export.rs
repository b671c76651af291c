//! The files of a space's export, which the command line and the pages write. docs/formats/export.md describes them.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::{Name, ProposalNo, SpaceId};
use serde::{Deserialize, Serialize};

use crate::path::{Raw, Target};
use crate::results::{self, Decision};
use crate::{comments, governance};

pub const VERSION: &str = "1";
pub const MANIFEST: &str = "SHA256SUMS";
pub const HEAD: &str = "export.json";
pub const GENESIS: &str = "genesis.json";
pub const COMMITTEES: &str = "committees.jsonl";
pub const CHECKPOINT: &str = "checkpoint";
pub const DECISIONS: &str = "decisions.jsonl";
pub const MEMBERS: &str = "members.jsonl";
pub const DELEGATIONS: &str = "delegations.jsonl";
pub const PARAMETERS: &str = "parameters.jsonl";
pub const PROPOSALS: &str = "proposals";
/// The files in the folder of a proposal.
pub const RECORD: &str = "proposal.json";
pub const DOCUMENT: &str = "document.json";
pub const VOTES: &str = "votes.jsonl";
pub const ELECTORS: &str = "electors.jsonl";
pub const EVIDENCE: &str = "evidence.jsonl";
pub const RESULTS: &str = "results.json";
pub const VERDICT: &str = "verdict.json";
/// The ends of the names of a closing's proofs.
pub const BUNDLE: &str = ".bundle.json";
pub const CERTIFICATE: &str = ".certificate.json";

/// The content of [`HEAD`].
#[derive(Serialize, Deserialize)]
pub struct ExportHead {
    pub version: String,
    pub cluster_id: Digest,
    pub space: Name,
    /// `None` for `default`.
    pub space_id: Option<SpaceId>,
}

/// The digests of files, by their paths in the folder.
#[derive(Default, PartialEq, Eq)]
pub struct Manifest(pub BTreeMap<String, Digest>);

impl Manifest {
    /// The text, in the format of `sha256sum`.
    pub fn text(&self) -> String {
        self.0.iter().map(|(name, digest)| format!("{digest}  {name}\n")).collect()
    }

    /// Accepts only the text that [`Self::text`] writes.
    pub fn parse(text: &str) -> Option<Self> {
        let entry = |line: &str| {
            let (digest, name) = line.split_once("  ")?;
            Some((name.to_owned(), digest.parse().ok()?))
        };
        let manifest = Self(text.lines().map(entry).collect::<Option<_>>()?);
        (manifest.text() == text).then_some(manifest)
    }

    /// Describes the first file in which `found` differs from this manifest.
    pub fn difference(&self, found: &Self) -> Option<String> {
        let mut names = self.0.keys().chain(found.0.keys());
        let name = names.find(|name| self.0.get(*name) != found.0.get(*name))?;
        let fault = match (self.0.contains_key(name), found.0.contains_key(name)) {
            (true, true) => "was changed",
            (true, false) => "is missing",
            (false, _) => "is not in the manifest",
        };
        Some(format!("{} {fault}", name.escape_debug()))
    }
}

/// Returns the path of a proposal's file in the folder.
pub fn of_proposal(proposal: ProposalNo, file: &str) -> String {
    format!("{PROPOSALS}/{proposal}/{file}")
}

/// Returns the path of a closing's proof, without the end of its name. After a restore, an ordinal can be used again,
/// but not with the same log index.
pub fn of_closing(proposal: ProposalNo, ordinal: u64, index: u64) -> String {
    of_proposal(proposal, &format!("{ordinal}-{index}"))
}

/// Returns the path of a decision's proof. `end` is [`BUNDLE`] or [`CERTIFICATE`].
pub fn proof_name(listed: &Decision, end: &str) -> String {
    of_closing(*listed.proposal_id, listed.ordinal, listed.index) + end
}

/// Returns the files that a proposal has only sometimes, each with the request for its content.
pub fn follow_ups(proposal: ProposalNo) -> [(String, Target<Raw>); 4] {
    [
        (VERDICT, results::VERDICT.of(proposal)),
        ("appeal.json", governance::APPEAL.of(proposal).unparsed()),
        ("report.json", governance::EFFECTIVENESS.of(proposal).unparsed()),
        ("comments.json", comments::THREAD.of(proposal).unparsed()),
    ]
    .map(|(file, target)| (of_proposal(proposal, file), target))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_changed_byte_of_a_manifest_is_noticed() {
        let files = ["a.json", "proposals/prop_1/b.json"].map(|name| (name.to_owned(), Digest::of(name)));
        let manifest = Manifest(files.into());
        let text = manifest.text();
        assert!(Manifest::parse(&text).is_some_and(|it| it.difference(&manifest).is_none()));
        for (at, byte) in (0..text.len()).flat_map(|at| (0..=u8::MAX).map(move |byte| (at, byte))) {
            let mut changed = text.clone().into_bytes();
            changed[at] = byte;
            let parsed = Manifest::parse(&String::from_utf8_lossy(&changed));
            let is_accepted = parsed.is_some_and(|it| it.difference(&manifest).is_none());
            assert_eq!(is_accepted, changed == text.as_bytes(), "{at} {byte}");
        }
    }
}
