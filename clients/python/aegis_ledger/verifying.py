"""Verifies decisions offline with a cluster's genesis document. docs/certificates.md of Aegis describes the rules.

A certificate proves that a quorum of the committee has counted the ballots. `aegis verify --bundle` counts them
again.
"""

from __future__ import annotations

import base64
from typing import Any, Iterable, Mapping, NamedTuple, Sized

from .errors import Inconclusive, Invalid
from .signing import canonical, check, parse_json, read_signed, sha256, thumbprint

PAYLOAD_TYPE = "application/vnd.aegis.decision.v1+json"
# Reading a damaged file raises one of these.
MALFORMED = (ValueError, LookupError, TypeError, AttributeError, RecursionError)


class Decision(NamedTuple):
    """A certified decision. `document` and `result` are present if they were in the decision file.

    With `accept_uncertified`, it can also be a node's word. `certificate` is then empty, and the statement has
    only `proposal`, `outcome` and `unproved`.
    """

    certificate: str
    statement: dict[str, Any]
    document: dict[str, Any] | None = None
    result: dict[str, Any] | None = None

    @property
    def carried(self) -> bool:
        """Whether the group has said yes: the outcome is `approved`, there are no options, and the author has not
        chosen the electors. It is false without the `document`, since only that shows it."""
        if self.document is None or self.statement["outcome"] != "approved" or self.document.get("options"):
            return False
        settings = (self.document.get("metadata") or {}).get("aegis")
        has_rule = isinstance(settings, dict) and bool(settings.get("rule"))
        return self.document.get("electorate") is None or (self.document["type"] == "approval" and has_rule)

    @property
    def conflict(self) -> str | None:
        """The decision because of which this one changes nothing, as far as a node has told `wait`."""
        return None

    @property
    def final(self) -> bool:
        """Only a verdict shows that a proposal has ended for good."""
        return False


class _Conflicting(Decision):
    """An approved proposal that changes nothing, since a later one was faster."""

    later: str

    @property
    def carried(self) -> bool:
        return False

    @property
    def conflict(self) -> str:
        return self.later


def with_conflict(decision: Decision, conflict: str | None) -> Decision:
    """Adds the conflict that a node has reported, if there is one."""
    if conflict is None:
        return decision
    conflicting = _Conflicting(*decision)
    conflicting.later = conflict
    return conflicting


class Committee(NamedTuple):
    """The committee of an epoch. `since` is the first closing that it certifies."""

    since: int
    seats: list[dict[str, Any]]


def verify_round(
    proof: str, genesis: str, committee_changes: Iterable[str], founded: Mapping[int, Committee]
) -> Decision:
    """Verifies the text of a certificate or of a decision file."""
    try:
        members = parse_json(proof.lstrip("\ufeff"))
        if "ballots" in members:
            raise Inconclusive("this is a bundle; count its ballots with `aegis verify --bundle`")
        file = members if "certificate" in members else {"certificate": proof.rstrip("\r\n")}
        committees = walk(genesis, list(committee_changes) or file.get("committee_changes", []), founded)
        _, statement = certified(file["certificate"], sha256(genesis), committees)
        texts = [file.get(name) for name in ("document", "result")]
        for text, name in zip(texts, ("proposal_digest", "result")):
            if text is not None and sha256(text) != statement[name]:
                raise Invalid(f"the certificate has a different {name} than the file")
        return Decision(file["certificate"], statement, *(text and parse_json(text) for text in texts))
    except MALFORMED as error:
        raise Inconclusive(f"this is no valid certificate, decision file or genesis document: {error!r}") from None


def walk(genesis: str, committee_changes: Iterable[str], founded: Mapping[int, Committee]) -> list[Committee]:
    """Returns the committees of all epochs. Each was decided by the one before, or is among the `founded` ones."""
    committees: list[Committee] = []

    def begin(committee: Committee) -> None:
        committees.append(committee)
        if len(committees) in founded:
            begin(founded[len(committees)])

    begin(Committee(1, parse_json(genesis)["committee"]))
    if not committees[-1].seats:
        raise Inconclusive("the genesis document names no committee, so nothing is certified without a founding")
    for envelope in sorted(committee_changes, key=lambda envelope: int(agreed(envelope)["epoch"])):
        epoch, statement = certified(envelope, sha256(genesis), committees)
        following = statement.get("next_committee", {"epoch": "none"})
        # Only the newest committee can decide the next one.
        if epoch != len(committees) - 1 or following["epoch"] != str(len(committees)):
            raise Invalid(f"closing {statement['ordinal']} does not decide the next committee")
        begin(Committee(int(statement["ordinal"]) + 1, following["seats"]))
    return committees


def committee_of(committees: list[Committee], epoch: int) -> Committee:
    if not 0 <= epoch < len(committees) or not committees[epoch].seats:
        raise Inconclusive(
            f"the committee of epoch {epoch} is not known; pass the certificates that decided it, or `foundings`"
        )
    return committees[epoch]


def signed_bytes(payload_type: str, payload: bytes) -> bytes:
    """Returns the pre-authentication encoding of DSSE."""
    return b"DSSEv1 %d %s %d " % (len(payload_type), payload_type.encode(), len(payload)) + payload


def agreed(envelope: str) -> dict[str, Any]:
    """Reads a certificate without checking its signatures."""
    members = parse_json(envelope)
    payload = base64.b64decode(members["payload"], validate=True).decode()
    said = parse_json(payload)
    is_exact = canonical(members) == envelope and canonical(said) == payload
    if not is_exact or members["payloadType"] != PAYLOAD_TYPE or said["statement"]["version"] != "1":
        raise Inconclusive("the certificate was modified; download it again, and pass it on byte for byte")
    return said


def certified(envelope: str, cluster: str, committees: list[Committee]) -> tuple[int, dict[str, Any]]:
    """Verifies a certificate, and returns its epoch and statement."""
    said, members = agreed(envelope), parse_json(envelope)
    statement, epoch, ordinal = said["statement"], int(said["epoch"]), int(said["sequence"])
    if statement["cluster"] != cluster:
        raise Inconclusive(f"it belongs to cluster {statement['cluster']}, but the genesis document to {cluster}")
    since, seats = committee_of(committees, epoch)
    places = {thumbprint(seat["public_key"]): place for place, seat in enumerate(seats)}
    signers = [places.get(signature["keyid"], -1) for signature in members["signatures"]]
    quorum = quorum_of(seats)
    if len(signers) != quorum or signers != sorted(set(signers)) or signers[0] < 0:
        raise Invalid(f"it does not have exactly {quorum} signatures by seats of epoch {epoch}, in their order")
    signed = signed_bytes(PAYLOAD_TYPE, base64.b64decode(members["payload"]))
    for place, signature in zip(signers, members["signatures"]):
        check(seats[place]["public_key"], base64.b64decode(signature["sig"]), signed)
    is_later = epoch + 1 < len(committees) and ordinal >= committees[epoch + 1].since
    if statement["ordinal"] != said["sequence"] or ordinal < since or is_later:
        raise Invalid(f"closing {statement['ordinal']} does not belong to epoch {epoch}")
    return epoch, statement


def quorum_of(seats: Sized) -> int:
    """Returns how many seats must sign."""
    return (len(seats) + (len(seats) - 1) // 3) // 2 + 1


def is_in_tree(leaf: str, place: Mapping[str, Any], root: str) -> bool:
    """Whether a text is a leaf of the tree with this root (RFC 9162, section 2.1.3.2). `place` has the leaf's
    `index`, the tree's `size`, and the path as `proof`."""
    node, last = place["index"], place["size"] - 1
    if not 0 <= node <= last:
        return False
    found = sha256(b"\0" + leaf.encode())
    for sibling in place["proof"]:
        if last == 0:
            return False
        is_right = node % 2 == 1 or node == last
        pair = (sibling, found) if is_right else (found, sibling)
        found = sha256(b"\1" + bytes.fromhex("".join(pair)))
        while is_right and node % 2 == 0 and node > 0:
            node, last = node // 2, last // 2
        node, last = node // 2, last // 2
    return last == 0 and found == root


def approvers(ballots: Iterable[Mapping[str, Any]], digest: str, genesis: str) -> set[str]:
    """Verifies the ballots of a bundle, and returns the agents whose last ballot approves."""
    cluster, registrar = sha256(genesis), parse_json(genesis)["registrar"]
    choices = {}
    for ballot in ballots:
        key = ballot["key"]["public_key"]
        vote = read_signed(ballot["jws"], "aegis-vote+jws", key)
        attested = read_signed(ballot["key"]["attestation"], "aegis-registration+jws", registrar)
        is_theirs = (attested["agent_id"], thumbprint(attested["jwk"])) == (vote["sub"], thumbprint(key))
        is_here = all(said["aud"] in (cluster, [cluster]) for said in (vote, attested))
        if not is_theirs or not is_here or vote["digest"] != digest:
            raise Invalid(f"a ballot of {vote['sub']} is signed with another key, or for another vote")
        choices[vote["sub"]] = vote["choice"]
    return {voter for voter, choice in choices.items() if choice in ("for", "approve")}
