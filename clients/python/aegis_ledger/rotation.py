"""Asks one node after the other, so that none can hold a reader back or stop it."""

from __future__ import annotations

import math
import time
from collections import deque
from typing import Any, Callable, Generator, Iterable, TypeVar

from .errors import AegisError, Invalid, Undecided, Unserved
from .signing import parse_json
from .verifying import MALFORMED

T = TypeVar("T")
Get = Callable[[str], Any]

# The pause after all nodes were asked in vain doubles from the first value to the second.
PAUSES_S = (0.05, 2.0)


class Rotation:
    """`read` gets a node and a path. `wait_s` is the time for which a node may wait for news."""

    def __init__(self, nodes: Iterable[str], read: Callable[[str, str], str], wait_s: int) -> None:
        self._nodes, self._read, self.wait_s = deque(nodes), read, wait_s

    def first(self, ask: Callable[[Get], T | None], within_s: float = math.inf) -> Generator[None, None, T]:
        """Returns the first answer. `ask` returns nothing if a node has no news.

        An error ends the search once more than half of the nodes have one that does not pass by itself, or after
        `within_s`. The generator yields between two requests, so that its caller can give up.
        """
        end, pause_s = time.monotonic() + within_s, PAUSES_S[0]
        failing: dict[str, AegisError] = {}
        while True:
            began, passing = time.monotonic(), []
            for node in list(self._nodes):
                failing.pop(node, None)
                try:
                    if found := self._ask(node, ask):
                        return found
                except (Unserved, Undecided) as error:
                    passing.append(error)
                except AegisError as error:
                    failing[node] = error
                    if 2 * len(failing) > len(self._nodes):
                        raise
                self._nodes.rotate(-1)
                yield
            if time.monotonic() >= end and (errors := [*failing.values(), *passing]):
                raise errors[0]
            time.sleep(max(0, began + pause_s - time.monotonic()))
            pause_s = min(2 * pause_s, PAUSES_S[1])

    def _ask(self, node: str, ask: Callable[[Get], T]) -> T:
        try:
            return ask(lambda path: parse_json(self._read(node, path)))
        except MALFORMED as error:
            raise Invalid(f"the answer of {node} cannot be read: {error!r}") from None
