//! Stores which entries a seat has found to be backdated, since their votes may end after a restart.

use serde::{Deserialize, Serialize};

use super::{KeyPrefix, SafetyDisk};
use crate::backdating::BackdatedSpan;
use crate::error::ValidatorError;

#[derive(Serialize, Deserialize)]
enum BackdatedRecord {
    V1(Vec<BackdatedSpan>),
}

impl SafetyDisk {
    pub(crate) fn backdated(&self) -> Result<Vec<BackdatedSpan>, ValidatorError> {
        let Some(bytes) = self.store.committee_record(&self.key(KeyPrefix::Backdated, &[]))? else {
            return Ok(Vec::new());
        };
        let record = aegis_ledger::codec::decode(&bytes, "record of backdated entries");
        let BackdatedRecord::V1(spans) = record.map_err(aegis_ledger::ArchiveError::from)?;
        Ok(spans)
    }

    pub(crate) fn save_backdated(&self, spans: &[BackdatedSpan]) -> Result<(), ValidatorError> {
        let record = postcard::to_vec(&BackdatedRecord::V1(spans.to_vec())).expect("times are encodable");
        let change = (self.key(KeyPrefix::Backdated, &[]), Some(record.into()));
        self.write_all(vec![change]).map_err(ValidatorError::Backdated)
    }
}
