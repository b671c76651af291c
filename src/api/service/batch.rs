//! Batches of items. Each item is accepted or refused on its own, and some are refused before they reach the log.

use aegis_ledger::BATCH_MAX;

use crate::problem::Problem;

/// Fails if a batch is empty or has more than [`BATCH_MAX`] items.
pub(crate) fn check_len(field: &str, len: usize) -> Result<(), Problem> {
    if (1..=BATCH_MAX).contains(&len) {
        return Ok(());
    }
    let reason = format!("it has {len} items, but it must have 1 to {BATCH_MAX}");
    Err(Problem::invalid_field(field, reason))
}

/// The positions of a batch's items, with the errors of those that were refused already.
pub(crate) struct BatchPositions(Vec<Result<(), Problem>>);

/// Separates the items that were not refused yet.
pub(crate) fn split<T>(items: Vec<Result<T, Problem>>) -> (Vec<T>, BatchPositions) {
    let mut remaining = Vec::with_capacity(items.len());
    let positions = items.into_iter().map(|item| item.map(|item| remaining.push(item))).collect();
    (remaining, BatchPositions(positions))
}

impl BatchPositions {
    /// Inserts the results of the remaining items at their positions, and counts all errors.
    pub(crate) fn fill<T, E: Into<Problem>>(
        self,
        receipts: Vec<Result<T, E>>,
    ) -> Result<Vec<Result<T, Problem>>, Problem> {
        let mut receipts = receipts.into_iter();
        self.0
            .into_iter()
            .map(|position| {
                let result = match position {
                    Ok(()) => receipts.next().ok_or_else(Problem::wrong_receipt)?.map_err(Into::into),
                    Err(problem) => Err(problem),
                };
                Ok(result.inspect_err(Problem::count))
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::Refusal;

    use super::*;

    #[test]
    fn results_keep_the_order_of_the_batch() {
        let failed = || Err(Problem::not_found("early"));
        let (remaining, positions) = split(vec![Ok(1), failed(), Ok(2), Ok(3), failed()]);
        assert_eq!(remaining, [1, 2, 3]);
        let refusal = Refusal::UnknownVoter { agent: "late".to_owned() };
        let merged = positions.fill(vec![Ok(10), Err(refusal), Ok(30)]).unwrap();
        let shown: Vec<_> =
            merged.iter().map(|item| item.as_ref().map_err(|problem| problem.code().as_str())).collect();
        assert_eq!(shown, [Ok(&10), Err("not_found"), Err("unknown_voter"), Ok(&30), Err("not_found"),]);
    }

    #[test]
    fn missing_results_are_an_error() {
        let (_, positions) = split(vec![Ok(1), Ok(2)]);
        assert_eq!(positions.fill(vec![Ok::<_, Refusal>(10)]).unwrap_err().status(), 500);
    }
}
