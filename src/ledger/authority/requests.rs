//! Idempotency keys: a request that is repeated within a day gets the first answer again and has no further effect.
//!
//! Answers are stored by principal and key. Another table, sorted by time, tells when they expire. Each request with an
//! idempotency key also deletes a few expired answers, so no separate cleanup is needed.

use std::ops::ControlFlow;

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::authority::signed::REQUEST_KEPT_S;
use crate::memory::Ledger;
use crate::refusals::{Answer, Refusal};
use crate::tables::{ArchiveError, Record, RequestRecord, ScanOrder, Table, Transaction, key};
use crate::types::{LedgerTime, Principal};

/// The longest idempotency key, in bytes. It has room for the longest `Idempotency-Key` header or `jti` and the prefix
/// that the API adds. A longer key would not fit into a key of the tables.
pub const REQUEST_KEY_BYTES_MAX: usize = 256;
/// How many expired answers a request deletes. Each request adds only one, so the table shrinks again.
const EXPIRIES_PER_REQUEST: usize = 4;

impl Ledger {
    /// Returns the first answer to a request that is repeated.
    pub(crate) fn stored_answer(
        &self,
        tx: &Transaction<'_>,
        principal: &Principal,
        request: Option<&RequestKey>,
    ) -> Result<Option<Answer>, ArchiveError> {
        let Some(request) = request else {
            return Ok(None);
        };
        let Some(record) = RequestRecord::read(tx.before, (principal, &request.key))? else {
            return Ok(None);
        };
        if record.expires() <= tx.time {
            return Ok(None);
        }
        if record.body == request.body {
            return Ok(Some(record.answer));
        }
        let refusal = Refusal::IdempotencyMismatch { key: request.key.clone() };
        Ok(Some(self.answer(tx, Err(refusal))))
    }
}

/// Stores the answer to a request.
pub(crate) fn store_answer(
    tx: &mut Transaction<'_>,
    principal: &Principal,
    request: RequestKey,
    answer: &Answer,
) -> Result<(), ArchiveError> {
    let mut expired = Vec::new();
    let end = key::number(tx.time.plus_ms(1).0);
    tx.before.scan(Table::RequestExpiry, &[], Some(&end), ScanOrder::Ascending, &mut |found, _| {
        expired.push(found.to_vec());
        if expired.len() < EXPIRIES_PER_REQUEST { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    })?;
    for expiry in expired {
        forget(tx, expiry)?;
    }
    let record_key = key::request(principal, &request.key);
    let record = RequestRecord { body: request.body, answer: answer.clone() };
    tx.mark(Table::RequestExpiry, key::request_expiry(record.expires(), &record_key));
    tx.put_row(record_key, &record);
    Ok(())
}

/// Deletes an expiry and the answer to which it belongs. If the idempotency key was used again in the meantime, the
/// answer is newer and has an expiry of its own, so it is kept.
fn forget(tx: &mut Transaction<'_>, expiry: Vec<u8>) -> Result<(), ArchiveError> {
    if let Some((expires, request)) = expiry.split_first_chunk::<8>() {
        let expires = LedgerTime(u64::from_be_bytes(*expires));
        let record = tx.read_row::<RequestRecord>(request)?;
        if record.is_some_and(|record| record.expires() == expires) {
            tx.delete(Table::Requests, request.to_vec());
        }
    }
    tx.delete(Table::RequestExpiry, expiry);
    Ok(())
}

impl RequestRecord {
    /// Returns the time from which the key can be used for another request.
    fn expires(&self) -> LedgerTime {
        self.answer.expires()
    }
}

impl Answer {
    /// Returns the time from which a repetition of the request no longer gets this answer.
    pub fn expires(&self) -> LedgerTime {
        self.time.plus_s(REQUEST_KEPT_S).plus_ms(1)
    }
}

impl RequestKey {
    pub(crate) fn fits(&self) -> bool {
        self.key.len() <= REQUEST_KEY_BYTES_MAX
    }
}

/// Identifies a request. Repeating it within 24 hours of ledger time returns the first answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestKey {
    /// The client's `Idempotency-Key`, or one that the node chose when it received the request. At most
    /// [`REQUEST_KEY_BYTES_MAX`](crate::REQUEST_KEY_BYTES_MAX) bytes.
    pub key: String,
    /// The digest of the request's body. The same key with another body is refused.
    pub body: Digest,
}
