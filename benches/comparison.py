#!/usr/bin/env python3
"""Measures how much a comparison of the nodes' tables delays votes, on four local nodes with a committee.

    benches/comparison.py [--ballots 1000000] [--seconds 15] [--rounds 3]

Run `make release` first. It prints a Markdown table: the latency of votes before and during a comparison.
"""

import argparse
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from casting import PORT, aegis, cast, prepare
from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster

VOTES_PER_SECOND = 50


def compare(cluster: Cluster) -> float:
    began = time.monotonic()
    aegis(cluster, "cluster", "compare")
    return time.monotonic() - began


def percentiles(bodies: list[bytes]) -> list[float]:
    cuts = statistics.quantiles(cast(bodies, 1 / VOTES_PER_SECOND), n=100)
    return [cuts[49] / 1e3, cuts[98] / 1e3]


def measure_round(cluster: Cluster, seconds: int) -> list[float]:
    count = VOTES_PER_SECOND * seconds
    bodies = prepare(cluster, 2 * count, False)
    before = percentiles(bodies[:count])
    with ThreadPoolExecutor() as pool:
        comparing = pool.submit(compare, cluster)
        during = percentiles(bodies[count:])
        if comparing.done():
            sys.exit(f"the comparison took only {comparing.result():.0f} s; use fewer --seconds")
        return [*before, *during, during[0] / before[0], comparing.result()]


def measure(cluster: Cluster, seconds: int, rounds: int) -> None:
    rows = [measure_round(cluster, seconds) for _ in range(rounds)]
    medians = [statistics.median(column) for column in zip(*rows)]
    named = zip([*map(str, range(1, rounds + 1)), "median"], [*rows, medians])
    table(["round", "before, p50 ms", "p99 ms", "during, p50 ms", "p99 ms", "ratio of p50", "comparison, s"],
          [[name, *(f"{figure:.2f}" for figure in row)] for name, row in named])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", type=int, default=1_000_000)
    parser.add_argument("--seconds", type=int, default=15)
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    print(state_of_things() + "\n")
    with temporary_cluster(args.binary, PORT, ["--committee"]) as cluster:
        cluster.bench("--ballots", args.ballots, "--batch", 256, "--connections", 4, "--duration", 3600)
        cluster.rest()
        measure(cluster, args.seconds, args.rounds)


if __name__ == "__main__":
    main()
