//! The flags of `aegis propose` for votes between options.

use aegis_answers::proposals::{DocumentOption, ProposalDraft};
use aegis_client::Client;
use aegis_ledger::{Document, Level, OptionId, TieRule};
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
    #[arg(
        long,
        value_name = "LABEL",
        group = "offer",
        requires = "method",
        hide_short_help = true
    )]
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
    /// What a tie between options means; by default by-id
    #[arg(long, value_name = "RULE", requires = "offer", hide_short_help = true)]
    tie: Option<TieArg>,
}

#[derive(Clone, Copy, Debug, Default, ValueEnum)]
pub(crate) enum TieArg {
    /// The tied option whose id comes first wins
    #[default]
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

/// An id or a label, and its cost.
#[derive(Clone, Debug)]
pub(crate) struct TypedOption {
    name: String,
    cost: Option<u64>,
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
        draft.counting.tie = self.tie.unwrap_or_default().into();
        Ok(())
    }
}

impl TypedOption {
    pub(crate) fn new(name: &str, cost: Option<u64>) -> Result<Self, String> {
        match name.trim() {
            "" => Err("an option cannot be empty".to_owned()),
            name => Ok(Self {
                name: name.to_owned(),
                cost,
            }),
        }
    }

    fn as_id(&self) -> Option<DocumentOption> {
        let id: OptionId = self.name.parse().ok()?;
        Some(match self.cost {
            Some(cost) => DocumentOption::Costly { cost, id },
            None => DocumentOption::Named(id),
        })
    }
}

/// Adds options with their names as ids. If a name cannot be an id, all names become labels.
pub(crate) fn add_options(
    draft: &mut ProposalDraft,
    options: &[TypedOption],
) -> Result<(), String> {
    match options.iter().map(TypedOption::as_id).collect() {
        Some(ids) => draft.options = ids,
        None => add_labelled(draft, options)?,
    }
    Ok(())
}

/// The ledger refuses an id that repeats, but does not look at labels.
pub(crate) fn add_labelled(
    draft: &mut ProposalDraft,
    options: &[TypedOption],
) -> Result<(), String> {
    let has_labels = |content: &serde_json::Value| content.get("alternatives").is_some();
    if !options.is_empty() && draft.content.as_ref().is_some_and(has_labels) {
        return Err(
            "--content has labels in `alternatives` already, so the options must be ids".to_owned(),
        );
    }
    for (place, option) in options.iter().enumerate() {
        if options[..place]
            .iter()
            .any(|other| other.name == option.name)
        {
            return Err(plain(&format!(
                "the option “{}” is named twice",
                option.name
            )));
        }
        draft.add_option(&option.name, option.cost);
    }
    Ok(())
}

fn parse_list(text: &str) -> Result<OptionList, String> {
    let has_space = |wanted| {
        text.split(',')
            .skip(1)
            .any(|it| it.starts_with(' ') == wanted)
    };
    Ok(OptionList {
        options: text
            .split(',')
            .map(parse_option)
            .collect::<Result<_, _>>()?,
        has_mixed_commas: has_space(true) && has_space(false),
    })
}

/// Parses an option, such as `tea`, or `bench=60` with its cost.
fn parse_option(text: &str) -> Result<TypedOption, String> {
    let Some((name, cost)) = text.rsplit_once('=') else {
        return TypedOption::new(text, None);
    };
    let cost = cost
        .trim()
        .parse()
        .map_err(|_| "a cost is a whole number")?;
    TypedOption::new(name, Some(cost))
}

/// Fails if the cluster does not know a document's settings for the count. Below level 3 it would ignore them.
pub(super) async fn check_level(client: &Client, document: &str) -> Result<(), Failure> {
    let settings = Document::read(document).map(|document| document.counting().to_json());
    let names: Vec<_> = settings
        .iter()
        .flatten()
        .map(|(name, _)| format!("`{name}`"))
        .collect();
    if names.is_empty() {
        return Ok(());
    }
    let (level, needed) = (
        client.status().await?.value.level()?.number,
        Level::Six.number(),
    );
    if level >= needed {
        return Ok(());
    }
    Err(Failure::say(
        Exit::Failed,
        format_args!(
            "the cluster is at level {level}, but a proposal with {} needs level {needed} or later \
             (`aegis status` shows the level)",
            aegis_explain::joined(&names)
        ),
    ))
}
