//! Verifies many bundles of one cluster. They have the same voters and the same checkpoint, whose signatures are verified once.

use std::io::{Read, Seek};
use std::sync::Arc;

use aegis_ledger::{Founding, Genesis};

use crate::checks::{Check, Checks, VerifyError};
use crate::issued::Pin;
use crate::memory::VerifierMemory;
use crate::recount::{BundleFile, ProvenBundle};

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
