//! Nodes that make their own keys, and wait until the operator delivers their other files.

use std::future::ready;
use std::path::Path;
use std::process::{Command, Output};
use std::{env, fs};

use serde_json::Value;

use crate::support::cluster::{bin, eventually};
use crate::support::network::Network;
use crate::support::running::Running;

/// An operator's machine, with a folder for the machine of each node.
struct Machines(tempfile::TempDir);

const THROUGH: &str = "--through 'cd {host} &&'";

impl Machines {
    fn shell(&self, line: &str) -> Command {
        let programs = Path::new(bin()).parent().unwrap().display();
        let mut shell = Command::new("sh");
        shell.args(["-c", line]).current_dir(self.0.path());
        shell.env("PATH", format!("{programs}:{}", env::var("PATH").unwrap()));
        shell.env("AEGIS__API__OPEN_READS", "false");
        shell
    }

    fn run(&self, line: &str) -> Output {
        self.shell(line).output().unwrap()
    }

    fn ok(&self, line: &str) -> String {
        let output = self.run(line);
        assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    fn refuses(&self, line: &str, reason: &str) {
        let output = self.run(line);
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && said.contains(reason), "{line}: {said}");
    }

    async fn until(&self, line: &str) {
        eventually(line, || ready(self.run(line).status.success().then_some(()))).await;
    }

    async fn start_waiting(&self, host: &str, options: &str) -> Running {
        let line = format!(
            "mkdir -p {host}/lost+found && cd {host} && exec aegis serve --wait --wait-listen {host}:8003 {options} 2>>../{host}.log"
        );
        let (node, _) = Running::start(&mut self.shell(&line));
        self.until(&format!("{CURL} -k https://{host}:8003/livez")).await;
        self.refuses(&format!("{CURL} -k https://{host}:8003/readyz"), "503");
        node
    }
}

const CURL: &str = "curl -fsS --noproxy '*'";

#[tokio::test(flavor = "multi_thread")]
async fn a_node_takes_files_only_for_its_own_keys_and_only_once() {
    aegis_testkit::needs!("curl");
    let network = Network::reserve();
    let host = network.host();
    let machines = Machines(tempfile::tempdir().unwrap());
    let _node = machines.start_waiting(&host, "").await;
    let init =
        |dir: &str| format!("mkdir -p {dir}/lost+found && aegis init --nodes 1 --committee --host {host} --dir {dir}");
    let deliver = |dir: &str, to: &str| format!("tar -C {dir}/node-1 -c . | aegis cluster folder take --dir {to}");
    machines.ok(&format!(
        "aegis cluster folder keys --dir {host} >own.json && mkdir new && aegis cluster folder keys --dir new >new.json"
    ));
    machines.ok(&init("whole"));
    machines.refuses(&deliver("whole", &host), "not made for this node's keys");
    machines.ok(&format!("{} --node-keys own.json --also-named ledger.example", init("c")));
    assert_eq!(machines.ok("find c/node-1 -name '*key.pem'"), "");
    machines.refuses(&deliver("c", "new"), "not for this node and its keys");
    // A delivery was interrupted between two files.
    machines.ok(&format!("cp -r c/node-1 {host}/checked && mv {host}/checked/store {host}"));
    machines.refuses(&deliver("c", &host), "is node 1 already");
    let named =
        |name: &str| format!("{CURL} --cacert c/ca.pem --connect-to ::{host}: https://{name}:8003/readyz?seat=true");
    machines.until(&named("ledger.example")).await;
    machines.refuses(&deliver("c", &host), "is node 1 already");
    machines.refuses(&format!("{} {THROUGH}", init("other")), "is node 1 of cluster");
    machines.refuses("aegis init --dir c --renew 1 --node-keys new.json", "has no files yet");
    machines.refuses(
        "aegis init --dir two --node-keys new.json --node-keys new.json --nodes 2",
        "the keys of another node",
    );

    machines.ok(&format!("aegis init --dir c --renew 1 --host {host} --host first.example {THROUGH}"));
    machines.ok(&format!("aegis init --dir c --renew 1 {THROUGH}"));
    machines.until(&named("first.example")).await;
    machines.ok(&named("ledger.example"));

    machines
        .ok(&format!("aegis --endpoint https://{host}:8003 --token-file c/operator/admin.token snapshot save backup"));
    let warns = |options: &str| {
        let said = machines
            .ok(&format!("aegis restore backup --operator c/operator --host 127.0.0.1 --dry-run {options} 2>&1"));
        said.contains("To keep it, restore with --also-named ledger.example")
    };
    assert!(!warns(""), "the operator's folder has the name");
    machines.ok("sed -i s/ledger.example/former.example/ c/operator/cluster.json");
    assert!(warns("") && !warns("--also-named ledger.example"));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_seat_key_stays_on_its_machine_during_a_restore() {
    aegis_testkit::needs!("curl");
    let network = Network::reserve();
    let [first, second] = [1, 2].map(|host| network.address(host).to_string());
    let machines = Machines(tempfile::tempdir().unwrap());
    let node = machines.start_waiting(&first, "").await;
    machines.ok(&format!("aegis init --nodes 1 --committee --dir c --host {first} {THROUGH}"));
    let is_ready = |host: &str| format!("{CURL} http://{host}:8003/readyz?seat=true");
    machines.until(&is_ready(&first)).await;
    let aegis = format!("aegis --endpoint http://{first}:8003 --token-file c/operator/admin.token");
    machines.ok(&format!("{aegis} snapshot save backup"));
    machines.refuses(&format!("cd {first} && aegis serve --wait --abandon 0"), "a node still runs");
    node.interrupt().await;

    let node = machines.start_waiting(&first, "--abandon 0").await;
    let restored = machines.ok(&format!("aegis -o json restore backup --operator c/operator --host {first} {THROUGH}"));
    assert_eq!(serde_json::from_str::<Value>(&restored).unwrap()["seat_keys"], 1);
    machines.until(&is_ready(&first)).await;
    node.interrupt().await;
    let _node =
        Running::start(&mut machines.shell(&format!("cd {first} && exec aegis serve --wait --abandon 0 2>/dev/null")));
    machines.until(&is_ready(&first)).await;

    machines.refuses(&format!("aegis init --dir c --add-node --host {first} {THROUGH}"), "--replaces 1");
    machines.ok(&format!("mkdir {second} && cp {first}/seat-key.pem {second}"));
    machines.refuses(
        &format!("aegis init --dir c --add-node --host {second} {THROUGH}"),
        "the seat key of an earlier node",
    );
    machines.ok(&format!("rm {second}/seat-key.pem"));
    let learner = machines.start_waiting(&second, "").await;
    let added = machines.ok(&format!("aegis -o json init --dir c --add-node --host {second} {THROUGH}"));
    assert_eq!(serde_json::from_str::<Value>(&added).unwrap()["id"], 2);
    machines.until(&is_ready(&second)).await;
    // A rollback brings the option back, but this node has never been in that incarnation.
    learner.interrupt().await;
    let _learner =
        Running::start(&mut machines.shell(&format!("cd {second} && exec aegis serve --wait --abandon 0 2>/dev/null")));
    machines.until(&is_ready(&second)).await;
    assert_eq!(
        fs::read_dir(machines.0.path().join("c")).unwrap().count(),
        4,
        "only .gitignore, genesis.json, ca.pem and operator are left"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn an_order_to_abandon_that_stays_spares_a_new_cluster() {
    aegis_testkit::needs!("curl");
    let network = Network::reserve();
    let host = network.host();
    let machines = Machines(tempfile::tempdir().unwrap());
    let is_ready = format!("{CURL} http://{host}:8003/readyz");
    let mut node = machines.start_waiting(&host, "--abandon 0").await;
    machines.ok(&format!("aegis init --nodes 1 --dir c --host {host} {THROUGH}"));
    machines.until(&is_ready).await;
    for option in ["--abandon 0", ""] {
        node.interrupt().await;
        (node, _) =
            Running::start(&mut machines.shell(&format!("cd {host} && exec aegis serve --wait {option} 2>/dev/null")));
        machines.until(&is_ready).await;
    }
    node.interrupt().await;
    let _waiting = machines.start_waiting(&host, "--abandon 0").await;
    machines.ok(&format!("test -d {host}/abandoned-0"));
}

#[test]
fn a_node_checks_its_variables_before_it_waits() {
    aegis_testkit::needs!("curl");
    let machines = Machines(tempfile::tempdir().unwrap());
    machines.refuses("AEGIS__STORAGE__CACHE_MB=64 timeout 60 aegis serve --wait", "cache_mb");
}
