//! Finds the ballots that count in a bundle.

use std::collections::BTreeMap;
use std::io::{Read, Seek};

use aegis_crypto::merkle::Frontier;
use aegis_ledger::{AgentId, BallotFault, CheckedBallot, Statement};

use crate::bundle::BundleReader;
use crate::fault::{CheckFault, same};

/// Returns the last ballot of one voter.
///
/// # Errors
/// It fails in the same cases as [`last_ballots`].
pub fn last_ballot(
    bundle: impl Read + Seek + 'static,
    statement: &Statement,
    voter: &AgentId,
) -> Result<Option<CheckedBallot>, CheckFault> {
    Ok(last_ballots(bundle, statement, |it| it == voter)?.remove(voter))
}

/// Returns the last ballot of each wanted voter. `statement` must be the one that the verification of this bundle has proven.
///
/// # Errors
/// The bundle cannot be read, or has other ballots than the statement names.
pub fn last_ballots(
    bundle: impl Read + Seek + 'static,
    statement: &Statement,
    is_wanted: impl Fn(&AgentId) -> bool,
) -> Result<BTreeMap<AgentId, CheckedBallot>, CheckFault> {
    let (mut tree, mut last) = (Frontier::default(), BTreeMap::new());
    BundleReader::new(bundle).each_ballot(
        |_, ballot| {
            let claims = CheckedBallot::parse(&ballot.jws).map_err(BallotFault::Form)?;
            Ok::<_, CheckFault>((ballot.jws, claims))
        },
        |(jws, claims)| {
            tree.push_leaf(jws.as_bytes());
            if is_wanted(&claims.voter) {
                last.insert(claims.voter.clone(), claims);
            }
            Ok(())
        },
    )?;
    same("ballots' root", tree.root(), statement.ballots_root)?;
    Ok(last)
}
