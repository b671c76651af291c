"""Proposes in each category and in tiers, and asks a lying node about a rule. `rules.mjs` does the same.

    rules.py ENDPOINT FOLDER-OF-AEGIS-DEV ENDPOINT-OF-LIAR
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client, Key, Mismatch, Refused  # noqa: E402

endpoint, folder, liar = sys.argv[1], Path(sys.argv[2]), sys.argv[3]
key, genesis = Key.from_pem((folder / "demo-1.pem").read_text()), (folder / "genesis.json").read_text()
client = Client(endpoint, "demo-1", key)
weighted = {"type": "decision", "title": "T", "description": "", "content": {}, "method": "confidence_weighted"}

told: dict[str, Any] = {}
for category in ("standard", "significant", "critical"):
    proposal = client.get("/proposals/" + client.propose({**weighted, "category": category}))
    told[category] = [proposal.get("consensus_threshold"), proposal.get("max_rounds")]
own = client.propose({**weighted, "consensus_threshold": 0.9})
told["own"] = client.get(f"/proposals/{own}")["max_rounds"]
client.step(own, "cancel")
try:
    client.propose({**weighted, "category": "critical", "consensus_threshold": 0.6})
except Refused as refused:
    told["lower"] = refused.code
try:
    Client(liar, "demo-1", key, genesis=genesis).ask_approval("Deploy", {}, rule="deploy")
except Mismatch as error:
    told["liar"] = type(error).__name__
roof = {"type": "decision", "title": "Python", "description": "", "content": {"amount": 1001}}
first, again = (
    client.propose(roof, name="roof.py", hold_s=86_400, expect="No leaks", review_in_s=60) for _ in range(2)
)
proposal = client.get(f"/proposals/{first}")
told["tier"] = [proposal["category"], proposal["counting"]["absent"], proposal["counting"]["hold_s"]]
told["review"] = proposal["metadata"]["review"]
told["same"] = first == again
asked = Client(endpoint, "demo-1", key, genesis=genesis).ask_approval("Pay", {"amount": 501}, rule="pay")
told["payment"] = json.loads(asked.document)["quorum"]
print(json.dumps(told))
