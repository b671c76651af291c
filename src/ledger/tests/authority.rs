//! Tests who may do what. Every kind of caller calls every operation, in its own space and in another one. The results
//! are compared with the table in `docs/governance.md`.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::*;
use aegis_testkit::samples::{sample, status_for};
use aegis_testkit::scene::*;
use aegis_testkit::scene_meeting::{CHAIR, SECRETARY};

/// The result of an operation for each of [`CALLERS`].
type CallerResults = [&'static str; CALLERS.len()];

/// Lets all callers from the space `home` call all operations in the space `place`.
fn happened(home: SpaceNo, place: SpaceNo) -> BTreeMap<&'static str, CallerResults> {
    let mut scenes = BTreeMap::new();
    let rows = OperationSpec::all().map(|declared| {
        let status = status_for(declared.kind);
        let scene = scenes.entry(status.map(Status::as_str)).or_insert_with(|| match status {
            Some(status) => Scene::new(place).at(status),
            None => Scene::new(place),
        });
        let mut scene = scene.again();
        scene.hold_meeting_until(declared.kind);
        let row = CALLERS.map(|(who, _)| {
            let mut scene = scene.again();
            let call = sample(&scene, declared.kind);
            match scene.ask(home, who, call) {
                // The scene has no committee, so a permitted request gets no further.
                "not_certified" if declared.kind == "request_signature" => DONE,
                // Nor has it a signer.
                "policy_violation" if declared.kind == "revoke_request" => DONE,
                // Its spaces have operators.
                "invalid_field" if declared.kind == "delete_space" => DONE,
                // Only one member was given the proxy, and the chair has recorded the lot already.
                "policy_violation" if home == place && ["accept_proxy", "record_lot"].contains(&declared.kind) => DONE,
                code => code,
            }
        });
        (declared.kind, row)
    });
    rows.collect()
}

/// Returns a caller's role in its space, or `None` if it has no space.
fn role(who: TestCaller) -> Option<Role> {
    match who {
        TestCaller::Agent(STRANGER) | TestCaller::Registrar | TestCaller::Administrator => None,
        TestCaller::Agent(READER | OPERATOR) => Some(Role::Reader),
        TestCaller::Agent(MANAGER) => Some(Role::Manager),
        TestCaller::Agent(OWNER) => Some(Role::Owner),
        TestCaller::Agent(_) => Some(Role::Member),
    }
}

/// Returns whether, according to its declaration, a caller may call an operation in its own space.
fn is_declared(declared: &OperationSpec, who: TestCaller) -> bool {
    let takes_part = role(who) > Some(Role::Reader);
    let (agents, is_administrators): (&[u32], bool) = match declared.by {
        AuthorizedGroup::Administrator => (&[], true),
        AuthorizedGroup::Oracle => (&[ORACLE], true),
        AuthorizedGroup::Analyser => (&[ORACLE, MACHINE], true),
        AuthorizedGroup::AuthorOrOracle => (&[AUTHOR, ORACLE], true),
        AuthorizedGroup::Author => (&[AUTHOR], true),
        AuthorizedGroup::Elector | AuthorizedGroup::Voter => (&[ELECTOR], false),
        AuthorizedGroup::Reviewer => (&[REVIEWER], true),
        AuthorizedGroup::Arbiter => (&[ARBITER], false),
        AuthorizedGroup::Operator => (&[OPERATOR], true),
        AuthorizedGroup::Itself => (&[ITSELF], false),
        // Deciders are members of `default`.
        AuthorizedGroup::Decider => (&[], false),
        AuthorizedGroup::Owner => (&[OWNER], false),
        AuthorizedGroup::Registrar => {
            return matches!(who, TestCaller::Registrar | TestCaller::Administrator);
        }
        AuthorizedGroup::Manager => (&[MANAGER, OWNER], false),
        AuthorizedGroup::Chair => (&[CHAIR], false),
        AuthorizedGroup::Officer => (&[CHAIR, SECRETARY], false),
        AuthorizedGroup::Delegator | AuthorizedGroup::Member => return takes_part,
        AuthorizedGroup::Proposer => return takes_part || who == TestCaller::Administrator,
        AuthorizedGroup::RegistrarOrAgent | AuthorizedGroup::PresentKey if who == TestCaller::Registrar => {
            return true;
        }
        AuthorizedGroup::RegistrarOrAgent | AuthorizedGroup::PresentKey => (&[ITSELF], true),
    };
    let has_role = declared.role.is_some_and(|least| role(who) >= Some(least));
    match who {
        TestCaller::Agent(n) => agents.contains(&n) || has_role,
        TestCaller::Registrar => false,
        TestCaller::Administrator => is_administrators,
    }
}

/// Lists the callers who may call an operation. Of the roles, it names only the lowest one.
fn done_for(row: &CallerResults) -> String {
    let done = |who: TestCaller| CALLERS.iter().zip(row).any(|((one, _), code)| *one == who && *code == DONE);
    let ranks = [READER, MEMBER, MANAGER, OWNER].map(TestCaller::Agent);
    let least = ranks.into_iter().find(|rank| done(*rank));
    let is_named = |who: TestCaller| match least {
        Some(least) if role(who).is_some() => who == least || role(who) < role(least),
        _ => true,
    };
    let named = CALLERS.iter().filter(|(who, _)| done(*who) && is_named(*who));
    named.map(|(_, name)| *name).collect::<Vec<_>>().join(", ")
}

fn listed<'a>(codes: impl IntoIterator<Item = &'a str>) -> String {
    let codes: BTreeSet<_> = codes.into_iter().collect();
    let codes = codes.into_iter().map(|code| match code {
        DONE => "allowed".to_owned(),
        code => format!("`{code}`"),
    });
    codes.collect::<Vec<_>>().join(", ")
}

/// Compares the results with the table in `docs/governance.md`. Prints the right table if they differ.
#[test]
fn permissions_equal_the_table_in_the_manual() {
    let own = happened(SpaceNo::Board, SpaceNo::Board);
    let elsewhere = happened(SpaceNo::Board, SpaceNo::Club);
    let mut groups: Vec<([String; 3], Vec<String>)> = Vec::new();
    let mut undeclared = Vec::new();
    for declared in OperationSpec::all() {
        let (here, there) = (&own[declared.kind], &elsewhere[declared.kind]);
        for ((who, name), code) in CALLERS.iter().zip(here) {
            if is_declared(declared, *who) != (*code == DONE) {
                undeclared.push(format!("{} by {name}: `{code}`", declared.kind));
            }
        }
        let is_agent = |at: &usize| matches!(CALLERS[*at].0, TestCaller::Agent(n) if n != STRANGER);
        let agents: Vec<_> = (0..CALLERS.len()).filter(is_agent).collect();
        let refused = agents.iter().map(|at| here[*at]).filter(|code| *code != DONE);
        let may = agents.iter().filter(|at| here[**at] == DONE);
        let by = match declared.by {
            // None of the callers is a decider.
            AuthorizedGroup::Decider => "decider".to_owned(),
            AuthorizedGroup::Chair => "chair, deputy".to_owned(),
            AuthorizedGroup::Officer => "chair, deputy, secretary".to_owned(),
            _ => done_for(here),
        };
        let cells = [by, listed(refused), listed(may.map(|at| there[*at]))];
        let kind = format!("`{}`", declared.kind);
        match groups.iter_mut().find(|(known, _)| *known == cells) {
            Some((_, kinds)) => kinds.push(kind),
            None => groups.push((cells, vec![kind])),
        }
    }
    let rows = groups
        .iter()
        .map(|([by, others, elsewhere], kinds)| format!("| {} | {by} | {others} | {elsewhere} |\n", kinds.join(", ")));
    let table: String = rows.collect();
    assert!(undeclared.is_empty(), "{undeclared:#?}\n{table}");
    let manual = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/governance.md");
    let manual = std::fs::read_to_string(manual).unwrap();
    assert!(manual.contains(&table), "{table}");
}

/// The space `default` uses the cluster's policies and look, and cannot be renamed. Its members decide for all spaces.
/// Otherwise it is a space like any other.
#[test]
fn default_has_the_same_permissions_as_other_spaces() {
    let rows = |home, place| {
        let mut rows = happened(home, place);
        rows.remove("choose_policy");
        rows.remove("name_deciders");
        rows.remove("refuse_deciders");
        rows.remove("install_panel");
        rows.remove("rename_space");
        rows.remove("set_look");
        rows.remove("set_logo");
        rows
    };
    let own = rows(SpaceNo::Board, SpaceNo::Board);
    assert_eq!(rows(SpaceNo::Default, SpaceNo::Default), own);
    let elsewhere = rows(SpaceNo::Board, SpaceNo::Club);
    assert_eq!(rows(SpaceNo::Board, SpaceNo::Default), elsewhere);
    assert_eq!(rows(SpaceNo::Default, SpaceNo::Board), elsewhere);
}
