//! The committee's seats, as they make joint keys and decrypt secret votes.

use std::collections::BTreeMap;

use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::secret::{Ciphertexts, Complaint, Deal, EncryptedBallot, KeyRecord, KeySecret, PartialDecryption};
use aegis_crypto::{Digest, SecretKey};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::restores::restored;

/// The seats of all committees. Each is known by the number of its key, which is its seat number in epoch 0.
#[derive(Clone, Default)]
pub struct Seats {
    /// What the seats keep secret: for each seat and joint key one secret.
    pub secrets: BTreeMap<(u8, JointKeyId), KeySecret>,
    /// The seats that do nothing.
    pub away: Vec<u8>,
    /// What was decrypted with each joint key.
    pub decrypted: BTreeMap<[u8; 32], (Ciphertexts, Digest)>,
}

/// The number of seat keys that the tests use.
pub const SEAT_KEYS: u8 = 14;

pub fn seat_key(seat: u8) -> SecretKey {
    secret(VALIDATOR + u32::from(seat))
}

pub fn signed_step(seat: u8, task: &SeatTask, step: JointKeyStep) -> Command {
    let message = JointKeyMessage::sign(&task.key, task.seat, step, &seat_key(seat));
    Command::JointKey(Box::new(message))
}

impl Seats {
    pub fn secret(&self, seat: u8, key: &JointKeyId) -> Option<&KeySecret> {
        self.secrets.get(&(seat, *key))
    }

    pub fn command(&mut self, seat: u8, task: &SeatTask) -> Command {
        self.try_command(seat, task).unwrap()
    }

    /// Returns the command that an honest seat submits for its task, or `None` if it lacks the secret or its share.
    pub fn try_command(&mut self, seat: u8, task: &SeatTask) -> Option<Command> {
        let (no, id) = (task.seat, &task.key);
        let step = match &task.action {
            SeatAction::Announce { threshold } => {
                let secret = self.secrets.entry((seat, *id));
                let secret = secret.or_insert_with(|| KeySecret::generate().unwrap());
                JointKeyStep::Announce(secret.announce(&id.context(), *threshold))
            }
            SeatAction::Deal { setup } => JointKeyStep::Deal(Deal::new(setup, no, self.secret(seat, id)?).ok()?),
            SeatAction::Reshare { setup, previous, shares } => {
                let share = shares.share(no, self.secret(seat, previous)?).ok()?;
                JointKeyStep::Deal(Deal::reshare(setup, &share).unwrap())
            }
            SeatAction::CheckShares { shares, record } => {
                let secret = self.secret(seat, id)?;
                match shares.wrong_deal(no, secret) {
                    None => JointKeyStep::Confirm(*record),
                    Some(deal) => {
                        let complaint = Complaint::new(&shares.setup, deal, no, secret).unwrap();
                        JointKeyStep::Complain(complaint)
                    }
                }
            }
            SeatAction::AskForShare => JointKeyStep::AskForShare,
            SeatAction::Decrypt { proposal, shares, sums, context } => {
                let share = shares.share(no, self.secret(seat, id)?).ok()?;
                let record = KeyRecord::from_deals(&shares.setup, &shares.deals).unwrap();
                let decrypted = (sums.clone(), *context);
                let before = self.decrypted.entry(record.key().to_bytes());
                let before = before.or_insert(decrypted.clone());
                assert!(*before == decrypted, "a joint key decrypts two sums");
                let partial_decryption = PartialDecryption::new(&share, sums, context).unwrap();
                return Some(Command::Decrypt {
                    proposal: *proposal,
                    partial_decryption: Box::new(partial_decryption),
                });
            }
        };
        Some(signed_step(seat, task, step))
    }

    /// Lets all seats carry out their tasks until none can do anything, and no step for a key is due.
    pub fn work(&mut self, world: &mut World) {
        let away = self.away.clone();
        world.tick_at(world.now);
        loop {
            let mut is_idle = true;
            for seat in (0..SEAT_KEYS).filter(|seat| !away.contains(seat)) {
                let tasks = world.seat_tasks(seat);
                if let Some(command) = tasks.iter().find_map(|task| self.try_command(seat, task)) {
                    world.run(Principal::System, command).unwrap();
                    is_idle = false;
                }
            }
            let soon = LedgerTime(world.now + KEY_STEP_MS);
            match world.ledger.next_due() {
                _ if !is_idle => world.restart(),
                // The others continue without the seats that are away.
                Some(due) if due <= soon => world.tick_at(due.0.max(world.now) + 1),
                _ => return,
            }
        }
    }
}

pub trait SeatWorld {
    fn seat_tasks(&self, seat: u8) -> Vec<SeatTask>;
    fn seat_task(&self, seat: u8) -> Option<SeatTask>;
    /// Returns the shares of the key that a proposal uses.
    fn key_in_use(&self, no: ProposalNo) -> Option<JointKeyRecord>;
    /// Lets five voters decide that the seat `name` gets the key with this number. The committee certifies nothing yet.
    fn decide_on_seat_key(&mut self, name: &str, key: u8) -> ProposalNo;
    /// Returns the cluster after a restore from a snapshot of this moment, in another incarnation.
    fn restored_as(&self, incarnation: u64) -> Self;
    /// Creates a cluster that allows secret votes, with this many seats and voters.
    fn with_secret_votes(seats: u32, voters: u32, policy: Policy) -> Self;
    /// Lets all voters decide on the value of a parameter.
    fn set_parameter(&mut self, name: &str, value: serde_json::Value, voters: u32);
    fn propose_secret(&mut self, extra: serde_json::Value) -> Result<ProposalNo, Refusal>;
    /// Encrypts a choice, or several in approval voting.
    fn encrypt(&self, voter: u32, no: ProposalNo, chosen: &[&str]) -> EncryptedBallot {
        self.encrypt_as(&id(voter), no, chosen)
    }
    fn encrypt_as(&self, voter: &AgentId, no: ProposalNo, chosen: &[&str]) -> EncryptedBallot;
    fn cast_encrypted(
        &mut self,
        voter: u32,
        no: ProposalNo,
        ballot: EncryptedBallot,
        seq: u64,
    ) -> Result<CastReceipt, Refusal>;
    fn cast_secret(&mut self, voter: u32, no: ProposalNo, chosen: &[&str]) -> Result<CastReceipt, Refusal>;
}

impl SeatWorld for World {
    fn seat_tasks(&self, seat: u8) -> Vec<SeatTask> {
        query::seat_tasks(&self.tables, &self.genesis, &seat_key(seat).public(), &[]).unwrap()
    }

    fn seat_task(&self, seat: u8) -> Option<SeatTask> {
        self.seat_tasks(seat).into_iter().next()
    }

    fn key_in_use(&self, no: ProposalNo) -> Option<JointKeyRecord> {
        let mut keys = query::joint_keys(&self.tables).unwrap().into_iter();
        keys.find(|key| key.stage == KeyStage::Used(no))
    }

    fn decide_on_seat_key(&mut self, name: &str, key: u8) -> ProposalNo {
        let key = aegis_crypto::Jwk::from(seat_key(key).public());
        let change = self.propose_change(json!({"rotate": {"name": name, "public_key": key}}));
        let change = change.unwrap();
        self.approve(change, 1..=5);
        change
    }

    fn restored_as(&self, incarnation: u64) -> Self {
        let mut world = restored(self);
        let head = Digest::ZERO;
        let command = Command::Restored { incarnation, head };
        world.run(Principal::System, command).unwrap();
        world
    }

    fn with_secret_votes(seats: u32, voters: u32, policy: Policy) -> Self {
        let mut world = Self::with_committee(seats).and_agents(voters);
        world.install(policy).unwrap();
        let allow = acts::AllowSecretVotes {};
        world.act(Principal::Administrator, allow.into()).unwrap();
        world.tick_at(world.now);
        world
    }

    fn set_parameter(&mut self, name: &str, value: serde_json::Value, voters: u32) {
        let content = json!({ name: value });
        let change = json!({"type": "configuration_change", "content": content});
        let no = self.propose_with(change).unwrap();
        self.approve(no, 1..=voters);
        let ordinal = self.view(no).record.closed.unwrap().ordinal;
        self.certify(ordinal.0);
        for _ in 0..3 {
            self.wait_s(5 * 86_400);
        }
    }

    fn propose_secret(&mut self, mut extra: serde_json::Value) -> Result<ProposalNo, Refusal> {
        extra["metadata"]["aegis"]["results"] = json!("secret");
        self.propose_with(extra)
    }

    fn encrypt_as(&self, voter: &AgentId, no: ProposalNo, chosen: &[&str]) -> EncryptedBallot {
        let record = self.view(no).record;
        let frozen = record.frozen.unwrap();
        let form = frozen.ballot_form().unwrap();
        let cluster = self.genesis.cluster_id();
        let context = frozen.ballot_context(cluster, no, record.round, voter);
        let chosen = if chosen.is_empty() { &["abstain"] } else { chosen };
        let choices = form.options.iter();
        let choices: Vec<_> = choices.map(|option| chosen.contains(&option.as_str())).collect();
        EncryptedBallot::encrypt(&context.unwrap(), form.rule, &choices).unwrap()
    }

    fn cast_encrypted(
        &mut self,
        voter: u32,
        no: ProposalNo,
        ballot: EncryptedBallot,
        seq: u64,
    ) -> Result<CastReceipt, Refusal> {
        self.cast_altered(voter, no, |claims| {
            claims.said = BallotAnswer::Encrypted(ballot);
            (claims.seq, claims.jti) = (Some(seq), format!("{voter}-{no}-{seq}"));
        })
    }

    fn cast_secret(&mut self, voter: u32, no: ProposalNo, chosen: &[&str]) -> Result<CastReceipt, Refusal> {
        let ballot = self.encrypt(voter, no, chosen);
        self.cast_encrypted(voter, no, ballot, 1)
    }
}
