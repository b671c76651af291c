//! The tasks of a seat for threshold signatures, and the checks that it makes before it signs.
//!
//! The tables only tell the seat where to look. It believes the genesis document, the certificates that descend from it,
//! and the documents and results whose digests these certificates contain.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::committee::SeatNo;
use aegis_crypto::secret::{JointKey, KeyRecord, NonceCommitment};
use aegis_crypto::{Certificate, Digest, PublicKey};

use super::succession::is_proven;
use crate::reading::query::certified::certificate;
use crate::refusals::{Refusal, SignerFault};
use crate::secret::{ActingKeys, DealtShares, shares_for_signing};
use crate::signers::{
    Message, Signable, SignerDecision, SignerSubject, decisions_signer_id, refuse, signer_id, signing_shares,
};
use crate::tables::{
    Archive, ArchiveError, CommandError, CommitteeRecord, CoreRecord, Genesis, JointKeyRecord, ProposalRecord, Record,
    SigningProgress, SigningRecord, Statement, Table, epochs, key, outcome_of,
};
use crate::types::{JointKeyId, LogIndex, Ordinal, ProposalNo, SignatureId, SigningTurn};

/// A seat's part in an unfinished signature.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SigningTask {
    pub signature: SignatureId,
    pub started: LogIndex,
    /// The closing on which the message is based.
    pub closing: Ordinal,
    pub action: SigningAction,
}

/// A seat that has lost the nonces of its commitment sends a new commitment instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SigningAction {
    /// Send a commitment.
    Commit(SigningTurn),
    /// Keep the nonces of this commitment, which is in no session yet.
    Wait(SigningTurn, NonceCommitment),
    /// Send a share for the session with these commitments, and the next commitment.
    Sign(SigningTurn, BTreeMap<SeatNo, NonceCommitment>),
    /// Sign with the seat's own key for this signer, if its address is one of the owners.
    SignAsOwner,
}

impl SigningAction {
    /// Returns the turn of the seat's next step, or `None` if it signs as an owner.
    pub const fn turn(&self) -> Option<SigningTurn> {
        match self {
            Self::Commit(turn) | Self::Wait(turn, _) | Self::Sign(turn, _) => Some(*turn),
            Self::SignAsOwner => None,
        }
    }
}

/// Returns the tasks of the seat with this key, one for each unfinished signature in which it takes part.
pub fn signing_tasks(
    archive: &dyn Archive,
    genesis: &Genesis,
    seat_key: &PublicKey,
) -> Result<Vec<SigningTask>, ArchiveError> {
    let signings = SigningRecord::all(archive)?;
    if signings.is_empty() {
        return Ok(Vec::new());
    }
    let trust = genesis.trust();
    let mut seats = epochs::newest(archive, trust)?.into_iter().flat_map(|it| it.seats);
    let is_seat = seats.any(|seat| seat.public_key.public_key() == seat_key);
    let mut holder = None;
    if let Some(shares) = signing_shares(archive)? {
        let level = CoreRecord::read(archive, ())?.unwrap_or_default().level;
        let seat = ActingKeys::of_holders(archive, trust, shares.id.epoch, level)?.seat_of(seat_key);
        let seat = seat.filter(|seat| shares.announcements.contains_key(seat));
        holder = seat.map(|seat| (shares.id, seat));
    }
    let task = |signing: SigningRecord| {
        let action = match signing.progress {
            SigningProgress::Owners(_) => is_seat.then_some(SigningAction::SignAsOwner)?,
            SigningProgress::Joint(sessions) => {
                let (key, seat) = holder?;
                let sessions = sessions.with_key(key.number);
                let turn = SigningTurn {
                    signature: signing.id,
                    started: signing.started,
                    key,
                    seat,
                    number: sessions.steps_of(seat),
                };
                match (sessions.session_of(seat), sessions.unused.get(&seat)) {
                    _ if sessions.excluded.contains(&seat) => return None,
                    (Some(session), _) => SigningAction::Sign(turn, session.commitments.clone()),
                    (None, Some(commitment)) => SigningAction::Wait(turn, *commitment),
                    (None, None) => SigningAction::Commit(turn),
                }
            }
        };
        Some(SigningTask { signature: signing.id, started: signing.started, closing: signing.closing, action })
    };
    Ok(signings.into_iter().filter_map(task).collect())
}

/// Returns the verified deals of the signing key, and their sum. Fails if the tables are forged, and returns `None` if
/// they no longer have these shares.
pub fn verified_signing_shares(
    archive: &dyn Archive,
    genesis: &Genesis,
    id: &JointKeyId,
) -> Result<Option<(DealtShares, KeyRecord)>, ArchiveError> {
    let shares = JointKeyRecord::read(archive, id.number)?.filter(|shares| shares.id == *id);
    let verify = |shares| shares_for_signing(archive, genesis.trust(), &shares);
    shares.map(verify).transpose()
}

/// Returns the digests of the stored committees that have no valid proof. In honest tables, these are the committees that
/// administrators have founded below level 6, since the ledger did not store their statements.
pub fn unproven_committees(archive: &dyn Archive, genesis: &Genesis) -> Result<BTreeSet<Digest>, ArchiveError> {
    let mut unproven = BTreeSet::new();
    let mut committees = Vec::new();
    CommitteeRecord::each(archive, &[], None, |row_key, record| {
        committees.push((row_key == key::number(record.epoch), record));
        Ok(())
    })?;
    for (is_in_place, record) in committees {
        if !is_in_place || !is_proven(archive, genesis, &record)? {
            unproven.insert(digest_of(&record));
        }
    }
    Ok(unproven)
}

/// Returns the digests of the committees that administrators have founded.
pub fn founded_committees(archive: &dyn Archive) -> Result<BTreeSet<Digest>, ArchiveError> {
    let committees = later_committees(archive)?.into_iter();
    let founded = committees.filter(|(_, is_founded)| *is_founded);
    Ok(founded.map(|(record, _)| digest_of(&record)).collect())
}

/// Returns true if each founded committee is `known`, or has a quorum of seats from the last committee that is known or
/// certified. Administrators could otherwise take a Safe, by appointing its owners beside a quorum of their own seats.
pub fn foundings_keep_seats(
    archive: &dyn Archive,
    genesis: &Genesis,
    known: &BTreeSet<Digest>,
) -> Result<bool, ArchiveError> {
    let mut trusted = genesis.seats().to_vec();
    for (record, is_founded) in later_committees(archive)? {
        if !is_founded || known.contains(&digest_of(&record)) {
            trusted = record.seats;
            continue;
        }
        let keys = record.seats.iter().map(|seat| seat.public_key);
        let kept = keys.filter(|key| trusted.iter().any(|seat| seat.public_key == *key));
        let (kept, committee) = (kept.count(), record.committee());
        if !committee.is_ok_and(|it| kept >= usize::from(it.seats().quorum())) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns the committees after the first one, and whether each was founded.
fn later_committees(archive: &dyn Archive) -> Result<Vec<(CommitteeRecord, bool)>, ArchiveError> {
    let records = CommitteeRecord::all(archive)?;
    let with_origin = |record: CommitteeRecord| {
        let founding = archive.get(Table::Foundings, &key::number(record.epoch))?;
        Ok((record, founding.is_some()))
    };
    records.into_iter().map(with_origin).collect()
}

fn digest_of(record: &CommitteeRecord) -> Digest {
    record.committee().map_or(Digest::ZERO, |it| it.digest())
}

/// A definition of a signer that its people have approved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SignerVersion {
    /// The signer's id.
    pub signer: Digest,
    pub version: u32,
    pub defined_by: ProposalNo,
}

/// A message that a seat has built from certified decisions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifiedMessage {
    pub message: Message,
    /// The definition under which the request was decided. The seat must not sign if it has seen a later one.
    pub definition: SignerVersion,
    /// The incarnation in which the request was certified.
    pub incarnation: u64,
}

/// Verifies decisions about signers in tables that may be forged.
pub struct DecisionVerifier<'a> {
    archive: &'a dyn Archive,
    genesis: &'a Genesis,
}

impl<'a> DecisionVerifier<'a> {
    /// Returns `None` if the tables have a committee that has no proof, and is not one of the `known` ones.
    pub fn new(
        archive: &'a dyn Archive,
        genesis: &'a Genesis,
        known: &BTreeSet<Digest>,
    ) -> Result<Option<Self>, ArchiveError> {
        let is_proven = unproven_committees(archive, genesis)?.is_subset(known);
        Ok(is_proven.then_some(Self { archive, genesis }))
    }

    /// Builds the message of a task. `joint_key` is the key of the seat's share, unless it signs as an owner.
    pub fn message(
        &self,
        task: &SigningTask,
        joint_key: Option<JointKey>,
    ) -> Result<Result<VerifiedMessage, Refusal>, ArchiveError> {
        outcome_of(self.build_message(task, joint_key))
    }

    /// Verifies the decision that has created, changed or ended a signer, and all earlier ones.
    pub fn version(&self, defined_by: ProposalNo) -> Result<Result<SignerVersion, Refusal>, ArchiveError> {
        let last = self.approved_definition(defined_by);
        outcome_of(last.and_then(|last| self.version_after(last)))
    }

    fn build_message(&self, task: &SigningTask, joint_key: Option<JointKey>) -> Result<VerifiedMessage, CommandError> {
        let statement = self.statement(task.signature.proposal, task.closing)?;
        let incarnation = statement.incarnation;
        let signable = Signable::read(self.archive, task.signature, statement)?;
        let definition = match &signable {
            Signable::Statement(statement) => {
                SignerVersion { signer: decisions_signer_id(statement.cluster), version: 1, defined_by: ProposalNo(0) }
            }
            Signable::Request(request) => {
                let defining = self.predecessor(request)?;
                self.version_after(defining.ok_or_else(|| request.nothing_to_sign())?)?
            }
        };
        let key = joint_key.map(|key| key.signing_key(&definition.signer));
        Ok(VerifiedMessage { message: signable.message(key.as_ref())?, definition, incarnation })
    }

    fn version_after(&self, last: SignerDecision) -> Result<SignerVersion, CommandError> {
        let defined_by = last.decided.statement.proposal;
        let (mut first, mut version) = (last, 1_u32);
        while let Some(before) = self.predecessor(&first)? {
            (first, version) = (before, version.saturating_add(1));
        }
        let (statement, space) = (&first.decided.statement, &first.decided.document.space);
        let (no, digest) = (statement.proposal, statement.proposal_digest);
        Ok(SignerVersion {
            signer: signer_id(statement.cluster, space.as_ref(), &first.named.name, no, digest),
            version,
            defined_by,
        })
    }

    /// Verifies the decision whose definition another one names. Returns `None` if that one creates the signer.
    fn predecessor(&self, later: &SignerDecision) -> Result<Option<SignerDecision>, CommandError> {
        let Some(no) = later.named.definition else {
            return Ok(None);
        };
        let before = self.approved_definition(no)?;
        let is_same_signer =
            before.named.name == later.named.name && before.decided.document.space == later.decided.document.space;
        if is_same_signer { Ok(Some(before)) } else { Err(refuse(SignerFault::Uncertified(no))) }
    }

    fn approved_definition(&self, no: ProposalNo) -> Result<SignerDecision, CommandError> {
        let uncertified = || refuse(SignerFault::Uncertified(no));
        let record = ProposalRecord::read(self.archive, no)?;
        let closed = record.and_then(|it| it.closed).ok_or_else(uncertified)?;
        let decision = SignerDecision::read(self.archive, self.statement(no, closed.ordinal)?)?;
        decision.check_approved()?;
        match decision.subject {
            SignerSubject::Sign(_) => Err(uncertified()),
            SignerSubject::DefineSigner(_) | SignerSubject::EndSigner {} => Ok(decision),
        }
    }

    /// Returns the statement about a closing of a proposal, if the committee of that closing has certified it.
    fn statement(&self, no: ProposalNo, closing: Ordinal) -> Result<Statement, CommandError> {
        let envelope = certificate(self.archive, closing)?;
        let committee = match epochs::of_ordinal(self.archive, self.genesis.trust(), closing)? {
            Some(epochs::Epoch::Decided(record)) => record.committee().ok(),
            _ => None,
        };
        let verify = |(envelope, committee): (String, _)| {
            let unverified = Certificate::parse(envelope.as_bytes()).ok()?;
            Statement::parse(unverified.verify(&committee).ok()?.statement()).ok()
        };
        let expected = (self.genesis.cluster_id(), no, closing);
        let statement = envelope.zip(committee).and_then(verify);
        let statement = statement.filter(|it| (it.cluster, it.proposal, it.ordinal) == expected);
        statement.ok_or_else(|| refuse(SignerFault::Uncertified(no)))
    }
}
