"""Checks the Python client with the test vectors of secret ballots. `ballots.mjs` does the same."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any, Callable

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Invalid  # noqa: E402
from aegis_ledger.ristretto import Point  # noqa: E402
from aegis_ledger.secret import (  # noqa: E402
    AtMost, BallotContext, ChoiceRule, SomeOrNone, ballot_code, encrypt_ballot, encrypt_with_scalars,
    verify_ballot,
)  # fmt: skip

SEED = bytes(range(16))
vectors = json.loads((Path(__file__).parents[1] / "data/secret-ballots.json").read_text())
groups = [vectors, vectors["with_limit"], vectors["with_abstention"]]
valid, invalid = ([it for group in groups for it in group[name]] for name in ("ballots", "invalid_ballots"))


def context_of(vector: dict[str, Any]) -> BallotContext:
    context = BallotContext(**vector["context"])
    return context._replace(proposal=int(context.proposal))


def rule_of(vector: dict[str, Any]) -> ChoiceRule:
    rule = vector["rule"]
    if not isinstance(rule, dict):
        return rule
    return AtMost(rule["at_most"]) if "at_most" in rule else SomeOrNone(rule["some_or_none"])


def must_fail(kind: type[Exception], reason: str, call: Callable[[], object]) -> None:
    try:
        call()
    except kind:
        return
    raise AssertionError(f"this was accepted: {reason}")


for vector in vectors["points"]:
    point = Point.from_bytes(bytes.fromhex(vector["encoding"]))
    assert (point and point.to_bytes().hex()) == (vector["encoding"] if vector["valid"] else None)

for vector in valid:
    context, rule, choices = context_of(vector), rule_of(vector), vector["choices"]
    assert context.digest().hex() == vector["context_digest"]
    random = [int.from_bytes(bytes.fromhex(scalar), "little") for scalar in vector["random"]]
    ballot = encrypt_with_scalars(context, rule, choices, iter(random).__next__)
    assert ballot.hex() == vector["ballot"]
    verify_ballot(ballot, context, rule, len(choices))
    verify_ballot(encrypt_ballot(context, rule, choices, SEED), context, rule, len(choices))

for vector in invalid:
    ballot, context = bytes.fromhex(vector["ballot"]), context_of(vector)
    must_fail(
        Invalid, vector["reason"], lambda: verify_ballot(ballot, context, rule_of(vector), vector["options"])
    )

context = context_of(vectors["ballots"][0])
for choices in ([], [False, False], [True, True], [False] * 22):
    must_fail(ValueError, f"{choices}", lambda: encrypt_ballot(context, "exactly_one", choices, SEED))
for limit in (-1, 1, 3, 1_000_000):
    must_fail(ValueError, f"{limit}", lambda: encrypt_ballot(context, AtMost(limit), [True, True], SEED))
for no_key in ("00" * 32, "01" * 32, context.key + "00"):
    must_fail(Invalid, no_key, lambda: encrypt_ballot(context._replace(key=no_key), "any", [True], SEED))

for seeded in (group["seeded"] for group in groups):
    seed = bytes.fromhex(seeded["seed"].replace("-", ""))
    ballot = encrypt_ballot(context_of(seeded), rule_of(seeded), seeded["choices"], seed)
    assert (ballot.hex(), ballot_code(ballot)) == (seeded["ballot"], seeded["code"])

print(len(valid), "ballots are valid, and", len(invalid), "are not")
