"""The terms of the models. `prove.py` gives them to Z3, and `replay.py` evaluates them on real steps."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Callable, NewType, Protocol, TypeVar

Seat = NewType("Seat", object)
Quorum = NewType("Quorum", object)
View = NewType("View", object)
Value = NewType("Value", object)
Closing = NewType("Closing", object)
Epoch = NewType("Epoch", object)

T = TypeVar("T")
Ordered = TypeVar("Ordered", View, Closing)


class Formula(Protocol):
    def __and__(self, other: Formula) -> Formula: ...
    def __or__(self, other: Formula) -> Formula: ...
    def __invert__(self) -> Formula: ...


class Logic(Protocol):
    def every(self, sort: type[T], claim: Callable[[T], Formula]) -> Formula: ...
    def some(self, sort: type[T], claim: Callable[[T], Formula]) -> Formula: ...
    def same(self, left: T, right: T) -> Formula: ...
    def before(self, left: Ordered, right: Ordered) -> Formula: ...
    def is_first(self, term: View | Epoch) -> Formula: ...
    def is_honest_member(self, seat: Seat, quorum: Quorum) -> Formula: ...
    def is_quorum_of(self, quorum: Quorum, epoch: Epoch) -> Formula: ...

    def ends_epoch(self, value: Value) -> Formula:
        """Holds if the value names the next committee."""


def implies(premise: Formula, conclusion: Formula) -> Formula:
    return ~premise | conclusion


def all_honest(logic: Logic, quorum: Quorum, claim: Callable[[Seat], Formula]) -> Formula:
    """A faulty seat signs anything, so the signatures of a quorum show something only about its honest members."""
    return logic.every(Seat, lambda seat: implies(logic.is_honest_member(seat, quorum), claim(seat)))


def meet(logic: Logic, one: Quorum, other: Quorum) -> Formula:
    return logic.some(Seat, lambda seat: logic.is_honest_member(seat, one) & logic.is_honest_member(seat, other))


@dataclass
class AllBefore:
    """In a fact, this stands for each earlier view."""

    view: View


@dataclass
class Step:
    """A step may be taken if all its rules hold. It then adds its facts, each a relation with its arguments."""

    rules: dict[str, Formula]
    facts: list[tuple[object, ...]]
