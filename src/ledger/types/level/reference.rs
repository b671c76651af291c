//! Writes the manual's list of the differences between the levels that nodes serve.

use std::fs;

use crate::authority::OperationSpec;
use crate::tables::Table;
use crate::types::Level;

const PAGE: &str = "../../docs/operations/levels.md";
const MARK: &str =
    "<!-- `make reference` generates the rest of this page from the ledger's code. Do not edit it. -->\n";

fn section(level: Level) -> String {
    let (release, differences) = level.description();
    let release = release.map_or("It is not released yet.".to_owned(), |it| format!("Its first release is {it}."));
    let mut items: Vec<_> = differences.iter().map(|lines| lines.concat()).collect();
    let routes = OperationSpec::all().filter(|it| it.level == level).map(|it| it.route);
    let tables = Table::ALL.into_iter().filter(|it| it.level() == level).map(Table::name);
    for (kind, names) in [("operations", Vec::from_iter(routes)), ("tables", Vec::from_iter(tables))] {
        if !names.is_empty() {
            items.push(format!(" New {kind}: `{}`.", names.join("`, `")));
        }
    }
    let list = String::from_iter(items.iter().map(|item| format!("-{item}\n")));
    format!("\n## Level {level}\n{}\n", format!("{release}\n\n{list}").trim_end())
}

fn page() -> String {
    let written = fs::read_to_string(PAGE).unwrap();
    let (introduction, _) = written.split_once(MARK).unwrap();
    let sections = Level::ALL.into_iter().filter(|it| it.reaches(Level::OLDEST_SERVED)).rev().map(section);
    format!("{introduction}{MARK}{}", String::from_iter(sections))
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
