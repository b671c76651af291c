#!/usr/bin/env python3
"""Compares the costs of a vote in several versions, without and with a committee.

    benches/vote_cpu.py --beside OTHER_BINARY... [--clients 1,256] [--committee no,yes] [--turns 30]

Run `make release` first. All clusters run at the same time, and get their ballots in short turns. So a machine
whose speed changes from second to second slows them alike. The figures are medians of the turns. The ratios
compare a turn with the same turn of the first other binary. TCP segments are counted for the whole machine, so
they include the client's two, and the heartbeats of all clusters.
"""

import argparse
import json
import pathlib
import random
import re
import selectors
import socket
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack
from itertools import islice
from statistics import median
from typing import NamedTuple, cast
from urllib.parse import urlsplit
from urllib.request import urlopen

from casting import BASE, PORT, aegis
from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster

COMMITTEES: dict[str, list[str]] = {"no": [], "yes": ["--committee"]}
VOTERS = 1_000


class Costs(NamedTuple):
    time_us: float
    cpu_us: float
    wake_ups: float
    segments: float
    syncs: float


def ballots_in_turn(clients: int) -> int:
    return max(80, 4 * clients)


def prepare(cluster: Cluster, ballots: int) -> Iterator[bytes]:
    path = cluster.data / "ballots"
    aegis(cluster, "bench", "--agents", VOTERS, "--ballots", ballots, "--save", path)
    head = f"POST {BASE}/votes HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n".encode()
    return iter([b"%sContent-Length: %d\r\n\r\n%s" % (head, len(it), it) for it in path.read_bytes().splitlines()])


def connect(cluster: Cluster, clients: int) -> list[socket.socket]:
    leader = urlsplit(cluster.urls[json.loads(aegis(cluster, "-o", "json", "status"))["leader"] - 1])
    return [socket.create_connection((leader.hostname, leader.port or 0)) for _ in range(clients)]


def send(connections: list[socket.socket], requests: list[bytes]) -> None:
    """Python's HTTP client would take as much CPU time as a node. An answer is small, and arrives in one piece."""
    unsent, unanswered = iter(requests), len(requests)
    with selectors.DefaultSelector() as selector:
        for connection in connections:
            selector.register(connection, selectors.EVENT_READ)
            connection.sendall(next(unsent))
        while unanswered:
            for key, _ in selector.select():
                connection = cast(socket.socket, key.fileobj)
                if not (answer := connection.recv(4096)).startswith(b"HTTP/1.1 201"):
                    sys.exit(f"a ballot was refused: {answer.decode()}")
                unanswered -= 1
                if request := next(unsent, None):
                    connection.sendall(request)


def kernel_counters(cluster: Cluster) -> tuple[float, int, int]:
    """Returns the CPU time of the nodes, how often their threads have slept, and the TCP segments with data."""
    cpu_ns = wake_ups = 0
    for process in cluster.processes:
        # This is the CPU clock of another process, as `clock_getcpuclockid` computes it.
        cpu_ns += time.clock_gettime_ns(~process.pid << 3 | 2)
        for status in pathlib.Path(f"/proc/{process.pid}/task").glob("*/status"):
            try:
                wake_ups += int(status.read_text().split("\nvoluntary_ctxt_switches:")[1].split()[0])
            except (FileNotFoundError, ProcessLookupError):  # the thread has ended
                pass
    names, values = map(str.split, pathlib.Path("/proc/net/netstat").read_text().splitlines()[:2])
    return cpu_ns / 1e3, wake_ups, int(values[names.index("TCPOrigDataSent")])


def syncs(cluster: Cluster) -> int:
    metrics = "".join(urlopen(f"{url}/metrics").read().decode() for url in cluster.urls)
    return sum(map(int, re.findall(r"^aegis_fsync_duration_seconds_count (\d+)", metrics, re.MULTILINE)))


def take_turn(cluster: Cluster, connections: list[socket.socket], requests: list[bytes]) -> Costs:
    synced, before, began = syncs(cluster), kernel_counters(cluster), time.monotonic()
    send(connections, requests)
    # A read waits until its node has applied the ballots.
    for url in cluster.urls:
        urlopen(f"{url}{BASE}/agents?limit=1").read()
    time_us = (time.monotonic() - began) * 1e6
    counted = [now - then for now, then in zip(kernel_counters(cluster), before)]
    return Costs(*(total / len(requests) for total in [time_us, *counted, syncs(cluster) - synced]))


def measure(clusters: list[Cluster], clients: int, turns: int) -> list[list[Costs]]:
    ballots = ballots_in_turn(clients)
    requests = [prepare(cluster, ballots * turns) for cluster in clusters]
    connections = [connect(cluster, clients) for cluster in clusters]
    costs: list[list[Costs]] = [[] for _ in clusters]
    for _ in range(turns):
        for number, cluster in random.sample(list(enumerate(clusters)), len(clusters)):
            costs[number].append(take_turn(cluster, connections[number], list(islice(requests[number], ballots))))
    return costs


def cells(own: list[Costs], other: list[Costs]) -> list[str]:
    usual = Costs(*(median(column) for column in zip(*own)))
    time_ratio = median(mine.time_us / theirs.time_us for mine, theirs in zip(own, other))
    cpu_ratio = median(mine.cpu_us / theirs.cpu_us for mine, theirs in zip(own, other))
    return [f"{usual.time_us:,.0f}", f"{time_ratio:.2f}", f"{usual.cpu_us:,.0f}", f"{cpu_ratio:.2f}",
            f"{usual.wake_ups:.1f}", f"{usual.segments:.1f}", f"{usual.syncs:.2f}"]


def compare(binaries: list[str], args: argparse.Namespace) -> Iterator[list[str]]:
    for committee in args.committee.split(","):
        with ExitStack() as stack:
            clusters = [stack.enter_context(temporary_cluster(binary, PORT + 100 * number, COMMITTEES[committee]))
                        for number, binary in enumerate(binaries)]
            for clients in args.clients.split(","):
                costs = measure(clusters, int(clients), args.turns)
                for binary, own in zip(binaries, costs):
                    yield [committee, clients, binary, *cells(own, costs[0])]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--beside", required=True, nargs="+")
    parser.add_argument("--clients", default="1,256")
    parser.add_argument("--committee", default="no,yes")
    parser.add_argument("--turns", type=int, default=30)
    args = parser.parse_args()
    print(state_of_things(), end="\n\n")
    heading = ["committee", "clients", "binary", "us", "ratio", "CPU us", "ratio", "wake-ups", "segments", "syncs"]
    table(heading, compare([*args.beside, args.binary], args))


if __name__ == "__main__":
    main()
