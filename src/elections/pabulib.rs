//! Pabulib's files of participatory budgets (`.pb`). A file has three sections, each a table with its own headings.
//!
//! ```text
//! META
//! key;value
//! budget;1000
//! vote_type;approval
//! PROJECTS
//! project_id;cost;name
//! 7;600;Playground
//! VOTES
//! voter_id;vote
//! 1;7,9
//! ```
//!
//! If META states the number of projects or votes and the file has another, it is refused.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use aegis_ledger::count::{OPTIONS_MAX, OptionNo, Weight};
use aegis_spreadsheets::{Sheet, SheetRow};

use super::amount::{ONE_PPB, amount};
use super::ballots::{Ballots, MarkedRank, check_candidates};
use super::fault::{FileFault, UncountableFile, check_claim, quoted};
use super::names::{NAME_CHARS_MAX, key, name, title};
use super::{Election, ElectionBudget};

const SECTIONS: [&str; 3] = ["META", "PROJECTS", "VOTES"];
/// The keys of META that are read.
const KEYS: [&str; 6] = [
    "budget",
    "description",
    "num_projects",
    "num_votes",
    "rule",
    "vote_type",
];
/// The names of the rules that Aegis has: equal shares, and its completion by raising the shares.
const EQUAL_SHARES: &str = "equalshares";
const COMPLETED: &str = "equalshares/add1";
/// The columns of PROJECTS and VOTES that are read.
const COLUMNS: [&str; 6] = ["project_id", "cost", "name", "vote", "points", "weight"];

pub(super) fn is_head(line: &str) -> bool {
    let word = line.trim_matches(|char: char| char.is_whitespace() || "\";,|".contains(char));
    word.eq_ignore_ascii_case(SECTIONS[0])
}

#[derive(Default)]
struct PabulibFile {
    /// The number of sections that have begun.
    sections: usize,
    /// The headings of the current section, once they are read.
    headings: Option<PabulibHeadings>,
    /// The values of META, each with its line.
    meta: BTreeMap<&'static str, (u64, String)>,
    projects: Vec<PabulibProject>,
    /// The projects by their ids.
    places: BTreeMap<String, usize>,
    ballots: Ballots,
    votes: u64,
}

struct PabulibHeadings {
    columns: BTreeMap<&'static str, usize>,
    width: usize,
}

struct PabulibProject {
    id: String,
    name: String,
    cost_ppb: u128,
}

/// How the ballots of a file order their projects.
#[derive(Clone, Copy, PartialEq, Eq)]
enum VoteType {
    Approval,
    Ordinal,
    Points,
}

pub(super) fn parse(sheet: Sheet<'_>, ballots: Ballots) -> Result<Election, UncountableFile> {
    let mut file = PabulibFile {
        ballots,
        ..PabulibFile::default()
    };
    let (mut rows, mut last) = (sheet.rows(), 1);
    while let Some(row) = rows.next_row()? {
        let is_comment = row.cell(0).starts_with('#') && row.filled() == 1;
        if !row.is_blank() && !is_comment {
            last = row.line();
            file.read(row)?;
        }
    }
    file.finish(last)
}

impl PabulibFile {
    fn read(&mut self, row: &SheetRow) -> Result<(), UncountableFile> {
        let here = |fault: FileFault| fault.at(row.line());
        let mut sections = SECTIONS.iter();
        let section = sections.position(|section| row.cell(0).eq_ignore_ascii_case(section));
        if let Some(section) = section.filter(|_| row.filled() == 1) {
            return self.begin(section).map_err(here);
        }
        if self.sections <= 1 {
            return self.read_meta(row).map_err(here);
        }
        let Some(headings) = self.headings.take() else {
            self.headings = Some(PabulibHeadings::read(row).map_err(here)?);
            return Ok(());
        };
        let read = match self.sections {
            2 => self.read_project(row, &headings),
            _ => self.read_vote(row, &headings, self.vote_type(row.line())?),
        };
        self.headings = Some(headings);
        read.map_err(here)
    }

    fn begin(&mut self, section: usize) -> Result<(), FileFault> {
        if section < self.sections {
            let what = format!("the section {}", SECTIONS[section]);
            return Err(FileFault::Twice { what });
        }
        if section > self.sections {
            let what = format!("the section {}", SECTIONS[self.sections]);
            return Err(FileFault::Lacks { what });
        }
        (self.sections, self.headings) = (section + 1, None);
        match SECTIONS[section] {
            "VOTES" if self.projects.len() > OPTIONS_MAX => Err(FileFault::Projects {
                found: self.projects.len(),
            }),
            "VOTES" => check_candidates(self.projects.len()),
            _ => Ok(()),
        }
    }

    fn read_meta(&mut self, row: &SheetRow) -> Result<(), FileFault> {
        let Some(key) = KEYS
            .into_iter()
            .find(|key| row.cell(0).eq_ignore_ascii_case(key))
        else {
            return Ok(());
        };
        if key == "budget" && row.filled() > 2 {
            return Err(FileFault::Overlong {
                found: row.filled(),
                headings: 2,
            });
        }
        match self.meta.insert(key, (row.line(), row.cell(1).to_owned())) {
            Some(_) => Err(FileFault::Repeated {
                key: key.to_owned(),
            }),
            None => Ok(()),
        }
    }

    fn read_project(
        &mut self,
        row: &SheetRow,
        headings: &PabulibHeadings,
    ) -> Result<(), FileFault> {
        headings.check_width(row)?;
        let id = name(headings.required(row, "project_id")?)?;
        let cost_ppb = amount("the cost", headings.required(row, "cost")?, None)?;
        if self
            .places
            .insert(id.clone(), self.projects.len())
            .is_some()
        {
            let what = format!("the project {id:?}");
            return Err(FileFault::Twice { what });
        }
        let name = headings.cell(row, "name").and_then(title);
        let name = name.map_or_else(
            || id.clone(),
            |name| name.chars().take(NAME_CHARS_MAX).collect(),
        );
        self.projects.push(PabulibProject { id, name, cost_ppb });
        Ok(())
    }

    fn read_vote(
        &mut self,
        row: &SheetRow,
        headings: &PabulibHeadings,
        kind: VoteType,
    ) -> Result<(), FileFault> {
        headings.check_width(row)?;
        let named = items(headings.required(row, "vote")?).map(|id| {
            let place = self
                .places
                .get(id)
                .and_then(|place| u8::try_from(*place).ok());
            place
                .map(OptionNo)
                .ok_or_else(|| FileFault::UnknownProject { found: quoted(id) })
        });
        let named = named.collect::<Result<Vec<_>, _>>()?;
        let ranks = match kind {
            VoteType::Approval => vec![named.into_iter().collect()],
            VoteType::Ordinal => named.into_iter().map(MarkedRank::from).collect(),
            VoteType::Points => by_points(&named, headings.required(row, "points")?)?,
        };
        let weight = headings.cell(row, "weight");
        let power = weight.map_or(Ok(ONE_PPB), |weight| amount("the weight", weight, None))?;
        self.votes += 1;
        self.ballots.cast(Weight { heads: 1, power }, &ranks);
        Ok(())
    }

    fn stated(&self, key: &'static str, line: u64) -> Result<(u64, &str), UncountableFile> {
        let stated = self
            .meta
            .get(key)
            .map(|(line, value)| (*line, value.as_str()));
        stated.ok_or_else(|| {
            FileFault::Lacks {
                what: format!("the row `{key}` of META"),
            }
            .at(line)
        })
    }

    fn vote_type(&self, line: u64) -> Result<VoteType, UncountableFile> {
        let (line, found) = self.stated("vote_type", line)?;
        match found.to_ascii_lowercase().as_str() {
            "approval" | "choose-1" => Ok(VoteType::Approval),
            "ordinal" => Ok(VoteType::Ordinal),
            "cumulative" | "scoring" => Ok(VoteType::Points),
            _ => Err(FileFault::VoteType {
                found: quoted(found),
            }
            .at(line)),
        }
    }

    fn finish(self, last: u64) -> Result<Election, UncountableFile> {
        if let Some(section) = SECTIONS.get(self.sections) {
            let what = format!("the section {section}");
            return Err(FileFault::Lacks { what }.at(last));
        }
        let projects = u64::try_from(self.projects.len()).unwrap_or(u64::MAX);
        for (key, found) in [("num_projects", projects), ("num_votes", self.votes)] {
            if let Some((line, stated)) = self.meta.get(key) {
                check_claim(key, stated, found).map_err(|fault| fault.at(*line))?;
            }
        }
        let (line, budget) = self.stated("budget", last)?;
        let budget_ppb = amount("the budget", budget, None).map_err(|fault| fault.at(line))?;
        let (names, remarks) = (self.names(), self.remarks(self.vote_type(last)?));
        let is_completed = self.rule().is_some_and(|rule| rule == COMPLETED);
        let title = self
            .meta
            .get("description")
            .and_then(|(_, text)| title(text));
        let election = self.ballots.into_election(title, names.clone());
        let mut election = election.map_err(|fault| fault.at(last))?;
        let costs: BTreeMap<_, _> = names
            .iter()
            .zip(self.projects.iter().map(|project| project.cost_ppb))
            .collect();
        let costs: Vec<_> = election
            .candidates
            .iter()
            .map(|candidate| costs[&candidate.name])
            .collect();
        let whole = in_whole_numbers(budget_ppb, &costs, is_completed);
        election.budget = Some(whole.ok_or_else(|| FileFault::Decimals.at(line))?);
        election.remarks.file = remarks;
        if election.is_weighted() {
            election
                .remarks
                .file
                .push("Ballots count with the weights in the column \"weight\".".to_owned());
        }
        Ok(election)
    }

    /// The projects' names. Projects with the same name also get their id.
    fn names(&self) -> Vec<String> {
        let names = self.projects.iter().map(|project| {
            match self
                .projects
                .iter()
                .filter(|other| other.name == project.name)
                .count()
            {
                1 => project.name.clone(),
                _ => format!("{} ({})", project.name, project.id),
            }
        });
        names.collect()
    }

    fn rule(&self) -> Option<String> {
        self.meta.get("rule").map(|(_, rule)| key(rule))
    }

    fn remarks(&self, kind: VoteType) -> Vec<String> {
        let rule = self
            .rule()
            .filter(|rule| ![EQUAL_SHARES, COMPLETED].contains(&rule.as_str()));
        let rule = rule.map(|rule| {
            format!(
                "The file names the rule {:?}. Aegis funds projects by equal shares, so the official result can differ.",
                quoted(&rule)
            )
        });
        let kind = (kind != VoteType::Approval).then(|| {
            "The ballots rank the projects or give them points, but for the budget a ballot supports all its projects \
             alike."
                .to_owned()
        });
        rule.into_iter().chain(kind).collect()
    }
}

impl PabulibHeadings {
    fn read(row: &SheetRow) -> Result<Self, FileFault> {
        let mut columns = BTreeMap::new();
        for (at, heading) in row.cells().map(key).enumerate() {
            if let Some(column) = COLUMNS.into_iter().find(|column| *column == heading)
                && columns.insert(column, at).is_some()
            {
                let what = format!("the column `{column}`");
                return Err(FileFault::Twice { what });
            }
        }
        let width = filled_width(row);
        Ok(Self { columns, width })
    }

    fn check_width(&self, row: &SheetRow) -> Result<(), FileFault> {
        match filled_width(row) {
            found if found > self.width => Err(FileFault::Overlong {
                found,
                headings: self.width,
            }),
            _ => Ok(()),
        }
    }

    fn cell<'r>(&self, row: &'r SheetRow, column: &str) -> Option<&'r str> {
        self.columns.get(column).map(|at| row.cell(*at))
    }

    fn required<'r>(&self, row: &'r SheetRow, column: &str) -> Result<&'r str, FileFault> {
        self.cell(row, column).ok_or_else(|| FileFault::Lacks {
            what: format!("the column `{column}`"),
        })
    }
}

/// The number of cells up to the last one that is not empty.
fn filled_width(row: &SheetRow) -> usize {
    (0..row.width())
        .rfind(|at| !row.cell(*at).is_empty())
        .map_or(0, |at| at + 1)
}

fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(',')
        .map(str::trim)
        .filter(|item| !item.is_empty())
}

/// Ranks projects by their points. A project without points is not ranked.
fn by_points(projects: &[OptionNo], points: &str) -> Result<Vec<MarkedRank>, FileFault> {
    let points = items(points).map(|points| amount("a number of points", points, Some('.')));
    let points = points.collect::<Result<Vec<_>, _>>()?;
    if points.len() != projects.len() {
        return Err(FileFault::Points {
            projects: projects.len(),
            points: points.len(),
        });
    }
    let mut ranks = BTreeMap::<_, MarkedRank>::new();
    for (project, points) in projects
        .iter()
        .zip(points)
        .filter(|(_, points)| *points > 0)
    {
        ranks.entry(Reverse(points)).or_default().mark(*project);
    }
    Ok(ranks.into_values().collect())
}

/// Multiplies all amounts by the least power of ten that makes them whole, since the ledger counts whole numbers.
fn in_whole_numbers(
    budget_ppb: u128,
    costs_ppb: &[u128],
    is_completed: bool,
) -> Option<ElectionBudget> {
    let mut unit_ppb = ONE_PPB;
    while costs_ppb
        .iter()
        .chain([&budget_ppb])
        .any(|ppb| ppb % unit_ppb != 0)
    {
        unit_ppb /= 10;
    }
    let whole = |ppb: &u128| u64::try_from(ppb / unit_ppb).ok();
    Some(ElectionBudget {
        amount: whole(&budget_ppb)?,
        costs: costs_ppb.iter().map(whole).collect::<Option<_>>()?,
        scale: whole(&ONE_PPB)?,
        is_completed,
    })
}
