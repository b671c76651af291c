//! The interface that each kind of signer implements.

use aegis_crypto::PublicKey;
use aegis_crypto::evm::Address;

use crate::documents::Document;
use crate::refusals::{Refusal, SignerFault};
use crate::results::FullResult;
use crate::tables::{FrozenTerms, SignerRecord, Statement, ThresholdSignature};
use crate::types::{LedgerTime, Level, Name, Outcome, Principal, ProposalNo};

/// The rules of one kind of signer. The pair of a signer's settings and a request implements them.
pub(crate) trait Format {
    /// Checks the request against the signer's settings. This runs at submission, and again in each seat.
    fn check(&self, document: &Document) -> Result<(), Refusal>;

    /// Returns the name of something that usually only one request of the signer can have, such as a nonce.
    fn slot(&self) -> Option<Vec<u8>> {
        None
    }

    /// Checks the request against the state of the ledger. This runs only at submission.
    fn admit(&self, _submission: &Submission<'_>) -> Result<(), Refusal> {
        Ok(())
    }

    /// Returns true if the message reports the outcome, whatever it is. The vote can then have any method, and the
    /// signer's `need` counts all who have voted.
    fn reports_outcome(&self) -> bool {
        false
    }

    /// Returns when the signing begins. The ledger asks this only for closings that decide the proposal.
    fn start(&self, decided: &Decided) -> Start {
        if decided.is_approved() { Start::Execute } else { Start::Never }
    }

    /// Builds the message. `key` is the signer's Ed25519 key, unless the seats sign as owners.
    fn message(&self, decided: &Decided, key: Option<&PublicKey>) -> Result<Message, Refusal>;

    /// Notes in the signer's record what follows from an approved request that the seats have signed.
    fn record_signature(&self, _signer: &mut SignerRecord, _level: Level) {}

    /// Returns the text that the other program reads.
    fn render(&self, decided: &Decided, signature: &ThresholdSignature) -> Result<String, Refusal>;
}

/// The circumstances under which a request is submitted.
pub struct Submission<'a> {
    pub author: &'a Principal,
    pub document: &'a Document,
    pub now: LedgerTime,
    pub level: Level,
    pub signer: &'a SignerRecord,
    /// The earlier request with the same slot, unless a change of the signer has made it useless.
    pub slot_taken_by: Option<ProposalNo>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    Never,
    /// The signing begins with the step `execute`, which waits for appeals and delays.
    Execute,
    /// The signing begins as soon as the certificate is recorded.
    Certificate,
}

/// A decision about a signer. Its certified statement covers the document, the terms and the result.
#[derive(Clone, Debug)]
pub struct Decided {
    pub signer: Name,
    pub statement: Statement,
    pub document: Document,
    /// The terms of the vote. `None` if voting never opened.
    pub terms: Option<FrozenTerms>,
    pub result: FullResult,
    /// Whether as many of its people have voted for it as the signer needs.
    pub has_support: bool,
}

impl Decided {
    pub fn is_approved(&self) -> bool {
        self.statement.outcome == Outcome::Approved && self.has_support
    }

    /// Returns the end of the appeal window and of the policy's delay.
    pub(crate) fn valid_from(&self) -> LedgerTime {
        let policy = self.terms.as_ref().map(|terms| &terms.policy);
        let delay_s = policy.map_or(0, |policy| policy.implementation_delay_s);
        self.statement.final_after.plus_s(delay_s)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// The seats make one Ed25519 signature of these bytes.
    Joint(Vec<u8>),
    /// Each seat that is one of the owners signs the digest with its own key.
    Owners { digest: [u8; 32], owners: Vec<Address>, threshold: u8 },
}

pub(super) fn check_lifetime(field: &str, lifetime_s: u32, max_s: u32) -> Result<(), Refusal> {
    if (1..=max_s).contains(&lifetime_s) {
        Ok(())
    } else {
        Err(Refusal::invalid(field, SignerFault::Lifetime { max_s }))
    }
}

pub(super) fn other_kind() -> Refusal {
    Refusal::invalid("content", SignerFault::OtherKind)
}
