//! Tests with one election in every format, with random elections that are written and read again, and with texts that are
//! not elections.

mod formats;
mod guesses;
mod layouts;
mod readings;
mod tables;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use aegis_ledger::count::{OPTIONS_MAX, OptionNo};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use unicode_normalization::UnicodeNormalization as _;

use super::names::ids;
use super::*;

const PREFLIB: &str = "\
# FILE NAME: small.toi
# TITLE: Who chairs the meeting
# DATA TYPE: toi
# NUMBER ALTERNATIVES: 3
# NUMBER VOTERS: 13
# NUMBER UNIQUE ORDERS: 5
# ALTERNATIVE NAME 1: Zoë Þórsdóttir
# ALTERNATIVE NAME 2: 山田 花子
# ALTERNATIVE NAME 3: Οδυσσέας
5: 1,2,3
4: 2,3,1
2: 3,2,1
1: {1,2},3
1: 3
";

const BLT: &str = "\
3 1
5 1 2 3 0
4 2 3 1 0
2 3 2 1 0
1 1=2 3 0
1 3 0
0
\"Zoë Þórsdóttir\"
\"山田 花子\"
\"Οδυσσέας\"
\"Who chairs the meeting\"
";

const ABIF: &str = "\
{title: \"Who chairs the meeting\"}
=ZOE:[Zoë Þórsdóttir]
=YAM:[山田 花子]
=ODY:[Οδυσσέας]
5:ZOE>YAM>ODY
4:YAM>ODY>ZOE
2:ODY>YAM>ZOE
1:ZOE=YAM>ODY
1:ODY
";

const PLACES: &str = "\
Timestamp;1st choice;2nd choice;3rd choice
10:01;Zoë Þórsdóttir;山田 花子;Οδυσσέας
10:02;山田 花子;Οδυσσέας;Zoë Þórsdóttir
10:03;Οδυσσέας;山田 花子;Zoë Þórsdóttir
10:04;Zoë Þórsdóttir / 山田 花子;Οδυσσέας;
10:05;Οδυσσέας;;
";

const RANKS: &str = "\
Zoë Þórsdóttir,山田 花子,Οδυσσέας,#
1,2,3,5
3,1,2,4
3,2,1,2
1,1,2,1
,,1,1
";

/// Returns the ballots with names, which do not depend on the order of the candidates.
fn named(election: &Election) -> BTreeMap<String, u64> {
    let name = |option: &OptionNo| election.candidates[usize::from(option.0)].name.as_str();
    let ballots = election.ballots.iter().map(|(ranking, voters)| {
        let ranks = ranking.ranks().map(|rank| {
            let mut names: Vec<_> = rank.iter().map(name).collect();
            names.sort_unstable();
            names.join("=")
        });
        (ranks.collect::<Vec<_>>().join(">"), voters.heads)
    });
    ballots.fold(BTreeMap::new(), |mut all, (ranks, heads)| {
        *all.entry(ranks).or_default() += heads;
        all
    })
}

/// The winners of all methods, as the command counts them by default.
fn winners(election: &Election) -> Vec<BTreeSet<String>> {
    let [plurality, approval] = [election.plurality(), election.approval(None)].map(|it| it.winners(1));
    let all = [plurality, approval, election.runoff().1].map(|it| [it.elected, it.tied].concat());
    let all = all.into_iter().chain([election.schulze().winners]);
    all.map(|best| best.iter().map(|it| election.name(*it).to_owned()).collect()).collect()
}

/// Also checks that the readings which a refusal offers can be counted.
fn parse(bytes: Vec<u8>, options: &ReadOptions) -> Result<Election, UncountableFile> {
    let read = |options: &_| crate::parse(bytes.clone(), options, &|it| Some(winners(it)));
    read(options).inspect_err(|refusal| {
        for offered in &refusal.readings {
            assert_eq!(read(&options.with(&offered.flags).unwrap()).unwrap().reading_in_words(), offered.lines);
        }
    })
}

fn read_text(text: &str) -> Result<Election, UncountableFile> {
    parse(text.as_bytes().to_vec(), &ReadOptions::default())
}

fn encoded(encoding: &str) -> ReadOptions {
    ReadOptions { encoding: Some(encoding.to_owned()), ..ReadOptions::default() }
}

/// Returns the ballots in one line, like `2 Ann>Bob, 1 Bob`.
fn shown(election: &Election) -> String {
    let ballots = named(election).into_iter().map(|(ranks, count)| format!("{count} {ranks}"));
    ballots.collect::<Vec<_>>().join(", ")
}

#[track_caller]
fn ballots(text: &str) -> String {
    shown(&read_text(text).unwrap_or_else(|refused| panic!("{refused}: {text}")))
}

#[track_caller]
fn assert_refused(text: &str, expected: &str) {
    let refused = match read_text(text) {
        Ok(election) => panic!("{text} was read as {}", shown(&election)),
        Err(refused) => refused.to_string(),
    };
    assert!(refused.contains(expected), "{refused}: {text}");
}

#[track_caller]
fn assert_remark(text: &str, expected: &str) {
    let remarks = read_text(text).unwrap().remarks.file.join(" ");
    assert!(remarks.contains(expected), "{remarks}: {text}");
}

fn refusal(text: &str) -> String {
    read_text(text).unwrap_err().to_string()
}

#[test]
fn one_election_is_read_the_same_in_every_format() {
    let expected = named(&read_text(PREFLIB).unwrap());
    assert_eq!(expected["Zoë Þórsdóttir=山田 花子>Οδυσσέας"], 1);
    assert_eq!(expected.values().sum::<u64>(), 13);
    for text in [BLT, ABIF, RANKS] {
        assert_eq!(named(&read_text(text).unwrap()), expected, "{text}");
    }
    let scientific = RANKS.replace("3,1,2,4", "3.00,1E+00,2,4");
    assert_eq!(named(&read_text(&scientific).unwrap()), expected);
    let by_place = named(&read_text(PLACES).unwrap());
    assert!(by_place.keys().eq(expected.keys()));
    for text in [PREFLIB, BLT, ABIF] {
        let title = read_text(text).unwrap().title;
        assert_eq!(title.as_deref(), Some("Who chairs the meeting"));
    }
}

#[test]
fn a_file_is_read_in_every_common_encoding() {
    for text in [PREFLIB, BLT, ABIF, PLACES, RANKS] {
        let expected = read_text(text).unwrap();
        let wide = |big: bool| -> Vec<u8> {
            let units = text.encode_utf16();
            units.flat_map(|unit| if big { unit.to_be_bytes() } else { unit.to_le_bytes() }).collect()
        };
        let marked = |mark: &[u8], bytes: Vec<u8>| [mark, &bytes].concat();
        for (how, bytes) in [
            ("a mark", marked(b"\xef\xbb\xbf", text.into())),
            ("CR LF", text.replace('\n', "\r\n").into()),
            ("CR", text.replace('\n', "\r").into()),
            ("UTF-16", marked(b"\xff\xfe", wide(false))),
            ("UTF-16, the other way", marked(b"\xfe\xff", wide(true))),
            ("empty lines below", format!("{text}\n\n  \n").into()),
            ("no last line end", text.trim_end().into()),
            ("decomposed accents", text.nfd().collect::<String>().into()),
        ] {
            let read = parse(bytes, &ReadOptions::default()).unwrap();
            assert_eq!(read.reading.to_string(), expected.reading.to_string(), "{how}: {text}");
            assert_eq!(Election { reading: expected.reading.clone(), ..read }, expected, "{how}: {text}");
        }
    }
}

#[test]
fn a_code_fence_is_not_counted_as_a_ballot() {
    let refused = read_text("```csv\nRank 1,Rank 2\nZoë,Ann\nAnn,Zoë\n```\n").unwrap_err().to_string();
    assert!(refused.starts_with("line 1: ") && refused.contains("remove the lines with ```"), "{refused}");
}

#[test]
fn an_old_encoding_must_be_named() {
    let text = "Zoë Müller,François\n1,2\n2,1\n1,2\n";
    let (bytes, _, _) = encoding_rs::WINDOWS_1252.encode(text);
    let refused = parse(bytes.to_vec(), &ReadOptions::default()).unwrap_err().to_string();
    assert!(refused.contains("--encoding windows-1252"), "{refused}");
    let told = parse(bytes.to_vec(), &encoded("latin1")).unwrap();
    assert_eq!(told.names(), ["François", "Zoë Müller"]);
    assert_eq!(named(&told), named(&read_text(text).unwrap()));

    let mut damaged = PREFLIB.as_bytes().to_vec();
    damaged[PREFLIB.find("花").unwrap()] = b'?';
    let refused = parse(damaged, &ReadOptions::default()).unwrap_err().to_string();
    assert!(refused.starts_with("line 8: the text is not valid UTF-8"), "{refused}");

    let (bytes, _, _) = encoding_rs::SHIFT_JIS.encode("山田,花子\n1,2\n2,1\n");
    assert_eq!(parse(bytes.to_vec(), &encoded("shift_jis")).unwrap().names(), ["山田", "花子"]);
    let refused = parse(bytes.to_vec(), &encoded("klingon")).unwrap_err().to_string();
    assert!(refused.contains("\"klingon\" is not a known encoding"), "{refused}");
}

#[test]
fn a_workbook_is_counted_like_its_table() {
    let workbook = include_bytes!("../../../tests/data/ballots.xlsx");
    let mut election = parse(workbook.into(), &ReadOptions::default()).unwrap();
    let remark = election.remarks.file.pop().unwrap();
    assert!(remark.ends_with("not \"Notes\"."), "{remark}");
    let table = read_text("Ann,Ben,Cy\n1,2,3\n2,1,\n,,\n1,2,3\n");
    assert_eq!(election, table.unwrap());
}

#[test]
fn the_error_for_a_foreign_file_names_its_kind() {
    for (bytes, name, way_out) in [
        (&b"%PDF-1.7"[..], "a PDF", "ask for the table"),
        (b"<!DOCTYPE html>", "a web page", "download the file itself"),
        (b"{\"candidates\": [1, 2]}", "JSON", "export it as CSV"),
        (b"3\n1,Ann\n2,Bob\n", "PrefLib's old format", "current format"),
        (b"5: 1,2\n3: 2,1\n", "without its head", "use the complete file"),
    ] {
        let refused = parse(bytes.to_vec(), &ReadOptions::default()).unwrap_err().to_string();
        assert!(refused.contains(name) && refused.contains(way_out), "{refused}");
    }
    for empty in ["", "\n\n", "# nothing\n"] {
        assert!(refusal(empty).contains("the file is empty"));
    }
}

#[test]
fn an_error_names_the_faulty_line_and_what_is_missing() {
    for (text, from, to, expected) in [
        (PREFLIB, "1: 3\n", "", "line 5: NUMBER VOTERS is 13, but the file has 12"),
        (PREFLIB, "1: 3\n", "1: 4\n", "line 14: a candidate is \"4\", but must be a number from 1 to 3"),
        (PREFLIB, "1: 3\n", "1; 3\n", "line 14: a line with ballots must look like `12: 1,{2,3}`"),
        (BLT, "\n0\n", "\n", "line 6: the file is incomplete"),
        (BLT, "\"Οδυσσέας\"\n\"Who chairs the meeting\"\n", "", "2 names for 3 candidates"),
        (ABIF, "4:YAM>ODY", "x:YAM>ODY", "line 6: the number of voters is \"x\""),
        (RANKS, "3,2,1,2", "3,2,x,2", "line 4: the column \"Οδυσσέας\" has \"x\", which is not a rank"),
        (RANKS, "3,2,1,2", "3,2,0,2", "line 4: the column \"Οδυσσέας\" has \"0\", which is not a rank"),
        (RANKS, "3,2,1,2", "3,2,1.5,2", "line 4: the column \"Οδυσσέας\" has \"1.5\", which is not a rank"),
        (PLACES, "1st choice;2nd choice;3rd choice", "a;b;c", "line 1: the table has several questions"),
    ] {
        assert!(text.contains(from), "{from:?}");
        let refused = refusal(&text.replacen(from, to, 1));
        assert!(refused.contains(expected), "{refused}");
    }
    assert!(refusal("1,2,3\n2,1,3\n1,2,3\n").contains("can mean ranks or candidates"));
    let many: Vec<String> = (0..65).map(|n| format!("c{n}")).collect();
    assert!(refusal(&format!("{}\n1\n", many.join(","))).contains("65 candidates"));
}

#[test]
fn unclear_marks_are_skipped_with_a_remark() {
    let text = "ID,Rank 1,Rank 2,Rank 3\n1,skipped,Ann,Bob\n2,Ann,Ann,Bob\n3,Bob,overvote,Ann\n4,,,\n,,,\n";
    let election = read_text(text).unwrap();
    let expected = [("Ann>Bob".to_owned(), 2), ("Bob".to_owned(), 1)];
    assert_eq!(named(&election), expected.into());
    let remarks = &election.remarks;
    let counts = (remarks.skipped, remarks.repeated, remarks.unnamed, remarks.blank);
    assert_eq!((counts, election.voters()), ((1, 1, 1, 1), 4));
    assert_eq!(election.reading_in_words().last().unwrap(), "Columns left out: ID");
}

#[test]
fn a_ballot_can_end_where_it_leaves_out_too_many_ranks() {
    let places = "Rank 1,Rank 2,Rank 3,Rank 4\nAnn,,Bob,\nAnn,undervote,,Bob\n,,Bob,Ann\nBob,Bob,Bob,Ann\n";
    let ranks = "Ann,Bob,Cyd,Dan\n1,3\n1,4\n4,3\n2,1\n";
    let blt = "2 1\n1 1 - 2 0\n1 1 - - 2 0\n1 - - 2 1 0\n1 2 2 2 1 0\n0\nAnn\nBob\n";
    for text in [places, ranks, blt] {
        for (skipped_ranks_max, expected, remarks) in [
            (None, "2 Ann>Bob, 2 Bob>Ann", (3, 2, 0)),
            (Some(1), "1 Ann, 1 Ann>Bob, 1 Bob>Ann", (1, 0, 2)),
            (Some(0), "2 Ann, 1 Bob>Ann", (0, 0, 3)),
        ] {
            let options = ReadOptions { skipped_ranks_max, ..ReadOptions::default() };
            let election = parse(text.into(), &options).unwrap();
            assert_eq!((shown(&election).as_str(), election.voters()), (expected, 4), "{text}");
            let FileRemarks { skipped, skipped_twice, ended_at_gap, .. } = election.remarks;
            assert_eq!((skipped, skipped_twice, ended_at_gap), remarks, "{text}");
        }
    }
}

#[test]
fn a_ballot_can_name_all_64_candidates() {
    let numbers: Vec<_> = (1..=OPTIONS_MAX).rev().map(|number| number.to_string()).collect();
    let (strict, equal, names) = (numbers.join(" "), numbers.join("="), numbers.join("\nc"));
    let text = format!("64 1\n1 {strict} 0\n1 {equal} 0\n2 {strict} 0\n0\nc{names}\n");
    let election = read_text(&text).unwrap();
    let found = election.ballots.iter().map(|(ranking, voters)| {
        assert!(ranking.ranks().all(<[_]>::is_sorted));
        let lengths = [ranking.first(), ranking.until_overvote(), ranking.best(63)].map(<[_]>::len);
        (voters.heads, ranking.ranks().count(), lengths)
    });
    assert_eq!(found.collect::<Vec<_>>(), [(3, 64, [1, 64, 63]), (1, 1, [64, 0, 0])]);
}

#[test]
fn the_headings_of_real_tables_are_recognised() {
    let expected = read_text("Ann,Bob\n1,2\n2,1\n1,2\n").unwrap();
    for text in [
        "sep=;\nAnn;Bob\n1;2\n2;1\n1;2\n",
        "Ann\tBob\n1\t2\n2\t1\n1\t2\n",
        "\"Ann\", \"Bob\"\n\"1\", \"2\"\n\"2\", \"1\"\n\"1\", \"2\"\n",
        "VoterID,Ann,Bob\n7,1,2\n8,2,1\n9,1,2\n",
        "Ann,Bob,#\n1,2,2\n2,1,1\n",
        "Rank them [Ann],Rank them [Bob]\n1st choice,2nd choice\n2nd choice,1st choice\n1st choice,2nd choice\n",
        "Survey of 2026\n\nAnn,Bob\n1,2\n2,1\n  \n1,2\n",
        "Ann,Bob\n1,2\n2,1\nNo\u{a0}opinion,Ｎ／Ａ\n1,2\n",
        "Ann,Bob\n１,２\n2,1.0\n1.,2nd\n",
        "Report,\n,\nAnn,Bob\n1,2\n2,1\n1,2\n,\n,\n",
        "Rank1,Rank2\nAnn,Bob\nBob,Ann\nAnn,Bob\n",
        "First choice,Second choice\nAnn,Bob\nBob,Ann\nAnn,Bob\n",
        "1. Wahl;2. Wahl\nAnn;Bob\nBob;Ann\nAnn;Bob\n",
        "Mayor Choice 2 of 2 (0269),Mayor Choice 1 of 2 (0269)\nBob,Ann\nAnn,Bob\nBob,Ann\n",
    ] {
        let election = read_text(text).unwrap_or_else(|refused| panic!("{refused}: {text}"));
        assert_eq!(named(&election), named(&expected), "{text}");
    }
}

#[test]
fn comments_ids_parties_and_withdrawals_in_a_blt_file_are_read() {
    let text = "\
# written by a tabulator
4 2 # candidates, seats
-2
(17) 3 1 2 3 0 # an id and a remark
1 2 0
1 - 4 1 0
0 # the end
\"Ann \"The Voice\" Adams\" \"Green Party\"
\"Bob\" \"Red Party\"
\"Cyd\" \"Red Party\"
\"Dan\" \"\"
\"Council\"
";
    let election = read_text(text).unwrap();
    let voice = "Ann \"The Voice\" Adams (Green Party)";
    let expected = [(format!("{voice}>Cyd (Red Party)"), 3), (format!("Dan>{voice}"), 1)];
    assert_eq!(named(&election), expected.into());
    assert_eq!((election.remarks.blank, election.remarks.skipped), (1, 1));
    assert_eq!(election.seats, Some(2));
    assert_eq!(election.remarks.file, ["Bob (Red Party) has withdrawn and is not counted."]);
}

#[test]
fn a_zero_inside_a_ballot_is_a_skipped_choice() {
    let names = (1..=9).map(|name| format!("\"{name}\"\n"));
    let read = |ballots: &str| {
        read_text(&format!("9 1\n{ballots}0\n{}", names.clone().collect::<String>()))
            .map(|election| (named(&election), election.remarks.skipped, election.remarks.blank))
            .map_err(|refused| refused.to_string())
    };
    let ballot = |ranks: &str, voters| (ranks.to_owned(), voters);
    for (ballots, expected, skipped, blank) in [
        // The format of Stack Exchange.
        ("1 0 9 2 0\n", vec![ballot("9>2", 1)], 1, 0),
        ("1 0 7 0 0\n1 3 0 0 0\n", vec![ballot("7", 1), ballot("3", 1)], 1, 0),
        ("1 7 0 2 3 0\n1 0 0 4 0\n", vec![ballot("7>2>3", 1), ballot("4", 1)], 2, 0),
        // Several ballots on a line.
        ("3 1 2 0 2 2 1 0\n", vec![ballot("1>2", 3), ballot("2>1", 2)], 0, 0),
        // A ballot on two lines, and one with its 0 on a line of its own.
        ("1 2 3\n4 0\n2 5 6\n0\n1 0\n", vec![ballot("2>3>4", 1), ballot("5>6", 2)], 0, 1),
        // All zeros are missing, or one of them.
        ("1 2 3\n2 3 2\n", vec![ballot("2>3", 1), ballot("3>2", 2)], 0, 0),
        ("1 2 3\n2 3 2 0\n", vec![ballot("2>3", 1), ballot("3>2", 2)], 0, 0),
    ] {
        let expected = (expected.into_iter().collect(), skipped, blank);
        assert_eq!(read(ballots), Ok(expected), "{ballots}");
    }
    let refused = read("1 2 0\n1 2 0 1 3 0\n").unwrap_err();
    assert!(refused.starts_with("line 3: a 0 inside this line"), "{refused}");
    let free = "2 1\n3 1 2 0 2 2 1 0 0\n\"Ann\" \"Bob\"\n";
    assert_eq!(read_text(free).unwrap().voters(), 5);
}

#[test]
fn a_blt_file_that_a_spreadsheet_has_saved_is_counted() {
    let text = "3 1\n2 1 2=3 0\n1 3 - 1 0\n0\n\"Ann\"\n\"Bob\"\n\"Cyd\"\n\"Council\"\n";
    let expected = read_text(text).unwrap();
    let padded = text.replace('\n', ",,,\n");
    let cells = text.replace('"', "").replace(' ', ",").replace('\n', ",,\n");
    let semicolons = cells.replace(',', ";");
    for saved in [padded, cells, semicolons] {
        assert_eq!(read_text(&saved).as_ref(), Ok(&expected), "{saved}");
    }
}

#[test]
fn signs_come_before_ratings_and_unrated_candidates_come_last() {
    for (ballot, expected) in [
        ("42:Memph/400,Nash/200,Chat/133,Knox", "Memph>Nash>Chat>Knox"),
        ("42:Nash/5>Chat/4>Knox/4>Memph/0", "Nash>Chat>Knox>Memph"),
        ("42:Nash/5=Chat/4,Knox/5>Memph/9", "Chat=Knox=Nash>Memph"),
        ("42:Nash>Chat,Knox>Memph", "Nash>Chat=Knox>Memph"),
    ] {
        let election = read_text(&format!("{ballot}\n")).unwrap();
        assert_eq!(named(&election), [(expected.to_owned(), 42)].into(), "{ballot}");
    }
}

#[test]
fn a_name_in_upper_and_lower_case_is_one_candidate() {
    let text = "1st choice,2nd choice\nAnn Smith,Bob\nann smith ,Bob\nANN SMITH / bob,\nBob,Ann Smith\n";
    let election = read_text(text).unwrap();
    let expected = [("Ann Smith>Bob", 2), ("Ann Smith=Bob", 1), ("Bob>Ann Smith", 1)];
    let expected = expected.map(|(ranks, voters)| (ranks.to_owned(), voters));
    assert_eq!(named(&election), expected.into());
    let remark = "\"Ann Smith\" is also written \"ann smith\": they count as one.";
    assert_eq!(election.remarks.file, [remark]);
}

#[test]
fn ratings_are_converted_to_ranks() {
    let text = "27: [Ann B]/5, CYD/2, DAN/5\n3: CYD, DAN\n10:\n";
    let election = read_text(text).unwrap();
    let expected = [("Ann B=DAN>CYD".to_owned(), 27), ("CYD=DAN".to_owned(), 3)];
    assert_eq!((named(&election), election.remarks.blank), (expected.into(), 10));
}

#[test]
fn the_first_category_contains_the_approved_candidates() {
    let text = "# NUMBER CATEGORIES: 2\n# CATEGORY NAME 1: Yes\n# CATEGORY NAME 2: No\n\
                # ALTERNATIVE NAME 1: Ann\n# ALTERNATIVE NAME 2: Bob\n3: 1,2\n2: {},{1,2}\n";
    let election = read_text(text).unwrap();
    let first: Vec<_> =
        election.ballots.iter().map(|(ranking, voters)| (ranking.first().len(), voters.heads)).collect();
    assert_eq!(first, [(1, 3), (0, 2)]);
}

#[test]
fn ids_resemble_the_names_and_keep_their_order() {
    let names = ["Bob Kiss", "  Kurt Wright!", "bob-kiss", "Änn", "王", "For", "Option 5"];
    let ids: Vec<String> = ids(&names.map(str::to_owned)).iter().map(ToString::to_string).collect();
    let expected = ["bob-kiss", "kurt-wright", "option-3", "ann", "option-5", "option-6", "option-7"];
    assert_eq!(ids, expected);
    let election = read_text("Cyd,Ann\n1,2\n1,2\n").unwrap();
    assert_eq!(election.names(), ["Ann", "Cyd"]);
    let (ranking, _) = election.ballots.iter().next().unwrap();
    assert_eq!(ranking.named(), [OptionNo(1), OptionNo(0)]);
}

/// Random ballots: a rank for each candidate, or 0.
fn elections() -> impl Strategy<Value = (usize, Vec<(u64, Vec<u8>)>)> {
    (2_usize..6).prop_flat_map(|candidates| {
        let ranks = prop::collection::vec(0..=u8::try_from(candidates).unwrap(), candidates);
        let ballots = prop::collection::vec((1_u64..9, ranks), 1..12);
        (Just(candidates), ballots)
    })
}

/// Returns the candidates of each rank, without empty ranks.
fn ranked(ranks: &[u8]) -> Vec<Vec<usize>> {
    let rank = |rank: usize| (0..ranks.len()).filter(|at| usize::from(ranks[*at]) == rank).collect();
    (1..=ranks.len()).map(rank).filter(|rank: &Vec<usize>| !rank.is_empty()).collect()
}

fn join(ranks: &[Vec<usize>], equal: &str, next: &str, name: impl Fn(usize) -> String) -> String {
    let ranks = ranks.iter().map(|rank| rank.iter().map(|at| name(*at)).collect::<Vec<_>>().join(equal));
    ranks.collect::<Vec<_>>().join(next)
}

/// Writes an election in each format.
fn written(candidates: usize, ballots: &[(u64, Vec<u8>)]) -> [String; 4] {
    let name = |at: usize| format!("Candidate {}", char::from(b'A' + u8::try_from(at).unwrap()));
    let names: Vec<String> = (0..candidates).map(name).collect();
    let (mut preflib, mut blt) = (String::new(), format!("{candidates} 1\n"));
    let (mut abif, mut table) = (String::new(), format!("{},count\n", names.join(",")));
    for (number, name) in (1..).zip(&names) {
        writeln!(preflib, "# ALTERNATIVE NAME {number}: {name}").unwrap();
        writeln!(abif, "=c{number}:[{name}]").unwrap();
    }
    for (count, ranks) in ballots {
        let order = ranked(ranks);
        let number = |at: usize| (at + 1).to_string();
        let braced = order.iter().map(|rank| format!("{{{}}}", join(std::slice::from_ref(rank), ",", "", number)));
        writeln!(preflib, "{count}: {}", braced.collect::<Vec<_>>().join(",")).unwrap();
        writeln!(blt, "{count} {} 0", join(&order, "=", " ", number)).unwrap();
        writeln!(abif, "{count}:{}", join(&order, "=", ">", |at| format!("c{}", at + 1))).unwrap();
        let cells = ranks.iter().map(|rank| if *rank == 0 { String::new() } else { rank.to_string() });
        writeln!(table, "{},{count}", cells.collect::<Vec<_>>().join(",")).unwrap();
    }
    blt.push_str("0\n");
    names.iter().for_each(|name| writeln!(blt, "\"{name}\"").unwrap());
    [preflib, blt, abif, table]
}

/// `PROPTEST_CASES` and `PROPTEST_RNG_SEED` choose other cases.
fn seeded(cases: u32) -> ProptestConfig {
    ProptestConfig { cases, rng_seed: RngSeed::Fixed(43), failure_persistence: None, ..ProptestConfig::default() }
}

proptest! {
    #![proptest_config(seeded(256))]

    #[test]
    fn a_written_election_can_be_read_back((candidates, ballots) in elections()) {
        let name = |at: usize| format!("Candidate {}", char::from(b'A' + u8::try_from(at).unwrap()));
        let mut expected = BTreeMap::new();
        for (count, ranks) in &ballots {
            *expected.entry(join(&ranked(ranks), "=", ">", name)).or_insert(0) += count;
        }
        let blank = expected.remove("").unwrap_or(0);
        for text in written(candidates, &ballots) {
            let mut election = read_text(&text);
            let is_table = text.contains(",count\n");
            if is_table && election.as_ref().is_err_and(|refused| refused.to_string().contains("--candidate")) {
                let candidates = (0..candidates).map(name).collect();
                election = parse(text.clone().into(), &ReadOptions { candidates, ..ReadOptions::default() });
            }
            if is_table && expected.is_empty() {
                // A table with only numbers is ambiguous.
                prop_assert!(election.is_err());
                continue;
            }
            let election = election.unwrap();
            prop_assert_eq!(election.candidates.len(), candidates);
            prop_assert_eq!(named(&election), expected.clone(), "{}", text);
            prop_assert_eq!(election.remarks.blank, blank);
        }
    }

    #[test]
    fn any_text_is_read_or_refused_without_a_panic(bytes: Vec<u8>) {
        let _ = parse(bytes, &ReadOptions::default());
    }
}

proptest! {
    #![proptest_config(seeded(2_000))]

    #[test]
    fn a_damaged_file_is_read_or_refused_without_a_panic(
        form in prop::sample::select([[PREFLIB, BLT, ABIF, PLACES, RANKS].as_slice(), &formats::SAMPLES, &tables::SAMPLES].concat()),
        edits in prop::collection::vec((any::<prop::sample::Index>(), "[0-9,;:#={}>\"\\[\\]/\n .()e\u{a0}１º-]{0,3}|[0-9]{18,22}"), 1..6),
    ) {
        let mut text: Vec<char> = form.chars().collect();
        for (place, inserted) in edits {
            let at = place.index(text.len());
            text.splice(at..=at, inserted.chars());
            if text.is_empty() {
                break;
            }
        }
        let text: String = text.into_iter().collect();
        if let Ok(election) = read_text(&text) {
            let known = election.candidates.len();
            prop_assert!((1..=OPTIONS_MAX).contains(&known));
            prop_assert!(election.budget.iter().all(|budget| budget.costs.len() == known));
            for (ranking, voters) in election.ballots.iter() {
                let mut seen = BTreeSet::new();
                let mut all = ranking.ranks().flatten();
                prop_assert!(all.all(|option| usize::from(option.0) < known && seen.insert(*option)));
                prop_assert!(voters.heads > 0 && !seen.is_empty());
            }
        }
    }
}
