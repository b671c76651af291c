"""Compares the ledger's counts of random elections with those of public libraries, and of examples/verify_*.py.

`make count-beside` writes the elections and installs the libraries. Each line of the file is an election. A ballot
is a ranking, which is also what it approves, with its number of voters and a power for each of them. The results
are there twice: with `equal` votes, and `weighted` by these powers.

Where a library follows other rules, the function that compares it says which. It returns None for an election in
which this can matter.
"""

import json
import sys
from collections import Counter
from fractions import Fraction
from typing import Any, Callable, Iterable, Optional

import networkx
import verify_count
from abcvoting import abcrules
from abcvoting.preferences import Profile
from pabutools.election import ApprovalMultiProfile, Cost_Sat, FrozenApprovalBallot, Instance, Project
from pabutools.rules import method_of_equal_shares
from pref_voting.iterative_methods import instant_runoff_put
from pref_voting.margin_based_methods import beat_path, beat_path_defeat
from pref_voting.profiles_with_ties import ProfileWithTies
from pref_voting.proportional_methods import stv_scottish
from verify_options import ONE, Marks, Rules
from votekit import RankBallot, RankProfile
from votekit.elections import STV, BlockPlurality, Plurality

ELECTIONS_OF_A_RULE = 1_000
# This exceeds any support, so that the opposition decides only between links with the same support.
SUPPORT_FACTOR = 1_000_000

Election = dict[str, Any]
Result = dict[str, Any]


def named(election: Election) -> list[int]:
    """Aegis never elects an option that no ballot names. The libraries fill all seats, so they get only these."""
    return sorted({option for ranking, _, _ in election["ballots"] for option in ranking})


def is_among(result: Result, committees: Iterable[Iterable[int]]) -> bool:
    """Whether the elected options are one of the committees, and the tied ones are those in only some."""
    all_of_them = {frozenset(committee) for committee in committees}
    wins = Counter(option for committee in all_of_them for option in committee)
    tied = sorted(option for option in wins if wins[option] < len(all_of_them))
    return frozenset(result["elected"]) in all_of_them and result["tied"] == tied


def fills_seats(result: Result, groups: list[list[int]], seats: int) -> bool:
    """Whether the result has the first options of these groups of equal ones, and names a group that is split."""
    elected = [option for group in groups for option in sorted(group)][:seats]
    split = [sorted(group) for group in groups if 0 < len(set(group) & set(elected)) < len(group)]
    return [result["elected"], result["tied"]] == [elected, next(iter(split), [])]


# pref_voting


def ranked(election: Election, unranked_are_last: bool) -> ProfileWithTies:
    rankings = []
    for ranking, _, _ in election["ballots"]:
        places = {option: place for place, option in enumerate(ranking, start=1)}
        if unranked_are_last:
            places |= {option: 99 for option in range(election["options"]) if option not in places}
        rankings.append(places)
    counts = [count for _, count, _ in election["ballots"]]
    return ProfileWithTies(rankings, rcounts=counts, candidates=list(range(election["options"])))


def schulze(election: Election) -> bool:
    """The library measures a link by its margin, unless it is given winning votes as here."""
    profile, results = ranked(election, unranked_are_last=True), election["equal"]

    def strength(winner: int, loser: int) -> int:
        return int(profile.support(winner, loser)) * SUPPORT_FACTOR - int(profile.support(loser, winner))

    defeats = beat_path_defeat(profile, strength_function=strength)
    order = [sorted(group) for group in networkx.topological_generations(defeats)]
    groups = [group for group in order if group[0] in named(election)]
    return (
        results["condorcet"] == beat_path(profile, strength_function=strength)
        and results["order"]["count"]["order"] == order
        and fills_seats(results["order"], groups, election["seats"])
    )


def instant_runoff(election: Election) -> bool:
    """The library returns all who win if ties are broken in any way. Aegis first looks at the earlier rounds."""
    result = election["equal"]["runoff"]
    possible = set(instant_runoff_put(ranked(election, unranked_are_last=False)))
    if not ties(result["count"]["rounds"], "elimination"):
        return possible == set(result["elected"]) and not result["tied"]
    return possible.issuperset(result["elected"] + result["tied"])


def ties(steps: list[dict[str, Any]], move: str) -> list[Any]:
    return [step[move]["tie"] for step in steps if step[move] and step[move]["tie"]]


class Lots:
    """Takes the place of a random generator, and draws other lots in each count until all have been drawn."""

    def __init__(self) -> None:
        # For each lot of the count, the position that is drawn and the number of candidates.
        self.path: list[list[int]] = []
        self.drawn = 0

    def choice(self, candidates: list[int]) -> int:
        if self.drawn == len(self.path):
            self.path.append([0, len(candidates)])
        self.drawn += 1
        return candidates[self.path[self.drawn - 1][0]]

    def advance(self) -> bool:
        self.drawn = 0
        while self.path and self.path[-1][0] + 1 == self.path[-1][1]:
            self.path.pop()
        if self.path:
            self.path[-1][0] += 1
        return bool(self.path)


def scottish_stv(election: Election) -> Optional[bool]:
    """If earlier stages separate only some options of a tie, the library draws lots among all of them. It also
    leaves the votes that are lost by rounding with the elected option, and may transfer them later."""
    result, profile, lots = election["equal"]["stv"], ranked(election, unranked_are_last=False), Lots()
    committees: list[list[int]] = []
    while not committees or lots.advance():
        committees.append(stv_scottish(profile, named(election), num_seats=election["seats"], rng=lots))
    if any(tie["stages"] and tie["by_id"] for tie in ties(result["count"]["stages"], "transfer")):
        return None
    return is_among(result, committees)


# votekit


def rank_profile(election: Election) -> RankProfile:
    ballots = [
        RankBallot(ranking=[{str(option)} for option in ranking], weight=count)
        for ranking, count, _ in election["ballots"]
    ]
    options = [str(option) for option in named(election)]
    return RankProfile(ballots=ballots, candidates=options, max_ranking_length=len(options))


def has_totals(result: Result, counted: Any, seats: int) -> bool:
    totals = {int(option): votes for option, votes in counted.election_states[0].scores.items() if votes}
    ours = {option: weight["heads"] for option, weight in enumerate(result["count"]["options"]) if weight["heads"]}
    amounts = sorted(set(totals.values()), reverse=True)
    groups = [[option for option in totals if totals[option] == amount] for amount in amounts]
    return ours == totals and fills_seats(result, groups, seats)


def plurality(election: Election) -> bool:
    """The library breaks ties at random, so its totals are compared."""
    counted = Plurality(rank_profile(election), n_seats=1, tiebreak="random")
    return has_totals(election["equal"]["plurality"], counted, election["seats"])


def limited_approval(election: Election) -> bool:
    """The library breaks ties at random, so its totals are compared."""
    choose = min(election["choose"], len(named(election)))
    counted = BlockPlurality(rank_profile(election), n_seats=1, budget=choose, tiebreak="random")
    return has_totals(election["equal"]["approval"], counted, election["seats"])


def exact_stv(election: Election) -> Optional[bool]:
    """The library breaks ties by first preferences, and transfers several surpluses at once instead of the
    largest first. It does not round, so only the quota and the winners are compared."""
    result = election["equal"]["stv"]
    stages, quota = result["count"]["stages"], result["count"]["quota"]
    has_rivals = any(sum(votes > quota for votes in stage["votes"].values()) > 1 for stage in stages[:-1])
    if ties(stages, "transfer") or has_rivals or len(named(election)) <= election["seats"]:
        return None
    counted = STV(rank_profile(election), n_seats=election["seats"], tiebreak="random", exact=True)
    elected = {int(option) for group in counted.get_elected() for option in group}
    return counted.threshold * ONE == quota and elected == set(result["elected"])


# pabutools and abcvoting


def funds_the_same(election: Election, result: Result, increment: Optional[int]) -> bool:
    projects = [Project(f"{number:02}", cost) for number, cost in enumerate(election["costs"])]
    instance = Instance(projects, budget_limit=election["budget"])
    profile = ApprovalMultiProfile(instance=instance)
    for ranking, count, _ in election["ballots"]:
        profile[FrozenApprovalBallot(projects[option] for option in sorted(ranking))] += count
    found = method_of_equal_shares(instance, profile, sat_class=Cost_Sat, voter_budget_increment=increment)
    return [int(project.name) for project in found] == [funded["option"] for funded in result["funded"]]


def equal_shares(election: Election) -> bool:
    return funds_the_same(election, election["equal"]["budget"], increment=None)


def completed_shares(election: Election) -> bool:
    """After 2,048 raises by 1, Aegis takes larger steps. These elections need fewer."""
    return funds_the_same(election, election["equal"]["completed"], increment=1)


def committees(election: Election, rule: str, algorithm: str, choose: int) -> list[list[int]]:
    profile = Profile(election["options"])
    for ranking, count, _ in election["ballots"]:
        profile.add_voters([ranking[:choose]] * count)
    found = abcrules.compute(rule, profile, election["seats"], algorithm=algorithm, resolute=False)
    return [sorted(committee) for committee in found]


def approval_committees(election: Election) -> bool:
    """The library also elects options without a vote."""
    result = election["equal"]["approval"]
    approved = {option for ranking, _, _ in election["ballots"] for option in ranking[: election["choose"]]}
    found = committees(election, "av", "standard", election["choose"])
    return is_among(result, (approved.intersection(committee) for committee in found))


def equal_shares_committee(election: Election) -> bool:
    """The library has no costs, so each option costs 1 and the budget is the number of seats."""
    funded = sorted(funded["option"] for funded in election["equal"]["committee"]["funded"])
    rule = "equal-shares-without-completion"
    return funded in committees(election, rule, "standard-fractions", election["options"])


# The verifier that was written from docs/counting.md


def plain(value: Any) -> Any:
    """The verifier has some numbers as texts."""
    if isinstance(value, dict):
        return {name: plain(inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [plain(inner) for inner in value]
    return int(value) if isinstance(value, str) and value.isdigit() else value


def documented(election: Election, votes: str) -> bool:
    """Compares every figure of each count."""
    ids, seats = [str(option) for option in range(election["options"])], election["seats"]
    profile = [
        (Marks(groups=tuple((option,) for option in ranking)), power if votes == "weighted" else ONE)
        for ranking, count, power in election["ballots"]
        for _ in range(count)
    ]

    def count(method: str, **settings: Any) -> Result:
        rules = Rules(method, Fraction(0), 1, 1, False, ids, election["costs"], election["budget"], 0, 4, {})
        vars(rules).update(settings)
        details, elected, tied = verify_count.METHODS[method](rules, profile)
        return {"count": plain(details), "elected": elected, "tied": tied}

    found = {
        "runoff": count("ranked_choice"),
        "stv": count("ranked_choice", seats=seats),
        "order": count("condorcet", seats=seats),
        "budget": count("budget")["count"],
        "completed": count("budget", complete=True)["count"],
    }
    return all(plain(election[votes][name]) == result for name, result in found.items())


COMPARISONS: dict[str, Callable[[Election], Optional[bool]]] = {
    "plurality with seats, votekit": plurality,
    "approval with seats and a limit, votekit": limited_approval,
    "approval with seats and a limit, abcvoting": approval_committees,
    "instant run-off, pref_voting": instant_runoff,
    "single transferable vote, pref_voting": scottish_stv,
    "single transferable vote, votekit": exact_stv,
    "Schulze's order with seats, pref_voting": schulze,
    "equal shares, pabutools": equal_shares,
    "equal shares, abcvoting": equal_shares_committee,
    "equal shares with completion, pabutools": completed_shares,
    "all figures with equal votes, examples": lambda election: documented(election, "equal"),
    "all figures with weights, examples": lambda election: documented(election, "weighted"),
}


def agrees(rule: str, elections: list[Election]) -> bool:
    verdicts: Counter[Optional[bool]] = Counter()
    for line, election in enumerate(elections, start=1):
        verdict = COMPARISONS[rule](election)
        verdicts[verdict] += 1
        if verdict is False:
            print(f"{rule}: the election in line {line} differs", file=sys.stderr)
        if verdicts[True] + verdicts[False] == ELECTIONS_OF_A_RULE:
            break
    print(f"{rule}: {verdicts[True]} agree, {verdicts[False]} differ, {verdicts[None]} are skipped", flush=True)
    return verdicts[True] == ELECTIONS_OF_A_RULE


def main() -> None:
    """The arguments are the file, and optionally a part of the names of the comparisons to run."""
    with open(sys.argv[1], encoding="utf-8") as file:
        elections = [json.loads(line) for line in file]
    rules = [rule for rule in COMPARISONS if "".join(sys.argv[2:]) in rule]
    sys.exit(not all([agrees(rule, elections) for rule in rules]))


if __name__ == "__main__":
    main()
