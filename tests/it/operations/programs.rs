//! The commands and the services of docs/programs.md.

#[test]
fn the_page_for_programs_works() {
    aegis_testkit::needs!("curl", "jq", "kill", "openssl", "python3-cryptography");
    crate::support::script::run("tests/it/operations/programs.sh", &[]);
}

#[test]
fn followers_and_webhooks_learn_what_was_decided_or_why_they_wait() {
    aegis_testkit::needs!("curl", "jq", "kill", "openssl", "python3-cryptography");
    crate::support::script::run("tests/it/operations/followers.sh", &[]);
}
