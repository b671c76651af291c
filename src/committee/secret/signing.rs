//! A seat's part in threshold signatures.
//!
//! Nonces exist only here, in memory, and the seat takes them out before it signs. So no restart, snapshot or forged
//! table can make it sign twice with the same nonces.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use aegis_crypto::evm::OwnerKey;
use aegis_crypto::secret::{JointKey, KeyRecord, KeyShare, NonceCommitment};
use aegis_crypto::secret::{SignatureShare, SigningError, SigningNonces, SigningSession};
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::query::{self, DecisionVerifier, SigningAction, SigningTask, VerifiedMessage};
use aegis_ledger::{
    AddressClaim, Archive, ArchiveError, Genesis, JointKeyId, LedgerTime, LogIndex, Message, REJOIN_MS, Refusal,
    SignatureId, SignerRecord, SigningMessage, SigningStep, SigningTurn,
};
use aegis_peers::ErrorChain;
use thiserror::Error;

use super::contribution::{CannotContribute, SeatSecrets};
use crate::error::ValidatorError;

/// The seat repeats a step that has had no effect after this time, since the ledger may have refused it as too early.
pub(super) const RETRY_AFTER: Duration = Duration::from_millis(REJOIN_MS / 2);

#[derive(Debug, Error)]
enum CannotSign {
    #[error("the tables have a committee that no certificate and no founding proves")]
    UnprovenCommittee,
    #[error("administrators have founded a committee that must not use this key")]
    Founded,
    #[error("the decisions in the tables are no reason to sign")]
    Unverified(#[source] Refusal),
    #[error("the request names a definition of the signer that was replaced")]
    Outdated,
    #[error("the tables ask for another kind of signature than the request")]
    OtherKind,
    #[error(transparent)]
    Session(#[from] SigningError),
    #[error(transparent)]
    Share(#[from] CannotContribute),
}

impl From<ValidatorError> for CannotSign {
    fn from(error: ValidatorError) -> Self {
        Self::Share(error.into())
    }
}

impl From<ArchiveError> for CannotSign {
    fn from(error: ArchiveError) -> Self {
        ValidatorError::from(error).into()
    }
}

/// The seat's share of the signing key, which it has verified once.
struct HeldShare {
    id: JointKeyId,
    share: KeyShare,
    record: KeyRecord,
}

/// The seat's work on one signature.
#[derive(Default)]
struct Attempt {
    nonces: Option<SigningNonces>,
    last: Option<LastStep>,
    has_warned: bool,
}

struct LastStep {
    /// `None` if the seat signs as an owner.
    turn: Option<SigningTurn>,
    message: Option<SigningMessage>,
    at: Instant,
}

impl Attempt {
    fn has_nonces_of(&self, commitment: Option<&NonceCommitment>) -> bool {
        let own = self.nonces.as_ref().map(SigningNonces::commitment);
        own.is_some() && own.as_ref() == commitment
    }
}

#[derive(Default)]
pub(super) struct SigningState {
    share: Option<HeldShare>,
    attempts: BTreeMap<(SignatureId, LogIndex), Attempt>,
    /// The incarnation, the epoch and the number of changes at which the seat has last read all signers.
    signers_read: Option<(u64, u64, u64)>,
}

/// The tables at one moment, and the seat that reads them.
pub(super) struct SeatView<'a> {
    pub(super) archive: &'a dyn Archive,
    pub(super) genesis: &'a Genesis,
    pub(super) secrets: &'a SeatSecrets,
    /// The first epoch in which the seat may sign.
    pub(super) epoch_min: u64,
    /// The latest time that an honest clock can show now.
    pub(super) latest: LedgerTime,
}

impl SigningState {
    pub(super) fn has_work(&self) -> bool {
        !self.attempts.is_empty()
    }

    /// Returns the messages that the seat should submit now.
    pub(super) fn messages(
        &mut self,
        view: &SeatView<'_>,
        now: Instant,
    ) -> Result<Vec<SigningMessage>, ValidatorError> {
        let SeatView { archive, .. } = *view;
        let Some(state) = query::signers_state(archive)? else {
            return Ok(Vec::new());
        };
        let committee = query::newest_committee(archive, view.genesis)?;
        let Some(committee) = committee.filter(|it| it.epoch >= view.epoch_min) else {
            return Ok(Vec::new());
        };
        if let Some((_, record, _)) = &state.key {
            view.known_foundings(&record.key().to_bytes())?;
        }
        let mut messages = Vec::new();
        let seat_key = view.secrets.key.public();
        let incarnation = query::core(archive)?.incarnation;
        let changes = (incarnation, committee.epoch, state.changes);
        if self.signers_read.replace(changes) != Some(changes) {
            let mut seats = committee.seats.iter();
            let is_seat = seats.any(|seat| *seat.public_key.public_key() == seat_key);
            let signers = query::all_signers(archive)?;
            view.remember_versions(incarnation, &signers)?;
            for signer in signers.iter().filter(|signer| signer.has_owner_keys) {
                view.known_foundings(signer.id.as_bytes())?;
            }
            let claims = signers.iter().filter_map(|signer| view.address(signer));
            messages.extend(claims.filter(|_| is_seat));
        }
        if let Some(HeldShare { id, .. }) = &self.share
            && view.secrets.disk.key_secret(id)?.is_none()
        {
            self.share = None;
        }
        let mut before = std::mem::take(&mut self.attempts);
        for task in query::signing_tasks(archive, view.genesis, &seat_key)? {
            let name = (task.signature, task.started);
            let mut attempt = before.remove(&name).unwrap_or_default();
            // A leader could otherwise skip the time for appeals.
            if query::signable_from(archive, task.signature)? <= view.latest {
                messages.extend(self.next_message(view, &task, &mut attempt, now)?);
            }
            self.attempts.insert(name, attempt);
        }
        Ok(messages)
    }

    fn next_message(
        &mut self,
        view: &SeatView<'_>,
        task: &SigningTask,
        attempt: &mut Attempt,
        now: Instant,
    ) -> Result<Option<SigningMessage>, ValidatorError> {
        let turn = task.action.turn();
        if let Some(last) = attempt.last.as_mut().filter(|last| last.turn == turn) {
            if now < last.at + RETRY_AFTER {
                return Ok(None);
            }
            last.at = now;
            if last.message.is_some() {
                return Ok(last.message.clone());
            }
        }
        let message = match &task.action {
            SigningAction::Wait(_, own) if attempt.has_nonces_of(Some(own)) => return Ok(None),
            SigningAction::SignAsOwner => view.sign_as_owner(task),
            SigningAction::Commit(turn) | SigningAction::Wait(turn, _) | SigningAction::Sign(turn, _) => {
                self.step(view, task, *turn, attempt)
            }
        };
        let message = match message {
            Ok(message) => message,
            Err(CannotSign::Share(CannotContribute::Failed(error))) => return Err(error),
            Err(reason) => {
                if !std::mem::replace(&mut attempt.has_warned, true) {
                    tracing::warn!(
                        proposal = %task.signature.proposal,
                        reason = %ErrorChain(&reason),
                        "this seat takes no part in a threshold signature"
                    );
                }
                None
            }
        };
        attempt.last = Some(LastStep { turn, message: message.clone(), at: now });
        Ok(message)
    }

    /// Makes a new commitment, and a share if the seat is in a session and still has its nonces.
    fn step(
        &mut self,
        view: &SeatView<'_>,
        task: &SigningTask,
        turn: SigningTurn,
        attempt: &mut Attempt,
    ) -> Result<Option<SigningMessage>, CannotSign> {
        if self.share.as_ref().is_none_or(|held| held.id != turn.key) {
            self.share = view.share(&turn)?;
        }
        let Some(held) = &self.share else {
            return Ok(None);
        };
        let share = match &task.action {
            SigningAction::Sign(_, all) if attempt.has_nonces_of(all.get(&turn.seat)) => {
                view.sign_in_session(task, held, all, &mut attempt.nonces)?
            }
            _ => None,
        };
        let nonces = SigningNonces::generate(&held.share).map_err(CannotContribute::from)?;
        let commitment = attempt.nonces.insert(nonces).commitment();
        let step = SigningStep { turn, share, commitment };
        Ok(Some(step.sign(&view.secrets.key)))
    }
}

impl SeatView<'_> {
    fn known_committees(&self) -> Result<BTreeSet<Digest>, ValidatorError> {
        let unproven = || query::unproven_committees(self.archive, self.genesis);
        self.secrets.disk.known_committees(unproven)
    }

    fn known_foundings(&self, key: &[u8; 32]) -> Result<BTreeSet<Digest>, ValidatorError> {
        let founded = || query::founded_committees(self.archive);
        self.secrets.disk.known_foundings(key, founded)
    }

    /// Returns false if administrators could have certified a request with seats of their own. A founding deletes the
    /// signing key, so honest tables have no founding that is newer than this key.
    fn accepts_foundings(&self, signer: &Digest, joint_key: Option<JointKey>) -> Result<bool, ValidatorError> {
        let Some(key) = joint_key else {
            let known = self.known_foundings(signer.as_bytes())?;
            return Ok(query::foundings_keep_seats(self.archive, self.genesis, &known)?);
        };
        let known = self.known_foundings(&key.to_bytes())?;
        Ok(query::founded_committees(self.archive)?.is_subset(&known))
    }

    fn verifier(&self) -> Result<Option<DecisionVerifier<'_>>, ValidatorError> {
        let known = self.known_committees()?;
        Ok(DecisionVerifier::new(self.archive, self.genesis, &known)?)
    }

    /// Saves the changes of signers that the seat has not seen yet, if their people have approved them.
    fn remember_versions(&self, incarnation: u64, signers: &[SignerRecord]) -> Result<(), ValidatorError> {
        let (disk, Some(verifier)) = (&self.secrets.disk, self.verifier()?) else {
            return Ok(());
        };
        for signer in signers.iter().filter(|signer| signer.version > 1) {
            let known = disk.signer_version(incarnation, &signer.id)?;
            if known.is_none_or(|(version, _)| version < signer.version)
                && let Ok(version) = verifier.version(signer.defined_by)?
            {
                disk.accept_signer_version(incarnation, &version)?;
            }
        }
        Ok(())
    }

    /// Returns the seat's claim to its address for a signer, unless the signer needs none.
    fn address(&self, signer: &SignerRecord) -> Option<SigningMessage> {
        let (key, id) = (&self.secrets.key, &signer.id);
        let is_published = signer.addresses.contains_key(&key.public().kid());
        if !signer.has_owner_keys || signer.is_ended || is_published {
            return None;
        }
        let challenge = AddressClaim::challenge(id, &key.public());
        let owner = OwnerKey::derive(key, id);
        let claim = AddressClaim {
            space: signer.space.clone(),
            signer: signer.name.clone(),
            seat_key: key.public().into(),
            proof: owner.sign(challenge.as_bytes()),
        };
        Some(claim.sign(id, owner.address(), key))
    }

    fn share(&self, turn: &SigningTurn) -> Result<Option<HeldShare>, CannotSign> {
        let id = turn.key;
        let dealt = query::verified_signing_shares(self.archive, self.genesis, &id)?;
        let Some((dealt, record)) = dealt else {
            return Ok(None);
        };
        let share = dealt.share(turn.seat, &self.secrets.stored(&id)?.secret).map_err(CannotContribute::from)?;
        Ok(Some(HeldShare { id, share, record }))
    }

    /// Builds the message of a task from certified decisions.
    fn message(&self, task: &SigningTask, joint_key: Option<JointKey>) -> Result<VerifiedMessage, CannotSign> {
        let verifier = self.verifier()?.ok_or(CannotSign::UnprovenCommittee)?;
        let verified = verifier.message(task, joint_key)?.map_err(CannotSign::Unverified)?;
        if !self.accepts_foundings(&verified.definition.signer, joint_key)? {
            return Err(CannotSign::Founded);
        }
        let disk = &self.secrets.disk;
        if disk.accept_signer_version(verified.incarnation, &verified.definition)? {
            Ok(verified)
        } else {
            Err(CannotSign::Outdated)
        }
    }

    fn sign_in_session(
        &self,
        task: &SigningTask,
        held: &HeldShare,
        commitments: &BTreeMap<SeatNo, NonceCommitment>,
        nonces: &mut Option<SigningNonces>,
    ) -> Result<Option<SignatureShare>, CannotSign> {
        let verified = self.message(task, Some(held.record.key()))?;
        let Message::Joint(message) = &verified.message else {
            return Err(CannotSign::OtherKind);
        };
        let signer = &verified.definition.signer;
        let session = SigningSession::new(&held.record, signer, commitments, message)?;
        let share = nonces.take().map(|it| session.sign(&held.share, it));
        Ok(share.transpose()?)
    }

    fn sign_as_owner(&self, task: &SigningTask) -> Result<Option<SigningMessage>, CannotSign> {
        let verified = self.message(task, None)?;
        let Message::Owners { digest, owners, .. } = &verified.message else {
            return Err(CannotSign::OtherKind);
        };
        let key = OwnerKey::derive(&self.secrets.key, &verified.definition.signer);
        let sign = || SigningMessage::OwnerSignature(task.signature, key.sign(digest));
        Ok(owners.contains(&key.address()).then(sign))
    }
}
