//! The rules by which a file is counted. The user's options come first, then what the file states.

use std::collections::BTreeSet;

use aegis_elections::{Election, ElectionBudget};
use aegis_explain::{ElectionCount, ElectionFigures, Funding, OptionCount, Vacancy};
use aegis_ledger::count::{OptionNo, Totals};
use aegis_ledger::{CountingSettings, Method, TieRule, Winners};
use clap::{Args, ValueEnum};

use super::field::{CandidateField, FieldArgs};
use super::remarks::write_in;
use super::{budget, importable};
use crate::author::election::TieArg;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Default, Args)]
pub(crate) struct CountRuleArgs {
    /// How to count the ballots
    #[arg(long, value_enum, default_value_t = CountMethod::All)]
    method: CountMethod,
    /// The number of candidates to elect; by default the number that the file states, or 1
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    seats: Option<u32>,
    /// The most candidates that a ballot approves, with `approval` or `budget`; a ranking approves its first N
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    choose: Option<u32>,
    /// Spend what equal shares leave of a budget, by raising the shares; the default if the file names this rule
    #[arg(long)]
    complete: bool,
    /// Do not raise the shares, whatever rule the file names
    #[arg(long, conflicts_with = "complete", hide_short_help = true)]
    no_complete: bool,
    /// What a tie for the last seat means; by default it decides nothing
    #[arg(long, value_enum, value_name = "RULE")]
    tie: Option<TieArg>,
    /// Elect only candidates with more than half of the valid votes, with `plurality` or `approval`
    #[arg(long, hide_short_help = true)]
    absolute_majority: bool,
    #[command(flatten)]
    field: FieldArgs,
    #[arg(skip)]
    is_for_import: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
enum CountMethod {
    /// All methods side by side, or `budget` if the file has one
    #[default]
    All,
    /// The candidates with the most first choices win
    Plurality,
    /// Like plurality, but a ballot can have several first choices
    Approval,
    /// Instant run-off; with several seats, the single transferable vote by the Scottish rules
    #[value(alias = "ranked_choice")]
    RankedChoice,
    /// Each candidate is compared with each other one (Schulze method)
    Condorcet,
    /// Projects are funded by the method of equal shares; needs a Pabulib file
    Budget,
    /// The projects with the most votes are funded first, and those that do not fit are skipped; needs a Pabulib file
    Greedy,
    /// Like greedy, but the count ends at the first project that does not fit
    GreedyNoSkip,
}

pub(crate) struct FileCount {
    pub(crate) settings: CountingSettings,
    pub(super) field: CandidateField,
    pub(super) results: Vec<MethodCount>,
}

pub(super) struct MethodCount {
    pub(super) method: Method,
    pub(super) count: OptionCount,
    pub(super) winners: Winners,
}

impl CountRuleArgs {
    pub(crate) fn for_import(method: Method, seats: Option<u32>, withdrawn: &[String]) -> Self {
        let method = match method {
            Method::Condorcet => CountMethod::Condorcet,
            _ => CountMethod::RankedChoice,
        };
        let mut rules = Self { method, seats, is_for_import: true, ..Self::default() };
        rules.field.withdraw = withdrawn.to_vec();
        rules
    }

    pub(super) fn withdrawn(&self) -> &[String] {
        &self.field.withdraw
    }

    pub(super) const fn limits_approvals(&self) -> bool {
        self.choose.is_some()
    }

    pub(super) fn seats(&self) -> Option<usize> {
        self.seats.and_then(|seats| seats.try_into().ok())
    }

    /// Returns who is elected and who is tied by each method.
    pub(super) fn winners(&self, mut election: Election) -> Option<Vec<BTreeSet<String>>> {
        let results = self.count(&mut election).ok()?.results;
        let groups = results.iter().flat_map(|it| [&it.winners.elected, &it.winners.tied]);
        Some(groups.map(|group| group.iter().map(|it| election.name(*it).to_owned()).collect()).collect())
    }

    pub(super) fn is_for_approval(&self) -> bool {
        self.method == CountMethod::Approval
    }

    pub(crate) fn count(&self, election: &mut Election) -> Result<FileCount, Failure> {
        use CountMethod::{All, Budget, Greedy, GreedyNoSkip};
        let field = self.field.apply(election)?;
        if self.is_for_import {
            importable::prepare(election, self.method == CountMethod::Condorcet)?;
        }
        let budget = match (self.method, &election.budget) {
            (Budget | Greedy | GreedyNoSkip, None) => {
                let failure = Failure::say(Exit::Failed, "the file has no budget and no costs");
                return Err(failure.advise("use a Pabulib file (.pb), or another method"));
            }
            (Budget | Greedy | GreedyNoSkip | All, budget) => budget.as_ref(),
            _ => None,
        };
        self.check_flags(budget.is_some(), &field)?;
        let settings = self.settings(election, budget)?;
        let counter = FileCounter { election, settings, field: &field, needs_majority: self.absolute_majority };
        let results = match (self.method, budget) {
            (Greedy | GreedyNoSkip, Some(budget)) => {
                vec![FileCounter::of_funding(budget::greedy(election, budget, self.method == Greedy))]
            }
            (_, Some(budget)) => vec![FileCounter::of_funding(budget::equal_shares(
                election,
                budget,
                limit(&settings),
                settings.complete,
            ))],
            (CountMethod::Plurality, _) => vec![counter.plurality()],
            (CountMethod::Approval, _) => vec![counter.approval()],
            (CountMethod::RankedChoice, _) => vec![counter.ranked_choice()],
            (CountMethod::Condorcet, _) => vec![counter.condorcet()],
            (_, None) => vec![counter.plurality(), counter.approval(), counter.ranked_choice(), counter.condorcet()],
        };
        for result in &results {
            field.check_lot(election, &result.count, &result.winners.tied)?;
        }
        Ok(FileCount { settings, field, results })
    }

    /// Refuses an option that would have no effect.
    fn check_flags(&self, is_budget: bool, field: &CandidateField) -> Result<(), Failure> {
        const OTHER_METHOD: &str = "leave it out, or name another --method";
        let is_greedy = matches!(self.method, CountMethod::Greedy | CountMethod::GreedyNoSkip);
        let has_shares = is_budget && !is_greedy;
        let has_approvals = has_shares || matches!(self.method, CountMethod::All | CountMethod::Approval);
        let fault = if is_budget && self.seats.is_some() {
            "--seats does not apply to a budget, which funds as many projects as it can"
        } else if is_budget && self.tie.is_some() {
            "--tie does not apply to a budget"
        } else if is_budget && field.none_of_these.is_some() {
            "--none-of-these does not apply to a budget"
        } else if has_shares && !field.lot.is_empty() {
            "--lot does not apply to equal shares"
        } else if !has_shares && (self.complete || self.no_complete) {
            "--complete and --no-complete apply only to a budget with equal shares"
        } else if !has_approvals && self.choose.is_some() {
            "--choose applies only to `approval` and `budget`"
        } else if self.absolute_majority && !matches!(self.method, CountMethod::Plurality | CountMethod::Approval) {
            "--absolute-majority applies only to `plurality` and `approval`"
        } else {
            return Ok(());
        };
        Err(Failure::say(Exit::Usage, fault).advise(OTHER_METHOD))
    }

    fn settings(&self, election: &Election, budget: Option<&ElectionBudget>) -> Result<CountingSettings, Failure> {
        check_most("--choose", self.choose, election)?;
        let is_stated = budget.is_some_and(|budget| budget.is_completed);
        Ok(CountingSettings {
            seats: seats(election, self.seats)?,
            choose: self.choose,
            complete: self.complete || (is_stated && !self.no_complete),
            tie: match self.tie {
                Some(tie) => tie.into(),
                // A lot puts the ids into its order.
                None if budget.is_some() || self.field.has_lot() => TieRule::ById,
                None => TieRule::Undecided,
            },
            ..CountingSettings::default()
        })
    }
}

/// Returns the number of seats that the user has asked for, or else that the file states.
fn seats(election: &Election, asked: Option<u32>) -> Result<u32, Failure> {
    check_most("--seats", asked, election)?;
    let (seats, candidates) = (asked.or(election.seats).unwrap_or(1), election.candidates.len());
    if seats as usize > candidates {
        let text = format!("the file is for {seats} seats, but has only {candidates} candidates");
        return Err(Failure::say(Exit::Failed, text).advise("name the number of seats with --seats"));
    }
    Ok(seats)
}

fn check_most(flag: &str, number: Option<u32>, election: &Election) -> Result<(), Failure> {
    let candidates = election.candidates.len();
    match number.filter(|number| *number as usize > candidates) {
        None => Ok(()),
        Some(number) => Err(Failure::say(
            Exit::Usage,
            format_args!("{flag} is {number}, but the file has only {candidates} candidates"),
        )),
    }
}

impl FileCount {
    pub(crate) fn remarks(&self, election: &Election) -> Vec<String> {
        let methods: Vec<_> = self.results.iter().map(|result| result.method).collect();
        let mut remarks = self.field.remarks(election);
        remarks.extend(super::remarks(election, &methods, limit(&self.settings)));
        let elected = self.results.iter().flat_map(|result| &result.winners.elected);
        remarks.extend(write_in(elected.map(|option| election.name(*option))));
        remarks
    }

    /// Says where the count of a budget differs from what the file asks for.
    pub(super) fn budget_remarks(&self, election: &Election) -> Vec<String> {
        match (&election.budget, self.results.first().map(|result| &result.count)) {
            (Some(stated), Some(OptionCount::Funded(funding))) => budget::remarks(stated, funding),
            _ => Vec::new(),
        }
    }
}

fn limit(settings: &CountingSettings) -> Option<usize> {
    settings.choose.map(|most| most as usize)
}

struct FileCounter<'e> {
    election: &'e Election,
    settings: CountingSettings,
    field: &'e CandidateField,
    needs_majority: bool,
}

impl FileCounter<'_> {
    const fn seats(&self) -> usize {
        self.settings.seats as usize
    }

    fn plurality(&self) -> MethodCount {
        let totals = self.election.plurality();
        let valid = totals.options.iter().map(|total| total.power).sum();
        self.of_totals(Method::Plurality, totals, valid)
    }

    fn approval(&self) -> MethodCount {
        let choose = limit(&self.settings);
        self.of_totals(Method::Approval, self.election.approval(choose), self.election.approving_power(choose))
    }

    fn of_totals(&self, method: Method, totals: Totals, valid: u128) -> MethodCount {
        let (winners, run_off) = if self.needs_majority {
            totals.winners_by_majority(self.seats(), valid, |option| self.is_none(option))
        } else {
            (totals.winners(self.seats()), None)
        };
        let vacancy = run_off.map(|run_off| Vacancy::NoMajority { valid, run_off });
        if vacancy.is_none() && self.has_one_winner(&winners) {
            MethodCount { method, count: OptionCount::Totals(totals), winners }
        } else {
            self.of_seats(method, ElectionFigures::Totals(totals.into()), winners, vacancy)
        }
    }

    fn is_none(&self, option: OptionNo) -> bool {
        self.field.none_of_these == Some(option)
    }

    fn ranked_choice(&self) -> MethodCount {
        let method = Method::RankedChoice;
        if self.seats() > 1 {
            let (stv, winners) = self.election.stv(self.seats());
            return self.of_seats(method, ElectionFigures::Stv(stv), winners, None);
        }
        let (runoff, winners) = self.election.runoff();
        // The rounds alone do not show whether a tie has decided who wins.
        if winners.tied.is_empty() && self.has_one_winner(&winners) {
            MethodCount { method, count: OptionCount::Runoff(runoff), winners }
        } else {
            self.of_seats(method, ElectionFigures::Runoff(runoff), winners, None)
        }
    }

    fn condorcet(&self) -> MethodCount {
        let method = Method::Condorcet;
        if self.seats() > 1 {
            let (order, winners) = self.election.schulze_seats(self.seats());
            return self.of_seats(method, ElectionFigures::Order(order), winners, None);
        }
        let schulze = self.election.schulze();
        let winners = Winners {
            elected: schulze.winner().into_iter().collect(),
            tied: if schulze.winners.len() > 1 { schulze.winners.clone() } else { Vec::new() },
        };
        if self.has_one_winner(&winners) {
            MethodCount { method, count: OptionCount::Schulze(schulze), winners }
        } else {
            self.of_seats(method, ElectionFigures::Order(schulze.into()), winners, None)
        }
    }

    fn of_funding(funding: Funding) -> MethodCount {
        let winners = Winners {
            elected: funding.funded.iter().map(|funded| funded.option).collect(),
            tied: funding.greedy.iter().flat_map(|greedy| &greedy.tied).copied().collect(),
        };
        MethodCount { method: Method::Budget, winners, count: OptionCount::Funded(funding) }
    }

    fn has_one_winner(&self, winners: &Winners) -> bool {
        self.seats() == 1
            && (winners.tied.is_empty() || self.settings.tie == TieRule::ById)
            && !winners.elected.iter().any(|option| self.is_none(*option))
    }

    fn of_seats(
        &self,
        method: Method,
        figures: ElectionFigures,
        winners: Winners,
        vacancy: Option<Vacancy>,
    ) -> MethodCount {
        let mut winners = winners.under(self.settings.tie);
        let none = winners.stop_at(|option| self.is_none(option));
        let count = OptionCount::Election(ElectionCount {
            seats: self.settings.seats,
            winners: winners.clone(),
            vacancy: vacancy.or(none.map(Vacancy::NoneOfThese)),
            figures,
        });
        MethodCount { method, count, winners }
    }
}
