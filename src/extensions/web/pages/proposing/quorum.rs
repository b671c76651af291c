//! The quorum of a new proposal. A document has only a share, so a number of people becomes a share of today's electors.

use aegis_answers::people::{self, NamedAgent};
use aegis_language::{Text, t};
use aegis_ledger::{Policy, Ratio, Role, Standing};
use serde_json::{Value, json};

use super::fields::{FieldError, ProposalFields};
use crate::api::{Api, ApiError, read_if_visible};
use crate::people::Names;
use crate::shell::Shell;

/// Reads a number of people, like `4` or `at least 4 members`.
pub(super) fn people_in(typed: &str) -> Option<u64> {
    const UNITS: [&str; 9] = ["", "member", "members", "person", "persons", "people", "voter", "voters", "votes"];
    let typed = typed.to_lowercase();
    let typed = typed.strip_prefix("at least").unwrap_or(&typed).trim();
    let number = typed.trim_end_matches(char::is_alphabetic);
    let has_unit = UNITS.contains(&typed.strip_prefix(number)?);
    number.trim_end().parse().ok().filter(|_| has_unit)
}

/// The number of those who could vote on a proposal if it opened now.
#[derive(Clone, Copy)]
pub(super) struct Electors(pub(super) u64);

impl Electors {
    /// Returns `None` if the reader may not list them.
    pub(super) async fn count(api: &dyn Api, shell: &Shell, fields: &ProposalFields) -> Result<Option<Self>, ApiError> {
        let mut named = fields.all("who");
        if !named.is_empty() {
            named.sort_unstable();
            named.dedup();
            let names = Names::read(api, &named).await?;
            let may_vote = |agent: &&NamedAgent| {
                agent.role != Role::Reader && agent.status.known().is_some_and(Standing::may_vote)
            };
            let agents = named.iter().filter_map(|id| names.agent(id));
            return Ok(Some(Self(agents.filter(may_vote).count() as u64)));
        }
        let groups = fields.has("group").then(|| fields.all("group").join(","));
        let list = people::LIST.target().with("space", shell.space_name()).with("may_vote", true).with("limit", 1);
        let list = list.with_some("group", groups).with_some("type", fields.has("people").then_some("human"));
        Ok(read_if_visible(api, list).await?.map(|found| Self(found.total)))
    }

    /// Says how many must vote, like `at present 3 of 6`.
    pub(super) fn needed(self, quorum: Ratio, policy: &Policy) -> Text {
        let needed = quorum.ceil_of(self.0).max(policy.quorum_heads_min);
        t!("propose-present", electors = self.0, needed)
    }
}

/// Turns a number of people into the quorum of a document.
pub(super) fn share_of(people: u64, electors: Option<Electors>) -> Result<Value, FieldError> {
    let text = match electors {
        Some(Electors(size)) if (1..=size).contains(&people) => {
            return Ok(json!(format!("{people}/{size}")));
        }
        Some(Electors(size)) => {
            t!("propose-present-can-vote", size)
        }
        None => t!("propose-write-how-many-must-vote"),
    };
    Err(FieldError { field: "quorum", text })
}

/// The error for a quorum that is lower than that of the policy.
pub(super) fn too_low(policy: &Policy, electors: Option<Electors>) -> FieldError {
    let least = policy.quorum_minimum;
    let percent = least.ceil_of(100);
    let text = match electors {
        Some(Electors(size)) => t!("propose-you-can-only", people = least.ceil_of(size), percent),
        None => t!("propose-you-can-only-ask", percent),
    };
    FieldError { field: "quorum", text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_whole_number_without_a_sign_is_a_number_of_people() {
        for typed in ["4", "4 members", "4people", "At least 4 Voters"] {
            assert_eq!(people_in(typed), Some(4), "{typed}");
        }
        for typed in ["", "4 %", "4 percent", "4/6", "4 of 6", "0.4", "half", "> 4"] {
            assert_eq!(people_in(typed), None, "{typed}");
        }
    }
}
