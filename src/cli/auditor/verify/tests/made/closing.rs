//! Closes a generated vote, and builds its statement and its bundle.

use std::sync::Arc;

use aegis_answers::bundle::{BundleOption, BundleRuling, BundleTerms};
use aegis_answers::proposals::BundleDecryption;
use aegis_crypto::claims::{CommandClaims, OrderClaims};
use aegis_crypto::{Fingerprint, Signatures, VerifiedSignatures};
use aegis_ledger::{
    ClosingRecord, FullResult, INCLUSION_GRACE_MS, LogIndex, NextCommittee, Ordinal, Outcome, Recount, Recounted,
    SignedBallot, Statement, VotingTerms,
};

use super::super::{certify, chained, published, seats, statement};
use super::*;

/// Claims that all signatures and proofs were verified, as a lying committee would.
struct Credulous;

impl VerifiedSignatures for Credulous {
    fn is_verified(&self, _: &Fingerprint) -> bool {
        true
    }

    fn remember(&self, _: Fingerprint) {}
}

impl VoteGenerator {
    fn recount(&self) -> Recounted {
        let electors = self.electors.iter().map(BundleElector::elector);
        let recount = Recount::new(self.terms.clone(), electors).unwrap();
        let mut recount = recount.with_signatures(Signatures::of(Arc::new(Credulous)));
        for (ballot, (number, ..)) in self.ballots.iter().zip(&self.casts) {
            let signed = SignedBallot::parse(&ballot.jws).unwrap();
            recount.add(&signed, &secret(*number).public()).unwrap();
        }
        let found: Vec<_> = self.evidence.iter().map(|piece| piece.record(NO)).collect();
        recount.finish(&found)
    }

    pub(super) fn close(mut self) -> Bundle {
        let recounted = self.recount();
        let frozen = &self.terms.frozen;
        let tally_closes = frozen.policy.tally_closes && self.secret_vote.is_none();
        let early = frozen.policy.early_close != EarlyClose::Never || tally_closes;
        let is_standing = frozen.counting.hold_s.is_some();
        let is_held =
            recounted.outcome() == Outcome::Approved && !(self.terms.is_second && frozen.safeguards.is_some());
        let early = early && (!is_standing || is_held);
        let closes_early = self.lie == Lie::Closing || (early && self.draw.one_in(2));
        let closed_at = match (closes_early, is_standing) {
            (false, _) => frozen.deadline.plus_ms(INCLUSION_GRACE_MS + 1),
            (true, false) => frozen.deadline,
            (true, true) => {
                let is_held = self.lie != Lie::Closing || self.draw.one_in(2);
                let grace_ms = INCLUSION_GRACE_MS + u64::from(is_held);
                frozen.opened_at.plus_s(HOLD_S).plus_ms(grace_ms)
            }
        };
        let (recounted, decryption) = self.decrypt(recounted, closed_at);
        let frozen = &self.terms.frozen;
        let mut outcome = recounted.outcome();
        let mut ruling = None;
        let is_repeated = self.terms.round > 1 && self.draw.one_in(2);
        let mut supersedes = (is_repeated || decryption.is_some()).then_some(Ordinal(3));
        if outcome == Outcome::Escalated && self.draw.one_in(2) {
            let approve = self.draw.one_in(2);
            outcome = if approve { Outcome::Approved } else { Outcome::Rejected };
            ruling = Some(self.ruling(approve, closed_at));
            supersedes = Some(Ordinal(3));
        } else if self.draw.one_in(10) {
            outcome = Outcome::Cancelled;
        }
        if self.lie == Lie::Outcome {
            outcome = match outcome {
                Outcome::Approved => Outcome::Rejected,
                _ => Outcome::Approved,
            };
        }
        if self.lie == Lie::Supersedes {
            supersedes = supersedes.xor(Some(Ordinal(3)));
        }
        self.terms.round_of_series += u32::from(self.lie == Lie::Series);
        self.terms.is_second ^= self.lie == Lie::Second;
        let followed = recounted.is_followed(outcome);
        let window_s = match outcome {
            Outcome::Approved if !self.terms.is_second => frozen.policy.appeal_window_s,
            _ => 0,
        };
        let lies_on_end = u64::from(self.lie == Lie::Final);
        let next_committee =
            (self.lie == Lie::Committee).then(|| NextCommittee { epoch: 1, seats: seats(&[100, 101, 102]) });
        let result = match self.lie {
            Lie::Result => FullResult::new(recounted.tally(), None).digest(),
            _ => recounted.result().digest(),
        };
        let statement = Statement {
            final_after: closed_at.plus_s(window_s + lies_on_end),
            next_committee,
            next_round: followed.then_some(self.terms.round + 1),
            outcome,
            result,
            ruling: ruling.as_ref().map(|ruling: &BundleRuling| Digest::of(&ruling.document)),
            supersedes,
            ..self.statement_of(&recounted, closed_at, 4)
        };
        let record = ClosingRecord {
            proposal: NO,
            round: statement.round,
            outcome,
            at: closed_at,
            index: LogIndex(9),
            tally: *recounted.tally(),
            result: statement.result,
            followed,
            ruling: statement.ruling,
            ballots_root: statement.ballots_root,
            ballots: statement.ballots_count,
            evidence: statement.evidence,
            supersedes,
            audit_entry: 2,
        };
        let is_safeguarded = self.terms.frozen.safeguards.is_some();
        let mut bundle = self.bundle(statement, &record, ruling, decryption);
        if let Some(terms) = bundle.terms.as_mut().filter(|_| is_safeguarded) {
            terms.tally_version = recounted.result().tally_version().unwrap();
        }
        bundle
    }

    /// Returns the statement about a closing that nothing follows.
    pub(super) fn statement_of(&self, recounted: &Recounted, closed_at: LedgerTime, ordinal: u64) -> Statement {
        let frozen = &self.terms.frozen;
        Statement {
            ballots_count: recounted.ballots_count,
            ballots_root: recounted.ballots_root,
            closed_at,
            evidence: recounted.evidence,
            final_after: closed_at,
            outcome: recounted.outcome(),
            proposal_digest: self.terms.proposal_digest,
            result: recounted.result().digest(),
            round: self.terms.round,
            voting: Some(VotingTerms {
                digest: frozen.voting_digest,
                electorate_root: frozen.electorate_root,
                electorate_size: frozen.electorate_size,
            }),
            ..statement(&self.genesis, ordinal)
        }
    }

    fn bundle(
        self,
        mut statement: Statement,
        record: &ClosingRecord,
        ruling: Option<BundleRuling>,
        decryption: Option<BundleDecryption>,
    ) -> Bundle {
        let entry = chained(record);
        statement.audit_hash = entry.hash;
        let terms = bundle_terms(&self.terms);
        Bundle {
            meeting: None,
            version: 1,
            certificate: certify(0, &[100, 101, 102, 103], &statement),
            document: self.document,
            checkpoint: Some(published(&self.genesis, entry.hash, 3)),
            audit_entry: entry.into(),
            checkpoint_missing: None,
            terms: Some(terms),
            ruling,
            decryption,
            omitted: Vec::new(),
            departures: Vec::new(),
            author: None,
            committee_changes: Vec::new(),
            electorate: self.electors,
            ballots: self.ballots,
            evidence: self.evidence,
            genesis: String::from_utf8(self.genesis.bytes().to_vec()).unwrap(),
        }
    }

    fn ruling(&self, approve: bool, closed_at: LedgerTime) -> BundleRuling {
        let document = format!(r#"{{"rule":{{"approve":{approve},"proposal":"{NO}","reason":"since"}}}}"#);
        let claims = CommandClaims {
            aud: self.genesis.cluster_id(),
            sub: voter(ARBITER),
            order: OrderClaims::Act { digest: Digest::of(&document) },
            jti: None,
            seq: Some(1),
            iat: i64::try_from(closed_at.0 / 1_000).unwrap(),
            exp: None,
        };
        BundleRuling {
            document,
            statement: jws::sign(Typ::COMMAND, &secret(ARBITER), &claims).unwrap(),
            key: self.key_of(ARBITER),
        }
    }
}

/// Converts the terms to the form that a bundle has.
pub(in super::super) fn bundle_terms(terms: &RecountTerms) -> BundleTerms {
    let frozen = terms.frozen.clone();
    BundleTerms {
        meeting: None,
        round: terms.round,
        round_of_series: terms.round_of_series,
        is_second: terms.is_second,
        opened_at_ms: frozen.opened_at.0,
        deadline_ms: frozen.deadline.0,
        method: frozen.method,
        threshold: frozen.threshold,
        power: frozen.power,
        max_rounds: frozen.max_rounds,
        critical: frozen.critical,
        options: frozen.options.into_iter().map(|option| BundleOption { id: option.id, cost: option.cost }).collect(),
        budget: frozen.budget,
        electorate_size: frozen.electorate_size,
        power_total_ppb: frozen.power_total,
        electorate_root: frozen.electorate_root,
        voting_digest: frozen.voting_digest,
        quorum_required: frozen.quorum_required,
        tally_version: frozen.tally_version,
        policy: frozen.policy,
        joint_key: frozen.joint_key,
    }
}
