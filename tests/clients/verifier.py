"""Checks the proofs of examples/verify_bundle.py against tests/data/secret-ballots.json."""

import json
import sys
from pathlib import Path
from typing import Any, Callable

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "examples"))

from verify_certificate import Refused  # noqa: E402
from verify_proofs import Ballot, Shares, context_of, decrypt, is_proved, read_shares, sums_of  # noqa: E402
from verify_ristretto import G, decode, encode  # noqa: E402

VECTORS = json.loads((ROOT / "tests/data/secret-ballots.json").read_text(), parse_int=str)


def is_accepted(check: Callable[[], Any]) -> bool:
    try:
        return bool(check())
    except Refused:
        return False


def ballot_of(vector: dict[str, Any]) -> Ballot:
    named = vector["context"]
    key, proposal, round_ = bytes.fromhex(named["key"]), int(named["proposal"]), int(named["round"])
    context = context_of(named["cluster"], proposal, named["voting_digest"], round_, named["voter"], key)
    options = len(vector["choices"]) if "choices" in vector else int(vector["options"])
    rule = vector["rule"]
    limit = 0 if isinstance(rule, str) else int(*rule.values())
    form = options, rule == "exactly_one", limit, "some_or_none" in rule
    return Ballot(bytes.fromhex(vector["ballot"]), context, key, *form)


def check_points() -> None:
    for vector in VECTORS["points"]:
        data = bytes.fromhex(vector["encoding"])
        assert is_accepted(lambda: decode(data)) == vector["valid"], vector
        assert not vector["valid"] or encode(decode(data)) == data, vector


def check_ballots() -> None:
    groups = [VECTORS, VECTORS["with_limit"], VECTORS["with_abstention"]]
    for vector in (it for group in groups for it in group["ballots"]):
        assert ballot_of(vector).context.hex() == vector["context_digest"]
        assert is_proved(ballot_of(vector)), vector["choices"]
    for vector in (it for group in groups for it in group["invalid_ballots"]):
        assert not is_accepted(lambda: is_proved(ballot_of(vector))), vector["reason"]


def check_decryption() -> None:
    vector = VECTORS["decryption"]
    partials, context = vector["partial_decryptions"], bytes.fromhex(vector["context"])
    shares = read_shares(vector["key"], bytes.fromhex(vector["key"]["key"]))
    sums = sums_of([ballot_of(ballot) for ballot in VECTORS["ballots"][:3]])
    assert [{"pad": encode(a).hex(), "data": encode(b).hex()} for a, b in sums] == vector["sums"]
    for seats in (partials, partials[:3], partials[1:], partials[::-1]):
        assert decrypt(sums, seats, shares, context, 3) == [int(count) for count in vector["counts"]]
    false = vector["invalid_partial_decryption"]
    refused: dict[str, tuple[list[dict[str, Any]], Shares, bytes, int]] = {
        "too few seats": (partials[:2], shares, context, 3),
        "one seat twice": ([*partials[:3], partials[0]], shares, context, 3),
        "a false partial decryption": ([false, *partials[1:]], shares, context, 3),
        "another vote": (partials, shares, bytes(32), 3),
        "shares of another key": (partials, shares._replace(key=encode(G)), context, 3),
        "a lower threshold": (partials, shares._replace(threshold=2), context, 3),
        "more votes than voters": (partials, shares, context, 1),
    }
    for reason, arguments in refused.items():
        assert not is_accepted(lambda: decrypt(sums, *arguments)), reason


check_points()
check_ballots()
check_decryption()
