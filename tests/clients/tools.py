"""A model's client, the official one, calls the tools that the first released version of `aegis mcp` listed.

They answer as they did then, by the protocol of 2026-07-28. `tools.mjs` calls the present ones.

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
CALLED: set[str] = set()
# Tools that only read, with what their answers have in them.
READING = {
    "list_proposals": "proposals",
    "read_proposal": "digest",
    "read_results": "participation",
    "list_votes": "votes",
    "list_rounds": "rounds",
    "list_evidence": "evidence",
    "list_decisions": "decisions",
    "list_approvals": "approvals",
    "read_approval": "run_sha256",
    "list_agents": "agents",
    "read_agent": "public_key",
}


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
        document = {"title": "Tea", "description": "", "type": "decision", "content": {}, "electorate": ["demo-2"]}
        proposal = (await one.call("submit_proposal", **document, open=True))["proposal_id"]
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

        of_proposals = ["read_proposal", "read_results", "list_votes", "list_rounds", "list_evidence"]
        about = dict.fromkeys(of_proposals, proposal)
        about |= {"read_agent": "demo-1", "read_approval": approval}
        for tool, member in READING.items():
            answer = await two.call(tool, **({"id": about[tool]} if tool in about else {}))
            assert member in answer, (tool, answer)
        print("every former tool answers")


asyncio.run(main())
