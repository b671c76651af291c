//! The keys of the tables. Numbers are big-endian, so the byte order is the numeric order. Texts are prefixed by their
//! length, unless they are the last part of a key.

use aegis_crypto::{Digest, Kid};

use crate::rules::TierSet;
use crate::tables::archive::ArchiveError;
pub use crate::tables::archive::after_prefix;
use crate::types::{
    AgentId, AgentNo, Category, DelegationScope, ErasureNo, EvidenceKind, LedgerTime, Name, Ordinal, Principal,
    ProposalNo, SignatureId, SpaceId, TokenNo, VoteId,
};

pub fn number(number: u64) -> Vec<u8> {
    number.to_be_bytes().to_vec()
}

/// The key in a table with one record.
pub const fn only() -> Vec<u8> {
    Vec::new()
}

pub fn closing(ordinal: Ordinal) -> Vec<u8> {
    number(ordinal.0)
}

pub fn erasure(no: ErasureNo) -> Vec<u8> {
    number(no.0)
}

pub fn proposal(proposal: ProposalNo) -> Vec<u8> {
    number(proposal.0)
}

/// The key of a part of a proposal's list. The first part, number 0, has the same key as a list in a single record.
pub fn part(proposal: ProposalNo, part: u32) -> Vec<u8> {
    match part {
        0 => number(proposal.0),
        part => [&proposal.0.to_be_bytes()[..], &part.to_be_bytes()].concat(),
    }
}

pub fn name(name: &Name) -> Vec<u8> {
    name.as_str().as_bytes().to_vec()
}

pub(crate) fn name_of_setting(row_key: &[u8]) -> Result<Name, ArchiveError> {
    let name = str::from_utf8(row_key).ok().and_then(|name| name.parse().ok());
    name.ok_or_else(|| ArchiveError {
        reason: format!("the key of a setting has {} bytes and is not a valid name", row_key.len()),
    })
}

pub fn setting(name: &str) -> Vec<u8> {
    name.into()
}

pub fn policy(name: &Name, version: u32) -> Vec<u8> {
    [prefixed(name.as_str()), version.to_be_bytes().to_vec()].concat()
}

pub fn category(category: Category) -> Vec<u8> {
    category.as_str().as_bytes().to_vec()
}

pub fn agent_no(agent: AgentNo) -> Vec<u8> {
    agent.0.to_be_bytes().to_vec()
}

/// The key of an agent's delegation for one scope. The agent's number is the prefix of all its delegations.
pub fn delegation(agent: AgentNo, scope: DelegationScope) -> Vec<u8> {
    [agent_no(agent), scope.to_string().into_bytes()].concat()
}

pub fn token(token: TokenNo) -> Vec<u8> {
    number(token.0)
}

pub fn agent(agent: &AgentId) -> Vec<u8> {
    agent.as_str().as_bytes().to_vec()
}

pub fn vote(vote: VoteId) -> Vec<u8> {
    [vote.proposal.0.to_be_bytes(), vote.number.to_be_bytes()].concat()
}

fn prefixed(text: &str) -> Vec<u8> {
    let len = u16::try_from(text.len()).unwrap_or(u16::MAX);
    [&len.to_be_bytes()[..], text.as_bytes()].concat()
}

/// The common prefix of a voter's ballots.
pub fn voter(voter: &AgentId) -> Vec<u8> {
    prefixed(voter.as_str())
}

/// Returns the voter in a key of a voter's ballot.
pub(crate) fn voter_of(row_key: &[u8]) -> Option<&[u8]> {
    let (len, rest) = row_key.split_first_chunk::<2>()?;
    rest.get(..usize::from(u16::from_be_bytes(*len)))
}

/// The key of a ballot in the table of ballots by voter.
pub(crate) fn voter_vote(voter: &AgentId, vote: VoteId) -> Vec<u8> {
    [voter_proposal(voter, vote.proposal), vote.number.to_be_bytes().to_vec()].concat()
}

/// The common prefix of a voter's ballots on one proposal.
pub(crate) fn voter_proposal(voter: &AgentId, proposal: ProposalNo) -> Vec<u8> {
    [prefixed(voter.as_str()), proposal.0.to_be_bytes().to_vec()].concat()
}

pub fn round(proposal: ProposalNo, round: u32) -> Vec<u8> {
    [&proposal.0.to_be_bytes()[..], &round.to_be_bytes()].concat()
}

pub fn appellant(of: ProposalNo, elector: &AgentId) -> Vec<u8> {
    [proposal(of), agent(elector)].concat()
}

pub fn departure(proposal: ProposalNo, number: u32, elector: &AgentId) -> Vec<u8> {
    [round(proposal, number), agent(elector)].concat()
}

/// The key of a request with an idempotency key.
pub fn request(principal: &Principal, key: &str) -> Vec<u8> {
    [prefixed(&principal.to_string()), key.as_bytes().to_vec()].concat()
}

/// The key under which the expiry of a request is stored. `request` is the request's key.
pub fn request_expiry(expires: LedgerTime, request: &[u8]) -> Vec<u8> {
    [&expires.0.to_be_bytes()[..], request].concat()
}

/// The key of evidence of one kind against an agent, in one round of a proposal.
pub fn evidence(proposal: ProposalNo, agent: &AgentId, round: u32, kind: EvidenceKind) -> Vec<u8> {
    [&evidence_of(proposal, agent)[..], &round.to_be_bytes(), &[kind as u8]].concat()
}

pub fn space(space: &SpaceId) -> Vec<u8> {
    space.as_str().as_bytes().to_vec()
}

/// The key of a version of a rule for approvals. The newest version of a rule comes first.
pub fn approval_rule(space: Option<&SpaceId>, rule: &Name, version: u32) -> Vec<u8> {
    let space = space.map_or("", SpaceId::as_str);
    let rule = prefixed(rule.as_str());
    [prefixed(space), rule, (!version).to_be_bytes().to_vec()].concat()
}

/// The key of a space in tables that can also have a row for `default`, and the common prefix of its rules.
pub fn of_space(space: Option<&SpaceId>) -> Vec<u8> {
    prefixed(space.map_or("", SpaceId::as_str))
}

pub fn parameter(space: Option<&SpaceId>, name: &Name) -> Vec<u8> {
    subject(space, name.as_str())
}

pub fn versions_of_parameter(space: Option<&SpaceId>, name: &Name) -> Vec<u8> {
    [of_space(space), prefixed(name.as_str())].concat()
}

pub fn parameter_version(space: Option<&SpaceId>, name: &Name, version: u64) -> Vec<u8> {
    [versions_of_parameter(space, name), number(version)].concat()
}

pub fn subject(space: Option<&SpaceId>, subject: &str) -> Vec<u8> {
    [&of_space(space), subject.as_bytes()].concat()
}

pub fn verdict(space: Option<&SpaceId>, place: u64) -> Vec<u8> {
    [of_space(space), number(place)].concat()
}

/// The key of an author's window. It stays the same if only the tiers of the set or the length of its window change.
pub(crate) fn tier_window(space: Option<&SpaceId>, set: &TierSet, author: &Principal) -> Vec<u8> {
    let rule = set.rule.as_ref().map_or("", Name::as_str);
    let set = [set.name.as_str(), rule, &set.field.0].map(prefixed).concat();
    [of_space(space), set, author.to_string().into_bytes()].concat()
}

pub fn signer(space: Option<&SpaceId>, signer: &Name) -> Vec<u8> {
    [of_space(space), name(signer)].concat()
}

pub fn signature(id: SignatureId) -> Vec<u8> {
    [proposal(id.proposal), vec![id.is_built_in.into()]].concat()
}

/// The key of a slot of the signer with this id.
pub(crate) fn slot(signer: &Digest, slot: &[u8]) -> Vec<u8> {
    [signer.as_bytes(), slot].concat()
}

/// Returns the space in the key of a rule. It is empty for `default`.
pub(crate) fn space_of_rule(row_key: &[u8]) -> Option<&str> {
    voter_of(row_key).and_then(|space| str::from_utf8(space).ok())
}

/// Returns the key of a rule for approvals without its version.
pub(crate) fn rule_of(row_key: &[u8]) -> &[u8] {
    row_key.split_last_chunk::<4>().map_or(row_key, |(rule, _)| rule)
}

/// The key of the retention rule of a space for a category.
pub fn retention(space: Option<&SpaceId>, category: Category) -> Vec<u8> {
    let space = space.map_or("", SpaceId::as_str);
    [prefixed(space), category.as_str().as_bytes().to_vec()].concat()
}

/// The key of an override. Overrides are sorted by the time of their signature.
pub(crate) fn signed_override(signed_at: LedgerTime, statement: &Digest) -> Vec<u8> {
    [&signed_at.0.to_be_bytes()[..], statement.as_bytes()].concat()
}

/// The common prefix of all evidence against an agent on a proposal.
pub(crate) fn evidence_of(proposal: ProposalNo, agent: &AgentId) -> Vec<u8> {
    [&proposal.0.to_be_bytes()[..], &prefixed(agent.as_str())].concat()
}

/// The key of a judgement on an agent's conduct on a proposal.
pub fn judgement(proposal: ProposalNo, agent: &AgentId) -> Vec<u8> {
    evidence_of(proposal, agent)
}

/// Returns the agent in a key of evidence.
pub(crate) fn evidence_agent(row_key: &[u8]) -> Option<&str> {
    let (_, agent) = row_key.split_at_checked(8 + 2)?;
    let (agent, _) = agent.split_last_chunk::<5>()?;
    str::from_utf8(agent).ok()
}

/// The key under which data about a public key is stored.
pub fn kid(kid: &Kid) -> Vec<u8> {
    kid.as_str().as_bytes().to_vec()
}

/// The key of a complete subtree of the tree over the audit entries.
pub fn subtree(level: u8, position: u64) -> Vec<u8> {
    [&[level][..], &position.to_be_bytes()].concat()
}
