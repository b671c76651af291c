//! The documents from which people paste: their commands and flags must exist, and their links must
//! work.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use crate::support::cluster::aegis;
use crate::support::files::{project, read};

/// Returns the paths of the project's own documents, and of all pages in `docs`.
fn documents() -> Vec<String> {
    let mut documents =
        ["README.md", "CONTRIBUTING.md", "SECURITY.md", "CHANGELOG.md", "benches/RESULTS.md", "src/README.md"]
            .map(str::to_owned)
            .to_vec();
    let mut folders = vec!["docs".to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(project(&folder)).unwrap() {
            let entry = entry.unwrap();
            let (path, file) = (format!("{folder}/{}", entry.file_name().display()), entry.path());
            if file.is_dir() {
                folders.push(path);
            } else if file.extension().is_some_and(|extension| extension == "md") {
                documents.push(path);
            }
        }
    }
    assert!(documents.len() > 50, "only {documents:?} were found");
    documents
}

/// The output of `--help` for each subcommand, by its words.
#[derive(Default)]
struct HelpTexts(BTreeMap<Vec<String>, String>);

impl HelpTexts {
    fn help_of(&mut self, words: &[&str]) -> &str {
        let key: Vec<String> = words.iter().map(|&word| word.to_owned()).collect();
        self.0.entry(key).or_insert_with(|| {
            let arguments: Vec<_> = words.iter().copied().chain(["--help"]).collect();
            let output = aegis(&arguments);
            assert!(output.status.success(), "aegis {arguments:?} fails");
            String::from_utf8(output.stdout).unwrap()
        })
    }

    fn is_subcommand(&mut self, words: &[&str], next: &str) -> bool {
        let help = self.help_of(words);
        // `aegis --help` lists its commands in groups before the global options.
        let listed = match words {
            [] => help.split("Global options:").next(),
            _ => {
                let listed = help.split("\nCommands:").nth(1).unwrap_or_default();
                listed.split("\n\n").next()
            }
        };
        let mut commands = listed.unwrap_or_default().lines();
        commands.any(|line| line.starts_with("  ") && line.split_whitespace().next() == Some(next))
    }
}

/// Returns the commands in a document: indented or fenced lines, and code in sentences, that begin
/// with `aegis `.
fn commands(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut fenced = false;
    for line in text.lines() {
        if line.trim_start().starts_with("```") {
            fenced = !fenced;
        }
        let code = line.trim_start().trim_start_matches("$ ");
        if (fenced || line.starts_with("    ")) && code.starts_with("aegis ") && !code.starts_with("aegis = ") {
            found.push(code.to_owned());
        }
        if !fenced {
            let spans = line.split('`').skip(1).step_by(2);
            found.extend(spans.filter(|span| span.starts_with("aegis ")).map(str::to_owned));
        }
    }
    found
}

#[test]
fn the_documented_life_cycle_matches_the_ledger() {
    let table = aegis_ledger::life_cycle();
    assert!(read("docs/reference/statuses.md").contains(&table), "{table}");
}

#[test]
fn commands_in_documents_are_real() {
    let mut helps = HelpTexts::default();
    let mut checked = 0_u32;
    for document in &documents() {
        for command in commands(&read(document)) {
            let mut path: Vec<&str> = Vec::new();
            // The words after `--` or `|` belong to another program.
            let words = command.split_whitespace().skip(1);
            let mut words = words.take_while(|word| !["--", "|"].contains(&word.trim_end_matches('\''))).peekable();
            // A global option with its value may precede the subcommand.
            let mut flags = Vec::new();
            while let Some(word) = words.next() {
                if word.starts_with("--") && path.is_empty() {
                    flags.push(word);
                    words.next_if(|value| value.contains("://"));
                } else if word.starts_with('-') {
                    flags.push(word);
                } else if helps.is_subcommand(&path, word) {
                    path.push(word);
                } else if path.is_empty() {
                    panic!("{document}: `{command}`: there is no command {word}");
                }
            }
            let help = helps.help_of(&path).to_owned();
            for flag in flags {
                let flag = flag.split('=').next().unwrap();
                let known = help.split_whitespace().any(|word| word.trim_end_matches(',') == flag);
                assert!(known, "{document}: `{command}`: there is no {flag}");
            }
            checked += 1;
        }
    }
    assert!(checked > 30, "only {checked} commands were found");
}

/// The anchor that a heading gets.
fn anchor(heading: &str) -> String {
    heading
        .trim_start_matches('#')
        .trim()
        .to_lowercase()
        .chars()
        .filter(|c| c.is_alphanumeric() || [' ', '-', '_'].contains(c))
        .map(|c| if c == ' ' { '-' } else { c })
        .collect()
}

fn anchors(document: &str) -> BTreeSet<String> {
    read(document).lines().filter(|line| line.starts_with('#')).map(anchor).collect()
}

/// Returns the targets of the links in a document.
fn links(text: &str) -> Vec<&str> {
    text.split("](").skip(1).filter_map(|rest| rest.split(')').next()).collect()
}

#[test]
fn links_in_documents_have_existing_targets() {
    let folders = ["clients/js", "clients/python", "examples", "tests/data"];
    let mut documents = documents();
    documents.extend(folders.map(|folder| format!("{folder}/README.md")));
    for document in &documents {
        let text = read(document);
        for link in links(&text).into_iter().filter(|link| !link.contains("://")) {
            let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if path.is_empty() {
                document.clone()
            } else {
                let folder = document.rsplit_once('/').map_or("", |(folder, _)| folder);
                format!("{folder}/{path}").trim_start_matches('/').to_owned()
            };
            assert!(project(&target).exists(), "{document}: the target of the link {link} does not exist");
            if !anchor.is_empty() {
                let known = anchors(&target);
                assert!(known.contains(anchor), "{document}: {link} has no such heading");
            }
        }
    }
}

/// The index of a folder is its `README.md`. Only indexes above a page count, so every page can be reached from the top.
#[test]
fn every_page_is_linked_from_an_index_above_it() {
    let documents = documents();
    let mut listed = BTreeSet::from(["README.md".to_owned()]);
    for index in &documents {
        let Some(folder) = index.strip_suffix("README.md") else {
            continue;
        };
        let text = read(index);
        let pages = links(&text).into_iter();
        let pages = pages.map(|link| format!("{folder}{link}"));
        listed.extend(pages.filter(|page| page != index));
    }
    let mut unlisted = documents;
    unlisted.retain(|page| !listed.contains(page));
    assert!(unlisted.is_empty(), "nothing lists {unlisted:?}");
}

#[test]
fn the_plain_case_has_at_most_5000_words() {
    let contents = read("docs/README.md");
    let pages = links(contents.split("\n## ").nth(1).unwrap());
    let words = pages.iter().map(|page| read(&format!("docs/{page}")).split_whitespace().count());
    let words: usize = words.sum();
    assert!(pages.contains(&"http.md") && words <= 5_000, "{words} in {pages:?}");
}

/// A link whose text is the name of an item, such as `Ledger::apply`, must lead to the file that defines the item.
#[test]
fn the_tour_of_the_code_links_to_definitions() {
    let tour = read("docs/architecture.md");
    let mut checked = 0_u32;
    for link in tour.split("[`").skip(1) {
        let (item, rest) = link.split_once("`](").unwrap();
        let (path, _) = rest.split_once(')').unwrap();
        let code = read(&format!("docs/{path}"));
        let words: Vec<_> = code.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        let name = item.rsplit("::").next().unwrap();
        let is_defined = ["fn", "struct", "enum", "trait", "const"]
            .into_iter()
            .any(|kind| words.windows(2).any(|pair| pair == [kind, name]));
        assert!(is_defined, "{path} does not define {item}");
        checked += 1;
    }
    assert!(checked > 30, "only {checked} links were found");
}
