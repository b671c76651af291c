"""Runs a function only after its arguments were approved."""

from __future__ import annotations

import asyncio
import copy
import functools
import inspect
import math
import time
from typing import Any, Callable, Iterable, Protocol, Sequence, TypeVar, cast

from .approvals import Asked, is_own, keyed, seconds_of
from .arguments import describe, path_of
from .errors import AlreadyUsed, NotApproved, Refused
from .signing import Key
from .waiting import Wait

F = TypeVar("F", bound=Callable[..., Any])

# An approval can be used until this long after the time for answers.
USABLE_S = 3_600
# After a refusal, nobody is asked again for this long.
REFUSAL_HOLDS_S = 3_600
# The cluster remembers a request's `jti` for a day, so requests are looked for somewhat longer.
LOOKBACK_S = 26 * 3_600
# With these codes, an approval can never be used, for example after a restore.
VOID = ("policy_violation", "too_late")


class Requester(Protocol):
    """The part of a client that a guard uses."""

    key: Key | None

    @property
    def _nodes(self) -> Sequence[Any]: ...
    def _confirmations(self) -> int: ...
    def _approval_wait(self, asked: Asked, within_s: float | None) -> Wait[bool]: ...
    def _newest_request(self, name: str, fits: Callable[..., bool], lookback_s: float) -> Any: ...
    def ask_approval(self, *args: Any, **kwargs: Any) -> Asked: ...
    def get(self, path: str) -> Any: ...
    def use_approval(self, asked: Asked) -> Any: ...
    def withdraw(self, asked: Asked) -> None: ...


class Guard:
    """The terms of `requires_approval`.

    The approvers are those of a `rule`, or `need` of `of`, by default all. They have `within_s`. They see the
    `tool`, by default the function's module and name, and its arguments. They do not see the values of those under
    `secret`, but a change of one needs a new approval. The approval does not cover those under `omit`.
    A call fails if it lacks a secret, unless that is under `secret_if_present`.

    A repeated call finds its open request. After `wait_s`, a call raises `Pending`. `name` gets the call's
    arguments, and returns a name such as the id of a tool call: a replay with that name never asks again.

    Nobody can cancel the wait of a plain `def`, so it can run after a framework has given up on it. With
    `awaitable`, it becomes a coroutine that waits, and only then runs the function in a thread.

    The client needs more endpoints than nodes may be dishonest, unless you `accept_fewer_nodes`.
    """

    def __init__(
        self, client: Requester, *, rule: str = "", of: str | Sequence[str] = (), need: int = 0,
        within_s: int = 1800, secret: Iterable[str] = (), omit: Iterable[str] = (), wait_s: float | None = None,
        name: Callable[..., str] | None = None, tool: str = "", accept_fewer_nodes: bool = False,
        awaitable: bool = False, secret_if_present: Iterable[str] = (),
    ) -> None:  # fmt: skip
        if len(client._nodes) < (needed := client._confirmations()) and not accept_fewer_nodes:
            raise ValueError(
                f"give the client {needed} different nodes, since a dishonest one could let a call run twice; or "
                "add accept_fewer_nodes=True"
            )
        self._client, self._wait_s, self._name, self._tool = client, wait_s, name, tool
        self._terms: dict[str, Any] = {"rule": rule, "of": of, "need": need, "within_s": within_s}
        self._may_be_absent, self._omit, self._awaitable = set(secret_if_present), set(omit), awaitable
        self._secret = sorted({*secret, *self._may_be_absent})

    def decorate(self, function: F) -> F:
        signature = inspect.signature(function)
        if unknown := ({path_of(it)[0] for it in self._secret} | self._omit) - set(signature.parameters):
            raise TypeError(f"{function.__qualname__} has no parameter {', '.join(sorted(unknown))}")

        def bind(args: Any, kwargs: Any) -> tuple[inspect.BoundArguments, dict[str, Any], str]:
            bound = signature.bind(*args, **kwargs)
            bound.apply_defaults()
            return bound, self._action(function, bound), self._name(*args, **kwargs) if self._name else ""

        @functools.wraps(function)
        def guarded(*args: Any, **kwargs: Any) -> Any:
            bound, action, name = bind(args, kwargs)
            asked = self._request(action, name)
            self._client._approval_wait(asked, self._wait_s).result()
            self._use(asked)
            return function(*bound.args, **bound.kwargs)

        @functools.wraps(function)
        async def guarded_coroutine(*args: Any, **kwargs: Any) -> Any:
            bound, action, name = bind(args, kwargs)
            asked = await asyncio.to_thread(self._request, action, name)
            await (await asyncio.to_thread(self._client._approval_wait, asked, self._wait_s)).awaited()
            await asyncio.to_thread(self._use, asked)
            if inspect.iscoroutinefunction(function):
                return await function(*bound.args, **bound.kwargs)
            return await asyncio.to_thread(function, *bound.args, **bound.kwargs)

        return cast(F, guarded_coroutine if self._awaitable or inspect.iscoroutinefunction(function) else guarded)

    def _action(self, function: Callable[..., Any], bound: inspect.BoundArguments) -> dict[str, Any]:
        """Describes a call. Its arguments become copies, so that nobody changes them during the wait."""
        covered = {name: copy.deepcopy(it) for name, it in bound.arguments.items() if name not in self._omit}
        bound.arguments.update(covered)
        tool = self._tool or f"{function.__module__}.{function.__qualname__}"
        return describe(self._client.key, tool, covered, self._secret, self._may_be_absent)

    def _request(self, action: dict[str, Any], name: str) -> Asked:
        """Returns the open request for a call, and asks if there is none."""
        client, reason = self._client, ""
        fingerprint = keyed(client.key, "fingerprint", [action, self._terms])
        lookback_s = math.inf if name else LOOKBACK_S + self._terms["within_s"]

        def is_unnamed(found: dict[str, Any]) -> bool:
            return found["metadata"]["name"].startswith(f"{fingerprint}/") and is_own(client.key, found)

        def is_refusal(found: dict[str, Any]) -> bool:
            is_same = found["metadata"].get("fingerprint") == fingerprint or is_unnamed(found)
            if not is_same or found["status"] not in ("rejected", "cancelled"):
                return False
            is_recent = time.time() - seconds_of(found["closed_at"]) < REFUSAL_HOLDS_S
            return is_recent and bool(client.get(f"/approvals/{found['proposal_id']}")["refused_by"])

        if name:
            is_new = not client._newest_request(name, lambda it: it["metadata"]["name"] == name, lookback_s)
        elif last := client._newest_request(fingerprint, is_unnamed, lookback_s):
            status = client.get(f"/approvals/{last['proposal_id']}")["status"]
            is_new = status not in ("pending", "approved")
            name = f"{fingerprint}/{last['proposal_id']}" if is_new else last["metadata"]["name"]
            reason = f"The same call may have run as {last['proposal_id']}." if status == "used" else ""
        else:
            is_new, name = True, f"{fingerprint}/first"
        refusals_s = REFUSAL_HOLDS_S + self._terms["within_s"]
        if is_new and (refused := client._newest_request(fingerprint, is_refusal, refusals_s)):
            raise NotApproved(client.get(f"/approvals/{refused['proposal_id']}"))
        return client.ask_approval(
            f"Call {action['tool']}", action, reason=reason, name=name, lookback_s=lookback_s, usable_s=USABLE_S,
            fingerprint=fingerprint, **self._terms,
        )  # fmt: skip

    def _use(self, asked: Asked) -> None:
        try:
            self._client.use_approval(asked)
        except Refused as refused:
            approval = self._client.get(f"/approvals/{asked.id}")
            if approval["status"] == "approved" and refused.code in VOID:
                # The next call asks again.
                self._client.withdraw(asked)
            raise AlreadyUsed(approval) if approval["status"] == "used" else refused from None
