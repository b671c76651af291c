//! The rows that a command reads do not depend on other spaces, proposals, agents and secret votes.

use aegis_ledger::{Choice, Command, LedgerTime, LogIndex, Principal, Table, acts, query};
use aegis_testkit::samples::played_beside;
use aegis_testkit::{World, standard};
use serde_json::json;

use crate::duties::stories::{allowing, secret_elections, token, wait_for_decisions};
use crate::seats::SeatWorld as _;
use crate::space_index::{add_space, decide};

/// With these commands, administrators repair the proposals of all spaces.
const OF_ALL_SPACES: [&str; 2] = ["found_committee", "correct_time"];

#[test]
fn no_command_pays_for_other_spaces() {
    let [few, many] = [1, 10].map(|spaces| {
        let played = played_beside(spaces).into_iter();
        Vec::from_iter(played.map(|it| (it.operation.kind, it.after.world.rows_read)))
    });
    assert!(few.iter().any(|(_, rows)| *rows > 10), "{few:?}");
    let growing = Vec::from_iter(few.iter().zip(&many).filter(|(few, many)| few != many));
    assert_eq!(Vec::from_iter(growing.iter().map(|(few, _)| few.0)), OF_ALL_SPACES, "{growing:?}");
}

fn with_spaces(mut world: World, spaces: u32) -> World {
    let firsts = (1..=spaces).map(|n| 10 * n);
    let spaces = Vec::from_iter(firsts.map(|first| (first, add_space(&mut world, first, false))));
    decide(&mut world, &spaces);
    world.certify_waiting();
    wait_for_decisions(&mut world);
    world.again()
}

#[test]
fn certificates_signers_and_secret_votes_do_not_pay_for_other_spaces() {
    let [few, many] = [1, 10].map(|spaces| {
        let signed = token(with_spaces(allowing(acts::AllowSigners {}), spaces));
        let secret = with_spaces(allowing(acts::AllowSecretVotes {}), spaces);
        let [elected] = secret_elections(secret, [["red"; 5]]);
        [signed.rows_read, elected.rows_read]
    });
    assert_eq!(few, many);
}

/// Returns the rows that each entry of a decision reads, and whether its certificate has woken the seats.
fn decision_beside(secret_votes: u32, decided: u32, agents: u32) -> (Vec<u64>, bool) {
    let (mut world, mut seats) = crate::secret::world_with(4, agents, standard(|_| ()));
    let electors = json!({"electorate": ["a1", "a2", "a3"]});
    let decide = |world: &mut World| {
        let no = world.propose_with(electors.clone()).unwrap();
        let mut rows = vec![std::mem::take(&mut world.rows_read)];
        for voter in 1..=3 {
            world.cast(voter, no, Choice::For).unwrap();
            rows.push(std::mem::take(&mut world.rows_read));
        }
        (world.view(no).record.closed.unwrap().ordinal, rows)
    };
    for _ in 0..secret_votes {
        world.propose_secret(json!({})).unwrap();
        seats.work(&mut world);
    }
    for _ in 0..decided {
        let (ordinal, _) = decide(&mut world);
        world.certify(ordinal.0);
    }
    world.settle();
    let mut world = world.again();
    let (ordinal, rows) = decide(&mut world);
    let command = Command::RecordCertificate { ordinal, envelope: world.certificate(ordinal.0), omitted: Vec::new() };
    let entry = aegis_ledger::Entry { principal: Principal::System, request: None, command };
    let changes =
        world.ledger.apply(&world.tables, LogIndex(world.index + 1), LedgerTime(world.now), entry).unwrap().changes;
    assert!(changes.iter().any(|change| change.table == Table::Certificates));
    assert_eq!(query::secret_votes(&world.tables).unwrap().len(), secret_votes as usize);
    (rows, world.ledger.gives_seat_tasks(&changes))
}

#[test]
fn a_decision_does_not_pay_for_other_proposals_agents_or_secret_votes() {
    let (little, much) = (decision_beside(1, 30, 5), decision_beside(8, 300, 250));
    assert!(little == much && !much.1, "{little:?} {much:?}");
}
