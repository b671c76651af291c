"""Runs a function only after its arguments were approved."""

from __future__ import annotations

import asyncio
import copy
import functools
import inspect
import random
import time
from typing import TYPE_CHECKING, Any, Callable, Iterable, Sequence, TypeVar, cast

from .approvals import Asked, is_own, keyed, seconds_of
from .errors import NotApproved, Pending, Refused

if TYPE_CHECKING:
    from .client import Client

F = TypeVar("F", bound=Callable[..., Any])
T = TypeVar("T")

# JSON readers agree on whole numbers up to this one.
EXACT_MAX = 2**53 - 1
# After a refusal, nobody is asked again for this long.
REFUSAL_HOLDS_S = 3_600
# The cluster remembers a request's `jti` for a day, so requests are looked for somewhat longer.
LOOKBACK_S = 26 * 3_600
# With these codes, an approval can never be used, for example after a restore.
VOID = ("policy_violation", "too_late")
# The pause between two polls grows from the first value to the second.
POLL_S = (0.2, 5.0)


class Guard:
    """The terms of `requires_approval`.

    The approvers are those of a `rule`, or `need` of `of`. They have `within_s` to answer. They see the
    `tool`, by default the function's module and name, and its arguments. They do not see the values of those under
    `secret`, but a change of one needs a new approval. The approval does not cover those under `omit`.

    A repeated call finds its open request. After `wait_s`, a call raises `Pending`. `name` gets the call's
    arguments, and returns a name such as the id of a tool call: a repeat with that name never asks again.

    The client needs more endpoints than nodes may be dishonest, unless you `accept_fewer_nodes`.
    """

    def __init__(
        self, client: Client, *, rule: str = "", of: str | Sequence[str] = (), need: int = 0, within_s: int = 1800,
        secret: Iterable[str] = (), omit: Iterable[str] = (), wait_s: float | None = None,
        name: Callable[..., str] | None = None, tool: str = "", accept_fewer_nodes: bool = False,
    ) -> None:  # fmt: skip
        if len(client._nodes) < (needed := client._confirmations()) and not accept_fewer_nodes:
            raise ValueError(
                f"give the client {needed} different nodes, since a dishonest one could let a call run twice; or "
                "add accept_fewer_nodes=True"
            )
        self._client, self._wait_s, self._name, self._tool = client, wait_s, name, tool
        self._terms: dict[str, Any] = {"rule": rule, "of": of, "need": need, "within_s": within_s}
        self._secret, self._omit = set(secret), set(omit)

    def decorate(self, function: F) -> F:
        signature = inspect.signature(function)
        if unknown := (self._secret | self._omit) - set(signature.parameters):
            raise TypeError(f"{function.__qualname__} has no parameter {', '.join(sorted(unknown))}")

        def bind(args: Any, kwargs: Any) -> tuple[inspect.BoundArguments, dict[str, Any], str]:
            bound = signature.bind(*args, **kwargs)
            bound.apply_defaults()
            return bound, self._action(function, bound), self._name(*args, **kwargs) if self._name else ""

        @functools.wraps(function)
        def guarded(*args: Any, **kwargs: Any) -> Any:
            bound, action, name = bind(args, kwargs)
            asked = self._request(action, name)
            self._client.wait_for_approval(asked, self._wait_s)
            self._use(asked)
            return function(*bound.args, **bound.kwargs)

        @functools.wraps(function)
        async def guarded_coroutine(*args: Any, **kwargs: Any) -> Any:
            bound, action, name = bind(args, kwargs)
            asked = await asyncio.to_thread(self._request, action, name)
            await wait_for_approval(self._client, asked, self._wait_s)
            await asyncio.to_thread(self._use, asked)
            return await function(*bound.args, **bound.kwargs)

        return cast(F, guarded_coroutine if inspect.iscoroutinefunction(function) else guarded)

    def _action(self, function: Callable[..., Any], bound: inspect.BoundArguments) -> dict[str, Any]:
        """Describes a call. Its arguments become copies, so that nobody changes them during the wait."""
        shown, hidden = {}, {}
        for name in [name for name in bound.arguments if name not in self._omit]:
            value = bound.arguments[name] = copy.deepcopy(bound.arguments[name])
            _check_json(name, value)
            if name in self._secret:
                hidden[name] = keyed(self._client.key, "secret", [name, value])
            shown[name] = "(hidden)" if name in self._secret else value
        action = {"tool": self._tool or f"{function.__module__}.{function.__qualname__}", "arguments": shown}
        return {**action, "hidden": hidden} if hidden else action

    def _request(self, action: dict[str, Any], name: str) -> Asked:
        """Returns the open request for a call, and asks if there is none."""
        client, title = self._client, f"Call {action['tool']}"
        if name:
            return client.ask_approval(title, action, name=name, **self._terms)
        fingerprint, reason = keyed(client.key, "fingerprint", [action, self._terms]), ""
        lookback_s = LOOKBACK_S + self._terms["within_s"]
        name = f"{fingerprint}/first"

        def fits(found: dict[str, Any]) -> bool:
            return found["metadata"]["name"].startswith(f"{fingerprint}/") and is_own(client.key, found)

        if last := client._newest_request(fits, lookback_s):
            approval = client.get(f"/approvals/{last['proposal_id']}")
            is_recent = time.time() - seconds_of(last.get("closed_at") or last["created_at"]) < REFUSAL_HOLDS_S
            if approval["status"] == "refused" and approval["refused_by"] and is_recent:
                raise NotApproved(approval)
            is_open = approval["status"] in ("pending", "approved")
            name = last["metadata"]["name"] if is_open else f"{fingerprint}/{last['proposal_id']}"
            if approval["status"] == "used":
                reason = f"The same call may have run as {last['proposal_id']}."
        return client.ask_approval(title, action, reason=reason, name=name, lookback_s=lookback_s, **self._terms)

    def _use(self, asked: Asked) -> None:
        try:
            self._client.use_approval(asked)
        except Refused as refused:
            approval = self._client.get(f"/approvals/{asked.id}")
            if approval["status"] == "approved" and refused.code in VOID:
                # The next call asks again.
                self._client.withdraw(asked)
            raise NotApproved(approval) if approval["status"] == "used" else refused from None


def _check_json(name: str, value: Any) -> None:
    """Fails unless JSON holds a value exactly, so that approvers see what the function gets."""
    if type(value) in (list, tuple):
        for item in value:
            _check_json(name, item)
    elif type(value) is dict and all(type(key) is str for key in value):
        _check_json(name, list(value.values()))
    elif type(value) in (int, float):
        if not abs(value) <= EXACT_MAX:
            raise ValueError(f"`{name}` has a number that JSON cannot hold exactly; pass it as a string")
    elif value is not None and type(value) not in (str, bool):
        raise TypeError(f"`{name}` has a {type(value).__name__}, which JSON cannot hold; convert it, or `omit` it")


async def poll(attempt: Callable[[], T], within_s: float) -> T | None:
    """Repeats a short call in a thread until it returns something. No thread is held between two attempts."""
    end, pause_s = time.monotonic() + within_s, POLL_S[0]
    while not (found := await asyncio.to_thread(attempt)):
        if time.monotonic() >= end:
            return None
        await asyncio.sleep(min(pause_s * random.uniform(0.5, 1), end - time.monotonic()))
        pause_s = min(pause_s * 1.5, POLL_S[1])
    return found


async def wait_for_approval(client: Client, asked: Asked, within_s: float | None) -> None:
    patience_s = await asyncio.to_thread(client._patience_s, asked, within_s)
    if not await poll(lambda: client._is_given(asked, 0), patience_s):
        raise Pending(asked.id)
