//! Verifies a bundle: computes everything again, from the ballots to the outcome.

pub(crate) mod anchor;
pub(crate) mod approvers;
pub(crate) mod author;
pub(crate) mod bodies;
pub(crate) mod body_ballots;
mod budget;
pub(crate) mod count;
pub(crate) mod decryption;
pub(crate) mod entry;
pub(crate) mod last_ballot;
pub(crate) mod new_keys;
pub(crate) mod presented;
pub(crate) mod rule;
pub(crate) mod view;

use std::io::{Read, Seek};
use std::sync::Arc;

use aegis_answers::bundle::Bundle;
use aegis_ledger::query::ProposalView;
use aegis_ledger::{CommitteeRecord, Document, Founding, FullResult, Genesis, NextCommittee, Outcome, RecountError};

use crate::bundle::{BundleError, BundleReader};
use crate::checks::{Checks, VerifyError};
use crate::decision_file::DecisionFile;
use crate::epochs::{Decision, Epochs, describe_seats};
use crate::fault::CheckFault;
use crate::issued::{self, Pin};
use crate::memory::VerifierMemory;
use anchor::Anchor;
use approvers::Approvers;
use body_ballots::BodyBallots;
use count::{RecountResult, Recounting};

/// A bundle that is not verified yet.
///
/// The ballots stay in the file or buffer, and are read one by one.
pub struct BundleFile {
    /// Everything except the ballots.
    head: Bundle,
    reader: BundleReader,
    memory: Arc<VerifierMemory>,
}

impl BundleFile {
    /// Reads everything except the ballots.
    ///
    /// # Errors
    /// The source cannot be read, or is not a bundle.
    pub fn open(checks: &mut Checks<'_>, source: impl Read + Seek + 'static) -> Result<Self, VerifyError> {
        let mut reader = BundleReader::new(source);
        match reader.head() {
            Ok(head) => Ok(Self { head, reader, memory: Arc::default() }),
            // A source that cannot be read proves nothing about the bundle.
            Err(BundleError::Read(source)) => Err(VerifyError::Unreadable(source)),
            Err(error) => Err(checks.fails("form", error)),
        }
    }

    pub(crate) fn remembering(self, memory: Arc<VerifierMemory>) -> Self {
        Self { memory, ..self }
    }

    /// Reads the bundle's genesis document, and checks that it belongs to the expected cluster.
    ///
    /// # Errors
    /// The document is not valid, or belongs to another cluster.
    pub fn genesis(&self, checks: &mut Checks<'_>, pin: Pin<'_>) -> Result<Genesis, VerifyError> {
        issued::check_genesis(checks, &self.head, pin)
    }

    /// Verifies the certificate and counts the ballots again. `genesis` is the result of [`genesis`](Self::genesis).
    ///
    /// # Errors
    /// A check failed.
    pub fn recount(
        self,
        checks: &mut Checks<'_>,
        genesis: &Genesis,
        foundings: Vec<Founding>,
    ) -> Result<ProvenBundle, VerifyError> {
        let Self { mut head, mut reader, memory } = self;
        let epochs = check_epochs(checks, &head, genesis, foundings)?;
        let decided = epochs.verify(head.certificate.as_bytes());
        let decision = checks.check("certificate", decided, Decision::signed_by)?;
        let statement = &decision.statement;
        checks.digest("document", &head.document, statement.proposal_digest)?;
        let document = Document::parse(&head.document).map_err(CheckFault::Document);
        let document = document.map_err(|fault| checks.fails("document", fault))?;
        author::check(checks, &head, genesis, &document)?;
        // The count keeps its own copy of the electors, and nothing else needs this one.
        let electorate = std::mem::take(&mut head.electorate);
        let context = Recounting {
            head: &head,
            genesis,
            document: &document,
            decision: &decision,
            epochs: &epochs,
            memory: &memory,
        };
        let counted = context.count(checks, &mut reader, electorate)?;
        check_successors(checks, genesis, &document, &decision)?;
        Ok(ProvenBundle { head, epochs, decision, counted, memory })
    }
}

/// A bundle whose ballots give the certified result.
pub struct ProvenBundle {
    head: Bundle,
    epochs: Epochs,
    decision: Decision,
    counted: RecountResult,
    memory: Arc<VerifierMemory>,
}

impl ProvenBundle {
    /// Checks that the closing is in the audit log, and in the checkpoint that a quorum has signed.
    ///
    /// # Errors
    /// A check failed.
    pub fn check_log(&self, checks: &mut Checks<'_>) -> Result<(), VerifyError> {
        let (head, statement) = (&self.head, &self.decision.statement);
        entry::check(checks, statement, &self.counted, head)?;
        match (&head.checkpoint, &head.checkpoint_missing) {
            (Some(published), None) => entry::check_log(checks, &self.epochs, statement, published, &self.memory),
            (Some(_), Some(_)) => Err(checks.fails("checkpoint", CheckFault::CheckpointNotMissing)),
            (None, why) => {
                let why = why.as_deref().unwrap_or("no reason given");
                checks.lacks(format_args!("checkpoint: the bundle has none ({why})"))
            }
        }
    }

    /// Checks that the closing is under a checkpoint with quantum-safe signatures. `proof` is the text of a
    /// [`TlogProof`](crate::TlogProof).
    ///
    /// # Errors
    /// A check failed.
    pub fn check_anchor(&self, checks: &mut Checks<'_>, anchor: &Anchor, proof: &[u8]) -> Result<(), VerifyError> {
        let (statement, entry) = (&self.decision.statement, self.head.audit_entry.clone());
        let recorded = entry::check_entry(statement, &self.counted, &entry.into());
        recorded.map_err(|fault| checks.fails("audit entry", fault))?;
        anchor.check(checks, statement, proof)
    }

    #[must_use]
    pub const fn decision(&self) -> &Decision {
        &self.decision
    }

    /// The exact text of the proposal's document.
    #[must_use]
    pub fn document(&self) -> &str {
        &self.head.document
    }

    /// The full result of the recount.
    #[must_use]
    pub const fn result(&self) -> &FullResult {
        &self.counted.result
    }

    /// The proposal as it was at the closing, as far as the bundle proves it. `document` is [`Self::document`], parsed.
    #[must_use]
    pub fn view(&self, document: &Document) -> ProposalView {
        let statement = &self.decision.statement;
        crate::recount::view::at_closing(&self.head, document, statement, &self.counted)
    }

    /// The approvers and their answers; `None` if the proposal is not an approval.
    #[must_use]
    pub const fn approvers(&self) -> Option<&Approvers> {
        self.counted.approvers.as_ref()
    }

    /// The number of voters who approve each option of a budget, also through a delegate. `None` if they were not counted.
    #[must_use]
    pub const fn budget_voters(&self) -> Option<&budget::OptionVoters> {
        self.counted.budget_voters.as_ref()
    }

    pub(crate) const fn body_ballots(&self) -> &BodyBallots {
        &self.counted.bodies
    }

    /// Creates the decision file for the proven decision.
    #[must_use]
    pub fn into_decision_file(self) -> DecisionFile {
        DecisionFile::new(self.head, self.counted.result)
    }
}

fn check_epochs(
    checks: &mut Checks<'_>,
    head: &Bundle,
    genesis: &Genesis,
    foundings: Vec<Founding>,
) -> Result<Epochs, VerifyError> {
    let epochs = Epochs::of(genesis, foundings);
    let mut epochs = checks.check("epoch 0", epochs, |epochs| epochs.newest().to_string())?;
    for envelope in &head.committee_changes {
        let epoch = epochs.newest().committee.epoch().saturating_add(1);
        let advanced = epochs.advance(envelope.as_bytes());
        let seats = epochs.newest().committee.seats();
        checks.check(&format!("epoch {epoch}"), advanced, |decision| {
            format!(
                "{}, decided by closing {}, signed by {}",
                describe_seats(seats),
                decision.statement.ordinal,
                decision.signed_by()
            )
        })?;
    }
    Ok(epochs)
}

/// Checks that the closing decides the committee that the document asks for, and no other.
fn check_successors(
    checks: &mut Checks<'_>,
    genesis: &Genesis,
    document: &Document,
    decision: &Decision,
) -> Result<(), VerifyError> {
    let statement = &decision.statement;
    let committee: CommitteeRecord = decision.committee.record();
    let seats = match statement.outcome {
        Outcome::Approved => committee.successors(document, genesis),
        _ => None,
    };
    let epoch = committee.epoch.saturating_add(1);
    let asked = seats.map(|seats| NextCommittee { epoch, seats });
    let listed = |next: &Option<NextCommittee>| {
        let seats = next.iter().flat_map(|next| &next.seats);
        let seats = seats.map(|seat| format!("{} {}", seat.name, seat.public_key.public_key().kid()));
        match seats.collect::<Vec<_>>().join(", ") {
            none if none.is_empty() => "none".to_owned(),
            listed => listed,
        }
    };
    if statement.next_committee != asked {
        let fault = RecountError::Statement {
            field: "next_committee",
            stated: listed(&statement.next_committee),
            recounted: listed(&asked),
        };
        return Err(checks.fails("committee", fault));
    }
    if asked.is_none() {
        return Ok(());
    }
    checks.holds(format_args!("committee: the seats of epoch {epoch} are as the document asks"))
}
