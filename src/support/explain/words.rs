//! The words for terms that several explanations use.

use aegis_answers::{Extensible, plain};
use aegis_language::{Text, t};
use aegis_ledger::{Category, Status};

/// Names a category, as an adjective.
pub fn category_name(category: Category) -> Text {
    match category {
        Category::Standard => t!("category-standard"),
        Category::Significant => t!("category-significant"),
        Category::Critical => t!("category-critical"),
        Category::Emergency => t!("category-emergency"),
    }
}

/// Tells people who propose or vote what a secret vote relies on.
pub fn secret_warning() -> Text {
    t!("secret-warning")
}

/// Names a status in lower case, as operators know it.
pub fn status_name(status: &Extensible<Status>) -> Text {
    let Some(known) = status.known() else {
        return Text::untranslated(plain(&status.to_string()).replace('_', " "));
    };
    match known {
        Status::Draft => t!("status-draft"),
        Status::Review => t!("status-review"),
        Status::Voting => t!("status-voting"),
        Status::Halted => t!("status-halted"),
        Status::Escalated => t!("status-escalated"),
        Status::Approved => t!("status-approved"),
        Status::Rejected => t!("status-rejected"),
        Status::NoQuorum => t!("status-no-quorum"),
        Status::NoConsensus => t!("status-no-consensus"),
        Status::Expired => t!("status-expired"),
        Status::Cancelled => t!("status-cancelled"),
        Status::Appealed => t!("status-appealed"),
        Status::Implementation => t!("status-implementation"),
        Status::Executed => t!("status-executed"),
        Status::Monitoring => t!("status-monitoring"),
        Status::Closed => t!("status-closed"),
    }
}
