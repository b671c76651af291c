"""Checks a round of a bundle, with its terms, ballots and evidence, as docs/certificates.md and
docs/counting.md describe it. It shares no code with Aegis."""

from dataclasses import replace
from datetime import datetime
from fractions import Fraction
from typing import Any, Iterable, Optional

import verify_count as counting
import verify_settings
import verify_support
from verify_certificate import key_of, number, read_json, refuse, require
from verify_options import Marks, Rules
from verify_signed import (
    LEEWAY_S, ONE, Cluster, Written, as_written, digest, holder, integer, ppb, root_of, signed, tagged, u64,
    unhex, written_field,
)  # fmt: skip

GRACE_MS = 2_000
# A round with departures has a tally version of its own, and follows the rules of the one that it replaces.
REPLACED_VERSIONS = {6: 2, 7: 4, 9: 8, 12: 11, 16: 15}
FOR_REVIEW = {"always_the_same", "shared_justification", "lockstep"}
VOTE = {
    "aud": str, "sub": str, "proposal": str, "digest": str, "round": Written, "confidence": str,
    "choice?": str, "approvals?": [str], "ranking?": list, "allocation?": {"*": None},
    "justification_sha256?": str, "jti": str, "iat": Written, "exp?": Written, "seq?": Written,
}  # fmt: skip
ANSWERS = ("choice", "approvals", "ranking", "allocation")
# The claim that contains the answer for each method; `choice` for all others.
CLAIMS = {
    "approval": "approvals", "budget": "approvals", "quadratic": "allocation",
    "ranked_choice": "ranking", "condorcet": "ranking",
}  # fmt: skip
# The thresholds of methods that a proposal chooses itself.
THRESHOLDS = {"simple_majority": "1/2", "quadratic": "1/2", "super_majority": "2/3"}
SIDES = {"for": "for", "approve": "for", "against": "against", "reject": "against"}
# The rules of approvals, whatever the policy's version.
APPROVAL = {
    "name": "approval", "method": "unanimous", "threshold": "0.501", "quorum_minimum": "0.001",
    "quorum_heads_min": "0", "abstain_counts_quorum": True, "abstain_in_threshold": False, "tie": "reject",
    "power": "equal", "credits_per_weight": "100", "voting_period_s": "1800", "voting_period_min_s": "1",
    "awareness_floor": "0", "reputation_threshold": "0", "early_close": "settled", "vote_change": True,
    "tally_closes": False, "min_participants": "1", "max_rounds": "1", "arbiter": None,
    "accuracy_when_verified": True, "appeal_window_s": "0", "review_period_s": "259200", "reviewers": [],
    "implementation_delay_s": "0", "open_proposals_per_author": "10000", "trusted": [], "rules": [],
}  # fmt: skip


class Round:
    """A round that is counted again."""

    tally_versions: tuple[int, ...] = (1, 2, 4, 8, 11, 15)
    ballot_form = VOTE

    def __init__(self, bundle: dict[str, Any], cluster: Cluster, statement: dict[str, Any]) -> None:
        self.bundle, self.cluster, self.statement = bundle, cluster, statement
        self.terms = bundle["terms"]
        document = read_json(bundle["document"].encode(), parse_int=Written, parse_float=Written)
        self.document = {name: value for name, value in document.items() if value is not None}
        self.policy: dict[str, Any] = self.terms["policy"]
        self.round, self.series = number(self.terms["round"]), number(self.terms["round_of_series"])
        self.deadline_ms = number(self.terms["deadline_ms"])
        version = number(self.terms["tally_version"])
        self.edition, version = divmod(version, verify_support.PER_EDITION)
        is_known = self.edition in verify_support.EDITIONS and (version > 1 or not self.edition)
        require(is_known, "its tally version is not known here")
        self.usual_version, self.least_edition = version, verify_support.WITHOUT
        self.has_departures = version in REPLACED_VERSIONS
        self.tally_version = REPLACED_VERSIONS.get(version, version)
        require(self.tally_version in self.tally_versions, "its tally version is not known here")
        self.settings = verify_settings.settings_of(self.document) if self.tally_version >= 4 else {}
        lacks_none = "meeting" in self.settings and "none_of_these" not in self.settings
        self.opposes_in_meeting = self.tally_version >= 14 and lacks_none and bool(self.terms["options"])
        if self.tally_version >= 14:
            is_secret_approval = self.tally_version == 14 and self.terms["method"] == "approval"
            require(self.opposes_in_meeting or is_secret_approval, "its terms need another tally version")
        else:
            require(self.tally_version < 4 or bool(self.settings), "its tally version needs settings")
            is_later = not verify_settings.LATER.isdisjoint(self.settings)
            require(is_later == (self.tally_version >= 8), "its settings need another tally version")
        self.meeting: dict[str, Any] = self.terms.get("meeting", {})
        require(bool(self.meeting) == ("meeting" in self.settings), "its terms and settings differ on a meeting")
        last_call = self.meeting.get("last_call")
        self.ends_ms = self.deadline_ms if last_call is None else number(last_call["ends_ms"])
        self.options = [option["id"] for option in self.terms["options"]]
        self.electors = [self.elector(elector) for elector in bundle["electorate"]]
        self.places = {elector.id: place for place, elector in enumerate(self.electors)}
        self.last: dict[str, dict[str, Any]] = {}
        self.cast: list[dict[str, Any]] = []

    def elector(self, elector: dict[str, str]) -> counting.Elector:
        delegate, ignored = elector.get("delegate"), elector.get("ignored_delegate")
        return counting.Elector(
            id=elector["id"],
            power=number(elector["power_ppb"]),
            credits=number(elector["credits"], 32),
            delegate=None if delegate is None else number(delegate, 32),
            ignored_delegate=None if ignored is None else number(ignored, 32),
        )

    # Terms

    def check_terms(self) -> None:
        terms, document, policy = self.terms, self.document, self.policy
        ids = [elector.id for elector in self.electors]
        require(ids == sorted(set(ids)), "an elector is out of order or occurs twice")
        require(1 <= self.series <= self.round, "its round_of_series cannot be")
        require(self.round > 1 or not terms["is_second"], "a first round is not a second vote")
        is_approval = document["type"] == "approval"
        if is_approval:
            rules = {member: value for member, value in policy.items() if member != "version"}
            require(rules == APPROVAL, "an approval has other rules")
            delegates = any(elector.delegate is not None for elector in self.electors)
            require(not delegates, "an approval has a delegate")
        own = policy["method"]
        method = "k_of_n" if is_approval else document.get("method", own)
        brings_rules = method == "confidence_weighted" != own
        threshold = Fraction(policy["threshold"])
        if brings_rules:
            threshold = Fraction(document.get("consensus_threshold", "0.67"))
        elif method == "confidence_weighted":
            threshold = Fraction(document.get("consensus_threshold", threshold))
        elif method != own and self.tally_version >= 2:
            threshold = max(threshold, Fraction(THRESHOLDS.get(method, 0)))
        most = 5 if brings_rules else int(policy["max_rounds"])
        options = [
            {"id": option, "cost": "0"} if isinstance(option, str) else dict(option)
            for option in document.get("options") or []
        ]
        is_question = document["type"] == "decision" and not document.get("action")
        power = "equal" if policy["power"] == "record" and not is_question else policy["power"]
        expected = {
            "method": method,
            "power": "reputation" if brings_rules else power,
            "max_rounds": document.get("max_rounds", str(most)),
            "critical": self.category() == "critical",
            "options": sorted(options, key=lambda option: option["id"]),
            "budget": document.get("budget", "0"),
            "electorate_size": str(len(ids)),
            "power_total_ppb": str(sum(elector.power for elector in self.electors)),
            "electorate_root": root_of(map(self.leaf, self.electors)).hex(),
            "quorum_required": str(self.quorum()),
            "voting_digest": self.voting_digest(),
        }
        for term, value in expected.items():
            require(terms[term] == value, f"the terms have {terms[term]!r:.70} as {term}, not {value!r:.70}")
        counted_by = self.rules()
        verify_settings.check(self.settings, counted_by, document, threshold)
        threshold = counted_by.raised_threshold or threshold
        require(Fraction(terms["threshold"]) == threshold, "the terms have another threshold")
        require(int(terms["max_rounds"]) <= most, "there are more rounds than the policy allows")
        if not self.meeting:
            self.check_deadline()
        for elector in self.electors:
            self.check_elector(elector)

    def category(self) -> str:
        by_type = {"configuration_change": "significant", "policy_update": "significant"}
        by_type["emergency_action"] = "emergency"
        critical = self.document.get("action") in ("terminate", "escalate")
        default = "critical" if critical else by_type.get(self.document["type"], "standard")
        return self.document.get("category") or default

    def quorum(self) -> int:
        share = Fraction(self.policy["quorum_minimum"])
        share = max(share, Fraction(self.document.get("quorum", share))) * len(self.electors)
        return max(-(-share.numerator // share.denominator), int(self.policy["quorum_heads_min"]), 1)

    def leaf(self, elector: counting.Elector) -> bytes:
        delegate = 0 if elector.delegate is None else elector.delegate + 1
        numbers = (elector.power, elector.credits, delegate)
        return written_field(elector.id) + b"".join(map(u64, numbers))

    def voting_digest(self) -> str:
        terms = self.terms
        options: list[Any] = []
        for option in terms["options"]:
            options += [option["id"], number(option["cost"])]
        texts = (as_written(self.policy), terms["method"], terms["threshold"], terms["power"])
        numbers = (number(terms["max_rounds"]), int(terms["critical"]), len(terms["options"]))
        last = (number(terms["budget"]), unhex(terms["electorate_root"]), self.deadline_ms)
        proposal = unhex(self.statement["proposal_digest"])
        return tagged("aegis/voting/1", proposal, *texts, *numbers, *options, *last).hex()

    def check_deadline(self) -> None:
        opened = number(self.terms["opened_at_ms"])
        named = self.document.get("voting_deadline")
        if named is None:
            period = self.document.get("voting_period_s", self.policy["voting_period_s"])
            time = int(period) * 1_000
        elif self.round == 1:
            time = instant(named) - opened
        else:
            return
        expected = opened + time // int(self.terms["max_rounds"])
        keeps_period = named is None and time >= int(self.policy["voting_period_s"]) * 1_000
        is_fair = keeps_period and self.edition == verify_support.RIGHTS and self.document["type"] != "approval"
        least = verify_support.fair_time_ms(self.policy, is_change=False) if is_fair else self.least_time_ms()
        if expected < opened + least:
            expected = opened + least
            self.least_edition = verify_support.RIGHTS if is_fair else verify_support.SUPPORT
        require(time >= 0 and self.deadline_ms == expected, "the round has another deadline")

    def least_time_ms(self) -> int:
        is_second = self.edition and self.terms["is_second"] and self.document["type"] != "approval"
        return verify_support.fair_time_ms(self.policy, is_change=False) if is_second else 0

    def may_close_early(self) -> bool:
        return self.policy["early_close"] != "never" or self.policy["tally_closes"]

    def check_elector(self, elector: counting.Elector) -> None:
        per_weight, one = int(self.policy["credits_per_weight"]), ONE
        weight = elector.credits // per_weight
        require(weight > 0 and elector.credits % per_weight == 0, f"the credits of {elector.id} cannot be")
        possible = {
            "equal": elector.power == one,
            "weight": elector.power == weight * one,
            "reputation": elector.power <= one,
            "metrics": elector.power <= one,
            "stake": elector.power % one == 0,
            "record": 0 < elector.power <= 4 * one,
        }
        require(possible[self.terms["power"]], f"the power of {elector.id} cannot be")
        named = self.document.get("electorate")
        is_named = not isinstance(named, list) or any(f"{elector.id}:".startswith(f"{host}:") for host in named)
        require(is_named, f"the document names its electors, and {elector.id} is none of them")

    # Ballots

    def read_ballot(self, ballot: dict[str, Any]) -> dict[str, Any]:
        """Verifies a ballot of this round, and returns its claims."""
        key = ballot["key"]["public_key"]
        claims: dict[str, Any] = signed(ballot["jws"], "aegis-vote+jws", key, self.ballot_form)
        voter = claims["sub"]
        attested = holder(self.cluster, voter, ballot["key"])
        bound = (claims["aud"], claims["proposal"], claims["digest"], integer(claims["round"]))
        here = (self.cluster.id, self.statement["proposal"], self.terms["voting_digest"], self.round)
        require(bound == here, f"the ballot of {voter} was signed for something else")
        require(voter in self.places, f"{voter} is not an elector")
        require(1 <= len(claims["jti"].encode()) <= 128, f"the ballot of {voter} has no jti")
        late = integer(claims["iat"]) > self.deadline_ms // 1_000 + LEEWAY_S
        require(not late, f"the ballot of {voter} was signed after voting had ended")
        weight = self.elector_of(voter).credits // int(self.policy["credits_per_weight"])
        named = self.document.get("electorate")
        if attested["weight"] == "0":
            require(isinstance(named, list), f"{voter} is a guest, whom the document does not name")
        else:
            require(attested["weight"] == str(weight), f"{voter} counts with another weight")
            is_named = not isinstance(named, list) or voter in named
            require(is_named, f"{voter} is not a guest, and the document does not name it")
        types = named.get("types") if isinstance(named, dict) else None
        require(types is None or attested["type"] in types, f"{voter} is of a type that has no vote")
        claims["kid"] = key_of(key).kid
        claims["marks"], claims["sure"] = self.marks(claims), ppb(claims["confidence"])
        return claims

    def elector_of(self, agent: str) -> counting.Elector:
        return self.electors[self.places[agent]]

    def marks(self, claims: dict[str, Any]) -> Marks:
        """Returns the content of a ballot, if it is valid for the method."""
        given = [claim for claim in ANSWERS if claim in claims]
        require(len(given) == 1, "a ballot says several things, or nothing")
        claim, said, method = given[0], claims[given[0]], self.terms["method"]
        if said == "abstain":
            return Marks(side="abstain")
        taken = CLAIMS.get(method, "choice")
        require(claim == taken, f"a ballot has {claim}, and {method} takes {taken}")
        if claim == "allocation":
            return self.allocation(said, self.elector_of(claims["sub"]).credits)
        if not self.options:
            require(said in SIDES, "a ballot takes no side")
            return Marks(side=SIDES[said])
        if claim == "ranking":
            groups = [self.together(rank) for rank in said]
        else:
            groups = [tuple(sorted(map(self.option, [said] if claim == "choice" else said)))]
        marked = [option for group in groups for option in group]
        marks_each_once = 0 < len(marked) == len(set(marked))
        require(marks_each_once, "a ballot marks nothing, or an option twice")
        require(len(marked) <= int(self.settings.get("choose", len(marked))), "a ballot marks too many options")
        return Marks(groups=tuple(groups))

    def allocation(self, said: dict[str, Any], credits: int) -> Marks:
        spent = {name: integer(credits) for name, credits in said.items()}
        fits = 0 < min(spent.values(), default=0) and sum(spent.values()) <= credits
        require(fits, "a ballot spends more credits than there are, or none")
        if self.options:
            return Marks(spent={self.option(name): spent[name] for name in sorted(spent)})
        require(len(spent) == 1 and set(spent) <= set(SIDES), "a ballot spends on no side")
        ((side, credits),) = spent.items()
        return Marks(side=SIDES[side], credits=credits)

    def together(self, rank: Any) -> tuple[int, ...]:
        """Returns the options at a rank."""
        if isinstance(rank, str):
            return (self.option(rank),)
        is_group = isinstance(rank, list) and len(rank) > 0 and self.terms["method"] == "condorcet"
        require(is_group, "a ballot has several options at a rank")
        return tuple(sorted(map(self.option, rank)))

    def option(self, name: Any) -> int:
        require(name in self.options, f"{name!r:.70} is not an option")
        return self.options.index(name)

    def take_ballots(self) -> None:
        for number_, ballot in enumerate(self.bundle["ballots"], 1):
            claims = self.read_ballot(ballot)
            reason = ballot.get("justification")
            named = claims.get("justification_sha256")
            is_named = reason is None or digest(reason) == named
            require(is_named, f"ballot {number_} names other reasons")
            claims["chars"] = 0 if named is None else None if reason is None else len(reason)
            before = self.last.get(claims["sub"])
            self.check_turn(claims, before)
            changes = self.policy["vote_change"]
            if before is None:
                counts = True
            elif changes and self.tally_version == 1:
                counts, same = seq(claims) > seq(before), seq(claims) == seq(before)
                require(not same, f"{claims['sub']} has two ballots with one seq")
            else:
                counts = changes and outranks(claims, before)
                require(counts, f"{claims['sub']} has a ballot already")
            self.cast.append(claims | {"counted": counts})
            if counts:
                self.last[claims["sub"]] = claims
                elector = self.elector_of(claims["sub"])
                elector.marks, elector.confidence = claims["marks"], claims["sure"]

    def check_turn(self, claims: dict[str, Any], before: Optional[dict[str, Any]]) -> None:
        """Refuses a ballot that approves after the voter has given another answer."""
        if before is None or self.terms["method"] != "k_of_n":
            return
        turns_to_yes = before["marks"].side != "for" and claims["marks"].side == "for"
        require(not turns_to_yes, f"{claims['sub']} has refused, and approves after that")

    def last_counts(self) -> bool:
        return self.policy["vote_change"] and self.tally_version >= 2

    def check_omitted(self, ballot: dict[str, Any], closed_at: int) -> None:
        """Checks that a ballot was signed in time and would have counted."""
        claims, closed_s = self.read_ballot(ballot), closed_at // 1_000
        voter, before = claims["sub"], self.last.get(claims["sub"])
        self.check_turn(claims, before)
        is_standing = "hold_s" in self.settings
        deadline_ms = min(self.deadline_ms, closed_at - GRACE_MS) if is_standing else self.ends_ms
        in_time = integer(claims["iat"]) * 1_000 <= deadline_ms
        in_time &= integer(claims.get("exp", str(closed_s))) + LEEWAY_S >= closed_s
        require(in_time, f"the omitted ballot of {voter} was not signed in time")
        if before is None:
            waited = is_standing or closed_at > self.ends_ms + GRACE_MS
            require(waited, f"nobody waited for the omitted ballot of {voter}")
        else:
            is_later = claims["kid"] == before["kid"] and rank(claims) != rank(before)
            is_later &= self.last_counts() and outranks(claims, before)
            require(is_later, f"{voter} has a ballot that counts")

    # Evidence

    def weigh_evidence(self) -> bytes:
        """Excludes ballots from the count, and returns the digest of the evidence."""
        pieces = [piece for piece in self.bundle["evidence"] if piece["kind"] not in FOR_REVIEW]
        found = set()
        parts: list[Any] = []
        for piece in pieces:
            self.check_piece(piece)
            found.add((piece["kind"], piece["agent"]))
            elector = self.elector_of(piece["agent"])
            elector.flagged = True
            elector.excluded |= piece["excludes"]
            parts += [piece["kind"], piece["agent"], number(piece["round"]), number(piece["ballot"])]
            parts += [int(piece["excludes"]), number(piece["figure"]), piece.get("other", "")]
            parts.append(number(piece["time_ms"]))
        for claims in self.cast:
            for kind in self.shown_by(claims):
                known = not claims["counted"] or (kind, claims["sub"]) in found
                require(known, f"there is no {kind} of {claims['sub']}, whose ballot shows it")
        return tagged("aegis/evidence/1", *parts)

    def shown_by(self, claims: dict[str, Any]) -> Iterable[str]:
        if self.terms["method"] != "confidence_weighted" or claims["chars"] is None:
            return
        if claims["sure"] in (0, ONE) and claims["chars"] < 50:
            yield "extreme_confidence"
        if claims["chars"] < 20:
            yield "thin_justification"

    def check_piece(self, piece: dict[str, Any]) -> None:
        kind, figure, place = piece["kind"], number(piece["figure"]), number(piece["ballot"])
        require(1 <= place <= len(self.cast), f"there is no ballot {place}")
        ballot = self.cast[place - 1]
        about = (piece["agent"], number(piece["round"]))
        require(about == (ballot["sub"], self.round), f"the evidence is not about ballot {place}")
        weighed, chars = self.terms["method"] == "confidence_weighted", ballot["chars"]
        extreme = ballot["sure"] in (0, ONE) and ballot["sure"] == figure
        holds = {
            "equivocation": kind == "equivocation" and self.contradicts(ballot, piece),
            "low_reputation": figure < ppb(self.policy["reputation_threshold"]),
            "extreme_confidence": weighed and extreme and (chars is None or chars < 50),
            "thin_justification": weighed and figure < 20 and chars in (None, figure),
            "analysed": 750_000_000 <= figure <= ONE,
        }
        require(holds.get(kind, False), f"ballot {place} is no {kind}")
        require(kind == "equivocation" or "key" not in piece, f"a {kind} names no key")
        is_trusted = piece["agent"] in self.policy["trusted"]
        always = {"equivocation": True, "low_reputation": not is_trusted}
        excludes = always.get(kind, piece["excludes"] and not is_trusted)
        require(piece["excludes"] == excludes, f"whether ballot {place} counts is against the rules")

    def contradicts(self, ballot: dict[str, Any], piece: dict[str, Any]) -> bool:
        require("other" in piece and "key" in piece, "an equivocation has no other ballot")
        other = self.read_ballot({"jws": piece["other"], "key": piece["key"]})
        is_weighed = self.terms["method"] == "confidence_weighted"
        differs = ballot["marks"] != other["marks"] or (is_weighed and ballot["sure"] != other["sure"])
        same_seq = ballot.get("seq") == other.get("seq")
        if self.tally_version == 1:
            may_change = self.policy["vote_change"] and not same_seq
        else:
            may_change = not same_seq or "seq" not in ballot
        return ballot["sub"] == other["sub"] and differs and not may_change

    # Departures

    def take_departures(self) -> None:
        """Lets no later ballot count for an elector who has departed. The evidence must be weighed before."""
        departures = self.bundle.get("departures", [])
        require(bool(departures) == self.has_departures, "departures do not fit")
        if not departures:
            return
        before = self.unordered_tally()
        for departure in departures:
            agent, ballots = departure["elector"], number(departure["after_ballots"])
            if agent in self.places and agent not in self.last:
                earlier = {elector.id: replace(elector, marks=None) for elector in self.electors}
                for claims in self.cast[:ballots]:
                    voter = earlier[claims["sub"]]
                    voter.marks, voter.confidence = claims["marks"], claims["sure"]
                self.elector_of(agent).at_departure = list(earlier.values())
        require(self.unordered_tally() != before, "the departures do not change the count")

    def unordered_tally(self) -> counting.Tally:
        tally = counting.tally_of(self.electors, self.rules())
        tally.profile.sort(key=repr)
        return tally

    # The outcome

    def rules(self) -> Rules:
        rules = Rules(
            method=self.terms["method"],
            threshold=Fraction(self.terms["threshold"]),
            max_rounds=int(self.terms["max_rounds"]),
            round=self.series,
            critical=self.terms["critical"],
            options=self.options,
            costs=[int(option["cost"]) for option in self.terms["options"]],
            budget=int(self.terms["budget"]),
            quorum_required=int(self.terms["quorum_required"]),
            tally_version=self.tally_version,
            policy=self.policy,
            silent=number(self.meeting.get("silent_power_ppb", "0"), 128),
        )
        verify_settings.apply(self.settings, rules)
        return rules

    def count(self, edition: int) -> counting.Counted:
        rules = self.rules()
        rules.halting_min = (len(self.electors) // 3 + 1) * bool(edition)
        counted = counting.count(self.electors, rules)
        return self.supported(counted, counting.support_of(self.electors, rules), edition)

    def supported(
        self, counted: counting.Counted, support: verify_support.Support, edition: int
    ) -> counting.Counted:
        rules = self.rules()
        rule = verify_support.rule_of(self.terms, self.document, rules.hold_s, self.opposes_in_meeting, edition)
        if rule is None:
            return counted
        if counted.outcome in ("rejected", "no_consensus", "escalated") and rule.target is not None:
            is_backed = support.own_supporters >= rule.needed
            if is_backed and counting.passes_without(rule.target, self.electors, rules):
                return counted._replace(outcome="approved")
        lacking = verify_support.lacking(rule, support) if counted.outcome == "approved" else None
        if lacking is None:
            return counted
        return counting.Counted(counted.tally, lacking[0], counted.details, support=lacking[1])

    def full_result(self, counted: counting.Counted, edition: int) -> dict[str, Any]:
        """`edition` is the first edition of the safeguards that gives this result."""
        terms, policy = self.terms, self.policy
        same = ("budget", "electorate_size", "max_rounds", "method", "options", "quorum_required", "threshold")
        rules = {term: terms[term] for term in same}
        version = 10 if self.tally_version == 13 and counted.outcome == "sealed" else self.usual_version
        rules["tally_version"] = str(version + verify_support.PER_EDITION * edition)
        rules["policy"] = {"name": policy["name"], "version": str(policy["version"])}
        rules["power_total"] = terms["power_total_ppb"]
        rules |= verify_settings.told(self.settings, self.rules())
        if self.meeting:
            rules["in_meeting"] = in_meeting(self.meeting)
        result = result_of(counted.tally) | {"rules": rules}
        if counted.details is not None:
            result["count"] = with_texts(counted.details)
        if counted.elected and "seats" in self.settings:
            result["elected"] = list(counted.elected)
        elif counted.elected and self.tally_version >= 2:
            result["winner"] = counted.elected[0]
        if counted.tied and self.tally_version >= 4:
            result["tied"] = list(counted.tied)
        if counted.support:
            result["support"] = with_texts(counted.support)
        if counted.run_off:
            result["run_off"] = list(counted.run_off)
        if self.has_departures:
            pairs = [(one["elector"], int(one["after_ballots"])) for one in self.bundle["departures"]]
            result["departures"] = tagged("aegis/departures/1", *(part for pair in pairs for part in pair)).hex()
        return result


def in_meeting(terms: dict[str, Any]) -> dict[str, Any]:
    """Returns the terms of a meeting as the full result has them."""
    call = terms.get("last_call")
    return {name: terms[name] for name in ("entries", "root", "is_noticed", "present", "represented")} | {
        "last_call": call and {"at": call["at_ms"], "ends": call["ends_ms"]},
        "silent": {"heads": terms["silent"], "power": terms["silent_power_ppb"]},
    }


def seq(claims: dict[str, Any]) -> int:
    return integer(claims["seq"]) if "seq" in claims else -1


def rank(claims: dict[str, Any]) -> tuple[int, int]:
    return seq(claims), integer(claims["iat"])


def outranks(claims: dict[str, Any], before: dict[str, Any]) -> bool:
    if claims["kid"] != before["kid"]:
        return True
    if seq(claims) == seq(before) == -1:
        return integer(claims["iat"]) >= integer(before["iat"])
    return seq(claims) > seq(before)


def instant(text: str) -> int:
    """Returns an RFC 3339 time in Unix milliseconds."""
    try:
        time = datetime.fromisoformat(text.replace("Z", "+00:00").replace("z", "+00:00"))
    except ValueError:
        refuse(f"{text!r:.40} is no time")
    return int(Fraction(str(time.timestamp())) * 1_000)


def result_of(tally: counting.Tally) -> dict[str, Any]:
    return {
        "choices": {side: weight.told() for side, weight in tally.sides.items()},
        "options": tally.options.told(),
        "delegated": str(tally.delegated),
        "excluded": str(sum(tally.excluded)),
        "flagged": str(tally.flagged),
    }


def with_texts(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: with_texts(inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [with_texts(inner) for inner in value]
    return str(value) if type(value) is int else value
