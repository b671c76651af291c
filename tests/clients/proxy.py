"""The official Python client calls a Python server through `aegis mcp proxy`, in both versions of the protocol.

    proxy.py AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV
"""

from __future__ import annotations

import asyncio
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

from aegis_ledger import Client, Key
from mcp import Client as Host
from mcp import StdioServerParameters
from mcp.server.mcpserver import MCPServer


def serve() -> None:
    server = MCPServer("shop")

    def order(item: str) -> dict[str, str]:
        with open("orders", "a") as orders:
            orders.write(item + "\n")
        return {"ordered": item}

    server.add_tool(order)
    server.run()


async def main(aegis: str, endpoint: str, folder: Path) -> None:
    approver = Client(endpoint, "demo-2", Key.from_pem((folder / "demo-2.pem").read_text()))
    paths = ":".join(str(Path(path).resolve()) for path in sys.path if path)
    command = json.dumps([sys.executable, "-B", str(Path(__file__).resolve())])
    policy = f'server = "shop"\ncommand = {command}\nenv = ["PYTHONPATH"]\nothers = {{ of = ["demo-2"] }}'
    (folder / "shop.toml").write_text(policy)
    words = f"mcp proxy --endpoint {endpoint} --agent demo-1 --allow-public --accept-fewer-nodes --wait 1s".split()
    words += ["--key", str(folder / "demo-1.pem"), "--policy", str(folder / "shop.toml")]
    proxy = StdioServerParameters(command=aegis, args=words, env={"PYTHONPATH": paths})
    modes = ["legacy", "2026-07-28"]
    for mode in modes:
        async with Host(proxy, mode=mode) as host:
            assert [tool.name for tool in (await host.list_tools()).tools] == ["order", "aegis_withdraw"]
            result: Any = await host.call_tool("order", {"item": mode})
            assert result.is_error, result
            request = approver.read(re.findall(r"prop_\d+", result.content[0].text)[0])
            assert "$PYTHONPATH" in request.document["content"]["action"]["hidden"]
            assert "python_modules" not in str(request.document)
            approver.approve(request)
            while result.is_error:
                assert "waits for" in result.content[0].text, result
                result = await host.call_tool("order", {"item": mode})
            assert result.structured_content == {"ordered": mode}, result
    assert (folder / "orders").read_text().split() == modes

    # This server starts so slowly that it gets both handshakes. It needs the variable that its policy names.
    slow = json.dumps(["sh", "-c", '[ -e slept ] || { touch slept; sleep 11; }; exec "$0" "$@"'])
    (folder / "slow.toml").write_text(policy.replace("command = [", f"command = {slow[:-1]}, "))
    words = [aegis, "mcp", "proxy", "--print-policy", "--of", "ann", "--policy", str(folder / "slow.toml")]
    assert '[tools."order"]' in subprocess.check_output(words, env={**os.environ, "PYTHONPATH": paths}, text=True)
    print("only approved calls have run")


if len(sys.argv) == 1:
    serve()
else:
    asyncio.run(main(sys.argv[1], sys.argv[2], Path(sys.argv[3])))
