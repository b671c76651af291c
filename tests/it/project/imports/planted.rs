//! Small crates with circles that the check must find, and without any.

use super::circles::{ImportCircle, circles};
use super::modules::CrateModules;

fn circles_in(files: &[(&str, &str)]) -> Vec<String> {
    let modules = CrateModules::read(&|wanted| {
        let file = files.iter().find(|(name, _)| *name == wanted);
        file.map(|(_, text)| (*text).to_owned())
    });
    let imports = modules.imports();
    circles(&imports).iter().map(ImportCircle::modules).collect()
}

/// Returns the circles in a crate where `m/b.rs` imports `m/a.rs`, which has this code.
fn circles_with(code: &str) -> Vec<String> {
    circles_in(&[
        ("lib.rs", "mod m; pub use m::B as Renamed; pub use m::b::*;"),
        ("m/mod.rs", "mod a; pub mod b; pub use b::B; struct Parent;"),
        ("m/a.rs", code),
        ("m/b.rs", "use super::a::A; pub struct B; pub fn make() {} declare! { pub struct Declared; }"),
    ])
}

#[test]
fn every_kind_of_import_closes_a_circle() {
    for code in [
        "use crate::m::b::B;",
        "use super::b::B;",
        "use self::super::b;",
        "use super::super::m::b::B as _;",
        "use crate::{m::{Parent, b::{self, B}}};",
        "use {std::fmt, super::b::B};",
        "use super::b::*;",
        "pub use super::b::B;",
        "use super::B;",
        "use crate::Renamed;",
        "use crate::make;",
        "use crate::Declared;",
        "use super::*; struct A(B);",
        "use super::*; fn f() { b::make() }",
        "use crate::m as parent; struct A(parent::b::B);",
        "use crate::m::{self}; struct A(m::B);",
        "fn f() { use super::b::make; }",
        "fn f() { super::b::make() }",
        "fn f() { 0..super::b::make() }",
        "fn f() { Vec::<crate::m::b::B>::new() }",
        "struct A { field: super::B }",
        "impl super::b::Trait for A {}",
        r#"fn f() { format!("{}", super::b::make()) }"#,
        "macro_rules! m { () => { $crate::m::b::make() } }",
        "#[utoipa::path(responses((body = super::B)))] fn f() {}",
        r#"struct A { #[serde(with = "super::b")] field: u8 }"#,
        "mod inner { use super::super::b::B; }",
        "#[cfg(test)] use std::fmt; use super::b::B;",
        "#[cfg(test)] mod tests {} use super::b::B;",
        "struct A { #[cfg(test)] seen: u8, field: super::B }",
    ] {
        assert_eq!(circles_with(code), ["m/a, m/b"], "{code}");
    }
}

#[test]
fn other_code_closes_no_circle() {
    for code in [
        "use super::Parent;",
        "use super::*; struct B; fn f(b: B) { b.make() }",
        "use other::b::B;",
        "use anyhow::anyhow;",
        "/// See [`super::b::B`].\nstruct A; // super::b::B",
        r#"const TEXT: &str = "super::b::B";"#,
        "#[cfg(test)] mod tests { use crate::m::b::B; }",
        "#[cfg(test)] mod tests;",
    ] {
        assert_eq!(circles_with(code), [""; 0], "{code}");
    }
}

#[test]
fn a_long_circle_is_found() {
    let files = [
        ("lib.rs", "mod a; mod b; mod c; mod d;"),
        ("a.rs", "use crate::b::B;"),
        ("b.rs", "use crate::c::C;"),
        ("c.rs", "use crate::a::A;"),
        ("d.rs", "use crate::a::A;"),
    ];
    assert_eq!(circles_in(&files), ["a, b, c"]);
}

#[test]
fn folders_count_with_all_their_files() {
    let files = [
        ("lib.rs", "mod a; mod b;"),
        ("a.rs", "pub mod one; pub mod two;"),
        ("a/one.rs", "use crate::b::B;"),
        ("a/two.rs", ""),
        ("b.rs", "use crate::a::two::Two;"),
    ];
    assert_eq!(circles_in(&files), ["a, b"]);
}

#[test]
fn a_parent_and_its_child_may_use_each_other() {
    let files = [
        ("lib.rs", "mod a;"),
        ("a/mod.rs", "mod child; struct Parent(child::Child);"),
        ("a/child.rs", "pub struct Child; impl super::Parent {}"),
    ];
    assert_eq!(circles_in(&files), [""; 0]);
}
