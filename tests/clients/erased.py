"""Waits for the decision on a proposal whose text was erased. `erased.mjs` does the same.

    python3 erased.py ENDPOINTS GENESIS PROPOSAL
"""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client  # noqa: E402

endpoints, genesis, proposal = sys.argv[1:]
decision = Client(endpoints, genesis=Path(genesis).read_text()).wait(proposal, 60)
print(f"{decision.statement['outcome']}, {'erased' if decision.document is None else 'readable'}")
