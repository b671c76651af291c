//! Decides whose tables a restore can believe after a node has lied (ADR 72).

use std::collections::BTreeSet;

use aegis_crypto::{Digest, Kid, SeatCount};

/// The tables of one machine, as this machine has read them.
pub struct CandidateTables {
    pub digest: Digest,
    pub audit_entries: u64,
    pub committee: BTreeSet<Kid>,
    /// The machine's seat, unless it doubts these tables.
    pub vouched_by: Option<Kid>,
    /// The seats that have signed nothing that these tables lack.
    pub covers: BTreeSet<Kid>,
}

/// Returns the place of the newest tables that f + 1 seats have, and that cover all seats but f.
///
/// One of f + 1 seats is honest, so the tables are true. And f + 1 honest seats have signed each certificate, so one of them
/// is covered. Forged tables could name a small committee, so the largest one sets f.
pub fn confirmed(all: &[CandidateTables]) -> Option<usize> {
    let faults =
        |it: &CandidateTables| SeatCount::new(it.committee.len()).map_or(0, |seats| usize::from(seats.faults_max()));
    let liars = all.iter().map(faults).fold(1, usize::max);
    let confirmed = all.iter().enumerate().filter(|(_, tables)| {
        let same = all.iter().filter(|it| it.digest == tables.digest);
        let holders = BTreeSet::from_iter(same.filter_map(|it| it.vouched_by));
        holders.intersection(&tables.committee).count() > liars
            && tables.committee.difference(&tables.covers).count() <= faults(tables)
    });
    let (place, _) = confirmed.rev().max_by_key(|(_, tables)| tables.audit_entries)?;
    Some(place)
}

#[cfg(test)]
mod tests {
    use aegis_crypto::SecretKey;

    use super::*;

    fn seat(no: usize) -> Kid {
        SecretKey::from_seed(&[u8::try_from(no).unwrap(); 32]).public().kid()
    }

    /// Each seat has a history, and has signed one. A letter is a closing.
    fn choice<'a>(seats: &[(&'a str, &str)]) -> Option<&'a str> {
        let tables = seats.iter().enumerate().map(|(no, (history, _))| CandidateTables {
            digest: Digest::of(history),
            audit_entries: history.len().try_into().unwrap(),
            committee: (0..4).map(seat).collect(),
            vouched_by: Some(seat(no)),
            covers: (0..seats.len()).filter(|no| history.starts_with(seats[*no].1)).map(seat).collect(),
        });
        Some(seats[confirmed(&Vec::from_iter(tables))?].0)
    }

    #[test]
    fn no_claim_of_the_liar_costs_a_certificate_or_prevents_the_choice() {
        let claims = ["", "a", "ab", "abz", "axy", "axyz"];
        for (has, signed) in claims.into_iter().flat_map(|it| claims.map(|signed| (it, signed))) {
            assert_eq!(choice(&[(has, signed), ("ab", "ab"), ("axy", "a"), ("ab", "ab")]), Some("ab"));
            let without_one = choice(&[(has, signed), ("ab", "ab"), ("axy", "a")]);
            assert!(without_one.is_none_or(|it| it == "ab"), "{without_one:?}");
        }
    }

    #[test]
    fn the_tables_of_one_seat_are_not_confirmed() {
        assert_eq!(choice(&[("ab", "a"), ("ac", "a"), ("ad", "a"), ("ae", "a")]), None);
    }
}
