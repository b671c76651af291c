#!/usr/bin/env python3
"""Measures parameters beside etcd, their watchers, and a follower of verdicts. Run `make release` first.

Aegis has four nodes with a committee, and the rules for services. Each of its answers has the proof.
"""

import argparse
import itertools
import json
import pathlib
import resource
import selectors
import socket
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from statistics import median
from urllib.parse import urlsplit

from cluster import load_parser, state_of_things, table, wait_for
from systems import BASE, Aegis, Etcd, Load, Setting, ask

# `systems` has added the client to the path.
from aegis_ledger import Client, Key

CONNECTIONS, WATCHERS, PER_PROPOSAL = 256, 1_000, 64


class Store:
    """A cluster whose only member decides on parameters."""

    def __init__(self, system: Aegis) -> None:
        self.system, self.genesis, self.verdicts = system, system.data / "genesis.json", 0
        key = system.folder / "ann.pem"
        system.install_policy(json.loads(system.command("policy", "show", "services-significant")), "significant")
        subprocess.check_output([system.binary, "keygen", key])
        system.command("agent", "register", "ann", "--type", "system", "--key", key)
        self.ann = Client(system.leader(), "ann", Key.from_pem(key.read_text()), genesis=self.genesis.read_text())

    def vote_for(self, values: dict[str, int]) -> str:
        proposal = self.ann.propose_parameters(values, overwrite=True)
        self.ann.vote(self.ann.read(proposal), "for")
        return proposal

    def decide(self, changes: list[dict[str, int]]) -> None:
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(self.vote_for, changes))
        self.verdicts += len(changes)
        last = f"{self.system.leader()}{BASE}/verdicts?after={self.verdicts - 1}"
        wait_for("the verdicts", lambda: bool(ask(last)["verdicts"]))

    def watched_ms(self) -> float:
        """Returns the time from the answer to the deciding ballot until the last watcher has its answer."""
        leader, version = urlsplit(self.system.leader()), self.ann.parameter("flag").version
        request = f"GET {BASE}/parameters/flag?after={version}&wait=60s HTTP/1.1\r\nHost: {leader.netloc}\r\n\r\n"
        with ExitStack() as stack:
            waiting = stack.enter_context(selectors.DefaultSelector())
            for _ in range(WATCHERS):
                connection = stack.enter_context(socket.create_connection((leader.hostname, leader.port or 80)))
                connection.sendall(request.encode())
                waiting.register(connection, selectors.EVENT_READ, connection)
            self.vote_for({"flag": version})
            voted, self.verdicts = time.monotonic(), self.verdicts + 1
            while waiting.get_map():
                for ready, _ in waiting.select():
                    assert b'"version":%d' % (version + 1) in ready.data.recv(65_536)
                    waiting.unregister(ready.data)
            last = time.monotonic()
        return 1e3 * (last - voted)

    def followed_per_second(self) -> float:
        words = ["verdict", "follow", "--genesis", str(self.genesis), "--endpoint", self.system.leader()]
        began = time.monotonic()
        with subprocess.Popen([self.system.binary, *words], stdout=subprocess.PIPE) as follower:
            count = sum(1 for _ in itertools.islice(follower.stdout or [], self.verdicts))
            follower.kill()
        assert count == self.verdicts
        return count / (time.monotonic() - began)


def measure(store: Store, etcd: Etcd, parameters: int, args: argparse.Namespace) -> list[object]:
    read = Load([(f"{BASE}/parameters/flag", b"", b'"signatures"')], CONNECTIONS)
    turns = [(store.system, read), (etcd, Load(etcd.spread(1)[0][:1], CONNECTIONS))]
    rounds = [[it.load(args.seconds, load)[0].per_second for it, load in turns] for _ in range(args.rounds)]
    watched = median(store.watched_ms() for _ in range(args.rounds))
    return [f"{parameters:,}", f"{store.verdicts:,}", *(f"{median(rates):,.0f}" for rates in zip(*rounds)),
            f"{median(own / other for own, other in rounds):.2f}", f"{watched:.0f}",
            f"{store.followed_per_second():,.0f}"]


def main() -> None:
    parser = load_parser(__doc__)
    parser.add_argument("--parameters", type=int, default=100_000)
    parser.add_argument("--seconds", type=int, default=2)
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    print(state_of_things(), end="\n\n")
    with ExitStack() as stack:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="aegis-decided-")))
        setting = Setting(stack, folder, args.generator, round_trip_ms=0, committee=True, own_core=False)
        store, etcd = Store(Aegis(setting, 24_103, args.binary, "Aegis")), Etcd(setting, 24_003, "etcd")
        store.decide([{"flag": value} for value in range(200)])
        rows = [measure(store, etcd, 1, args)]
        firsts = range(0, args.parameters, PER_PROPOSAL)
        store.decide([{f"p{first + at}": at for at in range(PER_PROPOSAL)} for first in firsts])
        store.decide([{"flag": value} for value in range(1_800)])
        rows.append(measure(store, etcd, len(firsts) * PER_PROPOSAL + 1, args))
        table(["parameters", "verdicts", "reads per second", "etcd", "ratio", "last of 1,000 watchers, ms",
               "followed per second"], rows)


if __name__ == "__main__":
    main()
