//! `aegis cluster move`: tells the cluster a node's new addresses.

use std::time::Duration;

use aegis_answers::cluster::{NodeAddresses, NodeNumber};
use aegis_client::Client;
use aegis_client::readings::EndpointStatuses;
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    id: NodeNumber,
    addresses: &NodeAddresses,
) -> Result<(), Failure> {
    let NodeAddresses { peer_address, api_address } = addresses;
    let statuses = EndpointStatuses::read(client).await?;
    let before = statuses.of_leader();
    // If the leader's own address is wrong, no other node can forward the change to it.
    let answer = client.preferring(&before.raw.endpoint).relocate_member(id, addresses).await?;
    if let Some(member) = before.member(id) {
        for (old, new) in [(&member.peer_address, peer_address), (&member.api_address, api_address)] {
            if old != new && !listens(new).await && listens(old).await {
                context.console.note(format_args!(
                    "warning: node {id} answers at {}, but not at {}. Unless it is about to move, run this command \
                     again with the right address.",
                    plain(old),
                    plain(new)
                ));
            }
        }
    }
    let host = api_address.rsplit_once(':').map_or(&**api_address, |(host, _)| host).trim_matches(['[', ']']);
    let words = format!(
        "The other nodes now connect to node {id} at {}.\nIf its certificate does not name {host} yet, \
         run: aegis init --renew {id} --host {host}",
        plain(peer_address)
    );
    context.console.show_answer(&answer, &words)
}

async fn listens(address: &str) -> bool {
    matches!(timeout(CONNECT_TIMEOUT, TcpStream::connect(address)).await, Ok(Ok(_)))
}
