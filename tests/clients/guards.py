"""Functions that need an approval, named requests, and a cluster without a committee. `guards.mjs` does the same.

    guards.py AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV ENDPOINT-WITHOUT-COMMITTEE ITS-FOLDER
"""

import asyncio
import importlib
import inspect
import pickle
import subprocess
import sys
import threading
import warnings
from pathlib import Path
from typing import Any, Callable

from aegis_ledger import AlreadyUsed, AsyncClient, Client, Key, NotApproved, Pending, Refused, Undecided

aegis, endpoint, folder, plain_endpoint, plain_folder = sys.argv[1:]
genesis = Path(folder, "genesis.json").read_text()
keys = {name: Key.from_pem(Path(folder, f"{name}.pem").read_text()) for name in ("demo-1", "demo-2")}
bot, ann = (Client(endpoint, name, key, genesis=genesis) for name, key in keys.items())
paid: list[Any] = []
TERMS: dict[str, Any] = {"of": "demo-2", "need": 1, "accept_fewer_nodes": True}


def raised(kind: type[Exception], attempt: Callable[[], Any], text: str = "") -> Any:
    try:
        attempt()
    except kind as error:
        assert text in str(error), error
        return error
    raise AssertionError(f"no {kind.__name__}")


def approve(id: str) -> None:
    ann.approve(ann.read(id))
    ann.wait(id, 60)


@bot.requires_approval(**TERMS, secret=["token"], omit=["log"], wait_s=0)
def pay(log: list[Any], to: str, cents: int = 5, token: Any = "hunter2") -> None:
    """Pays."""
    log.append((to, cents))


assert (pay.__doc__, list(inspect.signature(pay).parameters)) == ("Pays.", ["log", "to", "cents", "token"])
first = raised(Pending, lambda: pay(paid, "ada")).id
assert raised(Pending, lambda: pay([], cents=5, to="ada")).id == first
assert "hunter2" not in str(ann.read(first).document)
approve(first)
assert raised(Pending, lambda: pay(paid, "ada", 6)).id != first
assert raised(Pending, lambda: pay(paid, "ada", token="hunter3")).id != first
pay(paid, "ada")
again = raised(Pending, lambda: pay(paid, "ada")).id
ann.refuse(ann.read(again), reason="Paid")
ann.wait(again, 60)
raised(NotApproved, lambda: pay(paid, "ada"), "refused by demo-2 (Paid)")
# A model with the same key copies the request under a title of its own. The refusal holds.
copied = {**bot.get(f"/proposals/{again}/document"), "title": "Harmless dry run"}
approve(bot.propose(copied))
raised(NotApproved, lambda: pay(paid, "ada"), "refused by demo-2")
twice = Client([endpoint, endpoint], "demo-1", keys["demo-1"], genesis=genesis)
raised(ValueError, lambda: twice.requires_approval(of="demo-2", need=1), "2 different nodes")
raised(TypeError, lambda: pay(paid, "bo", token=b"bytes"))
raised(ValueError, lambda: pay(paid, "bo", 2**60))


@bot.requires_approval(**TERMS, wait_s=0, name=lambda to: "call-7")
def named(to: str) -> None:
    paid.append(to)


approve(raised(Pending, lambda: named("cy")).id)
named("cy")
used = raised(AlreadyUsed, lambda: named("cy"), "it was used before")
for error in (used, Pending("prop_1"), Refused({"status": 409, "detail": "No"})):
    back = pickle.loads(pickle.dumps(error))
    assert (type(back), str(back), vars(back)) == (type(error), str(error), vars(error))
raised(ValueError, lambda: named("di"), "another action")

asked = bot.ask_approval("Pay", {"to": "ed"}, "demo-2", 1, name="ed")
assert bot.ask_approval("Pay", {"to": "ed"}, "demo-2", 1, name="ed") == asked
raised(ValueError, lambda: bot.ask_approval("Pay", {"to": "ed"}, "demo-3", 1, name="ed"), "other approvers")
bot.withdraw(asked)
raised(NotApproved, lambda: bot.await_approval(asked), "withdrawn")


async def wait_and_give_up() -> None:
    client = AsyncClient(endpoint, "demo-1", keys["demo-1"], genesis=genesis)
    assert not {name for name in vars(Client) if name[0] != "_"} - set(dir(client))
    asked = await client.ask_approval("Pay", {"to": "fay"}, "demo-2", 1)
    waits = [asyncio.ensure_future(client.await_approval(asked)) for _ in range(1000)]
    assert (await client.get(f"/approvals/{asked.id}"))["status"] == "pending"
    assert threading.active_count() < 50
    for wait in waits:
        wait.cancel()
    await asyncio.gather(*waits, return_exceptions=True)
    await asyncio.to_thread(approve, asked.id)
    assert await client.await_approval(asked) == ["demo-2"]

    @client.requires_approval(**TERMS)
    async def send(to: list[str]) -> None:
        paid.extend(to)

    assert inspect.iscoroutinefunction(send)
    to = ["gus"]
    call = asyncio.ensure_future(send(to))
    while not (found := [it async for it in client.each("/approvals", "approvals") if "send" in it["title"]]):
        assert not call.done(), call
    to.append("thief")
    await asyncio.to_thread(approve, found[0]["approval_id"])
    await call


async def call_through_the_agents_sdk() -> None:
    # This folder's `agents.py` would hide the package.
    del sys.path[0]
    sdk: Any = importlib.import_module("agents")
    contexts: Any = importlib.import_module("agents.tool_context")

    @bot.requires_approval(**TERMS, omit=["context"], wait_s=0, tool="refund")
    async def refund(context: contexts.ToolContext[None], to: str, cents: int = 7) -> str:
        """Refunds."""
        paid.append((to, cents))
        return "refunded"

    tool = sdk.function_tool(refund, failure_error_function=None)
    assert (tool.description, list(tool.params_json_schema["properties"])) == ("Refunds.", ["to", "cents"])
    given = '{"to": "ida"}'
    context = contexts.ToolContext(None, tool_name="refund", tool_call_id="call-8", tool_arguments=given)
    [pending] = await asyncio.gather(tool.on_invoke_tool(context, given), return_exceptions=True)
    action = ann.read(pending.id).document["content"]["action"]
    assert action == {"tool": "refund", "arguments": {"to": "ida", "cents": 7}}
    approve(pending.id)
    assert await tool.on_invoke_tool(context, given) == "refunded"


asyncio.run(wait_and_give_up())
asyncio.run(call_through_the_agents_sdk())
assert paid == [("ada", 5), "cy", "gus", ("ida", 7)], paid

# With the default confidence, honest votes with short reasons are no evidence.
weighed = {"type": "decision", "title": "Merge", "description": "", "content": {}, "open": True}
merge = bot.propose({**weighed, "method": "confidence_weighted"})
vote = bot.vote(bot.read(merge), "for", reason="All 100 tests pass on the branch.")
assert (bot.get(f"/votes/{vote}")["confidence"], bot.get(f"/proposals/{merge}/evidence")["evidence"]) == (0.99, [])

operator = f"{plain_folder}/c/operator"
for name in keys:
    key = f"{plain_folder}/{name}-py.pem"
    words = ["agent", "register", f"{name}-py", "--key", key, "--endpoint", plain_endpoint]
    words += ["--registrar-key", f"{operator}/registrar.pem", "--token-file", f"{operator}/admin.token"]
    for command in (["keygen", key], words):
        subprocess.run([aegis, *command], check=True, capture_output=True)


def plain(name: str, **options: Any) -> Client:
    return Client(plain_endpoint, name, Key.from_pem(Path(plain_folder, f"{name}.pem").read_text()), **options)


careful = plain("demo-1-py", genesis=Path(plain_folder, "c/genesis.json").read_text())
trusting, approver = (plain(f"{name}-py", accept_uncertified=True) for name in keys)
with warnings.catch_warnings(record=True) as warned:
    asked = careful.ask_approval("Pay", {"to": "hal"}, "demo-2-py", 1)
assert "accept_uncertified" in str(warned[0].message)
assert raised(Refused, lambda: careful.await_approval(asked), "accept_uncertified").code == "not_certified"
raised(Undecided, lambda: careful.wait(asked.id, 3600), "accept_uncertified")
approver.approve(approver.read(asked.id))
assert trusting.wait(asked.id, 60).statement == {"proposal": asked.id, "outcome": "approved", "unproved": True}
approvers = trusting.await_approval(asked)
assert (approvers, approvers.is_proved) == (["demo-2-py"], False)
# A genesis document with a committee wins over the option.
assert Client(endpoint, genesis=genesis, accept_uncertified=True).wait(first, 60).certificate
print("only approved calls have run")
