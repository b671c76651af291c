//! Explains what a secret vote waits for, and why it is repeated.

use aegis_answers::proposals::{SecretRound, SecretRoundStage};
use aegis_language::{Text, t};

/// Says why the round takes no ballots. Returns `None` while it is open.
pub fn closed_round(round: &SecretRound) -> Option<Text> {
    match round.stage {
        SecretRoundStage::Open => None,
        SecretRoundStage::Sealed => Some(t!("secret-closed-waits-decrypt", seats = Text::series(&round.waits_for))),
        SecretRoundStage::Void => Some(t!("secret-closed-waits-new")),
    }
}

/// Says why everybody has to vote again. Returns `None` in the first round.
pub fn repeated_round(round: &SecretRound) -> Option<Text> {
    let why = match round.repeated.as_deref()? {
        "restore" => t!("secret-cluster-restored-from-backup"),
        "appeal" => t!("secret-appeal-upheld"),
        "omission" => t!("secret-count-left-out"),
        "administrator" => t!("secret-administrator-restarted-vote"),
        _ => t!("secret-vote-repeated"),
    };
    Some(t!("secret-earlier-ballots-do", why))
}

/// Warns that the result depends on fewer seats than usual. Returns `None` if every seat has a share of the key.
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
pub fn ignored_delegations(count: u64) -> Text {
    t!("secret-delegation-does-delegations", count)
}
