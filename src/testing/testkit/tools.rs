//! The programs that some tests need. Without them a test is [skipped](crate::rights::skip).

use std::process::Command;

use crate::files::project;

/// Skips the rest of the calling function unless these tools of `scripts/deps` are installed. `make test` installs them.
#[macro_export]
macro_rules! needs {
    ($($tool:literal),+) => {
        if let Err(missing) = $crate::tools::check(&[$($tool),+]) {
            return $crate::rights::skip(&missing);
        }
    };
}

/// Fails with a text that names the missing tools.
pub fn check(tools: &[&str]) -> Result<(), String> {
    let output = Command::new(project("scripts/deps")).arg("--check").args(tools).output().unwrap();
    if output.status.success() {
        Ok(())
    } else {
        Err(String::from_utf8_lossy(&output.stdout).trim().replace('\n', ". "))
    }
}
