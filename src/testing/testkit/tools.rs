//! The programs that some tests need. Without them a test is [skipped](crate::rights::skip).

use std::process::Command;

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
    let folder = std::env::current_dir().unwrap();
    let script = folder.ancestors().map(|folder| folder.join("scripts/deps")).find(|script| script.exists());
    let output = Command::new(script.unwrap()).arg("--check").args(tools).output().unwrap();
    if output.status.success() {
        Ok(())
    } else {
        Err(String::from_utf8_lossy(&output.stdout).trim().replace('\n', ". "))
    }
}
