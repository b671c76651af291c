use super::cost::ConsensusCost;
use super::*;

fn scenario(mirrors: u32) -> GossipScenario {
    GossipScenario {
        mirrors,
        mode: GossipMode::PushPull,
        loss_percent: 0,
        silent_percent: 0,
        liars_percent: 0,
        warmup: Duration::from_hours(1),
        partition: Duration::ZERO,
        seed: 1,
    }
}

#[test]
fn a_proof_reaches_99_percent_within_log_n_hops_although_30_percent_are_silent() {
    for (mirrors, seed) in [(100, 1), (100, 2), (100, 3), (1_000, 1)] {
        let silent = GossipScenario { silent_percent: 30, seed, ..scenario(mirrors) };
        let report = spread(silent, News::Fork);
        assert!(report.most.unwrap().hops <= mirrors.ilog2(), "{report:?}");
        assert!(report.all.is_some(), "{report:?}");
    }
}

#[test]
fn news_reaches_everybody_despite_losses_and_liars_who_get_two_neighbours() {
    let hostile = GossipScenario { loss_percent: 10, liars_percent: 20, ..scenario(300) };
    for news in [News::Fork, News::Checkpoint] {
        let report = spread(hostile, news);
        assert_eq!(report.informed, report.honest, "{news:?}");
        assert_eq!(report.false_neighbours_max, 2);
    }
}

#[test]
fn rounds_repair_what_pushes_miss_during_a_partition() {
    let partition = Duration::from_hours(2);
    let report = |mode| {
        let divided = GossipScenario { mode, partition, ..scenario(100) };
        spread(divided, News::Fork)
    };
    assert_eq!(report(GossipMode::Push).most, None);
    for mode in [GossipMode::Pull, GossipMode::PushPull] {
        assert!(report(mode).all.unwrap().time > partition, "{mode:?}");
    }
}

#[test]
fn pushes_are_faster_than_rounds() {
    let time = |mode| {
        let report = spread(GossipScenario { mode, ..scenario(100) }, News::Fork);
        report.all.unwrap().time
    };
    assert!(time(GossipMode::PushPull) * 10 < time(GossipMode::Pull));
}

#[test]
fn an_idle_mirror_sends_less_than_20_megabytes_a_day() {
    let bytes = idle_bytes_per_day(scenario(100));
    assert!((10_000_000..16_000_000).contains(&bytes), "{bytes}");
}

#[test]
fn the_seed_decides_the_result() {
    let report = |seed| spread(GossipScenario { seed, ..scenario(50) }, News::Fork);
    assert_eq!(report(1), report(1));
    assert_ne!(report(1), report(2));
}

#[test]
fn four_members_need_9_messages_with_raft_and_24_with_pbft() {
    assert_eq!(ConsensusCost::of_raft(4).traffic.messages, 9);
    assert_eq!(ConsensusCost::of_pbft(4).traffic.messages, 24);
}
