//! Collects the certificates of the bills while voting on other bills continues, and verifies them with the genesis
//! document alone.

use std::time::Duration;

use aegis_ledger::{Genesis, Ordinal};
use aegis_verify::{Decision, Epochs};
use bytes::Bytes;
use futures::stream::{FuturesUnordered, StreamExt as _};
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::time::Instant;

use super::replay::{Bill, Replay};
use super::roll_calls::RollCalls;
use crate::terminal::failure::{Exit, Failure};

/// A bill on which voting has ended.
pub(crate) struct ClosedBill {
    pub(crate) bill: Bill,
    /// Whether this run cast the last ballot, and not an earlier run.
    pub(crate) now: bool,
}

/// A bill's certificate.
pub(crate) struct CertifiedBill {
    bill: Bill,
    envelope: Bytes,
    /// The time between the answer to the last ballot and the certificate; `None` if an earlier run cast that ballot.
    after: Option<Duration>,
}

/// Waits for the certificate of each bill that closes.
pub(crate) async fn collect(
    replay: &Replay<'_>,
    mut closed: UnboundedReceiver<ClosedBill>,
) -> Result<Vec<CertifiedBill>, Failure> {
    let (mut waiting, mut found) = (FuturesUnordered::new(), Vec::new());
    let mut more = true;
    while more || !waiting.is_empty() {
        tokio::select! {
            next = closed.recv(), if more => match next {
                Some(next) => waiting.push(wait(replay, next)),
                None => more = false,
            },
            Some(certified) = waiting.next() => found.push(certified?),
        }
    }
    found.sort_by_key(|certified| certified.bill.column);
    Ok(found)
}

async fn wait(replay: &Replay<'_>, closed: ClosedBill) -> Result<CertifiedBill, Failure> {
    let began = Instant::now();
    let ClosedBill { bill, now } = closed;
    let envelope = replay.certificate(&bill).await?;
    Ok(CertifiedBill { bill, envelope, after: now.then(|| began.elapsed()) })
}

/// Describes how long certification took, as measured by this client; `None` if all votes ended in an earlier run.
pub(crate) fn took(certified: &[CertifiedBill]) -> Option<String> {
    let mut times: Vec<Duration> = certified.iter().filter_map(|certified| certified.after).collect();
    times.sort_unstable();
    let place = times.len().div_ceil(2).saturating_sub(1);
    let (p50, max) = (times.get(place)?, times.last()?);
    Some(format!(
        "{} certificates: median {:.3} s after the last vote was accepted, slowest {:.3} s",
        times.len(),
        p50.as_secs_f32(),
        max.as_secs_f32()
    ))
}

/// Verifies every certificate with the genesis document alone, and compares it with the data file. Returns the newest
/// certified closing.
pub(crate) fn verify(genesis: &Genesis, certified: &[CertifiedBill], calls: &RollCalls) -> Result<Ordinal, Failure> {
    let epochs = Epochs::of(genesis, Vec::new()).map_err(Failure::failed)?;
    let mut newest = Ordinal(0);
    for found in certified {
        let id = &found.bill.proposal_id;
        let negative = |reason: anyhow::Error| {
            let what = format!("the certificate of {id}");
            Failure::new(Exit::Negative, reason.context(what))
        };
        let decision = epochs.verify(&found.envelope).map_err(|error| negative(error.into()))?;
        check(&decision, &found.bill, calls).map_err(|why| negative(anyhow::Error::msg(why)))?;
        newest = newest.max(decision.statement.ordinal);
    }
    Ok(newest)
}

/// Compares a certified decision with the data file.
fn check(decision: &Decision, bill: &Bill, calls: &RollCalls) -> Result<(), String> {
    let (statement, expected) = (&decision.statement, calls.expected(bill.column));
    for (field, certified, expected) in [
        ("proposal", statement.proposal.to_string(), bill.proposal_id.clone()),
        ("outcome", statement.outcome.as_str().to_owned(), expected.outcome.to_owned()),
        ("ballots", statement.ballots_count.to_string(), expected.total().to_string()),
    ] {
        if certified != expected {
            return Err(format!("{field} is {certified}, but the file says {expected}"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn certified(after_ms: Option<u64>) -> CertifiedBill {
        CertifiedBill {
            bill: Bill { column: 0, proposal_id: "prop_1".into() },
            envelope: Bytes::new(),
            after: after_ms.map(Duration::from_millis),
        }
    }

    #[test]
    fn only_certificates_of_this_run_are_timed() {
        assert_eq!(took(&[]), None);
        assert_eq!(took(&[certified(None)]), None);
        let times = [Some(90), None, Some(30), Some(40), Some(20)].map(certified);
        let told = took(&times).unwrap();
        assert!(told.starts_with("4 certificates: median 0.030 s after ") && told.ends_with(" 0.090 s"), "{told}");
    }

    #[test]
    fn an_invalid_certificate_is_reported_with_its_bill() {
        let calls = RollCalls::parse(super::super::HOUSE_VOTES_84).unwrap();
        let genesis = crate::auditor::verify::tests::genesis(4);
        let failure = verify(&genesis, &[certified(None)], &calls).unwrap_err();
        assert_eq!(failure.exit(), Exit::Negative);
        assert!(failure.to_string().starts_with("the certificate of prop_1: "));
    }
}
