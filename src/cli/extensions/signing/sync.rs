//! `aegis signer sync`: brings the owners of a Safe, or the people of a signer, up to date.

use std::time::Duration;

use aegis_answers::signers::SignerAnswer;
use aegis_client::Client;
use aegis_crypto::evm::{Address, ModuleRemoval};
use aegis_explain::approval::listed;
use aegis_ledger::{Name, SafeAction, SignatureRequest, SignerKind, SignerSubject};
use clap::Args;

use super::chain::{Chain, RpcArgs, SafeState};
use super::definition::{redefine, set_people};
use super::key::{once_published, seat_addresses};
use super::owners::WantedOwners;
use super::proposal::{DecidingSigner, ProposalArgs, SignerDraft, print_id};
use super::safe_checks::warn_of_others;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(crate) struct SyncArgs {
    /// The signer's name
    name: Name,
    /// Add the new members of the signer's group. This is the default unless it has a Safe
    #[arg(long)]
    people: bool,
    #[command(flatten)]
    rpc: RpcArgs,
    /// safe: take the Safe's next nonce from an earlier request
    #[arg(long, conflicts_with = "people")]
    replace: bool,
    /// safe: propose to remove this module, which can pay without a decision
    #[arg(long, value_name = "ADDRESS", conflicts_with = "people")]
    remove_module: Option<Address>,
    #[command(flatten)]
    proposal: ProposalArgs,
}

pub(super) async fn run(context: &mut Context<'_>, client: &Client, args: &SyncArgs) -> Result<(), Failure> {
    let answer = client.signer(&args.name).await?.value;
    let signer = DecidingSigner::of(context, client, &args.name, &answer).await?;
    match signer.definition.kind {
        SignerKind::Safe(_) if !args.people => owners(context, client, args, &signer).await,
        _ if args.remove_module.is_some() => {
            Err(Failure::say(Exit::Usage, "--remove-module needs a signer of the kind safe"))
        }
        _ => people(context, client, args, &signer, answer).await,
    }
}

async fn people(
    context: &mut Context<'_>,
    client: &Client,
    args: &SyncArgs,
    signer: &DecidingSigner,
    answer: SignerAnswer,
) -> Result<(), Failure> {
    if answer.newcomers.is_empty() {
        context.console.note(format_args!("nothing to do: {} has no group with new members", args.name));
        return Ok(());
    }
    context.console.note(format_args!("new in the group: {}", listed(&answer.newcomers)));
    let mut new = signer.definition.clone();
    let people = new.people.iter().cloned().chain(answer.newcomers).collect();
    set_people(&mut new, people);
    redefine(context, client, signer, new, &args.proposal).await
}

async fn owners(
    context: &mut Context<'_>,
    client: &Client,
    args: &SyncArgs,
    signer: &DecidingSigner,
) -> Result<(), Failure> {
    let timeout = Duration::from_secs(context.global.timeout);
    let safe = Chain::new(&args.rpc, timeout)?.safe(signer.wallet()?).await?;
    let (answer, seats) = once_published(client, &args.name, timeout, seat_addresses).await?;
    let wanted =
        WantedOwners { seats: &seats, former: &answer.former_addresses, quorum: client.committee().await?.quorum };
    warn_of_others(&mut context.console, &args.name, &safe, &[wanted.seats, wanted.former].concat())?;
    let (title, action) = match (args.remove_module, wanted.next_change(&safe.owners, safe.threshold)) {
        (Some(module), _) => ("Remove a module of", SafeAction::RemoveModule(removal(&safe, module)?)),
        (None, Some(change)) => ("Update the owners of", SafeAction::ChangeOwners(change)),
        (None, None) if knows_owners(&answer, &safe) => {
            let (need, of) = (safe.threshold, safe.owners.len());
            context
                .console
                .note(format_args!("nothing to do: all seats own the Safe, and {need} of its {of} owners must sign"));
            return Ok(());
        }
        // The cluster learns the owners from the transactions that it signs.
        (None, None) => ("Confirm the owners of", SafeAction::Empty),
    };
    let mut request = safe.request(action);
    request.replace = args.replace;
    let subject = SignerSubject::Sign(SignatureRequest::Safe(request));
    let draft = SignerDraft::new(signer, subject, format!("{title} the Safe of {}", args.name));
    let id = draft.submit(context, client, &args.proposal).await;
    let id = id.map_err(|failure| match failure.refusal() {
        Some("nonce_in_use") => failure.advise("send its transaction first, or take its nonce with --replace"),
        _ => failure,
    })?;
    context.console.note(format_args!(
        "send the output of `aegis signer request --resume {id}` to the Safe, then run this command again"
    ));
    print_id(context, id)
}

fn removal(safe: &SafeState, module: Address) -> Result<ModuleRemoval, Failure> {
    let previous = safe.modules.iter().copied().take_while(|it| *it != module).last();
    if safe.modules.contains(&module) {
        Ok(ModuleRemoval { previous, module })
    } else {
        Err(Failure::say(Exit::NotFound, format_args!("the Safe has no module {module}")))
    }
}

/// Returns true if the cluster, when it checks a change of the committee, counts the seats as the Safe does.
fn knows_owners(answer: &SignerAnswer, safe: &SafeState) -> bool {
    let mut seats = answer.addresses.iter();
    answer.threshold == Some(safe.threshold) && seats.all(|seat| seat.is_owner)
}
