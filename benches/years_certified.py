#!/usr/bin/env python3
"""Measures certificates and a new node in a cluster with a committee, after many ballots.

    benches/years_certified.py [--binary AEGIS] [--ballots 1000000]

Run `make release` first. An empty cluster certifies in turn with it. The new node gets a snapshot,
which the seats have to confirm.
"""

import argparse
import os
import pathlib
import re
import statistics
import subprocess
import tempfile
import time
from urllib.request import urlopen

from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster, wait_for

PORT = 26003
ROUNDS = 5
SHORT_LOG = {"AEGIS__RAFT__SNAPSHOT_EVERY": "100", "AEGIS__RAFT__LOG_KEPT": "100"}


def run(cluster: Cluster, *words: object) -> float:
    """Runs a command as the administrator, and returns the seconds that it took."""
    env = {**os.environ, "AEGIS_ENDPOINT": ",".join(cluster.urls),
           "AEGIS_TOKEN_FILE": str(cluster.data / "operator/admin.token")}
    began = time.monotonic()
    subprocess.run([cluster.binary, *map(str, words)], env=env, check=True, capture_output=True)
    return time.monotonic() - began


def ballots(cluster: Cluster) -> int:
    with urlopen(f"{cluster.urls[0]}/metrics") as answer:
        return sum(map(int, re.findall(r"^aegis_votes_total\S* (\d+)", answer.read().decode(), re.MULTILINE)))


def certificate_ms(cluster: Cluster) -> float:
    cluster.rest()
    return cluster.bench("decisions", "--agents", 10, "--decisions", 51)[0]["certifying"]["p50_us"] / 1e3


def join_s(cluster: Cluster) -> float:
    """Adds a learner, and returns the seconds until it is ready."""
    port = PORT + 10 * len(cluster.processes)
    run(cluster, "init", "--dir", cluster.data, "--add-node", "--id", 5, "--port", port)
    node = subprocess.Popen([cluster.binary, "serve", "--config", cluster.data / "node-5/node.toml"],
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    cluster.processes.append(node)
    wait_for("the new node's start", lambda: urlopen(f"http://127.0.0.1:{port}/livez").status == 200)
    began = time.monotonic()
    run(cluster, "cluster", "add-learner", 5, "--name", "node-5", "--peer-address", f"127.0.0.1:{port + 1}",
        "--api-address", f"127.0.0.1:{port}")
    wait_for("the new node", lambda: urlopen(f"http://127.0.0.1:{port}/readyz").status == 200, 3_600)
    return time.monotonic() - began


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", type=int, default=1_000_000)
    args = parser.parse_args()
    print(f"{state_of_things()}\n", flush=True)
    with tempfile.TemporaryDirectory(prefix="aegis-years-") as folder:
        cluster = Cluster(pathlib.Path(folder), args.binary, PORT, ["--committee"])
        try:
            while ballots(cluster) < args.ballots:
                cluster.bench("--batch", 100, "--connections", 4)
            count = ballots(cluster)
            with temporary_cluster(args.binary, PORT + 100, ["--committee"]) as empty:
                rounds = [(certificate_ms(empty), certificate_ms(cluster)) for _ in range(ROUNDS)]
            empty_ms, old_ms = (statistics.median(pair[side] for pair in rounds) for side in (0, 1))
            cluster.stop()
            cluster = Cluster(pathlib.Path(folder), args.binary, PORT, [], SHORT_LOG)
            # These entries make the nodes purge their logs.
            certificate_ms(cluster)
            cluster.rest()
            snapshot_s = run(cluster, "snapshot", "save", f"{folder}/snapshot")
            new_node_s = join_s(cluster)
            table(["ballots", "certificate when empty, ms", "afterwards, ms", "snapshot, s", "new node, s"], [[
                f"{count:,}", f"{empty_ms:.1f}", f"{old_ms:.1f} ({old_ms / empty_ms:.2f})",
                f"{snapshot_s:.1f}", f"{new_node_s:.1f} ({new_node_s / snapshot_s:.2f})"]])
        finally:
            cluster.stop()


if __name__ == "__main__":
    main()
