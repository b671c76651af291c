"""What the Python client signs of values that JSON does not have. `values.mjs` does the same."""

from __future__ import annotations

import socket
import sys
from pathlib import Path
from typing import Any
from unittest.mock import patch

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client, Key  # noqa: E402
from aegis_ledger.signing import canonical  # noqa: E402

print(canonical({10: "ten", 9: "nine", "\U0001f600": (1, 2.5), "\uff5e": None, "at": "2027-01-01T00:00:00.000Z"}))

# Nobody is asked to approve anything else: at this address nobody listens.
away = socket.socket()
away.bind(("127.0.0.1", 0))
agent = Client(f"http://127.0.0.1:{away.getsockname()[1]}", "demo-1", Key.generate(), genesis="{}", timeout_s=0)
unknown: dict[str, Any] = {"a set": {1}, "no number": float("nan"), "an instance": [Path], "a function": canonical}
for name, value in unknown.items():
    try:
        print(name, agent.ask_approval("Deploy", {"value": value}, "demo-2", 1, 60))
    except (TypeError, ValueError) as error:
        assert str(error)
        print(name, "is refused")

digits = "7" * 5_000
with patch.object(agent, "_read", return_value=f'{{"proposals": [{{"content": {digits}}}, {{"content": 7}}]}}'):
    assert [str(it["content"]) for it in agent.each("/proposals", "proposals")] == [digits, "7"]
