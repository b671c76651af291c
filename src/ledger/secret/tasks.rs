//! What a seat should do next for joint keys and secret votes.

use aegis_crypto::committee::SeatNo;
use aegis_crypto::secret::{Ciphertexts, Deal, JointKey, KeyRecord, KeySecret, KeySetup, KeyShare, WrongShare};
use aegis_crypto::{Digest, PublicKey};

use super::verified::KeyVerifier;
use crate::memory::Ledger;
use crate::secret::SealedSum;
use crate::tables::{
    Archive, ArchiveError, Change, CoreRecord, Genesis, JointKeyOutline, JointKeyRecord, KeyStage,
    PartialDecryptionsRecord, ProposalRecord, Record, Table, TrustRoot, epochs,
};
use crate::types::{JointKeyId, ProposalNo};

/// What a seat should do next for a joint key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeatTask {
    /// The joint key to which the task belongs. The seat has one [`KeySecret`] for each key.
    pub key: JointKeyId,
    /// The seat's number in the committee of the key's epoch. For [`SeatAction::Reshare`], it is the number that the
    /// seat has in the epoch of its share.
    pub seat: SeatNo,
    pub action: SeatAction,
}

/// A seat's next action. All except [`Self::Announce`] and [`Self::AskForShare`] need the secret that the seat has
/// announced. A seat that has lost the secret should do nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SeatAction {
    /// Generate a secret, store it, and submit [`JointKeyStep::Announce`](crate::types::joint_key::JointKeyStep::Announce).
    Announce { threshold: u8 },
    /// Submit [`JointKeyStep::Deal`](crate::types::joint_key::JointKeyStep::Deal).
    Deal { setup: KeySetup },
    /// Submit a [deal of the share](Deal::reshare) that the seat has under the id `previous`, unless the seat has sealed
    /// or decrypted ballots with this key.
    Reshare { setup: Box<KeySetup>, previous: JointKeyId, shares: DealtShares },
    /// Submit [`JointKeyStep::AskForShare`](crate::types::joint_key::JointKeyStep::AskForShare).
    AskForShare,
    /// Submit [`JointKeyStep::Complain`](crate::types::joint_key::JointKeyStep::Complain) about the first
    /// [wrong deal](DealtShares::wrong_deal). If there is none, submit
    /// [`JointKeyStep::Confirm`](crate::types::joint_key::JointKeyStep::Confirm).
    CheckShares {
        shares: DealtShares,
        /// The digest to confirm.
        record: Digest,
    },
    /// Submit [`Command::Decrypt`](crate::Command::Decrypt). Before that, store the context. Never use the same joint
    /// key with another context, even if the ledger asks for it: two sums under one key can reveal single ballots.
    Decrypt {
        proposal: ProposalNo,
        shares: DealtShares,
        sums: Ciphertexts,
        /// The context of the [`PartialDecryption`](aegis_crypto::secret::PartialDecryption).
        context: Digest,
    },
}

/// The deals that make up a joint key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DealtShares {
    /// The key to which the deals add up.
    pub key: JointKey,
    pub setup: KeySetup,
    pub deals: Vec<Deal>,
}

impl DealtShares {
    /// Returns the first deal that has no valid share for the seat.
    pub fn wrong_deal(&self, seat: SeatNo, secret: &KeySecret) -> Option<&Deal> {
        self.deals.iter().find(|deal| deal.check_share(&self.setup, seat, secret).is_err())
    }

    /// Returns the share with which the seat decrypts.
    /// Fails if a deal has no valid share for the seat.
    pub fn share(&self, seat: SeatNo, secret: &KeySecret) -> Result<KeyShare, WrongShare> {
        KeyShare::from_deals(&self.setup, &self.deals, seat, secret)
    }
}

/// Returns the joint keys whose secrets the seats still need. They should delete all others.
pub fn joint_keys(archive: &dyn Archive) -> Result<Vec<JointKeyRecord>, ArchiveError> {
    JointKeyRecord::all(archive)
}

/// Like [`joint_keys`], and much faster.
pub fn joint_key_outlines(archive: &dyn Archive) -> Result<Vec<JointKeyOutline>, ArchiveError> {
    JointKeyOutline::all(archive)
}

/// Returns the joint key of a proposal's present round.
pub(super) fn joint_key_of(archive: &dyn Archive, no: ProposalNo) -> Result<Option<JointKeyRecord>, ArchiveError> {
    let used = joint_key_outlines(archive)?.into_iter().find(|it| it.stage == KeyStage::Used(no));
    used.map_or(Ok(None), |used| JointKeyRecord::read(archive, used.id.number))
}

/// Returns what the seat with this key should do next, at most one task for each joint key. Decryptions come first,
/// since voters wait for them. `sums` are from the seat's own recounts; without one, it reads all ballots of the round.
pub fn seat_tasks(
    archive: &dyn Archive,
    genesis: &Genesis,
    seat_key: &PublicKey,
    sums: &[SealedSum],
) -> Result<Vec<SeatTask>, ArchiveError> {
    let mut keys = joint_keys(archive)?;
    keys.sort_by_key(|key| !key.is_used());
    let mut tasks = Vec::new();
    let (trust, level) = (genesis.trust(), CoreRecord::read(archive, ())?.unwrap_or_default().level);
    for joint_key in &keys {
        let is_dealing = joint_key.stage == KeyStage::Dealing;
        let acting = joint_key.acting_keys(archive, (trust, level), is_dealing)?;
        let Some(seat) = acting.seat_of(seat_key) else {
            continue;
        };
        let verifier = KeyVerifier { archive, trust, joint_key, sums };
        if let Some(action) = action(&verifier, seat)? {
            let key = joint_key.id;
            tasks.push(SeatTask { key, seat, action });
        }
    }
    Ok(tasks)
}

impl Ledger {
    /// Returns true if the seats may have new tasks after these changes.
    #[expect(clippy::wildcard_enum_match_arm, reason = "it only wakes this node's seat")]
    pub fn gives_seat_tasks(&self, changes: &[Change]) -> bool {
        changes.iter().any(|change| match change.table {
            Table::JointKeys | Table::Signings | Table::SignersState | Table::Committees => true,
            Table::Certificates => {
                let mut secret_votes = self.key_stock.keys.values().filter_map(JointKeyRecord::used_by);
                secret_votes.any(|no| self.agenda.voting(no).is_none())
            }
            _ => false,
        })
    }
}

fn action(verifier: &KeyVerifier<'_>, seat: SeatNo) -> Result<Option<SeatAction>, ArchiveError> {
    let joint_key = verifier.joint_key;
    if joint_key.lacks_share_of(seat) {
        return Ok(Some(SeatAction::AskForShare));
    }
    Ok(Some(match joint_key.stage {
        KeyStage::Used(proposal) => return decryption(verifier, proposal, seat),
        _ if !joint_key.waits_for(seat) => return Ok(None),
        KeyStage::Announcing => SeatAction::Announce { threshold: joint_key.threshold },
        KeyStage::Dealing => deal(verifier)?,
        KeyStage::Confirming | KeyStage::Ready | KeyStage::Signing => {
            let (shares, record) = dealt_shares(verifier)?;
            let record = joint_key.digest_to_confirm(&record);
            SeatAction::CheckShares { shares, record }
        }
    }))
}

fn dealt_shares(verifier: &KeyVerifier<'_>) -> Result<(DealtShares, KeyRecord), ArchiveError> {
    let setup = verifier.setup()?;
    let (deals, record) = verifier.deals(&setup)?;
    let key = record.key();
    Ok((DealtShares { key, setup, deals }, record))
}

/// Returns the verified deals of a key with which the seats sign. The newest committee must descend from the one that
/// has made the key, since administrators must not get signatures by appointing a committee.
pub(crate) fn shares_for_signing(
    archive: &dyn Archive,
    trust: &TrustRoot,
    joint_key: &JointKeyRecord,
) -> Result<(DealtShares, KeyRecord), ArchiveError> {
    let verifier = KeyVerifier { archive, trust, joint_key, sums: &[] };
    verifier.require(joint_key.id.is_for_signing().then_some(()), "purpose")?;
    let newest = verifier.require(epochs::newest(archive, trust)?, "committee")?;
    verifier.committee(newest.epoch)?;
    dealt_shares(&verifier)
}

fn deal(verifier: &KeyVerifier<'_>) -> Result<SeatAction, ArchiveError> {
    let setup = verifier.setup()?;
    let Some(previous) = &verifier.joint_key.previous else {
        return Ok(SeatAction::Deal { setup });
    };
    let held = JointKeyRecord::read(verifier.archive, previous.id.number)?;
    // The new seats must descend from the committee that the seat's own secret is bound to.
    let new = &verifier.joint_key.id;
    let held = held.filter(|held| held.id.committee == new.committee);
    let held = held.filter(|held| held.id.is_for_signing() == new.is_for_signing());
    let joint_key = &verifier.require(held, "previous shares")?;
    let (shares, _) = dealt_shares(&KeyVerifier { joint_key, ..*verifier })?;
    Ok(SeatAction::Reshare { setup: Box::new(setup), previous: joint_key.id, shares })
}

/// Returns `None` if the committee has not certified yet which ballots count, if the seat has no share, or if it has
/// already decrypted the sum.
fn decryption(
    verifier: &KeyVerifier<'_>,
    proposal: ProposalNo,
    seat: SeatNo,
) -> Result<Option<SeatAction>, ArchiveError> {
    let (archive, joint_key) = (verifier.archive, verifier.joint_key);
    let record = ProposalRecord::read(archive, proposal)?;
    let Some((sealed, record)) = record.and_then(|it| Some((it.sealed_by()?, it))) else {
        return Ok(None);
    };
    let collected = PartialDecryptionsRecord::read(archive, sealed)?;
    if !joint_key.awaits_decryption_by(seat, collected.as_ref()) {
        return Ok(None);
    }
    verifier.require((!joint_key.id.is_for_signing()).then_some(()), "purpose")?;
    let (shares, key_record) = dealt_shares(verifier)?;
    let (sums, context) = verifier.sealed_sum(&record, sealed, &key_record)?;
    Ok(Some(SeatAction::Decrypt { proposal, shares, sums, context }))
}
