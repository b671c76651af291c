#!/usr/bin/env python3
"""Measures secret votes on four local nodes.

    benches/secret_votes.py [--ballots 10000] [--seconds 20] [--beside OLDER_AEGIS]

Run `make release` first. It prints two Markdown tables. The first compares an open and a secret vote of the same
size. The second shows how long ordinary votes take while 1,000 secret ballots arrive evenly within --seconds.
With --beside, it prints the first table for another version and for this one instead.
"""

import argparse
import json
import resource
import statistics
import time
from concurrent.futures import ThreadPoolExecutor

from casting import PORT, aegis, cast, connect, prepare, request
from cluster import Cluster, default_binary, ms, state_of_things, table, temporary_cluster, wait_for

CONNECTIONS = 16
ORDINARY_PER_SECOND = 50
ARRIVING = 1_000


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


def measure(cluster: Cluster, args: argparse.Namespace) -> None:
    aegis(cluster, "policy", "allow-secret-votes")
    print(cluster.binary + "\n")
    table(["vote", "ballots", "casting, s", "last ballot to certificate, s", "CPU of all nodes, ms each",
           "bytes of a request", "bundle, MB", "verifying it, s", "its CPU, s"],
          (whole_vote(cluster, args.ballots, is_secret) for is_secret in (False, True)))
    if not args.beside:
        table(["secret ballots arrive", "ordinary vote, p50 ms", "mean ms", "p99 ms"],
              delays(cluster, args.seconds))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", type=int, default=10_000)
    parser.add_argument("--seconds", type=int, default=20)
    parser.add_argument("--beside", metavar="BINARY")
    args = parser.parse_args()
    print(state_of_things() + "\n")
    for binary in [args.beside, args.binary] if args.beside else [args.binary]:
        with temporary_cluster(binary, PORT, ["--committee"]) as cluster:
            measure(cluster, args)


if __name__ == "__main__":
    main()
