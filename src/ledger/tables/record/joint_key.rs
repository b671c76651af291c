//! The stored records of joint keys and secret votes.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_crypto::committee::SeatNo;
use aegis_crypto::secret::{Announcement, Ciphertexts, Deal, JointKey, KeyRecord, PartialDecryption};
use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::types::{JointKeyId, LedgerTime, Ordinal, ProposalNo, RoundCause, SeatSignature};

/// The shares of a joint key, while they are being made, ready or in use. The record is deleted when nobody needs it any
/// more.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JointKeyRecord {
    pub id: JointKeyId,
    pub stage: KeyStage,
    /// When the present stage began.
    pub since: LedgerTime,
    /// The number of seats that can decrypt together: a quorum of the committee.
    pub threshold: u8,
    /// The announcements, with the signatures of their seats.
    pub announcements: BTreeMap<SeatNo, (Announcement, SeatSignature)>,
    /// The deals that count. A deal against which there is a valid complaint is removed.
    pub deals: BTreeMap<SeatNo, Deal>,
    /// The result of the deals, once all of them are there.
    pub record: Option<KeyRecord>,
    /// The signatures of the seats that have confirmed [`Self::record`].
    pub confirmations: BTreeMap<SeatNo, SeatSignature>,
    /// The shares that these replace. `None` if the key is new.
    pub previous: Option<PreviousShares>,
    /// Whether a seat that has not confirmed the key has asked for a share since.
    pub is_share_wanted: bool,
}

/// A [`JointKeyRecord`] whose points are not decompressed, which takes most of the time of reading one.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct JointKeyOutline {
    pub id: JointKeyId,
    pub stage: KeyStage,
    since: LedgerTime,
    threshold: u8,
    announcements: BTreeMap<SeatNo, ([Digest; 2], SeatSignature)>,
    deals: BTreeMap<SeatNo, EncodedDeal>,
    record: Option<EncodedKeyRecord>,
    pub confirmations: BTreeMap<SeatNo, SeatSignature>,
    previous: Option<(JointKeyId, EncodedKeyRecord, u64)>,
    is_share_wanted: bool,
}

/// Points and scalars are encoded like digests.
type EncodedDeal = (SeatNo, Vec<Digest>, Digest, Vec<Digest>, [Digest; 3]);
type EncodedKeyRecord = (Digest, u8, BTreeMap<SeatNo, Digest>);

/// The shares of a key in use, whose holders deal new ones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviousShares {
    pub id: JointKeyId,
    pub record: KeyRecord,
    /// The epoch of the committee that has made the key.
    pub first_epoch: u64,
}

/// What happens with a joint key at present. The order of the variants is part of the stored format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum KeyStage {
    /// The seats announce their deals.
    Announcing,
    /// The seats deal.
    Dealing,
    /// The seats check their shares. They complain about wrong ones, or confirm the key.
    Confirming,
    /// A secret vote can use the key.
    Ready,
    /// The key belongs to the present round of this proposal.
    Used(ProposalNo),
    /// The seats make threshold signatures with the key.
    Signing,
}

/// The state of the seats' work on joint keys: the only record of its table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyQueueRecord {
    /// The number of the last joint key.
    pub last_key: u64,
    /// The secret votes that are repeated as soon as a joint key is ready.
    pub waiting: Vec<WaitingRound>,
    /// Whether the cluster was restored from a snapshot, and the new incarnation has not begun. Until then the seats
    /// make no keys: they may have made keys with the same numbers after the snapshot.
    pub is_suspended: bool,
    /// Whether an administrator has allowed secret votes before the first proposal.
    pub is_allowed_at_start: bool,
}

/// A secret vote that waits for a joint key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitingRound {
    pub proposal: ProposalNo,
    /// The closing of the previous round.
    pub(crate) closing: Ordinal,
    pub(crate) cause: RoundCause,
}

/// The sum of the encrypted ballots that count in a proposal's present round.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EncryptedSum(pub Ciphertexts);

/// The partial decryptions of a sealed round.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartialDecryptionsRecord {
    /// The shares with which they were made.
    pub shares: KeyRecord,
    /// One for each seat, in the order of their arrival.
    pub partial_decryptions: Vec<PartialDecryption>,
}

record!(JointKeyOutline in JointKeys, "joint key", key::number(number: u64));
record!(JointKeyRecord in JointKeys, "joint key", key::number(number: u64));
record!(KeyQueueRecord in KeyQueue, "queue for joint keys", key::only());
record!(EncryptedSum in EncryptedSums, "sum of encrypted ballots", key::proposal(no: ProposalNo));
record!(PartialDecryptionsRecord in PartialDecryptions, "partial decryptions", key::closing(ordinal: Ordinal));

impl JointKeyRecord {
    pub(crate) const fn is_used(&self) -> bool {
        matches!(self.stage, KeyStage::Used(_) | KeyStage::Signing)
    }

    /// The proposal whose present round has this key.
    pub(crate) const fn used_by(&self) -> Option<ProposalNo> {
        if let KeyStage::Used(no) = self.stage { Some(no) } else { None }
    }

    /// Returns true until the seats have confirmed the shares.
    pub const fn is_being_made(&self) -> bool {
        matches!(self.stage, KeyStage::Announcing | KeyStage::Dealing | KeyStage::Confirming)
    }

    /// The key to which the shares belong. `None` until the seats have dealt a new key.
    pub fn key(&self) -> Option<JointKey> {
        let previous = self.previous.as_ref().map(|previous| &previous.record);
        previous.or(self.record.as_ref()).map(KeyRecord::key)
    }

    /// The epoch of the committee that has made the key.
    pub(crate) fn first_epoch(&self) -> u64 {
        let previous = self.previous.as_ref();
        previous.map_or(self.id.epoch, |previous| previous.first_epoch)
    }

    /// Returns true if the seat has a share, and `collected` has no partial decryption that it has made with it.
    pub(crate) fn awaits_decryption_by(&self, seat: SeatNo, collected: Option<&PartialDecryptionsRecord>) -> bool {
        let collected = collected.filter(|it| Some(&it.shares) == self.record.as_ref());
        self.announcements.contains_key(&seat) && !collected.is_some_and(|it| it.has(seat))
    }
}

impl PartialDecryptionsRecord {
    pub(crate) fn has(&self, seat: SeatNo) -> bool {
        self.partial_decryptions.iter().any(|partial| partial.seat() == seat)
    }

    /// Returns true if there are enough to decrypt the sum.
    pub(crate) fn is_complete(&self) -> bool {
        self.partial_decryptions.len() >= usize::from(self.shares.threshold())
    }
}
