//! The installation of tools by `make`, on a system whose apt is a script.

use std::process::Command;

use aegis_testkit::rights;

use super::packages::run;
use crate::support::files::project;

/// Like Ubuntu's, this apt has no `firefox-esr`. Each package enables a service, and starts it if systemd is online.
const SYSTEM: &str = r#"
    for folder in /etc/systemd/system /run; do mount -t tmpfs none $folder; done
    ln -s /old /etc/systemd/system/old.service
    echo 'printf "%s\n" caddy broken g++-11 | grep -qE "$2" && echo "Candidate: 1.0" || echo "Candidate: (none)"' >/run/apt-cache
    echo '[ $1 = update ] && exit
        for name in "${@:2}"; do
            [[ $name = -* ]] && continue
            echo "installed $name" >>/run/log
            ln -s /new /etc/systemd/system/$name.service
            [ "$SYSTEMD_OFFLINE" = 1 ] || echo "started $name" >>/run/log
            [ $name != broken ] || exit 100
        done' >/run/apt-get
    chmod +x /run/apt-*
    PATH=/run:$PATH "$0" "$@" || echo failed
    cat /run/log
    ls /etc/systemd/system"#;

#[test]
fn new_packages_leave_no_service_running_or_enabled() {
    if rights::ran_in_namespaces() {
        return;
    }
    for (second, expected) in [
        ("firefox-esr", "installed caddy\nold.service"),
        ("g++-11", "installed caddy\ninstalled g++-11\nold.service"),
        ("broken", "failed\ninstalled caddy\ninstalled broken\nold.service"),
    ] {
        let mut shell = Command::new("bash");
        shell.args(["-ec", SYSTEM]).arg(project("scripts/install-packages"));
        assert_eq!(run(shell.args(["caddy", second])).trim(), expected);
    }
}
