"""Asks panels of the space `lab`, and one under the policy `standard`. `panel.mjs` does the same.

    panel.py ENDPOINT

The working folder is that of `aegis dev`, with the keys of five agents and an oracle.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from threading import Event
from typing import Any

from aegis_ledger import Client, Key, Question, Reply, ask_panel, give_truth

endpoint, genesis = sys.argv[1], Path("genesis.json").read_text()
lab = Client(endpoint).get("/spaces/lab")["id"]


def client(agent: str, key: str) -> Client:
    return Client(endpoint, agent, Key.from_pem(Path(f"{key}.pem").read_text()), genesis=genesis)


*agents, oracle = (client(f"{lab}.agent-{n}", str(n)) for n in range(1, 7))


def says(answer: str) -> Any:
    return lambda _: Reply(answer, "It is {tested}.")


async def listens(question: Question) -> str:
    return "for" if any(turn.reply and "tested" in turn.reply.reason for turn in question.others) else "against"


def fails(_: Question) -> str:
    raise OSError("out of order")


def told(clients: list[Client], callbacks: list[Any], round_s: int, truth: str = "", **more: Any) -> Any:
    decided = ask_panel(dict(zip(clients, callbacks)), "Deploy?", round_s, **more)
    return {
        "answer": decided.answer, "rounds": decided.turns[-1].round, "carried": decided.decision.carried,
        "failed": [turn.agent.split(".")[-1] for turn in decided.failures],
        **({"learned": give_truth(oracle, decided.id, truth)} if truth else {}),
    }  # fmt: skip


demos = [client(f"demo-{n}", f"demo-{n}") for n in (1, 2, 3)]
print(json.dumps({
    "persuaded": told(agents, [says("for")] * 3 + [listens] * 2, 60, "for"),
    "troubled": told(agents, [says("against")] * 3 + [fails, lambda _: Event().wait()], 5, "against"),
    "options": told(agents, [says("tea")] * 3 + [says("milk")] * 2, 60, "milk", options=["milk", "tea"]),
    "some": told(agents[:3], [says("for")] * 3, 60, "for"),
    "standard": told(demos, [says("for"), lambda _: None, says("perhaps")], 5),
}))  # fmt: skip
