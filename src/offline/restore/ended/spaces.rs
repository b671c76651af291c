//! Compares the spaces: their names, limits and policies, and their rules of retention.

use std::collections::BTreeMap;

use aegis_ledger::acts::{ChoosePolicy, LimitSpace, RemoveSpace, SetBallotRetention, SetRetention};
use aegis_ledger::{
    Archive, ArchiveError, BallotRetentionRecord, Category, DEFAULT_SPACE, Name, Policies, Quota, Record as _,
    RetentionRecord, SpaceId, SpaceRecord,
};

use super::LaterChanges;
use super::strictness::is_as_strict;
use super::tables::{RowPair, States};

/// The name of a space in the snapshot, or `None` for `default`.
pub(super) struct SpaceName(pub(super) Option<Name>);

impl SpaceName {
    /// Returns the words that follow the name of something in the space.
    pub(super) fn suffix(&self) -> String {
        let name = self.0.iter();
        name.map(|name| format!(" in the space {name}")).collect()
    }

    /// Returns the advice to repeat an act of an owner. Without the options, it would change the space `default`.
    pub(super) fn by_owner(&self, act: &str) -> String {
        let options = self.0.iter().map(|name| format!(" --space {name} --agent OWNER --key FILE"));
        format!("an owner repeats it: aegis {act}{}", options.collect::<String>())
    }

    fn name(&self) -> Name {
        let default = || DEFAULT_SPACE.parse().expect("`default` is a name");
        self.0.clone().unwrap_or_else(default)
    }
}

pub(super) fn names_of_spaces(archive: &dyn Archive) -> Result<BTreeMap<Option<SpaceId>, SpaceName>, ArchiveError> {
    let mut names = BTreeMap::from([(None, SpaceName(None))]);
    names.extend(SpaceRecord::all(archive)?.into_iter().map(|it| (Some(it.id), SpaceName(Some(it.name)))));
    Ok(names)
}

pub(super) fn compare(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let policies = Policies::read(states.before)?;
    for RowPair { before, after, .. } in states.changed::<SpaceRecord>()? {
        match (before, after) {
            (None, Some(after)) if after.is_deleted => {}
            (Some(before), Some(after)) => {
                compare_limits(&before, after.quota, found);
                compare_policies(&before, &after, &policies, found);
                let (old, new) = (&before.name, &after.name);
                if old != new {
                    found.left.push(format!("the space {old} was renamed: aegis space rename {old} {new}"));
                }
            }
            (Some(SpaceRecord { name: space, .. }), None) => {
                found.repeat(format!("space {space}"), RemoveSpace { space })
            }
            (None, Some(SpaceRecord { name, is_public, .. })) => {
                let public = if is_public { " --public" } else { "" };
                found.left.push(format!(
                    "the space {name} was created, and is lost with its members and rules: aegis space create {name}{public}"
                ));
            }
            (None, None) => {}
        }
    }
    compare_retention(states, found)?;
    compare_ballot_rules(states, found)
}

fn compare_limits(before: &SpaceRecord, after: Quota, found: &mut LaterChanges) {
    let lower = |limit: fn(&Quota) -> Option<u32>| limit(&before.quota).into_iter().chain(limit(&after)).min();
    let lowest = Quota {
        members: lower(|it| it.members),
        open_proposals: lower(|it| it.open_proposals),
        ballots_a_day: lower(|it| it.ballots_a_day),
        megabytes: lower(|it| it.megabytes),
    };
    let act = |quota: Quota| LimitSpace {
        space: before.name.clone(),
        members: quota.members,
        open_proposals: quota.open_proposals,
        ballots_a_day: quota.ballots_a_day,
        megabytes: quota.megabytes,
    };
    if lowest != before.quota {
        found.repeat(format!("limits of the space {}", before.name), act(lowest));
    }
    if lowest != after {
        found.name(&format!("limits of the space {} were raised", before.name), act(after));
    }
}

fn compare_policies(before: &SpaceRecord, after: &SpaceRecord, policies: &Policies, found: &mut LaterChanges) {
    for category in Category::ALL {
        let policy = after.policies.get(&category);
        if before.policies.get(&category) == policy {
            continue;
        }
        let [old, new] = [before, after].map(|space| policies.chosen(Some(space), category));
        let what = format!("policy of the space {} for the category {}", before.name, category.as_str());
        let act = ChoosePolicy { space: before.name.clone(), category, policy: policy.cloned() };
        if is_as_strict(new, old) {
            found.repeat(what, act)
        } else {
            found.name(&format!("the {what} was changed"), act)
        }
    }
}

/// A longer time is repeated too, since the old rule would erase texts that an owner has decided to keep.
fn compare_retention(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let spaces = names_of_spaces(states.before)?;
    for RowPair { before, after, .. } in states.changed::<RetentionRecord>()? {
        let [old, days] = [&before, &after].map(|rule| rule.as_ref().map(|rule| rule.days));
        let rule = after.or(before).filter(|_| old != days);
        if let Some(RetentionRecord { space, category, .. }) = rule
            && let Some(space) = spaces.get(&space)
        {
            let what = format!("retention of texts of the category {}{}", category.as_str(), space.suffix());
            found.repeat(what, SetRetention { space: space.name(), category, days });
        }
    }
    Ok(())
}

fn compare_ballot_rules(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let spaces = names_of_spaces(states.before)?;
    for RowPair { before, after, .. } in states.changed::<BallotRetentionRecord>()? {
        let [old, days] = [&before, &after].map(|it| Some(it.as_ref()?.rule.as_ref()?.days));
        if let Some(space) = after.filter(|_| old != days).and_then(|it| spaces.get(&it.space)) {
            let what = format!("retention of ballots{}", space.suffix());
            found.repeat(what, SetBallotRetention { space: space.name(), days });
        }
    }
    Ok(())
}
