#!/usr/bin/env python3
"""Measures how much a comparison of the nodes' tables delays votes, on four local nodes with a committee.

    benches/comparison.py [--ballots 1000000] [--seconds 15]

Run `make build` first. The output is a Markdown table: the latency of votes before, during and after a comparison.
"""

import argparse
import pathlib
import statistics
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

from casting import PORT, aegis, cast, prepare
from cluster import Cluster, default_binary, state_of_things, table

VOTES_PER_SECOND = 50


def compare(cluster: Cluster) -> float:
    began = time.monotonic()
    aegis(cluster, "cluster", "compare")
    return time.monotonic() - began


def delays(cluster: Cluster, seconds: int) -> list[list[str]]:
    count = VOTES_PER_SECOND * seconds
    bodies = prepare(cluster, 3 * count, False)
    rows = []
    for turn, name in enumerate(["before", "during", "after"]):
        with ThreadPoolExecutor() as pool:
            comparing = pool.submit(compare, cluster) if name == "during" else None
            latencies = cast(bodies[turn * count:(turn + 1) * count], 1 / VOTES_PER_SECOND)
            took = f"{comparing.result():.0f}" if comparing else ""
        cuts = statistics.quantiles(latencies, n=100)
        rows.append([name, *(f"{cuts[cut] / 1e3:.2f}" for cut in (49, 98)), took])
        cluster.rest()
    return rows


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", type=int, default=1_000_000)
    parser.add_argument("--seconds", type=int, default=15)
    args = parser.parse_args()
    print(state_of_things() + "\n")
    with tempfile.TemporaryDirectory(prefix="aegis-comparison-") as folder:
        cluster = Cluster(pathlib.Path(folder), args.binary, PORT, ["--committee"])
        try:
            cluster.bench("--ballots", args.ballots, "--batch", 256, "--connections", 4, "--duration", 3600)
            cluster.rest()
            table(["comparison", "vote, p50 ms", "p99 ms", "comparison, s"], delays(cluster, args.seconds))
        finally:
            cluster.stop()


if __name__ == "__main__":
    main()
