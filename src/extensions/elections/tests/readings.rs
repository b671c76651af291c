//! Changes to a table that leave its ballots alone give the same winners, or a refusal.

use super::*;

type Rows = Vec<Vec<String>>;

/// The heading and the cell of a column. In a heading, `#` is the candidate, or else the place.
const LAYOUTS: [(&str, Cell); 12] = [
    ("#", Cell::Rank),
    ("Chair [#]", Cell::Rank),
    ("#", Cell::Score),
    ("#", Cell::Tick("x", "")),
    ("#", Cell::Tick("1", "")),
    ("#", Cell::Tick("1", "0")),
    ("#", Cell::Tick("Yes", "No")),
    ("Chair [#]", Cell::Tick("Yes", "No")),
    ("Chair choice #", Cell::Name),
    ("Chair #", Cell::Name),
    ("Chair", Cell::Name),
    ("Chair", Cell::List),
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Cell {
    Rank,
    Score,
    Tick(&'static str, &'static str),
    Name,
    List,
}

/// Each voter's order of all candidates, and the number of them that the voter ticks.
type Voters = Vec<(Vec<usize>, usize)>;

fn voters() -> impl Strategy<Value = Voters> {
    (2_usize..=4).prop_flat_map(|count| {
        let voter = (Just(Vec::from_iter(0..count)).prop_shuffle(), 1..=count);
        let rotated = move |first| ((0..count).map(|at| (first + at) % count).collect(), 1);
        let all =
            prop::collection::vec(voter, 2..8).prop_map(move |more| (0..count).map(rotated).chain(more).collect());
        all.prop_shuffle()
    })
}

fn question((heading, cell): (&str, Cell), names: [&str; 4], voters: &Voters) -> Rows {
    let columns = 0..if heading.contains('#') { voters[0].0.len() } else { 1 };
    let headings = columns.clone().map(|at| match cell {
        Cell::Name => heading.replace('#', &(at + 1).to_string()),
        _ => heading.replace('#', names[at]),
    });
    let rows = voters.iter().map(|(order, ticked)| {
        let place = |at| order.iter().position(|it| *it == at).unwrap();
        Vec::from_iter(columns.clone().map(|at| match cell {
            Cell::Rank => (place(at) + 1).to_string(),
            Cell::Score => (5 - place(at)).to_string(),
            Cell::Tick(yes, no) => if place(at) < *ticked { yes } else { no }.to_owned(),
            Cell::Name => names[order[at]].to_owned(),
            Cell::List => order.iter().flat_map(|it| [names[*it], ";"]).collect(),
        }))
    });
    [headings.collect()].into_iter().chain(rows).collect()
}

fn table(layout: (&str, Cell), first: &str, voters: &Voters) -> Rows {
    let mut rows = question(layout, [first, "Ben", "Cy", "Dee"], voters);
    for (at, row) in rows.iter_mut().enumerate() {
        row.insert(0, if at == 0 { "Your name".to_owned() } else { format!("v{at}") });
    }
    rows
}

fn text(rows: &Rows) -> String {
    rows.iter().map(|row| format!("\"{}\"\n", row.join("\",\""))).collect()
}

fn options(cell: Cell) -> ReadOptions {
    ReadOptions {
        is_for_approval: matches!(cell, Cell::Tick(..)),
        cells: (cell == Cell::Score).then_some(CellContent::Scores),
        ..ReadOptions::default()
    }
}

/// The winners of the approvals and of the pairs. They do not depend on the order of the names.
fn best(election: &Election, renamed: &str) -> [BTreeSet<String>; 2] {
    let (all, original) = (winners(election), |it: &String| if it == renamed { "Ann".to_owned() } else { it.clone() });
    [1, 3].map(|method| all[method].iter().map(original).collect())
}

/// Every word in a string of the reader's source, so that a new list is tested too.
fn known_words() -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut paths =
        Vec::from(["table", "../spreadsheets/headings.rs", "../spreadsheets/words.rs"].map(|it| folder.join(it)));
    let mut words = BTreeSet::new();
    while let Some(file) = paths.pop() {
        if let Ok(entries) = file.read_dir() {
            paths.extend(entries.map(|it| it.unwrap().path()));
            continue;
        }
        let source = std::fs::read_to_string(file).unwrap().replace("\\\"", "").replace("'\"'", "");
        let strings = source.split('"').skip(1).step_by(2).filter(|it| !it.contains('{'));
        let found =
            strings.flat_map(|it| it.split(',').map(str::trim).chain(it.split(' ').filter(|_| !it.contains(','))));
        words.extend(
            found
                .filter(|it| (1..24).contains(&it.len()) && it.chars().all(|it| it.is_alphabetic() || it == ' '))
                .map(str::to_owned),
        );
    }
    assert!(words.contains("paid") && words.contains("Vorname"));
    words.into_iter().collect()
}

fn unchanged(layout: (&str, Cell), voters: &Voters) -> Election {
    let text = text(&table(layout, "Ann", voters));
    parse(text.clone().into(), &options(layout.1)).unwrap_or_else(|refused| panic!("{refused}\n{text}"))
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 0, ..seeded(1) })]

    #[test]
    fn the_name_of_a_candidate_changes_no_winner(mut voters in voters()) {
        const NO_CHOICE: &str = "no opinion,no preference,no choice,no answer,not ranked,unranked,skipped,undervote,overvote";
        voters.extend(vec![((0..voters[0].0.len()).collect(), 1); 3]);
        let (mut wrong, words) = (Vec::new(), known_words());
        for layout in LAYOUTS {
            let expected = best(&unchanged(layout, &voters), "Ann");
            for word in words.iter().cloned() {
                let is_no_choice = matches!(layout.1, Cell::Name | Cell::List) && NO_CHOICE.split(',').any(|it| it == word);
                let read = parse(text(&table(layout, &word, &voters)).into(), &options(layout.1));
                if !is_no_choice && read.is_ok_and(|it| best(&it, &word) != expected) {
                    wrong.push((layout, word));
                }
            }
        }
        prop_assert_eq!(wrong, []);
    }
}

proptest! {
    #![proptest_config(seeded(12))]

    #[test]
    fn another_question_changes_no_winner(voters in voters(), others in voters(), is_before: bool) {
        let others = Vec::from_iter(others.into_iter().cycle().take(voters.len()));
        let prefixed = [("Chair!!#", Cell::Tick("1", "0")), ("Chair: #", Cell::Rank), ("Chair - #", Cell::Tick("x", ""))];
        let mut wrong = Vec::new();
        let all = || LAYOUTS.into_iter().chain(prefixed);
        for (layout, (heading, cell)) in all().flat_map(|it| all().filter(|it| it.0 != "#").map(move |other| (it, other))) {
            let mut rows = table(layout, "Ann", &voters);
            let added = question((&heading.replace("Chair", "Clerk"), cell), ["Eli", "Fay", "Gil", "Hal"], &others);
            for (row, added) in rows.iter_mut().zip(added) {
                let at = if is_before { 1 } else { row.len() };
                row.splice(at..at, added);
            }
            let bare = |election: &Election| shown(election).replace(&layout.0.replace('#', ""), "");
            let expected = bare(&unchanged(layout, &voters));
            if layout.0 != "#" {
                let named = ReadOptions { question: Some("Chair".to_owned()), ..options(layout.1) };
                let read = parse(text(&rows).into(), &named).map(|it| bare(&it));
                wrong.extend((read.as_ref() != Ok(&expected)).then(|| format!("named {:?}: {:?}", &rows[..2], read.map_err(|it| it.to_string()))));
            }
            // A sole ranking is the question.
            let ranks = |(heading, cell): (&str, Cell)| !matches!(cell, Cell::Tick(..)) && (heading, cell) != ("Chair", Cell::Name);
            if let Ok(read) = parse(text(&rows).into(), &options(layout.1)) && (ranks(layout) || !ranks((heading, cell))) {
                wrong.extend((bare(&read) != expected).then(|| format!("{:?}: {}", &rows[..2], read.reading)));
            }
        }
        prop_assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn a_title_or_a_row_of_sums_changes_no_winner(voters in voters()) {
        for layout in LAYOUTS {
            let (rows, expected) = (table(layout, "Ann", &voters), best(&unchanged(layout, &voters), "Ann"));
            let value = |cell: &String| cell.parse().unwrap_or(usize::from(!["", "No"].contains(&cell.as_str())));
            let sums = (1..rows[0].len()).map(|at| rows[1..].iter().map(|row| value(&row[at])).sum::<usize>().to_string());
            let titles = ["Garden club", "Garden club,4 January 2027", "Garden club,,Spring", "Club,Meeting,Hall,Spring,Final"];
            let titled = titles.map(|title| format!("{title}\n{}", text(&rows)));
            let summed = ["Total", "Count", "Yhteensä", ""].map(|label| format!("{}{label},{}\n", text(&rows), Vec::from_iter(sums.clone()).join(",")));
            for text in titled.into_iter().chain(summed) {
                let read = |flags: &[ReadFlag]| parse(text.clone().into(), &options(layout.1).with(flags).unwrap());
                let all = read(&[]).map_or_else(|refusal| refusal.readings.iter().map(|it| read(&it.flags).unwrap()).collect(), |it| vec![it]);
                prop_assert!(all.iter().any(|it| best(it, "Ann") == expected), "{}{:?}", text, read(&[]).map(|it| shown(&it)));
            }
        }
    }
}

#[test]
fn a_household_counts_also_beside_a_member_who_has_voted_twice() {
    let table = "Member number,Email,Name,Chair?\n1,a@x.org,,Ann\n2,a@x.org,,Ben\n3,b@x.org,Bo,Ann\n3,c@x.org,Bo,Ann\n,,Bo,Cy\n";
    let last = ReadOptions::default().with(&[ReadFlag::Repeated(RepeatedVoters::Last)]).unwrap();
    assert_eq!(shown(&parse(table.into(), &last).unwrap()), "1 Ann, 1 Ben, 1 Cy");
    for table in ["Chair?\nAnn\nAnn\n", "Ballot ID,Chair?\n1,Ann\n2,Ben\n1,Ann\n"] {
        assert!(parse(table.into(), &last).unwrap_err().to_string().contains("needs a column that names the voters"));
    }
}

#[test]
fn sums_are_no_ballot_whatever_follows_them() {
    let table = "Name,Ann,Ben\nD,1,\nE,,1\nF,1,\nG,,1\nH,,1\n";
    for end in ["Count,2,3\nCounted by Ida,,", "Votes,2,3\nShare,40%,60%", "Count,2:0:3,3:0:2"] {
        let read = ballots(&format!("{table}{end}\n"));
        assert!(read.contains("2 Ann") && read.contains("3 Ben") && !read.contains('>'), "{end}: {read}");
    }
}

#[test]
fn sums_between_the_ballots_give_the_loser_no_vote() {
    for (middle, end, is_clear) in [
        ("Total,1,2", "", true),
        ("Subtotal,1,2", "Subtotal,2,2\nTotal,3,4", true),
        ("", "Total,3,4\nCounted\nby\nIda\nElm", true),
        ("Hall,1,2", "Post,2,2", false),
        (",1,2", ",2,2\nTotal,3,4", false),
    ] {
        let table = format!("Name,Ann,Ben\nA,1,\nB,,1\nC,,1\n{middle}\nD,1,\nE,,1\nF,1,\nG,,1\n{end}\n");
        let read = |flags: &[ReadFlag]| parse(table.clone().into(), &ReadOptions::default().with(flags).unwrap());
        assert_eq!(read(&[]).is_ok(), is_clear, "{table}");
        let read = shown(&read(&[]).or_else(|refusal| read(&refusal.readings[0].flags)).unwrap());
        assert!(read.contains("3 Ann") && read.contains("4 Ben") && !read.contains('>'), "{table}{read}");
    }
}

#[test]
fn a_ballot_that_adds_up_by_chance_is_not_dropped_if_it_matters() {
    assert!(ballots("Ann,Ben\n1,\n1,1\n1,\n1,1\n4,2\n2,\n").contains("1 Ben>Ann"));
    let close = "Name,Ann,Ben,Cy\nD,1,2,3\nE,3,1,2\nF,4,3,5\n";
    let read = parse(close.into(), &ReadOptions::default());
    assert!(read.is_err_and(|refusal| refusal.to_string().contains("--sums")));
}

#[test]
fn a_candidate_with_only_unknown_ticks_is_not_dropped() {
    let read = parse("Name,Ann,Ben,Cy\nD,x,v,\nE,,v,x\n".into(), &ReadOptions::default());
    assert!(read.is_err_and(|refusal| refusal.to_string().contains("not a tick")));
}

#[test]
fn voters_may_repeat_a_name_under_headings_that_say_choice() {
    assert_eq!(ballots("1st choice,2nd choice\nAnn,Ann\nAnn,Ann\nBen,Ann\n"), "2 Ann, 1 Ben>Ann");
}

#[test]
fn options_that_cannot_be_obeyed_are_refused() {
    let cy = || "Cy".to_owned();
    for (flags, expected) in [
        (vec![ReadFlag::Ignore(cy()), ReadFlag::Candidate(cy())], "two different things"),
        (vec![ReadFlag::Ignore(cy()), ReadFlag::Question(cy())], "two different things"),
        (vec![ReadFlag::Sums(3)], "no such row"),
        (vec![ReadFlag::Headings(3)], "no such row"),
    ] {
        let read = parse("Ann,Ben,Cy\n1,2,3\n".into(), &ReadOptions::default().with(&flags).unwrap());
        assert!(read.unwrap_err().to_string().contains(expected), "{flags:?}");
    }
}

#[test]
fn only_empty_cells_are_dropped_from_a_long_row() {
    let table = format!("Ann,Ben\n2,1\n1,2{}", ",".repeat(2_000_000));
    assert_eq!(ballots(&table), "1 Ann>Ben, 1 Ben>Ann");
    assert!(refusal(&(table + "3")).starts_with("line 3: this row has more than"));
}

/// Returns the ballots of the default reading, or else those of each reading that the refusal offers.
fn readings(table: &str, options: &ReadOptions) -> Result<String, Vec<String>> {
    let read = |flags: &[ReadFlag]| parse(table.into(), &options.with(flags).unwrap()).map(|it| shown(&it));
    read(&[]).map_err(|refusal| Vec::from_iter(refusal.readings.iter().map(|it| read(&it.flags).unwrap())))
}

#[test]
fn a_question_that_names_one_column_is_never_counted_as_a_candidate_unasked() {
    for (yes, no) in [("1", "0"), ("1", "2"), ("Yes", "No"), ("For", "Against")] {
        for heading in ["Motion 1", "Budget"] {
            for is_for_approval in [false, true] {
                let table = format!("Name,{heading},Motion 2\na,{yes},{no}\nb,{no},{yes}\nc,{no},{yes}\n");
                let options =
                    ReadOptions { question: Some(heading.to_owned()), is_for_approval, ..ReadOptions::default() };
                let read = readings(&table, &options).unwrap_or_else(|all| all[0].clone());
                let counts = BTreeSet::from_iter(read.split(", ").map(str::to_owned));
                let expected = BTreeSet::from([format!("1 {yes}"), format!("2 {no}")]);
                assert_eq!(counts, expected, "{table}");
            }
        }
    }
}

#[test]
fn the_times_say_which_answer_is_the_last() {
    let last = [ReadFlag::Repeated(RepeatedVoters::Last)];
    let last = ReadOptions::default().with(&last).unwrap();
    let count = |[(top, first), (bottom, second)]: [(&str, &str); 2]| {
        let rows = format!("{top},a@x.org,{first}\n{bottom},a@x.org,{second}\n");
        readings(&format!("Timestamp,Email,Chair?\n{rows}"), &last).unwrap()
    };
    for (earlier, later) in [
        ("2026-12-31T23:59:00Z", "2027-01-01T00:01:00Z"),
        ("2027/03/04 9:05:00 AM GMT+1", "2027/03/04 10:05:00 AM GMT+1"),
        ("3/4/27 11:05:00 AM", "3/4/27 12:05:00 PM"),
        ("3/4/2027 12:05 PM", "3/4/2027 1:05 PM"),
        ("1/5/2027 11:00:00 a. m.", "1/5/2027 1:00:00 p. m."),
        ("2027-10-31T02:50:00+02:00", "2027-10-31T02:10:00+01:00"),
        ("2027-11-07 01:50 -0400", "2027-11-07 01:10 -0500"),
        ("31.01.2027 10:00", "01.02.2027 10:00"),
        ("1/31/2027 10:00", "2/1/2027 10:00"),
    ] {
        assert_eq!(count([(earlier, "Ann"), (later, "Ben")]), "1 Ben");
        assert_eq!(count([(later, "Ben"), (earlier, "Ann")]), "1 Ben");
    }
    for (one, other) in [
        ("1/2/2027 10:00", "2/1/2027 10:00"),
        ("2027/01/05 11:00:00 午前", "2027/01/05 1:00:00 午後"),
        ("2027-01-01 10:00 Europe/Amsterdam", "2027-01-01 13:00 Europe/Amsterdam"),
        ("Jan 30 2027 10:00:00", "Feb 1 2027 10:00:00"),
    ] {
        assert_eq!(count([(one, "Ann"), (other, "Ben")]), "1 Ben");
        assert_eq!(count([(other, "Ann"), (one, "Ben")]), "1 Ben");
    }
}

#[test]
fn a_refusal_of_approvals_offers_the_reading_that_the_voters_meant() {
    let options = ReadOptions { is_for_approval: true, seats: Some(2), ..ReadOptions::default() };
    let both = "Ann,Cy\nAnn,Cy\nBen,Cy";
    for (headings, rows, meant) in [
        ("Choice 1,Choice 2", both, "2 Ann=Cy, 1 Ben=Cy"),
        ("Seat 1,Seat 2", both, "2 Ann=Cy, 1 Ben=Cy"),
        ("Ann,Ben,Cy", "x,✓,x\nx,✓,✓", "1 Ben, 1 Ben=Cy"),
        ("Ann,Ben,Why?", "x,,\n,x,x\n,,x", "1 Why?"),
        ("Ann,Ben,Count", "1,,\n,,1\n,,1", "2 Count"),
        ("Ann,Ben,Weight room", "1,0,0\n0,1,1\n0,0,1", "1 Weight room"),
    ] {
        let read = readings(&format!("{headings}\n{rows}\n"), &options);
        let offers = read.expect_err(headings);
        assert!(offers.iter().any(|it| it.contains(meant)), "{offers:?}");
    }
}
