#!/usr/bin/env python3
"""Compares a small space in an old cluster with the same space in an otherwise empty one.

    benches/years.py [--binary AEGIS] [--ballots 100000,1000000] [--keep FOLDER]

Run `make release` and install faketime first. Each cluster has one node. The small space is the oldest. An old
cluster also has a private space for each 5,000 ballots, with 100 members and 50 decisions; every tenth ballot has
a reason of 200 bytes. It is built with a clock that is 60 days behind, so its decisions are final when it is
measured. With --keep, a later run uses the same clusters. The output is a Markdown table of medians, with their
ratios to the empty cluster. It also has the costs of an erasure and of retention.
"""

import argparse
import contextlib
import glob
import http.client
import json
import pathlib
import re
import secrets
import shutil
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import Any
from urllib.request import urlopen

from cluster import Cluster, default_binary, state_of_things, table, wait_for

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "clients/python"))
from aegis_ledger.signing import Key, sha256  # noqa: E402

PORT = 25903
BASE = "/api/v1/consensus"
MEMBERS, DECISIONS = 100, 50
SMALL_MEMBERS, SMALL_DECISIONS = 10, 20
AGE_DAYS = 60
REQUESTS = 21
READS = ["/proposals", "/proposals?status=voting", "/decisions", "/agents", "/search?q=roof",
         "/analysis/participation"]


class Space:
    """A private space, as its first member uses it. `age_s` is how far the node's clock is behind."""

    def __init__(self, cluster: Cluster, token: str, keys: dict[str, Key], age_s: int = 0) -> None:
        self.host, self.token, self.keys, self.age_s = cluster.urls[0].removeprefix("http://"), token, keys, age_s
        self.connection = http.client.HTTPConnection(self.host, timeout=600)

    @classmethod
    def of_administrator(cls, cluster: Cluster) -> "Space":
        return cls(cluster, (cluster.data / "operator/admin.token").read_text().strip(), {})

    @classmethod
    def create(cls, cluster: Cluster, name: str, members: int, age_s: int) -> "Space":
        admin = cls.of_administrator(cluster)
        admin.ask("/spaces", {"space": name, "public": False})
        keys = [Key.generate() for _ in range(members)]
        agents = [{"space": name, "name": "A member", "type": "human", "public_key": key.jwk} for key in keys]
        ids = [result["agent_id"] for result in admin.ask("/agents/batch", {"agents": agents})["results"]]
        return cls(cluster, admin.ask("/tokens", {"agent_id": ids[0]})["token"], dict(zip(ids, keys)), age_s)

    def open(self, path: str, body: object = None) -> http.client.HTTPResponse:
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        method, data = ("POST", json.dumps(body)) if body else ("GET", None)
        self.connection.request(method, BASE + path, data, headers)
        answer = self.connection.getresponse()
        if answer.status >= 300:
            sys.exit(f"{path} answered {answer.status}: {answer.read()[:500]!r}")
        return answer

    def ask(self, path: str, body: object = None) -> Any:
        return json.loads(self.open(path, body).read() or "null")

    def propose(self) -> str:
        body = {"title": "A new roof", "description": "It leaks.", "type": "decision", "content": {}, "open": True}
        return self.ask("/proposals", body)["proposal_id"]

    def ballots(self, proposal: str) -> list[dict[str, Any]]:
        form = self.ask(f"/proposals/{proposal}/ballot")
        claims = {name: form[name] for name in ("aud", "proposal", "digest", "round")}
        ballots = []
        for number, (agent, key) in enumerate(self.keys.items()):
            choice = "against" if secrets.randbelow(3) == 0 else "for"
            signed = {**claims, "sub": agent, "jti": secrets.token_hex(16), "seq": 1, "choice": choice,
                      "confidence": "1", "iat": int(time.time()) - self.age_s}
            ballot: dict[str, Any] = {"proposal_id": proposal, "vote": choice, "confidence": 1}
            if number % 10 == 0:
                reason = secrets.token_hex(100)
                ballot["justification"], signed["justification_sha256"] = reason, sha256(reason)
            ballots.append({**ballot, "signature": key.sign("aegis-vote+jws", signed)})
        return ballots

    def decide(self) -> None:
        for result in self.ask("/votes/batch", {"votes": self.ballots(self.propose())})["results"]:
            if result["status"] != 201:
                sys.exit(f"a ballot was refused: {result}")

    def replay(self, last: str) -> None:
        """Reads all events up to the creation of a proposal."""
        stream = self.open("/events?from=0.0")
        while f'"{last}"'.encode() not in stream.readline():
            pass
        self.connection.close()


def clock(days: int) -> dict[str, str]:
    """The environment of a node whose clock is this many days ahead."""
    libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    if not libraries:
        sys.exit("faketime is missing. Run `scripts/deps faketime`.")
    # With its "monotonic fix", libfaketime ends the waits of jemalloc's threads at once, and they spin.
    return {"LD_PRELOAD": libraries[0], "FAKETIME": f"{days:+}d", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_FORCE_MONOTONIC_FIX": "0"}


def build(folder: pathlib.Path, binary: str, port: int, ballots: int) -> None:
    """Creates a cluster, and saves the credentials of the small space beside it."""
    cluster = Cluster(folder, binary, port, ["--no-committee", "--nodes", "1"], clock(-AGE_DAYS))
    try:
        small = Space.create(cluster, "small", SMALL_MEMBERS, AGE_DAYS * 86_400)
        for _ in range(SMALL_DECISIONS):
            small.decide()
        for number in range(ballots // (MEMBERS * DECISIONS)):
            space = Space.create(cluster, f"space-{number}", MEMBERS, AGE_DAYS * 86_400)
            for _ in range(DECISIONS):
                space.decide()
    finally:
        cluster.stop()
    cluster = Cluster(folder, binary, port, ["--no-committee"], {})
    cluster.rest()
    cluster.stop()
    keys = {agent: key.to_pem() for agent, key in small.keys.items()}
    (folder / "small.json").write_text(json.dumps({"token": small.token, "keys": keys}))


def took_ms(act: Callable[..., object], *arguments: object) -> float:
    began = time.monotonic()
    act(*arguments)
    return (time.monotonic() - began) * 1e3


def of_node(cluster: Cluster) -> dict[str, float]:
    """Measures a node that has just started."""
    status = pathlib.Path(f"/proc/{cluster.processes[0].pid}/status").read_text()
    memory_kib = int(re.findall(r"RssAnon:\s*(\d+)", status)[0])
    return {"CPU time of a start, ms": cluster.computed() * 1e3, "anonymous memory then, MiB": memory_kib / 1024}


def of_space(space: Space) -> dict[str, float]:
    """Measures each request once."""
    found = {}
    for path in READS:
        target = f"{path}{'&' if '?' in path else '?'}space=small"
        found[f"`GET {path}`, ms"] = took_ms(space.ask, target)
    found["propose, ms"] = took_ms(space.propose)
    proposal = space.ask("/proposals?limit=1&space=small")["proposals"][0]["proposal_id"]
    found["replay of events, ms"] = took_ms(space.replay, proposal)
    found["vote, ms"] = statistics.median(took_ms(space.ask, "/votes", it) for it in space.ballots(proposal))
    return found


def table_bytes(cluster: Cluster, families: str) -> float:
    """The size of the files of some column families."""
    with urlopen(f"{cluster.urls[0]}/metrics") as answer:
        sizes = re.findall(rf'aegis_column_family_bytes.family="(?:{families})". (\S+)', answer.read().decode())
    return sum(map(float, sizes))


def stored_bytes(cluster: Cluster) -> tuple[float, float]:
    """The size of the tables' files, and that of a snapshot."""
    stream = Space.of_administrator(cluster).open("/cluster/snapshot/stream")
    snapshot = sum(map(len, iter(lambda: stream.read(1 << 20), b"")))
    return table_bytes(cluster, "ledger|ballots|events|audit"), snapshot


def of_deletions(original: pathlib.Path, binary: str, port: int) -> dict[str, float]:
    """Erases one reason in a copy of a cluster, and then deletes all ballots."""
    with tempfile.TemporaryDirectory(dir=original.parent) as copy:
        folder = shutil.copytree(original, pathlib.Path(copy, "cluster"))

        @contextlib.contextmanager
        def started(days: int) -> Iterator[tuple[Cluster, Space]]:
            env = {**clock(days), "AEGIS__STORAGE__CLEANING_INTERVAL_S": "1"}
            cluster = Cluster(folder, binary, port, ["--no-committee"], env)
            try:
                yield cluster, Space.of_administrator(cluster)
            finally:
                cluster.stop()

        def wait_until_clean(admin: Space) -> None:
            newest = admin.ask("/erasures?limit=1")["erasures"][0]["erasure_id"]
            wait_for("the cleaning", lambda: admin.ask(f"/erasures/{newest}")["nodes"][0]["clean_since"], 3_600)

        with started(0) as (cluster, admin):
            votes = admin.ask("/proposals/prop_1/votes")["votes"]
            voter = next(vote["voter"] for vote in votes if vote["justification"])
            admin.ask(f"/agents/{voter}/erasures", {"proposal": "prop_1"})
            cluster.rest()
        with started(8) as (cluster, admin):
            wait_until_clean(admin)
            io = pathlib.Path(f"/proc/{cluster.processes[0].pid}/io").read_text()
            found = {"written to erase one reason, MiB": int(re.findall(r"wchar: (\d+)", io)[0]) / 2**20}
            before = table_bytes(cluster, "ledger|ballots|events")
            for space in admin.ask("/spaces?limit=1000")["spaces"]:
                name = space["space"]
                last = admin.ask(f"/decisions?limit=1&space={name}")["decisions"][0]["ordinal"]
                admin.ask(f"/spaces/{name}/exports", {"digest": sha256(name), "last_closing": last})
                admin.ask(f"/spaces/{name}/ballot-retention", {"days": 7})
            cluster.rest()
        with started(30) as (cluster, admin):
            wait_until_clean(admin)
            cluster.rest()
        with started(30) as (cluster, admin):
            cluster.rest()
            left = table_bytes(cluster, "ledger|ballots|events")
        return {**found, "tables without the audit log after retention, % of before": 100 * left / before}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--ballots", default="100000,1000000")
    parser.add_argument("--keep", type=pathlib.Path)
    args = parser.parse_args()
    sizes = [0, *map(int, args.ballots.split(","))]
    print(f"{state_of_things()}\n", flush=True)
    with contextlib.ExitStack() as stack:
        root = args.keep or pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="aegis-years-")))
        folders = [root / f"{number}-{size}" for number, size in enumerate(sizes)]
        for number, (folder, size) in enumerate(zip(folders, sizes)):
            if not (folder / "small.json").exists():
                folder.mkdir(mode=0o700, parents=True)
                build(folder, args.binary, PORT + 10 * number, size)
        clusters, spaces, columns = [], [], []
        for number, folder in enumerate(folders):
            clusters.append(Cluster(folder, args.binary, PORT + 10 * number, ["--no-committee"], {}))
            stack.callback(clusters[-1].stop)
            columns.append(of_node(clusters[-1]))
            saved = json.loads((folder / "small.json").read_text())
            keys = {agent: Key.from_pem(pem) for agent, pem in saved["keys"].items()}
            spaces.append(Space(clusters[-1], saved["token"], keys))
            clusters[-1].rest()
        rounds = [[of_space(space) for space in spaces] for _ in range(REQUESTS)]
        for column, samples in zip(columns, zip(*rounds)):
            column.update({name: statistics.median(sample[name] for sample in samples) for name in samples[0]})
        sizes_on_disk = list(map(stored_bytes, clusters))
        for number, (cluster, folder, column) in enumerate(zip(clusters, folders, columns)):
            cluster.stop()
            column.update(of_deletions(folder, args.binary, PORT + 10 * number))
        rows = [[name, f"{empty:,.1f}", *(f"{old[name]:,.1f} ({old[name] / empty:.2f})" for old in columns[1:])]
                for name, empty in columns[0].items()]
        for name, (empty, *olds) in zip(["tables", "snapshot"], zip(*sizes_on_disk)):
            each = (f"{(old - empty) / size:,.0f}" for old, size in zip(olds, sizes[1:]))
            rows.append([f"{name}, bytes for each ballot", "", *each])
        table(["", "empty", *(f"{size:,} ballots" for size in sizes[1:])], rows)


if __name__ == "__main__":
    main()
