//! Writes a command as an operator types it.

use std::fmt::Display;

use aegis_ledger::{Act, Command};

pub(super) fn list(items: &[impl Display]) -> String {
    let items: Vec<_> = items.iter().map(ToString::to_string).collect();
    items.join(",")
}

/// Returns `None` for a command that needs a file, or that a restore never gives.
pub(in crate::restore) fn typed(command: &Command) -> Option<String> {
    let words = match command {
        Command::RevokeToken { token } => format!("token revoke {token}"),
        Command::RemoveAgent { agent } => format!("agent remove {agent}"),
        Command::Step { proposal, .. } => format!("proposal cancel {proposal}"),
        Command::Act(Act::EndKey(it)) => format!("agent revoke-key {} {}", it.agent, it.kid),
        Command::Act(Act::GrantRole(it)) => format!("space role {} {}", it.agent, it.role),
        Command::Act(Act::DismissOperator(it)) => format!("agent dismiss-operator {}", it.agent),
        Command::Act(Act::LeaveGroup(it)) => {
            format!("space group {} {} --leave", it.group, it.agent)
        }
        Command::Act(Act::RevokeInvitation(it)) => {
            format!("registrar revoke-invitation {}", it.agent)
        }
        Command::Act(Act::RemoveSpace(it)) => format!("space remove {}", it.space),
        Command::Act(Act::ChoosePolicy(it)) => {
            let policy = it.policy.as_ref().map(|policy| format!(" {policy}"));
            format!("space policy {} {}{}", it.space, it.category.as_str(), policy.unwrap_or_default())
        }
        Command::Act(Act::SetRetention(it)) => {
            let days = it.days.map(|days| format!(" --days {days}"));
            format!("erasure set-retention {} {}{}", it.space, it.category.as_str(), days.unwrap_or_default())
        }
        Command::Act(Act::SetBallotRetention(it)) => {
            let days = it.days.map(|days| format!(" --days {days}"));
            format!("erasure set-ballot-retention {}{}", it.space, days.unwrap_or_default())
        }
        Command::Act(Act::LimitSpace(it)) => {
            let limits = [
                ("members", it.members),
                ("open-proposals", it.open_proposals),
                ("ballots-a-day", it.ballots_a_day),
                ("megabytes", it.megabytes),
            ];
            let limits = limits.map(|(name, limit)| match limit {
                Some(limit) => format!("--{name} {limit}"),
                None => format!("--{name} none"),
            });
            format!("space quota {} {}", it.space, limits.join(" "))
        }
        _ => return None,
    };
    Some(format!("aegis {words}"))
}
