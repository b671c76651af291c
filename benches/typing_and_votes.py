#!/usr/bin/env python3
"""Measures how long votes take on three local nodes while people type in drafts.

    benches/typing_and_votes.py [--people 20] [--drafts 4] [--seconds 5] [--turns 4]

Run `make release` first. Each person sends an edit every --pause seconds to one of the nodes, and waits for
the changes of the others. Turns with and without typing alternate. It prints a Markdown table.
"""

import argparse
import http.client
import json
import multiprocessing
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from multiprocessing.synchronize import Event
from typing import Any

from casting import BASE, PORT, aegis, cast, prepare
from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster

VOTES_PER_SECOND = 50
FIRST_TEXT = "The benches in the park are worn out. " * 100


class Person:
    """A connection of an agent to one node."""

    def __init__(self, number: int, token: str) -> None:
        self.connection = http.client.HTTPConnection("127.0.0.1", PORT + 10 * (number % 3), timeout=60)
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def ask(self, path: str, body: object = None) -> Any:
        method, sent = ("POST", json.dumps(body)) if body else ("GET", None)
        self.connection.request(method, BASE + path, sent, self.headers)
        answer = self.connection.getresponse()
        content = json.load(answer)
        if answer.status >= 300:
            raise RuntimeError(f"{path}: {content}")
        return content


def type_in(person: Person, draft: str, delay_s: float, pause_s: float, done: Event) -> list[float]:
    """Sends edits until `done` is set. Returns their latencies in microseconds."""
    version = person.ask(draft)["version"]
    latencies: list[float] = []
    time.sleep(delay_s)
    while not done.is_set():
        began = time.monotonic()
        edit = {"base": version, "field": "text", "splices": [{"at": len(latencies), "insert": "ab"}]}
        version = person.ask(f"{draft}/edits", edit)["version"]
        latencies.append((time.monotonic() - began) * 1e6)
        time.sleep(max(0, began + pause_s - time.monotonic()))
    return latencies


def follow(person: Person, draft: str, pause_s: float, done: Event) -> None:
    version = person.ask(draft)["version"]
    while not done.wait(pause_s):
        version = person.ask(f"{draft}?after={version}&wait=1s")["version"]


def people_type(tokens: list[str], drafts: list[str], pause_s: float, done: Event,
                results: "multiprocessing.Queue[list[float]]") -> None:
    """Runs in a process of its own, so that it does not share Python's lock with the voter."""
    with ThreadPoolExecutor(2 * len(tokens)) as pool:
        writers, readers = [], []
        for number, token in enumerate(tokens):
            draft, delay_s = drafts[number % len(drafts)], pause_s * number / len(tokens)
            writers.append(pool.submit(type_in, Person(number, token), draft, delay_s, pause_s, done))
            readers.append(pool.submit(follow, Person(number, token), draft, pause_s, done))
        results.put([latency for writer in writers for latency in writer.result()])
        for reader in readers:
            reader.result()


def register(cluster: Cluster, agent: str) -> str:
    """Registers an agent, and returns its token."""
    key, token = cluster.data / f"{agent}.pem", cluster.data / f"{agent}.token"
    aegis(cluster, "keygen", key)
    aegis(cluster, "agent", "register", agent, "--type", "human", "--key", key)
    aegis(cluster, "token", "issue", "--agent", agent, "--out", token)
    return token.read_text().strip()


def measure(cluster: Cluster, args: argparse.Namespace) -> None:
    count = VOTES_PER_SECOND * args.seconds
    ballots = prepare(cluster, 2 * args.turns * count, False)
    agents = [f"writer-{number}" for number in range(args.people)]
    tokens = [register(cluster, agent) for agent in agents]
    new = {"text": FIRST_TEXT, "editors": agents}
    drafts = [f"/drafts/{Person(0, tokens[0]).ask('/drafts', new)['id']}" for _ in range(args.drafts)]
    quiet: list[float] = []
    typing: list[float] = []
    edits: list[float] = []
    for turn in range(args.turns):
        own = ballots[2 * turn * count:]
        quiet += cast(own[:count], 1 / VOTES_PER_SECOND)
        done = multiprocessing.Event()
        results: multiprocessing.Queue[list[float]] = multiprocessing.Queue()
        writers = multiprocessing.Process(target=people_type, args=(tokens, drafts, args.pause, done, results))
        writers.start()
        time.sleep(1)
        typing += cast(own[count:2 * count], 1 / VOTES_PER_SECOND)
        done.set()
        edits += results.get(timeout=60)
        writers.join()
    rows = []
    for name, latencies in [("a vote, nobody types", quiet), ("a vote, people type", typing), ("an edit", edits)]:
        cuts = statistics.quantiles(latencies, n=100)
        rows.append([name, len(latencies), f"{cuts[49] / 1e3:.2f}", f"{cuts[98] / 1e3:.2f}"])
    table(["request", "count", "p50 ms", "p99 ms"], rows)
    change = statistics.median(typing) / statistics.median(quiet) - 1
    print(f"While {args.people} people type, the median latency of votes changes by {change:+.1%}.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--people", type=int, default=20)
    parser.add_argument("--drafts", type=int, default=4)
    parser.add_argument("--pause", type=float, default=0.5)
    parser.add_argument("--seconds", type=int, default=5)
    parser.add_argument("--turns", type=int, default=4)
    args = parser.parse_args()
    print(state_of_things() + "\n")
    with temporary_cluster(args.binary, PORT, ["--nodes", "3"]) as cluster:
        measure(cluster, args)


if __name__ == "__main__":
    main()
