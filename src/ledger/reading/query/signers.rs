//! Queries about signers and their signatures.

use aegis_crypto::committee::SeatNo;

use super::approval_rules::each_member;
use crate::documents::{ELECTORS_MAX, ProposalSettings};
use crate::memory::Signers;
use crate::secret::{KeyCertificate, joint_keys};
use crate::signers::{Signable, SignerDefinition, signing_shares};
use crate::tables::{
    AgentSummary, Archive, ArchiveError, Genesis, InvalidShareRecord, ProposalRecord, Record, SeatRecord,
    SignatureRecord, SignerRecord, SignerUse, SignersStateRecord, SigningProgress, SigningRecord, epochs, outcome_of,
};
use crate::types::{AgentId, LedgerTime, Name, ProposalNo, SeatName, SignatureId, SpaceId};

pub fn allows_signers(archive: &dyn Archive) -> Result<bool, ArchiveError> {
    Ok(Signers::read_settings(archive)?.is_allowed())
}

/// Returns the state that all signers share, or `None` if nobody has allowed or used signers.
pub fn signers_state(archive: &dyn Archive) -> Result<Option<SignersStateRecord>, ArchiveError> {
    SignersStateRecord::read(archive, ())
}

/// Returns the certificate of the signing key, or `None` until the seats have made the key.
pub fn signing_key(archive: &dyn Archive) -> Result<Option<KeyCertificate>, ArchiveError> {
    let key = signers_state(archive)?.and_then(|state| state.key);
    Ok(key.map(|(id, record, confirmations)| KeyCertificate { id, record, confirmations }))
}

/// Returns the present seats that have no share of the signing key, if the key would not survive the loss of another seat.
pub fn seats_needing_shares(archive: &dyn Archive, genesis: &Genesis) -> Result<Vec<SeatName>, ArchiveError> {
    let trust = genesis.trust();
    let Some((shares, present)) = signing_shares(archive)?.zip(epochs::newest(archive, trust)?) else {
        return Ok(Vec::new());
    };
    let (holders, seats) = (shares.confirming_seats(archive, trust)?, present.seats.into_iter());
    let (with, without): (Vec<_>, Vec<_>) = seats.partition(|seat| holders.contains(seat));
    Ok(if with.len() > shares.threshold.into() {
        Vec::new()
    } else {
        without.into_iter().map(|seat| seat.name).collect()
    })
}

/// Returns the present seats whose keys have signed an invalid share of a threshold signature, with the first such share.
pub fn invalid_shares(
    archive: &dyn Archive,
    genesis: &Genesis,
) -> Result<Vec<(SeatName, InvalidShareRecord)>, ArchiveError> {
    let mut found = Vec::new();
    for seat in epochs::newest(archive, genesis.trust())?.into_iter().flat_map(|it| it.seats) {
        let record = InvalidShareRecord::read(archive, &seat.public_key.public_key().kid())?;
        found.extend(record.map(|record| (seat.name, record)));
    }
    Ok(found)
}

/// Returns the signers of all spaces, also those that have ended.
pub fn all_signers(archive: &dyn Archive) -> Result<Vec<SignerRecord>, ArchiveError> {
    SignerRecord::all(archive)
}

/// Returns those of a signer's people who can vote at present.
pub fn signer_voters(archive: &dyn Archive, definition: &SignerDefinition) -> Result<Vec<AgentId>, ArchiveError> {
    let mut voters = Vec::new();
    for id in &definition.people {
        let agent = AgentSummary::read(archive, id)?;
        if agent.is_some_and(|agent| agent.can_vote_for_signer()) {
            voters.push(id.clone());
        }
    }
    Ok(voters)
}

/// Returns the first members of a signer's group who can vote, but are not among its people.
pub fn signer_newcomers(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    definition: &SignerDefinition,
) -> Result<Vec<AgentId>, ArchiveError> {
    let mut newcomers = Vec::new();
    if definition.group.is_none() {
        return Ok(newcomers);
    }
    each_member(archive, space, |agent| {
        let is_member = agent.is_in_any(definition.group.as_slice()) && agent.can_vote_for_signer();
        let is_new = is_member && definition.people.binary_search(&agent.id).is_err();
        if is_new && newcomers.len() < ELECTORS_MAX {
            newcomers.push(agent.id);
        }
        Ok(())
    })?;
    Ok(newcomers)
}

/// Returns the signer that a proposal asks for a signature.
pub fn requested_signer(archive: &dyn Archive, no: ProposalNo) -> Result<Option<Name>, ArchiveError> {
    let record = ProposalRecord::read(archive, no)?;
    let is_request = record.is_some_and(|it| it.signer_use == Some(SignerUse::Sign));
    let settings = <ProposalSettings as Record>::read(archive, no)?;
    let named = settings.and_then(|it| it.signer).filter(|_| is_request);
    Ok(named.map(|named| named.name))
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SignatureState {
    /// The signing has not begun, or the seats have given it up.
    NotStarted,
    Signing {
        missing_seats: Vec<SeatName>,
    },
    Signed {
        at: LedgerTime,
        /// The text for the other program. `None` if the proposal's text was erased.
        output: Option<String>,
    },
}

pub fn signature(archive: &dyn Archive, genesis: &Genesis, id: SignatureId) -> Result<SignatureState, ArchiveError> {
    if let Some(signed) = SignatureRecord::read(archive, id)? {
        let signable = Signable::recorded(archive, id, signed.closing);
        let output = signable.and_then(|signable| signable.render(&signed.signature));
        let (at, output) = (signed.signed_at, outcome_of(output)?.ok());
        return Ok(SignatureState::Signed { at, output });
    }
    let Some(signing) = SigningRecord::read(archive, id)? else {
        return Ok(SignatureState::NotStarted);
    };
    let missing = missing_seats(archive, genesis, signing)?.into_iter();
    let missing_seats = missing.map(|seat| seat.name).collect();
    Ok(SignatureState::Signing { missing_seats })
}

/// Returns the seats that have not done their part for a signature, or for the key that it needs.
fn missing_seats(
    archive: &dyn Archive,
    genesis: &Genesis,
    signing: SigningRecord,
) -> Result<Vec<SeatRecord>, ArchiveError> {
    let seats_of = |epoch, is_missing: &dyn Fn(SeatNo) -> bool| {
        let committee = epochs::committee(archive, genesis.trust(), epoch)?;
        let seats = (0..).map(SeatNo).zip(committee.into_iter().flat_map(|it| it.seats));
        let missing = seats.filter(|(no, _)| is_missing(*no));
        Ok(missing.map(|(_, seat)| seat).collect())
    };
    match signing.progress {
        SigningProgress::Joint(sessions) => {
            if let Some(shares) = signing_shares(archive)? {
                let ready = sessions.with_key(shares.id.number).unused;
                return seats_of(shares.id.epoch, &|seat| !ready.contains_key(&seat));
            }
            match joint_keys(archive)?.iter().find(|it| it.id.is_for_signing()) {
                Some(new) => seats_of(new.id.epoch, &|seat| new.waits_for(seat)),
                None => Ok(Vec::new()),
            }
        }
        SigningProgress::Owners(signed) => {
            let signer = match outcome_of(Signable::recorded(archive, signing.id, signing.closing))? {
                Ok(Signable::Request(decision)) => {
                    let space = decision.decided.document.space.as_ref();
                    SignerRecord::read(archive, (space, &decision.named.name))?
                }
                _ => None,
            };
            let committee = epochs::newest(archive, genesis.trust())?;
            let mut seats = committee.map(|it| it.seats).unwrap_or_default();
            let address = |seat: &SeatRecord| signer.as_ref()?.address_of(seat);
            seats.retain(|seat| address(seat).is_none_or(|it| !signed.contains_key(&it)));
            Ok(seats)
        }
    }
}
