//! `aegis snapshot follow` keeps every moment, and `aegis restore` returns to it.

use std::fs;
use std::path::PathBuf;

use aegis_offline::LogFile;
use aegis_simulation::cluster::Cluster;
use aegis_simulation::following::{OpenedTables, files, follow, path, set_disk, wait_for_backup};
use aegis_simulation::protocol::Disk;
use serde_json::{Value, json};

use crate::support::{begun, seconds};

fn log_paths(cluster: &Cluster) -> Vec<PathBuf> {
    files(cluster).logs.iter().map(|it| path(cluster, *it)).collect()
}

fn lose_all_data(cluster: &mut Cluster) {
    for id in cluster.running() {
        cluster.kill(id);
        fs::remove_dir_all(cluster.file(id, "store")).unwrap();
    }
}

fn titles(cluster: &mut Cluster) -> Vec<String> {
    cluster.ready();
    let proposals = cluster.list("/proposals", "proposals");
    let mut titles = Vec::from_iter(proposals.iter().map(|it| it["title"].as_str().unwrap().to_owned()));
    titles.sort();
    titles
}

fn time(cluster: &mut Cluster) -> String {
    cluster.settled();
    cluster.status(1).unwrap()["ledger_time"].as_str().unwrap().to_owned()
}

/// Returns the number of the first write of this kind that a restore would lose.
fn entry(tried: &Value, kind: &str) -> String {
    let writes = tried["first_lost_writes"].as_array().unwrap().iter().map(|it| it.as_str().unwrap());
    writes.filter(|it| it.contains(kind)).find_map(|it| it.split_once(':')).expect(kind).0.to_owned()
}

#[test]
fn a_replay_gives_the_tables_that_the_cluster_had_at_random_entries_of_random_histories() {
    for seed in 1..=3 {
        let mut cluster = Cluster::init(seed, 3, "");
        cluster.keep_entries(5);
        let cluster = &mut begun(cluster);
        let mut follower = follow(cluster);
        wait_for_backup(cluster);
        for step in 0..12 {
            let leader = cluster.leader();
            match cluster.world.random.below(6) {
                0 => {
                    cluster.kill(leader);
                    cluster.leader();
                    cluster.start(leader);
                    cluster.ready();
                    // The node keeps entries again once it has heard of the follower.
                    cluster.run_for(seconds(2));
                }
                1 => {
                    cluster.world.kill(follower);
                    follower = follow(cluster);
                }
                2 => _ = cluster.cli_ok(&format!("token create --role reader --out {step}.token")),
                3 => _ = cluster.propose(leader, "Open"),
                _ => _ = cluster.decide(leader, "Decided"),
            }
            cluster.cli_ok(&format!("snapshot save {step}.aegis"));
        }
        cluster.run_for(seconds(3));
        let files = files(cluster);
        let [base] = &files.backups[..] else { panic!("seed {seed}: the log has a gap") };
        let mut tables = OpenedTables::of(cluster, &base.path);
        let logs = log_paths(cluster).into_iter().map(|it| LogFile::decode(&fs::read(it).unwrap()).unwrap().0);
        let first = tables.replay.index();
        let mut records = logs.flat_map(|it| it.records).filter(|it| it.index > first);
        for step in 0..12 {
            let expected = OpenedTables::of(cluster, &cluster.world.path(format!("{step}.aegis")));
            while tables.replay.index() < expected.replay.index() {
                tables.replay.apply(records.next().unwrap()).unwrap();
            }
            assert_eq!(tables.digest(), expected.digest(), "seed {seed}, step {step}");
            assert_eq!(tables.replay.view().applied().unwrap(), expected.replay.view().applied().unwrap());
        }
    }
}

#[test]
fn the_follower_goes_on_after_a_purge_and_a_restore_and_the_nodes_say_what_a_loss_costs() {
    let mut cluster = Cluster::with_three_seats();
    cluster.keep_entries(2);
    let cluster = &mut begun(cluster);
    let follower = follow(cluster);
    wait_for_backup(cluster);
    let second = cluster.cli("snapshot follow --into followed");
    assert!(second.code == Some(1) && second.stderr.contains("another follower"), "{}", second.stderr);
    cluster.decide(1, "A");
    cluster.run_for(seconds(5));
    let count = files(cluster).logs.len();
    cluster.run_for(seconds(30));
    assert_eq!(files(cluster).logs.len(), count, "an idle cluster has caused files");

    cluster.world.kill(follower);
    cluster.decide(1, "B");
    cluster.run_for(seconds(65));
    cluster.kill(2);
    cluster.start(2);
    cluster.raises(2, "backup_behind");
    cluster.until("the metric shows the lag", |it| it.metric(2, "aegis_backup_lag_seconds").filter(|lag| *lag >= 65));
    cluster.ready();
    cluster.decide(1, "C");
    cluster.run_for(seconds(5));
    follow(cluster);
    wait_for_backup(cluster);
    assert_eq!(files(cluster).backups.len(), 2);
    cluster.until("the alarm ends", |it| it.alarm(2, "backup_behind").is_none().then_some(()));

    for (title, expected) in [("D", &["A", "B", "C", "D"][..]), ("E", &["A", "B", "C", "D", "E"])] {
        cluster.decide(1, title);
        wait_for_backup(cluster);
        lose_all_data(cluster);
        cluster.restore_in_place("restore followed");
        assert_eq!(titles(cluster), expected);
    }
}

#[test]
fn a_wrong_removal_is_undone_from_the_nodes_logs_and_later_revocations_stay() {
    let cluster = &mut begun(Cluster::with_three_seats());
    cluster.cli_ok("token create --role reader --out stolen.token");
    cluster.cli_ok("snapshot save night.aegis");
    let night = time(cluster);
    cluster.run_for(seconds(1));
    cluster.decide(1, "Before");
    let before = time(cluster);
    cluster.run_for(seconds(1));
    cluster.cli_ok("agent remove a5 --yes");
    cluster.cli_ok("agent remove a4 --yes");
    cluster.cli_ok("token revoke tok_1");
    cluster.propose(1, "After");
    let early = cluster.cli(&format!("restore night.aegis --until {before} --dry-run"));
    assert!(early.code == Some(5) && early.stderr.contains(&format!("--until {night}")), "{}", early.stderr);

    cluster.running().into_iter().for_each(|id| cluster.kill(id));
    let tried = cluster.cli_json(&format!("restore night.aegis --until {before} --dry-run"));
    assert_eq!(tried["ended_again"], json!(["token tok_1", "agent a4", "agent a5"]));
    assert_eq!(cluster.cli("restore night.aegis --before 99999").code, Some(3));
    assert_eq!(cluster.cli("restore night.aegis --until 2001-01-01T00:00:00Z").code, Some(1));
    let wrong: u64 = entry(&tried, "remove_agent").parse().unwrap();
    let both = cluster.cli_json(&format!("restore night.aegis --before {wrong} --skip {} --dry-run", wrong + 1));
    assert_eq!(both["ended_again"], json!(["token tok_1"]));
    let done = cluster.restore_in_place(&format!("restore night.aegis --before {wrong}"));
    assert_eq!(done["not_repeated"], json!(["agent a5"]));
    assert_eq!(titles(cluster), ["Before"]);
    assert_eq!(
        ["a4", "a5"].map(|id| cluster.get(1, &format!("/agents/{id}")).is(200)["status"].clone()),
        ["removed", "active"]
    );
    assert_eq!(cluster.cli("token list --token-file stolen.token").code, Some(1));
}

#[test]
fn a_missing_cut_changed_repeated_or_foreign_file_is_named_and_never_skipped() {
    let cluster = &mut begun(Cluster::of(1));
    let follower = follow(cluster);
    wait_for_backup(cluster);
    cluster.cli_ok("token create --role reader --out stolen.token");
    for title in ["A", "B", "C"] {
        cluster.propose(1, title);
        wait_for_backup(cluster);
    }
    cluster.world.kill(follower);
    lose_all_data(cluster);
    let paths = log_paths(cluster);
    let [.., a, b, c] = &paths[..] else { panic!("{paths:?}") };
    let (bytes, name) = (fs::read(b).unwrap(), |path: &PathBuf| path.file_name().unwrap().to_str().unwrap().to_owned());
    let (file, _) = LogFile::decode(&bytes).unwrap();
    let mut changed = bytes.clone();
    changed[200] ^= 1;
    let zeros = vec![0; bytes.len()];
    let foreign = LogFile { cluster_id: aegis_crypto::Digest::of("other"), ..file }.encode().0;
    let mut until = String::new();
    for wrong in
        [Some(bytes[..bytes.len() - 1].to_vec()), Some(changed), Some(zeros), fs::read(a).ok(), Some(foreign), None]
    {
        match &wrong {
            Some(bytes) => fs::write(b, bytes).unwrap(),
            None => fs::remove_file(b).unwrap(),
        }
        let named = name(if wrong.is_some() { b } else { c });
        let (restore, status) = (cluster.cli("restore followed"), cluster.cli("snapshot status followed"));
        assert!(restore.code == Some(5) && restore.stderr.contains(&named), "{}", restore.stderr);
        assert!(status.code == Some(5) && status.stdout.contains(&named), "{}", status.stdout);
        until = restore.stderr.rsplit_once("use ").unwrap().1.trim().to_owned();
    }
    fs::write(b.with_extension("aegislog (1)"), bytes).unwrap();
    let done = cluster.restore_in_place(&format!("restore followed {until}"));
    assert!(done["settings"]["warnings"].to_string().contains("aegislog (1)"), "{done}");
    assert_eq!(titles(cluster), ["A"]);
}

#[test]
fn an_old_backup_repeats_the_revocations_that_only_the_log_files_have() {
    let cluster = &mut begun(Cluster::of(1));
    cluster.cli_ok("token create --role reader --out stolen.token");
    let follower = follow(cluster);
    wait_for_backup(cluster);
    cluster.cli_ok("token revoke tok_1");
    wait_for_backup(cluster);
    cluster.world.kill(follower);
    lose_all_data(cluster);
    let base = files(cluster).backups[0].path.file_name().unwrap().to_str().unwrap().to_owned();
    assert_eq!(cluster.cli_json(&format!("restore followed/{base} --dry-run"))["ended_again"], json!(["token tok_1"]));
}

#[test]
fn the_backup_of_a_copy_does_not_pass_for_the_newest_moment() {
    let cluster = &mut begun(Cluster::of(1));
    fs::create_dir(cluster.world.path("followed")).unwrap();
    cluster.cli_ok("snapshot save followed/real.aegis");
    let register = cluster.read("c/operator/cluster.json");
    cluster.restore_in_place("restore followed");
    cluster.ready();
    cluster.cli_ok("snapshot save followed/copy.aegis");
    // A drill leaves the operator's folder as it is.
    fs::write(cluster.world.path("c/operator/cluster.json"), register).unwrap();
    let doubted = cluster.cli("restore followed --dry-run");
    assert!(doubted.code == Some(1) && doubted.stderr.contains("a copy from a drill"), "{}", doubted.stderr);
    cluster.cli_ok("restore followed --dry-run --yes");
}

#[test]
fn a_follower_with_a_full_disk_warns_blocks_no_write_and_goes_on_where_it_was() {
    let mut cluster = Cluster::of(1);
    cluster.keep_entries(2);
    let cluster = &mut begun(cluster);
    let follower = follow(cluster);
    wait_for_backup(cluster);
    for (title, full_for, backups) in [("A", 30, 1), ("B", 70, 2)] {
        set_disk(cluster, Disk::Full);
        cluster.decide(1, title);
        cluster.run_for(seconds(full_for));
        assert_eq!(cluster.alarm(1, "backup_behind").is_some(), full_for > 60);
        cluster.decide(1, title);
        cluster.run_for(seconds(5));
        cluster.cli_ok("snapshot status followed");
        set_disk(cluster, Disk::Fast);
        wait_for_backup(cluster);
        assert_eq!(files(cluster).backups.len(), backups, "the nodes keep entries for a minute");
    }
    let said = cluster.world.stderr(follower);
    assert!(said.contains("No space left") && said.contains("resolved: "), "{said}");
    cluster.cli_ok("snapshot status followed");
    lose_all_data(cluster);
    cluster.restore_in_place("restore followed");
    assert_eq!(titles(cluster), ["A", "A", "B", "B"]);
}

#[test]
fn a_later_backup_hides_no_missing_file_and_a_removed_backup_is_saved_again() {
    let cluster = &mut begun(Cluster::of(1));
    let follower = follow(cluster);
    wait_for_backup(cluster);
    fs::remove_file(&files(cluster).backups[0].path).unwrap();
    cluster.until("the backup is saved again", |it| files(it).backups.pop());
    cluster.propose(1, "A");
    wait_for_backup(cluster);
    cluster.world.kill(follower);
    cluster.propose(1, "B");
    let moment = time(cluster);
    cluster.run_for(seconds(1));
    cluster.propose(1, "C");
    cluster.cli_ok("snapshot save --into followed");
    follow(cluster);
    cluster.propose(1, "D");
    wait_for_backup(cluster);
    cluster.cli_ok(&format!("restore followed --until {moment} --dry-run"));

    let [.., a, _] = &log_paths(cluster)[..] else { panic!("there are too few files") };
    fs::remove_file(a).unwrap();
    let status = cluster.cli("snapshot status followed");
    assert!(status.code == Some(5) && status.stdout.contains("are missing"), "{}", status.stdout);
}

#[test]
fn the_writes_of_a_restored_cluster_are_not_skipped_for_want_of_its_backup() {
    let cluster = &mut begun(Cluster::of(1));
    follow(cluster);
    wait_for_backup(cluster);
    cluster.restore_in_place("restore followed");
    wait_for_backup(cluster);
    cluster.propose(1, "A");
    wait_for_backup(cluster);
    let moment = time(cluster);
    cluster.kill(1);
    fs::remove_file(files(cluster).backups.pop().unwrap().path).unwrap();
    for line in ["snapshot status followed", "restore followed", &format!("restore followed --until {moment}")] {
        let refused = cluster.cli(line);
        let said = refused.stdout + &refused.stderr;
        assert!(refused.code == Some(5) && said.contains("backup of the restored"), "{line}: {said}");
    }
}
