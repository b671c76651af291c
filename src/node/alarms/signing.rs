//! The alarms about the signing key, from which the keys of signers are derived.

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_ledger::{Archive, ArchiveError, Genesis, SeatName, query};

pub(super) fn alarms(archive: &dyn Archive, genesis: &Genesis) -> Result<Vec<Alarm>, ArchiveError> {
    let liars = query::invalid_shares(archive, genesis)?;
    let liars = names(liars.iter().map(|(seat, _)| seat));
    let invalid = liars.map(|seats| {
        let problem = format!("an invalid share of a threshold signature was signed with the seat key of {seats}");
        let remedy =
            "an honest seat never does that; find the cause, and then replace the node or give its seat a new key";
        Alarm::new(Condition::InvalidShare, problem).with_remedy(remedy)
    });
    let at_risk = names(&query::seats_needing_shares(archive, genesis)?).map(|seats| {
        let problem = format!("the signing key would not survive the loss of a seat, since it has no new share at {seats}");
        let remedy = "run all seats with their present keys, and they deal new shares by themselves; until then, keep every \
                      data folder, and the nodes of former seats";
        Alarm::new(Condition::SigningKeyAtRisk, problem).with_remedy(remedy)
    });
    Ok(invalid.into_iter().chain(at_risk).collect())
}

fn names<'s>(seats: impl IntoIterator<Item = &'s SeatName>) -> Option<String> {
    let names: Vec<_> = seats.into_iter().map(SeatName::as_str).collect();
    (!names.is_empty()).then(|| names.join(", "))
}
