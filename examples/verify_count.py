"""Counts ballots as docs/counting.md describes it. It shares no code with Aegis.

`verify_bundle.py` reads bundles, verifies their signatures, and uses this module to count the ballots.
"""

from dataclasses import dataclass, field, replace
from math import ceil
from typing import Any, Callable, Container, NamedTuple, Optional

from verify_budget import budget
from verify_options import (
    ONE, Found, Marks, Profile, Rules, Weight, approval, by_majority, condorcet, quadratic, sqrt_of,
)  # fmt: skip
from verify_support import Support
from verify_transfers import ranked_choice

HOPS_MAX = 16
SIDES = ("abstain", "against", "for")
METHODS: dict[str, Callable[[Rules, Profile], Found]] = {
    "plurality": approval,
    "approval": approval,
    "quadratic": quadratic,
    "ranked_choice": ranked_choice,
    "condorcet": condorcet,
    "budget": budget,
}


@dataclass
class Elector:
    id: str
    power: int
    credits: int
    delegate: Optional[int]
    marks: Optional[Marks] = None
    confidence: int = ONE
    excluded: bool = False
    flagged: bool = False
    ignored_delegate: Optional[int] = None
    # This has all electors with the ballots that they had when this one lost the right to vote.
    at_departure: Optional[list["Elector"]] = None


@dataclass
class Tally:
    sides: dict[str, Weight] = field(default_factory=lambda: {side: Weight() for side in SIDES})
    options: Weight = Weight()
    # Excluded ballots: the number with an answer, and the number of abstentions.
    excluded: list[int] = field(default_factory=lambda: [0, 0])
    delegated: int = 0
    trusted_for: int = 0
    cast: int = 0
    flagged: int = 0
    profile: Profile = field(default_factory=list)


class Counted(NamedTuple):
    tally: Tally
    outcome: str
    details: Optional[dict[str, Any]] = None
    # The ids of the elected and the tied options, if the ballots have decided the outcome.
    elected: tuple[str, ...] = ()
    tied: tuple[str, ...] = ()
    run_off: tuple[str, ...] = ()
    # These are the figures of a proposal that has failed for lack of supporters.
    support: Optional[dict[str, int]] = None


def caster_of(electors: list[Elector], place: int) -> Optional[Elector]:
    """Returns the elector whose ballot counts for the one at `place`: itself, or its nearest delegate with a
    ballot."""
    electors = electors[place].at_departure or electors
    for _ in range(HOPS_MAX + 1):
        elector = electors[place]
        if elector.marks is not None:
            return elector
        if elector.delegate is None:
            return None
        place = elector.delegate
    return None


def tally_of(electors: list[Elector], rules: Rules, without: Container[int] = ()) -> Tally:
    tally = Tally()
    own = [elector for elector in electors if elector.marks is not None]
    tally.cast = len(own)
    tally.flagged = sum(elector.flagged for elector in own)
    for place, elector in enumerate(electors):
        caster = caster_of(electors, place)
        if caster is None or caster.marks is None or place in without:
            continue
        marks = caster.marks
        if caster is not elector:
            tally.delegated += 1
            marks = marks.of(caster.credits, elector.credits)
        if caster.excluded:
            tally.excluded[marks.side == "abstain"] += 1
            continue
        power = elector.power
        if rules.method == "confidence_weighted":
            power = power * caster.confidence // ONE
        elif marks.credits is not None:
            power = sqrt_of(marks.credits)
        if marks.side is None:
            tally.options = tally.options.plus(Weight(1, power))
            tally.profile.append((marks, power))
            continue
        tally.sides[marks.side] = tally.sides[marks.side].plus(Weight(1, power))
        tally.trusted_for += marks.side == "for" and elector.id in rules.policy["trusted"]
    return tally


def support_of(electors: list[Elector], rules: Rules) -> Support:
    def supporters(tally: Tally) -> int:
        return tally.sides["for"].heads + tally.options.heads

    alone = [replace(elector, delegate=None, at_departure=None) for elector in electors]
    opposed = list(alone)
    for place, elector in enumerate(alone):
        if elector.marks is None:
            marks = Marks(side="against", credits=elector.credits if rules.method == "quadratic" else None)
            opposed[place] = replace(elector, marks=marks, excluded=False)
    opposition = "abstain" if rules.options else "against"
    casters = [caster_of(electors, place) for place in range(len(electors))]
    opponents = [it for it in casters if it is not None and it.marks is not None and it.marks.side == opposition]
    left_out = sum(elector.ignored_delegate is not None and elector.marks is None for elector in electors)
    if rules.method == "confidence_weighted" != rules.policy["method"]:
        left_out += sum(opponent.excluded for opponent in opponents)
    return Support(
        supporters=supporters(tally_of(electors, rules)),
        own_supporters=supporters(tally_of(alone, rules)),
        opponents=len(opponents),
        missing=sum(elector.marks is None for elector in electors),
        is_safe=two_sided(tally_of(opposed, rules), opposed, rules) == "approved",
        left_out=left_out,
    )


def passes_without(target: str, electors: list[Elector], rules: Rules) -> bool:
    """Returns true if the target is an elector, and `for` wins without it and those for whom its ballot counts."""
    casters = [caster_of(electors, place) or elector for place, elector in enumerate(electors)]
    without = {place for place, elector in enumerate(electors) if target in (elector.id, casters[place].id)}
    others = [elector for place, elector in enumerate(electors) if place not in without]
    return bool(without) and two_sided(tally_of(electors, rules, without), others, rules) == "approved"


def count(electors: list[Elector], rules: Rules) -> Counted:
    """Counts a round."""
    return decide(tally_of(electors, rules), electors, rules)


def decide(tally: Tally, electors: list[Elector], rules: Rules) -> Counted:
    if rules.method == "k_of_n":
        enough = tally.sides["for"].heads >= rules.quorum_required
        return Counted(tally, "approved" if enough else "rejected")
    found = METHODS[rules.method](rules, tally.profile) if rules.options else None
    run_off: list[int] = []
    if found is not None and rules.majority is not None:
        others = tally.sides["abstain"].power + rules.silent if rules.majority == "present" else 0
        found, run_off = by_majority(found, rules, tally.profile, tally.options.power + others)
    details = None if found is None else found.details
    if tally.cast >= 5 and tally.flagged * 100 > tally.cast * 40 and tally.flagged >= rules.halting_min:
        return Counted(tally, "halted", details)
    if voted(tally, rules) < rules.quorum_required:
        return Counted(tally, "no_quorum", details)
    if found is None:
        return Counted(tally, two_sided(tally, electors, rules))
    if rules.method == "budget":
        return Counted(tally, "approved" if found.elected else "rejected", details)
    if found.is_undecided(rules):
        found = found._replace(elected=[option for option in found.elected if option not in found.tied])
    is_none = list(map(rules.is_none, found.elected))
    if any(is_none):
        found = found.first(is_none.index(True))
    outcome = "approved" if found.elected else "rejected"
    if found.is_undecided(rules) or (run_off and not found.elected):
        outcome = "no_consensus"
    lists = (found.elected, found.tied, run_off)
    elected, tied, second = (tuple(rules.options[option] for option in options) for options in lists)
    return Counted(tally, outcome, details, elected, tied, second)


def voted(tally: Tally, rules: Rules) -> int:
    heads = sum(weight.heads for weight in tally.sides.values()) + tally.options.heads
    heads += sum(tally.excluded)
    if not rules.policy["abstain_counts_quorum"]:
        heads -= tally.sides["abstain"].heads + tally.excluded[1]
    return heads


def two_sided(tally: Tally, electors: list[Elector], rules: Rules) -> str:
    """The outcome of for and against, once there is a quorum."""
    favour, against = tally.sides["for"].power, tally.sides["against"].power
    if rules.absent is not None:
        counted = sum(weight.power for weight in tally.sides.values())
        against += ceil(rules.absent * (sum(elector.power for elector in electors) - counted))
    weighed = rules.method == "confidence_weighted"
    whole = favour + against
    if rules.majority == "present":
        whole += tally.sides["abstain"].power + rules.silent
    elif rules.policy["abstain_in_threshold"] or weighed:
        whole += tally.sides["abstain"].power

    def reaches(power: int) -> bool:
        return power * rules.threshold.denominator >= whole * rules.threshold.numerator

    named = len(rules.policy["trusted"])
    is_trusted = not rules.critical or not named or tally.trusted_for * 2 > named

    if rules.method == "unanimous":
        carries = tally.sides["for"].heads == len(electors) and favour > 0
    else:
        is_ahead = favour > against or rules.policy["tie"] == "approve"
        carries = favour > 0 and is_ahead and reaches(favour)
        if rules.majority == "present" and rules.threshold * 2 == 1 and rules.tally_version >= 11:
            carries = favour * 2 > whole
    if carries:
        return "approved" if is_trusted else "rejected"
    if (rules.max_rounds == 1 and not weighed) or rules.raised_threshold is not None:
        return "rejected"
    if against > favour and reaches(against):
        return "rejected"
    if rules.round >= 4 and favour != against:
        return "approved" if favour > against and is_trusted else "rejected"
    if rules.round < rules.max_rounds or rules.policy["arbiter"] is None:
        return "no_consensus"
    return "escalated"
