//! Gives the committee's seats to the nodes of a restore. A seat whose key is lost gets a new one.

use aegis_crypto::{Jwk, SeatCount, SecretKey};
use aegis_ledger::SeatRecord;
use serde::Serialize;

use super::RestoreRefusal;
use crate::folder::{NodePlan, NodeSeating, SeatKey};

pub struct RestoredSeats {
    /// The keys for the nodes' folders.
    pub keys: Vec<SeatKey>,
    /// The number of seats that have their old keys.
    pub kept: usize,
    pub lost: Vec<LostSeat>,
}

/// `saved` has the keys that the operator has kept, each with the name of its file.
pub fn assign_seats(
    seats: &[SeatRecord],
    mut saved: Vec<(String, SecretKey)>,
    nodes: &mut [NodePlan],
) -> Result<RestoredSeats, RestoreRefusal> {
    let mut keys = Vec::new();
    for node in nodes.iter_mut() {
        if let Some(seat) = seats.iter().find(|seat| Some(seat.public_key) == node.own_seat_key) {
            saved.retain(|(_, key)| key.public() != *seat.public_key.public_key());
            keys.push(node.take_seat(seat.name.to_string())?);
        }
    }
    keys.extend(seat_nodes(seats, saved, nodes)?);
    let (kept, mut lost) = (keys.len(), Vec::new());
    if let Some(committee) = SeatCount::new(seats.len()) {
        let new = new_seat_keys(seats, committee, &keys, nodes)?;
        lost.extend(new.iter().map(LostSeat::of));
        keys.extend(new);
        // A standby needs a key for the seat of a node that it replaces.
        for node in nodes.iter_mut().filter(|node| node.is_standby() && !node.has_seat()) {
            keys.push(node.take_seat(node.name())?);
        }
    }
    Ok(RestoredSeats { keys, kept, lost })
}

/// A restore numbers the nodes anew, so a standby may get the name of a seat that it has never had.
fn is_home(node: &NodePlan, seat: &str) -> bool {
    node.name() == seat && !node.is_standby()
}

/// A seat whose key is lost, with the new key that its node got.
#[derive(Debug, Serialize)]
pub struct LostSeat {
    pub name: String,
    node: u64,
    pub public_key: Jwk,
}

impl LostSeat {
    fn of(key: &SeatKey) -> Self {
        let (node, public_key) = key.public();
        Self { name: key.seat_name().to_owned(), node, public_key }
    }
}

/// Creates new keys for the seats whose keys are lost. Each goes to the node with the seat's name, or else to the first
/// node without a key. If too few seats are left for a quorum, every node gets a key, so that a new committee can be
/// founded.
fn new_seat_keys(
    seats: &[SeatRecord],
    committee: SeatCount,
    kept: &[SeatKey],
    nodes: &mut [NodePlan],
) -> Result<Vec<SeatKey>, RestoreRefusal> {
    let has_quorum = kept.len() >= usize::from(committee.quorum());
    let lost = seats.iter().map(|seat| seat.name.to_string());
    let mut lost: Vec<_> = lost.filter(|name| kept.iter().all(|key| key.seat_name() != name)).collect();
    let is_free = |node: &NodePlan| !node.has_seat();
    if !has_quorum {
        lost = nodes.iter().filter(|node| is_free(node) && !node.is_standby()).map(NodePlan::name).collect();
    }
    lost.sort_by_key(|name| nodes.iter().all(|node| !is_home(node, name)));
    let mut keys = Vec::new();
    for name in lost {
        let own = nodes.iter().position(|node| is_home(node, &name) && is_free(node));
        let place = own.or_else(|| nodes.iter().position(is_free));
        // There may be fewer nodes than seats.
        if let Some(node) = place.and_then(|place| nodes.get_mut(place)) {
            keys.push(node.take_seat(name)?);
        }
    }
    Ok(keys)
}

/// Gives each key to the node with its seat's name, or else to the first node without a seat.
fn seat_nodes(
    seats: &[SeatRecord],
    keys: Vec<(String, SecretKey)>,
    nodes: &mut [NodePlan],
) -> Result<Vec<SeatKey>, RestoreRefusal> {
    let mut found = Vec::new();
    for (file, key) in keys {
        let public = key.public();
        let seat = seats.iter().find(|seat| *seat.public_key.public_key() == public);
        let seat = seat.ok_or(RestoreRefusal::NoSeat(file))?;
        found.push((seat.name.to_string(), key));
    }
    // Seats with a node of the same name come first, so that no other seat takes that node.
    found.sort_by_key(|(name, _)| nodes.iter().all(|node| !is_home(node, name)));
    let mut given = Vec::new();
    for (name, key) in found {
        let own = nodes.iter().position(|node| is_home(node, &name) && node.own_seat_key.is_none());
        let place = own.or_else(|| nodes.iter().position(|node| !node.has_seat() && node.own_seat_key.is_none()));
        let node = place.and_then(|place| nodes.get_mut(place));
        let node = node.filter(|node| !node.has_seat()).ok_or_else(|| RestoreRefusal::NoNodeForSeat(name.clone()))?;
        node.seating = NodeSeating::One;
        given.push(SeatKey::of(node.id, name, key));
    }
    Ok(given)
}

#[cfg(test)]
mod tests {
    use aegis_ledger::SeatName;

    use super::*;
    use crate::folder::{ClusterSize, plan_nodes};

    fn key(seed: u8) -> SecretKey {
        SecretKey::from_seed(&[seed; 32])
    }

    #[test]
    fn a_seat_goes_to_the_node_of_the_same_name_or_to_a_free_node() {
        let seats: Vec<SeatRecord> = [(1, "node-1"), (2, "node-7"), (3, "node-3")]
            .map(|(seed, name)| SeatRecord {
                name: name.parse::<SeatName>().unwrap(),
                public_key: key(seed).public().into(),
            })
            .into();
        let size = ClusterSize { voters: 3, witnesses: 0 };
        let hosts = ["a".to_owned()];
        let give = |seeds: &[u8]| {
            let mut nodes = plan_nodes(size, &hosts, 8003).unwrap();
            let keys = seeds.iter().map(|seed| (String::new(), key(*seed))).collect();
            seat_nodes(&seats, keys, &mut nodes).map(|keys| {
                let seated: Vec<_> = nodes.iter().map(NodePlan::has_seat).collect();
                (keys.len(), seated)
            })
        };
        assert_eq!(give(&[2, 3, 1]).unwrap(), (3, vec![true; 3]));
        assert_eq!(give(&[2, 1]).unwrap(), (2, vec![true, true, false]));
        assert_eq!(give(&[3]).unwrap(), (1, vec![false, false, true]));
        assert!(matches!(give(&[9]), Err(RestoreRefusal::NoSeat(_))));
        assert!(matches!(give(&[1, 1]), Err(RestoreRefusal::NoNodeForSeat(_))));
    }

    #[test]
    fn a_seat_without_its_key_gets_a_new_one() {
        let seats: Vec<SeatRecord> = (1..=4)
            .map(|number| SeatRecord {
                name: format!("node-{number}").parse().unwrap(),
                public_key: key(number).public().into(),
            })
            .collect();
        let size = ClusterSize { voters: 3, witnesses: 1 };
        let committee = SeatCount::new(4).unwrap();
        let restore = |seeds: &[u8]| {
            let mut nodes = plan_nodes(size, &["a".to_owned()], 8003).unwrap();
            let keys = seeds.iter().map(|seed| (String::new(), key(*seed))).collect();
            let kept = seat_nodes(&seats, keys, &mut nodes).unwrap();
            let new = new_seat_keys(&seats, committee, &kept, &mut nodes).unwrap();
            assert!(nodes.iter().all(NodePlan::has_seat));
            Vec::from_iter(new.iter().map(|key| LostSeat::of(key).node))
        };
        assert_eq!(restore(&[1, 2, 4]), [3]);
        assert_eq!(restore(&[2, 4]), [1, 3]);
    }
}
