//! Tests of tables from forms and tabulators. A column or a cell is understood, or the table is refused.

use super::*;
use crate::amount::ONE_PPB;

const GRIDS: &str = "\
Timestamp,Chair [Ann],Chair [Bob],Lunch [Tea],Lunch [Soup],Lunch [Ann]
10:01,First Choice,Second Choice,,First Choice,Second Choice
10:02,Second Choice,First Choice,First Choice,,
10:03,First Choice,,,First Choice,
";

const LISTS: &str = "\
ID,Name,What shall we drink?
1,Ann,Tea;Coffee;Water;
2,Bob,Water;Tea;Coffee;
3,Cyd,Tea;Coffee;Water;
";

const WEIGHTED: &str = "\
address,votingPower,Mayor Choice 1 (45),Mayor Choice 2 (50)
0xa,2.5,Ann,Bob
0xb,1,Bob,n/a
0xc,1.250,Bob,undervote
";

const WITH_DOUBTS: &str = "No,Yes,Postpone,Weight\n1,2,3,1\n1,3,2,1\n2,1,No opinion,1\n";

pub(super) const SAMPLES: [&str; 4] = [GRIDS, LISTS, WEIGHTED, WITH_DOUBTS];

/// Reads a table with one option of the command line.
fn read_with(text: &str, option: &str, value: &str) -> Result<Election, String> {
    let (mut options, value) = (ReadOptions::default(), value.to_owned());
    match option {
        "question" => options.question = Some(value),
        "weights" => options.weights = Some(value),
        "candidate" => options.candidates.push(value),
        "ignore" => options.ignored.push(value),
        _ => panic!("{option} is no option"),
    }
    parse(text.into(), &options).map_err(|refused| refused.to_string())
}

#[track_caller]
fn ballots_with(text: &str, option: &str, value: &str) -> String {
    shown(&read_with(text, option, value).unwrap())
}

fn powers(election: &Election) -> Vec<u128> {
    election.ballots.iter().map(|(_, voters)| voters.power * 100 / ONE_PPB).collect()
}

#[test]
fn the_headings_of_choices_can_differ_in_more_than_their_number() {
    for headings in [
        "For Mayor Choice 1 (45),For Mayor Choice 2 (50)",
        "Ward 1 Choice 1 of 2 (0269),Ward 1 Choice 2 of 2 (0270)",
        "Who is your first choice?,And your second choice?",
        "Q3 Choice #1,Q4 Choice #2",
        "Rank 2 candidates [1st],Rank 2 candidates [2nd]",
        "1ª opción,2ª opción",
        "Choice １,Choice\u{a0}2.",
    ] {
        assert_eq!(ballots(&format!("{headings}\nAnn,Bob\nBob,Ann\nAnn,Bob\n")), "2 Ann>Bob, 1 Bob>Ann");
    }
}

#[test]
fn numbered_candidates_are_not_taken_for_choices() {
    assert_eq!(ballots("Rank them [Plan 1],Rank them [Plan 2],Rank them [Plan 3]\n2,3,1\n"), "1 Plan 3>Plan 1>Plan 2");
    assert_eq!(ballots("Rank 1,Rank 2,Rank 3\n2,3,1\n"), "1 2>3>1");
    assert_eq!(ballots("Address 1,Ann,Bob\nHigh St,1,2\nLow St,1,2\n"), "2 Ann>Bob");
}

#[test]
fn a_column_with_choices_is_never_left_out_silently() {
    for (headings, column) in [
        ("Choice 1,Choice 2,Choice 4", "Choice 4"),
        ("Choice 1,Choice 2,Choice 2", "Choice 2"),
        ("choice0,choice1,choice2", "choice2"),
        ("Choice 1,Choice 2,Last", "Last"),
        ("Choice 1,Choice 2,", "column 3"),
    ] {
        let text = format!("{headings}\nAnn,Bob,Cyd\nCyd,Ann,Bob\n");
        assert_refused(&text, &format!("line 1: the column {column:?} looks like a choice"));
    }
    let text = "Choice 1,Choice 2,Last\nAnn,Bob,Cyd\nCyd,Ann,Bob\n";
    assert_eq!(ballots_with(text, "ignore", "last"), "1 Ann>Bob, 1 Cyd>Ann");
    assert!(read_with(text, "ignore", "Choice").unwrap_err().contains("the columns are \"Choice 1\", "));
    assert_eq!(ballots(&text.replace("Last", "Your name")), "1 Ann>Bob, 1 Cyd>Ann");
    assert_refused("Plan 1,Plan 2\nPlan 2,Plan 1\n", "the heading \"Plan 1\" is a ballot");
}

#[test]
fn no_is_an_option_unless_it_numbers_the_rows() {
    assert_eq!(ballots("Yes,No,Postpone\n2,1,3\n2,1,3\n1,2,3\n"), "2 No>Yes>Postpone, 1 Yes>No>Postpone");
    assert_eq!(ballots("Build,No\n2,1\n1,2\n"), "1 Build>No, 1 No>Build");
    assert_eq!(ballots("No.,Ann,Bob\n1,1,2\n2,1,2\n3,2,1\n"), "2 Ann>Bob, 1 Bob>Ann");
    assert_eq!(ballots("#,Ann,Bob\n1,1,2\n2,1,2\n"), "2 Ann>Bob");
    assert_remark("Ann,Bob,#\n1,2,1\n1,2,2\n2,1,3\n", "If it numbers the rows");
}

#[test]
fn a_column_of_weights_is_no_candidate_unless_it_has_ranks() {
    assert_eq!(ballots(WITH_DOUBTS), "1 No>Postpone>Yes, 1 No>Yes>Postpone, 1 Yes>No");
    assert!(!read_text(WITH_DOUBTS).unwrap().is_weighted());
    assert_eq!(powers(&read_text("Ann,Bob,Weight,count\n1,2,3,2\n2,1,0.5,1\n").unwrap()), [600, 50]);
    assert_eq!(ballots("Price,Weight,Colour\n2,1,3\n1,3,2\n"), "1 Price>Colour>Weight, 1 Weight>Price>Colour");
    let unclear = "Ann,Bob,Weight\n1,2,3\n";
    assert_refused(unclear, "whether the column \"Weight\" is a candidate");
    assert_eq!(ballots_with(unclear, "candidate", "Weight"), "1 Ann>Bob>Weight");
    assert_eq!(powers(&read_with(unclear, "weights", "Weight").unwrap()), [300]);
}

#[test]
fn weights_are_counted_or_named() {
    assert_eq!(powers(&read_text(WEIGHTED).unwrap()), [250, 225]);
    assert_remark(WEIGHTED, "weights in the column \"votingPower\"");
    assert!(!read_with(WEIGHTED, "ignore", "votingPower").unwrap().is_weighted());
    let unknown = WEIGHTED.replace("votingPower", "Hectares");
    assert_remark(&unknown, "\"Hectares\" has numbers. If they are weights");
    assert_eq!(powers(&read_with(&unknown, "weights", "hectares").unwrap()), [250, 225]);
    assert_refused(
        &WEIGHTED.replace("2.5", "2"),
        "line 4: the weight in the column \"votingPower\" is \"1.250\", where",
    );
    for wrong in ["", "-1", "many"] {
        assert_refused(&WEIGHTED.replace("2.5", wrong), "line 2: the weight in the column");
    }
    assert_refused(&WEIGHTED.replace("address", "Shares"), "both look like weights");
}

#[test]
fn other_numbers_do_not_become_a_candidate() {
    let text = "Ann,Bob,Consent\n1,2,1\n2,1,1\n1,2,1\n";
    assert_refused(text, "whether the column \"Consent\" is a candidate");
    assert_eq!(ballots_with(text, "ignore", "Consent"), "2 Ann>Bob, 1 Bob>Ann");
    assert_eq!(ballots_with(text, "candidate", "Consent"), "2 Ann=Consent>Bob, 1 Bob=Consent>Ann");
    assert_refused("Rank [Ann],Rank [Bob],Floor\n1,2,3\n", "whether the column \"Floor\"");
    assert_refused("Rate them [Ann],Rate them [Bob]\n5,1\n", "seem to be scores");
    assert_eq!(ballots("Ann,Bob,Cyd\n1,1,\n1,,1\n1,1,\n"), "2 Ann=Bob, 1 Ann=Cyd");
}

#[test]
fn a_candidate_is_not_dropped_for_its_cells_or_its_heading() {
    for word in ["No opinion", "n/a", "N/A", "-", "–", "NA"] {
        let text = format!("Ann,Bob,Cyd\n1,{word},{word}\n1,{word},{word}\n2,1,{word}\n");
        assert_eq!(ballots(&text), "2 Ann, 1 Bob>Ann");
        assert_eq!(read_text(&text).unwrap().candidates.len(), 3);
        if word != "No opinion" {
            assert_remark(&text, "count as empty");
        }
    }
    assert_refused("Ann,Bob,Cyd\n1,egal,2\n1,egal,2\n2,1,3\n", "line 2: the column \"Bob\" has \"egal\"");
    assert_refused("Ann,,Cyd\n2,1,3\n", "column 2 has ranks, but no heading");
    assert_eq!(ballots(",Ann,Bob\n0,1,2\n1,1,2\n"), "2 Ann>Bob");
}

#[test]
fn rows_that_are_not_ballots_are_not_counted() {
    let summed = "Voter,Ann,Bob\na,1,2\nb,1,2\nTotal,2,4\n";
    assert_eq!(ballots(summed), "2 Ann>Bob");
    assert_remark(summed, "Line 4 sums up the others");
    assert_eq!(ballots("Rank 1,Rank 2\nShell,Total\nTotal,Shell\n"), "1 Shell>Total, 1 Total>Shell");
    assert_refused("Rank 1,Rank 2\nAnn,Bob\nAdams, Ann,Bob\n", "line 3: this row has 3 cells");
    let joined = "Rank 1,Rank 2\nAnn,Bob\n# the second box\n\u{feff}Rank 1,Rank 2\nAnn,Bob\n";
    assert_eq!(ballots(joined), "2 Ann>Bob");
    assert_remark(joined, "Line 4 repeats the headings");
    assert_eq!(ballots("Rank 1,Rank 2\nAnn,Bob\nRank 1,Rank 2,\n"), "1 Ann>Bob");
    assert_remark("Ann,Bob\n1,2\n,\n1,2\n", "Empty rows that count as blank ballots: 1.");
}

#[test]
fn a_form_with_several_questions_is_counted_one_question_at_a_time() {
    assert_refused(GRIDS, "choose one with --question and its number: 1 \"Chair\", 2 \"Lunch\"");
    assert_eq!(ballots_with(GRIDS, "question", "1"), "1 Ann, 1 Ann>Bob, 1 Bob>Ann");
    let lunch = read_with(GRIDS, "question", "lunch").unwrap();
    assert_eq!((shown(&lunch).as_str(), lunch.title.as_deref()), ("1 Soup, 1 Soup>Ann, 1 Tea", Some("Lunch")));
    assert!(read_with(GRIDS, "question", "3").unwrap_err().contains("the questions are 1 \"Chair\""));
    for text in [
        "Mayor Choice 1 (4),Mayor Choice 2 (5),Clerk Choice 1 (6),Clerk Choice 2 (7)\nAnn,Bob,Bob,Ann\n",
        "Ward 1 choice 1,Ward 2 choice 1,Ward 1 choice 2,Ward 2 choice 2\nAnn,Bob,Bob,Ann\n",
        "Choice 1,Choice 2,Choice 1,Choice 2,Choice 3\nAnn,Bob,Bob,Ann,\n",
        "Chair [Ann],Chair [Bob],Rank the clerks\n1,2,Bob;Ann;\n",
        "Q1,Q2\nAnn>Bob,Bob>Ann\n",
    ] {
        assert_refused(text, "several questions");
        assert_eq!(ballots_with(text, "question", "1"), "1 Ann>Bob");
        assert_eq!(ballots_with(text, "question", "2"), "1 Bob>Ann");
    }
    assert_refused("Chair - Ann,Chair - Bob,Clerk - Ann,Clerk - Bob\n1,2,2,1\n", "1 \"Chair\", 2 \"Clerk\"");
    assert_eq!(ballots("A - x,A - y,B - x,B - y\n1,2,3,4\n"), "1 A - x>A - y>B - x>B - y");
    assert_refused("Ann,Bob,Tea,Soup\n1,2,2,1\n2,1,2,1\n1,2,1,2\n", "begin at the column \"Tea\"");
}

#[test]
fn numbered_questions_are_choices_only_if_their_cells_are_rankings() {
    assert_eq!(ballots("Q1,Q2\nAnn,Bob\nBob,Ann\n"), "1 Ann>Bob, 1 Bob>Ann");
    for text in ["Q1,Q2\nYes,Yes\nNo,Yes\n", "Q1,Q2\nYes,Tea\nNo,Soup\n"] {
        assert_refused(text, "1 \"Q1\", 2 \"Q2\"");
        assert_eq!(ballots_with(text, "question", "Q1"), "1 No, 1 Yes");
    }
    assert_refused("Name,Ballot 1,Ballot 2\nAnn,1,2\nBob,2,1\n", "--transpose");
}

#[test]
fn a_heading_that_only_suggests_weights_needs_an_option() {
    for text in ["Rank 1,Rank 2,Member weight\nAnn,Bob,1\nBob,Ann,7\n", "Ann,Bob,Member weight\n1,2,1\n2,1,7\n"] {
        assert_refused(text, "\"Member weight\" may have weights");
        assert_eq!(powers(&read_with(text, "weights", "member").unwrap()), [100, 700]);
    }
    assert_eq!(ballots("Diet,Weight lifting\n1,2\n"), "1 Diet>Weight lifting");
    assert_eq!(ballots("Ann,Bob,count\n1,2,12.0\n"), "12 Ann>Bob");
}

#[test]
fn a_cell_can_have_a_whole_ballot() {
    let expected = "2 Tea>Coffee>Water, 1 Water>Tea>Coffee";
    assert_eq!(ballots(LISTS), expected);
    for separator in [";", " > ", ", "] {
        let single = "Drinks\nTea|Coffee|Water\nWater|Tea|Coffee\nTea|Coffee|Water\n";
        assert_eq!(ballots(&single.replace('|', separator)), expected);
    }
    let ticked = LISTS.replace("Water;Tea;Coffee;", "Water;");
    assert_refused(&ticked, "their order may mean nothing");
    assert_eq!(ballots(&ticked.replace('?', "? (ranking)")), "2 Tea>Coffee>Water, 1 Water");
    assert_eq!(ballots(&ticked.replace('?', "? (approval)")), "2 Coffee=Tea=Water, 1 Water");
}

#[test]
fn spellings_of_a_name_are_one_candidate() {
    for other in ["Ann O'Neil.", "Ａｎｎ　Ｏ'Ｎｅｉｌ", "Ann O’Neil", "\u{200b}Ann O'Neil", "Ann\u{a0}O'Neil;"]
    {
        let text = format!("Rank 1,Rank 2\nAnn O'Neil,Bob\n{other},Bob\n");
        assert_eq!(ballots(&text), "2 Ann O'Neil>Bob");
        assert_remark(&text, "they count as one");
        assert_eq!(ballots(&format!("Rank 1,Rank 2\n{other},Bob\nAnn O'Neil,Bob\n")), "2 Ann O'Neil>Bob");
    }
    assert_eq!(ballots("Rank 1,Rank 2\nC,C++\nv1.1,v11\n"), "1 C>C++, 1 v1.1>v11");
    for other in ["Zoe Adams", "Adams Zoë", "Zoë Admas", "Zoë", "Zoë Adams / Dan"] {
        let text = format!("Rank 1,Rank 2\nZoë Adams,Bob\n{other},Bob\n");
        assert_remark(&text, "count as two candidates");
    }
    let both = read_text("Rank 1,Rank 2\nAnna,Anne\nPlan A,\nPlan B,\n").unwrap();
    assert!(both.remarks.file.is_empty(), "{:?}", both.remarks);
    assert_eq!(ballots("Rank 1,Rank 2\nAnn,n/a\nBob,No opinion\n"), "1 Ann, 1 Bob");
    assert_remark("Rank 1,Rank 2\nAnn,None\n", "\"None\" counts as a candidate");
}

const NAMES: [&str; 5] = ["Ann", "No", "Plan 1", "Zoë, Jr.", "山田"];

/// Rankings without ties. The first two are complete and differ, so that the table shows what it is.
fn rankings() -> impl Strategy<Value = Vec<(Vec<usize>, u8)>> {
    let ranking = (Just(vec![0, 1, 2, 3, 4]).prop_shuffle(), 1..=NAMES.len(), 1_u8..40);
    let ranking = ranking.prop_map(|(order, length, weight)| (order[..length].to_vec(), weight));
    prop::collection::vec(ranking, 0..20)
        .prop_map(|more| [vec![(vec![0, 1, 2, 3, 4], 1), (vec![1, 4, 3, 2, 0], 1)], more].concat())
}

/// Writes the headings and the cells of a question.
fn question(layout: u8, rankings: &[(Vec<usize>, u8)], unranked: &str) -> Vec<Vec<String>> {
    let places = 0..NAMES.len();
    let headings = match layout {
        0 => NAMES.map(str::to_owned).to_vec(),
        1 => NAMES.map(|name| format!("Chair [{name}]")).to_vec(),
        2 => places.clone().map(|at| format!("Chair Choice {} ({})", at + 1, 45 + at)).collect(),
        _ => vec!["Rank them".to_owned()],
    };
    let rows = rankings.iter().map(|(order, _)| {
        let cells = places.clone().map(|at| match layout {
            0 | 1 => order.iter().position(|name| *name == at).map(|rank| (rank + 1).to_string()),
            _ => order.get(at).map(|name| NAMES[*name].to_owned()),
        });
        match layout {
            0..=2 => cells.map(|cell| cell.unwrap_or_else(|| unranked.to_owned())).collect(),
            _ => vec![cells.flatten().map(|name| name + ";").collect()],
        }
    });
    std::iter::once(headings).chain(rows).collect()
}

proptest! {
    #![proptest_config(seeded(256))]

    #[test]
    fn other_columns_and_their_order_do_not_change_the_ballots(
        rankings in rankings(),
        layout in 0_u8..4,
        unranked in prop::sample::select(vec!["", "-", "n/a", "No opinion"]),
        separator in prop::sample::select(vec![",", ";", "\t"]),
        others in prop::collection::btree_map(0_usize..5, any::<prop::sample::Index>(), 1..=5),
    ) {
        let mut rows = question(layout, &rankings, unranked);
        for (other, place) in &others {
            let at = place.index(rows[0].len() + 1);
            rows[0].insert(at, ["Weight", "ID", "Timestamp", "Address 1", "Comment"][*other].to_owned());
            for (number, (row, (_, weight))) in rows[1..].iter_mut().zip(&rankings).enumerate() {
                let cells = [weight.to_string(), number.to_string(), format!("10:{number:02}"), format!("{number} High St"), "Fine, thanks".to_owned()];
                row.insert(at, cells[*other].clone());
            }
        }
        let text: String = rows.iter().map(|row| format!("\"{}\"\n", row.join(&format!("\"{separator}\"")))).collect();
        let mut expected = BTreeMap::new();
        for (order, weight) in &rankings {
            let order: Vec<_> = order.iter().map(|name| NAMES[*name].to_owned()).collect();
            *expected.entry(order).or_insert(0) += ONE_PPB * u128::from(if others.contains_key(&0) { *weight } else { 1 });
        }
        let election = read_text(&text).map_err(|refused| TestCaseError::fail(format!("{refused}: {text}")))?;
        let names = election.names();
        let mut found = BTreeMap::new();
        for (ranking, voters) in election.ballots.iter() {
            let order = ranking.until_overvote().iter().map(|option| names[usize::from(option.0)].clone());
            *found.entry(order.collect::<Vec<_>>()).or_insert(0) += voters.power;
        }
        prop_assert_eq!(found, expected, "{}", text);
    }
}
