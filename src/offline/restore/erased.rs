//! Reads the list of orders to erase texts, which tells a restore what happened after its snapshot was made.
//!
//! `aegis snapshot save` writes this list beside each snapshot, so an older snapshot in the same folder finds a newer list.

use std::io::{BufRead as _, BufReader, ErrorKind};
use std::path::Path;

use aegis_answers::erasures::OrderedBallots;
use aegis_ledger::{
    AgentId, ErasureGround, ErasureNo, ErasureProgress, ErasureRecord, ErasureState, ErasureSubject, LedgerTime,
    LogIndex, Principal, SpaceId,
};
use anyhow::{Context as _, Result};
use jiff::Timestamp;
use serde::Deserialize;

/// A line of the list: an order to erase texts, as the API returns it.
#[derive(Deserialize)]
struct ErasureLine {
    erasure_id: String,
    agent_id: Option<AgentId>,
    proposal_id: Option<String>,
    ballots: Option<OrderedBallots>,
    space_id: Option<SpaceId>,
    ground: String,
    ordered_by: String,
    ordered_at: Timestamp,
    due_at: Timestamp,
    suspended_until: Option<Timestamp>,
    status: String,
    texts: u64,
}

/// Reads the orders. Returns `None` if there is no such file.
pub(super) fn read_list(path: &Path) -> Result<Option<Vec<(ErasureNo, ErasureRecord)>>> {
    let file = match aegis_files::text::open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        file => file.with_context(|| format!("cannot read {}", path.display()))?,
    };
    let mut orders = Vec::new();
    for (number, line) in (1_u64..).zip(BufReader::new(file).lines()) {
        let order = line.map_err(Into::into).and_then(|line| parse(&line));
        let order =
            order.with_context(|| format!("line {number} of {} is not an order to erase texts", path.display()))?;
        orders.push(order);
    }
    Ok(Some(orders))
}

fn ledger_time(time: Timestamp) -> Result<LedgerTime> {
    Ok(LedgerTime(u64::try_from(time.as_millisecond())?))
}

fn parse(line: &str) -> Result<(ErasureNo, ErasureRecord)> {
    let line: ErasureLine = serde_json::from_str(line)?;
    let proposal = line.proposal_id.map(|id| id.parse()).transpose()?;
    let subject = match (line.agent_id, proposal) {
        (Some(agent), proposal) => ErasureSubject::Agent(agent, proposal),
        (None, Some(proposal)) => ErasureSubject::Proposal(proposal),
        (None, None) => {
            let ballots = line.ballots.map(|it| ErasureSubject::Ballots(it.into()));
            let deleted = ballots.or(line.space_id.map(ErasureSubject::Space));
            deleted.context("it names neither an agent, a proposal, ballots nor a space")?
        }
    };
    let mut grounds = ErasureGround::ALL.into_iter();
    let ground = grounds.find(|ground| ground.as_str() == line.ground);
    let at = ledger_time(line.ordered_at)?;
    let suspended = line.suspended_until.map(ledger_time).transpose()?;
    let is_deletion = subject.is_deletion();
    let order = ErasureRecord {
        subject,
        ground: ground.unwrap_or_default(),
        by: Principal::named(&line.ordered_by)?,
        at,
        due: ledger_time(line.due_at)?,
        suspended: suspended.map(|until| (until, Principal::System)),
        state: match line.status.as_str() {
            "done" => ErasureState::Done(at),
            "withdrawn" => ErasureState::Withdrawn(at),
            "erasing" if is_deletion => ErasureState::Running(ErasureProgress::default()),
            _ => ErasureState::Waiting,
        },
        texts: line.texts,
        last_index: LogIndex(0),
    };
    Ok((line.erasure_id.parse()?, order))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINE: &str = r#"{"erasure_id":"erasure_12","agent_id":"p-1","proposal_id":null,"ground":"request","ordered_by":"registrar","ordered_at":"2027-01-31T10:00:00.000Z","due_at":"2027-02-07T10:00:00.000Z","suspended_until":null,"status":"done","ended_at":null,"texts":14}"#;

    #[test]
    fn a_list_is_read_and_a_damaged_line_is_named() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("erased.ndjson");
        assert_eq!(read_list(&path).unwrap(), None);
        std::fs::write(&path, format!("{LINE}\n")).unwrap();
        let orders = read_list(&path).unwrap().unwrap();
        let [(no, order)] = &orders[..] else {
            panic!("{orders:?}");
        };
        assert_eq!(no.to_string(), "erasure_12");
        assert_eq!(order.by, Principal::Registrar);
        assert_eq!(order.subject, ErasureSubject::Agent("p-1".parse().unwrap(), None));
        std::fs::write(&path, format!("{LINE}\n{{}}\n")).unwrap();
        let error = read_list(&path).unwrap_err().to_string();
        assert!(error.starts_with("line 2 of "), "{error}");
    }

    #[test]
    fn the_waiting_orders_in_a_released_list_are_read() {
        let path = Path::new("../../tests/data/released/9009866/erased-0b593bcf.ndjson");
        let orders = read_list(path).unwrap().unwrap().into_iter();
        let states = orders.map(|(no, order)| (no.0, order.state, order.suspended.is_some()));
        let waiting = ErasureState::Waiting;
        let expected = [(2, waiting.clone(), true), (1, waiting, false)];
        assert_eq!(states.collect::<Vec<_>>(), expected);
    }
}
