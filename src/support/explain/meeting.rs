//! Explains the rules of meetings, and the terms of their votes.

use aegis_answers::proposals::{MeetingVote, ProposalCore};
use aegis_language::{Text, t};
use aegis_ledger::{MeetingRules, NONE_OPTION, ProposalNo, Ratio, ShareComparison};

use crate::labels::OptionLabels;
use crate::requirement::share_text;

/// Describes the rules in one sentence each.
pub fn meeting_rules(rules: &MeetingRules) -> Vec<Text> {
    let notice = match rules.notice_days {
        0 => t!("meeting-meeting-can-called"),

        days => t!("meeting-notice-must-given", days),
    };
    let (share, members) = (share_text(ShareComparison::AtLeast, rules.quorum_share), rules.quorum_members);
    let quorum = match (rules.quorum_share > Ratio::per_mille(0), members > 1) {
        (false, false) => t!("meeting-there-no-quorum"),
        (true, false) => t!("meeting-vote-opens-only", share),
        (false, true) => t!("meeting-vote-opens-only-if", members),
        (true, true) => t!("meeting-vote-opens-only-if-members", share, members),
    };
    let proxies = match rules.proxies {
        0 => t!("meeting-there-no-proxies"),
        most => Text::paragraph([t!("meeting-member-can-hold", most), secret_proxies()]),
    };
    let weights =
        if rules.weighted { t!("meeting-votes-count-members-weights") } else { t!("meeting-every-member-one-vote") };
    let agenda = if rules.only_noticed { t!("meeting-meeting-votes-only") } else { t!("meeting-meeting-can-also") };
    let end = t!("meeting-vote-ends-second", seconds = rules.last_call_s);
    vec![notice, quorum, proxies, weights, agenda, end]
}

/// Labels the title of an amendment, which is often that of its motion.
pub fn labelled_title(title: &str, motion: Option<ProposalNo>) -> Text {
    match motion {
        Some(_) => t!("meeting-amendment-title", title),
        None => Text::verbatim(title),
    }
}

pub fn title_of(proposal: &ProposalCore) -> Text {
    labelled_title(&proposal.title, proposal.amended_motion())
}

/// Returns `None` unless the copy of an election has new candidates.
pub fn added_candidates(original: &OptionLabels, copy: &OptionLabels) -> Option<Text> {
    let is_new = |id: &&str| *id != NONE_OPTION && original.ids().all(|it| original.name(it) != copy.name(id));
    let names = copy.names(copy.ids().filter(is_new));
    (!names.is_empty()).then(|| t!("meeting-added-candidates", names = Text::series(names)))
}

pub fn secret_proxies() -> Text {
    t!("meeting-secret-vote-proxies")
}

pub fn attendance(vote: &MeetingVote) -> Text {
    match (vote.present, vote.represented) {
        (present, 0) => t!("meeting-member-members-present", present),
        (present, represented) => t!("meeting-when-voting-opened", present, represented),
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
            lax[0].to_string().contains("without a period of notice")
                && lax[1].to_string().starts_with("There is no quorum")
        );
        (rules.quorum_share, rules.quorum_members) = ("1/7".parse().unwrap(), 5);
        assert_eq!(
            meeting_rules(&rules)[1],
            "A vote opens only if at least 1/7 of the members, and at least 5 members are present or represented."
        );
    }
}
