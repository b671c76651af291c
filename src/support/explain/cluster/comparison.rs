//! Describes a comparison of the nodes' tables.

use aegis_answers::Condition;
use aegis_answers::cluster::TablesComparison;
use aegis_answers::node::Alarm;

/// Names nodes, like `nodes 1, 2 and 4`.
pub fn named_nodes(ids: &[u64]) -> String {
    let ids: Vec<_> = ids.iter().map(u64::to_string).collect();
    match ids.split_last() {
        None => "no node".to_owned(),
        Some((only, [])) => format!("node {only}"),
        Some((last, others)) => format!("nodes {} and {last}", others.join(", ")),
    }
}

/// Returns the alarm that says which nodes agree, or `None` if no two nodes differ.
pub fn tables_differ(comparison: &TablesComparison) -> Option<Alarm> {
    let groups = comparison.groups();
    let (largest, others) = groups.split_first().filter(|_| groups.len() > 1)?;
    let described = groups.iter().map(|nodes| match nodes.len() {
        1 => format!("{} agrees with no other node", named_nodes(nodes)),
        _ => format!("{} agree", named_nodes(nodes)),
    });
    let problem = format!(
        "the nodes' tables differ after log entry {} ({})",
        comparison.index,
        described.collect::<Vec<_>>().join("; ")
    );
    let remedy = if largest.len() * 2 > comparison.nodes.len() {
        format!(
            "examine {}, then replace {}",
            named_nodes(&others.concat()),
            if others.concat().len() == 1 { "it" } else { "them" }
        )
    } else {
        "no majority agrees, so find out which nodes are right and replace the others".to_owned()
    };
    let remedy = format!("{remedy} (see \"Compare the nodes\" in docs/operations/problems.md)");
    Some(Alarm::new(Condition::TablesDiffer, problem).with_remedy(remedy))
}

#[cfg(test)]
mod tests {
    use aegis_answers::cluster::{ComparedNode, ComparisonState};
    use aegis_crypto::Digest;

    use super::*;

    fn alarm(tables: &[Option<&str>]) -> Option<String> {
        let nodes = (1..).zip(tables).map(|(id, tables)| ComparedNode {
            id,
            state: tables.map_or(ComparisonState::Silent, |_| ComparisonState::Hashed),
            digest: tables.map(Digest::of),
            confirmed: true,
            statement: None,
        });
        let nodes = nodes.collect();
        tables_differ(&TablesComparison { index: 7, nodes }).map(|alarm| alarm.detail)
    }

    #[test]
    fn the_alarm_says_which_nodes_agree() {
        assert_eq!(alarm(&[Some("a"), None, Some("a")]), None);
        assert_eq!(
            alarm(&[Some("b"), Some("a"), Some("a"), Some("a")]).unwrap(),
            "the nodes' tables differ after log entry 7 (nodes 2, 3 and 4 agree; node 1 agrees with no other node): \
             examine node 1, then replace it (see \"Compare the nodes\" in docs/operations/problems.md)"
        );
        let split = alarm(&[Some("a"), Some("b"), Some("a"), Some("b")]).unwrap();
        assert!(split.contains("(nodes 1 and 3 agree; nodes 2 and 4 agree): no majority agrees"));
    }
}
