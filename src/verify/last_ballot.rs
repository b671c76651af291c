//! Finds the ballot of a voter that counts in a bundle.

use std::io::{Read, Seek};

use aegis_crypto::merkle::Frontier;
use aegis_ledger::{AgentId, BallotFault, CheckedBallot, Statement};

use crate::bundle::BundleReader;
use crate::fault::{CheckFault, same};

/// Returns the last ballot of a voter. `statement` must be the one that the verification of this bundle has proven.
///
/// # Errors
/// The bundle cannot be read, or has other ballots than the statement names.
pub fn last_ballot(
    bundle: impl Read + Seek + 'static,
    statement: &Statement,
    voter: &AgentId,
) -> Result<Option<CheckedBallot>, CheckFault> {
    let (mut tree, mut last) = (Frontier::default(), None);
    BundleReader::new(bundle).each_ballot(
        |_, ballot| {
            let claims = CheckedBallot::parse(&ballot.jws).map_err(BallotFault::Form)?;
            Ok::<_, CheckFault>((ballot.jws, claims))
        },
        |(jws, claims)| {
            tree.push_leaf(jws.as_bytes());
            if claims.voter == *voter {
                last = Some(claims);
            }
            Ok(())
        },
    )?;
    same("ballots' root", tree.root(), statement.ballots_root)?;
    Ok(last)
}
