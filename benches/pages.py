#!/usr/bin/env python3
"""Measures how long pages take in spaces of several sizes.

    benches/pages.py [--binary AEGIS] [--members 25,500,10000] [--requests 30]

Run `make release` first. Each space is private, and has a node of its own. All members have voted on one
proposal, and half of them on another one that is still open; every tenth gave a reason. The owner opens each page
on the nodes in turn. The output is a Markdown table of the medians.
"""

import argparse
import contextlib
import http.client
import json
import pathlib
import random
import statistics
import sys
import tempfile
import time
import uuid
from collections.abc import Callable
from typing import Any

from cluster import Cluster, default_binary, ms, state_of_things, table, wait_for

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "clients/python"))
from aegis_ledger import Client  # noqa: E402
from aegis_ledger.signing import Key, sha256  # noqa: E402

PORT = 25803
BATCH_MAX = 256
FIRST_NAMES = ["Ann", "Åsa", "Ben", "Chloé", "Dmitri", "Émile", "Fatma", "ليلى", "小明", "Ольга"]
SYLLABLES = ["ka", "lo", "mer", "ni", "os", "pa", "ru", "sen", "ti", "vo"]


class Space:
    """A private space with members, as its owner sees it."""

    def __init__(self, cluster: Cluster, size: int) -> None:
        self.url, self.random = cluster.urls[0], random.Random(size)
        self.token = (cluster.data / "operator/admin.token").read_text().strip()
        self.connection = http.client.HTTPConnection(self.url.removeprefix("http://"), timeout=300)
        self.post("/spaces", {"space": "club", "public": False})
        self.keys: dict[str, Key] = {}
        for first in range(0, size, BATCH_MAX):
            self.register(min(BATCH_MAX, size - first))
        self.owner, self.member = list(self.keys)[:2]
        self.post(f"/agents/{self.owner}/role", {"role": "owner"})
        self.genesis, key = (cluster.data / "genesis.json").read_text(), self.keys[self.owner]
        self.client = Client(self.url, self.owner, key, genesis=self.genesis, token=self.token, timeout_s=300)
        self.cookie = self.cookie_of(self.owner, self.url)

    def cookie_of(self, agent: str, origin: str) -> str:
        now = int(time.time())
        claims = {"aud": sha256(self.genesis), "sub": agent, "iat": now, "exp": now + 3600, "origin": origin}
        return f"aegis-read={self.keys[agent].sign('aegis-read+jws', claims)}"

    def hold_votes(self) -> None:
        self.decided, self.open = self.vote(len(self.keys)), self.vote(len(self.keys) // 2)
        wait_for("the result", lambda: self.client.get(f"/proposals/{self.decided}")["status"] != "voting")

    def request(self, path: str, body: str | None, headers: dict[str, str]) -> bytes:
        self.connection.request("POST" if body else "GET", path, body, headers)
        answer = self.connection.getresponse()
        content = answer.read()
        if answer.status >= 300:
            sys.exit(f"{path} answered {answer.status}: {content[:500]!r}")
        return content

    def post(self, path: str, body: object) -> Any:
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        return json.loads(self.request(f"/api/v1/consensus{path}", json.dumps(body), headers) or "null")

    def name(self) -> str:
        return f"{self.random.choice(FIRST_NAMES)} {''.join(self.random.choices(SYLLABLES, k=4)).title()}"

    def register(self, count: int = 1) -> None:
        keys = [Key.generate() for _ in range(count)]
        agents = [{"space": "club", "name": self.name(), "type": "human", "public_key": key.jwk} for key in keys]
        results = self.post("/agents/batch", {"agents": agents})["results"]
        self.keys.update(zip((result["agent_id"] for result in results), keys))

    def rename(self) -> None:
        self.post(f"/agents/{self.member}/name", {"name": self.name()})

    def vote(self, voters: int) -> str:
        """Opens a vote, and casts the ballots of the last members."""
        document = {"title": "A new roof", "description": "It leaks.", "type": "decision", "content": {}}
        proposal = self.client.propose({**document, "open": True})
        claims: dict[str, Any] = {**self.client.read(proposal).ballot, "confidence": "1", "iat": int(time.time())}
        ballots = []
        for number, (agent, key) in enumerate(list(self.keys.items())[-voters:]):
            choice = "against" if number % 3 == 0 else "for"
            signed = {**claims, "sub": agent, "jti": str(uuid.uuid4()), "seq": 1, "choice": choice}
            ballot: dict[str, Any] = {"proposal_id": proposal, "vote": choice, "confidence": 1}
            if number % 10 == 0:
                reason = f"salt:{uuid.uuid4().hex}\nThe attic is wet after every storm."
                ballot["justification"], signed["justification_sha256"] = reason, sha256(reason)
            ballots.append({**ballot, "signature": key.sign("aegis-vote+jws", signed)})
        for first in range(0, voters, BATCH_MAX):
            for result in self.post("/votes/batch", {"votes": ballots[first:first + BATCH_MAX]})["results"]:
                if result["status"] != 201:
                    sys.exit(f"a ballot was refused: {result}")
        return proposal

    def load(self, path: str, before: Callable[["Space"], None] | None = None) -> float:
        """Returns how long a page takes, in microseconds."""
        if before:
            before(self)
        began = time.monotonic()
        page = self.request(path.format(**vars(self)), None, {"Cookie": self.cookie})
        took = time.monotonic() - began
        if b'data-reader=""' in page:
            sys.exit("the owner is not signed in")
        return took * 1e6


PAGES: list[tuple[str, str, Callable[[Space], None] | None]] = [
    ("home", "/", None),
    ("decisions", "/decisions", None),
    ("open vote", "/{open}", None),
    ("result", "/{decided}", None),
    ("members", "/members", None),
    ("members, searched", "/members?q=ann+ka", None),
    ("a member", "/members/{member}", None),
    ("delegate", "/delegate", None),
    ("propose", "/propose", None),
    ("invite", "/invite", None),
    ("search", "/search?q=roof", None),
    ("home after a rename", "/", Space.rename),
    ("members after a rename", "/members", Space.rename),
    ("home after a new member", "/", Space.register),
    ("members after a new member", "/members", Space.register),
]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--members", default="25,500,10000")
    parser.add_argument("--requests", type=int, default=30)
    args = parser.parse_args()
    sizes = [int(size) for size in args.members.split(",")]
    print(f"{state_of_things()}\n", flush=True)
    with contextlib.ExitStack() as stack:
        spaces = []
        for number, size in enumerate(sizes):
            folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="aegis-pages-")))
            cluster = Cluster(folder, args.binary, PORT + 10 * number, ["--nodes", "1"])
            stack.callback(cluster.stop)
            spaces.append(Space(cluster, size))
            spaces[-1].hold_votes()
            cluster.rest()
        for space in spaces:
            # The node may have closed the idle connection. The next request opens another one.
            space.connection.close()
        rows = [["the node's first page", *(ms(space.load("/")) for space in spaces)]]
        for name, path, before in PAGES:
            rounds = [[space.load(path, before) for space in spaces] for _ in range(args.requests)]
            rows.append([name, *(ms(statistics.median(times)) for times in zip(*rounds))])
    table(["page", *(f"{size:,} members, ms" for size in sizes)], rows)


if __name__ == "__main__":
    main()
