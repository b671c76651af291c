#!/usr/bin/env python3
"""Measures how long it takes to close a large election for several seats, and checks that the leader stays.

    benches/election.py [--ballots 1000000] [--options 20] [--seats 5] [--committee]

Run `make release` first. It imports random rankings into local nodes, and prints a Markdown table: for each node
the longest time for which one batch of entries kept it busy. The closing takes at most that long.
"""

import argparse
import json
import pathlib
import random
import sys
import tempfile
import time
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any
from urllib.request import urlopen

from casting import BASE, PORT, aegis
from cluster import Cluster, default_binary, state_of_things, table

POLL_S = 0.1


def write_election(path: pathlib.Path, ballots: int, options: int) -> None:
    """Writes complete rankings in PrefLib's format. Hardly any two are equal, which is the slowest case."""
    numbers, draw = [str(number) for number in range(1, options + 1)], random.Random(1)
    with path.open("w") as file:
        file.write(f"# DATA TYPE: soc\n# NUMBER ALTERNATIVES: {options}\n# NUMBER VOTERS: {ballots}\n")
        file.writelines(f"# ALTERNATIVE NAME {number}: Option {number}\n" for number in numbers)
        file.writelines(f"1: {','.join(draw.sample(numbers, options))}\n" for _ in range(ballots))


def status(url: str) -> Any:
    with urlopen(f"{url}{BASE}/status", timeout=30) as answer:
        return json.load(answer)


def longest_pause(url: str, importing: Future[str]) -> float:
    """Returns the longest time in which a node applied nothing, although it had committed entries to apply."""
    longest, applied, since = 0.0, None, time.monotonic()
    while not importing.done():
        found, now = status(url), time.monotonic()
        if found["applied_index"] != applied or found["applied_index"] == found["committed_index"]:
            applied, since = found["applied_index"], now
        longest = max(longest, now - since)
        time.sleep(POLL_S)
    return longest


def measure(cluster: Cluster, path: pathlib.Path, seats: int) -> None:
    term = status(cluster.urls[0])["term"]
    with ThreadPoolExecutor(len(cluster.urls) + 1) as pool:
        importing = pool.submit(aegis, cluster, "--timeout", 300, "election", "import", path,
                                "--method", "ranked-choice", "--seats", seats, "--period", "12h")
        pauses = list(pool.map(lambda url: longest_pause(url, importing), cluster.urls))
        importing.result()
    cluster.rest()
    after = [status(url) for url in cluster.urls]
    table(["node", "role", "longest pause, s", "changes of the term"],
          [[node["node_name"], node["role"], f"{pause:.1f}", node["term"] - term]
           for node, pause in zip(after, pauses)])
    if any(node["term"] != term for node in after):
        sys.exit("the leader has changed")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", type=int, default=1_000_000)
    parser.add_argument("--options", type=int, default=20)
    parser.add_argument("--seats", type=int, default=5)
    parser.add_argument("--committee", action="store_true")
    args = parser.parse_args()
    print(state_of_things() + "\n")
    with tempfile.TemporaryDirectory(prefix="aegis-election-") as folder:
        path = pathlib.Path(folder) / "election.soc"
        write_election(path, args.ballots, args.options)
        mode = "--committee" if args.committee else "--no-committee"
        cluster = Cluster(pathlib.Path(folder), args.binary, PORT, [mode])
        try:
            measure(cluster, path, args.seats)
        finally:
            cluster.stop()


if __name__ == "__main__":
    main()
