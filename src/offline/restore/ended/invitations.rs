//! Finds the invitations that were revoked, refused or replaced after a snapshot was made.

use aegis_ledger::acts::RevokeInvitation;
use aegis_ledger::{
    Archive, ArchiveError, Command, InvitationEnd, InvitationPurpose, InvitationsRecord, RecordedInvitation, query,
};

use super::{EndedRight, LaterChanges};

fn is_revoked(invitation: &RecordedInvitation) -> bool {
    let end = invitation.end.map(|(end, _)| end);
    matches!(end, Some(InvitationEnd::Revoked | InvitationEnd::Refused))
}

/// Revokes an agent's invitation again if one of its ended links would work with the snapshot `before`. Somebody who has
/// joined after the snapshot can use their link again, unless they were removed.
pub(super) fn compare_invitations(
    before: &dyn Archive,
    after: &InvitationsRecord,
    is_removed: bool,
    found: &mut LaterChanges,
) -> Result<(), ArchiveError> {
    let id = &after.agent;
    let known = query::invitations_of(before, id)?.map(|record| record.invitations).unwrap_or_default();
    if known.last().is_some_and(is_revoked) {
        return Ok(());
    }
    let is_member = query::agent(before, id)?.is_some();
    if !revives_link(&known, &after.invitations) && (is_member || !is_removed) {
        return Ok(());
    }
    let has_open = known.last().is_some_and(|last| last.end.is_none());
    let what = format!("invitation of {id}");
    if has_open || !is_member {
        let act = RevokeInvitation { agent: id.clone() };
        let command = Command::Act(act.into());
        found.endings.push(EndedRight { what, command });
    } else {
        let advice = "invite this id again, which ends its earlier links";
        found.left.push(format!("{what}: {advice}"));
    }
    Ok(())
}

/// Returns true if a link works with the invitations `known`, although it has ended according to `later`.
fn revives_link(known: &[RecordedInvitation], later: &[RecordedInvitation]) -> bool {
    match known.last() {
        Some(open) if open.end.is_none() => {
            let same = later.iter().rfind(|later| later.digest == open.digest);
            same.is_none_or(is_revoked)
        }
        // Registrars then accept links without a record, except for replacement links.
        _ => later.iter().any(|later| {
            let replaces = later.purpose == InvitationPurpose::Key && later.asked_by.is_some();
            is_revoked(later) && !replaces && !known.contains(later)
        }),
    }
}

#[cfg(test)]
mod tests {
    use InvitationEnd::{Refused, Revoked, Used};
    use aegis_crypto::Digest;
    use aegis_ledger::{LedgerTime, Role};

    use super::*;

    #[test]
    fn only_links_that_ended_after_the_snapshot_are_revoked_again() {
        type Links<'a> = &'a [(&'a str, Option<InvitationEnd>)];
        let recorded = |links: Links<'_>| -> Vec<_> {
            let links = links.iter().map(|(link, end)| RecordedInvitation {
                digest: Digest::of(link),
                purpose: InvitationPurpose::Join,
                asked_by: None,
                role: Role::Member,
                weight: 1,
                created_at: LedgerTime(0),
                expires_at: LedgerTime(1),
                end: end.map(|end| (end, LedgerTime(0))),
            });
            links.collect()
        };
        let joined: Links<'_> = &[("a", Some(Revoked)), ("b", Some(Used))];
        let cases: [(Links<'_>, Links<'_>, bool); 8] = [
            (&[("a", None)], &[("a", None)], false),
            (&[("a", None)], &[("a", Some(Used))], false),
            (&[("a", None)], &[("a", Some(Refused))], true),
            (&[("a", None)], joined, true),
            (&[("a", Some(Revoked))], joined, false),
            (&[], &[("a", None)], false),
            (&[], joined, true),
            (joined, joined, false),
        ];
        for (known, later, expected) in cases {
            let found = revives_link(&recorded(known), &recorded(later));
            assert_eq!(found, expected, "{known:?}, then {later:?}");
        }
    }
}
