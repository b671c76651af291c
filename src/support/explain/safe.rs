//! Says in words what a transaction of a Safe would do.

use aegis_crypto::evm::{Address, CallData, OwnerChange, PlainCall};
use aegis_language::{Text, ToText as _, t};
use aegis_ledger::{SafeAction, SafeRequest, Wallet};

use crate::sentence::Facts;

const WEI_PER_ETHER: u128 = 1_000_000_000_000_000_000;
const TRANSFER: &str = "transfer(address,uint256)";

pub(crate) fn transaction_facts(request: &SafeRequest) -> Facts {
    let mut facts = match &request.action {
        SafeAction::Call { to, value_wei, data } => {
            call_facts(&PlainCall { to: *to, value_wei: *value_wei, data: data.clone() })
        }
        SafeAction::RemoveModule(removal) => vec![(t!("safe-label-removes-module"), Text::verbatim(removal.module))],
        SafeAction::ChangeOwners(change) => owner_facts(*change, request.threshold),
        SafeAction::Empty => vec![(t!("safe-label-does"), t!("safe-only-nonce"))],
    };
    let nonce = Text::verbatim(request.nonce);
    let nonce = if request.replace { t!("safe-nonce-replaces", nonce) } else { nonce };
    let signed_by = t!("safe-signed-by-owners", need = request.threshold, owners = request.owners.len());
    facts.extend([
        ("Safe".to_text(), wallet(request.wallet)),
        (t!("safe-label-nonce"), nonce),
        (t!("safe-label-signed-by"), signed_by),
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
    let old = old.map(|old| (t!("safe-label-removes-owner"), Text::verbatim(old)));
    let new = new.map(|new| (t!("safe-label-adds-owner"), Text::verbatim(new)));
    let threshold = (t!("safe-label-threshold"), t!("safe-owners-afterwards", threshold));
    old.into_iter().chain(new).chain([threshold]).collect()
}

fn call_facts(outer: &PlainCall) -> Facts {
    let amount = |call: &PlainCall| t!("safe-amount", amount = ether(call.value_wei));
    let calls = |how| (t!("safe-label-calls"), how);
    let mut facts = vec![(t!("safe-label-pays"), amount(outer)), (t!("safe-label-pays-to"), Text::verbatim(outer.to))];
    match PlainCall::executed_by(&outer.data) {
        Some(inner) => {
            facts.extend([
                calls(t!("safe-second-executes")),
                (t!("safe-label-second-pays"), amount(&inner)),
                (t!("safe-label-second-pays-to"), Text::verbatim(inner.to)),
            ]);
            facts.extend((!inner.data.is_empty()).then(|| {
                let how = if inner.to == outer.to { t!("safe-second-changes") } else { call(&inner.data) };
                (t!("safe-label-second-calls"), how)
            }));
        }
        None => facts.extend((!outer.data.is_empty()).then(|| calls(call(&outer.data)))),
    }
    facts.extend((!outer.data.is_empty()).then(|| (t!("safe-label-data"), Text::verbatim(&outer.data))));
    facts.extend(loss(outer).map(|loss| (t!("signer-label-warning"), loss)));
    facts
}

/// Says why nobody could ever get back what a call sends, if that is so.
pub fn loss(call: &PlainCall) -> Option<Text> {
    let recipient = token_call(&call.data, TRANSFER).map(|(to, _)| to);
    if (call.to == Address::ZERO && call.value_wei > 0) || recipient == Some(Address::ZERO) {
        return Some(t!("safe-lost-at-zero"));
    }
    if recipient == Some(call.to) {
        return Some(t!("safe-lost-at-contract"));
    }
    loss(&PlainCall::executed_by(&call.data)?)
}

/// Returns the address and the number in a call of a token. The number is `None` if it has more than 128 bits.
fn token_call(data: &CallData, function: &str) -> Option<(Address, Option<u128>)> {
    let [party, number] = data.arguments(function)?;
    let low = number.strip_prefix(&[0; 16]).and_then(|low| low.try_into().ok());
    Some((Address::from_word(party)?, low.map(u128::from_be_bytes)))
}

/// Describes the two calls that move tokens, and warns of all others.
fn call(data: &CallData) -> Text {
    let call_of = |function| token_call(data, function).map(|(to, number)| (Text::verbatim(to), number));
    // ERC-20 and ERC-721 have the same function `approve`, and only the contract knows which it is.
    match (call_of(TRANSFER), call_of("approve(address,uint256)")) {
        (Some((to, Some(number))), _) => t!("safe-token-sends", number, to),
        (Some((to, None)), _) => t!("safe-token-sends-unlimited", to),
        (_, Some((to, Some(number)))) => t!("safe-token-allows", to, number),
        (_, Some((to, None))) => t!("safe-token-allows-unlimited", to),
        (None, None) => match data.arguments::<1>("approveHash(bytes32)") {
            Some(_) => t!("safe-second-approves"),
            None => t!("safe-unknown-data"),
        },
    }
}

pub(crate) fn wallet(wallet: Wallet) -> Text {
    t!("safe-on-chain", address = Text::verbatim(wallet.address), chain = Text::verbatim(wallet.chain_id))
}

/// Writes an amount in ether, exactly and without trailing zeros.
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
        call(&data.parse().unwrap()).to_string()
    }

    #[test]
    fn a_call_is_explained_only_if_it_is_exactly_a_transfer_or_an_allowance() {
        let party = format!("{:0>64}", &PARTY[2..]);
        let transfer = format!("0xa9059cbb{party}{:064x}", 2_500_000);
        assert_eq!(call_of(&transfer), format!("as a token, to send 2500000 of its smallest units to {PARTY}"));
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
        assert!(allowance.contains("take 0 of its smallest units"), "{allowance}");
        assert!(allowance.ends_with("take the NFT with the number 0"), "{allowance}");
    }

    fn transfer(to: &str) -> PlainCall {
        PlainCall {
            to: TOKEN.parse().unwrap(),
            value_wei: 0,
            data: format!("0xa9059cbb{:0>64}{:064x}", &to[2..], 5).parse().unwrap(),
        }
    }

    fn through_second_safe(call: PlainCall) -> PlainCall {
        let safe = PARTY.parse().unwrap();
        let transaction = SafeTransaction { chain_id: 1, safe, call, nonce: 0 };
        PlainCall { to: safe, value_wei: 0, data: transaction.execution(&[].into()) }
    }

    #[test]
    fn money_that_nobody_can_get_back_is_named() {
        let burnt = PlainCall { to: Address::ZERO, value_wei: 1, data: CallData::default() };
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
        assert_eq!(facts[4].0, "and pays to");
        assert_eq!(facts[4].1, TOKEN);
        assert!(facts[5].1.to_string().contains(&format!("send 5 of its smallest units to {PARTY}")), "{facts:?}");
        let hash = CallData::call("approveHash(bytes32)", &[[7; 32]]);
        assert!(call(&hash).to_string().contains("shows only the hash"));
    }
}
