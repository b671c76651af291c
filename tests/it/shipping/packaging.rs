//! The tarball, the container image, the compose file and the units for systemd.
//! `make containers-test` runs them on an engine.

use std::collections::BTreeSet;
use std::process::Command;

use aegis_testkit::rights;

use crate::shipping::packages::run;
use crate::support::cluster::bin;
use crate::support::files::{project, read};
use crate::support::monitoring::{items, yaml};

#[test]
fn the_tarball_has_the_configuration_and_the_manual() {
    aegis_testkit::needs!("mdbook");
    let folder = tempfile::tempdir().unwrap();
    // Any program with a version will do, and compressing ours takes a minute.
    let mut dist = Command::new(project("scripts/dist"));
    run(dist.arg("/usr/bin/python3").arg(folder.path()));
    let check = r#"
        sha256sum --check ./*.sha256
        tar --extract --strip-components 1 --file ./*.tar.gz
        sha256sum --check --quiet SHA256SUMS
        ls manual/searchindex*.js
        grep 'id="aegisnoleader"' manual/docs/monitoring.html
        diff --recursive config/helm "$0"
        ./aegis --version"#;
    let mut shell = Command::new("bash");
    shell.args(["-ec", check]).arg(project("config/helm"));
    assert!(run(shell.current_dir(&folder)).contains("Python"));
}

#[test]
fn the_image_is_built_with_a_toolchain_that_is_new_enough() {
    let manifest: toml::Table = read("Cargo.toml").parse().unwrap();
    let rust = manifest["workspace"]["package"]["rust-version"].as_str().unwrap();
    let dockerfile = read("Dockerfile");
    let wanted = format!("FROM rust:{rust}-bookworm AS build");
    assert!(dockerfile.lines().any(|line| line == wanted), "no line `{wanted}`");
}

/// The flags for direct calls in `.cargo/config.toml` must not leave the tables of addresses writable.
#[test]
fn the_binary_has_full_relro() {
    let mut readelf = Command::new("readelf");
    let output = readelf.args(["--dynamic", "--segments", bin()]).output().unwrap();
    let shown = String::from_utf8(output.stdout).unwrap();
    assert!(shown.contains("BIND_NOW") && shown.contains("GNU_RELRO"), "{shown}");
}

#[test]
fn compose_yaml_names_only_existing_files_volumes_and_services() {
    let text = read("compose.yaml");
    let compose = yaml(&text);
    let services = compose["services"].as_mapping().unwrap();
    let names = |key: &str| -> BTreeSet<String> {
        let mapping = compose[key].as_mapping().unwrap();
        mapping.keys().map(|name| name.as_str().unwrap().to_owned()).collect()
    };
    let (service_names, volume_names) = (names("services"), names("volumes"));
    let mut used = BTreeSet::new();
    for service in services.values() {
        for volume in service.as_mapping_get("volumes").map(items).unwrap_or_default() {
            let source = volume.as_str().unwrap().split(':').next().unwrap();
            if source.starts_with('.') {
                assert!(project(source).exists(), "{source} is mounted, but does not exist");
            } else {
                assert!(volume_names.contains(source), "volume {source} is not declared");
                used.insert(source.to_owned());
            }
        }
    }
    assert_eq!(used, volume_names, "volumes that nobody mounts");
    let init = compose["x-node"]["depends_on"].as_mapping().unwrap();
    for dependency in init.keys() {
        assert!(service_names.contains(dependency.as_str().unwrap()), "{dependency:?}");
    }
}

#[test]
fn prometheus_scrapes_the_nodes_of_compose() {
    let (compose, prometheus) = (read("compose.yaml"), read("config/prometheus/compose.yml"));
    let (compose, prometheus) = (yaml(&compose), yaml(&prometheus));
    let nodes: BTreeSet<String> = compose["services"]
        .as_mapping()
        .unwrap()
        .keys()
        .map(|name| name.as_str().unwrap())
        .filter(|name| name.starts_with("node-"))
        .map(|name| format!("{name}:8003"))
        .collect();
    let targets = &prometheus["scrape_configs"][0]["static_configs"][0]["targets"];
    let targets: BTreeSet<_> = items(targets).iter().map(|target| target.as_str().unwrap().to_owned()).collect();
    assert_eq!(targets, nodes);
}

#[test]
fn the_image_contains_the_public_certificate_authorities() {
    let dockerfile = read("Dockerfile");
    let (_, image) = dockerfile.rsplit_once("\nFROM ").unwrap();
    assert!(image.contains("ca-certificates"), "{image}");
}

/// A real systemd runs the units that ship.
#[test]
fn the_units_work_under_systemd() {
    aegis_testkit::needs!("systemd");
    if !rights::is_root() {
        return rights::skip("it needs root to run systemd");
    }
    let output = Command::new(project("tests/it/shipping/systemd.py")).arg(bin()).output().unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(stdout.ends_with("units work\n"), "{stdout}\n{stderr}");
}
