"""Reads parameters, verdicts and events from a node and from liars. `services.mjs` does the same.

    services.py ENDPOINT LIARS GENESIS AGENT KEY.PEM OTHER-SPACE
"""

from __future__ import annotations

import asyncio
import sys
from itertools import islice
from pathlib import Path
from typing import Any, Iterable
from unittest import TestCase

from aegis_ledger import (
    AsyncClient, Behind, Client, Erased, Inconclusive, Invalid, Key, OtherDecision, Refused, Restored, Undecided,
    Verdict,
)  # fmt: skip

endpoint, liars, genesis_file, agent, key_file, other_space = sys.argv[1:]
genesis, key = Path(genesis_file).read_text(), Key.from_pem(Path(key_file).read_text())
space = agent.partition(".")[0]
raises = TestCase().assertRaisesRegex


def client(*nodes: str, **options: Any) -> Client:
    endpoints = [endpoint if node == "honest" else f"{liars}/{node}" for node in nodes]
    return Client(endpoints, agent, key, genesis=genesis, **options)


aegis = client("honest")


def decide(proposal: str) -> Verdict:
    aegis.vote(aegis.read(proposal), "for")
    return aegis.verdict(proposal, 30)


def ids(verdicts: Iterable[Verdict], count: int) -> list[str]:
    return [verdict.id.replace(space, "shop") for verdict in islice(verdicts, count)]


def parameters_are_set_by_votes() -> None:
    with raises(Refused, "unknown_parameter"):
        aegis.parameter("checkout")
    watch, stale = aegis.watch_parameter("checkout"), client("older-version")
    first = aegis.propose_parameters({"checkout": 10, "banner": {"text": ["ä", 1.5]}, "old": True})
    assert decide(first).carried
    assert next(watch) == stale.parameter("checkout") == ("checkout", 10, 1, first, 0, False)
    assert aegis.parameter("banner").value == {"text": ["ä", 1.5]}

    slow, fast = aegis.propose_parameters({"checkout": 20}), aegis.propose_parameters({"checkout": 0, "old": None})
    forced = aegis.propose_parameters({"checkout": 50}, overwrite=True)
    decide(fast)
    assert next(watch)[1:3] == (0, 2) and aegis.parameter("old")[1:3] == (None, 2)
    assert not decide(slow).carried
    decisions = aegis.wait(slow, 30), aegis.wait(fast, 30)
    assert [(it.carried, it.conflict) for it in decisions] == [(False, fast), (True, None)]
    with raises(OtherDecision, f"conflicts with {fast}"):
        aegis.verdict(slow, 0, content={}, space=space)
    with raises(Refused, "at version 2, not at 1"):
        aegis.propose_parameters({"banner": 1}, if_versions={"checkout": 1})
    decide(forced)
    assert next(watch)[1:3] == (50, 3)
    assert [found["name"] for found in aegis.parameters()] == ["banner", "checkout"]
    assert [found["value"] for found in aegis.parameter_history("checkout")] == [10, 0, 50]
    assert aegis.parameter("checkout", space=other_space).value == 77
    with raises(ValueError, "not the id of a space"):
        aegis.parameter("checkout", space="other")


def no_node_changes_a_parameter() -> None:
    for lie in ("changed-leaf", "other-name", "other-space", "nonsense"):
        with raises(Invalid, "."):
            client(lie).parameter("checkout")
        assert client(lie, "busy", "honest").parameter("checkout").value == 50
    for lie in ("changed-report", "proved-late"):
        assert client(lie).parameter("checkout")[1:3] == (50, 3)
    with raises(Undecided, "not proved yet"):
        client("never-proved", timeout_s=0).parameter("checkout")
    with raises(Inconclusive, "before the cluster gave proofs"):
        client("no-proof", accept_uncertified=True).parameter("checkout")


def a_client_never_goes_back() -> None:
    watch, misled = client("older-version", "honest").watch_parameter("checkout"), client("newest-once")
    assert [found.version for found in islice(watch, 2)] == [1, 3]
    assert misled.parameter("checkout").version == 3
    with raises(Behind, "version 3 of checkout was read before"):
        misled.parameter("checkout")


def the_feed_leaves_nothing_out() -> None:
    verdicts, expected = list(islice(aegis.verdicts(), 4)), [f"0/shop/{number}" for number in (1, 2, 3, 4)]
    assert ids(verdicts, 4) == expected and [it.carried for it in verdicts] == [True, True, False, True]
    assert ids(aegis.verdicts(verdicts[1].cursor + "\n"), 2) == expected[2:]
    for lie in ("left-out", "late-start", "changed-document", "other-space", "nonsense"):
        with raises(Invalid, "."):
            next(client(lie).verdicts())
        assert ids(client(lie, "no-news", "busy", "honest").verdicts(), 4) == expected
    with raises(ValueError, "another cluster or space"):
        next(aegis.verdicts(verdicts[0].cursor, space="default"))
    with raises(ValueError, "not the cursor"):
        next(aegis.verdicts("17"))


def the_feed_stops_at_a_loss() -> None:
    first, second, third = islice(aegis.verdicts(), 3)
    with raises(Restored, f"incarnation 7, and has lost the verdicts 0/{space}/2 to 0/{space}/3;") as caught:
        next(client("restored").verdicts(third.cursor))
    assert caught.exception.cursor == first.cursor
    with raises(Behind, "know of no restore"):
        next(client("set-back").verdicts(third.cursor))
    assert ids(client("restored", "honest").verdicts(third.cursor), 1) == ["0/shop/4"]

    feed = client("erased").verdicts()
    assert next(feed).id == first.id
    with raises(Erased, f"the document of {second.statement['proposal']} is erased"):
        next(feed)
    assert next(client("erased").verdicts(first.cursor, allow_erased=True)).document is None
    assert next(client("erased", "honest").verdicts(first.cursor)).document == second.document


def events_come_through_interruptions() -> None:
    events = list(islice(aegis.follow("0.0"), 3))
    assert list(islice(client("cut").follow("0.0"), 3)) == events
    assert next(client("busy", "honest").follow("0.0")) == events[0]
    with raises(Refused, "beyond_log"):
        next(aegis.follow("99999999.0"))


async def tasks_wait_for_news() -> None:
    waiting = AsyncClient(endpoint, agent, key, genesis=genesis)
    *_, last = islice(aegis.verdicts(), 4)
    watch, feed = waiting.watch_parameter("checkout"), waiting.verdicts(last.cursor)
    assert await watch.__anext__() == await waiting.parameter("checkout")
    news = asyncio.gather(watch.__anext__(), feed.__anext__())
    proposal = await waiting.propose_parameters({"checkout": 60})
    await asyncio.to_thread(decide, proposal)
    parameter, verdict = await news
    assert parameter.value == 60 and verdict.statement["proposal"] == proposal
    assert (await waiting.follow("0.0", proposal=proposal).__anext__())["type"] == "proposal_created"
    assert [it["version"] async for it in waiting.parameter_history("checkout")] == [1, 2, 3, 4]
    assert [it["name"] async for it in waiting.parameters()] == ["banner", "checkout"]
    with raises(asyncio.TimeoutError, "^$"):
        await asyncio.wait_for(watch.__anext__(), 0.05)
    Path("cursor").write_text(verdict.cursor)


parameters_are_set_by_votes()
no_node_changes_a_parameter()
a_client_never_goes_back()
the_feed_leaves_nothing_out()
the_feed_stops_at_a_loss()
events_come_through_interruptions()
asyncio.run(tasks_wait_for_news())
decide(aegis.propose_parameters({"banner": None}))
