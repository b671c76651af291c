//! A node with the runtimes of `aegis serve`. It is honest until the driver orders a lie.

use std::path::Path;
use std::sync::{Arc, Mutex};

use aegis_config::Config;
use aegis_ledger::{CheckedBallot, Command, Entry};
use aegis_node::NodeConduct;
use aegis_peers::{NodeId, PeerService, Peers};
use aegis_raft::{Admission, Decline};
use aegis_simulation::order::{Declined, Lying, NodeOrder};
use anyhow::Result;
use tokio::runtime::Builder;

use crate::liar::Liar;
use crate::orders::Orders;
use crate::{logs, system};

pub(crate) fn run(config: &Path, lying: Option<Lying>) -> Result<()> {
    logs::report()?;
    let metrics = system::with_racing_clock(aegis_api::metrics::install)?;
    aegis_files::open_files::raise_limit()?;
    let config = Config::load(config)?;
    let core = Builder::new_current_thread().enable_all().build()?;
    let edge = Builder::new_multi_thread().enable_all().build()?;
    let declined = Arc::<Mutex<Declined>>::default();
    let key = || aegis_files::secret::read_key(config.committee.key.as_deref().expect("the liar has a key"));
    let liar = lying.map(|lying| key().map(|key| Liar::new(config.node.id, key, lying))).transpose()?;
    let conduct = OrderedConduct { declined: Arc::clone(&declined), liar };
    core.block_on(async {
        let orders = Orders::listen(config.peers.listen.ip()).await?;
        let mut node = aegis_node::start(config, aegis_fronts::routes, metrics, None, edge.handle(), &conduct).await?;
        loop {
            let (order, reply) = tokio::select! {
                error = node.failed() => return Err(error),
                order = orders.next() => order?,
            };
            match order {
                NodeOrder::Stop => {
                    reply.send(()).await?;
                    return node.stop().await;
                }
                NodeOrder::Decline(these) => {
                    *declined.lock().unwrap() = these;
                    reply.send(()).await?;
                }
                NodeOrder::Submit(entry) => {
                    let committed = node.raft().submit(entry.into()).await;
                    let answer = committed.ok().map(|it| it.answer.to_vec());
                    reply.send(answer).await?;
                }
            }
        }
    })
}

struct OrderedConduct {
    declined: Arc<Mutex<Declined>>,
    liar: Option<Liar>,
}

impl NodeConduct for OrderedConduct {
    fn admission(&self, honest: Arc<dyn Admission>) -> Arc<dyn Admission> {
        Arc::new(LyingAdmission { honest, declined: Arc::clone(&self.declined) })
    }

    fn peers(&self, honest: Peers) -> Peers {
        self.liar.iter().fold(honest, |honest, liar| liar.peers(honest))
    }

    fn service(&self, honest: Arc<dyn PeerService>) -> Arc<dyn PeerService> {
        self.liar.iter().fold(honest, |honest, liar| liar.service(honest))
    }
}

struct LyingAdmission {
    honest: Arc<dyn Admission>,
    declined: Arc<Mutex<Declined>>,
}

impl LyingAdmission {
    fn declines(&self, payload: &[u8]) -> bool {
        let declined = self.declined.lock().unwrap();
        match Entry::decode(payload).map(|entry| entry.command) {
            Ok(Command::Cast(ballots)) if !declined.ballots_of.is_empty() => {
                let mut ballots = ballots.iter().flat_map(|it| CheckedBallot::parse(&it.jws));
                ballots.any(|ballot| declined.ballots_of.contains(ballot.voter.as_str()))
            }
            Ok(Command::JointKey(message)) => declined.key_messages_of == Some(message.seat.0),
            Ok(Command::RecordCertificate { ordinal, .. }) => declined.certificate_of_closing == Some(ordinal.0),
            Ok(command) => declined.meeting_statements && aegis_ledger::query::MeetingStatement::of(&command).is_some(),
            Err(_) => false,
        }
    }
}

impl Admission for LyingAdmission {
    fn admit(&self, from: NodeId, payload: &[u8], credential: &[u8]) -> Result<(), Decline> {
        if self.declines(payload) {
            return Err(Decline::Busy);
        }
        self.honest.admit(from, payload, credential)
    }

    fn doubts_learners(&self) -> bool {
        self.honest.doubts_learners()
    }

    fn is_false(&self, payload: &[u8]) -> bool {
        self.honest.is_false(payload)
    }

    fn may_lead(&self, node: NodeId) -> bool {
        self.honest.may_lead(node)
    }

    fn stamp_refused(&self) {
        self.honest.stamp_refused();
    }
}
