#!/usr/bin/env python3
"""Measures secret votes on four local nodes.

    benches/secret_votes.py [--ballots 10000] [--seconds 20]

Run `make build` first. The output is two Markdown tables. The first compares an open and a secret vote of the same
size. The second shows how long ordinary votes take while 1,000 secret ballots arrive evenly within --seconds.
"""

import argparse
import http.client
import json
import os
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

from cluster import Cluster, default_binary, ms, state_of_things, table, wait_for

PORT = 25003
BASE = "/api/v1/consensus"
CONNECTIONS = 16
ORDINARY_PER_SECOND = 50
ARRIVING = 1_000


def aegis(cluster: Cluster, *words: object) -> None:
    operator = cluster.data / "operator"
    env = {**os.environ, "AEGIS_ENDPOINT": ",".join(cluster.urls),
           "AEGIS_TOKEN_FILE": str(operator / "admin.token"),
           "AEGIS_REGISTRAR_KEY": str(operator / "registrar.pem")}
    run = subprocess.run([cluster.binary, *map(str, words)], env=env, capture_output=True, text=True,
                         stdin=subprocess.DEVNULL)
    if run.returncode:
        sys.exit(f"aegis {' '.join(map(str, words))}: {run.stderr}")


def request(connection: http.client.HTTPConnection, path: str, body: bytes | None = None) -> tuple[int, bytes]:
    connection.request("POST" if body else "GET", BASE + path, body, {"Content-Type": "application/json"})
    answer = connection.getresponse()
    return answer.status, answer.read()


def connect() -> http.client.HTTPConnection:
    return http.client.HTTPConnection("127.0.0.1", PORT, timeout=120)


def prepare(cluster: Cluster, ballots: int, is_secret: bool) -> list[bytes]:
    """Opens a vote, and returns a request for each of its voters."""
    path = cluster.data / "ballots"
    secret = ["--secret"] if is_secret else []
    aegis(cluster, "bench", "--agents", ballots, "--ballots", ballots, "--save", path, *secret)
    cluster.rest()
    return path.read_bytes().splitlines()


def cast(bodies: list[bytes], pause_s: float = 0) -> list[float]:
    """Sends ballots over one connection, at most one in each pause. Returns their latencies in microseconds."""
    connection, latencies, start = connect(), [], time.monotonic()
    for number, body in enumerate(bodies):
        time.sleep(max(0, start + number * pause_s - time.monotonic()))
        began = time.monotonic()
        status, answer = request(connection, "/votes", body)
        latencies.append((time.monotonic() - began) * 1e6)
        if status != 201:
            sys.exit(f"a ballot was refused: {answer.decode()}")
    return latencies


def whole_vote(cluster: Cluster, ballots: int, is_secret: bool) -> list[str]:
    bodies = prepare(cluster, ballots, is_secret)
    proposal = json.loads(bodies[0])["proposal_id"]
    computed, began = cluster.computed(), time.monotonic()
    with ThreadPoolExecutor(CONNECTIONS) as pool:
        list(pool.map(cast, (bodies[first::CONNECTIONS] for first in range(CONNECTIONS))))
    voted = time.monotonic()
    wait_for("the certificate", lambda: request(connect(), f"/proposals/{proposal}/certificate")[0] == 200, 600)
    certified = time.monotonic()
    cluster.rest()
    computed = cluster.computed() - computed
    bundle = cluster.data / f"{proposal}.bundle"
    aegis(cluster, "proposals", "bundle", proposal, "--out", bundle)
    before, verifying = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime, time.monotonic()
    aegis(cluster, "verify", "--bundle", bundle, "--genesis", cluster.data / "genesis.json")
    verifier_cpu = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before
    return ["secret" if is_secret else "open", f"{ballots:,}", f"{voted - began:.1f}", f"{certified - voted:.2f}",
            f"{computed / ballots * 1e3:.2f}", f"{len(bodies[0]):,}", f"{bundle.stat().st_size / 1e6:.1f}",
            f"{time.monotonic() - verifying:.1f}", f"{verifier_cpu:.1f}"]


def delays(cluster: Cluster, seconds: int) -> list[list[str]]:
    """Measures ordinary votes before, while and after the secret ballots arrive."""
    count = ORDINARY_PER_SECOND * seconds
    ordinary, secret = prepare(cluster, 3 * count, False), prepare(cluster, ARRIVING, True)
    rows = []
    for turn, name in enumerate(["before", "while", "after"]):
        with ThreadPoolExecutor() as pool:
            # The pauses differ a little, so that the two kinds of ballots meet at every offset.
            arriving = pool.submit(cast, secret if name == "while" else [], 0.993 * seconds / ARRIVING)
            latencies = cast(ordinary[turn * count:(turn + 1) * count], 1 / ORDINARY_PER_SECOND)
            arriving.result()
        cuts = statistics.quantiles(latencies, n=100)
        rows.append([name, *(f"{us / 1e3:.2f}" for us in (cuts[49], statistics.mean(latencies))), ms(cuts[98])])
        cluster.rest()
    return rows


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", type=int, default=10_000)
    parser.add_argument("--seconds", type=int, default=20)
    args = parser.parse_args()
    print(state_of_things() + "\n")
    with tempfile.TemporaryDirectory(prefix="aegis-secret-") as folder:
        cluster = Cluster(pathlib.Path(folder), args.binary, PORT, ["--committee"])
        try:
            aegis(cluster, "act", "allow-secret-votes")
            table(["vote", "ballots", "casting, s", "last ballot to certificate, s", "CPU of all nodes, ms each",
                   "bytes of a request", "bundle, MB", "verifying it, s", "its CPU, s"],
                  (whole_vote(cluster, args.ballots, is_secret) for is_secret in (False, True)))
            table(["secret ballots arrive", "ordinary vote, p50 ms", "mean ms", "p99 ms"],
                  delays(cluster, args.seconds))
        finally:
            cluster.stop()


if __name__ == "__main__":
    main()
