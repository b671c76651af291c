//! The consequences of a decision about a signer: a definition takes effect, or the seats begin to sign.

use std::collections::BTreeMap;

use aegis_crypto::Digest;

use super::decided::{Signable, SignerDecision, last_closing, present_signer, refuse};
use super::definition::{decisions_signer_id, signer_id};
use super::format::{Message, Start};
use super::jwt::DECISIONS_SIGNER;
use super::subject::SignerSubject;
use super::submission::check_new_name;
use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::documents::ProposalSettings;
use crate::memory::{Ledger, SignerEffect};
use crate::refusals::{Receipt, SignerFault};
use crate::tables::{
    AfterRestore, ArchiveError, CommandError, CommandResult, ProposalRecord, SignatureRecord, SignerRecord, SignerUse,
    SigningProgress, SigningRecord, SigningSessions, Transaction, outcome_of,
};
use crate::types::{AuthorizedGroup, Level, Name, Ordinal, ProposalNo, SignatureId};

/// The maximum number of unfinished signatures in a cluster.
pub(crate) const SIGNINGS_MAX: usize = 1_000;

input! {
    /// Ask for a threshold signature of a decision
    ///
    /// The built-in signer `decisions` signs the certified statement of any proposal. The signer that a proposal names
    /// signs by itself; ask it again only if the seats have given up, or if its key was replaced.
    RequestSignature {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The name of the signer, such as `decisions`.
        signer: Name,
    }
}

impl Operation for RequestSignature {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "request_signature",
        "POST /proposals/{id}/signature",
        AuthorizedGroup::Proposer,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let record = ledger.stored_proposal(tx, self.proposal)?;
        let about = PermissionSubject::Proposal(&record);
        Self::admit(ledger, tx, caller, about, SignerFault::Request.into())?;
        // The seats count the ballots again before they sign.
        tx.require_ballots(record.no)?;
        let signing = match self.signer.as_str() {
            DECISIONS_SIGNER => ledger.signing_of_statement(tx, &record, self.signer)?,
            _ => ledger.repeated_signing(tx, &record, self.signer)?,
        };
        if !ledger.is_signed_or_signing(tx, &signing)? {
            ledger.begin_signing(tx, &signing);
        }
        Ok(Receipt::Done)
    }
}

/// Returns the record of a signer after an approved decision has created, changed or ended it.
fn defined_signer(tx: &Transaction<'_>, decision: &SignerDecision) -> Result<SignerRecord, CommandError> {
    let (archive, named) = (tx.with_changes(), &decision.named);
    let (statement, document) = (&decision.decided.statement, &decision.decided.document);
    let (no, space) = (statement.proposal, document.space.as_ref());
    if let (SignerSubject::DefineSigner(new), None) = (&decision.subject, named.definition) {
        check_new_name(&archive, space, &named.name)?;
        let digest = statement.proposal_digest;
        return Ok(SignerRecord {
            space: space.cloned(),
            name: named.name.clone(),
            id: signer_id(statement.cluster, space, &named.name, no, digest),
            version: 1,
            created_by: no,
            defined_by: no,
            is_ended: false,
            has_owner_keys: new.kind.has_owner_keys(),
            addresses: BTreeMap::new(),
            owners: None,
            owner_change: None,
        });
    }
    let present = present_signer(&archive, document, named)?;
    Ok(SignerRecord {
        version: present.version.saturating_add(1),
        defined_by: no,
        is_ended: matches!(decision.subject, SignerSubject::EndSigner {}),
        ..present
    })
}

/// Returns the signer that a proposal has created or changed, unless it has ended. The seats verify the proposal's document
/// before each signature, so it cannot be erased.
pub(crate) fn signer_defined_by(tx: &Transaction<'_>, no: ProposalNo) -> Result<Option<Name>, ArchiveError> {
    let record = tx.read::<ProposalRecord>(no)?;
    if !record.is_some_and(|it| it.signer_use == Some(SignerUse::Define) && it.executed_at.is_some()) {
        return Ok(None);
    }
    let settings = tx.read::<ProposalSettings>(no)?;
    let Some(named) = settings.and_then(|settings| settings.signer) else {
        return Ok(None);
    };
    let signer = tx.read::<SignerRecord>((tx.space_of(no)?.as_ref(), &named.name))?;
    let signer = signer.filter(|signer| !signer.is_ended && signer.created_by <= no);
    Ok(signer.map(|signer| signer.name))
}

impl Ledger {
    /// Returns what carrying out a proposal does for its signer, or fails if the signer does not accept the decision.
    pub(crate) fn signer_effect(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
    ) -> Result<Option<SignerEffect>, CommandError> {
        let Some(signer_use) = record.signer_use else {
            return Ok(None);
        };
        let decision = SignerDecision::of(tx, record)?;
        decision.check_approved()?;
        Ok(match signer_use {
            SignerUse::Define => Some(SignerEffect::Store(defined_signer(tx, &decision)?)),
            SignerUse::Sign if decision.start()? == Start::Execute => {
                Some(SignerEffect::Begin(self.signing_of_request(tx, &decision)?))
            }
            SignerUse::Sign => None,
        })
    }

    pub(crate) fn apply_signer_effect(
        &mut self,
        tx: &mut Transaction<'_>,
        effect: SignerEffect,
    ) -> Result<(), ArchiveError> {
        match effect {
            SignerEffect::Begin(signing) => self.begin_signing(tx, &signing),
            SignerEffect::Store(signer) => {
                self.end_signings_of(tx, signer.id)?;
                tx.put((signer.space.as_ref(), &signer.name), &signer);
                self.signers.state.changes = self.signers.state.changes.saturating_add(1);
                self.signers.put_state(tx);
            }
        }
        Ok(())
    }

    /// Begins the signing for a request whose kind does not wait for `execute`. If that is impossible now,
    /// [`RequestSignature`] tries again, and returns the reason.
    pub(crate) fn sign_with_certificate(
        &mut self,
        tx: &mut Transaction<'_>,
        record: &ProposalRecord,
    ) -> Result<(), ArchiveError> {
        if record.signer_use != Some(SignerUse::Sign) {
            return Ok(());
        }
        let signing = SignerDecision::of(tx, record).and_then(|decision| match decision.start()? {
            Start::Certificate => self.signing_of_request(tx, &decision).map(Some),
            Start::Execute | Start::Never => Ok(None),
        });
        match outcome_of(signing)? {
            Ok(Some(signing)) => self.begin_signing(tx, &signing),
            // A signature of an earlier closing must not be finished after this one.
            Ok(None) | Err(_) => self.signers.end_signing(tx, SignatureId::of(record.no)),
        }
        Ok(())
    }

    /// Returns true if a proposal is a request that only the step `execute` gets signed, so that it can be cancelled until
    /// then. Fails until its approval is certified.
    pub(crate) fn is_signed_by_execution(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
    ) -> Result<bool, CommandError> {
        if record.signer_use != Some(SignerUse::Sign) || !self.core.level.ends_requests_to_signers() {
            return Ok(false);
        }
        Ok(SignerDecision::of(tx, record)?.start()? != Start::Certificate)
    }

    /// Returns true if the seats still need the document of a proposal, so that it cannot be erased yet.
    pub(crate) fn is_needed_for_signing(&self, record: &ProposalRecord) -> bool {
        let takes_effect_soon = record.signer_use == Some(SignerUse::Define) && record.next_at.is_some();
        let unfinished = &self.signers.unfinished;
        takes_effect_soon || unfinished.contains_key(&SignatureId::of(record.no))
    }

    fn signing_of_statement(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        name: Name,
    ) -> Result<SigningRecord, CommandError> {
        let id = SignatureId { proposal: record.no, is_built_in: true };
        let closing = last_closing(record)?;
        let signer = (decisions_signer_id(self.trust.cluster_id), name);
        let progress = SigningProgress::Joint(SigningSessions::default());
        let signing = self.new_signing(tx, id, closing, signer, progress)?;
        Signable::recorded(&tx.with_changes(), id, closing)?;
        Ok(signing)
    }

    /// Returns a new signing for a request whose signing was already due.
    fn repeated_signing(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        signer: Name,
    ) -> Result<SigningRecord, CommandError> {
        if record.signer_use == Some(SignerUse::Sign) {
            let decision = SignerDecision::of(tx, record)?;
            let was_due = match decision.start()? {
                Start::Certificate => true,
                Start::Execute => record.executed_at.is_some(),
                Start::Never => false,
            };
            if was_due && decision.named.name == signer {
                self.check_use_until(tx, record.no)?;
                return self.signing_of_request(tx, &decision);
            }
        }
        let proposal = record.no;
        Err(refuse(SignerFault::NothingToSign { proposal, signer }))
    }

    fn signing_of_request(
        &self,
        tx: &Transaction<'_>,
        decision: &SignerDecision,
    ) -> Result<SigningRecord, CommandError> {
        let (decided, statement) = (&decision.decided, &decision.decided.statement);
        let signer = present_signer(&tx.with_changes(), &decided.document, &decision.named)?;
        self.check_request_stands(tx, decision)?;
        let mut progress = SigningProgress::Joint(SigningSessions::default());
        if decision.has_owner_keys() {
            self.check_owners(&signer, &decision.format()?.message(decided, None)?)?;
            progress = SigningProgress::Owners(BTreeMap::new());
        }
        let id = SignatureId::of(statement.proposal);
        self.new_signing(tx, id, statement.ordinal, (signer.id, signer.name), progress)
    }

    /// Fails if the seats could never finish the signature.
    fn check_owners(&self, signer: &SignerRecord, message: &Message) -> Result<(), CommandError> {
        let Message::Owners { owners, threshold, .. } = message else {
            return Err(refuse(SignerFault::OtherKind));
        };
        let seats = self.committee.as_ref().map(|it| it.seats.as_slice());
        let found = signer.owners_among(seats.unwrap_or_default(), owners);
        if found < usize::from(*threshold) {
            let need = *threshold;
            Err(refuse(SignerFault::TooFewOwners { need, found }))
        } else {
            Ok(())
        }
    }

    fn new_signing(
        &self,
        tx: &Transaction<'_>,
        id: SignatureId,
        closing: Ordinal,
        (signer, signer_name): (Digest, Name),
        progress: SigningProgress,
    ) -> Result<SigningRecord, CommandError> {
        self.check_signers_are_allowed()?;
        if self.signers.unfinished.len() >= SIGNINGS_MAX {
            return Err(refuse(SignerFault::Busy { max: SIGNINGS_MAX }));
        }
        Ok(SigningRecord { id, closing, signer, signer_name, started: tx.index, started_at: tx.time, progress })
    }

    /// Returns true if this closing is being signed, or has a signature by the signer's present key.
    fn is_signed_or_signing(&self, tx: &Transaction<'_>, signing: &SigningRecord) -> Result<bool, ArchiveError> {
        if let Some(unfinished) = tx.read::<SigningRecord>(signing.id)? {
            return Ok(unfinished.closing == signing.closing);
        }
        let joint_key = self.signers.state.key.as_ref();
        let present = joint_key.map(|(_, record, _)| record.key().signing_key(&signing.signer));
        Ok(tx.read::<SignatureRecord>(signing.id)?.is_some_and(|signed| {
            let joint = signed.signature.joint();
            signed.closing == signing.closing && joint.is_none_or(|(key, _)| Some(*key) == present)
        }))
    }

    fn begin_signing(&mut self, tx: &mut Transaction<'_>, signing: &SigningRecord) {
        if matches!(signing.progress, SigningProgress::Joint(_)) {
            self.signers.want_key(tx);
        }
        tx.remove::<SignatureRecord>(signing.id);
        self.signers.put_signing(tx, signing);
    }

    /// Gives up the unfinished signatures of a signer, since the seats sign only under its newest definition.
    fn end_signings_of(&mut self, tx: &mut Transaction<'_>, signer: Digest) -> Result<(), ArchiveError> {
        for id in self.signers.unfinished.keys().copied().collect::<Vec<_>>() {
            let signing = tx.read::<SigningRecord>(id)?;
            if signing.is_some_and(|signing| signing.signer == signer) {
                self.signers.end_signing(tx, id);
            }
        }
        Ok(())
    }
}
