//! The checks of a new proposal about a signer, and the switch that allows signers.

use super::decided::{present_signer, refuse, signer};
use super::definition::SignerDefinition;
use super::format::Submission;
use super::jwt::DECISIONS_SIGNER;
use super::kind::SignatureRequest;
use super::subject::{SignerSubject, signer_definition};
use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::documents::{Document, NamedSigner, ProposalSettings};
use crate::memory::{AdmittedForSigner, Ledger};
use crate::refusals::{Reason, Receipt, Refusal, SignerFault};
use crate::rules::KEY_SEATS_MIN;
use crate::tables::{
    AfterRestore, AgentSummary, Archive, ArchiveError, CommandError, CommandResult, Record, SignerRecord, SignerUse,
    SlotRecord, Table, Transaction, key,
};
use crate::types::{AgentId, AuthorizedGroup, Level, Name, Permission, Principal, ProposalNo, SignatureId, SpaceId};

/// The maximum number of signers in a space.
pub(crate) const SIGNERS_MAX: usize = 100;

input! {
    /// Allow signers, whose cryptography is not yet reviewed
    ///
    /// This is possible only before the first proposal. Later, submit a proposal of the type `configuration_change` that
    /// sets the parameter `experiments.signers`.
    AllowSigners {}
}

impl Operation for AllowSigners {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "allow_signers",
        "POST /experiments/signers",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (about, refused) = (PermissionSubject::Nothing, SignerFault::Allow.into());
        Self::admit(ledger, tx, caller, about, refused)?;
        if ledger.core.proposals > 0 {
            let reason = SignerFault::NeedsDecision.into();
            return Err(Refusal::violation("bootstrap", reason).into());
        }
        ledger.signers.state.is_allowed_at_start = true;
        ledger.signers.put_state(tx);
        Ok(Receipt::Done)
    }
}

/// Returns the signers of a space, sorted by name.
pub fn signers(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<Vec<SignerRecord>, ArchiveError> {
    Ok(SignerRecord::with_prefix(archive, &key::of_space(space))?.into_iter().filter(|it| !it.is_ended).collect())
}

/// Fails unless the space can get a new signer with this name.
pub(super) fn check_new_name(archive: &dyn Archive, space: Option<&SpaceId>, name: &Name) -> Result<(), CommandError> {
    if name.as_str() == DECISIONS_SIGNER || signer(archive, space, name)?.is_some() {
        return Err(refuse(SignerFault::Exists(name.clone())));
    }
    if signers(archive, space)?.len() < SIGNERS_MAX {
        Ok(())
    } else {
        Err(refuse(SignerFault::TooMany { max: SIGNERS_MAX }))
    }
}

impl AgentSummary {
    /// Returns true if the agent can vote as one of a signer's people at present.
    pub(crate) fn can_vote_for_signer(&self) -> bool {
        self.can_approve() && self.is_attested
    }
}

impl Ledger {
    /// Fails unless the cluster can have signers.
    pub(super) fn check_signers_are_allowed(&self) -> Result<(), CommandError> {
        if !self.signers.is_allowed() {
            return Err(refuse(SignerFault::NotAllowed));
        }
        let seats = self.committee.as_ref().map_or(0, |it| it.seats.len());
        if seats < KEY_SEATS_MIN.into() { Err(refuse(SignerFault::NeedsSeats { min: KEY_SEATS_MIN })) } else { Ok(()) }
    }

    /// Checks a new proposal if it is about a signer.
    pub(crate) fn admit_for_signer(
        &self,
        tx: &Transaction<'_>,
        (author, is_signed): (&Principal, bool),
        document: &Document,
        settings: &ProposalSettings,
    ) -> Result<Option<AdmittedForSigner>, CommandError> {
        if settings.signer.is_none() {
            return Ok(None);
        }
        self.check_signers_are_allowed()?;
        let Some((named, subject)) = SignerSubject::at(self.core.level, document)? else {
            return Ok(None);
        };
        if !matches!(subject, SignerSubject::Sign(_)) {
            let (by, role) = (AuthorizedGroup::Owner, None);
            let (owner, refused) = (Permission { by, role }, SignerFault::Define.into());
            let space = PermissionSubject::Space(document.space.as_ref());
            self.require(tx, author, owner, space, refused)?;
        }
        let present = present_definition(&tx.with_changes(), document, &named, &subject)?;
        let definition = present.as_ref().map(|(_, definition)| definition);
        let is_request = matches!(subject, SignerSubject::Sign(_));
        if is_request && !is_signed && definition.is_some_and(|it| it.signed_requests) {
            return Err(Refusal::violation("signer", Reason::UnsignedRequest(named.name)).into());
        }
        let asked = subject.check(document, definition)?.asked;
        let new = match &subject {
            SignerSubject::DefineSigner(new) => Some(new),
            SignerSubject::EndSigner { .. } | SignerSubject::Sign(_) => None,
        };
        if let Some(new) = new {
            self.check_new_people(document.space.as_ref(), new, definition)?;
        }
        if let Some(deciding) = definition.or(new) {
            self.check_all_are_asked(author, document, deciding, asked)?;
        }
        Ok(Some(match (&subject, &present) {
            (SignerSubject::Sign(request), Some((record, definition))) => AdmittedForSigner {
                signer_use: SignerUse::Sign,
                wants_key: false,
                slot: admit_request((tx, self.core.level), author, document, record, definition, request)?,
            },
            _ => AdmittedForSigner {
                signer_use: SignerUse::Define,
                wants_key: new.is_some_and(|new| !new.kind.has_owner_keys()),
                slot: None,
            },
        }))
    }

    /// Stores what a new proposal about a signer reserves.
    pub(crate) fn enter_for_signer(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        admitted: AdmittedForSigner,
    ) {
        if admitted.wants_key {
            self.signers.want_key(tx);
        }
        if let Some((slot, definition)) = admitted.slot {
            let record = SlotRecord { proposal, definition };
            tx.put_row(slot, &record);
        }
    }

    fn can_vote_for_signer(&self, id: &AgentId) -> bool {
        let agent = self.agents.get(id);
        agent.is_some_and(AgentSummary::can_vote_for_signer)
    }

    /// Checks that the people whom a definition adds are members of the space, and can vote.
    fn check_new_people(
        &self,
        space: Option<&SpaceId>,
        new: &SignerDefinition,
        present: Option<&SignerDefinition>,
    ) -> Result<(), Refusal> {
        let is_known = |id| present.is_some_and(|it| it.people.binary_search(id).is_ok());
        let is_member = |id| self.spaces.space_of(id).map(|space| &space.id) == space;
        let is_valid = |id| is_known(id) || (is_member(id) && self.can_vote_for_signer(id));
        match new.people.iter().find(|id| !is_valid(*id)) {
            None => Ok(()),
            Some(id) => {
                let fault = SignerFault::CannotVote(id.clone());
                Err(Refusal::invalid("people", fault))
            }
        }
    }

    /// Checks that the author has not left out people who might object.
    fn check_all_are_asked(
        &self,
        author: &Principal,
        document: &Document,
        definition: &SignerDefinition,
        asked: &[AgentId],
    ) -> Result<(), Refusal> {
        let is_requester = |id: &AgentId| document.is_approval() && *author == Principal::Agent(id.clone());
        let people = definition.people.iter();
        let voters = people.filter(|id| self.can_vote_for_signer(id) && !is_requester(id));
        if voters.eq(asked) { Ok(()) } else { Err(Refusal::invalid("electorate", SignerFault::OtherElectors)) }
    }
}

/// Returns the signer that a proposal names with its definition, or `None` if the proposal can create the signer.
fn present_definition(
    archive: &dyn Archive,
    document: &Document,
    named: &NamedSigner,
    subject: &SignerSubject,
) -> Result<Option<(SignerRecord, SignerDefinition)>, CommandError> {
    if named.definition.is_none() {
        if matches!(subject, SignerSubject::DefineSigner(_)) {
            check_new_name(archive, document.space.as_ref(), &named.name)?;
        }
        return Ok(None);
    }
    let record = present_signer(archive, document, named)?;
    let definition = signer_definition(archive, record.defined_by)?;
    let definition = definition.ok_or_else(|| refuse(SignerFault::Erased(record.defined_by)))?;
    Ok(Some((record, definition)))
}

/// Runs the checks of the signer's kind, and returns the slot that the request claims.
fn admit_request(
    (tx, level): (&Transaction<'_>, Level),
    author: &Principal,
    document: &Document,
    signer: &SignerRecord,
    definition: &SignerDefinition,
    request: &SignatureRequest,
) -> Result<Option<(Vec<u8>, ProposalNo)>, CommandError> {
    let format = definition.kind.format(request)?;
    let slot = format.slot().map(|slot| key::slot(&signer.id, &slot));
    let taken = slot.as_ref().map(|slot| tx.read_row::<SlotRecord>(slot));
    let mut slot_taken_by = None;
    if let Some(taken) = taken.transpose()?.flatten() {
        let signature = key::signature(SignatureId::of(taken.proposal));
        let is_signed = tx.before.get(Table::Signatures, &signature)?.is_some();
        // A nonce is never free again, since the request may have replaced one that is signed.
        let is_usable = signer.has_owner_keys || is_signed || taken.definition == signer.defined_by;
        slot_taken_by = is_usable.then_some(taken.proposal);
    }
    format.admit(&Submission { author, document, now: tx.time, level, signer, slot_taken_by })?;
    Ok(slot.map(|slot| (slot, signer.defined_by)))
}
