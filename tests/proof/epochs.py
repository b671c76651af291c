"""Across changes that the committee has certified, a closing has at most one certified value.

Seats work on many closings at once, so a closing could get one result from the old committee, and another from
the new. Two rules prevent that. A seat keeps them because it signs along one history (ADR 52), and waits for the
certificate of a change before it goes on.

An epoch stands for one decided committee, not for a number: the model allows two rival successors, and the proof
excludes them. Views are hidden here. Their two theorems in `views.py` are the rules of `certify`.
"""

from dataclasses import dataclass
from typing import Callable

from logic import Closing, Epoch, Formula, Logic, Quorum, Seat, Step, Value, all_honest, implies, meet


@dataclass
class Epochs:
    logic: Logic
    chosen: Callable[[Seat, Epoch, Closing, Value], Formula]
    certified: Callable[[Epoch, Closing, Value], Formula]
    # The certificate of this closing has named the epoch's committee.
    begun: Callable[[Epoch, Closing], Formula]

    def choose(self, me: Seat, epoch: Epoch, closing: Closing, value: Value) -> Step:
        logic = self.logic

        def is_no_obstacle(earlier: Closing) -> Formula:
            is_change = logic.some(Value, lambda it: self.chosen(me, epoch, earlier, it) & logic.ends_epoch(it))
            return implies(logic.before(earlier, closing) & is_change, self.goes_on_after(epoch, earlier))

        def is_signed(other: Closing) -> Formula:
            return logic.some(Value, lambda it: self.chosen(me, epoch, other, it))

        has_gone_on = logic.some(Closing, lambda later: logic.before(closing, later) & is_signed(later))
        return Step(
            {
                "a seat signs only after the certificate that names its committee": self.has_begun(epoch, closing),
                "a seat signs nothing after a change that may be certified": logic.every(Closing, is_no_obstacle),
                "a seat signs no change before a closing that it has signed": implies(
                    logic.ends_epoch(value) & has_gone_on, self.goes_on_after(epoch, closing)
                ),
            },
            [(self.chosen, me, epoch, closing, value)],
        )

    def certify(self, quorum: Quorum, epoch: Epoch, closing: Closing, value: Value) -> Step:
        return Step(self.rules_of_views(quorum, epoch, closing, value), [(self.certified, epoch, closing, value)])

    def certify_change(self, quorum: Quorum, epoch: Epoch, closing: Closing, value: Value, new: Epoch) -> Step:
        rules = self.rules_of_views(quorum, epoch, closing, value)
        rules["the value names a committee"] = self.logic.ends_epoch(value)
        rules["that committee has a new epoch"] = ~self.exists(new)
        return Step(rules, [(self.certified, epoch, closing, value), (self.begun, new, closing)])

    def rules_of_views(self, quorum: Quorum, epoch: Epoch, closing: Closing, value: Value) -> dict[str, Formula]:
        """A further certificate of the same value changes nothing, so it is no step."""
        return {
            "agreement": self.logic.every(Value, lambda it: ~self.certified(epoch, closing, it)),
            "validity": self.has_chosen(quorum, epoch, closing, value),
        }

    def actions(self) -> list[Callable[..., Step]]:
        return [self.choose, self.certify, self.certify_change]

    def assumption(self, epoch: Epoch, one: Quorum, other: Quorum) -> Formula:
        """Each committee has its own seats, and few enough faulty ones."""
        are_its = self.logic.is_quorum_of(one, epoch) & self.logic.is_quorum_of(other, epoch)
        return implies(are_its, meet(self.logic, one, other))

    def has_chosen(self, quorum: Quorum, epoch: Epoch, closing: Closing, value: Value) -> Formula:
        has_all = all_honest(self.logic, quorum, lambda seat: self.chosen(seat, epoch, closing, value))
        return self.logic.is_quorum_of(quorum, epoch) & has_all

    def exists(self, epoch: Epoch) -> Formula:
        return self.logic.is_first(epoch) | self.logic.some(Closing, lambda start: self.begun(epoch, start))

    def has_begun(self, epoch: Epoch, closing: Closing) -> Formula:
        is_later = self.logic.some(Closing, lambda it: self.begun(epoch, it) & self.logic.before(it, closing))
        return self.logic.is_first(epoch) | is_later

    def goes_on_after(self, epoch: Epoch, closing: Closing) -> Formula:
        """The closing has a result that changes nothing, for example because the change was contested."""
        return self.logic.some(Value, lambda it: self.certified(epoch, closing, it) & ~self.logic.ends_epoch(it))

    def ends_at(self, epoch: Epoch, closing: Closing) -> Formula:
        return self.logic.some(Value, lambda it: self.certified(epoch, closing, it) & self.logic.ends_epoch(it))

    def precedes(self, old: Epoch, new: Epoch) -> Formula:
        def has_ended_by(start: Closing) -> Formula:
            return self.logic.some(Closing, lambda end: self.ends_at(old, end) & ~self.logic.before(start, end))

        return self.logic.some(Closing, lambda start: self.begun(new, start) & has_ended_by(start))

    # The invariants. Each holds for all values of its arguments.

    def one_start(self, epoch: Epoch, start: Closing, other: Closing) -> Formula:
        both = self.begun(epoch, start) & self.begun(epoch, other)
        return implies(both, self.logic.same(start, other) & ~self.logic.is_first(epoch))

    def one_result_in_epoch(self, epoch: Epoch, closing: Closing, value: Value, other: Value) -> Formula:
        both = self.certified(epoch, closing, value) & self.certified(epoch, closing, other)
        return implies(both, self.logic.same(value, other))

    def choice_is_in_epoch(self, seat: Seat, epoch: Epoch, closing: Closing, value: Value) -> Formula:
        return implies(self.chosen(seat, epoch, closing, value), self.has_begun(epoch, closing))

    def result_was_chosen(self, epoch: Epoch, closing: Closing, value: Value) -> Formula:
        is_chosen = self.logic.some(Quorum, lambda quorum: self.has_chosen(quorum, epoch, closing, value))
        return implies(self.certified(epoch, closing, value), is_chosen)

    def seat_stops_at_change(
        self, seat: Seat, epoch: Epoch, closing: Closing, change: Value, later: Closing, value: Value
    ) -> Formula:
        both = self.chosen(seat, epoch, closing, change) & self.chosen(seat, epoch, later, value)
        is_after_change = self.logic.ends_epoch(change) & self.logic.before(closing, later)
        return implies(both & is_after_change, self.goes_on_after(epoch, closing))

    def epochs_form_a_chain(self, one: Epoch, other: Epoch) -> Formula:
        are_two = self.exists(one) & self.exists(other) & ~self.logic.same(one, other)
        return implies(are_two, self.precedes(one, other) | self.precedes(other, one))

    def invariants(self) -> list[Callable[..., Formula]]:
        return [
            self.one_start, self.one_result_in_epoch, self.choice_is_in_epoch, self.result_was_chosen,
            self.seat_stops_at_change, self.epochs_form_a_chain,
        ]

    # The theorem, which follows from the invariants.

    def one_result(self, closing: Closing, one: Epoch, value: Value, other: Epoch, its: Value) -> Formula:
        both = self.certified(one, closing, value) & self.certified(other, closing, its)
        return implies(both, self.logic.same(one, other) & self.logic.same(value, its))

    def theorems(self) -> list[Callable[..., Formula]]:
        return [self.one_result]

    # The invariants must allow this, or the theorem would say nothing.

    def has_two_certificates(self, old: Epoch, end: Closing, new: Epoch, closing: Closing) -> Formula:
        both = self.ends_at(old, end) & self.goes_on_after(new, closing)
        return both & self.begun(new, end)
