//! Guests report facts to the driver. The invariants are checked on them, and the trace shows them.

use std::fmt;
use std::str::FromStr;

use aegis_ledger::EventPosition;
use serde::{Deserialize, Serialize};
use serde_json::Value;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Fact {
    /// A node has logged a line.
    Logged(LogLine),
    /// A sync has ended.
    Synced,
    /// The cluster has acknowledged a proposal.
    Proposed { title: String, proposal: String },
    /// A client is about to send a ballot.
    Casting(Ballot),
    /// The ballot may go to a node that lies, which can keep it from the seats.
    Exposed(Ballot),
    /// The cluster has acknowledged a ballot.
    Cast(Ballot),
    /// A client was told that the proposal with this title has no effect.
    NotProposed(String),
    /// A client was told that this ballot has no effect.
    NotCast(Ballot),
    /// A linearizable read of a proposal's ballots, which began after `after` ballots were acknowledged and
    /// `after_reads` reads had ended.
    Read { after: usize, after_reads: usize, proposal: String, ballots: Vec<Ballot> },
    /// All steps of a vote in the club were acknowledged in round 1, so the clients know its outcome.
    Foreseen { proposal: String, is_approved: bool },
    /// The cluster has acknowledged an appeal.
    Appealed { proposal: String, agent: String },
    /// The administrator is about to let the electors vote again.
    Granting(String),
    /// The cluster has let a client use an approval.
    Used(String),
    /// The positions of the events that a client has followed through many nodes, and of those that one node has in the end.
    Followed { seen: Vec<EventPosition>, stored: Vec<EventPosition> },
    /// The unscripted liar has sent this.
    Lied(String),
    /// A request has failed, so a write may or may not have taken effect.
    Failed(String),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Ballot {
    pub proposal: String,
    pub round: u32,
    pub voter: String,
    /// `None` in the list of a secret vote.
    pub choice: Option<String>,
}

impl Ballot {
    /// Reads an item of a proposal's list of votes.
    pub(crate) fn listed(proposal: &str, vote: &Value) -> Self {
        Self {
            proposal: proposal.to_owned(),
            round: serde_json::from_value(vote["round"].clone()).unwrap(),
            voter: vote["voter"].as_str().unwrap().to_owned(),
            choice: vote["vote"].as_str().map(str::to_owned),
        }
    }

    /// Whether this ballot, as a node lists it, is the one that a client has sent.
    pub fn shows(&self, sent: &Self) -> bool {
        (&self.proposal, self.round, &self.voter) == (&sent.proposal, sent.round, &sent.voter)
            && (self.choice.is_none() || self.choice == sent.choice)
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct LogLine {
    pub level: String,
    pub target: String,
    pub message: String,
    pub fields: Vec<(String, String)>,
}

impl LogLine {
    pub fn optional<T: FromStr>(&self, field: &str) -> Option<T> {
        let (_, value) = self.fields.iter().find(|(name, _)| name == field)?;
        value.parse().ok()
    }

    pub fn field<T: FromStr>(&self, field: &str) -> T {
        self.optional(field).unwrap_or_else(|| panic!("this line has no valid `{field}`: {self}"))
    }
}

impl fmt::Display for LogLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}: {}", self.level, self.target, self.message)?;
        self.fields.iter().try_for_each(|(name, value)| write!(f, " {name}={value}"))
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { proposal, round, voter, choice } = self;
        let choice = choice.as_deref().unwrap_or("secret");
        write!(f, "the ballot `{choice}` of {voter} on {proposal} in round {round}")
    }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Logged(line) => line.fmt(f),
            Self::Synced => write!(f, "a sync has ended"),
            Self::Proposed { title, proposal } => {
                write!(f, "{title} is acknowledged as {proposal}")
            }
            Self::Casting(ballot) => write!(f, "sending {ballot}"),
            Self::Exposed(ballot) => write!(f, "{ballot} may go to the liar"),
            Self::Cast(ballot) => write!(f, "{ballot} is acknowledged"),
            Self::NotProposed(title) => write!(f, "{title} is said to have no effect"),
            Self::NotCast(ballot) => write!(f, "{ballot} is said to have no effect"),
            Self::Read { proposal, ballots, .. } => write!(f, "a read shows {} ballots on {proposal}", ballots.len()),
            Self::Foreseen { proposal, is_approved } => {
                write!(f, "{proposal} must {}be approved", if *is_approved { "" } else { "not " })
            }
            Self::Appealed { proposal, agent } => write!(f, "the appeal of {agent} against {proposal} is acknowledged"),
            Self::Granting(proposal) => write!(f, "granting the appeal against {proposal}"),
            Self::Used(approval) => write!(f, "{approval} is used"),
            Self::Followed { seen, .. } => write!(f, "{} events were followed", seen.len()),
            Self::Lied(lie) => write!(f, "* lies: {lie}"),
            Self::Failed(error) => write!(f, "a request has failed: {error}"),
        }
    }
}
