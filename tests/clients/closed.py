"""Uses a closed cluster with keys alone. `closed.mjs` does the same.

    closed.py ENDPOINTS GENESIS KEY-OF-A1 KEY-OF-A2
"""

import sys
from pathlib import Path
from unittest import TestCase

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client, Drafts, Key, Refused, Unencrypted  # noqa: E402

endpoints, genesis = sys.argv[1], Path(sys.argv[2]).read_text()
keys = [Key.from_pem(Path(file).read_text()) for file in sys.argv[3:]]
one, two = (Client(endpoints, f"a{n}", key, genesis=genesis) for n, key in enumerate(keys, 1))
raises = TestCase().assertRaisesRegex

with raises(Refused, "unauthenticated"):
    Client(endpoints).get("/proposals")
assert Client(endpoints, "a1", keys[0]).get("/status")["leader"]

election = {"title": "Chair", "description": "Chair", "type": "decision", "content": {}, "open": True,
            "method": "plurality", "options": ["zimmer", "adler"]}
outcomes = {one.propose(election): "no_consensus", one.propose(election, tie="by_id"): "approved"}
for proposal, outcome in outcomes.items():
    one.vote(one.read(proposal), "zimmer")
    two.vote(two.read(proposal), "adler")
    assert one.wait(proposal, 60).statement["outcome"] == outcome

with raises(Unencrypted, "AEGIS_PLAIN_HTTP=node.invalid"):
    Client("http://node.invalid:8003", token="secret")
with raises(Unencrypted, "node.invalid"):
    Client(f"{endpoints},http://node.invalid:8003", "a1", keys[0]).get("/status")
with raises(Unencrypted, "node.invalid"):
    Drafts("http://node.invalid:8003", "a1", keys[0], genesis=genesis).all()
Client("http://node.invalid:8003", token="secret", plain_http=["node.invalid"])
