//! Reads a Safe from an EVM chain with JSON-RPC. Only commands do this; nodes never contact a chain.

use std::time::Duration;

use aegis_client::others::{client_of_others, read_within, refusal, words};
use aegis_crypto::evm::{Address, CallData};
use aegis_ledger::{SafeAction, SafeRequest, Wallet};
use clap::Args;
use reqwest::Url;
use serde_json::{Value, json};

use crate::terminal::failure::{Exit, Failure};

const ANSWER_LEN_MAX: usize = 64 * 1024;

/// The state of a Safe in one block.
#[derive(Clone, Debug)]
pub(super) struct SafeState {
    pub(super) wallet: Wallet,
    /// The owners are in the order of the Safe's list.
    pub(super) owners: Vec<Address>,
    pub(super) threshold: u8,
    pub(super) nonce: u64,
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
    #[arg(long, value_name = "URL", env = "ETH_RPC_URL", hide_env_values = true)]
    rpc: Option<String>,
}

/// A connection to a node of a chain. Messages never contain its URL, which often has an API key in it.
pub(super) struct Chain {
    http: reqwest::Client,
    url: Url,
}

impl Chain {
    pub(super) fn new(args: &RpcArgs, timeout: Duration) -> Result<Self, Failure> {
        let url = args.rpc.as_ref().and_then(|url| Url::parse(url).ok());
        let url = url.ok_or_else(|| {
            Failure::say(
                Exit::Usage,
                "give the URL of a node of the Safe's chain with --rpc",
            )
        })?;
        let http = client_of_others(&url, timeout).map_err(Failure::failed)?;
        Ok(Self { http, url })
    }

    async fn id(&self) -> Result<u64, Failure> {
        let id = self.ask("eth_chainId", json!([])).await?;
        let id = id
            .strip_prefix("0x")
            .and_then(|id| u64::from_str_radix(id, 16).ok());
        id.ok_or_else(|| Failure::say(Exit::Failed, "--rpc did not answer with the id of a chain"))
    }

    pub(super) async fn safe(&self, wallet: Wallet) -> Result<SafeState, Failure> {
        let Wallet { chain_id, address } = wallet;
        let found = self.id().await?;
        if found != chain_id {
            let what = format!(
                "the Safe is on the chain {chain_id}, but --rpc leads to the chain {found}"
            );
            return Err(Failure::say(Exit::Usage, what));
        }
        let block = self.ask("eth_blockNumber", json!([])).await?;
        let call = async |function| {
            let call = json!({"to": address, "data": CallData::call(function, &[])});
            let output = self.ask("eth_call", json!([call, block])).await?;
            output
                .parse::<CallData>()
                .map_err(Failure::context("the answer of --rpc"))
        };
        let (owners, threshold, nonce) =
            tokio::try_join!(call("getOwners()"), call("getThreshold()"), call("nonce()"))?;
        let state = || {
            Some(SafeState {
                wallet,
                owners: addresses(&owners.0)?,
                threshold: number(&threshold.0)?.try_into().ok()?,
                nonce: number(&nonce.0)?,
            })
        };
        state().ok_or_else(|| {
            Failure::say(
                Exit::NotFound,
                format_args!("there is no Safe at {address} on the chain {chain_id}"),
            )
        })
    }

    async fn ask(&self, method: &str, params: Value) -> Result<String, Failure> {
        let unreachable = |error: reqwest::Error| {
            Failure::context("cannot reach the chain at --rpc")(error.without_url())
                .ending(Exit::Unreachable)
        };
        let request = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        let response = self.http.post(self.url.clone()).json(&request).send();
        let response = response.await.map_err(unreachable)?;
        let status = response.status();
        let body = read_within(response, ANSWER_LEN_MAX)
            .await
            .map_err(unreachable)?;
        let body = body.unwrap_or_default();
        let answer: Value = serde_json::from_slice(&body).unwrap_or_default();
        let result = answer["result"].as_str().map(str::to_owned);
        result.ok_or_else(|| {
            let said = match status.is_success() {
                true => words(&body),
                false => refusal(status, &body),
            };
            Failure::say(
                Exit::Failed,
                format_args!("--rpc gave no result for {method}: {said}"),
            )
        })
    }
}

/// Decodes a `uint256` that fits 64 bits.
fn number(word: &[u8]) -> Option<u64> {
    let low = word.strip_prefix(&[0; 24])?;
    low.try_into().ok().map(u64::from_be_bytes)
}

/// Decodes an `address[]`.
fn addresses(output: &[u8]) -> Option<Vec<Address>> {
    let ([_offset, count, items @ ..], []) = output.as_chunks() else {
        return None;
    };
    let addresses = items.iter().map(Address::from_word);
    (usize::try_from(number(count)?) == Ok(items.len())).then(|| addresses.collect())?
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_list_of_owners_is_read_only_if_it_is_complete(count in 0..5_u8, len in 0..260_usize) {
            let word = |last| [[0; 31].as_slice(), &[last]].concat();
            let mut output = [32, count, 1, 2, 3, 4, 5, 6, 7].map(word).concat();
            output.truncate(len);
            let count = usize::from(count);
            let expected = (len == 32 * (2 + count)).then_some(count);
            prop_assert_eq!(addresses(&output).map(|owners| owners.len()), expected);
        }
    }
}
