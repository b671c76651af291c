//! The operations for a cluster's operators. They need a token with the role `operator`.

use aegis_answers::cluster::{
    self, AutopilotStatus, ComparisonReceipt, HoldLevelRequest, Leadership, MembershipChanged, NewLearner,
    NodeAddresses, NodeNumber, PromoteRequest, RaiseLevelRequest, TablesComparison, TransferRequest,
};
use serde_json::json;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::{AnswerStream, Client, NodeAnswer};

impl Client {
    /// Makes another voting node the leader, and returns once it leads.
    pub async fn transfer_leader(&self, to: NodeNumber) -> Result<Answer<Leadership>, ClientError> {
        let request = TransferRequest { to, timeout_ms: None };
        Answer::parse(self.post(cluster::TRANSFER_LEADER.template(), &request).await?)
    }

    /// Adds a node that receives the log but does not vote.
    pub async fn add_learner(&self, learner: &NewLearner) -> Result<Answer<MembershipChanged>, ClientError> {
        self.add_learner_as(learner, None).await
    }

    /// Like [`Self::add_learner`]. `standby` says whether the autopilot may give the node a vote.
    pub async fn add_learner_as(
        &self,
        learner: &NewLearner,
        standby: Option<bool>,
    ) -> Result<Answer<MembershipChanged>, ClientError> {
        let target = cluster::ADD_LEARNER.target().with_some("standby", standby);
        Answer::parse(self.post(target.as_str(), learner).await?)
    }

    /// Makes a learner a voter. Without `force`, it is refused if the next failure would then stop the cluster.
    pub async fn promote_member(&self, id: NodeNumber, force: bool) -> Result<Answer<MembershipChanged>, ClientError> {
        let target = cluster::PROMOTE.target().with_some("force", force.then_some(true));
        Answer::parse(self.post(target.as_str(), &PromoteRequest { id }).await?)
    }

    /// Removes a node for good. Without `force`, it is refused if the next failure would then stop the cluster.
    pub async fn remove_member(&self, id: NodeNumber, force: bool) -> Result<NodeAnswer, ClientError> {
        let target = cluster::REMOVE.of(id).with_some("force", force.then_some(true));
        self.delete(target.as_str()).await
    }

    /// Tells the cluster a member's new addresses.
    pub async fn relocate_member(&self, id: NodeNumber, addresses: &NodeAddresses) -> Result<NodeAnswer, ClientError> {
        self.post(cluster::RELOCATE.of(id).as_str(), addresses).await
    }

    /// Tells the node that answers to accept another node as its leader again.
    pub async fn trust_node(&self, id: NodeNumber) -> Result<NodeAnswer, ClientError> {
        self.delete(cluster::TRUST.of(id).as_str()).await
    }

    /// Like [`Self::trust_node`], for another member than the one that answers.
    pub async fn trust_node_on(&self, id: NodeNumber, member: NodeNumber) -> Result<NodeAnswer, ClientError> {
        self.delete(cluster::TRUST.of(id).with("member", member).as_str()).await
    }

    /// Raises the level now. Members in `without` that do not support it stop until they are upgraded.
    pub async fn raise_level(&self, without: Vec<NodeNumber>) -> Result<NodeAnswer, ClientError> {
        self.post(cluster::RAISE_LEVEL.template(), &RaiseLevelRequest { without }).await
    }

    /// Keeps the level from rising, or lets it rise again.
    pub async fn hold_level(&self, hold: bool) -> Result<NodeAnswer, ClientError> {
        self.post(cluster::HOLD_LEVEL.template(), &HoldLevelRequest { hold }).await
    }

    /// Has every node compute the digest of its tables. [`Client::comparison`] reads the digests.
    pub async fn compare_tables(&self) -> Result<Answer<ComparisonReceipt>, ClientError> {
        Answer::parse(self.post_once(cluster::COMPARE.template(), &json!({})).await?)
    }

    /// Reads the digests that the nodes have so far for the comparison at a log index.
    pub async fn comparison(&self, index: u64) -> Result<Answer<TablesComparison>, ClientError> {
        self.read(&cluster::COMPARISON.of(index)).await
    }

    /// Reads which voting nodes are dead, and what replaces them.
    pub async fn autopilot(&self) -> Result<Answer<AutopilotStatus>, ClientError> {
        self.read(&cluster::AUTOPILOT.target()).await
    }

    /// Streams a snapshot. Unless `allows_stale` is set, a leader must confirm that it has every acknowledged write.
    ///
    /// The answer begins at once and has no length.
    pub async fn snapshot(&self, allows_stale: bool) -> Result<AnswerStream, ClientError> {
        let consistency = if allows_stale { "stale" } else { "linearizable" };
        self.download(&cluster::LIVE_SNAPSHOT.target().with("consistency", consistency)).await
    }

    /// Downloads a backup of the drafts, comments and shared objects of the node that answers.
    pub async fn drafts_backup(&self) -> Result<AnswerStream, ClientError> {
        self.download(&cluster::DRAFTS.target()).await
    }

    /// Reads the settings of the node that answers.
    pub async fn node_settings(&self) -> Result<Answer<cluster::NodeSettings>, ClientError> {
        self.read(&cluster::SETTINGS.target()).await
    }

    /// Reads the settings of a member through the node that answers.
    pub async fn member_settings(&self, member: NodeNumber) -> Result<Answer<cluster::NodeSettings>, ClientError> {
        self.read(&cluster::SETTINGS.target().with("member", member)).await
    }

    /// Reads the recent log lines of a member, from the line with this number on. Without one, it only finds the next number.
    pub async fn log_lines(
        &self,
        member: NodeNumber,
        level: cluster::LogLevel,
        from: Option<u64>,
    ) -> Result<Answer<cluster::NodeLog>, ClientError> {
        let target = cluster::LOG_LINES.target().with("member", member).with("level", level);
        self.read(&from.into_iter().fold(target, |target, from| target.with("from", from))).await
    }

    /// Downloads the list of the drafts and comments that were deleted, as the node that answers knows it.
    pub async fn draft_deletions(&self) -> Result<AnswerStream, ClientError> {
        self.download(&cluster::DRAFT_DELETIONS.target()).await
    }

    /// Downloads the committed entries after `after`, up to `until` at most, as a log file.
    pub async fn log_file(&self, after: u64, until: u64) -> Result<AnswerStream, ClientError> {
        self.download(&cluster::LOG.target().with("after", after).with("until", until)).await
    }

    /// Tells the node that answers that a snapshot is checked and stored.
    pub async fn report_backup(&self) -> Result<NodeAnswer, ClientError> {
        self.send_backup_report(cluster::BackupReport::default()).await
    }

    /// Tells the node that answers how far the backups reach.
    pub async fn send_backup_report(&self, report: cluster::BackupReport) -> Result<NodeAnswer, ClientError> {
        let numbers = [("incarnation", report.incarnation), ("index", report.index), ("received", report.received)];
        let query = String::from_iter(numbers.iter().filter_map(|(name, it)| Some(format!("&{name}={}", (*it)?))));
        let path = format!("{}?kind={}{query}", cluster::REPORT_BACKUP.template(), report.kind.as_str());
        self.post(&path, &json!({})).await
    }
}
