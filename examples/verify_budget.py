"""Spends a budget by equal shares, as docs/counting.md describes it. It shares no code with Aegis."""

from fractions import Fraction
from math import ceil, floor
from typing import Any, Optional

from verify_options import ONE, Found, Profile, Rules, Weight

# A budget is divided exactly up to this number of purses times options.
EXACT_MAX = 1 << 18
# With completion, the limit is on the size of the election times its options.
COMPLETED_EXACT_MAX = 1 << 15
RAISED_MAX = 10**17
SINGLE_STEPS_MAX = 2_048
SINGLE_STEPS_WORK_MAX = 1 << 26

# The weight of the ballots that share a purse, by the options that they approve.
Groups = dict[frozenset[int], Weight]
Funded = list[dict[str, Any]]


def budget(rules: Rules, profile: Profile) -> Found:
    groups: Groups = {}
    for marks, power in profile:
        approved = frozenset(marks.named())
        groups[approved] = groups.get(approved, Weight()).plus(Weight(1, power))
    count: dict[str, Any] = {}
    if rules.complete:
        completion = Completion(rules, groups)
        added, is_exact = completion.search(), completion.is_exact
        funded = completion.count(added)
        count["completion"] = {"added": added, "budget": completion.raised(added)}
    else:
        is_exact = rules.tally_version >= 2 and len(groups) * len(rules.options) <= EXACT_MAX
        funded = equal_shares(rules.costs, rules.budget, groups, is_exact)
    paid = sum(one["paid_ppb"] for one in funded)
    count |= {"funded": funded, "left_ppb": max(rules.budget * ONE - paid, 0)}
    if rules.tally_version >= 2:
        count["exact"] = is_exact
    return Found(count, [one["option"] for one in funded], [])


def equal_shares(costs: list[int], money: int, groups: Groups, is_exact: bool) -> Funded:
    """Amounts are in parts per billion, with fractions if the count is exact."""
    whole = sum(weight.power for weight in groups.values()) or 1
    purses = {approved: Fraction(money * ONE * weight.power, whole) for approved, weight in groups.items()}
    if not is_exact:
        purses = {approved: Fraction(floor(purse)) for approved, purse in purses.items()}
    funded: Funded = []
    left = set(range(len(costs)))
    while True:
        prices = {}
        for option in left:
            supporters = [approved for approved in groups if option in approved]
            asked = price(costs[option] * ONE, supporters, purses, groups)
            if asked is not None:
                prices[option] = asked / costs[option]
        if not prices:
            return funded
        option = min(prices, key=lambda option: (prices[option], option))
        rho, paid, behind = prices[option], Fraction(0), Weight()
        for approved in groups:
            if option in approved:
                share = rho * costs[option] * groups[approved].power
                payment = min(purses[approved], share if is_exact else Fraction(ceil(share)))
                purses[approved] -= payment
                paid += payment
                behind = behind.plus(groups[approved])
        parts = {"numerator": rho.numerator, "denominator": rho.denominator}
        funded.append({"option": option, "rho": parts, "supporters": behind.told(), "paid_ppb": int(paid)})
        left.remove(option)


def price(
    cost: int,
    supporters: list[frozenset[int]],
    purses: dict[frozenset[int], Fraction],
    groups: Groups,
) -> Optional[Fraction]:
    """Returns the amount that each unit of power pays, if every purse pays the same for its power or all that
    it has. Returns None if this is less than the cost."""
    voting = [approved for approved in supporters if groups[approved].power]
    power = sum(groups[approved].power for approved in voting)
    missing = Fraction(cost)
    for approved in sorted(voting, key=lambda one: purses[one] / groups[one].power):
        asked = missing / power
        if asked * groups[approved].power <= purses[approved]:
            return asked
        missing -= purses[approved]
        power -= groups[approved].power
    return None


class Completion:
    """The search for the raise of the shares."""

    def __init__(self, rules: Rules, groups: Groups) -> None:
        self.rules, self.groups = rules, groups
        self.heads = sum(weight.heads for weight in groups.values())
        self.approved = {option for approved, weight in groups.items() if weight.power for option in approved}
        options = len(rules.options)
        self.size = (len(groups) + options) * options
        self.is_exact = self.size * options <= COMPLETED_EXACT_MAX

    def raised(self, added: int) -> int:
        return self.rules.budget + added * self.heads

    def count(self, added: int) -> Funded:
        return equal_shares(self.rules.costs, self.raised(added), self.groups, self.is_exact)

    def judge(self, added: int) -> str:
        if self.raised(added) > RAISED_MAX:
            return "too high"
        costs, funded = self.rules.costs, {one["option"] for one in self.count(added)}
        left = self.rules.budget - sum(costs[option] for option in funded)
        if left < 0:
            return "too high"
        return "exhaustive" if all(costs[option] > left for option in self.approved - funded) else "too low"

    def search(self) -> int:
        low = high = 0
        while self.judge(high) == "too low":
            low = high
            if low < min(SINGLE_STEPS_MAX, SINGLE_STEPS_WORK_MAX // self.size):
                high = low + 1
            else:
                high = 2 * low + ceil(Fraction(self.rules.budget, self.heads))
        while high - low > 1:
            middle = (low + high) // 2
            low, high = (middle, high) if self.judge(middle) == "too low" else (low, middle)
        return high if self.judge(high) == "exhaustive" else low
