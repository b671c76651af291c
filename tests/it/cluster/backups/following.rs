//! The follower and a restore with real programs and signals.

use std::fs;
use std::future::ready;
use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Stdio;

use rustix::process::{Pid, Signal, kill_process_group};

use super::{command, folder, names, snapshots, stderr};
use crate::support::cluster::{Cluster, eventually};
use crate::support::running::Running;

/// Starts a follower, and waits until it has printed this text.
fn follow(cluster: &Cluster, options: &[&str], text: &str) -> Running {
    let mut follow = command(cluster, &cluster.root(1));
    follow.args(["snapshot", "follow", "--into", "saved"]).args(options).current_dir(cluster.dir.path());
    let mut follower = Running(follow.stderr(Stdio::piped()).spawn().unwrap());
    let mut lines = BufReader::new(follower.0.stderr.as_mut().unwrap()).lines();
    assert!(lines.any(|line| line.unwrap().contains(text)), "{options:?}");
    follower
}

async fn has_log(folder: &Path) {
    eventually("a log file", || ready(names(folder).into_iter().find(|it| it.ends_with(".aegislog")))).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_store_or_program_gets_a_full_backup_and_no_empty_file_counts() {
    let cluster = Cluster::start(1).await;
    let (folder, path) = (folder(&cluster), |name| cluster.dir.path().join(name));
    for (store, program) in [("first", "cat"), ("second", "cat"), ("second", "gzip")] {
        fs::create_dir_all(path(store)).unwrap();
        let (before, upload) = (snapshots(&path(store)).len(), format!("cat >{store}/{{name}}"));
        let _follower = follow(&cluster, &["--upload", &upload, "--", program], "Following");
        let has_backup = || ready((snapshots(&path(store)).len() > before).then_some(()));
        eventually("the store has a new full backup", has_backup).await;
        cluster.cli_ok(&["propose", "--title", "Saved"]);
        has_log(&path(store)).await;
    }
    cluster.cli_ok(&["propose", "--title", "Not saved"]);
    drop(follow(&cluster, &["--", "sh", "-c", "cat >/dev/null"], "has written nothing"));
    let status = cluster.cli(&["snapshot", "status", folder.to_str().unwrap()]);
    assert!(status.status.success(), "{status:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_decrypted_data_of_a_restore_is_private_and_leaves_with_the_command() {
    let cluster = Cluster::start(1).await;
    let (folder, parent) = (folder(&cluster), cluster.dir.path().join("c"));
    cluster.cli_ok(&["snapshot", "save", "--into", folder.to_str().unwrap(), "--", "gzip"]);
    let hidden = || Vec::from_iter(names(&parent).into_iter().filter(|it| it.starts_with(".aegis-restore-")));
    let drill = |program: &str| {
        let mut drill = command(&cluster, &cluster.root(1));
        drill.arg("restore").arg(&folder).args(["--dry-run", "--", "sh", "-c", program]);
        drill
    };
    for signal in [Signal::TERM, Signal::KILL] {
        let mut drill = drill("gzip -d; echo >&2 unpacked; exec sleep 600");
        let mut restore = Running(drill.process_group(0).stderr(Stdio::piped()).spawn().unwrap());
        assert!(BufReader::new(restore.0.stderr.as_mut().unwrap()).lines().any(|it| it.unwrap().ends_with("unpacked")));
        let modes = hidden().into_iter().map(|it| fs::metadata(parent.join(it)).unwrap().permissions().mode() & 0o777);
        let modes = Vec::from_iter(modes);
        kill_process_group(Pid::from_child(&restore.0), signal).unwrap();
        assert_eq!(modes, [0o700]);
        eventually("the hidden folder is gone", || ready(hidden().is_empty().then_some(()))).await;
    }
    for (program, code) in [("gzip -d", 0), ("gzip -d | head -c 100", 5)] {
        fs::create_dir_all(parent.join(".aegis-restore-before-a-power-loss/1")).unwrap();
        let ended = drill(program).output().unwrap();
        assert_eq!((ended.status.code(), hidden()), (Some(code), Vec::new()), "{}", stderr(&ended));
        assert!(code == 0 || stderr(&ended).contains(&snapshots(&folder)[0]), "{}", stderr(&ended));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_the_encrypted_backups_that_a_restore_has_not_read_are_named_so() {
    let cluster = Cluster::start(1).await;
    let folder = folder(&cluster);
    let [old, new] = ["old.aegis", "new.aegis"].map(|name| folder.join(name).to_str().unwrap().to_owned());
    for file in [&old, &new] {
        cluster.cli_ok(&["snapshot", "save", file, "--", "gzip"]);
    }
    let drill = |options: &[&str]| {
        let said = cluster.cli(&[&["restore", &old, "--dry-run"], options, &["--", "gzip", "-d"]].concat());
        assert!(said.status.success(), "{}", stderr(&said));
        String::from_utf8([said.stdout, said.stderr].concat()).unwrap()
    };
    assert!(drill(&[]).contains(&format!("were not read: 1, such as {new}. Name the newest")));
    assert!(!drill(&["--newer", &new]).contains("were not read"));
}
