//! Statistics about votes and voters.

use std::collections::BTreeMap;

use aegis_ledger::analysis::{
    Clusters, Conflicts, Deadlocks, Health, Lateness, PairAgreement, Reputation, Sample, Summary, Turnout,
};
use aegis_ledger::{AgentId, DetectionCounts, ProposalNo};
use serde::de::{self, DeserializeOwned};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::page;
use crate::path::{ApiPath, Target};
use crate::values::{Decimal, Text};

pub const PARTICIPATION: ApiPath<ParticipationReport> = ApiPath::new("/analysis/participation");
pub const AGREEMENT: ApiPath<AgreementMatrix> = ApiPath::new("/analysis/agreement");
pub const BLOCS: ApiPath<VoterBlocs> = ApiPath::new("/analysis/blocs");
pub const CLUSTERS: ApiPath<VoterClusters> = ApiPath::new("/analysis/clusters");
pub const TIMELINESS: ApiPath<TimelinessReport> = ApiPath::new("/analysis/timeliness");
pub const CONFLICTS: ApiPath<ConflictFigures> = ApiPath::new("/analysis/conflicts");
pub const DEADLOCKS: ApiPath<DeadlockFigures> = ApiPath::new("/analysis/deadlocks");
pub const HEALTH: ApiPath<NetworkHealth> = ApiPath::new("/analysis/health");
pub const SUMMARY: ApiPath<AnalysisSummary> = ApiPath::new("/analysis/summary");

/// The decisions and the agents over which an analysis compares votes.
#[derive(Clone, Copy, Debug)]
pub struct ComparedVoters {
    /// The number of newest decisions.
    pub proposals: usize,
    /// Agents with fewer ballots are left out.
    pub min_answers: u32,
    /// If there are more agents than this, a random sample is compared.
    pub voters: Option<u32>,
    /// The seed of the sample.
    pub seed: Option<u32>,
}

impl ComparedVoters {
    pub fn target<A>(self, path: ApiPath<A>) -> Target<A> {
        path.target()
            .with("proposals", self.proposals)
            .with("min_answers", self.min_answers)
            .with_some("voters", self.voters)
            .with_some("seed", self.seed)
    }
}

/// The turnout: how many of the possible ballots were cast.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Turnout)]
pub struct TurnoutFigures {
    /// The number of ballots that could have been cast.
    pub asked: u64,
    /// The number of ballots that were cast, including abstentions.
    pub answered: u64,
    /// `answered` divided by `asked`, or 0 if nobody was asked.
    #[schema(value_type = f64)]
    pub share: Decimal,
}

impl From<Turnout> for TurnoutFigures {
    fn from(turnout: Turnout) -> Self {
        Self { asked: turnout.asked, answered: turnout.answered, share: Decimal(turnout.share) }
    }
}

/// Statistics about a proposal.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct OfProposal<T> {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    #[serde(flatten)]
    pub figures: T,
}

impl<T> OfProposal<T> {
    pub const fn new(no: ProposalNo, figures: T) -> Self {
        Self { proposal_id: Text(no), figures }
    }
}

/// Statistics about an agent.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct OfAgent<T> {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    #[serde(flatten)]
    pub figures: T,
}

impl<T> OfAgent<T> {
    pub const fn new(agent_id: AgentId, figures: T) -> Self {
        Self { agent_id, figures }
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for OfProposal<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (proposal_id, figures) = id_and_figures("proposal_id", deserializer)?;
        Ok(Self { proposal_id, figures })
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for OfAgent<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (agent_id, figures) = id_and_figures("agent_id", deserializer)?;
        Ok(Self { agent_id, figures })
    }
}

/// Reads an id and the figures beside it. The object is parsed twice, because serde cannot read a flattened [`Decimal`].
fn id_and_figures<'de, I: DeserializeOwned, T: DeserializeOwned, D: Deserializer<'de>>(
    id_field: &'static str,
    deserializer: D,
) -> Result<(I, T), D::Error> {
    let object = Box::<RawValue>::deserialize(deserializer)?;
    let fields: BTreeMap<String, &RawValue> = serde_json::from_str(object.get()).map_err(de::Error::custom)?;
    let id = fields.get(id_field).ok_or_else(|| de::Error::missing_field(id_field))?;
    let id = serde_json::from_str(id.get()).map_err(de::Error::custom)?;
    let figures = serde_json::from_str(object.get()).map_err(de::Error::custom)?;
    Ok((id, figures))
}

/// The turnout, in total, by proposal and by agent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Participation)]
pub struct ParticipationReport {
    /// The turnout over all proposals.
    pub all: TurnoutFigures,
    /// The turnout of each proposal, among the agents that could vote on it.
    pub proposals: Vec<OfProposal<TurnoutFigures>>,
    /// A page of the agents, sorted by id, each with its turnout over the proposals on which it could vote.
    pub agents: Vec<OfAgent<TurnoutFigures>>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(ParticipationReport, agents: OfAgent<TurnoutFigures>);

/// A random sample of the voters. Used if more voters are eligible for a comparison than can be compared.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Sample)]
pub struct VoterSample {
    /// The number of voters that have cast enough ballots to be compared.
    pub voters: u64,
    /// The number of voters in the sample.
    pub compared: u64,
    /// The seed of the random choice. Requests with the same `seed` over the same decisions compare the same voters;
    /// another seed selects others.
    pub seed: u32,
}

impl From<Sample> for VoterSample {
    fn from(sample: Sample) -> Self {
        Self { voters: sample.voters, compared: sample.compared, seed: sample.seed }
    }
}

/// A row of the matrix: how far one agent agrees with each agent in the list `agents`, in the order of that list.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AgreementRow {
    /// The share of the shared proposals on which both agents took the same side.
    #[schema(value_type = Vec<f64>)]
    pub agreement: Vec<Decimal>,
    /// The number of shared proposals: those on which both agents voted for or against.
    pub shared: Vec<u32>,
}

impl AgreementRow {
    pub fn new(row: &[PairAgreement]) -> Self {
        Self {
            agreement: row.iter().map(|accord| Decimal(accord.share)).collect(),
            shared: row.iter().map(|accord| accord.shared).collect(),
        }
    }
}

/// How far voters agree with each other, as a matrix.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Agreement)]
pub struct AgreementMatrix {
    /// The compared agents, sorted by id. These are the columns of the matrix.
    #[schema(value_type = Vec<String>)]
    pub agents: Vec<AgentId>,
    /// A page of the rows of the matrix, one for each agent.
    pub rows: Vec<OfAgent<AgreementRow>>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
    /// Describes the random sample if only some of the voters were compared; absent if all were.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sample: Option<VoterSample>,
}

page!(AgreementMatrix, rows: OfAgent<AgreementRow>);

/// Groups of agents that vote alike.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Blocs)]
pub struct VoterBlocs {
    /// The ids of the agents in each bloc, the largest bloc first. An agent can be in several blocs.
    #[schema(value_type = Vec<Vec<String>>)]
    pub blocs: Vec<Vec<AgentId>>,
    /// Describes the random sample if only some of the voters were compared; absent if all were.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sample: Option<VoterSample>,
}

/// The voters, divided into groups that agree among themselves.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Clusters)]
pub struct VoterClusters {
    /// The ids of the agents in each group, the largest group first. Agents that agree most are next to each other.
    #[schema(value_type = Vec<Vec<String>>)]
    pub clusters: Vec<Vec<AgentId>>,
    /// The ids of the agents that voted for or against too rarely to be placed in a group.
    #[schema(value_type = Vec<String>)]
    pub left_out: Vec<AgentId>,
    /// Describes the random sample if only some of the voters were compared; absent if all were.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sample: Option<VoterSample>,
}

impl VoterClusters {
    pub fn new(found: Clusters, sample: Option<Sample>) -> Self {
        Self { clusters: found.groups, left_out: found.left_out, sample: sample.map(VoterSample::from) }
    }
}

/// When ballots were cast, as a share of the voting period: 0 is the opening, 1 the deadline.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Lateness)]
pub struct LatenessFigures {
    /// The number of ballots.
    pub answers: u64,
    /// The median, from 0 to 1.
    #[schema(value_type = f64)]
    pub median: Decimal,
    /// The mean, from 0 to 1.
    #[schema(value_type = f64)]
    pub mean: Decimal,
}

impl From<Lateness> for LatenessFigures {
    fn from(lateness: Lateness) -> Self {
        Self { answers: lateness.answers, median: Decimal(lateness.median), mean: Decimal(lateness.mean) }
    }
}

/// How long voting was open.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Duration)]
pub struct VotingDuration {
    /// How long the last round was open, in milliseconds.
    pub open_ms: u64,
}

/// How late ballots are cast, and how long voting takes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Timeliness)]
pub struct TimelinessReport {
    /// The figures over all ballots, or null if there are none.
    pub all: Option<LatenessFigures>,
    /// The median time that voting was open, in milliseconds, or null if there are no decisions.
    pub open_ms_median: Option<u64>,
    /// The duration of voting on each proposal.
    pub proposals: Vec<OfProposal<VotingDuration>>,
    /// A page of the agents that voted, sorted by id.
    pub agents: Vec<OfAgent<LatenessFigures>>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(TimelinessReport, agents: OfAgent<LatenessFigures>);

/// How often decisions divide the voters.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Conflicts)]
pub struct ConflictFigures {
    /// The number of proposals that reached a quorum.
    pub decisions: u64,
    /// The number of these on which the smaller side had at least a fifth of the votes for and against.
    pub divided: u64,
    /// `divided` divided by `decisions`, or 0 if there are no decisions.
    #[schema(value_type = f64)]
    pub rate: Decimal,
}

impl From<Conflicts> for ConflictFigures {
    fn from(conflicts: Conflicts) -> Self {
        Self { decisions: conflicts.decisions, divided: conflicts.divided, rate: Decimal(conflicts.rate) }
    }
}

/// Votes that did not lead to a decision at once. Each proposal is counted once.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Deadlocks)]
pub struct DeadlockFigures {
    /// The number of proposals that ended without a quorum.
    pub no_quorum: u64,
    /// The number of proposals that ended without a majority.
    pub no_consensus: u64,
    /// The number of proposals that were decided, but needed more than one round.
    pub several_rounds: u64,
    /// The pairs of agents that opposed each other most often on these proposals; at most 10.
    pub opponents: Vec<Opponents>,
    /// Describes the random sample if only some of the voters were compared; absent if all were.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sample: Option<VoterSample>,
}

/// Two agents that voted on different sides.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Opponents {
    /// The ids of the two agents.
    #[schema(value_type = Vec<String>)]
    pub agents: [AgentId; 2],
    /// The number of proposals on which one voted for and the other against.
    pub opposed: u32,
    /// The number of proposals on which both voted for or against.
    pub shared: u32,
}

impl DeadlockFigures {
    pub fn new(deadlocks: Deadlocks, sample: Option<Sample>) -> Self {
        let opponents = deadlocks.oppositions.into_iter();
        Self {
            no_quorum: deadlocks.no_quorum,
            no_consensus: deadlocks.no_consensus,
            several_rounds: deadlocks.several_rounds,
            opponents: opponents
                .map(|pair| Opponents { agents: pair.voters, opposed: pair.opposed, shared: pair.shared })
                .collect(),
            sample: sample.map(VoterSample::from),
        }
    }
}

/// Totals of the cluster, and the reputation of its agents.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NetworkHealth {
    /// The number of agents that were ever registered.
    pub agents: u64,
    /// The number of agents that may vote now.
    pub active: u64,
    /// The number of proposals that were ever submitted.
    pub proposals: u64,
    /// The number of ballots that were ever recorded.
    pub votes: u64,
    /// The reputations of the active agents, or null if there are none.
    pub reputation: Option<Reputations>,
    /// The number of active agents that can be faulty while the others can still agree: less than a third.
    pub faulty_max: u64,
    /// The number of active agents that must agree so that any two such majorities share an honest agent. No vote uses
    /// this number.
    pub quorum: u64,
    /// The number of active agents that are a quorum under the policy of the category `standard`.
    #[serde(default)]
    #[schema(required = true)]
    pub policy_quorum: u64,
    pub detection: DetectionQuality,
}

/// How well the automatic detection of suspicious ballots works, measured against the judgements of administrators.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DetectionQuality {
    /// The number of cases that administrators have judged.
    pub judged: u64,
    /// Of the agents with evidence against them, the share that misbehaved. 0 if there are none.
    #[schema(value_type = f64)]
    pub precision: Decimal,
    /// Of the agents that misbehaved, the share with evidence against them. 0 if there are none.
    #[schema(value_type = f64)]
    pub recall: Decimal,
    /// Present while no case has been judged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

impl From<DetectionCounts> for DetectionQuality {
    fn from(detected: DetectionCounts) -> Self {
        Self {
            judged: detected.judged,
            precision: Decimal(detected.precision()),
            recall: Decimal(detected.recall()),
            note: (detected.judged == 0)
                .then(|| "nothing has been judged yet, so precision and recall are unknown".to_owned()),
        }
    }
}

/// A summary of reputations, each from 0 to 1.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Reputations {
    #[schema(value_type = f64)]
    pub average: Decimal,
    #[schema(value_type = f64)]
    pub minimum: Decimal,
    #[schema(value_type = f64)]
    pub maximum: Decimal,
    /// The number of agents with a reputation under 0.5.
    pub low: u64,
    /// The number of agents with a reputation over 0.8.
    pub high: u64,
}

impl NetworkHealth {
    pub fn new(health: Health, detected: DetectionCounts) -> Self {
        let brief = |of: Reputation| Reputations {
            average: Decimal(of.average),
            minimum: Decimal(of.minimum),
            maximum: Decimal(of.maximum),
            low: of.low,
            high: of.high,
        };
        Self {
            agents: health.totals.agents,
            active: health.active,
            proposals: health.totals.proposals,
            votes: health.totals.ballots,
            reputation: health.reputation.map(brief),
            faulty_max: health.faulty_max,
            quorum: health.quorum,
            policy_quorum: health.policy_quorum,
            detection: detected.into(),
        }
    }
}

/// A summary of all analyses.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AnalysisSummary {
    pub health: NetworkHealth,
    pub turnout: TurnoutFigures,
    pub lateness: Option<LatenessFigures>,
    /// The median time that voting was open, in milliseconds, or null if there are no decisions.
    pub open_ms_median: Option<u64>,
    pub conflicts: ConflictFigures,
    pub deadlocks: DeadlockFigures,
    /// The number of blocs, within the sample if `clusters` has one. Absent if there are too many to list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocs: Option<u64>,
    pub clusters: VoterClusters,
    /// The summary as a text for people.
    pub text: String,
}

impl AnalysisSummary {
    pub fn new(summary: Summary, detected: DetectionCounts) -> Self {
        let text = summary.to_text();
        Self {
            health: NetworkHealth::new(summary.health, detected),
            turnout: summary.turnout.into(),
            lateness: summary.lateness.map(LatenessFigures::from),
            open_ms_median: summary.open_ms_median,
            conflicts: summary.conflicts.into(),
            deadlocks: DeadlockFigures::new(summary.deadlocks, summary.sample),
            blocs: summary.blocs.map(|blocs| blocs.count),
            clusters: VoterClusters::new(summary.clusters, summary.sample),
            text,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_beside_an_id_are_read_as_they_are_written() {
        let json = concat!(
            r#"{"all":{"asked":3,"answered":1,"share":0.333333333},"#,
            r#""proposals":[{"proposal_id":"prop_1","asked":3,"answered":1,"share":0.333333333}],"#,
            r#""agents":[{"agent_id":"ada","asked":1,"answered":1,"share":1}],"next_cursor":null}"#,
        );
        let report: ParticipationReport = serde_json::from_str(json).unwrap();
        assert_eq!(serde_json::to_string(&report).unwrap(), json);
    }
}
