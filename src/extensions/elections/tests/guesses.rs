//! Tables that look like something else than they are.

use super::*;

fn read_as(text: &str, change: impl FnOnce(&mut ReadOptions)) -> Result<String, String> {
    let mut options = ReadOptions::default();
    change(&mut options);
    let election = parse(text.into(), &options).map_err(|refused| refused.to_string())?;
    Ok(shown(&election))
}

#[track_caller]
fn with_cells(text: &str, cells: CellContent) -> String {
    read_as(text, |it| it.cells = Some(cells)).unwrap()
}

#[test]
fn words_about_the_best_number_decide_whether_numbers_are_ranks() {
    let table = |question: &str| format!("\"{question} [Ann]\",\"{question} [Bob]\"\n1,2\n1,2\n");
    for question in [
        "Chair (2 = best)",
        "Rank them, 1 being the worst",
        "Rank from 1 (poor) to 2 (excellent)",
        "Best = 2, worst = 1",
        "Higher is better",
        "Rank them by giving points",
        "Give 2 to your favourite",
        "Order them (1 = last, 2 = first)",
        "Rank them (2 = first choice)",
        "Give 1 or 2 stars",
        "Punkte von 1 bis 2",
        "Bewertung (2 = sehr gut)",
        "Rank: 2 is your strongest preference",
    ] {
        assert_refused(&table(question), "--cells scores");
        assert_eq!(with_cells(&table(question), CellContent::Scores), "2 Bob>Ann");
        assert_eq!(with_cells(&table(question), CellContent::Ranks), "2 Ann>Bob");
    }
    for question in [
        "Rank your 2 best",
        "Your top 2",
        "Rank your top 2 (most preferred = 1)",
        "Rank from 1 to 2: most preferred gets 1",
        "Rank 1-2 (best = 1)",
        "1 = best (2 = worst)",
        "Rate them, 1 is best",
        "From 1 to 2 (best first)",
        "1 = best to 2 = worst",
        "With 1 being your favorite and 2 being your least favorite",
    ] {
        assert_eq!(ballots(&table(question)), "2 Ann>Bob");
    }
    for text in [
        "Give points\nAnn,Bob\n1,2\n",
        "Ann,Bob\n1 (worst),2 (best)\n",
        "Ann score,Bob score\n1,2\n",
        "Ann,Bob,Cyd\n0,1,2\n",
    ] {
        assert_refused(text, "--cells scores");
    }
    assert_eq!(ballots("Five Stars,Bob\n1,2\n"), "1 Five Stars>Bob");
    assert_eq!(
        ballots("Chair (2 = best) [2],Chair (2 = best) [1]\nAnn,Bob\nAnn,Bob\nBob,Ann\n"),
        "2 Ann>Bob, 1 Bob>Ann"
    );
}

#[test]
fn ranks_beyond_an_ignored_candidate_are_no_scores() {
    let read = read_as("Ann,Bob,Cyd\n3,1,2\n1,3,2\n", |it| it.ignored.push("Cyd".to_owned()));
    assert_eq!(read.unwrap(), "1 Ann>Bob, 1 Bob>Ann");
}

#[test]
fn scores_can_be_any_numbers_but_not_those_of_another_scale() {
    let read = |text| with_cells(text, CellContent::Scores);
    assert_eq!(read("Ann,Bob,Cyd\n0,4.5,4.5\n80,,90\n75,70,0\n"), "1 Ann>Bob, 1 Bob=Cyd, 1 Cyd>Ann");
    assert_eq!(read("Ann,Bob,Cyd\n-1,0,1\n"), "1 Cyd>Bob>Ann");
    let refusal = read_as("Age,Ann,Bob\n34,5,1\n51,4,2\n", |it| it.cells = Some(CellContent::Scores));
    assert!(refusal.unwrap_err().contains("whether the column \"Age\" is a candidate"));
}

#[test]
fn a_column_about_the_voter_is_never_the_question() {
    for heading in ["First name", "Second name", "Address 1", "What is your first name?", "Precinct", "Comments"] {
        assert_eq!(ballots(&format!("{heading},Chair\nDora,Ann\nEmil,Bob\nEmil,Ann\n")), "2 Ann, 1 Bob");
    }
    assert_eq!(ballots("Time,What should we name the boat?\n1,Ann\n2,Bob\n3,Ann\n"), "2 Ann, 1 Bob");
    assert_eq!(ballots("Name,Ann,Bob\n,1,2\n"), "1 Ann>Bob");
    assert_eq!(read_text("Name,Ann,Bob\n,1,2\n").unwrap().candidates.len(), 2);
    assert_eq!(ballots("Voter,Chair?\na,Ann\nb,Ann\n"), "2 Ann");
    assert_refused("Team,Chair\nRed,Ann\nRed,Bob\nBlue,Ann\n", "1 \"Team\", 2 \"Chair\"");
    assert_refused("Motion A,Motion B\nYes,No\nNo,No\nYes,Yes\n", "are candidates, add --cells approvals");
    assert_refused("Chair?,Food,Venue\nAnn,4,5\nBob,1,2\nAnn,2,2\n", "several questions");
}

#[test]
fn a_comma_separates_answers_only_if_other_cells_show_it() {
    let column =
        |cells: &[&str]| format!("Id,Chair\n{}", String::from_iter(cells.iter().map(|cell| format!("1,\"{cell}\"\n"))));
    assert_eq!(ballots(&column(&["Adams, Ann", "Baker, Bob", "Adams, Ann"])), "2 Adams, Ann, 1 Baker, Bob");
    assert_eq!(ballots(&column(&["Yes", "Yes, if it is dry", "Yes"])), "2 Yes, 1 Yes, if it is dry");
    let boxes = column(&["Adams, Ann, Baker, Bob", "Adams, Ann", "Baker, Bob, Cy", "Cy"]);
    assert_refused(&boxes, "--cells approvals for check boxes");
    assert_eq!(
        with_cells(&boxes, CellContent::Approvals),
        "1 Adams, Ann, 1 Adams, Ann=Baker, Bob, 1 Baker, Bob=Cy, 1 Cy"
    );
    assert_eq!(with_cells(&column(&["Ann, Cy", "Bob, Cy", "Ann, Cy"]), CellContent::Approvals), "2 Ann=Cy, 1 Bob=Cy");
    let approval = |text: &str| read_as(text, |it| it.is_for_approval = true).unwrap();
    let unclear = read_as(&column(&["Ann, Cy", "Bob, Cy", "Ann, Cy"]), |it| it.is_for_approval = true);
    assert!(unclear.unwrap_err().contains("--cells choices"));
    assert_eq!(approval("Chair\nAnn;Cy\nBob\nCy\nAnn\n"), "1 Ann, 1 Ann=Cy, 1 Bob, 1 Cy");
}

#[test]
fn only_a_column_that_identifies_voters_shows_that_one_has_voted_twice() {
    let table = |heading: &str, cells: [&str; 3]| {
        format!("{heading},Chair?\n{},Ann\n{},Bob\n{},Bob\n", cells[0], cells[1], cells[2])
    };
    for (heading, cells) in [
        ("Correo", ["a@example.org", "b@example.org", "A@Example.org"]),
        ("Member ID", ["7", "8", "7"]),
        ("Your name", ["Zoë Ryś", "Bo", "zoë  ryś"]),
    ] {
        let text = table(heading, cells);
        assert_refused(&text, "is in the lines 2, 4");
        for (which, expected) in [
            (RepeatedVoters::First, "1 Ann, 1 Bob"),
            (RepeatedVoters::Last, "2 Bob"),
            (RepeatedVoters::All, "1 Ann, 2 Bob"),
        ] {
            assert_eq!(read_as(&text, |it| it.repeated_voters = Some(which)).unwrap(), expected);
        }
    }
    for (heading, cell) in
        [("Email", ""), ("Name", "Anonymous"), ("Precinct", "7"), ("IP Address", "192.0.2.1"), ("Ballot ID", "1")]
    {
        assert_eq!(ballots(&table(heading, [cell; 3])), "1 Ann, 2 Bob");
    }
    assert_eq!(ballots("Name,Email,Chair?\nBo,a@example.org,Ann\nBo,b@example.org,Ann\n"), "2 Ann");
    assert_eq!(
        ballots("Email,Manager,Chair?\na@example.org,m@example.org,Ann\nb@example.org,m@example.org,Ann\n"),
        "2 Ann"
    );
    let newest_first =
        "Respondent ID,Collector ID,Email Address,Chair?\n,,,Response\n2,1,a@example.org,Bob\n1,1,a@example.org,Ann\n";
    assert_eq!(read_as(newest_first, |it| it.repeated_voters = Some(RepeatedVoters::Last)).unwrap(), "1 Bob");
}

#[test]
fn a_table_with_a_column_for_each_voter_is_refused_until_it_is_transposed() {
    for text in [
        ",Dora,Emil,Finn\nAnn,1,1,2\nBob,2,2,1\n",
        "Place,Dora,Emil,Finn\n1st choice,Ann,Ann,Bob\n2nd choice,Bob,Bob,Ann\n",
    ] {
        assert_refused(text, "--transpose");
        assert_eq!(read_as(text, |it| it.transposes = Some(true)).unwrap(), "2 Ann>Bob, 1 Bob>Ann");
    }
    assert_refused("Candidate,Dora,Emil\nAnn,1,2\nBob,2,1\n", "--transpose");
    assert_eq!(ballots("Judge,Ann,Bob\nDora,1,2\nEmil,2,1\n"), "1 Ann>Bob, 1 Bob>Ann");
}

#[test]
fn cells_can_be_read_as_other_texts_so_that_nobody_edits_ballots() {
    let replaced = |text, from: &str, to: &str| {
        read_as(text, |it| it.replacements.push((from.to_owned(), to.to_owned()))).unwrap()
    };
    assert_refused("Ann,Bob,Cyd\n1,egal,2\n3,2,1\n", "--replace \"egal=\"");
    assert_eq!(replaced("Ann,Bob,Cyd\n1,egal,2\n", "egal", ""), "1 Ann>Cyd");
    assert_eq!(replaced("Rank 1,Rank 2\nAnna,Bob\nAnne,Bob\n", "Anne", "Anna"), "2 Anna>Bob");
    assert_eq!(replaced("Rank them\nAnna>Bob\nAnne>Bob\n", "Anne", "Anna"), "2 Anna>Bob");
    assert_eq!(with_cells("1,2,3\n2,3,1\n", CellContent::Choices), "1 2>3>1");
    assert_eq!(with_cells("1,2,3\n2,3,1\n", CellContent::Ranks), "1 3>1>2");
}

#[test]
fn no_column_wins_only_because_the_vote_was_ruled_out() {
    for text in [
        "Team,Chair\nRed,Ben\nRed,Ben\nBlue,Ben\n",
        "Team,Year\nRed,2027\nRed,2028\nBlue,2027\n",
        "Team,Slot\nRed,Mon 10:00-11:00\nRed,Tue 10:00-11:00\nBlue,Mon 10:00-11:00\n",
        "Team,Who should be chair?\nRed,Ann\nRed,Ben\nBlue,Cy\n",
        "Team,What name would you give your library?\nRed,A\nRed,B\nBlue,A\n",
    ] {
        assert_refused(text, "several questions");
    }
    assert_eq!(ballots("Age,Chair?\n30,Ann\n30,Ben\n41,Ann\n"), "2 Ann, 1 Ben");
    assert_refused("Ben\nAnn\nBen\nAnn\nBen\nCy\n", "the heading \"Ben\" is a ballot");
    let wishes = "Erstwunsch,Zweitwunsch\nAnn,\nAnn,\nBen,\nCy,Ben\n";
    assert_refused(wishes, "--choice");
    let read = read_as(wishes, |it| it.choices = vec!["Erst".to_owned(), "Zweit".to_owned()]);
    assert_eq!(read.unwrap(), "2 Ann, 1 Ben, 1 Cy>Ben");
    let french = "ID,Date,Page,Langue,Tête de série,Qui?\n1,2027-01-11 09:10:00,2,fr,314198,Ann\n2,,1,fr,418927,Ben\n";
    assert_eq!(ballots(french), "1 Ann");
}

#[test]
fn no_candidate_is_lost_or_added_among_ticks() {
    let approval = |text: &str| read_as(text, |it| it.is_for_approval = true);
    assert_eq!(approval("Q [Ann],Q [Ben]\nYes,Yes\nNo,No opinion\nNo,Yes\n").unwrap(), "1 Ann=Ben, 1 Ben");
    assert_eq!(approval("Voter,Ann,Ben,Cy\na,x,,\nb,,x,\nc,,1,\n").unwrap(), "1 Ann, 2 Ben");
    assert_eq!(approval("Name,I agree,Adult,Ann,Ben\na,x,Yes,x,\nb,x,No,,x\n").unwrap(), "1 Ann, 1 Ben");
    for (text, expected) in [
        ("Q [Ann],Q [Ben]\nYes,Yes\nNo,Maybe\n", "--replace \"Maybe=\""),
        ("Voter,Ann,Ben,Cy\na,X,,\nb,,X,\nc,,v,\n", "--replace \"v=\""),
        ("Name,Ann,Ben,Total\na,1,0,1\nb,0,1,1\n", "whether the column \"Total\" is a candidate"),
        (",Dora,Eli\nAnn,x,\nBen,x,x\n", "--no-transpose"),
        ("Id,Pick two\n1,\"Ann, Cy\"\n2,\"Ann, Cy\"\n3,\"Ben, Dee\"\n", "--cells approvals"),
    ] {
        assert!(approval(text).unwrap_err().contains(expected), "{text}");
    }
    let judged = read_as("Name,Judge 1,Judge 2\nAnn,7,6\nBen,9,9\n", |it| it.cells = Some(CellContent::Scores));
    assert!(judged.unwrap_err().contains("--transpose"));
}

#[test]
fn a_first_choice_of_something_else_does_not_hide_a_question() {
    assert_refused("First choice of meal,Who should be chair?\nFish,Ben\nFish,Ben\nVeg,Ann\n", "--question");
}

#[test]
fn answers_that_share_a_part_after_a_comma_can_be_check_boxes() {
    let table =
        "Timestamp,Who?\n1/2/26 10:00:00,\"Ann, Cy\"\n1/2/26 10:01:00,\"Ann, Cy\"\n1/2/26 10:02:00,\"Ben, Cy\"\n";
    assert_refused(table, "--cells approvals");
    assert!(with_cells(table, CellContent::Choices).contains("2 Ann, Cy"));
    assert!(with_cells(table, CellContent::Approvals).contains("2 Ann=Cy"));
}

#[test]
fn first_choices_can_share_a_first_name_after_a_comma() {
    for heading in ["First choice", "Choice 1"] {
        let table = format!("{heading}\n\"Lee, Ann\"\n\"Park, Ann\"\n\"Lee, Ann\"\n");
        let election = read_text(&table);
        assert!(election.is_ok(), "{heading}: {:?}", election.err());
    }
}
