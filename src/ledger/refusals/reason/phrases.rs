//! The parts of the texts of reasons that depend on a value. As in those texts, level 1 needs the same words as before.

use crate::types::{Condition, Method, Name, OptionId, SeatName, SpaceId};

pub(super) fn own_space(own: Option<&SpaceId>) -> String {
    match own {
        Some(own) => format!("its author is of the space {own}, which the document has to name"),
        None => "its author is of no space but `default`; leave it out".to_owned(),
    }
}

pub(super) fn no_joint_key(missing: &[SeatName]) -> String {
    let seats: Vec<_> = missing.iter().map(SeatName::as_str).collect();
    match seats.as_slice() {
        [] => "the committee has no joint key ready; try again in a few seconds".to_owned(),
        seats => format!("the committee has no joint key ready, and waits for the seats {}", seats.join(", ")),
    }
}

pub(super) fn ask_again(rule: &Name) -> String {
    format!("GET /approval-rules/{rule}?requester= has what a request must say")
}

pub(super) fn rounds_text(rounds: u32) -> String {
    match rounds {
        1 => "a round".to_owned(),
        _ => format!("{rounds} rounds"),
    }
}

pub(super) fn together(conditions: &[Condition]) -> String {
    let words = conditions.iter().map(|condition| format!("`{}` {}", condition.field, condition.is.as_json()));
    words.collect::<Vec<_>>().join(" and ")
}

/// What a ballot can contain under a voting method.
pub(super) const fn choice_of(method: Method, has_options: bool) -> &'static str {
    match method {
        Method::SimpleMajority
        | Method::SuperMajority
        | Method::Unanimous
        | Method::ConfidenceWeighted
        | Method::KOfN => "`choice` with for, against or abstain",
        Method::Quadratic if !has_options => {
            "`allocation` with the credits for one side, like {\"for\": 25}, or `choice` with abstain"
        }
        Method::Quadratic => "`allocation` with credits for options, or `choice` with abstain",
        Method::Plurality => "`choice` with an option or abstain",
        Method::Approval | Method::Budget => "`approvals` with the options approved of, or `choice` with abstain",
        Method::RankedChoice | Method::Condorcet => "`ranking` with options from the best on, or `choice` with abstain",
    }
}

pub(super) fn possible_truths(options: &[OptionId]) -> String {
    match options {
        [] => "use `for` or `against`".to_owned(),
        _ => format!("use one of the options: {}", Vec::from_iter(options.iter().map(OptionId::as_str)).join(", ")),
    }
}
