//! Handles objections to closings that omit ballots or cut a vote short.

use std::time::Instant;

use aegis_crypto::{Certificate, Digest};
use aegis_ledger::query::{BallotVerifier, Inclusion};
use aegis_ledger::{Ballot, Genesis, LedgerTime, OmittedBallot, Ordinal, STATEMENT_BYTES_MAX, Statement, query};
use aegis_pbft::{Assertion, Input, Request, Sequence, Value};
use aegis_storage::StoreView;

use super::{EpochSession, ValidatorLoop};
use crate::ballots::held::HeldBallots;
use crate::error::ValidatorError;
use crate::notice::CommitteeNotice;
use crate::objections::{
    self, CUT_SHORT, ClosingObjections, OBJECTION_REPEATED_EVERY, Objection, ObjectionReason, OwnObjection, attached,
    objection_digest,
};
use crate::observer::{Dropped, ValidatorObserver};

/// A validator objects to a closing only if it missed the omitted ballot at least this long before the closing.
/// Otherwise, the ballot may simply have come too late.
const MISSED_BEFORE_MS: u64 = 500;

/// Returns a ballot that this validator has missed in time and that a closing omits. Returns `None` if the closing omits
/// no such ballot.
pub(super) fn omitted<'h>(
    held: &'h HeldBallots,
    view: &StoreView,
    genesis: &Genesis,
    ordinal: Ordinal,
    ballots: &mut BallotVerifier,
) -> Result<Option<&'h Ballot>, ValidatorError> {
    let Some(closing) = query::closing(view, ordinal)? else {
        return Ok(None);
    };
    let then = LedgerTime(closing.at.0.saturating_sub(MISSED_BEFORE_MS));
    for ballot in held.missed_by(then) {
        let inclusion = query::inclusion(view, genesis, &ballot.jws, closing.at, ballots)?;
        if inclusion == Inclusion::Omitted(ordinal) {
            return Ok(Some(ballot));
        }
    }
    Ok(None)
}

/// Returns true if another seat's reason can contest a closing. Only that seat knows its clock, so others must
/// object too.
fn is_valid(
    reason: &ObjectionReason,
    view: &StoreView,
    genesis: &Genesis,
    ordinal: Ordinal,
    ballots: &mut BallotVerifier,
) -> Result<bool, ValidatorError> {
    if reason.ballot == CUT_SHORT {
        let closing = query::timed_closing(view, ordinal)?;
        return Ok(closing.is_some_and(|it| it.period.is_some()));
    }
    let inclusion = query::inclusion(view, genesis, &reason.ballot, query::core(view)?.time, ballots)?;
    Ok(inclusion == Inclusion::Omitted(ordinal))
}

impl EpochSession {
    /// Signs an objection to a closing. Without `until`, the seat does not withdraw it.
    pub(super) fn object(
        &mut self,
        request: Request,
        ballot: &str,
        until: Option<Instant>,
    ) -> Result<(), ValidatorError> {
        let ordinal = Ordinal(request.sequence.0);
        let statement = request.value.digest();
        match ballot {
            CUT_SHORT => {
                tracing::warn!(ordinal = ordinal.0, "the validator objects to a closing that cuts a vote short")
            }
            _ => tracing::warn!(ordinal = ordinal.0, "the validator objects to a closing that omits a ballot"),
        }
        let ballot = ballot.to_owned();
        let objection_digest = objection_digest(ordinal, &statement, &ballot);
        let guard = self.validator.guard();
        let signature = guard.assert(Assertion::Objection, &objection_digest)?;
        let reason = ObjectionReason { seat: self.me, ballot, signature };
        let objection = Objection { scope: self.scope, ordinal, statement, reason: reason.clone() };
        let case = self.cases.entry(ordinal).or_default();
        case.confirmed.insert(self.me, reason);
        case.own = Some(OwnObjection { request, objection, until, resend: Instant::now() });
        Ok(())
    }

    /// Handles another validator's objection. Returns the closing if its objections must now be checked.
    pub(super) fn receive_objection(
        &mut self,
        objection: Objection,
        observer: &dyn ValidatorObserver,
    ) -> Option<Ordinal> {
        let Objection { scope, ordinal, statement, reason } = objection;
        if scope != self.scope {
            observer.dropped(Dropped::OtherScope, 1);
            return None;
        }
        let status = self.validator.status();
        let near = status.low.0..=status.high.0.saturating_add(aegis_pbft::WINDOW);
        let is_new = self.cases.get(&ordinal).is_none_or(|case| {
            !case.confirmed.contains_key(&reason.seat) && !case.unchecked.contains_key(&reason.seat)
        });
        let is_long = reason.ballot.len() > STATEMENT_BYTES_MAX;
        if !near.contains(&ordinal.0) || !is_new || is_long {
            return None;
        }
        if !reason.is_signed(&self.scope, &self.committee, ordinal, &statement) {
            observer.dropped(Dropped::Invalid, 1);
            return None;
        }
        observer.objected(reason.seat);
        let case = self.cases.entry(ordinal).or_default();
        case.unchecked.insert(reason.seat, (statement, reason));
        Some(ordinal)
    }

    /// Checks the objections to a closing once the local ledger has the closing. If there are enough, returns the
    /// request that contests the closing.
    pub(super) fn check_objections(
        &mut self,
        view: &StoreView,
        genesis: &Genesis,
        ordinal: Ordinal,
        ballots: &mut BallotVerifier,
    ) -> Result<Option<Input>, ValidatorError> {
        let uncertified = self.follower.uncertified(ordinal);
        let Some(request) = uncertified.and_then(|uncertified| uncertified.request.clone()) else {
            return Ok(None);
        };
        let Some(case) = self.cases.get_mut(&ordinal) else {
            return Ok(None);
        };
        let own = request.value.digest();
        for (seat, (statement, reason)) in std::mem::take(&mut case.unchecked) {
            if statement == own && is_valid(&reason, view, genesis, ordinal, ballots)? {
                case.confirmed.insert(seat, reason);
            }
        }
        if case.contested {
            return Ok(None);
        }
        let Some(reasons) = case.of_lowest_seats(objections::objections_needed(&self.committee)) else {
            return Ok(None);
        };
        let Some(statement) = query::statement(view, genesis, ordinal)? else {
            return Ok(None);
        };
        case.contested = true;
        if let Some(own) = &mut case.own {
            own.until = None;
        }
        case.remember(reasons.clone());
        let value = match objections::contest(statement, &reasons) {
            Ok(value) => value,
            Err(error) => {
                // This error would show a bug: a ballot has at most 8 KiB, so the ballots of f + 1 of 31 seats always
                // fit.
                tracing::error!(ordinal = ordinal.0, %error, "a closing cannot be contested");
                return Ok(None);
            }
        };
        tracing::warn!(ordinal = ordinal.0, objections = reasons.len(), "a closing is contested");
        Ok(Some(Input::Request(Request { value, has_objection: false, ..request })))
    }

    /// Returns true if a value contests a closing with enough valid objections. If it is `locked`, a quorum has found them
    /// to be enough.
    fn is_contest(
        &mut self,
        view: &StoreView,
        genesis: &Genesis,
        own: Statement,
        (value, locked): (&Value, bool),
        ballots: &mut BallotVerifier,
    ) -> Result<bool, ValidatorError> {
        let ordinal = own.ordinal;
        let Some(reasons) = attached(value) else {
            return Ok(false);
        };
        let seats = reasons.iter().map(|one| one.seat);
        let needed = if locked { 1 } else { objections::objections_needed(&self.committee) };
        if reasons.len() < needed || !seats.is_sorted_by(|a, b| a < b) {
            return Ok(false);
        }
        let digest = Digest::of(own.to_canonical());
        let contested = own.contested(objections::digest_of(&reasons));
        if contested.to_canonical() != value.statement() {
            return Ok(false);
        }
        for one in &reasons {
            if !one.is_signed(&self.scope, &self.committee, ordinal, &digest)
                || !is_valid(one, view, genesis, ordinal, ballots)?
            {
                return Ok(false);
            }
        }

        self.cases.entry(ordinal).or_default().remember(reasons);
        Ok(true)
    }

    /// Returns the omitted ballots that are the reason for a contested closing, if this seat knows them.
    pub(super) fn omitted_by(&self, certificate: &Certificate) -> Vec<OmittedBallot> {
        let Some(case) = self.cases.get(&Ordinal(certificate.sequence())) else {
            return Vec::new();
        };
        let statement = Statement::parse(certificate.statement()).ok();
        let objections = statement.and_then(|statement| statement.objections);
        objections.map_or_else(Vec::new, |digest| case.omitted(digest))
    }

    /// Returns true if enough validators object to a closing.
    pub(super) fn is_contested(&self, ordinal: Ordinal) -> bool {
        self.cases.get(&ordinal).is_some_and(|case| case.contested)
    }

    /// Drops the objections to closings that have a certificate.
    pub(super) fn drop_final_objections(&mut self) {
        let low = self.validator.status().low.0;
        let (follower, read) = (&self.follower, self.follower.last_read());
        self.cases.retain(|ordinal, _| {
            let is_ahead = *ordinal > read;
            ordinal.0 > low && (is_ahead || follower.uncertified(*ordinal).is_some())
        });
    }

    /// The next time at which an objection must be repeated or withdrawn.
    pub(super) fn objections_wake_at(&self) -> Option<Instant> {
        self.cases.values().filter_map(ClosingObjections::wake_at).min()
    }
}

impl ValidatorLoop {
    /// Sends this seat's objections again, and withdraws the objections that too few other seats share.
    pub(super) fn maintain_objections(&mut self) -> Vec<Input> {
        let now = Instant::now();
        let Some(session) = &mut self.session else {
            return Vec::new();
        };
        session.drop_final_objections();
        let mut inputs = Vec::new();
        let mut notices = Vec::new();
        for (ordinal, case) in &mut session.cases {
            let Some(own) = &mut case.own else { continue };
            if own.until.is_some_and(|until| until <= now) {
                tracing::warn!(
                    ordinal = ordinal.0,
                    "the validator withdraws its objection, which too few others share"
                );
                let request = own.request.clone();
                case.own = None;
                inputs.push(Input::Request(Request { has_objection: false, ..request }));
            } else if own.resend <= now {
                own.resend = now + OBJECTION_REPEATED_EVERY;
                notices.push(CommitteeNotice::Objection(Box::new(own.objection.clone())).encode());
            }
        }
        for notice in notices {
            self.context.notices.send(None, &notice);
        }
        inputs
    }
}

impl ValidatorLoop {
    /// Judges a result that the primary proposed and that differs from this validator's own. The proposed result may
    /// contest the closing when this validator does not, or the other way round. Logs the field that is wrong. `locked`
    /// is true if the result was prepared in an earlier view.
    pub(super) fn judge(
        &mut self,
        view: aegis_pbft::View,
        sequence: Sequence,
        value: &Value,
        locked: bool,
    ) -> Result<Input, ValidatorError> {
        let ordinal = Ordinal(sequence.0);
        let tables = self.context.store.view();
        let genesis = &self.context.genesis;
        let verdict = |acceptable| Input::Verdict { sequence, digest: value.digest(), acceptable };
        let Some(session) = &mut self.session else {
            return Ok(verdict(false));
        };
        let Some(own) = query::statement(&tables, genesis, ordinal)? else {
            return Ok(verdict(false));
        };
        let Some(difference) = own.differs_from(value.statement()) else {
            // The proposed statement equals the local one, but this validator may object to the closing. An objection
            // does not apply to a result that was prepared in an earlier view.
            let attached = !value.attachment().is_empty();
            return Ok(verdict(!attached && (locked || !session.is_contested(ordinal))));
        };
        if session.is_contest(&tables, genesis, own, (value, locked), &mut self.ballots)? {
            return Ok(verdict(true));
        }
        let primary = session.committee.seats().primary(view.0);
        self.context.observer.disagrees(primary, &difference.field);
        tracing::error!(
            ordinal = ordinal.0,
            primary = primary.0,
            field = %difference.field,
            proposed = %difference.found,
            own = %difference.expected,
            "a proposed statement differs from this ledger"
        );
        Ok(verdict(false))
    }
}
