//! Nodes that join, are promoted and leave.

use aegis_raft::{MembershipError, RaftMemberRole, RaftRole};

use crate::cluster::{RaftCluster, eventually, id, test_settings};
use crate::load::CommandLoad;

/// Returns the voters and the learners that a node knows.
fn members(cluster: &RaftCluster, number: u64) -> (Vec<u64>, Vec<u64>) {
    let members = cluster.raft(number).members();
    let of = |role| {
        let members = members.iter().filter(move |member| member.role == role);
        members.map(|member| member.id.get()).collect()
    };
    (of(RaftMemberRole::Voter), of(RaftMemberRole::Learner))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_can_be_replaced_under_load() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let leaving = cluster.follower().await;
    cluster.start(4).await;
    let staying: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != leaving).collect();
    let load = CommandLoad::start(&cluster, &staying, 16);
    load.progress(100).await;

    let raft = cluster.raft(leader).clone();
    raft.add_learner(id(4), cluster.node(4), None).await.unwrap();
    assert_eq!(members(&cluster, leader), (vec![1, 2, 3], vec![4]));
    raft.add_learner(id(4), cluster.node(4), None).await.unwrap();
    eventually("promotion", async || raft.promote(id(4), None).await.ok()).await;
    raft.promote(id(4), None).await.unwrap();
    assert_eq!(members(&cluster, leader), (vec![1, 2, 3, 4], vec![]));
    load.progress(100).await;
    raft.remove(id(leaving), None).await.unwrap();
    load.progress(100).await;
    let report = load.finish().await;
    assert_eq!(report.failed, []);

    let voters: Vec<_> = [1, 2, 3, 4].into_iter().filter(|number| *number != leaving).collect();
    report.check(&cluster.agreed(&voters).await);
    for number in &voters {
        assert_eq!(members(&cluster, *number), (voters.clone(), vec![]));
    }
    // The new member is needed for a majority, because only one other node is running.
    cluster.submit(4, "from the new one").await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_fails_when_the_leader_is_removed() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let old = cluster.leader().await;
    let others: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != old).collect();
    let load = CommandLoad::start(&cluster, &others, 16);
    load.progress(100).await;
    cluster.raft(old).remove(id(old), None).await.unwrap();
    let new = cluster.leader_among(&others).await;
    assert_ne!(new, old);
    load.progress(100).await;
    let report = load.finish().await;
    assert_eq!(report.failed, []);
    report.check(&cluster.agreed(&others).await);
    assert_eq!(members(&cluster, new), (others, vec![]));

    // The old leader no longer leads, and the remaining members refuse it.
    let stepped_down = cluster.raft(old).watch().wait_for(|now| now.role != RaftRole::Leader).await;
    assert!(stepped_down.is_some());
    let term = cluster.status(new).term;
    cluster.submit(new, "after").await.unwrap();
    assert_eq!(cluster.status(new).term, term);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_shrinks_to_one_voter_and_grows_again() {
    let mut cluster = RaftCluster::founded(2, test_settings()).await;
    let leader = cluster.leader().await;
    let other = cluster.follower().await;
    let raft = cluster.raft(leader).clone();
    raft.remove(id(other), None).await.unwrap();
    cluster.submit(leader, "alone").await.unwrap();
    assert_eq!(raft.remove(id(leader), None).await, Err(MembershipError::LastVoter { id: id(leader) }));

    cluster.kill(other).await;
    cluster.start(3).await;
    raft.add_learner(id(3), cluster.node(3), None).await.unwrap();
    eventually("promotion", async || raft.promote(id(3), None).await.ok()).await;
    assert_eq!(cluster.agreed(&[leader, 3]).await, ["alone"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_the_leader_changes_the_address_of_a_member() {
    let cluster = RaftCluster::founded(3, test_settings()).await;
    let (leader, follower) = (cluster.leader().await, cluster.follower().await);
    let peer_addr = cluster.node(follower).peer_addr;
    let relocate = async |through: u64, member: u64| {
        cluster.raft(through).relocate(id(member), peer_addr.clone(), "moved:8003".to_owned(), None).await
    };
    assert_eq!(relocate(leader, 9).await, Err(MembershipError::NotMember { id: id(9) }));
    assert!(matches!(relocate(follower, follower).await, Err(MembershipError::NotLeader { .. })));
    for _ in 0..2 {
        relocate(leader, follower).await.unwrap();
    }
    eventually("the member knows its new address", async || {
        let members = cluster.raft(follower).members();
        members.iter().any(|it| it.id == id(follower) && it.node.api_addr == "moved:8003").then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn impossible_membership_changes_are_refused() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let follower = cluster.follower().await;
    let raft = cluster.raft(leader).clone();

    let elsewhere = cluster.raft(follower).remove(id(leader), None).await;
    assert_eq!(elsewhere, Err(MembershipError::NotLeader { leader: Some(id(leader)) }));
    assert_eq!(raft.promote(id(9), None).await, Err(MembershipError::NotMember { id: id(9) }));
    assert_eq!(raft.remove(id(9), None).await, Err(MembershipError::NotMember { id: id(9) }));
    assert_eq!(raft.promote(id(follower), None).await, Ok(()));
    let present = cluster.node(follower);
    let taken = raft.add_learner(id(follower), cluster.node(leader), None).await;
    assert_eq!(taken, Err(MembershipError::AlreadyMember { id: id(follower), present }));
    let mut nowhere = cluster.node(follower);
    nowhere.peer_addr = "nowhere".into();
    let refused = raft.add_learner(id(4), nowhere, None).await;
    assert_eq!(refused, Err(MembershipError::BadAddress { address: "nowhere".into() }));

    // A learner that has never answered the leader cannot be promoted.
    cluster.start(4).await;
    let node = cluster.node(4);
    cluster.kill(4).await;
    raft.add_learner(id(4), node.clone(), None).await.unwrap();
    assert_eq!(raft.promote(id(4), None).await, Err(MembershipError::Silent { id: id(4), silent_for: None }));
    raft.remove(id(4), None).await.unwrap();
    // The id of a removed member cannot be used again.
    assert_eq!(raft.add_learner(id(4), node, None).await, Err(MembershipError::UsedId { id: id(4) }));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_lost_its_data_is_refused() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    cluster.submit(1, "kept").await.unwrap();
    cluster.agreed(&[1, 2, 3]).await;
    let wiped = cluster.follower().await;
    cluster.kill(wiped).await;
    cluster.wipe(wiped).await;
    cluster.start(wiped).await;
    let others: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != wiped).collect();
    let leader = cluster.leader_among(&others).await;
    eventually("refusal of the wiped node", async || {
        let members = cluster.raft(leader).members();
        let member = members.iter().find(|member| member.id == id(wiped))?;
        (member.state == aegis_raft::RaftMemberState::Silent).then_some(())
    })
    .await;
    cluster.submit(leader, "without it").await.unwrap();
    assert_eq!(cluster.agreed(&others).await, ["kept", "without it"]);
    assert_eq!(cluster.status(wiped).last_index, None);

    // The node returns with a new id.
    cluster.kill(wiped).await;
    cluster.start(4).await;
    let raft = cluster.raft(leader).clone();
    raft.add_learner(id(4), cluster.node(4), None).await.unwrap();
    eventually("promotion", async || raft.promote(id(4), None).await.ok()).await;
    raft.remove(id(wiped), None).await.unwrap();
    assert_eq!(cluster.agreed(&[others[0], others[1], 4]).await, ["kept", "without it"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_membership_change_survives_the_loss_of_the_leader() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let old = cluster.leader().await;
    let others: Vec<_> = [1, 2, 3].into_iter().filter(|number| *number != old).collect();
    let begin = cluster.status(old).last_index.unwrap();
    let raft = cluster.raft(old).clone();
    let removal = tokio::spawn(async move { raft.remove(id(old), None).await });
    let has_begun = |status: &aegis_raft::RaftStatus| status.last_index > Some(begin);
    cluster.raft(old).watch().wait_for(has_begun).await.unwrap();
    cluster.kill(old).await;
    removal.await.unwrap().ok();

    let new = cluster.leader_among(&others).await;
    cluster.submit(new, "in between").await.unwrap();
    // Whether or not the removal took effect, it can be repeated now, and the cluster works.
    eventually("the removal", async || match cluster.raft(new).remove(id(old), None).await {
        Ok(()) | Err(MembershipError::NotMember { .. }) => Some(()),
        Err(_) => None,
    })
    .await;
    eventually("the final members", async || (members(&cluster, new) == (others.clone(), vec![])).then_some(())).await;
    assert_eq!(cluster.agreed(&others).await, ["in between"]);
}

/// A replacement takes two entries, and has six voters between them.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_next_leader_finishes_a_replacement() {
    let mut cluster = RaftCluster::founded(5, test_settings()).await;
    let (old, dead) = (cluster.leader().await, cluster.follower().await);
    cluster.start(6).await;
    let raft = cluster.raft(old).clone();
    raft.add_learner(id(6), cluster.node(6), None).await.unwrap();
    cluster.agreed(&cluster.numbers()).await;
    cluster.kill(dead).await;
    let others = Vec::from_iter((1..=6).filter(|it| ![old, dead].contains(it)));
    let begin = cluster.status(old).last_index;
    eventually("the first entry", async || {
        let mut watch = cluster.raft(others[0]).watch();
        tokio::select! {
            biased;
            begun = watch.wait_for(|status| status.last_index > begin) => begun,
            _ = raft.replace_voter(id(dead), id(6), None) => None,
        }
    })
    .await;
    drop(raft);
    cluster.kill(old).await;
    let new = cluster.leader_among(&others).await;
    let voters = Vec::from_iter((1..=6).filter(|it| *it != dead));
    eventually("the final members", async || (members(&cluster, new) == (voters.clone(), vec![dead])).then_some(()))
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_a_silent_voter_is_replaced_and_it_stays_a_learner() {
    let mut cluster = RaftCluster::founded(3, test_settings()).await;
    let leader = cluster.leader().await;
    let dead = cluster.follower().await;
    cluster.start(4).await;
    let raft = cluster.raft(leader).clone();
    raft.add_learner(id(4), cluster.node(4), None).await.unwrap();
    assert_eq!(raft.replace_voter(id(dead), id(4), None).await, Err(MembershipError::Answers { id: id(dead) }));
    assert_eq!(raft.replace_voter(id(leader), id(4), None).await, Err(MembershipError::Answers { id: id(leader) }));
    cluster.kill(dead).await;
    eventually("replacement", async || raft.replace_voter(id(dead), id(4), None).await.ok()).await;
    let voters: Vec<_> = (1..=4).filter(|number| *number != dead).collect();
    assert_eq!(members(&cluster, leader), (voters.clone(), vec![dead]));
    assert_eq!(raft.replace_voter(id(dead), id(4), None).await, Err(MembershipError::NotMember { id: id(dead) }));

    // The replaced node returns under its own number, and follows the log.
    cluster.start(dead).await;
    cluster.submit(leader, "after").await.unwrap();
    assert_eq!(cluster.agreed(&[leader, dead, 4]).await, ["after"]);
    assert_eq!(members(&cluster, dead), (voters, vec![dead]));
}
