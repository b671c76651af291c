//! Like [`super::changed_fields`], for the commands that serve a model or a browser.

use std::io::{BufRead as _, BufReader, Lines, Read as _, Write as _};
use std::net::TcpStream;
use std::process::{ChildStdin, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

use super::changed_fields::REQUEST_LINES;
use super::lying_node::{LyingNode, Reaction};
use crate::extensions::approvals::answer;
use crate::extensions::seal::{aegis, command, printed};
use crate::support::four::Four;
use crate::support::running::Running;

const MCP: &str = "mcp --agent model --key model.pem --may-vote --may-approve --genesis c/genesis.json";

struct Model {
    _process: Running,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
}

impl Model {
    fn start(mut command: Command) -> Self {
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let mut model = Self {
            input: process.stdin.take().unwrap(),
            output: BufReader::new(process.stdout.take().unwrap()).lines(),
            _process: Running(process),
        };
        let client = json!({"name": "test", "version": "1"});
        model.ask("initialize", &json!({"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client}));
        writeln!(model.input, "{}", json!({"jsonrpc": "2.0", "method": "notifications/initialized"})).unwrap();
        model
    }

    fn ask(&mut self, method: &str, params: &Value) -> Value {
        writeln!(self.input, "{}", json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params})).unwrap();
        serde_json::from_str::<Value>(&self.output.next().unwrap().unwrap()).unwrap()["result"].take()
    }

    /// `proved` picks the proved part of the tool's answer.
    fn call(&mut self, tool: &str, arguments: &Value, proved: impl Fn(&Value) -> Value) -> Reaction {
        let result = self.ask("tools/call", &json!({"name": tool, "arguments": arguments}));
        Reaction {
            has_refused: result["isError"] == true,
            proved: proved(&result["structuredContent"]),
            text: result["content"].to_string().replace("\\n", "\n"),
        }
    }
}

/// Returns the first field with this name, at any depth.
fn field(value: &Value, name: &str) -> Value {
    let inner = || value.as_object()?.values().map(|it| field(it, name)).find(|it| !it.is_null());
    value.get(name).cloned().or_else(inner).unwrap_or_default()
}

fn fields<'n>(names: &'n [&str]) -> impl Fn(&Value) -> Value + 'n {
    |value| names.iter().map(|name| field(value, name)).collect()
}

pub(super) fn of_a_model(four: &Four, decided: &str) {
    let node = LyingNode::start(four);
    let (mut honest, mut model) = (Model::start(command(four, MCP)), Model::start(node.command(MCP)));
    for verb in ["approve", "refuse"] {
        let request = json!({"title": "Pay", "reason": "", "action": {"pay": 5}, "approvers": ["b"]});
        let id = honest.call("request_approval", &request, |it| field(it, "proposal_id")).proved;
        answer(four, verb, "b", id.as_str().unwrap());
        printed(aegis(four, &format!("proposals certificate {} --wait", id.as_str().unwrap())));
        let (wait, is_approved) = (json!({"id": id, "seconds": 0}), verb == "approve");
        node.try_all_lies("wait_for_decision", || {
            // A node can always withhold an approval.
            model.call("wait_for_decision", &wait, |it| json!(field(it, "approved") == true && !is_approved))
        });
        if is_approved {
            node.try_all_lies("use_approval", || {
                model.call("use_approval", &json!({"id": id}), fields(&["go", "action"]))
            });
        }
    }
    node.try_all_lies("wait_for_decision on a vote", || {
        let outcome = |it: &Value| json!(field(it, "certified_outcome").as_str().unwrap_or("approved"));
        model.call("wait_for_decision", &json!({"id": decided, "seconds": 0}), outcome)
    });

    let ask = "gate --detach of-model --need 1 --of model --agent a --key a.pem --genesis c/genesis.json -- echo root";
    let id = printed(aegis(four, ask));
    node.try_all_lies("look_up", || model.call("look_up", &json!({"id": id}), fields(&["title", "action", "effect"])));
    node.try_all_lies("answer_approval", || {
        model.call("answer_approval", &json!({"id": id, "approve": true}), |_| Value::Null)
    });
    let id = printed(aegis(four, "propose -q --open --title Tables"));
    node.try_all_lies("vote", || model.call("vote", &json!({"id": id, "answer": "for"}), |_| Value::Null));
}

struct Browser {
    _process: Running,
    host: String,
    cookie: String,
}

impl Browser {
    fn start(node: &LyingNode) -> Self {
        let (process, output) = Running::start(&mut node.command("ui --agent b --key b.pem --genesis c/genesis.json"));
        let mut lines = output.lines().map(Result::unwrap);
        let link = lines.find_map(|line| Some(line.trim().strip_prefix("http://")?.to_owned())).unwrap();
        std::thread::spawn(|| lines.count());
        let (host, path) = link.split_at(link.find('/').unwrap());
        let mut browser = Self { _process: process, host: host.to_owned(), cookie: String::new() };
        browser.cookie = between(&browser.get(path), "set-cookie: ", ";").unwrap().to_owned();
        browser
    }

    fn get(&self, path: &str) -> String {
        let Self { host, cookie, .. } = self;
        let (_, port) = host.split_once(':').unwrap();
        let (mut stream, mut page) = (TcpStream::connect(format!("127.0.0.1:{port}")).unwrap(), String::new());
        write!(stream, "GET {path} HTTP/1.0\r\nhost: {host}\r\ncookie: {cookie}\r\n\r\n").unwrap();
        stream.read_to_string(&mut page).unwrap();
        page
    }
}

fn between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

pub(super) fn of_pages(four: &Four, request: &str, decided: &str) {
    let node = LyingNode::start(four);
    let browser = Browser::start(&node);
    let open = printed(aegis(four, "propose -q --open --title Chairs --description Wooden"));
    let request_words = [&REQUEST_LINES[..], &["root"]].concat();
    // A page claims something only if it has a form to sign, or says that its result is proven.
    for (id, claim, proved) in [
        (open.as_str(), r#"name="digest""#, &["Chairs", "Wooden"][..]),
        (request, r#"name="digest""#, &request_words),
        (decided, "This result is proven", &["Roof", "Approved", "Rejected", "ballots"]),
    ] {
        let mut right = None;
        node.try_all_lies(&format!("ui /{id}"), || {
            let page = browser.get(&format!("/{id}"));
            let main = between(&page, "<main", "</main>").unwrap_or_default();
            let texts = main.split('<').filter_map(|tag| Some(tag.split_once('>')?.1));
            let texts = Vec::from_iter(texts.filter(|text| proved.iter().any(|it| text.contains(it))));
            // The digest covers the terms that the page shows, and the cluster refuses a ballot with other ones.
            let digest = json!(between(main, r#"name="digest" value=""#, "\""));
            Reaction {
                has_refused: !main.contains(claim) || *right.get_or_insert(digest.clone()) != digest,
                proved: json!(texts),
                text: main.replace('<', "\n<"),
            }
        });
    }
}
