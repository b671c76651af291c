//! The page of the cluster, and the way of a decision.

use std::sync::atomic::Ordering;
use std::time::Duration;

use aegis_api::backend::ReadError;
use futures::future::join_all;

use crate::pages::{cookie, page, words_in};
use crate::support::board::BoardClient;
use crate::support::world::*;

async fn words(world: &ApiWorld, path: &str, cookie: &str) -> String {
    let (status, html) = page(world, path, cookie).await;
    assert_eq!(status, 200, "{path}: {}", words_in(&html));
    words_in(&html)
}

#[tokio::test]
async fn a_result_and_its_row_say_whether_it_is_certified_and_by_whom() {
    let world = ApiWorld::with_committee(4, 3).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 3).await;
    let result = format!("/{proposal}");
    for path in [&*result, "/decisions", "/cluster"] {
        let shown = words(&world, path, "").await;
        assert!(shown.contains("Not certified yet") && !shown.contains("Certified"), "{path}: {shown}");
    }
    world.certify(1);
    for path in [&*result, "/decisions", "/cluster"] {
        let shown = words(&world, path, "").await;
        assert!(!shown.contains("Not certified yet") && shown.contains("Certified"), "{path}: {shown}");
    }
    let shown = words(&world, &result, "").await;
    assert!(shown.contains("Certified by 3 of the 4 servers") && shown.contains("Signed by v0, v1 and v2,"), "{shown}");
}

#[tokio::test]
async fn a_node_without_a_leader_serves_a_result_as_possibly_old() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 3).await;
    for has_leader in [true, false] {
        world.node.set_faults(|faults| {
            faults.read = (!has_leader).then_some(|| ReadError::NoLeader { retry_after: Duration::ZERO })
        });
        for path in [&format!("/{proposal}"), "/decisions"] {
            let shown = words(&world, path, "").await;
            assert!(shown.contains("Approved") && shown.contains("reaches no leader") != has_leader, "{shown}");
        }
    }
}

#[tokio::test]
async fn only_members_see_the_activity_of_a_private_space() {
    let board = BoardClient::new().await;
    let (world, proposal) = (&board.world, board.propose().await);
    for member in 0..3 {
        board.vote(member, &proposal).await.ok(201);
    }
    world.cast(1, &world.propose().await, "for").await;
    let member = cookie(world, 11, &board.members[0].0).await;
    for path in ["/cluster", "/cluster?seen="] {
        let shown = page(world, path, &member).await.1;
        assert!(["Votes: 4", "Decisions: 1", "xylophone"].iter().all(|it| shown.contains(it)), "{shown}");
        let shown = page(world, path, "").await.1;
        assert!(shown.contains("Votes: 1") && shown.contains("Decisions: 0") && !shown.contains("xylo"), "{shown}");
    }
}

#[tokio::test]
async fn open_pages_share_one_picture_of_the_cluster() {
    let world = ApiWorld::new().await;
    let before = world.node.views.load(Ordering::SeqCst);
    let pages = join_all((0..50).map(|_| page(&world, "/cluster?seen=", ""))).await;
    assert!(pages.iter().all(|(status, html)| *status == 200 && html.contains("The log (Raft)")));
    let views = world.node.views.load(Ordering::SeqCst) - before;
    assert!(views < 50, "{views} views were read");
}
