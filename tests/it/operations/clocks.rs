//! Clocks that are all ahead by the same time, so nobody notices.

use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, eventually};
use crate::support::doctor::finding;
use crate::support::four::Four;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ledger_time_can_be_corrected_after_all_clocks_were_ahead() {
    aegis_testkit::needs!("faketime");
    let clock = WrongClock::new();
    let four = Four::start_with(clock.rule()).await;
    let propose = |title: &str| {
        let proposal = four.ok(&["propose", "--quiet", "--open", "--title", title]);
        proposal.trim().to_owned()
    };
    let status = |proposal: &str| {
        let shown = four.ask(&["-o", "json", "results", proposal]).unwrap();
        shown["results"]["status"].as_str().unwrap().to_owned()
    };
    let before = propose("Opened before");
    clock.set("+400d");
    let (closed, certificate) = four.decide("Decided meanwhile");
    let during = propose("Opened meanwhile");
    // The administrator's key has signed with the wrong time, too.
    let cancelled = propose("Cancelled meanwhile");
    four.ok(&["proposals", "cancel", &cancelled]);
    eventually("the open vote has ended too early", || {
        std::future::ready((status(&before) == "no_quorum").then_some(()))
    })
    .await;

    clock.set("+0");
    // For a moment, a node compares its corrected clock with what the others have reported before.
    eventually("the status advises to correct the time", async || {
        four.ok(&["status"]).contains("aegis cluster correct-time").then_some(())
    })
    .await;
    let output = four.ok(&["cluster", "correct-time", "--yes"]);
    assert!(output.starts_with("ledger time is "), "{output}");
    for touched in [&before, &closed] {
        assert!(output.contains(&format!("\n{touched} ")), "{output}");
    }
    let again = four.ok(&["cluster", "correct-time", "--yes"]);
    assert!(again.contains("not ahead"), "{again}");
    assert!(!four.ok(&["status"]).contains("correct-time"));
    eventually("the voting round has started again", || {
        std::future::ready((status(&during) == "voting").then_some(()))
    })
    .await;
    let after = four.approve(&during);
    assert_eq!(status(&before), "no_quorum");
    assert_eq!(status(&closed), "approved");
    let genesis = four.path("c/genesis.json");
    for file in [&certificate, &after] {
        crate::support::cluster::aegis_ok(&["verify", file, "--genesis", &genesis]);
    }
    four.decide("After");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_reports_that_its_clock_is_behind_the_others() {
    aegis_testkit::needs!("faketime");
    const OFFSET: &str = "aegis_clock_offset_seconds";
    let clocks = [1, 2, 3].map(|_| WrongClock::new());
    let mut cluster = Cluster::init(3);
    for (id, clock) in (1..).zip(&clocks) {
        cluster.start_with(id, |command| {
            clock.rule()(command);
            command.env("AEGIS__RAFT__PROMOTE_LAG_MAX", "1");
        });
    }
    cluster.ready().await;
    let leader = cluster.leader().await;
    let wrong = leader % 3 + 1;
    clocks[usize::try_from(wrong).unwrap() - 1].set("-10m");
    cluster.metric_is(wrong, OFFSET, -600.0).await;
    let told = "this node's clock is 600 s behind the other nodes";
    cluster.logged(wrong, told).await;
    let alarms = || async {
        let status = cluster.status(wrong).await?;
        Some(status["alarms"].as_array()?.clone())
    };
    // There are alarms only for problems that an operator can solve.
    let raised = alarms().await.unwrap();
    assert_eq!(raised.len(), 1, "{raised:?}");
    assert_eq!(raised[0]["code"], "clock_off");
    assert!(raised[0]["detail"].as_str().unwrap().starts_with(told), "{raised:?}");
    cluster.metric_is(wrong, "aegis_alarm{code=\"clock_off\"}", 1.0).await;
    cluster.metric_is(leader, OFFSET, 0.0).await;

    // The node refuses the leader's entries, so it falls behind.
    cluster.register(leader, 1).await;
    cluster.propose(leader, "From the future").await;
    for code in ["clock_off", "node_behind"] {
        assert_eq!(finding(&cluster, code).await["node"], format!("node-{wrong}"));
    }

    let refused = cluster.cli(&["cluster", "transfer-leader", &wrong.to_string()]);
    let stderr = String::from_utf8(refused.stderr).unwrap();
    assert_eq!(refused.status.code(), Some(1), "{stderr}");
    assert!(stderr.contains("clock"), "{stderr}");

    clocks[usize::try_from(wrong).unwrap() - 1].set("+0");
    cluster.logged(wrong, "agrees with the other nodes again").await;
    eventually("the alarm is over", async || alarms().await.filter(Vec::is_empty)).await;
}
