//! Runs an operator's commands, and reads the status, alarms and metrics.

use std::fs;

use serde_json::{Value, json};

use super::{API_PORT, Cluster, OPERATOR, PEER_PORT};
use crate::world::{Exit, Host, ProcessId, address, disk};

impl Cluster {
    pub fn endpoint(id: u64) -> String {
        format!("http://{}", address(id, API_PORT))
    }

    /// Starts `aegis` as the administrator. Spaces separate the words of `line`, except between single quotes.
    pub fn spawn_cli(&mut self, line: &str) -> ProcessId {
        self.spawn_cli_on(OPERATOR, line)
    }

    pub(crate) fn spawn_cli_on(&mut self, host: Host, line: &str) -> ProcessId {
        self.note(host, format_args!("aegis {line}"));
        let endpoints = self.endpoints();
        let environment =
            [("AEGIS_ENDPOINT", endpoints.join(",")), ("AEGIS_TOKEN_FILE", "c/operator/admin.token".to_owned())];
        let environment = environment.map(|(name, value)| (name.to_owned(), value));
        let mut words = vec!["aegis"];
        for (index, part) in line.split('\'').enumerate() {
            match index % 2 {
                0 => words.extend(part.split_whitespace()),
                _ => words.push(part),
            }
        }
        self.world.spawn(host, &words, &environment)
    }

    pub fn cli(&mut self, line: &str) -> Exit {
        let process = self.spawn_cli(line);
        self.wait_for_exit(process)
    }

    /// Runs a command that must succeed, and returns what it prints.
    #[track_caller]
    pub fn cli_ok(&mut self, line: &str) -> String {
        let exit = self.cli(line);
        assert_eq!(exit.code, Some(0), "aegis {line}: {}{}", exit.stdout, exit.stderr);
        exit.stdout.trim().to_owned()
    }

    #[track_caller]
    pub fn cli_json(&mut self, line: &str) -> Value {
        serde_json::from_str(&self.cli_ok(&format!("-o json {line}"))).unwrap()
    }

    /// Returns the doctor's report, whatever its exit code is.
    pub fn doctor(&mut self) -> Value {
        let exit = self.cli("-o json doctor");
        let report: Value = serde_json::from_str(&exit.stdout).expect(&exit.stderr);
        self.note(OPERATOR, format_args!("the doctor says {report}"));
        report
    }

    /// Waits until the doctor has a finding with this code.
    #[track_caller]
    pub fn finding(&mut self, code: &str) -> Value {
        self.until(&format!("the doctor finds {code}"), |this| {
            let report = this.doctor();
            let mut findings = report["findings"].as_array()?.iter();
            findings.find(|finding| finding["code"] == code).cloned()
        })
    }

    /// Creates the files of one more node with `aegis init --add-node` and these options, and returns its id.
    pub fn add_node(&mut self, options: &str) -> u64 {
        let has_files = |id: &u64| self.file(*id, "node.toml").exists();
        let id = (1..).find(|id| !has_files(id)).unwrap();
        self.cli_ok(&format!("init --add-node --dir c --host 127.0.0.{id} --id {id} {options}"));
        disk::sync_all(&self.file(id, ""));
        self.node(id);
        id
    }

    /// Adds a node that runs to the members, through the node `via`.
    #[track_caller]
    pub fn add_learner(&mut self, via: u64, id: u64) {
        let [peer_address, api_address] = [PEER_PORT, API_PORT].map(|port| address(id, port));
        let name = format!("node-{id}");
        let learner = json!({"id": id, "name": name, "peer_address": peer_address, "api_address": api_address});
        self.post(via, "/cluster/learners", &learner).is(201);
    }

    /// Gives the seat of a node a new key, by a certified decision through the node `via`.
    pub fn rotate_key(&mut self, via: u64, id: u64) {
        let key = format!("seat-{id}-{}.pem", self.now_ms());
        let asked = self.cli_json(&format!("committee rotate-key node-{id} --out {key}"));
        let terms = self.ballot(via, asked["proposal_id"].as_str().unwrap());
        self.approve(via, &terms);
        self.certificate(via, &terms.proposal);
        self.stop(id);
        fs::copy(self.world.path(key), self.file(id, "seat-key.pem")).unwrap();
        self.start(id);
        self.node_ready(id);
    }

    /// Moves a file with a seat key into the folder of a running node.
    pub fn give_seat_key(&mut self, id: u64, file: &str) {
        fs::create_dir_all(self.file(id, "seat-keys")).unwrap();
        fs::copy(self.world.path(file), self.file(id, "seat-keys").join(file)).unwrap();
        disk::sync_all(&self.file(id, "seat-keys"));
    }

    /// Creates all nodes again from a snapshot and their seat keys, and starts them. The invariants begin anew. Returns
    /// what the command prints.
    pub fn restore(&mut self, snapshot: &str) -> String {
        let mut line = format!("restore {snapshot} --operator c/operator");
        for id in self.ids() {
            self.kill(id);
            let lost = format!("lost-{id}-{}", self.now_ms());
            line += &format!(" --host 127.0.0.{id}");
            if self.file(id, "seat-key.pem").exists() {
                line += &format!(" --seat-key {lost}/seat-key.pem");
            }
            fs::rename(self.file(id, ""), self.world.path(lost)).unwrap();
        }
        let said = self.cli_ok(&line);
        self.invariants.begin_anew();
        self.start_all();
        said
    }

    /// Stops all nodes, runs a command that restores them in their folders, and starts them. The invariants begin anew.
    pub fn restore_in_place(&mut self, line: &str) -> Value {
        for id in self.running() {
            self.kill(id);
        }
        let said = self.cli_json(line);
        self.invariants.begin_anew();
        self.start_all();
        said
    }

    /// Deletes the data that restores have moved aside, once the running nodes have read it.
    pub(crate) fn remove_old_data(&mut self) {
        for id in self.ids() {
            let is_reading = |it: &mut Self| {
                it.runs(id) && it.alarm(id, "old_data").is_some_and(|it| it.contains("not yet compared"))
            };
            self.until("the old data is compared", |it| (!is_reading(it)).then_some(()));
            for folder in aegis_storage::replaced_folders(&self.file(id, "store")).unwrap() {
                fs::remove_dir_all(folder).unwrap();
            }
        }
    }

    pub fn is_ready(&mut self, id: u64) -> bool {
        self.get_root(id, "/readyz").is_some_and(|it| it.status == 200)
    }

    #[track_caller]
    pub fn node_ready(&mut self, id: u64) {
        self.until(&format!("node {id} is ready"), |this| this.is_ready(id).then_some(()));
    }

    /// Waits until every running node is ready.
    #[track_caller]
    pub fn ready(&mut self) {
        for id in self.running() {
            self.node_ready(id);
        }
    }

    pub fn status(&mut self, id: u64) -> Option<Value> {
        Some(self.get_stale(id, "/status")?.body)
    }

    /// Waits for a running node that leads and is ready.
    #[track_caller]
    pub fn leader(&mut self) -> u64 {
        self.until("a node leads", |this| {
            this.running()
                .into_iter()
                .find(|id| this.status(*id).is_some_and(|it| it["role"] == "leader") && this.is_ready(*id))
        })
    }

    /// Makes a node the leader.
    #[track_caller]
    pub fn lead(&mut self, id: u64) {
        self.until(&format!("node {id} leads"), |this| {
            this.try_post(id, "/cluster/transfer-leader", None, &json!({"to": id}))?;
            (this.status(id)?["leader"] == id).then_some(())
        });
    }

    /// Waits until all running nodes that answer have applied the same, whole log.
    #[track_caller]
    pub fn settled(&mut self) {
        self.until("all nodes have applied the whole log", |this| {
            let statuses = this.running().into_iter().filter_map(|id| this.status(id));
            let indexes = statuses.flat_map(|it| ["last_index", "applied_index"].map(|name| it[name].as_u64()));
            let indexes = Vec::from_iter(indexes);
            indexes.iter().all(|index| *index == indexes[0]).then_some(())
        });
    }

    pub fn alarm(&mut self, id: u64, code: &str) -> Option<String> {
        let status = self.status(id)?;
        let alarm = status["alarms"].as_array()?.iter().find(|it| it["code"] == code)?;
        Some(alarm["detail"].as_str()?.to_owned())
    }

    /// Waits until a node raises an alarm, and returns its text.
    #[track_caller]
    pub fn raises(&mut self, id: u64, code: &str) -> String {
        self.until(&format!("node {id} raises {code}"), |this| this.alarm(id, code))
    }

    /// Returns the value of a series, such as `aegis_term` or `aegis_proposals{status="voting"}`.
    pub fn metric(&mut self, id: u64, series: &str) -> Option<u64> {
        let text = self.get_root(id, "/metrics")?.text;
        let mut lines = text.lines();
        lines.find_map(|line| line.strip_prefix(series)?.strip_prefix(' ')?.parse().ok())
    }

    #[track_caller]
    pub fn metric_is(&mut self, id: u64, series: &str, expected: u64) {
        self.until(&format!("{series} of node {id} is {expected}"), |this| {
            (this.metric(id, series)? == expected).then_some(())
        });
    }
}
