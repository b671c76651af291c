//! Describes a proposal as it was at a closing, from what the closing's bundle proves.

use aegis_answers::bundle::Bundle;
use aegis_ledger::query::ProposalView;
use aegis_ledger::{
    ClosedVoting, Document, FullResult, Level, Outcome, Policy, Principal, ProposalRecord, SafeguardEdition,
    Safeguards, ScheduleRecord, Statement, Winners,
};

use crate::recount::count::RecountResult;

/// No bundle proves the author, the time of the submission or what happened after the closing. The view has `system`,
/// the time of the closing, and nothing in their place.
pub(crate) fn at_closing(
    head: &Bundle,
    document: &Document,
    statement: &Statement,
    counted: &RecountResult,
) -> ProposalView {
    let mut frozen = head.terms.as_ref().map(|terms| terms.frozen(document));
    // A bundle shows which rule for those present a vote had only if its outcome depends on that.
    if let Some(frozen) = &mut frozen
        && frozen.options.is_empty()
        && frozen.rules(1).present.is_some()
        && !(statement.outcome == Outcome::Approved && counted.tally.depends_on_present_rule(&frozen.rules(1)))
    {
        frozen.tally_version = frozen.tally_version_at(Level::LATEST);
    }
    // The same holds for the safeguards.
    if let Some(frozen) = frozen.as_mut().filter(|it| it.safeguards.is_none() && !counted.lacks_support) {
        frozen.safeguards = Safeguards::of(document, frozen, SafeguardEdition::Support);
    }
    let counting = frozen.as_ref().map(|it| it.counting).unwrap_or_default();
    let has_options = frozen.as_ref().is_some_and(|it| !it.options.is_empty());
    let policy = match &frozen {
        Some(frozen) => frozen.policy.clone(),
        None => Policy::initial(document.category),
    };
    let is_secret = frozen.as_ref().is_some_and(|it| it.joint_key.is_some());
    let closed = ClosedVoting {
        ordinal: statement.ordinal,
        at: statement.closed_at,
        outcome: statement.outcome,
        index: statement.index,
        certified_at: Some(statement.closed_at),
        winner: counted.winner.clone(),
    };
    let record = ProposalRecord {
        no: statement.proposal,
        author: Principal::System,
        created_at: statement.closed_at,
        digest: statement.proposal_digest,
        title: document.title.clone(),
        kind: document.kind,
        category: document.category,
        asked_deadline: None,
        status: statement.outcome.status(),
        round: statement.round,
        frozen,
        closing_since: None,
        closed: Some(closed),
        next_at: None,
        executed_at: None,
        effect: None,
        supersedes: statement.supersedes,
        earlier_ballots: 0,
        series: head
            .terms
            .as_ref()
            .map_or(1, |terms| terms.round.saturating_sub(terms.round_of_series).saturating_add(1)),
        is_second: head.terms.as_ref().is_some_and(|terms| terms.is_second),
        is_verified: false,
        implemented_from: None,
        appeals_from: None,
        given_keys: None,
        passing_since: None,
        signer_use: None,
    };
    ProposalView {
        truth: None,
        conflict: None,
        lacking_support: FullResult::lacking_support_in(counted.result.as_canonical()),
        is_target_overruled: statement.outcome == Outcome::Approved
            && counted.result.edition() == SafeguardEdition::Rights,
        deleted_ballots: None,
        record,
        tally: counted.tally,
        policy,
        schedule: ScheduleRecord::default(),
        is_hidden: false,
        is_secret,
        repeats: None,
        time_zone: None,
        counting,
        run_off: counted.result.run_off().unwrap_or_default(),
        winners: match statement.outcome {
            Outcome::Approved | Outcome::NoConsensus if has_options => {
                let winners = counted.result.winners(counted.winner.as_ref());
                winners.expect("a recount gives a full result")
            }
            _ => Winners::default(),
        },
    }
}
