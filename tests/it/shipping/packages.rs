//! The clients' packages as people install them from the repository, and the bundles of the pages. No cluster is needed.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use aegis_crypto::canonicalize;

use crate::support::files::project;

/// Runs a program that `scripts/deps` has installed, which must succeed, and returns its output.
pub fn run(command: &mut Command) -> String {
    let output = command.env("PYTHONDONTWRITEBYTECODE", "1").output();
    let output = output.expect("`scripts/deps` installs what this test runs");
    let [told, complaints] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(output.status.success(), "{command:?}: {told}{complaints}");
    told
}

/// The compiler of TypeScript.
fn tsc() -> Command {
    let mut tsc = Command::new(project("tests/clients/node_modules/typescript-7/bin/tsc"));
    tsc.arg("--skipDefaultLibCheck");
    tsc
}

fn python(program: &str) -> Command {
    // Only the system's own Python finds the packages of the distribution.
    let mut command = Command::new("/usr/bin/python3");
    command.arg(project("tests/clients").join(program));
    command
}

fn node(program: &str) -> Command {
    let mut command = Command::new("node");
    command.arg(project("tests/clients").join(program));
    command
}

/// Returns the files of a folder, with their texts.
fn files(folder: &Path) -> Vec<(String, String)> {
    let entries = fs::read_dir(folder).unwrap();
    let mut files: Vec<_> = entries
        .map(|entry| {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_str().unwrap().to_owned();
            (name, fs::read_to_string(&path).unwrap())
        })
        .collect();
    files.sort();
    files
}

#[test]
fn programs_in_typescript_find_the_types() {
    aegis_testkit::needs!("node_modules");
    let folder = tempfile::tempdir().unwrap();
    let (package, made) = (project("clients/js"), folder.path().join("types"));
    run(tsc().arg("--project").arg(&package).arg("--outDir").arg(&made));
    assert!(
        files(&made) == files(&package.join("types")),
        "clients/js/types are the types of another version; `make types` writes them anew"
    );

    // `npm install ./clients/js` does the same.
    let modules = folder.path().join("node_modules");
    fs::create_dir(&modules).unwrap();
    symlink(&package, modules.join("aegis-ledger")).unwrap();
    let program = folder.path().join("typed.mts");
    fs::copy(project("tests/clients/typed.ts"), &program).unwrap();
    for (module, resolution) in [("nodenext", "nodenext"), ("esnext", "bundler")] {
        let options = ["--strict", "--noEmit", "--target", "es2022"];
        let how = ["--module", module, "--moduleResolution", resolution];
        run(tsc().args(options).args(how).arg(&program));
    }
}

#[test]
fn pages_contain_the_bundles_of_the_current_modules() {
    aegis_testkit::needs!("node_modules");
    const BUNDLE_BYTES_MAX: usize = 60_000;
    let folder = tempfile::tempdir().unwrap();
    run(Command::new(project("scripts/bundles")).arg(folder.path()));
    let bundles = files(folder.path());
    assert!(
        bundles == files(&project("src/extensions/web/bundles")),
        "src/extensions/web/bundles were made from other modules; `make bundles` writes them anew"
    );
    for (name, text) in bundles {
        assert!(text.len() < BUNDLE_BYTES_MAX, "{name}: {}", text.len());
        // Both change where a browser finds the end of the script in the page.
        for markup in ["</script", "<!--"] {
            assert!(!text.to_lowercase().contains(markup), "{name}: {markup}");
        }
    }
}

#[test]
fn errors_keep_their_names_in_a_minified_bundle() {
    aegis_testkit::needs!("node_modules");
    let program = r"
        import * as aegis from './clients/js/index.js';
        const errors = Object.entries(aegis).filter(([name, value]) => value.prototype instanceof Error);
        for (const [name, Class] of errors) {
            Object.defineProperty(Class, 'name', { value: 'e' });
            console.log(Class.prototype.name === ({ Pending: 'Undecided', AlreadyUsed: 'NotApproved' }[name] ?? name));
        }";
    let output = run(Command::new("node").args(["--input-type", "module", "--eval", program]));
    assert_eq!(output, "true\n".repeat(17));
}

#[test]
fn only_keys_of_prime_order_are_accepted() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    for mut program in [python("weak_keys.py"), node("weak_keys.mjs")] {
        assert_eq!(run(&mut program), "prime order\n");
    }
}

#[test]
fn only_values_that_json_can_represent_are_signed() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let output = [python("values.py"), node("values.mjs")].map(|mut program| run(&mut program));
    assert_eq!(output[0], output[1]);
    let (signed, refused) = output[0].split_once('\n').unwrap();
    assert_eq!(canonicalize(signed, 2).unwrap(), signed);
    assert!(signed.contains(r#""at":"2027-01-01T00:00:00.000Z""#), "{signed}");
    assert_eq!(refused.matches(" is refused\n").count(), 4, "{refused}");
}

#[test]
fn the_clients_reproduce_the_vectors_of_secret_ballots() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let output = [python("ballots.py"), node("ballots.mjs")].map(|mut program| run(&mut program));
    assert_eq!(output[0], output[1]);
}

/// The years are in the past, on which all versions of the data on time zones agree.
#[test]
fn the_clients_list_the_same_offsets_of_a_time_zone_as_the_command_line() {
    aegis_testkit::needs!("node_modules", "python3-cryptography", "tzdata");
    use aegis_ledger::{Level, ProposalSettings};
    use serde_json::{Value, json};

    let read = |text: &str| ProposalSettings::read(Some(text), Level::LATEST).unwrap();
    let (mut named, mut expected) = (Vec::new(), Vec::new());
    for (zone, end, changes) in [
        ("Europe/Berlin", "--times=52", 2),
        ("America/St_Johns", "--until=2021-03-15T00:00Z", 3),
        ("Australia/Lord_Howe", "--times=104", 4),
        ("Asia/Kolkata", "--times=52", 0),
    ] {
        let mut propose = Command::new(crate::support::cluster::bin());
        propose.args(["propose", "--print", "--title=Tea", "--period=1d", "--every=1w", end]);
        propose.arg(format!("--opens=2020-01-06T09:00[{zone}]"));
        let document: Value = serde_json::from_str(&run(&mut propose)).unwrap();
        let mut settings = document["metadata"]["aegis"].clone();
        let listed = read(&settings.to_string());
        assert_eq!(listed.time_zone.as_ref().unwrap().changes.len(), changes);
        expected.push(listed);
        settings["time_zone"] = json!(zone);
        named.push(settings.to_string());
    }
    for mut program in [python("zones.py"), node("zones.mjs")] {
        let found: Vec<_> = run(program.args(&named)).lines().map(read).collect();
        assert_eq!(found, expected, "{program:?}");
    }
}

#[test]
fn the_independent_verifier_reproduces_the_vectors_of_secret_ballots() {
    aegis_testkit::needs!("python3-cryptography");
    run(&mut python("verifier.py"));
}

#[test]
fn the_environment_names_the_proxy_of_python_programs() {
    aegis_testkit::needs!("python3-cryptography");
    run(&mut python("proxies.py"));
}
