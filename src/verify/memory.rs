//! Remembers the results of checks that many bundles share.

use std::collections::HashMap;

use aegis_crypto::claims::AgentType;
use aegis_crypto::{Digest, Fingerprint};
use aegis_locks::Mutex;

/// A memory that has this many values forgets them all.
const REMEMBERED_MAX: usize = 100_000;

/// The results of checks, by a fingerprint of everything that the check has read.
#[derive(Debug)]
pub(crate) struct Remembered<T>(Mutex<HashMap<Fingerprint, T>>);

impl<T> Default for Remembered<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Clone> Remembered<T> {
    pub(crate) fn or_checked<E>(&self, input: Fingerprint, check: impl FnOnce() -> Result<T, E>) -> Result<T, E> {
        if let Some(known) = self.0.lock().get(&input) {
            return Ok(known.clone());
        }
        let (checked, mut values) = (check()?, self.0.lock());
        if values.len() >= REMEMBERED_MAX {
            values.clear();
        }
        values.insert(input, checked.clone());
        Ok(checked)
    }
}

#[derive(Debug, Default)]
pub(crate) struct VerifierMemory {
    /// The type, the weight and the time that the registrar has attested.
    pub(crate) keys: Remembered<(AgentType, String, Option<i64>)>,
    /// The size and the root of the log, and who has signed them.
    pub(crate) checkpoints: Remembered<(u64, Digest, String)>,
}
