#!/usr/bin/env python3
"""Gives a binary the work for which the compiler should optimise it. scripts/dist-binary runs this."""

import pathlib
import sys
import tempfile

from casting import PORT, aegis, cast, connect, prepare, request
from cluster import Cluster

TEXT = "The café by the park needs más árboles, a quiet place to sit, and вода. " * 200
READS = ["/status", "/agents", "/proposals", "/proposals/prop_1", "/proposals/prop_1/votes", "/audit",
         "/search?q=nowhere", "/search?q=park"]


def train(cluster: Cluster, has_committee: bool) -> None:
    if has_committee:
        aegis(cluster, "act", "allow-secret-votes")
        cast(prepare(cluster, 200, is_secret=True))
        cluster.rest()
    aegis(cluster, "bench", "--connections", "1,16,256", "--duration", 3, "--ballots", 45_000)
    aegis(cluster, "bench", "--target", "spread", "--batch", 16, "--duration", 2, "--ballots", 5_000)
    for _ in range(20):
        aegis(cluster, "propose", "--title", "Trees", "--description", TEXT)
    connection = connect()
    for path in READS * 20:
        status, answer = request(connection, path)
        if status != 200:
            sys.exit(f"{path}: {answer.decode()}")


def main() -> None:
    for has_committee in (False, True):
        with tempfile.TemporaryDirectory(prefix="aegis-train-") as folder:
            cluster = Cluster(pathlib.Path(folder), sys.argv[1], PORT, ["--committee"] if has_committee else [])
            try:
                train(cluster, has_committee)
            finally:
                cluster.stop()


if __name__ == "__main__":
    main()
