//! Downloads the anchor of quantum-safe keys, and the proofs that `aegis verify --anchor` checks with it.

use std::time::Duration;

use aegis_client::{Client, ClientError};
use aegis_crypto::note::{CheckpointBody, Note, PostQuantumCosigner};
use aegis_ledger::Statement;
use aegis_verify::{Anchor, TlogProof};
use serde_json::json;
use tokio::time::Instant;

use crate::auditor::verify::{TrustRoots, checkpoint_failure};
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

/// The pause before a node is asked again for signatures that the seats still owe.
const PAUSE: Duration = Duration::from_millis(200);
const START_ADVICE: &str = "an operator starts them once, with the token of an operator or administrator:\n  \
                            aegis committee keys --post-quantum --token-file TOKEN";

fn not_started() -> Failure {
    let what = "this cluster does not sign quantum-safe checkpoints yet";
    Failure::say(Exit::Failed, what).advise(START_ADVICE)
}

/// Prints the newest list that a quorum has signed. If necessary, it first starts quantum-safe checkpoints.
pub(crate) async fn print_anchor(
    context: &mut Context<'_>,
    client: &Client,
    roots: &TrustRoots,
) -> Result<(), Failure> {
    let epochs = roots.epochs()?;
    if !client.key_lists(None).await?.started {
        if context.global.token_file.is_none() {
            return Err(not_started());
        }
        client.start_post_quantum().await?;
        context.console.note("from now on, the seats also sign checkpoints with ML-DSA-44");
    }
    let (text, anchor) = signed_list(context, client).await?;
    match epochs {
        Some(epochs) => anchor.check_committee(&epochs).map_err(checkpoint_failure)?,
        None => context.console.note("the keys are taken on trust from the node; --genesis verifies them"),
    }
    let list = anchor.list();
    let keys: Vec<_> = list.cosigners().iter().map(PostQuantumCosigner::vkey).collect();
    let json = json!({"epoch": list.epoch(), "quorum": list.quorum(), "keys": keys, "anchor": text});
    context.console.deliver(&json, &text)
}

/// Waits for a signed list with the keys of all seats that are running. An anchor that lacks one of them would tolerate
/// fewer failures.
async fn signed_list(context: &Context<'_>, client: &Client) -> Result<(String, Anchor), Failure> {
    let deadline = Instant::now() + Duration::from_secs(context.global.timeout);
    loop {
        let status = client.status().await?.value.committee;
        let running = status.and_then(|it| Some(it.seats?.saturating_sub(it.silent_seats.len())));
        let lists = client.key_lists(None).await?.value.lists.into_iter().rev();
        let mut anchors = lists.filter_map(|text| Some((Anchor::parse(text.as_bytes())?, text)));
        let newest = anchors.find(|(anchor, _)| anchor.signed_by() >= anchor.list().quorum().into());
        let is_over = Instant::now() >= deadline;
        match newest {
            Some((anchor, text)) if is_over || Some(anchor.list().cosigners().len()) >= running => {
                return Ok((text, anchor));
            }
            None if is_over => {
                let what = "no quorum of the seats has signed the list of quantum-safe keys yet";
                let advice = "`aegis committee status` shows which seats are missing";
                return Err(Failure::say(Exit::Failed, what).advise(advice));
            }
            _ => tokio::time::sleep(PAUSE).await,
        }
    }
}

/// Waits for a quantum-safe checkpoint that covers a closing, and returns the proof for it.
pub(crate) async fn proof(context: &Context<'_>, client: &Client, statement: &Statement) -> Result<TlogProof, Failure> {
    if !client.key_lists(None).await?.started {
        return Err(not_started());
    }
    let (index, timeout) = (statement.audit_entry, context.global.timeout);
    let deadline = Instant::now() + Duration::from_secs(timeout);
    let (checkpoint, size) = loop {
        match newest_checkpoint(client).await? {
            Some((checkpoint, size)) if size > index => break (checkpoint, size),
            _ if Instant::now() < deadline => tokio::time::sleep(PAUSE).await,
            _ => {
                let what = format!("no quantum-safe checkpoint covers {} yet", statement.proposal);
                return Err(Failure::say(Exit::Failed, what).advise(
                    "ask a node that has a seat, and try again. A new committee signs its first checkpoint after its \
                     first decision",
                ));
            }
        }
    };
    let mut key_lists = Vec::new();
    for epoch in 0..=client.committee().await?.epoch {
        key_lists.extend(client.key_lists(Some(epoch)).await?.value.lists);
    }
    Ok(TlogProof { key_lists, index, path: client.inclusion_proof(index, Some(size)).await?.value.proof, checkpoint })
}

/// Returns the node's quantum-safe checkpoint with its size, if it has one.
async fn newest_checkpoint(client: &Client) -> Result<Option<(Note, u64)>, Failure> {
    let answer = client.post_quantum_checkpoint().await;
    if answer.as_ref().err().and_then(ClientError::refusal) == Some("no_checkpoint") {
        return Ok(None);
    }
    let what = "the node's checkpoint";
    let note = Note::parse(&answer?).map_err(Failure::context(what))?;
    let body = CheckpointBody::parse(note.text()).map_err(Failure::context(what))?;
    Ok(Some((note, body.size())))
}
