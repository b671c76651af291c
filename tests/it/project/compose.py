#!/usr/bin/python3
"""Runs the services of compose.yaml as processes, with as much of an engine as they need.

A service gets what an engine would give it: a network address under its name, a root folder that holds
the volumes and the image's user and is read-only where the file says so, and the user, the environment and
the commands that stand in compose.yaml and in the Dockerfile. Everything happens in namespaces, and is gone
with this process. Grafana is left out: there is no package of it.
"""

import json
import os
import re
import shlex
import subprocess
import sys
import time
from pathlib import Path
from typing import Any, Callable

import yaml  # type: ignore[import]

PROJECT = Path.cwd()
BINARY = Path(sys.argv[1]).resolve()
WORK = Path("/run/compose")
LEFT_OUT = "grafana"
SERVICES: dict[str, dict[str, Any]] = yaml.safe_load((PROJECT / "compose.yaml").read_text())["services"]
DOCKERFILE = (PROJECT / "Dockerfile").read_text().replace("\\\n", " ")
ADDRESSES = {name: f"10.9.0.{number}" for number, name in enumerate(SERVICES, start=2)}
# What the images bring that are not ours.
OTHER_IMAGES: dict[str, dict[str, Any]] = {"prometheus": {"entrypoint": ["prometheus"]}}


def run(*command: str) -> str:
    return subprocess.check_output(command, text=True)


def image(instruction: str) -> str:
    """What the last such instruction of the Dockerfile says."""
    return re.findall(rf"^{instruction} (.*)$", DOCKERFILE, re.MULTILINE)[-1]


def make_network() -> None:
    run("ip", "link", "set", "lo", "up")
    run("mount", "-t", "tmpfs", "none", "/run")
    run("ip", "link", "add", "engine", "type", "bridge")
    run("ip", "address", "add", "10.9.0.1/24", "dev", "engine")
    run("ip", "link", "set", "engine", "up")
    for name, address in ADDRESSES.items():
        inside, outside = ("ip", "-n", name), f"v{address.rpartition('.')[2]}"
        run("ip", "netns", "add", name)
        run("ip", "link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", name)
        run("ip", "link", "set", outside, "master", "engine", "up")
        run(*inside, "address", "add", f"{address}/24", "dev", "eth0")
        run(*inside, "link", "set", "eth0", "up")
        run(*inside, "link", "set", "lo", "up")


def root_of(name: str, service: dict[str, Any]) -> tuple[Path, str]:
    """A service's root folder, and the script that fills it in the service's own namespace."""
    root = WORK / "roots" / name
    root.mkdir(parents=True, exist_ok=True)
    useradd = re.search(r"useradd --uid (\d+)", DOCKERFILE)
    assert useradd, "the image has no user"
    uid = useradd[1]
    hosts = "".join(f"{address} {other}\n" for other, address in ADDRESSES.items())
    files = {
        "passwd": f"root:x:0:0::/root:/bin/sh\naegis:x:{uid}:{uid}::/var/lib/aegis:/bin/false\n",
        "group": f"root:x:0:\naegis:x:{uid}:\n",
        "hosts": f"127.0.0.1 localhost\n{hosts}",
    }
    script = [f"mount -t tmpfs -o mode=755 none {root}", f"cd {root}"]
    script += ["mkdir -p usr etc proc dev tmp image var/lib/aegis", "ln -s usr/bin usr/lib usr/lib64 usr/sbin ."]
    script += ["mount --rbind /usr usr", "mount --rbind /dev dev", "mount -t proc none proc"]
    script += [f"touch image/aegis && mount --bind {BINARY} image/aegis"]
    script += [f"printf %s {shlex.quote(text)} >etc/{file}" for file, text in files.items()]
    for volume in service.get("volumes", []):
        source, target, *options = volume.split(":")
        if source.startswith("."):
            place = PROJECT / source
        else:
            place = WORK / "volumes" / source
            if not place.exists():
                # An engine fills a new volume with what the image has at its place.
                place.mkdir(parents=True)
                if target == "/var/lib/aegis":
                    os.chown(place, int(uid), int(uid))
        script += [f"mkdir -p .{target} && mount --bind {place} .{target}"]
        if "ro" in options:
            script += [f"mount -o remount,bind,ro .{target}"]
    if service.get("read_only"):
        script += [f"mount -o remount,ro {root}"]
    return root, "\n".join(script)


def command_of(name: str, command: list[str] | None = None) -> list[str]:
    """What starts a service, or runs another command as that service."""
    service = SERVICES[name] | OTHER_IMAGES.get(name, {})
    is_ours = service["image"] == "aegis"
    entrypoint = service.get("entrypoint") or json.loads(image("ENTRYPOINT"))
    command = command or service.get("command") or json.loads(image("CMD"))
    arguments = [argument.replace("$$", "$") for argument in entrypoint + command]
    folder = service.get("working_dir", image("WORKDIR") if is_ours else "/")
    user = service.get("user", image("USER") if is_ours else "root")
    environment = {"PATH": "/image:/usr/bin:/usr/sbin"} | service.get("environment", {})
    limits = ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups"]
    if "ALL" in service.get("cap_drop", []):
        limits += ["--bounding-set=-all", "--inh-caps=-all"]
    if "no-new-privileges:true" in service.get("security_opt", []):
        limits += ["--no-new-privs"]
    root, fill = root_of(name, service)
    inside = ["env", "-i", *(f"{key}={value}" for key, value in environment.items())]
    # Setpriv looks the user up where it runs, so it runs inside.
    start = f"{fill}\nexec chroot {root} /usr/bin/env -C {folder} "
    start += shlex.join([*limits, *inside, *arguments])
    own = ["unshare", "--mount", "--pid", "--fork", "--kill-child"]
    return ["ip", "netns", "exec", name, *own, "sh", "-euc", start]


def compose_run(name: str, *command: str) -> str:
    """`docker compose run --rm <name> <command>`."""
    return run(*command_of(name, list(command)))


def cli(command: str) -> str:
    print(f"$ aegis {command}", flush=True)
    answer = compose_run("cli", *shlex.split(command))
    print(answer, flush=True)
    return answer


def until(what: str, is_so: Callable[..., bool], *about: Any) -> None:
    deadline = time.monotonic() + 90
    while not is_so(*about):
        if time.monotonic() > deadline:
            sys.exit(f"waited in vain until {what}")
        time.sleep(0.2)


def is_healthy(name: str) -> bool:
    check = image("HEALTHCHECK")
    _, _, command = check.partition("CMD ")
    arguments = json.loads(command)[1:]
    status: int = subprocess.run(command_of(name, arguments), capture_output=True).returncode
    return status == 0


class Cluster:
    """`docker compose up`: the services that stay, in the order of their dependencies."""

    def __init__(self) -> None:
        subprocess.run(command_of("init"), check=True)
        stay = [name for name, its in SERVICES.items() if its.get("restart") and name != LEFT_OUT]
        self.running = {name: subprocess.Popen(command_of(name)) for name in stay}
        self.nodes = [name for name in stay if name.startswith("node-")]
        for name in self.nodes:
            until(f"{name} is healthy", is_healthy, name)

    def stop(self) -> None:
        """`docker compose stop`: a node ends by itself within its grace period."""
        for name, process in self.running.items():
            # The service is the first process of its own namespace, which gets what the engine sends.
            first = run("pgrep", "--parent", str(process.pid)).split()
            run("kill", "-TERM", *first)
        for name, process in self.running.items():
            grace = SERVICES[name].get("stop_grace_period", "10s").removesuffix("s")
            process.wait(timeout=int(grace))


def scraped(cluster: Cluster) -> bool:
    url = f"http://{ADDRESSES['prometheus']}:9090/api/v1/query?query=up==1"
    asked = subprocess.run(["curl", "--silent", "--globoff", url], stdout=subprocess.PIPE, text=True)
    return bool(asked.stdout) and len(json.loads(asked.stdout)["data"]["result"]) == len(cluster.nodes)


def decide(title: str) -> str:
    """A decision, down to its certificate."""
    proposal = cli(f"propose --quiet --open --title '{title}'").strip()
    cli(f"vote --agent alice --key alice.pem {proposal} for")
    cli(f"proposals certificate {proposal} --wait --out {proposal}.certificate")
    return proposal


def main() -> None:
    make_network()
    cluster = Cluster()
    cli("keygen alice.pem")
    cli("agent register alice --type human --key alice.pem --registrar-key operator/registrar.pem")
    first = decide("The first")
    until("Prometheus has read every node", scraped, cluster)
    cluster.stop()

    cluster = Cluster()
    for proposal in (first, decide("The second")):
        cli(f"verify {proposal}.certificate --genesis genesis.json")
    cluster.stop()
    print("composed")


main()
