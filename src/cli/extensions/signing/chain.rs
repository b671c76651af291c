//! Reads a Safe from an EVM chain with JSON-RPC. Only commands do this; nodes never contact a chain.

use std::time::Duration;

use aegis_client::others::{check_password_in, client_of_others, read_within, refusal, words};
use aegis_crypto::evm::{Address, CallData, PlainCall};
use aegis_ledger::{SafeAction, SafeRequest, Wallet};
use clap::Args;
use reqwest::Url;
use serde_json::{Value, json};

use crate::terminal::failure::{Exit, Failure};

const ANSWER_LEN_MAX: usize = 64 * 1024;
const URL_VARIABLE: &str = "ETH_RPC_URL";
/// The pauses before a request is repeated. One of the nodes behind a URL may not have the newest block yet.
const PAUSES_MS: [u64; 4] = [250, 500, 1_000, 2_000];
/// Older Safes sign another hash, which lacks the chain's id.
const VERSION_MIN: (u32, u32) = (1, 3);
const MODULES_MAX: u8 = 100;

/// The state of a Safe in one block.
#[derive(Clone, Debug)]
pub(super) struct SafeState {
    pub(super) wallet: Wallet,
    /// The owners are in the order of the Safe's list.
    pub(super) owners: Vec<Address>,
    pub(super) threshold: u8,
    pub(super) nonce: u64,
    /// The first modules, in the order of the Safe's list.
    pub(super) modules: Vec<Address>,
}

impl SafeState {
    /// Returns a request for the Safe's next transaction.
    pub(super) fn request(&self, action: SafeAction) -> SafeRequest {
        SafeRequest {
            wallet: self.wallet,
            action,
            nonce: self.nonce,
            replace: false,
            owners: self.owners.clone(),
            threshold: self.threshold,
        }
    }
}

#[derive(Debug, Args)]
pub(super) struct RpcArgs {
    /// safe: the URL of a node of the Safe's chain
    #[arg(long, value_name = "URL", env = URL_VARIABLE, hide_env_values = true)]
    rpc: Option<String>,
}

impl RpcArgs {
    /// Returns true if the user has chosen the URL for this command. One from the environment may be meant for others.
    pub(super) fn is_typed(&self) -> bool {
        self.rpc.is_some() && self.rpc != std::env::var(URL_VARIABLE).ok()
    }
}

/// A connection to a node of a chain. Messages never contain its URL, which often has an API key in it.
pub(super) struct Chain {
    http: reqwest::Client,
    url: Url,
}

impl Chain {
    pub(super) fn new(args: &RpcArgs, timeout: Duration) -> Result<Self, Failure> {
        let url = args.rpc.as_ref().and_then(|url| Url::parse(url).ok());
        let url =
            url.ok_or_else(|| Failure::say(Exit::Usage, "give the URL of a node of the Safe's chain with --rpc"))?;
        check_password_in(&url).map_err(Failure::failed)?;
        let http = client_of_others(&url, timeout).map_err(Failure::failed)?;
        Ok(Self { http, url })
    }

    async fn id(&self) -> Result<u64, Failure> {
        let id = self.ask("eth_chainId", json!([])).await?;
        let id = id.strip_prefix("0x").and_then(|id| u64::from_str_radix(id, 16).ok());
        id.ok_or_else(|| Failure::say(Exit::Failed, "--rpc did not answer with the id of a chain"))
    }

    /// Reads a Safe. Fails with [`Exit::Negative`] if the seats could never sign for it.
    pub(super) async fn safe(&self, wallet: Wallet) -> Result<SafeState, Failure> {
        let Wallet { chain_id, address } = wallet;
        let found = self.id().await?;
        if found != chain_id {
            let what = format!("the Safe is on the chain {chain_id}, but --rpc leads to the chain {found}");
            return Err(Failure::say(Exit::Usage, what));
        }
        let block = self.ask("eth_blockNumber", json!([])).await?;
        let call = async |function, arguments: &[[u8; 32]]| {
            let call = json!({"to": address, "data": CallData::call(function, arguments)});
            let output = self.ask("eth_call", json!([call, block])).await?;
            output.parse::<CallData>().map_err(Failure::context("the answer of --rpc"))
        };
        let missing = || {
            let what = format!("there is no Safe at {address} on the chain {chain_id}");
            Failure::say(Exit::NotFound, what)
        };
        let (major, minor) = version(&call("VERSION()", &[]).await?.0).ok_or_else(missing)?;
        if (major, minor) < VERSION_MIN {
            let what = format!(
                "the Safe {address} has the version {major}.{minor}, so it would refuse everything that the seats sign"
            );
            return Err(Failure::say(Exit::Negative, what)
                .advise("update it to 1.3 or later with Safe's own tools, before you make the seats its owners"));
        }
        // The address 1 is the head of the list.
        let page = [word(1), word(MODULES_MAX)];
        let (owners, threshold, nonce, modules) = tokio::try_join!(
            call("getOwners()", &[]),
            call("getThreshold()", &[]),
            call("nonce()", &[]),
            call("getModulesPaginated(address,uint256)", &page),
        )?;
        let state = || {
            Some(SafeState {
                wallet,
                owners: addresses(owners.0.get(32..)?)?,
                threshold: number(&threshold.0)?.try_into().ok()?,
                nonce: number(&nonce.0)?,
                modules: addresses(modules.0.get(64..)?)?,
            })
        };
        state().ok_or_else(missing)
    }

    /// Lets the chain try a call of a Safe. Returns why it would not do what it should.
    pub(super) async fn try_call(&self, safe: Address, call: &PlainCall) -> Result<Option<String>, Failure> {
        let PlainCall { to, value_wei, data } = call;
        if !data.is_empty() && self.ask("eth_getCode", json!([to, "latest"])).await? == "0x" {
            return Ok(Some(format!(
                "there is no contract at {to} on this chain, so the call would succeed and do nothing"
            )));
        }
        let trial = json!({"from": safe, "to": to, "value": format!("{value_wei:#x}"), "data": data});
        Ok(match self.ask_once("eth_call", &json!([trial, "latest"])).await? {
            Ok(output) => (output == CallData(word(0).into()).to_string()).then(|| {
                "the call returns false or 0 now; a token does that if it moves nothing, but the Safe reports success".to_owned()
            }),
            Err(said) => Some(format!("the call fails now, and later transactions would wait for it: {said}")),
        })
    }

    async fn ask(&self, method: &str, params: Value) -> Result<String, Failure> {
        let mut pauses = PAUSES_MS.into_iter().map(Duration::from_millis);
        loop {
            let said = match self.ask_once(method, &params).await? {
                Ok(result) => return Ok(result),
                Err(said) => said,
            };
            let Some(pause) = pauses.next().filter(|_| !said.contains("revert")) else {
                let what = format!("--rpc gave no result for {method}: {said}");
                return Err(Failure::say(Exit::Failed, what));
            };
            tokio::time::sleep(pause).await;
        }
    }

    /// Returns the result, or the words with which the node has refused.
    async fn ask_once(&self, method: &str, params: &Value) -> Result<Result<String, String>, Failure> {
        let unreachable = |error: reqwest::Error| {
            Failure::context("cannot reach the chain at --rpc")(error.without_url()).ending(Exit::Unreachable)
        };
        let request = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        let response = self.http.post(self.url.clone()).json(&request).send().await.map_err(unreachable)?;
        let status = response.status();
        let body = read_within(response, ANSWER_LEN_MAX).await.map_err(unreachable)?.unwrap_or_default();
        let answer: Value = serde_json::from_slice(&body).unwrap_or_default();
        let result = answer["result"].as_str().map(str::to_owned);
        Ok(result.ok_or_else(|| {
            if status.is_success() {
                words(answer["error"]["message"].as_str().map_or(&body, str::as_bytes))
            } else {
                refusal(status, &body)
            }
        }))
    }
}

fn word(number: u8) -> [u8; 32] {
    let mut word = [0; 32];
    word[31] = number;
    word
}

/// Decodes a `string` like `1.4.1`, and returns its first two numbers.
fn version(output: &[u8]) -> Option<(u32, u32)> {
    let ([_offset, len, text], []) = output.as_chunks::<32>() else {
        return None;
    };
    let text = text.get(..number(len)?.try_into().ok()?)?;
    let mut numbers = str::from_utf8(text).ok()?.split('.').map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
}

/// Decodes a `uint256` that fits 64 bits.
fn number(word: &[u8]) -> Option<u64> {
    let low = word.strip_prefix(&[0; 24])?;
    low.try_into().ok().map(u64::from_be_bytes)
}

/// Decodes an `address[]`, from its length on.
fn addresses(output: &[u8]) -> Option<Vec<Address>> {
    let ([count, items @ ..], []) = output.as_chunks() else {
        return None;
    };
    let addresses = items.iter().map(Address::from_word);
    (usize::try_from(number(count)?) == Ok(items.len())).then(|| addresses.collect())?
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_version_is_compared_by_its_numbers() {
        let encoded = |text: &str| {
            let len = word(text.len().try_into().unwrap());
            [&word(32), &len, format!("{text:\0<32}").as_bytes()].concat()
        };
        assert!(version(&encoded("1.2.0")).unwrap() < VERSION_MIN);
        assert!(version(&encoded("1.10.0")).unwrap() > VERSION_MIN);
        assert_eq!([version(&encoded("one")), version(&[])], [None, None]);
    }

    proptest! {
        #[test]
        fn a_list_of_owners_is_read_only_if_it_is_complete(count in 0..5_u8, len in 0..260_usize) {
            let mut output = [count, 1, 2, 3, 4, 5, 6, 7].map(word).concat();
            output.truncate(len);
            let count = usize::from(count);
            let expected = (len == 32 * (1 + count)).then_some(count);
            prop_assert_eq!(addresses(&output).map(|owners| owners.len()), expected);
        }
    }
}
