//! Applies the seats' contributions to threshold signatures. A contribution that is late or repeated has no effect.

use std::collections::BTreeMap;

use aegis_crypto::committee::SeatNo;
use aegis_crypto::evm::OwnerSignature;
use aegis_crypto::secret::{KeyRecord, NonceCommitment, SignatureShare, SigningSession};
use aegis_crypto::{Kid, SeatCount, Signatures};

use super::decided::{Signable, present_signer, refuse, signer};
use super::format::Message;
use crate::authority::forbidden;
use crate::memory::Ledger;
use crate::refusals::{Receipt, SignerFault};
use crate::secret::ActingKeys;
use crate::tables::{
    Archive, ArchiveError, CommandError, CommandResult, InvalidShareRecord, JointKeyRecord, KeyStage, OpenSession,
    Record, SafeOwners, SignatureRecord, SignerRecord, SigningProgress, SigningRecord, ThresholdSignature, Transaction,
    TrustRoot, epochs, key,
};
use crate::types::{
    AddressClaim, EventKind, JointKeyId, LedgerTime, Level, Principal, SeatSignature, SignatureId, SigningMessage,
    SigningStep,
};

/// Returns the shares with which the seats sign at present.
pub(crate) fn signing_shares(archive: &dyn Archive) -> Result<Option<JointKeyRecord>, ArchiveError> {
    let (first, mut shares) = (key::number(JointKeyId::FOR_SIGNING), None);
    JointKeyRecord::each(archive, &first, None, |_, joint_key| {
        if joint_key.stage == KeyStage::Signing {
            shares = Some(joint_key);
        }
        Ok(())
    })?;
    Ok(shares)
}

/// The records that a contribution changes.
#[derive(Default)]
pub(crate) struct ContributionEffect {
    signing: Option<SigningRecord>,
    /// The signature, if the signing is finished.
    signature: Option<ThresholdSignature>,
    signer: Option<SignerRecord>,
    /// An invalid share, and the key that has signed it.
    evidence: Option<(Kid, InvalidShareRecord)>,
}

impl ContributionEffect {
    pub(crate) const fn is_empty(&self) -> bool {
        self.signing.is_none() && self.signer.is_none()
    }
}

/// The result of a seat's share.
enum ShareResult {
    /// The share does not fit the session with these commitments.
    Invalid(BTreeMap<SeatNo, NonceCommitment>),
    Counted,
    Finished(ThresholdSignature),
}

/// Computes the effect of a contribution, without changing anything.
pub(crate) struct ContributionReader<'a> {
    pub(crate) archive: &'a dyn Archive,
    pub(crate) trust: &'a TrustRoot,
    pub(crate) signatures: &'a Signatures,
    pub(crate) now: LedgerTime,
    pub(crate) level: Level,
}

fn invalid() -> CommandError {
    refuse(SignerFault::InvalidMessage)
}

impl ContributionReader<'_> {
    pub(crate) fn effect_of(&self, message: &SigningMessage) -> Result<ContributionEffect, CommandError> {
        let effect = match message {
            SigningMessage::Step(step, signature) => self.step(step, signature)?,
            SigningMessage::OwnerSignature(id, signature) => self.owner_signature(*id, signature)?,
            SigningMessage::Address(claim, signature) => self.address(claim, signature)?,
        };
        Ok(effect.unwrap_or_default())
    }

    fn step(&self, step: &SigningStep, signature: &SeatSignature) -> Result<Option<ContributionEffect>, CommandError> {
        let (turn, seat) = (step.turn, step.turn.seat);
        let signing = SigningRecord::read(self.archive, turn.signature)?;
        let Some(mut signing) = signing.filter(|it| it.started == turn.started) else {
            return Ok(None);
        };
        let shares = signing_shares(self.archive)?.filter(|it| it.id == turn.key);
        let (Some(shares), SigningProgress::Joint(sessions)) = (shares.and_then(|it| it.record), &signing.progress)
        else {
            return Ok(None);
        };
        let mut sessions = sessions.clone().with_key(turn.key.number);
        if sessions.steps_of(seat) != turn.number || sessions.excluded.contains(&seat) {
            return Ok(None);
        }
        let kid = self.check_step(step, signature, &shares)?;
        // The seat's session may have ended since it made its share. Then only its next commitment counts.
        let result = match (step.share, sessions.session_of_mut(seat)) {
            (Some(share), Some(session)) => self.take_share(&signing, &shares, session, seat, share)?,
            _ => ShareResult::Counted,
        };
        let mut effect = ContributionEffect::default();
        match result {
            ShareResult::Finished(finished) => effect.signature = Some(finished),
            ShareResult::Invalid(commitments) => {
                sessions.exclude(seat);
                let record =
                    InvalidShareRecord { at: self.now, step: step.clone(), signature: *signature, commitments, shares };
                effect.evidence = self.level.keeps_invalid_shares().then_some((kid, record));
            }
            ShareResult::Counted => {
                if !sessions.commit(seat, step.commitment, shares.threshold(), self.now) {
                    return Ok(None);
                }
            }
        }
        signing.progress = SigningProgress::Joint(sessions);
        effect.signing = Some(signing);
        Ok(Some(effect))
    }

    /// Returns the thumbprint of the key that has signed a valid step.
    fn check_step(
        &self,
        step: &SigningStep,
        signature: &SeatSignature,
        shares: &KeyRecord,
    ) -> Result<Kid, CommandError> {
        let (seat, digest) = (step.turn.seat, step.digest());
        let keys = ActingKeys::of_holders(self.archive, self.trust, step.turn.key.epoch, self.level)?;
        let mut keys = keys.of_seat(seat);
        let signer = keys.find(|key| signature.verify(key, &digest, self.signatures).is_ok());
        let is_valid = shares.seats().any(|holder| holder == seat) && step.commitment.is_valid();
        Ok(signer.filter(|_| is_valid).ok_or_else(invalid)?.kid())
    }

    fn take_share(
        &self,
        signing: &SigningRecord,
        shares: &KeyRecord,
        open: &mut OpenSession,
        seat: SeatNo,
        share: SignatureShare,
    ) -> Result<ShareResult, CommandError> {
        let key = shares.key().signing_key(&signing.signer);
        let signable = Signable::recorded(self.archive, signing.id, signing.closing)?;
        let Message::Joint(message) = signable.message(Some(&key))? else {
            return Err(invalid());
        };
        let session =
            SigningSession::new(shares, &signing.signer, &open.commitments, &message).map_err(|_| invalid())?;
        if session.verify(seat, &share).is_err() {
            return Ok(ShareResult::Invalid(open.commitments.clone()));
        }
        open.shares.insert(seat, share);
        if open.shares.len() < open.commitments.len() {
            return Ok(ShareResult::Counted);
        }
        let signature = session.combine(&open.shares).map_err(|_| invalid())?;
        Ok(ShareResult::Finished(ThresholdSignature::Joint {
            key: key.into(),
            signature: SeatSignature::new(&signature),
        }))
    }

    fn owner_signature(
        &self,
        id: SignatureId,
        signature: &OwnerSignature,
    ) -> Result<Option<ContributionEffect>, CommandError> {
        let Some(mut signing) = SigningRecord::read(self.archive, id)? else {
            return Ok(None);
        };
        let signable = Signable::recorded(self.archive, id, signing.closing)?;
        let (
            Message::Owners { digest, owners, threshold },
            SigningProgress::Owners(signed),
            Signable::Request(decision),
        ) = (signable.message(None)?, &mut signing.progress, &signable)
        else {
            return Err(invalid());
        };
        let owner = signature.recover(&digest).filter(|it| owners.contains(it));
        if signed.insert(owner.ok_or_else(invalid)?, *signature).is_some() {
            return Ok(None);
        }
        let mut effect = ContributionEffect::default();
        if signed.len() >= threshold.into() {
            effect.signature = Some(ThresholdSignature::Owners(std::mem::take(signed)));
            if decision.decided.is_approved() {
                let document = &decision.decided.document;
                let mut signer = present_signer(self.archive, document, &decision.named)?;
                decision.format()?.record_signature(&mut signer, self.level);
                effect.signer = Some(signer);
            }
        }
        effect.signing = Some(signing);
        Ok(Some(effect))
    }

    fn address(
        &self,
        claim: &AddressClaim,
        signature: &SeatSignature,
    ) -> Result<Option<ContributionEffect>, CommandError> {
        let (seat_key, kid) = (claim.seat_key.public_key(), claim.seat_key.public_key().kid());
        let committee = epochs::newest(self.archive, self.trust)?;
        let seats = committee.map(|it| it.seats).unwrap_or_default();
        let is_seat = seats.iter().any(|seat| seat.public_key == claim.seat_key);
        let record = signer(self.archive, claim.space.as_ref(), &claim.signer)?;
        let lacks_address = |it: &SignerRecord| it.has_owner_keys && !it.addresses.contains_key(&kid);
        let Some(mut record) = record.filter(|it| is_seat && lacks_address(it)) else {
            return Ok(None);
        };
        let challenge = AddressClaim::challenge(&record.id, seat_key);
        let address = claim.proof.recover(challenge.as_bytes()).ok_or_else(invalid)?;
        let digest = AddressClaim::digest(&record.id, address);
        let is_signed = signature.verify(seat_key, &digest, self.signatures);
        is_signed.map_err(|_| invalid())?;
        record.addresses.insert(kid, (address, *signature));
        if record.owners.is_none() {
            // A new Safe is set up with all seats as its owners, and a quorum as its threshold.
            let all = seats.iter().map(|seat| record.address_of(seat));
            let threshold = SeatCount::new(seats.len()).map(SeatCount::quorum);
            let first = all.collect::<Option<_>>().zip(threshold);
            record.owners = first.map(|(owners, threshold)| SafeOwners { owners, threshold });
        }
        Ok(Some(ContributionEffect { signer: Some(record), ..ContributionEffect::default() }))
    }
}

impl Ledger {
    pub(crate) fn take_signing_message(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        message: &SigningMessage,
    ) -> CommandResult {
        if *principal != Principal::System {
            return Err(forbidden(principal, SignerFault::Contribute.into()).into());
        }
        let effect = ContributionReader {
            archive: &tx.with_changes(),
            trust: &self.trust,
            signatures: &self.signatures,
            now: tx.time,
            level: self.core.level,
        }
        .effect_of(message)?;
        if let Some(signer) = &effect.signer {
            tx.put((signer.space.as_ref(), &signer.name), signer);
        }
        if let Some((kid, evidence)) = &effect.evidence
            && tx.read::<InvalidShareRecord>(kid)?.is_none()
        {
            tx.put(kid, evidence);
        }
        match (effect.signing, effect.signature) {
            (None, _) => {}
            (Some(signing), None) => self.signers.put_signing(tx, &signing),
            (Some(signing), Some(signature)) => {
                self.signers.end_signing(tx, signing.id);
                let record = SignatureRecord { closing: signing.closing, signed_at: tx.time, signature };
                tx.put(signing.id, &record);
                let (proposal, signer) = (signing.id.proposal, signing.signer_name);
                self.add_event(tx, EventKind::SignatureMade { proposal, signer });
            }
        }
        Ok(Receipt::Done)
    }
}
