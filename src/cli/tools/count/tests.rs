use std::collections::BTreeMap;
use std::fmt::Write as _;

use proptest::prelude::*;

use super::*;

fn read(text: &str) -> Election {
    aegis_elections::parse(text.into(), &ReadOptions::default()).unwrap()
}

fn counted(election: &Election, method: CountMethod) -> Value {
    report(election, &method.count(election).unwrap())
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
    let counts = CountMethod::All.count(&election).unwrap();
    let expected = "\
13 ballots, 3 candidates

METHOD         WINNER
plurality      Zoë Þórsdóttir  has the most votes, 5
approval       Zoë Þórsdóttir  has the most votes, 6
ranked_choice  山田 花子       has more than half of the continuing votes, 6 of 11
condorcet      山田 花子       is preferred to each of the others

Ballots with several first choices: 1. Plurality does not count them.
Ballots that give several candidates the same rank: 1. The run-off counts them up to that rank.";
    assert_eq!(sheet(&election, &counts), expected);
    let winners = counted(&election, CountMethod::All)["results"].clone();
    assert_eq!(winners[2]["winner"], "山田 花子");
}

#[test]
fn json_output_has_the_winner_and_the_rounds_by_name() {
    let report = counted(&read(SMALL), CountMethod::RankedChoice);
    assert_eq!(report["winner"], "山田 花子");
    let first = json!({
        "votes": {"Zoë Þórsdóttir": 5, "山田 花子": 4, "Οδυσσέας": 3},
        "exhausted": 1, "eliminated": "Οδυσσέας", "tied": [],
    });
    assert_eq!(report["rounds"][0], first);
    assert_eq!(
        report["rounds"][1]["votes"],
        json!({"Zoë Þórsdóttir": 5, "山田 花子": 6})
    );
    assert_eq!(report["rounds"].as_array().unwrap().len(), 2);
}

#[test]
fn three_methods_elect_three_different_mayors_of_burlington() {
    let text = include_str!(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../tests/data/burlington-2009.soi"
    ));
    let election = read(text);
    for (method, winner) in [
        (CountMethod::Plurality, "Kurt Wright"),
        (CountMethod::RankedChoice, "Bob Kiss"),
        (CountMethod::Condorcet, "Andy Montroll"),
    ] {
        assert_eq!(counted(&election, method)["winner"], winner);
    }
    let rounds = &counted(&election, CountMethod::RankedChoice)["rounds"];
    assert_eq!(
        rounds[1]["votes"],
        json!({"Bob Kiss": 4314, "Kurt Wright": 4064})
    );
    let pairs = &counted(&election, CountMethod::Condorcet)["pairwise"];
    assert_eq!(pairs["Andy Montroll"]["Bob Kiss"], 4067);
    assert_eq!(pairs["Kurt Wright"]["Andy Montroll"], 3668);
}

#[test]
fn all_columns_of_a_tabulator_decide_the_run_off() {
    let rows = ["A,B\n".repeat(4), "B,C\n".repeat(3), "C,B\n".repeat(2)].concat();
    let election = read(&format!("Mayor Choice 1 (45),Mayor Choice 2 (50)\n{rows}"));
    let report = counted(&election, CountMethod::RankedChoice);
    assert_eq!(report["winner"], "B");
    assert_eq!(report["rounds"][1]["votes"], json!({"A": 4, "B": 5}));
    assert_eq!(report.get("weighted"), None);
}

#[test]
fn weights_decide_in_every_method() {
    let election = read("votingPower,choice1,choice2\n2.5,Ann,Bob\n1,Bob,Ann\n1,Bob,\n");
    let report = counted(&election, CountMethod::All);
    assert_eq!(
        (&report["ballots"], &report["weighted"]),
        (&json!(3), &json!(true))
    );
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
        "method": "budget", "left": 39.5,
        "funded": [{"name": "Park", "paid": 40.5, "supporters": 2}, {"name": "Bench", "paid": 20, "supporters": 1}],
    });
    assert_eq!(counted(&election, CountMethod::All), expected);
    assert_eq!(counted(&election, CountMethod::Approval)["winner"], "Pool");
    assert!(CountMethod::Budget.count(&read(SMALL)).is_err());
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
        // Random ranks can look like the numbers of a column that is no candidate.
        let candidates = names.iter().map(|name| (*name).clone()).collect();
        let options = ReadOptions { candidates, ..ReadOptions::default() };
        let election = aegis_elections::parse(text.clone().into(), &options).unwrap();

        let rounds = counted(&election, CountMethod::RankedChoice)["rounds"].clone();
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
        let plurality = counted(&election, CountMethod::Plurality);
        let approval = counted(&election, CountMethod::Approval);
        let pairs = counted(&election, CountMethod::Condorcet)["pairwise"].clone();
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
