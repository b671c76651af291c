//! Explains the rules of meetings, and the terms of their votes.

use aegis_answers::proposals::MeetingVote;
use aegis_ledger::{MeetingRules, Ratio};

use crate::rules::share_text;

/// Describes the rules in one sentence each.
#[must_use]
pub fn meeting_rules(rules: &MeetingRules) -> Vec<String> {
    let notice = match rules.notice_days {
        0 => "A meeting can be called at any time, without a period of notice.".to_owned(),
        1 => "Notice must be given one day ahead.".to_owned(),
        days => format!("Notice must be given {days} days ahead."),
    };
    let share = (rules.quorum_share > Ratio::per_mille(0))
        .then(|| format!("{} of the members", share_text(rules.quorum_share)));
    let number =
        (rules.quorum_members > 1).then(|| format!("at least {} members", rules.quorum_members));
    let quorum = match Vec::from_iter(share.into_iter().chain(number)).join(", and ") {
        none if none.is_empty() => "There is no quorum: whoever is present decides.".to_owned(),
        quorum => format!("A vote opens only if {quorum} are present or represented."),
    };
    let proxies = match rules.proxies {
        0 => "There are no proxies.".to_owned(),
        1 => format!("A member can hold one proxy. {SECRET_PROXIES}"),
        most => format!("A member can hold {most} proxies. {SECRET_PROXIES}"),
    };
    let weights = match rules.weighted {
        true => "Votes count with the members' weights.",
        false => "Every member has one vote.",
    };
    let agenda = match rules.only_noticed {
        true => "A meeting votes only on what its notice has named.",
        false => "A meeting can also vote on proposals that its notice has not named.",
    };
    let end = format!(
        "A vote ends {} seconds after its last call, and cannot be appealed.",
        rules.last_call_s
    );
    vec![
        notice,
        quorum,
        proxies,
        weights.to_owned(),
        agenda.to_owned(),
        end,
    ]
}

pub const SECRET_PROXIES: &str =
    "In a secret vote, proxies count neither as votes nor for the quorum.";
pub const NOT_NOTICED: &str = "This was not in the notice of the meeting.";

#[must_use]
pub fn attendance(vote: &MeetingVote) -> String {
    match (vote.present, vote.represented) {
        (1, 0) => "1 member was present when voting opened.".to_owned(),
        (present, 0) => format!("{present} members were present when voting opened."),
        (present, represented) => format!(
            "When voting opened, {present} were present and {represented} represented by proxy."
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_without_a_quorum_or_a_notice_say_so() {
        let mut rules = MeetingRules {
            notice_days: 0,
            quorum_share: Ratio::per_mille(0),
            quorum_members: 0,
            proxies: 0,
            weighted: false,
            only_noticed: false,
            last_call_s: 30,
        };
        let lax = meeting_rules(&rules);
        assert!(
            lax[0].contains("without a period of notice")
                && lax[1].starts_with("There is no quorum")
        );
        (rules.quorum_share, rules.quorum_members) = ("1/7".parse().unwrap(), 5);
        assert_eq!(
            meeting_rules(&rules)[1],
            "A vote opens only if at least 1/7 of the members, and at least 5 members are present or represented."
        );
    }
}
