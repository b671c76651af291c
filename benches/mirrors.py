#!/usr/bin/env python3
"""Measures mirrors of four local nodes.

    benches/mirrors.py [--binary AEGIS] [--ballots 100000] [--decisions 200] [--mirrors 20] [--idle-minutes 5]

Run `make release` first, and install GNU time. It prints three Markdown tables: the first sync of one large vote
beside `aegis verify --bundle`; the first sync of --decisions small votes, and of ten times as many; and the load
that many mirrors put on the cluster. A figure of 0 leaves its table out.
"""

import argparse
import contextlib
import json
import socket
import subprocess
import sys
import tempfile
import threading
import time
from typing import Any
from urllib.request import urlopen

from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster, wait_for

PORT = 25803
FIRST_MIRROR_PORT = 25900
# The number of decisions whose downloads are counted.
SPREAD_DECISIONS = 5
# After this time without news, all pauses have their full length.
SLOWING_S = 140


def decide(cluster: Cluster, decisions: int, voters: int) -> None:
    cluster.bench("decisions", "--decisions", decisions, "--agents", voters, "--batch", min(voters, 64))
    cluster.rest()


def mirror_command(cluster: Cluster, name: str, sources: list[str]) -> list[str]:
    return [cluster.binary, "mirror", "--genesis", str(cluster.data / "genesis.json"),
            "--from", ",".join(sources), "--dir", str(cluster.data / name)]


def cost(command: list[str]) -> tuple[float, float, float]:
    """Runs a command. Returns its time and its CPU time in seconds, and its largest memory in MB."""
    with tempfile.NamedTemporaryFile("r") as report:
        # The memory of a child of this program would include that of Python.
        timed = ["/usr/bin/time", "--format", "%e %U %S %M", "--output", report.name, *command]
        run = subprocess.run(timed, capture_output=True, text=True)
        if run.returncode:
            sys.exit(f"{' '.join(command)}: {run.stderr}")
        seconds, user, system, kibibytes = map(float, report.read().split())
    return seconds, user + system, kibibytes * 1024 / 1e6


def print_costs(heading: str, costs: dict[str, tuple[float, float, float]]) -> None:
    """Prints two costs, and the ratio of the second to the first."""
    first, second = costs.values()
    rows = [[name, *(f"{figure:.2f}" for figure in figures)] for name, figures in costs.items()]
    table([heading, "time, s", "CPU, s", "memory, MB"],
          [*rows, ["ratio", *(f"{other / max(one, 0.01):.2f}" for one, other in zip(first, second))]])


def large_vote(cluster: Cluster, ballots: int) -> None:
    decide(cluster, 1, ballots)
    synced = cost([*mirror_command(cluster, "mirror", cluster.urls), "--once"])
    bundle = max(cluster.data.glob("mirror/**/*.bundle.json"), key=lambda path: path.stat().st_size)
    genesis = cluster.data / "genesis.json"
    verified = cost([cluster.binary, "verify", "--bundle", str(bundle), "--genesis", str(genesis)])
    print_costs(f"{ballots:,} ballots, {bundle.stat().st_size / 1e6:.1f} MB",
                {"`aegis verify --bundle`": verified, "`aegis mirror --once`": synced})


def many_decisions(cluster: Cluster, decisions: int) -> None:
    costs = {}
    for added, total in [(decisions, decisions), (9 * decisions, 10 * decisions)]:
        decide(cluster, added, 10)
        costs[f"{total:,}"] = cost([*mirror_command(cluster, f"mirror-{total}", cluster.urls), "--once"])
    print_costs("decisions of 10 ballots", costs)


class CountingProxy:
    """Passes connections on to a node, and counts the bytes that the node gets."""

    def __init__(self, node: str) -> None:
        self.port, self.sent = int(node.rpartition(":")[2]), 0
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self.listener.getsockname()[1]}"
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self) -> None:
        while True:
            client = self.listener.accept()[0]
            node = socket.create_connection(("127.0.0.1", self.port))
            for ends in [(client, node, True), (node, client, False)]:
                threading.Thread(target=self.copy, args=ends, daemon=True).start()

    def copy(self, source: socket.socket, target: socket.socket, is_counted: bool) -> None:
        with contextlib.suppress(OSError):
            while piece := source.recv(1 << 16):
                self.sent += len(piece) if is_counted else 0
                target.sendall(piece)
            target.shutdown(socket.SHUT_WR)


def status(url: str) -> Any:
    with urlopen(f"{url}/api/v1/consensus/mirror/status", timeout=10) as answer:
        return json.load(answer)


def gossip_bytes(url: str) -> int:
    with urlopen(f"{url}/metrics", timeout=10) as answer:
        lines = answer.read().decode().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("aegis_mirror_gossip_sent_bytes"))


def measure_mirrors(cluster: Cluster, urls: list[str], proxies: list[CountingProxy], idle_minutes: int) -> None:
    def have(decisions: int) -> bool:
        return all(status(url)["closings"]["recounted"] >= decisions for url in urls)

    def from_cluster() -> int:
        return sum(status(url)["downloads"]["from_source"] for url in urls)

    def sent() -> int:
        return gossip_bytes(urls[-1]) + sum(proxy.sent for proxy in proxies)

    wanted = min(8, len(urls) - 1)
    wait_for("the neighbours", lambda: all(len(status(url)["neighbours"]) >= wanted for url in urls), 900)
    wait_for("the first decision", lambda: have(1))
    before, waited = from_cluster(), 0.0
    for decisions in range(2, 2 + SPREAD_DECISIONS):
        decide(cluster, 1, 100)
        began = time.monotonic()
        wait_for("the decision", lambda: have(decisions), 180)
        waited += time.monotonic() - began
    copies, idle = (from_cluster() - before) / SPREAD_DECISIONS, "not measured"
    if idle_minutes:
        time.sleep(SLOWING_S)
        before = sent()
        time.sleep(60 * idle_minutes)
        idle = f"{(sent() - before) * 1440 / idle_minutes / 1e6:.1f}"
    table(["mirrors", "downloads of a bundle from the cluster", "until all mirrors have it, s",
           "an idle mirror sends, MB a day"],
          [[len(urls), f"{copies:.1f}", f"{waited / SPREAD_DECISIONS:.1f}", idle]])


def many_mirrors(cluster: Cluster, mirrors: int, idle_minutes: int) -> None:
    """Each mirror knows one other. The last one reaches the nodes through proxies."""
    decide(cluster, 1, 10)
    urls = [f"http://127.0.0.{2 + number}:{FIRST_MIRROR_PORT}" for number in range(mirrors)]
    proxies = [CountingProxy(node) for node in cluster.urls]
    processes = []
    try:
        for number, url in enumerate(urls):
            sources = [proxy.url for proxy in proxies] if url == urls[-1] else cluster.urls
            words = ["--listen", url.removeprefix("http://"), "--public-url", url, "--peer", urls[number - 1]]
            command = [*mirror_command(cluster, f"mirror-{number}", sources), "--allow-private", *words]
            processes.append(subprocess.Popen(command, stdout=subprocess.DEVNULL))
        measure_mirrors(cluster, urls, proxies, idle_minutes)
    finally:
        for process in processes:
            process.terminate()
        for process in processes:
            process.wait(60)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", type=int, default=100_000)
    parser.add_argument("--decisions", type=int, default=200)
    parser.add_argument("--mirrors", type=int, default=20)
    parser.add_argument("--idle-minutes", type=int, default=5)
    args = parser.parse_args()
    print(f"{state_of_things()}\n", flush=True)
    if args.ballots:
        with temporary_cluster(args.binary, PORT, ["--committee"]) as cluster:
            large_vote(cluster, args.ballots)
    if args.decisions:
        with temporary_cluster(args.binary, PORT, ["--committee"]) as cluster:
            many_decisions(cluster, args.decisions)
    if args.mirrors:
        with temporary_cluster(args.binary, PORT, ["--committee"]) as cluster:
            many_mirrors(cluster, args.mirrors, args.idle_minutes)


if __name__ == "__main__":
    main()
