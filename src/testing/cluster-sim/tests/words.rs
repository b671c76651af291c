//! An honest node takes no member's word.

use aegis_crypto::Digest;
use aegis_ledger::{Command, Entry, Principal, RequestKey, TokenGrant};
use aegis_node::cluster::admin::ADMIN_COMMAND;
use aegis_offline::{BackupPart, read_part};
use aegis_simulation::cluster::{Cluster, proposal};
use aegis_simulation::lies::keyed;
use aegis_simulation::pretender::{FORWARD, LogRecord, Pretender, V1, encode};
use serde_json::{Value, json};

use crate::support::{WITNESS, begun, minutes, seconds};

const V2: u8 = 1;
const REMOVE: u8 = 3;

fn audited(cluster: &mut Cluster) -> Vec<String> {
    let export = cluster.get(1, "/audit/export").text;
    let entries = aegis_verify::read_audit_export(export.as_bytes()).unwrap().into_iter();
    entries.filter(|it| it.kind.contains("node")).map(|it| format!("{} {}", it.principal, it.kind)).collect()
}

#[test]
fn only_an_operator_changes_the_members_and_the_change_is_audited() {
    let cluster = &mut begun(Cluster::with_committee());
    for role in ["reader", "operator"] {
        cluster.cli_ok(&format!("token create --role {role} --out {role}.token"));
    }
    let (liar, reader) = (Pretender::replace(cluster, WITNESS), cluster.read("reader.token"));
    for order in
        [encode(&(V1, REMOVE, 2_u8)), encode(&(V2, REMOVE, 2_u8, "")), encode(&(V2, REMOVE, 2_u8, reader.trim()))]
    {
        assert!(liar.call(cluster, 1, ADMIN_COMMAND, order).starts_with(&[V1, 1]));
    }
    assert_eq!(cluster.status(1).unwrap()["removed_members"], json!([]));

    let follower = Cluster::endpoint(2);
    cluster.cli_ok(&format!("cluster remove 4 --force --yes --endpoint {follower} --token-file operator.token"));
    assert_eq!(audited(cluster), ["system add_node", "tok_2 remove_node"]);
    cluster.post(2, "/proposals", &proposal("Forwarded", 60)).is(201);
    for file in ["operator.token", "c/operator/admin.token"] {
        let token = cluster.read(file);
        assert!(!cluster.trace.text().contains(token.trim()));
        let mut search = std::process::Command::new("grep");
        search.args(["-rqF", "--", token.trim()]).arg(cluster.file(1, "store"));
        assert_eq!(search.status().unwrap().code(), Some(1));
    }
}

#[test]
fn a_forwarded_entry_needs_the_token_of_its_principal() {
    let mut cluster = Cluster::of(3);
    cluster.begin();
    let own = cluster.post(2, "/tokens", &json!({"agent_id": "a1"})).is(201);
    let (liar, admin) = (Pretender::replace(&mut cluster, 3), cluster.read("c/operator/admin.token"));
    let grant = Command::GrantToken { grant: TokenGrant::of_agent("a2".parse().unwrap()), secret: Digest::ZERO };
    let entry = keyed(Principal::Administrator, grant).encode();
    for (token, is_right) in [("", false), (own["token"].as_str().unwrap(), false), (admin.trim(), true)] {
        let answer = liar.call(&mut cluster, 1, FORWARD, encode(&(V2, vec![(&entry, token)])));
        assert_eq!(answer.starts_with(&[V1, 1, 0]), is_right);
    }
}

#[test]
fn a_signed_proposal_counts_only_under_its_own_key_and_with_its_signature() {
    let cluster = &mut begun(Cluster::of(3));
    let liar = Pretender::replace(cluster, 3);
    let document = aegis_crypto::canonicalize(&proposal("Roof", 60).to_string(), 16).unwrap();
    let claims = json!({"aud": cluster.genesis().cluster_id(), "sub": "a1", "digest": Digest::of(&document), "jti": "j", "iat": cluster.now_ms() / 1_000});
    for (signer, key, is_taken) in [
        (2, Some("jti:j"), false),
        (1, None, false),
        (1, Some("jti:k"), false),
        (1, Some("key:j"), false),
        (1, Some("jti:j"), true),
    ] {
        let signature =
            aegis_crypto::jws::sign(aegis_crypto::Typ::PROPOSAL, &aegis_testkit::secret(signer), &claims).ok();
        let entry = Entry {
            principal: Principal::named("a1").unwrap(),
            request: key.map(|key| RequestKey { key: key.to_owned(), body: Digest::ZERO }),
            command: Command::Propose { document: document.clone(), signature },
        };
        assert_eq!(liar.forward(cluster, 1, entry), is_taken, "{key:?}");
    }
}

#[test]
fn a_node_that_is_alone_with_the_witness_does_not_follow_it() {
    let cluster = &mut begun(Cluster::with_committee());
    let liar = Pretender::replace(cluster, WITNESS);
    cluster.kill(1);
    cluster.kill(3);
    let term = liar.last.0 + 1;
    assert!(!liar.append(cluster, 2, term, &[LogRecord::members(term, WITNESS, &[2, WITNESS])]));
    assert_eq!(cluster.status(2).unwrap()["last_index"], liar.last.1);
}

/// After a restart, openraft no longer knows that it has won its term.
#[test]
fn a_restarted_leader_follows_nobody_else_in_its_own_term() {
    let mut cluster = Cluster::of(3);
    cluster.begin();
    cluster.lead(2);
    let liar = Pretender::replace(&mut cluster, 3);
    let (term, _) = liar.last;
    cluster.kill(1);
    cluster.kill(2);
    cluster.start(2);
    cluster.run_for(seconds(5));
    assert_eq!(cluster.status(2).unwrap()["term"], term);
    let tick = [LogRecord::tick(term, cluster.now_ms())];
    assert!(!liar.append(&mut cluster, 2, term, &tick));
    assert!(liar.append(&mut cluster, 2, term + 1, &[]));
    cluster.start(1);
    cluster.run_for(seconds(5));
    cluster.fill(2, 1);
}

/// Only a voter's yes lets a node follow a witness. Node 3 answers that it does not know the question.
#[test]
fn an_answer_that_a_node_does_not_understand_is_no_yes() {
    let cluster = &mut begun(Cluster::with_committee());
    let witness = Pretender::replace(cluster, WITNESS);
    Pretender::try_replace(cluster, 3).unwrap();
    cluster.kill(1);
    assert!(!witness.append(cluster, 2, witness.last.0 + 1, &[]));
}

#[test]
fn an_absurd_term_is_refused() {
    let mut cluster = Cluster::of(3);
    cluster.begin();
    let liar = Pretender::replace(&mut cluster, 3);
    for term in [u64::MAX, u64::MAX - 1, 1 << 63, 1 << 32] {
        assert!(!liar.append(&mut cluster, 2, term, &[]));
    }
    assert!(liar.append(&mut cluster, 2, 1_000_000, &[]));
    cluster.run_for(seconds(5));
    cluster.fill(2, 1);
}

fn standbys(cluster: &mut Cluster) -> Vec<Value> {
    cluster.run_for(seconds(12));
    let status = cluster.cli_json("cluster autopilot");
    status["standbys"].as_array().unwrap().iter().map(|it| it["node"].clone()).collect()
}

#[test]
fn a_standby_keeps_its_role_and_no_other_node_can_take_it() {
    let cluster = &mut Cluster::of(1);
    cluster.begin();
    for options in ["--standby", ""] {
        let id = cluster.add_node(options);
        cluster.start(id);
        cluster.add_learner(1, id);
    }
    cluster.ready();
    assert_eq!(standbys(cluster), [2]);

    cluster.set("autopilot.standby", true);
    cluster.kill(3);
    cluster.add_node("");
    let add = "cluster add-learner 4 --name node-4 --peer-address 127.0.0.4:8004 --api-address 127.0.0.4:8003";
    cluster.cli_ok(add);
    cluster.start_all();
    assert_eq!(standbys(cluster), [2]);
    cluster.cli_ok(&format!("{add} --standby"));
    assert_eq!(standbys(cluster), [2, 4]);
}

#[test]
fn commands_reach_the_other_members_without_the_token() {
    let cluster = &mut Cluster::with_committee();
    cluster.set("api.open_reads", false);
    cluster.begin();
    assert!(cluster.cli("doctor").stderr.contains("node-4 has no vote, but gets your token"));
    let one = format!("--endpoint {}", Cluster::endpoint(2));
    let served = |cluster: &mut Cluster| {
        let metrics = cluster.get_root(WITNESS, "/metrics").unwrap().text;
        let lines = metrics.lines().filter(|it| {
            it.starts_with("aegis_http_requests_total") && it.contains("=\"20") && !it.contains("/metrics")
        });
        std::collections::BTreeSet::from_iter(lines.map(str::to_owned))
    };
    let before = served(cluster);
    for line in [
        "doctor",
        "status",
        "committee trust 3",
        "committee trust 2",
        "snapshot save all.snapshot",
        "init --dir c --add-node --host 127.0.0.5",
    ] {
        cluster.cli_ok(&format!("{line} {one}"));
    }
    assert!(!before.is_empty());
    assert_eq!(served(cluster), before);
    let saved = read_part(&cluster.world.path("all.snapshot"), BackupPart::Settings).unwrap();
    let saved: Value = serde_json::from_str(&saved).unwrap();
    assert_eq!(saved["nodes"].as_array().unwrap().len(), 4);
    for order in ["hold", "release"] {
        cluster.cli_ok(&format!("cluster level {order} --endpoint {}", Cluster::endpoint(WITNESS)));
    }
}

#[test]
fn a_witness_that_a_liar_has_given_a_late_term_catches_up() {
    let cluster = &mut begun(Cluster::with_committee());
    let liar = Pretender::replace(cluster, 3);
    for term in [5_000, 900_000] {
        liar.append(cluster, WITNESS, term, &[]);
        cluster.run_for(seconds(10));
        cluster.fill(WITNESS, 1);
    }
}

#[test]
fn a_snapshot_that_never_arrives_does_not_keep_erased_texts() {
    let cluster = &mut begun(Cluster::of(3));
    cluster.decide(1, "Roof");
    let liar = Pretender::replace(cluster, 3);
    let (term, index) = (liar.last.0 + 1, liar.last.1 + 1_000);
    let offer = encode(&(V1, (term, 3_u8, true), (term, index), [7_u8; 32], 0_u8, 4_096_u64));
    let method = aegis_node::peer_methods().find(|it| it.path() == "/raft/snapshot");
    assert_eq!(liar.call(cluster, 2, method.unwrap(), offer), [V1, 0, 0]);
    cluster.cli_ok("erasure erase-proposal prop_1");
    cluster.skip(minutes(8 * 24 * 60));
    cluster.logged(2, "erased texts were removed");
}
