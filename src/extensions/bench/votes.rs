//! Measures votes, and finds the resource that limits their rate.

use std::time::Instant;

use aegis_answers::cluster::Member;
use aegis_answers::node::NodeReading;
use aegis_client::Client;
use aegis_client::readings::read_nodes;
use aegis_explain::bottleneck;
use bytes::Bytes;

use crate::error::BenchError;
use crate::load::LoadSettings;
use crate::report::BallotRun;

impl BallotRun {
    /// Sends prepared requests, and reads the load of the cluster's members before and afterwards.
    pub async fn measure(
        client: &Client,
        members: &[Member],
        load: &LoadSettings<'_>,
        bodies: &[Bytes],
    ) -> Result<Self, BenchError> {
        let began = Instant::now();
        let before = readings(client, members).await;
        let mut run = Self::new(load.batch, load.fire(bodies).await?);
        let after = readings(client, members).await;
        run.bottleneck = bottleneck(&before, &after, began.elapsed().as_secs_f64());
        Ok(run)
    }
}

async fn readings(client: &Client, members: &[Member]) -> Vec<NodeReading> {
    let reports = read_nodes(client, members).await.into_iter();
    // A node that does not answer is not among the busy ones.
    reports.flatten().map(|report| report.reading()).collect()
}
