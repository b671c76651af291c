#!/usr/bin/env python3
"""Compares the CPU time of a vote in two versions, without and with a committee.

    benches/vote_cpu.py --beside OTHER_BINARY [--ballots 2000] [--rounds 3]

Run `make release` first. Both clusters run at the same time, and each client sends its ballots to them in turn.
So a machine whose speed changes from second to second slows both alike.
"""

import argparse
import http.client
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from casting import PORT, aegis, prepare, request
from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster

COMMITTEES: dict[str, list[str]] = {"no": [], "yes": ["--committee"]}
CLIENTS = [1, 64]


def leader(cluster: Cluster) -> str:
    return cluster.urls[json.loads(aegis(cluster, "-o", "json", "status"))["leader"] - 1].removeprefix("http://")


def cast_in_turn(leaders: list[str], ballots: list[tuple[bytes, ...]]) -> None:
    connections = [http.client.HTTPConnection(address, timeout=120) for address in leaders]
    for bodies in ballots:
        for connection, body in zip(connections, bodies):
            status, answer = request(connection, "/votes", body)
            if status != 201:
                sys.exit(f"a ballot was refused: {answer.decode()}")


def measure(clusters: list[Cluster], ballots: list[tuple[bytes, ...]], clients: int) -> list[float]:
    """Returns the CPU time of all nodes for a vote in each cluster, in microseconds."""
    leaders = [leader(cluster) for cluster in clusters]
    before = [cluster.computed() for cluster in clusters]
    with ThreadPoolExecutor(clients) as pool:
        list(pool.map(lambda client: cast_in_turn(leaders, ballots[client::clients]), range(clients)))
    return [(cluster.computed() - used) * 1e6 / len(ballots) for cluster, used in zip(clusters, before)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--beside", required=True)
    parser.add_argument("--ballots", type=int, default=2000)
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    print(state_of_things(), end="\n\n")
    rows = []
    for committee, words in COMMITTEES.items():
        with ExitStack() as stack:
            clusters = [stack.enter_context(temporary_cluster(binary, PORT + 100 * number, words))
                        for number, binary in enumerate([args.beside, args.binary])]
            turns = CLIENTS * args.rounds
            ballots = list(zip(*(prepare(cluster, args.ballots * len(turns), False) for cluster in clusters)))
            for turn, clients in enumerate(turns):
                other, own = measure(clusters, ballots[turn * args.ballots:(turn + 1) * args.ballots], clients)
                rows.append([committee, str(clients), f"{other:,.0f}", f"{own:,.0f}", f"{own / other:.2f}"])
    rows.sort(key=lambda row: row[:2])
    table(["committee", "clients", "CPU us each, other", "now", "ratio"], rows)


if __name__ == "__main__":
    main()
