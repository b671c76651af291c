//! Verdicts beside a leader that lies about the time, and tables that show another history.

use std::sync::mpsc;

use aegis_committee::KeyPrefix;
use aegis_ledger::{Verdict, VerdictAnswer};
use aegis_simulation::cluster::{AGENTS, Cluster};
use aegis_simulation::pretender::{LogRecord, Pretender};
use aegis_verify::{ProvenVerdict, VerdictTrust};

use crate::support::{HOUR_MS, WITNESS, begun, minutes, seconds, with_store};

/// The default appeal window and delay are over after this time.
const WAITS_MINUTES: u64 = 4 * 24 * 60 + 1;

fn verdict(cluster: &mut Cluster, node: u64, proposal: &str) -> Option<Verdict> {
    let file = cluster.within(seconds(30), |it| it.get_stale(node, &format!("/proposals/{proposal}/verdict")))?;
    let trust = VerdictTrust { genesis: &cluster.genesis(), foundings: &[], accepts_uncertified: false };
    Some(ProvenVerdict::verify(file.text.as_bytes(), trust).unwrap().verdict().clone())
}

fn with_an_approval() -> (Cluster, String) {
    let mut cluster = begun(Cluster::with_committee());
    let proposal = cluster.decide(1, "Roof");
    cluster.certified(1, &proposal);
    cluster.settled();
    (cluster, proposal)
}

#[test]
fn a_request_that_waits_gets_the_verdict_right_after_the_certificate() {
    let mut cluster = begun(Cluster::with_three_seats());
    let terms = cluster.propose(1, "Roof");
    for voter in 1..=AGENTS {
        cluster.vote(1, &terms, voter, "against").is(201);
    }
    let began_ms = cluster.now_ms();
    cluster.get(2, "/proposals/prop_1/verdict?wait=30s").is(200);
    assert!(cluster.now_ms() - began_ms < 500, "the request is not woken");
    assert_eq!(cluster.get(3, "/proposals/prop_1/results").is(200)["final"], true);
    assert!(cluster.cli_ok("results prop_1").contains("This result is final."));

    let approved = cluster.decide(1, "Door");
    cluster.certified(1, &approved);
    assert_eq!(cluster.get(1, &format!("/proposals/{approved}/verdict")).is(404)["code"], "not_final");
    assert!(cluster.cli_ok(&format!("results {approved}")).contains("This result is not final until"));
    cluster.lose_power(1);
    cluster.skip(minutes(WAITS_MINUTES));
    assert_eq!(verdict(&mut cluster, 2, &approved).map(|it| (it.answer, it.number)), Some((VerdictAnswer::Yes, 2)));
}

/// Programs and mirrors stop asking when they get `no_verdict`.
#[test]
fn before_level_10_no_node_says_that_a_vote_never_gets_a_verdict() {
    let mut cluster = Cluster::with_three_seats();
    cluster.set("cluster.level", 9);
    cluster.begin();
    cluster.cli_ok("cluster level hold");
    let ended = cluster.decide(1, "Roof");
    cluster.certified(1, &ended);
    cluster.skip(minutes(WAITS_MINUTES));
    let appealable = cluster.decide(1, "Door");
    cluster.certified(1, &appealable);
    assert_eq!(cluster.get(1, &format!("/proposals/{appealable}/verdict")).is(404)["code"], "not_final");

    cluster.cli_ok("cluster level release");
    cluster.cli_ok("cluster level raise");
    assert_eq!(cluster.get(1, &format!("/proposals/{ended}/verdict")).is(410)["code"], "no_verdict");
    cluster.skip(minutes(WAITS_MINUTES));
    assert_eq!(verdict(&mut cluster, 2, &appealable).map(|it| it.answer), Some(VerdictAnswer::Yes));
}

#[test]
fn no_seat_signs_the_verdict_of_an_appeal_window_that_a_liar_has_ended_early() {
    let (mut cluster, proposal) = with_an_approval();
    for node in [3, WITNESS] {
        cluster.kill(node);
    }
    let liar = Pretender::replace(&mut cluster, 1);
    let (term, ahead_ms) = (liar.last.0 + 1, cluster.now_ms() + 100 * HOUR_MS);
    assert!(liar.append(&mut cluster, 2, term + 1, &[LogRecord::tick(term, ahead_ms), LogRecord::blank(term + 1)]));
    cluster.settled();
    for node in [3, WITNESS] {
        cluster.start(node);
    }
    cluster.shown(2, &format!("/proposals/{proposal}"), |it| it["status"] == "implementation");
    assert_eq!(verdict(&mut cluster, 2, &proposal), None);
    assert!([2, 3, WITNESS].iter().all(|node| !cluster.has_logged(*node, "signing a head")));

    cluster.skip(minutes(100 * 60));
    assert_eq!(verdict(&mut cluster, 2, &proposal).unwrap().final_at.0, ahead_ms);
}

/// All nodes get earlier tables, in which the ledger gives the verdict again, at another time. Only the seats' own records stay.
#[test]
fn a_seat_signs_no_verdict_of_a_second_history() {
    let (mut cluster, proposal) = with_an_approval();
    for node in cluster.ids() {
        cluster.copy_folder(node);
    }
    cluster.skip(minutes(WAITS_MINUTES));
    verdict(&mut cluster, 1, &proposal).unwrap();
    for node in cluster.ids() {
        cluster.kill(node);
    }
    for node in cluster.ids() {
        let signed =
            with_store(&cluster, node, |store| store.committee_records(&[KeyPrefix::VerdictHead as u8]).unwrap());
        cluster.set_back(node);
        with_store(&cluster, node, |store| {
            let (done, written) = mpsc::channel();
            let records = signed.into_iter().map(|(key, value)| (key.into(), Some(value.into())));
            store.committee_write(records.collect(), Box::new(move |result| done.send(result).unwrap())).unwrap();
            written.recv().unwrap().unwrap();
        });
    }
    cluster.skip(minutes(1));
    cluster.start_all();
    cluster.logged(1, "this seat signs no verdicts");
    assert_eq!(verdict(&mut cluster, 1, &proposal), None);
}

/// Lets all agents reject a proposal. Returns the number of entries with signatures that the log has after its verdict.
pub(crate) fn entries_after_a_rejection(cluster: &mut Cluster, node: u64) -> usize {
    let terms = cluster.propose(node, "Roof");
    for voter in 1..=AGENTS {
        cluster.vote(node, &terms, voter, "against").is(201);
    }
    cluster.get(node, &format!("/proposals/{}/verdict?wait=2s", terms.proposal)).is(200);
    cluster.run_for(seconds(2));
    let audit = cluster.get(node, "/audit?limit=1000").is(200);
    audit["entries"].as_array().unwrap().iter().filter(|it| it["kind"] == "sign_verdicts").count()
}

#[test]
fn a_verdict_takes_one_log_entry_whichever_node_leads() {
    let mut cluster = begun(Cluster::with_committee());
    assert_eq!(entries_after_a_rejection(&mut cluster, 1), 1);
    cluster.lead(2);
    assert_eq!(entries_after_a_rejection(&mut cluster, 1), 2);
    cluster.kill(3);
    assert_eq!(entries_after_a_rejection(&mut cluster, 1), 3);
}
