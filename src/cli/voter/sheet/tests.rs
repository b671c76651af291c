use aegis_explain::{ElectionCount, ElectionFigures};
use aegis_ledger::TieRule;
use aegis_ledger::count::{OptionNo, Weight, plurality, runoff, schulze, schulze_seats, stv};
use serde_json::json;

use super::*;

/// The power of one vote.
const VOTE_PPB: u128 = 1_000_000_000;
const NAMES: [&str; 3] = ["Ann Adams", "山田 花子", "Cyd"];

fn names() -> Vec<String> {
    NAMES.map(str::to_owned).into()
}

fn heads(heads: u64) -> Weight {
    Weight { heads, power: VOTE_PPB * u128::from(heads) }
}

fn option(place: u8) -> OptionNo {
    OptionNo(place)
}

fn read(count: &serde_json::Value) -> OptionCount {
    OptionCount::read(&json!({"count": count, "rules": {"options": []}}).to_string()).unwrap()
}

fn render_stv(ballots: &[(&[u8], u64)], tie: TieRule) -> String {
    let ballots = ballots.iter();
    let ballots: Vec<(Vec<_>, _)> =
        ballots.map(|(ranks, count)| (ranks.iter().copied().map(option).collect(), heads(*count))).collect();
    let (count, winners) = stv(4, 2, ballots.iter().map(|(ranks, weight)| (ranks.as_slice(), *weight)));
    let count =
        ElectionCount { vacancy: None, seats: 2, winners: winners.under(tie), figures: ElectionFigures::Stv(count) };
    render(&OptionCount::Election(count), &["Ann", "Ben", "Cyd", "Dee"].map(str::to_owned))
}

#[test]
fn each_transfer_of_the_single_transferable_vote_is_explained() {
    let ballots: [(&[u8], u64); 6] = [(&[0, 1], 4), (&[0, 2], 2), (&[0], 1), (&[1], 2), (&[2], 3), (&[3, 1], 1)];
    let expected = "\
OPTION               STAGE 1            STAGE 2      STAGE 3            STAGE 4
Ann                        7                  5            5                  5
Ben                        2  +1.14284  3.14284  +1  4.14284            4.14284
Cyd                        3  +0.57142  3.57142      3.57142
Dee                        1                  1
(exhausted ballots)        0  +0.28571  0.28571      0.28571  +3.57142  3.85713
(lost by rounding)         0            0.00003      0.00003            0.00003
Stage 1: The first choices are counted. The quota for a seat is 5 votes. Ann reaches the quota and is elected.
Stage 2: Ann has 2 votes more than the quota, so each of these ballots passes on a part of its value. \
Ben gets 1.14284 from 4 ballots; Cyd gets 0.57142 from 2 ballots. \
No further choice is left on 1 ballot, worth 0.28571 votes.
Stage 3: Dee has the fewest votes, 1, and is eliminated. Ben gets 1 from 1 ballot.
Stage 4: Cyd has the fewest votes, 3.57142, and is eliminated. \
No further choice is left on 5 ballots, worth 3.57142 votes. \
Ben is elected without the quota, since no more options are left than seats.

Elected: Ann and Ben.";
    assert_eq!(render_stv(&ballots, TieRule::ById), expected);
}

#[test]
fn a_count_elects_nobody_by_a_tie_that_decides_nothing() {
    let sheet = render_stv(&[(&[0], 3), (&[1], 1), (&[2], 1)], TieRule::Undecided);
    for part in [
        "Ben and Cyd are tied for the fewest votes; the order of the ids decides between them.",
        "Ben would be elected without the quota",
        "\nElected: Ann.\nBen and Cyd are tied for the last seat. In this vote, a tie decides nothing.",
    ] {
        assert!(sheet.contains(part), "{sheet}");
    }
}

#[test]
fn condorcet_fills_seats_in_its_full_order() {
    let ranks = [vec![option(2)], vec![option(0), option(1)]];
    let (order, winners) = schulze_seats(3, 2, [(ranks.as_slice(), heads(3))]);
    let count = ElectionCount { vacancy: None, seats: 2, winners, figures: ElectionFigures::Order(order) };
    let sheet = render(&OptionCount::Election(count), &names());
    let expected = "The full order is Cyd > Ann Adams = 山田 花子.\n\nElected: Cyd and Ann Adams.\n\
        Ann Adams and 山田 花子 are tied for the last seat. By the rule for ties, Ann Adams is elected.";
    assert!(sheet.ends_with(expected), "{sheet}");
}

#[test]
fn the_rounds_of_a_run_off_are_columns() {
    let (ann, hanako, cyd) = (option(0), option(1), option(2));
    let ballots: [(&[OptionNo], Weight); 4] =
        [(&[ann], heads(5)), (&[hanako], heads(4)), (&[cyd, hanako], heads(2)), (&[cyd], heads(1))];
    let sheet = render(&OptionCount::Runoff(runoff(3, ballots)), &names());
    let expected = "\
OPTION               ROUND 1  ROUND 2
山田 花子                  4    +2  6
Ann Adams                  5        5
Cyd                        3
(exhausted ballots)        0    +1  1

山田 花子 has more than half of the continuing votes, 6 of 11.";
    assert_eq!(sheet, expected);
}

#[test]
fn a_tie_is_explained_with_the_rule_that_broke_it() {
    let ballots: [(&[OptionNo], Weight); 3] =
        [(&[option(0)], heads(2)), (&[option(1)], heads(1)), (&[option(2)], heads(1))];
    let sheet = render(&OptionCount::Runoff(runoff(3, ballots)), &names());
    let said = "After round 1 山田 花子 and Cyd were tied for the fewest votes; the order of the ids \
                decided that Cyd is eliminated.";
    assert!(sheet.contains(said), "{sheet}");
    let votes = [(option(2), heads(3)), (option(0), heads(3))];
    let sheet = render(&OptionCount::Totals(plurality(3, votes)), &names());
    let said = "Ann Adams is tied with Cyd and comes first in the order of the ids.";
    assert!(sheet.ends_with(said), "{sheet}");
}

#[test]
fn many_rounds_continue_in_another_table_without_eliminated_options() {
    let names: Vec<String> = (0..20).map(|n| format!("Candidate {n:02}")).collect();
    let rankings: Vec<[OptionNo; 1]> = (0..20).map(|place| [option(place)]).collect();
    let ballots = (1..).zip(&rankings).map(|(count, ranking)| (ranking.as_slice(), heads(count)));
    let sheet = render(&OptionCount::Runoff(runoff(20, ballots)), &names);
    assert!(sheet.lines().all(|line| width(line) <= WIDTH_MAX), "{sheet}");
    let last = sheet.rsplit("\n\n").nth(1).unwrap();
    assert!(last.contains("Candidate 19") && !last.contains("Candidate 00"), "{last}");
}

#[test]
fn every_pair_is_in_the_table() {
    let ranks = |places: [u8; 3]| places.map(|place| vec![option(place)]);
    let (first, second) = (ranks([1, 0, 2]), ranks([0, 1, 2]));
    let ballots = [(first.as_slice(), heads(3)), (second.as_slice(), heads(2))];
    let sheet = render(&OptionCount::Schulze(schulze(3, ballots)), &names());
    let expected = "\
PREFERRED    OVER 1  OVER 2  OVER 3
1 山田 花子       -       3       5
2 Ann Adams       2       -       5
3 Cyd             0       0       -
The full order is 山田 花子 > Ann Adams > Cyd.

山田 花子 is preferred to each of the others.";
    assert_eq!(sheet, expected);
}

#[test]
fn the_count_of_a_full_result_is_read() {
    let count = json!({
        "leaders": ["1"],
        "options": [{"heads": "1", "power": "1500000000"}, {"heads": "20", "power": "99999999999999999999"}],
    });
    let (who, how) = read(&count).leader(&names());
    assert_eq!((who.as_str(), how.as_str()), (NAMES[1], "has the most votes, 99999999999.999999999"));

    let weight = json!({"heads": "2", "power": "2000000000"});
    let count = json!({"rounds": [{
        "continuing": {"0": weight, "2": {"heads": "1", "power": "1000000000"}},
        "exhausted": {"heads": "0", "power": "0"},
        "elimination": null,
    }]});
    let found = read(&count);
    assert_eq!(found.winner(), Some(option(0)));

    let count = json!({
        "funded": [{
            "option": "2", "rho": {"numerator": "1", "denominator": "3"}, "supporters": weight,
            "paid_ppb": "70000000000",
        }],
        "left_ppb": "30500000000",
    });
    let sheet = render(&read(&count), &names());
    let expected = "FUNDED  PAID  SUPPORTERS\nCyd       70           2\n\nNot funded: Ann Adams and 山田 花子. The option that costs its supporters least is funded first (of equals, the first by id), as long as the supporters can pay from their shares.\n30.5 of the budget is left.";
    assert_eq!(sheet, expected);
}

#[test]
fn control_characters_are_removed_from_names() {
    let count = OptionCount::Totals(plurality(1, [(option(0), heads(1))]));
    assert!(!render(&count, &["\u{1b}[2J".to_owned()]).contains('\u{1b}'));
}
