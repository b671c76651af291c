//! Signers: named keys with which a quorum of seats signs in another program's format, but only after the signer's
//! people have decided. [`aegis_crypto::secret`] has the cryptography, and `docs/signer-format.md` the formats.
//!
//! 1. An owner submits a [definition](crate::SignerDefinition), and the people whom it names approve it.
//! 2. Anybody submits a [request](crate::SignatureRequest), on which the same people decide.
//! 3. The step `execute` starts the signing. Each seat verifies the certificates and documents of the definitions and of
//!    the request, and builds the message from them. It never signs bytes that it is given.
//! 4. The seats sign through the log, in [sessions]. The ledger stores only the signature.
//!
//! Each kind of signer has a file in which it implements [`format::Format`], and is listed in [`kind`].

pub(crate) mod ballot;
pub(crate) mod committee_change;
pub(crate) mod contributions;
pub(crate) mod decided;
pub(crate) mod definition;
pub(crate) mod file;
pub(crate) mod format;
pub(crate) mod jwt;
pub(crate) mod kind;
pub(crate) mod level_six;
pub(crate) mod lifecycle;
pub(crate) mod revocation;
pub(crate) mod safe;
pub(crate) mod sessions;
pub(crate) mod ssh;
pub(crate) mod subject;
pub(crate) mod submission;

pub(crate) use contributions::{ContributionReader, signing_shares};
pub(crate) use decided::{Signable, SignerDecision, refuse};
pub(crate) use definition::{SignerDefinition, decisions_signer_id, signer_id};
pub(crate) use format::Message;
pub(crate) use lifecycle::signer_defined_by;
pub(crate) use subject::SignerSubject;
pub(crate) use submission::signers;
