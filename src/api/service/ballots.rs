//! Casts signed ballots.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use aegis_crypto::{PublicKey, Typ};
use aegis_ledger::{
    Ballot, BallotAnswer, CastReceipt, CheckedBallot, Command, Entry, FrozenTerms, Level, LogIndex,
    Principal, ProposalNo, Receipt, Refusal, SignedBallot, query,
};

use super::batch;
use super::keys::{ClaimedSigner, SignerKey, bad_signature, parse};
use super::{CallerIdentity, Service};
use crate::backend::{Backend, Consistency};
use crate::problem::Problem;

/// A ballot whose form was checked, but whose signature was not verified yet.
pub(crate) struct UncheckedBallot {
    ballot: Ballot,
    signer: ClaimedSigner,
    level: Level,
    /// The proposal, if the ballot is encrypted.
    secret_vote: Option<ProposalNo>,
}

/// The terms of secret votes, as far as this node knows them.
type SecretVotes = BTreeMap<ProposalNo, FrozenTerms>;

impl UncheckedBallot {
    pub(crate) fn new(signed: &SignedBallot<'_>, justification: Option<String>) -> Self {
        Self {
            ballot: Ballot {
                jws: signed.statement().compact().to_owned(),
                justification,
            },
            signer: signer(signed.ballot()),
            level: signed.level(),
            secret_vote: is_encrypted(signed).then_some(signed.ballot().proposal),
        }
    }
}

const fn is_encrypted(signed: &SignedBallot<'_>) -> bool {
    matches!(signed.ballot().said, BallotAnswer::Encrypted(_))
}

fn signer(checked: &CheckedBallot) -> ClaimedSigner {
    ClaimedSigner {
        agent: checked.voter.clone(),
        kid: checked.kid,
    }
}

fn known(key: SignerKey, signer: &ClaimedSigner) -> Result<PublicKey, Refusal> {
    key.known(signer, |agent| Refusal::UnknownVoter { agent })
}

/// Verifies the signature of a ballot, and the proof of an encrypted one. An invalid proof in the log would delay all
/// entries after it, on every node.
fn verify(
    backend: &dyn Backend,
    secret_votes: &SecretVotes,
    keyed: Result<(UncheckedBallot, PublicKey), Problem>,
) -> Result<Ballot, Problem> {
    let (unchecked, key) = keyed?;
    let (ballot, signatures) = (unchecked.ballot, backend.signatures());
    let jws = parse(&ballot.jws, Typ::VOTE)?;
    jws.verify_with(&key, signatures).map_err(bad_signature)?;
    if let Some(terms) = unchecked.secret_vote.and_then(|no| secret_votes.get(&no)) {
        let cluster = backend.genesis().cluster_id();
        terms.verify_ahead(cluster, &CheckedBallot::parse(&ballot.jws)?, signatures)?;
    }
    Ok(ballot)
}

impl Service {
    pub(crate) async fn cast(
        &self,
        identity: &CallerIdentity,
        signed: &SignedBallot<'_>,
        justification: Option<String>,
    ) -> Result<(LogIndex, CastReceipt), Problem> {
        let unchecked = UncheckedBallot::new(signed, justification);
        let voter = Principal::Agent(unchecked.signer.agent.clone());
        let ballot = if is_encrypted(signed) {
            let mut checked = self.check_signatures(identity, vec![Ok(unchecked)]).await?;
            checked.pop().ok_or_else(Problem::wrong_receipt)??
        } else {
            // A single signature takes less time than handing it to another thread.
            let signer = &unchecked.signer;
            let key = known(self.signer_key(identity, signer).await?, signer)?;
            let verified = signed
                .statement()
                .verify_with(&key, self.backend.signatures());
            verified.map_err(bad_signature)?;
            unchecked.ballot
        };
        self.check_level(signed.level()).await?;
        identity.identify(&voter);
        let _share = self.take_write_share(identity)?;
        let proposal = signed.ballot().proposal;
        let (index, receipt) = self.ballot_groups.cast(proposal, ballot).await?;
        let receipt = receipt.map_err(|refusal| Problem::from(refusal).at(index))?;
        Ok((index, receipt))
    }

    /// Casts several ballots. Each is accepted or refused on its own. The index is that of the log entry with the
    /// ballots, or `None` if all were refused before.
    pub(crate) async fn cast_all(
        &self,
        identity: &CallerIdentity,
        mut ballots: Vec<Result<UncheckedBallot, Problem>>,
    ) -> Result<(Option<LogIndex>, Vec<Result<CastReceipt, Problem>>), Problem> {
        for ballot in &mut ballots {
            let needed = ballot.as_ref().map_or(Level::One, |ballot| ballot.level);
            if let Err(problem) = self.check_level(needed).await {
                *ballot = Err(problem);
            }
        }
        let (good, positions) = batch::split(self.check_signatures(identity, ballots).await?);
        if good.is_empty() {
            return Ok((None, positions.fill(Vec::new())?));
        }
        let (index, receipts) = self.record(identity, good).await?;
        Ok((Some(index), positions.fill(receipts)?))
    }

    async fn record(
        &self,
        identity: &CallerIdentity,
        ballots: Vec<Ballot>,
    ) -> Result<(LogIndex, Vec<Result<CastReceipt, Refusal>>), Problem> {
        let entry = Entry {
            principal: Principal::Voters,
            request: None,
            command: Command::Cast(ballots),
        };
        match self.submit(identity, entry).await? {
            (index, Receipt::Cast(receipts)) => Ok((index, receipts)),
            _ => Err(Problem::wrong_receipt()),
        }
    }

    async fn secret_votes(
        &self,
        ballots: &[Result<UncheckedBallot, Problem>],
    ) -> Result<SecretVotes, Problem> {
        let proposals = ballots.iter().flatten().filter_map(|it| it.secret_vote);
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
        ballots: Vec<Result<UncheckedBallot, Problem>>,
    ) -> Result<Vec<Result<Ballot, Problem>>, Problem> {
        let signers = ballots.iter().flatten();
        let signers = signers.map(|ballot| ballot.signer.clone()).collect();
        let mut keys = self.signer_keys(identity, signers).await?.into_iter();
        let secret_votes = Arc::new(self.secret_votes(&ballots).await?);
        let keyed: Vec<_> = ballots
            .into_iter()
            .map(|ballot| {
                let ballot = ballot?;
                let key = keys.next().ok_or_else(Problem::wrong_receipt)?;
                let key = known(key, &ballot.signer)?;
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
                let checked: Vec<_> = piece
                    .map(|keyed| verify(&*backend, &secret_votes, keyed))
                    .collect();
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
