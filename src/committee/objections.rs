//! Objections to closings that omit ballots or cut a vote short, and their consequences.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use aegis_crypto::{Committee, Digest, Hasher, SeatNo};
use aegis_ledger::{OmittedBallot, Ordinal, Statement, objections_digest};
use aegis_pbft::{Assertion, Request, Scope, Signature, Value, ValueTooLong};
use serde::{Deserialize, Serialize};

/// How long a validator maintains an objection that too few other validators share. If an honest node has received the
/// ballot, more than f seats have it, and their objections arrive long before this time ends (f is the number of
/// dishonest seats that the committee tolerates).
pub(crate) const OBJECTION_WITHDRAWN_AFTER: Duration = Duration::from_secs(5);
/// How often an objection is repeated.
pub(crate) const OBJECTION_REPEATED_EVERY: Duration = Duration::from_millis(500);

/// Maximum number of proposed `contested` statements that are remembered for each closing. Each view may bring another
/// one.
const CONTESTS_MAX: usize = 8;

/// Takes the place of the ballot if a vote was cut short by the objecting seat's clock. Known from level 7 on.
pub(crate) const CUT_SHORT: &str = "";

/// A seat's objection to the ledger's statement about a closing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Objection {
    pub(crate) scope: Scope,
    pub(crate) ordinal: Ordinal,
    /// The digest of the statement that the seat objects to.
    pub(crate) statement: Digest,
    pub(crate) reason: ObjectionReason,
}

/// The reason for a seat's objection, with the seat's signature.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ObjectionReason {
    pub(crate) seat: SeatNo,
    /// The exact JWS of the omitted ballot, or [`CUT_SHORT`].
    pub(crate) ballot: String,
    pub(crate) signature: Signature,
}

/// The digest that the signature of an objection covers.
pub(crate) fn objection_digest(ordinal: Ordinal, statement: &Digest, ballot: &str) -> Digest {
    Hasher::tagged("aegis/objection/1").u64(ordinal.0).digest(statement).bytes(ballot.as_bytes()).finish()
}

impl ObjectionReason {
    /// Returns true if the seat has signed this objection to the statement.
    pub(crate) fn is_signed(&self, scope: &Scope, committee: &Committee, ordinal: Ordinal, statement: &Digest) -> bool {
        let objection_digest = objection_digest(ordinal, statement, &self.ballot);
        let signed = (self.seat, &self.signature);
        Assertion::Objection.is_signed(scope, committee, &objection_digest, signed)
    }
}

/// Builds the result that contests a closing, with these objections attached.
pub(crate) fn contest(statement: Statement, reasons: &[ObjectionReason]) -> Result<Value, ValueTooLong> {
    let statement = statement.contested(digest_of(reasons)).to_canonical();
    let attachment = postcard::to_vec(reasons).expect("objections have only encodable fields");
    Value::new(&statement, &attachment)
}

/// Returns the objections that are attached to a value. Returns `None` if the attachment is not a valid list of
/// objections.
pub(crate) fn attached(value: &Value) -> Option<Vec<ObjectionReason>> {
    postcard::from_bytes_exact(value.attachment()).ok()
}

/// The digest with which a statement refers to these objections.
pub(crate) fn digest_of(reasons: &[ObjectionReason]) -> Digest {
    objections_digest(reasons.iter().map(|one| (one.seat, one.ballot.as_str())))
}

/// The objections to one closing.
#[derive(Debug, Default)]
pub(crate) struct ClosingObjections {
    /// Objections that were not checked yet, because the local ledger does not have the closing. Each has the digest of
    /// the statement that it objects to.
    pub(crate) unchecked: BTreeMap<SeatNo, (Digest, ObjectionReason)>,
    /// Objections that are valid for the closing in the local ledger.
    pub(crate) confirmed: BTreeMap<SeatNo, ObjectionReason>,
    /// This seat's own objection.
    pub(crate) own: Option<OwnObjection>,
    /// True if there are enough objections to contest the closing.
    pub(crate) contested: bool,
    /// The objections of the last `contested` statements that this seat has proposed or confirmed.
    contests: VecDeque<Vec<ObjectionReason>>,
}

/// This seat's own objection to a closing.
#[derive(Debug)]
pub(crate) struct OwnObjection {
    /// The closing as the ledger has it.
    pub(crate) request: Request,
    /// The objection as it is sent.
    pub(crate) objection: Objection,
    /// The time at which the objection is withdrawn if too few other seats share it. It is `None` once enough seats do,
    /// and while the closing is ahead of this seat's clock.
    pub(crate) until: Option<Instant>,
    /// The time at which the objection is sent again.
    pub(crate) resend: Instant,
}

impl ClosingObjections {
    /// Returns the objections of the lowest `count` seats, or `None` if there are fewer.
    pub(crate) fn of_lowest_seats(&self, count: usize) -> Option<Vec<ObjectionReason>> {
        let reasons: Vec<_> = self.confirmed.values().take(count).cloned().collect();
        (reasons.len() == count).then_some(reasons)
    }

    /// Remembers the objections of a `contested` statement.
    pub(crate) fn remember(&mut self, reasons: Vec<ObjectionReason>) {
        if self.contests.len() == CONTESTS_MAX {
            self.contests.pop_front();
        }
        self.contests.push_back(reasons);
    }

    /// Returns the omitted ballots that are the reason for a contested closing, found by the digest of the objections.
    /// The list is empty if this seat does not know the objections, or if one of them has no ballot.
    pub(crate) fn omitted(&self, objections: Digest) -> Vec<OmittedBallot> {
        let mut contests = self.contests.iter();
        let contest = contests.find(|reasons| digest_of(reasons) == objections);
        let contest = contest.filter(|reasons| reasons.iter().all(|one| one.ballot != CUT_SHORT));
        let reasons = contest.into_iter().flatten();
        reasons.map(|one| OmittedBallot { seat: one.seat, jws: one.ballot.clone() }).collect()
    }

    /// The time at which the objection must be repeated or withdrawn.
    pub(crate) fn wake_at(&self) -> Option<Instant> {
        let own = self.own.as_ref()?;
        Some(own.until.map_or(own.resend, |until| until.min(own.resend)))
    }
}

/// The number of objections that contest a closing. One of f + 1 seats is honest, but each objection also relies on a clock.
/// So one seat is not enough even if f is 0, unless it is alone.
pub(crate) fn objections_needed(committee: &Committee) -> usize {
    let seats = committee.seats();
    seats.one_honest().max(2).min(seats.count()).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reason(seat: u8) -> ObjectionReason {
        ObjectionReason { seat: SeatNo(seat), ballot: format!("ballot {seat}"), signature: Signature([seat; 64]) }
    }

    #[test]
    fn the_lowest_objecting_seats_contest_the_closing() {
        let mut case = ClosingObjections::default();
        for seat in [3, 1, 2] {
            assert_eq!(case.of_lowest_seats(3), None);
            case.confirmed.insert(SeatNo(seat), reason(seat));
        }
        let seats = |count| {
            let enough = case.of_lowest_seats(count).unwrap();
            enough.iter().map(|one| one.seat.0).collect::<Vec<_>>()
        };
        assert_eq!(seats(2), [1, 2]);
        assert_eq!(seats(3), [1, 2, 3]);
        assert_eq!(case.of_lowest_seats(4), None);
    }

    #[test]
    fn attached_objections_are_decoded_and_other_bytes_rejected() {
        let objections = vec![reason(0), reason(1)];
        let bytes = postcard::to_vec(&objections).unwrap();
        let value = |bytes: &[u8]| Value::new("{}", bytes).unwrap();
        assert_eq!(attached(&value(&bytes)), Some(objections));
        assert_eq!(attached(&value(&[])), None);
        assert_eq!(attached(&value(&[&bytes[..], &[0]].concat())), None);
        for cut in 0..bytes.len() {
            assert_eq!(attached(&value(&bytes[..cut])), None);
        }
    }

    #[test]
    fn an_objection_names_the_ballot_the_statement_and_the_closing() {
        let statement = Digest::of("statement");
        let first = objection_digest(Ordinal(1), &statement, "a");
        assert_ne!(first, objection_digest(Ordinal(2), &statement, "a"));
        assert_ne!(first, objection_digest(Ordinal(1), &Digest::of("other"), "a"));
        assert_ne!(first, objection_digest(Ordinal(1), &statement, "b"));
    }
}
