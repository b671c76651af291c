#!/usr/bin/env python3
"""Counts decisions again from their bundles, offline. It needs only the package `cryptography`.

    verify_bundle.py GENESIS.json BUNDLE...

This program was written from docs/certificates.md, docs/formats, docs/counting.md and docs/secret-format.md
alone, and shares no code with Aegis. Get the genesis document from somebody you trust: its SHA-256 is the
cluster's id.
"""

import copy
import hashlib
import sys
from typing import Any, Callable, Optional

from verify_certificate import (
    Committee, Refused, advance, as_canonical, first_committee, number, plain_key, read, read_json,
    require, shaped, verify,
)  # fmt: skip
from verify_count import Counted, Tally
from verify_meeting import MEETING, MEETING_TERMS, check_meeting
from verify_proofs import check_key
from verify_round import GRACE_MS, Round, result_of
from verify_secret import DECRYPTION, SecretRound
from verify_settings import settings_of
from verify_signed import KEY, Cluster, Written, checkpoint, digest, included, root_of, signed_act, tagged, unhex
from verify_support import EDITIONS, LEDGER_ACTIONS, WITHOUT

SEATS_MAX = 31
# In the order of their numbers in the record of a closing.
OUTCOMES = ["approved", "rejected", "no_quorum", "expired", "cancelled", "contested", "no_consensus"]
OUTCOMES += ["escalated", "halted", "sealed"]

TERMS = {
    "round": str, "round_of_series": str, "is_second": bool, "opened_at_ms": str, "deadline_ms": str,
    "method": str, "threshold": str, "power": str, "max_rounds": str, "critical": bool,
    "options": [{"id": str, "cost": str}], "budget": str, "electorate_size": str,
    "power_total_ppb": str, "electorate_root": str, "voting_digest": str, "quorum_required": str,
    "tally_version": str, "joint_key?": str, "policy": {"*": None}, "meeting?": MEETING_TERMS,
}  # fmt: skip
AUDIT_ENTRY = {
    "seq": str, "index": str, "time_ms": str, "principal": str, "kind": str, "payload": str,
    "outcome": str, "previous": str, "hash": str,
}  # fmt: skip
EVIDENCE = {
    "kind": str, "agent": str, "round": str, "ballot": str, "excludes": bool, "figure": str,
    "other?": str, "key?": KEY, "time_ms": str,
}  # fmt: skip
BUNDLE = {
    "version": str, "genesis": str, "certificate": str, "document": str, "audit_entry": AUDIT_ENTRY,
    "checkpoint?": {"note": str, "proof": [str]}, "checkpoint_missing?": str, "terms?": TERMS,
    "ruling?": {"document": str, "statement": str, "key": KEY}, "decryption?": DECRYPTION,
    "omitted": [{"seat": str, "jws": str, "key": KEY}], "committee_changes": [str],
    "electorate": [{"id": str, "power_ppb": str, "credits": str, "delegate?": str, "ignored_delegate?": str}],
    "ballots": [{"jws": str, "key": KEY, "justification?": str}], "evidence": [EVIDENCE],
    "departures?": [{"elector": str, "after_ballots": str}], "meeting?": MEETING,
}  # fmt: skip
RULING = {"rule": {"approve": bool, "proposal": str, "reason": str}}


class Closing:
    """A closing with a valid certificate, and its bundle."""

    def __init__(self, bundle: dict[str, Any], cluster: str) -> None:
        genesis = bundle["genesis"].encode()
        found = hashlib.sha256(genesis).hexdigest()
        require(found == cluster, f"it is of cluster {found}, and the genesis document of {cluster}")
        self.genesis = read_json(genesis)
        self.committees = [first_committee(genesis)]
        for envelope in bundle["committee_changes"]:
            advance(envelope.encode(), cluster, self.committees)
        self.bundle, self.cluster = bundle, Cluster(cluster, self.genesis["registrar"])
        envelope = bundle["certificate"].encode()
        self.epoch, self.statement = verify(envelope, cluster, self.committees)
        named = self.statement["proposal_digest"]
        require(digest(bundle["document"]) == named, "the document is not the one that was voted on")
        document = bundle["document"].encode()
        self.document = read_json(document, parse_int=Written, parse_float=Written)
        self.lacks_support = False

    def same(self, member: str, value: Any) -> None:
        """Checks a member of the statement; None means that it must be absent."""
        found = self.statement.get(member)
        require(found == value, f"the statement has {found!r:.70} as {member}, counted it is {value!r:.70}")

    def check(self) -> str:
        """Checks everything, and describes the outcome."""
        bundle, statement = self.bundle, self.statement
        is_secret, vote = "joint_key" in bundle.get("terms", {}), None
        require(is_secret or "decryption" not in bundle, "the vote is not secret, and the bundle has a decryption")
        needs_log = "meeting" in bundle.get("terms", {}) and statement["outcome"] != "cancelled"
        require(needs_log == ("meeting" in bundle), "the log of a meeting is there, or is missing")
        if "voting" in statement:
            require("terms" in bundle, "voting opened, and the bundle has no terms")
            vote = (SecretRound if is_secret else Round)(bundle, self.cluster, statement)
            counted, outcome, followed = self.check_voting(vote)
        else:
            counted, outcome, followed = self.check_nothing()
        self.check_successors()
        self.check_audit_entry(self.payload(counted.tally, outcome, followed), outcome)
        self.check_log()
        proved = f"{statement['proposal']} is {statement['outcome']}"
        if statement["outcome"] == counted.outcome:
            proved = ", ".join([proved, *counted.elected])
            proved += f" (a tie between {' and '.join(counted.tied)})" if counted.tied else ""
            proved += f" (a run-off between {' and '.join(counted.run_off)})" if counted.run_off else ""
        if self.lacks_support and statement["outcome"] == "approved":
            proved += " (with too few supporters for today's safeguards)"
        if vote is not None and not vote.settings and settings_of(self.document):
            proved += " (counted without the settings in its metadata)"
        if isinstance(vote, SecretRound):
            vote.check_proofs()
            return f"{proved} (a secret vote, whose proofs are not yet reviewed)"
        return proved

    # Voting that never opened

    def check_nothing(self) -> tuple[Counted, str, bool]:
        for part in ("electorate", "ballots", "evidence", "omitted", "departures"):
            require(not self.bundle.get(part), f"voting never opened, and the bundle has {part}")
        require("terms" not in self.bundle and "ruling" not in self.bundle, "voting never opened")
        outcome = self.statement["outcome"]
        require(outcome in ("cancelled", "expired"), f"voting never opened, and it is {outcome}")
        tally = Tally()
        self.same("result", digest(as_canonical(result_of(tally)).decode()))
        self.same("ballots_count", "0")
        self.same("ballots_root", root_of([]).hex())
        self.same("evidence", tagged("aegis/evidence/1").hex())
        self.same("round", "1")
        self.same("final_after", self.statement["closed_at"])
        for member in ("next_round", "supersedes", "ruling", "objections"):
            self.same(member, None)
        return Counted(tally, outcome), outcome, False

    # Voting

    def check_voting(self, vote: Round) -> tuple[Counted, str, bool]:
        # The voters have signed this digest, which includes the whole policy.
        require(vote.voting_digest() == vote.terms["voting_digest"], "the terms have another voting_digest")
        self.check_round(vote)
        vote.check_terms()
        vote.take_ballots()
        self.check_ballots(vote)
        vote.take_departures()
        if "meeting" in self.bundle:
            check_meeting(vote)
        if isinstance(vote, SecretRound) and "decryption" in self.bundle:
            counted = self.check_decryption(vote)
        else:
            counted = self.check_result(vote, vote.count)
            by_hand = self.check_outcome(vote, counted)
            self.check_time(vote, by_hand)
            self.check_hold(vote, counted)
        self.check_omitted(vote)
        closed = counted.outcome if self.statement["outcome"] == "contested" else self.statement["outcome"]
        return counted, closed, self.check_what_follows(vote, closed)

    def check_round(self, vote: Round) -> None:
        terms = vote.terms
        voting = {"digest": "voting_digest"} | {name: name for name in ("electorate_root", "electorate_size")}
        self.same("voting", {name: terms[term] for name, term in voting.items()})
        self.same("round", terms["round"])

    def check_ballots(self, vote: Round) -> None:
        self.same("evidence", vote.weigh_evidence().hex())
        jws = [ballot["jws"].encode() for ballot in self.bundle["ballots"]]
        self.same("ballots_count", str(len(jws)))
        self.same("ballots_root", root_of(jws).hex())

    def check_result(self, vote: Round, count: Callable[[int], Counted], is_last: bool = True) -> Counted:
        """`count` counts the round with an edition of the safeguards."""
        counts = [count(edition) for edition in EDITIONS]
        counted, least = counts[vote.edition], vote.least_edition
        self.lacks_support = counted.outcome == "approved" and counts[-1].support is not None
        result = vote.full_result(counted, counts.index(counted, least))
        is_counted = self.statement["result"] == digest(as_canonical(result).decode())
        if self.statement["outcome"] == "cancelled" and not is_counted:
            result = vote.full_result(counts[WITHOUT], least)
        self.same("result", digest(as_canonical(result).decode()))
        version = result["rules"]["tally_version"]
        require(version == vote.terms["tally_version"] or not is_last, "its result has another tally version")
        return counted

    def check_what_follows(self, vote: Round, closed: str) -> bool:
        """Checks the next round and the time for appeals. Returns true if the outcome leads to another round."""
        statement, terms = self.statement, vote.terms
        contested = statement["outcome"] == "contested"
        has_next = int(terms["round_of_series"]) < int(terms["max_rounds"])
        followed = closed in ("no_quorum", "no_consensus") and has_next
        self.same("next_round", str(vote.round + 1) if followed and not contested else None)
        window = int(vote.policy["appeal_window_s"]) * 1_000
        is_final = statement["outcome"] != "approved" or terms["is_second"]
        self.same("final_after", str(number(statement["closed_at"]) + (0 if is_final else window)))
        return followed

    def check_outcome(self, vote: Round, counted: Counted) -> bool:
        """Checks the outcome. Returns true if a person decided it, and not the ballots or the clock."""
        statement, outcome = self.statement, self.statement["outcome"]
        is_ruled = outcome in ("approved", "rejected") and "ruling" in statement
        is_silent = outcome == "no_consensus" and "ruling" not in statement
        escalated = counted.outcome == "escalated" and "supersedes" in statement
        arbitrated = escalated and (is_ruled or is_silent)
        by_hand = arbitrated or outcome == "cancelled"
        if not by_hand and outcome != "contested":
            self.same("outcome", counted.outcome)
        if not by_hand and vote.round == 1:
            self.same("supersedes", None)
        if not (arbitrated and is_ruled):
            self.same("ruling", None)
        require(("ruling" in statement) == ("ruling" in self.bundle), "a ruling is there, or is missing")
        if "ruling" in statement:
            self.check_ruling(vote)
        return by_hand

    def check_ruling(self, vote: Round) -> None:
        ruling, arbiter = self.bundle["ruling"], vote.policy["arbiter"]
        self.same("ruling", digest(ruling["document"]))
        act = shaped(read_json(ruling["document"].encode()), RULING, "the ruling")
        about = (act["rule"]["proposal"], act["rule"]["approve"])
        here = (self.statement["proposal"], self.statement["outcome"] == "approved")
        require(about == here, "the ruling is about something else")
        signed_act(self.cluster, arbiter, ruling, number(self.statement["closed_at"]))

    def check_omitted(self, vote: Round) -> None:
        omitted, contested = self.bundle["omitted"], self.statement["outcome"] == "contested"
        require(contested == ("objections" in self.statement), "objections are there, or are missing")
        require(contested or not omitted, "it is not contested, and the bundle has omitted ballots")
        if not omitted:
            return
        committee = self.committees[self.epoch]
        seats = [number(ballot["seat"], 8) for ballot in omitted]
        in_order = seats == sorted(set(seats)) and seats[-1] < len(committee.seats)
        require(in_order and len(seats) > committee.faults, "too few validators object, or not in order")
        parts: list[Any] = []
        for ballot in omitted:
            vote.check_omitted(ballot, number(self.statement["closed_at"]))
            parts += [int(ballot["seat"]), ballot["jws"]]
        self.same("objections", tagged("aegis/objections/1", *parts).hex())

    def check_time(self, vote: Round, by_hand: bool) -> None:
        closed_at, early = number(self.statement["closed_at"]), vote.may_close_early()
        early &= self.statement["outcome"] != "contested" or vote.last_counts()
        in_time = by_hand or early or closed_at > vote.ends_ms + GRACE_MS
        require(in_time, "it closed before its time")

    def check_hold(self, vote: Round, counted: Counted) -> None:
        """Before its deadline, a standing vote can only be approved, and only after the time of its hold."""
        closed_at = number(self.statement["closed_at"])
        is_held = "hold_s" in vote.settings and closed_at <= vote.deadline_ms + GRACE_MS
        if is_held and self.statement["outcome"] != "cancelled":
            held_at = number(vote.terms["opened_at_ms"])
            held_at += max(int(vote.settings["hold_s"]) * 1_000, vote.least_time_ms())
            require(counted.outcome == "approved" and closed_at > held_at + GRACE_MS, "it closed before its hold")

    # The decryption of a secret vote

    def check_decryption(self, vote: SecretRound) -> Counted:
        decryption = self.bundle["decryption"]
        check_key(decryption["key_certificate"], vote.key, self.cluster.id, self.committees)
        sealed = self.sealed_closing(vote)
        votes = vote.decrypt(decryption, sealed.statement)
        counted = self.check_result(vote, lambda edition: vote.count_decrypted(votes, edition))
        self.same("ruling", None)
        if self.statement["outcome"] != "cancelled":
            self.same("outcome", counted.outcome)
            self.same("supersedes", sealed.statement["ordinal"])
            sealed.check_time(vote, by_hand=False)
        return counted

    def sealed_closing(self, vote: SecretRound) -> "Closing":
        """Verifies and returns the first closing of the round, which says which ballots count."""
        sealed = copy.copy(self)
        envelope = self.bundle["decryption"]["sealed"].encode()
        sealed.epoch, sealed.statement = verify(envelope, self.cluster.id, self.committees)
        require(sealed.statement["outcome"] == "sealed", "the first certificate is not sealed")
        for member in ("proposal", "proposal_digest"):
            sealed.same(member, self.statement[member])
        sealed.check_round(vote)
        sealed.check_ballots(vote)
        sealed.check_outcome(vote, sealed.check_result(vote, vote.count, is_last=False))
        sealed.check_omitted(vote)
        sealed.check_what_follows(vote, "sealed")
        sealed.check_successors()
        return sealed

    # What follows, and where it is recorded

    def check_successors(self) -> None:
        following = None
        if self.statement["outcome"] == "approved":
            seats = successors(self.document, self.committees[self.epoch], self.genesis)
            following = seats and {"epoch": str(self.epoch + 1), "seats": seats}
        self.same("next_committee", following)

    def payload(self, tally: Tally, outcome: str, followed: bool) -> bytes:
        """Returns the digest of the closing's record."""
        statement = self.statement
        sides = [tally.sides[side] for side in ("for", "against", "abstain")]
        numbers = [0, int(statement["proposal"].removeprefix("prop_")), int(statement["round"])]
        numbers += [OUTCOMES.index(outcome), int(statement["closed_at"]), int(statement["index"])]
        numbers += [side.heads for side in sides] + [side.power for side in sides]
        numbers += [*tally.options, *tally.excluded, tally.delegated, tally.trusted_for]
        numbers += [tally.cast, tally.flagged]
        ruling = statement.get("ruling")
        parts = [*map(varint, numbers), unhex(statement["result"]), varint(followed)]
        parts += [varint(0)] if ruling is None else [varint(1), unhex(ruling)]
        parts += [unhex(statement["ballots_root"]), varint(int(statement["ballots_count"]))]
        parts.append(unhex(statement["evidence"]))
        replaced = statement.get("supersedes")
        parts += [varint(0)] if replaced is None else [varint(1), varint(int(replaced))]
        record = b"".join([*parts, varint(int(statement["audit_entry"]))])
        return tagged("aegis/closing/1", len(record), record)

    def check_audit_entry(self, payload: bytes, outcome: str) -> None:
        entry, statement = self.bundle["audit_entry"], self.statement
        expected = {
            "seq": statement["audit_entry"], "index": statement["index"], "time_ms": statement["closed_at"],
            "principal": "system", "kind": "closing", "payload": payload.hex(), "outcome": outcome,
            "hash": statement["audit_hash"],
        }  # fmt: skip
        for member, value in expected.items():
            require(entry[member] == value, f"the audit entry has {entry[member]!r:.70} as {member}, not {value}")
        numbers = [number(entry[member]) for member in ("seq", "index", "time_ms")]
        content = [*numbers, "system", "closing", payload, outcome, unhex(entry["previous"])]
        require(tagged("aegis/audit/1", *content).hex() == entry["hash"], "the audit entry has another hash")

    def check_log(self) -> None:
        published = self.bundle.get("checkpoint")
        if published is None:
            return
        require("checkpoint_missing" not in self.bundle, "the checkpoint is there, and is said to be missing")
        size, root = checkpoint(published["note"], self.cluster, self.committees)
        proof = [unhex(node) for node in published["proof"]]
        leaf, place = unhex(self.statement["audit_hash"]), int(self.statement["audit_entry"])
        require(included(leaf, place, size, proof) == root, "the audit entry is not in the checkpoint")


def varint(value: int) -> bytes:
    """Writes a number with 7 bits in each byte, the lowest first. The highest bit is set in all bytes except
    the last."""
    low, rest = value & 127, value >> 7
    return bytes([low | 128]) + varint(rest) if rest else bytes([low])


def successors(
    document: dict[str, Any], committee: Committee, genesis: dict[str, Any]
) -> Optional[list[dict[str, Any]]]:
    """Returns the seats after a change of the committee, or None if there is no possible change."""
    is_change = document["type"] == "configuration_change" and document.get("action") not in LEDGER_ACTIONS
    if not is_change or "committee" not in document["content"]:
        return None
    ((change, asked),) = document["content"]["committee"].items()
    seat: dict[str, Any] = {"name": asked["name"]}
    if change != "remove":
        seat["public_key"] = plain_key(asked["public_key"])
    seats = [{"name": one["name"], "public_key": one["public_key"]} for one in committee.seats]
    names, key = [one["name"] for one in seats], seat.get("public_key")
    authorities = [genesis["registrar"], *genesis["administrators"]]
    taken = [one["public_key"] for one in seats] + list(map(plain_key, authorities))
    is_known = seat["name"] in names
    if is_known == (change == "add") or key in taken:
        return None
    if change == "remove":
        return [one for one in seats if one["name"] != seat["name"]] if len(seats) > 1 else None
    if change == "add":
        return [*seats, seat] if len(seats) < SEATS_MAX else None
    return [seat if one["name"] == seat["name"] else one for one in seats]


def judge(data: bytes, cluster: str) -> str:
    """Verifies a bundle, and returns what it proves."""
    bundle = read_json(data, parse_int=Written, parse_float=Written)
    shaped(bundle, BUNDLE, "the bundle")
    require(bundle["version"] == "1", "the bundle has another version")
    return Closing(bundle, cluster).check()


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    try:
        cluster = hashlib.sha256(read(sys.argv[1])).hexdigest()
    except Refused as error:
        sys.exit(f"{sys.argv[1]}: {error}")
    all_hold = True
    for path in sys.argv[2:]:
        try:
            print(f"{path}: {judge(read(path), cluster)}")
        except Refused as error:
            print(f"{path}: not valid: {error}")
            all_hold = False
    sys.exit(0 if all_hold else 1)


if __name__ == "__main__":
    main()
