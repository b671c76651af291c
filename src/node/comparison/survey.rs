//! Asks the other nodes about their tables, the level and the committee, and answers their questions.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::cluster::{ComparedNode, ComparisonState, TablesComparison};
use aegis_crypto::claims::TablesClaims;
use aegis_crypto::{Committee, Digest, Jwk, PublicKey};
use aegis_ledger::query::{self, CommitteeProof, ProvenCommittee};
use aegis_pbft::{Confirmations, Testimony};
use aegis_peers::{Lane, NodeId, PeerMethod, PeerRefusal, RefusalCode};
use anyhow::Result;
use bytes::Bytes;
use futures::future::join_all;
use serde::{Deserialize, Serialize};
use tokio::task::spawn_blocking;

use super::Comparisons;
use super::record::TrustedFacts;
use crate::observe::targets;

/// The method by which a node asks another for its [`Report`]. Both messages are JSON, to which later versions can add
/// members. An answer has room for the proofs of thousands of changes of the committee.
pub(crate) const TABLES: PeerMethod = PeerMethod::call("/tables", Lane::Bulk, 1 << 10, 16 << 20);

const ANSWER_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Question {
    /// The log entry after which the digest is wanted.
    index: Option<u64>,
    /// The newest epoch whose committee the asking node knows.
    epoch: u64,
    urgency: Urgency,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Urgency {
    Routine,
    /// The asking node cannot install a snapshot or trust its tables without the digest.
    Awaited,
}

/// What a node says about itself.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Report {
    /// Whether the node has tables, and trusts them.
    is_trusted: bool,
    /// Whether the cluster has reached the level at which nodes compare their tables.
    compares: bool,
    seat_key: Option<Jwk>,
    pub(super) tables: TablesState,
    proofs: Vec<CommitteeProof>,
}

/// The state of a node's digest for the requested log index.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum TablesState {
    Hashed {
        digest: Digest,
        /// The signed [`TablesClaims`], if the node has the key of a seat.
        statement: Option<String>,
    },
    Hashing,
    Behind {
        applied: u64,
    },
    #[default]
    Skipped,
}

/// The reports of the nodes that have answered, and what follows from them.
pub(super) struct Survey {
    pub(super) reports: BTreeMap<NodeId, Report>,
    /// Whether every node that was asked has answered.
    pub(super) is_complete: bool,
    /// The newest committee that a node has proved, and the highest level that a node has claimed.
    pub(super) facts: TrustedFacts,
    /// The epoch of the founding on which this committee is based, or 0.
    pub(super) founded: u64,
}

impl Survey {
    pub(super) fn committee(&self) -> Option<Committee> {
        self.facts.committee.as_ref()?.committee().ok()
    }

    /// Returns true if f + 1 nodes say that the cluster has not reached the level of comparisons, and none disagrees.
    pub(super) fn is_below_level(&self) -> bool {
        let faults_max = self.committee().map_or(0, |it| it.seats().faults_max());
        let witnesses = self.reports.values().filter(|report| report.is_trusted);
        !self.facts.compares && witnesses.count() > usize::from(faults_max)
    }

    /// Returns true if f + 1 seats could confirm tables.
    pub(super) fn has_enough_seats(&self) -> bool {
        self.committee().is_some_and(|committee| {
            let trusted = self.reports.values().filter(|report| report.is_trusted);
            let keys = trusted.filter_map(|report| report.seat_key);
            let seats = keys.filter_map(|key| committee.seat_of(key.public_key()));
            seats.collect::<aegis_crypto::SeatSet>().len() >= committee.seats().one_honest()
        })
    }

    /// Collects the testimonies about some tables. `sender` has sent them in a snapshot. `is_advancing` says whether a
    /// node that is behind can be expected to catch up.
    pub(super) fn confirmations<'a>(
        &self,
        committee: &'a Committee,
        subject: TablesClaims,
        sender: Option<NodeId>,
        mut is_advancing: impl FnMut(NodeId, u64) -> bool,
    ) -> Confirmations<'a> {
        let mut confirmations = Confirmations::new(committee, subject);
        for (node, report) in &self.reports {
            let Some(key) = report.seat_key.filter(|_| report.is_trusted) else {
                continue;
            };
            let testimony = match &report.tables {
                TablesState::Hashed { statement: Some(statement), .. } => Testimony::Signed(statement),
                TablesState::Hashing => Testimony::Pending,
                TablesState::Behind { applied } if is_advancing(*node, *applied) => Testimony::Pending,
                _ => Testimony::Unknown,
            };
            confirmations.add(key.public_key(), testimony, Some(*node) == sender);
        }
        confirmations
    }
}

impl Comparisons {
    /// Answers the question of another node.
    pub(crate) async fn answer(self: Arc<Self>, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let question =
            serde_json::from_slice(&body).map_err(|error| PeerRefusal::new(RefusalCode::Malformed, error))?;
        let report = self.own_report(question).await;
        Ok(encode(&report.map_err(PeerRefusal::failed)?))
    }

    async fn own_report(self: &Arc<Self>, question: Question) -> Result<Report> {
        let this = Arc::clone(self);
        spawn_blocking(move || this.report(question)).await?
    }

    fn report(&self, question: Question) -> Result<Report> {
        // The order matters. A view is in the queue before the next entry is applied, and its digest is in the record
        // before it leaves the queue.
        let view = self.store.view();
        let applied = view.applied()?.map(|applied| applied.index);
        let is_queued = question.index.is_some_and(|index| self.queue.contains(index));
        let record = self.record.borrow().clone();
        let (is_trusted, key) = (record.is_trusted(), self.validators.key());
        let compares = query::core(&view)?.level.compares_tables();
        let proofs = query::committee_proofs(&view, &self.genesis, question.epoch)?;
        let tables = question.index.map(|index| match record.digest_at(index) {
            Some(hashed) => {
                let claims = self.claims(index, hashed.digest, is_trusted);
                TablesState::Hashed { digest: hashed.digest, statement: key.as_ref().map(|key| claims.sign(key)) }
            }
            None if is_queued => TablesState::Hashing,
            None if applied < Some(index) => TablesState::Behind { applied: applied.unwrap_or(0) },
            // A leader that cannot commit a comparison sends the tables at the last entry that it has applied.
            None if applied == Some(index) && compares && self.queue.add(index, view) => TablesState::Hashing,
            None => TablesState::Skipped,
        });
        if question.urgency == Urgency::Awaited && matches!(tables, Some(TablesState::Hashing)) {
            self.queue.hurry(Instant::now());
        }
        Ok(Report {
            is_trusted: is_trusted && applied.is_some(),
            compares: compares || record.doubt.is_some_and(|doubt| doubt.facts.compares),
            seat_key: key.as_ref().map(|key| key.public().into()),
            tables: tables.unwrap_or_default(),
            proofs,
        })
    }

    /// Asks other nodes for the digest of their tables at an index.
    pub(super) async fn survey(&self, nodes: &[NodeId], index: Option<u64>, urgency: Urgency) -> Result<Survey> {
        let known = self.trusted_facts()?;
        let epoch = known.epoch();
        let answers = nodes.iter().map(|node| async move {
            let report = self.ask(*node, Question { index, epoch, urgency }).await;
            let log = |error: &anyhow::Error| {
                tracing::debug!(
                    target: targets::COMPARISON_SURVEY, %node, %error,
                    "a node did not report on its tables"
                )
            };
            Some((*node, report.inspect_err(log).ok()?))
        });
        let reports: BTreeMap<_, _> = join_all(answers).await.into_iter().flatten().collect();
        let is_complete = reports.len() == nodes.len();
        let genesis = Arc::clone(&self.genesis);
        let survey = spawn_blocking(move || {
            let proofs = reports.values().map(|report| report.proofs.as_slice());
            let proven = ProvenCommittee::newest(&genesis, known.committee, proofs);
            Survey {
                facts: TrustedFacts {
                    committee: proven.record,
                    compares: known.compares || reports.values().any(|report| report.compares),
                },
                founded: proven.founded,
                is_complete,
                reports,
            }
        });
        Ok(survey.await?)
    }

    async fn ask(&self, node: NodeId, question: Question) -> Result<Report> {
        let answer = self.peers.call(node, TABLES, encode(&question), ANSWER_TIMEOUT).await?;
        Ok(serde_json::from_slice(&answer)?)
    }

    /// Returns the newest committee, and the key and the applied index of each node that trusts its tables. This node is
    /// among them.
    pub(super) async fn applied_by_seats(
        self: &Arc<Self>,
        others: &[NodeId],
    ) -> Result<(Option<Committee>, Vec<(PublicKey, u64)>)> {
        // Every node is behind this index, and so answers with the one that it has applied.
        let (index, epoch, urgency) = (Some(u64::MAX), u64::MAX, Urgency::Routine);
        let survey = self.survey(others, index, urgency).await?;
        let own = self.own_report(Question { index, epoch, urgency }).await?;
        let reports = survey.reports.values().chain([&own]);
        let applied = reports.filter_map(|report| match report.tables {
            TablesState::Behind { applied } if report.is_trusted => Some((*report.seat_key?.public_key(), applied)),
            _ => None,
        });
        Ok((survey.committee(), applied.collect()))
    }

    /// Returns the digests of all members at an index.
    pub(crate) async fn comparison(self: &Arc<Self>, members: &[NodeId], index: u64) -> Result<TablesComparison> {
        let survey = self.survey(&self.others(members), Some(index), Urgency::Routine).await?;
        self.describe(members, index, &survey).await
    }

    pub(super) fn others(&self, members: &[NodeId]) -> Vec<NodeId> {
        let own = self.store.identity().node_id;
        let members = members.iter().copied();
        members.filter(|member| member.get() != own).collect()
    }

    /// Adds this node's own report to a survey.
    pub(super) async fn describe(
        self: &Arc<Self>,
        members: &[NodeId],
        index: u64,
        survey: &Survey,
    ) -> Result<TablesComparison> {
        let question = Question { index: Some(index), epoch: u64::MAX, urgency: Urgency::Routine };
        let own = self.own_report(question).await?;
        let nodes = members.iter().map(|member| {
            let is_own = member.get() == self.store.identity().node_id;
            compared(*member, survey.reports.get(member).or(is_own.then_some(&own)))
        });
        let nodes = nodes.collect();
        Ok(TablesComparison { index, nodes })
    }
}

fn compared(node: NodeId, report: Option<&Report>) -> ComparedNode {
    let (state, digest, statement) = match report.map(|report| &report.tables) {
        Some(TablesState::Hashed { digest, statement }) => (ComparisonState::Hashed, Some(*digest), statement.clone()),
        Some(TablesState::Hashing) => (ComparisonState::Hashing, None, None),
        Some(TablesState::Behind { .. }) => (ComparisonState::Behind, None, None),
        Some(TablesState::Skipped) => (ComparisonState::Skipped, None, None),
        None => (ComparisonState::Silent, None, None),
    };
    ComparedNode { id: node.get(), state, digest, confirmed: report.is_some_and(|report| report.is_trusted), statement }
}

fn encode(message: &impl Serialize) -> Bytes {
    serde_json::to_vec(message).expect("messages about tables are plain data, which always encodes").into()
}
