//! Tests of Pabulib's and Scottish files, and of the rarer spellings in other formats.

use super::*;
use crate::amount::{ONE_PPB, amount};

const PABULIB: &str = "\
META
key;value
description;Our quarter
num_projects;3
num_votes;4
budget;1000
vote_type;approval
rule;greedy
PROJECTS
project_id;cost;name;description
7;600;Pool;\"Warm; deep\"
12;250.5;Park;Trees, benches, a pond
3;100;Bench;
VOTES
voter_id;vote;age
a;7,12;31
b;12,7;
c;3;70
d;;18
";

const SCOTTISH: &str = "\
3,2,
4,1,3,
3,2,
2,3,2,1,
\"Candidate 1\",\"Ann\",\"Green\",
\"Candidate 2\",\"Bob\",\"Red, Old\",
\"Candidate 3\",\"Cyd\",\"\",
\"Ward 3\",";

pub(super) const SAMPLES: [&str; 2] = [PABULIB, SCOTTISH];

#[test]
fn a_pabulib_file_has_approvals_costs_and_a_budget() {
    let election = read_text(PABULIB).unwrap();
    assert_eq!((shown(&election), election.voters()), ("1 Bench, 2 Park=Pool".to_owned(), 4));
    assert_eq!(election.title.as_deref(), Some("Our quarter"));
    let expected = ElectionBudget {
        amount: 10_000,
        costs: vec![1_000, 2_505, 6_000],
        scale: 10,
        is_completed: false,
        rule: Some("greedy".to_owned()),
        scoring: BudgetScoring::Votes,
        score_min: 0,
    };
    assert_eq!(election.budget, Some(expected));
    let completed = read_text(&PABULIB.replace("greedy", "equalshares/add1")).unwrap();
    assert!(completed.budget.unwrap().is_completed && completed.remarks.file.is_empty());
    assert_eq!(read_text(&PABULIB.replace('\n', ";;\r\n")).unwrap(), election);
    assert_eq!(ballots(&PABULIB.replace("Park", "Pool")), "1 Bench, 2 Pool (12)=Pool (7)");
}

#[test]
fn the_ballots_of_a_pabulib_file_can_have_ranks_points_and_weights() {
    let ordinal = PABULIB.replace("approval", "ordinal");
    assert_eq!(ballots(&ordinal), "1 Bench, 1 Park>Pool, 1 Pool>Park");
    assert_eq!(read_text(&ordinal).unwrap().budget.unwrap().scoring, BudgetScoring::Places(2));
    let with = |column: &str, cells: [&str; 4]| {
        let (head, _) = PABULIB.split_once("age").unwrap();
        let [a, b, c, d] = cells;
        format!("{head}{column}\na;7,12;{a}\nb;12,7;{b}\nc;3;{c}\nd;;{d}\n")
    };
    let points = with("points", ["1,4", "5,0", "5", ""]).replace("approval", "cumulative");
    assert_eq!(ballots(&points), "1 Bench, 1 Park, 1 Park>Pool");
    assert_refused(&points.replace("1,4", "1"), "2 projects, but points for 1");
    let weighted = read_text(&with("weight", ["2", "0.5", "1", "1"])).unwrap();
    let (_, voters) = weighted.ballots.iter().next().unwrap();
    assert_eq!(voters.power, 2_500_000_000);
}

#[test]
fn a_damaged_pabulib_file_is_refused() {
    for (from, to, expected) in [
        ("d;;18\n", "", "line 5: num_votes is 4, but the file has 3"),
        ("c;3;", "c;4;", "line 18: this ballot names the project \"4\""),
        ("c;3;", "c;3;7;", "line 18: this row has 4 cells"),
        ("3;100", "7;100", "line 13: the project \"7\" appears twice"),
        ("600", "cheap", "line 11: the cost is \"cheap\""),
        ("budget;1000", "budget;1.000", "line 6: the budget is \"1.000\", where the mark"),
        ("budget;1000\n", "", "the row `budget` of META is missing"),
        ("approval", "lottery", "line 7: the vote_type is \"lottery\""),
        ("voter_id;vote;age\n", "", "the column `vote` is missing"),
        ("PROJECTS\n", "", "the section PROJECTS is missing"),
    ] {
        assert_refused(&PABULIB.replacen(from, to, 1), expected);
    }
}

#[test]
fn a_scottish_table_is_read() {
    assert_eq!(ballots(SCOTTISH), "4 Ann (Green)>Cyd, 3 Bob (Red, Old), 2 Cyd>Bob (Red, Old)>Ann (Green)");
    assert_eq!(read_text(SCOTTISH).unwrap().seats, Some(2));
    assert_eq!(read_text(&format!("sep=,\n{SCOTTISH}")), read_text(SCOTTISH));
    assert_eq!(read_text(SCOTTISH).unwrap().title.as_deref(), Some("Ward 3"));
    assert_refused(&SCOTTISH.replace("Candidate 2", "Candidate 3"), "line 6: the row `Candidate 2` is missing");
    assert_refused(&SCOTTISH.replace("Candidate 1", "Kandidat 1"), "line 5: the row `Candidate 1` is missing");
    assert_refused(&SCOTTISH.replace("4,1,3", "4,1,4"), "line 2: a candidate is \"4\"");
}

#[test]
fn a_blt_ballot_ends_at_an_overvote_without_names() {
    let text = "3 1\n2 -=- 2 3 0\n3 1 -=- 2 0\n1 - 3 2=- 0\n0 1 0\n0\nAnn\nBob\nCyd\n";
    let election = read_text(text).unwrap();
    assert_eq!(shown(&election), "3 Ann, 1 Cyd");
    assert_eq!((election.remarks.unnamed, election.voters()), (6, 6));
}

#[test]
fn blt_ballots_after_the_end_are_not_taken_for_names() {
    assert_refused("2 1\n1 1 0\n0\n5 2 0\nAnn\nBob\n", "line 4: this ballot comes after the 0");
}

#[test]
fn a_preflib_header_can_have_no_break_spaces() {
    assert_eq!(read_text(&PREFLIB.replace(' ', "\u{a0}")), read_text(PREFLIB));
}

#[test]
fn a_candidate_of_an_abif_file_is_not_split_in_two() {
    assert_eq!(ballots("2:ANN>BOB\n=ANN:[Ann Adams]\n1:ANN\n=ANN:[Ann Adams]\n"), "1 Ann Adams, 2 Ann Adams>BOB");
    assert_eq!(ballots("2:Ann>Bob\n1:Ann.>ＢＯＢ\n"), "3 Ann>Bob");
    assert_eq!(ballots("1:a>A\n"), "1 a>A");
    assert_refused("=A:[Ann]\n=A:[Al]\n1:A\n", "line 2: the header has \"A\" twice");
    assert_remark(&ABIF.replace("1:ODY", "1:ODI"), "\"ODI\" is not in the list");
    assert_remark(&format!("{{ballotcount: 14}}\n{ABIF}"), "13 ballots, but its ballotcount is 14");
}

#[test]
fn options_for_tables_are_refused_for_other_formats() {
    let options = ReadOptions { weights: Some("w".to_owned()), ..ReadOptions::default() };
    let refused = parse(BLT.into(), &options).unwrap_err().to_string();
    assert!(refused.contains("only for tables"), "{refused}");
}

#[test]
fn amounts_are_read_as_people_write_them() {
    for (text, millis) in [
        ("0", 0),
        ("12", 12_000),
        ("0.125", 125),
        ("1,5", 1_500),
        (".5", 500),
        ("1234.567", 1_234_567),
        ("1.500,25", 1_500_250),
        ("1,500.25", 1_500_250),
        ("1,000,000", 1_000_000_000),
        ("1\u{202f}500", 1_500_000),
        ("1'500.5", 1_500_500),
        ("2.5E+03", 2_500_000),
        ("5e-3", 5),
        ("0.9999999995", 1_000),
        ("1e-30", 0),
    ] {
        assert_eq!(amount("it", text, None), Ok(millis * ONE_PPB / 1_000), "{text}");
    }
    for text in ["", ".", "-1", "1,500", "1.500", "1.2.3", "1 2", "10%", "1e16", "NaN", "e5", "1,2.5"] {
        assert!(amount("it", text, None).is_err(), "{text}");
    }
    assert_eq!(amount("it", "1.500", Some(',')), Ok(1_500 * ONE_PPB));
    assert!(amount("it", "1.5", Some(',')).is_err());
}
