//! Finds votes that wait for an administrator.

use aegis_answers::RemedyCommand;
use aegis_answers::node::ClusterStatus;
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
        "votes_halted",
        format!("{votes} halted, because there is evidence against more than 40 % of the voters"),
        format!(
            "run {list}, and find out why the voters were flagged; then repeat the vote with {resume}, or cancel it"
        ),
    ))
}
