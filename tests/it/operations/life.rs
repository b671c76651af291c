//! The life of one cluster, with real processes.
//!
//! The cluster begins as the stopped nodes of a release, and is upgraded. A group in a private space then uses all
//! features at once, week after week, while a driver causes every kind of fault. After each week the test checks that
//! no acknowledged write is missing, that all nodes have the same tables, that every proof verifies, and that no private
//! or erased word is where it must not be.
//!
//! `AEGIS_LIFE_SEED` chooses the order of the faults, their victims and their lengths, but not the timing of the
//! processes. The test lives for one week, or for as many as begin within `AEGIS_LIFE_MINUTES`. See `make life`.

mod activities;
mod deletions;
mod driver;
mod federation;
mod group;
mod meetings;
mod mirrors;
mod proofs;
mod record;
mod shell;
mod site;
mod words;

use std::time::{Duration, Instant};

use aegis_testkit::rights;
use driver::{Driver, Fault};
use group::Group;
use proofs::Auditor;
use site::Site;

fn setting(variable: &str, default: u64) -> u64 {
    std::env::var(variable).map_or(default, |value| value.parse().expect(variable))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_upgraded_cluster_keeps_its_promises_through_all_features_and_faults() {
    aegis_testkit::needs!("faketime", "iptables", "node_modules", "ssh", "xz");
    if !rights::is_root() {
        return rights::skip("it needs root to add firewall rules");
    }
    let seed = setting("AEGIS_LIFE_SEED", 3);
    let end = Instant::now() + Duration::from_secs(60 * setting("AEGIS_LIFE_MINUTES", 0));
    eprintln!("To repeat these steps: make life SEED={seed}");

    let mut site = Site::upgraded().await;
    let group = Group::found(&site.operator).await;
    let mut driver = Driver::new(seed);
    let mut auditor = Auditor::default();
    // These orders fall due in the first week, so the nodes carry them out during its faults.
    activities::erasure(&group).await;
    // The release has ordered the deletion of public ballots, which the mirrors can copy only until then.
    mirrors::assert_complete(&site).await;
    loop {
        next_week(&mut site, &group).await;
        live_through_faults(&mut site, &group, &mut driver).await;
        check(&site, &group, &mut auditor).await;
        deletions::record_export(&group).await;
        if Instant::now() >= end {
            break;
        }
    }
    next_week(&mut site, &group).await;
    deletions::assert_ballots_are_deleted(&group).await;
    group.record.check_everything_again();
    check(&site, &group, &mut auditor).await;
}

async fn next_week(site: &mut Site, group: &Group) {
    step("a week passes");
    site.restart_after_a_week().await;
    group.record.mark_erasures_due();
}

/// Lets the group work during one fault of each kind. Every activity completes at least once after the restore.
async fn live_through_faults(site: &mut Site, group: &Group, driver: &mut Driver) {
    let (before, after) = driver.plan_week();
    let until_all_nodes_are_lost = async {
        driver.cause_all(&before, site, group).await;
        driver.cause(Fault::LoseEverything, site, group).await;
    };
    // The loss interrupts everybody in the middle of their work.
    tokio::select! {
        () = activities::run_until(group, std::future::pending()) => unreachable!(),
        () = until_all_nodes_are_lost => {}
    }
    driver::restore(site, group).await;
    activities::run_until(group, driver.cause_all(&after, site, group)).await;
    group.finish_open_votes().await;
}

async fn check(site: &Site, group: &Group, auditor: &mut Auditor) {
    step("check the acknowledged writes");
    group.record.assert_nothing_is_missing(&site.operator).await;
    step("check the mirrors and the proofs");
    mirrors::assert_complete(site).await;
    auditor.verify_new_proofs(site).await;
    step("search for private and erased words");
    words::assert_none_has_leaked(site, group).await;
    step("compare the tables");
    site.operator.ok("cluster compare").await;
    site.cluster().assert_states_agree().await;
    site.cluster().assert_nobody_is_convicted().await;
}

/// Prints a step with its time. A test that fails shows all of them.
fn step(what: impl std::fmt::Display) {
    static BEGAN: std::sync::LazyLock<Instant> = std::sync::LazyLock::new(Instant::now);
    eprintln!("{:7.1} s  {what}", BEGAN.elapsed().as_secs_f64());
}
