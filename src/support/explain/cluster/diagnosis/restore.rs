//! The remedies that stop all nodes, and what must happen before them.

use aegis_answers::node::NodeReading;
use aegis_answers::{Condition, RemedyCommand};

use super::{Examination, Finding};

/// A liar is one of several causes of these findings.
const SYMPTOMS: [Condition; 4] =
    [Condition::NoLeader, Condition::TablesDiffer, Condition::TablesUnconfirmed, Condition::Uncertified];

fn run(command: RemedyCommand<'_>) -> String {
    format!("stop all nodes, run {command}, with --through if they are on other machines, and start them")
}

pub(super) fn from_nodes() -> String {
    run(RemedyCommand::RestoreFromNodes)
}

/// Restores the data of the node with the longest log. If that node loses its data when it stops, its snapshot has the data.
pub(super) fn from_newest<'n>(examined: &Examination, nodes: impl IntoIterator<Item = &'n NodeReading>) -> String {
    let asked = examined.status.node_id.0;
    let newest = nodes.into_iter().max_by_key(|it| (it.last_index, !it.raises(Condition::FilesLost), it.id == asked));
    match newest {
        Some(node) if node.raises(Condition::FilesLost) => run(RemedyCommand::RestoreSnapshot),
        _ => run(RemedyCommand::RestoreSurvivor { id: newest.map_or(asked, |node| node.id) }),
    }
}

pub(super) fn complete_remedies(findings: &mut [Finding]) {
    let stops_nodes = findings.iter().any(|it| it.stops_nodes);
    let mut causes = findings.iter_mut().filter(|it| it.part_of.is_none());
    if stops_nodes {
        for lost in causes.filter(|it| it.code == Condition::FilesLost) {
            lost.remedy = format!(
                "before you stop any node, run {} (add --stale if there is no leader); the restore below then also \
                 replaces this node's files",
                RemedyCommand::SaveSnapshot
            );
        }
    } else if let Some(symptom) = causes.find(|it| it.code.known().is_some_and(|code| SYMPTOMS.contains(&code))) {
        symptom.remedy += &format!(". If a node has lied, and the others cannot go on: {}", from_nodes());
    }
}
