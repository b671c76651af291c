//! Finds nodes from before a restore that still run, and copies of the cluster among its endpoints.

use aegis_answers::incarnations::Incarnations;
use aegis_answers::node::ClusterStatus;
use aegis_language::t;

use super::{Diagnosis, Finding};
use crate::cluster::ClusterHealth;

/// `answers` has the status of every endpoint and member that has answered, and `cluster` is the one that is examined. A member
/// that has only missed a restore is left to the usual findings.
pub fn diagnose_incarnations(cluster: &ClusterStatus, answers: &[(String, ClusterStatus)]) -> Option<Diagnosis> {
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
    let finding = match (listed(true), listed(false)) {
        (ended, all) if ended.is_empty() => Finding::new(
            "incarnations_rival",
            format!("these nodes belong to separate restores, of which neither has ended the other: {all}"),
            "take the nodes of a copy out of the endpoints of all clients; if they are from before a restore, also stop them for good",
        ),
        (ended, restored) => Finding::new(
            "incarnation_ended",
            format!("a restore has replaced these nodes, but they still run, and their writes are lost: {ended}"),
            format!(
                "stop them for good, and give all clients only the nodes of the restored cluster, such as {restored}"
            ),
        ),
    };
    let headline = t!("cluster-forked");
    let detail = headline.clone();
    let health =
        ClusterHealth { is_good: false, is_down: true, headline, detail_without_options: detail.clone(), detail };
    Some(Diagnosis { health, findings: vec![finding] })
}
