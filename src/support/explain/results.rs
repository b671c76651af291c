//! Explains the result of a vote: the turnout, the quorum, the threshold and ties.

use aegis_answers::Extensible;
use aegis_answers::proposals::Proposal;
use aegis_answers::results::{GivenKeyCounts, ProposalResults};
use aegis_answers::votes::{BodyDecision, MemberVotes};
use aegis_language::{Text, t};
use aegis_ledger::{
    AgentId, Choice, EvidenceKind, Method, Outcome, Ppb, Requirement, ShareBase, ShareComparison, Status,
};

use crate::labels::OptionLabels;
use crate::percent::TRUNCATION_PPB;
pub use crate::percent::{percent, percent_beside};
use crate::requirement::{share_with_number, support_of_present};
use crate::rules::{lacking_support, rules};
use crate::secret::{ignored_delegations, repeated_round};

/// Explains why this kind of evidence excludes a ballot from the count.
pub fn why_left_out(kind: &Extensible<EvidenceKind>) -> Text {
    match kind.known() {
        Some(EvidenceKind::Equivocation) => t!("result-signed-two-ballots"),
        Some(EvidenceKind::ExtremeConfidence) => t!("result-completely-sure-but"),
        Some(EvidenceKind::ThinJustification) => t!("result-gives-hardly-any-reason"),
        Some(EvidenceKind::LowReputation) => t!("result-reputation-below-policys-threshold"),
        Some(EvidenceKind::Analysed) => t!("result-analyser-finds-ballot-suspicious"),
        _ => t!("result-there-evidence-against-ballot"),
    }
}

/// The shares of `for`, `against` and the abstentions in the voting power that decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecidingShares {
    pub favour: Ppb,
    pub against: Ppb,
    /// `None` if abstentions are left out.
    pub abstain: Option<Ppb>,
    /// Whether the share of `for` differs from its share of the ballots.
    pub is_weighted: bool,
    ballots: u64,
}

impl DecidingShares {
    /// Returns `None` if no ballot decides, or if those present are not counted yet.
    pub fn of(results: &ProposalResults) -> Option<Self> {
        let base = requirement(results).map(|it| it.of);
        if base == Some(ShareBase::Present) {
            return results.present.map(|present| Self {
                favour: present.shares.r#for.0,
                against: present.shares.against.0,
                abstain: Some(present.shares.abstain.0),
                is_weighted: present.weighted,
                ballots: present.electors,
            });
        }
        let counts_abstentions = base == Some(ShareBase::Votes);
        let shares = results.results.weighted_results;
        let [favour, against, abstain] =
            [shares.r#for, shares.against, shares.abstain].map(|share| u128::from(share.0.0));
        let abstain = counts_abstentions.then_some(abstain);
        let share = |part| Ppb::fraction(part, favour + against + abstain.unwrap_or(0));
        let votes = results.results.breakdown;
        let heads = votes.r#for + votes.against + votes.abstain * u64::from(counts_abstentions);
        let by_heads = Ppb::fraction(votes.r#for.into(), heads.into());
        (heads > 0).then(|| Self {
            favour: share(favour),
            against: share(against),
            abstain: abstain.map(share),
            is_weighted: by_heads.0.abs_diff(share(favour).0) >= TRUNCATION_PPB,
            ballots: heads,
        })
    }
}

/// Returns the requirement of a vote with two sides.
fn requirement(results: &ProposalResults) -> Option<Requirement> {
    results.requirement.as_ref()?.known()
}

/// Says how many of the counted votes are `for`, and how many are needed. Returns `None` if there are no such figures.
pub fn support(results: &ProposalResults) -> Option<Text> {
    support_with(results, true)
}

/// Like [`support`], but mentions abstentions only if there are some.
pub fn brief_support(results: &ProposalResults) -> Option<Text> {
    support_with(results, results.results.breakdown.abstain > 0)
}

fn support_with(results: &ProposalResults, mentions_abstentions: bool) -> Option<Text> {
    let favour = results.results.breakdown.r#for;
    if withheld(results).is_some() {
        return None;
    }
    if results.method == Method::KOfN {
        let needed = results.results.quorum_required;
        return Some(t!("result-approved-approvals-needed", approved = favour, needed));
    }
    let requirement = requirement(results)?;
    let needed = needed_at_turnout(results, requirement).unwrap_or_else(|| {
        let (share, is_plural) = share_with_number(requirement.comparison, requirement.share);
        if is_plural { t!("result-needed", share) } else { t!("result-is-needed-share", share) }
    });
    let shares = match (requirement.of, DecidingShares::of(results)) {
        (ShareBase::Electors, _) => return Some(t!("result-everybody-who-may")),
        (ShareBase::Present, None) => return None,
        (_, None) => return Some(t!("result-nobody-voted-against", needed)),
        (_, Some(shares)) => shares,
    };
    let (all, share) = (shares.ballots, percent_beside(shares.favour, results.threshold.0));
    let are_left_out = mentions_abstentions && requirement.of == ShareBase::ForAndAgainst;
    Some(match (shares.is_weighted, are_left_out) {
        (false, _) if requirement.of == ShareBase::Present => support_of_present(requirement, favour, all),
        (false, true) => t!("result-voted-abstentions-left-out", favour, all, needed),
        (false, false) => t!("result-voted", favour, all, needed),
        (true, true) => t!("result-votes-voting-power", share, needed),
        (true, false) => t!("result-the-votes-for-it-have-of-the", share, needed),
    })
}

/// Says which share `for` needs if absent electors have raised it.
fn needed_at_turnout(results: &ProposalResults, requirement: Requirement) -> Option<Text> {
    let (lowest, needed) = (results.lowest_threshold?.0, results.threshold.0);
    let must_exceed = requirement.comparison == ShareComparison::MoreThan;
    if needed > Ppb::ONE || (needed == Ppb::ONE && must_exceed) {
        return Some(t!("result-turnout-even-all"));
    }
    let share = percent(needed);
    (needed > lowest).then(|| {
        if must_exceed { t!("result-turnout-more-than-needed", share) } else { t!("result-turnout-needed", share) }
    })
}

/// Says whether a result is final. Returns `None` while voting is open, and if the node says nothing about it.
pub fn finality(results: &ProposalResults, show: impl FnOnce(aegis_answers::Time) -> Text) -> Option<Text> {
    results.outcome.as_ref()?;
    match results.final_at {
        _ if results.is_final => Some(t!("result-is-final")),
        Some(until) => Some(t!("result-not-final-until", until = show(until))),
        None => results.pending.then(|| t!("result-not-final-yet")),
    }
}

/// Says why the outcome is not the one that the votes alone give, if it is not.
pub fn overruled(results: &ProposalResults) -> Option<Text> {
    let outcome = results.outcome.as_ref().and_then(Extensible::known);
    match (results.lacking_support, results.requirement_met, outcome) {
        (Some(lacking), ..) => Some(lacking_support(lacking, outcome == Some(Outcome::Rejected))),
        (_, Some(true), Some(Outcome::Rejected)) => Some(t!("rules-most-trusted-members")),
        _ if results.target_overruled => Some(t!("result-target-overruled")),
        (_, Some(false), Some(Outcome::Approved)) => Some(t!("result-approved-by-arbiter")),
        _ => None,
    }
}

/// Says by which rules a vote is decided.
pub fn rules_of_results(results: &ProposalResults) -> Vec<Text> {
    results.rule.iter().flat_map(|rule| rules(rule, results.counting.as_ref())).collect()
}

/// Like [`turnout`], and says whether the author chose the electors.
pub fn quorum(results: &ProposalResults) -> String {
    match (results.author_chose_electors, results.electorate_size) {
        (false, _) => turnout(results).to_string(),
        (true, 1) => format!("{} The author chose the only elector.", turnout(results)),
        (true, electors) => format!("{} The author chose the {electors} electors.", turnout(results)),
    }
}

/// Says how many voted, whether that is a quorum, and whether the abstentions made the difference.
pub fn turnout(results: &ProposalResults) -> Text {
    let count = &results.results;
    let (voted, needed, abstained) = (count.total_votes, count.quorum_required, count.breakdown.abstain);
    let is_in_meeting = results.counting.as_ref().is_some_and(|it| it.meeting.is_some());
    let electors = results.electorate_size;
    let cast = match count.delegated {
        0 => t!("result-of-voted-voted-electors", voted, electors),
        proxies if is_in_meeting => t!("result-voted-proxy", voted, electors, proxies),
        delegated => t!("result-voted-through-delegate", voted, electors, delegated),
    };
    let made = match (voted >= needed, count.status == Status::NoQuorum && results.lacking_support.is_none()) {
        (false, _) => t!("result-quorum-not-reached", needed),
        (true, true) => t!("result-quorum-not-reached-because", needed),
        (true, false) if is_in_meeting => t!("result-meeting-had-quorum"),
        (true, false) if voted.saturating_sub(abstained) < needed => {
            t!("result-quorum-reached-only", needed, abstained)
        }
        (true, false) => t!("result-quorum-reached", needed),
    };
    let readers = Text::series(results.made_readers.iter().map(AgentId::as_str));
    let departed = results.departed.map(|departed| {
        if readers.is_empty() {
            t!("result-removed-suspended-before", departed, electors)
        } else {
            t!("result-unable-vote-which", departed, electors)
        }
    });
    let readers = (!readers.is_empty()).then(|| t!("result-voting-did-not", readers));
    let ignored = results.ignored_delegations.map(|count| ignored_delegations(count).sentence());
    Text::paragraph([Some(cast), Some(made), departed, readers, ignored])
}

/// Says what the quorum of an open vote means for the removal of an elector who has not voted.
pub fn quorum_after_removal(results: &ProposalResults) -> Text {
    let (needed, electors) = (results.results.quorum_required, results.electorate_size);
    if needed < electors { t!("result-quorum-stays", needed, electors) } else { t!("result-all-must-vote", electors) }
}

/// Says what a tie between `for` and `against` means for the outcome.
pub fn tie(results: &ProposalResults, outcome: Option<Outcome>) -> Option<String> {
    let rule = if is_tie_approved(results, outcome)? { "approves under this policy" } else { "does not approve" };
    Some(format!("`for` and `against` are equal: a tie {rule}."))
}

/// Returns `None` unless a tie between `for` and `against` has decided a vote.
pub fn is_tie_approved(results: &ProposalResults, outcome: Option<Outcome>) -> Option<bool> {
    let shares = results.results.weighted_results;
    let is_tie = results.full_result.is_none() && shares.r#for == shares.against && results.results.breakdown.r#for > 0;
    match (outcome.filter(|_| is_tie)?, results.requirement_met) {
        (Outcome::Rejected | Outcome::NoConsensus, None | Some(false)) => Some(false),
        (Outcome::Approved, None | Some(true)) => Some(true),
        _ => None,
    }
}

/// Says how long the votes on a proposal with this status stay hidden.
pub fn hidden(status: &Extensible<Status>) -> Text {
    match status.known() {
        Some(Status::Voting) => t!("result-hidden-until-voting-ended"),
        Some(Status::Cancelled) => t!("result-hidden-good-because"),
        _ => t!("result-hidden-until-result"),
    }
}

/// Tells voters that their earlier ballots do not count. Returns `None` in the first round, and once voting has ended.
pub fn later_round(proposal: &Proposal) -> Option<Text> {
    let (secret, round) = (proposal.state.secret_round.as_ref(), proposal.state.round);
    secret
        .and_then(repeated_round)
        .or_else(|| (round > 1 && proposal.status == Status::Voting).then(|| t!("result-round-earlier-ballots", round)))
}

/// Says why the options that lead in a count have won nothing. Returns `None` if the count decides, or may still decide.
pub fn void_count(results: &ProposalResults) -> Option<Text> {
    match results.results.status.known()? {
        _ if results.lacking_support.is_some() => Some(t!("result-count-lacks-supporters")),
        Status::Cancelled => Some(t!("result-vote-cancelled-count")),
        Status::NoQuorum => Some(t!("result-too-few-voted")),
        Status::Halted => Some(t!("result-vote-halted-count")),
        _ => None,
    }
}

/// Says why a result has no numbers of votes. Returns `None` if it has them.
pub fn withheld(results: &ProposalResults) -> Option<Text> {
    let status = &results.results.status;
    if results.hidden {
        return Some(t!("result-answers", hidden = hidden(status)));
    }
    let is_encrypted = results.secret && *status == Status::NoQuorum && results.lacking_support.is_none();
    is_encrypted.then(|| t!("result-not-decrypted-too"))
}

/// Says how many ballots are signed with keys that somebody else added during the vote, if there are any.
pub fn given_keys(results: &ProposalResults) -> Option<Text> {
    let GivenKeyCounts { ballots, replacing } = results.given_keys?;
    Some(t!("result-ballots-key-somebody", ballots, replacing))
}

/// Says how the members of a body have voted, like "9 for, 31 against, of 52 members".
pub fn body_count(body: &BodyDecision, labels: &OptionLabels) -> Text {
    let votes = body.votes.iter().map(|MemberVotes { choice, members }| match Choice::parse(choice) {
        Some(Choice::Abstain) => t!("result-abstained", members),
        Some(Choice::For) => t!("result-for", members),
        Some(_) => t!("result-against", members),
        None => t!("result-for-members-option", option = labels.name(choice), members),
    });
    Text::series(votes.chain([t!("result-member-members", members = body.members)]))
}
