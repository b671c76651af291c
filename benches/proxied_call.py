"""Measures how much longer an allowed call takes through `aegis mcp proxy`. It needs no cluster.

    python3 benches/proxied_call.py AEGIS
"""

from __future__ import annotations

import json
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

CALLS = 2_000
START = {"protocolVersion": "2025-11-25", "capabilities": {}}
INFO = {"name": "bench", "version": "1"}
RESULTS: dict[str, Any] = {
    "initialize": {**START, "capabilities": {"tools": {}}, "serverInfo": INFO},
    "tools/list": {"tools": [{"name": "read", "inputSchema": {"type": "object"}}]},
    "tools/call": {"content": [{"type": "text", "text": "x" * 1_000}]},
}


def serve() -> None:
    for request in map(json.loads, sys.stdin):
        result = RESULTS.get(request["method"])
        answer = {"result": result} if result else {"error": {"code": -32601, "message": "unknown method"}}
        if "id" in request:
            print(json.dumps({"jsonrpc": "2.0", "id": request["id"], **answer}), flush=True)


def median_ms(command: list[str]) -> float:
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:

        def took_ms(method: str, **members: Any) -> float:
            assert process.stdin and process.stdout
            began = time.perf_counter()
            print(json.dumps({"jsonrpc": "2.0", "method": method, **members}), file=process.stdin, flush=True)
            if "id" in members and not (result := json.loads(process.stdout.readline()).get("result")):
                raise SystemExit(f"{method} has failed: {result}")
            return (time.perf_counter() - began) * 1_000

        took_ms("initialize", id=0, params={**START, "clientInfo": INFO})
        took_ms("notifications/initialized")
        call = {"name": "read", "arguments": {"path": "a"}}
        return statistics.median(took_ms("tools/call", id=id + 1, params=call) for id in range(CALLS))


def main(aegis: str) -> None:
    server = [sys.executable, str(Path(__file__).resolve()), "--serve"]
    with tempfile.TemporaryDirectory() as folder:
        policy, key = Path(folder, "policy.toml"), f"{folder}/bot.pem"
        policy.write_text(f'server = "bench"\ncommand = {json.dumps(server)}\n[tools.read]\nallow = true')
        subprocess.run([aegis, "keygen", key], check=True, capture_output=True)
        proxy = [aegis, "mcp", "proxy", "--policy", str(policy), "--agent", "bot", "--key", key]
        direct, proxied = median_ms(server), median_ms(proxy)
    print(f"direct {direct:.2f} ms, through the proxy {proxied:.2f} ms: {proxied - direct:.2f} ms longer")


if sys.argv[1] == "--serve":
    serve()
else:
    main(sys.argv[1])
