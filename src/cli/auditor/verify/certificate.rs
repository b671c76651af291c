//! Verifies a certificate or a decision file.

use aegis_explain::{DecisionTexts, Explanation, certificate_proves};
use aegis_ledger::{Genesis, Statement};
use aegis_verify::{CertificateFile, Decision, FormError, first_committee, next_committee};
use serde::Serialize;
use serde_json::value::RawValue;

use super::checks::PrintedChecks;
use super::text::{one_round, to_text};
use super::{TrustRoots, in_order};
use crate::connection::verification::VerifiedFiles;
use crate::terminal::failure::Failure;

/// The content of a certificate as JSON.
#[derive(Serialize)]
struct CertificateJson<'f> {
    epoch: u64,
    view: u64,
    sequence: u64,
    signers: Vec<&'f str>,
    statement: &'f Statement,
    /// The proposal's document, if the file is a decision file. `result` is the full result.
    #[serde(skip_serializing_if = "Option::is_none")]
    document: Option<&'f RawValue>,
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<&'f RawValue>,
}

impl<'f> CertificateJson<'f> {
    fn of(decision: &'f Decision) -> Self {
        let certificate = &decision.certificate;
        let signers = decision.signers.iter().map(|(_, name)| name.as_str());
        Self {
            epoch: certificate.epoch(),
            view: certificate.view(),
            sequence: certificate.sequence(),
            signers: signers.collect(),
            statement: &decision.statement,
            document: None,
            result: None,
        }
    }
}

pub(super) fn verify(
    mut printed: PrintedChecks<'_>,
    files: VerifiedFiles<'_>,
    file: Result<CertificateFile, FormError>,
    genesis: &Genesis,
    roots: &TrustRoots,
) -> Result<(), Failure> {
    if let Ok(file) = &file {
        files.check(&mut printed, |_| file.check_cluster(genesis))?;
    }
    let foundings = roots.foundings(genesis)?;
    let mut epochs = files.check(&mut printed, |checks| first_committee(checks, genesis, foundings))?;
    let file = files.check(&mut printed, |checks| file.map_err(|error| checks.fails("certificate", error)))?;
    let later = in_order(&roots.committee_certificates)?;
    let decision = files.check(&mut printed, |checks| {
        for (path, envelope) in &later {
            next_committee(checks, &mut epochs, &path.display().to_string(), envelope)?;
        }
        // The command line's certificates of later committees replace those of the file.
        if later.is_empty() {
            file.add_committees(checks, &mut epochs)?;
        }
        file.verify(checks, &epochs)
    })?;
    let statement = &decision.statement;
    let CertificateFile::DecisionFile(file) = &file else {
        let explanation = Explanation::of_statement(statement);
        return printed.finish(CertificateJson::of(&decision), explain(&decision, &explanation, None));
    };
    let explanation = match DecisionTexts::read(&file.document, &file.result) {
        Ok(texts) => Explanation::of_decision(statement, &texts, None),
        Err(error) => {
            let why = "this version of aegis cannot explain the result; a newer one may";
            files.check(&mut printed, |checks| checks.lacks(format_args!("explanation: {why} ({error})")))?;
            Explanation::of_statement(statement)
        }
    };
    let found = CertificateJson {
        document: serde_json::from_str(&file.document).ok(),
        result: serde_json::from_str(&file.result).ok(),
        ..CertificateJson::of(&decision)
    };
    printed.finish(found, explain(&decision, &explanation, Some(&file.document)))
}

/// Describes the decision, what the certificate proves, and how to check the ballots.
fn explain(decision: &Decision, explanation: &Explanation, document: Option<&str>) -> String {
    format!(
        "{}\n\n{} To check the ballots, verify the bundle:\n  \
         aegis proposal bundle {} --out FILE\n  aegis verify --bundle FILE\n\n{}",
        to_text(explanation),
        certificate_proves(decision),
        decision.statement.proposal,
        one_round(&decision.statement, document),
    )
}
