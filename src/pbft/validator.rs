//! A replica together with its safety module. Both a real node and the simulation run this type.

use std::sync::Arc;

use aegis_crypto::{Committee, SecretKey, Signatures};

use crate::effect::{ReplicaEffect, To};
use crate::guard::{Disk, Guard, GuardOpenError, GuardSignError, SignOutcome};
use crate::ids::{MonotonicTime, Scope};
use crate::replica::{EpochStart, Input, Output, Replica, ReplicaStatus};
use crate::settings::PbftSettings;
use crate::verify::VerifiedFrame;

#[derive(Clone, Debug)]
pub struct Setup {
    pub settings: PbftSettings,
    pub scope: Scope,
    pub committee: Arc<Committee>,
    /// The last sequence number before the epoch, and the hash chain up to it.
    pub base: EpochStart,
}

/// A validator without its network and its clock.
#[derive(Debug)]
pub struct Validator<D> {
    replica: Replica,
    guard: Guard<D>,
    /// Messages that the safety module has just signed and that the replica has not counted yet.
    uncounted: Vec<VerifiedFrame>,
}

impl<D: Disk> Validator<D> {
    /// Opens a validator. `records` are what its safety module has written to `disk` before.
    /// Fails if the key has no seat, if the records are invalid, or if a write fails.
    pub fn open(
        setup: Setup,
        key: SecretKey,
        records: &[(Vec<u8>, Vec<u8>)],
        disk: D,
        now: MonotonicTime,
    ) -> Result<(Self, Vec<ReplicaEffect>), GuardOpenError<D::Error>> {
        let Setup { settings, scope, committee, base } = setup;
        let guard = Guard::open(key, scope, committee.clone(), records, disk)?;
        let (replica, outputs) = Replica::start(settings, committee, base, guard.safety(), now);
        let mut validator = Self { replica, guard, uncounted: Vec::new() };
        let effects = validator.carry_out(outputs).map_err(|error| match error {
            GuardSignError::Disk(error) => GuardOpenError::Disk(error),
            GuardSignError::Failed => GuardOpenError::Failed,
        })?;
        Ok((validator, effects))
    }

    /// Caches the seat's own commits in `signatures`, so that its node does not verify them in a certificate.
    #[must_use]
    pub fn with_signatures(mut self, signatures: Signatures) -> Self {
        self.guard.signatures = signatures;
        self
    }

    /// Handles inputs in order. All messages that result from the inputs are written to disk in one write, and then
    /// signed. The replica counts these new messages only in the next call, because they must be sent before it writes
    /// anything that follows from them. If [`has_more`](Self::has_more) returns true, call this function again at once.
    /// Fails if the safety module cannot write. The validator must then stop.
    pub fn handle(
        &mut self,
        now: MonotonicTime,
        inputs: impl IntoIterator<Item = Input>,
    ) -> Result<Vec<ReplicaEffect>, GuardSignError<D::Error>> {
        let (signed, scope) = (std::mem::take(&mut self.uncounted).into_iter(), *self.guard.safety().scope());
        // A seat of the previous epoch must not speak for the one that now has its number.
        let inputs = inputs.into_iter().filter(|it| !matches!(it, Input::Received(frame) if frame.1 != scope));
        let outputs = signed.map(Input::Own).chain(inputs).flat_map(|input| self.replica.step(now, input)).collect();
        self.carry_out(outputs)
    }

    fn carry_out(&mut self, outputs: Vec<Output>) -> Result<Vec<ReplicaEffect>, GuardSignError<D::Error>> {
        let (mut drafts, mut effects) = (Vec::new(), Vec::new());
        for output in outputs {
            match output {
                Output::Sign(draft) => drafts.push(draft),
                Output::Act(effect) => effects.push(effect),
            }
        }
        if drafts.is_empty() {
            return Ok(effects);
        }
        for outcome in self.guard.sign(drafts)? {
            match outcome {
                SignOutcome::Signed(message) => {
                    self.uncounted.extend(VerifiedFrame::own(*self.guard.safety().scope(), message.clone()));
                    let to = To::All;
                    effects.push(ReplicaEffect::Send { to, message });
                }
                SignOutcome::Kept => {}
                SignOutcome::Refused(draft, why) => {
                    effects.push(ReplicaEffect::Refused(Box::new(draft), why));
                }
            }
        }
        Ok(effects)
    }

    /// Returns true if the replica has not yet counted the messages that this seat has just signed. In that case, call
    /// [`handle`](Self::handle) again at once, with the inputs that have arrived in the meantime.
    pub const fn has_more(&self) -> bool {
        !self.uncounted.is_empty()
    }

    /// Returns the time at which [`Input::Wake`] must be passed to `handle`.
    pub fn wake_at(&self) -> Option<MonotonicTime> {
        self.replica.wake_at()
    }

    pub fn status(&self) -> ReplicaStatus {
        self.replica.status()
    }

    pub const fn guard(&self) -> &Guard<D> {
        &self.guard
    }
}
