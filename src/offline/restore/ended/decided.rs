//! Compares what votes decide: policies, parameters, deciders, signers and the committee.
//!
//! The certificates of the votes after the snapshot are lost. So their results are named, and never copied.

use aegis_answers::quoted;
use aegis_ledger::acts::InstallPolicy;
use aegis_ledger::{
    ArchiveError, Genesis, ParameterRecord, Policies, Policy, Record, ReportWeights, Scalar, SeatRecord, SettingRecord,
    SignerRecord, query,
};
use serde::Serialize;
use serde_json::json;

use super::LaterChanges;
use super::spaces::names_of_spaces;
use super::strictness::is_as_strict;
use super::tables::{RowPair, States};
use super::typed::list;

const PROPOSE_POLICY: &str = "aegis propose --type policy_update --help";

pub(super) fn compare(states: States<'_>, genesis: &Genesis, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    compare_policies(states, found)?;
    if !query::core(states.after)?.level.has_versions() {
        compare_settings::<Scalar>(states, "configuration_change", found)?;
    }
    compare_parameters(states, found)?;
    compare_settings::<ReportWeights>(states, "configuration_change", found)?;
    compare_settings::<bool>(states, "module_management", found)?;
    compare_deciders(states, found)?;
    compare_signers(states, found)?;
    let [before, after] = [states.before, states.after].map(|it| query::newest_committee(it, genesis));
    let [before, after] = [before?, after?].map(|it| it.map(|it| it.seats).unwrap_or_default());
    found.left.extend(changed_seats(&before, &after));
    Ok(())
}

fn compare_policies(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let (before, after) = (Policies::read(states.before)?, Policies::read(states.after)?);
    // Only then may an administrator install a policy.
    let is_new_cluster = query::core(states.before)?.proposals == 0;
    for (record, categories) in after.iter() {
        let (policy, name) = (&record.policy, &record.policy.name);
        let install = |category| InstallPolicy { policy: Box::new(policy.clone()), category };
        let may_repeat = |old: &Policy| is_new_cluster && record.proposal.is_none() && is_as_strict(policy, old);
        let is_same = |other: &Policy| other.has_same_rules(policy);
        let author = record.proposal.map_or("an administrator or an upgrade".to_owned(), |no| no.to_string());
        match before.get(name).map(|it| &it.policy) {
            Some(old) if is_same(old) => {}
            // The rise of the level installs these again.
            None if record.proposal.is_none() && Policy::all_for_services().iter().any(is_same) => {}
            Some(old) if may_repeat(old) => found.repeat(format!("policy {name}"), install(None)),
            _ => found.left.push(format!(
                "{author} has set the policy {name}, with the threshold {} and the quorum {}: {PROPOSE_POLICY}",
                policy.threshold, policy.quorum_minimum
            )),
        }
        for category in categories {
            let (old, what) =
                (before.for_category(category), format!("policy {name} for the category {}", category.as_str()));
            match old.name == *name {
                true => {}
                false if may_repeat(old) => found.repeat(what, install(Some(category))),
                false => found.left.push(format!("the {what} has replaced {}: {PROPOSE_POLICY}", old.name)),
            }
        }
    }
    Ok(())
}

fn compare_settings<T: Serialize + PartialEq>(
    states: States<'_>,
    kind: &str,
    found: &mut LaterChanges,
) -> Result<(), ArchiveError>
where
    SettingRecord<T>: Record,
{
    for RowPair { key, before, after } in states.changed::<SettingRecord<T>>()? {
        let name = format!("{} {}", SettingRecord::<T>::NAME, String::from_utf8_lossy(&key));
        let what = match after {
            Some(after) if before.is_some_and(|it| it.value == after.value) => continue,
            Some(after) => format!("{} has set the {name} to {}", after.proposal, json!(after.value)),
            None => format!("a decision has removed the {name}"),
        };
        found.left.push(format!("{what}: aegis propose --type {kind} --help"));
    }
    Ok(())
}

fn compare_parameters(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    for RowPair { before, after, .. } in states.changed::<ParameterRecord>()? {
        let Some(ParameterRecord { name, value, proposal, .. }) = after else { continue };
        // The rise to level 10 only moves the parameters of `default`.
        let moved = SettingRecord::<Scalar>::read(states.before, name.as_str())?.filter(|it| it.proposal == proposal);
        if moved.is_none() && before.and_then(|before| before.value) != value {
            let what =
                value.map_or(format!("deleted the parameter {name}"), |it| format!("set the parameter {name} to {it}"));
            found.left.push(format!("{proposal} has {what}: aegis parameter propose --help"));
        }
    }
    Ok(())
}

fn compare_deciders(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let (before, after) = (query::deciders(states.before)?, query::deciders(states.after)?);
    let [waiting, waiting_later] = [&before, &after].map(|it| it.next.as_ref().map(|next| &*next.naming.deciders));
    let newest = waiting_later.or(after.list());
    if let Some(refused) = waiting.filter(|_| waiting != newest) {
        found.left.push(format!(
            "the deciders {} were refused or replaced, but take over in seven days unless the present ones object: \
             aegis cluster refuse-deciders",
            list(refused)
        ));
    }
    if let Some(named) = newest.filter(|_| newest != before.list() && newest != waiting) {
        let old = before.list().map_or("all agents of `default`".to_owned(), list);
        found.left.push(format!(
            "the deciders were changed, but are {old} again: aegis cluster name-deciders {}",
            list(named)
        ));
    }
    Ok(())
}

fn compare_signers(states: States<'_>, found: &mut LaterChanges) -> Result<(), ArchiveError> {
    let spaces = names_of_spaces(states.before)?;
    for RowPair { before, after, .. } in states.changed::<SignerRecord>()? {
        let changed = after.filter(|after| before.as_ref().is_none_or(|it| it.version != after.version));
        let Some((signer, space)) = changed.and_then(|it| spaces.get(&it.space).map(|space| (it, space))) else {
            continue;
        };
        let (done, word) = match (signer.is_ended, before.filter(|it| !it.is_ended)) {
            (true, None) => continue,
            (true, Some(_)) => ("ended", "end"),
            (false, Some(_)) => ("changed", "change"),
            (false, None) => ("created", "create"),
        };
        let (name, suffix) = (&signer.name, space.suffix());
        let option = space.0.as_ref().map(|it| format!(" --space {it}")).unwrap_or_default();
        found.left.push(format!("a decision has {done} the signer {name}{suffix}: aegis signer {word} {name}{option}"));
    }
    Ok(())
}

fn changed_seats(before: &[SeatRecord], after: &[SeatRecord]) -> Vec<String> {
    let removed = before.iter().filter(|seat| after.iter().all(|it| it.name != seat.name));
    let removed = removed.map(|SeatRecord { name, .. }| {
        format!("the seat {name} was removed, but its key is valid again: aegis committee remove {name}")
    });
    let changed = after.iter().filter(|seat| !before.contains(seat)).map(|seat| {
        let (name, key) = (&seat.name, quoted(&json!(seat.public_key).to_string()));
        if before.iter().any(|it| it.name == *name) {
            format!(
                "the seat {name} got a new key, but its old one is valid again: aegis committee rotate-key {name} \
             --public-key {key}"
            )
        } else {
            format!("the seat {name} was added: aegis committee add {name} --public-key {key}")
        }
    });
    removed.chain(changed).collect()
}
