//! Verifies many bundles of one cluster. They have the same voters and the same checkpoint, whose signatures are verified once.

use std::collections::HashMap;
use std::io::{Read, Seek};
use std::sync::{Arc, Mutex, PoisonError};

use aegis_crypto::claims::AgentType;
use aegis_crypto::{Digest, Fingerprint};
use aegis_ledger::{Founding, Genesis};

use crate::checks::{Check, Checks, VerifyError};
use crate::issued::Pin;
use crate::recount::{BundleFile, ProvenBundle};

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
        let values = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = values().get(&input) {
            return Ok(known.clone());
        }
        let (checked, mut values) = (check()?, values());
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

#[derive(Debug)]
pub struct BundleVerifier {
    genesis: Genesis,
    foundings: Vec<Founding>,
    memory: Arc<VerifierMemory>,
}

impl BundleVerifier {
    #[must_use]
    pub fn new(genesis: Genesis, foundings: Vec<Founding>) -> Self {
        Self { genesis, foundings, memory: Arc::default() }
    }

    /// Recounts a bundle, and checks its place in the log.
    ///
    /// # Errors
    /// The source cannot be read, or a check failed.
    pub fn verify(&self, source: impl Read + Seek + 'static) -> Result<ProvenBundle, VerifyError> {
        let mut made = Vec::<Check>::new();
        let checks = &mut Checks::new(&mut made);
        let bundle = BundleFile::open(checks, source)?.remembering(Arc::clone(&self.memory));
        let genesis = bundle.genesis(checks, Pin::Genesis(&self.genesis))?;
        let proven = bundle.recount(checks, &genesis, self.foundings.clone())?;
        proven.check_log(checks).map(|()| proven)
    }
}
