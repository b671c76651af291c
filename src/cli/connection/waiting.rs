//! Waits for a cluster that cannot be reached. For commands that run for a long time.

use aegis_answers::node::ClusterStatus;
use aegis_client::{Client, until_answered};

use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

/// Waits until the cluster answers. Prints a note if the first request fails.
pub(crate) async fn for_cluster(console: &mut Console, client: &Client) -> Result<ClusterStatus, Failure> {
    let ask = || async { client.status().await.map(|status| status.value) };
    match ask().await.map_err(Failure::from) {
        Err(failure) if failure.exit() == Exit::Unreachable => {
            console.note(format_args!("waiting for the cluster: {failure}"));
            Ok(until_answered(ask).await?)
        }
        answered => answered,
    }
}
