//! A substitute for the replicated ledger: a log of closings and their certificates. Each validator has its own copy,
//! which receives the entries with its own delay.

use std::collections::BTreeMap;

use aegis_crypto::certificate::Certificate;
use aegis_crypto::{Committee, Digest, Hasher, SeatNo};
use aegis_pbft::{Request, Scope, Sequence, Value};

/// The outcome of every closing in tables that a leader has forged.
pub const FORGED_OUTCOME: &str = "forged-by-the-leader";

/// An entry in the ledger's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SimulatedEntry {
    Closed(Sequence),
    /// The first certificate for a closing.
    Recorded(Sequence, Digest),
}

/// A validator's opinion about a closing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Opinion {
    /// The validator does not object to the outcome in the ledger.
    #[default]
    Plain,
    /// The validator objects, because the closing omits a ballot. It accepts a value only if the value was prepared in
    /// an earlier view.
    Objected,
    /// Enough validators object to contest the closing.
    Contested,
}

/// Why the ledger rejects a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotRecorded {
    Invalid,
    /// The statement is about another cluster, incarnation or ordinal.
    OtherStatement,
}

/// All closings and certificates of a run.
#[derive(Clone, Debug)]
pub struct RunHistory {
    scope: Scope,
    closings: u64,
    entries: Vec<SimulatedEntry>,
    recorded: BTreeMap<Sequence, Digest>,
    opinions: BTreeMap<(SeatNo, Sequence), Opinion>,
    /// Seats whose ledger has another outcome for every closing, with this outcome.
    forked: BTreeMap<SeatNo, &'static str>,
}

impl RunHistory {
    pub const fn new(scope: Scope) -> Self {
        Self {
            scope,
            closings: 0,
            entries: Vec::new(),
            recorded: BTreeMap::new(),
            opinions: BTreeMap::new(),
            forked: BTreeMap::new(),
        }
    }

    /// Closes the next proposal.
    pub(crate) fn close(&mut self) -> Sequence {
        self.closings += 1;
        let sequence = Sequence(self.closings);
        self.entries.push(SimulatedEntry::Closed(sequence));
        sequence
    }

    /// The number of closings.
    pub const fn closings(&self) -> u64 {
        self.closings
    }

    pub fn entries(&self) -> &[SimulatedEntry] {
        &self.entries
    }

    /// The digest of the certified value of a closing.
    pub fn recorded(&self, sequence: Sequence) -> Option<Digest> {
        self.recorded.get(&sequence).copied()
    }

    /// The number of certified closings.
    pub fn certified(&self) -> usize {
        self.recorded.len()
    }

    fn statement(&self, sequence: Sequence, outcome: &str, evidence: Option<Digest>) -> String {
        let Scope { cluster, incarnation, .. } = self.scope;
        let evidence = evidence.map(|digest| format!(r#""evidence":"{digest}","#)).unwrap_or_default();
        format!(
            r#"{{"cluster":"{cluster}",{evidence}"incarnation":"{incarnation}","ordinal":"{sequence}","outcome":"{outcome}"}}"#
        )
    }

    /// Builds the value of a closing with the given outcome.
    pub fn value(&self, sequence: Sequence, outcome: &str) -> Value {
        Value::new(&self.statement(sequence, outcome, None), b"").expect("a simulated statement is short")
    }

    /// The value of a closing according to the ledger.
    pub fn plain(&self, sequence: Sequence) -> Value {
        self.value(sequence, "approved")
    }

    /// The value that contests a closing after f + 1 seats have objected. Their objections are attached.
    pub fn contested(&self, sequence: Sequence) -> Value {
        let attachment = format!("objections to {sequence}");
        let evidence = Some(Digest::of(&attachment));
        let statement = self.statement(sequence, "contested", evidence);
        Value::new(&statement, attachment.as_bytes()).expect("a simulated statement is short")
    }

    /// A seat's private opinion about a closing.
    pub fn opinion(&self, seat: SeatNo, sequence: Sequence) -> Opinion {
        self.opinions.get(&(seat, sequence)).copied().unwrap_or_default()
    }

    pub(crate) fn set_opinion(&mut self, seat: SeatNo, sequence: Sequence, opinion: Opinion) {
        self.opinions.insert((seat, sequence), opinion);
    }

    /// Gives a seat's ledger another outcome for every closing.
    pub fn fork(&mut self, seat: SeatNo, outcome: &'static str) {
        self.forked.insert(seat, outcome);
    }

    pub(crate) fn is_forged(&self, seat: SeatNo) -> bool {
        self.forked.get(&seat) == Some(&FORGED_OUTCOME)
    }

    /// The value of a closing according to a seat's own ledger.
    pub fn own_value(&self, seat: SeatNo, sequence: Sequence) -> Value {
        match (self.forked.get(&seat), self.opinion(seat, sequence)) {
            (Some(outcome), _) => self.value(sequence, outcome),
            (None, Opinion::Contested) => self.contested(sequence),
            (None, Opinion::Plain | Opinion::Objected) => self.plain(sequence),
        }
    }

    /// The request that a seat's node passes to its validator for a closing.
    pub fn request(&self, seat: SeatNo, sequence: Sequence) -> Request {
        let (tree_size, tree_root) = Self::tree(sequence);
        Request {
            sequence,
            value: self.own_value(seat, sequence),
            tree_size,
            tree_root,
            has_objection: self.opinion(seat, sequence) == Opinion::Objected,
        }
    }

    /// Size and root of the transparency log at a closing.
    pub fn tree(sequence: Sequence) -> (u64, Digest) {
        let root = Hasher::tagged("aegis/sim/tree/1").u64(sequence.0).finish();
        (sequence.0 * 3, root)
    }

    /// Returns true if a seat may accept a proposed value that differs from the value of its own ledger.
    pub fn acceptable(&self, seat: SeatNo, sequence: Sequence, value: &Value, locked: bool) -> bool {
        if sequence.0 > self.closings || self.forked.contains_key(&seat) {
            return false;
        }
        if *value == self.contested(sequence) {
            return true;
        }
        let private = self.opinion(seat, sequence) == Opinion::Plain;
        *value == self.plain(sequence) && (locked || private)
    }

    /// Records a certificate. Returns `None` if the closing already has one.
    /// Fails if the certificate is invalid, or if its statement is not about this closing.
    pub(crate) fn record(&mut self, envelope: &[u8], committee: &Committee) -> Result<Option<Sequence>, NotRecorded> {
        let certificate = Certificate::parse(envelope)
            .and_then(|unverified| unverified.verify(committee))
            .map_err(|_| NotRecorded::Invalid)?;
        let sequence = Sequence(certificate.sequence());
        if !self.is_about(sequence, certificate.statement()) {
            return Err(NotRecorded::OtherStatement);
        }
        if self.recorded.contains_key(&sequence) {
            return Ok(None);
        }
        let digest = Digest::of(certificate.statement());
        self.recorded.insert(sequence, digest);
        self.entries.push(SimulatedEntry::Recorded(sequence, digest));
        Ok(Some(sequence))
    }

    /// Returns true if a statement is about this closing of this cluster and incarnation.
    fn is_about(&self, sequence: Sequence, statement: &str) -> bool {
        let Scope { cluster, incarnation, .. } = self.scope;
        let known = (1..=self.closings).contains(&sequence.0);
        let says = |member: &str, value: String| statement.contains(&format!(r#""{member}":"{value}""#));
        known
            && says("cluster", cluster.to_string())
            && says("incarnation", incarnation.to_string())
            && says("ordinal", sequence.to_string())
    }

    /// The hash chain of the certified values up to a sequence number, computed independently of
    /// the validators. Returns `None` if a certificate is missing.
    pub fn chain(&self, upto: Sequence) -> Option<Digest> {
        (1..=upto.0).try_fold(Digest::ZERO, |chain, number| {
            let digest = self.recorded(Sequence(number))?;
            let link = Hasher::tagged("aegis/pbft/chain/1")
                .digest(&self.scope.cluster)
                .u64(self.scope.incarnation)
                .u64(self.scope.epoch)
                .digest(&chain)
                .u64(number)
                .digest(&digest);
            Some(link.finish())
        })
    }
}
