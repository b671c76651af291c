//! Statistics about votes and voters. `proposals` is the number of newest decisions to analyse.

use aegis_answers::analysis::{
    self, AgreementMatrix, AnalysisSummary, ComparedVoters, ConflictFigures, DeadlockFigures,
    LatenessFigures, NetworkHealth, OfAgent, ParticipationReport, TimelinessReport, TurnoutFigures,
    VoterBlocs, VoterClusters,
};
use aegis_answers::{ApiPath, Target};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

fn newest<A>(path: ApiPath<A>, proposals: usize) -> Target<A> {
    path.target().with("proposals", proposals)
}

impl Client {
    /// Reads the turnout, with the first page of the agents.
    pub async fn participation(
        &self,
        proposals: usize,
    ) -> Result<Answer<ParticipationReport>, ClientError> {
        self.read(&newest(analysis::PARTICIPATION, proposals)).await
    }

    /// Reads the turnout of every agent.
    pub async fn participation_of_agents(
        &self,
        proposals: usize,
    ) -> Result<Vec<OfAgent<TurnoutFigures>>, ClientError> {
        self.read_all(&newest(analysis::PARTICIPATION, proposals))
            .await
    }

    /// Reads how late ballots are cast, with the first page of the agents.
    pub async fn timeliness(
        &self,
        proposals: usize,
    ) -> Result<Answer<TimelinessReport>, ClientError> {
        self.read(&newest(analysis::TIMELINESS, proposals)).await
    }

    /// Reads how late every agent votes.
    pub async fn timeliness_of_agents(
        &self,
        proposals: usize,
    ) -> Result<Vec<OfAgent<LatenessFigures>>, ClientError> {
        self.read_all(&newest(analysis::TIMELINESS, proposals))
            .await
    }

    /// Reads a page of the matrix that shows how far each pair of agents agrees.
    pub async fn agreement(
        &self,
        compared: ComparedVoters,
        cursor: Option<&str>,
    ) -> Result<Answer<AgreementMatrix>, ClientError> {
        self.read(
            &compared
                .target(analysis::AGREEMENT)
                .with_some("cursor", cursor),
        )
        .await
    }

    /// Finds groups of agents that agree on at least the share `threshold` of their votes, like `0.9` or `2/3`.
    pub async fn blocs(
        &self,
        compared: ComparedVoters,
        threshold: &str,
    ) -> Result<Answer<VoterBlocs>, ClientError> {
        self.read(
            &compared
                .target(analysis::BLOCS)
                .with("threshold", threshold),
        )
        .await
    }

    /// Divides the voters into groups that vote alike.
    pub async fn voter_clusters(
        &self,
        compared: ComparedVoters,
        groups: usize,
    ) -> Result<Answer<VoterClusters>, ClientError> {
        self.read(&compared.target(analysis::CLUSTERS).with("groups", groups))
            .await
    }

    /// Reads how often decisions divided the voters.
    pub async fn conflicts(
        &self,
        proposals: usize,
    ) -> Result<Answer<ConflictFigures>, ClientError> {
        self.read(&newest(analysis::CONFLICTS, proposals)).await
    }

    /// Reads which votes did not lead to a decision at once, and who opposed whom.
    pub async fn deadlocks(
        &self,
        compared: ComparedVoters,
    ) -> Result<Answer<DeadlockFigures>, ClientError> {
        self.read(&compared.target(analysis::DEADLOCKS)).await
    }

    /// Reads the cluster's totals and the reputation of its agents.
    pub async fn network_health(&self) -> Result<Answer<NetworkHealth>, ClientError> {
        self.read(&analysis::HEALTH.target()).await
    }

    /// Reads a summary of all analyses.
    pub async fn analysis_summary(
        &self,
        compared: ComparedVoters,
    ) -> Result<Answer<AnalysisSummary>, ClientError> {
        self.read(&compared.target(analysis::SUMMARY)).await
    }
}
