//! Verifies the export of a space: its manifest, and every proof in it.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::path::{Path, PathBuf};

use aegis_answers::export::{
    BUNDLE, CERTIFICATE, CHECKPOINT, COMMITTEES, DECISIONS, DOCUMENT, MANIFEST, Manifest, VERDICT, VOTES, of_closing,
    of_proposal,
};
use aegis_answers::results::Decision;
use aegis_answers::votes::VoteEntry;
use aegis_client::trusted;
use aegis_crypto::Digest;
use aegis_ledger::{Genesis, Name, Statement};
use aegis_verify::{Check, Epochs, ProvenVerdict, VerdictTrust};
use serde::Serialize;

use super::checks::PrintedChecks;
use super::{check_checkpoint, verdict};
use crate::auditor::export::ballots::check_ballot;
use crate::auditor::export::folder::ExportFolder;
use crate::auditor::export::proofs::{ExportTrust, certified, check_listed, invalid};
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

#[derive(Serialize)]
pub(crate) struct VerifiedExport {
    space: Name,
    /// The SHA-256 of the manifest.
    pub(crate) digest: Digest,
    recounted: usize,
    only_certified: usize,
    unproven: usize,
    /// The root over the ballots of each bundle, by the path of its closing.
    #[serde(skip)]
    pub(crate) ballots_roots: BTreeMap<String, Digest>,
}

pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    dir: &Path,
    genesis: Genesis,
    foundings: &[PathBuf],
) -> Result<(), Failure> {
    match check(&mut printed, ExportFolder(dir), genesis, foundings) {
        Ok(found) => {
            let text = format!(
                "The export of the space {} is unchanged since its manifest was written. Its digest is\n  {}",
                found.space, found.digest
            );
            printed.finish(found, text)
        }
        Err(failure) if failure.exit() == Exit::Negative => Err(printed.fail(failure)),
        Err(failure) => Err(failure),
    }
}

pub(crate) fn verify_silently(
    console: &mut Console,
    folder: ExportFolder<'_>,
    genesis: Genesis,
    foundings: &[PathBuf],
) -> Result<VerifiedExport, Failure> {
    check(&mut PrintedChecks::silent(console), folder, genesis, foundings)
}

fn check(
    printed: &mut PrintedChecks<'_>,
    folder: ExportFolder<'_>,
    genesis: Genesis,
    foundings: &[PathBuf],
) -> Result<VerifiedExport, Failure> {
    let manifest = check_manifest(folder)?;
    holds(printed, format_args!("manifest: {} files have their digests", manifest.0.len()));
    let head = folder.head()?;
    if head.cluster_id != genesis.cluster_id() {
        let what =
            format!("the export belongs to cluster {}, but the genesis document to another one", head.cluster_id);
        return Err(Failure::say(Exit::Failed, what));
    }
    let foundings = trusted::read_foundings(foundings, &genesis)?;
    let trust = ExportTrust::new(genesis, foundings, head.space_id);
    let changes = folder.has(COMMITTEES).then(|| folder.lines(COMMITTEES));
    let epochs = changes.map(|changes| trust.epochs(&changes?)).transpose()?;
    let mut proven = check_proofs(folder, &manifest, &trust, epochs.as_ref())?;
    let bundled = proven.iter().filter(|(closing, _)| manifest.0.contains_key(&format!("{closing}{BUNDLE}")));
    let ballots_roots = BTreeMap::from_iter(bundled.map(|(closing, it)| (closing.clone(), it.ballots_root)));
    let recounted = ballots_roots.len();
    let only_certified = proven.len() - recounted;
    holds(printed, format_args!("bundles: {recounted} give their certified results, and belong to the space"));

    let verdicts = check_verdicts(folder, &manifest, &trust)?;
    if verdicts > 0 {
        holds(printed, format_args!("verdicts: {verdicts} are signed by the committee, and belong to the space"));
    }
    let (signed, unchecked) = check_ballots(folder, &manifest, &trust.genesis)?;
    if signed > 0 {
        holds(printed, format_args!("ballots outside of bundles: {signed} have valid signatures"));
    }

    let (decisions, mut unproven) = (folder.lines::<Decision>(DECISIONS)?, 0);
    let lost = decisions.len() - folder.listed::<Decision>(DECISIONS)?.len();
    for listed in decisions {
        match proven.remove(&of_closing(*listed.proposal_id, listed.ordinal, listed.index)) {
            Some(statement) => check_listed(&listed, &statement)?,
            None => unproven += 1,
        }
    }
    holds(printed, "list of decisions: it agrees with the certificates");
    if let Some(epochs) = epochs.filter(|_| folder.has(CHECKPOINT)) {
        let checkpoint = check_checkpoint(&epochs, &folder.read(CHECKPOINT)?)?;
        let (size, signers) = (checkpoint.size, checkpoint.signed_by());
        holds(printed, format_args!("checkpoint: {size} entries, signed by {signers}"));
    }
    for (count, what) in [
        (
            only_certified,
            "erased decisions and those without ballots, whose outcome is certified, but not their count or space",
        ),
        (unproven, "decisions without a certificate, which are the node's word"),
        (lost + proven.len(), "decisions that the node no longer lists, as after a restore"),
        (unchecked, "ballots that are hidden or lack their key, whose signatures were not checked"),
    ] {
        if count > 0 {
            printed.print(Check::Unproven(format!("{what}: {count}")));
        }
    }
    for fact in [
        "completeness: nothing proves that no decision is missing",
        "other files: the members, the states of proposals, appeals, reports, comments, drafts, meetings and tables are the node's word",
    ] {
        printed.print(Check::Unproven(fact.to_owned()));
    }
    Ok(VerifiedExport {
        space: head.space,
        digest: Digest::of(manifest.text()),
        recounted,
        only_certified,
        unproven,
        ballots_roots,
    })
}

/// Returns the number of verdicts that a committee has signed.
fn check_verdicts(folder: ExportFolder<'_>, manifest: &Manifest, trust: &ExportTrust) -> Result<usize, Failure> {
    let (genesis, mut signed) = (&trust.genesis, 0);
    let roots = VerdictTrust { genesis, foundings: &trust.foundings, accepts_uncertified: true };
    for name in manifest.0.keys().filter(|name| name.ends_with(VERDICT)) {
        let (path, file) = (folder.path(name), folder.read(name)?);
        let proven = ProvenVerdict::verify(&file, roots).map_err(|fault| verdict::failure(&path, genesis, fault))?;
        if proven.verdict().space != trust.space || *name != of_proposal(proven.verdict().proposal, VERDICT) {
            return Err(invalid(&path, "is the verdict of another proposal"));
        }
        signed += usize::from(proven.signed_by().is_some());
    }
    Ok(signed)
}

/// Returns the numbers of listed ballots with and without a key.
fn check_ballots(folder: ExportFolder<'_>, manifest: &Manifest, genesis: &Genesis) -> Result<(usize, usize), Failure> {
    let (mut signed, mut unchecked) = (0, 0);
    for name in manifest.0.keys().filter(|name| name.ends_with(VOTES)) {
        for vote in folder.lines::<VoteEntry>(name)? {
            if *name != of_proposal(*vote.proposal_id, VOTES) {
                return Err(invalid(&folder.path(name), "has a ballot of another proposal"));
            }
            if check_ballot(&vote, genesis)? { signed += 1 } else { unchecked += 1 }
        }
    }
    Ok((signed, unchecked))
}

fn check_manifest(folder: ExportFolder<'_>) -> Result<Manifest, Failure> {
    let Some(manifest) = folder.manifest()? else {
        let what = format!("{} has no {MANIFEST}, so it is no finished export", folder.0.display());
        return Err(Failure::say(Exit::Failed, what)
            .advise("`aegis space export` continues an unfinished one, and --bundle verifies each of its bundles"));
    };
    match manifest.difference(&folder.digests()?) {
        Some(difference) => Err(Failure::say(Exit::Negative, difference)),
        None => Ok(manifest),
    }
}

/// Returns the certified statements by the paths of their closings.
fn check_proofs(
    folder: ExportFolder<'_>,
    manifest: &Manifest,
    trust: &ExportTrust,
    epochs: Option<&Epochs>,
) -> Result<BTreeMap<String, Statement>, Failure> {
    let mut proven = BTreeMap::new();
    for name in manifest.0.keys() {
        let path = folder.path(name);
        let (closing, statement) = if let Some(closing) = name.strip_suffix(BUNDLE) {
            (closing, trust.recount(&path, &path)?)
        } else if let Some(closing) = name.strip_suffix(CERTIFICATE) {
            let epochs = epochs.ok_or_else(|| invalid(&folder.path(COMMITTEES), "is missing"))?;
            (closing, certified(epochs, &folder.read(name)?, &path)?)
        } else {
            continue;
        };
        if closing != of_closing(statement.proposal, statement.ordinal.0, statement.index.0) {
            return Err(invalid(&path, "proves another decision than its name says"));
        }
        let document = of_proposal(statement.proposal, DOCUMENT);
        if manifest.0.get(&document).is_some_and(|found| *found != statement.proposal_digest) {
            return Err(invalid(&folder.path(&document), "is not the certified document"));
        }
        proven.insert(closing.to_owned(), statement);
    }
    Ok(proven)
}

fn holds(printed: &mut PrintedChecks<'_>, fact: impl Display) {
    printed.print(Check::Holds(fact.to_string()));
}
