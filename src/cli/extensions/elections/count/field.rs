//! The options that name candidates: who has withdrawn, which option means "none of these", and the order of a lot.

use aegis_elections::Election;
use aegis_explain::{ElectionFigures, OptionCount};
use aegis_ledger::count::OptionNo;
use clap::Args;

use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Default, Args)]
pub(super) struct FieldArgs {
    /// Count without this candidate, so that later choices move up; can be repeated
    #[arg(long, value_name = "NAME")]
    pub(super) withdraw: Vec<String>,
    /// The option that means "none of these"; a seat that it wins stays empty, and so do later ones
    #[arg(long, value_name = "NAME", hide_short_help = true)]
    none_of_these: Option<String>,
    /// The order that was drawn by lot to break ties, with commas between the names; the first wins
    #[arg(long, value_name = "NAMES", conflicts_with = "tie", hide_short_help = true)]
    lot: Vec<String>,
}

/// The candidates with a special part in a count.
#[derive(Default)]
pub(super) struct CandidateField {
    pub(super) withdrawn: Vec<String>,
    pub(super) none_of_these: Option<OptionNo>,
    pub(super) lot: Vec<OptionNo>,
}

impl FieldArgs {
    pub(super) const fn has_lot(&self) -> bool {
        !self.lot.is_empty()
    }

    /// Removes the withdrawn candidates from the election, and puts the others into the order that breaks ties.
    pub(super) fn apply(&self, election: &mut Election) -> Result<CandidateField, Failure> {
        let unknown = |flag| move |error| Failure::say(Exit::Usage, format_args!("{flag} {error}"));
        let withdrawn = election.find_all(&self.withdraw).map_err(unknown("--withdraw"))?;
        if withdrawn.len() == election.candidates.len() {
            return Err(Failure::say(Exit::Usage, "--withdraw leaves no candidate"));
        }
        let names = withdrawn.iter().map(|option| election.name(*option).to_owned()).collect();
        if !withdrawn.is_empty() {
            election.withdraw(&withdrawn);
        }
        let none = self.none_of_these.as_deref().map(|name| election.find(name));
        let none = none.transpose().map_err(unknown("--none-of-these"))?;
        let mut lot = election.find_all(&self.lot).map_err(unknown("--lot"))?;
        lot.retain(|option| Some(*option) != none);
        // A candidate must beat "none of these", so that option wins every tie.
        let first: Vec<_> = none.into_iter().chain(lot).collect();
        if !first.is_empty() {
            election.favour(&first);
        }
        let mut places = (0..).map(OptionNo).take(first.len());
        Ok(CandidateField { withdrawn: names, none_of_these: none.and_then(|_| places.next()), lot: places.collect() })
    }
}

impl CandidateField {
    pub(super) const fn has_tie_order(&self) -> bool {
        self.none_of_these.is_some() || !self.lot.is_empty()
    }

    /// Refuses a lot that leaves a tie to the ids, if the winners depend on ties. `tied` are the options that can win.
    pub(super) fn check_lot(&self, election: &Election, count: &OptionCount, tied: &[OptionNo]) -> Result<(), Failure> {
        if self.lot.is_empty() || tied.is_empty() {
            return Ok(());
        }
        let ties: Vec<&[OptionNo]> = match count {
            OptionCount::Election(count) => match &count.figures {
                ElectionFigures::Runoff(runoff) => {
                    let ties = runoff.rounds.iter().filter_map(|round| round.elimination.as_ref()?.tie.as_ref());
                    ties.filter(|tie| tie.by_id).map(|tie| tie.options.as_slice()).collect()
                }
                ElectionFigures::Stv(stv) => {
                    let ties = stv.stages.iter().filter_map(|stage| stage.transfer.as_ref()?.tie.as_ref());
                    ties.filter(|tie| tie.by_id).map(|tie| tie.options.as_slice()).collect()
                }
                _ => vec![tied],
            },
            _ => vec![tied],
        };
        let is_open = |option: &&OptionNo| !self.lot.contains(option) && Some(**option) != self.none_of_these;
        let mut open =
            ties.into_iter().map(|tie| Vec::from_iter(tie.iter().filter(is_open).map(|it| election.name(*it))));
        match open.find(|names| names.len() > 1) {
            None => Ok(()),
            Some(names) => {
                let text = format!("the lot does not decide the tie between {names:?}");
                Err(Failure::say(Exit::Usage, text).advise("draw their order too, and add them to --lot"))
            }
        }
    }

    pub(super) fn remarks(&self, election: &Election) -> Vec<String> {
        let withdrawn = self.withdrawn.iter().map(|name| format!("{name} has withdrawn and is not counted."));
        let none = self.none_of_these.map(|option| {
            format!("{} means \"none of these\", and wins every tie that is not left undecided.", election.name(option))
        });
        let drawn: Vec<_> = self.lot.iter().map(|option| election.name(*option)).collect();
        let lot =
            (!drawn.is_empty()).then(|| format!("The order for ties was drawn by lot: {}.", drawn.join(", then ")));
        withdrawn.chain(none).chain(lot).collect()
    }
}
