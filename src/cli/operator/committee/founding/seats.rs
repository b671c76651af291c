//! Chooses the seats of a new committee, if the administrators name none.

use std::path::Path;

use aegis_answers::cluster::Member;
use aegis_answers::committee::SeatStatus;
use aegis_client::Client;
use aegis_crypto::{Jwk, SeatCount};
use aegis_ledger::Genesis;
use aegis_offline::folder::Register;
use serde_json::json;

use crate::operator::key_history::KeyHistory;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::shell::quoted;

/// Returns the names and keys of the seats. Each key is in the genesis document or in the operator's folder, so that a
/// dishonest node cannot have administrators sign keys of its own.
pub(super) async fn by_default(
    client: &Client,
    genesis: &Genesis,
    operator: Option<&Path>,
) -> Result<Vec<(String, Jwk)>, Failure> {
    let status = client.status().await?.value;
    let history = KeyHistory::ask(client).await?;
    let register = operator.map(Register::read).transpose()?.flatten().unwrap_or_default();
    // This copy of the operator's folder may be older than a change of the committee.
    let recorded = |node| register.nodes.get(&node)?.seat_key.filter(|key| !history.has_dropped(*key));
    let seats = choose(&status.members, &history.present, recorded);
    if seats.is_empty() {
        return Err(Failure::say(Exit::Usage, "the keys of the new seats are unknown").advise(
            "pass --through; or --seat NAME=JWK for each seat, with the output of `aegis cluster folder seat-key` on its node",
        ));
    }
    let first = genesis.seats().iter().map(|seat| seat.public_key);
    let recorded = register.nodes.values().filter_map(|node| node.seat_key);
    let known: Vec<Jwk> = first.chain(recorded).collect();
    match seats.iter().find(|(_, key)| !known.contains(key)) {
        None => Ok(seats),
        Some((name, _)) => Err(unknown_key(name, &seats)),
    }
}

/// Nodes that answer keep their seats, and the others get a seat with their recorded key. Silent nodes are left out if
/// the committee would have no quorum with them.
fn choose(members: &[Member], present: &[SeatStatus], recorded: impl Fn(u64) -> Option<Jwk>) -> Vec<(String, Jwk)> {
    let held = || present.iter().filter(|seat| seat.node.is_some());
    let mut seats = Vec::new();
    for member in members {
        let own = held().filter(|seat| seat.node == Some(member.id) && !member.is_silent());
        seats.extend(own.map(|seat| (member, seat.name.to_string(), seat.public_key)));
        let is_taken = held().any(|seat| seat.node == Some(member.id) || seat.name.as_str() == member.name);
        let key = recorded(member.id.0).filter(|_| !is_taken);
        seats.extend(key.map(|key| (member, member.name.clone(), key)));
    }
    // A standby keeps its key for the seat of a node that it replaces.
    let is_spare = |node: &Member| node.standby && held().all(|seat| seat.node != Some(node.id));
    let usable = seats.iter().filter(|(node, ..)| !is_spare(node) && !node.is_silent());
    if usable.count() >= present.len() {
        seats.retain(|(node, ..)| !is_spare(node));
    }
    let answering = seats.iter().filter(|(node, ..)| !node.is_silent()).count();
    let quorum = SeatCount::new(seats.len()).map(SeatCount::quorum);
    if quorum.is_some_and(|quorum| answering < usize::from(quorum)) {
        seats.retain(|(node, ..)| !node.is_silent());
    }
    seats.into_iter().map(|(_, name, key)| (name, key)).collect()
}

fn unknown_key(name: &str, seats: &[(String, Jwk)]) -> Failure {
    let options = seats.iter().map(|(name, key)| {
        let seat = format!("{}={}", plain(name), json!(key));
        format!(" --seat {}", quoted(&seat))
    });
    let what =
        format!("the key of seat {} is neither in the genesis document nor in the operator's folder", plain(name));
    Failure::say(Exit::Usage, what).advise(format_args!(
        "check that these keys belong to your nodes, and add them to the command:\n {}",
        options.collect::<String>()
    ))
}

#[cfg(test)]
mod tests {
    use aegis_answers::cluster::NodeNumber;
    use aegis_crypto::SecretKey;

    use super::*;

    fn key(number: u64) -> Jwk {
        let seed = [u8::try_from(number).unwrap(); 32];
        SecretKey::from_seed(&seed).public().into()
    }

    /// Four nodes, whose present seats have the keys 1 to 4. Their recorded keys are 11 to 14.
    fn chosen(silent: &[u64], holding: &[u64], has_register: bool) -> Vec<Jwk> {
        let members = [1, 2, 3, 4].map(|id| {
            let state = if silent.contains(&id) { "silent" } else { "following" };
            let member = json!({
                "id": id, "name": format!("node-{id}"), "role": "voter", "state": state,
                "peer_address": "", "api_address": "",
            });
            serde_json::from_value(member).unwrap()
        });
        let present = [1, 2, 3, 4].map(|id| SeatStatus {
            seat: 0,
            name: format!("node-{id}").parse().unwrap(),
            public_key: key(id),
            kid: key(id).public_key().kid(),
            committed: None,
            node: holding.contains(&id).then_some(NodeNumber(id)),
        });
        let seats = choose(&members, &present, |id| has_register.then(|| key(10 + id)));
        seats.into_iter().map(|(_, key)| key).collect()
    }

    #[test]
    fn the_new_committee_has_a_quorum_of_nodes_that_answer() {
        assert_eq!(chosen(&[1, 4], &[2, 3], false), [2, 3].map(key));
        assert_eq!(chosen(&[1, 4], &[2, 3], true), [2, 3].map(key));
        assert_eq!(chosen(&[1, 4], &[1, 2, 3], false), [2, 3].map(key));
        // After a restore, nodes have new keys, and one of them may not run yet.
        assert_eq!(chosen(&[4], &[2], true), [11, 2, 13, 14].map(key));
    }
}
