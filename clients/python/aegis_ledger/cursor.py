"""The verdicts that a follower has handled. docs/formats/verdict.md of Aegis describes the cursor."""

from __future__ import annotations

import re
from typing import Iterator, NamedTuple, Sequence

from .errors import Behind, Restored


class Span(NamedTuple):
    """The verdicts of one incarnation, up to the number `last`."""

    incarnation: int
    last: int


class Cursor(NamedTuple):
    cluster: str
    space: str
    history: tuple[Span, ...] = ()

    @classmethod
    def parse(cls, text: str, cluster: str, space: str) -> Cursor:
        """Reads a cursor of this cluster and space. An empty text is the cursor before the first verdict."""
        text = text.strip() or f"{cluster}/{space}"
        if not re.fullmatch("[0-9a-f]{64}/[^/]+(/[0-9]+:[1-9][0-9]*)*", text):
            raise ValueError(f"{text!r} is not the cursor of a follower of verdicts")
        parts = text.split("/")
        if parts[:2] != [cluster, space]:
            raise ValueError("the cursor belongs to another cluster or space")
        history = tuple(Span(*map(int, part.split(":"))) for part in parts[2:])
        if any(first.last >= second.last for first, second in zip(history, history[1:])):
            raise ValueError(f"the numbers in the cursor {text!r} do not rise")
        return cls(cluster, space, history)

    def __str__(self) -> str:
        return "/".join([self.cluster, self.space, *(f"{span.incarnation}:{span.last}" for span in self.history)])

    @property
    def number(self) -> int:
        """The number of the last verdict, or 0."""
        return self.history[-1].last if self.history else 0

    def after(self, handled: Span) -> Cursor:
        earlier = (span for span in self.history if span.incarnation != handled.incarnation)
        return self._replace(history=(*earlier, handled))

    def check_kept(self, history: Sequence[Span], incarnation: int) -> None:
        """Fails unless a node with this history and incarnation still has all handled verdicts."""
        kept = self._shared_with(history)
        if kept == self:
            return
        if any(span.incarnation == incarnation for span in self.history):
            raise Behind("the nodes lack verdicts that were delivered, although they know of no restore")
        raise Restored(incarnation, " and ".join(self._ids_after(kept.number)), str(kept))

    def _shared_with(self, history: Sequence[Span]) -> Cursor:
        shared = Cursor(self.cluster, self.space)
        for own, other in zip(self.history, history):
            if own.incarnation == other.incarnation and other.last > shared.number:
                shared = shared.after(min(own, other))
            if own != other:
                break
        return shared

    def _ids_after(self, number: int) -> Iterator[str]:
        for incarnation, last in self.history:
            if last > number:
                first, end = (f"{incarnation}/{self.space}/{it}" for it in (number + 1, last))
                yield first if first == end else f"{first} to {end}"
                number = last
