"""The client for asyncio."""

from __future__ import annotations

import asyncio
import functools
from contextlib import suppress
from typing import TYPE_CHECKING, Any, AsyncIterator, Callable, Coroutine, TypeVar

from . import guard
from .approvals import Approvers, Asked
from .client import Client
from .errors import Undecided
from .verdicts import Expectation, Verdict
from .verifying import Decision

if TYPE_CHECKING:
    from typing_extensions import ParamSpec

    P = ParamSpec("P")
T = TypeVar("T")


def _in_thread(method: Callable[P, T]) -> Callable[P, Coroutine[Any, Any, T]]:
    @functools.wraps(method)
    async def call(*args: P.args, **kwargs: P.kwargs) -> T:
        return await asyncio.to_thread(method, *args, **kwargs)

    return call


class AsyncClient:
    """Has the arguments and the methods of `Client`.

    Each request runs in a thread. A wait holds no thread, and uses nothing if its task is cancelled.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        client = self._client = Client(*args, **kwargs)
        self.agent, self.requires_approval = client.agent, client.requires_approval
        self.get, self.read = _in_thread(client.get), _in_thread(client.read)
        self.advice, self.policy = _in_thread(client.advice), _in_thread(client.policy)
        self.is_counted, self.propose = _in_thread(client.is_counted), _in_thread(client.propose)
        self.vote: Callable[..., Coroutine[Any, Any, Any]] = _in_thread(client.vote)
        self.ask_approval, self.use_approval = _in_thread(client.ask_approval), _in_thread(client.use_approval)
        self.approve, self.refuse = _in_thread(client.approve), _in_thread(client.refuse)
        self.withdraw, self.ask_signer = _in_thread(client.withdraw), _in_thread(client.ask_signer)
        self.act, self.step, self.send = _in_thread(client.act), _in_thread(client.step), _in_thread(client.send)

    async def each(self, path: str, member: str) -> AsyncIterator[dict[str, Any]]:
        items = self._client.each(path, member)
        while (item := await asyncio.to_thread(lambda: next(items, None))) is not None:
            yield item

    async def wait(self, proposal: str, within_s: float) -> Decision:
        if decision := await guard.poll(lambda: self._client._last_decision(proposal), within_s):
            return decision
        raise Undecided(f"{proposal} was not decided within {within_s} s")

    async def verdict(self, proposal: str, within_s: float, **expected: Any) -> Verdict:
        expectation = Expectation(**expected)
        if verdict := await guard.poll(lambda: self._client._verdict(proposal, expectation, 0), within_s):
            return verdict
        raise Undecided(f"{proposal} got no verdict within {within_s} s")

    async def wait_for_approval(self, asked: Asked, within_s: float | None = None) -> None:
        await guard.wait_for_approval(self._client, asked, within_s)

    async def await_approval(self, asked: Asked) -> Approvers:
        await self.wait_for_approval(asked)
        return await self.use_approval(asked)

    async def await_signature(self, proposal: str, within_s: float, *, signer: str = "") -> str:
        def attempt() -> str:
            with suppress(Undecided):
                return self._client.await_signature(proposal, 0, signer=signer)
            return ""

        if signature := await guard.poll(attempt, within_s):
            return signature
        raise Undecided(f"{proposal} was not signed within {within_s} s")
