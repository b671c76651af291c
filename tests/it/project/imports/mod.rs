//! Checks that the files of a crate do not import each other in a circle.
//!
//! A file imports another if it has a path that leads there: in a `use`, an expression, a type, an attribute or the
//! arguments of a macro. Paths are followed through re-exports, aliases and globs. Code under `#[cfg(test)]` is left out.
//! A call of a method is not an import, since it does not name the file that has the method.
//!
//! **A module and its own children are one unit.** A parent may use its children, and they may use what the parent's
//! file defines, since that is how Rust spreads one type over several files. But the children of one parent must not
//! import each other in a circle, where each child counts together with all files below it. So two folders must not use
//! each other, even through different files. And a child cannot hide a circle by importing its sibling's type from the
//! parent, because the re-export is followed.

mod circles;
mod modules;
mod planted;

use std::fs;

use self::circles::circles;
use self::modules::{CrateModules, Import};
use super::architecture::{Member, members};
use crate::support::files::project;

/// Returns the imports of the crate in `folder`.
fn imports(folder: &str) -> Vec<Import> {
    let folder = project(folder);
    CrateModules::read(&|file| fs::read_to_string(folder.join(file)).ok()).imports()
}

#[test]
fn files_do_not_import_each_other_in_a_circle() {
    let members = members().into_iter().filter(|member| member.name != "aegis");
    let (mut count, mut report) = (0, String::new());
    for Member { folder, .. } in members {
        let imports = imports(&folder);
        count += imports.len();
        for circle in circles(&imports) {
            report += &format!("\n{folder}: {circle}");
        }
    }
    assert!(count > 1_000, "only {count} imports were found");
    assert!(report.is_empty(), "there are circles:{report}");
}

/// The code that carries out operations must not know HTTP, since other protocols use it as well.
#[test]
fn operations_do_not_depend_on_http() {
    let is_in = |module: &[String], top: &str| module.first().is_some_and(|name| name == top);
    let mut imports = imports("src/api");
    imports.retain(|import| is_in(&import.from, "service"));
    assert!(!imports.is_empty(), "the service was not found");
    for import in imports {
        for above in ["server", "routes", "rest", "edge", "events"] {
            assert!(!is_in(&import.to, above), "the service may not know {above}, but imports {}", import.name);
        }
    }
}
