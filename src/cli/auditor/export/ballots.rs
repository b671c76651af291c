//! Checks the ballots of an export that are in no bundle.

use aegis_answers::votes::VoteEntry;
use aegis_crypto::Typ;
use aegis_crypto::jws::Jws;
use aegis_ledger::{BallotAnswer, CheckedBallot, Choice, Genesis, without_salt};
use anyhow::{Result, ensure};

use crate::terminal::failure::{Exit, Failure};

/// Fails unless the voter's key has signed what the record says. Returns false if the record has no key.
pub(crate) fn check_ballot(vote: &VoteEntry, genesis: &Genesis) -> Result<bool, Failure> {
    let refused = Failure::context(format!("{} is not valid", vote.vote_id));
    check(vote, genesis).map_err(|fault| refused(fault).ending(Exit::Negative))
}

fn check(vote: &VoteEntry, genesis: &Genesis) -> Result<bool> {
    let Some(key) = &vote.key else {
        return Ok(false);
    };
    let ballot = CheckedBallot::parse(&vote.signature)?;
    Jws::parse(&vote.signature, Typ::VOTE, usize::MAX)?.verify(key.public_key.public_key())?;
    if key.attestation.is_some() {
        key.bound().verify_for(&ballot.voter, genesis)?;
    }
    let is_answer = match &ballot.said {
        BallotAnswer::Choice(said) => vote
            .vote
            .as_deref()
            .is_some_and(|listed| listed == said || Choice::parse(said).is_some_and(|side| side.as_str() == listed)),
        BallotAnswer::Approvals(said) => vote.approvals.as_ref() == Some(said),
        BallotAnswer::Ranking(said) => vote.ranking.as_ref() == Some(said),
        BallotAnswer::Allocation(said) => vote.allocation.as_ref() == Some(said),
        BallotAnswer::Encrypted(said) => vote.encrypted.as_ref() == Some(said),
    };
    let signed = (ballot.cluster_id, ballot.proposal, ballot.round, &ballot.voter);
    let listed = (genesis.cluster_id(), *vote.proposal_id, vote.round, &vote.voter);
    ensure!(is_answer && signed == listed, "its voter has signed something else");
    // An older export may have kept an erased reason without its salt, so a plain reason cannot be checked.
    if let Some(salted) = &vote.salted_justification {
        ballot.check_justification(Some(salted))?;
        ensure!(vote.justification.as_deref() == Some(without_salt(salted)), "its voter has signed another reason");
    }
    Ok(true)
}
