//! Finds votes that wait for an administrator.

use aegis_answers::agents::Deciders;
use aegis_answers::node::ClusterStatus;
use aegis_answers::{Condition, RemedyCommand};
use aegis_ledger::Status;

use super::Finding;

pub(super) fn halted(status: &ClusterStatus) -> Option<Finding> {
    let votes = match status.proposals.get(Status::Halted.as_str())? {
        0 => return None,
        1 => "a vote is".to_owned(),
        count => format!("{count} votes are"),
    };
    let (list, resume) = (RemedyCommand::ListHalted, RemedyCommand::Resume);
    Some(Finding::new(
        Condition::VotesHalted,
        format!("{votes} halted, because there is evidence against more than 40 % of the voters"),
        format!(
            "run {list}, and find out why the voters were flagged; then repeat the vote with {resume}, or cancel it"
        ),
    ))
}

pub(super) fn no_deciders(status: &ClusterStatus) -> Option<Finding> {
    missing_deciders(status.deciders.as_ref()?)
}

/// Finds that too few agents can vote on decisions that affect all spaces.
pub fn missing_deciders(deciders: &Deciders) -> Option<Finding> {
    let problem =
        "nobody can decide on changes of the cluster, such as a new policy or the replacement of a stolen seat key";
    let remedy = match &deciders.next {
        Some(next) => {
            format!("wait until {}, when the deciders that administrators have named take over", next.from.timestamp())
        }
        None => format!(
            "register people whom you trust in the space default, and name them with {}; this takes effect at once in a \
             cluster without proposals, and otherwise after seven days",
            RemedyCommand::NameDeciders
        ),
    };
    deciders.are_missing.then(|| Finding::new(Condition::NoDeciders, problem, remedy))
}
