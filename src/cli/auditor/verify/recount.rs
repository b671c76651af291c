//! Verifies a bundle: counts its ballots again.

use std::fs::File;
use std::io::{self, Seek as _};
use std::path::{Path, PathBuf};

use aegis_explain::{DecisionTexts, Explanation};
use aegis_ledger::{Outcome, Statement};
use aegis_verify::{Approvers, BundleFile, DecisionFile, DemandedRule, Pin, ProvenBundle};
use serde::Serialize;

use super::checks::PrintedChecks;
use super::failures::VerifiedFiles;
use super::text::to_text;
use crate::auditor::founding_file;
use crate::terminal::failure::Failure;

/// The certified result as JSON.
#[derive(Serialize)]
struct RecountJson<'f> {
    genesis_pinned: bool,
    signers: Vec<&'f str>,
    statement: &'f Statement,
    author_chose_electors: bool,
    /// For an approval, the approvers who have answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    approval: Option<&'f Approvers>,
}

/// Recounts a bundle and reports all checks.
pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    pin: Pin<'_>,
    foundings: &[PathBuf],
    rule: Option<&DemandedRule>,
) -> Result<(), Failure> {
    let proven = recount(&mut printed, files, pin, foundings)?;
    files.check(&mut printed, |checks| proven.check_log(checks))?;
    if let Some(rule) = rule {
        files.check(&mut printed, |checks| rule.check(checks, &proven))?;
    }
    let (decision, approvers) = (proven.decision(), proven.approvers());
    let statement = &decision.statement;
    let signers = decision.signers.iter().map(|(_, name)| name.as_str());
    let texts = DecisionTexts::read(proven.document(), proven.result().as_canonical());
    let found = RecountJson {
        author_chose_electors: texts.as_ref().is_ok_and(DecisionTexts::has_chosen_electors),
        genesis_pinned: pin.cluster().is_some(),
        signers: signers.collect(),
        statement,
        approval: approvers,
    };
    let explanation = texts.map_or_else(
        |_| Explanation::of_statement(statement),
        |texts| Explanation::of_decision(statement, &texts, approvers),
    );
    let mut rests_on = rests_on(statement, pin, printed.lacks_any());
    if approvers.is_some() && statement.outcome == Outcome::Approved {
        rests_on.push_str(&format!(
            "\n\nA bundle does not show whether the approval was used or cancelled since. Ask the cluster:\n  aegis approvals show {}",
            statement.proposal
        ));
    }
    printed.finish(found, format_args!("{}{rests_on}", to_text(&explanation)))
}

/// Creates the decision file for the decision that a bundle proves.
pub(super) fn decision_file(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    foundings: &[PathBuf],
) -> Result<DecisionFile, Failure> {
    Ok(recount(&mut printed, files, Pin::None, foundings)?.into_decision_file())
}

/// Returns the certified statement of a bundle, after a recount has confirmed it.
pub(super) fn statement(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    pin: Pin<'_>,
    foundings: &[PathBuf],
) -> Result<Statement, Failure> {
    let proven = recount(&mut printed, files, pin, foundings)?;
    Ok(proven.decision().statement.clone())
}

fn recount(
    printed: &mut PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    pin: Pin<'_>,
    foundings: &[PathBuf],
) -> Result<ProvenBundle, Failure> {
    let path = files.verified;
    let file = open(path).map_err(Failure::context(format!("cannot read {}", path.display())))?;
    let (bundle, genesis) = files.check(printed, |checks| {
        let bundle = BundleFile::open(checks, file)?;
        let genesis = bundle.genesis(checks, pin)?;
        Ok((bundle, genesis))
    })?;
    let foundings = founding_file::read_all(foundings, &genesis)?;
    files.check(printed, |checks| {
        bundle.recount(checks, &genesis, foundings)
    })
}

/// Opens a bundle, which is read more than once. Data from a pipe is therefore copied to a temporary file.
fn open(path: &Path) -> io::Result<File> {
    let mut file = File::open(path)?;
    if file.stream_position().is_ok() {
        return Ok(file);
    }
    let mut copy = tempfile::tempfile()?;
    io::copy(&mut file, &mut copy)?;
    Ok(copy)
}

/// Describes what the result is based on.
fn rests_on(statement: &Statement, pin: Pin<'_>, lacks_any: bool) -> String {
    let mut text = String::new();
    let is_told = matches!(statement.outcome, Outcome::Cancelled | Outcome::Expired);
    if is_told {
        let outcome = statement.outcome.as_str();
        let words =
            format!("\n\nOnly the certificate proves that it was {outcome}, and not the ballots.");
        text.push_str(&words);
    }
    let computed = if lacks_any {
        "The facts that are marked with - are not proven here. Everything else was computed here"
    } else if is_told {
        "Everything else was computed here"
    } else {
        "Everything was computed here"
    };
    let cluster = statement.cluster;
    text.push_str(&match pin.cluster() {
        Some(_) => {
            format!("\n\n{computed}. You only have to trust the cluster's id.")
        }
        None => format!(
            "\n\n{computed}, but the genesis document was taken on trust from the bundle:\n\
             its author may have invented the whole cluster. Compare the cluster's id with one\n\
             that you trust, or repeat with\n  --cluster-id {cluster}"
        ),
    });
    text
}
