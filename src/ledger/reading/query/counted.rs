//! Proves that a ballot was counted: its closing has the root of a tree of all ballots.

use aegis_crypto::Digest;
use aegis_crypto::merkle::{Frontier, SubtreeHashes, inclusion_proof};

use super::{ballots, closing, round};
use crate::tables::{Archive, ArchiveError};
use crate::types::{Ordinal, ProposalNo, VoteId, position_in_round};

/// The number of ballots that are read at once.
const PAGE: usize = 10_000;

/// The place of a ballot in the tree of its closing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CountedBallot {
    pub closing: Ordinal,
    /// The ballot's position in the tree, from 0.
    pub index: u64,
    /// The number of ballots in the tree.
    pub size: u64,
    pub root: Digest,
    proposal: ProposalNo,
    /// The number of ballots of earlier rounds.
    earlier_ballots: u64,
}

/// Finds a ballot of this round among the counted ones. Returns `None` if the round is not closed, or has no such ballot.
pub fn counted_ballot(
    archive: &dyn Archive,
    vote: VoteId,
    number_of_round: u32,
) -> Result<Option<CountedBallot>, ArchiveError> {
    let Some(round) = round(archive, vote.proposal, number_of_round)? else {
        return Ok(None);
    };
    let Some(closing) = closing(archive, round.closing)? else {
        return Ok(None);
    };
    let index = position_in_round(vote.number, round.earlier_ballots).checked_sub(1);
    Ok(index.filter(|index| *index < closing.ballots).map(|index| CountedBallot {
        closing: round.closing,
        index,
        size: closing.ballots,
        root: closing.ballots_root,
        proposal: vote.proposal,
        earlier_ballots: round.earlier_ballots,
    }))
}

/// The hashes of all complete subtrees over the ballots of a closing.
#[derive(Debug, Default)]
pub struct BallotTree(Vec<Vec<Digest>>);

impl BallotTree {
    /// Reads all ballots that were counted together with this one.
    pub fn read(archive: &dyn Archive, counted: &CountedBallot) -> Result<Self, ArchiveError> {
        let mut levels: Vec<Vec<Digest>> = Vec::new();
        let mut tree = Frontier::default();
        let (mut after, mut missing) = (counted.earlier_ballots, counted.size);
        while missing > 0 {
            let page = ballots(archive, counted.proposal, Some(after), PAGE)?;
            if page.items.is_empty() {
                break;
            }
            for (found, ballot) in page.items {
                after = found.number;
                if missing == 0 {
                    break;
                }
                missing = missing.saturating_sub(1);
                let leaf = aegis_crypto::merkle::leaf_hash(ballot.jws.as_bytes());
                tree.push_with(leaf, |level, _, hash| {
                    let level = usize::from(level);
                    if levels.len() <= level {
                        levels.resize_with(level.saturating_add(1), Vec::new);
                    }
                    if let Some(hashes) = levels.get_mut(level) {
                        hashes.push(hash);
                    }
                });
            }
        }
        Ok(Self(levels))
    }

    /// The number of ballots in the tree.
    pub fn size(&self) -> usize {
        self.0.first().map_or(0, Vec::len)
    }

    /// Returns the hashes on the way from a ballot to the root.
    pub fn prove(&self, counted: &CountedBallot) -> Result<Vec<Digest>, ArchiveError> {
        let proof = inclusion_proof(self, counted.index, counted.size);
        proof.map_err(|error| ArchiveError { reason: format!("the ballots of {}: {error}", counted.proposal) })
    }
}

impl SubtreeHashes for BallotTree {
    type Error = ArchiveError;

    fn node(&self, level: u8, index: u64) -> Result<Digest, ArchiveError> {
        let hashes = self.0.get(usize::from(level));
        let index = usize::try_from(index).unwrap_or(usize::MAX);
        let hash = hashes.and_then(|hashes| hashes.get(index)).copied();
        hash.ok_or_else(|| ArchiveError { reason: "some counted ballots are missing".to_owned() })
    }
}
