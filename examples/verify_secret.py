"""Checks a round of a secret vote, as docs/secret-format.md describes it. It shares no code with Aegis."""

from collections import Counter
from typing import Any

import verify_count as counting
from verify_certificate import as_canonical, base64url, number, require
from verify_options import Marks, Weight
from verify_proofs import (
    KEY_CERTIFICATE, PARTIAL_DECRYPTION, SHARES, Ballot, context_of, decrypt, is_proved, read_shares, sums_of,
)  # fmt: skip
from verify_ristretto import decode
from verify_round import ANSWERS, VOTE, Round
from verify_signed import ONE, Cluster, ppb, sha256, tagged, unhex

OPTIONS_MAX = 20
QUORUM_MIN = 5
BALLOTS_MAX = 11
DECRYPTION = {
    "key_certificate": KEY_CERTIFICATE, "sealed": str, "shares": SHARES,
    "partial_decryptions": [PARTIAL_DECRYPTION],
}  # fmt: skip


class SecretRound(Round):
    """A round whose ballots are encrypted."""

    tally_versions = (3, 5, 10, 13, 14)
    ballot_form = {claim: form for claim, form in VOTE.items() if claim.removesuffix("?") not in ANSWERS}
    ballot_form |= {"encrypted": str}

    def __init__(self, bundle: dict[str, Any], cluster: Cluster, statement: dict[str, Any]) -> None:
        super().__init__(bundle, cluster, statement)
        self.key = unhex(self.terms["joint_key"])
        self.exactly_one = self.terms["method"] != "approval"
        self.proves_abstention = not self.exactly_one and self.tally_version == 14
        # These are the answers for which a ballot has a ciphertext, in their order.
        self.answers = [Marks(groups=((option,),)) for option in range(len(self.options))]
        if self.exactly_one or self.proves_abstention:
            sides = ["abstain"] if self.options else ["for", "against", "abstain"]
            self.answers += [Marks(side=side) for side in sides]
        self.unproved: list[tuple[str, Ballot]] = []

    # Terms

    def check_terms(self) -> None:
        terms, policy = self.terms, self.policy
        methods = ("plurality", "approval") if self.options else ("simple_majority", "super_majority")
        conditions = {
            "this method": terms["method"] in methods,
            "so many options": len(self.options) <= OPTIONS_MAX,
            "several rounds": terms["max_rounds"] == "1",
            "unequal power": terms["power"] == "equal",
            "a quorum without abstentions": policy.get("abstain_counts_quorum") is True,
            "a reputation threshold": ppb(policy["reputation_threshold"]) == 0,
            "trusted agents who must agree": not (terms["critical"] and policy["trusted"]),
            "delegates": all(elector.delegate is None for elector in self.electors),
            "evidence": not self.bundle["evidence"],
            "the identity as its key": any(self.key),
        }
        for what, holds in conditions.items():
            require(holds, f"a secret vote cannot have {what}")
        decode(self.key)
        super().check_terms()

    def quorum(self) -> int:
        return max(super().quorum(), QUORUM_MIN)

    def voting_digest(self) -> str:
        return tagged("aegis/voting/2", unhex(super().voting_digest()), self.key).hex()

    def may_close_early(self) -> bool:
        return self.policy["early_close"] != "never"

    # Ballots

    def read_ballot(self, ballot: dict[str, Any]) -> dict[str, Any]:
        """Leaves the proof to `check_proofs`, because it is slow."""
        claims = super().read_ballot(ballot)
        voter = claims["sub"]
        is_plain = claims["sure"] == ONE and "justification_sha256" not in claims
        require(is_plain, f"the ballot of {voter} has a confidence or a reason")
        proposal = number(self.statement["proposal"].removeprefix("prop_"))
        context = context_of(self.cluster.id, proposal, self.terms["voting_digest"], self.round, voter, self.key)
        data = base64url(claims["encrypted"])
        limit = self.rules().choose or len(self.options) * self.proves_abstention
        form = len(self.answers), self.exactly_one, limit, self.proves_abstention
        claims["ballot"] = Ballot(data, context, self.key, *form)
        self.unproved.append((voter, claims["ballot"]))
        return claims

    def marks(self, claims: dict[str, Any]) -> Marks:
        """Before the decryption, a ballot counts like one that approves of no option."""
        return Marks()

    def take_ballots(self) -> None:
        super().take_ballots()
        self.ballots_of = Counter(claims["sub"] for claims in self.cast)
        for voter, ballots in self.ballots_of.items():
            require(ballots <= BALLOTS_MAX, f"{voter} has {ballots} ballots")

    def check_omitted(self, ballot: dict[str, Any], closed_at: int) -> None:
        super().check_omitted(ballot, closed_at)
        voter, _ = self.unproved[-1]
        require(self.ballots_of[voter] < BALLOTS_MAX, f"{voter} could not vote again")

    def check_proofs(self) -> None:
        for voter, ballot in self.unproved:
            require(is_proved(ballot), f"the proof in the ballot of {voter} does not verify")

    # The outcome

    def count(self, edition: int) -> counting.Counted:
        """Returns the result before the decryption."""
        tally = counting.tally_of(self.electors, self.rules())
        has_quorum = tally.cast >= int(self.terms["quorum_required"])
        return counting.Counted(tally, "sealed" if has_quorum else "no_quorum")

    def decrypt(self, decryption: dict[str, Any], sealed: dict[str, Any]) -> list[int]:
        """Verifies the decryption of the ballots that the sealed statement names, and returns the votes."""
        shares = read_shares(decryption["shares"], self.key)
        sums = sums_of([claims["ballot"] for claims in self.last.values()])
        context = sha256(as_canonical(sealed))
        return decrypt(sums, decryption["partial_decryptions"], shares, context, len(self.last))

    def count_decrypted(self, votes: list[int], edition: int) -> counting.Counted:
        voters = len(self.last)
        # Each vote counts as the ballot of an elector without a name.
        marks = [answer for answer, times in zip(self.answers, votes) for _ in range(times)]
        rules = self.rules()
        rules.quorum_required = 0
        electors = [counting.Elector("", ONE, 1, None, answer) for answer in marks]
        tally = counting.tally_of(electors, rules)
        tally.cast = voters
        abstentions = votes[-1] * self.proves_abstention
        if not self.exactly_one:
            tally.options = Weight(voters - abstentions, (voters - abstentions) * ONE)
        counted, missing = counting.decide(tally, electors, rules), len(self.electors) - voters
        support = counting.support_of(electors + [counting.Elector("", ONE, 1, None)] * missing, rules)
        if self.proves_abstention:
            support.supporters = voters - abstentions
        elif not self.exactly_one:
            support.supporters, support.opponents = max(votes), max(voters - sum(votes), 0)
        support.left_out = counting.support_of(self.electors, rules).left_out
        return self.supported(counted, support, edition)
