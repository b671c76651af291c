use std::fs;

use super::*;

const PAGE: &str = "../../docs/reference/alarms.md";
const MARK: &str =
    "<!-- `make reference` generates the rest of this page from the table of conditions. Do not edit it. -->\n";

fn table(heading: &str, is_listed: fn(NoticedBy) -> bool) -> String {
    let listed = Condition::ALL.iter().filter(|it| is_listed(it.noticed_by()));
    let rows = String::from_iter(listed.map(|it| format!("| `{it}` | {} |\n", it.about())));
    format!("\n## {heading}\n\n| code | problem |\n| --- | --- |\n{rows}")
}

fn page() -> String {
    let written = fs::read_to_string(PAGE).unwrap();
    let (introduction, _) = written.split_once(MARK).unwrap();
    let alarms = table("Alarms of a node", |by| by != NoticedBy::Doctor);
    format!("{introduction}{MARK}{alarms}{}", table("Further findings", |by| by == NoticedBy::Doctor))
}

#[test]
fn the_reference_is_up_to_date() {
    assert!(fs::read_to_string(PAGE).unwrap() == page(), "run `make reference`");
}

#[test]
#[ignore = "changes the manual; `make reference` runs it"]
fn write_the_reference() {
    fs::write(PAGE, page()).unwrap();
}

#[test]
fn a_cause_comes_before_all_that_it_explains() {
    for cause in Condition::ALL {
        for explained in [cause.explains_here(), cause.explains_anywhere()].concat() {
            assert!(*cause < explained, "{cause} explains {explained}");
        }
    }
}

#[test]
fn the_codes_in_the_manual_of_the_newest_release_stay() {
    for code in include_str!("../../../tests/data/released/b478a41/conditions.txt").lines() {
        assert!(Condition::ALL.iter().any(|it| it.code() == code), "{code}");
    }
}
