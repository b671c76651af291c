#!/usr/bin/env python3
"""Measures what a node uses while nothing happens, after a few votes, without and with a committee.

    benches/idle.py [--beside OTHER_BINARY] [--seconds 60] [--threads]

Run `make release` first. It prints a Markdown table. The cluster of --beside runs at the same time, so that both
binaries see the same machine. The row "other" is the mean of the nodes that do not lead.
"""

import argparse
import json
import os
import pathlib
import shutil
import statistics
import sys
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from typing import NamedTuple

from casting import PORT, aegis
from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster

COMMITTEES: dict[str, list[str]] = {"no": ["--no-committee"], "yes": ["--committee"]}
VOTERS = 3
PROPOSALS = 5
# Threads without work end after ten seconds, and the allocator takes as long to return free memory.
SETTLE_S = 30


class ThreadUsage(NamedTuple):
    name: str
    cpu_ms: float
    switches: int


class NodeUsage(NamedTuple):
    threads: list[ThreadUsage]
    anonymous_mib: float
    rss_mib: float
    pss_mib: float


def uncached_copy(binary: str, folder: str) -> pathlib.Path:
    """How much of a file Linux maps depends on how it got into the page cache, so all binaries start outside."""
    copy = pathlib.Path(shutil.copy(binary, f"{folder}/aegis"))
    with copy.open("rb") as file:
        os.fsync(file.fileno())
        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    return copy


def vote(cluster: Cluster) -> None:
    keys = {f"voter-{number}": cluster.data / f"voter-{number}.pem" for number in range(VOTERS)}
    for agent, key in keys.items():
        aegis(cluster, "keygen", key)
        aegis(cluster, "agent", "register", agent, "--key", key)
    for number in range(PROPOSALS):
        proposal = aegis(cluster, "propose", "--quiet", "--open", "--quorum", 1, "--title", f"Proposal {number}")
        for agent, key in keys.items():
            aegis(cluster, "vote", proposal, "for", "--agent", agent, "--key", key)


def leadership(cluster: Cluster) -> tuple[int, int]:
    """The leader's process, and its term."""
    status = json.loads(aegis(cluster, "-o", "json", "status"))
    return cluster.processes[status["leader"] - 1].pid, status["term"]


def threads_of(pid: int) -> dict[str, ThreadUsage]:
    """What each thread has used so far. The scheduler counts nanoseconds, so a busy machine does not blur them."""
    threads = {}
    for task in pathlib.Path(f"/proc/{pid}/task").iterdir():
        try:
            name, figures = (task / "comm").read_text().strip(), (task / "schedstat").read_text()
        except (FileNotFoundError, ProcessLookupError):
            continue  # The thread has just ended.
        cpu_ns, _waiting_ns, switches = map(int, figures.split())
        threads[task.name] = ThreadUsage(name, cpu_ns / 1e6, switches)
    return threads


def usage_since(pid: int, before: dict[str, ThreadUsage]) -> NodeUsage:
    threads = []
    for task, now in threads_of(pid).items():
        then = before.get(task, ThreadUsage(now.name, 0, 0))
        threads.append(ThreadUsage(now.name, now.cpu_ms - then.cpu_ms, now.switches - then.switches))
    lines = pathlib.Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines()[1:]
    mib = {name: int(kib) / 1024 for name, kib, _unit in map(str.split, lines)}
    return NodeUsage(threads, mib["Anonymous:"], mib["Rss:"], mib["Pss:"])


def measure(binaries: dict[str, str], words: list[str], seconds: int) -> dict[tuple[str, str], list[NodeUsage]]:
    """Returns the nodes of each role and binary."""
    with ExitStack() as stack:
        clusters = {}
        for place, (name, binary) in enumerate(binaries.items()):
            copy = uncached_copy(binary, stack.enter_context(tempfile.TemporaryDirectory(prefix="aegis-bench-")))
            clusters[name] = stack.enter_context(temporary_cluster(copy, PORT + 100 * place, words))
            vote(clusters[name])
        leaders = {name: leadership(cluster) for name, cluster in clusters.items()}
        time.sleep(SETTLE_S)
        before = {node.pid: threads_of(node.pid) for cluster in clusters.values() for node in cluster.processes}
        time.sleep(seconds)
        used = {pid: usage_since(pid, threads) for pid, threads in before.items()}
        if leaders != {name: leadership(cluster) for name, cluster in clusters.items()}:
            sys.exit("a cluster has elected another leader; measure again when the machine is less busy")
    leading = {pid for pid, _term in leaders.values()}
    return {(role, name): [used[node.pid] for node in cluster.processes if (node.pid in leading) == leads]
            for role, leads in [("leader", True), ("other", False)] for name, cluster in clusters.items()}


def totals(nodes: list[NodeUsage], seconds: int) -> list[str]:
    rows = [(sum(thread.cpu_ms for thread in node.threads) / seconds,
             sum(thread.switches for thread in node.threads) / seconds,
             len(node.threads), node.anonymous_mib, node.rss_mib, node.pss_mib) for node in nodes]
    return [f"{statistics.mean(column):.{decimals}f}" for column, decimals in zip(zip(*rows), [2, 0, 0, 1, 1, 1])]


def by_thread(nodes: list[NodeUsage], seconds: int) -> list[list[str]]:
    """Returns a row for each name of a thread."""
    threads = [thread for node in nodes for thread in node.threads]
    rows = []
    for name, count in sorted(Counter(thread.name for thread in threads).items()):
        named = [thread for thread in threads if thread.name == name]
        cpu_ms = sum(thread.cpu_ms for thread in named) / len(nodes) / seconds
        switches = sum(thread.switches for thread in named) / len(nodes) / seconds
        rows.append([name, f"{cpu_ms:.3f}", f"{switches:.1f}", f"{count / len(nodes):.1f}"])
    return rows


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--beside", help="another binary, whose cluster runs at the same time")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--threads", action="store_true", help="also print a table with the threads")
    args = parser.parse_args()
    binaries = {"this": args.binary, **({"beside": args.beside} if args.beside else {})}
    print(state_of_things() + "\n")
    measured = {(committee, *row): nodes for committee, words in COMMITTEES.items()
                for row, nodes in measure(binaries, words, args.seconds).items()}
    names, rates = ["committee", "node", "binary"], ["CPU, ms/s", "context switches/s", "threads"]
    table([*names, *rates, "anonymous, MiB", "RSS, MiB", "PSS, MiB"],
          [[*row, *totals(nodes, args.seconds)] for row, nodes in measured.items()])
    if args.threads:
        table([*names, "thread", *rates],
              [[*row, *figures] for row, nodes in measured.items() for figures in by_thread(nodes, args.seconds)])


if __name__ == "__main__":
    main()
