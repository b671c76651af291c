"""The client for asyncio."""

from __future__ import annotations

import asyncio
import functools
from typing import TYPE_CHECKING, Any, AsyncIterator, Callable, Coroutine, Iterator, TypeVar

from .approvals import Approvers, Asked
from .client import Client
from .parameters import Parameter
from .verdicts import Expectation, Verdict
from .verifying import Decision
from .waiting import in_own_thread

if TYPE_CHECKING:
    from typing_extensions import ParamSpec

    P = ParamSpec("P")
T = TypeVar("T")


def _in_thread(method: Callable[P, T]) -> Callable[P, Coroutine[Any, Any, T]]:
    @functools.wraps(method)
    async def call(*args: P.args, **kwargs: P.kwargs) -> T:
        return await asyncio.to_thread(method, *args, **kwargs)

    return call


async def _listed(items: Iterator[T]) -> AsyncIterator[T]:
    while (item := await asyncio.to_thread(lambda: next(items, None))) is not None:
        yield item


async def _followed(begin: Callable[[], Iterator[T | None]]) -> AsyncIterator[T]:
    """Yields the items of an endless iterator, which yields `None` where its reader can give up."""
    steps = await asyncio.to_thread(begin)
    while True:
        if item := await in_own_thread(lambda: next(steps)):
            yield item


class AsyncClient:
    """Has the arguments and the methods of `Client`.

    Each request runs in a thread. All waits together hold at most 16 threads, and a wait uses nothing if its task
    is cancelled. `follow`, `verdicts` and `watch_parameter` each hold a thread of their own.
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
        self.parameter = _in_thread(client.parameter)
        self.propose_parameters = _in_thread(client.propose_parameters)

    def each(self, path: str, member: str) -> AsyncIterator[dict[str, Any]]:
        return _listed(self._client.each(path, member))

    def parameters(self, *, space: str = "") -> AsyncIterator[dict[str, Any]]:
        return _listed(self._client.parameters(space=space))

    def parameter_history(self, name: str, *, space: str = "") -> AsyncIterator[dict[str, Any]]:
        return _listed(self._client.parameter_history(name, space=space))

    def follow(self, start: str = "", *, proposal: str = "") -> AsyncIterator[dict[str, Any]]:
        return _followed(lambda: self._client._events(start, proposal))

    def verdicts(self, cursor: str = "", *, space: str = "", allow_erased: bool = False) -> AsyncIterator[Verdict]:
        return _followed(lambda: self._client._feed(cursor, space, allow_erased))

    def watch_parameter(self, name: str, *, space: str = "") -> AsyncIterator[Parameter]:
        return _followed(lambda: self._client._parameter_reader(name, space).versions())

    async def wait(self, proposal: str, within_s: float) -> Decision:
        return await self._client._decision_wait(proposal, within_s).awaited()

    async def verdict(self, proposal: str, within_s: float, **expected: Any) -> Verdict:
        return await self._client._verdict_wait(proposal, within_s, Expectation(**expected)).awaited()

    async def wait_for_approval(self, asked: Asked, within_s: float | None = None) -> None:
        await (await asyncio.to_thread(self._client._approval_wait, asked, within_s)).awaited()

    async def await_approval(self, asked: Asked) -> Approvers:
        await self.wait_for_approval(asked)
        return await self.use_approval(asked)

    async def await_signature(self, proposal: str, within_s: float, *, signer: str = "") -> str:
        return await self._client._signature_wait(proposal, within_s, signer).awaited()
