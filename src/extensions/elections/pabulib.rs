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
use super::{BudgetScoring, Election, ElectionBudget};

const SECTIONS: [&str; 3] = ["META", "PROJECTS", "VOTES"];
/// The keys of META that are read.
const KEYS: [&str; 8] =
    ["max_length", SCORE_MIN, "budget", "description", "num_projects", "num_votes", "rule", "vote_type"];
const SCORE_MIN: &str = "min_project_score_threshold";
/// The name of equal shares with their completion by raising the shares.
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
    /// The most projects of a ballot.
    longest: usize,
}

struct PabulibHeadings {
    columns: BTreeMap<&'static str, usize>,
    width: usize,
}

struct PabulibProject {
    id: String,
    name: String,
    cost_ppb: u128,
    /// The sum of its points, times the ballots' weights.
    points: u128,
}

/// How the ballots of a file order their projects.
#[derive(Clone, Copy, PartialEq, Eq)]
enum VoteType {
    Approval,
    Ordinal,
    Points,
}

pub(super) fn parse(sheet: Sheet<'_>, ballots: Ballots) -> Result<Election, UncountableFile> {
    let mut file = PabulibFile { ballots, ..PabulibFile::default() };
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
            "VOTES" if self.projects.len() > OPTIONS_MAX => Err(FileFault::Projects { found: self.projects.len() }),
            "VOTES" => check_candidates(self.projects.len()),
            _ => Ok(()),
        }
    }

    fn read_meta(&mut self, row: &SheetRow) -> Result<(), FileFault> {
        let Some(key) = KEYS.into_iter().find(|key| row.cell(0).eq_ignore_ascii_case(key)) else {
            return Ok(());
        };
        if key == "budget" && row.filled() > 2 {
            return Err(FileFault::Overlong { found: row.filled(), headings: 2 });
        }
        match self.meta.insert(key, (row.line(), row.cell(1).to_owned())) {
            Some(_) => Err(FileFault::Repeated { key: key.to_owned() }),
            None => Ok(()),
        }
    }

    fn read_project(&mut self, row: &SheetRow, headings: &PabulibHeadings) -> Result<(), FileFault> {
        headings.check_width(row)?;
        let id = name(headings.required(row, "project_id")?)?;
        let cost_ppb = amount("the cost", headings.required(row, "cost")?, None)?;
        if self.places.insert(id.clone(), self.projects.len()).is_some() {
            let what = format!("the project {id:?}");
            return Err(FileFault::Twice { what });
        }
        let name = headings.cell(row, "name").and_then(title);
        let name = name.map_or_else(|| id.clone(), |name| name.chars().take(NAME_CHARS_MAX).collect());
        self.projects.push(PabulibProject { id, name, cost_ppb, points: 0 });
        Ok(())
    }

    fn read_vote(&mut self, row: &SheetRow, headings: &PabulibHeadings, kind: VoteType) -> Result<(), FileFault> {
        headings.check_width(row)?;
        let named = items(headings.required(row, "vote")?).map(|id| {
            let place = self.places.get(id).and_then(|place| u8::try_from(*place).ok());
            place.map(OptionNo).ok_or_else(|| FileFault::UnknownProject { found: quoted(id) })
        });
        let named = named.collect::<Result<Vec<_>, _>>()?;
        let (ranks, points) = match kind {
            VoteType::Approval => (vec![named.iter().copied().collect()], Vec::new()),
            VoteType::Ordinal => (named.iter().copied().map(MarkedRank::from).collect(), Vec::new()),
            VoteType::Points => {
                let points = points(headings.required(row, "points")?, named.len())?;
                (by_points(&named, &points), points)
            }
        };
        let weight = headings.cell(row, "weight");
        let power = weight.map_or(Ok(ONE_PPB), |weight| amount("the weight", weight, None))?;
        for (option, points) in named.iter().zip(points) {
            let sum = &mut self.projects[usize::from(option.0)].points;
            *sum = sum.saturating_add(points.saturating_mul(power) / ONE_PPB);
        }
        self.longest = self.longest.max(named.len());
        self.votes += 1;
        self.ballots.cast(Weight { heads: 1, power }, &ranks);
        Ok(())
    }

    fn stated(&self, key: &'static str, line: u64) -> Result<(u64, &str), UncountableFile> {
        let stated = self.meta.get(key).map(|(line, value)| (*line, value.as_str()));
        stated.ok_or_else(|| FileFault::Lacks { what: format!("the row `{key}` of META") }.at(line))
    }

    fn vote_type(&self, line: u64) -> Result<VoteType, UncountableFile> {
        let (line, found) = self.stated("vote_type", line)?;
        match found.to_ascii_lowercase().as_str() {
            "approval" | "choose-1" => Ok(VoteType::Approval),
            "ordinal" => Ok(VoteType::Ordinal),
            "cumulative" | "scoring" => Ok(VoteType::Points),
            _ => Err(FileFault::VoteType { found: quoted(found) }.at(line)),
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
        let (names, kind) = (self.names(), self.vote_type(last)?);
        let score_min = self.stated_amount(SCORE_MIN).unwrap_or(0);
        let first_place = (self.stated_amount("max_length").unwrap_or(0) / ONE_PPB).max(self.longest as u128);
        let rule = self.meta.get("rule").map(|(_, rule)| quoted(&key(rule)));
        let title = self.meta.get("description").and_then(|(_, text)| title(text));
        let mut election = self.ballots.into_election(title, names.clone()).map_err(|fault| fault.at(last))?;
        let places: BTreeMap<_, _> = names.iter().zip(0..).collect();
        let places = election.candidates.iter().map(|candidate| places[&candidate.name]);
        let (costs, points): (Vec<_>, _) =
            places.map(|at: usize| (self.projects[at].cost_ppb, self.projects[at].points)).unzip();
        let (amount, costs, scale) =
            in_whole_numbers(budget_ppb, &costs).ok_or_else(|| FileFault::Decimals.at(line))?;
        election.budget = Some(ElectionBudget {
            amount,
            costs,
            scale,
            is_completed: rule.as_deref() == Some(COMPLETED),
            rule,
            scoring: match kind {
                VoteType::Approval => BudgetScoring::Votes,
                VoteType::Ordinal => BudgetScoring::Places(first_place),
                VoteType::Points => BudgetScoring::Points(points),
            },
            score_min,
        });
        if election.is_weighted() {
            election.remarks.file.push("Ballots count with the weights in the column \"weight\".".to_owned());
        }
        Ok(election)
    }

    /// The projects' names. Projects with the same name also get their id.
    fn names(&self) -> Vec<String> {
        let names = self.projects.iter().map(|project| {
            match self.projects.iter().filter(|other| other.name == project.name).count() {
                1 => project.name.clone(),
                _ => format!("{} ({})", project.name, project.id),
            }
        });
        names.collect()
    }

    /// Returns `None` also for a text like `None`, which files have for "no limit".
    fn stated_amount(&self, key: &'static str) -> Option<u128> {
        amount(key, &self.meta.get(key)?.1, Some('.')).ok()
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
            found if found > self.width => Err(FileFault::Overlong { found, headings: self.width }),
            _ => Ok(()),
        }
    }

    fn cell<'r>(&self, row: &'r SheetRow, column: &str) -> Option<&'r str> {
        self.columns.get(column).map(|at| row.cell(*at))
    }

    fn required<'r>(&self, row: &'r SheetRow, column: &str) -> Result<&'r str, FileFault> {
        self.cell(row, column).ok_or_else(|| FileFault::Lacks { what: format!("the column `{column}`") })
    }
}

/// The number of cells up to the last one that is not empty.
fn filled_width(row: &SheetRow) -> usize {
    (0..row.width()).rfind(|at| !row.cell(*at).is_empty()).map_or(0, |at| at + 1)
}

fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn points(cell: &str, projects: usize) -> Result<Vec<u128>, FileFault> {
    let points = items(cell).map(|points| amount("a number of points", points, Some('.')));
    match points.collect::<Result<Vec<_>, _>>()? {
        points if points.len() == projects => Ok(points),
        points => Err(FileFault::Points { projects, points: points.len() }),
    }
}

/// Ranks projects by their points. A project without points is not ranked.
fn by_points(projects: &[OptionNo], points: &[u128]) -> Vec<MarkedRank> {
    let mut ranks = BTreeMap::<_, MarkedRank>::new();
    for (project, points) in projects.iter().zip(points).filter(|(_, points)| **points > 0) {
        ranks.entry(Reverse(points)).or_default().mark(*project);
    }
    ranks.into_values().collect()
}

/// Multiplies all amounts by the least power of ten that makes them whole, since the ledger counts whole numbers. Returns the
/// budget, the costs and that power.
fn in_whole_numbers(budget_ppb: u128, costs_ppb: &[u128]) -> Option<(u64, Vec<u64>, u64)> {
    let mut unit_ppb = ONE_PPB;
    while costs_ppb.iter().chain([&budget_ppb]).any(|ppb| ppb % unit_ppb != 0) {
        unit_ppb /= 10;
    }
    let whole = |ppb: &u128| u64::try_from(ppb / unit_ppb).ok();
    let costs = costs_ppb.iter().map(whole).collect::<Option<_>>()?;
    Some((whole(&budget_ppb)?, costs, whole(&ONE_PPB)?))
}
