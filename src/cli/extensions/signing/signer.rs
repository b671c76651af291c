//! `aegis signer`: the subcommands, and the two that only read.

use aegis_answers::signers::NOTICE;
use aegis_client::Client;
use aegis_explain::approval::{listed, signer_subject};
use aegis_explain::signing::{SubjectWords, definition_facts};
use aegis_language::Text;
use aegis_ledger::Name;
use clap::Subcommand;

use super::proposal::DecidingSigner;
use super::{certificates, definition, key, sync};
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Subcommand)]
pub(crate) enum SignerCommand {
    /// Propose a new signer. It exists once the people whom it names have approved
    Create(definition::CreateArgs),
    /// List the signers of a space
    List,
    /// Show what a signer signs, and who decides
    Show {
        /// The signer's name
        name: Name,
    },
    /// Print a signer's public key for the program that checks its signatures, or the owners of its Safe
    Key(key::KeyArgs),
    /// List the SSH certificates of a signer that have not expired, or write a revocation list for sshd
    Certificates(certificates::CertificatesArgs),
    /// Propose other people or limits for a signer. Its key stays the same
    Change(definition::ChangeArgs),
    /// Propose to make the present seats the owners of a signer's Safe, or to add new members of its group
    Sync(sync::SyncArgs),
    /// Propose to delete a signer. Its key is then lost
    Delete(definition::EndArgs),
}

pub(crate) async fn run(context: &mut Context<'_>, command: &SignerCommand) -> Result<(), Failure> {
    let client = &context.client()?;
    context.console.note(NOTICE);
    match command {
        SignerCommand::Create(args) => definition::create(context, client, args).await,
        SignerCommand::List => list(context, client).await,
        SignerCommand::Show { name } => show(context, client, name).await,
        SignerCommand::Key(args) => key::run(context, client, args).await,
        SignerCommand::Certificates(args) => certificates::run(context, client, args).await,
        SignerCommand::Change(args) => definition::change(context, client, args).await,
        SignerCommand::Sync(args) => sync::run(context, client, args).await,
        SignerCommand::Delete(args) => definition::end(context, client, args).await,
    }
}

async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let list = client.signers().await?;
    if context.wants_json() {
        return context.console.json_answer(&list.raw);
    }
    if list.signers.is_empty() {
        context.console.note(if list.is_allowed {
            "this space has no signers; to create one, see: aegis signer create --help"
        } else {
            "this cluster does not allow signers; docs/signers.md explains how to allow them"
        });
        return Ok(());
    }
    let mut table = TextTable::new(&["SIGNER", "KIND", "MUST APPROVE", "DEFINED BY"]);
    for signer in &list.signers {
        let need = format!("{} of {}", signer.need, signer.people);
        table.row(&[&signer.name, &signer.kind, &need, &signer.defined_by]);
    }
    context.console.line(table);
    Ok(())
}

async fn show(context: &mut Context<'_>, client: &Client, name: &Name) -> Result<(), Failure> {
    let answer = client.signer(name).await?;
    if context.wants_json() {
        return context.console.json_answer(&answer.raw);
    }
    let definition = DecidingSigner::of(context, client, name, &answer).await?.definition;
    let mut facts = definition_facts(&definition);
    let mut add = |name: &str, value: String| facts.push((Text::untranslated(name), Text::untranslated(value)));
    let absent: Vec<_> = definition.people.iter().filter(|id| answer.voters.binary_search(id).is_err()).collect();
    if !absent.is_empty() {
        add("cannot vote", listed(&absent));
    }
    if !answer.newcomers.is_empty() {
        let newcomers = listed(&answer.newcomers);
        add("newcomers", format!("{newcomers}; to add them: aegis signer sync {name} --people"));
    }
    for seat in &answer.addresses {
        let address = seat.address.map_or("no address yet".to_owned(), |it| it.to_string());
        add("seat", format!("{} {address}", plain(seat.seat.as_str())));
    }
    let heading = format!("{name}, version {}, defined by {}", answer.version, answer.defined_by);
    let words = SubjectWords { heading: Text::untranslated(heading), facts, people: definition.people };
    context.console.line(signer_subject(&words).trim_end());
    context.console.note(
        "the definition is from a certified decision; that it is the newest one, and the rest, is the node's word",
    );
    Ok(())
}
