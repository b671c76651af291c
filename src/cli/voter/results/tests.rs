use aegis_ledger::{EvidenceKind, Outcome};
use serde_json::{Value, json};

use super::*;
use crate::connection::electors::tests::electors;
use crate::voter::samples;

/// Returns an answer of the API with some fields changed.
fn results(changes: &Value) -> ProposalResults {
    let body = json!({
        "proposal_id": "prop_7",
        "results": {"total_votes": 4, "quorum_required": 4,
            "breakdown": {"for": 1, "against": 0, "abstain": 3},
            "weighted_results": {"for": 0.25, "against": 0, "abstain": 0.75},
            "status": "approved", "excluded": 0, "delegated": 0, "flagged": 0, "needs_recalibration": false},
        "participation": 0.4, "threshold": 0.5, "method": "simple_majority",
        "requirement": {"comparison": "more_than", "share": "0.5", "of": "for_and_against"},
        "electorate_size": 10, "certified": true,
    });
    samples::changed(body, changes)
}

/// Returns an approved proposal with some fields changed.
fn text(changes: &Value) -> Proposal {
    let approved = json!({"status": "approved", "outcome": "approved", "closed_at": "2027-01-01T00:00:00Z"});
    samples::proposal(&samples::changed(approved, changes))
}

fn counted(results: ProposalResults, text: Proposal) -> ResultSheetData {
    ResultSheetData {
        options: results.options_result().unwrap(),
        results,
        text,
        electors: Electors::default(),
        left_out: Vec::new(),
        bodies: Vec::new(),
    }
}

fn now() -> Timestamp {
    "2027-01-01T00:00:00Z".parse().unwrap()
}

#[test]
fn a_result_shows_outcome_bars_quorum_and_threshold() {
    let shown = counted(results(&json!({})), text(&json!({}))).render(now());
    let lines: Vec<&str> = shown.lines().collect();
    assert_eq!(lines[..2], ["prop_7  approved", "Tea"]);
    assert!(lines[4].starts_with("for      ██") && lines[4].ends_with("1  25.0 %"), "{shown}");
    assert!(lines[6].starts_with("abstain  ██") && lines[6].ends_with("3  75.0 %"), "{shown}");
    for part in [
        "4 of 10 voted. The quorum of 4 is reached only with the 3 abstentions.\n",
        "Decided by simple_majority, certified: 1 of 1 voted for it (abstentions left out); more than half is needed.\n",
        &format!("Closed {}.", local("2027-01-01T00:00:00Z".parse().unwrap())),
    ] {
        assert!(shown.contains(part), "{shown}");
    }
}

#[test]
fn the_approval_threshold_is_explained() {
    for (changes, expected) in [
        (
            json!({"threshold": 0.666_666_666, "requirement": {"comparison": "at_least", "share": "2/3"},
                "results": {"breakdown": {"for": 2, "against": 1, "abstain": 1},
                "weighted_results": {"for": 0.5, "against": 0.25, "abstain": 0.25}}}),
            "2 of 3 voted for it (abstentions left out); at least two thirds are needed",
        ),
        (
            json!({"threshold": 0.67, "requirement": {"comparison": "at_least", "share": "0.67", "of": "votes"}}),
            "1 of 4 voted for it; at least 67.0 % is needed",
        ),
        (
            json!({"results": {"breakdown": {"for": 1, "against": 1, "abstain": 0},
                "weighted_results": {"for": 0.75, "against": 0.25, "abstain": 0}}}),
            "the votes for it have 75.0 % of the voting power (abstentions left out); more than half is needed",
        ),
        (json!({"results": {"breakdown": {"for": 0}}}), "nobody voted for or against; more than half is needed"),
        (json!({"method": "unanimous", "requirement": {"of": "electors"}}), "everybody who may vote must vote for it"),
        (json!({"method": "k_of_n", "results": {"quorum_required": 2}}), "1 approved; approvals needed: 2"),
    ] {
        assert_eq!(support(&results(&changes)).unwrap(), expected);
    }
}

#[test]
fn the_quorum_is_explained() {
    for (changes, expected) in [
        (json!({"breakdown": {"for": 4, "abstain": 0}}), "The quorum of 4 is reached."),
        (json!({"total_votes": 3}), "The quorum of 4 is not reached."),
        (json!({"status": "no_quorum"}), "The quorum of 4 is not reached, because abstentions do not count."),
        (json!({"delegated": 2, "breakdown": {"abstain": 0}}), "voted (2 through a delegate). The"),
    ] {
        let said = quorum(&results(&json!({"results": changes})));
        assert!(said.contains(expected), "{said}");
    }
}

#[test]
fn an_open_vote_names_the_missing_voters_and_the_deadline() {
    let open = json!({"status": "voting", "outcome": null, "closed_at": null});
    let mut counted = counted(results(&json!({"results": {"status": "voting"}})), text(&open));
    let deadline = format!("until {}, in 24 hours.", local("2027-01-02T00:00:00Z".parse().unwrap()));
    let shown = counted.render(now());
    assert!(shown.ends_with(&format!("Voting is open {deadline}")), "{shown}");
    assert!(shown.contains("\nTo be decided by simple_majority: 1 of 1"), "{shown}");
    counted.electors = electors(r#"[{"agent_id": "ann", "delegate": "ben"}, {"agent_id": "ben"}]"#, &["ben"]);
    let shown = counted.render(now());
    assert!(shown.ends_with(&format!("Waits for ann (delegates to ben), {deadline}")), "{shown}");
}

#[test]
fn excluded_voters_are_listed_with_the_reason() {
    let mut counted = counted(results(&json!({"results": {"excluded": 1}})), text(&json!({})));
    counted.left_out = vec![("eve\u{1b}".to_owned(), why_left_out(&EvidenceKind::Equivocation.into()))];
    let shown = counted.render(now());
    let expected = "Ballots that count only for the quorum: 1\n  eve\u{fffd}: signed two ballots that differ";
    assert!(shown.contains(expected), "{shown}");
}

#[test]
fn a_tie_and_its_rule_are_explained() {
    let tied = |outcome: Option<Outcome>| {
        let shares = json!({"for": 0.5, "against": 0.5, "abstain": 0});
        let breakdown = json!({"for": 2, "against": 2, "abstain": 0});
        let changes = json!({"weighted_results": shares, "breakdown": breakdown});
        tie(&results(&json!({"results": changes})), outcome)
    };
    let told = tied(Some(Outcome::Rejected)).unwrap();
    assert!(told.ends_with("equal: a tie does not approve."), "{told}");
    let told = tied(Some(Outcome::Approved)).unwrap();
    assert!(told.ends_with("a tie approves under this policy."), "{told}");
    assert_eq!((tied(None), tied(Some(Outcome::NoQuorum))), (None, None));
    assert_eq!(tie(&results(&json!({})), Some(Outcome::Approved)), None);
}

#[test]
fn imported_options_are_shown_with_their_names() {
    let full = json!({
        "count": {"leaders": ["1"], "options": [{"heads": "1", "power": "1000000000"},
            {"heads": "3", "power": "3000000000"}]},
        "rules": {"budget": "0", "options": [{"id": "a", "cost": "0"}, {"id": "b", "cost": "0"}]},
    });
    let changes = json!({"method": "approval", "winner": "b", "full_result": full, "requirement": null,
        "results": {"breakdown": {"for": 0, "abstain": 1}}});
    let text = text(&json!({"options": ["b", "a"], "content": {"alternatives": ["花子", "Zoë"]}}));
    let shown = counted(results(&changes), text).render(now());
    for part in ["花子", "Zoë", "\n1 abstained.\n", "\nWinner: 花子\n"] {
        assert!(shown.contains(part), "{shown}");
    }
    assert!(!shown.contains("against"), "{shown}");
}

#[test]
fn a_count_that_decides_nothing_says_so_first() {
    let full = json!({
        "count": {"leaders": ["0"], "options": [{"heads": "1", "power": "1000000000"}]},
        "rules": {"budget": "0", "options": [{"id": "a", "cost": "0"}]},
    });
    for (status, first) in [
        ("cancelled", "The vote was cancelled, so this count"),
        ("no_quorum", "Too few voted, so this count"),
        ("approved", "OPTION"),
    ] {
        let changes = json!({"full_result": full, "results": {"status": status}});
        let shown = counted(results(&changes), text(&json!({"status": status}))).render(now());
        assert!(shown.contains(&format!("Tea\n\n{first}")), "{shown}");
    }
}

#[test]
fn a_later_round_says_that_earlier_ballots_do_not_count() {
    for (status, round, is_told) in [("voting", 2, true), ("voting", 1, false), ("approved", 2, false)] {
        let text = text(&json!({"status": status, "round": round}));
        let shown = counted(results(&json!({})), text).render(now());
        let told = "This is round 2, so earlier ballots do not count and everybody votes again.";
        assert_eq!(shown.contains(told), is_told, "{shown}");
    }
}

#[test]
fn electors_who_have_left_still_count_for_the_quorum() {
    let counts = json!({"total_votes": 2, "quorum_required": 3});
    let left = results(&json!({"electorate_size": 3, "departed": 1, "results": counts}));
    let expected = "2 of 3 voted. The quorum of 3 is not reached. 1 of the 3 was removed or suspended before voting, \
                    which does not lower the quorum.";
    assert_eq!(quorum(&left), expected);
}
