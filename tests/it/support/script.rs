//! Runs a test that is a shell script.

use std::os::unix::fs::symlink;
use std::process::Command;

use crate::support::cluster::bin;
use crate::support::files::project;

/// Runs the script in a new folder, with `aegis` in its `PATH`. It must succeed.
pub fn run(script: &str, arguments: &[&str]) {
    let folder = tempfile::tempdir().unwrap();
    symlink(bin(), folder.path().join("aegis")).unwrap();
    let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap());
    let output = Command::new("bash")
        .arg(project(script))
        .args(arguments)
        .current_dir(&folder)
        .env("PATH", path)
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
