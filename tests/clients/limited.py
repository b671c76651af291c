"""Votes with the Python client in a secret election with two choices. `limited.mjs` does the same.

    python3 limited.py ENDPOINT GENESIS AGENT KEY PROPOSAL
"""

import re
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client, Key  # noqa: E402

endpoint, genesis, agent, key, proposal_id = sys.argv[1:]
client = Client(endpoint, agent, Key.from_pem(Path(key).read_text()), genesis=Path(genesis).read_text())
proposal = client.read(proposal_id)
try:
    client.vote(proposal, ["ann", "ben", "cem"], secret=True)
    raise AssertionError("a ballot with three choices was cast")
except ValueError as error:
    assert "at most 2" in str(error), error
print(re.sub(r"_\d+$", "", client.vote(proposal, ["ann", "cem"], secret=True).id))
