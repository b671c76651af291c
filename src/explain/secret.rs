//! Explains what a secret vote waits for, and why it is repeated.

use aegis_answers::proposals::{SecretRound, SecretRoundStage};

/// Says why the round takes no ballots. Returns `None` while it is open.
#[must_use]
pub fn closed_round(round: &SecretRound) -> Option<String> {
    match round.stage {
        SecretRoundStage::Open => None,
        SecretRoundStage::Sealed => Some(format!(
            "closed, waits for {} to decrypt",
            round.waits_for.join(", ")
        )),
        SecretRoundStage::Void => Some("closed, waits for a new key to begin again".to_owned()),
    }
}

/// Says why everybody has to vote again. Returns `None` in the first round.
#[must_use]
pub fn repeated_round(round: &SecretRound) -> Option<String> {
    let why = match round.repeated.as_deref()? {
        "restore" => "the cluster was restored from a backup",
        "appeal" => "an appeal was upheld",
        "omission" => "the count left out ballots, or voting was too short",
        "administrator" => "an administrator has restarted the vote, or has replaced the committee",
        _ => "the vote is repeated",
    };
    Some(format!(
        "{why}, so earlier ballots do not count and everybody votes again"
    ))
}

/// Warns that the result depends on fewer seats than usual. Returns `None` if every seat has a share of the key.
#[must_use]
pub fn missing_shares(round: &SecretRound) -> Option<String> {
    let seats = round.without_share.join(", ");
    (!seats.is_empty()).then(|| {
        format!(
            "the key of this vote was made without {seats}; until every seat has a share, the result can be delayed \
             if another seat fails"
        )
    })
}

/// Says how many delegations do not count in a secret vote.
#[must_use]
pub fn ignored_delegations(count: u64) -> String {
    match count {
        1 => "1 delegation does not count, since the vote is secret".to_owned(),
        count => format!("{count} delegations do not count, since the vote is secret"),
    }
}
