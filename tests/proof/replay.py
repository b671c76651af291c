"""Takes the steps that real safety modules have taken in simulations through the actions of the proof.

Standard input has a JSON array of recordings (`src/testing/pbft-sim/replay.rs`, `src/pbft/step.rs`). The script
fails at the first step that breaks a rule. It needs no solver.
"""

from __future__ import annotations

import dataclasses
import itertools
import json
import sys
from collections import Counter, defaultdict
from typing import Any, Callable, Iterable, TypeVar

from epochs import Epochs
from logic import AllBefore, Closing, Epoch, Formula, Quorum, Seat, Step, Value, View
from views import Views

T = TypeVar("T")

taken: Counter[str] = Counter()


class Truth:
    def __init__(self, holds: object) -> None:
        self.holds = bool(holds)

    def __bool__(self) -> bool:
        return self.holds

    def __and__(self, other: Formula) -> Formula:
        return other if self else self

    def __or__(self, other: Formula) -> Formula:
        return self if self else other

    def __invert__(self) -> Formula:
        return Truth(not self)


class Relation(set[tuple[object, ...]]):
    def __call__(self, *terms: object) -> Formula:
        return Truth(terms in self)


@dataclasses.dataclass(frozen=True)
class Result:
    """A value in `epochs.py`. No rule there compares the values of two closings, so each numbers its own."""

    number: int
    ends_epoch: bool


class Facts:
    """The logic of one run. A quantifier ranges over the things that steps have named: no fact has another."""

    def __init__(self, faulty: frozenset[int], first: int = 0) -> None:
        self.faulty, self.first = faulty, first
        self.things: dict[object, set[Any]] = defaultdict(set)

    def name(self, sort: Callable[[Any], T], thing: Any) -> T:
        self.things[sort].add(thing)
        return sort(thing)

    def every(self, sort: type[T], claim: Callable[[T], Formula]) -> Formula:
        return Truth(all(claim(thing) for thing in self.things[sort]))

    def some(self, sort: type[T], claim: Callable[[T], Formula]) -> Formula:
        return Truth(any(claim(thing) for thing in self.things[sort]))

    def same(self, left: object, right: object) -> Formula:
        return Truth(left == right)

    def before(self, left: Any, right: Any) -> Formula:
        return Truth(left < right)

    def is_first(self, term: object) -> Formula:
        return Truth(term == self.first)

    def is_honest_member(self, seat: object, quorum: Any) -> Formula:
        return Truth(seat in quorum and seat not in self.faulty)

    def is_quorum_of(self, quorum: Quorum, epoch: Epoch) -> Formula:
        """Each quorum comes from `Committee.quorum_of` for the step's own epoch."""
        return Truth(True)

    def ends_epoch(self, value: Value) -> Formula:
        return Truth(isinstance(value, Result) and value.ends_epoch)


class Forbidden(Exception):
    pass


def each(term: Any) -> Iterable[object]:
    last: Any = term.view if isinstance(term, AllBefore) else None
    return [term] if last is None else range(last)


def take(action: Callable[..., Step], *arguments: object) -> None:
    step = action(*arguments)
    if broken := [name for name, rule in step.rules.items() if not rule]:
        raise Forbidden(f"{action.__name__}{arguments} breaks the rule: {'; '.join(broken)}")
    for relation, *terms in step.facts:
        assert isinstance(relation, Relation)
        relation.update(itertools.product(*map(each, terms)))
    taken[action.__name__] += 1


def empty(kind: Any, logic: Facts) -> Any:
    return kind(logic, *(Relation() for _ in dataclasses.fields(kind)[1:]))


@dataclasses.dataclass
class Committee:
    seats: int
    faulty: frozenset[int]
    # The digests of the values that name the next committee.
    changes: set[object]

    def quorum_size(self) -> int:
        return (self.seats + (self.seats - 1) // 3 + 2) // 2

    def quorum_of(self, seats: Iterable[int]) -> Quorum:
        if len(members := frozenset(seats)) < self.quorum_size():
            raise Forbidden(f"{sorted(members)} is no quorum")
        return Quorum(members)

    def signers(self, has_signed: Callable[[Seat], Formula]) -> list[int]:
        return [seat for seat in range(self.seats) if seat in self.faulty or has_signed(Seat(seat))]

    def best_quorum(self, has_signed: Callable[[Seat], Formula]) -> Quorum:
        """If too few seats have signed, the quorum has all seats, and the action refuses it."""
        signers = self.signers(has_signed)
        return self.quorum_of(signers if len(signers) >= self.quorum_size() else range(self.seats))


class ClosingReplay:
    """Follows one closing in one epoch, in both models."""

    def __init__(self, closing: int, epoch: int, committee: Committee, epochs: Epochs, across: Facts) -> None:
        self.number, self.committee, self.epochs, self.across = closing, committee, epochs, across
        self.place = (across.name(Epoch, epoch), across.name(Closing, closing))
        self.next_epoch = Epoch(epoch + 1)
        self.logic = Facts(committee.faulty)
        self.results: dict[Value, Value] = {}
        self.logic.things[Seat].update(range(committee.seats))
        self.views: Views = empty(Views, self.logic)

    def follow(self, step: Any) -> None:
        me, view = Seat(step["seat"]), self.logic.name(View, step["view"])
        if step["action"] == "prepare":
            self.prepare(me, view, self.logic.name(Value, step["value"]))
        elif step["action"] == "commit":
            self.commit(me, view, self.logic.name(Value, step["value"]))
        elif step["stable"] >= self.number:
            return
        elif step["action"] == "ask":
            proofs = [self.logic.name(View, proof) for closing, proof in step["proofs"] if closing == self.number]
            if proofs:
                take(self.views.ask_with_proof, me, view, *proofs)
            else:
                take(self.views.ask, me, view)
        else:
            self.enter(me, view, step)

    def prepare(self, me: Seat, view: View, value: Value) -> None:
        if self.views.carried(me, view, value):
            take(self.views.prepare_carried, me, view, value)
        else:
            take(self.views.choose, me, view, value)
            take(self.epochs.choose, me, *self.place, self.result_of(value))

    def result_of(self, value: Value) -> Value:
        result = Value(Result(len(self.results), value in self.committee.changes))
        return self.across.name(Value, self.results.setdefault(value, result))

    def assemble(self, view: View, value: Value) -> None:
        if not self.views.proven(view, value):
            quorum = self.committee.best_quorum(lambda seat: self.views.prepared(seat, view, value))
            take(self.views.assemble, quorum, view, value)

    def commit(self, me: Seat, view: View, value: Value) -> None:
        self.assemble(view, value)
        take(self.views.commit, me, view, value)
        signers = self.committee.signers(lambda seat: self.views.committed(seat, view, value))
        result = self.result_of(value)
        if len(signers) < self.committee.quorum_size() or self.epochs.certified(*self.place, result):
            return
        quorum = self.committee.best_quorum(lambda seat: self.views.chosen(seat, value))
        if self.across.ends_epoch(result):
            take(self.epochs.certify_change, quorum, *self.place, result, self.next_epoch)
        else:
            take(self.epochs.certify, quorum, *self.place, result)

    def enter(self, me: Seat, view: View, step: Any) -> None:
        quorum = self.committee.quorum_of(step["quorum"])
        carried = [(value, proof) for closing, value, proof in step["carried"] if closing == self.number]
        if not carried:
            take(self.views.enter, me, view, quorum)
        for digest, number in carried:
            value, proof = self.logic.name(Value, digest), self.logic.name(View, number or 0)
            self.assemble(proof, value)
            take(self.views.enter_with_value, me, view, quorum, proof, value)
            if step["proposes"]:
                take(self.views.prepare_carried, me, view, value)


def replay(steps: list[Any], faulty: frozenset[int], changes: set[object]) -> None:
    """Replays steps between which no restore and no founding has happened."""
    across = Facts(faulty, min(step["epoch"] for step in steps))
    across.things[Seat].update(range(max(step["seats"] for step in steps)))
    epochs = empty(Epochs, across)
    closings: dict[int, dict[int, ClosingReplay]] = defaultdict(dict)
    for step in steps:
        if "closing" in step and step["closing"] not in closings[step["epoch"]]:
            committee = Committee(step["seats"], faulty, changes)
            closing = ClosingReplay(step["closing"], step["epoch"], committee, epochs, across)
            closings[step["epoch"]][step["closing"]] = closing
    for step in steps:
        of_epoch = closings[step["epoch"]]
        for closing in [of_epoch[step["closing"]]] if "closing" in step else of_epoch.values():
            try:
                closing.follow(step)
            except Forbidden as forbidden:
                raise Forbidden(f"closing {closing.number}: {forbidden}\nThe step is {json.dumps(step)}") from None


def main() -> None:
    for recording in json.load(sys.stdin):
        faulty, eras = frozenset(recording["faulty"]), defaultdict(list)
        changes: set[object] = set()
        for step in recording["steps"]:
            if json.loads(step.get("statement", "{}")).get("next_committee"):
                changes.add(step["value"])
            if step["seat"] not in faulty:
                eras[step["incarnation"], recording["is_founded"] and step["epoch"]].append(step)
        try:
            for steps in eras.values():
                replay(steps, faulty, changes)
        except Forbidden as forbidden:
            sys.exit(f"{recording['name']}: {forbidden}")
    for action, count in sorted(taken.items()):
        print(count, action)


if __name__ == "__main__":
    main()
