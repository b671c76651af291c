//! Withdrawals, absolute majorities, "none of these", lots and greedy budgets.

use super::files::table;
use super::*;

/// Counts ballots like `2:Ann>Ben 1:Cy`.
fn count_text(ballots: &str, flags: &str) -> Result<(Value, String), String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, ballots.replace(' ', "\n")).unwrap();
    run_on(file.path().to_str().unwrap(), flags)
}

#[track_caller]
fn assert_result(ballots: &str, flags: &str, elected: &[&str], sentence: &str) -> Value {
    let (report, text) = count_text(ballots, flags).unwrap();
    assert_eq!(report["elected"], json!(elected), "{flags}: {text}");
    assert!(text.contains(sentence), "{flags}: {text}");
    report
}

const METHODS: [&str; 4] = ["plurality", "approval", "ranked-choice", "condorcet"];

#[test]
fn later_choices_move_up_after_a_withdrawal() {
    let ballots = "4:Ann>Cy 3:Ben 2:Cy 1:Ann";
    for method in METHODS {
        let flags = format!("--method {method} --withdraw ann");
        let report = assert_result(ballots, &flags, &["Cy"], "Ann has withdrawn");
        assert_eq!((&report["withdrawn"], &report["ballots"]), (&json!(["Ann"]), &json!(10)));
    }
    assert!(count_text(ballots, "--withdraw Dee").unwrap_err().contains("does not name one candidate"));
    assert!(count_text(ballots, "--withdraw Ann,Ben,Cy").unwrap_err().contains("leaves no candidate"));
    assert_result("3:Write-in 2:Ben", "--method plurality", &["Write-in"], "can stand for many people");
}

#[test]
fn without_an_absolute_majority_a_run_off_is_offered() {
    let flags = "--method plurality --absolute-majority";
    let report =
        assert_result("2:Ann 1:Ben 1:Cy", flags, &[], "since no option has more than half of the 4 valid votes");
    assert_eq!((&report["winner"], &report["run_off"]), (&Value::Null, &json!(["Ann", "Ben", "Cy"])));
    assert_result("4:Ann 3:Ben 1:Cy", flags, &[], "Hold a run-off between Ann and Ben.");
    assert_result("3:Ann 2:Ben 9:Ann=Ben", flags, &["Ann"], "Ann has the most votes");
    let flags = "--method approval --absolute-majority --seats 2";
    assert_result("3:Ann=Ben 2:Ann=Cy 1:Dee", flags, &["Ann"], "Hold a run-off between Ben and Cy.");
    assert!(count_text("2:Ann 1:Ben", "--absolute-majority").is_err());
}

#[test]
fn a_seat_that_none_of_these_wins_stays_empty_and_so_do_later_ones() {
    for method in METHODS {
        let flags = |more: &str| format!("--method {method} --none-of-these ron {more}");
        assert_result("4:Ron 2:Ann 1:Ben", &flags("--seats 2"), &[], "Nobody is elected, since Ron has won.");
        assert_result("5:Ann 4:Ron 1:Ben", &flags("--seats 3"), &["Ann"], "2 seats stay empty, since Ron comes next.");
        assert_result("3:Ann 2:Ron", &flags(""), &["Ann"], "Ann");
        assert_eq!(assert_result("2:Ann 2:Ron", &flags(""), &[], "wins every tie")["winner"], Value::Null);
    }
}

#[test]
fn a_lot_breaks_ties_and_must_cover_those_that_matter() {
    for method in METHODS {
        let flags = format!("--method {method} --lot Zoe,Adam");
        let report = assert_result("2:Adam 2:Zoe", &flags, &["Zoe"], "drawn by lot: Zoe, then Adam.");
        assert_eq!(report["lot"], json!(["Zoe", "Adam"]));
        assert!(!count_text("2:Adam 2:Zoe", &flags).unwrap().1.contains("ids"));
        let refusal = count_text("2:Adam 2:Zoe 1:Bo", &format!("--method {method} --lot Bo")).unwrap_err();
        assert!(refusal.contains("does not decide the tie"), "{refusal}");
    }
    // The tie is between Bo and Cy, and decides between Ann and Bo.
    let ballots = "3:Ann 2:Bo>Ann 2:Cy>Bo";
    assert!(count_text(ballots, "--method ranked-choice --lot Ann").is_err());
    assert_result(
        ballots,
        "--method ranked-choice --lot Cy,Bo",
        &["Ann"],
        "the order for ties decided that Bo is eliminated",
    );
}

#[test]
fn a_greedy_budget_skips_or_stops() {
    let funded =
        |report: &Value| Vec::from_iter(report["funded"].as_array().unwrap().iter().map(|it| it["name"].clone()));
    let run = |flags| run_on(&table("greedy.pb"), flags).unwrap().0;
    let report = run("--method greedy");
    assert_eq!((funded(&report), &report["left"]), (vec![json!("Pond"), json!("Trees")], &json!(0)));
    assert_eq!(report["file_remarks"], json!([]));
    assert_eq!(funded(&run("--method greedy-no-skip")), ["Pond"]);
    assert_eq!(funded(&run("--method greedy --withdraw Pond")), ["Bench", "Trees"]);
    assert!(run("")["file_remarks"].to_string().contains("add --method greedy."));

    let file = |meta: &str, votes: &str| {
        let text = format!("META budget;10 {meta} PROJECTS project_id;cost;name 1;6;A 2;6;B 3;4;C VOTES {votes}");
        count_text(&text, "--method greedy").unwrap().0
    };
    let least = file("vote_type;approval min_project_score_threshold;2", "voter_id;vote a;1,3 b;1");
    assert_eq!(funded(&least), ["A"]);
    let ranked = file("vote_type;ordinal max_length;3", "voter_id;vote a;2,1 b;2,1 c;1");
    assert_eq!(ranked["scores"], json!({"A": 7, "B": 6, "C": 0}));
    let text = "META budget;6 vote_type;ordinal PROJECTS project_id;cost 1;6 2;6 3;6 VOTES voter_id;vote a;1,2,3 b;3,2 c;3,1,2";
    assert_eq!(count_text(text, "--method greedy --withdraw 3").unwrap().0["scores"], json!({"1": 6, "2": 7}));
    let points = file("vote_type;cumulative", "voter_id;vote;points a;1,2;1,9 b;1;2");
    assert_eq!(funded(&points), ["B"]);
    assert_eq!(file("vote_type;approval", "voter_id;vote a;1,2")["tied"], json!(["A", "B"]));
}
