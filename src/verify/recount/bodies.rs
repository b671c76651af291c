//! Checks that a body's ballot in a parent follows from the body's own decision.
//!
//! The ballot names the digest of the body's statement, which contains the id of the body's cluster. So the parent's
//! bundle also vouches for the genesis document in the body's bundle.

use aegis_crypto::Digest;
use aegis_ledger::{BodyReport, BodyVote, CheckedBallot, Document};

use crate::checks::{Checks, VerifyError};
use crate::fault::BodyFault;
use crate::recount::ProvenBundle;

fn digest_of(bundle: &ProvenBundle) -> Digest {
    Digest::of(bundle.decision().statement.to_canonical())
}

/// Checks that each of `bodies` is the decision behind a ballot in `parent` or in another of them.
///
/// # Errors
/// A check failed.
pub fn check_bodies(
    checks: &mut Checks<'_>,
    parent: &ProvenBundle,
    bodies: &[ProvenBundle],
) -> Result<(), VerifyError> {
    // Digests cannot form a circle, so every body that is found here leads up to `parent`.
    let bundles = [parent].into_iter().chain(bodies);
    let ballots = bundles.flat_map(|bundle| bundle.body_ballots().iter());
    let mut unproven: Vec<&CheckedBallot> = ballots.collect();
    let counted = unproven.clone();
    for body in bodies {
        let what = format!("body's decision {}", body.decision().statement.proposal);
        let (proven, _) = checks.check(&what, ballot_of(body, &counted), |(ballot, report)| {
            let (voter, choice) = (&ballot.voter, ballot.said.choice().unwrap_or_default());
            format!("{voter} votes {choice} on {}: {}", ballot.proposal, report.count())
        })?;
        unproven.retain(|ballot| *ballot != proven);
    }
    unproven.iter().try_for_each(|ballot| {
        let (voter, proposal) = (&ballot.voter, ballot.proposal);
        checks.lacks(format_args!("body: no bundle shows how {voter} decided on {proposal}"))
    })
}

fn ballot_of<'b>(
    body: &ProvenBundle,
    counted: &[&'b CheckedBallot],
) -> Result<(&'b CheckedBallot, BodyReport), BodyFault> {
    let document = Document::parse(body.document()).ok();
    let vote = document.as_ref().and_then(BodyVote::shown_by);
    let expected = vote.and_then(|vote| vote.ballot(&body.decision().statement, body.result()));
    let expected = expected.ok_or(BodyFault::NoBallot)?;
    let (claims, statement) = (expected.claims, Some(digest_of(body)));
    let ballot = counted
        .iter()
        .find(|ballot| BodyReport::statement_in(&ballot.jti) == statement && ballot.voter.as_str() == claims.sub);
    let ballot = *ballot.ok_or(BodyFault::NotCounted)?;
    let is_same = (ballot.cluster_id, ballot.digest) == (claims.aud, claims.digest)
        && (ballot.proposal.to_string(), ballot.round) == (claims.proposal, claims.round)
        && (&ballot.said, ballot.justification) == (&claims.said, claims.justification_sha256);
    if is_same { Ok((ballot, expected.report)) } else { Err(BodyFault::OtherBallot(ballot.voter.clone())) }
}
