//! The joint keys of the committee that secret votes use or will use.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use aegis_crypto::secret::JointKey;

use crate::tables::{
    Archive, ArchiveError, JointKeyRecord, KeyQueueRecord, KeyStage, ParameterRecord, Record, Transaction,
};
use crate::types::ProposalNo;

/// The parameter that allows secret votes. They stay an experiment until somebody outside the project has reviewed the
/// proofs.
pub const SECRET_BALLOTS_PARAMETER: &str = "experiments.secret_ballots";

/// The joint keys that somebody still needs.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct KeyStock {
    /// Whether the parameter allows secret votes. `None` if no decision has set it.
    pub(crate) parameter: Option<bool>,
    pub(crate) queue: KeyQueueRecord,
    pub(crate) keys: BTreeMap<u64, JointKeyRecord>,
}

impl KeyStock {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let keys = JointKeyRecord::all(archive)?.into_iter().map(|it| (it.id.number, it)).collect();
        Ok(Self {
            parameter: ParameterRecord::flag(archive, SECRET_BALLOTS_PARAMETER)?,
            queue: KeyQueueRecord::read(archive, ())?.unwrap_or_default(),
            keys,
        })
    }

    pub(crate) fn is_allowed(&self) -> bool {
        self.parameter.unwrap_or(self.queue.is_allowed_at_start)
    }

    pub(crate) fn put(&mut self, tx: &mut Transaction<'_>, joint_key: JointKeyRecord) {
        let number = joint_key.id.number;
        tx.put(number, &joint_key);
        self.keys.insert(number, joint_key);
    }

    /// Deletes the shares with this number. The seats then delete their secrets.
    pub(crate) fn delete(&mut self, tx: &mut Transaction<'_>, number: u64) {
        if self.keys.remove(&number).is_some() {
            tx.remove::<JointKeyRecord>(number);
        }
    }

    pub(crate) fn put_queue(&self, tx: &mut Transaction<'_>) {
        tx.put((), &self.queue);
    }

    pub(crate) fn get(&self, number: u64) -> Option<&JointKeyRecord> {
        self.keys.get(&number)
    }

    /// Deletes all records for which `is_useless` is true.
    pub(crate) fn delete_all(&mut self, tx: &mut Transaction<'_>, is_useless: impl Fn(&JointKeyRecord) -> bool) {
        self.keys.retain(|number, joint_key| {
            let is_useless = is_useless(joint_key);
            if is_useless {
                tx.remove::<JointKeyRecord>(*number);
            }
            !is_useless
        });
    }

    /// Returns the keys that a vote can use, the best one first. Votes survive more failures if more seats have shares.
    pub(crate) fn ready(&self) -> Vec<&JointKeyRecord> {
        let keys = self.keys.values();
        let mut ready: Vec<_> = keys.filter(|it| it.stage == KeyStage::Ready).collect();
        ready.sort_by_key(|it| (Reverse(it.confirmations.len()), it.is_share_wanted));
        ready
    }

    /// Returns the key that the next secret vote uses.
    pub(crate) fn next_key(&self) -> Option<JointKey> {
        self.ready().first()?.key()
    }

    /// Returns the shares of a key that is ready or in use.
    pub(crate) fn shares_of(&self, key: JointKey) -> Option<&JointKeyRecord> {
        self.keys.values().find(|it| !it.is_being_made() && it.key() == Some(key))
    }

    /// Returns the new shares of this key that the seats are making.
    pub(crate) fn new_shares_of(&self, joint_key: &JointKeyRecord) -> Option<&JointKeyRecord> {
        self.keys.values().find(|it| it.previous.as_ref().is_some_and(|previous| previous.id == joint_key.id))
    }

    /// Returns true if a secret vote is repeated as soon as a joint key is ready.
    pub(crate) fn is_awaited_by(&self, no: ProposalNo) -> bool {
        self.queue.waiting.iter().any(|round| round.proposal == no)
    }

    pub(crate) fn stop_waiting(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) {
        if self.is_awaited_by(no) {
            self.queue.waiting.retain(|round| round.proposal != no);
            self.put_queue(tx);
        }
    }

    /// Returns true if a secret vote uses a joint key.
    pub(crate) fn is_in_use(&self) -> bool {
        self.keys.values().any(|it| it.used_by().is_some())
    }

    /// Returns true if the seats have a signing key, or are making one.
    pub(crate) fn has_signing_key(&self) -> bool {
        self.keys.values().any(|it| it.id.is_for_signing())
    }

    /// Returns the new key for secret votes that the seats are making.
    pub(crate) fn being_made(&self) -> Option<&JointKeyRecord> {
        self.keys.values().find(|it| it.is_being_made() && it.previous.is_none() && !it.id.is_for_signing())
    }

    pub(crate) fn correct_time(&mut self, tx: &mut Transaction<'_>) {
        let now = tx.time;
        let ahead = self.keys.values().filter(|joint_key| joint_key.since > now).cloned();
        for joint_key in ahead.collect::<Vec<_>>() {
            self.put(tx, JointKeyRecord { since: now, ..joint_key });
        }
    }
}
