//! Statistics about votes and voters. `proposals` is the number of newest decisions to analyse.

use aegis_answers::analysis::{
    self, AgreementMatrix, AnalysisSummary, ComparedVoters, ConflictFigures, DeadlockFigures, LatenessFigures,
    NetworkHealth, OfAgent, ParticipationReport, TimelinessReport, TurnoutFigures, VoterBlocs, VoterClusters,
};
use aegis_answers::outcomes::{self, DecisionOutcomes, OutcomeGrouping};
use aegis_answers::sybil::{self, NewcomerGroups, NewcomerQuery, TippedPage};
use aegis_answers::{ApiPath, Target};
use aegis_ledger::AgentId;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

fn newest<A>(path: ApiPath<A>, proposals: usize) -> Target<A> {
    path.target().with("proposals", proposals)
}

impl Client {
    /// Reads the turnout, with the first page of the agents.
    pub async fn participation(&self, proposals: usize) -> Result<Answer<ParticipationReport>, ClientError> {
        self.read(&newest(analysis::PARTICIPATION, proposals)).await
    }

    /// Reads the turnout of every agent.
    pub async fn participation_of_agents(&self, proposals: usize) -> Result<Vec<OfAgent<TurnoutFigures>>, ClientError> {
        self.read_all(&newest(analysis::PARTICIPATION, proposals)).await
    }

    /// Reads how late ballots are cast, with the first page of the agents.
    pub async fn timeliness(&self, proposals: usize) -> Result<Answer<TimelinessReport>, ClientError> {
        self.read(&newest(analysis::TIMELINESS, proposals)).await
    }

    /// Reads how late every agent votes.
    pub async fn timeliness_of_agents(&self, proposals: usize) -> Result<Vec<OfAgent<LatenessFigures>>, ClientError> {
        self.read_all(&newest(analysis::TIMELINESS, proposals)).await
    }

    /// Reads a page of the matrix that shows how far each pair of agents agrees.
    pub async fn agreement(
        &self,
        compared: ComparedVoters,
        cursor: Option<&str>,
    ) -> Result<Answer<AgreementMatrix>, ClientError> {
        self.read(&compared.target(analysis::AGREEMENT).with_some("cursor", cursor)).await
    }

    /// Finds groups of agents that agree on at least the share `threshold` of their votes, like `0.9` or `2/3`.
    pub async fn blocs(&self, compared: ComparedVoters, threshold: &str) -> Result<Answer<VoterBlocs>, ClientError> {
        self.read(&compared.target(analysis::BLOCS).with("threshold", threshold)).await
    }

    /// Divides the voters into groups that vote alike.
    pub async fn voter_clusters(
        &self,
        compared: ComparedVoters,
        groups: usize,
    ) -> Result<Answer<VoterClusters>, ClientError> {
        self.read(&compared.target(analysis::CLUSTERS).with("groups", groups)).await
    }

    /// Reads how often decisions divided the voters.
    pub async fn conflicts(&self, proposals: usize) -> Result<Answer<ConflictFigures>, ClientError> {
        self.read(&newest(analysis::CONFLICTS, proposals)).await
    }

    /// Reads which votes did not lead to a decision at once, and who opposed whom.
    pub async fn deadlocks(&self, compared: ComparedVoters) -> Result<Answer<DeadlockFigures>, ClientError> {
        self.read(&compared.target(analysis::DEADLOCKS)).await
    }

    /// Reads the cluster's totals and the reputation of its agents.
    pub async fn network_health(&self) -> Result<Answer<NetworkHealth>, ClientError> {
        self.read(&analysis::HEALTH.target()).await
    }

    /// Counts the reports on the decisions of the client's space, by default among its newest 10,000 proposals.
    pub async fn outcomes(
        &self,
        by: OutcomeGrouping,
        proposals: Option<usize>,
    ) -> Result<Answer<DecisionOutcomes>, ClientError> {
        let target = outcomes::READ.target().with("by", by.as_str());
        self.read(&target.with_some("proposals", proposals)).await
    }

    /// Finds groups of agents that joined together and vote alike.
    pub async fn newcomers(&self, query: &NewcomerQuery<'_>) -> Result<Answer<NewcomerGroups>, ClientError> {
        self.read(&query.target()).await
    }

    /// Counts a page of `limit` decisions again without these agents, and returns those that would have been different.
    pub async fn tipped(
        &self,
        agents: &[AgentId],
        cursor: Option<&str>,
        limit: usize,
    ) -> Result<Answer<TippedPage>, ClientError> {
        let agents = Vec::from_iter(agents.iter().map(AgentId::as_str)).join(",");
        let target = sybil::TIPPED.target().with("agents", agents);
        self.read(&target.with("limit", limit).with_some("cursor", cursor)).await
    }

    /// Reads a summary of all analyses.
    pub async fn analysis_summary(&self, compared: ComparedVoters) -> Result<Answer<AnalysisSummary>, ClientError> {
        self.read(&compared.target(analysis::SUMMARY)).await
    }
}
