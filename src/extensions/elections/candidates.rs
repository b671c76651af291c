//! Finds candidates by what the user calls them, removes them, and changes their order.

use aegis_ledger::count::OptionNo;

use super::fault::listed;
use super::names::key;
use super::{BudgetScoring, Candidate, Election};

#[derive(Debug, thiserror::Error)]
#[error("{given:?} does not name one candidate; the candidates are {candidates}")]
pub struct UnknownCandidate {
    given: String,
    candidates: String,
}

impl Election {
    /// Finds a candidate by the name or the id, or by words that only one name has.
    pub fn find(&self, given: &str) -> Result<OptionNo, UnknownCandidate> {
        let wanted = key(given);
        let only = |fits: &dyn Fn(&Candidate) -> bool| {
            let numbered = (0..).map(OptionNo).zip(&self.candidates);
            let mut found = numbered.filter(|(_, candidate)| fits(candidate));
            found.next().filter(|_| found.next().is_none())
        };
        let found = only(&|it| it.name == given)
            .or_else(|| only(&|it| key(&it.name) == wanted))
            .or_else(|| only(&|it| it.id.as_str() == wanted))
            .or_else(|| only(&|it| format!(" {} ", key(&it.name)).contains(&format!(" {wanted} "))));
        found.map(|(option, _)| option).ok_or_else(|| UnknownCandidate {
            given: given.to_owned(),
            candidates: listed(self.candidates.iter().map(|it| format!("{:?}", it.name))),
        })
    }

    /// Like [`Self::find`], but a text can also have several names with commas between them.
    pub fn find_all(&self, given: &[String]) -> Result<Vec<OptionNo>, UnknownCandidate> {
        let mut all = Vec::new();
        for text in given {
            let found = match self.find(text) {
                Ok(option) => vec![option],
                Err(_) => text.split(',').map(|part| self.find(part.trim())).collect::<Result<_, _>>()?,
            };
            for option in found {
                if !all.contains(&option) {
                    all.push(option);
                }
            }
        }
        Ok(all)
    }

    pub fn name(&self, option: OptionNo) -> &str {
        &self.candidates[usize::from(option.0)].name
    }

    /// Removes candidates from the election and its ballots, so that later choices move up.
    pub fn withdraw(&mut self, withdrawn: &[OptionNo]) {
        self.keep(&self.options_without(withdrawn));
    }

    /// Moves candidates to the front, so that they win ties in this order.
    pub fn favour(&mut self, first: &[OptionNo]) {
        self.keep(&[first, &self.options_without(first)].concat());
    }

    fn options_without(&self, others: &[OptionNo]) -> Vec<OptionNo> {
        let options = (0..).map(OptionNo).take(self.candidates.len());
        options.filter(|option| !others.contains(option)).collect()
    }

    /// Keeps only these candidates, in this order.
    fn keep(&mut self, order: &[OptionNo]) {
        fn picked<T: Clone>(items: &[T], order: &[OptionNo]) -> Vec<T> {
            order.iter().map(|option| items[usize::from(option.0)].clone()).collect()
        }
        let mut numbers = vec![None; self.candidates.len()];
        for (number, option) in (0..).map(OptionNo).zip(order) {
            numbers[usize::from(option.0)] = Some(number);
        }
        self.remarks.blank += self.ballots.renumber(&numbers, self.has_categories);
        self.candidates = picked(&self.candidates, order);
        if let Some(budget) = &mut self.budget {
            budget.costs = picked(&budget.costs, order);
            if let BudgetScoring::Points(points) = &mut budget.scoring {
                *points = picked(points, order);
            }
        }
    }
}
