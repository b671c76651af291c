//! Tells the operator what a restore has changed, and what is left to do.

use aegis_node::offline::{RestoreResult, SavedMember};

use crate::operator::committee::LOST_KEYS;
use crate::terminal::console::plain;

/// Tells the operator what was ended after the snapshot, and from which number on new proposals and tokens are
/// numbered.
pub(super) fn ended_text(restored: &RestoreResult, is_known: bool) -> String {
    let mut text = format!(
        "New proposals and tokens are numbered from {} on, because lower numbers may have been given after \
         the snapshot.\nBallots that were cast after the snapshot are lost: ask people to vote again on open proposals.",
        restored.numbers_from
    );
    if let Some(count) = restored.drafts {
        text.push_str(&format!(
            "\nDrafts, threads of comments and shared objects restored: {count}. They have the editors that they had\nin the backup, also those who were removed later."
        ));
    }
    let mut list = |heading: &str, items: &[String]| {
        if !items.is_empty() {
            text.push_str(&format!("\n{heading}"));
            for item in items {
                text.push_str(&format!("\n  {}", plain(item)));
            }
        }
    };
    list(
        "These secret votes begin again with new keys. None of their ballots counts, so ask all electors to vote again:",
        &restored.repeated_votes,
    );
    list(
        "These votes of meetings are cancelled, even if people have seen a result. Tell their chairs:",
        &restored.cancelled_votes,
    );
    list(
        "These proposals go on as soon as the nodes start, without the ballots, appeals and rulings that are lost. Their\n\
         outcome may differ from the one that people have seen, so tell the electors:",
        &restored.overdue,
    );
    list(
        "Revoked or removed again, or made stricter again, because this had happened after the snapshot:",
        &restored.ended_again,
    );
    list(
        "These changes from after the snapshot are lost. Check them, and repeat them yourself:",
        &restored.to_end_again,
    );
    if restored.has_signers {
        text.push_str(&format!("\nWARNING: {LOST_KEYS}"));
    }
    if !is_known {
        text.push_str(
            "\nWARNING: tokens, keys, agents, roles, delegations and invitations that were revoked or removed after the\nsnapshot \
             work again, and cancelled proposals are open again. Rules for approvals, tiers, policies, deciders,\nlimits and the \
             committee are as they were then, even if they were made stricter later. Repeat these changes,\nor restore with \
             --newer and data from after the snapshot: a node's folder, a newer snapshot or an export of the\naudit log.",
        );
    }
    text
}

pub(super) fn members_text(members: &[SavedMember]) -> String {
    let lines = members
        .iter()
        .map(|member| format!("  node {} {}", member.id, place(member)));
    lines.collect::<Vec<_>>().join("\n")
}

pub(super) fn place(member: &SavedMember) -> String {
    let role = if member.voter { "with" } else { "without" };
    format!("at {}, {role} a vote", plain(&member.api_address))
}
