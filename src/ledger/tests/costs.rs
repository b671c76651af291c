//! The rows that a command reads do not depend on what other spaces contain.

use aegis_ledger::acts;
use aegis_testkit::World;
use aegis_testkit::samples::played_beside;

use crate::duties::stories::{allowing, secret_elections, token, wait_for_decisions};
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
