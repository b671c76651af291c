//! Uses the promised items that are new in this release. Its manual has the same program as the previous release.

use std::fmt::Display;
use std::io::{Read, Seek};
use std::time::Duration;

use aegis_client::answers::cluster::{MembershipChanged, NewLearner, NodeNumber, NodeSettings};
use aegis_client::answers::node::ClusterStatus;
use aegis_client::answers::proposals::Proposal;
use aegis_client::crypto::PublicKey;
use aegis_client::ledger::meetings::HeldProxy;
use aegis_client::ledger::{AgentId, CheckedBallot, Statement};
use aegis_client::readings::EndpointStatuses;
use aegis_client::{Answer, Client, ClientError, NodeAnswer};
use aegis_verify::{CheckFault, ProvenMinutes};
use jiff::Timestamp;

functions! {
    Client::add_learner_as(it: &Client, learner: &NewLearner, standby: Option<bool>).await
        -> Result<Answer<MembershipChanged>, ClientError>;
    Client::has_endpoint(it: &Client, endpoint: &str) -> bool;
    Client::member_settings(it: &Client, member: NodeNumber).await -> Result<Answer<NodeSettings>, ClientError>;
    Client::named_request(it: &Client, agent: &AgentId, name: &str, after: Timestamp, fits: impl Fn(&Proposal) -> bool).await
        -> Result<Option<Proposal>, ClientError>;
    Client::reported(it: &Client, endpoint: &str, timeout: Duration) -> Result<Client, ClientError>;
    Client::trust_node_on(it: &Client, id: NodeNumber, member: NodeNumber).await -> Result<NodeAnswer, ClientError>;
    EndpointStatuses::first_current(it: &EndpointStatuses) -> &Answer<ClusterStatus>;
    EndpointStatuses::of_leader(it: &EndpointStatuses) -> &Answer<ClusterStatus>;
    EndpointStatuses::read(client: &Client).await -> Result<EndpointStatuses, ClientError>;
    aegis_client::await_decision(client: &Client, proposal: impl Display, timeout: Duration).await -> Result<bool, ClientError>;
    PublicKey::from_pem(pem: &str) -> Option<PublicKey>;
    aegis_verify::last_ballot(bundle: impl Read + Seek + 'static, statement: &Statement, voter: &AgentId)
        -> Result<Option<CheckedBallot>, CheckFault>;
}

fn all_statuses(statuses: &EndpointStatuses) -> Vec<&ClusterStatus> {
    statuses.all().collect()
}

fields! {
    ProvenMinutes { proxies: Vec<HeldProxy> }
}

mod paths {
    use aegis_client::answers::votes::WRITE as _;
}
