//! The committees of a cluster. Each one is verified by a certificate of the committee before it, starting at the
//! genesis document.

use std::fmt;

use aegis_crypto::{Certificate, CertificateError, Committee, CommitteeError, Digest, Hasher, SeatCount, SeatNo};
use aegis_ledger::{CommitteeRecord, Founding, Genesis, Ordinal, SeatName, SeatRecord, Statement, StatementError};

/// The reason why a certificate is not valid for this cluster. In the messages, "it" is the certificate: callers print
/// its name first.
#[derive(Debug, thiserror::Error)]
pub enum EpochError {
    #[error("the genesis document names no committee")]
    NoCommittee,
    #[error("the committee of epoch {epoch} is not valid")]
    Committee { epoch: u64, source: CommitteeError },
    #[error("it is not a certificate of the committee")]
    Certificate(#[source] CertificateError),
    #[error("it does not certify a decision")]
    Statement(#[source] StatementError),
    #[error("it certifies a decision of the cluster {found}, but the genesis document is that of {expected}")]
    OtherCluster { found: Digest, expected: Digest },
    #[error("it has the sequence number {sequence}, but its statement has the ordinal {ordinal}")]
    Sequence { sequence: u64, ordinal: Ordinal },
    #[error(
        "epoch {epoch} certifies the closings {since}{}, but this is closing {ordinal}",
        RangeEnd(*until)
    )]
    Range { epoch: u64, since: Ordinal, until: Option<Ordinal>, ordinal: Ordinal },
    #[error("it is from epoch {epoch}, but the committees are known only up to epoch {newest}")]
    Unknown { epoch: u64, newest: u64 },
    #[error("it does not decide on a committee")]
    DecidesNone,
    #[error("it decides on the committee of epoch {found}, but the next epoch is {}", newest.saturating_add(1))]
    Skips { found: u64, newest: u64 },
}

/// The end of a range of closings.
struct RangeEnd(Option<Ordinal>);

impl fmt::Display for RangeEnd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(last) => write!(f, " to {last}"),
            None => f.write_str(" and later"),
        }
    }
}

/// The committee of an epoch, with the names of its seats.
#[derive(Clone, Debug)]
pub struct EpochCommittee {
    pub committee: Committee,
    pub seats: Vec<SeatRecord>,
    /// The first closing that this committee certifies. `until` is the last one, if the next epoch is known.
    since: Ordinal,
    until: Option<Ordinal>,
    /// Who signed the founding that this committee is based on, and when; `None` if it is based on certificates alone.
    founded: Option<String>,
}

impl fmt::Display for EpochCommittee {
    /// Describes the committee: its size, its quorum, how many dishonest seats it tolerates, and its founding.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", describe_seats(self.committee.seats()), self.founded())
    }
}

impl EpochCommittee {
    fn new(epoch: u64, since: Ordinal, seats: Vec<SeatRecord>) -> Result<Self, EpochError> {
        let keys = seats.iter().map(|seat| *seat.public_key.public_key());
        let committee =
            Committee::new(epoch, keys.collect()).map_err(|source| EpochError::Committee { epoch, source })?;
        Ok(Self { committee, seats, since, until: None, founded: None })
    }

    /// A committee that administrators have founded.
    fn founded_by(founding: Founding) -> Result<Self, EpochError> {
        let CommitteeRecord { epoch, since, seats } = founding.committee;
        let names = founding.administrators.iter().map(|kid| format!("administrator {kid}"));
        let when = jiff::Timestamp::from_second(founding.iat).unwrap_or_default();
        let founded = format!("{}, signed at {when}", names.collect::<Vec<_>>().join(", "));
        Ok(Self { founded: Some(founded), ..Self::new(epoch, since, seats)? })
    }

    /// The committee in the form that the ledger stores.
    #[must_use]
    pub fn record(&self) -> CommitteeRecord {
        CommitteeRecord { epoch: self.committee.epoch(), since: self.since, seats: self.seats.clone() }
    }

    /// Describes the founding that the committee is based on; empty if there is none.
    #[must_use]
    pub fn founded(&self) -> String {
        let founded = self.founded.as_ref();
        founded.map_or_else(String::new, |founded| format!(", on a founding by {founded}"))
    }

    /// Returns the name of a seat. Panics if the committee does not have the seat.
    #[must_use]
    pub fn name(&self, seat: SeatNo) -> &SeatName {
        let record = self.seats.get(usize::from(seat.0));
        &record.expect("the seat is of this committee").name
    }
}

/// Describes the size of a committee, its quorum, and how many dishonest seats it tolerates.
pub(crate) fn describe_seats(seats: SeatCount) -> String {
    format!(
        "a committee of {}: {} must sign, tolerates {} dishonest",
        seats.count(),
        seats.quorum(),
        seats.faults_max()
    )
}

/// A certified decision.
#[derive(Clone, Debug)]
pub struct Decision {
    pub certificate: Certificate,
    pub statement: Statement,
    /// The seats that have signed.
    pub signers: Vec<(SeatNo, SeatName)>,
    pub committee: EpochCommittee,
}

impl Decision {
    /// Lists the signers as text.
    #[must_use]
    pub fn signed_by(&self) -> String {
        let names: Vec<_> = self.signers.iter().map(|(_, name)| name.as_str()).collect();
        format!(
            "{} of {} seats of epoch {} ({}), in view {}{}",
            names.len(),
            self.committee.seats.len(),
            self.certificate.epoch(),
            names.join(", "),
            self.certificate.view(),
            self.committee.founded(),
        )
    }
}

/// The committees of a cluster, one for each epoch.
#[derive(Clone, Debug)]
pub struct Epochs {
    cluster: Digest,
    committees: Vec<EpochCommittee>,
    /// Foundings that the user accepts in place of a certificate. Each one names its epoch.
    accepted: Vec<Founding>,
}

impl Epochs {
    /// A digest of the cluster, and of each committee with its closings.
    pub(crate) fn fingerprint(&self) -> Digest {
        let mut hasher = Hasher::tagged("aegis/epochs/1").digest(&self.cluster);
        for known in &self.committees {
            let range = (known.record(), known.until);
            hasher = hasher.bytes(&serde_json::to_vec(&range).expect("a committee has only text keys"));
        }
        hasher.finish()
    }

    /// Begins with the committee in the genesis document or, without one, with the accepted founding of epoch 1.
    /// Foundings of later epochs are used when all epochs before them are known.
    ///
    /// # Errors
    /// There is no first committee, or it is not valid.
    pub fn of(genesis: &Genesis, mut accepted: Vec<Founding>) -> Result<Self, EpochError> {
        let first = if genesis.committee().is_some() {
            EpochCommittee::new(0, Ordinal(1), genesis.seats().to_vec())?
        } else {
            let first = accepted.iter().position(|founding| founding.committee.epoch == 1);
            EpochCommittee::founded_by(accepted.remove(first.ok_or(EpochError::NoCommittee)?))?
        };
        let mut epochs = Self { cluster: genesis.cluster_id(), committees: vec![first], accepted };
        epochs.take_foundings()?;
        Ok(epochs)
    }

    fn take_foundings(&mut self) -> Result<(), EpochError> {
        while let Some(next) = self
            .accepted
            .iter()
            .position(|founding| Some(founding.committee.epoch) == self.newest().committee.epoch().checked_add(1))
        {
            let committee = EpochCommittee::founded_by(self.accepted.remove(next))?;
            self.begin(Ordinal(committee.since.0.saturating_sub(1)), committee);
        }
        Ok(())
    }

    /// Adds an epoch. `last` is the last closing of the epoch before.
    fn begin(&mut self, last: Ordinal, next: EpochCommittee) {
        if let Some(before) = self.committees.last_mut() {
            before.until = Some(last);
        }
        self.committees.push(next);
    }

    /// The committee of the newest epoch that is known.
    #[must_use]
    pub fn newest(&self) -> &EpochCommittee {
        self.committees.last().expect("there is a first committee")
    }

    /// The cluster's id.
    #[must_use]
    pub const fn cluster(&self) -> Digest {
        self.cluster
    }

    /// The committee of an epoch.
    ///
    /// # Errors
    /// [`EpochError::Unknown`] if the epoch is unknown.
    pub fn committee(&self, epoch: u64) -> Result<&EpochCommittee, EpochError> {
        let mut known = self.committees.iter();
        known
            .find(|known| known.committee.epoch() == epoch)
            .ok_or(EpochError::Unknown { epoch, newest: self.newest().committee.epoch() })
    }

    /// Verifies a certificate with the committee of its epoch.
    ///
    /// # Errors
    /// The committee of its epoch is unknown or has not signed it, or it is not a decision of this cluster.
    pub fn verify(&self, envelope: &[u8]) -> Result<Decision, EpochError> {
        let unverified = Certificate::parse(envelope).map_err(EpochError::Certificate)?;
        let known = self.committee(unverified.epoch())?;
        let certificate = unverified.verify(&known.committee).map_err(EpochError::Certificate)?;
        let statement = Statement::parse(certificate.statement()).map_err(EpochError::Statement)?;
        if statement.cluster != self.cluster {
            return Err(EpochError::OtherCluster { found: statement.cluster, expected: self.cluster });
        }
        let (sequence, ordinal) = (certificate.sequence(), statement.ordinal);
        if sequence != ordinal.0 {
            return Err(EpochError::Sequence { sequence, ordinal });
        }
        if ordinal < known.since || known.until.is_some_and(|until| ordinal > until) {
            return Err(EpochError::Range {
                epoch: certificate.epoch(),
                since: known.since,
                until: known.until,
                ordinal,
            });
        }
        let signers = certificate.signers().iter();
        Ok(Decision {
            signers: signers.map(|seat| (seat, known.name(seat).clone())).collect(),
            committee: known.clone(),
            certificate,
            statement,
        })
    }

    /// Adds the next epoch, which a certificate of the newest committee has decided.
    ///
    /// # Errors
    /// The certificate is not valid, or does not decide on the committee of the next epoch.
    pub fn advance(&mut self, envelope: &[u8]) -> Result<Decision, EpochError> {
        let decision = self.verify(envelope)?;
        let newest = self.newest().committee.epoch();
        let Some(next) = &decision.statement.next_committee else {
            return Err(EpochError::DecidesNone);
        };
        if decision.certificate.epoch() != newest || Some(next.epoch) != newest.checked_add(1) {
            return Err(EpochError::Skips { found: next.epoch, newest });
        }
        let last = decision.statement.ordinal;
        let next = EpochCommittee::new(next.epoch, last.next(), next.seats.clone())?;
        let founded = self.newest().founded.clone();
        self.begin(last, EpochCommittee { founded, ..next });
        self.take_foundings()?;
        Ok(decision)
    }
}
