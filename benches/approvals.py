#!/usr/bin/env python3
"""Measures how long an approval takes if the approvers answer at once.

    benches/approvals.py [--binary AEGIS] [--beside OLDER_AEGIS] [--approvals N] [--open N] [--rounds N]

The cluster has three voting nodes and a witness, each with a committee seat, and fsync is on. Build the binary
with `make release` first. One agent requests each approval; two others read and approve it as soon as they know
its id; then its certificate is verified. All of this is measured twice: alone, and with --open other requests
that stay unanswered. With --beside, a cluster of another version is measured in turns with this one. The output
is a Markdown table.
"""

import argparse
import pathlib
import shutil
import tempfile

from cluster import Cluster, default_binary, ms, state_of_things, table

PORT = 25603


def measure(nodes: str, client: str, approvals: int, others: int) -> list[list[str]]:
    """Starts a cluster with the binary `nodes` and measures it with the binary `client`."""
    folder = pathlib.Path(tempfile.mkdtemp(prefix="aegis-approvals-"))
    cluster = Cluster(folder, nodes, PORT, ["--committee", "--witnesses", "1"])
    cluster.binary = client
    try:
        cluster.rest()
        runs = cluster.bench("approvals", "--approvals", approvals, "--open", f"0,{others}")
    finally:
        cluster.stop()
        shutil.rmtree(folder)
    return [[f"{run['open']:,}", ms(run["asking"]["p50_us"]), ms(run["approving"]["p50_us"]),
             ms(run["whole"]["p50_us"]), ms(run["whole"]["p99_us"]), ms(run["cpu_us"] / run["approvals"])]
            for run in runs]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--beside", metavar="BINARY")
    parser.add_argument("--approvals", type=int, default=500)
    parser.add_argument("--open", type=int, default=1_000)
    parser.add_argument("--rounds", type=int, default=1)
    args = parser.parse_args()
    print(f"{state_of_things()}\n", flush=True)
    versions = {"older": args.beside, "this": args.binary}
    rows = [[name, *row]
            for _ in range(args.rounds) for name, nodes in versions.items() if nodes
            for row in measure(nodes, args.binary, args.approvals, args.open)]
    table(["version", "others open", "ask, p50 ms", "read and approve, p50 ms", "request to receipt, p50 ms",
           "p99 ms", "nodes' CPU ms each"], rows)


if __name__ == "__main__":
    main()
