//! The rules by which a file is counted. The user's options come first, then what the file states.

use aegis_elections::{Election, ElectionBudget};
use aegis_explain::{
    ElectionCount, ElectionFigures, FundedOption, Funding, OptionCount, RaisedShares,
};
use aegis_ledger::count::Totals;
use aegis_ledger::{CountingSettings, Method, TieRule, Winners};
use clap::{Args, ValueEnum};

use crate::author::election::TieArg;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(super) struct CountRuleArgs {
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
    /// What a tie for the last seat means; by default the candidate's id decides
    #[arg(long, value_enum, value_name = "RULE")]
    tie: Option<TieArg>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum CountMethod {
    /// All methods side by side, or `budget` if the file has one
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
}

pub(super) struct FileCount {
    pub(super) settings: CountingSettings,
    pub(super) results: Vec<MethodCount>,
}

pub(super) struct MethodCount {
    pub(super) method: Method,
    pub(super) count: OptionCount,
    pub(super) winners: Winners,
}

impl CountRuleArgs {
    pub(super) fn count(&self, election: &Election) -> Result<FileCount, Failure> {
        let budget = match (self.method, &election.budget) {
            (CountMethod::Budget, None) => {
                let failure = Failure::say(Exit::Failed, "the file has no budget and no costs");
                return Err(failure.advise("use a Pabulib file (.pb), or another method"));
            }
            (CountMethod::Budget | CountMethod::All, budget) => budget.as_ref(),
            _ => None,
        };
        self.check_flags(budget.is_some())?;
        let settings = self.settings(election, budget)?;
        let counter = FileCounter { election, settings };
        let results = match (self.method, budget) {
            (_, Some(budget)) => vec![counter.equal_shares(budget)],
            (CountMethod::Plurality, _) => vec![counter.plurality()],
            (CountMethod::Approval, _) => vec![counter.approval()],
            (CountMethod::RankedChoice, _) => vec![counter.ranked_choice()],
            (CountMethod::Condorcet, _) => vec![counter.condorcet()],
            (CountMethod::All | CountMethod::Budget, None) => vec![
                counter.plurality(),
                counter.approval(),
                counter.ranked_choice(),
                counter.condorcet(),
            ],
        };
        Ok(FileCount { settings, results })
    }

    /// Refuses an option that would have no effect.
    fn check_flags(&self, is_budget: bool) -> Result<(), Failure> {
        const OTHER_METHOD: &str = "leave it out, or name another --method";
        let has_approvals =
            is_budget || matches!(self.method, CountMethod::All | CountMethod::Approval);
        let fault = if is_budget && self.seats.is_some() {
            "--seats does not apply to a budget, which funds as many projects as it can"
        } else if is_budget && self.tie.is_some() {
            "--tie does not apply to a budget"
        } else if !is_budget && (self.complete || self.no_complete) {
            "--complete and --no-complete apply only to a budget"
        } else if !has_approvals && self.choose.is_some() {
            "--choose applies only to `approval` and `budget`"
        } else {
            return Ok(());
        };
        Err(Failure::say(Exit::Usage, fault).advise(OTHER_METHOD))
    }

    fn settings(
        &self,
        election: &Election,
        budget: Option<&ElectionBudget>,
    ) -> Result<CountingSettings, Failure> {
        check_most("--choose", self.choose, election)?;
        let is_stated = budget.is_some_and(|budget| budget.is_completed);
        Ok(CountingSettings {
            seats: seats(election, self.seats)?,
            choose: self.choose,
            complete: self.complete || (is_stated && !self.no_complete),
            tie: self.tie.map_or(TieRule::ById, Into::into),
            ..CountingSettings::default()
        })
    }
}

/// Returns the number of seats that the user has asked for, or else that the file states.
pub(crate) fn seats(election: &Election, asked: Option<u32>) -> Result<u32, Failure> {
    check_most("--seats", asked, election)?;
    let (seats, candidates) = (
        asked.or(election.seats).unwrap_or(1),
        election.candidates.len(),
    );
    if seats as usize > candidates {
        let text = format!("the file is for {seats} seats, but has only {candidates} candidates");
        return Err(
            Failure::say(Exit::Failed, text).advise("name the number of seats with --seats")
        );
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
    pub(super) fn remarks(&self, election: &Election) -> Vec<String> {
        let methods: Vec<_> = self.results.iter().map(|result| result.method).collect();
        super::remarks(election, &methods, limit(&self.settings))
    }
}

fn limit(settings: &CountingSettings) -> Option<usize> {
    settings.choose.map(|most| most as usize)
}

struct FileCounter<'e> {
    election: &'e Election,
    settings: CountingSettings,
}

impl FileCounter<'_> {
    const fn seats(&self) -> usize {
        self.settings.seats as usize
    }

    fn plurality(&self) -> MethodCount {
        self.of_totals(Method::Plurality, self.election.plurality())
    }

    fn approval(&self) -> MethodCount {
        self.of_totals(
            Method::Approval,
            self.election.approval(limit(&self.settings)),
        )
    }

    fn of_totals(&self, method: Method, totals: Totals) -> MethodCount {
        let winners = totals.winners(self.seats());
        match self.has_one_winner(&winners) {
            true => MethodCount {
                method,
                count: OptionCount::Totals(totals),
                winners,
            },
            false => self.of_seats(method, ElectionFigures::Totals(totals.into()), winners),
        }
    }

    fn ranked_choice(&self) -> MethodCount {
        let method = Method::RankedChoice;
        if self.seats() > 1 {
            let (stv, winners) = self.election.stv(self.seats());
            return self.of_seats(method, ElectionFigures::Stv(stv), winners);
        }
        let (runoff, winners) = self.election.runoff();
        // The rounds alone do not show whether a tie has decided who wins.
        match winners.tied.is_empty() {
            true => MethodCount {
                method,
                count: OptionCount::Runoff(runoff),
                winners,
            },
            false => self.of_seats(method, ElectionFigures::Runoff(runoff), winners),
        }
    }

    fn condorcet(&self) -> MethodCount {
        let method = Method::Condorcet;
        if self.seats() > 1 {
            let (order, winners) = self.election.schulze_seats(self.seats());
            return self.of_seats(method, ElectionFigures::Order(order), winners);
        }
        let schulze = self.election.schulze();
        let winners = Winners {
            elected: schulze.winner().into_iter().collect(),
            tied: if schulze.winners.len() > 1 {
                schulze.winners.clone()
            } else {
                Vec::new()
            },
        };
        match self.has_one_winner(&winners) {
            true => MethodCount {
                method,
                count: OptionCount::Schulze(schulze),
                winners,
            },
            false => self.of_seats(method, ElectionFigures::Order(schulze.into()), winners),
        }
    }

    fn equal_shares(&self, budget: &ElectionBudget) -> MethodCount {
        let (choose, complete) = (limit(&self.settings), self.settings.complete);
        let counted = self.election.equal_shares(budget, choose, complete);
        let scale = u128::from(budget.scale);
        let funded = counted.funded.iter().map(|funded| FundedOption {
            option: funded.option,
            supporters: funded.supporters,
            paid_ppb: funded.paid_ppb / scale,
        });
        let raise = counted.completion.map(RaisedShares::from);
        MethodCount {
            method: Method::Budget,
            winners: Winners {
                elected: counted.funded.iter().map(|funded| funded.option).collect(),
                tied: Vec::new(),
            },
            count: OptionCount::Funded(Funding {
                funded: funded.collect(),
                left_ppb: counted.left_ppb / scale,
                completion: raise.map(|raise| RaisedShares {
                    added_ppb: raise.added_ppb / scale,
                    budget_ppb: raise.budget_ppb / scale,
                }),
            }),
        }
    }

    fn has_one_winner(&self, winners: &Winners) -> bool {
        self.seats() == 1 && (winners.tied.is_empty() || self.settings.tie == TieRule::ById)
    }

    fn of_seats(&self, method: Method, figures: ElectionFigures, winners: Winners) -> MethodCount {
        let winners = winners.under(self.settings.tie);
        let count = OptionCount::Election(ElectionCount {
            seats: self.settings.seats,
            winners: winners.clone(),
            figures,
        });
        MethodCount {
            method,
            count,
            winners,
        }
    }
}
