//! Checks whether the ledger lacks a seat's contribution to a joint key or to a decryption. If it does for long, the
//! leader drops it.

use aegis_crypto::Signatures;
use aegis_crypto::secret::PartialDecryption;

use super::tasks::joint_key_of;
use crate::tables::{
    Archive, ArchiveError, CoreRecord, EncryptedSum, Genesis, JointKeyRecord, PartialDecryptionsRecord, ProposalRecord,
    Record, statement,
};
use crate::types::{JointKeyMessage, JointKeyStep, ProposalNo};

/// Returns true if the message is valid, and its joint key waits for it.
pub(crate) fn awaits_message(
    archive: &dyn Archive,
    genesis: &Genesis,
    message: &JointKeyMessage,
) -> Result<bool, ArchiveError> {
    let Some(joint_key) = JointKeyRecord::read(archive, message.key)? else {
        return Ok(false);
    };
    let is_wanted = match message.step {
        JointKeyStep::AskForShare => joint_key.lacks_share_of(message.seat),
        JointKeyStep::Announce(_) | JointKeyStep::Deal(_) | JointKeyStep::Complain(_) | JointKeyStep::Confirm(_) => {
            joint_key.waits_for(message.seat)
        }
    };
    let now = joint_key.since;
    let rules = (genesis.trust(), CoreRecord::read(archive, ())?.unwrap_or_default().level);
    Ok(is_wanted
        && joint_key.is_signed(archive, rules, message, &Signatures::default())?
        && joint_key.clone().take(message.clone(), now).is_ok())
}

/// Returns true if the partial decryption is valid, and the sealed round waits for it.
pub(crate) fn awaits_decryption(
    archive: &dyn Archive,
    no: ProposalNo,
    partial: &PartialDecryption,
) -> Result<bool, ArchiveError> {
    let record = ProposalRecord::read(archive, no)?;
    let joint_key = joint_key_of(archive, no)?;
    let Some((sealed, joint_key)) = record.and_then(|it| it.sealed_by()).zip(joint_key) else {
        return Ok(false);
    };
    let collected = PartialDecryptionsRecord::read(archive, sealed)?;
    let context = statement::certified_digest(archive, sealed)?;
    let sum = EncryptedSum::read(archive, no)?;
    let Some(((shares, context), sum)) = joint_key.record.as_ref().zip(context).zip(sum) else {
        return Ok(false);
    };
    Ok(joint_key.awaits_decryption_by(partial.seat(), collected.as_ref())
        && partial.verify(shares, &sum.0, &context).is_ok())
}
