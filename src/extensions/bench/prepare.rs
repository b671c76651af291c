//! Prepares the ballots of a measurement. Each agent signs one for each proposal.

use std::num::NonZeroUsize;

use aegis_answers::proposals::BallotForm;
use aegis_answers::votes::Vote;
use aegis_client::encryption::CommitteeSource;
use aegis_client::encryption::Encrypter;
use aegis_client::temporary::{TemporaryAgent, TemporaryAgents};
use aegis_client::{CheckedBallotForm, Client, Reporter, VoterInput};
use aegis_ledger::{AgentId, BallotAnswer, Choice};
use bytes::Bytes;
use serde::Serialize;

use super::opened::OpenedProposals;
use crate::error::BenchError;

/// Returns the answer that a voter signs.
type Answers<'a> = &'a (dyn Fn(&AgentId) -> Result<BallotAnswer, BenchError> + Sync);

/// How many ballots to sign, and how many to send in one request.
pub struct BallotPlan {
    /// The total number of ballots.
    pub ballots: usize,
    /// The number of ballots in a request.
    pub batch: usize,
    pub is_secret: bool,
}

#[derive(Serialize)]
struct BallotBatch<'b> {
    votes: Vec<Vote<'b>>,
}

impl BallotPlan {
    /// Opens proposals, and writes the request bodies.
    pub async fn prepare(
        &self,
        reporter: &mut dyn Reporter,
        client: &Client,
        agents: &TemporaryAgents<'_>,
        opened: &OpenedProposals,
    ) -> Result<Vec<Bytes>, BenchError> {
        let forms = self.open_proposals(reporter, client, agents, opened).await?;
        let count = self.ballots.min(forms.len() * agents.all().len());
        reporter.report(&format!("signing {count} ballots"))?;
        let encrypter = match forms.first() {
            Some(first) => Encrypter::new(client, first, || Ok(CommitteeSource::Nodes)).await?,
            None => None,
        };
        let said = BallotAnswer::from(Choice::For.as_str());
        let answer = |voter: &AgentId| match &encrypter {
            Some(encrypter) => Ok(BallotAnswer::Encrypted(encrypter.encrypt(voter, &said)?.0)),
            None => Ok(said.clone()),
        };
        let forms: Vec<_> = forms.iter().map(|checked| checked.form.clone()).collect();
        self.sign(agents.all(), &forms, &answer)
    }

    async fn open_proposals(
        &self,
        reporter: &mut dyn Reporter,
        client: &Client,
        agents: &TemporaryAgents<'_>,
        opened: &OpenedProposals,
    ) -> Result<Vec<CheckedBallotForm>, BenchError> {
        let proposals = if self.is_secret { 1 } else { self.ballots.div_ceil(agents.all().len().max(1)) };
        let total = u64::try_from(proposals).unwrap_or(u64::MAX);
        let mut progress = reporter.begin("proposals", total);
        let mut forms = Vec::with_capacity(proposals);
        for number in 1..=total {
            // The other agents are guests of the host, so naming the host includes them in the electorate.
            let everyone = vec![agents.host()?.id.as_str()];
            let title = format!("Measurement {number}");
            let proposal = opened.open(client, title, everyone, self.is_secret).await?;
            forms.push(CheckedBallotForm::read(client, &proposal).await?);
            progress(number)?;
        }
        Ok(forms)
    }

    /// Signs the ballots on all cores. The result is in the order in which they are sent: proposal by proposal.
    fn sign(
        &self,
        voters: &[TemporaryAgent],
        forms: &[BallotForm],
        answer: Answers<'_>,
    ) -> Result<Vec<Bytes>, BenchError> {
        let pairs: Vec<(&BallotForm, &TemporaryAgent)> =
            forms.iter().flat_map(|form| voters.iter().map(move |voter| (form, voter))).take(self.ballots).collect();
        let requests: Vec<&[(&BallotForm, &TemporaryAgent)]> = pairs.chunks(self.batch).collect();
        let threads = std::thread::available_parallelism().map_or(1, NonZeroUsize::get);
        let share = requests.len().div_ceil(threads).max(1);
        std::thread::scope(|scope| {
            let shares: Vec<_> = requests
                .chunks(share)
                .map(|share| scope.spawn(|| share.iter().map(|votes| self.body(votes, answer)).collect::<Vec<_>>()))
                .collect();
            shares
                .into_iter()
                .flat_map(|share| match share.join() {
                    Ok(bodies) => bodies,
                    Err(panic) => std::panic::resume_unwind(panic),
                })
                .collect()
        })
    }

    fn body(&self, pairs: &[(&BallotForm, &TemporaryAgent)], answer: Answers<'_>) -> Result<Bytes, BenchError> {
        let mut votes: Vec<Vote<'_>> = Vec::with_capacity(pairs.len());
        for (form, voter) in pairs {
            let input = VoterInput { said: answer(&voter.id)?, ..VoterInput::plain(Choice::For) };
            votes.push(voter.signer().vote(form, &input));
        }
        let body = match votes.pop() {
            Some(only) if votes.is_empty() && self.batch == 1 => serde_json::to_vec(&only),
            last => {
                votes.extend(last);
                serde_json::to_vec(&BallotBatch { votes })
            }
        };
        Ok(body.expect("ballots serialize").into())
    }
}

#[cfg(test)]
mod tests {
    use aegis_answers::Text;
    use aegis_ledger::ProposalNo;
    use std::collections::BTreeSet;

    use aegis_crypto::{Digest, SecretKey};
    use serde_json::Value;

    use super::*;

    fn bodies(ballots: usize, batch: usize) -> Vec<Value> {
        let prepared = BallotPlan { ballots, batch, is_secret: false };
        let voters = (1..=5).map(|number| TemporaryAgent {
            id: format!("bench:{number}").parse().unwrap(),
            key: SecretKey::generate().unwrap(),
        });
        let voters: Vec<_> = voters.collect();
        let forms: Vec<BallotForm> = (1..=3)
            .map(|number| BallotForm {
                aud: Digest::ZERO,
                proposal: Text(ProposalNo(number)),
                digest: Digest::ZERO,
                round: 1,
            })
            .collect();
        let bodies = prepared.sign(&voters, &forms, &|_| Ok("for".into())).unwrap();
        bodies.iter().map(|body| serde_json::from_slice(body).unwrap()).collect()
    }

    #[test]
    fn all_prepared_ballots_are_different() {
        let bodies = bodies(13, 1);
        let signatures: BTreeSet<_> =
            bodies.iter().map(|body| body["signature"].as_str().unwrap().to_owned()).collect();
        assert_eq!((bodies.len(), signatures.len()), (13, 13));
        assert_eq!(bodies[0]["proposal_id"], "prop_1");
        assert_eq!(bodies[12]["proposal_id"], "prop_3");
    }

    #[test]
    fn a_batch_with_a_single_ballot_is_a_list_too() {
        let sizes: Vec<_> = bodies(9, 4).iter().map(|body| body["votes"].as_array().unwrap().len()).collect();
        assert_eq!(sizes, [4, 4, 1]);
    }
}
