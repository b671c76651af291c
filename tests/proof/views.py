"""Within an epoch, a closing has at most one certified value, for any number of seats and views.

The state is what honest seats have signed about one closing. It only grows. The actions are the rules of
`src/pbft/safety.rs` and `verify.rs`, without those that agreement does not need:

- The primary's proposal counts as its prepare, so any seat may prepare.
- A view change or a new view whose checkpoint covers the closing is no action.
  No seat may then prepare in that view.
"""

from dataclasses import dataclass
from typing import Callable

from logic import AllBefore, Formula, Logic, Quorum, Seat, Step, Value, View, all_honest, implies, meet


@dataclass
class Views:
    logic: Logic
    prepared: Callable[[Seat, View, Value], Formula]
    # The seat has prepared the value on its own judgement, and not because a new view carried it.
    chosen: Callable[[Seat, Value], Formula]
    # Somebody can show the prepares of a quorum.
    proven: Callable[[View, Value], Formula]
    committed: Callable[[Seat, View, Value], Formula]
    # The seat has signed a view change to this view.
    asked: Callable[[Seat, View], Formula]
    has_left: Callable[[Seat, View], Formula]
    # Its view change to the first view has a proof from the second.
    reported: Callable[[Seat, View, View], Formula]
    # The seat has entered the view, which carries no value.
    is_free: Callable[[Seat, View], Formula]
    carried: Callable[[Seat, View, Value], Formula]

    def choose(self, me: Seat, view: View, value: Value) -> Step:
        return Step(
            {
                "a seat chooses only if the view carries no value": self.may_choose(me, view),
                "a seat prepares one value in a view": self.prepares_only(me, view, value),
            },
            [(self.prepared, me, view, value), (self.chosen, me, value)],
        )

    def prepare_carried(self, me: Seat, view: View, value: Value) -> Step:
        return Step(
            {
                "the view carries this value": self.carried(me, view, value),
                "a seat prepares one value in a view": self.prepares_only(me, view, value),
            },
            [(self.prepared, me, view, value)],
        )

    def assemble(self, quorum: Quorum, view: View, value: Value) -> Step:
        """Anybody can put the prepares of a quorum together."""
        has_quorum = all_honest(self.logic, quorum, lambda seat: self.prepared(seat, view, value))
        return Step({"a proof has the prepares of a quorum": has_quorum}, [(self.proven, view, value)])

    def commit(self, me: Seat, view: View, value: Value) -> Step:
        return Step(
            {
                "a commit needs a proof": self.proven(view, value),
                "a seat commits in no view that it has left": ~self.has_left(me, view),
            },
            [(self.committed, me, view, value)],
        )

    def ask(self, me: Seat, view: View) -> Step:
        before = self.logic.before
        has_none = self.logic.every(View, lambda old: ~(before(old, view) & self.has_committed(me, old)))
        return Step(
            {"a view change reports the seat's last commit": has_none},
            [(self.asked, me, view), (self.has_left, me, AllBefore(view))],
        )

    def ask_with_proof(self, me: Seat, view: View, proof: View) -> Step:
        before = self.logic.before
        is_last = self.logic.every(
            View, lambda old: ~(before(proof, old) & before(old, view) & self.has_committed(me, old))
        )
        return Step(
            {"a view change reports the seat's last commit": is_last},
            [(self.asked, me, view), (self.has_left, me, AllBefore(view)), (self.reported, me, view, proof)],
        )

    def enter(self, me: Seat, view: View, quorum: Quorum) -> Step:
        def has_no_proof(seat: Seat) -> Formula:
            return self.logic.every(View, lambda old: ~self.reported(seat, view, old))

        return Step(
            {
                "a new view has the view changes of a quorum": self.have_asked(quorum, view),
                "a new view carries a value if one is reported": all_honest(self.logic, quorum, has_no_proof),
            },
            [(self.is_free, me, view)],
        )

    def enter_with_value(self, me: Seat, view: View, quorum: Quorum, proof: View, value: Value) -> Step:
        def has_no_later(seat: Seat) -> Formula:
            before = self.logic.before
            return self.logic.every(View, lambda old: ~(self.reported(seat, view, old) & before(proof, old)))

        return Step(
            {
                "a new view has the view changes of a quorum": self.have_asked(quorum, view),
                "a carried value has a proof": self.proven(proof, value),
                "the proof of the highest view wins": all_honest(self.logic, quorum, has_no_later),
            },
            [(self.carried, me, view, value)],
        )

    def actions(self) -> list[Callable[..., Step]]:
        return [
            self.choose, self.prepare_carried, self.assemble, self.commit,
            self.ask, self.ask_with_proof, self.enter, self.enter_with_value,
        ]

    def assumption(self, one: Quorum, other: Quorum) -> Formula:
        return meet(self.logic, one, other)

    def may_choose(self, seat: Seat, view: View) -> Formula:
        return self.logic.is_first(view) | self.is_free(seat, view)

    def prepares_only(self, seat: Seat, view: View, value: Value) -> Formula:
        same = self.logic.same
        return self.logic.every(Value, lambda it: implies(self.prepared(seat, view, it), same(it, value)))

    def has_committed(self, seat: Seat, view: View) -> Formula:
        return self.logic.some(Value, lambda value: self.committed(seat, view, value))

    def have_asked(self, quorum: Quorum, view: View) -> Formula:
        return all_honest(self.logic, quorum, lambda seat: self.asked(seat, view))

    def is_certified(self, quorum: Quorum, view: View, value: Value) -> Formula:
        return all_honest(self.logic, quorum, lambda seat: self.committed(seat, view, value))

    def is_blocked(self, quorum: Quorum, view: View, value: Value) -> Formula:
        """An honest member has left the view without this commit, so the quorum can never certify it."""
        return self.logic.some(
            Seat,
            lambda seat: self.logic.is_honest_member(seat, quorum)
            & self.has_left(seat, view)
            & ~self.committed(seat, view, value),
        )

    def is_chosen_by_quorum(self, value: Value) -> Formula:
        logic = self.logic
        return logic.some(Quorum, lambda it: all_honest(logic, it, lambda seat: self.chosen(seat, value)))

    # The invariants. Each holds for all values of its arguments.

    def one_prepare(self, seat: Seat, view: View, value: Value) -> Formula:
        return implies(self.prepared(seat, view, value), self.prepares_only(seat, view, value))

    def prepare_is_allowed(self, seat: Seat, view: View, value: Value) -> Formula:
        is_own = self.may_choose(seat, view) & self.chosen(seat, value)
        return implies(self.prepared(seat, view, value), is_own | self.carried(seat, view, value))

    def proof_has_quorum(self, view: View, value: Value) -> Formula:
        def has_prepared(quorum: Quorum) -> Formula:
            return all_honest(self.logic, quorum, lambda seat: self.prepared(seat, view, value))

        return implies(self.proven(view, value), self.logic.some(Quorum, has_prepared))

    def commit_has_proof(self, seat: Seat, view: View, value: Value) -> Formula:
        return implies(self.committed(seat, view, value), self.proven(view, value))

    def asking_leaves(self, seat: Seat, view: View, old: View) -> Formula:
        return implies(self.asked(seat, view) & self.logic.before(old, view), self.has_left(seat, old))

    def commit_is_reported(self, seat: Seat, view: View, old: View, value: Value) -> Formula:
        before = self.logic.before
        return implies(
            self.asked(seat, view) & self.committed(seat, old, value) & before(old, view),
            self.logic.some(View, lambda proof: self.reported(seat, view, proof) & ~before(proof, old)),
        )

    def earlier_views_are_settled(
        self, seat: Seat, view: View, old: View, other: Value, quorum: Quorum
    ) -> Formula:
        """This is the heart: once a seat may prepare a value, no earlier view can certify another one."""
        logic = self.logic
        carries_another = logic.some(Value, lambda it: self.carried(seat, view, it) & ~logic.same(it, other))
        may_differ = self.is_free(seat, view) | carries_another
        return implies(logic.before(old, view) & may_differ, self.is_blocked(quorum, old, other))

    def value_was_chosen(self, seat: Seat, view: View, value: Value) -> Formula:
        return implies(self.proven(view, value) | self.carried(seat, view, value), self.is_chosen_by_quorum(value))

    def invariants(self) -> list[Callable[..., Formula]]:
        return [
            self.one_prepare, self.prepare_is_allowed, self.proof_has_quorum, self.commit_has_proof,
            self.asking_leaves, self.commit_is_reported, self.earlier_views_are_settled, self.value_was_chosen,
        ]

    # The theorems, which follow from the invariants.

    def agreement(
        self, one: Quorum, view: View, value: Value, other: Quorum, its_view: View, its: Value
    ) -> Formula:
        both = self.is_certified(one, view, value) & self.is_certified(other, its_view, its)
        return implies(both, self.logic.same(value, its))

    def validity(self, quorum: Quorum, view: View, value: Value) -> Formula:
        """The honest members of some quorum have each found a certified value right."""
        return implies(self.is_certified(quorum, view, value), self.is_chosen_by_quorum(value))

    def theorems(self) -> list[Callable[..., Formula]]:
        return [self.agreement, self.validity]

    # The invariants must allow this, or the theorems would say nothing.

    def has_two_certificates(self, one: Quorum, view: View, other: Quorum, later: View, value: Value) -> Formula:
        both = self.is_certified(one, view, value) & self.is_certified(other, later, value)
        return both & self.logic.before(view, later)
