//! `aegis signer key`: prints the public side of a signer, after verifying it against the genesis document.

use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::signers::{self, KeySet, NOTICE, SignerAnswer};
use aegis_client::encryption::CommitteeSource;
use aegis_client::{Client, certificate, home};
use aegis_crypto::evm::Address;
use aegis_crypto::ssh::SshKey;
use aegis_crypto::{Certificate, Digest, PublicKey, SeatNo, Signatures};
use aegis_explain::approval::{listed, signer_subject};
use aegis_explain::signing::{SubjectWords, definition_facts};
use aegis_ledger::{
    AddressClaim, DECISIONS_SIGNER, Document, Name, Outcome, SignerKind, SignerSubject, Statement,
    signer_id,
};
use clap::Args;
use serde_json::json;
use tokio::time::Instant;

use super::proposal::DecidingSigner;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

const PAUSE: Duration = Duration::from_millis(250);

#[derive(Debug, Args)]
pub(crate) struct KeyArgs {
    /// The signer's name
    name: Name,
    /// The cluster's genesis document, from someone you trust. Without it, a dishonest node can name a key of its own
    #[arg(long, value_name = "FILE", env = "AEGIS_GENESIS")]
    genesis: Option<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(
        long,
        value_name = "FILE",
        requires = "genesis",
        hide_short_help = true
    )]
    accept_founding: Vec<PathBuf>,
}

pub(super) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    args: &KeyArgs,
) -> Result<(), Failure> {
    let (name, timeout) = (&args.name, Duration::from_secs(context.global.timeout));
    if name.as_str() == DECISIONS_SIGNER {
        context.console.note(
            "warning: this key is as the node reports it; compare it with that of another node",
        )?;
        return context.show_json(&client.read(&signers::JWKS.of(name)).await?.raw);
    }
    let source = CommitteeSource::read(args.genesis.as_deref(), &args.accept_founding)?;
    if args.genesis.is_none() {
        context
            .console
            .note("warning: without --genesis, a dishonest node can name a key of its own")?;
    }
    let answer = client.signer(name).await?.value;
    let kind = DecidingSigner::of(&answer)?.definition.kind;
    let (cluster, id) = verified_id(context, client, &source, name, &answer).await?;
    if kind.has_owner_keys() {
        return print_owners(context, client, &source, name, id).await;
    }
    let (_, joint_key) = once_published(client, name, timeout, |answer| {
        answer
            .joint_key
            .clone()
            .ok_or_else(|| "the seats have not made the signing key yet".to_owned())
    })
    .await?;
    let joint_key = joint_key.certificate().filter(|it| it.id.is_for_signing());
    let joint_key = joint_key.ok_or_else(|| forged("the key is not a signing key"))?;
    let committee = source.present_committee(client, joint_key.id.epoch).await?;
    joint_key
        .verify(cluster, &committee, &Signatures::default())
        .map_err(forged)?;
    print_key(
        context,
        name,
        &kind,
        joint_key.record.key().signing_key(&id),
    )
}

fn forged(what: impl std::fmt::Display) -> Failure {
    Failure::say(Exit::Negative, what).advise("do not trust this node's answer; try another node")
}

/// Returns the ids of the cluster and of the signer, from the certified decision that has created the signer.
async fn verified_id(
    context: &mut Context<'_>,
    client: &Client,
    source: &CommitteeSource,
    name: &Name,
    answer: &SignerAnswer,
) -> Result<(Digest, Digest), Failure> {
    let (no, cluster) = (*answer.created_by, source.cluster_id(client).await?);
    let envelope = certificate(client, no, Duration::ZERO).await?.body;
    let unverified = Certificate::parse(&envelope).map_err(forged)?;
    let committee = source.committee(client, unverified.epoch()).await?;
    let certificate = unverified.verify(&committee).map_err(forged)?;
    let statement = Statement::parse(certificate.statement()).map_err(forged)?;
    let text = client.document(no).await?.body;
    let is_certified = (
        statement.cluster,
        statement.proposal,
        statement.outcome,
        statement.proposal_digest,
    ) == (cluster, no, Outcome::Approved, Digest::of(&text));
    let document = Document::parse(&String::from_utf8_lossy(&text)).map_err(forged)?;
    let is_in_space = client.space().is_none() || home::current(client).await? == document.space;
    let definition = match SignerSubject::of(&document).map_err(forged)? {
        Some((named, SignerSubject::DefineSigner(first)))
            if is_certified && is_in_space && named.name == *name && named.definition.is_none() =>
        {
            first
        }
        _ => {
            return Err(forged(format_args!(
                "{no} has not created the signer {name}"
            )));
        }
    };
    let space = document.space.as_ref();
    let place = space.map(|space| format!(" in the space {space}"));
    let words = SubjectWords {
        heading: format!(
            "{no} has created {name}{}, with this definition",
            place.unwrap_or_default()
        ),
        facts: definition_facts(&definition),
        people: definition.people,
    };
    context.console.note(signer_subject(&words).trim_end())?;
    Ok((
        cluster,
        signer_id(cluster, space, name, no, statement.proposal_digest),
    ))
}

fn print_key(
    context: &mut Context<'_>,
    name: &Name,
    kind: &SignerKind,
    key: PublicKey,
) -> Result<(), Failure> {
    let ssh_key = SshKey::from(&key);
    let line = match kind {
        SignerKind::Ssh(_) => format!("{ssh_key} {name}"),
        SignerKind::File(file) => format!("{name} namespaces={} {ssh_key}", json!(file.namespace)),
        _ => {
            return context.console.json(&KeySet {
                keys: vec![key.into()],
                notice: NOTICE.to_owned(),
            });
        }
    };
    match context.wants_json() {
        true => context
            .console
            .json(&json!({"key": line, "notice": NOTICE})),
        false => context.console.line(line),
    }
}

async fn print_owners(
    context: &mut Context<'_>,
    client: &Client,
    source: &CommitteeSource,
    name: &Name,
    id: Digest,
) -> Result<(), Failure> {
    let timeout = Duration::from_secs(context.global.timeout);
    let (answer, owners) = once_published(client, name, timeout, seat_addresses).await?;
    let committee = source
        .present_committee(client, client.committee().await?.epoch)
        .await?;
    let is_signed = |((no, seat), address): ((u8, &signers::SeatAddress), &Address)| {
        let signature = seat
            .signature
            .as_ref()
            .and_then(|it| hex::decode(it).ok()?.try_into().ok());
        let digest = AddressClaim::digest(&id, *address);
        let signed = committee.key(SeatNo(no)).zip(signature);
        signed.is_some_and(|(key, signature)| key.verify(digest.as_bytes(), &signature).is_ok())
    };
    let is_complete = owners.len() == usize::from(committee.seats().count());
    if !is_complete || !(0..).zip(&answer.addresses).zip(&owners).all(is_signed) {
        return Err(forged("the seats have not signed these addresses"));
    }
    let threshold = committee.seats().quorum();
    if context.wants_json() {
        return context
            .console
            .json(&json!({"owners": owners, "threshold": threshold, "notice": NOTICE}));
    }
    context.console.note(format_args!(
        "give the Safe these owners, and the threshold {threshold}"
    ))?;
    owners
        .iter()
        .try_for_each(|owner| context.console.line(owner))
}

/// Returns the addresses of all seats, or says which are missing.
pub(super) fn seat_addresses(answer: &SignerAnswer) -> Result<Vec<Address>, String> {
    let seats = || answer.addresses.iter();
    let addresses: Option<_> = seats().map(|seat| seat.address).collect();
    addresses.ok_or_else(|| {
        let missing = seats().filter(|seat| seat.address.is_none());
        let missing: Vec<_> = missing.map(|seat| &seat.seat).collect();
        format!(
            "these seats have not published their addresses yet: {}",
            listed(&missing)
        )
    })
}

/// Reads a signer until `published` finds in it what the seats publish.
pub(super) async fn once_published<T>(
    client: &Client,
    name: &Name,
    timeout: Duration,
    published: impl Fn(&SignerAnswer) -> Result<T, String>,
) -> Result<(SignerAnswer, T), Failure> {
    let deadline = Instant::now() + timeout;
    loop {
        let answer = client.signer(name).await?.value;
        match published(&answer) {
            Ok(found) => return Ok((answer, found)),
            Err(missing) if Instant::now() >= deadline => {
                return Err(Failure::say(Exit::InDoubt, missing)
                    .advise("`aegis doctor` shows what is wrong with a seat"));
            }
            Err(_) => tokio::time::sleep(PAUSE).await,
        }
    }
}
