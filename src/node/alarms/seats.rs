//! The alarms about the keys of seats.

use std::path::Path;

use aegis_answers::cluster::NodeNumber;
use aegis_answers::node::Alarm;
use aegis_crypto::{PublicKey, SeatNo};
use aegis_ledger::{Archive, ArchiveError, Epoch, Genesis, query};

pub(super) fn shared(held: &[(NodeNumber, SeatNo)]) -> impl Iterator<Item = Alarm> {
    held.iter().filter_map(|(node, seat)| {
        let (other, _) = held.iter().find(|(other, other_seat)| other_seat == seat && other < node)?;
        let problem = format!(
            "nodes {other} and {node} both have the key of committee seat {seat} and may sign contradicting messages"
        );
        Some(Alarm::new("shared_seat", problem).with_remedy("stop one of the two nodes, and give the seat a new key"))
    })
}

/// Returns an alarm if the seat that had this key has another one now, with which no node signs.
pub(super) fn replaced_key(
    archive: &dyn Archive,
    genesis: &Genesis,
    (key, file): (PublicKey, &Path),
    held: &[(NodeNumber, SeatNo)],
) -> Result<Option<Alarm>, ArchiveError> {
    // Until an epoch's last closing is certified, its keys are needed.
    let Some(Epoch::Decided(present)) = query::epoch_of(archive, genesis, query::first_uncertified(archive)?)? else {
        return Ok(None);
    };
    for epoch in (0..=present.epoch).rev() {
        let mut seats = query::committee(archive, genesis, epoch)?.into_iter().flat_map(|it| it.seats);
        let Some(old) = seats.find(|seat| *seat.public_key.public_key() == key) else {
            continue;
        };
        let mut seats = (0..).map(SeatNo).zip(&present.seats);
        let new = seats.find(|(number, seat)| seat.name == old.name && held.iter().all(|(_, it)| it != number));
        return Ok(new.filter(|_| epoch < present.epoch).map(|(_, new)| {
            let problem = format!("the seat {} has a new key, but this node still has the old one", new.name);
            let remedy = format!(
                "if this node is to keep the seat, replace {} by the key with the id {}, and restart the node",
                file.display(),
                new.public_key.public_key().kid()
            );
            Alarm::new("seat_key_replaced", problem).with_remedy(remedy)
        }));
    }
    Ok(None)
}
