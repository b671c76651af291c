//! The commands and requests of one person, which go to all present nodes in turn.

use std::cell::{Cell, RefCell};
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::rc::Rc;
use std::time::{Duration, Instant};

use serde_json::Value;

use super::record::{contains, find};
use super::step;
use crate::support::cluster::{bin, client, read};
use crate::support::running::Running;

pub const API: &str = "/api/v1/consensus";
/// How long something may take. It may have to outlast several faults on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(300);

/// Repeats an attempt until it succeeds. If it never does, the test fails with the last error.
pub async fn retry<T>(mut attempt: impl AsyncFnMut() -> Result<T, String>) -> T {
    let began = Instant::now();
    loop {
        match attempt().await {
            Ok(value) => return value,
            Err(error) => assert!(began.elapsed() < TIMEOUT, "after {TIMEOUT:?}: {error}"),
        }
        tokio::time::sleep(Duration::from_millis(100) + began.elapsed() / 10).await;
    }
}

/// Returns the text of a JSON string.
#[track_caller]
pub fn text(value: &Value) -> String {
    value.as_str().expect("this is a string").to_owned()
}

/// The machine on which all people work.
struct Machine {
    dir: PathBuf,
    set_clock: Box<dyn Fn(&mut Command)>,
    endpoints: RefCell<Vec<String>>,
    turn: Cell<usize>,
    http: reqwest::Client,
}

#[derive(Clone)]
pub struct Shell {
    pub id: String,
    token_file: String,
    variables: Vec<(&'static str, String)>,
    machine: Rc<Machine>,
}

impl Shell {
    pub fn of_operator(dir: &Path, set_clock: impl Fn(&mut Command) + 'static) -> Self {
        Self {
            id: "administrator".to_owned(),
            token_file: "c/operator/admin.token".to_owned(),
            variables: vec![("AEGIS_GENESIS", "genesis.json".to_owned())],
            machine: Rc::new(Machine {
                dir: dir.to_owned(),
                set_clock: Box::new(set_clock),
                endpoints: RefCell::default(),
                turn: Cell::default(),
                http: client(Duration::from_secs(10)),
            }),
        }
    }

    /// Issues a token for an agent whose key is `keys/<file>.pem`, and returns the agent's shell.
    pub async fn of_agent(&self, id: &str, file: &str, space: &str) -> Self {
        let mut shell = self.clone();
        shell.id = id.to_owned();
        shell.token_file = format!("keys/{file}.token");
        shell.variables.extend([
            ("AEGIS_AGENT", id.to_owned()),
            ("AEGIS_KEY_FILE", format!("keys/{file}.pem")),
            ("AEGIS_SPACE", space.to_owned()),
        ]);
        let issue = format!("token create --agent {id} --out {}", shell.token_file);
        self.ok(&issue).await;
        shell
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.machine.dir.join(name)
    }

    pub fn token(&self) -> String {
        read(&self.path(&self.token_file)).trim().to_owned()
    }

    /// Tells everybody which nodes there are.
    pub fn announce(&self, endpoints: Vec<String>) {
        self.machine.endpoints.replace(endpoints);
    }

    /// Returns the nodes, each time with another one first.
    pub fn endpoints(&self) -> Vec<String> {
        let mut endpoints = self.machine.endpoints.borrow().clone();
        let turn = self.machine.turn.replace(self.machine.turn.get() + 1);
        let first = turn % endpoints.len();
        endpoints.rotate_left(first);
        endpoints
    }

    /// Splits the arguments of `aegis` at spaces, except within single quotes.
    pub fn command(&self, line: &str) -> Command {
        let mut command = Command::new(bin());
        for (number, part) in line.split('\'').enumerate() {
            match number % 2 {
                0 => command.args(part.split_whitespace()),
                _ => command.arg(part),
            };
        }
        command
            .current_dir(&self.machine.dir)
            .stdin(Stdio::null())
            .env("AEGIS_ENDPOINT", self.endpoints().join(","))
            .env("AEGIS_TOKEN_FILE", &self.token_file)
            .envs(self.variables.iter().cloned());
        (self.machine.set_clock)(&mut command);
        command
    }

    /// Runs a command once. Returns its output, or a description of its failure.
    pub async fn run(&self, line: &str) -> Result<String, String> {
        let command = self.command(line);
        let mut command = tokio::process::Command::from(command);
        let output = tokio::time::timeout(TIMEOUT, command.kill_on_drop(true).output()).await;
        let output = output.expect(line).unwrap();
        let [stdout, stderr] =
            [output.stdout, output.stderr].map(|bytes| String::from_utf8_lossy(&bytes).trim().to_owned());
        assert_ne!(output.status.code(), Some(2), "aegis {line}: {stderr}");
        if output.status.success() {
            Ok(stdout)
        } else {
            Err(format!("aegis {line}: {}: {stderr} {stdout}", output.status))
        }
    }

    /// Runs a command again until it succeeds, as people do.
    pub async fn ok(&self, line: &str) -> String {
        retry(async || self.run(line).await.inspect_err(|error| step(error))).await
    }

    /// Like [`Self::ok`], for a command that cannot succeed twice. If it fails but `is_done`, only its answer was lost, and
    /// there is no output.
    pub async fn once(&self, line: &str, is_done: impl AsyncFn() -> bool) -> Option<String> {
        retry(async || match self.run(line).await.inspect_err(|error| step(error)) {
            Ok(output) => Ok(Some(output)),
            Err(_) if is_done().await => Ok(None),
            Err(error) => Err(error),
        })
        .await
    }

    /// Runs a command [once](Self::once), and returns the object with these fields that it has added at a path.
    pub async fn create(&self, line: &str, path: &str, fields: &Value) -> Value {
        self.once(line, async || contains(&self.get(path).await, fields)).await;
        let answer = self.get(path).await;
        let created = find(&answer, fields).cloned();
        created.unwrap_or_else(|| panic!("after `{line}`, {path} lacks {fields}: {answer}"))
    }

    pub async fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.ok(&format!("-o json {line}")).await).expect(line)
    }

    /// Writes the output of a command to a file.
    pub async fn save(&self, line: &str, file: &str) {
        std::fs::write(self.path(file), self.ok(line).await + "\n").unwrap();
    }

    /// Starts a command in the background, with its output in `logs/<name>.log`.
    pub fn start(&self, line: &str, name: &str) -> Running {
        let log = self.path(&format!("logs/{name}.log"));
        let log = File::options().append(true).create(true).open(log).unwrap();
        let mut command = self.command(line);
        command.stdout(log.try_clone().unwrap()).stderr(log);
        Running(command.spawn().unwrap())
    }

    /// Asks one server once. A refusal is an answer too, unless it says to try again.
    pub async fn get_from(&self, root: &str, path: &str) -> Result<Value, String> {
        let url = format!("{root}{API}{path}");
        let ask = async {
            let request = self.machine.http.get(&url).bearer_auth(self.token());
            let mut answer = request.send().await?;
            if answer.headers().contains_key("retry-after") || answer.status().is_server_error() {
                answer = answer.error_for_status()?;
            }
            answer.json().await
        };
        ask.await.map_err(|error| format!("{url}: {error}"))
    }

    pub async fn get(&self, path: &str) -> Value {
        self.wait_for(path, |_| true).await
    }

    /// Reads a path until its answer meets the condition.
    pub async fn wait_for(&self, path: &str, condition: impl Fn(&Value) -> bool) -> Value {
        retry(async || match self.get_from(&self.endpoints()[0], path).await? {
            answer if condition(&answer) => Ok(answer),
            answer => Err(format!("{path} is still {answer}")),
        })
        .await
    }

    /// Returns the proposals of all pages of a query.
    pub async fn proposals(&self, query: &str) -> Vec<Value> {
        let (mut proposals, mut cursor) = (Vec::new(), String::new());
        loop {
            let mut page = self.get(&format!("/proposals?{query}{cursor}")).await;
            proposals.append(page["proposals"].as_array_mut().expect(query));
            match page["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => return proposals,
            }
        }
    }
}
