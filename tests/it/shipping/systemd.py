#!/usr/bin/python3
"""Runs the units that ship under a real systemd, and prints what came of it.

The first process of some fresh namespaces prepares a machine on which Aegis is installed, and becomes
its systemd. That starts this file again as a service, which does what an operator would, and ends the
machine.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Callable

PROJECT = Path("/run/project")
UNITS = Path("/run/systemd/system")
NODE = Path("/var/lib/aegis")
REPORT = Path("/run/report")


def run(*command: str | Path) -> str:
    return subprocess.check_output([str(word) for word in command], text=True)


def until(what: str, probe: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 60
    while not probe():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited in vain until {what}")
        time.sleep(0.1)


def install(binary: Path, report: Path) -> None:
    """Prepares the machine. Whatever is changed is changed in this namespace alone."""
    run("mount", "--make-rprivate", "/")
    # systemd mounts credentials for a service, which has to see them.
    run("mount", "--make-rshared", "/")
    # These are opened first, since they may be in one of the folders that are hidden next.
    sources = {Path("/run/aegis"): binary, REPORT: report, PROJECT: Path.cwd()}
    opened = {place: f"/proc/{os.getpid()}/fd/{os.open(source, os.O_PATH)}" for place, source in sources.items()}
    run("mount", "-t", "tmpfs", "-o", "mode=755", "none", "/run")
    for place, source in opened.items():
        if Path(source).is_dir():
            place.mkdir()
        else:
            place.touch()
        run("mount", "--no-canonicalize", "--bind", source, place)
    # The units of the real machine are hidden.
    units = ["/etc/systemd", "/usr/lib/systemd/system", "/usr/lib/systemd/system-generators"]
    for folder in [*units, "/tmp", "/var/lib", "/usr/local/bin", "/sys/fs"]:
        run("mount", "-t", "tmpfs", "-o", "mode=755", "none", folder)
    Path("/sys/fs/cgroup").mkdir()
    run("mount", "-t", "cgroup2", "none", "/sys/fs/cgroup")
    Path("/usr/local/bin/aegis").symlink_to("/run/aegis")
    users = list(enumerate(["aegis", "aegis-services", "aegis-relay"], 4242))
    for name, form in {"passwd": "{1}:x:{0}:{0}::/var/lib/{1}:/bin/false", "group": "{1}:x:{0}:"}.items():
        line = "\n".join(form.format(*user) for user in users)
        changed = Path("/run", name)
        changed.write_text(f"{Path('/etc', name).read_text().rstrip()}\n{line}\n")
        run("mount", "--bind", changed, f"/etc/{name}")
    run("ip", "link", "set", "lo", "up")
    UNITS.mkdir(parents=True)
    for target in ["sysinit", "basic", "shutdown", "network-online", "time-sync"]:
        (UNITS / f"{target}.target").write_text("[Unit]\nDefaultDependencies=no\n")
    for unit in (PROJECT / "config/systemd").iterdir():
        (UNITS / unit.name).write_text(unit.read_text())
    (UNITS / "check.service").write_text(
        f"[Unit]\nDefaultDependencies=no\n"
        f"[Service]\nType=oneshot\nExecStart={PROJECT}/tests/it/shipping/systemd.py check\n"
        f"StandardOutput=file:{REPORT}\nStandardError=file:{REPORT}\nExecStopPost=systemctl --force exit\n"
    )


def settings(unit: str, text: str) -> None:
    folder = UNITS / f"{unit}.d"
    folder.mkdir(exist_ok=True)
    (folder / "test.conf").write_text(text)
    run("systemctl", "daemon-reload")


def fails_for_good(unit: str) -> None:
    """Checks that systemd gives a service up at its first failure, and shows it as failed."""
    until(f"{unit} has ended", lambda: shown(unit, "ActiveState") != "active")
    found = [shown(unit, name) for name in ["ActiveState", "Result", "NRestarts"]]
    assert found == ["failed", "exit-code", "0"], found


def shown(unit: str, name: str) -> str:
    return run("systemctl", "show", f"--property={name}", "--value", unit).strip()


def start_service(name: str, user: str, files: dict[str, str], variables: str = "") -> None:
    """Installs a service as the head of its unit says, and starts it."""
    folder = Path(f"/var/lib/aegis-{name}")
    token = Path(os.environ["AEGIS_TOKEN_FILE"]).read_text()
    for file, text in (files | {"token": token, "ca.pem": (NODE / "ca.pem").read_text()}).items():
        (folder / file).parent.mkdir(parents=True, exist_ok=True)
        (folder / file).touch(0o600)
        (folder / file).write_text(text)
    run("chown", "-R", f"{user}:", folder)
    Path(f"/run/{name}.env").write_text(f"AEGIS_ENDPOINT={os.environ['AEGIS_ENDPOINT']}\n{variables}")
    settings(f"aegis-{name}.service", f"[Service]\nEnvironmentFile=\nEnvironmentFile=/run/{name}.env\n")
    run("systemctl", "start", f"aegis-{name}.service")


def until_answer(port: int, path: str, text: str) -> None:
    command = ["curl", "--silent", f"http://127.0.0.1:{port}{path}"]
    until(f"{port}{path} says {text}",
          lambda: text in subprocess.run(command, capture_output=True, text=True).stdout)


def check() -> None:
    cluster = Path("/run/cluster")
    run("systemctl", "start", "aegis.service")
    run("aegis", "init", "--dir", cluster, "--nodes", "1", "--host", "127.0.0.1",
        "--through", f"env --chdir {NODE} setpriv --reuid aegis --regid aegis --clear-groups")
    endpoint = "https://127.0.0.1:8003"
    os.environ |= {"AEGIS_ENDPOINT": endpoint, "AEGIS_TOKEN_FILE": f"{cluster}/operator/admin.token"}
    run("systemctl", "restart", "aegis.service")
    run("curl", "--fail", "--silent", "http://127.0.0.1:8003/livez")

    secrets = Path("/run/secrets")
    secrets.mkdir()
    run("aegis", "token", "create", "--role", "operator", "--name", "backups", "--out", secrets / "backups.token")
    run("cp", cluster / "ca.pem", secrets)
    # The operator sets the paths of the credentials and the cluster's address.
    for unit in ["aegis-backup.service", "aegis-follow.service"]:
        settings(unit, (
            f"[Service]\nLoadCredential=\nLoadCredential=backups.token:{secrets}/backups.token\n"
            f"LoadCredential=ca.pem:{secrets}/ca.pem\nEnvironment=AEGIS_ENDPOINT={endpoint}\n"
        ))
        run("systemctl", "start", unit)
    until("the follower has a backup", lambda: any(Path("/var/lib/aegis-follow").glob("*.aegis")))
    run("systemctl", "stop", "aegis-follow.service")
    assert shown("aegis-follow.service", "Result") == "success"
    [backup] = Path("/var/lib/aegis-backup").glob("*.aegis")
    print(run("aegis", "snapshot", "status", backup))

    key = (cluster / "operator/registrar.pem").read_text()
    start_service("registrar", "aegis-services", {"registrar.pem": key})
    until_answer(8040, "/readyz", "ok")
    start_service("notifier", "aegis-services", {"notify.toml": (
        '[mail]\nserver = "smtp://127.0.0.1"\nfrom = "aegis@example.org"\n'
        '[members]\nregistrar = "/var/lib/aegis-registrar/registrar"\n'
    )})
    until_answer(8041, "/readyz", "ok")
    run("systemctl", "stop", "aegis.service")
    # This cluster has no body, so the relay gets only as far as waiting for the stopped node.
    parent = json.dumps({"signer": "north", "agent_id": "north", "access": {"endpoints": [endpoint]}})
    start_service("relay", "aegis-relay", {"relay.pem": key, "federation/north.parent.json": parent},
                  "AEGIS_AGENT=a\n")
    for port, name in enumerate(["registrar", "notifier", "relay"], 8040):
        until_answer(port, "/readyz", "cluster is")
        until_answer(port, "/metrics", f'service="{name}"')
        run("systemctl", "stop", f"aegis-{name}.service")
        assert shown(f"aegis-{name}.service", "Result") == "success", name

    # A backup that fails is tried again.
    run("systemctl", "start", "--no-block", "aegis-backup.service")
    until("the next attempt is due", lambda: shown("aegis-backup.service", "SubState") == "auto-restart")
    run("systemctl", "stop", "aegis-backup.service")

    config = NODE / "node.toml"
    config.write_text(f"{config.read_text()}\n[nonsense]\n")
    assert subprocess.run(["systemctl", "restart", "aegis.service"]).returncode != 0
    fails_for_good("aegis.service")
    settings("aegis.service", "[Service]\nExecStart=\nExecStart=/bin/sh -c 'exit 74'\n")
    run("systemctl", "reset-failed", "aegis.service")
    subprocess.run(["systemctl", "start", "aegis.service"])
    fails_for_good("aegis.service")
    print("units work")


def boot(binary: Path) -> str:
    """Has a machine of its own run the checks, and returns their report."""
    mounts = [line.split() for line in Path("/proc/mounts").read_text().splitlines()]
    [unified, *_] = [Path(place) for _, place, kind, *_ in mounts if kind == "cgroup2"]
    # systemd treats the cgroup in which it starts as that of the whole machine.
    group = unified / f"aegis-test-{os.getpid()}"
    group.mkdir()
    namespaces = ["--mount", "--net", "--pid", "--ipc", "--uts", "--cgroup", "--mount-proc"]
    with tempfile.NamedTemporaryFile() as report:
        subprocess.run(
            ["unshare", *namespaces, "--fork", "--kill-child", __file__, "install", binary, report.name],
            preexec_fn=lambda: (group / "cgroup.procs").write_text("0"),
            timeout=300,
        )
        for inner in sorted(group.rglob("*/"), reverse=True):
            inner.rmdir()
        group.rmdir()
        return report.read().decode()


match sys.argv[1:]:
    case ["install", program, report_file]:
        install(Path(program), Path(report_file))
        os.environ["container"] = "test"
        os.execv("/lib/systemd/systemd", ["systemd", "--system", "--unit=check.service", "--show-status=no"])
    case ["check"]:
        check()
    case [program]:
        print(boot(Path(program).resolve()), end="")
