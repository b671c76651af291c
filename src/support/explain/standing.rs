//! Explains absent electors who count against a proposal, and standing votes.

use aegis_answers::plain;
use aegis_answers::proposals::Proposal;
use aegis_answers::results::Counting;
use aegis_language::{Text, t};
use aegis_ledger::Ratio;
use jiff::{SignedDuration, Timestamp};

use crate::time::{duration, left, local};

/// Says what the settings `absent` and `hold_s` mean, in a sentence for each one that a vote has.
pub fn rules(counting: Option<&Counting>) -> Vec<Text> {
    let hold = counting.and_then(|counting| counting.hold_s).map(|hold_s| {
        let hold = duration(hold_s);
        t!("standing-approved-soon-been", hold)
    });
    let is_inexact = counting.and_then(|it| it.absent.as_ref()).is_some_and(|share| share.contains('/'));
    let rounding = is_inexact.then(|| t!("standing-absent-rounded"));
    [absent_text(counting), rounding, hold].into_iter().flatten().collect()
}

/// Warns that a standing vote can end before its deadline.
pub fn early_end(proposal: &Proposal) -> Option<Text> {
    let hold = duration(proposal.state.counting.as_ref()?.hold_s?);
    Some(t!("standing-voting-ends-earlier", hold))
}

/// Says how absent electors count, if they do.
pub(crate) fn absent_text(counting: Option<&Counting>) -> Option<Text> {
    Some(absent_rule(counting?.absent.as_ref()?).sentence())
}

/// Says how absent electors count. `share` is a decimal or a fraction.
pub(crate) fn absent_rule(share: &str) -> Text {
    let parsed = share.parse::<Ratio>().ok();
    let parts = (1..=100).find(|parts| parsed.is_some() && Ratio::new(1, *parts).ok() == parsed);
    let share = match parts {
        Some(1) => return t!("standing-everybody-who-does"),
        Some(2) => return t!("standing-everybody-who-does-not"),
        Some(parts) => format!("1/{parts}"),
        None => plain(share),
    };
    t!("standing-everybody-who-does-not-vote", share)
}

/// How far the hold of an open standing vote has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HoldProgress {
    /// `None` while the vote is not passing.
    pub passing_since: Option<Timestamp>,
    /// Says when the vote is decided.
    pub outlook: Text,
}

impl HoldProgress {
    /// Returns `None` unless the proposal is a standing vote that takes ballots.
    pub fn of(proposal: &Proposal, now: Timestamp) -> Option<Self> {
        let state = &proposal.state;
        let hold_s = state.counting.as_ref()?.hold_s.filter(|_| proposal.takes_ballots())?;
        let deadline = state.voting_deadline?.timestamp();
        let passing_since = state.passing_since.map(|since| since.timestamp());
        let hold = SignedDuration::from_secs(hold_s.try_into().ok()?);
        let ends = passing_since.unwrap_or(now).checked_add(hold).ok()?;
        let outlook = match passing_since {
            None if ends < deadline => t!("standing-approved-once-been-passing", hold = duration(hold_s)),
            None => t!("standing-approved-if-passing"),
            Some(_) if ends.min(deadline) <= now => {
                t!("standing-approved-moment-unless")
            }
            Some(_) => t!("standing-approved-unless-stops-passing", when = left(ends.min(deadline), now)),
        };
        Some(Self { passing_since, outlook })
    }

    /// Writes the progress for a terminal.
    pub fn in_local_time(&self) -> String {
        match self.passing_since {
            Some(since) => format!("Passing since {}. {}", local(since), self.outlook),
            None => format!("Not passing. {}", self.outlook),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_share_for_absent_electors_is_a_part_of_a_vote() {
        for (share, vote) in
            [("1", "a vote"), ("0.5", "half a vote"), ("0.1", "1/10 of a vote"), ("0.75", "0.75 of a vote")]
        {
            let expected = format!("everybody who does not vote counts as {vote} against");
            assert_eq!(absent_rule(share).to_string(), expected);
        }
    }
}
