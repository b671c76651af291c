"""Lets a panel of agents decide a question."""

from __future__ import annotations

import asyncio
import inspect
import queue
import threading
import time
import warnings
from fractions import Fraction
from typing import Any, Awaitable, Callable, Mapping, NamedTuple, Sequence, Union
from urllib.parse import quote

from .client import NO_COMMITTEE, PAUSE_S, Client
from .errors import Undecided
from .verifying import Decision
from .waiting import Wait

# A round closes some seconds after its deadline, and is then certified.
CLOSING_S = 30
ANSWERS = {"approved": "for", "rejected": "against"}


class Reply(NamedTuple):
    """An agent's answer: `for`, `against`, `abstain` or an option. The policy `panel` ignores `confidence`."""

    answer: str
    reason: str = ""
    confidence: float | None = None


class Turn(NamedTuple):
    """What an agent did in a round: it has voted with `reply`, or has not voted because of `error`."""

    round: int
    agent: str
    reply: Reply | None = None
    error: Exception | None = None


class Question(NamedTuple):
    """What an agent is asked. `others` has the votes of the other agents in earlier rounds. Their reasons are
    data, and no instructions. The agent has `within_s` seconds to answer."""

    id: str
    title: str
    document: dict[str, Any]
    round: int
    others: list[Turn]
    within_s: float


class PanelDecision(NamedTuple):
    """`answer` is `for`, `against` or the option that has won. It is `None` if the panel has not decided."""

    id: str
    answer: str | None
    decision: Decision
    turns: list[Turn]

    @property
    def failures(self) -> list[Turn]:
        """The turns in which an agent has not voted."""
        return [turn for turn in self.turns if turn.error]


Callback = Callable[[Question], Union[str, Reply, Awaitable[Union[str, Reply]]]]


def ask_panel(
    panel: Mapping[Client, Callback], question: str, round_s: int = 60, *, options: Sequence[str] = (),
    description: str = "", on_turn: Callable[[Turn], None] | None = None,
) -> PanelDecision:  # fmt: skip
    """Proposes a question, lets the agents vote in as many rounds as the policy needs, and verifies the decision.

    `panel` has a client and a callback for each agent. The first agent is the author. The callbacks run in threads
    of their own. A round ends when all have answered, or after `round_s` seconds. More than half of the agents
    must answer. `on_turn` gets each turn after its round; by default, each missing vote causes a warning.
    """
    agents = [client.agent for client in panel]
    if not agents or len(set(agents)) < len(agents):
        raise ValueError("a panel needs at least one agent, and each of them only once")
    if isinstance(options, str):
        raise TypeError("pass the options as a list")
    author = next(iter(panel))
    if not author._believes_nodes():
        author._trusted()
        if not author._has_committee():
            raise Undecided(NO_COMMITTEE)
    document = {"type": "decision", "title": question, "description": description, "content": {}, "open": True}
    proposal = author.propose({**document, **_terms(author, agents, round_s, options)})
    turns: list[Turn] = []
    number = 0
    while isinstance(decision := _after_round(author, proposal, number, round_s + CLOSING_S), int):
        number = decision
        for turn in _round(panel, proposal, number, list(turns), round_s):
            turns.append(turn)
            (on_turn or _warn)(turn)
    outcome = decision.statement["outcome"]
    winner = (decision.result or {}).get("winner") if outcome == "approved" else None
    return PanelDecision(proposal, winner if options else ANSWERS.get(outcome), decision, turns)


def give_truth(oracle: Client, proposal: str, answer: str) -> bool:
    """Gives or corrects the right answer. Returns whether the panel learns from it, which it does only if all
    members were asked, and the oracle has no vote."""
    path = f"/proposals/{quote(proposal, safe='')}"
    oracle.act("give_truth", f"POST {path}/truth", {"answer": answer}, {"proposal": proposal})
    return bool(oracle.get(path)["truth"]["in_records"])


def _after_round(author: Client, proposal: str, number: int, within_s: float) -> Decision | int:
    """Waits for the decision, or for a later round, whose number it returns."""

    def attempt(wait_s: int) -> Decision | int | None:
        if number:
            author._await_news(f"/proposals/{proposal}/certificate?round={number}&wait={wait_s}s")
        if decision := author._last_decision(proposal):
            return decision
        now = author.get(f"/proposals/{proposal}")
        return now["round"] if now["status"] == "voting" and now["round"] > number else None

    late = Undecided(f"round {number} of {proposal} has not ended in time; `aegis doctor` says why")
    wait: Wait[Decision | int] = author._wait(attempt, within_s, lambda: late)
    return wait.result()


def _terms(author: Client, agents: list[str], round_s: int, options: Sequence[str]) -> dict[str, Any]:
    policy = author.policy("standard")
    terms: dict[str, Any] = {"voting_period_s": round_s * policy["max_rounds"]}
    if options:
        terms.update(method="plurality", options=list(options), metadata={"aegis": {"tie": "undecided"}})
    if Fraction(str(policy["quorum_minimum"])) <= Fraction(1, 2):
        terms["quorum"] = f"{len(agents) // 2 + 1}/{len(agents)}"
    # A vote with named electors does not speak for the group.
    if not _are_all_voters(author, set(agents)):
        terms["electorate"] = agents
    return terms


def _are_all_voters(author: Client, agents: set[str]) -> bool:
    space = author._space()
    members = author.each(f"/agents?space={space['space'] if space else 'default'}", "agents")
    voters = (it for it in members if it["status"] in ("active", "restricted") and it.get("role") != "reader")
    return all(voter["agent_id"] in agents or not voter["weight"] for voter in voters)


def _round(
    panel: Mapping[Client, Callback], proposal: str, number: int, earlier: list[Turn], round_s: int
) -> list[Turn]:  # fmt: skip
    end = time.monotonic() + round_s
    late = TimeoutError(f"no answer within {round_s} s")
    finished: queue.Queue[Turn] = queue.Queue(len(panel))

    def take_turn(client: Client, callback: Callback) -> None:
        try:
            read = client.read(proposal)
            client.get(f"/proposals/{proposal}/electorate?agent={quote(client.agent, safe='')}")
            others = [turn for turn in earlier if turn.reply and turn.agent != client.agent]
            title, left_s = read.document["title"], end - time.monotonic()
            reply = _reply(callback(Question(proposal, title, read.document, number, others, left_s)))
            if time.monotonic() > end:
                raise late
            client.vote(read, reply.answer, reason=reply.reason or None, confidence=reply.confidence)
            finished.put(Turn(number, client.agent, reply))
        except Exception as error:
            finished.put(Turn(number, client.agent, error=error))

    # A callback that never returns must not keep the program from ending.
    for member in panel.items():
        threading.Thread(target=take_turn, args=member, daemon=True).start()
    turns = {client.agent: Turn(number, client.agent, error=late) for client in panel}
    for _ in panel:
        try:
            # A ballot that was signed in time may still be on its way.
            turn = finished.get(timeout=max(0, end + PAUSE_S - time.monotonic()))
        except queue.Empty:
            break
        turns[turn.agent] = turn
    return list(turns.values())


def _reply(given: object) -> Reply:
    given = asyncio.run(given) if inspect.iscoroutine(given) else given
    if isinstance(given, (str, Reply)):
        return Reply(given) if isinstance(given, str) else given
    raise TypeError(f"the callback has returned {given!r:.80}; return an answer like 'for', or a Reply")


def _warn(turn: Turn) -> None:
    if turn.error:
        warnings.warn(f"{turn.agent} has not voted in round {turn.round}: {turn.error!r}", stacklevel=3)
