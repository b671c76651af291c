//! Spaces give up their data after they have exported it: the residents their old ballots, and a lodger a whole space.

use std::fs;

use serde_json::{Value, json};

use super::group::{Group, SPACE, register};
use super::shell::{Shell, retry, text};
use super::step;
use super::words::{PRIVATE, erased_word};

/// Exports the residents' space, so that its ballots are deleted in a week.
pub async fn record_export(group: &Group) {
    let owner = &group.residents[0];
    export(owner, SPACE, "export").await;
    let record = format!("space record-export {SPACE} --dir export --yes");
    step(owner.run(&record).await.unwrap());
    group.record.mark_export();
    // The week begins with the rule's order, which a later log entry gives.
    let is_ordered = |list: &Value| ballot_orders(list).next().is_some();
    owner.wait_for("/erasures?limit=1000", is_ordered).await;
}

fn ballot_orders(list: &Value) -> impl Iterator<Item = &Value> {
    let orders = list["erasures"].as_array().unwrap().iter();
    orders.filter(|order| order["ballots"].is_object())
}

async fn export(owner: &Shell, space: &str, folder: &str) {
    let export = format!("space export {space} --dir {folder}");
    // A fault may make the command fail, but must not make it accuse a node.
    retry(async || match owner.run(&export).await {
        Err(refusal) if refusal.contains("exit status: 5") => panic!("{refusal}"),
        answer => answer,
    })
    .await;
    let verify = format!("verify --export {folder} --genesis genesis.json");
    owner.run(&verify).await.unwrap();
}

pub async fn assert_ballots_are_deleted(group: &Group) {
    let is_done = |list: &Value| ballot_orders(list).any(|order| order["status"] == "done");
    let owner = &group.residents[0];
    owner.wait_for("/erasures?limit=1000", is_done).await;
    let proposals = owner.proposals("limit=1000").await;
    let deleted = proposals.iter().filter(|it| it["ballots_deleted"].is_object());
    let deleted = deleted.count();
    assert!(deleted > 0);
    step(format_args!("{deleted} decisions have no ballots any more"));
}

/// A lodger decides something in a space of their own, exports the space, and deletes it. Its texts have a word of their own.
pub async fn delete_space(group: &Group) {
    let (operator, number) = (&group.operator, group.number());
    let (space, word) = (format!("attic-{number}"), erased_word(number));
    let (create, path) = (format!("space create {space}"), format!("/spaces/{space}"));
    let created = operator.create(&create, &path, &json!({"space": space})).await;
    let lodger = register(operator, &space, &word, "--type human").await;
    let appoint = format!("space role {} owner", lodger.id);
    operator.ok(&appoint).await;

    let propose = format!("propose --quiet --open --title 'Mr {word} leaves {PRIVATE} House'");
    let proposal = lodger.ok(&propose).await;
    let path = format!("/proposals/{proposal}");
    let is_closed = async || lodger.get(&path).await["status"] != "voting";
    let vote = format!("vote {proposal} for --reason 'Mr {word} has had enough.'");
    lodger.once(&vote, is_closed).await;
    lodger.wait_for(&path, |it| it["certified"] == true).await;
    export(&lodger, &space, &space).await;
    fs::remove_dir_all(lodger.path(&space)).unwrap();

    let (delete, fields) = (format!("space delete {space} --yes"), json!({"space_id": created["id"]}));
    let order = lodger.create(&delete, "/erasures?limit=1000", &fields).await;
    group.record.add_erasure(&text(&order["erasure_id"]), word);
}
