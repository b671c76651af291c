//! The alarms about the keys of seats.

use std::path::Path;

use aegis_answers::cluster::NodeNumber;
use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_crypto::{SeatNo, SecretKey};
use aegis_ledger::SeatRecord;

use crate::validators::validator_links::OwnSeat;

pub(super) fn shared(held: &[(NodeNumber, SeatNo)]) -> impl Iterator<Item = Alarm> {
    held.iter().filter_map(|(node, seat)| {
        let (other, _) = held.iter().find(|(other, other_seat)| other_seat == seat && other < node)?;
        let problem = format!(
            "nodes {other} and {node} both have the key of committee seat {seat} and may sign contradicting messages"
        );
        Some(
            Alarm::new(Condition::SharedSeat, problem)
                .with_remedy("stop one of the two nodes, and give the seat a new key"),
        )
    })
}

/// Names the key files that cannot be read, and those with replaced keys. `signing` are the seats for which some node signs.
pub(super) fn of_keys(own: &OwnSeat, folder: &Path, signing: &[SeatRecord]) -> Vec<Alarm> {
    let faults = own.faults.iter().map(|fault| {
        Alarm::new(Condition::SeatKeyUnusable, fault.clone()).with_remedy("correct that; the node needs no restart")
    });
    let replaced = own.choice.replaced.iter().map(|old| match old.seat.as_ref().filter(|it| !signing.contains(it)) {
        Some(SeatRecord { name, public_key }) if *public_key.public_key() == old.key => {
            let problem =
                format!("the seat {name} has a key that was replaced before, and that this node never uses again");
            let remedy = format!("give it a new one with {}", RemedyCommand::RotateKey { seat: name.as_str() });
            Alarm::new(Condition::SeatKeyReplaced, problem).with_remedy(remedy).about_seat(Some(name.clone()))
        }
        Some(SeatRecord { name, public_key })
            if own.choice.key.as_ref().map(SecretKey::public).as_ref() != Some(public_key.public_key()) =>
        {
            let problem =
                format!("the seat {name} has a new key, but this node has only the old one in {}", old.file.display());
            let (kid, folder) = (public_key.public_key().kid(), folder.display());
            let remedy =
                format!("if this node is to keep the seat, move the key with the id {kid} into the folder {folder}");
            Alarm::new(Condition::SeatKeyReplaced, problem).with_remedy(remedy).about_seat(Some(name.clone()))
        }
        _ => {
            let path = old.file.to_string_lossy();
            Alarm::new(Condition::OldSeatKey, format!("{path} has a seat key that was replaced"))
                .with_remedy(format!("run {} on this node's machine", RemedyCommand::RemoveFile { path: &path }))
        }
    });
    faults.chain(replaced).collect()
}
