//! Copies a bundle from a stranger into the mirror's own form.
//!
//! A valid bundle can carry text that nobody has signed, and any amount of white space. So the mirror never stores the
//! bytes that it receives. It reads each item as its type and writes it again, without reasons and without evidence that
//! no digest covers. The certificate, the committees and the checkpoint are the mirror's own. The recount then runs on the
//! written file.
//!
//! The certificate says how many ballots and electors there are. That limits the memory and the disk space that a sender
//! can use up before the recount finds it out.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::{self, BufReader, Read, Write};

use aegis_answers::bundle::{Bundle, BundleBallot, BundleCheckpoint, BundleElector, BundleEvidence};
use aegis_crypto::Certificate;
use aegis_ledger::Statement;
use serde::de::{self, DeserializeOwned, DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserializer, Serialize};
use serde_json::value::RawValue;

use crate::store::records::StoredCertificate;

/// The longest ballot, elector or piece of evidence, with the white space around it.
const ITEM_BYTES_MAX: u64 = 256 << 10;
/// The most bytes of all fields that are not long lists.
const HEAD_BYTES_MAX: u64 = 8 << 20;
const LISTS: [&str; 3] = ["electorate", "ballots", "evidence"];
/// The fields that the mirror writes itself, at the end of the file.
const TAIL: [&str; 3] = ["committee_changes", "checkpoint", "checkpoint_missing"];

#[derive(Clone, Copy, Debug)]
pub(super) struct IntakeLimits {
    pub(super) bytes_max: u64,
    /// The recount keeps all evidence in memory, and no certificate says how much there is.
    pub(super) evidence_bytes_max: u64,
}

/// A bundle was not copied.
#[derive(Debug, thiserror::Error)]
pub(super) enum IntakeError {
    #[error("the bundle cannot be read")]
    Read(#[source] io::Error),
    #[error("the bundle cannot be written")]
    Write(#[source] io::Error),
    #[error("the bundle is over the limit")]
    TooLarge,
    /// The value is the bundle's certificate, which is not verified.
    #[error("the bundle is of another closing")]
    OtherClosing(String),
    #[error("{0}")]
    Malformed(String),
}

/// The statement that a certificate claims to certify.
pub(super) fn unverified_statement(envelope: &[u8]) -> Option<Statement> {
    Statement::parse(Certificate::parse(envelope).ok()?.statement()).ok()
}

/// Writes the bundle up to its [`tail`].
pub(super) fn copy_bundle(
    source: &mut dyn Read,
    target: &mut dyn Write,
    certificate: &StoredCertificate,
    limits: IntakeLimits,
) -> Result<(), IntakeError> {
    let budget = ReadBudget { total: Cell::new(limits.bytes_max), part: Cell::new(HEAD_BYTES_MAX) };
    let mut copier = BundleCopier {
        target,
        budget: &budget,
        statement: &certificate.statement,
        evidence_bytes_max: limits.evidence_bytes_max,
        head: BTreeMap::new(),
        failure: None,
    };
    copier.write(b"{")?;
    let mut reader =
        serde_json::Deserializer::from_reader(BudgetReader { source: BufReader::new(source), budget: &budget });
    let read = reader.deserialize_map(&mut copier);
    match (read.and_then(|()| reader.end()), copier.failure.take()) {
        (Ok(()), _) => copier.write_head(certificate),
        (Err(_), Some(failure)) => Err(failure),
        (Err(error), None) if !error.is_io() => Err(IntakeError::Malformed(error.to_string())),
        (Err(_), None) if budget.total.get() == 0 => Err(IntakeError::TooLarge),
        (Err(_), None) if budget.part.get() == 0 => Err(malformed("a part of it is too long")),
        (Err(error), None) => Err(IntakeError::Read(error.into())),
    }
}

/// The end of a bundle's file.
pub(super) fn tail(committee_changes: &[String], checkpoint: Option<&BundleCheckpoint>) -> String {
    let (name, value) = match checkpoint {
        Some(checkpoint) => (TAIL[1], json(checkpoint)),
        None => (TAIL[2], json(&"no checkpoint covers this closing yet; request the bundle again later")),
    };
    format!("\"{}\":{},\"{name}\":{value}}}", TAIL[0], json(&committee_changes))
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("a bundle has only text keys")
}

fn malformed(why: impl fmt::Display) -> IntakeError {
    IntakeError::Malformed(why.to_string())
}

/// The numbers of bytes that may still be read.
struct ReadBudget {
    total: Cell<u64>,
    /// Of the item that is being read, or of the fields that are not lists.
    part: Cell<u64>,
}

struct BudgetReader<'b, R> {
    source: R,
    budget: &'b ReadBudget,
}

impl<R: Read> Read for BudgetReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.source.read(buffer)?;
        for left in [&self.budget.total, &self.budget.part] {
            let after = left.take().checked_sub(read as u64);
            left.set(after.ok_or(io::ErrorKind::FileTooLarge)?);
        }
        Ok(read)
    }
}

struct BundleCopier<'c> {
    target: &'c mut dyn Write,
    budget: &'c ReadBudget,
    statement: &'c Statement,
    evidence_bytes_max: u64,
    /// The fields that are not long lists, as they were sent.
    head: BTreeMap<String, Box<RawValue>>,
    /// The error that has ended the reading, unless it is one of serde.
    failure: Option<IntakeError>,
}

impl BundleCopier<'_> {
    fn write(&mut self, bytes: &[u8]) -> Result<(), IntakeError> {
        self.target.write_all(bytes).map_err(IntakeError::Write)
    }

    /// Ends the reading if there is an error.
    fn check<E: de::Error>(&mut self, result: Result<(), IntakeError>) -> Result<(), E> {
        result.map_err(|failure| {
            self.failure = Some(failure);
            E::custom("the bundle was refused")
        })
    }

    /// Copies the items that `kept` returns. There may be `count_max` of them.
    fn copy_list<'de, A: SeqAccess<'de>, T: DeserializeOwned + Serialize>(
        &mut self,
        mut items: A,
        count_max: u64,
        kept: fn(T) -> Option<T>,
    ) -> Result<(), A::Error> {
        let head_bytes_left = self.budget.part.replace(ITEM_BYTES_MAX);
        let (mut count, mut separator) = (0, "");
        while let Some(item) = items.next_element()? {
            self.budget.part.set(ITEM_BYTES_MAX);
            count += 1;
            if count > count_max {
                return Err(de::Error::custom("it has more items than its certificate allows"));
            }
            if let Some(item) = kept(item) {
                let written = self.write(format!("{separator}{}", json(&item)).as_bytes());
                self.check(written)?;
                separator = ",";
            }
        }
        self.budget.part.set(head_bytes_left);
        Ok(())
    }

    fn write_head(&mut self, certificate: &StoredCertificate) -> Result<(), IntakeError> {
        let empty = || RawValue::from_string("[]".to_owned()).expect("this is JSON");
        let lists = LISTS.iter().chain(&TAIL[..1]);
        self.head.extend(lists.map(|name| ((*name).to_owned(), empty())));
        let mut head = Bundle::parse(json(&self.head).as_bytes()).map_err(malformed)?;
        let sent = std::mem::replace(&mut head.certificate, certificate.envelope.clone());
        // After a restore, the same closing can have a new certificate.
        let closing = |it: &Statement| (it.ordinal, it.audit_hash, it.outcome);
        if unverified_statement(sent.as_bytes()).is_none_or(|it| closing(&it) != closing(self.statement)) {
            return Err(IntakeError::OtherClosing(sent));
        }
        // A recount succeeds without these ballots, so a sender could hide them.
        if self.statement.objections.is_some() && head.omitted.is_empty() {
            return Err(malformed("it lacks the ballots that contest the closing"));
        }
        let text = json(&head);
        let fields: BTreeMap<&str, &RawValue> = serde_json::from_str(&text).map_err(malformed)?;
        for (name, value) in fields {
            if !LISTS.contains(&name) && !TAIL.contains(&name) {
                self.write(format!("\"{name}\":{value},").as_bytes())?;
            }
        }
        Ok(())
    }
}

impl<'de> Visitor<'de> for &mut BundleCopier<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a bundle")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
        let mut lists = BTreeSet::new();
        while let Some(name) = fields.next_key::<String>()? {
            if let Some(list) = LISTS.into_iter().find(|list| *list == name) {
                if !lists.insert(list) {
                    return Err(de::Error::duplicate_field(list));
                }
                let opened = self.write(format!("\"{list}\":[").as_bytes());
                self.check(opened)?;
                fields.next_value_seed(ListCopier(list, self))?;
                let closed = self.write(b"],");
                self.check(closed)?;
            } else if TAIL.contains(&name.as_str()) {
                fields.next_value::<IgnoredAny>()?;
            } else {
                self.head.insert(name, fields.next_value()?);
            }
        }
        Ok(())
    }
}

/// Copies the list with this name.
struct ListCopier<'l, 'c>(&'static str, &'l mut BundleCopier<'c>);

impl<'de> DeserializeSeed<'de> for ListCopier<'_, '_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_seq(self)
    }
}

impl<'de> Visitor<'de> for ListCopier<'_, '_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<(), A::Error> {
        let Self(name, copier) = self;
        let statement = copier.statement;
        match name {
            "electorate" => {
                let electors = statement.voting.as_ref().map_or(0, |it| it.electorate_size);
                copier.copy_list(items, electors, |elector: BundleElector| Some(elector))
            }
            "ballots" => copier.copy_list(items, statement.ballots_count, |ballot| {
                Some(BundleBallot { justification: None, ..ballot })
            }),
            _ => {
                let ReadBudget { total, .. } = copier.budget;
                let held_back = total.get().saturating_sub(copier.evidence_bytes_max);
                total.set(total.get() - held_back);
                let certified = |it: BundleEvidence| (!it.kind.is_for_review()).then_some(it);
                copier.copy_list(items, u64::MAX, certified)?;
                total.set(total.get() + held_back);
                Ok(())
            }
        }
    }
}

#[cfg(test)]
mod tests;
