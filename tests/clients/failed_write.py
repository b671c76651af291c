"""Sends one write to each list of nodes, and prints how it has failed, like `failed_write.mjs`."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import AegisError, Client, Request  # noqa: E402

for endpoints in sys.argv[1:]:
    try:
        Client(endpoints, timeout_s=0).send(Request("POST", "/votes", "{}"))
    except AegisError as error:
        print(type(error).__name__ + ("?" if getattr(error, "problem", {}).get("may_take_effect") else ""))
