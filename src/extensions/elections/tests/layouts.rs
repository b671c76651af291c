//! One random election is written in every layout. Each file gives its ballots, at once or with the option that its refusal names.

use std::io::{Cursor, Write as _};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::*;

const NAMES: [&str; 6] = ["Ann", "Zoë Ryś", "Plan 1", "Yes, with changes", "山田", "No"];

type Rows = Vec<Vec<String>>;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Choice,
    Boxes,
    Ranking,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Program {
    Plain,
    Google,
    Microsoft,
    SurveyMonkey,
    Qualtrics,
    LimeSurvey,
}

/// How the question is written.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Cells {
    /// All names in one cell, with this text between them.
    List(&'static str),
    /// A column for each candidate, with these texts for a tick and for none. An empty tick stands for the name.
    Ticks(&'static str, &'static str),
    Ranks,
    LabelledRanks,
    Scores,
    Places,
    Points,
    Transposed,
}

const LAYOUTS: [(Program, Kind, Cells); 30] = {
    use {Cells::*, Kind::*, Program::*};
    [
        (Plain, Choice, List("")),
        (Google, Choice, List("")),
        (Microsoft, Choice, List("")),
        (SurveyMonkey, Choice, List("")),
        (Qualtrics, Choice, List("")),
        (LimeSurvey, Choice, List("")),
        (Plain, Boxes, Ticks("1", "0")),
        (Plain, Boxes, Ticks("x", "")),
        (Plain, Boxes, Ticks("Yes", "No")),
        (Google, Boxes, List(", ")),
        (Google, Boxes, List(";")),
        (Microsoft, Boxes, List(";")),
        (SurveyMonkey, Boxes, Ticks("", "")),
        (Qualtrics, Boxes, List(",")),
        (Qualtrics, Boxes, Ticks("", "")),
        (LimeSurvey, Boxes, Ticks("Yes", "No")),
        (Plain, Ranking, Ranks),
        (Plain, Ranking, Places),
        (Plain, Ranking, Scores),
        (Plain, Ranking, Transposed),
        (Plain, Ranking, List(" > ")),
        (Google, Ranking, Ranks),
        (Google, Ranking, LabelledRanks),
        (Google, Ranking, Scores),
        (Google, Ranking, Places),
        (Google, Ranking, Points),
        (Microsoft, Ranking, List(";")),
        (SurveyMonkey, Ranking, Ranks),
        (Qualtrics, Ranking, Ranks),
        (LimeSurvey, Ranking, Places),
    ]
};

/// Each voter's order of all candidates, and the number of them that the voter approves.
type Voters = Vec<(Vec<usize>, usize)>;

/// Each candidate is once the only choice, so that every layout shows all of them.
fn voters() -> impl Strategy<Value = Voters> {
    (3..=NAMES.len()).prop_flat_map(|count| {
        let voter = (Just(Vec::from_iter(0..count)).prop_shuffle(), 1..=count);
        let rotated = move |first| ((0..count).map(|at| (first + at) % count).collect(), 1);
        let all =
            prop::collection::vec(voter, 1..25).prop_map(move |more| (0..count).map(rotated).chain(more).collect());
        all.prop_shuffle()
    })
}

fn marked(kind: Kind, (order, approved): &(Vec<usize>, usize)) -> Vec<usize> {
    match kind {
        Kind::Choice => vec![order[0]],
        Kind::Boxes => BTreeSet::from_iter(order[..*approved].to_vec()).into_iter().collect(),
        Kind::Ranking => order.clone(),
    }
}

/// Returns the part of the heading that differs between the question's columns, and the cells of each voter.
fn question(cells: Cells, ballots: &[Vec<usize>], count: usize) -> (Vec<String>, Rows) {
    let heading = |at: usize| match cells {
        Cells::List(_) => String::new(),
        Cells::Places => format!("Rank {}", at + 1),
        Cells::Points => format!("{} points", 2 * (count - at)),
        _ => NAMES[at].to_owned(),
    };
    let cell = |marked: &Vec<usize>, at: usize| {
        let place = marked.iter().position(|name| *name == at);
        match (cells, place) {
            (Cells::List(between), _) => Vec::from_iter(marked.iter().map(|name| NAMES[*name])).join(between),
            (Cells::Places | Cells::Points, _) => NAMES[marked[at]].to_owned(),
            (Cells::Ticks("", _), Some(_)) => NAMES[at].to_owned(),
            (Cells::Ticks(tick, _), Some(_)) | (Cells::Ticks(_, tick), None) => tick.to_owned(),
            (Cells::LabelledRanks, Some(0)) => "1 (best)".to_owned(),
            (Cells::Scores, _) => (count + 1 - place.unwrap()).to_string(),
            _ => (place.unwrap() + 1).to_string(),
        }
    };
    let width = if matches!(cells, Cells::List(_)) { 1 } else { count };
    let rows = ballots.iter().map(|marked| (0..width).map(|at| cell(marked, at)).collect());
    ((0..width).map(heading).collect(), rows.collect())
}

/// Returns the rows of an export. `#` in the program's cells stands for the number of the voter.
fn export(program: Program, (options, answers): (Vec<String>, Rows), extras: &BTreeSet<usize>) -> Rows {
    const TIME: &str = "2027-01-11 09:10:00";
    const QUESTION: &str = "Who should be chair?";
    let (own, cells) = match program {
        Program::Plain => ("Voter", "v#".to_owned()),
        Program::Google => ("Timestamp|Email Address", format!("{TIME}|v#@example.org")),
        Program::Microsoft => ("ID|Start time|Completion time|Email|Name", format!("#|{TIME}|{TIME}|anonymous|")),
        Program::SurveyMonkey => {
            ("Respondent ID|Collector ID|Start Date|IP Address|First Name", format!("1180#|4|{TIME}|192.0.2.1|"))
        }
        Program::Qualtrics => {
            ("StartDate|Status|Progress|Finished|RecordedDate|ResponseId", format!("{TIME}|0|100|1|{TIME}|R_#"))
        }
        Program::LimeSurvey => {
            ("Response ID|Date submitted|Last page|Start language|Seed", format!("#|{TIME}|2|en|31#"))
        }
    };
    let more = [("Last name", "Eck"), ("Any comments?", "Thanks, #"), ("Your phone", "+1 555 01#"), ("", "")];
    let more = Vec::from_iter(extras.iter().map(|at| more[*at]));
    let row = |first: &str, middle: Vec<String>, last: Vec<&str>| -> Vec<String> {
        first.split('|').map(str::to_owned).chain(middle).chain(last.into_iter().map(str::to_owned)).collect()
    };
    let headings = |write: &dyn Fn(usize, &str) -> String| {
        Vec::from_iter(options.iter().enumerate().map(|(at, it)| write(at, it)))
    };
    let joined = |before: &str, after: &str| {
        headings(&|_, option| match option {
            "" => QUESTION.to_owned(),
            option => format!("{QUESTION}{before}{option}{after}"),
        })
    };
    let (titles, blanks) = (Vec::from_iter(more.iter().map(|it| it.0)), "|".repeat(own.matches('|').count()));
    let mut rows = match program {
        Program::Plain => {
            vec![row(own, headings(&|_, it| if it.is_empty() { "Chair" } else { it }.to_owned()), titles)]
        }
        Program::SurveyMonkey => vec![
            row(own, headings(&|at, _| if at == 0 { QUESTION } else { "" }.to_owned()), titles),
            row(&blanks, headings(&|_, it| if it.is_empty() { "Response" } else { it }.to_owned()), Vec::new()),
        ],
        Program::Qualtrics => vec![
            row(own, headings(&|at, _| format!("Q1_{}", at + 1)), ["Q2", "Q3", "Q4", "Q5"][..more.len()].into()),
            row(&own.replace("Id", " ID"), joined(" - ", ""), titles),
            row(&format!("{blanks}{{\"ImportId\":\"_recordId\"}}"), Vec::new(), Vec::new()),
        ],
        _ => vec![row(own, joined(" [", "]"), titles)],
    };
    for (number, answer) in (1..).zip(answers) {
        let cells = row(&cells, answer, more.iter().map(|it| it.1).collect());
        rows.push(cells.iter().map(|cell| cell.replace('#', &number.to_string())).collect());
    }
    rows
}

fn workbook(rows: &Rows) -> Vec<u8> {
    const KIND: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let cell = |text: &String| match text.parse::<u32>() {
        Ok(number) => format!("<c><v>{number}</v></c>"),
        Err(_) => format!(r#"<c t="inlineStr"><is><t>{}</t></is></c>"#, text.replace('>', "&gt;")),
    };
    let rows: String =
        rows.iter().map(|row| format!("<row>{}</row>", String::from_iter(row.iter().map(cell)))).collect();
    let link = |kind, target| {
        format!(r#"<Relationships><Relationship Id="a" Type="{KIND}/{kind}" Target="{target}"/></Relationships>"#)
    };
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in [
        ("_rels/.rels", link("officeDocument", "xl/workbook.xml")),
        ("xl/_rels/workbook.xml.rels", link("worksheet", "a.xml")),
        ("xl/workbook.xml", r#"<workbook><sheets><sheet name="A" r:id="a"/></sheets></workbook>"#.to_owned()),
        ("xl/a.xml", format!("<worksheet><sheetData>{rows}</sheetData></worksheet>")),
    ] {
        archive.start_file(name, SimpleFileOptions::default()).unwrap();
        archive.write_all(content.as_bytes()).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

fn saved(rows: &Rows, separator: &str, encoding: u8) -> Vec<u8> {
    let line = |row: &Vec<String>| {
        Vec::from_iter(row.iter().map(|cell| format!("\"{}\"", cell.replace('"', "\"\"")))).join(separator)
    };
    let text = Vec::from_iter(rows.iter().map(line)).join("\r\n");
    match encoding {
        0 => text.into(),
        1 => format!("\u{feff}{text}").into(),
        2 => format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        _ => workbook(rows),
    }
}

proptest! {
    #![proptest_config(seeded(48))]

    #[test]
    fn every_layout_gives_the_same_ballots_or_names_the_option_that_does(
        voters in voters(),
        extras in prop::collection::btree_set(0_usize..4, 0..=4),
        separator in prop::sample::select(vec![",", ";", "\t"]),
        encoding in 0_u8..4,
    ) {
        for (program, kind, cells) in LAYOUTS {
            let ballots = Vec::from_iter(voters.iter().map(|voter| marked(kind, voter)));
            let question = question(cells, &ballots, voters[0].0.len());
            let mut rows = export(program, question, if cells == Cells::Transposed { const { &BTreeSet::new() } } else { &extras });
            if cells == Cells::Transposed {
                rows = (0..rows[0].len()).map(|at| rows.iter().map(|row| row[at].clone()).collect()).collect();
            }
            let file = saved(&rows, separator, encoding);
            let mut options = ReadOptions { is_for_approval: kind == Kind::Boxes, ..ReadOptions::default() };
            let mut read = parse(file.clone(), &options).map_err(|refused| refused.to_string());
            if let Err(refusal) = &read && matches!(cells, Cells::Scores | Cells::Transposed) {
                options.cells = (cells == Cells::Scores && refusal.contains("--cells scores")).then_some(CellContent::Scores);
                options.transposes = refusal.contains("--transpose").then_some(true);
                read = parse(file, &options).map_err(|refused| refused.to_string());
            }
            let mut expected = BTreeMap::new();
            for marked in ballots {
                let mut names = Vec::from_iter(marked.iter().map(|name| NAMES[*name]));
                if kind == Kind::Boxes {
                    names.sort_unstable();
                }
                *expected.entry(names.join(if kind == Kind::Boxes { "=" } else { ">" })).or_insert(0) += 1;
            }
            prop_assert_eq!(read.map(|election| named(&election)), Ok(expected), "{:?} {:?}: {:?}", program, cells, rows);
        }
    }
}
