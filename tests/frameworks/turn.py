"""Runs a recipe with a model that pays these people at once, and then repeats what its tools have said.

    turn.py RECIPE NAME...

SIGUSR1 cancels the run. The process then stays until its input ends, so that an abandoned thread could still pay.
"""

import asyncio
import json
import os
import signal
import sys
from pathlib import Path
from uuid import uuid4

recipe, *names = sys.argv[1:]
CALLS = [{"to": name, "amount": {"cents": 5, "currency": "EUR"}} for name in names]


def proxies():
    """The arguments of two proxies, with the manual's settings for waiting."""
    options = ["--agent", "demo-1", "--allow-public", "--accept-fewer-nodes", "--wait", "30m"]
    options += ["--key", os.environ["AEGIS_KEY_FILE"], "--endpoint", os.environ["AEGIS_ENDPOINT"]]
    return [["mcp", "proxy", "--policy", str(file), *options] for file in Path.cwd().glob("*.toml")]


async def openai_agents():
    import with_openai_agents
    from agents import Agent, Model, ModelResponse, Runner, Usage, set_tracing_disabled
    from agents.mcp import MCPServerStdio
    from openai.types.responses import ResponseFunctionToolCall, ResponseOutputMessage

    class Scripted(Model):
        stream_response = None

        async def get_response(self, system_instructions, input, *args, **kwargs):
            said = [it["output"] for it in input if it.get("type") == "function_call_output"]
            text = [{"type": "output_text", "text": str(said), "annotations": []}]
            last = ResponseOutputMessage(
                id="m", type="message", role="assistant", status="completed", content=text)
            call = {"type": "function_call", "name": "pay"}
            calls = [ResponseFunctionToolCall(**call, call_id=uuid4().hex, arguments=json.dumps(it))
                     for it in CALLS]
            return ModelResponse([last] if said else calls, Usage(), None)

    set_tracing_disabled(True)
    if not proxies():
        return await with_openai_agents.run(Scripted(), "Pay")
    programs = [{"command": os.environ["AEGIS"], "args": it} for it in proxies()]
    one, two = (MCPServerStdio(it, client_session_timeout_seconds=1900) for it in programs)
    async with one, two:
        return (await Runner.run(Agent("cashier", model=Scripted(), mcp_servers=[one, two]), "Pay")).final_output


async def pydantic_ai():
    import with_pydantic_ai
    from fastmcp.client.transports import StdioTransport
    from pydantic_ai import Agent, ModelResponse, TextPart, ToolCallPart
    from pydantic_ai.mcp import MCPToolset
    from pydantic_ai.models.function import FunctionModel

    def answer(messages, _):
        if len(messages) == 1:
            return ModelResponse([ToolCallPart("pay", it) for it in CALLS])
        return ModelResponse([TextPart(str([part.content for part in messages[-1].parts]))])

    if not proxies():
        return await with_pydantic_ai.run(FunctionModel(answer), "Pay")
    toolsets = [MCPToolset(StdioTransport(os.environ["AEGIS"], it), read_timeout=1900) for it in proxies()]
    return (await Agent(FunctionModel(answer), toolsets=toolsets).run("Pay")).output


async def langgraph():
    import with_langgraph
    from langchain_core.messages import AIMessage

    class Scripted:
        def bind_tools(self, _):
            return self

        def invoke(self, messages):
            if len(messages) == 1:
                return AIMessage("", tool_calls=[{"name": "pay", "args": it, "id": uuid4().hex} for it in CALLS])
            return AIMessage(str([it.content for it in messages[2:]]))

    while not (said := await with_langgraph.run(Scripted(), "Pay")):
        await asyncio.sleep(0.5)
    return said


async def main():
    run = asyncio.create_task(globals()[recipe]())
    asyncio.get_running_loop().add_signal_handler(signal.SIGUSR1, run.cancel)
    try:
        print(await run)
    except asyncio.CancelledError:
        print("cancelled", flush=True)
        await asyncio.to_thread(sys.stdin.read)


asyncio.run(main())
