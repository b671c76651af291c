//! Checks that a replacement does not let the loss of one more zone stop the cluster.

use aegis_answers::cluster::ReplacementObstacle;

/// Checks the move of a vote from the zone `from` to the zone `to`. `others` has the zones of the other voting nodes.
///
/// If some nodes have a zone, a node without one may be in any zone. If none has one, zones do not matter.
pub(super) fn check(others: &[Option<&str>], from: Option<&str>, to: Option<&str>) -> Result<(), ReplacementObstacle> {
    let count = |zone| others.iter().filter(|other| **other == zone).count();
    let unknown = count(None);
    if from == to && (to.is_some() || unknown == others.len()) {
        return Ok(());
    }
    // A zone with this many votes can be lost, and a zone with one more cannot.
    let votes_max = others.len() / 2;
    let may_be_full = |known: usize| (known..=known + unknown).contains(&votes_max);
    let is_uncertain = match to {
        Some(_) if count(to) == votes_max => return Err(ReplacementObstacle::ZoneRisk),
        Some(_) => may_be_full(count(to)),
        None => {
            let mut gaining = others.iter().filter(|zone| zone.is_some() && **zone != from);
            may_be_full(0) || gaining.any(|zone| may_be_full(count(*zone)))
        }
    };
    if is_uncertain { Err(ReplacementObstacle::ZoneUnknown) } else { Ok(()) }
}
