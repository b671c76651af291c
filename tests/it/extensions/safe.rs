//! A signer pays from a Safe, whose own contracts run on a local chain.

mod mistakes;

use std::io::BufRead as _;
use std::process::{Command, Output};

use crate::extensions::approvals::{answer, has_line};
use crate::extensions::seal::{aegis, approve, assert_fails, define, printed};
use crate::support::cluster::eventually;
use crate::support::files::project;
use crate::support::four::Four;
use crate::support::running::Running;

const CHAIN_ID: &str = "31337";
const PAYEE: &str = "0x4a62316623ad457F02cDC5D997deD67a383EC569";
/// The error code of a Safe for signatures that are not those of its owners for its next transaction.
const INVALID_SIGNATURES: &str = "GS026";

fn chain_script(words: &[&str]) -> String {
    let mut script = Command::new("node");
    printed(script.arg(project("tests/clients/chain.mjs")).args(words).output().unwrap())
}

struct Treasury {
    four: Four,
    _anvil: Running,
    rpc: String,
    safe: String,
}

impl Treasury {
    async fn set_up() -> Self {
        let mut anvil = Command::new(chain_script(&["anvil"]));
        let (anvil, said) = Running::start(anvil.args(["--host", "127.0.0.1", "--port", "0", "--accounts", "1"]));
        let mut lines = said.lines().map(Result::unwrap);
        let rpc = lines.find_map(|line| Some(format!("http://{}", line.strip_prefix("Listening on ")?))).unwrap();
        // The chain logs every request, and would stop at a full pipe.
        std::thread::spawn(|| lines.count());

        let four = Four::start().await;
        printed(aegis(&four, "signer allow"));
        define(&four, "create", "treasury", "--kind safe --of a,b,c").await;
        let owners = printed(aegis(&four, "signer key treasury --genesis c/genesis.json"));
        let safe = chain_script(&[&["deploy", &rpc, "3"][..], &owners.lines().collect::<Vec<_>>()].concat());
        let treasury = Self { four, _anvil: anvil, rpc, safe };
        assert_fails(&treasury.ask("--value 1eth"), 1, "has no Safe yet");
        define(&treasury.four, "change", "treasury", &format!("--safe {} --chain {CHAIN_ID}", treasury.safe)).await;
        treasury
    }

    fn run(&self, line: &str) -> Output {
        aegis(&self.four, line)
    }

    fn ask(&self, options: &str) -> Output {
        self.run(&format!("signer request treasury --to {PAYEE} {options} --rpc {} --detach", self.rpc))
    }

    /// Approves a request, and returns its signed transaction.
    fn signed(&self, id: &str) -> String {
        approve(&self.four, id);
        printed(self.run(&format!("signer request --resume {id}")))
    }

    fn send(&self, transaction: &str) -> String {
        chain_script(&["send", &self.rpc, &self.safe, transaction])
    }

    fn paid_wei(&self) -> String {
        chain_script(&["balance", &self.rpc, PAYEE])
    }

    fn pays_once_and_in_order(&self) {
        let refused = printed(self.ask("--value 9eth"));
        let payment = printed(self.ask("--value 2.5eth"));
        let shown = self.four.ok(&["approvals", "show", &payment]);
        for line in ["pays 2.5 ETH", &format!("to {PAYEE}"), "nonce 1"] {
            assert!(has_line(&shown, line), "{shown}");
        }
        let transaction = self.signed(&payment);
        assert_eq!(self.send(&transaction), INVALID_SIGNATURES);
        for agent in ["a", "b"] {
            answer(&self.four, "refuse", agent, &refused);
        }
        assert_fails(&self.run(&format!("signer request --resume {refused}")), 120, "--empty");
        let empty = printed(self.run(&format!("signer request --resume {refused} --empty")));
        assert_eq!(self.send(&empty), "executed");
        assert_eq!(self.paid_wei(), "0");

        // Nobody can cancel the payment with a replacement that is not approved.
        let replacement = printed(self.ask("--value 1wei --replace 1"));
        for agent in ["a", "b"] {
            answer(&self.four, "refuse", agent, &replacement);
        }
        assert_fails(&self.run(&format!("signer request --resume {replacement}")), 120, "refused by");
        printed(self.run(&format!("proposals certificate {replacement} --wait")));
        let request = format!("signer request-signature {replacement} treasury");
        assert_fails(&self.run(&request), 1, "no decision that treasury can sign");

        chain_script(&["chain", &self.rpc, "5"]);
        assert_eq!(self.send(&transaction), INVALID_SIGNATURES);
        assert_fails(&self.ask("--value 1eth"), 2, "leads to the chain 5");
        chain_script(&["chain", &self.rpc, CHAIN_ID]);
        assert_eq!(self.send(&transaction), "executed");
        assert_eq!(self.send(&transaction), INVALID_SIGNATURES);
        assert_eq!(self.paid_wei(), "2500000000000000000");
    }

    fn replaces_a_call_that_reverts(&self) {
        let too_much = self.signed(&printed(self.ask("--value 100eth --yes")));
        assert_ne!(self.send(&too_much), "executed");
        assert_fails(&self.ask("--value 1eth --replace 1"), 1, "already executed");
        let replacement = self.signed(&printed(self.ask("--value 0.5eth --data 0xc0ffee --replace 2 --yes")));
        assert_eq!(self.send(&replacement), "executed");
        assert_eq!(self.send(&too_much), INVALID_SIGNATURES);
        let own_call = format!("signer request treasury --to {} --data 0x610b5925 --yes --rpc {}", self.safe, self.rpc);
        assert_fails(&self.run(&own_call), 1, "may not call itself");
    }

    async fn replace_seat(&mut self, node: usize) {
        let rotate = format!("-o json committee rotate-key node-{node} --out seat-{node}.pem");
        let asked: serde_json::Value = serde_json::from_str(&printed(self.run(&rotate))).unwrap();
        self.four.approve(asked["proposal_id"].as_str().unwrap());
        eventually("the committee has changed", async || {
            let committee = self.four.ask(&["-o", "json", "committee", "status"]);
            committee.filter(|committee| committee["epoch"] == node)
        })
        .await;
        self.four.kill(node);
        std::fs::copy(self.four.path(&format!("seat-{node}.pem")), self.four.node(node).join("seat-key.pem")).unwrap();
        self.four.start_node(node);

        let next = format!("committee rotate-key node-{} --out early-{node}.pem", node % 4 + 1);
        assert_fails(&self.run(&next), 1, "aegis signer sync");
        let sync = format!("signer sync treasury --rpc {}", self.rpc);
        let change = printed(self.run(&sync));
        assert_fails(&self.ask("--value 1eth"), 1, "it changes the Safe's owners");
        let transaction = self.signed(&change);
        assert_fails(&self.ask("--value 1eth --replace 99"), 1, "send it first");
        assert_eq!(self.send(&transaction), "executed");
        assert_eq!(printed(self.run(&sync)), "");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_safe_pays_once_for_each_decision_also_after_all_seats_were_replaced() {
    aegis_testkit::needs!("curl", "node_modules");
    let mut treasury = Treasury::set_up().await;
    treasury.pays_once_and_in_order();
    treasury.replaces_a_call_that_reverts();
    for node in 1..=4 {
        treasury.replace_seat(node).await;
    }
    let payment = printed(treasury.ask("--value 1eth"));
    assert_eq!(treasury.send(&treasury.signed(&payment)), "executed");
    assert_eq!(treasury.paid_wei(), "4000000000000000000");

    treasury.refuses_an_old_safe().await;
    treasury.pays_from_a_second_safe();
    treasury.names_whoever_else_can_pay();
    treasury.warns_of_calls_that_pay_nothing();

    let withdrawn = printed(treasury.ask("--value 1wei"));
    printed(treasury.run(&format!("proposals cancel {withdrawn}")));
    let next = treasury.ask("--value 1wei");
    let advice = format!("aegis signer request --resume {withdrawn} --empty");
    assert!(String::from_utf8_lossy(&next.stderr).contains(&advice), "{next:?}");
}
