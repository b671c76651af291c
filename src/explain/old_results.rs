//! Explains the result of a vote: the turnout, the quorum, the threshold and ties.

use aegis_answers::{GivenKeyCounts, Results, SeriesPosition};
use aegis_ledger::Ppb;

/// Explains why this kind of evidence excludes a ballot from the count.
#[must_use]
pub fn why_left_out(kind: &str) -> &'static str {
    match kind {
        "equivocation" => "signed two ballots that differ under the same number",
        "extreme_confidence" => "is completely sure, but gives hardly any reason",
        "thin_justification" => "gives hardly any reason",
        "low_reputation" => "has a reputation below the policy's threshold",
        "analysed" => "an analyser finds the ballot suspicious",
        _ => "there is evidence against the ballot",
    }
}

/// Writes a share from 0 to 1 as a percentage, truncated to one decimal.
#[must_use]
pub fn percent(share: &str) -> String {
    let share = Ppb::unit(share).map_or(0, |share| share.0);
    format!("{}.{} %", share / 10_000_000, share / 1_000_000 % 10)
}

/// Says how many of the counted votes are `for`, and how many are needed.
#[must_use]
pub fn support(results: &Results) -> String {
    let count = &results.results;
    let (breakdown, needed) = (&count.breakdown, &results.threshold);
    match results.method.as_str() {
        "unanimous" => return "everybody who may vote must vote for it".to_owned(),
        "k_of_n" => {
            let (approved, needed) = (breakdown.r#for, count.quorum_required);
            return format!("{approved} approved; approvals needed: {needed}");
        }
        _ => {}
    }
    let needed = Ppb::unit(needed.as_str()).unwrap_or_default();
    let needed = match needed.0 {
        500_000_000 => "more than half is needed".to_owned(),
        666_666_666 | 666_666_667 => "two thirds are needed".to_owned(),
        _ => format!("{} is needed", percent(results.threshold.as_str())),
    };
    let counts_abstentions = results.abstain_in_threshold;
    let abstained = |abstained| if counts_abstentions { abstained } else { 0 };
    let who = if counts_abstentions {
        ""
    } else {
        " (abstentions left out)"
    };
    let all = breakdown.r#for + breakdown.against + abstained(breakdown.abstain);
    if all == 0 {
        return format!("nobody voted for or against; {needed}");
    }
    let by_heads = Ppb::fraction(breakdown.r#for.into(), all.into());
    let by_power = count.weighted_results.as_ref().map_or(by_heads, |shares| {
        let [favour, against, abstain] = [&shares.r#for, &shares.against, &shares.abstain]
            .map(|share| Ppb::unit(share.as_str()).unwrap_or_default().0);
        Ppb::fraction(
            favour.into(),
            (favour + against + abstained(abstain)).into(),
        )
    });
    // Small differences mean nothing, since the API truncates shares to nine decimals.
    if by_heads.0.abs_diff(by_power.0) < 100 {
        let favour = breakdown.r#for;
        return format!("{favour} of {all} voted for it{who}; {needed}");
    }
    let share = percent(&by_power.to_string());
    format!("the votes for it have {share} of the voting power{who}; {needed}")
}

/// Says how many voted, whether that is a quorum, whether the abstentions made the difference, and whether the author
/// chose the electors.
#[must_use]
pub fn quorum(results: &Results) -> String {
    let count = &results.results;
    let (voted, needed, abstained) = (
        count.total_votes,
        count.quorum_required,
        count.breakdown.abstain,
    );
    let delegated = match count.delegated {
        0 => String::new(),
        delegated => format!(" ({delegated} through a delegate)"),
    };
    let made = match (voted >= needed, count.status == "no_quorum") {
        (false, _) => format!("The quorum of {needed} is not reached"),
        (true, true) => {
            format!("The quorum of {needed} is not reached, because abstentions do not count")
        }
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
    format!("{voted} of {electors} voted{delegated}. {made}.{chosen}")
}

/// Says what a tie between `for` and `against` means for the outcome.
#[must_use]
pub fn tie(results: &Results, outcome: Option<&str>) -> Option<String> {
    let shares = results.results.weighted_results.as_ref()?;
    let is_tie = results.full_result.is_none()
        && shares.r#for.as_str() == shares.against.as_str()
        && results.results.breakdown.r#for > 0;
    let rule = match outcome? {
        _ if !is_tie => return None,
        "rejected" | "no_consensus" => "does not approve",
        "approved" => "approves under this policy",
        _ => return None,
    };
    Some(format!("`for` and `against` are equal: a tie {rule}."))
}

/// Says how long the votes on a proposal with this status stay hidden.
#[must_use]
pub fn hidden(status: &str) -> &'static str {
    match status {
        "voting" => "hidden until voting has ended",
        "cancelled" => "hidden for good, because the vote was cancelled",
        _ => "hidden until the result is certified and no other round follows",
    }
}

/// Says why a result has no numbers of votes. Returns `None` if it has them.
#[must_use]
pub fn withheld(results: &Results) -> Option<String> {
    let status = &results.results.status;
    if results.hidden {
        return Some(format!("The answers are {}.", hidden(status)));
    }
    let is_encrypted = results.secret && status == "no_quorum";
    is_encrypted.then(|| "Not decrypted, since too few voted.".to_owned())
}

/// Says how many ballots are signed with keys that somebody else added during the vote, if there are any.
#[must_use]
pub fn given_keys(results: &Results) -> Option<String> {
    let GivenKeyCounts { ballots, replacing } = results.given_keys?;
    Some(format!(
        "Ballots with a key that somebody else added for the voter during the vote: {ballots}, of which {replacing} \
         replaced an earlier ballot."
    ))
}

/// Says which vote of a series this is, and how the series continues.
#[must_use]
pub fn series_text(series: &SeriesPosition) -> String {
    let next = match (&series.next, &series.ended) {
        (Some(next), _) => format!("{next} follows; cancelling it ends the series"),
        (None, Some(reason)) => format!("no other vote follows: {reason}"),
        (None, None) => "no other vote is planned".to_owned(),
    };
    match series.place {
        1 => format!("the first vote; {next}"),
        place => format!("vote {place} since {}; {next}", series.first),
    }
}
