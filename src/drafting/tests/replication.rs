//! Nodes that are connected or cut off.

use std::time::Duration;

use aegis_drafts::{DraftChange, DraftState, Thread};
use aegis_ledger::{Category, ErasureSubject, LedgerTime, Ordinal, Principal, ProposalNo, RetentionRecord};

use super::network::*;
use crate::ObjectKey;

#[tokio::test(start_paused = true)]
async fn nodes_without_objects_have_no_files_and_send_nothing() {
    let (network, nodes) = start::<3>();
    seconds(3_600).await;
    for node in &nodes {
        assert_eq!(node.text(&key("a")).await, None);
        node.drafting.erase().await.unwrap();
        assert!(!node.dir().exists());
    }
    assert_eq!(network.lock().unwrap().calls, 0);
}

#[tokio::test(start_paused = true)]
async fn both_sides_of_a_partition_agree_ten_seconds_after_it_and_forget_deleted_words() {
    let (network, nodes) = start::<3>();
    let ([one, _, three], a) = (&nodes, key("a"));
    assert!(one.create(&a, "oak canary pine").await >= 2);
    seconds(1).await;
    network.lock().unwrap().cut_off = vec![3];
    assert_eq!(one.replace(&a, "canary", "elm").await.unwrap(), 2);
    assert_eq!(three.replace(&a, "pine", "pine fir").await.unwrap(), 1);
    for number in 0..300 {
        three.create(&key(&number.to_string()), "ash").await;
    }
    one.create(&key("7"), "ash").await;
    one.change(&key("7"), "ada", DraftChange::Delete).await;
    assert!(three.stores("canary").await);

    network.lock().unwrap().cut_off.clear();
    seconds(10).await;
    for node in &nodes {
        assert_eq!(node.text(&a).await.unwrap(), "oak elm pine fir");
        assert_eq!(node.text(&key("299")).await.unwrap(), "ash");
        assert_eq!(node.text(&key("7")).await, None);
    }
    seconds(10).await;
    for node in &nodes {
        assert!(!node.stores("canary").await);
    }
    let before = network.lock().unwrap().calls;
    seconds(50).await;
    let (links, comparisons_max) = (3 * 2, 11);
    assert!(network.lock().unwrap().calls - before <= links * comparisons_max);
}

#[tokio::test(start_paused = true)]
async fn a_node_that_missed_changes_gets_them_with_the_next_push_or_fetch() {
    let (network, [one, two]) = start();
    let (a, b) = (key("a"), key("b"));
    network.lock().unwrap().cut_off = vec![2];
    one.create(&a, "oak").await;
    one.create(&b, "elm").await;
    // The first comparison has timed out, and the second has not begun.
    seconds(3).await;
    network.lock().unwrap().cut_off.clear();
    assert_eq!(one.replace(&a, "oak", "oak ash").await.unwrap(), 2);
    assert_eq!(two.text(&a).await.unwrap(), "oak ash");
    assert_eq!(two.text(&b).await, None);
    let fetched = two.drafting.fetch_unless(&b, |it| DraftState::of(it).is_ok());
    fetched.await.unwrap();
    assert_eq!(two.text(&b).await.unwrap(), "elm");
}

#[tokio::test(start_paused = true)]
async fn a_node_is_reported_when_it_has_lacked_changes_for_a_minute() {
    let (network, [one, two, _three]) = start();
    let differing = || -> Vec<_> {
        let differing = one.drafting.health().differing.into_iter();
        differing.map(|(node, _)| node).collect()
    };
    one.create(&key("a"), "oak").await;
    seconds(6).await;
    network.lock().unwrap().cut_off = vec![2];
    seconds(120).await;
    assert_eq!(differing(), [0; 0], "node 2 is down, but lacks nothing");
    one.replace(&key("a"), "oak", "elm").await.unwrap();
    seconds(50).await;
    assert_eq!(differing(), [0; 0]);
    seconds(20).await;
    assert_eq!(differing(), [2]);

    network.lock().unwrap().cut_off.clear();
    seconds(40).await;
    assert_eq!(differing(), [0; 0]);
    assert_eq!(two.text(&key("a")).await.unwrap(), "elm");
}

#[tokio::test(start_paused = true)]
async fn erased_comments_leave_all_files_even_if_they_arrive_after_the_order() {
    let (network, nodes) = start::<2>();
    let ([one, two], a, submitted) = (&nodes, key("a"), key("submitted"));
    let say = |text| DraftChange::Comment(comment(text));
    one.create(&a, "oak").await;
    one.create(&submitted, "canary-text").await;
    let (proposal, version) = (ProposalNo(7), "0".parse().unwrap());
    let submission = DraftChange::Submitted { proposal, version };
    one.change(&submitted, "ada", submission).await;
    one.change(&a, "ben", say("canary-early")).await;
    one.change(&a, "cem", say("by-another")).await;
    network.lock().unwrap().cut_off = vec![2];
    two.change(&a, "ben", say("canary-apart")).await;
    let thread = ObjectKey::Thread(proposal);
    let asked = two.write(&thread, |crdt, writer| {
        let thread = Thread::of(crdt).unwrap();
        let asked = thread.comment(writer, &actor("cem"), comment("canary-question"));
        asked.unwrap().0
    });
    asked.await.unwrap();

    let ben = ErasureSubject::Agent(actor("ben").agent, None);
    network.lock().unwrap().orders = vec![order(ben, 5), order(ErasureSubject::Proposal(proposal), 5)];
    network.lock().unwrap().now_ms = 6;
    one.erasures.notify_one();
    seconds(2).await;
    assert!(!one.stores("canary").await);
    one.change(&a, "ben", say("after-the-order")).await;

    // Node 2 has not applied the orders, and sends what it has.
    network.lock().unwrap().cut_off.clear();
    for _ in 0..20 {
        seconds(1).await;
        assert!(!one.stores("canary").await);
    }
    for node in &nodes {
        assert!(
            !node.stores("canary").await && node.stores("by-another").await && node.stores("after-the-order").await
        );
    }
}

#[tokio::test(start_paused = true)]
async fn only_the_leader_deletes_idle_drafts_and_only_by_a_rule() {
    let (network, nodes) = start::<2>();
    let ([one, two], idle, edited) = (&nodes, key("idle"), key("edited"));
    one.create(&idle, "oak").await;
    one.create(&edited, "oak").await;
    let leader = network.lock().unwrap().leader.replace(1);
    network.lock().unwrap().now_ms = 9_000 * DAY_MS;
    seconds(120).await;
    assert!(one.text(&idle).await.is_some());

    let (by, at) = (Principal::Administrator, LedgerTime(0));
    let rule =
        RetentionRecord { space: None, category: Category::Standard, days: 7, by, at, next: Ordinal(1), next_at: at };
    network.lock().unwrap().retention = Some(rule);
    network.lock().unwrap().leader = leader;
    network.lock().unwrap().cut_off = vec![2];
    network.lock().unwrap().now_ms = 179 * DAY_MS;
    one.replace(&edited, "oak", "elm").await.unwrap();
    network.lock().unwrap().now_ms = 181 * DAY_MS;
    seconds(120).await;
    assert!(two.text(&edited).await.is_some() && two.text(&idle).await.is_some());

    network.lock().unwrap().cut_off.clear();
    network.lock().unwrap().leader = Some(2);
    seconds(70).await;
    for node in &nodes {
        assert_eq!(node.text(&idle).await, None);
        assert_eq!(node.text(&edited).await.unwrap(), "elm");
    }
}

#[tokio::test(start_paused = true)]
async fn a_restart_does_not_renew_the_rights_of_a_node_that_is_cut_off() {
    let (network, [node]) = start();
    node.create(&key("a"), "oak").await;
    seconds(10).await;
    network.lock().unwrap().cut_off = vec![1];
    network.lock().unwrap().now_ms = 8 * DAY_MS;
    let node = node.restart(|| {}).await;
    seconds(10).await;
    assert_eq!(node.drafting.unconfirmed_for(), Duration::from_millis(8 * DAY_MS));
    network.lock().unwrap().cut_off.clear();
    seconds(10).await;
    assert_eq!(node.drafting.unconfirmed_for(), Duration::ZERO);
}
