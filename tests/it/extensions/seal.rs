//! `aegis signer` and `aegis signer request`, with the programs that read the signatures: `sshd` and `ssh-keygen`.

use std::fs::{self, File};
use std::io::Read as _;
use std::net::TcpListener;
use std::os::fd::OwnedFd;
use std::process::{Command, Output, Stdio};

use aegis_crypto::Digest;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use crate::extensions::approvals::{Gate, answer, has_line};
use crate::support::cluster::{bin, eventually};
use crate::support::files::project;
use crate::support::four::Four;
use crate::support::running::Running;

/// Runs a command as the administrator, with all the time that a loaded machine needs. `line` is split at spaces.
pub fn aegis(four: &Four, line: &str) -> Output {
    command(four, line).output().unwrap()
}

pub fn command(four: &Four, line: &str) -> Command {
    let mut command = Command::new(bin());
    command
        .args(line.split(' '))
        .args(["--timeout", "120"])
        .current_dir(four.path("."))
        .env("AEGIS_ENDPOINT", four.endpoints().join(","))
        .env("AEGIS_TOKEN_FILE", four.path("c/operator/admin.token"))
        .env_remove("ETH_RPC_URL");
    command
}

/// Returns the standard output of a process that must succeed.
#[track_caller]
pub fn printed(output: Output) -> String {
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

#[track_caller]
pub fn assert_fails(output: &Output, code: i32, expected: &str) {
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.code() == Some(code) && said.contains(expected) && output.stdout.is_empty(), "{output:?}");
}

pub fn approve(four: &Four, id: &str) {
    for agent in ["b", "c"] {
        answer(four, "approve", agent, id);
    }
}

/// Waits until a proposal has defined a signer.
pub async fn in_force(four: &Four, name: &str, id: &str) {
    eventually("the definition takes effect", async || {
        let signer = four.ask(&["-o", "json", "signer", "show", name]);
        signer.filter(|signer| signer["defined_by"] == id)
    })
    .await;
}

/// Creates or changes a signer with the approval of b and c.
pub async fn define(four: &Four, verb: &str, name: &str, options: &str) {
    let id = printed(aegis(four, &format!("signer {verb} {name} {options}")));
    approve(four, &id);
    in_force(four, name, &id).await;
}

fn tool(four: &Four, program: &str, words: &[&str]) -> Command {
    let mut command = Command::new(program);
    command.args(words).current_dir(four.path("."));
    command
}

/// Tries to log in with a certificate at an `sshd` that trusts the key in `authority`. Returns what the server logs.
fn log_in(four: &Four, user: &str, certificate: &str, authority: &str) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port().to_string();
    let mut ssh = tool(four, "ssh", &["-F", "none", "-i", "id", "-p", &port, "-l", user]);
    let options =
        "BatchMode=yes IdentitiesOnly=yes IdentityAgent=none StrictHostKeyChecking=no UserKnownHostsFile=/dev/null";
    ssh.args(options.split(' ').map(|option| format!("-o{option}"))).args([
        &format!("-oCertificateFile={certificate}"),
        "127.0.0.1",
        "true",
    ]);
    let mut client = Running(ssh.stdin(Stdio::null()).stderr(Stdio::null()).spawn().unwrap());
    listener.set_nonblocking(true).unwrap();
    let connection = loop {
        match listener.accept() {
            Ok((connection, _)) => break OwnedFd::from(connection),
            Err(error) => assert!(client.0.try_wait().unwrap().is_none(), "ssh has ended: {error}"),
        }
        std::thread::sleep(std::time::Duration::from_millis(5));
    };
    // With `-i` the server takes this connection, and opens no port of its own.
    let mut sshd = tool(four, "/usr/sbin/sshd", &["-i", "-e", "-f", "/dev/null", "-h", &four.path("host")]);
    sshd.args(["-oAuthorizedKeysFile=none", "-oPasswordAuthentication=no", "-oLoginGraceTime=0"])
        .arg(format!("-oTrustedUserCAKeys={}", four.path(authority)))
        .args(fs::exists(four.path("revoked")).unwrap().then(|| format!("-oRevokedKeys={}", four.path("revoked"))))
        .stdin(connection.try_clone().unwrap())
        .stdout(connection);
    let mut server = Running(sshd.stderr(Stdio::piped()).spawn().unwrap());
    drop(sshd);
    let mut log = String::new();
    server.0.stderr.take().unwrap().read_to_string(&mut log).unwrap();
    assert_eq!(client.0.wait().unwrap().success(), log.contains("Accepted publickey"), "{log}");
    log
}

fn save_key(four: &Four, signer: &str) {
    let key = printed(aegis(four, &format!("signer key {signer} --genesis c/genesis.json")));
    fs::write(four.path(&format!("{signer}.pub")), key + "\n").unwrap();
}

async fn page(four: &Four, id: &str) -> String {
    let url = format!("{}/{id}", four.endpoints()[0]);
    eventually("the node shows the page", async || {
        let page = tool(four, "curl", &["-sf", "--noproxy", "*", "-H", "Accept: text/html", &url]).output().unwrap();
        page.status.success().then(|| printed(page))
    })
    .await
}

async fn sshd_lets_in_only_whom_the_people_have_approved(four: &Four) {
    let user = printed(tool(four, "id", &["-un"]).output().unwrap());
    if user == "root" {
        // As root, sshd needs this folder, which its service would create.
        fs::create_dir_all("/run/sshd").unwrap();
    }
    for (file, key_type) in [("host", "ed25519"), ("id", "ecdsa")] {
        printed(tool(four, "ssh-keygen", &["-q", "-N", "", "-t", key_type, "-f", file]).output().unwrap());
    }
    let options = format!("--kind ssh --need 2 --of a,b,c --logins {user},guest --longest 8h");
    define(four, "create", "prod", &options).await;
    define(four, "create", "staging", &options).await;
    save_key(four, "prod");
    save_key(four, "staging");

    let seal = |options: &str| format!("signer request prod --agent a --key a.pem {options}");
    assert_fails(&aegis(four, &seal("id --login guest")), 1, "name the file that ends with .pub");
    assert_fails(&aegis(four, &seal("id.pub")), 2, "--login");
    assert_fails(&aegis(four, &seal("id.pub --login guest --action {}")), 2, "does not apply");
    assert_fails(&aegis(four, &seal("id.pub --login other")), 1, "only these logins");
    assert_fails(&aegis(four, &seal("id.pub --login guest --for 9h")), 1, "28800 seconds");

    let mut waiting = command(four, &seal(&format!("id.pub --login {user} --for 2h --out valid")));
    let waiting = Gate::begin(&mut waiting);
    let id = waiting.id.trim_end_matches(':').to_owned();
    let listed = printed(tool(four, "ssh-keygen", &["-lf", "id.pub"]).output().unwrap());
    let fingerprint = listed.split(' ').nth(1).unwrap();
    let (shown, page) = (four.ok(&["approvals", "show", &id]), page(four, &id).await);
    for line in [&format!("logs in as {user}"), &format!("with the key {fingerprint}"), "valid for 2 hours"] {
        assert!(has_line(&shown, line), "{shown}");
    }
    assert!(page.contains("The signer prod signs an SSH certificate") && page.contains(fingerprint), "{page}");
    assert_fails(&aegis(four, &format!("signer request --resume {id} --no-wait")), 123, "0 of 2 approved");
    approve(four, &id);
    let (code, said) = waiting.end();
    assert!(code == Some(0) && said.contains("is valid until") && said.contains("nobody outside"), "{said}");
    let log = log_in(four, &user, "valid", "prod.pub");
    assert!(log.contains("Accepted publickey") && log.contains(&format!("ID {id} ")), "{log}");
    assert!(!log_in(four, &user, "valid", "staging.pub").contains("Accepted"));
    let again = printed(aegis(four, &format!("signer request --resume {id}")));
    assert_eq!(again, fs::read_to_string(four.path("valid")).unwrap().trim());

    for (options, reason) in
        [("--login guest".to_owned(), "not a listed principal"), (format!("--login {user} --for 1s"), "expired")]
    {
        let id = printed(aegis(four, &seal(&format!("id.pub {options} --detach"))));
        approve(four, &id);
        printed(aegis(four, &format!("signer request --resume {id} --agent a --key a.pem --out invalid")));
        eventually("sshd refuses the certificate", async || {
            let log = log_in(four, &user, "invalid", "prod.pub");
            (log.contains(reason) && !log.contains("Accepted")).then_some(())
        })
        .await;
        fs::remove_file(four.path("invalid")).unwrap();
    }

    let id = printed(aegis(four, &seal("id.pub --login guest --detach")));
    answer(four, "refuse", "b", &id);
    assert_fails(&aegis(four, &format!("signer request --resume {id}")), 120, "refused by b");
}

/// Agent a has a valid certificate already, in the file `valid`.
async fn a_revocation_list_shuts_certificates_out(four: &Four) {
    let user = printed(tool(four, "id", &["-un"]).output().unwrap());
    let seal = format!("signer request prod id.pub --login {user} --forwarding --detach");
    assert_fails(&aegis(four, &seal), 1, "permits no forwarding");
    define(four, "change", "prod", "--forwarding").await;
    let id = printed(aegis(four, &seal));
    assert!(four.ok(&["approvals", "show", &id]).contains("port forwarding to every host"));
    approve(four, &id);
    printed(aegis(four, &format!("signer request --resume {id} --out jump")));
    let fields = printed(tool(four, "ssh-keygen", &["-Lf", "jump"]).output().unwrap());
    assert!(fields.contains("permit-port-forwarding"), "{fields}");

    // The signing key has changed, and the server trusts both.
    let old = fs::read_to_string(four.path("prod.pub")).unwrap();
    fs::write(four.path("prod.pub"), old + &printed(aegis(four, "signer key prod"))).unwrap();
    let accepted = || {
        printed(aegis(four, "signer certificates prod --revocation-list revoked"));
        ["valid", "jump"].map(|file| log_in(four, &user, file, "prod.pub").contains("Accepted"))
    };
    assert_eq!(accepted(), [true, true]);
    printed(aegis(four, &format!("signer revoke-request {id} --agent b --key b.pem")));
    assert_eq!(accepted(), [true, false]);
    let removed = aegis(four, "agent remove a");
    assert!(String::from_utf8_lossy(&removed.stderr).contains("a can log in with the SSH certificate"), "{removed:?}");
    assert_eq!(accepted(), [false, false]);
}

/// A JWT library reads the key set.
async fn only_a_planned_change_of_the_key_keeps_receipts_valid(four: &Four, token: &str) {
    let jwks = format!("{}/api/v1/consensus/signers/receipts/jwks", four.endpoints()[0]);
    let script = project("tests/clients/jwt.mjs");
    let old = printed(aegis(four, "signer key receipts"));
    for (kind, more, expected) in [
        ("configuration_change --category significant", r#","signers.keep_old_key":true"#, "4f2a"),
        ("emergency_action", "", "ERR_JWKS_NO_MATCHING_KEY"),
    ] {
        let id = printed(aegis(
            four,
            &format!(r#"propose -q --open --title Key --type {kind} --content {{"signers.new_key":"2"{more}}}"#),
        ));
        for agent in ["a", "b", "c"] {
            let voted = aegis(four, &format!("vote {id} for --agent {agent} --key {agent}.pem"));
            assert!(
                agent != "a" || String::from_utf8_lossy(&voted.stderr).contains("every signer gets a new key"),
                "{voted:?}"
            );
        }
        eventually("the library has the new key set", async || {
            let has_changed = aegis(four, "signer key receipts").stdout.trim_ascii() != old.as_bytes();
            let verified = printed(tool(four, "node", &[script.to_str().unwrap(), &jwks, token]).output().unwrap());
            (has_changed && verified.contains(expected)).then_some(())
        })
        .await;
    }
}

async fn ssh_keygen_verifies_a_release_on_which_a_group_has_voted(four: &Four) {
    let vote = |id: &str| {
        for agent in ["a", "b", "c"] {
            printed(aegis(four, &format!("vote {id} for --agent {agent} --key {agent}.pem")));
        }
    };
    printed(aegis(four, "space group maintainers a b c"));
    let id = printed(aegis(four, "signer create releases --kind file --group maintainers --category standard"));
    assert!(page(four, &id).await.contains(r#"<dt>People</dt><dd><a href="/members/a">"#));
    vote(&id);
    in_force(four, "releases", &id).await;
    save_key(four, "releases");
    fs::write(four.path("größe.tar"), "release").unwrap();
    fs::write(four.path("other.tar"), "relea5e").unwrap();
    let waiting = Gate::begin(&mut command(four, "signer request releases größe.tar --hide-results"));
    let (id, digest) = (waiting.id.trim_end_matches(':'), Digest::of("release").to_string());
    assert!(printed(aegis(four, &format!("-o json proposals show {id}"))).contains("at_end"));
    assert!(has_line(&four.ok(&["proposals", "show", id]), &format!("SHA-256 {digest}")));
    assert!(page(four, id).await.contains("The signer releases signs the file with this digest"));
    vote(id);
    let (code, said) = waiting.end();
    assert_eq!(code, Some(0), "{said}");
    let verifies = |file: &str| {
        let words = ["-Y", "verify", "-f", "releases.pub", "-I", "releases", "-n", "file", "-s", "größe.tar.sig"];
        let mut verify = tool(four, "ssh-keygen", &words);
        verify.stdin(File::open(four.path(file)).unwrap()).output().unwrap().status.success()
    };
    assert!(verifies("größe.tar") && !verifies("other.tar"));
}

fn claims(token: &str) -> Value {
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(token.split('.').nth(1).unwrap()).unwrap()).unwrap()
}

/// Returns one of the receipts.
async fn the_command_and_both_clients_get_receipts(four: &Four) -> String {
    define(four, "create", "receipts", "--kind jwt --of a,b,c").await;
    let id = printed(aegis(four, r#"signer request receipts --action {"deploy":"4f2a"} --run-secret run --detach"#));
    approve(four, &id);
    let first = printed(aegis(four, &format!("signer request --resume {id}")));
    let token = claims(&first);
    let secret = fs::read_to_string(four.path("run")).unwrap();
    assert_eq!(token["run_sha256"], json!(Digest::of(secret.trim())));
    assert_eq!(claims(&printed(aegis(four, &format!("signer request decisions {id}"))))["sub"], id);

    let brief = printed(aegis(four, "signer request receipts --action {} --for 1s --detach"));
    approve(four, &brief);
    eventually("the token has expired", async || {
        fs::write(four.path("token"), &first).unwrap();
        let output = aegis(four, &format!("signer request --resume {brief} --out token"));
        String::from_utf8_lossy(&output.stderr).contains("warning: the token has expired").then_some(())
    })
    .await;
    assert_eq!(fs::read_to_string(four.path("token")).unwrap(), first);

    for (interpreter, program) in [("/usr/bin/python3", "seal.py"), ("node", "seal.mjs")] {
        let program = project("tests/clients").join(program);
        let words = [program.to_str().unwrap(), &four.endpoints().join(","), "."];
        let told = printed(tool(four, interpreter, &words).env("PYTHONDONTWRITEBYTECODE", "1").output().unwrap());
        let [refusal, receipt, statement] = told.lines().collect::<Vec<_>>()[..] else {
            panic!("{told}");
        };
        assert_eq!(refusal, "refused by b");
        assert_eq!(claims(receipt)["action"], json!({"deploy": "4f2a"}));
        assert_eq!(claims(receipt)["run_sha256"], json!(Digest::of("only a knows this")));
        assert_eq!(claims(statement)["signer"], "decisions");
    }
    first
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn other_programs_obey_what_the_people_of_a_signer_have_decided() {
    aegis_testkit::needs!("curl", "node_modules", "python3-cryptography", "ssh", "sshd");
    let four = Four::start().await;
    printed(aegis(&four, "signer allow"));
    for category in ["standard", "significant"] {
        let mut policy = four.ask(&["-o", "json", "policy", "show", category]).unwrap();
        policy["version"] = json!(policy["version"].as_u64().unwrap() + 1);
        (policy["appeal_window_s"], policy["implementation_delay_s"]) = (json!(1), json!(1));
        fs::write(four.path("policy.json"), policy.to_string()).unwrap();
        printed(aegis(&four, &format!("policy install policy.json --category {category}")));
    }
    sshd_lets_in_only_whom_the_people_have_approved(&four).await;
    ssh_keygen_verifies_a_release_on_which_a_group_has_voted(&four).await;
    let receipt = the_command_and_both_clients_get_receipts(&four).await;
    only_a_planned_change_of_the_key_keeps_receipts_valid(&four, &receipt).await;
    a_revocation_list_shuts_certificates_out(&four).await;
}
