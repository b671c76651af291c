//! Asks witnesses to cosign the log's newest checkpoint (<https://c2sp.org/tlog-witness>).
//!
//! A witness cosigns a checkpoint only if the log still contains everything that the witness has seen before. So a
//! cosigned checkpoint proves that everybody sees the same log.

use std::time::Duration;

use aegis_client::Client;
use aegis_client::others::{client_of_others, read_within, reason_of};
use aegis_crypto::note::{CheckpointBody, Note};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::StatusCode;
use reqwest::Url;

use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// The timeout of a request to a witness.
const PATIENCE: Duration = Duration::from_secs(30);
/// The longest answer that is accepted from a witness, in bytes. It consists of a few signatures.
const ANSWER_BYTES_MAX: usize = 64 << 10;
/// The most attempts with one witness. A witness names the checkpoint that it knows, and may see a newer one before the
/// proof for it arrives.
const ATTEMPTS: usize = 3;

/// Returns the log's newest checkpoint with the cosignature of each witness.
pub(super) async fn cosign(client: &Client, witnesses: &[Url]) -> Result<Note, Failure> {
    let head = client.tlog_checkpoint().await?;
    let mut note = Note::parse(&head).map_err(Failure::context("the node's checkpoint"))?;
    let body = CheckpointBody::parse(note.text());
    let size = body.map_err(Failure::context("the node's checkpoint"))?.size();
    for witness in witnesses {
        let lines = ask(client, witness, &note, size).await?;
        let cosigned = Note::parse((note.to_text() + &lines).as_bytes());
        note = cosigned.map_err(Failure::context(format_args!("the answer of {witness}")))?;
    }
    Ok(note)
}

/// Asks a witness to cosign a checkpoint, with the consistency proof that it needs. Returns the lines with its
/// signatures.
async fn ask(client: &Client, witness: &Url, head: &Note, size: u64) -> Result<String, Failure> {
    let http = client_of_others(witness, PATIENCE).map_err(Failure::context("cannot set up the HTTP client"))?;
    let url = format!("{}/add-checkpoint", witness.as_str().trim_end_matches('/'));
    let (mut known, mut proof) = (0, String::new());
    for _ in 0..ATTEMPTS {
        let question = format!("old {known}\n{proof}\n{}", head.to_text());
        let unreachable = |error: reqwest::Error| {
            let reason = reason_of(&error);
            let what = format_args!("{witness} does not answer: {reason}");
            Failure::say(Exit::Unreachable, what)
        };
        let response = http.post(&url).body(question).send().await.map_err(unreachable)?;
        let status = response.status();
        let answer = read_within(response, ANSWER_BYTES_MAX).await.map_err(unreachable)?.unwrap_or_default();
        let answer = String::from_utf8_lossy(&answer).into_owned();
        match (status, answer.trim().parse()) {
            (StatusCode::OK, _) if answer.trim().is_empty() => {
                let what = format!("{witness} has accepted the checkpoint, but sent no cosignature");
                return Err(
                    Failure::say(Exit::Failed, what).advise("it may be a mirror that cosigns later; name a witness")
                );
            }
            (StatusCode::OK, _) => return Ok(answer),
            (StatusCode::CONFLICT, Ok(older)) if older <= size => {
                known = older;
                proof = prove(client, older, size).await?;
            }
            (StatusCode::CONFLICT, Ok(newer)) => {
                return Err(Failure::say(
                    Exit::Failed,
                    format_args!(
                        "{witness} has already seen {newer} entries, but this node's checkpoint has only {size}"
                    ),
                )
                .advise("name a node that is up to date with --endpoint"));
            }
            _ => return Err(refusal(witness, status, &answer)),
        }
    }
    Err(Failure::say(Exit::Failed, format_args!("{witness} keeps receiving newer checkpoints; try again")))
}

/// Explains why a witness does not cosign.
fn refusal(witness: &Url, status: StatusCode, answer: &str) -> Failure {
    let exit = match status {
        StatusCode::UNPROCESSABLE_ENTITY => Exit::Negative,
        _ => Exit::Failed,
    };
    let reason = plain(answer.trim());
    let what = format_args!("{witness} does not cosign: {status}: {reason}");
    let failure = Failure::say(exit, what);
    match status {
        StatusCode::UNPROCESSABLE_ENTITY => {
            failure.advise("the witness has seen entries that are missing or different in this log")
        }
        StatusCode::NOT_FOUND | StatusCode::FORBIDDEN => failure.advise(
            "the witness must know the log's name and keys, which `aegis committee keys` prints; they change \
             with each restore and each change of the committee",
        ),
        _ => failure,
    }
}

/// Returns the lines of the proof that the checkpoint contains everything that the witness has seen.
async fn prove(client: &Client, from: u64, to: u64) -> Result<String, Failure> {
    if from == 0 || from == to {
        return Ok(String::new());
    }
    let proof = client.consistency_proof(from, Some(to)).await?.value;
    let lines = proof.proof.iter().map(|hash| STANDARD.encode(hash) + "\n");
    Ok(lines.collect())
}
