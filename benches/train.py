#!/usr/bin/env python3
"""Gives a binary the work for which the compiler should optimise it. scripts/dist-binary runs this."""

import sys

from casting import PORT, aegis, cast, connect, prepare, request
from cluster import Cluster, temporary_cluster

TEXT = "The café by the park needs más árboles, a quiet place to sit, and вода. " * 200
READS = ["/status", "/agents", "/proposals", "/proposals/prop_1", "/proposals/prop_1/votes", "/audit",
         "/search?q=nowhere", "/search?q=park"]


def give_reasons(cluster: Cluster) -> None:
    # The vote stays open, since one of its electors does not vote.
    for agent in ("absent", "voter"):
        key = cluster.data / f"{agent}.pem"
        aegis(cluster, "keygen", key)
        aegis(cluster, "agent", "register", agent, "--key", key)
    proposal = aegis(cluster, "propose", "--quiet", "--open", "--title", "Benches")
    for number in range(200):
        reason = TEXT[number:2 * number + 50].strip()
        aegis(cluster, "vote", "--agent", "voter", "--key", key, "--reason", reason, proposal, "for")


def train(cluster: Cluster, has_committee: bool) -> None:
    if has_committee:
        aegis(cluster, "policy", "allow-secret-votes")
        cast(prepare(cluster, 200, is_secret=True))
        cluster.rest()
    aegis(cluster, "bench", "--connections", "1,16,256", "--duration", 3, "--ballots", 45_000)
    aegis(cluster, "bench", "--target", "spread", "--batch", 16, "--duration", 2, "--ballots", 5_000)
    for _ in range(20):
        aegis(cluster, "propose", "--title", "Trees", "--description", TEXT)
    if not has_committee:
        give_reasons(cluster)
    connection = connect()
    for path in READS * 100:
        status, answer = request(connection, path)
        if status != 200:
            sys.exit(f"{path}: {answer.decode()}")


def main() -> None:
    for has_committee in (False, True):
        mode = "--committee" if has_committee else "--no-committee"
        with temporary_cluster(sys.argv[1], PORT, [mode]) as cluster:
            train(cluster, has_committee)


if __name__ == "__main__":
    main()
