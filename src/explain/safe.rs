//! Says in words what a transaction of a Safe would do.

use aegis_crypto::evm::{Address, CallData, OwnerChange, PlainCall};
use aegis_ledger::{SafeAction, SafeRequest, Wallet};

use crate::sentence::Facts;

const WEI_PER_ETHER: u128 = 1_000_000_000_000_000_000;
const TRANSFER: &str = "transfer(address,uint256)";

pub(crate) fn transaction_facts(request: &SafeRequest) -> Facts {
    let mut facts = match &request.action {
        SafeAction::Call {
            to,
            value_wei,
            data,
        } => call_facts(&PlainCall {
            to: *to,
            value_wei: *value_wei,
            data: data.clone(),
        }),
        SafeAction::RemoveModule(removal) => vec![("removes module", removal.module.to_string())],
        SafeAction::ChangeOwners(change) => owner_facts(*change, request.threshold),
        SafeAction::Empty => vec![("does", "nothing but use its nonce".to_owned())],
    };
    let nonce = match request.replace {
        true => format!("{}, in place of an earlier request", request.nonce),
        false => request.nonce.to_string(),
    };
    let signed_by = format!(
        "{} of {} owners, as the requester states",
        request.threshold,
        request.owners.len()
    );
    facts.extend([
        ("Safe", wallet(request.wallet)),
        ("nonce", nonce),
        ("signed by", signed_by),
    ]);
    facts
}

fn owner_facts(change: OwnerChange, present: u8) -> Facts {
    let (old, new, threshold) = match change {
        OwnerChange::Swap { old, new, .. } => (Some(old), Some(new), present),
        OwnerChange::Add { new, threshold } => (None, Some(new), threshold),
        OwnerChange::Remove { old, threshold, .. } => (Some(old), None, threshold),
        OwnerChange::Threshold { threshold } => (None, None, threshold),
    };
    let old = old.map(|old| ("removes owner", old.to_string()));
    let new = new.map(|new| ("adds owner", new.to_string()));
    let threshold = (
        "threshold",
        format!("{threshold} owners must sign afterwards"),
    );
    old.into_iter().chain(new).chain([threshold]).collect()
}

fn call_facts(outer: &PlainCall) -> Facts {
    let amount =
        |call: &PlainCall| format!("{} ETH (or of the chain's own coin)", ether(call.value_wei));
    let mut facts = vec![("pays", amount(outer)), ("to", outer.to.to_string())];
    match PlainCall::executed_by(&outer.data) {
        Some(inner) => {
            facts.extend([
                (
                    "calls it",
                    "as a second Safe, to execute a transaction".to_owned(),
                ),
                ("which pays", amount(&inner)),
                ("and pays to", inner.to.to_string()),
            ]);
            facts.extend(
                (!inner.data.is_empty()).then(|| match inner.to == outer.to {
                    true => (
                        "and calls it",
                        "with data that can change the second Safe's owners or modules".to_owned(),
                    ),
                    false => ("and calls it", call(&inner.data)),
                }),
            );
        }
        None => facts.extend((!outer.data.is_empty()).then(|| ("calls it", call(&outer.data)))),
    }
    facts.extend((!outer.data.is_empty()).then(|| ("data", outer.data.to_string())));
    facts.extend(loss(outer).map(|loss| ("warning", loss.to_owned())));
    facts
}

/// Says why nobody could ever get back what a call sends, if that is so.
#[must_use]
pub fn loss(call: &PlainCall) -> Option<&'static str> {
    let recipient = token_call(&call.data, TRANSFER).map(|(to, _)| to);
    if (call.to == Address::ZERO && call.value_wei > 0) || recipient == Some(Address::ZERO) {
        return Some("whatever is sent to the zero address is lost for ever");
    }
    if recipient == Some(call.to) {
        return Some("tokens that are sent to their own contract are usually lost for ever");
    }
    loss(&PlainCall::executed_by(&call.data)?)
}

/// Returns the address and the number in a call of a token. The number is `None` if it has more than 128 bits.
fn token_call(data: &CallData, function: &str) -> Option<(Address, Option<u128>)> {
    let [party, number] = data.arguments(function)?;
    let low = number
        .strip_prefix(&[0; 16])
        .and_then(|low| low.try_into().ok());
    Some((Address::from_word(party)?, low.map(u128::from_be_bytes)))
}

/// Describes the two calls that move tokens, and warns of all others.
fn call(data: &CallData) -> String {
    let units =
        |number: Option<u128>| number.map_or("an unlimited number".to_owned(), |it| it.to_string());
    if let Some((to, number)) = token_call(data, TRANSFER) {
        return format!(
            "as a token, to send {} of its smallest units to {to}",
            units(number)
        );
    }
    // ERC-20 and ERC-721 have the same function, and only the contract knows which it is.
    if let Some((to, number)) = token_call(data, "approve(address,uint256)") {
        let nft = number.map_or("at the end of the data".to_owned(), |it| it.to_string());
        return format!(
            "as a token, to let {to} take {} of its smallest units at any time; or as a collection of NFTs, to let it take the \
             NFT with the number {nft}",
            units(number)
        );
    }
    match data.arguments::<1>("approveHash(bytes32)") {
        Some(_) => "as a second Safe, to approve a transaction that may move all of its money; the request shows only the hash",
        None => "with data that Aegis cannot explain, and that may move any token of the Safe",
    }
    .to_owned()
}

pub(crate) fn wallet(wallet: Wallet) -> String {
    format!("{} on the chain {}", wallet.address, wallet.chain_id)
}

/// Writes an amount in ether, exactly and without trailing zeros.
#[must_use]
pub fn ether(wei: u128) -> String {
    let text = format!("{}.{:018}", wei / WEI_PER_ETHER, wei % WEI_PER_ETHER);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use aegis_crypto::evm::SafeTransaction;

    use super::*;

    const PARTY: &str = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
    const TOKEN: &str = "0x5FbDB2315678afecb367f032d93F642f64180aa3";

    fn call_of(data: &str) -> String {
        call(&data.parse().unwrap())
    }

    #[test]
    fn a_call_is_explained_only_if_it_is_exactly_a_transfer_or_an_allowance() {
        let party = format!("{:0>64}", &PARTY[2..]);
        let transfer = format!("0xa9059cbb{party}{:064x}", 2_500_000);
        assert_eq!(
            call_of(&transfer),
            format!("as a token, to send 2500000 of its smallest units to {PARTY}")
        );
        let allowance = call_of(&format!("0x095ea7b3{party}{}", "f".repeat(64)));
        assert!(allowance.contains(&format!("let {PARTY} take an unlimited number")));
        let dirty_address = transfer.replacen("cbb00", "cbb01", 1);
        for other in [&format!("{transfer}00"), &transfer[..72], &dirty_address] {
            assert!(call_of(other).contains("cannot explain"), "{other}");
        }
    }

    #[test]
    fn an_allowance_has_both_of_its_meanings() {
        let allowance = call_of(&format!("0x095ea7b3{:0>64}{:064x}", &PARTY[2..], 0));
        assert!(
            allowance.contains("take 0 of its smallest units"),
            "{allowance}"
        );
        assert!(
            allowance.ends_with("take the NFT with the number 0"),
            "{allowance}"
        );
    }

    fn transfer(to: &str) -> PlainCall {
        PlainCall {
            to: TOKEN.parse().unwrap(),
            value_wei: 0,
            data: format!("0xa9059cbb{:0>64}{:064x}", &to[2..], 5)
                .parse()
                .unwrap(),
        }
    }

    fn through_second_safe(call: PlainCall) -> PlainCall {
        let safe = PARTY.parse().unwrap();
        let transaction = SafeTransaction {
            chain_id: 1,
            safe,
            call,
            nonce: 0,
        };
        PlainCall {
            to: safe,
            value_wei: 0,
            data: transaction.execution(&[].into()),
        }
    }

    #[test]
    fn money_that_nobody_can_get_back_is_named() {
        let burnt = PlainCall {
            to: Address::ZERO,
            value_wei: 1,
            data: CallData::default(),
        };
        for lost in [burnt, transfer(TOKEN), transfer("0x0")] {
            assert!(loss(&lost).is_some(), "{lost:?}");
            assert_eq!(loss(&through_second_safe(lost.clone())), loss(&lost));
            assert_eq!(call_facts(&lost).last().unwrap().0, "warning");
        }
        assert_eq!(loss(&transfer(PARTY)), None);
    }

    #[test]
    fn the_transaction_of_a_second_safe_is_shown() {
        let facts = call_facts(&through_second_safe(transfer(PARTY)));
        assert_eq!(facts[4], ("and pays to", TOKEN.to_owned()));
        assert!(
            facts[5]
                .1
                .contains(&format!("send 5 of its smallest units to {PARTY}")),
            "{facts:?}"
        );
        let hash = CallData::call("approveHash(bytes32)", &[[7; 32]]);
        assert!(call(&hash).contains("shows only the hash"));
    }
}
