"""Agents that decide with the Python client, where answers are lost and nodes lie. `agents.mjs` does the same.

    agents.py ENDPOINT FOLDER-OF-AEGIS-DEV
"""

from __future__ import annotations

import json
import socket
import sys
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any, Callable
from urllib.parse import urlsplit

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import AegisError, Client, Decision, Key, NotApproved, Refused, Unanswered, verify  # noqa: E402

endpoint, folder = sys.argv[1], Path(sys.argv[2])
genesis = (folder / "genesis.json").read_text()
keys = {name: Key.from_pem((folder / f"{name}.pem").read_text()) for name in ("demo-1", "demo-2", "demo-3")}
everybody = list(keys)


class Between(BaseHTTPRequestHandler):
    """What stands between an agent and its node: it loses as many answers to writes as it is told, and may lie.

    Of approvals it may say that they were used, and do nothing. It lists no changes of the configuration, like a
    node to a member who may not read the space `default`.
    """

    loses = 0
    lies = False
    pretends = False

    def do_GET(self) -> None:
        node = HTTPConnection(urlsplit(endpoint).netloc)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if Between.pretends and self.path.endswith("/use"):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(b"{}")
            return
        path = self.path.replace("=configuration_change", "=policy_update")
        node.request(self.command, path, body, {"Content-Type": "application/json"})
        answer = node.getresponse()
        text = answer.read()
        if self.command == "POST" and Between.loses:
            Between.loses -= 1
            return
        if Between.lies:
            text = text.replace(b"Drinks", b"Thirst")
        self.send_response(answer.status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_GET

    def log_message(self, *_: Any) -> None:
        pass


def fault(attempt: Callable[[], Any]) -> str:
    """How something fails."""
    try:
        return f"done: {attempt()}"
    except Refused as refused:
        return f"Refused {refused.code}"
    except NotApproved as refused:
        return str(refused)
    except AegisError as error:
        return type(error).__name__


server = ThreadingHTTPServer(("127.0.0.1", 0), Between)
Thread(target=server.serve_forever, daemon=True).start()
between = f"http://127.0.0.1:{server.server_port}"

# The first node is away: nobody listens at its address, which stays taken.
away = socket.socket()
away.bind(("127.0.0.1", 0))
nodes = [f"http://127.0.0.1:{away.getsockname()[1]}", between]
agents = [Client(nodes, name, key, genesis=genesis) for name, key in keys.items()]
first, second, third = agents


def decided(proposal: str, answer: str | list[str]) -> Decision:
    """What comes of a proposal once everybody has voted alike."""
    for agent in agents:
        Between.loses = 1
        agent.vote(agent.read(proposal), answer, reason="Thirst", confidence=0.75)
    return first.wait(proposal, 60)


# Whoever proposes and votes does it once, whatever is lost.
drinks = {
    "type": "decision", "title": "Drinks", "description": "", "content": {}, "electorate": everybody, "open": True,
    "method": "ranked_choice", "options": ["tea", "milk", "water"],
}  # fmt: skip
Between.loses = 1
proposal = first.propose(drinks, name="drinks of Python")
assert proposal == first.propose(drinks, name="drinks of Python")
hasty = Client(nodes, "demo-1", keys["demo-1"], timeout_s=0)
read = hasty.read(proposal)
assert len(read.document["metadata"]["salt"]) == 32
Between.loses = 1
try:
    raise AssertionError(hasty.vote(read, "milk"))
except Unanswered as error:
    assert hasty.send(error.request)["vote_id"] == hasty.send(error.request)["vote_id"]
print("a vote by another's key:", fault(lambda: Client(between, "demo-1", keys["demo-2"]).vote(read, "tea")))
Between.lies = True
print("a node that lies:", fault(lambda: second.read(proposal)))
Between.lies = False
decision = decided(proposal, ["tea", "water"])
assert decision.document and decision.result
print("decided:", decision.document["title"], decision.statement["outcome"], decision.result["winner"])
# One of everybody, and the one that the first has changed.
print("ballots:", decision.statement["ballots_count"])
own = next(vote for vote in second.each(f"/proposals/{proposal}/votes", "votes") if vote["voter"] == "demo-2")
counted = [agent.is_counted(own["vote_id"], decision) for agent in (second, first)]
print("counted:", *map(json.dumps, counted))
changed = first.each(f"/agents/demo-1/votes?proposal={proposal}", "votes")
assert [first.is_counted(vote["vote_id"], decision) for vote in changed] == [False, True]

# What proves it is verified without a node.
certificate = decision.certificate
assert verify(certificate, genesis).statement == decision.statement
print("a forged signature:", fault(lambda: verify(certificate.replace('"sig":"', '"sig":"AAAA'), genesis)))
print("another cluster:", fault(lambda: verify(certificate, genesis.replace("dev", "new"))))
print("no certificate:", fault(lambda: verify(json.dumps(drinks), genesis)))

# A committee may be followed by another.
board = decided(first.propose(drinks, seats=2, tie="undecided"), ["milk", "tea"]).result
assert board and (board["elected"], board["rules"]["tie"]) == (["milk", "tea"], "undecided")
rotate = {"name": "validator-2", "public_key": Key.generate().jwk}
change = {"type": "configuration_change", "title": "Rotate", "description": "", "open": True}
decided(first.propose({**change, "content": {"committee": {"rotate": rotate}}}), "for")
later = decided(first.propose({**drinks, "title": "More"}), "milk")
print("by a later committee:", later.statement["outcome"], fault(lambda: verify(later.certificate, genesis)))

# An action that others approve, and one that they do not. One node of two does not make anybody begin twice.
several = Client([between, endpoint], "demo-1", keys["demo-1"], genesis=genesis)
for pretends in (False, True):
    asked = first.ask_approval("Deploy", {"deploy": "4f2a"}, ["demo-2", "demo-3"], 2, 60)
    for agent in (second, third):
        request = agent.read(asked.id)
        assert request.document["content"]["action"] == {"deploy": "4f2a"}
        agent.approve(request)
    Between.loses, Between.pretends = 1, pretends
    print("approved by:", " ".join(several.await_approval(asked)))
    Between.loses, Between.pretends = 0, False
    print("a second use:", fault(lambda: first.await_approval(asked)))
asked = first.ask_approval("Pay", {"pay": 100}, ["demo-2", "demo-3"], 2, 60)
third.refuse(third.read(asked.id), reason="Too much")
print("refused:", fault(lambda: first.await_approval(asked)))
assert first.step(first.propose({**drinks, "title": "Too late"}), "cancel") == "cancelled"
series = {"time_zone": "Asia/Tokyo", "repeats": {"every": {"weeks": 1}, "times": 2}}
weekly, once_more = (first.propose({**drinks, "metadata": {"aegis": series}}, name="weekly.py") for _ in range(2))
assert (once_more, first.get(f"/proposals/{weekly}")["repeats"]["time_zone"]) == (weekly, "Asia/Tokyo")
assert "Drinks" in [similar["title"] for similar in first.advice(weekly)["precedents"]]

Between.loses = 1
first.act("delegate", "POST /delegations", {"to": "demo-2", "scope": "all"})
print("votes for:", " ".join(found["from"] for found in second.each("/delegations", "delegations")))
