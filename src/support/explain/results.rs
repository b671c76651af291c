//! Explains the result of a vote: the turnout, the quorum, the threshold and ties.

use aegis_answers::Extensible;
use aegis_answers::proposals::Proposal;
use aegis_answers::results::{GivenKeyCounts, ProposalResults};
use aegis_answers::votes::{BodyDecision, MemberVotes};
use aegis_language::{Text, t};
use aegis_ledger::{AgentId, Choice, EvidenceKind, Method, Outcome, Ppb, Status};

use crate::labels::OptionLabels;
use crate::secret::{ignored_delegations, repeated_round};

/// Explains why this kind of evidence excludes a ballot from the count.
#[must_use]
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

/// Shares that differ by less than this are equal, since the API truncates them to nine decimals.
const TRUNCATION_PPB: u64 = 100;
const HALF: Ppb = Ppb(500_000_000);

/// Writes a share from 0 to 1 as a percentage, rounded to one decimal.
#[must_use]
pub fn percent(share: Ppb) -> Text {
    rounded(share, 1)
}

/// Like [`percent`], but with more decimals if the share would otherwise look equal to the threshold.
#[must_use]
pub fn percent_beside(share: Ppb, threshold: Ppb) -> Text {
    let differs = share.0.abs_diff(threshold.0) >= TRUNCATION_PPB;
    let is_clear = |decimals: &u32| rounded(share, *decimals) != rounded(threshold, *decimals);
    let decimals = (1..=5).find(is_clear).filter(|_| differs);
    rounded(share, decimals.unwrap_or(1))
}

/// Like [`percent`], but with up to five decimals if the share has them.
pub(crate) fn exact_percent(share: Ppb) -> Text {
    let is_exact = |decimals: &u32| share.0.is_multiple_of(10_u64.pow(7 - decimals));
    rounded(share, (1..=5).find(is_exact).unwrap_or(1))
}

pub(crate) struct ShareName {
    pub(crate) words: Text,
    /// Whether the words begin with "more than".
    pub(crate) is_exceeded: bool,
    is_half: bool,
}

/// Names a common threshold, or the next larger one, which stands for "more than". Because a tie rejects, one half
/// means more than half.
pub(crate) fn share_name(Ppb(threshold): Ppb) -> Option<ShareName> {
    let names = [
        (HALF.0, t!("share-half")),
        (666_666_666, t!("share-two-thirds")),
        (750_000_000, t!("share-three-quarters")),
        (800_000_000, t!("share-four-fifths")),
    ];
    names.into_iter().find_map(|(ppb, share)| {
        let (above, is_half) = (
            threshold.checked_sub(ppb).filter(|above| *above <= 1)?,
            ppb == HALF.0,
        );
        let is_exceeded = is_half || above == 1;
        let words = if is_exceeded {
            t!("share-more-than", share)
        } else {
            share
        };
        Some(ShareName {
            words,
            is_exceeded,
            is_half,
        })
    })
}

fn rounded(Ppb(share): Ppb, decimals: u32) -> Text {
    let (unit, scale) = (10_u64.pow(7 - decimals), 10_u64.pow(decimals));
    let units = share.saturating_add(unit / 2) / unit;
    let width = decimals as usize;
    let number = Text::number(format_args!("{}.{:0width$}", units / scale, units % scale));
    t!("language-percent", number)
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
}

impl DecidingShares {
    /// Returns `None` if no ballot decides.
    #[must_use]
    pub fn of(results: &ProposalResults) -> Option<Self> {
        let counts_abstentions = results.abstain_in_threshold;
        let shares = results.results.weighted_results;
        let [favour, against, abstain] =
            [shares.r#for, shares.against, shares.abstain].map(|share| u128::from(share.0.0));
        let abstain = counts_abstentions.then_some(abstain);
        let share = |part| Ppb::fraction(part, favour + against + abstain.unwrap_or(0));
        let heads = deciding_ballots(results);
        let by_heads = Ppb::fraction(results.results.breakdown.r#for.into(), heads.into());
        (heads > 0).then(|| Self {
            favour: share(favour),
            against: share(against),
            abstain: abstain.map(share),
            is_weighted: by_heads.0.abs_diff(share(favour).0) >= TRUNCATION_PPB,
        })
    }
}

fn deciding_ballots(results: &ProposalResults) -> u64 {
    let breakdown = results.results.breakdown;
    let abstained = breakdown.abstain * u64::from(results.abstain_in_threshold);
    breakdown.r#for + breakdown.against + abstained
}

/// Says how many of the counted votes are `for`, and how many are needed.
#[must_use]
pub fn support(results: &ProposalResults) -> Text {
    support_with(results, !results.abstain_in_threshold)
}

/// Like [`support`], but mentions abstentions only if there are some.
#[must_use]
pub fn brief_support(results: &ProposalResults) -> Text {
    support_with(
        results,
        !results.abstain_in_threshold && results.results.breakdown.abstain > 0,
    )
}

fn support_with(results: &ProposalResults, mentions_abstentions: bool) -> Text {
    let count = &results.results;
    let (breakdown, needed) = (&count.breakdown, results.threshold.0);
    match results.method.known() {
        Some(Method::Unanimous) => return t!("result-everybody-who-may"),
        Some(Method::KOfN) => {
            let (approved, needed) = (breakdown.r#for, count.quorum_required);
            return t!("result-approved-approvals-needed", approved, needed);
        }
        _ => {}
    }
    let needed = needed_at_turnout(results).unwrap_or_else(|| match share_name(needed) {
        Some(name) if !name.is_half => t!("result-needed", share = name.words),
        name => t!(
            "result-is-needed-share",
            share = name.map_or_else(|| exact_percent(needed), |name| name.words)
        ),
    });
    let Some(shares) = DecidingShares::of(results) else {
        return t!("result-nobody-voted-against", needed);
    };
    if !shares.is_weighted {
        let (favour, all) = (breakdown.r#for, deciding_ballots(results));
        return match mentions_abstentions {
            true => t!("result-voted-abstentions-left-out", favour, all, needed),
            false => t!("result-voted", favour, all, needed),
        };
    }
    let share = percent_beside(shares.favour, results.threshold.0);
    match mentions_abstentions {
        true => t!("result-votes-voting-power", share, needed),
        false => t!("result-the-votes-for-it-have-of-the", share, needed),
    }
}

/// Says which share `for` needs if absent electors have raised it.
fn needed_at_turnout(results: &ProposalResults) -> Option<Text> {
    let (lowest, needed) = (results.lowest_threshold?.0, results.threshold.0);
    // Since a tie rejects, `for` must exceed one half, and so also the share that follows from it.
    let must_exceed = lowest == HALF;
    if needed > Ppb::ONE || (needed == Ppb::ONE && must_exceed) {
        return Some(t!("result-turnout-even-all"));
    }
    let share = percent(needed);
    (needed > lowest).then(|| match must_exceed {
        true => t!("result-turnout-more-than-needed", share),
        false => t!("result-turnout-needed", share),
    })
}

/// Like [`turnout`], and says whether the author chose the electors.
#[must_use]
pub fn quorum(results: &ProposalResults) -> String {
    match (results.author_chose_electors, results.electorate_size) {
        (false, _) => turnout(results).to_string(),
        (true, 1) => format!("{} The author chose the only elector.", turnout(results)),
        (true, electors) => format!(
            "{} The author chose the {electors} electors.",
            turnout(results)
        ),
    }
}

/// Says how many voted, whether that is a quorum, and whether the abstentions made the difference.
#[must_use]
pub fn turnout(results: &ProposalResults) -> Text {
    let count = &results.results;
    let (voted, needed, abstained) = (
        count.total_votes,
        count.quorum_required,
        count.breakdown.abstain,
    );
    let is_in_meeting = results
        .counting
        .as_ref()
        .is_some_and(|it| it.meeting.is_some());
    let electors = results.electorate_size;
    let cast = match count.delegated {
        0 => t!("result-of-voted-voted-electors", voted, electors),
        proxies if is_in_meeting => t!("result-voted-proxy", voted, electors, proxies),
        delegated => t!("result-voted-through-delegate", voted, electors, delegated),
    };
    let made = match (voted >= needed, count.status == Status::NoQuorum) {
        (false, _) => t!("result-quorum-not-reached", needed),
        (true, true) => t!("result-quorum-not-reached-because", needed),
        (true, false) if is_in_meeting => t!("result-meeting-had-quorum"),
        (true, false) if voted.saturating_sub(abstained) < needed => {
            t!("result-quorum-reached-only", needed, abstained)
        }
        (true, false) => t!("result-quorum-reached", needed),
    };
    let readers = Text::series(results.made_readers.iter().map(AgentId::as_str));
    let departed = results.departed.map(|departed| match readers.is_empty() {
        true => t!("result-removed-suspended-before", departed, electors),
        false => t!("result-unable-vote-which", departed, electors),
    });
    let readers = (!readers.is_empty()).then(|| t!("result-voting-did-not", readers));
    let ignored = results
        .ignored_delegations
        .map(|count| ignored_delegations(count).sentence());
    Text::paragraph([Some(cast), Some(made), departed, readers, ignored])
}

/// Says what the quorum of an open vote means for the removal of an elector who has not voted.
#[must_use]
pub fn quorum_after_removal(results: &ProposalResults) -> Text {
    let (needed, electors) = (results.results.quorum_required, results.electorate_size);
    match needed < electors {
        true => t!("result-quorum-stays", needed, electors),
        false => t!("result-all-must-vote", electors),
    }
}

/// Says what a tie between `for` and `against` means for the outcome.
#[must_use]
pub fn tie(results: &ProposalResults, outcome: Option<Outcome>) -> Option<String> {
    let rule = match is_tie_approved(results, outcome)? {
        true => "approves under this policy",
        false => "does not approve",
    };
    Some(format!("`for` and `against` are equal: a tie {rule}."))
}

/// Returns `None` unless a tie between `for` and `against` has decided a vote.
#[must_use]
pub fn is_tie_approved(results: &ProposalResults, outcome: Option<Outcome>) -> Option<bool> {
    let shares = results.results.weighted_results;
    let is_tie = results.full_result.is_none()
        && shares.r#for == shares.against
        && results.results.breakdown.r#for > 0;
    match outcome.filter(|_| is_tie)? {
        Outcome::Rejected | Outcome::NoConsensus => Some(false),
        Outcome::Approved => Some(true),
        _ => None,
    }
}

/// Says how long the votes on a proposal with this status stay hidden.
#[must_use]
pub fn hidden(status: &Extensible<Status>) -> Text {
    match status.known() {
        Some(Status::Voting) => t!("result-hidden-until-voting-ended"),
        Some(Status::Cancelled) => t!("result-hidden-good-because"),
        _ => t!("result-hidden-until-result"),
    }
}

/// Tells voters that their earlier ballots do not count. Returns `None` in the first round, and once voting has ended.
#[must_use]
pub fn later_round(proposal: &Proposal) -> Option<Text> {
    let (secret, round) = (proposal.state.secret_round.as_ref(), proposal.state.round);
    secret.and_then(repeated_round).or_else(|| {
        (round > 1 && proposal.status == Status::Voting)
            .then(|| t!("result-round-earlier-ballots", round))
    })
}

/// Says why the options that lead in a count have won nothing. Returns `None` if the count decides, or may still decide.
#[must_use]
pub fn void_count(results: &ProposalResults) -> Option<Text> {
    match results.results.status.known()? {
        Status::Cancelled => Some(t!("result-vote-cancelled-count")),
        Status::NoQuorum => Some(t!("result-too-few-voted")),
        Status::Halted => Some(t!("result-vote-halted-count")),
        _ => None,
    }
}

/// Says why a result has no numbers of votes. Returns `None` if it has them.
#[must_use]
pub fn withheld(results: &ProposalResults) -> Option<Text> {
    let status = &results.results.status;
    if results.hidden {
        return Some(t!("result-answers", hidden = hidden(status)));
    }
    let is_encrypted = results.secret && *status == Status::NoQuorum;
    is_encrypted.then(|| t!("result-not-decrypted-too"))
}

/// Says how many ballots are signed with keys that somebody else added during the vote, if there are any.
#[must_use]
pub fn given_keys(results: &ProposalResults) -> Option<Text> {
    let GivenKeyCounts { ballots, replacing } = results.given_keys?;
    Some(t!("result-ballots-key-somebody", ballots, replacing))
}

/// Says how the members of a body have voted, like "9 for, 31 against, of 52 members".
#[must_use]
pub fn body_count(body: &BodyDecision, labels: &OptionLabels) -> Text {
    let votes =
        body.votes.iter().map(
            |MemberVotes { choice, members }| match Choice::parse(choice) {
                Some(Choice::Abstain) => t!("result-abstained", members),
                Some(Choice::For) => t!("result-for", members),
                Some(_) => t!("result-against", members),
                None => t!(
                    "result-for-members-option",
                    option = labels.name(choice),
                    members
                ),
            },
        );
    Text::series(votes.chain([t!("result-member-members", members = body.members)]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rounded_share_never_looks_like_a_threshold_that_it_differs_from() {
        let (half, two_thirds) = (Ppb(500_000_000), Ppb(666_666_667));
        for (share, threshold, expected) in [
            (666_666_666, half, "66.7 %"),
            (666_666_666, two_thirds, "66.7 %"),
            (666_600_000, two_thirds, "66.66 %"),
            (500_000_000, half, "50.0 %"),
            (500_040_000, half, "50.004 %"),
            (1_000_000_000, half, "100.0 %"),
        ] {
            assert_eq!(percent_beside(Ppb(share), threshold), expected);
        }
    }
}
