//! Compares the rules for approvals and the tiers, which only the owners of a space can set.
//!
//! The operator cannot sign for an owner. So the stricter rows are copied without a command, like revoked delegations.

use std::collections::BTreeMap;

use aegis_answers::quoted;
use aegis_ledger::{
    ApprovalRuleRecord, Archive, ArchiveError, Change, Demand, Name, Record as _, SpaceId, Table, Tier, TierSet,
    TiersRecord, key, query,
};

use super::spaces::{SpaceName, names_of_spaces};
use super::tables::States;
use super::typed::list;
use super::{LaterChanges, RepeatedRow};

pub(super) fn compare(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let spaces = names_of_spaces(states.before)?;
    let (mut before, after) = (newest_rules(states.before)?, newest_rules(states.after)?);
    for (id, after) in after {
        if let Some(space) = spaces.get(&after.space) {
            let before = before.remove(&id).filter(|it| it.ended_at.is_none());
            compare_rule(before.as_ref(), &after, space, found);
        }
    }
    for (id, space) in &spaces {
        compare_requirement(states, id.as_ref(), space, found)?;
        compare_tiers(states, id.as_ref(), space, found)?;
        compare_demands(states, id.as_ref(), space, found)?;
    }
    Ok(())
}

fn compare_demands(
    states: States<'_>,
    id: Option<&SpaceId>,
    space: &SpaceName,
    found: &mut LaterChanges,
) -> Result<(), ArchiveError> {
    let (before, after) = (query::demands(states.before, id)?, query::demands(states.after, id)?);
    for &(demand, ref name) in before.symmetric_difference(&after) {
        let (what, act) = match demand {
            Demand::SignedRequests => ("signed requests under the rule", "approval require-signed-requests"),
            Demand::OpenVotes => ("open votes in the tiers", "policy require-open-votes"),
        };
        let what = format!("the requirement of {what} {name}{}", space.suffix());
        if !after.contains(&(demand, name.clone())) {
            let advice = space.by_owner(&format!("{act} {name} --lift"));
            found.left.push(format!("{what} was lifted; {advice}"));
        } else {
            let change = Change { table: Table::Demands, key: demand.key(id, name), value: Some(Vec::new()) };
            found.rows.push(RepeatedRow { what, change });
        }
    }
    Ok(())
}

type RuleId = (Option<SpaceId>, Name);

fn newest_rules(archive: &dyn Archive) -> Result<BTreeMap<RuleId, ApprovalRuleRecord>, ArchiveError> {
    let mut rules = BTreeMap::new();
    // The newest version of a rule comes first.
    ApprovalRuleRecord::each(archive, &[], None, |_, rule| {
        rules.entry((rule.space.clone(), rule.rule.clone())).or_insert(rule);
        Ok(())
    })?;
    Ok(rules)
}

fn compare_rule(
    before: Option<&ApprovalRuleRecord>,
    after: &ApprovalRuleRecord,
    space: &SpaceName,
    found: &mut LaterChanges,
) {
    let name = format!("rule {}{}", after.rule, space.suffix());
    let restored = before.map(|before| strictest(before, after));
    if let Some(restored) = restored.as_ref().filter(|it| before.is_some_and(|before| !has_same_terms(before, it))) {
        let what = match restored.ended_at {
            Some(_) => format!("{name}, which has ended"),
            None => format!("{name}, which needs {} of {}", restored.need, list(&restored.groups)),
        };
        let key = key::approval_rule(restored.space.as_ref(), &restored.rule, restored.version);
        found.rows.push(RepeatedRow { what, change: restored.put_row(key) });
    }
    if after.ended_at.is_none() && !restored.is_some_and(|it| has_same_terms(&it, after)) {
        let veto = if after.veto { " --veto" } else { "" };
        let overriders = if after.overriders.is_empty() {
            String::new()
        } else {
            format!(" --overriders {}", list(&after.overriders))
        };
        let (rule, groups, need) = (&after.rule, list(&after.groups), after.need);
        let advice = space.by_owner(&format!("approval set-rule {rule} {groups} {need}{veto}{overriders}"));
        let done = before.map_or("created", |_| "set to allow more");
        found.left.push(format!("{name} was {done}; {advice}"));
    }
}

fn has_same_terms(one: &ApprovalRuleRecord, other: &ApprovalRuleRecord) -> bool {
    let is_same = |one: &[Name], other: &[Name]| {
        one.iter().all(|it| other.contains(it)) && other.iter().all(|it| one.contains(it))
    };
    (one.need, one.veto, one.ended_at.is_some()) == (other.need, other.veto, other.ended_at.is_some())
        && is_same(&one.groups, &other.groups)
        && is_same(&one.overriders, &other.overriders)
}

/// Returns the rule that allows only what both versions allow. It has ended if they have no group in common.
fn strictest(before: &ApprovalRuleRecord, after: &ApprovalRuleRecord) -> ApprovalRuleRecord {
    let mut rule = after.clone();
    if after.ended_at.is_some() {
        return rule;
    }
    rule.need = rule.need.max(before.need);
    rule.veto |= before.veto;
    rule.overriders.retain(|it| before.overriders.contains(it));
    if after.groups.iter().any(|it| before.groups.contains(it)) {
        rule.groups.retain(|it| before.groups.contains(it))
    } else {
        rule.ended_at = Some(after.set_at)
    }
    // A version never names two different rules.
    if rule != *after {
        rule.version = rule.version.saturating_add(1);
    }
    rule
}

fn compare_requirement(
    states: States<'_>,
    id: Option<&SpaceId>,
    space: &SpaceName,
    found: &mut LaterChanges,
) -> Result<(), ArchiveError> {
    let what = format!("the requirement that approvals{} follow a rule", space.suffix());
    match (query::requires_rules(states.before, id)?, query::requires_rules(states.after, id)?) {
        (false, true) => {
            let change = Change { table: Table::RuledSpaces, key: key::of_space(id), value: Some(Vec::new()) };
            found.rows.push(RepeatedRow { what, change });
        }
        (true, false) => {
            let advice = space.by_owner("approval allow-any-approvers");
            found.left.push(format!("{what} was lifted; {advice}"));
        }
        (true, true) | (false, false) => {}
    }
    Ok(())
}

fn compare_tiers(
    states: States<'_>,
    id: Option<&SpaceId>,
    space: &SpaceName,
    found: &mut LaterChanges,
) -> Result<(), ArchiveError> {
    let (mut sets, after) = (query::tiers(states.before, id)?, query::tiers(states.after, id)?);
    let what = |set: &TierSet| format!("tiers {}{}", set.name, space.suffix());
    for ended in sets.iter().filter(|set| after.iter().all(|it| it.name != set.name)) {
        let advice = space.by_owner(&format!("policy delete-tiers {}", ended.name));
        found.left.push(format!("{} have ended; {advice}", what(ended)));
    }
    for later in after {
        let place = sets.binary_search_by(|set| set.name.cmp(&later.name));
        let earlier = place.ok().and_then(|at| sets.get(at));
        if earlier.is_some_and(|it| is_as_strict(it, &later) && is_as_strict(&later, it)) {
            continue;
        }
        let what = what(&later);
        if earlier.is_some_and(|it| !is_as_strict(&later, it)) {
            found.left.push(format!("{what} were changed; {}", space.by_owner(&set_tiers(&later))));
            continue;
        }
        sets.retain(|set| set.name != later.name);
        sets.insert(place.unwrap_or_else(|at| at), later);
        let change = TiersRecord(sets.clone()).put(id);
        found.rows.push(RepeatedRow { what, change });
    }
    Ok(())
}

/// Returns true if every amount needs at least as much under `one` as under `other`.
fn is_as_strict(one: &TierSet, other: &TierSet) -> bool {
    let covers = |old: &Tier| {
        // The tier of the lowest amount above `old.over`, and all higher ones.
        let first = one.tiers.iter().rposition(|new| new.over <= old.over);
        let is_enough = |new: &Tier| new.category >= old.category && new.absent >= old.absent && new.need >= old.need;
        first.is_some_and(|first| one.tiers.iter().skip(first).all(is_enough))
    };
    (&one.field, &one.rule) == (&other.field, &other.rule)
        && one.window_s >= other.window_s
        && other.tiers.iter().all(covers)
}

fn set_tiers(set: &TierSet) -> String {
    let tiers = set.tiers.iter().map(|tier| {
        let category = tier.category.map(|it| it.as_str().to_owned());
        let needs = tier.need.map(|need| need.to_string()).or(category).unwrap_or_default();
        let absent = tier.absent.map(|share| format!("+{share}"));
        format!("{}={needs}{}", tier.over, absent.unwrap_or_default())
    });
    let rule = set.rule.iter().map(|rule| format!(" --rule {rule}"));
    let window = set.window_s.map(|seconds| format!(" --window {seconds}"));
    format!(
        "policy set-tiers {} {} --over {}{}",
        set.name,
        quoted(&set.field.to_string()),
        list(&tiers.collect::<Vec<_>>()),
        rule.chain(window).collect::<String>()
    )
}

#[cfg(test)]
mod tests {
    use aegis_ledger::{LedgerTime, Principal};

    use super::*;

    fn names(names: &str) -> Vec<Name> {
        names.split_whitespace().map(|it| it.parse().unwrap()).collect()
    }

    fn rule(version: u32, groups: &str, need: u32, overriders: &str) -> ApprovalRuleRecord {
        ApprovalRuleRecord {
            space: None,
            rule: "deploy".parse().unwrap(),
            version,
            groups: names(groups),
            need,
            veto: false,
            overriders: names(overriders),
            set_by: Principal::Administrator,
            set_at: LedgerTime(1),
            ended_at: None,
        }
    }

    #[test]
    fn a_restored_rule_allows_only_what_both_versions_allow() {
        let before = rule(1, "ops dev", 2, "boss");
        let stricter = rule(3, "ops", 3, "");
        assert_eq!(strictest(&before, &stricter), stricter);
        let mixed = rule(3, "ops sales", 1, "boss sales");
        assert_eq!(strictest(&before, &mixed), rule(4, "ops", 2, "boss"));
        assert!(strictest(&before, &rule(2, "sales", 9, "")).ended_at.is_some());
    }

    #[test]
    fn a_looser_rule_is_only_named() {
        let mut found = LaterChanges::default();
        let (before, after) = (rule(1, "ops", 3, ""), rule(2, "ops", 1, "boss"));
        compare_rule(Some(&before), &after, &SpaceName(None), &mut found);
        assert_eq!(found.rows, []);
        assert!(found.left[0].ends_with("approval set-rule deploy ops 1 --overriders boss"));
    }

    #[test]
    fn tiers_are_stricter_only_if_no_amount_needs_less() {
        let set = |tiers: &[(u64, u32)]| TierSet {
            name: "spending".parse().unwrap(),
            field: serde_json::from_str("\"content.amount\"").unwrap(),
            rule: None,
            tiers: tiers
                .iter()
                .map(|&(over, need)| Tier { over, category: None, absent: None, need: Some(need) })
                .collect(),
            window_s: None,
            set_by: Principal::Administrator,
            set_at: LedgerTime(1),
        };
        let before = set(&[(100, 2), (1000, 3)]);
        assert!(is_as_strict(&set(&[(50, 2), (1000, 4)]), &before));
        assert!(is_as_strict(&set(&[(100, 3)]), &before));
        assert!(!is_as_strict(&set(&[(101, 9)]), &before));
        assert!(!is_as_strict(&set(&[(50, 2), (2000, 4)]), &before));
    }
}
