//! The commands read the chain before a step that cannot be undone.

use std::process::{Command, Output};

use aegis_crypto::evm::{CallData, PlainCall, SafeTransaction};

use super::{CHAIN_ID, PAYEE, Treasury, chain_script};
use crate::extensions::approvals::has_line;
use crate::extensions::seal::{approve, assert_fails, printed};
use crate::support::server::serve;

fn address(number: u8) -> String {
    format!("0x{number:040}")
}

/// Returns the standard output of a command that must succeed with this warning.
#[track_caller]
fn warned(output: Output, warning: &str) -> String {
    assert!(String::from_utf8_lossy(&output.stderr).contains(warning), "{output:?}");
    printed(output)
}

impl Treasury {
    pub(super) async fn refuses_an_old_safe(&self) {
        let old = chain_script(&["deployOld", &self.rpc, "1", PAYEE]);
        let wallet = format!("--safe {old} --chain {CHAIN_ID}");
        for command in ["create old --kind safe --of a,b,c", "change treasury"] {
            assert_fails(&self.run(&format!("signer {command} {wallet} --rpc {}", self.rpc)), 5, "the version 1.2");
        }
        let id =
            warned(self.run(&format!("signer create old --kind safe --of a,b,c {wallet}")), "the Safe was not checked");
        approve(&self.four, &id);
        crate::extensions::seal::in_force(&self.four, "old", &id).await;
        for command in [format!("signer request old --to {PAYEE} --value 1wei"), "signer sync old".to_owned()] {
            assert_fails(&self.run(&format!("{command} --rpc {}", self.rpc)), 5, "the version 1.2");
        }
    }

    /// The first Safe signs as an owner of the second by being the caller.
    pub(super) fn pays_from_a_second_safe(&self) {
        let second = chain_script(&["deploy", &self.rpc, "1", &self.safe, &address(77)]);
        let call = PlainCall { to: address(66).parse().unwrap(), value_wei: 7, data: CallData::default() };
        let unsigned =
            SafeTransaction { chain_id: 0, safe: second.parse().unwrap(), call, nonce: 0 }.execution(&[].into());
        let signature = format!("{:064x}{:0>64}{:064}{:0<64}", 65, &self.safe[2..], 0, "01");
        let data = unsigned.to_string().strip_suffix(&"0".repeat(64)).unwrap().to_owned() + &signature;
        let id = printed(
            self.run(&format!("signer request treasury --to {second} --data {data} --rpc {} --detach", self.rpc)),
        );
        let shown = self.four.ok(&["approvals", "show", &id]);
        for line in ["which pays 0.000000000000000007 ETH", &format!("and pays to {}", address(66))] {
            assert!(has_line(&shown, line), "{shown}");
        }
        assert_eq!(self.send(&self.signed(&id)), "executed");
        assert_eq!(chain_script(&["balance", &self.rpc, &address(66)]), "7");
    }

    pub(super) fn names_whoever_else_can_pay(&self) {
        for module in [41, 42] {
            chain_script(&["enable", &self.rpc, &self.safe, &address(module)]);
        }
        for owner in [51, 52, 53] {
            chain_script(&["addOwner", &self.rpc, &self.safe, &address(owner), "4"]);
        }
        let sync = |options: &str| self.run(&format!("signer sync treasury --rpc {}{options}", self.rpc));
        let confirmed = warned(sync(""), "can pay without a decision with 1 of the seat keys");
        assert_eq!(self.send(&self.signed(&confirmed)), "executed");
        assert_eq!(warned(sync(""), "4 of its 7 owners must sign"), "");
        for module in [41, 42].map(address) {
            let option = format!(" --remove-module {module}");
            let id = warned(sync(&option), &format!("the module {module} can pay"));
            assert_eq!(self.send(&self.signed(&id)), "executed");
            assert_fails(&sync(&option), 3, "has no module");
        }
    }

    /// The first calls meet a node of the chain that lags behind.
    pub(super) fn warns_of_calls_that_pay_nothing(&self) {
        let (rpc, mut refusals) = (self.rpc.clone(), 0..2);
        let lagging = serve(move |request| {
            let answer = if request.contains("eth_call") && refusals.next().is_some() {
                r#"{"jsonrpc":"2.0","id":1,"error":{"code":-32000,"message":"header not found"}}"#.to_owned()
            } else {
                printed(Command::new("curl").args(["-s", "--noproxy", "*", "--json", request, &rpc]).output().unwrap())
            };
            Some(("200 OK", "", answer))
        });
        let [returns_false, reverts, absent] = [61, 62, 63].map(address);
        chain_script(&["code", &self.rpc, &returns_false, "0x60206000f3"]);
        chain_script(&["code", &self.rpc, &reverts, "0x60006000fd"]);
        let transfer = |to: &str| format!("--data 0xa9059cbb{:0>64}{:064}", &to[2..], 5);
        for (to, options, warning) in [
            (&returns_false, transfer(PAYEE), "returns false"),
            (&reverts, transfer(PAYEE), "the call fails now"),
            (&absent, transfer(PAYEE), "there is no contract"),
            (&absent, "--value 900eth".to_owned(), "the call fails now"),
            (&absent, transfer(&absent), "their own contract"),
            (&address(0), "--value 1wei".to_owned(), "the zero address"),
        ] {
            let line = format!("signer request treasury --to {to} {options} --rpc {lagging} --detach");
            assert_fails(&self.run(&line), 1, warning);
            warned(self.run(&format!("{line} --yes")), warning);
        }
    }
}
