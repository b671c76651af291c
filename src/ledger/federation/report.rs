//! The reason of a body's ballot, which tells the parent how the members have voted:
//!
//! ```text
//! 9 for, 31 against, 2 abstain, of 52 members
//! Decided as prop_7 in the cluster <id>, with the statement <SHA-256>.
//! ```

use std::fmt;

use aegis_crypto::Digest;
use serde::Deserialize;

use crate::results::FullResult;
use crate::tables::Statement;
use crate::types::{Choice, OptionId, ProposalNo};

/// The beginning of the `jti` of a body's ballot. The digest of the body's statement follows.
const JTI_PREFIX: &str = "body:";

/// How the members of a body have voted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BodyReport {
    /// The number of members for each side or option.
    pub votes: Vec<(String, u64)>,
    /// The number of members who could vote.
    pub members: u64,
    pub cluster: Digest,
    pub proposal: ProposalNo,
    /// The SHA-256 of the certified statement.
    pub statement: Digest,
}

/// The fields of a full result that a report needs. Its numbers are texts.
#[derive(Deserialize)]
struct CountedVotes {
    choices: CountedSides,
    count: Option<OptionList<Heads>>,
    rules: OptionList<NamedOption>,
}

#[derive(Deserialize)]
struct CountedSides {
    r#for: Heads,
    against: Heads,
    abstain: Heads,
}

#[derive(Deserialize)]
struct OptionList<T> {
    options: Vec<T>,
}

#[derive(Deserialize)]
struct Heads {
    heads: String,
}

#[derive(Deserialize)]
struct NamedOption {
    id: String,
}

impl BodyReport {
    pub(super) fn of(statement: &Statement, result: &FullResult) -> Option<Self> {
        let counted: CountedVotes = serde_json::from_str(result.as_canonical()).ok()?;
        let side = |side: Choice, heads| (side.as_str().to_owned(), heads);
        let sides = counted.choices;
        let mut votes = match counted.count {
            Some(count) => {
                let ids = counted.rules.options.into_iter().map(|option| option.id);
                let all = ids.zip(count.options);
                all.filter(|(_, it)| it.heads != "0").collect()
            }
            None => vec![side(Choice::For, sides.r#for), side(Choice::Against, sides.against)],
        };
        if votes.is_empty() || sides.abstain.heads != "0" {
            votes.push(side(Choice::Abstain, sides.abstain));
        }
        let votes = votes.into_iter().map(|(choice, it)| Some((choice, it.heads.parse().ok()?)));
        Some(Self {
            votes: votes.collect::<Option<_>>()?,
            members: statement.voting.as_ref()?.electorate_size,
            cluster: statement.cluster,
            proposal: statement.proposal,
            statement: Digest::of(statement.to_canonical()),
        })
    }

    pub(super) fn jti(&self) -> String {
        format!("{JTI_PREFIX}{}", self.statement)
    }

    /// Returns the digest of the statement that a ballot's `jti` names, if it is a body's ballot.
    pub fn statement_in(jti: &str) -> Option<Digest> {
        jti.strip_prefix(JTI_PREFIX)?.parse().ok()
    }

    /// Reads the reason of a ballot. Returns `None` unless both have the form that a body gives them.
    pub fn parse(jti: &str, reason: &str) -> Option<Self> {
        let statement = Self::statement_in(jti)?;
        let (votes, rest) = reason.split_once(", of ")?;
        let (members, rest) = rest.split_once(" members\nDecided as ")?;
        let (proposal, rest) = rest.split_once(" in the cluster ")?;
        let (cluster, _) = rest.split_once(',')?;
        let votes = votes.split(", ").map(|part| {
            let (heads, choice) = part.split_once(' ')?;
            Some((choice.parse::<OptionId>().ok()?.to_string(), heads.parse().ok()?))
        });
        let report = Self {
            votes: votes.collect::<Option<_>>()?,
            members: members.parse().ok()?,
            cluster: cluster.parse().ok()?,
            proposal: proposal.parse().ok()?,
            statement,
        };
        (report.to_string() == reason).then_some(report)
    }

    /// Returns the first line of the reason.
    pub fn count(&self) -> String {
        let votes: String = self.votes.iter().map(|(choice, heads)| format!("{heads} {choice}, ")).collect();
        format!("{votes}of {} members", self.members)
    }
}

impl fmt::Display for BodyReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (proposal, cluster, statement) = (self.proposal, self.cluster, self.statement);
        write!(f, "{}\nDecided as {proposal} in the cluster {cluster}, with the statement {statement}.", self.count())
    }
}
