//! `aegis audit`: verifies and exports the audit log. Each entry contains the hash of the one before (the audit chain).

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};

use aegis_answers::audit::AuditLogEntry;
use aegis_client::Client;
use aegis_client::download::Download;
use aegis_crypto::{Digest, merkle};
use aegis_files::secret;
use aegis_verify::{AuditVerifier, VerifiedAuditLog, audit_entry};
use clap::Subcommand;
use serde_json::json;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// The number of entries in a page.
const PAGE: u64 = 1_000;

#[derive(Debug, Subcommand)]
pub(crate) enum AuditCommand {
    /// Verify the audit log of a node or of an exported file, by computing every hash again
    Verify {
        /// Verify this export offline
        #[arg(long, value_name = "FILE")]
        file: Option<PathBuf>,
        /// A head (the hash of the last entry) that you trust; the log must contain it
        #[arg(long, value_name = "HEX")]
        head: Option<Digest>,
    },
    /// Export the audit log as lines of JSON; needs the administrator's token
    Export {
        /// The file to create; by default standard output
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    /// Verify the proof that the audit log contains an entry
    Proof {
        /// The entry's number, from 0
        entry: u64,
        /// The number of entries that the log has; by default all
        #[arg(long, value_name = "N")]
        size: Option<u64>,
        /// The root hash that the log must have, from a checkpoint
        #[arg(long, value_name = "HEX")]
        root: Option<Digest>,
    },
    /// Verify that between two sizes of the audit log, entries were only added, and none was changed or removed
    Consistency {
        /// The number of entries that the log had before
        from: u64,
        /// The number of entries that it has now; by default all
        to: Option<u64>,
        /// The root hash that the log had before, from an earlier checkpoint
        #[arg(long, value_name = "HEX")]
        from_root: Option<Digest>,
        /// The root hash that the log has now, from a checkpoint
        #[arg(long, value_name = "HEX")]
        to_root: Option<Digest>,
    },
}

pub(crate) async fn run(context: &mut Context<'_>, command: &AuditCommand) -> Result<(), Failure> {
    match command {
        AuditCommand::Verify { file: Some(file), head } => {
            let chain = verify_file(file, *head)?;
            check_head(chain, *head)?;
            report(context, chain, "verified here from the file")
        }
        AuditCommand::Verify { file: None, head } => {
            let client = context.client()?;
            let chain = verify_online(&client, *head).await?;
            check_head(chain, *head)?;
            report(context, chain, "verified by the node and again here")
        }
        AuditCommand::Export { out } => {
            let client = context.client()?;
            export(context, &client, out.as_deref()).await
        }
        AuditCommand::Proof { entry, size, root } => {
            let client = context.client()?;
            prove_entry(context, &client, (*entry, *size), *root).await
        }
        AuditCommand::Consistency { from, to, from_root, to_root } => {
            let client = context.client()?;
            prove_growth(context, &client, (*from, *to), (*from_root, *to_root)).await
        }
    }
}

/// Fetches an entry and its inclusion proof, and verifies them.
async fn prove_entry(
    context: &mut Context<'_>,
    client: &Client,
    (entry, size): (u64, Option<u64>),
    root: Option<Digest>,
) -> Result<(), Failure> {
    let found = client.inclusion_proof(entry, size).await?;
    let page = client.audit_entries(entry, 1).await?.value;
    let line = page.entries.into_iter().next();
    let line = line.filter(|line| line.seq == entry).ok_or_else(|| {
        Failure::say(Exit::Negative, format_args!("the node sent a proof of entry {entry}, but not the entry"))
    })?;
    let shown = audit_entry(readable(line)?, 1).map_err(negative)?;
    let computed = shown.computed_hash();
    if shown.hash != computed {
        return Err(Failure::say(
            Exit::Negative,
            format_args!(
                "the node sent entry {entry} with the hash {}, but its content has the hash {computed}",
                shown.hash
            ),
        ));
    }
    let leaf = merkle::leaf_hash(computed.as_bytes());
    expect_root("the root", found.root, root)?;
    let proof = &found.proof;
    merkle::verify_inclusion(&leaf, entry, found.size, proof, &found.root).map_err(negative)?;
    context.console.show_answer(
        &found.raw,
        format_args!(
            "entry {entry} ({}) with hash {} is in the audit log of {} entries with the root {}",
            plain(&shown.kind),
            shown.hash,
            found.size,
            found.root
        ),
    )
}

/// Fetches the consistency proof of two sizes of the log, and verifies it.
async fn prove_growth(
    context: &mut Context<'_>,
    client: &Client,
    (from, to): (u64, Option<u64>),
    (from_root, to_root): (Option<Digest>, Option<Digest>),
) -> Result<(), Failure> {
    let found = client.consistency_proof(from, to).await?;
    expect_root("the older root", found.from_root, from_root)?;
    expect_root("the newer root", found.to_root, to_root)?;
    let (older, newer) = (&found.from_root, &found.to_root);
    merkle::verify_consistency(from, older, found.to, newer, &found.proof).map_err(negative)?;
    context.console.show_answer(
        &found.raw,
        format_args!(
            "the audit log of {} entries with the root {newer}\nbegins with the {from} entries of the root {older}",
            found.to
        ),
    )
}

fn readable(entry: AuditLogEntry) -> Result<AuditLogEntry, Failure> {
    if !entry.is_withheld() {
        Ok(entry)
    } else {
        Err(Failure::say(
            Exit::Negative,
            format_args!(
                "entry {} cannot be verified, since the node withholds it as part of a private or deleted space\n\
             use the administrator's token",
                entry.seq
            ),
        ))
    }
}

fn expect_root(what: &str, found: Digest, expected: Option<Digest>) -> Result<(), Failure> {
    match expected {
        Some(expected) if expected != found => {
            Err(Failure::say(Exit::Negative, format_args!("{what} is {found}, not {expected}")))
        }
        _ => Ok(()),
    }
}

fn report(context: &mut Context<'_>, chain: VerifiedAuditLog, how: &str) -> Result<(), Failure> {
    let age = chain.found.map(|found| chain.entries.saturating_sub(found));
    let age = match age {
        None | Some(0) => String::new(),
        Some(1) => "; 1 entry is newer than your head".to_owned(),
        Some(age) => format!("; {age} entries are newer than your head"),
    };
    let verdict = json!({"valid": true, "entries": chain.entries, "head": chain.head});
    context.console.show(
        &verdict,
        format_args!("the audit log is valid: {} entries, head {} ({how}){age}", chain.entries, chain.head),
    )
}

fn negative(error: impl Into<anyhow::Error>) -> Failure {
    Failure::new(Exit::Negative, error)
}

fn check_head(chain: VerifiedAuditLog, expected: Option<Digest>) -> Result<(), Failure> {
    match expected {
        Some(expected) if expected != chain.head && chain.found.is_none() => Err(Failure::say(
            Exit::Negative,
            format_args!("the audit log is valid, but its head is {} and was never {expected}", chain.head),
        )),
        _ => Ok(()),
    }
}

fn verify_file(path: &Path, published: Option<Digest>) -> Result<VerifiedAuditLog, Failure> {
    let unreadable = |error| Failure::context(format!("cannot read {}", path.display()))(error);
    let mut file = BufReader::new(aegis_files::text::open(path).map_err(unreadable)?);
    let (mut verifier, mut line) = (AuditVerifier::expecting(published), Vec::new());
    loop {
        line.clear();
        if file.read_until(b'\n', &mut line).map_err(unreadable)? == 0 {
            return Ok(verifier.verified());
        }
        if !line.trim_ascii().is_empty() {
            verifier.push_line(&line).map_err(negative)?;
        }
    }
}

/// Compares the node's own verdict with its entries. The chain may have grown in the meantime, so the head in the
/// verdict can be an earlier one.
async fn verify_online(client: &Client, published: Option<Digest>) -> Result<VerifiedAuditLog, Failure> {
    let verdict = client.verify_audit().await?;
    if !verdict.valid {
        let fault = plain(verdict.fault.as_deref().unwrap_or("no reason given"));
        return Err(Failure::say(
            Exit::Negative,
            format_args!("the node's audit log is broken after {} entries: {fault}", verdict.entries),
        ));
    }
    let mut verifier = AuditVerifier::expecting(published);
    let mut agrees = verdict.entries == 0;
    loop {
        let from = verifier.verified().entries;
        let page = client.audit_entries(from, PAGE).await?.value;
        for line in page.entries {
            verifier.push(readable(line)?).map_err(negative)?;
            if verifier.verified().entries == verdict.entries {
                agrees = verifier.verified().head == verdict.head;
            }
        }
        if page.next_cursor.is_none() {
            break;
        }
        if verifier.verified().entries == from {
            return Err(Failure::say(Exit::Negative, "the node says that it has more entries, but sends none"));
        }
    }
    let chain = verifier.verified();
    if agrees {
        return Ok(chain);
    }
    Err(Failure::say(
        Exit::Negative,
        format_args!(
            "the node reported {} entries with the head {}, but sent {} with the head {}",
            verdict.entries, verdict.head, chain.entries, chain.head
        ),
    ))
}

async fn export(context: &mut Context<'_>, client: &Client, out: Option<&Path>) -> Result<(), Failure> {
    let mut stream = client.export_audit().await?;
    let Some(path) = out else {
        while let Some(piece) = stream.next().await? {
            context.console.deliver_bytes(&piece)?;
        }
        return Ok(());
    };
    // The first part of a log is a valid log, so an incomplete export must not get the file's name.
    let mut download = Download::begin(path)?;
    download.receive(&mut stream, |_| Ok::<_, Failure>(())).await?;
    download.keep(secret::FILE_MODE)?;
    let chain = verify_file(path, None)?;
    report(context, chain, &format!("written to {}", path.display()))
}

#[cfg(test)]
mod tests {
    use aegis_ledger::{AuditEntry, LedgerTime, LogIndex};

    use super::*;

    /// Exports a chain with this many entries.
    fn export(entries: u64) -> (String, Digest) {
        let (mut text, mut previous) = (String::new(), Digest::ZERO);
        for seq in 0..entries {
            let mut entry = AuditEntry {
                seq,
                index: LogIndex(seq + 5),
                time: LedgerTime(1_700_000_000_123 + seq),
                principal: "voters".into(),
                kind: "cast".into(),
                payload: Digest::of(seq.to_string()),
                outcome: "ok".into(),
                previous,
                hash: Digest::ZERO,
            };
            entry.hash = entry.computed_hash();
            previous = entry.hash;
            let line = json!({
                "seq": entry.seq, "index": entry.index.0, "time": entry.time.rfc3339(),
                "principal": entry.principal, "kind": entry.kind, "payload": entry.payload,
                "outcome": entry.outcome, "previous": entry.previous, "hash": entry.hash,
            });
            text.push_str(&format!("{line}\n"));
        }
        (text, previous)
    }

    fn verify(text: &str) -> Result<VerifiedAuditLog, Failure> {
        verify_with(text, None)
    }

    fn verify_with(text: &str, head: Option<Digest>) -> Result<VerifiedAuditLog, Failure> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), text).unwrap();
        verify_file(file.path(), head)
    }

    #[test]
    fn an_exported_audit_log_is_verified_entry_by_entry() {
        let (text, head) = export(3);
        let chain = verify(&text).unwrap();
        assert_eq!((chain.entries, chain.head), (3, head));
        assert!(check_head(chain, None).is_ok());
        // The log contains an earlier head, but no other hash.
        let (_, earlier) = export(2);
        for (head, found) in [(head, 3), (earlier, 2)] {
            let chain = verify_with(&text, Some(head)).unwrap();
            assert_eq!(chain.found, Some(found));
            assert!(check_head(chain, Some(head)).is_ok());
        }
        let other = verify_with(&text, Some(Digest::of("other"))).unwrap();
        let other = check_head(other, Some(Digest::of("other"))).unwrap_err();
        assert_eq!(other.exit(), Exit::Negative);
        assert_eq!(verify("").unwrap(), VerifiedAuditLog { entries: 0, head: Digest::ZERO, found: None });
    }

    #[test]
    fn an_altered_export_is_refused_with_the_line_number() {
        let (text, _) = export(3);
        let lines: Vec<&str> = text.lines().collect();
        for (altered, expected) in [
            (text.replacen("voters", "admin", 1), "the audit log is broken at line 1: entry 0 has the hash"),
            (text.replacen(".124Z", ".125Z", 1), "the audit log is broken at line 2: entry 1 has the hash"),
            ([lines[0], lines[2]].join("\n"), "the audit log is broken at line 2: expected entry 1, found entry 2"),
            (text.replacen("\"seq\":1", "\"seq\":1.5", 1), "line 2 is not an audit entry"),
            (text.replacen("2023", "1923", 1), "line 1 has a time before 1970"),
        ] {
            let failure = verify(&altered).unwrap_err();
            assert_eq!(failure.exit(), Exit::Negative);
            assert!(failure.to_string().starts_with(expected), "{failure}");
        }
    }
}
