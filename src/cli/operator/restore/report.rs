//! Tells the operator what a restore has changed, and what is left to do.

use aegis_offline::{RestoreResult, SavedMember};

use crate::operator::committee::LOST_KEYS;
use crate::terminal::console::plain;

/// Lists the writes around the moment to which a log was replayed, with their numbers in the audit log.
pub(super) fn cut_text([kept, lost]: &[Vec<String>; 2], has_drafts: bool) -> String {
    let lines = kept.iter().map(|it| ("kept", it)).chain(lost.iter().map(|it| ("lost", it)));
    let lines = String::from_iter(lines.map(|(fate, write)| format!("  {fate}  {}\n", plain(write))));
    if lines.is_empty() {
        return lines;
    }
    let skip = if lost.is_empty() {
        ""
    } else {
        "Later revocations and removals are repeated, unless --before or --skip names their entries.\n"
    };
    let drafts = if has_drafts { "Drafts are not in the log, so they are those of the full backup.\n" } else { "" };
    format!("The entries of the audit log around this moment:\n{lines}{skip}{drafts}")
}

/// Tells the operator what the restore undoes and repeats, and what the restored cluster will destroy.
pub(super) fn ended_text(restored: &RestoreResult) -> String {
    let mut text = format!(
        "New proposals and tokens are numbered from {} on, because lower numbers may have been given after \
         the snapshot.",
        restored.numbers_from
    );
    if let Some(count) = restored.drafts {
        text.push_str(&format!(
            "\nDrafts, threads of comments and shared objects restored: {count}. They have the editors that they had\nin the backup, also those who were removed later. Later drafts and comments are lost."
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
    list("Later changes are taken from this newer data:", &restored.compared);
    let counts = restored.lost.iter().map(|(kind, count)| format!("{kind}: {count}"));
    list("The restore undoes:", &Vec::from_iter(counts));
    list("These decisions are lost:", &restored.lost_decisions);
    list("These writes are lost:", &restored.lost_writes);
    let holders = restored.inventory.iter().filter(|it| it.lost_writes > 0);
    let holders = holders.map(|it| format!("{}: {} writes, the last at {}", it.name, it.lost_writes, it.last_write_at));
    list("This data has them, so you can restore from it instead:", &Vec::from_iter(holders));
    list(
        "These votes are open, even if people have seen a result. Ask their electors to vote again:",
        &restored.open_votes,
    );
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
    list("Not revoked or removed again, as you have asked:", &restored.not_repeated);
    list(
        "These changes from after the snapshot are lost. Check them, and repeat them yourself:",
        &restored.to_end_again,
    );
    list("The restored cluster will erase or delete the following. The commands stop that:", &restored.to_be_destroyed);
    text.push_str(&format!(
        "\nErasures are known up to {}, and revocations up to {}.",
        restored.erasures_known_until, restored.revocations_known_until
    ));
    if restored.has_signers {
        text.push_str(&format!("\nWARNING: {LOST_KEYS}"));
    }
    if !restored.knows_the_end {
        text.push_str(
            "\nWARNING: tokens, keys, agents, roles, delegations and invitations that were revoked or removed after that\ntime \
             work again, and cancelled proposals are open again. Rules for approvals, tiers, policies, deciders,\nlimits and the \
             committee are as they were then, even if they were made stricter later. Repeat these changes,\nor restore with \
             --newer and later data: a node's folder, a newer snapshot or an export of the\naudit log.",
        );
    }
    text
}

pub(super) fn left_behind_text(old: &[SavedMember], restored: &RestoreResult) -> Option<String> {
    let limit = if restored.ended_incarnations.is_empty() {
        "They cannot learn of this restore"
    } else {
        "They stop only if they reach a restored node"
    };
    let warning = "These old nodes must never start again, or they can go on deciding by themselves";
    (!old.is_empty()).then(|| format!("\n{warning}. {limit}:\n{}", members_text(old)))
}

pub(super) fn members_text(members: &[SavedMember]) -> String {
    let lines = members.iter().map(|member| {
        let role = if member.voter { "with" } else { "without" };
        format!("  node {} at {}, {role} a vote", member.id, plain(&member.api_address))
    });
    lines.collect::<Vec<_>>().join("\n")
}
