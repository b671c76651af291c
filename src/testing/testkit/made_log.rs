//! An audit log with a committee that signs whatever a test wants.

use std::io;

use aegis_crypto::merkle::{SubtreeHashes, leaf_hash, node_hash, root_of};
use aegis_crypto::note::{CheckpointBody, Note, NoteKey, seat_key_name};
use aegis_crypto::{Certificate, Committee, Digest, SeatNo, SecretKey, certificate};
use aegis_ledger::{
    Genesis, GenesisDocument, GenesisSeat, LedgerTime, LogIndex, NextCommittee, Ordinal, Outcome, ProposalNo,
    SeatRecord, Statement, initial_policies_digest,
};

fn secret(seed: u8) -> SecretKey {
    crate::secret(seed.into())
}

fn seat_name(seed: u8) -> String {
    format!("node-{seed}")
}

#[derive(Clone)]
pub struct MadeLog {
    pub genesis: Genesis,
    pub incarnation: u64,
    /// The certificates that changed the committee.
    pub changes: Vec<String>,
    /// The seeds of the committee's keys.
    seats: Vec<u8>,
    /// The seat that signs no checkpoints, counted from 0.
    pub absent: usize,
    pub chain: Digest,
    ordinal: u64,
    pub entries: Vec<Digest>,
}

impl MadeLog {
    /// A log with one entry, and with the seats `node-1` to `node-<seats>`.
    pub fn new(seats: u8) -> Self {
        let seat = |seed: u8| GenesisSeat {
            seat: (seed - 1).into(),
            name: seat_name(seed),
            public_key: secret(seed).public().into(),
        };
        let document = GenesisDocument {
            rules: None,
            deciders: std::collections::BTreeSet::new(),
            version: Genesis::VERSION,
            name: "acme".into(),
            created_at: "2027-01-01T00:00:00Z".into(),
            nonce: Digest::of("nonce"),
            registrar: secret(254).public().into(),
            administrators: vec![secret(255).public().into()],
            policies: initial_policies_digest(),
            committee: (1..=seats).map(seat).collect(),
        };
        Self {
            genesis: Genesis::parse(serde_json::to_vec(&document).unwrap()).unwrap(),
            incarnation: 0,
            changes: Vec::new(),
            seats: (1..=seats).collect(),
            absent: usize::from(seats) - 1,
            chain: Digest::ZERO,
            ordinal: 0,
            entries: vec![Digest::of("first")],
        }
    }

    pub fn size(&self) -> u64 {
        self.entries.len().try_into().unwrap()
    }

    fn epoch(&self) -> u64 {
        self.changes.len().try_into().unwrap()
    }

    /// Returns a copy with this many more closings, whose entries depend on `text`.
    pub fn grown(&self, text: &str, closings: usize) -> Self {
        let mut log = self.clone();
        for _ in 0..closings {
            log.append(text);
        }
        log
    }

    fn append(&mut self, text: &str) {
        self.ordinal += 1;
        let entry = Digest::of(format!("{text} {}", self.ordinal));
        self.entries.push(entry);
    }

    /// Returns a copy in which the last seat has another name and key.
    pub fn with_new_seat(&self, seed: u8) -> Self {
        let mut log = self.grown(&seat_name(seed), 1);
        let mut seats = self.seats.clone();
        *seats.last_mut().unwrap() = seed;
        let record = |seed: &u8| SeatRecord {
            name: seat_name(*seed).parse().unwrap(),
            public_key: secret(*seed).public().into(),
        };
        let next = NextCommittee { epoch: self.epoch() + 1, seats: seats.iter().map(record).collect() };
        log.changes.push(log.certificate(Some(next)));
        log.seats = seats;
        log
    }

    /// Certifies the last closing.
    pub fn certificate(&self, next_committee: Option<NextCommittee>) -> String {
        let statement = Statement {
            audit_entry: self.size() - 1,
            audit_hash: *self.entries.last().unwrap(),
            ballots_count: 0,
            ballots_root: Digest::ZERO,
            closed_at: LedgerTime(1),
            cluster: self.genesis.cluster_id(),
            evidence: Digest::ZERO,
            final_after: LedgerTime(1),
            incarnation: self.incarnation,
            index: LogIndex(self.size()),
            next_committee,
            next_round: None,
            objections: None,
            ordinal: Ordinal(self.ordinal),
            outcome: Outcome::Approved,
            proposal: ProposalNo(self.ordinal),
            proposal_digest: Digest::ZERO,
            result: Digest::ZERO,
            round: 1,
            ruling: None,
            supersedes: None,
            version: Statement::VERSION,
            voting: None,
        };
        let keys = self.seats.iter().map(|seed| secret(*seed).public());
        let committee = Committee::new(self.epoch(), keys.collect()).unwrap();
        let text = statement.to_canonical();
        let signed = certificate::signed_bytes(self.epoch(), 0, self.ordinal, &text);
        let signatures = (0..).map(SeatNo).zip(&self.seats);
        let signatures = signatures.map(|(seat, seed)| (seat, secret(*seed).sign(&signed)));
        Certificate::assemble(&committee, 0, self.ordinal, text, signatures.collect()).unwrap().to_envelope(&committee)
    }

    /// Signs a checkpoint of all entries.
    pub fn note(&self) -> String {
        let cluster = self.genesis.cluster_id();
        let lines = vec![
            format!("incarnation {}", self.incarnation),
            format!("epoch {}", self.epoch()),
            format!("ordinal {}", self.ordinal),
            format!("chain {}", self.chain),
        ];
        let root = root_of(self, self.size()).unwrap();
        let body = CheckpointBody::new(format!("aegis/{cluster}"), self.size(), root, lines);
        let text = body.unwrap().to_text();
        let present = self.seats.iter().enumerate();
        let present = present.filter(|(seat, _)| *seat != self.absent);
        let signatures = present.map(|(_, seed)| {
            let (key, name) = (secret(*seed), seat_key_name(&cluster, &seat_name(*seed)));
            let signature = key.sign(text.as_bytes());
            NoteKey::new(name, key.public()).unwrap().line(&signature)
        });
        let signatures = signatures.collect();
        Note::new(text, signatures).unwrap().to_text()
    }
}

impl SubtreeHashes for MadeLog {
    type Error = io::Error;

    fn node(&self, level: u8, index: u64) -> io::Result<Digest> {
        let Some(below) = level.checked_sub(1) else {
            let entry = self.entries[usize::try_from(index).unwrap()];
            return Ok(leaf_hash(entry.as_bytes()));
        };
        let (left, right) = (2 * index, 2 * index + 1);
        Ok(node_hash(&self.node(below, left)?, &self.node(below, right)?))
    }
}
