//! Recognizes the exports of form programs by their fixed headings.
//!
//! Some programs write two or three rows of headings. They are merged into headings like `Question [Ann]`, as Google Forms
//! writes them. That program has no fixed headings that other tables lack, and needs nothing here.

use std::collections::BTreeMap;

use aegis_spreadsheets::SheetRow;
use aegis_words::words;

use super::cells::is_mark;
use super::heading::{letters, numbered};

const MICROSOFT: &str =
    "id starttime completiontime email name lastmodifiedtime totalpoints quizfeedback gradepostedtime";
const SURVEY_MONKEY: &str = "respondentid collectorid startdate enddate datecreated datemodified ipaddress emailaddress \
                             firstname lastname customdata customdata1 custom1";
const QUALTRICS: &str = "startdate enddate status ipaddress progress durationinseconds finished recordeddate responseid \
                         recipientlastname recipientfirstname recipientemail externalreference locationlatitude \
                         locationlongitude distributionchannel userlanguage";
/// The ends of the ids of the columns that Qualtrics adds to a question.
#[rustfmt::skip]
const QUALTRICS_ENDINGS: [&str; 6] = [
    "_TEXT", "_DO", "_First Click", "_Last Click", "_Page Submit", "_Click Count",
];
/// The values of `Status` for answers that the author of a survey has made, as texts and as numbers.
#[rustfmt::skip]
const QUALTRICS_PREVIEWS: [&str; 6] = [
    "Survey Preview", "Survey Test", "Offline Survey Preview", "1", "2", "17",
];
const LIME_SURVEY: &str = "responseid id datesubmitted submitdate lastpage startlanguage seed token accesscode datestarted \
                           startdate datelastaction datestamp ipaddress ipaddr referrerurl refurl totaltime interviewtime";
const SNAPSHOT: &str = "address timestamp authoripfshash reason";

words! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub(crate) enum FormProgram {
        Microsoft = "Microsoft Forms",
        SurveyMonkey = "SurveyMonkey",
        Qualtrics = "Qualtrics",
        LimeSurvey = "LimeSurvey",
        Snapshot = "Snapshot",
    }
}

#[derive(Clone, Default)]
pub(crate) struct FormHeading {
    pub(crate) text: String,
    /// The program's id for the column, such as `Q1_2`.
    pub(crate) code: String,
    /// Whether the program has added the column, so that it has no answers.
    pub(crate) is_own: bool,
}

/// The headings of a table, and what they say about its rows.
#[derive(Default)]
pub(crate) struct TableHead {
    pub(crate) program: Option<FormProgram>,
    /// The rows with headings.
    pub(crate) rows: Vec<SheetRow>,
    pub(crate) headings: Vec<FormHeading>,
    /// The column that marks previews.
    status: Option<usize>,
    /// The column that is empty or false if an answer was not submitted.
    submitted: Option<usize>,
}

impl FormProgram {
    fn of(first: &[String], second: Option<&SheetRow>) -> Option<Self> {
        let has = |names: &str| names.split(' ').any(|name| first.iter().any(|it| it == name));
        let has_second_row = second.is_some_and(|row| row.cell(0).is_empty());
        Some(match first.first()?.as_str() {
            "respondentid" if has("collectorid") || has_second_row => Self::SurveyMonkey,
            "id" if has("starttime") && has("completiontime") => Self::Microsoft,
            "address" if has("votingpower") && has("authoripfshash") && has("choice choice1") => Self::Snapshot,
            _ if has("datesubmitted submitdate") && has("lastpage") => Self::LimeSurvey,
            _ if second.is_some_and(is_from_lime_survey) => Self::LimeSurvey,
            _ if has("responseid") && has("recordeddate distributionchannel") => Self::Qualtrics,
            _ => return None,
        })
    }

    fn owns(self, heading: &str) -> bool {
        let begins = |words: &[&str]| words.iter().any(|word| heading.starts_with(word));
        let (names, is_added) = match self {
            Self::Microsoft => (MICROSOFT, begins(&["Points - ", "Feedback - "])),
            Self::SurveyMonkey => (SURVEY_MONKEY, false),
            Self::Qualtrics => {
                (QUALTRICS, begins(&["Q_"]) || QUALTRICS_ENDINGS.iter().any(|end| heading.ends_with(end)))
            }
            Self::LimeSurvey => (LIME_SURVEY, begins(&["Group time", "Question time", "groupTime"])),
            Self::Snapshot => (SNAPSHOT, false),
        };
        let letters = letters(heading);
        is_added || names.split(' ').any(|name| name == letters)
    }
}

impl TableHead {
    /// Reads the first row of headings, and those of the rows `below` it that are headings too.
    pub(crate) fn read(first: SheetRow, below: &[SheetRow]) -> Self {
        let names: Vec<_> = first.cells().map(letters).collect();
        let find = |wanted: &[&str]| names.iter().position(|name| wanted.contains(&name.as_str()));
        let program = FormProgram::of(&names, below.first());
        let headings = first.cells().map(|cell| FormHeading {
            text: cell.to_owned(),
            code: String::new(),
            is_own: program.is_some_and(|program| program.owns(cell)),
        });
        let mut head = Self { program, headings: headings.collect(), rows: vec![first], ..Self::default() };
        match program {
            Some(FormProgram::SurveyMonkey) => {
                if let Some(options) = below.first().filter(|row| row.cell(0).is_empty()) {
                    head.add_options(options);
                }
            }
            Some(FormProgram::Qualtrics) => {
                (head.status, head.submitted) = (find(&["status"]), find(&["finished"]));
                let id = find(&["responseid"]).unwrap_or(0);
                for row in below.iter().take(2) {
                    if row.cell(id).starts_with("{\"ImportId\"") {
                        head.rows.push(row.clone());
                    } else if head.rows.len() == 1 && row.cell(id).contains(' ') {
                        head.add_labels(row);
                    }
                }
            }
            Some(FormProgram::LimeSurvey) => {
                head.submitted = find(&["datesubmitted", "submitdate"]).or(Some(1));
                if let Some(row) = below.first().filter(|row| is_from_lime_survey(row)) {
                    let has_seed = row.cell(4).parse().is_ok_and(|seed: u64| seed > 9_999);
                    head.headings.iter_mut().take(4 + usize::from(has_seed)).for_each(|heading| heading.is_own = true);
                }
            }
            _ => head.add_times(below),
        }
        head
    }

    /// Numbers the columns of a table without headings.
    pub(crate) fn missing(rows: &[SheetRow]) -> Self {
        let width = rows.iter().map(SheetRow::width).max().unwrap_or(0);
        let headings = (0..width).map(|at| FormHeading { text: numbered(at), ..FormHeading::default() });
        Self { headings: headings.collect(), ..Self::default() }
    }

    /// Polls for a date have rows for months, days and times, with nothing above the voters' names. A day can span columns.
    fn add_times(&mut self, below: &[SheetRow]) {
        let is_day = |cell: &str| cell.is_empty() || cell.contains(char::is_numeric);
        let has_days = self.rows[0].cell(0).is_empty() && self.rows[0].cells().all(is_day);
        let is_heading = |row: &&SheetRow| row.cell(0).is_empty() && !row.cells().any(is_mark);
        let (times, ballots) = below.split_at(below.iter().take_while(is_heading).count());
        if !has_days || !ballots.first().is_some_and(|row| !row.cell(0).is_empty() && row.cells().skip(1).any(is_mark))
        {
            return;
        }
        for row in times {
            let mut day = String::new();
            for (heading, time) in self.headings.iter_mut().zip(row.cells()) {
                if !heading.text.is_empty() {
                    day.clone_from(&heading.text);
                }
                if !time.is_empty() {
                    heading.text = format!("{day} {time}");
                }
            }
            self.rows.push(row.clone());
        }
    }

    /// SurveyMonkey writes a question above its first column, and the options into a second row.
    fn add_options(&mut self, options: &SheetRow) {
        self.headings.resize(self.headings.len().max(options.width()), FormHeading::default());
        let mut question = String::new();
        for (heading, option) in self.headings.iter_mut().zip(options.cells()) {
            if !heading.text.is_empty() {
                question.clone_from(&heading.text);
            }
            match option {
                "" | "Response" => {}
                "Open-Ended Response" => heading.is_own = true,
                option => heading.text = format!("{question} [{option}]"),
            }
        }
        self.rows.push(options.clone());
    }

    /// Qualtrics writes ids like `Q1_2`, and below them labels like `Question - Ann`.
    fn add_labels(&mut self, labels: &SheetRow) {
        let mut questions = BTreeMap::<String, Vec<&mut FormHeading>>::new();
        for (heading, label) in self.headings.iter_mut().zip(labels.cells()) {
            if !heading.is_own && !label.is_empty() {
                heading.code = std::mem::replace(&mut heading.text, label.replace(" - Selected Choice", ""));
                questions.entry(stem(&heading.code).to_owned()).or_default().push(heading);
            }
        }
        for mut headings in questions.into_values().filter(|headings| headings.len() > 1) {
            let first = &headings[0].text;
            let mut ends = first.rmatch_indices(" - ").map(|(at, dash)| at + dash.len());
            let Some(end) = ends.find(|end| headings.iter().all(|it| it.text.starts_with(&first[..*end]))) else {
                continue;
            };
            for heading in &mut headings {
                let (question, option) = heading.text.split_at(end);
                heading.text = format!("{} [{option}]", question.trim_end_matches([' ', '-']));
            }
        }
        self.rows.push(labels.clone());
    }

    pub(crate) fn first_line(&self) -> u64 {
        self.rows.first().map_or(1, SheetRow::line)
    }

    pub(crate) fn last_line(&self) -> u64 {
        self.rows.last().map_or(0, SheetRow::line)
    }

    pub(crate) fn is_preview(&self, row: &SheetRow) -> bool {
        self.status.is_some_and(|at| QUALTRICS_PREVIEWS.contains(&row.cell(at)))
    }

    pub(crate) fn is_unfinished(&self, row: &SheetRow) -> bool {
        let is_no = |cell: &str| ["", "0", "N", "False"].iter().any(|no| cell.eq_ignore_ascii_case(no));
        self.submitted.is_some_and(|at| is_no(row.cell(at)))
    }
}

/// LimeSurvey translates its headings. Its rows begin with an id, the time of submission, the last page and a language.
fn is_from_lime_survey(row: &SheetRow) -> bool {
    let [id, time, page, language] = [0, 1, 2, 3].map(|at| row.cell(at));
    let code = language.split('-').next().unwrap_or_default();
    id.parse::<u32>().is_ok()
        && (time.is_empty() || time.matches(':').count() == 2)
        && (page.is_empty() || page.parse::<i8>().is_ok())
        && code.len() == 2
        && code.bytes().all(|byte| byte.is_ascii_lowercase())
        && code != "no"
}

/// Returns the id of the question in the id of a column: `Q1` for `Q1_2`.
pub(crate) fn stem(code: &str) -> &str {
    let parts = code.rsplit_once('_');
    parts.filter(|(_, number)| number.parse::<u32>().is_ok()).map_or(code, |(stem, _)| stem)
}
