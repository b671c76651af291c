//! Restored and added nodes get the cluster's settings, and commands believe the cluster before the operator's folder.

use std::fs;
use std::path::Path;

use crate::support::cluster::{Cluster, aegis};
use crate::support::doctor::finding;

/// Runs a command without the variables that name a cluster. `~` stands for the folder of the test. Returns the exit code
/// and all output.
fn run(cluster: &Cluster, line: &str) -> (i32, String) {
    let line = line.replace('~', cluster.dir.path().to_str().unwrap());
    let output = aegis(&line.split(' ').collect::<Vec<_>>());
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

fn ok(cluster: &Cluster, line: &str) -> String {
    let (code, text) = run(cluster, line);
    assert_eq!(code, 0, "{line}: {text}");
    text
}

fn save(cluster: &Cluster, name: &str) {
    let file = cluster.dir.path().join(name);
    cluster.cli_ok(&["snapshot", "save", file.to_str().unwrap()]);
}

fn is_closed(node: &Path) -> bool {
    !aegis_config::Config::load_file(&node.join("node.toml")).unwrap().api.open_reads
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_closed_cluster_stays_closed_or_the_command_warns() {
    let mut cluster = Cluster::start(1).await;
    let (folder, node) = (cluster.dir.path().to_owned(), cluster.node_dir(1));
    fs::create_dir(folder.join("alone")).unwrap();
    save(&cluster, "open.snapshot");
    save(&cluster, "alone/open.snapshot");
    let request = reqwest::Client::new().get(cluster.url(1, "/cluster/snapshot")).bearer_auth(&cluster.token);
    let only_snapshot = request.send().await.unwrap().bytes().await.unwrap();
    cluster.kill(1);
    cluster.start_with(1, |command| {
        command.env("AEGIS__API__OPEN_READS", "false");
    });
    cluster.ready().await;
    cluster.cli_ok(&["propose", "--title", "Salaries"]);
    save(&cluster, "closed.snapshot");
    ok(&cluster, "init --dir ~/c --add-node");
    assert!(is_closed(&cluster.node_dir(2)));
    cluster.kill(1);

    let restore = |words: &str| {
        fs::remove_dir_all(&node).unwrap();
        let told = ok(&cluster, &format!("restore --operator ~/c/operator --host 127.0.0.1 {words}"));
        (is_closed(&node), told)
    };
    let (closed, told) = restore("~/closed.snapshot");
    assert_eq!(told.matches("WARNING").count(), 1, "{told}");
    assert!(closed && told.contains("\n  api.open_reads = false\n"), "{told}");
    assert!(!restore("~/alone/open.snapshot").0, "mirrors need an open cluster");
    assert!(restore("~/open.snapshot").0, "a newer backup is beside it");

    // Early versions record no settings.
    fs::write(folder.join("alone/open.snapshot"), only_snapshot).unwrap();
    let (closed, told) = restore("~/alone/open.snapshot");
    assert!(closed && told.contains("WARNING: the cluster's settings are unknown"), "{told}");
    assert!(restore("~/alone/open.snapshot --settings-from ~/c/node-2/node.toml").0);

    fs::write(cluster.token_file(), "the token that was replaced").unwrap();
    let (_, told) = restore("~/closed.snapshot");
    assert!(told.contains("is the administrator's token on the new nodes, but not on node 1"), "{told}");

    ok(&cluster, "init --dir ~/c --renew-authority");
    let (_, told) = restore("~/closed.snapshot");
    assert!(!told.contains("authority"), "a newer authority is none that the nodes have dropped: {told}");

    for id in [1, 2] {
        fs::remove_dir_all(cluster.node_dir(id)).unwrap();
    }
    let told = ok(&cluster, "init --dir ~/c --add-node");
    assert!(told.contains("unknown, because no node answers"), "{told}");
    let rebuild = "init --dir ~/c --rebuild --nodes 1";
    ok(&cluster, &format!("{rebuild} --settings-from ~/closed.snapshot"));
    assert!(is_closed(&node));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_without_the_operators_folder_neither_repeats_numbers_nor_strands_new_nodes() {
    let mut cluster = Cluster::start(1).await;
    let folder = cluster.dir.path().to_owned();
    save(&cluster, "s.snapshot");
    cluster.kill(1);
    fs::rename(cluster.node_dir(1), folder.join("away")).unwrap();
    for first in ["1000001", "2000001"] {
        fs::remove_dir_all(folder.join("away/store")).unwrap();
        let told = ok(&cluster, "snapshot restore ~/s.snapshot --to ~/away/node.toml");
        assert!(told.contains(&format!("numbered from {first} on")), "{told}");
        assert!(told.contains("the operator's folder was not found"), "{told}");
    }
    // Node 2 is made while no node answers, so it gets the incarnation from before the restores.
    let add = |cluster: &Cluster, id| ok(cluster, &format!("init --dir ~/c --add-node --host {}", cluster.ip(id)));
    assert!(add(&cluster, 2).contains("it will refuse the node"));
    fs::rename(folder.join("away"), cluster.node_dir(1)).unwrap();
    cluster.start_all();
    cluster.ready().await;

    let replace = |cluster: &Cluster, words: &str| {
        let (endpoint, token) = (cluster.root(1), "~/c/operator/admin.token");
        run(cluster, &format!("cluster replace {words} --yes --endpoint {endpoint} --token-file {token}"))
    };
    let (code, told) = replace(&cluster, "9 --with 2");
    assert_eq!(code, 3, "{told}");
    assert_eq!(cluster.status(1).await.unwrap()["members"].as_array().unwrap().len(), 1);
    let (code, told) = replace(&cluster, "1 --with 2 --timeout 3");
    assert!(code == 4 && told.contains("is it running?"), "{told}");
    cluster.start_node(2);
    cluster.logged(2, "node started").await;
    let (code, told) = replace(&cluster, "1 --with 2 --timeout 3");
    assert!(code == 4 && told.contains("may be made for another incarnation"), "{told}");
    cluster.kill(2);
    cluster.start_with(2, |command| {
        command.env("AEGIS__API__OPEN_READS", "true");
    });
    let (code, told) = replace(&cluster, "1 --with 2 --timeout 3");
    assert!(code == 4 && told.contains("made for incarnation 0"), "{told}");
    let problem = &finding(&cluster, "incarnation_differs").await["problem"];
    assert!(problem.as_str().unwrap().contains("incarnation 0"), "{problem}");

    cluster.kill(2);
    cluster.forget(2);
    cluster.cli_ok(&["cluster", "remove", "2", "--yes"]);
    let told = add(&cluster, 3);
    let freed = format!("--api-address {}:8003", cluster.ip(2));
    assert!(add(&cluster, 2).contains(&freed));
    assert!(add(&cluster, 2).contains("belongs to node 4, so node 5 gets other ports"));

    cluster.start_node(3);
    let (_, add_learner) = told.split_once("aegis cluster add-learner").unwrap();
    let words = add_learner.lines().next().unwrap().split_whitespace();
    cluster.cli_ok(&["cluster", "add-learner"].into_iter().chain(words).collect::<Vec<_>>());
    cluster.ready().await;

    // Now the cluster has a node that is not a founding member, and the operator's folder knows of the restores.
    save(&cluster, "later.snapshot");
    cluster.kill_all();
    let restore = |words: &str| {
        for id in [1, 3] {
            let store = cluster.node_dir(id).join("store");
            if store.exists() {
                fs::remove_dir_all(store).unwrap();
            }
        }
        ok(&cluster, &format!("snapshot restore ~/later.snapshot --to ~/c/node-1/node.toml{words}"))
    };
    assert!(restore("").contains("--to does not name node 3"));
    let told = restore(" ~/c/node-3/node.toml");
    assert!(told.contains("from 4000001 on") && !told.contains("does not name"), "{told}");
    cluster.start_all();
    cluster.ready().await;
}
