//! The flags of `aegis propose` for votes between options.

use aegis_answers::proposals::ProposalDraft;
use aegis_client::proposing::{TypedOption, add_labelled, add_options};
use aegis_ledger::TieRule;
use clap::{Args, ValueEnum};

use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Default, Args)]
pub(crate) struct ElectionFlags {
    /// The options to choose from, like tea,coffee; with --budget also their costs, like bench=60,park=300
    ///
    /// Names like Müller,O'Neill become labels. For labels with commas, use --option.
    #[arg(long, value_name = "ID[=COST]", group = "offer", requires = "method", value_parser = parse_list)]
    options: Vec<OptionList>,
    /// One option, with a label that can contain commas, like 'Arm, Ada'; repeat it for each option. With --budget, add
    /// the cost, like 'Benches, oak=60'
    #[arg(long, value_name = "LABEL", group = "offer", requires = "method", hide_short_help = true)]
    option: Vec<String>,
    /// With --method budget: how much the chosen options can cost together
    #[arg(long, value_name = "SUM", requires = "offer", hide_short_help = true)]
    budget: Option<u64>,
    /// How many options are elected
    ///
    /// With --method ranked-choice, several seats are filled by the single transferable vote.
    #[arg(long, value_name = "N", requires = "offer")]
    seats: Option<u32>,
    /// With --method approval or budget: how many options a voter can choose at most
    #[arg(long, value_name = "N", requires = "offer", hide_short_help = true)]
    choose: Option<u32>,
    /// With --budget: spend what equal shares leave over, by raising the shares
    #[arg(long, requires = "budget", hide_short_help = true)]
    complete: bool,
    /// What a tie between options means; by default it decides nothing
    #[arg(long, value_name = "RULE", requires = "offer", conflicts_with = "budget", hide_short_help = true)]
    tie: Option<TieArg>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum TieArg {
    /// The tied option whose id comes first wins
    #[value(alias = "by_id")]
    ById,
    /// A tie decides nothing
    Undecided,
}

impl From<TieArg> for TieRule {
    fn from(tie: TieArg) -> Self {
        match tie {
            TieArg::ById => Self::ById,
            TieArg::Undecided => Self::Undecided,
        }
    }
}

/// The value of `--options`.
#[derive(Clone, Debug)]
struct OptionList {
    options: Vec<TypedOption>,
    /// Whether some commas are followed by a space and some are not, as in `Arm, Ada,Bell, Bo`.
    has_mixed_commas: bool,
}

impl ElectionFlags {
    /// Returns a warning if a label may have been split into two options.
    pub(crate) fn doubt(&self) -> Option<String> {
        let list = self.options.iter().find(|list| list.has_mixed_commas)?;
        let names = list.options.iter().map(|it| format!("“{}”", it.name));
        Some(plain(&format!(
            "--options has {} options: {}. To keep a comma in a label, use --option for each one instead",
            list.options.len(),
            names.collect::<Vec<_>>().join(" "),
        )))
    }

    pub(crate) fn add_to(&self, draft: &mut ProposalDraft) -> Result<(), Failure> {
        let usage = |error| Failure::say(Exit::Usage, error);
        let lists = self.options.iter().flat_map(|list| list.options.clone());
        add_options(draft, &lists.collect::<Vec<_>>()).map_err(usage)?;
        let labelled = self.option.iter().map(|text| match self.budget {
            Some(_) => parse_option(text),
            None => TypedOption::new(text, None),
        });
        let labelled: Result<Vec<_>, _> = labelled.collect();
        add_labelled(draft, &labelled.map_err(usage)?).map_err(usage)?;
        draft.budget = self.budget;
        draft.counting.seats = self.seats.unwrap_or(1);
        draft.counting.choose = self.choose;
        draft.counting.complete = self.complete;
        draft.ties_by_id = self.tie == Some(TieArg::ById);
        Ok(())
    }
}

fn parse_list(text: &str) -> Result<OptionList, String> {
    let has_space = |wanted| text.split(',').skip(1).any(|it| it.starts_with(' ') == wanted);
    Ok(OptionList {
        options: text.split(',').map(parse_option).collect::<Result<_, _>>()?,
        has_mixed_commas: has_space(true) && has_space(false),
    })
}

/// Parses an option, such as `tea`, or `bench=60` with its cost.
fn parse_option(text: &str) -> Result<TypedOption, String> {
    let Some((name, cost)) = text.rsplit_once('=') else {
        return TypedOption::new(text, None);
    };
    let cost = cost.trim().parse().map_err(|_| "a cost is a whole number")?;
    TypedOption::new(name, Some(cost))
}
