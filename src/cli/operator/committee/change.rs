//! `aegis committee add`, `rotate-key` and `remove`: propose a change of one seat to the agents.

use std::path::PathBuf;

use aegis_answers::cluster::NodeNumber;
use aegis_answers::node::ClusterStatus;
use aegis_answers::proposals::ProposalCore;
use aegis_client::Client;
use aegis_crypto::{Jwk, SeatCount, SecretKey};
use aegis_explain::lost_quorum_remedy;
use aegis_files::secret;
use aegis_ledger::{Principal, ProposalNo, ProposalType, SeatName};
use aegis_offline::folder::SEAT_KEYS;
use clap::Args;
use serde_json::{Value, json};

use super::seat_machines::SeatMachines;
use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::operator::operator_shell::OperatorShell;
use crate::operator::proposed_keys::{open_proposals, parse};
use crate::operator::tolerance::tolerance;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::jwk::parse_jwk;

/// The description of a change with `--abandon-keys`, which warns the voters.
const ABANDONS_KEYS: &str = "A change of the committee that certifies decisions. After it, signers may be unable to \
    sign, and their Safes may be locked.";

/// The options of every proposal that changes the committee.
#[derive(Debug, Args)]
pub(crate) struct ChangeProposal {
    /// Propose it even if signers could lose their keys, or a Safe its owners
    #[arg(long)]
    abandon_keys: bool,
    #[command(flatten)]
    author: Author,
}

/// The new key of a seat.
#[derive(Debug, Args)]
#[group(skip)]
#[command(group = clap::ArgGroup::new("new_key").args(["through", "out", "public_key"]).required(true))]
pub(crate) struct NewKey {
    /// Make the key on the node's machine, through this shell command, as for `aegis init`; after the vote, the node uses it
    #[arg(long, value_name = "COMMAND")]
    through: Option<String>,
    /// The number of the node that gets the key; by default the node that has the seat, or its name
    #[arg(long, value_name = "ID", requires = "through", conflicts_with_all = ["out", "public_key"])]
    node: Option<NodeNumber>,
    /// Create the private key in this file (PKCS#8 PEM, 0600). You move it to the seat's node
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The public key (a JWK), if the seat's node has the private key already
    #[arg(long, value_name = "JWK", value_parser = parse_jwk)]
    public_key: Option<Jwk>,
}

impl NewKey {
    /// Returns the public key. A new private key is written to its file first, so it cannot get lost after the
    /// proposal.
    fn public(&self) -> Result<Jwk, Failure> {
        match (&self.out, self.public_key) {
            (Some(path), _) => {
                let key = SecretKey::generate().map_err(Failure::failed)?;
                secret::create(path, &key.to_pem()).map_err(Failure::failed)?;
                Ok(key.public().into())
            }
            (None, Some(jwk)) => Ok(jwk),
            (None, None) => Err(Failure::say(Exit::Usage, "give --through, --out or --public-key")),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ChangeKind {
    Add,
    Rotate,
    Remove,
}

pub(super) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    (kind, name): (ChangeKind, &SeatName),
    new: Option<&NewKey>,
    proposal: &ChangeProposal,
) -> Result<(), Failure> {
    let (mut change, status) = (SeatChange { kind, name, key: None }, client.status().await?.value);
    let mut machines = None;
    if let Some(NewKey { through: Some(through), node, .. }) = new {
        let found = SeatMachines::find(context, through).await?;
        let machine = found.survey_for(context, name, (kind == ChangeKind::Add, *node))?;
        machines = Some((found, machine));
    }
    warn_of_lost_quorum(context, client).await?;
    let node = machines.as_ref().map(|(_, machine)| machine.member.id);
    let signs_at_once = node.and_then(|id| status.member(id)).is_some_and(|it| !it.is_silent());
    change.effects(&status, signs_at_once).iter().for_each(|it| context.console.note(it));
    let file = new.and_then(|it| it.out.as_deref());
    if let Some((machines, machine)) = &machines {
        let open = open_proposals(client).await?;
        for key in machine.state.seat_keys() {
            change.key = Some(key);
            if let Some(earlier) = open.iter().find(|it| makes_same_change(it, &change.document())) {
                let text =
                    change.describe(&format!("{} is open already", earlier.proposal_id), *earlier.proposal_id, node);
                let result = json!({"proposal_id": earlier.proposal_id, "status": earlier.status});
                return context.console.show(&result, text);
            }
        }
        change.key = Some(machines.new_key(context, machine)?);
    } else {
        change.key = new.map(NewKey::public).transpose()?;
    }
    let mut document = change.document();
    if proposal.abandon_keys {
        document["description"] = json!(ABANDONS_KEYS);
        document["metadata"] = json!({"aegis": {"abandon_keys": true}});
    }
    let submitted = proposal.author.submit(client, &document.to_string()).await;
    let answer = submitted.map_err(|failure| match file {
        Some(file) => failure.advise(format_args!(
            "the new key is in {}; remove that file, unless the proposal exists after all",
            file.display()
        )),
        None => failure,
    })?;
    let heading = format!("{} {}", answer.proposal_id, plain(&answer.status.to_string()));
    context.console.show_answer(&answer.raw, change.describe(&heading, *answer.proposal_id, node))
}

/// Warns if a proposed change of the committee cannot take effect, because too few seats are left to certify it.
pub(crate) async fn warn_of_lost_quorum(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let status = client.status().await?.value;
    let Some(remedy) = lost_quorum_remedy(&status) else {
        return Ok(());
    };
    let remedy = OperatorShell::of(context.global)?.text(&remedy);
    context.console.note(format_args!(
        "warning: this change cannot take effect, because too few seats are left to certify it: {remedy}"
    ));
    Ok(())
}

/// Proposes a new key for a seat, unless a vote on this key is open.
pub(crate) async fn propose_key_once(
    client: &Client,
    author: &Author,
    name: &SeatName,
    key: Jwk,
) -> Result<ProposalNo, Failure> {
    let change = SeatChange { kind: ChangeKind::Rotate, name, key: Some(key) };
    let document = change.document();
    let open = open_proposals(client).await?;
    if let Some(proposal) = open.iter().find(|it| makes_same_change(it, &document)) {
        return Ok(*proposal.proposal_id);
    }
    let answer = author.submit(client, &document.to_string()).await?;
    Ok(*answer.value.proposal_id)
}

/// Any author can choose the title. A proposal that also abandons the joint keys counts only if the administrator wrote it.
fn makes_same_change(proposal: &ProposalCore, document: &Value) -> bool {
    let metadata = proposal.metadata.as_deref().map(parse).unwrap_or_default();
    proposal.r#type == ProposalType::ConfigurationChange
        && parse(&proposal.content) == document["content"]
        && (metadata["aegis"]["abandon_keys"] != true || *proposal.author == Principal::Administrator)
}

/// A change of one seat, to be proposed.
struct SeatChange<'c> {
    kind: ChangeKind,
    name: &'c SeatName,
    key: Option<Jwk>,
}

impl SeatChange<'_> {
    /// The proposal's document, which opens voting at once.
    fn document(&self) -> Value {
        let (name, key) = (self.name, self.key);
        let (title, change) = match self.kind {
            ChangeKind::Add => (format!("Add seat {name}"), json!({"add": {"name": name, "public_key": key}})),
            ChangeKind::Rotate => {
                (format!("Another key for seat {name}"), json!({"rotate": {"name": name, "public_key": key}}))
            }
            ChangeKind::Remove => (format!("Remove seat {name}"), json!({"remove": {"name": name}})),
        };
        json!({
            "title": title,
            "description": "A change of the committee that certifies decisions.",
            "type": "configuration_change",
            "content": {"committee": change},
            "open": true,
        })
    }

    /// Says what the change does to open votes and to the tolerance, and warns if too few seats would sign after it.
    fn effects(&self, status: &ClusterStatus, signs_at_once: bool) -> Option<String> {
        let committee = status.committee.as_ref().filter(|_| lost_quorum_remedy(status).is_none())?;
        let before = committee.seats?;
        let stops_signing = self.kind != ChangeKind::Add && !committee.silent_seats.contains(self.name);
        let silent = committee.silent_seats.len() + usize::from(stops_signing);
        let signing = before.checked_sub(silent)? + usize::from(signs_at_once);
        let (seats, until) = match self.kind {
            ChangeKind::Remove => (before.checked_sub(1)?, "a silent seat is back"),
            ChangeKind::Add => (before + 1, "its node has the new key"),
            ChangeKind::Rotate => (before, "its node has the new key"),
        };
        let (count, mut text) =
            (SeatCount::new(seats)?, "Open votes keep their ballots. After this change:\n".to_owned());
        text += &tolerance(count);
        if signing < usize::from(count.quorum()) {
            text += &format!(
                "\nwarning: after this change of seat {}, {signing} of {seats} seats sign, but a certificate needs {}. \
                 Nothing is certified until {until}.",
                self.name,
                count.quorum()
            );
        }
        Some(text)
    }

    /// Describes the proposal, and the steps that follow it. `node` has the new key already.
    fn describe(&self, heading: &str, id: ProposalNo, node: Option<NodeNumber>) -> String {
        let name = self.name;
        let what = match (self.kind, self.key.map(|key| key.public_key().kid())) {
            (ChangeKind::Add, Some(kid)) => format!("adds seat {name} with key {kid}"),
            (_, Some(kid)) => format!("gives seat {name} key {kid}"),
            (_, None) => format!("removes seat {name}"),
        };
        let then = match (self.kind, node) {
            (ChangeKind::Remove, _) => format!(
                "Then remove `committee.key` from the configuration of the seat's node, delete that file and the keys in\n\
                 {SEAT_KEYS}, and restart the node."
            ),
            (_, Some(node)) => format!("Node {node} has the key, and then signs with it."),
            (_, None) => format!(
                "Unless the seat's node has the private key, move it into the folder {SEAT_KEYS} beside its node.toml now\n\
                 (0600, with the ending .pem). A node before version 0.7 needs it in the file that `committee.key` names,\n\
                 after the vote, and a restart."
            ),
        };
        format!(
            "{heading}: {what}.\nIt takes effect once it is approved and certified, which `aegis results {id}` shows.\n{then}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proposed_committee_change_is_valid_for_the_ledger() {
        let name: SeatName = "node-2".parse().unwrap();
        let key = Jwk::from(SecretKey::from_seed(&[1; 32]).public());
        let change = |kind, key| SeatChange { kind, name: &name, key };
        for (change, title, content) in [
            (
                change(ChangeKind::Add, Some(key)),
                "Add seat node-2",
                json!({"add": {"name": "node-2", "public_key": key}}),
            ),
            (
                change(ChangeKind::Rotate, Some(key)),
                "Another key for seat node-2",
                json!({"rotate": {"name": "node-2", "public_key": key}}),
            ),
            (change(ChangeKind::Remove, None), "Remove seat node-2", json!({"remove": {"name": "node-2"}})),
        ] {
            let document = change.document();
            assert_eq!(document["title"], title);
            assert_eq!(document["type"], "configuration_change");
            assert_eq!(document["content"], json!({"committee": content}));
        }
    }

    #[test]
    fn a_new_private_key_is_saved_before_its_public_key_is_returned() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("seat.pem");
        let made = NewKey { through: None, node: None, out: Some(file.clone()), public_key: None };
        let public = made.public().unwrap();
        assert_eq!(secret::read_key(&file).unwrap().public(), *public.public_key());
        assert!(made.public().is_err(), "an existing key file was overwritten");
    }
}
