//! A backup with `--upload` counts only if the command has stored all its files.

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{BACKUP, command, folder, names, save, snapshots, stderr};
use crate::support::cluster::{Cluster, eventually};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_file_of_a_backup_is_uploaded_under_its_name() {
    let cluster = Cluster::start(1).await;
    let (folder, store) = (folder(&cluster), cluster.dir.path().join("store"));
    fs::create_dir(&store).unwrap();
    let status = cluster.status(1).await.unwrap();
    let id = &status["cluster_id"].as_str().unwrap()[..8];
    for list in [format!("erased-{id}.ndjson"), format!("deleted-{id}.txt")] {
        fs::write(folder.join(list), "of an earlier backup\n").unwrap();
    }
    let uploader = "cat >{name} && test $(wc -c <{name}) = {bytes} && echo stored";
    let saved = save(&cluster, &cluster.root(1), &folder)
        .args(["-o", "json", "--drafts", "--upload", uploader, "--", "gzip"])
        .current_dir(&store)
        .output()
        .unwrap();
    assert!(saved.status.success(), "{}", stderr(&saved));
    assert!(cluster.metric(1, BACKUP).await > Some(0.0));

    assert_eq!(names(&store), names(&folder));
    for name in names(&store) {
        let [uploaded, kept] = [&store, &folder].map(|it| fs::read(it.join(&name)).unwrap());
        assert_eq!(uploaded, kept, "{name}");
    }
    let summary: Value = serde_json::from_slice(&saved.stdout).unwrap();
    let uploaded = summary["uploaded"].as_array().unwrap();
    assert_eq!(uploaded.len(), names(&store).len());
    let position = |suffix| {
        let mut names = uploaded.iter().map(|name| name.as_str().unwrap());
        names.position(|name| name.ends_with(suffix)).unwrap()
    };
    for needed in [".ndjson", ".txt"] {
        assert!(position(needed) < position(".aegis"), "{uploaded:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_whose_upload_fails_neither_counts_nor_replaces_an_older_one() {
    let cluster = Cluster::start(1).await;
    let folder = folder(&cluster);
    let save = || save(&cluster, &cluster.root(1), &folder);
    assert!(save().output().unwrap().status.success());
    let (good, counted) = (snapshots(&folder), cluster.metric(1, BACKUP).await);
    for (uploader, code, reason) in [
        ("cat >backup", 2, "must contain {name}"),
        ("echo {name} is stored", 1, "has read only 0 of"),
        ("cat >/dev/null; case {name} in *.aegis) exit 7; esac", 1, ".aegis: the command failed (exit status: 7)"),
        ("sleep 600 & echo $! >pid; wait # {name}", 1, "made no progress for 2 s"),
    ] {
        let failed = save()
            .args(["--stall-timeout", "2", "--upload", uploader])
            .current_dir(cluster.dir.path())
            .output()
            .unwrap();
        assert_eq!(failed.status.code(), Some(code), "{}", stderr(&failed));
        assert!(stderr(&failed).contains(reason), "{}", stderr(&failed));
        assert!(snapshots(&folder).starts_with(&good), "{uploader}");
        assert_eq!(cluster.metric(1, BACKUP).await, counted, "{uploader}");
    }
    let pid = fs::read_to_string(cluster.dir.path().join("pid")).unwrap();
    let program = Path::new("/proc").join(pid.trim()).join("exe");
    eventually("the stalled command has ended", || std::future::ready((!program.exists()).then_some(()))).await;

    let refused = command(&cluster, &cluster.root(1))
        .args(["snapshot", "save", "my backup", "--upload", "cat >{name}"])
        .current_dir(&folder)
        .output()
        .unwrap();
    assert_eq!(refused.status.code(), Some(2), "{}", stderr(&refused));
}
