//! Accounts and Safe wallets on Ethereum and on other chains with its virtual machine (EVM).

mod abi;
mod account;
mod safe;

pub use abi::{CallData, ParseCallDataError};
pub use account::{Address, OwnerKey, OwnerSignature, ParseAddressError};
pub use safe::{ModuleRemoval, OwnerChange, PlainCall, SafeTransaction};
