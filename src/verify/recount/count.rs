//! Recounts the ballots of a bundle under the terms of their round.

use aegis_answers::bundle::{Bundle, BundleElector, BundleTerms};
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::{
    AgentId, BallotFault, CheckedBallot, Choice, Document, EvidenceRecord, FullResult, Genesis, Method, OptionId,
    Outcome, PowerSource, Recount, RecountTerms, Recounted, SignedBallot, Statement, Tally, Timing, Winners,
    evidence_digest, objections_digest, opening_tally_version,
};

use crate::bundle::BundleReader;
use crate::checks::{Checks, VerifyError};
use crate::epochs::{Decision, Epochs};
use crate::fault::{CheckFault, same};
use crate::findings::{Findings, check_ruling};
use crate::meeting;
use crate::memory::VerifierMemory;
use crate::recount::approvers::{ApprovalAnswers, Approvers};
use crate::recount::body_ballots::BodyBallots;
use crate::recount::budget::{BudgetBallots, OptionVoters};
use crate::recount::decryption;
use crate::recount::new_keys::NewKeys;
use crate::recount::presented::PreparedBallot;

/// The result of a recount, in the form that the record of the closing has.
pub(crate) struct RecountResult {
    pub(crate) tally: Tally,
    pub(crate) result: FullResult,
    /// Whether the outcome would differ with safeguards that the vote does not have.
    pub(crate) lacks_support: bool,
    /// `None` if nothing was counted.
    pub(crate) outcome: Option<Outcome>,
    pub(crate) winner: Option<OptionId>,
    /// Whether another round follows by itself.
    pub(crate) followed: bool,
    /// The approvers who answered; `None` if the proposal is not an approval.
    pub(crate) approvers: Option<Approvers>,
    pub(crate) bodies: BodyBallots,
    pub(crate) budget_voters: Option<OptionVoters>,
}

/// The inputs of a recount.
pub(crate) struct Recounting<'r> {
    pub(crate) head: &'r Bundle,
    pub(crate) genesis: &'r Genesis,
    pub(crate) document: &'r Document,
    pub(crate) decision: &'r Decision,
    pub(crate) epochs: &'r Epochs,
    pub(crate) memory: &'r VerifierMemory,
}

impl Recounting<'_> {
    /// Recounts the ballots. `electorate` has the electors of the bundle.
    pub(crate) fn count(
        &self,
        checks: &mut Checks<'_>,
        bundle: &mut BundleReader,
        electorate: Vec<BundleElector>,
    ) -> Result<RecountResult, VerifyError> {
        let statement = &self.decision.statement;
        let Some((voting, terms)) = statement.voting.as_ref().zip(self.head.terms.as_ref()) else {
            return self.count_nothing(checks, bundle, &electorate);
        };
        // Evidence and departures can change which ballots count.
        let is_plain = self.head.evidence.iter().all(|it| it.kind.is_for_review()) && self.head.departures.is_empty();
        let is_budget = terms.frozen(self.document).method == Method::Budget;
        let budget = (is_budget && is_plain).then(|| BudgetBallots::new(&electorate)).flatten();
        let recount = self.begin(terms, electorate);
        let mut recount = checks.check("terms", recount, |_| {
            format!(
                "voting digest {}, {} electors under root {}, as in the document and the policy",
                voting.digest, voting.electorate_size, voting.electorate_root
            )
        })?;
        self.report_unproven_terms(checks, terms, &recount)?;
        meeting::check(checks, (self.head, statement.outcome), self.genesis, self.document, &mut recount)?;
        let mut findings = Findings::new(self.genesis, terms, &self.head.evidence);
        let cast = self.ballots(bundle, terms, &mut recount, &mut findings, budget);
        let cast = checks.check("ballots", cast, |_| {
            let count = recount.ballots();
            format!(
                "{count} signatures are valid for this proposal, round and electorate; the registrar \
                 attested each key, and the voter proved to hold it"
            )
        })?;
        cast.report_unproven(checks, terms, recount.not_voted())?;
        self.check_omissions(checks, &recount)?;
        let evidence = self.check_evidence(checks, findings, recount.ballots())?;
        recount.set_departures(self.head.departures.iter().cloned().map(Into::into).collect());
        let recounted =
            decryption::check(checks, self.head, self.epochs, statement.outcome, recount.finish(&evidence))?;
        let agrees = recounted.check(statement).map_err(CheckFault::from).and_then(|()| {
            let result = recounted.result_for(statement);
            same("tally version", terms.tally_version, result.tally_version().unwrap_or(0))?;
            same("result", result.digest(), statement.result)
        });
        checks.check("count", agrees, |()| describe_count(&recounted, statement.outcome))?;
        let lacks_support = recounted.lacks_support(self.document);
        if lacks_support && statement.outcome == Outcome::Approved {
            checks.lacks(
                "support: too few electors supported this for its period or method; today's safeguards would not \
                 approve it, and only the committee vouches that voting opened before them",
            )?;
        }
        self.check_departures(checks, &recounted)?;
        check_timing(checks, &recounted, statement)?;
        let ruling = self.head.ruling.as_ref();
        let ruled = check_ruling(self.genesis, terms, ruling, statement);
        let ruled = ruled.map_err(|fault| checks.fails("ruling", CheckFault::from(fault)))?;
        if let Some(arbiter) = ruled {
            checks.holds(format_args!("ruling: signed by {arbiter}, whom the policy names"))?;
        }
        let closed = match statement.outcome {
            // A contested round was closed with the outcome that its ballots give.
            Outcome::Contested => recounted.outcome(),
            outcome => outcome,
        };
        Ok(RecountResult {
            tally: *recounted.tally(),
            result: recounted.result_for(statement),
            lacks_support,
            outcome: Some(closed),
            winner: recounted.winner().cloned(),
            followed: recounted.is_followed(closed),
            approvers: Approvers::of(self.document, cast.answers, &terms.frozen(self.document)),
            bodies: cast.bodies,
            budget_voters: cast.budget.and_then(|budget| budget.voters(recounted.tally().heads_cast())),
        })
    }

    /// Checks that the bundle has departures only if the certified result names them.
    fn check_departures(&self, checks: &mut Checks<'_>, recounted: &Recounted) -> Result<(), VerifyError> {
        let (count, is_certified) = (self.head.departures.len(), recounted.result().has_departures());
        same("presence of departures", count > 0, is_certified).map_err(|fault| checks.fails("departures", fault))?;
        if is_certified {
            checks.lacks(format_args!(
                "departures: only the committee vouches for when {count} of the electors lost the right to vote"
            ))
        } else {
            Ok(())
        }
    }

    /// Checks a proposal whose voting never opened. There is nothing to count.
    fn count_nothing(
        &self,
        checks: &mut Checks<'_>,
        bundle: &mut BundleReader,
        electorate: &[BundleElector],
    ) -> Result<RecountResult, VerifyError> {
        let statement = &self.decision.statement;
        let tally = Tally::default();
        let result = FullResult::new(&tally, None);
        let counted = self.check_nothing(bundle, &result, electorate);
        checks.check("count", counted, |()| "voting never opened, so nothing was counted".to_owned())?;
        Ok(RecountResult {
            tally,
            result,
            lacks_support: false,
            outcome: Some(statement.outcome),
            winner: None,
            followed: false,
            approvers: None,
            bodies: BodyBallots::default(),
            budget_voters: None,
        })
    }

    fn check_nothing(
        &self,
        bundle: &mut BundleReader,
        result: &FullResult,
        electorate: &[BundleElector],
    ) -> Result<(), CheckFault> {
        let (head, statement) = (self.head, &self.decision.statement);
        if statement.voting.is_some() {
            return Err(CheckFault::NoTerms);
        }
        let there = [
            ("terms", head.terms.is_some()),
            ("electors", !electorate.is_empty()),
            ("evidence", !head.evidence.is_empty()),
            ("omitted ballots", !head.omitted.is_empty()),
            ("departures", !head.departures.is_empty()),
            ("a meeting's log", head.meeting.is_some()),
            ("a ruling", head.ruling.is_some()),
            ("a decryption", head.decryption.is_some()),
        ];
        if let Some((what, _)) = there.into_iter().find(|(_, is_there)| *is_there) {
            return Err(CheckFault::NotOpened(what));
        }
        bundle.each_ballot(|_, _| Ok(()), |()| Err(CheckFault::NotOpened("ballots")))?;
        // A draft also expires if it cannot open, which only the committee knows.
        let outcome = if statement.outcome == Outcome::Expired { Outcome::Expired } else { Outcome::Cancelled };
        same("outcome", outcome.as_str(), statement.outcome.as_str())?;
        same("result", result.digest(), statement.result)?;
        same("number of ballots", 0, statement.ballots_count)?;
        same("ballots' root", Digest::of([]), statement.ballots_root)?;
        same("evidence's digest", evidence_digest(&[], 0), statement.evidence)?;
        let follows = (
            statement.round,
            statement.final_after,
            (statement.next_round, statement.supersedes),
            (statement.ruling, statement.objections),
        );
        if follows == (1, statement.closed_at, (None, None), (None, None)) {
            return Ok(());
        }
        Err(CheckFault::NotOpened("what follows a vote"))
    }

    /// The terms of the opening, checked against the electorate, the document and the voting digest.
    fn begin(&self, terms: &BundleTerms, electorate: Vec<BundleElector>) -> Result<Recount, CheckFault> {
        let statement = &self.decision.statement;
        let terms = RecountTerms {
            cluster: self.genesis.cluster_id(),
            proposal: statement.proposal,
            proposal_digest: statement.proposal_digest,
            round: terms.round,
            round_of_series: terms.round_of_series,
            is_second: terms.is_second,
            earlier_ballots: 0,
            frozen: terms.frozen(self.document),
        };
        let electors = electorate.into_iter().map(|elector| elector.elector());
        let recount = Recount::new(terms, electors)?;
        recount.check_opening(self.document)?;
        Ok(recount)
    }

    fn report_unproven_terms(
        &self,
        checks: &mut Checks<'_>,
        terms: &BundleTerms,
        recount: &Recount,
    ) -> Result<(), VerifyError> {
        if recount.opened_at_any_time(self.document) {
            checks.lacks("opening: no signature proves when voting opened")?;
        }
        if self.document.counting() != self.document.counting_in(opening_tally_version(terms.tally_version)) {
            checks.lacks(
                "settings: the count ignores the document's settings; only the committee vouches that the proposal \
                 is older than level 3, where they had no meaning",
            )?;
        }
        if terms.joint_key.is_some() {
            checks
                .lacks("delegations: a secret vote counts none; only the committee vouches for how many it left out")?;
        }
        if terms.round > 1 {
            let again = if terms.is_second { " after an appeal" } else { "" };
            checks.lacks(format_args!(
                "round: only the committee vouches that this counts as round {}{again}",
                terms.round_of_series
            ))?;
        }
        if !matches!(terms.power, PowerSource::Equal | PowerSource::Weight) {
            let source = terms.power.as_str();
            checks.lacks(format_args!("power: only the committee vouches for the electors' {source}"))?;
        }
        Ok(())
    }

    /// Counts every ballot, after other cores have verified its signatures.
    fn ballots(
        &self,
        bundle: &mut BundleReader,
        terms: &BundleTerms,
        recount: &mut Recount,
        findings: &mut Findings<'_>,
        budget: Option<BudgetBallots>,
    ) -> Result<CastBallots, CheckFault> {
        let (mut cast, frozen) = (CastBallots { budget, ..CastBallots::default() }, terms.frozen(self.document));
        bundle.each_ballot(
            |number, form| PreparedBallot::new(number, form, self.genesis, &frozen, self.memory),
            |presented| {
                let number = recount.ballots().saturating_add(1);
                let attested = presented.attested();
                let (signed, justification) = (&presented.signed, &presented.form.justification);
                recount.check_voter(self.document, &signed.ballot().voter, &attested)?;
                let counts = recount.add(signed, attested.key)?;
                let (ballot, reason) = (signed.ballot(), justification.as_deref());
                cast.take(number, ballot, reason)?;
                cast.new_keys.take(ballot, attested.iat, frozen.opened_at);
                if counts && self.document.is_approval() {
                    cast.answers.take(ballot, reason);
                }
                if counts {
                    cast.bodies.take(ballot);
                    if let Some(budget) = &mut cast.budget {
                        budget.take(ballot);
                    }
                }
                findings.weigh(number, ballot, reason, counts, recount);
                Ok(())
            },
        )?;
        Ok(cast)
    }

    /// Checks that the omitted ballots, which contest the closing, would have counted.
    fn check_omissions(&self, checks: &mut Checks<'_>, recount: &Recount) -> Result<(), VerifyError> {
        let omitted = &self.head.omitted;
        let Some(certified) = self.decision.statement.objections else {
            return match omitted.len() {
                0 => Ok(()),
                _ => Err(checks.fails("omitted ballots", CheckFault::NotContested)),
            };
        };
        if omitted.is_empty() {
            return checks.lacks("omitted ballots: the bundle does not contain the ballots that contest the closing");
        }
        let seats: Vec<_> = omitted.iter().map(|ballot| ballot.seat).collect();
        let check = || {
            self.check_objectors(&seats)?;
            for ballot in omitted {
                let signed = SignedBallot::parse(&ballot.jws).map_err(BallotFault::Form)?;
                let voter = &signed.ballot().voter;
                let attested = ballot.key.bound().verify_for(voter, self.genesis)?;
                recount.omits(&signed, attested.key, self.decision.statement.closed_at)?;
            }
            let shown = omitted.iter().map(|ballot| (SeatNo(ballot.seat), ballot.jws.as_str()));
            same("digest of the omitted ballots", objections_digest(shown), certified)
        };
        checks.check("omitted ballots", check(), |()| {
            let seats: Vec<_> = seats.iter().map(ToString::to_string).collect();
            format!("would have counted, as seats {} have shown", seats.join(", "))
        })
    }

    /// Checks that more committee members object than may be dishonest, each once.
    fn check_objectors(&self, seats: &[u8]) -> Result<(), CheckFault> {
        let committee = self.decision.committee.committee.seats();
        let enough = usize::from(committee.faults_max()).saturating_add(1);
        let in_order = seats.is_sorted_by(|one, next| one < next);
        let known = seats.iter().filter(|seat| **seat < committee.count());
        let found = known.count();
        if in_order && found == seats.len() && found >= enough {
            return Ok(());
        }
        Err(CheckFault::TooFewObject { found, enough })
    }

    /// Checks the evidence, and returns what was certified in the form that the ledger stores.
    fn check_evidence(
        &self,
        checks: &mut Checks<'_>,
        findings: Findings<'_>,
        ballots: u64,
    ) -> Result<Vec<(AgentId, EvidenceRecord)>, VerifyError> {
        // Older nodes also send evidence for people to review, which is not certified.
        let pieces = self.head.evidence.iter();
        let certified = pieces.filter(|piece| !piece.kind.is_for_review());
        let proposal = self.decision.statement.proposal;
        let certified: Vec<_> = certified.map(|piece| piece.record(proposal)).collect();
        let all = certified.len();
        let for_review = self.head.evidence.len().saturating_sub(all);
        if for_review > 0 {
            checks.lacks(format_args!(
                "evidence for people to review: {for_review}; it does not affect the count and is not certified"
            ))?;
        }
        let shown = findings.finish(ballots).map_err(CheckFault::from);
        checks.check("evidence", shown, |shown| match (all, shown) {
            (0, _) => "none".to_owned(),
            (_, shown) if all == *shown => format!("{all}, proven by the ballots themselves"),
            (_, shown) => format!(
                "{all}, {shown} of them proven by the ballots themselves; only the committee vouches for \
                 the others"
            ),
        })?;
        Ok(certified)
    }
}

/// Facts about the counted ballots that the verifier reports.
#[derive(Default)]
struct CastBallots {
    /// The number of ballots that name a reason. `reasons` is the number of these reasons that the bundle has.
    reasoned: u64,
    reasons: u64,
    /// The approvers' answers, if the proposal is an approval.
    answers: ApprovalAnswers,
    bodies: BodyBallots,
    budget: Option<BudgetBallots>,
    new_keys: NewKeys,
}

impl CastBallots {
    fn take(&mut self, number: u64, ballot: &CheckedBallot, reason: Option<&str>) -> Result<(), CheckFault> {
        check_justification(number, ballot, reason)?;
        let names_reason = ballot.justification.is_some();
        self.reasoned = self.reasoned.saturating_add(names_reason.into());
        self.reasons = self.reasons.saturating_add(reason.is_some().into());
        Ok(())
    }

    fn report_unproven(&self, checks: &mut Checks<'_>, terms: &BundleTerms, silent: u64) -> Result<(), VerifyError> {
        let (reasoned, reasons) = (self.reasoned, self.reasons);
        if reasons < reasoned {
            checks.lacks(format_args!(
                "reasons: the bundle contains {reasons} of the {reasoned} reasons that voters gave"
            ))?;
        }
        if terms.power == PowerSource::Weight && silent > 0 {
            checks.lacks(format_args!(
                "weight: only the committee vouches for the weight of {silent} electors without a ballot"
            ))?;
        }
        self.new_keys.report(checks)
    }
}

fn check_justification(number: u64, ballot: &CheckedBallot, reason: Option<&str>) -> Result<(), CheckFault> {
    let Some(text) = reason else {
        return Ok(());
    };
    let found = Digest::of(text);
    if ballot.justification == Some(found) {
        return Ok(());
    }
    let signed = ballot.justification;
    Err(CheckFault::Justification {
        number,
        found,
        signed: signed.map_or_else(|| "none".to_owned(), |digest| digest.to_string()),
    })
}

/// Describes the recounted outcome, and the certified one if it differs.
fn describe_count(recounted: &Recounted, certified: Outcome) -> String {
    let (tally, found) = (recounted.tally(), recounted.outcome());
    let has_sides = tally.heads.iter().any(|heads| *heads > 0);
    let frozen = &recounted.terms.frozen;
    let ballots = if frozen.options.is_empty() && (frozen.joint_key.is_none() || has_sides) {
        format!(
            "{} for, {} against, {} abstain",
            tally.heads_of(Choice::For),
            tally.heads_of(Choice::Against),
            tally.heads_of(Choice::Abstain),
        )
    } else {
        format!("{} ballots", tally.heads_cast())
    };
    let winner = describe_winners(recounted);
    let found_so = found.as_str();
    if found == certified {
        format!("{ballots} make it {found_so}{winner}")
    } else {
        let certified = certified.as_str();
        format!("{ballots} would make it {found_so}, but it is {certified}")
    }
}

/// Names the winners and the tied options, after a comma.
fn describe_winners(recounted: &Recounted) -> String {
    let winners = recounted.result().winners(recounted.winner());
    let Winners { elected, tied } = winners.expect("a recount gives a full result");
    let mut text: String = elected.iter().flat_map(|id| [", ", id.as_str()]).collect();
    if !tied.is_empty() {
        let tied: Vec<_> = tied.iter().map(OptionId::as_str).collect();
        text.extend([", with a tie between ", &tied.join(" and ")]);
    }
    text
}

/// Checks that the round could close when it did.
fn check_timing(checks: &mut Checks<'_>, recounted: &Recounted, statement: &Statement) -> Result<(), VerifyError> {
    let timing =
        recounted.timing(statement).map_err(CheckFault::from).map_err(|fault| checks.fails("closing", fault))?;
    checks.holds(match timing {
        Timing::Deadline => "closing: the deadline had passed",
        Timing::LastCall => "closing: the last call had ended",
        Timing::AllVoted => "closing: every elector had voted",
        Timing::Settled => "closing: no further ballot could change the outcome",
        Timing::Tally => "closing: the policy allows closing at any time",
        Timing::ByHand => "closing: by a cancellation or an arbitration, not by the ballots or the deadline",
        Timing::Held => {
            return checks.lacks(
                "closing: before the deadline; only the committee vouches that the proposal had been passing for its \
                 whole hold",
            );
        }
        Timing::OthersGone(others) => {
            return checks.lacks(format_args!(
                "closing: before the deadline; only the committee vouches that {others} electors without \
                 a ballot could no longer vote, or could not change the outcome"
            ));
        }
    })
}
