//! Verifies a bundle: counts its ballots again.

use std::path::{Path, PathBuf};

use aegis_client::trusted;
use aegis_explain::{DecisionTexts, Explanation};
use aegis_ledger::{Founding, Genesis, Outcome, Statement};
use aegis_verify::{Anchor, Approvers, BundleFile, DecisionFile, DemandedRule, Pin, ProvenBundle, check_bodies};
use serde::Serialize;

use super::checks::PrintedChecks;
use super::text::{one_round, to_text};
use crate::connection::verification::VerifiedFiles;
use crate::terminal::failure::{Exit, Failure};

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

/// The checks that the user asks for besides the recount.
pub(super) struct Demands<'d> {
    pub(super) rule: Option<DemandedRule>,
    pub(super) anchor: Option<Anchor>,
    /// The bundles of bodies, and the foundings in their clusters.
    pub(super) bodies: &'d [PathBuf],
    pub(super) body_foundings: &'d [PathBuf],
}

/// Recounts a bundle and reports all checks.
pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    pin: Pin<'_>,
    foundings: &[PathBuf],
    demands: &Demands<'_>,
) -> Result<(), Failure> {
    let proven = recount(&mut printed, files, pin, foundings)?;
    files.check(&mut printed, |checks| proven.check_log(checks))?;
    if let Some(anchor) = &demands.anchor {
        let proof = trusted::read(&super::proof_path(files.verified)).map_err(|error| {
            let advice = "`aegis proposal bundle --post-quantum` writes the proof next to the bundle";
            printed.fail(Failure::from(error).ending(Exit::Negative).advise(advice))
        })?;
        files.check(&mut printed, |checks| proven.check_anchor(checks, anchor, &proof))?;
    }
    if !demands.bodies.is_empty() {
        let foundings = [foundings, demands.body_foundings].concat();
        let bodies = demands.bodies.iter().map(|path| recount_body(&mut printed, path, &foundings));
        let bodies: Vec<_> = bodies.collect::<Result<_, _>>()?;
        files.check(&mut printed, |checks| check_bodies(checks, &proven, &bodies))?;
    }
    if let Some(rule) = &demands.rule {
        files.check(&mut printed, |checks| rule.check(checks, &proven))?;
    }
    let (decision, approvers) = (proven.decision(), proven.approvers());
    let statement = &decision.statement;
    let signers = decision.signers.iter().map(|(_, name)| name.as_str());
    let texts = DecisionTexts::of_bundle(&proven);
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
            "\n\nA bundle does not show whether the approval was used or cancelled since. Ask the cluster:\n  aegis approval show {}",
            statement.proposal
        ));
    }
    let one_round = one_round(statement, Some(proven.document()));
    printed.finish(found, format_args!("{}{rests_on}\n\n{one_round}", to_text(&explanation)))
}

/// Creates the decision file for the decision that a bundle proves.
pub(super) fn decision_file(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    foundings: &[PathBuf],
) -> Result<DecisionFile, Failure> {
    Ok(recount(&mut printed, files, Pin::None, foundings)?.into_decision_file())
}

fn recount(
    printed: &mut PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    pin: Pin<'_>,
    foundings: &[PathBuf],
) -> Result<ProvenBundle, Failure> {
    recount_with(printed, files, pin, |genesis| Ok(trusted::read_foundings(foundings, genesis)?))
}

/// Recounts the bundle of a body. Its cluster needs no pin, since the body's ballot names it. `foundings` can belong to any
/// cluster.
fn recount_body(printed: &mut PrintedChecks<'_>, path: &Path, foundings: &[PathBuf]) -> Result<ProvenBundle, Failure> {
    let files = VerifiedFiles { verified: path, genesis: None };
    let signed: Vec<_> = foundings.iter().map(|file| trusted::read_founding(file)).collect::<Result<_, _>>()?;
    printed.within = Some(path.display().to_string());
    let proven = recount_with(printed, files, Pin::None, |genesis| {
        let own = signed.iter().flat_map(|file| Founding::read(genesis, &file.statements));
        Ok(own.collect())
    });
    printed.within = None;
    proven
}

fn recount_with(
    printed: &mut PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    pin: Pin<'_>,
    foundings: impl FnOnce(&Genesis) -> Result<Vec<Founding>, Failure>,
) -> Result<ProvenBundle, Failure> {
    let file = trusted::open_bundle(files.verified)?;
    let (bundle, genesis) = files.check(printed, |checks| {
        let bundle = BundleFile::open(checks, file)?;
        let genesis = bundle.genesis(checks, pin)?;
        Ok((bundle, genesis))
    })?;
    let foundings = foundings(&genesis)?;
    files.check(printed, |checks| bundle.recount(checks, &genesis, foundings))
}

/// Describes what the result is based on.
fn rests_on(statement: &Statement, pin: Pin<'_>, lacks_any: bool) -> String {
    let mut text = String::new();
    let is_told = matches!(statement.outcome, Outcome::Cancelled | Outcome::Expired);
    if is_told {
        let outcome = statement.outcome.as_str();
        let words = format!("\n\nOnly the certificate proves that it was {outcome}, and not the ballots.");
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
