//! Verifies a verdict, and compares it with the decision that the user expects.

use std::path::Path;

use aegis_explain::Explanation;
use aegis_files::text;
use aegis_ledger::{DEFAULT_SPACE, Genesis, Name, Verdict};
use aegis_verify::{EpochError, Expectation, ProvenVerdict, VerdictFault, VerdictTrust};
use serde::Serialize;
use serde_json::value::RawValue;

use super::VerifyArgs;
use super::checks::PrintedChecks;
use super::text::to_text;
use crate::connection::verification::unknown_committee;
use crate::terminal::failure::{Exit, Failure};

#[derive(Serialize)]
struct VerdictJson<'v> {
    verdict: &'v Verdict,
    /// Absent if it is erased.
    #[serde(skip_serializing_if = "Option::is_none")]
    document: Option<&'v RawValue>,
}

impl VerifyArgs {
    /// Returns the decision that `--content` and the options beside it name.
    pub(super) fn expectation(&self, space: Option<&Name>) -> Result<Option<Expectation>, Failure> {
        let Some(content) = &self.content else {
            return space.map_or(Ok(None), |_| Err(Failure::say(Exit::Usage, "--space needs a verdict and --content")));
        };
        let json = if content.trim_start().starts_with('{') {
            content.clone()
        } else {
            let what = format!("--content is no JSON object, and the file {content} cannot be read");
            text::read(content).map_err(|error| Failure::context(what)(error).ending(Exit::Usage))?
        };
        let mut expected = Expectation::of(&json)
            .map_err(|error| Failure::context("--content is not JSON")(error).ending(Exit::Usage))?;
        let space = space.filter(|space| space.as_str() != DEFAULT_SPACE);
        expected.space = space.map(|space| space.as_str().parse().map_err(|_| not_an_id(space))).transpose()?;
        (expected.rule, expected.rule_version) = (self.rule.clone(), self.rule_version);
        (expected.action, expected.target) = (self.action.clone(), self.target.clone());
        Ok(Some(expected))
    }
}

fn not_an_id(space: &Name) -> Failure {
    Failure::say(Exit::Usage, format_args!("--space is {space}, but a verdict names a space by its id"))
        .advise(format_args!("`aegis space show {space}` prints it"))
}

pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    args: &VerifyArgs,
    (path, bytes): (&Path, &[u8]),
    genesis: &Genesis,
    expected: Option<&Expectation>,
) -> Result<(), Failure> {
    if expected.is_none() && args.rule.is_some() {
        return Err(Failure::say(Exit::Usage, "with a verdict, --rule needs --content"));
    }
    if !args.roots.committee_certificates.is_empty() {
        let what = "a verdict contains the certificates of its committees; leave out --committee-certificates";
        return Err(Failure::say(Exit::Usage, what));
    }
    let foundings = args.roots.foundings(genesis)?;
    let trust = VerdictTrust { genesis, foundings: &foundings, accepts_uncertified: args.accept_uncertified };
    let proven = ProvenVerdict::verify(bytes, trust).map_err(|fault| printed.fail(failure(path, genesis, fault)))?;
    if let Some(expected) = expected {
        proven.says_yes_to(expected).map_err(|other| printed.fail(Failure::new(Exit::OtherDecision, other)))?;
    }
    let document = proven.document().and_then(|text| serde_json::from_str(text).ok());
    printed.finish(VerdictJson { verdict: proven.verdict(), document }, to_text(&Explanation::of_verdict(&proven)))
}

pub(super) fn failure(path: &Path, genesis: &Genesis, fault: VerdictFault) -> Failure {
    let (exit, error) = match fault {
        VerdictFault::Committee(error @ (EpochError::NoCommittee | EpochError::Unknown { .. })) => {
            (Exit::Failed, unknown_committee(error))
        }
        VerdictFault::Uncertified if genesis.committee().is_none() => (
            Exit::Failed,
            anyhow::anyhow!("{fault}, so anybody can have written it; --accept-uncertified accepts that"),
        ),
        VerdictFault::OtherCluster { .. } | VerdictFault::Version(_) => (Exit::Failed, fault.into()),
        fault => (Exit::Negative, fault.into()),
    };
    Failure::new(exit, error.context(path.display().to_string()))
}
