//! The rights that some tests need. Without them a test is skipped and prints why. In CI (`CI=true`) it fails instead.

use std::io::Write as _;
use std::process::Command;
use std::{env, fs, io, thread};

/// This variable is set in the process that runs a test inside namespaces.
const INSIDE: &str = "AEGIS_TEST_IN_NAMESPACES";

/// Whether this process has the rights of root on the machine. Root of a user namespace or of an ordinary container
/// does not.
pub fn is_root() -> bool {
    // CAP_CHOWN, CAP_SETGID, CAP_SETUID, CAP_NET_ADMIN and CAP_SYS_ADMIN.
    const NEEDED: u64 = 1 | 1 << 6 | 1 << 7 | 1 << 12 | 1 << 21;
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let effective = status.lines().find_map(|line| line.strip_prefix("CapEff:"));
    let effective = u64::from_str_radix(effective.unwrap().trim(), 16).unwrap();
    let users = fs::read_to_string("/proc/self/uid_map");
    // A kernel without user namespaces has no such file.
    let has_all_users = users.map_or(true, |users| users.contains(&u32::MAX.to_string()));
    effective & NEEDED == NEEDED && has_all_users
}

/// Skips the calling test, which must then return.
pub fn skip(reason: &str) {
    let test = test_name();
    let is_ci = env::var("CI").is_ok_and(|value| value == "true");
    assert!(!is_ci, "{test} cannot be skipped in CI: {reason}");
    // The test harness would hide the output of `eprintln!`.
    let line = format!("SKIPPED {test}: {reason}\n");
    io::stderr().write_all(line.as_bytes()).unwrap();
}

/// Runs the calling test again in mount, network and process namespaces of its own, where any user may mount file
/// systems and create networks. All of these end with the test.
///
/// Returns false inside the namespaces. Returns true outside, when the test has passed or was skipped.
pub fn ran_in_namespaces() -> bool {
    let is_outside = env::var_os(INSIDE).is_none();
    if is_outside {
        run_in_namespaces();
    }
    is_outside
}

fn run_in_namespaces() {
    crate::needs!("ip");
    let probe = in_namespaces().arg("true").output().unwrap();
    if !probe.status.success() {
        let error = String::from_utf8_lossy(&probe.stderr);
        return skip(&format!("it needs root or user namespaces ({})", error.trim()));
    }
    let output = in_namespaces()
        .arg(env::current_exe().unwrap())
        .args(["--include-ignored", "--exact", &test_name()])
        .env(INSIDE, "1")
        .output()
        .unwrap();
    let [stdout, stderr] = [&output.stdout, &output.stderr].map(|text| String::from_utf8_lossy(text));
    assert!(stdout.contains("test result: ok. 1 passed"), "{stdout}\n{stderr}");
}

fn in_namespaces() -> Command {
    let mut command = Command::new("unshare");
    if !is_root() {
        command.arg("--map-root-user");
    }
    // The shell stays the first process, which collects the processes that have lost their parent.
    command
        .args(["--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"])
        .args(["sh", "-ec", r#"ip link set lo up; "$@"; exit"#, "sh"])
        .env("PATH", format!("{}:/usr/sbin:/sbin", env::var("PATH").unwrap()));
    command
}

/// The harness names each thread after the test that it runs.
fn test_name() -> String {
    thread::current().name().unwrap().to_owned()
}
