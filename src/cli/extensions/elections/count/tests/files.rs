//! The tables in `tests/data/tables`.

use std::collections::BTreeSet;

use super::*;

pub(super) fn table(name: &str) -> String {
    format!("{}/../../tests/data/tables/{name}", env!("CARGO_MANIFEST_DIR"))
}

#[track_caller]
fn report(line: &str) -> Value {
    let (name, flags) = line.split_once(' ').unwrap();
    run_on(&table(&format!("{name}.csv")), flags).unwrap().0
}

#[test]
fn exports_of_forms_are_counted_without_options_about_the_file() {
    let (chair, boxes) = (json!({"Ann": 2, "Ben": 3, "Cy": 1}), json!({"Ann": 3, "Ben": 2, "Cy": 4}));
    for name in ["first-name", "qualtrics-previews", "google-one-choice"] {
        assert_eq!(report(&format!("{name} --method plurality"))["votes"], chair, "{name}");
    }
    for name in ["google-boxes", "microsoft-boxes", "limesurvey-boxes", "ones-and-zeros"] {
        assert_eq!(report(&format!("{name} --method approval"))["votes"], boxes, "{name}");
    }
    for name in
        ["google-labels", "google-two-questions", "surveymonkey-ranking", "qualtrics-ranking", "microsoft-ranking"]
    {
        let rounds = &report(&format!("{name} --method ranked-choice"))["rounds"];
        assert_eq!(rounds[0]["votes"], json!({"Ann": 4, "Ben": 3, "Cy": 2}), "{name}");
        assert_eq!(rounds[1]["votes"], json!({"Ann": 4, "Ben": 5}), "{name}");
    }
    for line in [
        "points-columns --method ranked-choice",
        "limesurvey-unfinished --method ranked-choice",
        "no-preference --method ranked-choice",
        "ranks-with-gaps --method condorcet",
    ] {
        assert_eq!(report(line)["winner"], "Ben", "{line}");
    }
    assert_eq!(
        report("google-two-questions --method plurality --question treasurer")["votes"],
        json!({"Eli": 3, "Fay": 6})
    );
    assert_eq!(report("limesurvey-unfinished --method ranked-choice --unfinished")["winner"], "Ann");
}

#[test]
fn a_table_with_two_readings_is_refused_with_the_option_that_decides() {
    for (name, method, option, winner) in [
        ("two-motions", "plurality", "--question 1", "Against"),
        ("two-names", "approval", "--choose 2", "Cy"),
        ("two-races", "approval", "--question Chair", "Ben"),
        ("split-names", "plurality", "--repeated-voters last", "Ben"),
        ("answer-token", "plurality", "--repeated-voters last", "Ben"),
        ("paid-parking", "approval", "--candidate Paid", "Paid parking"),
        ("title-and-date", "plurality", "--headings 2", "Ben"),
        ("no-headings", "ranked-choice", "--headings 0", "Ben"),
        ("scores", "condorcet", "--cells scores", "Ben"),
        ("three-is-best", "condorcet", "--cells scores", "Ben"),
        ("voters-in-columns", "ranked-choice", "--transpose", "Ben"),
        ("voted-twice", "ranked-choice", "--repeated-voters first", "Ben"),
        ("snapshot-weighted", "plurality", "--cells shares", "2"),
        ("snapshot-weighted", "approval", "--cells shares", "2"),
        ("snapshot-approval", "condorcet", "--cells approvals", "3"),
        ("google-boxes", "condorcet", "--cells approvals", "Cy"),
    ] {
        let refusal = run_on(&table(&format!("{name}.csv")), &format!("--method {method}")).unwrap_err();
        assert!(refusal.contains(option.split(' ').next().unwrap()), "{name}: {refusal}");
        assert_eq!(report(&format!("{name} --method {method} {option}"))["winner"], winner, "{name}");
    }
}

#[test]
fn votes_from_snapshot_count_with_their_power() {
    for (line, votes) in [
        ("snapshot-single --method plurality", json!({"1": 42.5, "2": 120.25, "3": 4.75})),
        ("snapshot-approval --method approval", json!({"1": 50.75, "2": 30, "3": 75.5})),
        ("snapshot-weighted --method plurality --cells shares", json!({"1": 15, "2": 80.5, "3": 20.25})),
        (
            "snapshot-single --method plurality --names Yes,No,Later,Never",
            json!({"Yes": 42.5, "No": 120.25, "Later": 4.75, "Never": 0}),
        ),
    ] {
        assert_eq!(report(line)["votes"], votes, "{line}");
    }
    assert_eq!(report("snapshot-weighted --cells shares")["ballots"], 4);
    assert!(run_on(&table("snapshot-single.csv"), "--names Yes,No").unwrap_err().contains("candidates 1 to 2"));
}

#[test]
fn no_opinion_counts_in_no_pair() {
    let pairs = &report("no-opinion --method condorcet")["pairwise"];
    assert_eq!((&pairs["Ben"], &pairs["Ann"]["Ben"]), (&json!({"Ann": 3, "Ben": 0, "Cy": 3}), &json!(1)));
    assert_eq!(report("no-opinion --method condorcet --no-opinion-last")["winner"], "Ann");
    assert_eq!(report("no-opinion --method condorcet --withdraw Cy")["winner"], "Ben");
}

#[test]
fn the_result_says_how_the_file_was_read() {
    let (report, text) = run_on(&table("qualtrics-previews.csv"), "--method plurality").unwrap();
    let summary =
        "Read as one choice, from the column Who should be chair? of an export from Qualtrics; 2 rows left out.";
    assert_eq!(text.lines().nth(1), Some(summary));
    let expected = json!({
        "summary": summary, "format": "table", "program": "Qualtrics", "cells": "choices",
        "columns": ["Who should be chair?"], "transposed": false, "rows_left_out": 2, "confirmed": false,
        "details": report["reading"]["details"],
    });
    assert_eq!(report["reading"], expected);
    assert_eq!(report["file_remarks"][0], "Previews and tests of the form, which are not counted: 2.");
}

#[test]
fn tables_that_look_like_others_are_counted_as_they_are_meant() {
    for (line, votes) in [
        ("two-motions --method plurality --question Motion␣1", json!({"Against": 3, "For": 2})),
        ("numbered-days --method approval", json!({"1 March": 2, "2 March": 5, "3 March": 1})),
        ("two-names --method approval --seats 2 --choose 2", json!({"Ann": 3, "Ben": 2, "Cy": 6, "Dee": 1})),
        ("qualtrics-write-in --method plurality --question Chair", json!({"Ann": 1, "Ben": 3, "Write-in": 0})),
        ("two-races --method approval --question Chair", json!({"Ann": 1, "Ben": 2})),
        ("split-names --method plurality --repeated-voters last", json!({"Ann": 1, "Ben": 2})),
        ("answer-token --method plurality --repeated-voters last", json!({"Ann": 1, "Ben": 2})),
        ("count-row --method plurality", json!({"Ann": 2, "Ben": 3, "Cy": 0})),
        ("greater-than --method plurality", json!({"Spend > 500": 2, "Save": 1, "Wait": 0})),
        ("doodle --method approval", json!({"Monday": 2, "Tuesday": 4, "Friday": 1})),
        ("framadate --method approval", json!({"2027-03-08 10:00": 1, "2027-03-08 14:00": 1, "2027-03-09 10:00": 3})),
    ] {
        assert_eq!(report(line)["votes"], votes, "{line}");
    }
}

#[test]
fn marks_are_no_candidates() {
    let refusal = run_on(&table("numbered-marks.csv"), "--no-transpose").unwrap_err();
    assert!(refusal.contains("the ballots are no rankings"), "{refusal}");
}

fn election(line: &str) -> Result<Election, String> {
    let (name, flags) = line.split_once(' ').unwrap();
    let words = ["count".to_owned(), table(&format!("{name}.csv"))].into_iter();
    let CountParser { args } = CountParser::parse_from(words.chain(flags.split(' ').map(|it| it.replace('␣', " "))));
    args.reading.election(&args.file, &args.rules).map_err(|it| format!("{it:?}"))
}

#[test]
fn a_wrong_reading_shows_its_fault_and_fails_an_expectation() {
    for (line, shown, expected) in [
        ("piles --method ranked-choice", "Line 2 (2, Oak, Yew) is one ballot for Oak, then Yew", "ballots 15"),
        ("winner-row --method plurality", "Line 6 (Winner, Oak) is one ballot for Oak", "ballots 4"),
        ("guests --method approval", "Candidates: Elm; Guests; Oak; Yew", "candidates Oak,Yew,Elm"),
        ("roll-call --method plurality", "Candidates: Absent;", "candidates For,Against,Abstain"),
        ("yes-and-y --method plurality", "Candidates: No; Y; Yes", "candidates Yes,No"),
        (
            "two-offices-ticked --method approval",
            "Ash (Treasurer) and Oak (Chair)",
            "candidates Oak␣(Chair),Yew␣(Chair)",
        ),
        ("two-blocks --method plurality", "Oak; Treasurer; Yew", "ballots 3"),
    ] {
        let reading = election(line).unwrap().reading_in_words().join("\n");
        assert!(reading.contains(shown), "{line}: {reading}");
        assert_eq!(report(line)["reading"]["confirmed"], false);
        let refusal = election(&format!("{line} --expect-{expected}")).unwrap_err();
        assert!(refusal.contains("not read as expected"), "{line}: {refusal}");
    }
    for (line, shown) in [
        (
            "marks --method condorcet",
            "(Member A, 2, 5, 1, 4, 4) is one ballot for Pub, then Hall, then Boat and Zoo, then Park",
        ),
        ("rounds --method plurality", "(Oak, Yew) is one ballot for Oak, then Yew"),
        ("opposite-motions --method plurality", "(For, Against) is one ballot for For, then Against"),
        ("two-times --method plurality --repeated-voters last", "Lines left out: 2\n"),
    ] {
        let reading = election(line).unwrap().reading_in_words().join("\n");
        assert!(reading.contains(shown), "{line}: {reading}");
    }
}

#[test]
fn options_give_each_table_its_right_result() {
    for (line, winner) in [
        ("piles --method ranked-choice --weights Papers", "Yew"),
        ("marks --method condorcet --cells scores", "Park"),
        ("leading-zeros --method plurality --repeated-voters last --expect-ballots 5", "Yew"),
        ("two-times --method plurality --repeated-voters last", "Yew"),
        ("clock-change --method plurality --repeated-voters last", "Yew"),
        ("guests --method approval --withdraw Guests --expect-candidates yew,␣Elm --expect-candidates Oak", "Yew"),
        ("roll-call --method plurality --ignore Absent", "For"),
        ("yes-and-y --method plurality --replace Y=Yes --expect-candidates Yes,No", "Yes"),
        ("two-offices-ticked --method approval --question Treasurer", "Ash (Treasurer)"),
        ("opposite-motions --method plurality --question Motion␣2", "Against"),
        ("paid-parking --method approval --candidate Paid", "Paid parking"),
    ] {
        let report = report(line);
        assert_eq!(report["winner"], winner, "{line}");
        assert_eq!(report["reading"]["confirmed"], line.contains("--expect"), "{line}");
    }
    assert_eq!(report("winner-row --method plurality --sums 6 --expect-ballots 4")["tied"], json!(["Oak", "Yew"]));
}

#[test]
fn an_offer_says_what_it_reads_and_meets_the_expectations() {
    for (line, offered) in [
        ("row-per-rank --method ranked-choice --expect-ballots 5", None),
        ("rank-words --method ranked-choice --expect-candidates Hall,Park,Pub", None),
        ("flats --method plurality --expect-candidates For,Against", Some("for For with the weight 40")),
        (
            "points-and-total --method condorcet --cells scores --expect-candidates Hall,Park,Pub",
            Some("for Park, then Hall, then Pub"),
        ),
    ] {
        let refusal = election(line).unwrap_err();
        let candidates = BTreeSet::from_iter(refusal.split("Candidates: ").skip(1).map(|it| it.split('\\').next()));
        assert_eq!(candidates.len(), usize::from(offered.is_some()), "{line}: {refusal}");
        assert!(refusal.contains(offered.unwrap_or_default()), "{line}: {refusal}");
    }
}

#[test]
fn expected_names_can_have_commas() {
    let read = |expected: &str| {
        let mut options = ReadOptions::default();
        options.expected.candidates.push(expected.to_owned());
        let table = "\"Lee, Ann\",Lee,Bo\n1,2,3\n";
        aegis_elections::parse(table.into(), &options, &|_| None).map(drop).map_err(|it| it.to_string())
    };
    assert_eq!(read("Bo, Lee, Ann, Lee"), Ok(()));
    assert!(read("Lee, Ann,Bo,Cy").unwrap_err().ends_with(r#"lacks "Cy", and also has "Lee""#));
}
