//! `aegis verify`: verifies verdicts, certificates and bundles offline.
//!
//! A verdict proves how a proposal has ended for good. A certificate proves that a quorum of the committee counted the ballots and got this result. A decision file adds
//! the texts whose digests are certified, which makes it readable. A bundle also contains the ballots, so they can be
//! counted again. All that has to be trusted is the genesis document.

mod certificate;
mod checks;
pub(crate) mod export;
mod fork;
mod minutes;
mod recount;
#[cfg(test)]
pub(crate) mod tests;
mod text;
mod verdict;

use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use aegis_client::trusted;
use aegis_crypto::{Certificate, Digest};
use aegis_ledger::{Founding, Genesis, Name, SpaceId};
use aegis_verify::{
    Anchor, CertificateFile, CheckpointFault, CommitteeChain, DecisionFile, DemandedRule, EpochError, Epochs,
    Expectation, FormError, Pin, SignedCheckpoint, verify_checkpoint,
};
use clap::parser::ValueSource;
use clap::{ArgMatches, Args};
use tempfile::NamedTempFile;

use crate::connection::context::{Context, GlobalOption};
use crate::connection::verification::{VerifiedFiles, unknown_committee, unknown_epoch};
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use checks::PrintedChecks;
pub(crate) use fork::ForkJson;

const OTHER_PROOFS: [&str; 3] = ["fork", "export", "minutes"];
/// The options that do not go with `--content`. clap does not demand a required option that conflicts with a given one, so
/// an option that requires another one must repeat its conflicts.
const NOT_FOR_VERDICTS: [&str; 7] = ["bundle", "fork", "export", "minutes", "cluster_id", "anchor", "with"];

#[derive(Debug, Args)]
pub(crate) struct VerifyArgs {
    /// A verdict, a certificate, a decision file or a bundle from `aegis proposal`; needs --genesis
    #[arg(
        required_unless_present_any = ["bundle", "fork", "export", "minutes"],
        conflicts_with = "bundle"
    )]
    file: Option<PathBuf>,
    /// Succeed only if the file is a verdict of yes on exactly this content: a JSON object, or a file with one
    ///
    /// The members of `default` must have decided, unless --rule or the id of a --space names another group. A genuine file that says
    /// something else ends with the exit code 6
    #[arg(
        long,
        value_name = "JSON",
        requires = "genesis",
        conflicts_with_all = NOT_FOR_VERDICTS
    )]
    content: Option<String>,
    /// With --content: the action that the proposal must have; by default none
    #[arg(long, requires = "content", conflicts_with_all = NOT_FOR_VERDICTS, hide_short_help = true)]
    action: Option<String>,
    /// With --content: the target that the proposal must have; by default none
    #[arg(long, requires = "content", conflicts_with_all = NOT_FOR_VERDICTS, hide_short_help = true)]
    target: Option<String>,
    /// Accept a verdict from a cluster without a committee, which anybody can forge
    #[arg(long, hide_short_help = true, conflicts_with_all = ["bundle", "fork", "export", "minutes"])]
    accept_uncertified: bool,
    /// The bundle that `aegis proposal bundle` has written. Its ballots are verified and counted again
    #[arg(long, value_name = "FILE")]
    bundle: Option<PathBuf>,
    /// The proof of a fork, from a mirror or `aegis audit checkpoint --compare`
    ///
    /// The command names the seats that signed two histories
    #[arg(long, value_name = "FILE", requires = "genesis", conflicts_with_all = ["file", "bundle", "rule", "cluster_id"])]
    fork: Option<PathBuf>,
    /// The folder that `aegis space export` has written
    ///
    /// All its decisions are counted again
    #[arg(long, value_name = "FOLDER", requires = "genesis", conflicts_with_all = ["file", "bundle", "fork", "committee_certificates"])]
    export: Option<PathBuf>,
    /// The file with the minutes of a meeting, from its page
    ///
    /// The attendance, the proxies and the signatures are checked, and all votes are counted again
    #[arg(long, value_name = "FILE", requires = "genesis", conflicts_with_all = ["file", "bundle", "fork", "export", "committee_certificates"])]
    minutes: Option<PathBuf>,
    #[command(flatten)]
    roots: TrustRoots,
    /// For a bundle, instead of --genesis: the cluster's id, from someone you trust
    #[arg(long, value_name = "HEX", conflicts_with_all = OTHER_PROOFS)]
    cluster_id: Option<Digest>,
    /// For a bundle: also demand a quantum-safe proof under these keys
    ///
    /// `aegis committee keys --post-quantum` prints them. The proof has the bundle's name, with the extension .tlog-proof
    #[arg(long, value_name = "FILE", conflicts_with_all = OTHER_PROOFS)]
    anchor: Option<PathBuf>,
    /// For a bundle: the bundle of a body that has voted; can be repeated
    #[arg(long, value_name = "FILE", conflicts_with_all = OTHER_PROOFS)]
    with: Vec<PathBuf>,
    /// Like --accept-founding, for the clusters of bodies
    #[arg(long, value_name = "FILE", requires = "with", hide_short_help = true)]
    with_founding: Vec<PathBuf>,
    /// For a bundle, or with --content: fail unless the file proves an approval that was given under this rule
    #[arg(long, value_name = "NAME", conflicts_with_all = OTHER_PROOFS)]
    rule: Option<Name>,
    /// With --rule: the version that the rule must have; by default any
    #[arg(long, value_name = "N", requires = "rule", conflicts_with_all = OTHER_PROOFS)]
    rule_version: Option<u32>,
    /// For a bundle, with --rule: the id of the rule's space, which `aegis space show` prints; by default the space `default`
    #[arg(long, value_name = "ID", requires = "rule", conflicts_with = "content", conflicts_with_all = OTHER_PROOFS, hide_short_help = true)]
    rule_space: Option<SpaceId>,
}

impl VerifyArgs {
    /// Ignores the variable of `--genesis` if the command line names the trusted cluster in another way.
    pub(crate) fn prefer_typed_anchor(&mut self, matches: &ArgMatches) {
        if self.has_other_anchor() && matches.value_source("genesis") == Some(ValueSource::EnvVariable) {
            self.roots.genesis = None;
        }
    }

    const fn has_other_anchor(&self) -> bool {
        self.cluster_id.is_some() || self.anchor.is_some()
    }

    const fn needs_bundle(&self) -> bool {
        self.has_other_anchor() || !self.with.is_empty()
    }

    fn files<'f>(&'f self, verified: &'f Path) -> VerifiedFiles<'f> {
        VerifiedFiles { verified, genesis: self.roots.genesis.as_deref() }
    }

    /// The rule that `--rule` demands. Without a trusted cluster, anybody could have made a rule of that name.
    fn demanded_rule(&self, pin: Pin<'_>) -> Result<Option<DemandedRule>, Failure> {
        if self.rule.is_some() && pin.cluster().is_none() {
            return Err(Failure::say(Exit::Usage, "--rule needs --genesis or --cluster-id"));
        }
        Ok(self.rule.clone().map(|name| DemandedRule {
            space: self.rule_space.clone(),
            name,
            version: self.rule_version,
        }))
    }
}

/// The trusted documents, and the certificates of later committees.
#[derive(Debug, Args)]
pub(crate) struct TrustRoots {
    /// The genesis document, from someone you trust: it names the first committee, and its
    /// SHA-256 is the cluster's id
    #[arg(genesis())]
    genesis: Option<PathBuf>,
    /// The certificates of the decisions that changed the committee, if any
    #[arg(long, value_name = "FILE", num_args = 1.., requires = "genesis")]
    committee_certificates: Vec<PathBuf>,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust
    ///
    /// Repeat the option for each file. Without it, certificates of the new committee are refused
    #[arg(long, value_name = "FILE")]
    accept_founding: Vec<PathBuf>,
}

impl TrustRoots {
    /// The genesis document, if `--genesis` names one.
    fn genesis(&self) -> Result<Option<Genesis>, Failure> {
        let Some(path) = &self.genesis else {
            return Ok(None);
        };
        Ok(Some(trusted::read_genesis(path)?))
    }

    fn foundings(&self, genesis: &Genesis) -> Result<Vec<Founding>, Failure> {
        Ok(trusted::read_foundings(&self.accept_founding, genesis)?)
    }

    /// The committees since the genesis document, if `--genesis` names one.
    pub(crate) fn epochs(&self) -> Result<Option<Epochs>, Failure> {
        Ok(self.committees()?.map(|chain| chain.epochs().clone()))
    }

    /// Like [`Self::epochs`], with the certificates of the later committees.
    pub(crate) fn committees(&self) -> Result<Option<CommitteeChain>, Failure> {
        let Some(genesis) = self.genesis()? else {
            return Ok(None);
        };
        let epochs = Epochs::of(&genesis, self.foundings(&genesis)?);
        let first = epochs.map_err(|error| Failure::failed(unknown_committee(error)))?;
        self.with_later_committees(first).map(Some)
    }

    fn with_later_committees(&self, first: Epochs) -> Result<CommitteeChain, Failure> {
        let mut chain = CommitteeChain::new(first);
        for (path, envelope) in in_order(&self.committee_certificates)? {
            let envelope = String::from_utf8_lossy(&envelope);
            chain.advance(&envelope).map_err(|error| {
                let what = path.display().to_string();
                Failure::new(Exit::Negative, anyhow::Error::new(error).context(what))
            })?;
        }
        Ok(chain)
    }
}

pub(crate) fn run(context: &mut Context<'_>, args: &VerifyArgs) -> Result<(), Failure> {
    if args.cluster_id.is_some() && args.roots.genesis.is_some() {
        return Err(Failure::say(Exit::Usage, "--cluster-id cannot be used with --genesis"));
    }
    let pinned = args.roots.genesis()?;
    // A variable that somebody has left in the environment must not change whose yes is accepted.
    let space = context.global.space.as_ref().filter(|_| context.global.typed.contains(&GlobalOption::Space));
    let expected = args.expectation(space)?;
    let printed = PrintedChecks::new(&mut context.console);
    if let (Some(proof), Some(genesis)) = (&args.fork, &pinned) {
        return fork::verify(printed, args.files(proof), genesis, &args.roots);
    }
    if let (Some(dir), Some(genesis)) = (&args.export, &pinned) {
        return export::verify(printed, dir, genesis.clone(), &args.roots.accept_founding);
    }
    if let (Some(file), Some(genesis)) = (&args.minutes, &pinned) {
        return minutes::verify(printed, args.files(file), genesis, &args.roots.accept_founding);
    }
    match (&args.file, &args.bundle) {
        (_, Some(bundle)) => verify_bundle(printed, args, bundle, pinned),
        (Some(file), None) if pinned.is_some() || args.has_other_anchor() => {
            verify_file(printed, args, file, pinned, expected)
        }
        _ => Err(Failure::say(Exit::Usage, "--genesis is missing: name the genesis document, from someone you trust")),
    }
}

fn verify_file(
    mut printed: PrintedChecks<'_>,
    args: &VerifyArgs,
    path: &Path,
    pinned: Option<Genesis>,
    expected: Option<Expectation>,
) -> Result<(), Failure> {
    let mut bytes = Vec::new();
    let read = trusted::open_bundle(path)?.read_to_end(&mut bytes);
    read.map_err(Failure::context(format!("cannot read {}", path.display())))?;
    let file = CertificateFile::parse(&bytes);
    let is_foreign = match &file {
        Ok(CertificateFile::Certificate(envelope)) => Certificate::parse(envelope).is_err(),
        other => matches!(other, Err(FormError::Json(_))),
    };
    let is_verdict = matches!(file, Err(FormError::Verdict)) || (is_foreign && expected.is_some());
    match (&pinned, &expected) {
        (Some(genesis), _) if is_verdict && !args.needs_bundle() => {
            verdict::verify(printed, args, (path, &bytes), genesis, expected.as_ref())
        }
        (_, None) => verify_round(printed, args, (path, bytes), file, pinned),
        (_, Some(_)) => {
            let failure =
                verify_round(printed.silenced(), args, (path, bytes), file, pinned).err().unwrap_or_else(|| {
                    let what =
                        "shows one round, and not how the proposal has ended; `aegis proposal verdict` gets that";
                    Failure::say(Exit::OtherDecision, format_args!("{} {what}", path.display()))
                });
            Err(printed.fail(failure))
        }
    }
}

/// Verifies a certificate, a decision file or a bundle.
fn verify_round(
    printed: PrintedChecks<'_>,
    args: &VerifyArgs,
    (path, bytes): (&Path, Vec<u8>),
    file: Result<CertificateFile, FormError>,
    pinned: Option<Genesis>,
) -> Result<(), Failure> {
    let needs_bundle = args.needs_bundle() || (args.rule.is_some() && args.content.is_none());
    match (file, pinned) {
        (Err(FormError::Bundle), pinned) if path.is_file() => {
            drop(bytes);
            verify_bundle(printed, args, path, pinned)
        }
        // A pipe can be read only once.
        (Err(FormError::Bundle), pinned) => {
            let copy = NamedTempFile::new().and_then(|copy| fs::write(&copy, bytes).map(|()| copy));
            let copy = copy.map_err(Failure::context("cannot copy the bundle"))?;
            verify_bundle(printed, args, copy.path(), pinned)
        }
        (file, Some(genesis)) if !needs_bundle => {
            certificate::verify(printed, args.files(path), file, &genesis, &args.roots)
        }
        (Err(FormError::Json(_)), pinned) => verify_bundle(printed, args, path, pinned),
        _ => Err(Failure::say(
            Exit::Usage,
            "--cluster-id, --anchor, --with and --rule need a bundle, but the file is none",
        )),
    }
}

fn verify_bundle(
    printed: PrintedChecks<'_>,
    args: &VerifyArgs,
    bundle: &Path,
    pinned: Option<Genesis>,
) -> Result<(), Failure> {
    if !args.roots.committee_certificates.is_empty() {
        return Err(Failure::say(
            Exit::Usage,
            "a bundle contains the certificates of its committees; leave out --committee-certificates",
        ));
    }
    let anchor = args.anchor.as_deref().map(read_anchor).transpose()?;
    let anchored = anchor.as_ref().map(|anchor| anchor.list().cluster());
    let pin = match (&pinned, args.cluster_id.or(anchored)) {
        (Some(genesis), _) => Pin::Genesis(genesis),
        (None, Some(cluster)) => Pin::Id(cluster),
        (None, None) => Pin::None,
    };
    let (foundings, rule) = (&args.roots.accept_founding, args.demanded_rule(pin)?);
    let demands = recount::Demands { rule, anchor, bodies: &args.with, body_foundings: &args.with_founding };
    recount::verify(printed, args.files(bundle), pin, foundings, &demands)
}

/// Returns the path of the quantum-safe proof for a bundle.
pub(crate) fn proof_path(bundle: &Path) -> PathBuf {
    bundle.with_extension("tlog-proof")
}

fn read_anchor(path: &Path) -> Result<Anchor, Failure> {
    Anchor::parse(&trusted::read(path)?).ok_or_else(|| {
        let what = format!("{} is not an anchor", path.display());
        Failure::say(Exit::Failed, what).advise("use the unchanged output of `aegis committee keys --post-quantum`")
    })
}

/// Creates the decision file from a bundle, after a recount has confirmed the bundle.
pub(crate) fn decision_file(
    console: &mut Console,
    bundle: &Path,
    foundings: &[PathBuf],
) -> Result<DecisionFile, Failure> {
    let files = VerifiedFiles { verified: bundle, genesis: None };
    recount::decision_file(PrintedChecks::silent(console), files, foundings)
}

/// Checks a checkpoint that a node sent.
pub(crate) fn check_checkpoint(epochs: &Epochs, note: &[u8]) -> Result<SignedCheckpoint, Failure> {
    verify_checkpoint(epochs, note).map_err(checkpoint_failure)
}

pub(crate) fn checkpoint_failure(fault: CheckpointFault) -> Failure {
    match fault {
        CheckpointFault::Epoch(EpochError::Unknown { epoch, newest }) => unknown_epoch("checkpoint", epoch, newest),
        fault => {
            let fault = anyhow::Error::new(fault).context("the checkpoint");
            Failure::new(Exit::Negative, fault)
        }
    }
}

/// Reads the certificates of later committees, and sorts them by epoch.
fn in_order(paths: &[PathBuf]) -> Result<Vec<(&Path, Vec<u8>)>, Failure> {
    let mut found = Vec::new();
    for path in paths {
        let bytes = trusted::read(path)?;
        // A file that is not a certificate causes an error later, when it is verified.
        let saved = CertificateFile::parse(&bytes);
        let envelope = saved.map_or(bytes, |saved| saved.certificate().to_vec());
        let epoch = Certificate::parse(&envelope).map_or(0, |certificate| certificate.epoch());
        found.push((epoch, path.as_path(), envelope));
    }
    found.sort_by_key(|(epoch, ..)| *epoch);
    Ok(found.into_iter().map(|(_, path, envelope)| (path, envelope)).collect())
}
