mod files;
mod rules;

use std::collections::BTreeMap;
use std::fmt::Write as _;

use aegis_elections::{CellContent, ReadOptions};
use clap::Parser;
use proptest::prelude::*;
use serde_json::{Map, Value, json};

use super::*;

fn read(text: &str) -> Election {
    aegis_elections::parse(text.into(), &ReadOptions::default(), &|_| None).unwrap()
}

#[derive(Parser)]
struct RuleParser {
    #[command(flatten)]
    rules: CountRuleArgs,
}

fn count(election: &Election, flags: &str) -> Result<FileCount, Failure> {
    let parser = RuleParser::parse_from(["count"].into_iter().chain(flags.split_whitespace()));
    parser.rules.count(&mut election.clone())
}

fn counted(election: &Election, flags: &str) -> Value {
    report::report(election, &count(election, flags).unwrap())
}

#[derive(Parser)]
struct CountParser {
    #[command(flatten)]
    args: CountArgs,
}

/// Counts a file as the command does, and returns its output as JSON and as text.
fn run_on(file: &str, flags: &str) -> Result<(Value, String), String> {
    let flags = flags.split_whitespace().map(|word| word.replace('␣', " "));
    let CountParser { args } = CountParser::parse_from(["count", file].map(str::to_owned).into_iter().chain(flags));
    let mut election = args.reading.election(&args.file, &args.rules).map_err(|it| format!("{it:?}"))?;
    let counted = args.rules.count(&mut election).map_err(|it| format!("{it:?}"))?;
    Ok((report::report(&election, &counted), render(&election, &counted)))
}

/// Thirteen ballots, one of which gives two candidates the first rank.
const SMALL: &str = "\
Zoë Þórsdóttir,山田 花子,Οδυσσέας,count
1,2,3,5
3,1,2,4
3,2,1,2
1,1,2,1
,,1,1
";

#[test]
fn all_methods_are_shown_side_by_side() {
    let election = read(SMALL);
    let counts = count(&election, "").unwrap();
    let expected = "\
13 ballots, 3 candidates
Read as ranks, 1 is best (if the highest is, add --cells scores), from the columns Zoë Þórsdóttir, 山田 花子, Οδυσσέας.

METHOD         WINNER
plurality      Zoë Þórsdóttir  has the most votes, 5
approval       Zoë Þórsdóttir  has the most votes, 6
ranked_choice  山田 花子       has more than half of the continuing votes, 6 of 11
condorcet      山田 花子       is preferred to each of the others

Ballots with several first choices: 1. Plurality does not count them.
Ballots that give several candidates the same rank: 1. The run-off counts them up to that rank.";
    assert_eq!(render(&election, &counts), expected);
    let winners = counted(&election, "")["results"].clone();
    assert_eq!(winners[2]["winner"], "山田 花子");
}

#[test]
fn json_output_has_the_winner_and_the_rounds_by_name() {
    let report = counted(&read(SMALL), "--method ranked-choice");
    assert_eq!(report["winner"], "山田 花子");
    let first = json!({
        "votes": {"Zoë Þórsdóttir": 5, "山田 花子": 4, "Οδυσσέας": 3},
        "exhausted": 1, "eliminated": "Οδυσσέας", "tied": [],
    });
    assert_eq!(report["rounds"][0], first);
    assert_eq!(report["rounds"][1]["votes"], json!({"Zoë Þórsdóttir": 5, "山田 花子": 6}));
    assert_eq!(report["rounds"].as_array().unwrap().len(), 2);
}

#[test]
fn three_methods_elect_three_different_mayors_of_burlington() {
    let text = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/data/burlington-2009.soi"));
    let election = read(text);
    for (method, winner) in [
        ("--method plurality", "Kurt Wright"),
        ("--method ranked-choice", "Bob Kiss"),
        ("--method condorcet", "Andy Montroll"),
    ] {
        assert_eq!(counted(&election, method)["winner"], winner);
    }
    let rounds = &counted(&election, "--method ranked-choice")["rounds"];
    assert_eq!(rounds[1]["votes"], json!({"Bob Kiss": 4314, "Kurt Wright": 4064}));
    let pairs = &counted(&election, "--method condorcet")["pairwise"];
    assert_eq!(pairs["Andy Montroll"]["Bob Kiss"], 4067);
    assert_eq!(pairs["Kurt Wright"]["Andy Montroll"], 3668);
}

#[test]
fn all_columns_of_a_tabulator_decide_the_run_off() {
    let rows = ["A,B\n".repeat(4), "B,C\n".repeat(3), "C,B\n".repeat(2)].concat();
    let election = read(&format!("Mayor Choice 1 (45),Mayor Choice 2 (50)\n{rows}"));
    let report = counted(&election, "--method ranked-choice");
    assert_eq!(report["winner"], "B");
    assert_eq!(report["rounds"][1]["votes"], json!({"A": 4, "B": 5}));
    assert_eq!(report.get("weighted"), None);
}

#[test]
fn weights_decide_in_every_method() {
    let election = read("votingPower,choice1,choice2\n2.5,Ann,Bob\n1,Bob,Ann\n1,Bob,\n");
    let report = counted(&election, "");
    assert_eq!((&report["ballots"], &report["weighted"]), (&json!(3), &json!(true)));
    let results = report["results"].as_array().unwrap();
    assert!(results.iter().all(|result| result["winner"] == "Ann"));
    assert_eq!(results[0]["votes"], json!({"Ann": 2.5, "Bob": 2}));
    assert_eq!(results[2]["rounds"][0]["votes"], results[0]["votes"]);
    assert_eq!(results[3]["pairwise"]["Ann"]["Bob"], 2.5);
}

#[test]
fn a_budget_is_spent_by_equal_shares() {
    // Each voter has 25. The pool has the most votes, but its supporters cannot pay for it.
    let election = read(
        "META\nbudget;100\nvote_type;approval\nPROJECTS\nproject_id;cost;name\n1;90;Pool\n2;40.5;Park\n3;20;Bench\n\
         VOTES\nvoter_id;vote\na;1,2\nb;1,2\nc;1\nd;3\n",
    );
    let expected = json!({
        "title": null, "ballots": 4, "candidates": ["Bench", "Park", "Pool"], "remarks": [],
        "reading": {"format": "Pabulib", "confirmed": false, "summary": "Read as a file in the format Pabulib."}, "file_remarks": [],
        "method": "budget", "left": 39.5,
        "funded": [{"name": "Park", "paid": 40.5, "supporters": 2}, {"name": "Bench", "paid": 20, "supporters": 1}],
    });
    assert_eq!(counted(&election, ""), expected);
    assert_eq!(counted(&election, "--method approval")["winner"], "Pool");
    assert!(count(&read(SMALL), "--method budget").is_err());
}

const TOWN: &str = "META\nbudget;100\nvote_type;approval\nPROJECTS\nproject_id;cost;name\n1;60.5;Pool\n2;30;Park\n3;90;Hall\n\
                    VOTES\nvoter_id;vote\na;1\nb;2,3\n";

#[test]
fn a_budget_is_completed_if_the_user_or_the_file_says_so() {
    let stated = read(&TOWN.replace("PROJECTS", "rule;equalshares/add1\nPROJECTS"));
    let completed = counted(&stated, "");
    assert_eq!(completed["left"], 9.5);
    assert_eq!(completed["completion"], json!({"added": 10.5, "budget": 121}));
    assert_eq!(counted(&read(TOWN), "--complete"), completed);
    assert_eq!(counted(&read(TOWN), "")["left"], 70);
    assert_eq!(counted(&stated, "--no-complete")["left"], 70);
    // The second ballot is over the limit, so the first one has the whole budget.
    assert_eq!(counted(&read(TOWN), "--choose 1")["funded"][0]["name"], "Pool");
}

/// Ann's surplus elects Cyd, although Bob has more first preferences.
const COUNCIL: &str = "3 2\n7 1 3 0\n3 2 0\n1 3 0\n0\nAnn\nBob\nCyd\n";

#[test]
fn the_seats_of_a_file_are_filled_by_the_single_transferable_vote() {
    let election = read(COUNCIL);
    let report = counted(&election, "--method ranked-choice");
    assert_eq!((&report["seats"], &report["quota"]), (&json!(2), &json!(4)));
    assert_eq!(report["elected"], json!(["Ann", "Cyd"]));
    let surplus = json!({
        "transfer": {
            "kind": "surplus", "from": "Ann", "votes": 3, "to": {"Cyd": 2.99999}, "exhausted": 0, "tied": [],
        },
        "votes": {"Ann": 4, "Bob": 3, "Cyd": 3.99999}, "exhausted": 0, "lost": 0.00001, "elected": [],
    });
    assert_eq!(report["stages"][1], surplus);
    for result in counted(&election, "")["results"].as_array().unwrap() {
        assert_eq!((result.get("winner"), result.get("rounds")), (None, None));
    }
    assert_eq!(counted(&election, "--method ranked-choice --seats 1")["winner"], "Ann");
    let text = render(&election, &count(&election, "").unwrap());
    assert!(
        text.starts_with(
            "11 ballots, 3 candidates, 2 seats\nRead as a file in the format BLT.\n\nMETHOD         ELECTED"
        ),
        "{text}"
    );
}

#[test]
fn a_limit_of_choices_counts_the_best_ranks_that_fit() {
    let ballots = "4:A>B>C\n3:D>C=B\n2:C=D\n9:A=B=C\n";
    let report = counted(&read(ballots), "--method approval --seats 2 --choose 2");
    assert_eq!(report["votes"], json!({"A": 4, "B": 4, "C": 2, "D": 5}));
    assert_eq!((&report["elected"], &report["tied"]), (&json!(["D"]), &json!(["A", "B"])));
    let remarks = json!([
        "Ballots with more first choices than --choose allows: 9. They approve nobody.",
        "Ballots that rank more candidates than --choose allows: 7. They approve the best ranks that fit.",
    ]);
    assert_eq!(report["remarks"], remarks);
    // The second category means "no".
    let categories = "# NUMBER CATEGORIES: 2\n# ALTERNATIVE NAME 1: A\n# ALTERNATIVE NAME 2: B\n3: 1,2\n2: {},2\n";
    let report = counted(&read(categories), "--method approval --choose 2");
    assert_eq!(report["votes"], json!({"A": 3, "B": 0}));
}

#[test]
fn every_method_names_a_tie_and_leaves_it_undecided() {
    let election = read("1:Zoe>Adam\n1:Adam>Zoe\n");
    for (flags, winner) in [("--tie by-id", json!("Adam")), ("", Value::Null)] {
        for result in counted(&election, flags)["results"].as_array().unwrap() {
            assert_eq!((&result["winner"], &result["tied"]), (&winner, &json!(["Adam", "Zoe"])));
        }
        let text = render(&election, &count(&election, flags).unwrap());
        assert!(text.lines().skip(4).all(|line| line.contains("Zoe")), "{text}");
    }
}

#[test]
fn impossible_options_are_refused() {
    let crowded = COUNCIL.replacen("3 2", "3 4", 1);
    for (text, flags, expected) in [
        (COUNCIL, "--seats 4", "--seats is 4, but the file has only 3 candidates"),
        (COUNCIL, "--choose 4", "--choose is 4, but"),
        (&crowded, "", "the file is for 4 seats, but has only 3 candidates"),
        (COUNCIL, "--method condorcet --choose 2", "--choose applies only"),
        (COUNCIL, "--complete", "apply only to a budget"),
        (TOWN, "--seats 2", "--seats does not apply"),
        (TOWN, "--tie undecided", "--tie does not apply"),
    ] {
        let refused = format!("{:?}", count(&read(text), flags).err());
        assert!(refused.contains(expected), "{refused}");
    }
}

/// A voter's ranks, by the candidates' letters; 0 is none.
type Ranks = BTreeMap<String, u8>;

/// Returns the candidate that a voter ranks first among some. Returns `None` if several candidates share that rank or a
/// better one.
fn choice(ranks: &Ranks, among: &Map<String, Value>) -> Option<String> {
    for rank in 1..=9 {
        let here: Vec<_> = ranks.iter().filter(|(_, given)| **given == rank).collect();
        match here.as_slice() {
            [] => {}
            [(one, _)] if among.contains_key(*one) => return Some((*one).clone()),
            [_] => {}
            _ => return None,
        }
    }
    None
}

fn voters() -> impl Strategy<Value = Vec<Ranks>> {
    (2_usize..6).prop_flat_map(|candidates| {
        let ranks = prop::collection::vec(0_u8..=5, candidates);
        let named = ranks.prop_map(|ranks| ('A'..).map(String::from).zip(ranks).collect::<Ranks>());
        prop::collection::vec(named, 1..25)
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_failure_persistence(
        prop::test_runner::FileFailurePersistence::Direct("tools/count/tests/regressions.txt"),
    ))]

    /// Compares every number with a simple count of the single voters.
    #[test]
    fn the_counts_match_a_simple_count_of_the_single_voters(voters in voters()) {
        prop_assume!(voters.iter().flat_map(Ranks::values).any(|rank| *rank > 0));
        let names: Vec<&String> = voters[0].keys().collect();
        let mut text = names.iter().map(|name| name.as_str()).collect::<Vec<_>>().join(",");
        for voter in &voters {
            let cells = voter.values().map(|rank| if *rank == 0 { String::new() } else { rank.to_string() });
            write!(text, "\n{}", cells.collect::<Vec<_>>().join(",")).unwrap();
        }
        // Random ranks can look like the numbers of a column that is no candidate, and a row can be the sum of the others.
        let candidates = names.iter().map(|name| (*name).clone()).collect();
        let options = ReadOptions { candidates, cells: Some(CellContent::Ranks), sums: vec![0], ..ReadOptions::default() };
        let election = aegis_elections::parse(text.clone().into(), &options, &|_| None).unwrap();

        let rounds = counted(&election, "--method ranked-choice")["rounds"].clone();
        for round in rounds.as_array().unwrap() {
            let votes = round["votes"].as_object().unwrap();
            for (name, count) in votes {
                let expected = voters.iter().filter(|voter| choice(voter, votes).as_ref() == Some(name));
                prop_assert_eq!(count, expected.count(), "{}", text);
            }
            if let Some(left) = round["eliminated"].as_str() {
                prop_assert!(votes.values().all(|count| count.as_u64() >= votes[left].as_u64()));
            }
        }

        let firsts = |voter: &Ranks| -> Vec<String> {
            let best = voter.values().copied().filter(|rank| *rank > 0).min();
            let first = voter.iter().filter(|(_, rank)| Some(**rank) == best);
            first.map(|(name, _)| name.clone()).collect()
        };
        let plurality = counted(&election, "--method plurality");
        let approval = counted(&election, "--method approval");
        let pairs = counted(&election, "--method condorcet")["pairwise"].clone();
        for name in names {
            let alone = voters.iter().filter(|voter| firsts(voter) == [name.clone()]).count();
            prop_assert_eq!(&plurality["votes"][name], alone);
            let approving = voters.iter().filter(|voter| firsts(voter).contains(name)).count();
            prop_assert_eq!(&approval["votes"][name], approving);
            for (other, count) in pairs[name].as_object().unwrap() {
                let place = |voter: &Ranks, name: &String| match voter[name] {
                    0 => u8::MAX,
                    rank => rank,
                };
                let preferring = voters.iter().filter(|voter| place(voter, name) < place(voter, other));
                prop_assert_eq!(count, preferring.count());
            }
        }
    }
}
