//! Measures how long decisions take, from the proposal to the certificate.
//!
//! Each decision is proposed, opened, voted on by all of its agents and certified before the next one begins. The
//! measured time includes signing the ballots. With `--together`, all ballots except the last one of each decision are
//! cast beforehand. The measured time is then that of certifying all decisions at once. With `--settled`, every node
//! applies all other ballots before the last ones are cast, so only the closing is measured.

use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::time::Duration;

use aegis_answers::agents;
use aegis_answers::proposals::BallotForm;
use aegis_answers::votes::Vote;
use aegis_client::temporary::{TemporaryAgent, TemporaryAgents};
use aegis_client::{CheckedBallotForm, Client, ClientError, Reporter, VoterInput};
use aegis_ledger::{BATCH_MAX, Choice};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use hdrhistogram::Histogram;
use serde::Serialize;
use tokio::time::Instant;

use super::cpu::CpuTimes;
use super::load::histogram;
use super::opened::OpenedProposals;
use super::report::{Latencies, MeasuredRun, ms};
use super::{PATIENCE, us};
use crate::error::BenchError;
use crate::measurement::Measurement;

/// The pause between two requests for the number of certificates, with `--together`.
const POLL: Duration = Duration::from_millis(1);
/// The time that a committee member gets to count the ballots that its node has applied.
const COUNTED_WITHIN: Duration = Duration::from_secs(2);
/// The most requests that are sent at the same time.
const IN_FLIGHT: usize = 16;

/// The most agents that a proposal's document can name. To include all agents of a measurement, the document names only
/// their host.
const NAMED_MAX: usize = 2_000;

/// The result of a run.
#[derive(Debug, Serialize)]
pub struct DecisionRun {
    agents: usize,
    decisions: u32,
    batch: usize,
    together: bool,
    /// From the first request to the last certificate, in microseconds.
    elapsed_us: u64,
    /// The CPU time of the processes that `--pids` names, in microseconds.
    cpu_us: u64,
    /// From the proposal to the data that ballots must contain.
    opening: Latencies,
    /// From the data for ballots to the answer to the last ballot.
    voting: Latencies,
    /// From the answer to the last ballot to the certificate.
    certifying: Latencies,
    /// From the proposal to the certificate.
    whole: Latencies,
}

/// The decisions to measure.
pub struct DecisionPlan<'p> {
    /// The number of agents that vote, for each run.
    pub agents: &'p [u32],
    pub decisions: u32,
    /// The number of ballots in a request.
    pub batch: u32,
    /// Whether the last ballots of all decisions are cast at the same time.
    pub together: bool,
    /// The nodes that must apply all other ballots before the last one.
    pub settled: &'p [Client],
}

impl DecisionPlan<'_> {
    pub async fn measure(
        &self,
        reporter: &mut dyn Reporter,
        of: Measurement<'_>,
    ) -> Result<Vec<DecisionRun>, BenchError> {
        let Measurement { client, agents: voters, opened, pids } = of;
        let most = voters.all().len();
        let mut runs = Vec::new();
        for agents in self.agents {
            let agents = usize::try_from(*agents).map_err(ClientError::invalid)?;
            if agents > NAMED_MAX && agents != most {
                let what = format!(
                    "only the largest run can have more than {NAMED_MAX} agents: measure {agents} in a separate command"
                );
                return Err(BenchError::Settings(what));
            }
            let measurement = DecisionMeasurement {
                client,
                nodes: self.settled,
                party: voters,
                opened,
                // The first agent is the host, which stands for all agents, so smaller runs leave it out.
                voters: if agents == most { voters.all() } else { voters.all().get(1..=agents).unwrap_or_default() },
                batch: usize::try_from(self.batch).map_err(ClientError::invalid)?,
                decisions: self.decisions,
            };
            let before = CpuTimes::read(pids)?;
            let mut run = if self.together {
                measurement.together(reporter).await?
            } else {
                measurement.one_by_one(reporter).await?
            };
            run.cpu_us = before.used_by_others()?;
            runs.push(run);
        }
        Ok(runs)
    }
}

/// The agents and the settings of a run.
struct DecisionMeasurement<'m> {
    client: &'m Client,
    /// The nodes that must apply all other ballots before the last one; empty without `--settled`.
    nodes: &'m [Client],
    party: &'m TemporaryAgents<'m>,
    opened: &'m OpenedProposals,
    /// The agents that vote.
    voters: &'m [TemporaryAgent],
    batch: usize,
    decisions: u32,
}

impl DecisionMeasurement<'_> {
    async fn one_by_one(&self, reporter: &mut dyn Reporter) -> Result<DecisionRun, BenchError> {
        let mut times = [(); 4].map(|()| histogram());
        let mut progress = reporter.begin("decisions", u64::from(self.decisions));
        let start = Instant::now();
        for number in 1..=self.decisions {
            let began = Instant::now();
            let form = self.open(number).await?;
            let opened = Instant::now();
            let (last, others) = match self.voters.split_last() {
                Some((last, others)) if !self.nodes.is_empty() => (Some(last), others),
                _ => (None, self.voters),
            };
            self.cast(others.iter().map(|voter| (&form, voter)), self.batch).await?;
            if let Some(last) = last {
                self.settle().await?;
                self.cast(std::iter::once((&form, last)), 1).await?;
            }
            let voted = Instant::now();
            self.wait_for_certificate(&form).await?;
            let certified = Instant::now();
            let spans = [opened - began, voted - opened, certified - voted, certified - began];
            for (histogram, span) in times.iter_mut().zip(spans) {
                histogram.saturating_record(us(span));
            }
            progress(u64::from(number))?;
        }
        Ok(self.run(false, start.elapsed(), &times))
    }

    /// Waits until every node has applied all ballots, and its committee member had time to count them. Returns at once
    /// without `--settled`.
    async fn settle(&self) -> Result<(), BenchError> {
        if self.nodes.is_empty() {
            return Ok(());
        }
        for node in self.nodes {
            // This read is linearizable: the node answers once it has applied all committed entries.
            node.fetch(&agents::LIST.target().with("limit", 1)).await?;
        }
        tokio::time::sleep(COUNTED_WITHIN).await;
        Ok(())
    }

    async fn together(&self, reporter: &mut dyn Reporter) -> Result<DecisionRun, BenchError> {
        let Some((last, others)) = self.voters.split_last() else {
            return Err(BenchError::Settings("a decision needs at least one agent".to_owned()));
        };
        let mut progress = reporter.begin("proposals", u64::from(self.decisions));
        let mut forms = Vec::new();
        for number in 1..=self.decisions {
            forms.push(self.open(number).await?);
            progress(u64::from(number))?;
        }
        let pairs = |voters| {
            let forms = forms.iter();
            forms.flat_map(move |form| std::iter::repeat(form).zip(voters))
        };
        self.cast(pairs(others), BATCH_MAX).await?;
        self.settle().await?;
        let before = self.certified().await?;
        let start = Instant::now();
        self.cast(pairs(std::slice::from_ref(last)), self.batch).await?;
        let voted = start.elapsed();
        let all = before.saturating_add(u64::from(self.decisions));
        while self.certified().await? < all {
            if start.elapsed() > PATIENCE {
                return Err(BenchError::Unexpected("not all decisions were certified in time".to_owned()));
            }
            tokio::time::sleep(POLL).await;
        }
        let elapsed = start.elapsed();
        let mut times = [(); 4].map(|()| histogram());
        let [_, voting, certifying, whole] = &mut times;
        for (histogram, span) in [(voting, voted), (certifying, elapsed.saturating_sub(voted)), (whole, elapsed)] {
            histogram.saturating_record(us(span));
        }
        Ok(self.run(true, elapsed, &times))
    }

    fn run(&self, together: bool, elapsed: Duration, times: &[Histogram<u64>; 4]) -> DecisionRun {
        let [opening, voting, certifying, whole] = times.each_ref().map(Latencies::of);
        DecisionRun {
            agents: self.voters.len(),
            decisions: self.decisions,
            batch: self.batch,
            together,
            elapsed_us: us(elapsed),
            cpu_us: 0,
            opening,
            voting,
            certifying,
            whole,
        }
    }

    /// Creates a proposal and opens it for voting. Returns the data that its ballots must contain.
    async fn open(&self, number: u32) -> Result<BallotForm, BenchError> {
        let named = if self.voters.len() == self.party.all().len() {
            self.voters.get(..1).unwrap_or_default()
        } else {
            self.voters
        };
        let electorate = named.iter().map(|voter| voter.id.as_str()).collect();
        let title = format!("Decision {number}");
        let proposal = self.opened.open(self.client, title, electorate, false).await?;
        let ballot = CheckedBallotForm::read(self.client, &proposal).await?;
        Ok(ballot.form)
    }

    /// Signs and casts ballots, several requests at a time.
    async fn cast<'v>(
        &self,
        ballots: impl Iterator<Item = (&'v BallotForm, &'v TemporaryAgent)>,
        batch: usize,
    ) -> Result<(), BenchError> {
        let sign = |(form, voter): (&'v BallotForm, &'v TemporaryAgent)| {
            voter.signer().vote(form, &VoterInput::plain(choice(form, self.voters, voter)))
        };
        let requests = stream::iter(ballots.map(sign)).chunks(batch);
        let sent = requests.map(|votes| self.send(votes)).map(Ok);
        sent.try_buffer_unordered(IN_FLIGHT).try_for_each(|()| std::future::ready(Ok(()))).await
    }

    async fn send(&self, votes: Vec<Vote<'_>>) -> Result<(), BenchError> {
        if let [vote] = votes.as_slice() {
            return Ok(self.client.cast(vote).await.map(|_| ())?);
        }
        let results = self.client.cast_batch(&votes).await?;
        Ok(results.all_succeeded("cast ballots").map_err(ClientError::from)?)
    }

    async fn wait_for_certificate(&self, form: &BallotForm) -> Result<(), ClientError> {
        aegis_client::certificate(self.client, form.proposal, PATIENCE).await.map(drop)
    }

    /// The number of certified closings.
    async fn certified(&self) -> Result<u64, BenchError> {
        let status = self.client.status().await?.value;
        let committee = status.committee.ok_or_else(|| {
            BenchError::Unexpected("the cluster has no committee, so its decisions are not certified".to_owned())
        })?;
        Ok(committee.certified)
    }
}

/// One of each four voters is against, each time another one, so the proposal passes in its first round. Voters who always
/// agree would cause evidence in every decision.
fn choice(form: &BallotForm, voters: &[TemporaryAgent], voter: &TemporaryAgent) -> Choice {
    let place = voters.element_offset(voter).filter(|place| place / 4 < voters.len() / 4);
    let drawn = |place: usize| BuildHasherDefault::<DefaultHasher>::new().hash_one((form.proposal, place / 4));
    if place.is_some_and(|place| drawn(place) % 4 == place as u64 % 4) { Choice::Against } else { Choice::For }
}

impl MeasuredRun for DecisionRun {
    const HEADING: &'static str = "\
| agents | batch | decisions | propose to certificate, p50 ms | p99 ms | propose and open, p50 ms | vote, p50 ms | last answer to certificate, p50 ms | p99 ms | decisions/s | nodes' CPU ms each |
| ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |";

    fn row(&self) -> String {
        let decisions = u64::from(self.decisions);
        let rate = decisions.saturating_mul(1_000_000).checked_div(self.elapsed_us).unwrap_or(0);
        let cpu = self.cpu_us.checked_div(decisions).unwrap_or(0);
        format!(
            "| {} | {} | {decisions}{} | {} | {} | {} | {} | {} | {} | {rate} | {} |",
            self.agents,
            self.batch,
            if self.together { " at once" } else { "" },
            ms(self.whole.p50_us),
            ms(self.whole.p99_us),
            ms(self.opening.p50_us),
            ms(self.voting.p50_us),
            ms(self.certifying.p50_us),
            ms(self.certifying.p99_us),
            ms(cpu),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_becomes_a_row_of_the_table() {
        let times = [1_u64, 2, 3, 6].map(|each| {
            let mut histogram = histogram();
            (1..=100).for_each(|at| histogram.record(each * at * 100).unwrap());
            histogram
        });
        let [opening, voting, certifying, whole] = times.each_ref().map(Latencies::of);
        let run = DecisionRun {
            agents: 10,
            decisions: 100,
            batch: 1,
            together: false,
            elapsed_us: 2_000_000,
            cpu_us: 1_234_500,
            opening,
            voting,
            certifying,
            whole,
        };
        let expected = "| 10 | 1 | 100 | 30.01 | 59.42 | 5.00 | 10.00 | 15.00 | 29.71 | 50 | 12.34 |";
        assert_eq!(run.row(), expected);
        let columns = |line: &str| line.matches('|').count();
        assert!(DecisionRun::HEADING.lines().all(|line| columns(line) == columns(expected)));
    }
}
