//! Fetches and verifies the certificate of a closing that a server lists.

use aegis_answers::results::Decision;
use aegis_ledger::Statement;
use aegis_verify::EpochError;

use super::error::{SyncError, SyncResult};
use super::follower::Follower;
use super::intake::unverified_statement;
use super::source::{SourceServer, is_not_found};
use crate::store::disk::FileResult;
use crate::store::records::StoredCertificate;

/// A server's answer to a request for the certificate of a closing.
pub(super) enum CertificateAnswer {
    Found(Box<StoredCertificate>),
    /// A verified certificate has taken its place.
    Superseded,
    Absent,
}

/// Whether a closing takes the place of a listed one, so that nodes may no longer serve that.
pub(super) fn replaces(later: &Statement, listed: &Decision) -> bool {
    let is_named =
        |superseded: u64| superseded == listed.ordinal || (superseded > listed.ordinal && later.round == listed.round);
    later.proposal == *listed.proposal_id && later.supersedes.is_some_and(|it| is_named(it.0))
}

impl Follower {
    pub(super) fn fetch_certificate(&self, server: &SourceServer, listed: &Decision) -> SyncResult<CertificateAnswer> {
        let mut answer = CertificateAnswer::Absent;
        for target in server.certificates(listed) {
            let envelope = match self.network.wait(server.ahead.fetch(&target))? {
                Ok(fetched) => fetched.body,
                Err(error) if is_not_found(&error) || error.refusal() == Some("superseded") => {
                    continue;
                }
                Err(error) => return Err(error.into()),
            };
            let is_other = unverified_statement(&envelope).is_some_and(|it| it.ordinal.0 != listed.ordinal);
            match self.verified(server, &envelope) {
                Ok(other) if is_other && replaces(&other.statement, listed) => answer = CertificateAnswer::Superseded,
                // A later closing can have a later committee, which the list has not come to yet.
                Ok(_) | Err(SyncError::UnknownEpoch { .. }) if is_other => {}
                Ok(certificate) => {
                    check_listed(server, listed, &certificate.statement)?;
                    return Ok(CertificateAnswer::Found(Box::new(certificate)));
                }
                Err(error) => return Err(error),
            }
        }
        Ok(answer)
    }

    pub(super) fn verified(&self, server: &SourceServer, envelope: &[u8]) -> SyncResult<StoredCertificate> {
        match self.state.current.committees.epochs().verify(envelope) {
            Ok(decision) => Ok(StoredCertificate {
                envelope: decision.certificate.to_envelope(&decision.committee.committee),
                statement: decision.statement,
            }),
            Err(EpochError::Unknown { epoch, .. }) => Err(SyncError::UnknownEpoch { epoch }),
            Err(error) => Err(server.sent_invalid("a certificate", &error)),
        }
    }

    /// Whether the copy has a certificate that [`replaces`] a closing.
    pub(super) fn has_successor(&self, listed: &Decision) -> FileResult<bool> {
        let closings = &self.state.current.closings;
        for ordinal in closings.proposal(*listed.proposal_id)?.closings {
            let closing = closings.get(ordinal)?;
            if closing.is_some_and(|it| it.statement().is_some_and(|later| replaces(later, listed))) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// Fails if an item of a server's list differs from the closing's certificate.
pub(super) fn check_listed(server: &SourceServer, listed: &Decision, it: &Statement) -> SyncResult<()> {
    let said = (*listed.proposal_id, listed.round, listed.index, listed.closed_at.0);
    if said == (it.proposal, it.round, it.index.0, it.closed_at) && listed.outcome == it.outcome {
        Ok(())
    } else {
        Err(server.sent("a list of decisions", format!("it differs from the certificate of {}", it.proposal)))
    }
}
