"""Counts ranked choice and the single transferable vote, as docs/counting.md describes them. It shares no code
with Aegis."""

from collections import Counter, deque
from dataclasses import dataclass
from fractions import Fraction
from math import floor
from typing import Any, Callable, Iterable, NamedTuple, Optional

from verify_options import ONE, Found, Profile, Rules, Weight, named_with_power

# A count is repeated until it has gone through this many heads, but within these limits.
HEADS_MAX = 1 << 22
COUNTS_MIN, COUNTS_MAX = 2, 256
# The value of a ballot has five decimals.
VALUE_ONE = 10**5

Votes = dict[int, Fraction]


class Forks:
    """Breaks the ties of one count by a plan, or so that one option is spared, and notes the forks."""

    def __init__(self, plan: list[int], spared: Optional[int] = None) -> None:
        self.plan, self.spared = plan, spared
        self.taken: list[int] = []
        self.met: list[list[int]] = []

    def take(self, candidates: list[int]) -> int:
        if len(candidates) == 1:
            return candidates[0]
        fork = len(self.taken)
        self.taken.append(self.plan[fork] if fork < len(self.plan) else 0)
        self.met.append(candidates)
        return [option for option in candidates if option != self.spared][self.taken[fork]]

    def further_plans(self) -> Iterable[list[int]]:
        for fork in reversed(range(len(self.plan), len(self.taken))):
            for position in range(1, len(self.met[fork])):
                yield [*self.taken[:fork], position]


def ranked_choice(rules: Rules, profile: Profile) -> Found:
    def count(forks: Forks) -> tuple[dict[str, Any], list[int]]:
        if rules.seats == 1:
            return instant_runoff(rules, profile, forks)
        return TransferableVote(rules.seats, profile, forks).count()

    first = Forks([])
    counts = [count(first)]
    most = min(max(HEADS_MAX // max(len(profile), 1), COUNTS_MIN), COUNTS_MAX)
    plans = deque(first.further_plans() if rules.tally_version >= 4 else ())
    while plans and len(counts) < most:
        forks = Forks(plans.popleft())
        counts.append(count(forks))
        plans.extend(forks.further_plans())
    if plans:
        losers = {option for fork in first.met for option in fork}.difference(*(won for _, won in counts))
        counts += [count(Forks([], spared=option)) for option in sorted(losers)[:most]]
    wins = Counter(option for _, elected in counts for option in elected)
    found = Found(*counts[0], tied=sorted(option for option in wins if wins[option] < len(counts)))
    if rules.seats == 1 and not found.has_one_winner(rules):
        found.details["counts"] = found.details.pop("rounds")
    return found


class Tie(NamedTuple):
    """The options with the same votes, the earlier counts that separated some of them, and those left."""

    options: list[int]
    separated_by: list[int]
    left: list[int]

    def told(self, counts: str) -> Optional[dict[str, Any]]:
        tie = {"options": self.options, counts: self.separated_by, "by_id": len(self.left) > 1}
        return tie if len(self.options) > 1 else None


def extreme(pick: Callable[[Iterable[Fraction]], Fraction], options: list[int], counts: list[Votes]) -> Tie:
    """Finds the options with the most or the fewest votes in the last count, and then in the earlier ones."""

    def narrowed(options: list[int], votes: Votes) -> list[int]:
        wanted = pick(votes[option] for option in options)
        return [option for option in options if votes[option] == wanted]

    tied = left = narrowed(sorted(options), counts[-1])
    separated_by = []
    for number in range(len(counts) - 1, 0, -1):
        fewer = narrowed(left, counts[number - 1])
        if fewer != left:
            separated_by.append(number)
        left = fewer
    return Tie(tied, separated_by, left)


@dataclass
class Paper:
    """A ballot, and the option for which it counts."""

    ranking: tuple[int, ...]
    power: int
    value: Fraction = Fraction(1)
    option: Optional[int] = None


def pile(papers: list[Paper], option: Optional[int]) -> list[Paper]:
    return [paper for paper in papers if paper.option == option]


def votes_of(papers: Iterable[Paper]) -> Fraction:
    return sum((paper.power * paper.value for paper in papers), Fraction(0))


def weight_of(papers: list[Paper], option: Optional[int]) -> dict[str, str]:
    own = pile(papers, option)
    return Weight(len(own), floor(votes_of(own))).told()


def move(papers: list[Paper], continuing: list[int]) -> dict[str, Any]:
    """Gives each paper to the first continuing option that it ranks, and tells where they went."""
    for paper in papers:
        paper.option = next((option for option in paper.ranking if option in continuing), None)
    receivers = {paper.option for paper in papers} - {None}
    to = {str(option): weight_of(papers, option) for option in receivers}
    return {"to": to, "exhausted": weight_of(papers, None)}


def instant_runoff(rules: Rules, profile: Profile, forks: Forks) -> tuple[dict[str, Any], list[int]]:
    papers = [Paper(marks.named(), power) for marks, power in profile]
    continuing = list(range(len(rules.options)))
    move(papers, continuing)
    history: list[Votes] = []
    rounds: list[dict[str, Any]] = []
    while True:
        votes = {option: votes_of(pile(papers, option)) for option in continuing}
        history.append(votes)
        weights = {str(option): weight_of(papers, option) for option in continuing}
        rounds.append({"continuing": weights, "exhausted": weight_of(papers, None), "elimination": None})
        whole = sum(votes.values())
        winners = [option for option in continuing if votes[option] * 2 > whole]
        if winners or whole == 0:
            return {"rounds": rounds}, winners
        tie = extreme(min, continuing, history)
        leaver = tie.left[-1]
        if votes[leaver]:
            others = continuing if tie.options == continuing else tie.left
            leaver = forks.take([leaver, *(option for option in reversed(others) if option != leaver)])
        continuing = [option for option in continuing if option != leaver]
        transfers = move(pile(papers, leaver), continuing)
        rounds[-1]["elimination"] = {"option": leaver, "tie": tie.told("rounds"), "transfers": transfers}


class TransferableVote:
    """One count of the single transferable vote."""

    def __init__(self, seats: int, profile: Profile, forks: Forks) -> None:
        self.seats, self.forks = seats, forks
        self.papers = [Paper(marks.named(), power) for marks, power in profile]
        self.continuing = sorted(named_with_power(profile))
        total = sum(power for _, power in profile)
        unit = ONE if total >= len(profile) * ONE else 1
        self.quota = (total // ((seats + 1) * unit) + 1) * unit
        self.elected: list[int] = []
        # The elected options whose surplus has been transferred.
        self.settled: set[int] = set()
        self.lost = Fraction(0)
        self.history: list[Votes] = []

    def count(self) -> tuple[dict[str, Any], list[int]]:
        move(self.papers, self.continuing)
        stages = [self.end_stage(None)]
        while self.continuing and len(self.elected) < self.seats:
            above = [option for option in self.elected if self.history[-1][option] > self.quota]
            stages.append(self.end_stage(self.transfer_surplus(above) if above else self.exclude()))
        return {"quota": self.quota, "stages": stages}, self.elected

    def end_stage(self, transfer: Optional[dict[str, Any]]) -> dict[str, Any]:
        votes = {option: votes_of(pile(self.papers, option)) for option in self.continuing + self.elected}
        votes |= {option: Fraction(self.quota) for option in self.settled}
        self.history.append(votes)
        takes_all = len(self.continuing) <= self.seats - len(self.elected)
        elected = [option for option in self.continuing if takes_all or votes[option] >= self.quota]
        elected.sort(key=lambda option: (-votes[option], option))
        self.elected += elected
        self.continuing = [option for option in self.continuing if option not in elected]
        return {
            "transfer": transfer,
            "votes": {str(option): floor(amount) for option, amount in votes.items()},
            "exhausted": floor(votes_of(pile(self.papers, None))),
            "lost": floor(self.lost),
            "elected": elected,
        }

    def transfer_surplus(self, above: list[int]) -> dict[str, Any]:
        tie = extreme(max, above, self.history)
        option = self.forks.take(tie.left)
        votes, papers = self.history[-1][option], pile(self.papers, option)
        surplus = votes - self.quota
        for paper in papers:
            paper.value = Fraction(floor(surplus * paper.value / votes * VALUE_ONE), VALUE_ONE)
        self.lost += surplus - votes_of(papers)
        self.settled.add(option)
        return self.transfer("surplus", option, surplus, tie)

    def exclude(self) -> dict[str, Any]:
        tie = extreme(min, self.continuing, self.history)
        votes = self.history[-1][tie.left[0]]
        all_lose = votes == 0 and len(self.continuing) - len(tie.left) >= self.seats - len(self.elected)
        option = tie.left[-1] if all_lose else self.forks.take(tie.left[::-1])
        self.continuing.remove(option)
        return self.transfer("exclusion", option, votes, tie)

    def transfer(self, kind: str, option: int, votes: Fraction, tie: Tie) -> dict[str, Any]:
        moved = move(pile(self.papers, option), self.continuing)
        return {"kind": kind, "option": option, "votes": floor(votes), "tie": tie.told("stages")} | moved
