//! Verifies what other mirrors say, compares it with this mirror's histories, and writes what this mirror says.
//!
//! Request and answer both carry a checkpoint. So the side with the longer history sees the shorter one, and can prove a
//! fork from its own tree.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_gossip::{Gossip, GossipCall, GossipMode, Offer, Position, Summary};
use aegis_verify::{CheckpointFault, CommitteeChain, EpochError, ForkFault, ForkProof, SignedHistory, newest_changes};
use bytes::Bytes;

use super::addresses::{MirrorUrl, network_of};
use super::message::{CHANGES_BYTES_MAX, FORKS_MAX, GossipMessage, MessageFault};
use super::{GossipError, GossipSettings, HeldHistory, KnownFork};

/// A checkpoint that nobody has shown for this long no longer counts as missing. It may be of an abandoned restore.
const LAG_FORGOTTEN_AFTER: Duration = Duration::from_mins(20);

/// The inner error is the fault of the other mirror, and the outer one that of this mirror.
type Judged<T> = Result<Result<T, MessageFault>, GossipError>;

/// A checkpoint that others have shown, and that this mirror has not reached.
#[derive(Clone, Copy)]
struct MissingCheckpoint {
    position: Position,
    since: Duration,
    shown_at: Duration,
}

/// The bodies of one call.
pub(super) struct CallBodies {
    pub(super) first: Bytes,
    /// The request to repeat if the other mirror asks for the changes of the committee.
    pub(super) with_changes: Option<Bytes>,
}

/// An answer that has arrived.
pub(super) struct CallAnswer {
    pub(super) message: GossipMessage,
    pub(super) server: SocketAddr,
    pub(super) round_trip: Duration,
}

pub(super) struct Exchanges {
    pub(super) logic: Gossip<MirrorUrl>,
    settings: GossipSettings,
    /// The committees that are trusted without a certificate.
    trusted: CommitteeChain,
    held: Vec<HeldHistory>,
    forks: Vec<KnownFork>,
    /// The newest checkpoint that others have shown while this mirror lacked it.
    newest_shown: Option<Position>,
    missing: Option<MissingCheckpoint>,
}

impl Exchanges {
    pub(super) fn new(seed: Digest, settings: GossipSettings, trusted: CommitteeChain, forks: Vec<KnownFork>) -> Self {
        let (now, own) = (Duration::ZERO, settings.public_url.clone());
        let mut logic = Gossip::new(now, seed, GossipMode::PushPull, own, &settings.peers);
        for fork in &forks {
            logic.on_fork(now, fork.proven.id, !fork.is_retired);
        }
        Self { logic, settings, trusted, held: Vec::new(), forks, newest_shown: None, missing: None }
    }

    /// The proofs, in the order of their arrival.
    pub(super) fn forks(&self) -> &[KnownFork] {
        &self.forks
    }

    pub(super) const fn newest_shown(&self) -> Option<Position> {
        self.newest_shown
    }

    pub(super) fn behind_since(&self, now: Duration) -> Option<Duration> {
        self.missing_at(now).map(|missing| missing.since)
    }

    fn missing_at(&self, now: Duration) -> Option<MissingCheckpoint> {
        let missing = self.missing.filter(|it| self.lacks(it.position));
        missing.filter(|missing| now < missing.shown_at + LAG_FORGOTTEN_AFTER)
    }

    pub(super) fn hold(&mut self, now: Duration, histories: Vec<HeldHistory>) {
        self.held = histories;
        if let Some(own) = self.own() {
            self.logic.on_checkpoint(now, position_of(own));
        }
    }

    fn own(&self) -> Option<&SignedHistory> {
        self.held.first().map(|held| &held.signed)
    }

    fn committees(&self) -> &CommitteeChain {
        self.own().map_or(&self.trusted, SignedHistory::committees)
    }

    /// Whether a checkpoint is newer than this mirror's, and not of an incarnation that the cluster has left.
    fn lacks(&self, position: Position) -> bool {
        let mut earlier = self.held.iter().skip(1);
        self.own().map(position_of) < Some(position)
            && !earlier.any(|held| held.signed.checkpoint().incarnation == position.incarnation)
    }

    /// Verifies a proof, and keeps it if it is new and there is room. Retired keys can make any number of proofs, so
    /// theirs get only half of the room.
    pub(super) fn add_fork(&mut self, now: Duration, proof: &ForkProof) -> Result<(), ForkFault> {
        let proven = proof.verify(self.committees())?;
        let current = &self.committees().epochs().newest().committee;
        let is_retired = proven.is_by_retired_keys(current);
        let alike = self.forks.iter().filter(|it| it.is_retired == is_retired);
        if alike.count() < FORKS_MAX / 2 && self.logic.forks().all(|id| id != proven.id) {
            self.logic.on_fork(now, proven.id, !is_retired);
            self.forks.push(KnownFork { proven, is_retired });
        }
        Ok(())
    }

    pub(super) fn request(&self, call: &GossipCall<MirrorUrl>) -> CallBodies {
        let with_changes = self.message(&call.offer, true);
        let has_changes = !with_changes.committee_changes.is_empty();
        CallBodies {
            first: self.message(&call.offer, false).encode(),
            with_changes: has_changes.then(|| with_changes.encode()),
        }
    }

    /// Returns the body of the answer to a request.
    pub(super) fn on_request(&mut self, now: Duration, caller: IpAddr, body: &[u8]) -> Judged<Bytes> {
        let request = match GossipMessage::parse(body) {
            Ok(request) => request,
            Err(fault) => return Ok(Err(fault)),
        };
        let may_lack_changes = request.committee_changes.is_empty();
        let theirs = match self.receive(now, &request)? {
            Ok(theirs) => theirs,
            // The caller may have another committee in the same epoch.
            Err(MessageFault::Checkpoint(CheckpointFault::Signatures(_) | CheckpointFault::Quorum { .. }))
                if may_lack_changes =>
            {
                None
            }
            Err(fault) => return Ok(Err(fault)),
        };
        let summary = self.summary(&request, theirs.as_ref());
        let network = network_of(SocketAddr::new(caller, 0));
        let offer = self.logic.on_request(network, &summary);
        let committees = [self.own(), theirs.as_ref()].map(|it| Some(it?.committee().digest()));
        let answer = GossipMessage {
            wants_changes: may_lack_changes && request.checkpoint.is_some() && theirs.is_none(),
            ..self.message(&offer, committees[0] != committees[1])
        };
        Ok(Ok(answer.encode()))
    }

    /// Ends a call with its answer. After a fault, the caller must end the call as a failure.
    pub(super) fn on_answer(&mut self, now: Duration, to: &MirrorUrl, answer: &CallAnswer) -> Judged<()> {
        Ok(self.receive(now, &answer.message)?.map(|theirs| {
            let summary = self.summary(&answer.message, theirs.as_ref());
            let network = network_of(answer.server);
            (self.logic).on_answer(now, to, network, answer.round_trip, &summary);
        }))
    }

    /// Takes the proof in a message, and compares its checkpoint. Returns that checkpoint, unless its committee is
    /// unknown.
    fn receive(&mut self, now: Duration, message: &GossipMessage) -> Judged<Option<SignedHistory>> {
        let (found, expected) = (message.cluster, self.trusted.epochs().cluster());
        if found != expected {
            return Ok(Err(MessageFault::OtherCluster { found, expected }));
        }
        // A mirror without a history does not know which committees are retired. It gets the proof again later.
        if let Some(proof) = message.proof.as_ref().filter(|_| !self.held.is_empty())
            && let Err(fault) = self.add_fork(now, proof)
            && fault.unknown_epoch().is_none()
            && !matches!(fault, ForkFault::Version { .. })
        {
            return Ok(Err(MessageFault::Proof(fault)));
        }
        let theirs = match self.verify_checkpoint(message) {
            Ok(Some(theirs)) => theirs,
            Ok(None) | Err(CheckpointFault::Epoch(EpochError::Unknown { .. })) => {
                return Ok(Ok(None));
            }
            Err(fault) => return Ok(Err(MessageFault::Checkpoint(fault))),
        };
        self.compare(now, &theirs)?;
        Ok(Ok(Some(theirs)))
    }

    fn verify_checkpoint(&self, message: &GossipMessage) -> Result<Option<SignedHistory>, CheckpointFault> {
        let Some(note) = &message.checkpoint else {
            return Ok(None);
        };
        if let Some(own) = self.own().filter(|own| own.note() == note) {
            return Ok(Some(own.clone()));
        }
        let verify = |known: &CommitteeChain| {
            let committees = known.branch(&message.committee_changes);
            SignedHistory::new(committees.map_err(CheckpointFault::Epoch)?, note.as_bytes())
        };
        // A restore can undo a change of the committee that the other mirror still follows.
        let mut earlier = self.held.iter().skip(1);
        let verified = verify(self.committees()).or_else(|fault| {
            let verified = earlier.find_map(|held| verify(held.signed.committees()).ok());
            verified.ok_or(fault)
        });
        verified.map(Some)
    }

    fn compare(&mut self, now: Duration, theirs: &SignedHistory) -> Result<(), GossipError> {
        if let Some(held) = self.held.iter().find(|held| held.signed.reaches(theirs))
            && let Some(proof) = held.signed.fork_with(held, theirs)?
        {
            self.add_fork(now, &proof).map_err(GossipError::OwnProof)?;
        }
        let position = position_of(theirs);
        let current = &self.committees().epochs().newest().committee;
        if self.lacks(position) && !theirs.is_by_retired_keys(current) {
            self.newest_shown = self.newest_shown.max(Some(position));
            let first = self.missing_at(now);
            let (position, since) = first.map_or((position, now), |it| (it.position, it.since));
            self.missing = Some(MissingCheckpoint { position, since, shown_at: now });
        }
        Ok(())
    }

    fn summary(&self, message: &GossipMessage, theirs: Option<&SignedHistory>) -> Summary<MirrorUrl> {
        let allowed = |text: &String| text.parse().ok().filter(|url| self.settings.allows(url));
        Summary {
            from: message.from.as_ref().and_then(allowed),
            position: theirs.map(position_of),
            forks: message.forks.clone(),
            addresses: message.addresses.iter().filter_map(allowed).collect(),
        }
    }

    fn message(&self, offer: &Offer<MirrorUrl>, with_changes: bool) -> GossipMessage {
        let changes = self.own().filter(|_| with_changes).map(SignedHistory::changes);
        let offered = self.forks.iter().find(|it| Some(it.proven.id) == offer.fork);
        GossipMessage {
            cluster: self.trusted.epochs().cluster(),
            from: self.settings.public_url.as_ref().map(MirrorUrl::to_string),
            checkpoint: self.own().map(|own| own.note().to_owned()),
            committee_changes: newest_changes(changes.unwrap_or_default(), CHANGES_BYTES_MAX).to_vec(),
            wants_changes: false,
            forks: self.logic.forks().take(FORKS_MAX).collect(),
            proof: offered.map(|fork| fork.proven.proof.shortened(CHANGES_BYTES_MAX)),
            addresses: offer.addresses.iter().map(MirrorUrl::to_string).collect(),
        }
    }
}

const fn position_of(history: &SignedHistory) -> Position {
    Position { incarnation: history.checkpoint().incarnation, size: history.checkpoint().size }
}
