"""Counts votes between options without transfers, as docs/counting.md describes it, and has the types that all
counts share. It shares no code with Aegis."""

from dataclasses import dataclass
from fractions import Fraction
from math import isqrt
from typing import Any, NamedTuple, Optional

ONE = 10**9
NONE_OPTION = "none"


class Weight(NamedTuple):
    """The number of electors who support something, and their power."""

    heads: int = 0
    power: int = 0

    def plus(self, other: "Weight") -> "Weight":
        return Weight(self.heads + other.heads, self.power + other.power)

    def told(self) -> dict[str, str]:
        return {"heads": str(self.heads), "power": str(self.power)}


@dataclass
class Marks:
    """The content of a ballot: a side, with credits if there are any; or the positions of options, in groups of
    equal rank, with credits if there are any."""

    side: Optional[str] = None
    credits: Optional[int] = None
    groups: tuple[tuple[int, ...], ...] = ()
    spent: Optional[dict[int, int]] = None

    def named(self) -> tuple[int, ...]:
        return tuple(option for group in self.groups for option in group)

    def of(self, credits: int, own: int) -> "Marks":
        """Returns the same content for an elector with `own` credits who is represented by a voter with
        `credits`."""
        if self.credits is not None:
            return Marks(side=self.side, credits=self.credits * own // credits)
        if self.spent is not None:
            shares = {option: spent * own // credits for option, spent in self.spent.items()}
            return Marks(spent={option: spent for option, spent in shares.items() if spent})
        return self


@dataclass
class Rules:
    """The terms, the policy and the document's settings, as far as the count needs them."""

    method: str
    threshold: Fraction
    max_rounds: int
    round: int
    critical: bool
    options: list[str]
    costs: list[int]
    budget: int
    quorum_required: int
    tally_version: int
    policy: dict[str, Any]
    seats: int = 1
    choose: Optional[int] = None
    complete: bool = False
    tie: str = "by_id"
    raised_threshold: Optional[Fraction] = None
    absent: Optional[Fraction] = None
    hold_s: Optional[int] = None
    majority: Optional[str] = None
    none_of_these: bool = False
    # This is the power of those who attend a meeting, and for whom no ballot counts.
    silent: int = 0
    # With safeguards, this is the number of flagged electors that can halt the vote.
    halting_min: int = 0

    def is_none(self, option: int) -> bool:
        return self.none_of_these and self.options[option] == NONE_OPTION


# The counted ballots that mark options, with their power.
Profile = list[tuple[Marks, int]]


class Found(NamedTuple):
    """The field `count` of the full result, the elected options in the order of their election, and the tied
    options."""

    details: dict[str, Any]
    elected: list[int]
    tied: list[int]

    def is_undecided(self, rules: Rules) -> bool:
        return rules.tie == "undecided" and bool(self.tied)

    def has_one_winner(self, rules: Rules) -> bool:
        return rules.seats == 1 and not self.is_undecided(rules) and not any(map(rules.is_none, self.elected))

    def first(self, seats: int) -> "Found":
        """Leaves all later seats empty. A tie that was only about these is dropped."""
        elected = self.elected[:seats]
        return Found(self.details, elected, self.tied if set(elected) & set(self.tied) else [])


def sqrt_of(credits: int) -> int:
    """The square root, rounded down to nine decimals."""
    return isqrt(credits * ONE * ONE)


def named_with_power(profile: Profile) -> set[int]:
    return {option for marks, power in profile if power for option in marks.named()}


def fill_seats(count: dict[str, Any], groups: list[list[int]], seats: int) -> Found:
    """Elects options from groups of equal ones, best first."""
    elected = [option for group in groups for option in group][:seats]
    split = (group for group in groups if group[0] in elected and group[-1] not in elected)
    return Found(count, elected, next(split, []))


def by_power(weights: list[Weight]) -> list[list[int]]:
    powers = sorted({weight.power for weight in weights if weight.power}, reverse=True)
    return [[place for place, weight in enumerate(weights) if weight.power == power] for power in powers]


def totals(rules: Rules, weights: list[Weight]) -> Found:
    groups = by_power(weights)
    found = fill_seats({"options": [weight.told() for weight in weights]}, groups, rules.seats)
    if found.has_one_winner(rules):
        found.details["leaders"] = next(iter(groups), [])
    return found


def approvals(rules: Rules, profile: Profile) -> list[Weight]:
    weights = [Weight() for _ in rules.options]
    for marks, power in profile:
        for option in marks.named():
            weights[option] = weights[option].plus(Weight(1, power))
    return weights


def approval(rules: Rules, profile: Profile) -> Found:
    return totals(rules, approvals(rules, profile))


def by_majority(found: Found, rules: Rules, profile: Profile, whole: int) -> tuple[Found, list[int]]:
    """Elects only options with more than half of `whole`. Also returns the options for a run-off."""
    weights = approvals(rules, profile)
    for filled, option in enumerate(found.elected):
        if weights[option].power * 2 <= whole:
            found.details.pop("leaders", None)
            _, best, tied = fill_seats({}, by_power(weights), filled + 2 * (rules.seats - filled))
            return found.first(filled), best[filled:] + [other for other in tied if other not in best]
        if rules.is_none(option):
            break
    return found, []


def quadratic(rules: Rules, profile: Profile) -> Found:
    weights = [Weight() for _ in rules.options]
    for marks, _ in profile:
        for option, spent in (marks.spent or {}).items():
            weights[option] = weights[option].plus(Weight(1, sqrt_of(spent)))
    return totals(rules, weights)


def condorcet(rules: Rules, profile: Profile) -> Found:
    places = range(len(rules.options))
    pairwise = [[0 for _ in places] for _ in places]
    for marks, power in profile:
        below = set(places)
        for group in marks.groups:
            below -= set(group)
            for option in group:
                for other in below:
                    pairwise[option][other] += power
    is_exact = rules.tally_version >= 2
    # The strength of a path: the support of its weakest link, and the negative opposition.
    none = (0, 0)
    paths = [[none for _ in places] for _ in places]
    for a in places:
        for b in places:
            support, opposition = pairwise[a][b], pairwise[b][a]
            if support > opposition:
                paths[a][b] = (support, -opposition if is_exact else 0)
    for via in places:
        for a in places:
            for b in places:
                if a != b:
                    paths[a][b] = max(paths[a][b], min(paths[a][via], paths[via][b]))
    order: list[list[int]] = []
    left = list(places)
    while left:
        order.append([a for a in left if all(paths[a][b] >= paths[b][a] for b in left)])
        left = [option for option in left if option not in order[-1]]
    count: dict[str, Any] = {"pairwise": pairwise, "paths": [[support for support, _ in row] for row in paths]}
    if is_exact:
        count["opposition"] = [[-opposition for _, opposition in row] for row in paths]
    ranked = named_with_power(profile)
    groups = [group for group in order if ranked.issuperset(group)]
    found = fill_seats(count, groups, rules.seats)
    if found.has_one_winner(rules):
        count["winners"] = next(iter(groups), [])
    else:
        count["order"] = order
    return found
