use super::*;
use crate::testing::{committee, key, scope};

fn claims(tables: &str) -> TablesClaims {
    TablesClaims { aud: scope().cluster, incarnation: 1, index: 7, digest: Digest::of(tables), confirmed: true }
}

/// Reads one letter for each seat, of which the first has sent the snapshot. `a` and `b` sign these tables, `s` signs the
/// snapshot's, `p` is pending, `u` has no digest, and `-` does not answer.
fn with<T>(seats: &str, read: impl FnOnce(&Confirmations<'_>) -> T) -> T {
    let committee = committee(u8::try_from(seats.len()).unwrap());
    let mut confirmations = Confirmations::new(&committee, claims("s"));
    for (seat, says) in (0..).zip(seats.chars()) {
        let statement = claims(&says.to_string()).sign(&key(seat));
        let testimony = match says {
            '-' => continue,
            'p' => Testimony::Pending,
            'u' => Testimony::Unknown,
            _ => Testimony::Signed(&statement),
        };
        confirmations.add(&key(seat).public(), testimony, seat == 0);
    }
    read(&confirmations)
}

#[test]
fn verdicts_follow_from_the_testimonies() {
    use SnapshotVerdict::*;
    for (seats, expected) in [
        ("ss--", Confirmed),
        ("-ssa", Confirmed),
        ("sss----", Confirmed),
        ("saa-", Forged),
        ("sab-", Forged),
        ("sap-", Wait),
        ("sp--", Wait),
        ("suu-", Refuse),
        ("sa--", Refuse),
        ("ssaa---", Refuse),
        ("su--", Unconfirmed),
        ("uu--", Unconfirmed),
        ("s---", Unconfirmed),
        ("ss-----", Unconfirmed),
    ] {
        assert_eq!(with(seats, |it| it.verdict()), expected, "{seats}");
    }
}

#[test]
fn only_a_quorum_with_one_digest_outvotes_a_seat() {
    for (seats, expected) in [("-aaa", true), ("-aab", false), ("-aa-", false)] {
        assert_eq!(with(seats, |it| it.is_outvoted()), expected, "{seats}");
    }
}

#[test]
fn a_statement_counts_once_and_only_for_its_tables_and_its_seat() {
    let (committee, right) = (committee(4), claims("s"));
    let wrong = [
        TablesClaims { index: 8, ..right }.sign(&key(1)),
        TablesClaims { incarnation: 2, ..right }.sign(&key(1)),
        TablesClaims { aud: Digest::ZERO, ..right }.sign(&key(1)),
        TablesClaims { confirmed: false, ..right }.sign(&key(1)),
        right.sign(&key(0)),
    ];
    let mut confirmations = Confirmations::new(&committee, right);
    for seat in [0, 0, 9] {
        let statement = right.sign(&key(seat));
        confirmations.add(&key(seat).public(), Testimony::Signed(&statement), false);
    }
    for statement in &wrong {
        confirmations.add(&key(1).public(), Testimony::Signed(statement), false);
    }
    assert!(!confirmations.is_confirmed());
    confirmations.add(&key(1).public(), Testimony::Signed(&right.sign(&key(1))), false);
    assert!(confirmations.is_confirmed());
}
