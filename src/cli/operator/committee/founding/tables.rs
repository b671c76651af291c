//! The tables that administrators accept together with a founding.
//!
//! A seat signs only if f + 1 seats have confirmed its tables. If nearly all seats were lost, too few are left for that.
//! So the administrators sign the digest on which all new seats agree.

use std::time::Duration;

use aegis_answers::Condition;
use aegis_answers::cluster::TablesComparison;
use aegis_client::Client;
use aegis_crypto::claims::{FoundedSeat, FoundingClaims, TablesClaims};
use aegis_crypto::{Jws, SeatCount, Typ};
use aegis_ledger::{FoundingFile, STATEMENT_BYTES_MAX};

use crate::connection::comparison::compare;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// How long to wait for nodes that are behind.
const BEHIND_TIMEOUT: Duration = Duration::from_secs(10);

/// Returns the tables that the administrators must accept, or `None` if the new seats need no help.
pub(super) async fn to_accept(
    context: &mut Context<'_>,
    client: &Client,
    founding: &FoundingClaims,
) -> Result<Option<TablesClaims>, Failure> {
    let readings = client.readings().await?;
    let mut alarms = readings.nodes.iter().flat_map(|node| &node.alarms);
    if !alarms.any(|alarm| alarm.code == Condition::TablesUnconfirmed) {
        return Ok(None);
    }
    context
        .console
        .note("Some seats have unconfirmed tables, so all nodes compare theirs first. --no-comparison skips this.");
    agreed(&compare(client, BEHIND_TIMEOUT).await?, &founding.seats)
}

/// The seats' own signatures count, so the node that answers cannot hide a seat that disagrees.
fn agreed(comparison: &TablesComparison, seats: &[FoundedSeat]) -> Result<Option<TablesClaims>, Failure> {
    let signed_by = |seat: &FoundedSeat| {
        let statements = comparison.nodes.iter().filter_map(|node| node.statement.as_deref());
        let mut claims = statements.filter_map(|it| TablesClaims::signed_by(it, seat.public_key.public_key()));
        claims.find(|claims| claims.index == comparison.index)
    };
    let signed: Vec<_> = seats.iter().map(signed_by).collect();
    let confirmed = signed.iter().flatten().filter(|claims| claims.confirmed).count();
    let are_enough = |seats: SeatCount| confirmed >= usize::from(seats.one_honest());
    let needs_help = signed.iter().flatten().any(|claims| !claims.confirmed);
    if !needs_help || SeatCount::new(seats.len()).is_none_or(are_enough) {
        return Ok(None);
    }
    let mut accepted = None;
    for (seat, claims) in seats.iter().zip(signed) {
        let name = plain(&seat.name);
        let Some(claims) = claims else {
            let problem = format!("too few seats have confirmed tables, and the seat {name} has sent no digest");
            let advice = "start its node with the key of the seat, or choose other seats with --seat";
            return Err(Failure::say(Exit::Unreachable, problem).advise(advice));
        };
        let claims = TablesClaims { confirmed: true, ..claims };
        if *accepted.get_or_insert(claims) != claims {
            let problem = format!("the seat {name} has other tables than the seats before it");
            let advice = "`aegis cluster compare` shows which nodes agree; replace the wrong ones first";
            return Err(Failure::say(Exit::Negative, problem).advise(advice));
        }
    }
    Ok(accepted)
}

/// Removes the statements about tables from a file that administrators are still signing, and returns them. The
/// published file must not have them, because verifiers of older versions would refuse it.
pub(super) fn take_statements(file: &mut FoundingFile) -> Vec<String> {
    let about_tables = file.statements.extract_if(.., |it| claims_of(it).is_some());
    about_tables.collect()
}

pub(super) fn claims_of(statement: &str) -> Option<TablesClaims> {
    let statement = Jws::parse(statement, Typ::TABLES, STATEMENT_BYTES_MAX).ok()?;
    statement.claims().ok()
}
