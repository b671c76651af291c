//! A voter stops the cluster, and the doctor's one command brings it back.

use aegis_ledger::{Command, Principal, TokenNo};
use aegis_simulation::cluster::Cluster;
use aegis_simulation::lies::decline;
use aegis_simulation::order::Declined;
use aegis_simulation::pretender::{LogRecord, Pretender, entry};
use aegis_simulation::recovery::restore_after_liar;

use crate::support::{begun, seconds};

const UNREADABLE: &[u8] = &[99];

/// Node 3 claims the next term, and commits one entry on each of these nodes.
fn commit(cluster: &mut Cluster, nodes: &[u64], record: impl Fn(u64, u64) -> LogRecord) {
    let liar = Pretender::replace(cluster, 3);
    let (term, now_ms) = (liar.last.0 + 1, cluster.now_ms());
    for node in nodes {
        liar.append(cluster, *node, term, &[record(term, now_ms)]);
    }
}

fn assert_decides(cluster: &mut Cluster) {
    let next = cluster.decide(2, "Afterwards");
    cluster.certified(2, &next);
}

#[test]
fn a_node_with_an_unreadable_entry_serves_its_administrator() {
    let cluster = &mut begun(Cluster::with_committee());
    cluster.cli_ok("token create --role reader --out reader.token");
    let decided = cluster.decide(1, "Roof");
    let certificate = cluster.certificate(2, &decided);
    commit(cluster, &[1, 2, 4], |term, now_ms| LogRecord::command(term, now_ms, UNREADABLE));
    for turn in 0..2 {
        cluster.run_for(seconds(30));
        cluster.raises(1, "entry_unreadable");
        cluster.get_root(1, "/livez").unwrap().is(200);
        cluster.get_root(1, "/readyz").unwrap().is(503);
        assert!(cluster.get(1, "/proposals").is(503).to_string().contains("has left Raft"));
        cluster.cli_ok(&format!("snapshot save {turn}.aegis --stale"));
        cluster.stop(1);
        cluster.start(1);
    }
    let said = restore_after_liar(cluster).stdout;
    assert!(
        said.contains("aegis token revoke tok_1") && !cluster.trace.text().contains("--from-nodes --survivor"),
        "{said}"
    );
    assert_eq!(cluster.certificate(3, &decided), certificate);
    assert_decides(cluster);
}

#[test]
fn after_a_takeover_the_voters_get_their_votes_back() {
    let cluster = &mut begun(Cluster::with_committee());
    cluster.run_for(seconds(6));
    commit(cluster, &[1, 2, 4], |term, _| LogRecord::members(term, 3, &[1, 3, 4]));
    cluster.finding("taken_over");
    restore_after_liar(cluster);
    cluster.kill(3);
    cluster.lead(2);
    assert_decides(cluster);
}

#[test]
fn without_a_committee_the_operator_chooses_and_other_changes_are_only_named() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.cli_ok("token create --role reader --out reader.token");
    let liar = Pretender::replace(cluster, 3);
    let (term, now_ms) = (liar.last.0 + 1, cluster.now_ms());
    cluster.kill(1);
    let revocation = entry(Principal::Administrator, Command::RevokeToken { token: TokenNo(1) });
    assert!(liar.append(cluster, 2, term, &[LogRecord::command(term, now_ms, &revocation.encode())]));
    cluster.run_for(seconds(1));
    cluster.kill(2);
    cluster.kill(3);
    let asked = cluster.cli("restore --from-nodes");
    assert!(asked.code == Some(5) && asked.stderr.matches(": digest ").count() == 3, "{asked:?}");
    let said = cluster.restore_in_place("restore --from-nodes --survivor 1");
    assert!(said["to_end_again"].to_string().contains("tok_1") && said["ended_again"][0].is_null(), "{said}");
}

/// Nodes 1 and 3 agree on a longer history, in which the vote is still open.
#[test]
fn a_closing_that_the_seats_have_signed_is_kept_without_its_certificate() {
    let cluster = &mut begun(Cluster::with_committee());
    let house = cluster.propose(1, "House");
    cluster.settled();
    cluster.kill(3);
    cluster.copy_folder(1);
    decline(cluster, 1, Declined { certificate_of_closing: Some(1), ..Declined::default() });
    for voter in 1..=4 {
        cluster.vote(1, &house, voter, "for").is(201);
    }
    let last = Cluster::signed(5, &cluster.claims(&house, 5, "for"));
    let _request = cluster.send(1, "/votes", None, &last);
    while cluster.invariants.signatures.certified.is_empty() {
        assert!(cluster.run_until_fact(seconds(30), |_, _| true));
    }
    for id in [1, 2, 4] {
        cluster.kill(id);
    }
    cluster.set_back(1);
    cluster.start(1);
    cluster.start(3);
    cluster.lead(1);
    cluster.fill(1, 20);
    cluster.start(2);
    cluster.start(4);
    cluster.finding("history_forked");
    assert!(cluster.get_stale(2, "/proposals/prop_1/certificate").is_none());
    let said = restore_after_liar(cluster).stdout;
    assert!(said.contains("returns to node 2") && said.contains("proposals: 20"), "{said}");
    assert_eq!(cluster.certified(3, "prop_1").ballots_count, 5);
    assert_decides(cluster);
}
