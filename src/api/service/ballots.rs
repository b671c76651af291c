//! Casts signed ballots.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use aegis_crypto::{PublicKey, Signatures};
use aegis_ledger::{
    Archive, CastReceipt, FrozenTerms, LogIndex, Principal, ProposalNo, ReceivedBallot, Refusal, query,
};

use super::keys::{ClaimedSigner, SignerKey, bad_signature};
use super::rates::RateExceeded;
use super::repetitions::{CastBallot, cast_new};
use super::{CallerIdentity, Service, batch};
use crate::backend::{Backend, Consistency};
use crate::problem::Problem;

/// The terms of secret votes, as far as this node knows them.
type SecretVotes = BTreeMap<ProposalNo, FrozenTerms>;

fn signer(ballot: &ReceivedBallot) -> ClaimedSigner {
    let checked = ballot.signed.ballot();
    ClaimedSigner { agent: checked.voter.clone(), kid: checked.kid }
}

fn known(key: SignerKey, signer: &ClaimedSigner) -> Result<PublicKey, Refusal> {
    key.known(signer, |agent| Refusal::UnknownVoter { agent })
}

/// Verifies the signature of a ballot, and the proof of an encrypted one. An invalid proof in the log would delay all
/// entries after it, on every node.
fn verify(
    backend: &dyn Backend,
    secret_votes: &SecretVotes,
    (ballot, key): (ReceivedBallot, PublicKey),
) -> Result<ReceivedBallot, Problem> {
    let signed = &ballot.signed;
    let verified = if backend.needs_hints() {
        signed.verify_for_others(&key)
    } else {
        signed.verify(&key, &Signatures::default())
    };
    verified.map_err(bad_signature)?;
    let terms = secret_votes.get(&signed.ballot().proposal);
    if let Some(terms) = terms.filter(|_| signed.is_encrypted()) {
        terms.verify_ahead(backend.genesis().cluster_id(), signed, None, backend.signatures())?;
    }
    Ok(ballot)
}

/// Returns true if a ballot would be its voter's first in a round. This verifies no signature.
pub(super) fn is_first(backend: &dyn Backend, archive: &dyn Archive, ballot: &ReceivedBallot) -> Result<bool, Problem> {
    let now = query::core(archive)?.time.max(backend.now());
    let (checked, reason) = (ballot.signed.ballot(), ballot.justification.as_deref());
    Ok(query::is_first_ballot(archive, backend.genesis(), checked, reason, now)?)
}

/// Returns true if the cluster has a committee, and a vote has not ended by this node's clock, whatever the leader says.
pub(crate) fn is_open_by_own_clock(
    backend: &dyn Backend,
    archive: &dyn Archive,
    proposal: ProposalNo,
) -> Result<bool, Problem> {
    Ok(query::is_open_by_clock(archive, proposal, backend.now())?
        && query::newest_committee(archive, backend.genesis())?.is_some())
}

impl Service {
    pub(crate) async fn cast(
        &self,
        identity: &CallerIdentity,
        ballot: ReceivedBallot,
    ) -> Result<(LogIndex, CastReceipt), Problem> {
        let _turn = self.write_turn(identity, 1, Some(&ballot)).await?;
        let signer = signer(&ballot);
        let ballot = if ballot.signed.is_encrypted() {
            let mut checked = self.check_signatures(identity, vec![Ok(ballot)]).await?;
            checked.pop().ok_or_else(Problem::wrong_receipt)??
        } else {
            // A single signature takes less time than handing it to another thread.
            let key = known(self.signer_key(identity, &signer).await?, &signer)?;
            verify(&*self.backend, &SecretVotes::new(), (ballot, key))?
        };
        identity.identify(&Principal::Agent(signer.agent));
        if let Err(exceeded) = self.rates.admit_write(identity) {
            self.only_first_ballots(identity, vec![Ok(ballot.clone())], exceeded).await?;
        }
        let cast = self.ballot_groups.cast(ballot).await?;
        let index = cast.index;
        Ok((index, self.settle(identity, cast).await.map_err(|problem| problem.at(index))?))
    }

    /// Charges a wasted write to its caller, and returns the answer for the voter.
    async fn settle(&self, identity: &CallerIdentity, cast: CastBallot) -> Result<CastReceipt, Problem> {
        if cast.is_wasted {
            self.rates.count_refusal(identity);
        }
        match cast.receipt {
            Ok(receipt) => Ok(receipt),
            Err(refusal) => Err(self.problem_with_ballot(refusal).await),
        }
    }

    /// Refuses the ballots of a caller that has exceeded a rate, except the first ballot of each voter in a round. Fails if
    /// none is left.
    async fn only_first_ballots(
        &self,
        identity: &CallerIdentity,
        mut ballots: Vec<Result<ReceivedBallot, Problem>>,
        exceeded: RateExceeded,
    ) -> Result<Vec<Result<ReceivedBallot, Problem>>, Problem> {
        let view = self.backend.view(Consistency::Linearizable).await?;
        let backend = Arc::clone(&self.backend);
        let sift = move |archive: &dyn Archive| {
            for item in &mut ballots {
                let Ok(ballot) = item else { continue };
                if !is_first(&*backend, archive, ballot)? {
                    *item = Err(exceeded.into());
                }
            }
            if ballots.iter().any(Result::is_ok) { Ok(ballots) } else { Err(exceeded.into()) }
        };
        self.off_thread(identity.holder(), view, sift).await
    }

    /// A node turns no voter away while the vote is open by its own clock. The validators have got the ballot, and object
    /// with it.
    async fn problem_with_ballot(&self, refusal: Refusal) -> Problem {
        let Refusal::VotingClosed { proposal, .. } = refusal else {
            return refusal.into();
        };
        // The leader's answer can arrive before the closing.
        for consistency in [Consistency::Stale, Consistency::Linearizable] {
            let is_open = async {
                let view = self.backend.view(consistency).await?;
                is_open_by_own_clock(&*self.backend, &*view.archive, proposal)
            };
            match is_open.await {
                Ok(true) => {}
                Ok(false) => return refusal.into(),
                Err(problem) => return problem,
            }
        }
        Problem::closed_early()
    }

    /// Casts several ballots. Each is accepted or refused on its own. The state at the index has all results. There
    /// is no index if all ballots were refused before the log.
    pub(crate) async fn cast_all(
        &self,
        identity: &CallerIdentity,
        ballots: Vec<Result<ReceivedBallot, Problem>>,
    ) -> Result<(Option<LogIndex>, Vec<Result<CastReceipt, Problem>>), Problem> {
        let _turn = self.write_turn(identity, ballots.len(), ballots.iter().flatten().next()).await?;
        let mut ballots = self.check_signatures(identity, ballots).await?;
        if let Err(exceeded) = self.rates.admit_write(identity) {
            ballots = self.only_first_ballots(identity, ballots, exceeded).await?;
        }
        let (good, positions) = batch::split(ballots);
        if good.is_empty() {
            return Ok((None, positions.fill::<_, Problem>(Vec::new())?));
        }
        identity.identify(&Principal::Voters);
        let cast = cast_new(&*self.backend, good).await?;
        let index = cast.iter().map(|it| it.index).max();
        let mut results = Vec::with_capacity(cast.len());
        for ballot in cast {
            results.push(self.settle(identity, ballot).await);
        }
        Ok((index, positions.fill(results)?))
    }

    async fn secret_votes(&self, ballots: &[Result<ReceivedBallot, Problem>]) -> Result<SecretVotes, Problem> {
        let encrypted = ballots.iter().flatten().filter(|it| it.signed.is_encrypted());
        let proposals = encrypted.map(|it| it.signed.ballot().proposal);
        let mut secret_votes = SecretVotes::new();
        for no in proposals.collect::<BTreeSet<_>>() {
            let view = self.backend.view(Consistency::Stale).await?;
            let terms = query::proposal(&*view.archive, no)?.and_then(|it| it.record.frozen);
            secret_votes.extend(terms.map(|terms| (no, terms)));
        }
        Ok(secret_votes)
    }

    /// Verifies the signatures and proofs of a batch in parallel, on threads that do not serve connections.
    async fn check_signatures(
        &self,
        identity: &CallerIdentity,
        ballots: Vec<Result<ReceivedBallot, Problem>>,
    ) -> Result<Vec<Result<ReceivedBallot, Problem>>, Problem> {
        let signers = ballots.iter().flatten().map(signer).collect();
        let mut keys = self.signer_keys(identity, signers).await?.into_iter();
        let secret_votes = Arc::new(self.secret_votes(&ballots).await?);
        let keyed: Vec<Result<_, Problem>> = ballots
            .into_iter()
            .map(|ballot| {
                let ballot = ballot?;
                let key = keys.next().ok_or_else(Problem::wrong_receipt)?;
                let key = known(key, &signer(&ballot))?;
                Ok((ballot, key))
            })
            .collect();
        let mut rest = keyed.into_iter();
        let piece_len = rest.len().div_ceil(self.cores);
        let mut pieces = Vec::with_capacity(self.cores);
        while rest.len() > 0 {
            let piece: Vec<_> = rest.by_ref().take(piece_len).collect();
            let turn = self.signature_queue.wait(identity.holder()).await;
            let (backend, secret_votes) = (Arc::clone(&self.backend), Arc::clone(&secret_votes));
            pieces.push(tokio::task::spawn_blocking(move || {
                let piece = piece.into_iter();
                let checked: Vec<_> = piece.map(|keyed| verify(&*backend, &secret_votes, keyed?)).collect();
                drop(turn);
                checked
            }));
        }
        let mut checked = Vec::new();
        for piece in pieces {
            checked.extend(piece.await.map_err(Problem::task_failed)?);
        }
        Ok(checked)
    }
}
