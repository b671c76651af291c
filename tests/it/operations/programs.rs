//! The commands and the services of docs/programs.md.

#[test]
fn the_page_for_programs_works() {
    crate::support::script::run("tests/it/operations/programs.sh", &[]);
}
