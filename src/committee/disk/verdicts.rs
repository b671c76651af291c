//! Records the newest head of verdicts that a seat has signed in each space, so that it never signs two histories.

use aegis_crypto::Digest;
use aegis_ledger::{VerdictHead, key};
use bytes::Bytes;

use super::{KeyPrefix, SafetyDisk};
use crate::error::ValidatorError;

impl SafetyDisk {
    /// Returns the size and the root of the newest head that the seat has signed in the space and incarnation of this one.
    pub(crate) fn head_before(&self, head: &VerdictHead) -> Result<Option<(u64, Digest)>, ValidatorError> {
        let record = self.store.committee_record(&self.name_of_head(head))?;
        record.map(|record| super::decode(&record, "verdicts")).transpose()
    }

    pub(crate) fn save_heads<'h>(&self, heads: impl Iterator<Item = &'h VerdictHead>) -> Result<(), ValidatorError> {
        let records = heads.map(|head| (self.name_of_head(head), Some(super::encode(&(head.size, head.root)))));
        self.write_all(records.collect()).map_err(ValidatorError::Verdicts)
    }

    fn name_of_head(&self, head: &VerdictHead) -> Bytes {
        self.key(KeyPrefix::VerdictHead, &key::verdict(head.space.as_ref(), head.incarnation))
    }
}
