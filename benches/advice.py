#!/usr/bin/env python3
"""Measures how long advice takes in a space with many proposals, and whether it delays votes.

    benches/advice.py [--binary AEGIS] [--proposals 1000,10000]

One node runs with fsync on. Build the binary with `make release` first. The space is filled with approved
requests for commands, or with approved votes whose texts have 100 words. Then advice is read for one more
proposal: once with an empty cache, and 50 times after that. Last, votes are timed alone, and while four clients
ask for advice without a pause. The output is a Markdown table.
"""

import argparse
import hashlib
import itertools
import os
import pathlib
import random
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from cluster import Cluster, default_binary, ms, state_of_things, table, temporary_cluster

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "clients/python"))
from aegis_ledger import Client  # noqa: E402
from aegis_ledger.signing import Key  # noqa: E402

PORT = 25703
WORDS = ["".join(letters) for letters in itertools.product("bdgklmnprst", "aeiou", "lnrst", "aeiou", "dkms")]
# Words have the frequencies of Zipf's law.
WEIGHTS = list(itertools.accumulate(1 / rank for rank in range(1, len(WORDS) + 1)))
SAMPLES = 50
READERS = 4


class Space:
    """The space `default` of a node, with an author and a voter."""

    def __init__(self, cluster: Cluster, folder: pathlib.Path) -> None:
        self.cluster, self.folder = cluster, folder
        operator = cluster.data / "operator"
        env = {**os.environ, "AEGIS_ENDPOINT": cluster.urls[0], "AEGIS_TOKEN_FILE": str(operator / "admin.token")}
        for agent in ("author", "voter"):
            key = str(folder / f"{agent}.pem")
            register = ["agent", "register", agent, "--type", "human", "--key", key,
                        "--registrar-key", str(operator / "registrar.pem")]
            for words in (["keygen", key], register):
                subprocess.run([cluster.binary, *words], env=env, check=True, stdout=subprocess.DEVNULL)
        self.author, self.voter = self.client("author"), self.client("voter")

    def client(self, agent: str) -> Client:
        key = Key.from_pem((self.folder / f"{agent}.pem").read_text())
        return Client(self.cluster.urls, agent, key, genesis=(self.cluster.data / "genesis.json").read_text())

    def request(self, number: int) -> str:
        digest = hashlib.sha256(str(number).encode()).hexdigest()
        return self.author.ask_approval(f"Deploy {digest[:8]}", {
            "program": "./deploy.sh", "arguments": ["--to", "production", digest[:8]], "folder": "/srv/shop",
            "machine": f"ci-{number % 5}", "user": "deploy", "files": {"./deploy.sh": digest, "/bin/sh": digest},
            "environment": {"HOME": "/home/deploy", "LANG": "C.UTF-8", "PATH": "/usr/local/bin:/usr/bin:/bin"},
        }, of="voter", need=1).id

    def proposal(self, number: int) -> str:
        words = random.Random(number).choices(WORDS, cum_weights=WEIGHTS, k=105)
        return self.author.propose({
            "type": "decision", "title": " ".join(words[:5]), "description": " ".join(words[5:]), "open": True,
            "content": {"amount": number, "to": words[0]}, "electorate": ["voter"],
        })

    def vote_us(self, proposal: str) -> float:
        """Approves a proposal, and returns how long the vote took."""
        return timed_us(partial(self.voter.vote, self.voter.read(proposal), "for"))


def timed_us(work: Callable[[], object]) -> float:
    began = time.perf_counter()
    work()
    return (time.perf_counter() - began) * 1e6


def measure(space: Space, submit: Callable[[int], str], proposals: int) -> list[str]:
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda number: space.vote_us(submit(number)), range(proposals)))
    ask = partial(space.voter.advice, submit(proposals))
    first, *later = [timed_us(ask) for _ in range(SAMPLES + 1)]
    assert ask()["compared"] >= min(proposals, 999)

    def votes_us() -> float:
        return statistics.median(space.vote_us(submit(number)) for number in range(SAMPLES))

    alone, done = votes_us(), threading.Event()

    def keep_asking() -> None:
        while not done.is_set():
            ask()

    with ThreadPoolExecutor(READERS) as pool:
        readers = [pool.submit(keep_asking) for _ in range(READERS)]
        try:
            beside = votes_us()
        finally:
            done.set()
        for reader in readers:
            reader.result()
    return [ms(us) for us in (first, statistics.median(later), max(later), alone, beside)]


def run(binary: str, kind: str, proposals: int) -> list[str]:
    with temporary_cluster(binary, PORT, ["--nodes", "1"]) as cluster:
        space = Space(cluster, cluster.data.parent)
        submit = space.request if kind == "requests" else space.proposal
        return [f"{proposals:,} {kind}", *measure(space, submit, proposals)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--proposals", default="1000,10000")
    args = parser.parse_args()
    print(f"{state_of_things()}\n", flush=True)
    sizes = [int(size) for size in args.proposals.split(",")]
    table(["space", "first advice, ms", "advice, p50 ms", "slowest, ms", "vote alone, p50 ms",
           "vote beside readers, p50 ms"],
          (run(args.binary, kind, size) for kind in ("requests", "votes") for size in sizes))


if __name__ == "__main__":
    main()
