//! Verifies the proof of a fork.

use aegis_client::trusted::read;
use aegis_crypto::Digest;
use aegis_ledger::{Genesis, SeatName};
use aegis_verify::{CommitteeChain, ForkSigners, ProvenFork, first_committee, verify_fork};
use serde::Serialize;

use super::TrustRoots;
use super::checks::PrintedChecks;
use crate::connection::verification::VerifiedFiles;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

/// A fork as JSON.
#[derive(Serialize)]
pub(crate) struct ForkJson<'f> {
    id: Digest,
    incarnation: u64,
    conflict: String,
    histories: [ForkSignersJson<'f>; 2],
    signed_both: &'f [SeatName],
    /// Whether keys suffice that the verifier knows to be retired.
    retired: bool,
}

#[derive(Serialize)]
struct ForkSignersJson<'f> {
    epoch: u64,
    signers: Vec<&'f SeatName>,
}

impl<'f> ForkJson<'f> {
    pub(crate) fn of(fork: &'f ProvenFork, known: &CommitteeChain) -> Self {
        let side = |signers: &'f ForkSigners| ForkSignersJson {
            epoch: signers.epoch,
            signers: signers.seats.iter().map(|seat| &seat.name).collect(),
        };
        Self {
            id: fork.id,
            incarnation: fork.incarnation,
            conflict: fork.conflict.to_string(),
            histories: fork.signers.each_ref().map(side),
            signed_both: &fork.culprits,
            retired: fork.is_by_retired_keys(&known.epochs().newest().committee),
        }
    }
}

pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    genesis: &Genesis,
    roots: &TrustRoots,
) -> Result<(), Failure> {
    let (file, foundings) = (read(files.verified)?, roots.foundings(genesis)?);
    let first = files.check(&mut printed, |checks| first_committee(checks, genesis, foundings))?;
    let known = roots.with_later_committees(first)?;
    let fork = files.check(&mut printed, |checks| verify_fork(checks, &known, &file))?;
    let found = ForkJson::of(&fork, &known);
    let meaning = if found.retired {
        "The keys of a retired committee suffice for this. They may have leaked after it was replaced, so this proves \
         nothing against the current committee."
    } else {
        "Honest seats never do this. They are dishonest, their keys were stolen, or their data was set back to an older \
         copy without `aegis restore`."
    };
    let text = format!("This is a fork: {}.\n\n{meaning}", plain(&fork.to_string()));
    printed.finish(found, text)
}
