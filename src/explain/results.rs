//! Explains the result of a vote: the turnout, the quorum, the threshold and ties.

use aegis_answers::Extensible;
use aegis_answers::proposals::Proposal;
use aegis_answers::results::{GivenKeyCounts, ProposalResults};
use aegis_answers::votes::{BodyDecision, MemberVotes};
use aegis_ledger::{Choice, EvidenceKind, Method, Outcome, Ppb, Status};

use crate::labels::OptionLabels;
use crate::secret::repeated_round;

/// Explains why this kind of evidence excludes a ballot from the count.
#[must_use]
pub fn why_left_out(kind: &Extensible<EvidenceKind>) -> &'static str {
    match kind.known() {
        Some(EvidenceKind::Equivocation) => "signed two ballots that differ under the same number",
        Some(EvidenceKind::ExtremeConfidence) => "is completely sure, but gives hardly any reason",
        Some(EvidenceKind::ThinJustification) => "gives hardly any reason",
        Some(EvidenceKind::LowReputation) => "has a reputation below the policy's threshold",
        Some(EvidenceKind::Analysed) => "an analyser finds the ballot suspicious",
        _ => "there is evidence against the ballot",
    }
}

/// Shares that differ by less than this are equal, since the API truncates them to nine decimals.
const TRUNCATION_PPB: u64 = 100;

/// Writes a share from 0 to 1 as a percentage, rounded to one decimal.
#[must_use]
pub fn percent(share: Ppb) -> String {
    rounded(share, 1)
}

/// Like [`percent`], but with more decimals if the share would otherwise look equal to the threshold.
#[must_use]
pub fn percent_beside(share: Ppb, threshold: Ppb) -> String {
    let differs = share.0.abs_diff(threshold.0) >= TRUNCATION_PPB;
    let is_clear = |decimals: &u32| rounded(share, *decimals) != rounded(threshold, *decimals);
    let decimals = (1..=5).find(is_clear).filter(|_| differs);
    rounded(share, decimals.unwrap_or(1))
}

/// Like [`percent`], but with up to five decimals if the share has them.
pub(crate) fn exact_percent(share: Ppb) -> String {
    let is_exact = |decimals: &u32| share.0.is_multiple_of(10_u64.pow(7 - decimals));
    rounded(share, (1..=5).find(is_exact).unwrap_or(1))
}

/// Names a common threshold, or the next larger one, which stands for "more than". Because a tie rejects, one half
/// means more than half.
pub(crate) fn share_name(Ppb(threshold): Ppb) -> Option<String> {
    let names = [
        (500_000_000, "half"),
        (666_666_666, "two thirds"),
        (750_000_000, "three quarters"),
        (800_000_000, "four fifths"),
    ];
    names
        .into_iter()
        .find_map(|(share, name)| match threshold.checked_sub(share)? {
            0 if name != "half" => Some(name.to_owned()),
            0 | 1 => Some(format!("more than {name}")),
            _ => None,
        })
}

fn rounded(Ppb(share): Ppb, decimals: u32) -> String {
    let (unit, scale) = (10_u64.pow(7 - decimals), 10_u64.pow(decimals));
    let units = share.saturating_add(unit / 2) / unit;
    let width = decimals as usize;
    format!("{}.{:0width$} %", units / scale, units % scale)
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

/// The remark in [`support`] if only the votes for and against decide.
pub const ABSTENTIONS_LEFT_OUT: &str = " (abstentions left out)";

/// Says how many of the counted votes are `for`, and how many are needed.
#[must_use]
pub fn support(results: &ProposalResults) -> String {
    let count = &results.results;
    let (breakdown, needed) = (&count.breakdown, results.threshold.0);
    match results.method.known() {
        Some(Method::Unanimous) => return "everybody who may vote must vote for it".to_owned(),
        Some(Method::KOfN) => {
            let (approved, needed) = (breakdown.r#for, count.quorum_required);
            return format!("{approved} approved; approvals needed: {needed}");
        }
        _ => {}
    }
    let needed = needed_at_turnout(results).unwrap_or_else(|| match share_name(needed) {
        Some(half) if half.ends_with("half") => format!("{half} is needed"),
        Some(name) => format!("{name} are needed"),
        None => format!("{} is needed", exact_percent(needed)),
    });
    let who = match results.abstain_in_threshold {
        true => "",
        false => ABSTENTIONS_LEFT_OUT,
    };
    let Some(shares) = DecidingShares::of(results) else {
        return format!("nobody voted for or against; {needed}");
    };
    if !shares.is_weighted {
        let (favour, all) = (breakdown.r#for, deciding_ballots(results));
        return format!("{favour} of {all} voted for it{who}; {needed}");
    }
    let share = percent_beside(shares.favour, results.threshold.0);
    format!("the votes for it have {share} of the voting power{who}; {needed}")
}

/// Says which share `for` needs if absent electors have raised it.
fn needed_at_turnout(results: &ProposalResults) -> Option<String> {
    let (lowest, needed) = (results.lowest_threshold?.0, results.threshold.0);
    // Since a tie rejects, `for` must exceed one half, and so also the share that follows from it.
    let more = if lowest == Ppb(500_000_000) {
        "more than "
    } else {
        ""
    };
    if needed > Ppb::ONE || (needed == Ppb::ONE && !more.is_empty()) {
        return Some("at this turnout, even all votes are too few".to_owned());
    }
    (needed > lowest).then(|| format!("at this turnout, {more}{} is needed", percent(needed)))
}

/// Says how many voted, whether that is a quorum, whether the abstentions made the difference, and whether the author
/// chose the electors.
#[must_use]
pub fn quorum(results: &ProposalResults) -> String {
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
    let delegated = match count.delegated {
        0 => String::new(),
        proxies if is_in_meeting => format!(" ({proxies} by proxy)"),
        delegated => format!(" ({delegated} through a delegate)"),
    };
    let made = match (voted >= needed, count.status == Status::NoQuorum) {
        (false, _) => format!("The quorum of {needed} is not reached"),
        (true, true) => {
            format!("The quorum of {needed} is not reached, because abstentions do not count")
        }
        (true, false) if is_in_meeting => "The meeting had its quorum".to_owned(),
        (true, false) if voted.saturating_sub(abstained) < needed => {
            format!("The quorum of {needed} is reached only with the {abstained} abstentions")
        }
        (true, false) => format!("The quorum of {needed} is reached"),
    };
    let electors = results.electorate_size;
    let chosen = match (results.author_chose_electors, electors) {
        (false, _) => String::new(),
        (true, 1) => " The author chose the only elector.".to_owned(),
        (true, _) => format!(" The author chose the {electors} electors."),
    };
    let cause = match results.made_readers.is_empty() {
        true => "removed or suspended before voting",
        false => "unable to vote",
    };
    let departed = results.departed.map_or_else(String::new, |departed| {
        let were = if departed == 1 { "was" } else { "were" };
        format!(" {departed} of the {electors} {were} {cause}, which does not lower the quorum.")
    });
    let readers = match results.made_readers.as_slice() {
        [] => String::new(),
        ids => format!(
            " Voting did not wait for those who were made readers: {}.",
            crate::approval::listed(ids)
        ),
    };
    let ignored = results
        .ignored_delegations
        .map(|count| format!(" {}.", crate::ignored_delegations(count)));
    format!(
        "{voted} of {electors} voted{delegated}. {made}.{departed}{readers}{}{chosen}",
        ignored.unwrap_or_default()
    )
}

/// Says what the quorum of an open vote means for the removal of an elector who has not voted.
#[must_use]
pub fn quorum_after_removal(results: &ProposalResults) -> String {
    let (needed, electors) = (results.results.quorum_required, results.electorate_size);
    match needed < electors {
        true => format!("its quorum stays at {needed} of {electors}"),
        false => format!("all {electors} must vote, so it can no longer reach its quorum"),
    }
}

/// Says what a tie between `for` and `against` means for the outcome.
#[must_use]
pub fn tie(results: &ProposalResults, outcome: Option<Outcome>) -> Option<String> {
    let shares = results.results.weighted_results;
    let is_tie = results.full_result.is_none()
        && shares.r#for == shares.against
        && results.results.breakdown.r#for > 0;
    let rule = match outcome? {
        _ if !is_tie => return None,
        Outcome::Rejected | Outcome::NoConsensus => "does not approve",
        Outcome::Approved => "approves under this policy",
        _ => return None,
    };
    Some(format!("`for` and `against` are equal: a tie {rule}."))
}

/// Says how long the votes on a proposal with this status stay hidden.
#[must_use]
pub fn hidden(status: &Extensible<Status>) -> &'static str {
    match status.known() {
        Some(Status::Voting) => "hidden until voting has ended",
        Some(Status::Cancelled) => "hidden for good, because the vote was cancelled",
        _ => "hidden until the result is certified and no other round follows",
    }
}

/// Tells voters that their earlier ballots do not count. Returns `None` in the first round, and once voting has ended.
#[must_use]
pub fn later_round(proposal: &Proposal) -> Option<String> {
    let (secret, round) = (proposal.state.secret_round.as_ref(), proposal.state.round);
    secret.and_then(repeated_round).or_else(|| {
        (round > 1 && proposal.status == Status::Voting).then(|| {
            format!(
                "this is round {round}, so earlier ballots do not count and everybody votes again"
            )
        })
    })
}

/// Says why the options that lead in a count have won nothing. Returns `None` if the count decides, or may still decide.
#[must_use]
pub fn void_count(results: &ProposalResults) -> Option<&'static str> {
    match results.results.status.known()? {
        Status::Cancelled => Some("The vote was cancelled, so this count decides nothing."),
        Status::NoQuorum => Some("Too few voted, so this count decides nothing."),
        Status::Halted => Some("The vote was halted, so this count decides nothing."),
        _ => None,
    }
}

/// Says why a result has no numbers of votes. Returns `None` if it has them.
#[must_use]
pub fn withheld(results: &ProposalResults) -> Option<String> {
    let status = &results.results.status;
    if results.hidden {
        return Some(format!("The answers are {}.", hidden(status)));
    }
    let is_encrypted = results.secret && *status == Status::NoQuorum;
    is_encrypted.then(|| "Not decrypted, since too few voted.".to_owned())
}

/// Says how many ballots are signed with keys that somebody else added during the vote, if there are any.
#[must_use]
pub fn given_keys(results: &ProposalResults) -> Option<String> {
    let GivenKeyCounts { ballots, replacing } = results.given_keys?;
    Some(format!(
        "Ballots with a key that somebody else added for the voter during the vote: {ballots}, of which {replacing} \
         replaced an earlier ballot."
    ))
}

/// Says how the members of a body have voted, like "9 for, 31 against, of 52 members".
#[must_use]
pub fn body_count(body: &BodyDecision, labels: &OptionLabels) -> String {
    let votes =
        body.votes.iter().map(
            |MemberVotes { choice, members }| match Choice::parse(choice) {
                Some(Choice::Abstain) => format!("{members} abstained, "),
                Some(_) => format!("{members} {choice}, "),
                None => format!("{members} for {}, ", labels.name(choice)),
            },
        );
    format!("{}of {} members", votes.collect::<String>(), body.members)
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
