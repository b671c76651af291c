//! Options that are given once for each node.

use aegis_offline::folder::NodePlan;

use crate::terminal::failure::{Exit, Failure};

/// Refuses an option that is given for only some of the nodes, or too often.
pub(crate) fn check_one_for_each(nodes: &[NodePlan], given: usize, what: &str, option: &str) -> Result<(), Failure> {
    let nodes = nodes.len();
    if given == 0 || given == nodes {
        return Ok(());
    }
    let what = format_args!("there are {nodes} nodes and {given} {what}; give one {option} for each node");
    Err(Failure::say(Exit::Usage, what))
}
