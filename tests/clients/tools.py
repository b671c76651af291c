"""A model's client, the official one, calls the tools of `aegis mcp` by the protocol of 2026-07-28.

    python3 tools.py AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV
"""

import asyncio
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from mcp import ClientSession, StdioServerParameters
from mcp.client.stdio import stdio_client

AEGIS, ENDPOINT, FOLDER = sys.argv[1:]


class Agent:
    """Whoever has the tools of an agent."""

    def __init__(self, session: ClientSession) -> None:
        self.session = session

    async def call(self, tool: str, **arguments: object) -> Any:
        """What a tool answers."""
        answer = await self.session.call_tool(tool, arguments)
        assert answer.structured_content and not answer.is_error, (tool, answer)
        return answer.structured_content.get("written_by_others", answer.structured_content)


@asynccontextmanager
async def agent(name: str, *flags: str) -> AsyncIterator[Agent]:
    """Begins to act as one of the agents of `aegis dev`."""
    args = ["mcp", "--endpoint", ENDPOINT, "--agent", name, "--key", f"{FOLDER}/{name}.pem"]
    args += ["--genesis", f"{FOLDER}/genesis.json", *flags]
    async with stdio_client(StdioServerParameters(command=AEGIS, args=args)) as (read, write):
        async with ClientSession(read, write) as session:
            await session.discover()
            assert session.protocol_version == "2026-07-28", session.protocol_version
            yield Agent(session)


async def main() -> None:
    """One proposes and asks, the other votes and approves."""
    async with agent("demo-1") as one, agent("demo-2", "--may-vote", "--may-approve") as two:
        proposal = (await one.call("propose", title="Tea", voters=["demo-2"]))["proposal_id"]
        await two.call("vote", id=proposal, answer="for")
        decided = await one.call("wait_for_decision", id=proposal, seconds=30)
        assert decided["decided"] and decided["results"]["certified"], decided

        asked = await one.call("request_approval", title="Tea", action={"tea": 1}, approvers=["demo-2"], need=1)
        approval = asked["proposal_id"]
        assert [one["id"] for one in (await two.call("what_needs_me"))["approvals"]] == [approval]
        voted = await two.session.call_tool("vote", {"id": approval, "answer": "for"})
        assert voted.is_error and "answer_approval" in str(voted.content), voted
        huge = {"title": "Pay", "action": {"wei": 25000000000000000001}, "approvers": ["demo-2"], "need": 1}
        rounded = await one.session.call_tool("request_approval", huge)
        assert rounded.is_error and "write it as a string" in str(rounded.content), rounded
        await two.call("answer_approval", id=approval, approve=True)
        decided = await one.call("wait_for_decision", id=approval, seconds=30)
        assert decided["results"]["results"]["status"] == "implementation", decided
        assert await one.call("use_approval", id=approval) == {"go": True, "action": {"tea": 1}}
        print("a proposal and an approval are decided")


asyncio.run(main())
