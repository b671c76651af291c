//! Finds nodes from before a restore that still run, and copies of the cluster among its endpoints.

use aegis_answers::Condition;
use aegis_answers::incarnations::Incarnations;

use super::{Examination, Finding};

/// A member that has only missed a restore is left to the findings about members.
pub(super) fn finding(examined: &Examination) -> Option<Finding> {
    let (cluster, answers) = (&examined.status, &examined.endpoints);
    let incarnations = Incarnations::of(answers.iter().map(|(_, status)| status));
    let is_member =
        |endpoint: &str| cluster.members.iter().any(|it| endpoint.ends_with(&format!("/{}", it.api_address)));
    let is_ended = incarnations.is_ended(cluster.incarnation);
    let mut others = answers
        .iter()
        .filter(|(endpoint, it)| it.incarnation != cluster.incarnation && (is_ended || !is_member(endpoint)));
    others.next()?;
    let listed = |are_ended: bool| {
        let chosen = answers.iter().filter(|(_, it)| incarnations.is_ended(it.incarnation) == are_ended);
        Vec::from_iter(chosen.map(|(endpoint, it)| format!("{endpoint} (incarnation {})", it.incarnation))).join(", ")
    };
    Some(match (listed(true), listed(false)) {
        (ended, all) if ended.is_empty() => Finding::new(
            Condition::IncarnationsRival,
            format!("these nodes belong to separate restores, of which neither has ended the other: {all}"),
            "take the nodes of a copy out of the endpoints of all clients; if they are from before a restore, also stop them for good",
        ),
        (ended, restored) => Finding::new(
            Condition::IncarnationEnded,
            format!("a restore has replaced these nodes, but they still run, and their writes are lost: {ended}"),
            format!(
                "stop them for good, and give all clients only the nodes of the restored cluster, such as {restored}"
            ),
        ),
    })
}
