//! `aegis signer key`: prints the public side of a signer, after verifying it against the genesis document.

use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::signers::{self, KeySet, NOTICE, SignerAnswer};
use aegis_client::definitions::CertifiedDefinition;
use aegis_client::encryption::CommitteeSource;
use aegis_client::{Client, ClientError, TrustError, home, trusted};
use aegis_crypto::evm::Address;
use aegis_crypto::ssh::SshKey;
use aegis_crypto::{Digest, PublicKey, SeatNo, Signatures};
use aegis_explain::approval::{listed, signer_subject};
use aegis_explain::signing::{SubjectWords, definition_facts};
use aegis_gate::different_nodes;
use aegis_language::Text;
use aegis_ledger::{AddressClaim, DECISIONS_SIGNER, Name, ProposalNo, SignerKind, signer_id};
use clap::Args;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;

const PAUSE: Duration = Duration::from_millis(250);

#[derive(Debug, Args)]
pub(crate) struct KeyArgs {
    /// The signer's name
    name: Name,
    /// The cluster's genesis document, from someone you trust. Without it, a dishonest node can name a key of its own
    #[arg(genesis())]
    genesis: Option<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", requires = "genesis", hide_short_help = true)]
    accept_founding: Vec<PathBuf>,
}

/// The command's output, built from the answers of one node.
#[derive(Default)]
struct KeyReport {
    defined_by: Option<ProposalNo>,
    notes: Vec<String>,
    lines: Vec<String>,
    json: Value,
}

pub(super) async fn run(context: &mut Context<'_>, client: &Client, args: &KeyArgs) -> Result<(), Failure> {
    let source = CommitteeSource::read(args.genesis.as_deref(), &args.accept_founding)?;
    let liars_max = match &args.genesis {
        Some(genesis) => trusted::liars_max(genesis, &args.accept_founding)?.unwrap_or(0),
        None => {
            context.console.warn("without --genesis, a dishonest node can name a key of its own");
            0
        }
    };
    let (needed, timeout) = (liars_max + 1, Duration::from_secs(context.global.timeout));
    let nodes: Vec<_> = match needed {
        1 => vec![client.among(&client.endpoints().map(str::to_owned).collect::<Vec<_>>())],
        _ => different_nodes(client).await.into_iter().map(|endpoint| client.among(&[endpoint])).collect(),
    };
    let (report, confirmations) =
        agreed(nodes.iter().map(|node| report(node, &source, &args.name, timeout)).collect(), needed).await?;
    report.notes.iter().for_each(|note| context.console.note(note));
    if confirmations < needed {
        let definition = report.defined_by.map(|it| format!(", and {it} its present definition")).unwrap_or_default();
        context.console.warn(format_args!(
            "only {confirmations} of the {needed} necessary nodes confirm that this is the present key of your space's \
             signer{definition}; name more with --endpoint"
        ));
    }
    if report.lines.is_empty() {
        context.console.deliver_json(&report.json)
    } else {
        context.console.deliver(&report.json, report.lines.join("\n") + "\n")
    }
}

/// Waits for `needed` reports, and returns the report with the number of nodes that gave it. No certificate shows which
/// definition and key are the present ones, so one of the nodes must be honest.
async fn agreed(
    mut reports: FuturesUnordered<impl Future<Output = Result<KeyReport, Failure>>>,
    needed: usize,
) -> Result<(KeyReport, usize), Failure> {
    let (mut found, mut silent) = (Vec::new(), None);
    while found.len() < needed
        && let Some(report) = reports.next().await
    {
        match report {
            Ok(report) => found.push(report),
            Err(failure) if failure.exit() == Exit::Unreachable => silent = Some(failure),
            Err(failure) => return Err(failure),
        }
    }
    let count = found.len();
    found.dedup_by(|one, other| (&one.json, one.defined_by) == (&other.json, other.defined_by));
    match (found.pop(), found.is_empty()) {
        (Some(report), true) => Ok((report, count)),
        (Some(_), false) => {
            Err(Failure::say(Exit::Negative, "the nodes name different keys or definitions for this signer")
                .advise("unless the signer has just changed, one of them lies; ask each node by itself to find it"))
        }
        (None, _) => Err(silent.expect("a client has an endpoint")),
    }
}

fn forged(what: impl std::fmt::Display) -> Failure {
    ClientError::from(TrustError::Forged(what.to_string())).into()
}

async fn report(
    client: &Client,
    source: &CommitteeSource,
    name: &Name,
    timeout: Duration,
) -> Result<KeyReport, Failure> {
    if name.as_str() == DECISIONS_SIGNER {
        return Ok(KeyReport {
            notes: vec![
                "warning: no certificate proves this key; it is the word of the nodes that were asked".to_owned(),
            ],
            json: client.read(&signers::JWKS.of(name)).await?.raw.read()?,
            ..KeyReport::default()
        });
    }
    let answer = client.signer(name).await?.value;
    let present = CertifiedDefinition::read(client, source, name, *answer.defined_by).await?;
    let (created_by, digest) = present.creation(client, source, name).await?;
    let (cluster, space) = (source.cluster_id(client).await?, present.space.as_ref());
    let own_space = match client.space() {
        Some(_) => home::current(client).await?,
        None => client.caller().await?.space,
    };
    if own_space.as_ref() != space {
        return Err(forged(format_args!("{created_by} has created a signer {name} in another space than yours")));
    }
    let place = space.map_or_else(String::new, |space| format!(" in the space {space}"));
    let words = SubjectWords {
        heading: Text::untranslated(format_args!(
            "{name}{place}, created by {created_by} and defined by {}",
            present.proposal
        )),
        facts: definition_facts(&present.definition),
        people: present.definition.people.clone(),
    };
    let (id, kind) = (signer_id(cluster, space, name, created_by, digest), &present.definition.kind);
    let mut report = if kind.has_owner_keys() {
        owners(client, source, name, id, timeout).await?
    } else {
        key_report(name, kind, signing_key(client, source, name, (cluster, id), timeout).await?)
    };
    report.notes.insert(0, signer_subject(&words).trim_end().to_owned());
    report.defined_by = Some(present.proposal);
    if own_space.is_none() {
        report.notes.push("warning: this node does not tell which space is yours; name it with --space".to_owned());
    }
    Ok(report)
}

async fn signing_key(
    client: &Client,
    source: &CommitteeSource,
    name: &Name,
    (cluster, id): (Digest, Digest),
    timeout: Duration,
) -> Result<PublicKey, Failure> {
    let (_, joint_key) = once_published(client, name, timeout, |answer| {
        answer.joint_key.clone().ok_or_else(|| "the seats have not made the signing key yet".to_owned())
    })
    .await?;
    let joint_key = joint_key.certificate().filter(|it| it.id.is_for_signing());
    let joint_key = joint_key.ok_or_else(|| forged("the key is not a signing key"))?;
    let committee = source.present_committee(client, joint_key.id.epoch).await?;
    joint_key.verify(cluster, &committee, &Signatures::default()).map_err(forged)?;
    Ok(joint_key.record.key().signing_key(&id))
}

fn key_report(name: &Name, kind: &SignerKind, key: PublicKey) -> KeyReport {
    let ssh_key = SshKey::from(&key);
    let line = match kind {
        SignerKind::Ssh(_) => Some(format!("{ssh_key} {name}")),
        SignerKind::File(file) => Some(format!("{name} namespaces={} {ssh_key}", json!(file.namespace))),
        _ => None,
    };
    let json = match &line {
        Some(line) => json!({"key": line, "notice": NOTICE}),
        None => json!(KeySet { keys: vec![key.into()], notice: NOTICE.to_owned() }),
    };
    KeyReport { lines: line.into_iter().collect(), json, ..KeyReport::default() }
}

async fn owners(
    client: &Client,
    source: &CommitteeSource,
    name: &Name,
    id: Digest,
    timeout: Duration,
) -> Result<KeyReport, Failure> {
    let (answer, owners) = once_published(client, name, timeout, seat_addresses).await?;
    let committee = source.present_committee(client, client.committee().await?.epoch).await?;
    let is_signed = |((no, seat), address): ((u8, &signers::SeatAddress), &Address)| {
        let signature = seat.signature.as_ref().and_then(|it| hex::decode(it).ok()?.try_into().ok());
        let digest = AddressClaim::digest(&id, *address);
        let signed = committee.key(SeatNo(no)).zip(signature);
        signed.is_some_and(|(key, signature)| key.verify(digest.as_bytes(), &signature).is_ok())
    };
    let is_complete = owners.len() == usize::from(committee.seats().count());
    if !is_complete || !(0..).zip(&answer.addresses).zip(&owners).all(is_signed) {
        return Err(forged("the seats have not signed these addresses"));
    }
    let threshold = committee.seats().quorum();
    Ok(KeyReport {
        notes: vec![format!(
            "give the Safe these owners, and the threshold {threshold}. It must have version 1.3 or later; an older one is then locked for ever"
        )],
        lines: owners.iter().map(ToString::to_string).collect(),
        json: json!({"owners": owners, "threshold": threshold, "notice": NOTICE}),
        defined_by: None,
    })
}

/// Returns the addresses of all seats, or says which are missing.
pub(super) fn seat_addresses(answer: &SignerAnswer) -> Result<Vec<Address>, String> {
    let seats = || answer.addresses.iter();
    let addresses: Option<_> = seats().map(|seat| seat.address).collect();
    addresses.ok_or_else(|| {
        let missing: Vec<_> = seats().filter(|seat| seat.address.is_none()).map(|seat| &seat.seat).collect();
        format!("these seats have not published their addresses yet: {}", listed(&missing))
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
                return Err(
                    Failure::say(Exit::InDoubt, missing).advise("`aegis doctor` shows what is wrong with a seat")
                );
            }
            Err(_) => tokio::time::sleep(PAUSE).await,
        }
    }
}
