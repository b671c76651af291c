//! Tests of whole commands, from the arguments to the exit code.

use std::path::Path;

use aegis_config::Config;
use aegis_crypto::Digest;
use aegis_files::secret;
use clap::{CommandFactory as _, FromArgMatches as _};
use serde_json::Value;
use x509_parser::extensions::GeneralName;

use super::*;
use crate::line::args::Args;
use crate::line::help;
use crate::terminal::console::tests::{Written, console};

/// Runs a command line.
pub(crate) fn aegis(words: &[&str]) -> (Exit, String, String) {
    let (console, out, err): (_, Written, Written) = console(false);
    let words = std::iter::once("aegis").chain(words.iter().copied());
    drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
    let exit = run(words.map(OsString::from), console);
    (exit, out.text(), err.text())
}

#[test]
fn the_command_line_is_consistent() {
    help::command().debug_assert();
}

/// clap checks a command only if it is compiled with debug assertions.
#[test]
#[should_panic(expected = "Long option names must be unique")]
fn a_doubled_option_is_inconsistent() {
    help::command().arg(clap::Arg::new("doubled").long("endpoint")).debug_assert();
}

#[test]
fn each_command_is_in_one_group_of_the_help() {
    let command = Args::command();
    let visible = command.get_subcommands().filter(|one| !one.is_hide_set());
    let mut visible: Vec<&str> = visible.map(clap::Command::get_name).collect();
    let groups = help::GROUPS.iter();
    let mut grouped: Vec<&str> = groups.flat_map(|(_, names)| names.iter().copied()).collect();
    visible.sort_unstable();
    grouped.sort_unstable();
    assert_eq!(grouped, visible);

    let (_, long, _) = aegis(&["--help"]);
    for name in visible {
        let line = long.lines().find(|line| line.starts_with(&format!("  {name} ")));
        let line = line.unwrap_or_else(|| panic!("{name} is missing: {long}"));
        assert!(line.chars().count() <= 80, "too long: {line}");
    }
    assert!(long.contains("--token-file"), "{long}");
}

#[test]
fn the_first_screen_has_the_plain_case() {
    let (exit, help, _) = aegis(&["-h"]);
    assert_eq!(exit, Exit::Done);
    assert_eq!(aegis(&[]), (Exit::Usage, String::new(), help.clone()));
    assert!(help.lines().count() <= 30 && help.lines().all(|line| line.len() <= 80), "{help}");
    let lines = help.lines().skip_while(|line| *line != "Run a cluster:");
    let names = Vec::from_iter(lines.filter_map(|line| line.strip_prefix("  ")?.split(' ').next()));
    assert_eq!(
        names.join(" "),
        "dev init serve status doctor cluster snapshot restore keygen agent token propose vote results proposal verify"
    );
    for name in names {
        assert_eq!(aegis(&[name, "-h"]).1.lines().nth(2), Some("Example:"), "{name}");
    }
}

/// Renders the short help of each command below `command`.
fn short_helps(command: &mut clap::Command, helps: &mut Vec<(String, String)>) {
    for subcommand in command.get_subcommands_mut() {
        let name = subcommand.get_name().to_owned();
        if name != "help" {
            helps.push((name, subcommand.render_help().to_string()));
            short_helps(subcommand, helps);
        }
    }
}

#[test]
fn short_help_fits_on_one_screen() {
    let mut command = help::command().term_width(80);
    command.build();
    let mut helps = Vec::new();
    short_helps(&mut command, &mut helps);
    for (name, help) in helps {
        assert!(help.lines().count() <= 50, "{name}: {help}");
        assert!(!help.contains("--ca-file"), "{name}: {help}");
    }
}

#[test]
fn global_options_work_before_and_after_a_command() {
    for words in [["-o", "json", "status"], ["status", "-o", "json"]] {
        let matches = help::command().try_get_matches_from(std::iter::once("aegis").chain(words));
        let args = Args::from_arg_matches(&matches.unwrap()).unwrap();
        assert_eq!(args.global.output, crate::connection::context::OutputFormat::Json);
    }
    let (exit, out, _) = aegis(&["status", "--help"]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("--token-file"), "{out}");
}

#[test]
fn help_succeeds_and_an_unknown_command_is_a_usage_error() {
    let (exit, out, err) = aegis(&["--help"]);
    assert_eq!((exit, err.as_str()), (Exit::Done, ""));
    assert!(out.contains("Exit codes:"), "{out}");
    let (exit, out, err) = aegis(&["fly"]);
    assert_eq!((exit, out.as_str()), (Exit::Usage, ""));
    assert!(err.contains("unrecognized subcommand 'fly'"), "{err}");
    for words in [
        &["vote", "prop_1", "for", "--agent", "-a", "--key", "k"][..],
        &["vote", "prop_1", "for", "--agent", "a", "--key", "k", "--confidence", "1.5"],
        &["propose"],
        &["propose", "--title", "a", "--file", "b"],
        &["propose", "--title", "a", "--agent", "b"],
        &["init", "--nodes", "0"],
        &["init", "--add-node", "--rebuild"],
        &["status", "--timeout", "0"],
        &["snapshot", "restore", "a"],
        &["cluster", "config", "check"],
    ] {
        assert_eq!(aegis(words).0, Exit::Usage, "{words:?}");
    }
}

#[test]
fn completions_contain_the_commands() {
    for shell in ["bash", "zsh", "fish"] {
        let (exit, out, _) = aegis(&["completions", shell]);
        assert_eq!(exit, Exit::Done);
        assert!(out.contains("transfer-leader"), "{shell}");
    }
}

#[test]
fn the_port_for_events_is_never_open_to_the_network() {
    for (host, listens) in
        [("10.0.0.1", "127.0.0.1:8006"), ("node.example.org", "127.0.0.1:8006"), ("127.0.0.9", "127.0.0.9:8006")]
    {
        let folder = tempfile::tempdir().unwrap();
        let dir = folder.path().join("data");
        let words = ["init", "--dir", dir.to_str().unwrap(), "--nodes", "1", "--host", host];
        assert_eq!(aegis(&words).0, Exit::Done);
        let config = Config::load_file(&dir.join("node-1/node.toml")).unwrap();
        assert_eq!(config.api.events_listen.to_string(), listens);
    }
}

#[test]
fn init_does_not_change_an_existing_cluster() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("data");
    let path = dir.to_str().unwrap();
    let (exit, out, err) = aegis(&["init", "--dir", path, "--name", "trial"]);
    assert_eq!((exit, err.as_str()), (Exit::Done, ""));
    assert!(out.contains("aegis serve --config") && out.contains("http://127.0.0.1:8023"), "{out}");

    let genesis = std::fs::read(dir.join("genesis.json")).unwrap();
    let cluster_id = Digest::of(&genesis);
    let document: Value = serde_json::from_slice(&genesis).unwrap();
    assert_eq!(document["committee"].as_array().unwrap().len(), 3);
    assert!(out.contains(&format!("Created cluster {cluster_id} (trial)")), "{out}");
    let token = secret::read(&dir.join("operator/admin.token")).unwrap();
    let registrar = secret::read_key(&dir.join("operator/registrar.pem")).unwrap();
    assert_eq!(document["registrar"]["x"], serde_json::to_value(registrar.public()).unwrap()["x"]);
    let config = std::fs::read_to_string(dir.join("node-2/node.toml")).unwrap();
    assert!(config.contains(&Digest::of(token.as_bytes()).to_string()), "{config}");
    assert!(!config.contains(token.as_str()));
    let config: toml::Table = config.parse().unwrap();
    assert_eq!(config["peers"]["listen"].as_str(), Some("127.0.0.1:8014"));
    assert_eq!(config["cluster"]["members"].as_array().unwrap().len(), 3);
    let third = dir.join("node-3/node.toml");
    let (exit, _, err) = aegis(&["cluster", "config", "check", third.to_str().unwrap()]);
    assert_eq!(exit, Exit::Done, "{err}");

    let (exit, _, err) = aegis(&["init", "--dir", path]);
    assert_eq!(exit, Exit::Failed);
    assert!(err.contains("not empty; nothing was changed"), "{err}");
    assert_eq!(std::fs::read(dir.join("genesis.json")).unwrap(), genesis);
}

#[test]
fn every_secret_file_is_readable_only_by_its_owner() {
    use std::os::unix::fs::PermissionsExt as _;

    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("data");
    assert_eq!(aegis(&["init", "--dir", dir.to_str().unwrap(), "--nodes", "1"]).0, Exit::Done);
    let mode = |path: &str| std::fs::metadata(dir.join(path)).unwrap().permissions().mode() & 0o777;
    for path in ["", "operator", "node-1"] {
        assert_eq!(mode(path), 0o700, "{path}");
    }
    for path in ["admin.token", "registrar.pem", "administrator.pem", "ca-key.pem"] {
        assert_eq!(mode(&format!("operator/{path}")), 0o600, "{path}");
    }
    assert_eq!(mode("node-1/node-key.pem"), 0o600);
}

#[test]
fn a_committee_has_a_seat_for_each_node() {
    use std::os::unix::fs::PermissionsExt as _;

    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("data");
    let path = dir.to_str().unwrap();
    let (exit, out, err) = aegis(&["init", "--dir", path, "--committee"]);
    assert_eq!((exit, err.as_str()), (Exit::Done, ""));
    assert!(out.contains("node 4, a witness; move it to"), "{out}");
    assert!(
        out.contains("A committee of 4 tolerates 1 dishonest member (n = 4, f = 1): a certificate needs 3"),
        "{out}"
    );
    let genesis: Value = serde_json::from_slice(&std::fs::read(dir.join("genesis.json")).unwrap()).unwrap();
    for (seat, node) in (0..4).zip(1..) {
        let key = dir.join(format!("node-{node}/seat-key.pem"));
        let mode = std::fs::metadata(&key).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        let public = serde_json::to_value(secret::read_key(&key).unwrap().public()).unwrap();
        let expected = serde_json::json!({
            "seat": seat, "name": format!("node-{node}"), "public_key": public,
        });
        assert_eq!(genesis["committee"][seat], expected);
        let config = std::fs::read_to_string(dir.join(format!("node-{node}/node.toml"))).unwrap();
        let config: toml::Table = config.parse().unwrap();
        assert_eq!(config["committee"]["key"].as_str(), Some("seat-key.pem"));
        let members = config["cluster"]["members"].as_array().unwrap();
        let witnesses: Vec<_> =
            members.iter().map(|member| member.get("witness").and_then(toml::Value::as_bool)).collect();
        assert_eq!(witnesses, [None, None, None, Some(true)]);
    }

    // An added node has no seat yet, and a rebuilt one needs its old key.
    let (exit, out, _) = aegis(&["init", "--dir", path, "--add-node"]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("no seat in the committee until"), "{out}");
    let register = std::fs::read_to_string(dir.join("operator/cluster.json")).unwrap();
    let register: Value = serde_json::from_str(&register).unwrap();
    let key = secret::read_key(&dir.join("node-5/seat-key.pem")).unwrap();
    let public = serde_json::to_value(key.public()).unwrap();
    assert_eq!(register["nodes"]["5"]["seat_key"], public, "the register lacks the key for a later seat");
    for node in 1..=5 {
        std::fs::remove_dir_all(dir.join(format!("node-{node}"))).unwrap();
    }
    let (exit, out, _) = aegis(&["init", "--dir", path, "--rebuild"]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("Copy seat-key.pem from each node's old folder"), "{out}");
    let config = std::fs::read_to_string(dir.join("node-4/node.toml")).unwrap();
    assert!(config.contains("witness = true") && config.contains("seat-key.pem"), "{config}");
    assert!(!dir.join("node-4/seat-key.pem").exists());
}

#[test]
fn the_options_determine_the_size_of_the_committee() {
    let folder = tempfile::tempdir().unwrap();
    let init = |name: &str, words: &[&str]| {
        let dir = folder.path().join(name);
        let fixed = ["-o", "json", "init", "--dir", dir.to_str().unwrap()];
        aegis(&fixed.iter().chain(words).copied().collect::<Vec<_>>())
    };
    let sizes = |name: &str, words: &[&str]| {
        let (exit, out, err) = init(name, words);
        assert_eq!(exit, Exit::Done, "{err}");
        let told: Value = serde_json::from_str(&out).unwrap();
        let committee = &told["committee"];
        ["seats", "faults_max", "quorum"].map(|member| committee[member].as_u64())
    };
    for (name, words, expected) in [
        ("a", &["--committee"][..], [Some(4), Some(1), Some(3)]),
        ("b", &["--committee", "--witnesses", "0"], [Some(3), Some(0), Some(2)]),
        ("c", &["--committee", "--nodes", "5", "--witnesses", "2"], [Some(7), Some(2), Some(5)]),
        ("d", &["--committee", "--nodes", "1"], [Some(1), Some(0), Some(1)]),
        ("e", &[], [Some(3), Some(0), Some(2)]),
        ("f", &["--no-committee"], [None; 3]),
    ] {
        assert_eq!(sizes(name, words), expected, "{words:?}");
    }
    for words in [
        &["--no-committee", "--witnesses", "1"][..],
        &["--committee", "--nodes", "31", "--witnesses", "1"],
        &["--committee", "--add-node"],
    ] {
        assert_eq!(init("g", words).0, Exit::Usage, "{words:?}");
    }
    let (exit, _, err) = init("f", &["--rebuild", "--committee"]);
    assert_eq!(exit, Exit::Usage);
    assert!(err.contains("names no committee"), "{err}");
}

#[test]
fn an_even_number_of_voting_nodes_causes_a_note() {
    let folder = tempfile::tempdir().unwrap();
    let init = |name: &str, words: &[&str]| {
        let dir = folder.path().join(name);
        let fixed = ["init", "--dir", dir.to_str().unwrap()];
        aegis(&fixed.iter().chain(words).copied().collect::<Vec<_>>()).2
    };
    assert_eq!(init("three", &[]), "");
    let noted = init("two", &["--nodes", "2", "--host", "localhost"]);
    assert_eq!(noted, "note: 2 voting nodes tolerate no more failures than 1 would\n");
    assert_eq!(init("remote", &["--nodes", "1", "--host", "node.example"]), "");
}

#[test]
fn a_failed_command_removes_the_files_that_it_created() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("data");
    let (exit, _, err) = aegis(&["init", "--dir", dir.to_str().unwrap(), "--host", "bad host"]);
    assert_eq!((exit, err.as_str()), (Exit::Failed, "error: \"bad host\" is neither an IP address nor a DNS name\n"));
    assert!(!dir.exists());
    // A folder that existed before the command is kept, but emptied.
    let (exit, ..) = aegis(&["init", "--dir", folder.path().to_str().unwrap(), "--host", "bad host"]);
    assert_eq!(exit, Exit::Failed);
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
}

fn names_address(certificate: &str, address: [u8; 4]) -> bool {
    let (_, pem) = x509_parser::pem::parse_x509_pem(certificate.as_bytes()).unwrap();
    let certificate = pem.parse_x509().unwrap();
    let names = certificate.subject_alternative_name().unwrap().unwrap();
    names.value.general_names.contains(&GeneralName::IPAddress(&address))
}

#[test]
fn nodes_can_be_added_to_the_files_of_a_cluster_and_rebuilt() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("data");
    let path = dir.to_str().unwrap();
    let (exit, ..) = aegis(&["init", "--dir", path, "--add-node"]);
    assert_eq!(exit, Exit::NotFound);
    assert_eq!(aegis(&["init", "--dir", path]).0, Exit::Done);
    let (exit, out, _) = aegis(&["init", "--dir", path, "--add-node"]);
    assert_eq!(exit, Exit::Done);
    assert!(
        out.contains("add-learner 4 --name node-4 --peer-address 127.0.0.1:8034 --api-address 127.0.0.1:8033"),
        "{out}"
    );
    let read = |path: &str| std::fs::read_to_string(dir.join(path)).unwrap();
    assert!(!read("node-4/node.toml").contains("members"));
    assert_eq!(read("node-4/genesis.json"), read("genesis.json"));
    let (exit, out, _) = aegis(&["-o", "json", "init", "--dir", path, "--add-node", "--id", "9", "--host", "10.0.0.9"]);
    assert_eq!(exit, Exit::Done);
    let shown: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(shown["peer_address"], "10.0.0.9:8004");

    let renew = ["init", "--dir", path, "--renew", "2", "--host", "10.0.0.2"];
    assert_eq!(aegis(&renew).0, Exit::Done);
    assert!(names_address(&read("renewed-2/node.pem"), [10, 0, 0, 2]));
    std::fs::remove_dir_all(dir.join("renewed-2")).unwrap();
    let (exit, out, _) = aegis(&["init", "--dir", path, "--renew", "2"]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("api.pem for"), "{out}");
    assert!(names_address(&read("renewed-2/api.pem"), [10, 0, 0, 2]));
    let (exit, _, err) = aegis(&["init", "--dir", path, "--renew", "7"]);
    assert_eq!(exit, Exit::Usage);
    assert!(err.contains("--host"), "{err}");
    let before = read("ca.pem");
    let (exit, out, _) = aegis(&["init", "--dir", path, "--renew-authority"]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("Copy that file to every node"), "{out}");
    assert!(
        read("ca.pem").strip_suffix(&before).is_some_and(|new| !new.is_empty()),
        "ca.pem does not have the old certificate after the new one"
    );
    assert_eq!(read("operator/ca.pem"), read("ca.pem"));

    let (exit, _, err) = aegis(&["init", "--dir", path, "--rebuild"]);
    assert_eq!(exit, Exit::Failed, "{err}");
    for node in 1..=3 {
        std::fs::remove_dir_all(dir.join(format!("node-{node}"))).unwrap();
    }
    let (exit, out, _) = aegis(&["init", "--dir", path, "--rebuild"]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("snapshot restore FILE --to"), "{out}");
    assert!(dir.join("node-1/node.toml").exists() && !dir.join("node-1/store").exists());
}

#[test]
fn keygen_creates_a_key_only_once_and_can_show_it() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("key.pem");
    let path = file.to_str().unwrap();
    let (exit, out, _) = aegis(&["-o", "json", "keygen", path]);
    assert_eq!(exit, Exit::Done);
    let shown: Value = serde_json::from_str(&out).unwrap();
    let key = secret::read_key(&file).unwrap();
    assert_eq!(shown["kid"], key.public().kid().as_str());
    assert!(shown["jwk"].get("d").is_none());
    let (exit, _, err) = aegis(&["keygen", path]);
    assert_eq!(exit, Exit::Failed);
    assert!(err.contains("never overwritten"), "{err}");
    let (exit, out, _) = aegis(&["keygen", "--show", path]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains(key.public().kid().as_str()));
}

#[test]
fn the_exit_code_follows_from_the_nodes_error() {
    let folder = tempfile::tempdir().unwrap();
    let text = |path: &Path| path.to_str().unwrap().to_owned();
    let init = ["init", "--dir", &text(folder.path()), "--nodes", "1"];
    assert_eq!(aegis(&init).0, Exit::Done);
    let good = folder.path().join("node-1/node.toml");
    let bad = good.with_file_name("bad.toml");
    let config = std::fs::read_to_string(&good).unwrap();
    std::fs::write(&bad, config.replace("[node]\nid = 1", "[node]\nid = 0")).unwrap();
    let (exit, out, _) = aegis(&["cluster", "config", "check", &text(&good)]);
    assert_eq!((exit, out), (Exit::Done, format!("{} is valid\n", good.display())));
    let (exit, out, err) = aegis(&["cluster", "config", "check", &text(&bad)]);
    assert_eq!((exit, out.as_str()), (Exit::Negative, ""));
    assert!(err.contains("`node.id`"), "{err}");
    assert_eq!(aegis(&["cluster", "config", "check", "/none"]).0, Exit::Failed);
    assert_eq!(aegis(&["serve", "--config", &text(&bad)]).0, Exit::Negative);
    assert_eq!(aegis(&["snapshot", "status", "/none"]).0, Exit::Failed);
    assert_eq!(aegis(&["snapshot", "status", &text(&good)]).0, Exit::Negative);
    let (exit, _, err) = aegis(&["snapshot", "restore", &text(&bad), "--to", "a/node.toml", "b/node.toml"]);
    assert_eq!(exit, Exit::Negative, "{err}");
}

#[test]
fn a_certificate_authority_for_plain_http_is_refused() {
    let (exit, _, err) = aegis(&["status", "--ca-file", "ca.pem", "--endpoint", "http://192.0.2.1:8003"]);
    assert_eq!(exit, Exit::Usage);
    assert!(err.contains("write https:// in --endpoint"), "{err}");
}

#[test]
fn a_token_file_that_others_may_read_is_refused() {
    use std::os::unix::fs::PermissionsExt as _;

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("token");
    std::fs::write(&file, "t").unwrap();
    std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o644)).unwrap();
    let (exit, _, err) = aegis(&["--token-file", file.to_str().unwrap(), "status"]);
    assert_eq!(exit, Exit::Failed);
    assert!(err.contains("chmod 600"), "{err}");
}

mod every_command;
mod reference;
mod spellings;
