"""Asks the signer `receipts` for two tokens, of which one is refused. `seal.mjs` does the same.

    seal.py ENDPOINTS FOLDER-WITH-KEYS
"""

from __future__ import annotations

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client, Key, NotApproved  # noqa: E402

endpoints, folder = sys.argv[1].split(","), Path(sys.argv[2])
a, b, c = (Client(endpoints, agent, Key.from_pem((folder / f"{agent}.pem").read_text())) for agent in "abc")
request = {"jwt": {"action": {"deploy": "4f2a"}, "lifetime_s": 3600}}

refused = a.ask_signer("receipts", "Deploy on a Friday", request)
b.refuse(b.read(refused.id))
try:
    a.await_signature(refused.id, 120)
except NotApproved as error:
    print(error)

asked = a.ask_signer("receipts", "Deploy", request, run_secret="only a knows this")
for approver in (b, c):
    approver.approve(approver.read(asked.id))
print(a.await_signature(asked.id, 120))
print(c.await_signature(asked.id, 120, signer="decisions"))
