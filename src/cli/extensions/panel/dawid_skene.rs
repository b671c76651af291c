//! The method of Dawid and Skene (1979) for two answers. It estimates the truth and each voter's error rates in turn, from
//! the answers to all questions at once. It is never told the truth.

const ITERATIONS: usize = 50;
/// Each count begins with this, so that no rate is 0 or 1.
const PRIOR_COUNT: f64 = 0.5;

/// Returns the likelier answer to each question. `questions` has the answers of the same voters to each question.
pub(super) fn estimate(questions: &[Vec<Option<bool>>]) -> Vec<bool> {
    let share_of_yes = |answers: &Vec<Option<bool>>| {
        let (yes, all) = answers.iter().flatten().fold((0.0, 0.0), |(yes, all), it| (yes + f64::from(*it), all + 1.0));
        if all > 0.0 { yes / all } else { 0.5 }
    };
    let mut beliefs: Vec<f64> = questions.iter().map(share_of_yes).collect();
    for _ in 0..ITERATIONS {
        // For each voter and answer, how often it was given when the truth was no, and when it was yes.
        let mut counts = vec![[[PRIOR_COUNT; 2]; 2]; questions.first().map_or(0, Vec::len)];
        for (answers, belief) in questions.iter().zip(&beliefs) {
            for (counts, answer) in counts.iter_mut().zip(answers) {
                if let Some(answer) = answer {
                    let [if_no, if_yes] = &mut counts[usize::from(*answer)];
                    (*if_no, *if_yes) = (*if_no + 1.0 - belief, *if_yes + belief);
                }
            }
        }
        let log_ratios = |[no, yes]: [[f64; 2]; 2]| {
            [no, yes].map(|[if_no, if_yes]| (if_yes / (no[1] + yes[1]) * (no[0] + yes[0]) / if_no).ln())
        };
        let evidence: Vec<[f64; 2]> = counts.into_iter().map(log_ratios).collect();
        let (yes, no) = beliefs.iter().fold((PRIOR_COUNT, PRIOR_COUNT), |(yes, no), it| (yes + it, no + 1.0 - it));
        for (answers, belief) in questions.iter().zip(&mut beliefs) {
            let given = evidence.iter().zip(answers).filter_map(|(of, answer)| Some(of[usize::from((*answer)?)]));
            *belief = 1.0 / (1.0 + (-(yes / no).ln() - given.sum::<f64>()).exp());
        }
    }
    beliefs.into_iter().map(|belief| belief > 0.5).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn three_good_voters_are_found_among_six_coins() {
        let mut random = fastrand::Rng::with_seed(1);
        let truths: Vec<bool> = (0..400).map(|_| random.bool()).collect();
        let mut answers = |truth: bool| {
            Vec::from_iter((0..9).map(|voter| Some(truth == (random.u8(..100) < if voter < 3 { 95 } else { 50 }))))
        };
        let estimated = estimate(&Vec::from_iter(truths.iter().map(|truth| answers(*truth))));
        let right = estimated.iter().zip(&truths).filter(|(estimated, truth)| estimated == truth).count();
        // The majority of the three is right in 99 % of the questions, and that of all nine in 86 %.
        assert!(right >= 388, "{right} of 400");
    }
}
