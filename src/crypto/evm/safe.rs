//! The transactions of a Safe wallet, version 1.3 or later.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::abi::{CallData, WORD_LEN, Word, dynamic, keccak, length, number, split_dynamic};
use super::account::{Address, OwnerSignature};

const DOMAIN_TYPE: &str = "EIP712Domain(uint256 chainId,address verifyingContract)";
const TRANSACTION_TYPE: &str = "SafeTx(address to,uint256 value,bytes data,uint8 operation,uint256 safeTxGas,\
    uint256 baseGas,uint256 gasPrice,address gasToken,address refundReceiver,uint256 nonce)";
const EXECUTE: &str = "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)";
/// Where the arguments of variable length begin, after the ten words of [`EXECUTE`].
const EXECUTE_HEAD_LEN: usize = 10 * WORD_LEN;

/// A call from a Safe. The fields for delegate calls and gas refunds are always zero, so a call that reverts does not use its
/// nonce.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlainCall {
    pub to: Address,
    pub value_wei: u128,
    pub data: CallData,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SafeTransaction {
    pub chain_id: u64,
    pub safe: Address,
    pub call: PlainCall,
    pub nonce: u64,
}

impl SafeTransaction {
    /// Returns the hash that the owners sign (EIP-712).
    pub fn hash(&self) -> Word {
        let domain = [keccak(DOMAIN_TYPE), number(self.chain_id), self.safe.word()];
        let fields = self.call.fields(keccak(&self.call.data.0), number(self.nonce));
        let transaction = keccak([&keccak(TRANSACTION_TYPE), fields.as_flattened()].concat());
        keccak([&b"\x19\x01"[..], &keccak(domain.concat()), &transaction].concat())
    }

    /// Returns the call of the Safe that executes the transaction. The Safe needs the signatures in the order of their
    /// addresses.
    pub fn execution(&self, signatures: &BTreeMap<Address, OwnerSignature>) -> CallData {
        let signatures: Vec<u8> = signatures.values().flat_map(|it| it.to_bytes()).collect();
        self.call.execution(&signatures)
    }
}

impl PlainCall {
    /// Returns the call that a Safe makes when it gets this data. Returns `None` for a delegate call, a gas refund, and
    /// an unusual encoding, which the Safe might read otherwise.
    pub fn executed_by(execution: &CallData) -> Option<Self> {
        let arguments = execution.0.strip_prefix(CallData::call(EXECUTE, &[]).0.as_slice())?;
        let (head, rest) = arguments.split_at_checked(EXECUTE_HEAD_LEN)?;
        let [to, value_wei] = head.as_chunks::<WORD_LEN>().0.first_chunk()?;
        let (data, rest) = split_dynamic(rest)?;
        let (signatures, _) = split_dynamic(rest)?;
        let call = Self {
            to: Address::from_word(to)?,
            value_wei: u128::from_be_bytes(*value_wei.last_chunk()?),
            data: CallData(data.to_vec()),
        };
        (call.execution(signatures) == *execution).then_some(call)
    }

    fn execution(&self, signatures: &[u8]) -> CallData {
        let data = dynamic(&self.data.0);
        let signatures_at = EXECUTE_HEAD_LEN.saturating_add(data.len());
        let fields = self.fields(length(EXECUTE_HEAD_LEN), length(signatures_at));
        let head = CallData::call(EXECUTE, &fields);
        CallData([head.0, data, dynamic(signatures)].concat())
    }

    /// Returns the ten words of the hash and of the execution, which differ only in the third and the last.
    fn fields(&self, data: Word, last: Word) -> [Word; 10] {
        let (to, value, zero) = (self.to.word(), number(self.value_wei), [0; WORD_LEN]);
        [to, value, data, zero, zero, zero, zero, zero, zero, last]
    }
}

/// Encodes the item before another one in a linked list of a Safe. The address 1 is the head of such a list.
fn link(previous: Option<Address>) -> Word {
    previous.map_or(number(1_u8), |it| it.word())
}

/// A call with which a Safe disables a module. `previous` is the module before it in the Safe's list, or `None` if it is
/// the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ModuleRemoval {
    pub previous: Option<Address>,
    pub module: Address,
}

impl ModuleRemoval {
    pub fn data(&self) -> CallData {
        CallData::call("disableModule(address,address)", &[link(self.previous), self.module.word()])
    }
}

/// A call with which a Safe changes its own owners. `previous` is the owner before `old` in the Safe's list, or `None`
/// if `old` is the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum OwnerChange {
    Swap { previous: Option<Address>, old: Address, new: Address },
    Add { new: Address, threshold: u8 },
    Remove { previous: Option<Address>, old: Address, threshold: u8 },
    Threshold { threshold: u8 },
}

impl OwnerChange {
    /// Returns the Safe's list of owners and its threshold after the change, or `None` if the Safe would refuse it.
    pub fn applied_to(&self, owners: &[Address], threshold: u8) -> Option<(Vec<Address>, u8)> {
        let (removed, added, threshold) = match *self {
            Self::Swap { previous, old, new } => (Some((previous, old)), Some(new), threshold),
            Self::Add { new, threshold } => (None, Some(new), threshold),
            Self::Remove { previous, old, threshold } => (Some((previous, old)), None, threshold),
            Self::Threshold { threshold } => (None, None, threshold),
        };
        let (mut after, mut place) = (owners.to_vec(), 0);
        if let Some((previous, old)) = removed {
            place = owners.iter().position(|owner| *owner == old)?;
            if owners.get(..place)?.last() != previous.as_ref() {
                return None;
            }
            after.remove(place);
        }
        if let Some(new) = added {
            if owners.contains(&new) {
                return None;
            }
            after.insert(place, new);
        }
        (1..=after.len()).contains(&threshold.into()).then_some((after, threshold))
    }

    pub fn data(&self) -> CallData {
        match *self {
            Self::Swap { previous, old, new } => {
                CallData::call("swapOwner(address,address,address)", &[link(previous), old.word(), new.word()])
            }
            Self::Add { new, threshold } => {
                CallData::call("addOwnerWithThreshold(address,uint256)", &[new.word(), number(threshold)])
            }
            Self::Remove { previous, old, threshold } => {
                CallData::call("removeOwner(address,address,uint256)", &[link(previous), old.word(), number(threshold)])
            }
            Self::Threshold { threshold } => CallData::call("changeThreshold(uint256)", &[number(threshold)]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Digest;
    use crate::evm::account::tests::key;

    fn call() -> PlainCall {
        PlainCall {
            to: "0x70997970C51812dc3A010C7d01b50e0d17dc79C8".parse().unwrap(),
            value_wei: 2_500_000_000_000_000_000,
            data: "0xc0ffee".parse().unwrap(),
        }
    }

    #[test]
    fn an_execution_is_read_only_if_every_byte_is_accounted_for() {
        let execution = call().execution(&[7; 65]);
        assert_eq!(PlainCall::executed_by(&execution), Some(call()));
        for place in 0..execution.0.len() {
            let mut changed = execution.clone();
            changed.0[place] ^= 0x80;
            let is_in_signatures = execution.0[place] == 7;
            let is_same = PlainCall::executed_by(&changed) == Some(call());
            assert_eq!(is_same, is_in_signatures, "{place}");
            changed.0.truncate(place);
            assert_eq!(PlainCall::executed_by(&changed), None);
        }
    }

    #[test]
    fn hash_signature_and_call_are_those_that_ethers_computes() {
        let transaction = SafeTransaction {
            chain_id: 31_337,
            safe: "0x5FbDB2315678afecb367f032d93F642f64180aa3".parse().unwrap(),
            call: call(),
            nonce: 7,
        };
        let hash = transaction.hash();
        assert_eq!(hex::encode(hash), "be758a8b6580c51983f8113e81828de70d42626f459610776edd19d776a55399");
        let call = transaction.execution(&[(key().address(), key().sign(&hash))].into());
        assert_eq!(Digest::of(call.0).to_string(), "467a26be769b3bfc20e89c59b23f95800920bfea51790912f7aa42b0851afa8e");
    }
}
