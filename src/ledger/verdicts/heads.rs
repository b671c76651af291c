//! The heads of the trees of verdicts, and the seats' signatures of them.
//!
//! The ledger fixes one head of a space at a time, so that all seats sign the same text. Once a quorum has signed it, the
//! next head covers all verdicts that were given meanwhile. A signature that is late or invalid changes nothing. It is not
//! refused, because its sender only looks at the tables.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use aegis_crypto::{Digest, PublicKey, SeatCount, SeatNo, dsse, merkle};
use serde::{Deserialize, Serialize};

use super::stored;
use super::tree::{VerdictLog, VerdictSubtrees, VerdictTree};
use crate::memory::Ledger;
use crate::refusals::Receipt;
use crate::tables::verdict::space_name;
use crate::tables::{
    Archive, ArchiveError, CommandResult, CommitteeRecord, CoreRecord, Genesis, Record, ScanOrder, Transaction, epochs,
    key, last_number, provable, record,
};
use crate::types::{LedgerTime, SeatSignature, SpaceId};

/// The DSSE payload type of a head.
const PAYLOAD_TYPE: &str = "application/vnd.aegis.verdicts.v1+json";

/// The text that a seat signs for the first `size` verdicts of a space.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerdictHead {
    pub cluster: Digest,
    pub epoch: u64,
    pub incarnation: u64,
    pub root: Digest,
    pub size: u64,
    pub space: Option<SpaceId>,
}

impl VerdictHead {
    pub fn signed_bytes(&self) -> Vec<u8> {
        let Self { cluster, epoch, incarnation, root, size, space } = self;
        let space = space_name(space.as_ref());
        let payload = format!(
            r#"{{"cluster":"{cluster}","epoch":"{epoch}","incarnation":"{incarnation}","root":"{root}","size":"{size}","space":"{space}"}}"#
        );
        dsse::pae(PAYLOAD_TYPE, payload.as_bytes())
    }

    /// Returns true if the tables prove that this head begins with the verdicts of an earlier one.
    pub fn extends(&self, archive: &dyn Archive, size: u64, root: &Digest) -> Result<bool, ArchiveError> {
        let tree = VerdictTree(archive, self.space.as_ref());
        let proof = provable(merkle::consistency_proof(&tree, size, self.size))?;
        Ok(proof.is_some_and(|proof| merkle::verify_consistency(size, root, self.size, &self.root, &proof).is_ok()))
    }
}

/// A seat's signature of the head with this size.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeadSignature {
    pub space: Option<SpaceId>,
    pub size: u64,
    pub seat: SeatNo,
    pub signature: SeatSignature,
}

/// The signatures of a head by the seats of one epoch, in one incarnation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedHead {
    pub(crate) epoch: u64,
    pub(crate) incarnation: u64,
    pub(crate) signatures: BTreeMap<SeatNo, SeatSignature>,
}

record!(SignedHead in SignedHeads, "signed head", key::verdict(space: Option<&'a SpaceId>, size: u64));

impl SignedHead {
    /// Returns the number of verdicts that are signed.
    pub(crate) fn newest_size(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<u64, ArchiveError> {
        let (from, mut size) = (key::of_space(space), Ok(0));
        archive.scan(
            Self::TABLE,
            &from,
            key::after_prefix(&from).as_deref(),
            ScanOrder::Descending,
            &mut |row_key, _| {
                size = last_number(row_key, Self::NAME);
                ControlFlow::Break(())
            },
        )?;
        size
    }

    /// Returns the first signed head that covers a verdict, and its size.
    pub(crate) fn covering(
        archive: &dyn Archive,
        space: Option<&SpaceId>,
        number: u64,
    ) -> Result<Option<(u64, Self)>, ArchiveError> {
        let (from, to, mut first) = (key::verdict(space, number), key::after_prefix(&key::of_space(space)), None);
        archive.scan(Self::TABLE, &from, to.as_deref(), ScanOrder::Ascending, &mut |row_key, value| {
            first = Some(last_number(row_key, Self::NAME).and_then(|size| Ok((size, Self::decode(value)?))));
            ControlFlow::Break(())
        })?;
        first.transpose()
    }
}

/// The head that the seats are signing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnsignedHead {
    space: Option<SpaceId>,
    size: u64,
    root: Digest,
    /// A seat's own clock must reach this time, since a leader could otherwise skip the waits of a decision.
    not_before: LedgerTime,
    signed: SignedHead,
}

record!(UnsignedHead in UnsignedHeads, "unsigned head", key::of_space(space: Option<&'a SpaceId>));

impl UnsignedHead {
    pub(super) fn of(space: Option<&SpaceId>, log: &VerdictLog, now: LedgerTime) -> Self {
        Self {
            space: space.cloned(),
            size: log.tree.size(),
            root: log.tree.root(),
            not_before: log.last_at().min(now),
            signed: SignedHead::default(),
        }
    }

    /// Lets each head wait for all unsigned verdicts of its space, as long as they could have taken under the right time.
    pub(crate) fn correct_all(tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        for mut head in Self::all(tx.before)? {
            let space = head.space.clone();
            let (log, mut end) = (tx.read::<VerdictLog>(space.as_ref())?.unwrap_or_default(), tx.time);
            for number in (SignedHead::newest_size(tx.before, space.as_ref())?..=log.tree.size()).skip(1) {
                if let Some(verdict) = tx.read::<VerdictSubtrees>((space.as_ref(), number))? {
                    end = end.max(stored(tx, verdict.proposal)?.waits_end_after(tx.before, tx.time)?);
                }
            }
            head.not_before = head.not_before.max(log.last_at()).min(end);
            tx.put(space.as_ref(), &head);
        }
        Ok(())
    }

    /// Returns the text to sign now, and drops the signatures of another epoch or incarnation.
    fn renew(&mut self, cluster: Digest, epoch: u64, incarnation: u64) -> VerdictHead {
        if (self.signed.epoch, self.signed.incarnation) != (epoch, incarnation) {
            self.signed = SignedHead { epoch, incarnation, signatures: BTreeMap::new() };
        }
        VerdictHead { cluster, epoch, incarnation, root: self.root, size: self.size, space: self.space.clone() }
    }
}

/// A head that lacks signatures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeadTask {
    pub head: VerdictHead,
    /// The seat of the key that has asked. `None` if it has none, has signed, or must wait for the next incarnation.
    pub seat: Option<SeatNo>,
    /// The seat waits until its own clock has reached this time.
    pub not_before: LedgerTime,
    /// The number of signatures that the head needs.
    pub quorum: usize,
}

pub fn head_tasks(archive: &dyn Archive, genesis: &Genesis, key: &PublicKey) -> Result<Vec<HeadTask>, ArchiveError> {
    let heads = UnsignedHead::all(archive)?;
    let Some(committee) = epochs::newest(archive, genesis.trust())? else {
        return Ok(Vec::new());
    };
    let core = CoreRecord::read(archive, ())?.unwrap_or_default();
    let mut seats = (0..=u8::MAX).map(SeatNo).zip(&committee.seats);
    let own = seats.find_map(|(no, seat)| (seat.public_key.public_key() == key).then_some(no));
    let task = |mut unsigned: UnsignedHead| HeadTask {
        head: unsigned.renew(genesis.cluster_id(), committee.epoch, core.incarnation),
        seat: own.filter(|own| !core.awaits_incarnation && !unsigned.signed.signatures.contains_key(own)),
        not_before: unsigned.not_before,
        quorum: quorum_of(&committee),
    };
    Ok(heads.into_iter().map(task).collect())
}

fn quorum_of(committee: &CommitteeRecord) -> usize {
    SeatCount::new(committee.seats.len()).map_or(usize::MAX, |seats| seats.quorum().into())
}

impl Ledger {
    pub(crate) fn take_head_signatures(&self, tx: &mut Transaction<'_>, all: Vec<HeadSignature>) -> CommandResult {
        for signature in all {
            self.take_head_signature(tx, signature)?;
        }
        Ok(Receipt::Done)
    }

    fn take_head_signature(&self, tx: &mut Transaction<'_>, signed: HeadSignature) -> Result<(), ArchiveError> {
        let HeadSignature { space, size, seat, signature } = signed;
        let space = space.as_ref();
        let unsigned = tx.read::<UnsignedHead>(space)?.filter(|it| it.size == size);
        let (Some(mut unsigned), Some(committee)) = (unsigned, self.committee()) else {
            return Ok(());
        };
        let head = unsigned.renew(self.trust.cluster_id, committee.epoch, self.core.incarnation);
        let key = committee.seats.get(usize::from(seat.0)).map(|seat| seat.public_key.public_key());
        if key.is_none_or(|key| self.signatures.verify(key, &head.signed_bytes(), &signature.to_bytes()).is_err()) {
            return Ok(());
        }
        unsigned.signed.signatures.entry(seat).or_insert(signature);
        if unsigned.signed.signatures.len() != quorum_of(committee) {
            tx.put(space, &unsigned);
            return Ok(());
        }
        tx.put((space, size), &unsigned.signed);
        match tx.read::<VerdictLog>(space)?.filter(|log| log.tree.size() > size) {
            Some(log) => {
                // The signatures may be from before a correction of the time, whose wait also holds for the later verdicts.
                let next = UnsignedHead::of(space, &log, tx.time);
                tx.put(space, &UnsignedHead { not_before: next.not_before.max(unsigned.not_before), ..next });
            }
            None => tx.remove::<UnsignedHead>(space),
        }
        Ok(())
    }
}
