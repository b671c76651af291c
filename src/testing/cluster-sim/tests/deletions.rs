//! An old cluster indexes its rows, deletes old ballots and deletes a space, with crashes and a restore in between.

use std::fs;
use std::time::Duration;

use aegis_crypto::{Digest, Jwk};
use aegis_simulation::cluster::{Cluster, proposal};
use aegis_simulation::lies::decline;
use aegis_simulation::order::Declined;
use aegis_testkit::files::files_with;
use aegis_testkit::secret;
use serde_json::{Value, json};

use crate::support::{assert_tables_agree, begun, set_seated};

const DAY: Duration = Duration::from_secs(86_400);
const WORD: &str = "Xylophone9f27";
const BUNDLE: &str = ".bundle.json";
const CERTIFICATE: &str = ".certificate.json";

fn order(cluster: &mut Cluster, id: u64, number: u32) -> Option<Value> {
    Some(cluster.get_stale(id, &format!("/erasures/erasure_{number}"))?.body)
}

/// Cuts the leader's power as soon as it has applied this many further entries, and starts it again under a new leader.
fn crash_leader_after(cluster: &mut Cluster, leader: u64, entries: usize) {
    let applied = |cluster: &Cluster| cluster.lines(leader, "applying an entry").count();
    let target = applied(cluster) + entries;
    while applied(cluster) < target {
        assert!(cluster.run_until_fact(Duration::from_secs(120), |host, _| host == leader));
    }
    cluster.lose_power(leader);
    cluster.leader();
    cluster.start(leader);
    cluster.ready();
}

fn wait_until_done(cluster: &mut Cluster, number: u32) {
    cluster.until("the order is carried out", |it| order(it, 1, number).filter(|it| it["status"] == "done"));
    assert_tables_agree(cluster);
}

#[test]
fn a_raise_and_deletions_survive_crashes_and_a_restore() {
    let mut cluster = Cluster::with_committee();
    cluster.set("cluster.level", 9);
    cluster.set("storage.cleaning_interval_s", 1);
    cluster.keep_entries(20);
    cluster.begin();
    let club = cluster.found_club();
    let old = cluster.decide(1, "Roof");
    let certificate = cluster.certificate(1, &old);
    let mut document = proposal(WORD, 30 * DAY.as_secs());
    document["space"] = json!(club);
    let open = cluster.post(1, "/proposals", &document).is(201)["proposal_id"].clone();
    cluster.cli_ok("snapshot save level-9");

    cluster.spawn_cli("cluster level raise");
    crash_leader_after(&mut cluster, 1, 1);
    cluster.cli_ok("cluster level raise");
    cluster.shown(1, "/spaces/club/size", |size| size["stored_bytes"].is_u64());
    assert_tables_agree(&mut cluster);

    cluster.cli_ok("space export default --dir out");
    cluster.cli_ok("erasure set-ballot-retention default --days 7");
    let later = cluster.decide(1, "Door");
    cluster.certificate(1, &later);
    let said = cluster.cli_ok("space record-export default --dir out");
    assert!(said.contains("the first 1 of 2 decisions"), "{said}");
    let said = cluster.cli_ok("space show default");
    assert!(said.contains("kept for 7 days, and all after closing 1"), "{said}");
    cluster.skip(DAY);
    cluster.cli_ok("space delete club --yes");
    cluster.cli_ok("snapshot save waiting");

    let leader = cluster.leader();
    cluster.skip(8 * DAY);
    crash_leader_after(&mut cluster, leader, 3);
    // The others purge their logs, so this node gets a snapshot.
    cluster.kill(3);
    cluster.until("the space is deleted", |it| order(it, 1, 2).filter(|it| it["status"] == "done"));
    cluster.start(3);
    cluster.skip(DAY);
    wait_until_done(&mut cluster, 1);
    let check = |cluster: &mut Cluster| {
        assert_eq!(cluster.get(2, &format!("/proposals/{old}/bundle")).is(410)["code"], "withheld");
        assert_eq!(cluster.certificate(2, &old), certificate);
        cluster.get(2, &format!("/proposals/{}", open.as_str().unwrap())).is(404);
        let is_clean = |it: &mut Cluster| it.ids().iter().all(|id| files_with(&it.file(*id, "store"), WORD).is_empty());
        cluster.until("no file has the word", |it| is_clean(it).then_some(()));
        cluster.cli_ok("audit verify");
        let next = cluster.decide(2, "Window");
        cluster.certified(2, &next);
    };
    check(&mut cluster);
    cluster.get(1, &format!("/proposals/{later}/bundle")).is(200);
    assert!(cluster.cli_ok("space export default --dir out").contains("new proofs: 2"));
    assert!(cluster.cli("space export default --dir new").stderr.contains("Only an earlier export has them"));
    cluster.cli_ok("verify --export out --genesis c/genesis.json");
    cluster.cli_ok("snapshot save newest");

    let said = cluster.restore("waiting");
    assert!(said.contains("the space club, by deletion"), "{said}");
    cluster.run_for(Duration::from_secs(1));
    cluster.skip(DAY);
    wait_until_done(&mut cluster, 2);
    // The decision could still be appealed in the snapshot.
    cluster.get(2, &format!("/proposals/{old}/bundle")).is(200);
    cluster.skip(7 * DAY);
    wait_until_done(&mut cluster, 1);
    check(&mut cluster);

    let said = cluster.restore("level-9");
    assert!(!said.contains("services-standard"), "the rise of the level installs it again: {said}");
    cluster.get(1, "/spaces/club").is(404);
}

#[test]
fn a_node_cannot_have_ballots_deleted_that_it_has_left_out_of_an_export() {
    let mut cluster = begun(Cluster::of(1));
    let roof = cluster.decide(1, "Roof");
    for (title, results) in [("Hidden", "at_end"), ("Shown", "always")] {
        let mut document = proposal(title, 3_600);
        document["metadata"] = json!({"aegis": {"results": results}});
        let id = cluster.post(1, "/proposals", &document).is(201)["proposal_id"].as_str().unwrap().to_owned();
        let terms = cluster.ballot(1, &id);
        cluster.vote(1, &terms, 1, "for").is(201);
        cluster.cli_ok(&format!("proposals cancel {id}"));
    }
    cluster.cli_ok("space export default --dir lied");
    let name = format!("lied/proposals/{roof}/votes.jsonl");
    let votes = cluster.read(&name);
    let fewer = votes.split_once('\n').unwrap().1;
    let manifest =
        cluster.read("lied/SHA256SUMS").replace(&Digest::of(&votes).to_string(), &Digest::of(fewer).to_string());
    fs::write(cluster.world.path(name), fewer).unwrap();
    fs::write(cluster.world.path("lied/SHA256SUMS"), manifest).unwrap();
    let said = cluster.cli("space record-export default --dir lied").stderr;
    assert!(said.contains("the export lacks decisions or ballots"), "{said}");

    for expected in ["the first 2 of 2", "the first 3 of 3"] {
        cluster.cli_ok("space export default --dir out");
        for _ in 0..2 {
            let said = cluster.cli_ok("space record-export default --dir out");
            assert!(said.contains(expected), "{said}");
        }
        cluster.decide(1, "Door");
    }
    cluster.found_club();
    cluster.cli_ok("space delete club --yes");
    cluster.skip(8 * DAY);
    wait_until_done(&mut cluster, 1);
    cluster.cli_ok("token create --agent a1 --out a1.token");
    let said = cluster.cli("audit verify --token-file a1.token").stderr;
    assert!(said.contains("a private or deleted space"), "{said}");
}

#[test]
fn an_export_asks_again_for_a_refused_bundle_and_names_those_that_stay_missing() {
    let mut cluster = begun(Cluster::with_committee());
    let [refused, erased] = ["Roof", WORD].map(|title| cluster.decide(1, title));
    for proposal in [&refused, &erased] {
        cluster.certificate(1, proposal);
    }
    cluster.cli_ok(&format!("erasure erase-proposal {erased}"));
    cluster.skip(8 * DAY);
    wait_until_done(&mut cluster, 1);
    cluster.cli_ok("space export default --dir out");

    // The folder gets the files that a node leaves if it refuses the bundle.
    let manifest = cluster.read("out/SHA256SUMS");
    let line = manifest.lines().find(|it| it.ends_with(BUNDLE)).unwrap();
    let (_, bundle) = line.split_once("  ").unwrap();
    let name = bundle.replace(BUNDLE, CERTIFICATE);
    let certificate = cluster.get(1, &format!("/proposals/{refused}/certificate"));
    let manifest = manifest.replace(line, &format!("{}  {name}", Digest::of(&certificate.text)));
    let out = cluster.world.path("out");
    fs::remove_file(out.join(bundle)).unwrap();
    fs::write(out.join(&name), certificate.text).unwrap();
    fs::write(out.join("SHA256SUMS"), manifest).unwrap();

    let said = cluster.cli_ok("space export default --dir out");
    assert!(said.contains("new proofs: 1"), "{said}");
    assert!(out.join(bundle).exists() && !out.join(name).exists());
    let warning = format!("no bundle for {erased},");
    let refused = cluster.cli("space record-export default --dir out");
    assert!(refused.code == Some(1) && refused.stderr.contains(&warning), "{refused:?}");
    for is_new in [true, false] {
        let recorded = cluster.cli("space record-export default --dir out --yes");
        assert!(recorded.stdout.contains("the first 2 of 2"), "{recorded:?}");
        assert_eq!(recorded.stderr.contains(&warning), is_new, "{recorded:?}");
    }
}

/// The node applies the ballots and their deletion at once, before its validator has counted them.
#[test]
fn a_seat_returns_after_the_ballots_that_it_missed_are_deleted() {
    let mut cluster = Cluster::with_committee();
    // The nodes clean their files only after the first order, so they keep the log for the node that is away.
    cluster.set("storage.cleaning_interval_s", 30 * DAY.as_secs());
    cluster.begin();
    let erased = cluster.decide(1, WORD);
    cluster.cli_ok(&format!("erasure erase-proposal {erased}"));
    cluster.skip(8 * DAY);
    cluster.logged(1, "erased texts were removed");

    cluster.kill(4);
    let missed = cluster.decide(1, "Roof");
    cluster.certificate(1, &missed);
    cluster.cli_ok("erasure set-ballot-retention default --days 7");
    cluster.cli_ok("space export default --dir out");
    cluster.cli_ok("space record-export default --dir out --yes");
    for status in ["waiting", "done"] {
        cluster.skip(8 * DAY);
        cluster.shown(1, "/erasures/erasure_2", |it| it["status"] == status);
    }
    // The leader's next attempt to reach the node then has all entries.
    cluster.run_for(Duration::from_secs(1));

    cluster.start(4);
    assert_tables_agree(&mut cluster);
    cluster.kill(3);
    let later = cluster.decide(1, "Door");
    cluster.certificate(1, &later);
}

#[test]
fn a_recorded_export_ends_before_a_decision_whose_certificate_is_late() {
    let cluster = Cluster::with_committee();
    set_seated(&cluster, 1, false);
    let mut cluster = begun(cluster);
    let second = Declined { certificate_of_closing: Some(2), ..Declined::default() };
    decline(&mut cluster, 1, second);
    let [first, late, last] = ["Roof", "Door", "Wall"].map(|title| cluster.decide(2, title));
    for proposal in [first, last] {
        cluster.certificate(1, &proposal);
    }
    for expected in ["the first 1 of 3", "the first 3 of 3"] {
        cluster.cli_ok("space export default --dir out");
        let said = cluster.cli_ok("space record-export default --dir out");
        assert!(said.contains(expected), "{said}");
        decline(&mut cluster, 1, Declined::default());
        cluster.certificate(1, &late);
    }
}

#[test]
fn an_export_needs_no_certificate_for_a_decision_from_before_the_first_committee() {
    let mut cluster = begun(Cluster::of(1));
    cluster.decide(1, "Roof");
    cluster.cli_ok("snapshot save unfounded");
    let key = serde_json::to_string(&Jwk::from(secret(1).public())).unwrap();
    cluster.cli_ok(&format!("committee found --yes --no-comparison --out founding.json --seat absent={key}"));
    let uncertified = cluster.propose(1, "Door").proposal;
    cluster.cli_ok(&format!("proposals cancel {uncertified}"));
    let options = "default --dir out --accept-founding founding.json";
    cluster.cli_ok(&format!("space export {options}"));
    let said = cluster.cli_ok(&format!("space record-export {options}"));
    assert!(said.contains("the first 1 of 2"), "{said}");

    // The node now denies the founding that the user trusts.
    cluster.restore("unfounded");
    let denied = cluster.cli("space export default --dir denied --accept-founding founding.json");
    assert!(denied.stderr.contains("no committee"), "{}", denied.stderr);
}
