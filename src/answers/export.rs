//! The files of a space's export, which the command line and the pages write. docs/formats/export.md describes them.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::{Name, ProposalNo, SpaceId};
use serde::{Deserialize, Serialize};

use crate::agents::Agent;
use crate::drafts::{self, DraftSummary};
use crate::meetings::{self, MeetingAnswer};
use crate::path::{Raw, Target};
use crate::proposals::Proposal;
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
pub const MEMBER_TABLE: &str = "members.csv";
pub const DECISION_TABLE: &str = "decisions.csv";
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

/// Returns the files of a meeting, each with the request for its content.
pub fn meeting_files(id: Digest) -> [(String, Target<Raw>); 3] {
    [
        ("meeting", meetings::READ.of(id).unparsed()),
        ("minutes", meetings::MINUTES.of(id).unparsed()),
        ("attendance", meetings::ATTENDANCE.of(id).unparsed()),
    ]
    .map(|(file, target)| (format!("meetings/{id}/{file}.json"), target))
}

/// Returns the file of a draft with the request for its content, unless a node that lies has sent a path as its id.
pub fn draft_file(DraftSummary { id, .. }: &DraftSummary) -> Option<(String, Target<Raw>)> {
    let is_name = id.chars().all(|it| it.is_ascii_alphanumeric() || matches!(it, '_' | '-'));
    is_name.then(|| (format!("drafts/{id}.json"), drafts::READ.of(id).unparsed()))
}

pub const MEMBER_HEADINGS: [&str; 7] = ["member", "name", "role", "status", "weight", "groups", "registered"];

pub fn member_row(member: &Agent) -> [String; 7] {
    [
        member.agent_id.to_string(),
        member.name.clone(),
        cell(member.role.as_ref()),
        member.status.to_string(),
        member.weight.to_string(),
        Vec::from_iter(member.groups.iter().map(Name::as_str)).join(", "),
        member.registered_at.timestamp().to_string(),
    ]
}

pub const DECISION_HEADINGS: [&str; 12] = [
    "proposal", "title", "result", "elected", "status", "closed", "round", "electors", "ballots", "for", "against",
    "abstain",
];

/// Returns `None` until voting has ended. `name` returns the name of the option with an id.
pub fn decision_row(
    proposal: &Proposal,
    meetings: &[MeetingAnswer],
    name: impl Fn(&str) -> String,
) -> Option<[String; 12]> {
    let state = &proposal.state;
    let outcome = state.outcome.as_ref()?;
    let drawn = meetings.iter().find_map(|meeting| meeting.drawn(*proposal.proposal_id));
    let sides = (proposal.options().is_empty() && !state.hidden).then_some(state.votes.heads);
    Some([
        proposal.proposal_id.to_string(),
        proposal.title.clone(),
        if drawn.is_some() { "decided_by_lot".to_owned() } else { outcome.to_string() },
        Vec::from_iter(proposal.elected_with(drawn.unwrap_or_default()).map(name)).join(", "),
        proposal.status.to_string(),
        cell(state.closed_at.map(|at| at.timestamp())),
        state.round.to_string(),
        cell(state.electorate_size),
        state.votes.total.to_string(),
        cell(sides.map(|it| it.r#for)),
        cell(sides.map(|it| it.against)),
        cell(sides.map(|it| it.abstain)),
    ])
}

fn cell(value: Option<impl ToString>) -> String {
    value.map(|it| it.to_string()).unwrap_or_default()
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
