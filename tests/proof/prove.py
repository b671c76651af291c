"""Proves the theorems of `views.py` and `epochs.py`, and shows that each rule is needed and can be met.

The invariants must hold at the start, be kept by each action, and imply the theorems. Z3 looks for a
counterexample to each of these obligations, among any number of seats, quorums, views, values, closings and
epochs.
"""

import dataclasses
import sys
from typing import Any, Callable, Iterator, TypeVar, get_args, get_type_hints

import z3

from epochs import Epochs
from logic import AllBefore, Closing, Epoch, Formula, Quorum, Seat, Step, Value, View, implies
from views import Views

Model = TypeVar("Model", Views, Epochs)
T = TypeVar("T")

QUORUMS_MEET = "two quorums share an honest seat"
# Z3 counts its own work, so these limits give the same result on a slow machine.
EFFORTS = [effort for effort in (3_000_000, 12_000_000, 48_000_000) for _ in range(8)]
# A counterexample is sought among this many things of each sort, since Z3 can decide that.
SMALL = {Seat: 3, Quorum: 3, View: 3, Value: 3, Closing: 3, Epoch: 3}


class Symbols:
    """The logic of Z3. With `sizes`, each sort is finite."""

    def __init__(self, sizes: dict[Any, int] | None = None) -> None:
        self.sorts = {sort: z3.DeclareSort(sort.__name__) for sort in SMALL}
        self.things = {sort: [self.any(sort) for _ in range(size)] for sort, size in (sizes or {}).items()}

    def any(self, sort: Any) -> Any:
        return z3.FreshConst(self.sorts[sort], sort.__name__)

    def relation(self, name: str, *terms: Any) -> Formula:
        return z3.Function(name, *(term.sort() for term in terms), z3.BoolSort())(*terms)

    def every(self, sort: type[T], claim: Callable[[T], Formula]) -> Formula:
        if self.things:
            return z3.And([claim(thing) for thing in self.things[sort]])
        thing = self.any(sort)
        return z3.ForAll([thing], claim(thing))

    def some(self, sort: type[T], claim: Callable[[T], Formula]) -> Formula:
        return ~self.every(sort, lambda thing: ~claim(thing))

    def same(self, left: Any, right: Any) -> Formula:
        return left == right

    def before(self, left: Any, right: Any) -> Formula:
        return self.relation("before", left, right)

    def is_first(self, term: Any) -> Formula:
        return term == z3.Const("first", term.sort())

    def is_honest_member(self, seat: Seat, quorum: Quorum) -> Formula:
        return self.relation("is_honest_member", seat, quorum)

    def is_quorum_of(self, quorum: Quorum, epoch: Epoch) -> Formula:
        return self.relation("is_quorum_of", quorum, epoch)

    def ends_epoch(self, value: Value) -> Formula:
        return self.relation("ends_epoch", value)

    def always(self, claim: Callable[..., Formula], given: tuple[Any, ...] = ()) -> Formula:
        """Quantifies over all arguments of the claim."""
        sorts = sorts_of(claim)
        if len(given) == len(sorts):
            return claim(*given)
        return self.every(sorts[len(given)], lambda thing: self.always(claim, (*given, thing)))

    def arguments(self, function: Callable[..., object]) -> tuple[list[Any], list[Formula]]:
        """Returns arbitrary arguments for a function, and the claims that they are among the known things."""
        pairs = [(sort, self.any(sort)) for sort in sorts_of(function)]
        bounds = [z3.Or([term == it for it in self.things[sort]]) for sort, term in pairs if self.things]
        return [term for _, term in pairs], bounds

    def order(self) -> Formula:
        def is_ordered(a: Any, b: Any, c: Any) -> Formula:
            is_total = self.before(a, b) | self.before(b, a) | self.same(a, b)
            is_transitive = implies(self.before(a, b) & self.before(b, c), self.before(a, c))
            return ~self.before(a, a) & is_total & is_transitive

        def views_are_ordered(a: View, b: View, c: View) -> Formula:
            return is_ordered(a, b, c) & ~(self.is_first(b) & self.before(a, b))

        def closings_are_ordered(a: Closing, b: Closing, c: Closing) -> Formula:
            return is_ordered(a, b, c)

        ordered = self.always(views_are_ordered) & self.always(closings_are_ordered)
        return ordered & self.some(View, self.is_first) & self.some(Epoch, self.is_first)


def sorts_of(function: Callable[..., object]) -> list[Any]:
    return [sort for name, sort in get_type_hints(function).items() if name != "return"]


def state(kind: type[Model], logic: Symbols, holds: Callable[..., Formula]) -> Model:
    """`holds` gets the name of a relation, and its arguments."""
    def relation(name: str) -> Callable[..., Formula]:
        return lambda *terms: holds(name, *terms)

    names = [field.name for field in dataclasses.fields(kind) if get_args(field.type)]
    return kind(logic, *(relation(name) for name in names))


def after(before: Model, logic: Symbols, step: Step) -> Model:
    def matches(term: Any, given: Any) -> Formula:
        return logic.before(term, given.view) if isinstance(given, AllBefore) else logic.same(term, given)

    def holds(name: str, *terms: Any) -> Formula:
        old = getattr(before, name)
        added = [z3.And(*map(matches, terms, fact[1:])) for fact in step.facts if fact[0] is old]
        return z3.Or(old(*terms), *added)

    return state(type(before), logic, holds)


def refutations(
    logic: Symbols, place: str, given: list[Formula], claims: list[Callable[..., Formula]]
) -> Iterator[tuple[str, list[Formula]]]:
    for claim in claims:
        terms, bounds = logic.arguments(claim)
        yield f"{place}: {claim.__name__}", [*given, *bounds, ~claim(*terms)]


def obligations(
    kind: type[Model], logic: Symbols, omitted: tuple[str, str] | None = None
) -> Iterator[tuple[str, list[Formula]]]:
    """Yields claims that must not be satisfiable. `omitted` is an action with one of its rules."""
    now = state(kind, logic, logic.relation)
    assumed: list[Formula] = [logic.order()]
    if omitted != ("", QUORUMS_MEET):
        assumed.append(logic.always(now.assumption))
    known = assumed + [logic.always(invariant) for invariant in now.invariants()]
    if omitted is None:
        start = state(kind, logic, lambda *_: z3.BoolVal(False))
        yield from refutations(logic, "start", assumed, start.invariants())
    for action in now.actions():
        if omitted is None or omitted[0] in ("", action.__name__):
            terms, bounds = logic.arguments(action)
            step = action(*terms)
            rules = [rule for name, rule in step.rules.items() if (action.__name__, name) != omitted]
            kept = after(now, logic, step).invariants()
            yield from refutations(logic, action.__name__, known + bounds + rules, kept)
    yield from refutations(logic, "theorem", known, now.theorems())


def solve(claims: list[Formula]) -> Any:
    """A search that has taken a wrong turn rarely ends, so Z3 starts again with another seed."""
    for seed, effort in enumerate(EFFORTS):
        solver = z3.Solver()
        solver.set(random_seed=seed, rlimit=effort)
        solver.add(*claims)
        if (answer := solver.check()) != z3.unknown:
            return answer
    return z3.unknown


def prove(kind: type[Model]) -> None:
    proved = 0
    for name, claims in obligations(kind, Symbols()):
        if (answer := solve(claims)) != z3.unsat:
            sys.exit(f"{kind.__name__} is not proved. Z3 says `{answer}` for {name}")
        proved += 1
    print(f"{kind.__name__}: all {proved} obligations are proved", flush=True)


def meet_assumptions(kind: type[Model]) -> None:
    """Contradictory assumptions would prove anything, and so would an action that can never be taken."""
    logic = Symbols(SMALL)
    meet_in(logic, state(kind, logic, logic.relation))


def meet_in(logic: Symbols, now: Views | Epochs) -> None:
    known = [logic.order(), logic.always(now.assumption), *map(logic.always, now.invariants())]
    are_honest = logic.every(Quorum, lambda it: logic.some(Seat, lambda seat: logic.is_honest_member(seat, it)))
    cases: list[Callable[..., Any]] = [*now.actions(), now.has_two_certificates]
    for case in cases:
        terms, bounds = logic.arguments(case)
        claim = case(*terms)
        claims = list(claim.rules.values()) if isinstance(claim, Step) else [claim]
        if solve([*known, are_honest, *bounds, *claims]) != z3.sat:
            sys.exit(f"{type(now).__name__}: no state that meets the assumptions was found for {case.__name__}")
    print(f"  the assumptions allow each of the {len(now.actions())} actions, and two certificates", flush=True)


def break_each_rule(kind: type[Model]) -> None:
    """Only a counterexample counts, and no timeout."""
    logic = Symbols(SMALL)
    now = state(kind, logic, logic.relation)
    rules: list[tuple[str, str]] = [("", QUORUMS_MEET)]
    rules += [(it.__name__, rule) for it in now.actions() for rule in it(*logic.arguments(it)[0]).rules]
    for action, rule in rules:
        broken = (name for name, claims in obligations(kind, logic, (action, rule)) if solve(claims) == z3.sat)
        if (name := next(broken, None)) is None:
            sys.exit(f"{kind.__name__}: no counterexample was found without the rule '{rule}' of {action}")
        print(f"  without '{rule}', Z3 has a counterexample to {name}", flush=True)


def prove_quorum_size() -> None:
    """These are the formulas of `SeatCount`."""
    seats = z3.Int("seats")
    faulty = (seats - 1) / 3
    quorum = (seats + faulty + 2) / 2
    if solve([seats >= 1, ~z3.And(2 * quorum - seats > faulty, quorum <= seats - faulty)]) != z3.unsat:
        sys.exit("The size of a quorum is not proved")
    print(f"With any number of seats, {QUORUMS_MEET}, and the honest seats are a quorum")


if __name__ == "__main__":
    prove_quorum_size()
    prove(Views)
    meet_assumptions(Views)
    break_each_rule(Views)
    prove(Epochs)
    meet_assumptions(Epochs)
    break_each_rule(Epochs)
