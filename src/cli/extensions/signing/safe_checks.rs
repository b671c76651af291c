//! Reads from the chain what a step with a Safe depends on, and warns before anybody is asked to approve it.

use std::time::Duration;

use aegis_crypto::evm::{Address, PlainCall};
use aegis_explain::approval::listed;
use aegis_explain::safe::loss;
use aegis_ledger::{Name, Wallet};

use super::chain::{Chain, RpcArgs, SafeState};
use crate::connection::context::Context;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

/// Checks the Safe that a signer is about to get. `seats` are the addresses that the seats have published for the signer.
pub(super) async fn check_new_safe(
    context: &mut Context<'_>,
    rpc: &RpcArgs,
    (name, wallet): (&Name, Wallet),
    seats: &[Address],
) -> Result<(), Failure> {
    let timeout = Duration::from_secs(context.global.timeout);
    let safe = match async { Chain::new(rpc, timeout)?.safe(wallet).await }.await {
        Ok(safe) => safe,
        Err(failure) if rpc.is_typed() || failure.exit() == Exit::Negative => return Err(failure),
        Err(failure) => {
            context.console.warn(format_args!(
                "the Safe was not checked: {failure}\nif its version is below 1.3, making the seats its owners locks it for ever"
            ));
            return Ok(());
        }
    };
    let (found, need) = (safe.owners.iter().filter(|it| seats.contains(it)).count(), safe.threshold);
    if found < need.into() {
        context.console.note(format_args!(
            "{need} owners must sign, but only {found} are seats so far; `aegis signer key {name}` prints their addresses"
        ));
    }
    warn_of_others(&mut context.console, name, &safe, seats)
}

/// Names everybody besides the seats who can move the Safe's money, or help to.
pub(super) fn warn_of_others(
    console: &mut Console,
    name: &Name,
    safe: &SafeState,
    seats: &[Address],
) -> Result<(), Failure> {
    let others = Vec::from_iter(safe.owners.iter().filter(|it| !seats.contains(it)));
    if !others.is_empty() {
        let power = match usize::from(safe.threshold).saturating_sub(others.len()) {
            0 => "alone".to_owned(),
            more => format!("with {more} of the seat keys"),
        };
        console.warn(format_args!(
            "these owners are no seats, and can pay without a decision {power}: {}",
            listed(&others)
        ));
    }
    safe.modules.iter().try_for_each(|module| {
        console.warn(format_args!(
            "the module {module} can pay without a decision; to remove it: aegis signer sync {name} --remove-module {module}"
        ));
        Ok(())
    })
}

/// Fails if a call would lose money or have no effect, unless the user accepts that.
pub(super) async fn check_call(
    console: &mut Console,
    chain: &Chain,
    safe: Address,
    call: &PlainCall,
) -> Result<(), Failure> {
    let doubts =
        Vec::from_iter(loss(call).map(|loss| loss.to_string()).into_iter().chain(chain.try_call(safe, call).await?));
    if doubts.is_empty() { Ok(()) } else { console.settle_doubt(doubts.join("\n")) }
}
