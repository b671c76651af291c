//! Measures how long an approval takes if the approvers answer at once.
//!
//! One agent sends a request. Two others read and approve it as soon as they know its id. Then the certificate is
//! verified against the genesis document. The measured time includes all of this, also the signing.

use std::time::Duration;

use aegis_client::proposing::canonical;
use aegis_client::temporary::TemporaryAgent;
use aegis_client::{ApprovalRequest, CheckedBallotForm, Client, ClientError, Reporter, VoterInput};
use aegis_crypto::Digest;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Choice, Outcome};
use aegis_verify::Epochs;
use futures::try_join;
use hdrhistogram::Histogram;
use serde::Serialize;
use serde_json::json;
use tokio::time::Instant;

use super::cpu::CpuTimes;
use super::load::histogram;
use super::opened::PERIOD_S;
use super::report::{Latencies, MeasuredRun, ms};
use super::us;
use crate::error::BenchError;
use crate::measurement::Measurement;

/// One agent that asks, two that approve, and one that never answers.
pub const APPROVAL_AGENTS: u32 = 4;
/// The number of approvals before the measurement begins. They fill the nodes' caches.
const WARMUP: u32 = 20;
/// How long a node may delay its answer while an approval is pending.
const WAIT: Duration = Duration::from_secs(30);

/// The result of a run.
#[derive(Debug, Serialize)]
pub struct ApprovalRun {
    approvals: u32,
    open: u32,
    /// The CPU time of the processes that `--pids` names, in microseconds.
    cpu_us: u64,
    /// From the request to the answer with its id.
    asking: Latencies,
    /// From the answer with the id to the answer to the last approval.
    approving: Latencies,
    /// From the request to the verified certificate.
    whole: Latencies,
}

impl ApprovalRun {
    /// Measures `approvals` approvals for each number of others that are pending meanwhile.
    pub async fn measure(
        reporter: &mut dyn Reporter,
        of: Measurement<'_>,
        approvals: u32,
        open: &[u32],
    ) -> Result<Vec<Self>, BenchError> {
        let Measurement { client, agents, opened, pids } = of;
        let [asks, first, second, silent] = agents.all() else {
            return Err(BenchError::Unexpected("the measurement needs four agents".to_owned()));
        };
        let genesis = agents.genesis();
        let measurement = ApprovalMeasurement {
            client,
            cluster: genesis.cluster_id(),
            epochs: Epochs::of(genesis, Vec::new()).map_err(ClientError::invalid)?,
            asks,
            approvers: [first, second],
        };
        measurement.run(WARMUP, 0).await?;
        let (mut runs, mut already) = (Vec::new(), 0);
        for open in open {
            for _ in already..*open {
                let asked = measurement.ask(&[silent]).await?;
                opened.add(&asked.id)?;
            }
            already = already.max(*open);
            reporter.report(&format!("{already} other approvals are pending"))?;
            let before = CpuTimes::read(pids)?;
            let mut run = measurement.run(approvals, already).await?;
            run.cpu_us = before.used_by_others()?;
            runs.push(run);
        }
        Ok(runs)
    }
}

/// The agents of a measurement, and the committees that verify its certificates.
struct ApprovalMeasurement<'m> {
    client: &'m Client,
    cluster: Digest,
    epochs: Epochs,
    asks: &'m TemporaryAgent,
    approvers: [&'m TemporaryAgent; 2],
}

/// A pending request for approval.
struct AskedApproval {
    id: String,
    document: Digest,
}

impl ApprovalMeasurement<'_> {
    async fn run(&self, approvals: u32, open: u32) -> Result<ApprovalRun, BenchError> {
        let mut times = [(); 3].map(|()| histogram());
        for _ in 0..approvals {
            let began = Instant::now();
            let asked = self.ask(&self.approvers).await?;
            let asking = began.elapsed();
            let [first, second] = self.approvers.map(|approver| approve(self.client, &asked, approver));
            let approving = async {
                try_join!(first, second)?;
                Ok::<_, BenchError>(began.elapsed())
            };
            let certifying = async {
                self.certified(&asked).await?;
                Ok::<_, BenchError>(began.elapsed())
            };
            let (approved, whole) = try_join!(approving, certifying)?;
            let spans = [asking, approved.saturating_sub(asking), whole];
            for (histogram, span) in times.iter_mut().zip(spans) {
                histogram.saturating_record(us(span));
            }
        }
        Ok(ApprovalRun::new(approvals, open, &times))
    }

    async fn ask(&self, approvers: &[&TemporaryAgent]) -> Result<AskedApproval, BenchError> {
        let approvers: Vec<&AgentId> = approvers.iter().map(|voter| &voter.id).collect();
        let asking = ApprovalRequest {
            requester: self.asks.id.as_str(),
            title: "Measure",
            reason: "A measurement.",
            action: &json!({"measure": true}),
            need: u32::try_from(approvers.len()).map_err(ClientError::invalid)?,
            approvers: &approvers,
            within_s: PERIOD_S,
            run_sha256: Digest::of(uuid::Uuid::new_v4()),
        };
        let document = canonical(&asking.document()?.to_string())?;
        let asked = self.client.request_approval(self.cluster, &asking, self.asks.signer());
        Ok(AskedApproval { id: asked.await?.proposal_id.to_string(), document: Digest::of(&document) })
    }

    /// Waits for an approval's certificate, and verifies it.
    async fn certified(&self, asked: &AskedApproval) -> Result<(), BenchError> {
        let certificate = loop {
            let approval = self.client.approval_on_change(&asked.id, WAIT).await?.value;
            if approval.status != ApprovalStatus::Pending {
                break approval.certificate.unwrap_or_default();
            }
        };
        let decision = self.epochs.verify(certificate.as_bytes()).map_err(ClientError::invalid)?;
        let (outcome, document) = (decision.statement.outcome, decision.statement.proposal_digest);
        match outcome {
            Outcome::Approved if document == asked.document => Ok(()),
            _ => {
                let what = format!("{} is certified as {}", asked.id, outcome.as_str());
                Err(BenchError::Unexpected(what))
            }
        }
    }
}

async fn approve(client: &Client, asked: &AskedApproval, approver: &TemporaryAgent) -> Result<(), BenchError> {
    let ballot = CheckedBallotForm::read(client, &asked.id).await?;
    let vote = approver.signer().vote(&ballot.form, &VoterInput::plain(Choice::For));
    client.cast(&vote).await?;
    Ok(())
}

impl ApprovalRun {
    fn new(approvals: u32, open: u32, times: &[Histogram<u64>; 3]) -> Self {
        let [asking, approving, whole] = times.each_ref().map(Latencies::of);
        Self { approvals, open, cpu_us: 0, asking, approving, whole }
    }
}

impl MeasuredRun for ApprovalRun {
    const HEADING: &'static str = "\
| others open | approvals | ask, p50 ms | read and approve, p50 ms | request to receipt, p50 ms | p99 ms | nodes' CPU ms each |
| ---: | ---: | ---: | ---: | ---: | ---: | ---: |";

    fn row(&self) -> String {
        format!(
            "| {} | {} | {} | {} | {} | {} | {} |",
            self.open,
            self.approvals,
            ms(self.asking.p50_us),
            ms(self.approving.p50_us),
            ms(self.whole.p50_us),
            ms(self.whole.p99_us),
            ms(self.cpu_us / u64::from(self.approvals.max(1))),
        )
    }
}
