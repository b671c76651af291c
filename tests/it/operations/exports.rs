//! A group takes its decisions with it: an export is verified offline, is continued, and shows every change.

use std::fs;
use std::process::Command;

use aegis_crypto::{Digest, SecretKey, Typ, jws};
use aegis_testkit::files::files_with;
use serde_json::{Value, json};

use crate::extensions::consent::lying_node::{LyingNode, fetch};
use crate::extensions::seal::{aegis, assert_fails, printed};
use crate::support::clock::WrongClock;
use crate::support::cluster::eventually;
use crate::support::four::Four;

const EXPORT: &str = "-o json space export board --dir out --genesis c/genesis.json --token-file bea.token";
const VERIFY: &str = "verify --export out --genesis c/genesis.json";

fn run(four: &Four, line: &str) -> String {
    printed(aegis(four, line))
}

fn shell(four: &Four, line: &str) -> String {
    let mut shell = Command::new("sh");
    printed(shell.args(["-c", line]).current_dir(four.path(".")).output().unwrap())
}

fn counts(four: &Four, line: &str) -> [u64; 5] {
    let found: Value = serde_json::from_str(&run(four, line)).unwrap();
    ["proposals", "decisions", "new_proofs", "unproven", "erased_since"]
        .map(|name| found["counts"][name].as_u64().unwrap())
}

#[track_caller]
fn assert_invalid(four: &Four, expected: &str) {
    let output = aegis(four, VERIFY);
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.code() == Some(5) && said.contains(expected), "{output:?}");
}

/// Changes the export, and computes its manifest again.
fn assert_forgery_is_found(four: &Four, change: &str, expected: &str) {
    let manifest = "find . -type f ! -name SHA256SUMS | cut -c3- | LC_ALL=C sort | xargs sha256sum >SHA256SUMS";
    shell(four, &format!("cp -a out kept && cd out && {change} && {manifest}"));
    assert_invalid(four, expected);
    shell(four, "rm -r out && mv kept out");
}

fn a_node_cannot_change_a_listed_outcome(four: &Four) {
    let (node, path) = (LyingNode::start(four), "/api/v1/consensus/decisions?limit=1000&space=default");
    let lie = fetch(&four.endpoints()[0], path).replace("approved", "rejected");
    let output = node.run_with_lie("space export default --dir lied", Some((path.to_owned(), lie)));
    assert_fails(&output, 5, "differs from the certificate of prop_1");
    let unfinished = aegis(four, "verify --export lied --genesis c/genesis.json");
    assert_fails(&unfinished, 1, "no finished export");
    let path = "/api/v1/consensus/proposals?limit=100&space=default";
    let mut lie: Value = fetch(&four.endpoints()[0], path).parse().unwrap();
    lie["proposals"] = json!([]);
    let output = node.run_with_lie("space export default --dir lied", Some((path.to_owned(), lie.to_string())));
    assert_fails(&output, 1, "has not sent the proposal prop_1");
}

/// Saves the export from the pages, and returns the names of its files.
async fn export_in_browser(four: &Four) -> String {
    let key = SecretKey::from_pem(&fs::read_to_string(four.path("bea.pem")).unwrap()).unwrap();
    let agent: Value = serde_json::from_str(&run(four, "-o json space show board")).unwrap();
    let (origin, now) = (&four.endpoints()[0], jiff::Timestamp::now().as_second());
    let claims = json!({
        "aud": Digest::of(fs::read(four.path("c/genesis.json")).unwrap()), "iat": now, "exp": now + 600,
        "sub": format!("{}.bea", agent["id"].as_str().unwrap()), "origin": origin,
    });
    let pass = json!({"pass": jws::sign(Typ::READ_PASS, &key, &claims).unwrap()});
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    let browser = reqwest::Client::new();
    let signed_in = browser.post(format!("{origin}/sign-in")).header("origin", origin).json(&pass);
    let signed_in = signed_in.send().await.unwrap().error_for_status().unwrap();
    let cookie = signed_in.headers()["set-cookie"].to_str().unwrap().split(';').next().unwrap();
    let file = browser.get(format!("{origin}/export.zip")).header("cookie", cookie);
    let file = file.send().await.unwrap().error_for_status().unwrap();
    fs::write(four.path("export.zip"), file.bytes().await.unwrap()).unwrap();
    shell(four, "python3 -m zipfile -e export.zip . && cut -c67- export/SHA256SUMS")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_export_is_verified_offline_and_shows_every_change() {
    aegis_testkit::needs!("curl", "faketime", "python3-cryptography");
    let clock = WrongClock::new();
    let mut four = Four::start_with(clock.rule()).await;
    let (outside, _) = four.decide("Outside");
    a_node_cannot_change_a_listed_outcome(&four);
    run(&four, "space create board");
    let [bea, ben] = ["bea", "ben"].map(|name| {
        run(&four, &format!("keygen {name}.pem"));
        let register =
            format!("agent register {name} --space board --key {name}.pem --registrar-key c/operator/registrar.pem");
        run(&four, &register);
        run(&four, &format!("token create --agent {name} --space board --out {name}.token"));
        format!("--agent {name} --key {name}.pem --token-file {name}.token --space board")
    });
    let decide = |title: &str| {
        let id = run(&four, &format!("propose -q --open --title {title} {bea}"));
        run(&four, &format!("vote {id} for --reason {title}-leaks {bea}"));
        run(&four, &format!("vote {id} for {ben}"));
        run(&four, &format!("proposals certificate {id} --wait"));
        id
    };
    let roof = decide("Roof");
    let hidden = run(&four, &format!("propose -q --open --hide-results --title Chair {bea}"));
    run(&four, &format!("vote {hidden} against --reason Hidden-words {ben}"));
    let draft = run(&four, &format!("propose -q --title (erased) {bea}"));
    run(&four, &format!("proposals cancel {draft} {bea}"));
    run(&four, &format!("proposals certificate {draft} --wait"));

    assert_eq!(counts(&four, EXPORT), [3, 2, 2, 0, 0]);
    let out = four.path("out");
    for (text, is_there) in [("Roof-leaks", true), ("Chair", true), ("Hidden-words", false), ("Outside", false)] {
        assert_eq!(!files_with(out.as_ref(), text).is_empty(), is_there, "{text}");
    }
    shell(&four, "cd out && sha256sum --check --quiet SHA256SUMS");
    let without_checkpoint = |names: String| names.replace("checkpoint\n", "");
    assert_eq!(
        without_checkpoint(export_in_browser(&four).await),
        without_checkpoint(shell(&four, "cut -c67- out/SHA256SUMS"))
    );
    run(&four, &VERIFY.replace("out", "export"));
    assert_fails(&aegis(&four, "space export default --dir out"), 1, "has the export of another space");
    assert_fails(&aegis(&four, "space export board --dir c"), 1, "is not empty");
    run(&four, "token create --agent a --out a.token");
    assert_fails(&aegis(&four, "space export board --dir other --token-file a.token"), 3, "board");

    decide("Door");
    assert_eq!(counts(&four, EXPORT), [4, 3, 1, 0, 0]);
    shell(&four, &format!("rm out/SHA256SUMS out/proposals/{roof}/*.bundle.json"));
    assert_eq!(counts(&four, EXPORT), [4, 3, 1, 0, 0]);

    run(&four, &format!("proposals bundle {outside} --out outside.json"));
    run(&four, &format!("erasure erase-proposal {roof}"));
    clock.set("+8d");
    eventually("the proposal is erased, and the hidden vote has ended", async || {
        let is_done = four.ask(&["-o", "json", "erasure", "show", "erasure_1"])?["status"] == "done";
        (is_done && four.run(&["proposals", "certificate", &hidden]).status.success()).then_some(())
    })
    .await;
    assert_eq!(counts(&four, EXPORT)[3..], [0, 1]);
    assert_eq!(counts(&four, &EXPORT.replace("dir out", "dir new"))[3..], [0, 0]);
    assert_eq!(files_with(four.path("new").as_ref(), "Roof-leaks"), "");

    four.kill_all();
    let report = run(&four, &VERIFY.replace("out", "new"));
    assert!(report.contains("erased decisions") && report.contains("no decision is missing"), "{report}");
    assert!(run(&four, VERIFY).contains("give their certified results"));
    for name in shell(&four, "cd out && find . -type f -size +0 | cut -c3-").lines() {
        let path = four.path(&format!("out/{name}"));
        let mut bytes = fs::read(&path).unwrap();
        bytes[0] ^= 1;
        fs::write(&path, &bytes).unwrap();
        assert_invalid(&four, "was changed");
        bytes[0] ^= 1;
        fs::write(&path, bytes).unwrap();
    }
    for (change, expected) in [
        ("sed -i s/approved/rejected/ decisions.jsonl".to_owned(), "differs from the certificate"),
        (format!("sed -i s/Roof/Pool/ proposals/{roof}/document.json"), "is not the certified document"),
        (format!("sed -i s/Roof-leaks/Roof-holds/ proposals/{roof}/*.bundle.json"), ".bundle.json"),
        (format!("cp ../outside.json proposals/{roof}/1-1.bundle.json"), "belongs to another space"),
    ] {
        assert_forgery_is_found(&four, &change, expected);
    }
}
