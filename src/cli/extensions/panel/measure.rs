//! `aegis panel measure`: how often each rule finds the truth.

use std::path::PathBuf;

use aegis_ledger::{Choice, Trial, TrialAnswer};
use aegis_spreadsheets::DecodedFile;
use clap::Args;
use fastrand::Rng;
use serde_json::{Map, json};

use super::answers::{AnswerTable, BYTES_MAX, TableFault};
use super::dawid_skene;
use super::planted::{Planted, Situation, USUAL_CONFIDENCE};
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::terminal::text_file;

#[derive(Debug, Args)]
pub(crate) struct MeasureArgs {
    /// A table (.csv, .xlsx) with a row for each question, a column `truth`, and a column for each voter
    file: PathBuf,
    /// The table's text encoding, like windows-1252, if it is not UTF-8 and has no byte order mark
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    #[command(flatten)]
    panels: Panels,
    /// Also measure with this many planted agents of each kind
    #[arg(long, value_name = "COUNT", default_value_t = 0)]
    plant: u8,
}

#[derive(Clone, Copy, Debug, Args)]
struct Panels {
    /// Draw random panels of this many voters; by default, all voters are one panel
    #[arg(long, value_name = "VOTERS", value_parser = clap::value_parser!(u16).range(1..))]
    size: Option<u16>,
    /// The number of random panels
    #[arg(long = "panels", value_name = "COUNT", default_value_t = 100, requires = "size",
        value_parser = clap::value_parser!(u16).range(1..))]
    count: u16,
    /// The seed for the panels and the coins
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

#[derive(Clone, Copy, Debug)]
enum Rule {
    Majority,
    /// With `true`, reputations follow the truth, and otherwise the majority.
    Confidence(bool),
    /// The truth is given after every so many questions, or never.
    Panel(Option<usize>),
    DawidSkene,
    /// The real voter who is right most often decides alone.
    BestVoter,
}

const RULES: [(Rule, &str); 8] = [
    (Rule::Majority, "simple_majority"),
    (Rule::Confidence(false), "confidence_weighted"),
    (Rule::Confidence(true), "confidence_weighted, told each truth"),
    (Rule::Panel(None), "panel, told no truth"),
    (Rule::Panel(Some(5)), "panel, told every fifth truth"),
    (Rule::Panel(Some(1)), "panel, told each truth"),
    (Rule::DawidSkene, "Dawid and Skene, in hindsight"),
    (Rule::BestVoter, "the best voter, in hindsight"),
];

pub(super) fn run(context: &mut Context<'_>, args: &MeasureArgs) -> Result<(), Failure> {
    let name = text_file::name_of(&args.file);
    let refused = |fault: TableFault| Failure::say(Exit::Failed, format_args!("{name}: {}", plain(&fault.to_string())));
    let file = DecodedFile::read(text_file::read_bytes(&args.file, BYTES_MAX)?, args.encoding.as_deref(), BYTES_MAX);
    let table = file.map_err(TableFault::from).and_then(|file| AnswerTable::read(&file)).map_err(refused)?;
    let (questions, voters) = (table.truths.len(), table.voters.len());
    if args.panels.size.is_some_and(|size| usize::from(size) > voters) {
        return Err(Failure::say(Exit::Failed, format_args!("{name} has only {voters} voters; use a smaller --size")));
    }
    if !table.ignored.is_empty() {
        context
            .console
            .note(format_args!("these columns are not counted as voters: {}", plain(&table.ignored.join(", "))));
    }
    let planted = Planted::ALL.iter().filter(|_| args.plant > 0).map(|(kind, name)| (Some((*kind, args.plant)), *name));
    let cases = Vec::from_iter([(None, "alone")].into_iter().chain(planted));
    let headings = cases.iter().map(|(_, name)| format!(">{}", name.to_uppercase()));
    let mut shown = TextTable::new(&Vec::from_iter(["RULE".to_owned()].into_iter().chain(headings)));
    let mut rules = Vec::new();
    for (rule, name) in RULES {
        let percent =
            Vec::from_iter(cases.iter().map(|(planted, _)| args.panels.percent_right(&table, rule, *planted)));
        let cells = Vec::from_iter([name.to_owned()].into_iter().chain(percent.iter().map(|it| format!("{it:.1}"))));
        shown.row(&Vec::from_iter(cells.iter().map(|cell| cell as &dyn std::fmt::Display)));
        let by_case = cases.iter().zip(percent).map(|((_, case), percent)| ((*case).to_owned(), json!(percent)));
        rules.push(json!({"rule": name, "percent_right": Map::from_iter(by_case)}));
    }
    context.console.show(
        &json!({"questions": questions, "voters": voters, "ignored_columns": table.ignored, "rules": rules}),
        format_args!("{questions} questions, {voters} voters. Right decisions, in percent:\n\n{shown}"),
    )
}

impl Panels {
    /// All rules get the same panels, and the same coins.
    fn percent_right(self, table: &AnswerTable, rule: Rule, planted: Option<(Planted, u8)>) -> f64 {
        let mut random = Rng::with_seed(self.seed);
        let (mut right, mut all) = (0.0, 0.0);
        for _ in 0..if self.size.is_some() { self.count } else { 1 } {
            let size = self.size.map_or(table.voters.len(), usize::from);
            let panel = random.choose_multiple(table.voters.iter(), size);
            let decisions = rule.decide(&table.truths, &panel, planted, &mut random.fork());
            for (decision, truth) in decisions.into_iter().zip(&table.truths) {
                (right, all) = (right + f64::from(decision == Some(*truth)), all + 1.0);
            }
        }
        100.0 * right / all
    }
}

impl Rule {
    /// Returns the decision on each question, or `None` where there is none.
    fn decide(
        self,
        truths: &[bool],
        panel: &[&Vec<Option<bool>>],
        planted: Option<(Planted, u8)>,
        random: &mut Rng,
    ) -> Vec<Option<bool>> {
        let (kind, agents) = planted.map_or((Planted::Wrong, 0), |(kind, agents)| (kind, usize::from(agents)));
        let (mut trial, told_every) = match self {
            Self::BestVoter => {
                let right = |answers: &&&Vec<Option<bool>>| {
                    answers.iter().zip(truths).filter(|(it, truth)| **it == Some(**truth)).count()
                };
                return panel.iter().max_by_key(right).map(|answers| answers.to_vec()).unwrap_or_default();
            }
            Self::Majority | Self::DawidSkene => (None, None),
            Self::Confidence(is_told) => {
                (Some(Trial::of_confidence(panel.len() + agents, is_told)), is_told.then_some(1))
            }
            Self::Panel(told_every) => (Some(Trial::of_panel(panel.len() + agents)), told_every),
        };
        let (mut decisions, mut given) = (Vec::new(), Vec::new());
        for (question, &truth) in truths.iter().enumerate() {
            let with = |planted: Vec<bool>| -> Vec<TrialAnswer> {
                let real = panel.iter().map(|answers| answers[question].map(|it| (side(it), USUAL_CONFIDENCE)));
                real.chain(planted.into_iter().map(|it| Some((side(it), kind.confidence())))).collect()
            };
            let majority_is_right = &|answer| majority(&with(vec![answer; agents])) == Some(side(truth));
            let rule_is_right = &|answer| match &trial {
                Some(trial) => trial.winner(&with(vec![answer; agents])) == Some(side(truth)),
                None => majority_is_right(answer),
            };
            let situation =
                Situation { truth, is_late: question >= truths.len() / 2, majority_is_right, rule_is_right };
            let answers = with(kind.answers(agents, &situation, random));
            let told = told_every.filter(|every| (question + 1) % every == 0).map(|_| side(truth));
            let decision = trial.as_mut().map_or_else(|| majority(&answers), |trial| trial.decide(&answers, told));
            decisions.push(decision.map(|side| side == Choice::For));
            given.push(answers.iter().map(|answer| answer.map(|(side, _)| side == Choice::For)).collect());
        }
        match self {
            Self::DawidSkene => dawid_skene::estimate(&given).into_iter().map(Some).collect(),
            _ => decisions,
        }
    }
}

const fn side(answer: bool) -> Choice {
    if answer { Choice::For } else { Choice::Against }
}

fn majority(answers: &[TrialAnswer]) -> Option<Choice> {
    let heads = |wanted| answers.iter().flatten().filter(|(side, _)| *side == wanted).count();
    let (favour, against) = (heads(Choice::For), heads(Choice::Against));
    (favour != against).then(|| side(favour > against))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Makes up the answers of 30 voters, who are right in 40 to 90 % of 120 questions.
    fn crowd() -> AnswerTable {
        let mut random = Rng::with_seed(7);
        let truths: Vec<bool> = (0..120).map(|_| random.bool()).collect();
        let mut voter =
            |percent: u32| truths.iter().map(|truth| Some(*truth == (random.u32(..100) < percent))).collect();
        let voters = (0..30).map(|no| voter(40 + no * 50 / 29)).collect();
        AnswerTable { truths, voters, ignored: Vec::new() }
    }

    fn percent(rule: Rule, planted: Option<Planted>) -> f64 {
        Panels { size: Some(9), count: 10, seed: 3 }.percent_right(&crowd(), rule, planted.map(|kind| (kind, 4)))
    }

    #[test]
    fn a_panel_that_is_told_the_truth_beats_its_majority_beside_every_kind_of_planted_agent() {
        for planted in Planted::ALL.map(|(kind, _)| Some(kind)).into_iter().chain([None]) {
            let (panel, majority) = (percent(Rule::Panel(Some(1)), planted), percent(Rule::Majority, planted));
            assert!(panel > majority + 4.0, "{planted:?}: {panel} and {majority}");
        }
    }

    #[test]
    fn the_best_voter_is_right_most_often_and_a_missing_answer_is_wrong() {
        let (yes, no) = (Some(true), Some(false));
        let voters = vec![vec![yes, None, None, None], vec![yes, no, yes, yes], vec![no, no, no, no]];
        let table = AnswerTable { truths: vec![true, false, true, false], voters, ignored: Vec::new() };
        let percent = Panels { size: None, count: 1, seed: 1 }.percent_right(&table, Rule::BestVoter, None);
        assert_eq!(format!("{percent:.1}"), "75.0");
    }

    #[test]
    fn without_the_truth_a_panel_decides_like_its_majority() {
        for planted in [None, Some(Planted::Informed), Some(Planted::Overconfident)] {
            assert_eq!(percent(Rule::Panel(None), planted).to_bits(), percent(Rule::Majority, planted).to_bits());
        }
    }

    #[test]
    fn liars_who_only_tip_votes_harm_a_majority_as_much_as_those_who_always_lie() {
        let [wrong, tipping] = [Planted::Wrong, Planted::Tipping].map(|kind| percent(Rule::Majority, Some(kind)));
        assert!(wrong.to_bits() == tipping.to_bits() && wrong < percent(Rule::Majority, None) - 20.0);
    }
}
