//! Budgets: the options with the most votes are funded first.

use super::winners::by_power;
use super::{OptionNo, Winners};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GreedyRule {
    /// Whether the count goes on after an option that does not fit.
    pub skips: bool,
    /// An option with a lower score is not funded.
    pub score_min: u128,
}

/// Funds options in the order of their scores, and equal ones in the order of their ids. Options are tied if that order has
/// kept one of them from money that another one got.
pub fn greedy(costs: &[u64], budget: u64, scores: &[u128], rule: GreedyRule) -> Winners {
    let cost = |option: OptionNo| costs.get(option.index()).copied().unwrap_or(u64::MAX);
    let scores = scores.iter().map(|score| if *score < rule.score_min { 0 } else { *score });
    let (mut left, mut winners, mut has_stopped) = (budget, Winners::default(), false);
    for group in by_power(scores) {
        let before = left;
        let mut is_tied = false;
        for option in &group {
            match left.checked_sub(cost(*option)).filter(|_| !has_stopped) {
                Some(rest) => {
                    left = rest;
                    winners.elected.push(*option);
                }
                None => {
                    has_stopped = !rule.skips;
                    is_tied |= cost(*option) <= before || (has_stopped && left < before);
                }
            }
        }
        if is_tied {
            winners.tied.extend(group);
        }
        if has_stopped {
            break;
        }
    }
    winners.tied.sort_unstable();
    winners
}
